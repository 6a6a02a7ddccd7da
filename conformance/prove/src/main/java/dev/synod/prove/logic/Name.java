package dev.synod.prove.logic;

import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Symbol;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A constant, variable or operator. Names are equal only if they are identical. */
@NullMarked
public final class Name {
    /** What a name stands for. */
    public enum Kind {
        /** A constant, operator or state function. */
        OPERATOR,
        /** A variable, whose next value ENABLED can choose. */
        VARIABLE,
        /** A parameter, which stands for an expression of any level. */
        PARAMETER
    }

    /**
     * The right-hand side of a definition.
     *
     * @param leibniz for each parameter, whether only the argument's value in the current state matters
     */
    public record Body(List<Name> parameters, Term term, List<Boolean> leibniz) {
    }

    private final String text;
    private final int arity;
    private final Level level;
    private final Kind kind;
    private final @Nullable Symbol symbol;
    private volatile @Nullable Body body;

    /** Creates a name. One of constant level is a function of the values of its arguments. */
    public Name(String text, int arity, Level level, Kind kind, @Nullable Symbol symbol) {
        this.text = text;
        this.arity = arity;
        this.level = level;
        this.kind = kind;
        this.symbol = symbol;
    }

    /** Returns a new constant. */
    public static Name constant(String text) {
        return new Name(text, 0, Level.CONSTANT, Kind.OPERATOR, null);
    }

    /** Sets the definition. */
    public void define(Body definition) {
        body = definition;
    }

    /** Returns whether only the current value of an argument matters, provided that the same holds for all operator arguments. */
    public boolean isLeibniz(int argument) {
        Body known = body;
        return level == Level.CONSTANT || known != null && known.leibniz().get(argument);
    }

    /** Returns the definition; null if there is none that may be unfolded. */
    public @Nullable Body body() {
        return body;
    }

    public int arity() {
        return arity;
    }

    public Level level() {
        return level;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the specification's symbol; null if the name was made up. */
    public @Nullable Symbol symbol() {
        return symbol;
    }

    @Override
    public String toString() {
        return text;
    }
}
