package dev.synod.engine.vacuity;

import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where a subformula stands in a property.
 *
 * @param guard     the probe that is true wherever the subformula is reached
 * @param enclosing the point without whose witness nothing in here is reported
 * @param call      the outermost call whose arguments the subformula may depend on
 */
@NullMarked
record Occurrence(Surroundings around, Probe.Mode mode, Probe guard, @Nullable Point enclosing, Role role, @Nullable Expr call) {

    /** How the truth of a subformula bears on that of the property. */
    enum Role {
        /** The property says that it is true wherever it is reached. */
        ASSERTED,
        /** The property says that it is false wherever it is reached. */
        DENIED,
        /** If it were always true, the property would be weaker. */
        POSITIVE,
        /** If it were never true, the property would be weaker. */
        NEGATIVE,
        /** It is part of a value or of an equivalence. */
        MIXED;

        Role negated() {
            return switch (this) {
                case ASSERTED -> DENIED;
                case DENIED -> ASSERTED;
                case POSITIVE -> NEGATIVE;
                case NEGATIVE -> POSITIVE;
                case MIXED -> MIXED;
            };
        }

        /** Returns the role of an operand that does not decide the formula alone. */
        Role weakened() {
            return switch (this) {
                case ASSERTED -> POSITIVE;
                case DENIED -> NEGATIVE;
                default -> this;
            };
        }

        /** Returns whether the property is weaker if the subformula always has a truth value. */
        boolean favours(boolean value) {
            return weakened() == (value ? POSITIVE : NEGATIVE);
        }

        /** Returns whether the property says that the subformula has a truth value. */
        boolean claims(boolean value) {
            return this == (value ? ASSERTED : DENIED);
        }
    }

    Occurrence as(Role other) {
        return new Occurrence(around, mode, guard, enclosing, other, call);
    }

    Occurrence in(Surroundings other) {
        return new Occurrence(other, mode, guard, enclosing, role, call);
    }

    Occurrence given(Expr condition) {
        return condition.level() == Level.TEMPORAL ? this : in(around.given(condition));
    }

    /** Adds a condition that has no point of its own. */
    Occurrence onlyIf(Expr condition) {
        return given(condition).ifReached();
    }

    /** Returns an occurrence of which nothing is reported unless it is evaluated somewhere. */
    Occurrence ifReached() {
        Probe probe = guard.child(mode, around.reached(Logic.TRUE));
        Point silent = new Point(FindingKind.VACUOUS_CONDITION, Position.NONE, "", probe, wording -> "");
        silent.enclosing = enclosing;
        return behind(silent);
    }

    /** Returns an occurrence that is reached only where a point has a witness. */
    Occurrence behind(Point point) {
        return new Occurrence(around, mode, point.probe, point, role, call);
    }

    /** Returns an occurrence that is reported only if a point has a witness. */
    Occurrence inside(Point point) {
        return new Occurrence(around, mode, guard, point, role, call);
    }

    Occurrence through(Expr site) {
        return call != null || site.parts().isEmpty() ? this : new Occurrence(around, mode, guard, enclosing, role, site);
    }

    /** Returns the occurrence of the operand of a temporal operator; empty if no closed formula describes it. */
    Optional<Occurrence> later(Expr operand, Probe root) {
        Probe.Mode where = operand.level() == Level.ACTION ? Probe.Mode.STEP : Probe.Mode.STATE;
        return around.later().map(kept -> new Occurrence(kept, where, root, enclosing, role, call));
    }
}
