package dev.synod.prove.ranks;

import static dev.synod.prove.ranks.Tla.always;
import static dev.synod.prove.ranks.Tla.and;
import static dev.synod.prove.ranks.Tla.eventuallyAlways;
import static dev.synod.prove.ranks.Tla.implies;
import static dev.synod.prove.ranks.Tla.not;
import static dev.synod.prove.ranks.Tla.plus;
import static dev.synod.prove.ranks.Tla.prime;

import dev.synod.prove.ranks.GeneratedStep.About;
import dev.synod.prove.ranks.GeneratedStep.ByLogic;
import dev.synod.prove.ranks.GeneratedStep.ByTableau;
import dev.synod.prove.ranks.GeneratedStep.Meaning;
import dev.synod.prove.ranks.GeneratedStep.RulePremise;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Generates the proof of a liveness property from a rank. Where there are several ways, it takes the first whose
 * premises hold in the sampled states. Each way is checked by the kernel, so a wrong guess only loses the proof.
 */
@NullMarked
final class RankRule {
    /** What the premise says on which the proof ends. */
    static final String SOMEONE_HELPS = "a helpful action is enabled until the goal is reached";

    private final PartProof proof;
    private final PremiseTests tests;
    private final Eventuality property;
    private final Optional<Expr> rank;
    private final Map<String, Expr> shown;
    /** What is true from some time on in a behaviour that violates the property. */
    private final List<Expr> known = new ArrayList<>();
    /** The part of that which needs no rank, all that has been derived from it, and the fairness that this needs. */
    private List<Expr> start = List.of();
    private final List<Expr> settled = new ArrayList<>();
    private final List<Expr> fairness = new ArrayList<>();
    /** The step that derives it, once there is one. */
    private List<GeneratedStep> chain = List.of();
    /** Why the states are pending that a counterexample may show, if the user has not said which are. */
    private String pendingAdvice = "";

    RankRule(PartProof proof, PremiseTests tests, Eventuality property) {
        this.proof = proof;
        this.tests = tests;
        this.property = property;
        rank = proof.definitions.body(RankDefinitions.RANK);
        shown = rank.map(value -> Map.of(proof.definitions.name(RankDefinitions.RANK), value)).orElse(Map.of());
    }

    /** Adds the steps to the proof, and returns advice for the case that a premise is false. */
    String generate() {
        for (TheoremPart each : proof.assumed) {
            each.lasting().ifPresent(lasting -> {
                proof.assume(eventuallyAlways(lasting));
                known.addAll(Tla.isState(lasting) ? List.of(lasting, prime(lasting)) : List.of(lasting));
            });
        }
        if (!property.lasting()) {
            reach();
        } else if (Tla.isState(property.goal()) && tests.pass(List.of(proof.stability(property.goal())))) {
            proof.add(proof.stability(property.goal()));
            reach();
        }
        start = List.copyOf(known);
        List<HelpfulAction> helpful = new ArrayList<>(HelpfulAction.of(proof));
        List<Expr> components = rank.map(RankOrders::components).orElse(List.of());
        for (int i = 0; i < components.size(); i++) {
            String name = components.size() == 1 ? "the rank" : "component " + (i + 1) + " of the rank";
            settle(new RankOrders(proof, tests, name, shown), components.get(i), helpful);
        }
        List<HelpfulAction> passing = helpful.stream().filter(each -> tests.pass(premises(each))).toList();
        boolean mayChoose = proof.definitions.definition(RankDefinitions.HELPFUL).isEmpty();
        if (mayChoose && !tests.pass(List.of(someoneHelps(passing)))) {
            // An action may help for the process that the property is about, although it does not for all.
            Stream<HelpfulAction> own = helpful.stream().filter(each -> !tests.pass(premises(each)))
                    .flatMap(each -> each.restrictedTo(proof.scope)).filter(each -> tests.pass(premises(each)));
            passing = Stream.concat(passing.stream(), own).toList();
        }
        boolean selects = mayChoose && tests.pass(List.of(someoneHelps(passing)));
        List<HelpfulAction> used = selects ? passing : helpful;
        proof.add(someoneHelps(used));
        used.forEach(each -> use(each, needsStrength(each)));
        chain.forEach(proof::add);
        return pendingAdvice;
    }

    /** Finds the states between the trigger and the goal. A behaviour that never reaches the goal stays in these. */
    private void reach() {
        Expr trigger = property.trigger();
        Optional<Expr> stated = proof.definitions.body(RankDefinitions.PENDING);
        String name = proof.definitions.name(RankDefinitions.PENDING);
        List<Expr> waiting = new ArrayList<>(List.of(not(property.goal())));
        if (stated.isPresent()) {
            proof.add(proof.premise(trigger == null ? About.INITIAL_STATES : About.STATES,
                    trigger == null ? waiting : plus(waiting, trigger), stated.get(), name + " holds at the start",
                    "The goal is awaited here, but " + name + " is false"));
            proof.add(lasts(stated.get(), name));
            waiting.add(stated.get());
        } else if (trigger != null && trigger.level() != Level.CONSTANT) {
            RulePremise lasts = lasts(trigger, proof.text(trigger));
            if (tests.pass(List.of(lasts))) {
                proof.add(lasts);
                waiting.add(trigger);
            } else {
                pendingAdvice = proof.text(trigger) + " may end before the goal is reached, so the rank must lead to "
                        + "the goal from every state. To leave some out, define "
                        + proof.definitions.heading(RankDefinitions.PENDING) + " as the states on the way";
            }
        } else if (trigger != null) {
            waiting.add(trigger);
        }
        known.addAll(waiting);
        known.add(prime(and(waiting)));
        known.add(not(property.step()));
    }

    private RulePremise lasts(Expr pending, String name) {
        List<Expr> given = List.of(pending, not(property.goal()), not(prime(property.goal())), not(property.step()));
        return proof.premise(About.STEPS, given, prime(pending), name + " lasts until the goal is reached",
                "%s ends it before the goal is reached");
    }

    /** A component may rise in states that a strongly fair action rules out, because it would lower an earlier one. */
    private void settle(RankOrders orders, Expr component, List<HelpfulAction> helpful) {
        if (helpful.stream().anyMatch(HelpfulAction::isStrong)
                && !tests.pass(orders.settle(proof.scope, known, component).steps())) {
            List<HelpfulAction> strong = helpful.stream().filter(each -> each.isStrong() && tests.pass(strongly(each)))
                    .toList();
            known.addAll(strong.stream().map(each -> use(each, true)).toList());
            helpful.removeAll(strong);
        }
        RankOrders.Settled constant = orders.settle(proof.scope, known, component);
        advance(constant.steps().get(0), constant.same());
        known.add(constant.same());
    }

    private boolean needsStrength(HelpfulAction action) {
        return action.isStrong() && !tests.pass(weakly(action)) && tests.pass(strongly(action));
    }

    private List<GeneratedStep> premises(HelpfulAction action) {
        return needsStrength(action) ? strongly(action) : weakly(action);
    }

    private List<GeneratedStep> weakly(HelpfulAction action) {
        return List.of(lowers(action, action.part()), stays(action, action.enabledWhere(action.part())));
    }

    private List<GeneratedStep> strongly(HelpfulAction action) {
        return List.of(lowers(action, action.guard()), stays(action, action.guard()));
    }

    private RulePremise lowers(HelpfulAction action, Expr guard) {
        return proof.premise(About.OWN_STEPS, proof.scope.with(action.scope()), plus(known, guard, action.step()),
                Tla.FALSE, new Meaning(action.name() + " lowers the rank or reaches the goal",
                        "%s counts as helpful, but neither lowers the rank nor reaches the goal", shown,
                        proof.definitions.choice()));
    }

    private RulePremise stays(HelpfulAction action, Expr helps) {
        return proof.premise(About.STEPS, proof.scope.with(action.scope()), plus(known, helps), prime(helps),
                new Meaning(action.name() + " stays enabled and helpful until the rank falls",
                        "%s ends that, and does not lower the rank", shown, proof.definitions.choice()));
    }

    private static Expr idle(HelpfulAction action, boolean strong) {
        return not(action.enabledWhere(strong ? action.guard() : action.part()));
    }

    private RulePremise someoneHelps(List<HelpfulAction> actions) {
        Stream<Expr> idle = actions.stream().map(each -> each.scope().forAll(idle(each, needsStrength(each))));
        return proof.premise(Tla.isState(property.goal()) ? About.STATES : About.STEPS, proof.scope,
                Stream.concat(known.stream(), idle).toList(), property.goal(),
                new Meaning(SOMEONE_HELPS, "Nothing helpful is enabled here", shown));
    }

    /** Shows that in the end an action is never helpful, and returns the state predicate that says so. */
    private Expr use(HelpfulAction action, boolean strong) {
        Quantification indices = action.scope();
        Expr idle = indices.forAll(idle(action, strong));
        Expr fair = indices.forAll(action.fairness());
        Expr stuck = proof.throughout(known);
        List<GeneratedStep> steps = new ArrayList<>();
        if (strong) {
            steps.add(new RankOrders(proof, tests, "", shown).forAll(proof.scope, indices, known, action.fairness(),
                    new RankOrders.Settled(idle(action, true), strongly(action))));
        } else {
            ByTableau each = new ByTableau(indices, implies(and(stuck, action.fairness()), always(idle(action, false))),
                    weakly(action));
            steps.add(each);
            if (!indices.symbols().isEmpty()) {
                steps.add(new ByLogic(implies(each.statement(), implies(and(stuck, fair), always(idle)))));
            }
        }
        Expr assumed = indices.symbols().isEmpty() ? Tla.atom(fair) : fair;
        if (indices.symbols().isEmpty()) {
            steps.add(new ByLogic(implies(assumed, fair)));
        }
        proof.assume(assumed);
        fairness.add(assumed);
        advance(new ByTableau(implies(and(stuck, assumed), eventuallyAlways(idle)), steps), idle);
        return idle;
    }

    /** Adds what a step shows to hold in the end. One at a time, since the tableau grows fast with each box. */
    private void advance(GeneratedStep step, Expr formula) {
        settled.add(formula);
        Expr all = proof.throughout(Stream.concat(start.stream(), settled.stream()).toList());
        Expr premise = and(and(fairness), proof.throughout(start));
        chain = List.of(new ByTableau(implies(premise, eventuallyAlways(all)), plus(chain, step)));
    }
}
