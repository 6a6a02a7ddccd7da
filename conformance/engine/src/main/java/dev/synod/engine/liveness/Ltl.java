package dev.synod.engine.liveness;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A temporal formula in negation normal form. Its atoms are state predicates and actions, by their numbers. */
@NullMarked
sealed interface Ltl {
    /** An atom or its negation. */
    record Literal(int atom, boolean positive) implements Ltl {
    }

    /** A conjunction if {@code all}, else a disjunction. */
    record Junction(boolean all, List<Ltl> parts) implements Ltl {
        static final Ltl TRUE = new Junction(true, List.of());
        static final Ltl FALSE = new Junction(false, List.of());
    }

    /** {@code []body} if {@code always}, else {@code <>body}. */
    record Modal(boolean always, Ltl body) implements Ltl {
    }

    static Ltl and(Ltl... parts) {
        return junction(true, List.of(parts));
    }

    static Ltl or(Ltl... parts) {
        return junction(false, List.of(parts));
    }

    static Ltl junction(boolean all, List<Ltl> parts) {
        List<Ltl> flat = parts.stream().flatMap(part -> part.parts(all).stream()).distinct().toList();
        if (flat.contains(all ? Junction.FALSE : Junction.TRUE)) {
            return all ? Junction.FALSE : Junction.TRUE;
        }
        return flat.size() == 1 ? flat.get(0) : new Junction(all, flat);
    }

    static Ltl always(Ltl body) {
        return modal(true, body);
    }

    static Ltl eventually(Ltl body) {
        return modal(false, body);
    }

    private static Ltl modal(boolean always, Ltl body) {
        if (body.equals(Junction.TRUE) || body.equals(Junction.FALSE)) {
            return body;
        } else if (body instanceof Modal inner && (inner.always() == always || inner.body() instanceof Modal)) {
            // [][]F is []F, and []<>[]F is <>[]F.
            return body;
        } else if (body instanceof Junction junction && junction.all() == always && !body.isPropositional()) {
            return junction(always, junction.parts().stream().map(part -> modal(always, part)).toList());
        }
        return new Modal(always, body);
    }

    /** Returns the conjuncts if {@code all}, else the disjuncts. */
    default List<Ltl> parts(boolean all) {
        return this instanceof Junction junction && junction.all() == all ? junction.parts() : List.of(this);
    }

    default Ltl not() {
        if (this instanceof Literal literal) {
            return new Literal(literal.atom(), !literal.positive());
        } else if (this instanceof Junction junction) {
            return junction(!junction.all(), junction.parts().stream().map(Ltl::not).toList());
        }
        return modal(!((Modal) this).always(), ((Modal) this).body().not());
    }

    /** Returns whether one step decides the formula. */
    default boolean isPropositional() {
        return this instanceof Literal || this instanceof Junction junction && junction.parts().stream().allMatch(Ltl::isPropositional);
    }

    /** Returns p if this is {@code []<>p} (for {@code recurring}) or {@code <>[]p} with a propositional p; else null. */
    default @Nullable Ltl limit(boolean recurring) {
        return this instanceof Modal outer && outer.always() == recurring && outer.body() instanceof Modal inner
                && inner.body().isPropositional() ? inner.body() : null;
    }
}
