package dev.synod.junit.model;

import dev.synod.engine.model.Plan;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.Symbol;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One disjunct of the next-state relation, with the names that a driver's method can refer to. */
@NullMarked
record ActionPath(Plan plan) {
    /** Returns the action's name without the prefix of an instance. */
    String name() {
        List<NextRelation.Node> scope = scope();
        return !scope.isEmpty() && scope.get(0) instanceof NextRelation.Call call ? call.operator().source().name() : "";
    }

    /** Returns the path from the innermost call on. */
    private List<NextRelation.Node> scope() {
        List<NextRelation.Node> path = plan.disjunct().path();
        int start = path.size() - 1;
        while (start > 0 && !(path.get(start) instanceof NextRelation.Call)) {
            start--;
        }
        return path.subList(Math.max(0, start), path.size());
    }

    /** Returns the action's parameters, followed by the identifiers that were bound inside it. */
    List<Symbol> parameters() {
        return scope().stream().flatMap(ActionPath::bound).toList();
    }

    /** Returns whether the body is the whole definition of its action. */
    boolean isWholeAction() {
        return plan.disjunct().whole() != null;
    }

    /** Returns this path extended to the next existential quantifier of the action; null if there is none. */
    @Nullable ActionPath withInnerChoice() {
        Plan inner = plan.withInnerChoice();
        return inner == null ? null : new ActionPath(inner);
    }

    /** Returns the innermost parameter or bound identifier with a name; null if there is none. */
    @Nullable Symbol symbol(String name) {
        return plan.disjunct().path().stream().flatMap(ActionPath::bound).filter(symbol -> symbol.name().equals(name))
                .reduce((outer, inner) -> inner).orElse(null);
    }

    private static Stream<Symbol> bound(NextRelation.Node node) {
        if (node instanceof NextRelation.Exists exists) {
            return List.<Symbol>copyOf(exists.ids()).stream();
        }
        return node instanceof NextRelation.Call call ? List.<Symbol>copyOf(call.operator().parameters()).stream() : Stream.empty();
    }
}
