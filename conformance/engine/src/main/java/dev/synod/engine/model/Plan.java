package dev.synod.engine.model;

import dev.synod.engine.Evaluator;
import dev.synod.engine.compile.Context;
import dev.synod.engine.value.Hole;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.NextRelation.Call;
import dev.synod.spec.resolved.NextRelation.Disjunct;
import dev.synod.spec.resolved.NextRelation.Exists;
import dev.synod.spec.resolved.NextRelation.Node;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.resolved.Symbol.Bound;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One disjunct of the next-state relation, with the place to which each named argument goes: a quantified identifier, or an expression
 * that must have the argument's value.
 */
@NullMarked
public final class Plan {
    /** The place to which an argument goes. */
    public sealed interface Target {}

    /** The value of a quantified identifier. */
    public record Identifier(Bound id) implements Target {}

    /** The value that an expression must have, evaluated where {@code depth} nodes of the path have been taken. */
    public record Comparison(Expr expression, int depth) implements Target {}

    private final Disjunct disjunct;
    private final Context root;
    private final Map<Bound, Boolean> ignored = new ConcurrentHashMap<>();
    private final Map<Integer, PathLookup> lookups = new ConcurrentHashMap<>();
    private final Map<@Nullable String, Map<String, Target>> targets = new HashMap<>();
    /** The arguments by which a step is shown: those of its action, without the parameters of the helpers inside. */
    private final Map<String, Target> shownTargets;

    Plan(Disjunct disjunct, Context root) {
        this.root = root;
        this.disjunct = disjunct;
        List<Map.Entry<Call, Integer>> calls = disjunct.calls();
        targets.put(null, places(calls));
        for (int i = 0; i < calls.size(); i++) {
            // The arguments of the action that the event names, then those of the ones around it, then those inside.
            List<Map.Entry<Call, Integer>> ordered = new ArrayList<>(calls.subList(i, calls.size()));
            ordered.addAll(calls.subList(0, i));
            String name = calls.get(i).getKey().name();
            Map<String, Target> own = places(ordered);
            targets.putIfAbsent(name, own);
            targets.putIfAbsent(calls.get(i).getKey().operator().name(), own);
            targets.putIfAbsent(name.substring(name.lastIndexOf('!') + 1), own);
        }
        shownTargets = places(calls.stream().dropWhile(call -> !call.getKey().name().equals(disjunct.name())).toList());
        // A helper's parameter may hide an identifier, which an event can then give only by another parameter's name.
        Map<String, Target> all = targets(disjunct.name());
        shownTargets.keySet().removeIf(argument -> !Objects.equals(shownTargets.get(argument), all.get(argument)));
        all.forEach((argument, target) -> {
            if (target instanceof Identifier && !shownTargets.containsValue(target)) {
                shownTargets.put(argument, target);
            }
        });
    }

    public Disjunct disjunct() {
        return disjunct;
    }

    /** Returns the context in which the path starts. */
    Context root() {
        return root;
    }

    /** Returns this disjunct with its path extended through the body's next existential quantifier; null if there is none. */
    public @Nullable Plan withInnerChoice() {
        Disjunct longer = disjunct.withInnerChoice();
        return longer == null ? null : new Plan(longer, root);
    }

    /** Returns the values of the identifiers that are bound in a context, by the names that arguments have. */
    public Map<String, Value> bindings(Context context) {
        return bindings(shownTargets, context);
    }

    /** Returns the same by all the names that an event of an action may use. */
    public Map<String, Value> bindings(@Nullable String action, Context context) {
        return bindings(targets(action), context);
    }

    private static Map<String, Value> bindings(Map<String, Target> arguments, Context context) {
        Map<String, Value> bindings = new LinkedHashMap<>();
        arguments.forEach((argument, target) -> {
            Value value = target instanceof Identifier identifier ? context.lookup(identifier.id()) : null;
            if (value != null && !(value instanceof Hole)) {
                bindings.put(argument, value);
            }
        });
        return bindings;
    }

    /** Returns the same for a message. */
    public Map<String, String> shownBindings(Context context) {
        Map<String, String> shown = new LinkedHashMap<>();
        bindings(context).forEach((name, value) -> shown.put(name, ValueText.brief(value)));
        return shown;
    }

    /** Returns the action's name with those values. */
    public String shown(Context context) {
        Map<String, String> shown = shownBindings(context);
        return disjunct.name() + (shown.isEmpty() ? "" : shown.entrySet().stream().map(e -> e.getKey() + " = " + e.getValue())
                .collect(Collectors.joining(", ", "(", ")")));
    }

    /** Returns the context inside of a call or a LET; the same context for any other node. */
    public static Context entered(Node node, Context context) {
        return node instanceof Call call ? context.enter(call.site())
                : node instanceof NextRelation.Local local ? context.enter(local.let()) : context;
    }

    /** Returns the look-up for the quantifier at a depth of the path. */
    PathLookup lookup(Evaluator evaluator, int depth) {
        return lookups.computeIfAbsent(depth, key -> new PathLookup(evaluator, disjunct, depth));
    }

    /** Returns all expressions that are evaluated on the way and at its end. */
    public List<Expr> expressions() {
        List<Expr> all = new ArrayList<>();
        for (Node node : disjunct.path()) {
            if (node instanceof Exists exists) {
                all.add(exists.bound());
            } else if (node instanceof Call call) {
                all.addAll(call.site().arguments());
            } else if (node instanceof NextRelation.Condition condition) {
                all.add(condition.expression());
            } else if (node instanceof NextRelation.Conjunction conjunction) {
                all.addAll(conjunction.before());
                all.addAll(conjunction.after());
            }
        }
        all.add(disjunct.body());
        return all;
    }

    /** Returns whether a quantified identifier is used only by other disjuncts, as v is not by B in {@code \E v \in S : A(v) \/ B}. */
    public boolean ignores(Bound id) {
        return ignored.computeIfAbsent(id, this::isUnused);
    }

    private boolean isUnused(Bound id) {
        Set<Symbol> names = new HashSet<>(Set.of(id));
        List<Expr> evaluated = expressions();
        for (Node node : disjunct.path()) {
            if (node instanceof Call call && !call.name().equals(disjunct.name())) {
                for (int i = 0; i < call.site().arguments().size(); i++) {
                    if (call.site().arguments().get(i) instanceof Expr.Call passed && names.contains(passed.symbol())) {
                        names.add(call.operator().parameters().get(i));
                        evaluated.remove(passed);
                    }
                }
            }
        }
        Set<Symbol> used = new HashSet<>();
        Set<Definition> entered = new HashSet<>();
        evaluated.forEach(expr -> Exprs.reach(expr, entered, part -> {
            if (part instanceof Expr.Call call) {
                used.add(call.symbol());
            }
        }));
        return Collections.disjoint(names, used);
    }

    /** Returns the names that an event may use for the disjunct; one of them is null, for an event without a name. */
    public Set<@Nullable String> names() {
        return targets.keySet();
    }

    /** Returns the expressions that are compared with arguments, for any name. */
    public List<Expr> compared() {
        return targets.values().stream().flatMap(t -> t.values().stream())
                .filter(Comparison.class::isInstance).<Expr>map(t -> ((Comparison) t).expression()).toList();
    }

    /** Returns the place of an argument of an action, or null if the disjunct has no argument of this name. */
    public @Nullable Target target(@Nullable String action, String argument) {
        return targets(action).get(argument);
    }

    /** Returns whether several quantifiers bind an identifier of this name, and no action has a parameter of it that would decide. */
    public boolean isAmbiguous(String name) {
        long bound = disjunct.path().stream().filter(Exists.class::isInstance)
                .flatMap(node -> ((Exists) node).ids().stream()).filter(id -> id.name().equals(name)).count();
        return bound > 1 && disjunct.calls().stream().flatMap(call -> call.getKey().operator().parameters().stream())
                .noneMatch(parameter -> parameter.name().equals(name));
    }

    /** Returns the names of the arguments by which a step is shown. */
    public List<String> shownArguments() {
        return List.copyOf(shownTargets.keySet());
    }

    /** Returns the names that an event's arguments may have. */
    public List<String> arguments(@Nullable String action) {
        return new ArrayList<>(targets(action).keySet());
    }

    /**
     * Returns the arguments of an action that an event leaves open, if it logs only some: each has a value that these do not determine.
     *
     * @param logged the names of those that are known
     */
    public List<String> open(@Nullable String action, Collection<String> logged) {
        Map<String, Target> all = targets(action);
        Set<Bound> known = new HashSet<>();
        logged.forEach(name -> {
            if (all.get(name) instanceof Identifier identifier) {
                known.add(identifier.id());
            }
        });
        List<String> open = new ArrayList<>();
        all.forEach((name, target) -> {
            if (target instanceof Identifier identifier && known.add(identifier.id())) {
                open.add(name);
            }
        });
        return open;
    }

    /** Returns the places of the arguments that an event of this name may give. */
    Map<String, Target> targets(@Nullable String action) {
        Map<String, Target> own = targets.get(action);
        return own != null ? own : Objects.requireNonNull(targets.get(null));
    }

    private Map<String, Target> places(List<Map.Entry<Call, Integer>> calls) {
        Map<String, Target> found = new LinkedHashMap<>();
        for (Map.Entry<Call, Integer> call : calls) {
            List<Bound> formals = call.getKey().operator().parameters();
            for (int i = 0; i < formals.size(); i++) {
                if (formals.get(i).arity() == 0) {
                    found.putIfAbsent(formals.get(i).name(),
                            target(call.getKey().site().arguments().get(i), call.getValue()));
                }
            }
        }
        List<Node> path = disjunct.path();
        for (int i = path.size() - 1; i >= 0; i--) {
            if (path.get(i) instanceof Exists exists) {
                for (Bound id : exists.ids()) {
                    found.putIfAbsent(id.name(), new Identifier(id));
                }
            }
        }
        return found;
    }

    private Target target(Expr expression, int depth) {
        if (expression instanceof Expr.Call call && call.arguments().isEmpty() && call.symbol() instanceof Bound symbol) {
            for (int i = depth - 1; i >= 0; i--) {
                Node node = disjunct.path().get(i);
                if (node instanceof Exists exists && exists.ids().contains(symbol)) {
                    return new Identifier(symbol);
                }
                if (node instanceof Call outer) {
                    List<Bound> formals = outer.operator().parameters();
                    for (int j = 0; j < formals.size(); j++) {
                        if (formals.get(j).equals(symbol)) {
                            return target(outer.site().arguments().get(j), i);
                        }
                    }
                }
            }
        }
        return new Comparison(expression, depth);
    }

}
