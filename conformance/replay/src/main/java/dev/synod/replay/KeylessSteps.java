package dev.synod.replay;

import dev.synod.engine.compile.Context;
import dev.synod.engine.model.Plan;
import dev.synod.replay.Participants.Role;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Expr;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an instance with constants of its own skips a step without a key. It does so only if the specification shows that the
 * step is an outsider's: an argument ranges over such a constant and is missing from it, and no argument is a participant. How a value is
 * written never lets a step be skipped. It only turns a rejection into unknown where the specification does not tell.
 */
@NullMarked
final class KeylessSteps {
    private enum Decision {
        TAKE,
        SKIP,
        /** The step counts if the instance can take it. If not, it may be an outsider's, so the verdict is unknown. */
        TRY,
        /** The instance could take the step only by guessing a participant for what may be an outsider. */
        UNKNOWN
    }

    private final LoadedSpecification specification;
    private final TraceHeader header;
    private final InstanceEvents division;
    /** The disjuncts that an event may be. */
    private final Map<Signature, List<Disjunct>> disjuncts = new HashMap<>();
    /** The domains that the initial predicate gives the observed variables. */
    private final Map<String, Expr> domains = new HashMap<>();

    private record Signature(@Nullable String action, Set<String> arguments) {}

    /** @param hasSelf whether the header's argument for the acting node is one of the disjunct's */
    private record Disjunct(ArgumentRanges ranges, boolean hasSelf) {}

    /** @param specification has the header's constants */
    KeylessSteps(LoadedSpecification specification, TraceHeader header, InstanceEvents division) {
        this.division = division;
        this.specification = specification;
        this.header = header;
        specification.initialConjuncts().stream().map(Context.Item::expr).forEach(this::readDomains);
    }

    private void readDomains(Expr initial) {
        Expr unfolded = ArgumentRanges.unfolded(initial);
        if (unfolded != null) {
            readDomains(unfolded);
        } else if (initial.is(Builtin.AND)) {
            initial.parts().forEach(this::readDomains);
        } else if ((initial.is(Builtin.EQUAL) || initial.is(Builtin.IN)) && initial.parts().get(0) instanceof Expr.Call variable) {
            Expr right = initial.parts().get(1);
            Expr value = Objects.requireNonNullElse(ArgumentRanges.unfolded(right), right);
            boolean isFunction = value instanceof Expr.Bind bind && bind.binder() == Binder.FUNCTION && bind.ranges().size() == 1;
            if (initial.is(Builtin.EQUAL) ? isFunction : value.is(Builtin.FUNCTIONS)) {
                domains.put(variable.symbol().name(), value.parts().get(0));
            }
        }
    }

    /** Returns whether an instance skips a step without a key. */
    boolean skips(InstanceConstants constants, TraceEvent step) {
        return decide(constants, step) == Decision.SKIP;
    }

    /**
     * Returns unknown if a skipped step has changed state that is no outsider's own, such as an epoch; otherwise null. The instance would
     * go on with the old value, and accept stale steps.
     *
     * @param instance stands before the step
     */
    @Nullable Verdict missedChange(InstanceConstants constants, TraceEvent skipped, ReplaySession instance) {
        Participants participants = new Participants(constants, header);
        for (String variable : Stream.concat(header.shared().stream(), header.observed().stream()).toList()) {
            Value logged = skipped.state().get(variable);
            if (logged == null) {
                continue;
            }
            SharedValues values = new SharedValues(
                    changesOnlyOutsiders(participants, skipped, variable) ? participants::looksLikeOutsider : _ -> false);
            Predicate<Value> isKept = header.observed().contains(variable) ? known -> values.keepsAt(skipped.node(), logged, known)
                    : known -> values.keeps(logged, known);
            if (instance.states().stream().map(state -> state.get(variable)).noneMatch(known -> known != null && isKept.test(known))) {
                return new Verdict.Unknown("event " + skipped.n() + " (" + skipped.describe() + ") concerns only those who take no "
                        + "part in this instance, but changes " + variable + ". Change it in an action without such an argument",
                        List.of());
            }
        }
        return null;
    }

    /** Returns whether the specification shows that a step changes a variable only in the elements and entries of its outsiders. */
    private boolean changesOnlyOutsiders(Participants participants, TraceEvent step, String variable) {
        if (step.details().stutter()) {
            return true;
        }
        Map<String, Value> arguments = Objects.requireNonNullElse(step.args(), Map.of());
        return disjuncts(step.action(), arguments.keySet()).stream().map(Disjunct::ranges).allMatch(ranges -> {
            // The only argument with a range that the step does not give is the one for its node.
            List<String> outsiders = ranges.logged().stream().filter(range -> participants
                    .roles(arguments.getOrDefault(range.argument(), Value.of(step.node())), range.set()).contains(Role.OUTSIDER))
                    .map(ArgumentRanges.Range::argument).toList();
            OutsiderChanges changes = new OutsiderChanges(variable,
                    expr -> outsiders.stream().anyMatch(outsider -> outsider.equals(ranges.argumentOf(expr))));
            return ranges.conjuncts().stream().allMatch(changes::areAllOf);
        });
    }

    /**
     * Returns an instance's verdict on any step; null if it takes the step.
     *
     * @param attempt lets the instance take the step
     */
    @Nullable Verdict judge(InstanceConstants constants, TraceEvent step, Supplier<@Nullable Verdict> attempt) {
        Decision decision = division.isShared(step) ? decide(constants, step) : Decision.TAKE;
        if (decision == Decision.TAKE || decision == Decision.SKIP) {
            return attempt.get();
        }
        try {
            Verdict against = decision == Decision.TRY ? attempt.get() : unknown(step);
            return against == null || against instanceof Verdict.Unknown ? against : unknown(step);
        } catch (TraceFormatException _) {
            // The instance has no entry for the step's node.
            return unknown(step);
        }
    }

    private Verdict unknown(TraceEvent step) {
        String constants = String.join(" or ", Objects.requireNonNull(header.options().instances()).constants());
        return new Verdict.Unknown("event " + step.n() + " (" + step.describe() + ") has no key, and the specification does not "
                + "show whether it concerns only those who take no part in this instance. Log an argument that the action takes from "
                + constants + ", or log the step with its instance", List.of());
    }

    private Decision decide(InstanceConstants constants, TraceEvent step) {
        if (constants.values().isEmpty()) {
            return Decision.TAKE;
        }
        Participants participants = new Participants(constants, header);
        Value node = Value.of(step.node());
        Map<String, Value> arguments = Objects.requireNonNullElse(step.args(), Map.of());
        if (Stream.concat(Stream.of(node), arguments.values().stream()).noneMatch(participants::looksLikeOutsider)) {
            return Decision.TAKE;
        }
        Set<Role> ofNode = rolesOfNode(participants, step);
        if (step.details().stutter()) {
            return ofNode.equals(Set.of(Role.OUTSIDER)) ? Decision.SKIP : Decision.TRY;
        }
        Set<Decision> decisions = EnumSet.noneOf(Decision.class);
        for (Disjunct disjunct : disjuncts(step.action(), arguments.keySet())) {
            Map<String, Value> given = new HashMap<>(arguments);
            if (disjunct.hasSelf()) {
                given.putIfAbsent(Objects.requireNonNull(header.self()), node);
            }
            Stream.ofNullable(decide(participants, disjunct, given, step, ofNode)).forEach(decisions::add);
        }
        if (decisions.size() > 1) {
            return decisions.contains(Decision.UNKNOWN) ? Decision.UNKNOWN : Decision.TRY;
        }
        return decisions.stream().findAny().orElse(Decision.TAKE);
    }

    /** Returns the decision if the step is of one disjunct; null if its arguments rule that disjunct out. */
    private static @Nullable Decision decide(Participants participants, Disjunct disjunct, Map<String, Value> arguments, TraceEvent step,
            Set<Role> ofNode) {
        Value node = Value.of(step.node());
        boolean isAtOutsider = participants.looksLikeOutsider(node);
        Set<Role> roles = EnumSet.noneOf(Role.class);
        Set<String> outsiders = new HashSet<>();
        Set<String> unclear = new HashSet<>(disjunct.ranges().withoutRange());
        for (ArgumentRanges.Range range : disjunct.ranges().logged()) {
            Set<Role> found = participants.roles(Objects.requireNonNull(arguments.get(range.argument())), range.set());
            roles.addAll(found);
            if (found.contains(Role.OUTSIDER)) {
                outsiders.add(range.argument());
            } else if (found.contains(Role.UNCLEAR)) {
                unclear.add(range.argument());
            }
        }
        unclear.removeAll(outsiders);
        List<Value> unclearValues = unclear.stream().map(argument -> Objects.requireNonNull(arguments.get(argument))).toList();
        boolean mayOmitNode = !disjunct.hasSelf() && disjunct.ranges().open().stream().anyMatch(participants::mayVary);
        if (roles.contains(Role.OUT_OF_RANGE)) {
            return null;
        } else if (roles.contains(Role.PARTICIPANT) || ofNode.contains(Role.PARTICIPANT)) {
            return Decision.TAKE;
        }
        // An action over the constant that changes an outsider's entry is that outsider's, even if its argument is not logged.
        boolean changesOutsider = ofNode.contains(Role.OUTSIDER)
                && disjunct.ranges().open().stream().anyMatch(set -> participants.roles(node, set).contains(Role.OUTSIDER));
        if (roles.contains(Role.OUTSIDER) || changesOutsider) {
            boolean mayBeAtParticipant = participants.looksLikeParticipant(node) && (mayOmitNode || ofNode.contains(Role.UNCLEAR));
            return mayBeAtParticipant || unclearValues.stream().anyMatch(participants::looksLikeParticipant) ? Decision.TRY : Decision.SKIP;
        } else if (isAtOutsider && mayOmitNode) {
            return Decision.UNKNOWN;
        }
        boolean usesNode = !ofNode.isEmpty() || !step.sent().isEmpty() || !step.details().checks().isEmpty();
        boolean isDoubtful = isAtOutsider && (usesNode || !unclear.isEmpty())
                || unclearValues.stream().anyMatch(participants::looksLikeOutsider);
        return isDoubtful ? Decision.TRY : Decision.TAKE;
    }

    /** Returns the roles of a step's node as an index of the observed variables that the step logs. */
    private Set<Role> rolesOfNode(Participants participants, TraceEvent step) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        for (String variable : header.observed()) {
            Expr domain = domains.get(variable);
            if (step.state().containsKey(variable)) {
                roles.addAll(domain == null ? Set.of(Role.UNCLEAR) : participants.roles(Value.of(step.node()), domain));
            }
        }
        return roles;
    }

    private List<Disjunct> disjuncts(@Nullable String action, Set<String> arguments) {
        return disjuncts.computeIfAbsent(new Signature(action, Set.copyOf(arguments)), _ -> plans(action, arguments).stream().map(plan -> {
            String self = header.self();
            boolean hasSelf = self != null && plan.target(action, self) != null;
            Set<String> given = new HashSet<>(arguments);
            if (self != null && hasSelf) {
                given.add(self);
            }
            return new Disjunct(new ArgumentRanges(plan, action, given), hasSelf);
        }).toList());
    }

    /** Returns the disjuncts of an action that have all arguments, divided further if an argument is bound inside of the action. */
    private List<Plan> plans(@Nullable String action, Set<String> arguments) {
        List<Plan> named = action == null ? specification.plans() : specification.named(action);
        if (named == null) {
            return List.of();
        }
        List<Plan> fitting = withAll(named, action, arguments);
        return action == null || fitting.size() == named.size() ? fitting
                : Stream.concat(fitting.stream(), withAll(specification.binding(action, arguments), action, arguments).stream()).toList();
    }

    private static List<Plan> withAll(List<Plan> plans, @Nullable String action, Set<String> arguments) {
        return plans.stream().filter(plan -> arguments.stream().allMatch(argument -> plan.target(action, argument) != null)).toList();
    }
}
