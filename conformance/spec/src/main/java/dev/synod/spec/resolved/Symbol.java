package dev.synod.spec.resolved;

import org.jspecify.annotations.NullMarked;

/** What a name refers to. Symbols are equal only if they are identical; the name is for display. */
@NullMarked
public abstract sealed class Symbol permits Symbol.Declared, Symbol.Bound, Definition {
    private final String name;
    private final int arity;
    private final Position position;

    Symbol(String name, int arity, Position position) {
        this.name = name;
        this.arity = arity;
        this.position = position;
    }

    /** Returns the name. That of a definition in a named instance has a prefix, as in {@code I!Next}. */
    public final String name() {
        return name;
    }

    /** Returns the number of arguments. */
    public final int arity() {
        return arity;
    }

    /** Returns where the symbol is introduced. */
    public final Position position() {
        return position;
    }

    /** Returns the level of an application to constant arguments. */
    public abstract Level level();

    @Override
    public final String toString() {
        return name;
    }

    /** A constant or variable of a module, or a symbol that NEW declares. */
    public static final class Declared extends Symbol {
        private final Level level;
        private final boolean variable;

        /** Declares a symbol. A state-level symbol is either a variable or an arbitrary state function (NEW STATE). */
        public Declared(String name, int arity, Level level, boolean variable, Position position) {
            super(name, arity, position);
            this.level = level;
            this.variable = variable;
        }

        @Override
        public Level level() {
            return level;
        }

        /** Returns whether this is a variable. */
        public boolean isVariable() {
            return variable;
        }
    }

    /** A parameter, a bound identifier, or the {@code @} of one EXCEPT clause. */
    public static final class Bound extends Symbol {
        /** Creates a symbol that differs from all others. */
        public Bound(String name, int arity, Position position) {
            super(name, arity, position);
        }

        /** Returns CONSTANT. The level of an argument is accounted for where it is passed. */
        @Override
        public Level level() {
            return Level.CONSTANT;
        }
    }
}
