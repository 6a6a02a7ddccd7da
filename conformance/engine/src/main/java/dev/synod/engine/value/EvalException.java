package dev.synod.engine.value;

import dev.synod.spec.resolved.Position;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Thrown if an expression has no value that the engine can compute. It carries no stack trace, and its message is for the user. */
@NullMarked
public class EvalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private transient @Nullable Position position;

    /** Creates an exception that does not know its place yet. */
    public EvalException(String message) {
        super(message, null, false, false);
    }

    /** Records where the evaluation failed, unless a more precise place is known. */
    public EvalException at(Position where) {
        if (position == null && where.line() > 0) {
            position = where;
        }
        return this;
    }

    /** Returns where the evaluation failed; null if that is not known. */
    public @Nullable Position position() {
        return position;
    }

    /** Returns the message without the position. */
    public String reason() {
        return String.valueOf(super.getMessage());
    }

    /** Returns whether the specification is at fault, and not a limit of the engine. */
    public boolean isOfSpecification() {
        return this instanceof Undefined || this instanceof FailedAssertion;
    }

    @Override
    public String getMessage() {
        return super.getMessage() + (position == null ? "" : " (" + position + ")");
    }

    /** Thrown where the specification leaves a value undefined, so that no model checker could compute it. */
    public static class Undefined extends EvalException {
        private static final long serialVersionUID = 1L;

        /** Creates the exception. */
        public Undefined(String message) {
            super(message);
        }
    }

    /** Thrown where a result depends on whether values of different kinds are equal. */
    public static final class Incomparable extends Undefined {
        private static final long serialVersionUID = 1L;

        private final String difference;
        private final transient List<?> operands;

        Incomparable(String left, String right, List<?> operands) {
            super(left + " cannot be compared with " + right);
            this.difference = left + " has another type than " + right;
            this.operands = operands;
        }

        /** Returns the reason in terms of types. */
        public String difference() {
            return difference;
        }

        /** Returns the values that were compared. */
        public List<?> operands() {
            return operands;
        }
    }

    /** Thrown where a CHOOSE has candidates whose order in TLC depends on the run. */
    public static final class UndeterminedChoice extends EvalException {
        private static final long serialVersionUID = 1L;

        /** Creates the exception. */
        public UndeterminedChoice() {
            super("the CHOOSE has several candidates with strings that occur only in traces or are computed, so TLC's choice is not"
                    + " determined. List the strings in a constant, or make the choice unique");
        }
    }

    /** Thrown where the elements of an infinite set, or of one that is too large, are needed. */
    public static final class NotEnumerable extends EvalException {
        private static final long serialVersionUID = 1L;

        NotEnumerable(String set) {
            super("the set " + set + " cannot be enumerated");
        }
    }

    /** Thrown where the condition of an {@code Assert} is false. */
    public static final class FailedAssertion extends EvalException {
        private static final long serialVersionUID = 1L;

        private final String text;

        /** Creates the exception with the text of the assertion's second argument. */
        public FailedAssertion(String text) {
            super("an assertion is false: " + text);
            this.text = text;
        }

        /** Returns the text of the assertion's second argument. */
        public String text() {
            return text;
        }
    }
}
