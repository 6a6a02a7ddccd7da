package dev.synod.engine.vacuity;

import dev.synod.engine.State;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A closed formula for which a witness is sought. It implies the formula of its parent. */
@NullMarked
final class Probe {

    /** Where a formula is evaluated. */
    enum Mode {
        /** In the initial states. */
        INITIAL,
        /** In every state on which invariants are checked, which includes the first ones outside the constraints. */
        STATE,
        /** As an action that is enabled in a state within the constraints. */
        ACTION,
        /** On every step from a state within the constraints. */
        STEP
    }

    final Mode mode;
    final Expr formula;
    /** Says why an action is not taken, if this is the first of its probes without a witness. May return an empty text. */
    final Function<Wording, String> reason;
    final List<Probe> children = new ArrayList<>();
    /** The condition, the set or the constraints that the reason is about. */
    List<Expr> guards = List.of();
    boolean witnessed;
    /** The state of the witness, unless that is a step. */
    Optional<State> witness = Optional.empty();
    /** Whether a complete search has found no witness. */
    boolean refuted;
    private final @Nullable Probe parent;

    private Probe(@Nullable Probe parent, Mode mode, Expr formula, Function<Wording, String> reason) {
        this.parent = parent;
        this.mode = mode;
        this.formula = mode == Mode.ACTION && formula.level() == Level.ACTION ? Logic.op(Builtin.ENABLED, formula) : formula;
        this.reason = reason;
    }

    /** Returns a probe that is true everywhere. */
    static Probe root() {
        Probe root = new Probe(null, Mode.STATE, Logic.TRUE, wording -> "");
        root.witnessed = true;
        return root;
    }

    /** Returns a probe for what the constants turn off by a condition. It is never evaluated. */
    static Probe turnedOff(Expr condition, Function<Wording, String> why) {
        Probe off = new Probe(null, Mode.STATE, Logic.not(Logic.TRUE), why);
        off.guards = List.of(condition);
        off.refuted = true;
        return off;
    }

    boolean isTurnedOff() {
        return parent == null ? refuted : parent.isTurnedOff();
    }

    Probe child(Mode where, Expr stronger) {
        return child(where, stronger, wording -> "");
    }

    Probe child(Mode where, Expr stronger, Function<Wording, String> why) {
        Probe child = new Probe(this, where, stronger, why);
        children.add(child);
        return child;
    }

    /** Returns the first probe without a witness on the path from the root to this one. */
    Probe obstacle() {
        return parent == null || parent.witnessed ? this : parent.obstacle();
    }
}
