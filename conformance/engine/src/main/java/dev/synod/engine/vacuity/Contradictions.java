package dev.synod.engine.vacuity;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the actions that have both {@code x' = e} and {@code UNCHANGED x} as conjuncts. Of another definition, only what it says of all its
 * steps counts: conjoining UNCHANGED with a disjunction of actions is a way to select some of them.
 */
@NullMarked
final class Contradictions {
    private final Map<Position, Set<String>> found = new LinkedHashMap<>();

    private Contradictions() { }

    /** Returns where each such UNCHANGED is, with the variables that are changed. */
    static Map<Position, Set<String>> in(Collection<Definition> definitions) {
        Contradictions search = new Contradictions();
        definitions.stream().filter(definition -> !definition.level().atMost(Level.STATE))
                .forEach(definition -> search.walk(definition.body(), List.of()));
        return search.found;
    }

    /** Takes an action, with the conjuncts that hold wherever it is taken. */
    private void walk(Expr action, List<Expr> around) {
        List<Expr> all = new ArrayList<>(around);
        addUnfolded(action, new HashSet<>(), all);
        List<Symbol> changed = all.stream().flatMap(conjunct -> changedBy(conjunct).stream()).toList();
        for (Expr conjunct : all) {
            if (conjunct.is(Builtin.UNCHANGED)) {
                listedIn(conjunct.parts().getFirst()).filter(changed::contains)
                        .forEach(variable -> found.computeIfAbsent(conjunct.position(), _ -> new LinkedHashSet<>()).add(variable.name()));
            }
        }
        Exprs.conjuncts(action).stream().flatMap(conjunct -> branches(conjunct).stream()).forEach(branch -> walk(branch, all));
    }

    private static void addUnfolded(Expr action, Set<Expr> entered, List<Expr> conjuncts) {
        for (Expr conjunct : Exprs.conjuncts(action)) {
            Definition callee = Logic.callee(conjunct);
            if (callee == null) {
                conjuncts.add(conjunct);
            } else if (conjunct.level() == Level.ACTION && entered.add(conjunct)) {
                addUnfolded(Exprs.unfold(callee, conjunct.parts()), entered, conjuncts);
            }
        }
    }

    private static List<Expr> branches(Expr action) {
        return switch (action) {
            case Expr.Let let -> List.of(let.body());
            case Expr.Bind bind when bind.binder() == Binder.EXISTS -> List.of(bind.body());
            case Expr.Op step when step.is(Builtin.ALWAYS) || step.is(Builtin.BOX_ACTION) -> List.of(step.operand(0));
            default -> action.is(Builtin.OR) ? action.parts() : Logic.arms(action).stream().map(Logic.Arm::value).toList();
        };
    }

    /** A conjunct that offers the old value itself is no change, since UNCHANGED then selects that case. */
    private static Optional<Symbol> changedBy(Expr conjunct) {
        if (!conjunct.is(Builtin.EQUAL) && !conjunct.is(Builtin.IN) || !conjunct.parts().getFirst().is(Builtin.PRIME)) {
            return Optional.empty();
        }
        Expr primed = conjunct.parts().getFirst().parts().getFirst();
        Expr given = conjunct.parts().getLast();
        Stream<Expr> values = conjunct.is(Builtin.IN) ? given.parts().stream()
                : Stream.concat(Stream.of(given), Logic.arms(given).stream().map(Logic.Arm::value));
        return values.anyMatch(value -> Exprs.same(primed, value)) ? Optional.empty() : variable(primed);
    }

    private static Stream<Symbol> listedIn(Expr written) {
        Expr listed = Logic.unfolded(written);
        return listed.is(Builtin.TUPLE) ? listed.parts().stream().flatMap(Contradictions::listedIn) : variable(listed).stream();
    }

    private static Optional<Symbol> variable(Expr expr) {
        return expr instanceof Expr.Call call && call.symbol() instanceof Symbol.Declared declared && declared.isVariable()
                ? Optional.of(declared) : Optional.empty();
    }
}
