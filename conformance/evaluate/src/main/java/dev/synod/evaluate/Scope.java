package dev.synod.evaluate;

import dev.synod.spec.Formula;
import dev.synod.spec.Unit;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.BiPredicate;

/** What the names in a formula stand for that are bound around it; and the module in which to look for all others. */
final class Scope {

    /** What a name stands for. */
    sealed interface Meaning permits Known, Expression, Applied, Local {}

    /** A value. */
    record Known(Value value) implements Meaning {}

    /** An expression, which is evaluated where the name is used: TLA+ defines operators by substitution. */
    static final class Expression implements Meaning {
        final Formula formula;
        final Scope scope;
        /** The definition of a function, which may use itself; null if it is that of an operator. */
        final Unit.FunctionDefinition function;
        /** The states for which the value or the truth is known; {@link Moment#NONE} for all. */
        Moment moment;
        Value value;
        Truth truth;

        Expression(Formula formula, Scope scope) {
            this(formula, scope, null);
        }

        Expression(Formula formula, Scope scope, Unit.FunctionDefinition function) {
            this.formula = formula;
            this.scope = scope;
            this.function = function;
        }
    }

    /** An operator that was handed over as an argument: a LAMBDA, or the name of one. */
    record Applied(Formula operator, Scope scope) implements Meaning {}

    /** A definition or an instance in a LET. */
    static final class Local implements Meaning {
        final Unit unit;
        Scope scope;
        Expression expression;

        Local(Unit unit) {
            this.unit = unit;
        }
    }

    /**
     * What the declared names of a module stand for: in the specification itself constants and variables, in an instance what
     * is substituted for them.
     */
    static final class Frame {
        final Map<String, Meaning> substituted;
        /** Where the instance stands, which gives a meaning to the names without a substitution; null for the specification. */
        final Scope around;
        /** The key that marks a state of this instance's own variables, and begins their keys; null until one is looked for. */
        String key;
        final Map<Object, Frame> instances = new IdentityHashMap<>();
        final Map<Object, Expression> definitions = new IdentityHashMap<>();

        Frame(Map<String, Meaning> substituted, Scope around) {
            this.substituted = substituted;
            this.around = around;
        }
    }

    final String module;
    final Frame frame;
    private final Scope outer;
    private final String name;
    private final Meaning meaning;

    private Scope(String module, Frame frame, Scope outer, String name, Meaning meaning) {
        this.module = module;
        this.frame = frame;
        this.outer = outer;
        this.name = name;
        this.meaning = meaning;
    }

    /** Returns a module's own scope, in which nothing is bound. */
    static Scope of(String module, Frame frame) {
        return new Scope(module, frame, null, null, null);
    }

    Scope with(String bound, Meaning stands) {
        return new Scope(module, frame, this, bound, stands);
    }

    Scope with(String bound, Value value) {
        return with(bound, new Known(value));
    }

    /** Returns what a name stands for that is bound here; null if it is not. */
    Meaning find(String wanted) {
        for (Scope s = this; s.outer != null; s = s.outer) {
            if (s.name.equals(wanted)) {
                return s.meaning;
            }
        }
        return null;
    }

    /** Returns the instance in a LET that a name begins with, or that has no name and may define it; null if there is none. */
    Local instance(String wanted, BiPredicate<Local, String> defines) {
        for (Scope s = this; s.outer != null; s = s.outer) {
            if (s.meaning instanceof Local local && local.unit instanceof Unit.Instance i) {
                String prefix = i.name().map(n -> n + "!").orElse("");
                if (wanted.startsWith(prefix) && defines.test(local, wanted.substring(prefix.length()))) {
                    return local;
                }
            }
        }
        return null;
    }
}
