package dev.synod.course.submission;

import dev.synod.files.OutputFile;
import dev.synod.prove.Obligations;
import dev.synod.prove.ProofResult;
import dev.synod.prove.Prover;
import dev.synod.prove.backends.InductionOptions;
import dev.synod.prove.backends.ProofSettings;
import dev.synod.prove.entry.ModuleProver;
import dev.synod.prove.entry.ModuleResult;
import dev.synod.prove.entry.ProofEntry;
import dev.synod.prove.entry.ProofListener;
import dev.synod.prove.entry.ProofMethod;
import dev.synod.prove.language.CheckedLeaf;
import dev.synod.prove.obligations.ConstantLemmas;
import dev.synod.prove.obligations.GivenLemmas;
import dev.synod.prove.obligations.TemporalTheorems;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.tlc.TlaSource;
import dev.synod.tlc.UnusableInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Checks the proofs of a submitted module. It runs in the process of {@link SpecificationHost}. */
@NullMarked
final class SubmittedProofs {
    private static final Pattern FIELD_USE = Pattern.compile("(?<=[\\w\\])!@'])\\s?\\.(?!\\.)([A-Za-z_]\\w*)");
    private static final Pattern FIELD_DEFINITION = Pattern.compile("[\\[,]\\s*(\\w+)\\s*(?:\\|->|:(?![>=:]))|\"(\\w+)\"");
    private static final String WRAPPER = "SynodClaims_proof";
    private static final String LAST_PROPERTY = "TRUE";
    private static final String FOR_THE_TEACHER = "Only the sorted encoding accepts it, which gives no points, so a teacher has to look. "
            + "Smaller steps or hints help the kernel";

    private SubmittedProofs() {
    }

    /**
     * What a submission has proved.
     *
     * @param properties those P for which {@code Spec => []P} is proved
     * @param undecided  whether the solver gave up on something, or the kernel has not confirmed it, so that more may be true
     */
    record Claims(Set<String> properties, boolean undecided, List<String> story) { }

    /** Fails if a submitted module assumes or declares something, or reads a field that no record has. */
    static void admit(ResolvedSpec spec, String submitted) {
        Stream.concat(spec.statements().stream().filter(step -> step.claim() instanceof Step.Assume).map(Step::position),
                Stream.concat(spec.constants().stream(), spec.variables().stream()).map(symbol -> symbol.position()))
                .filter(at -> at.module().equals(submitted)).findFirst().ifPresent(at -> {
                    throw new IllegalArgumentException(at + " has an assumption or a declaration; a proof may only define and prove");
                });
        Set<String> fields = new TreeSet<>();
        // Any string may be in the domain of a function, and libraries have records too; the message lists neither.
        Set<String> possible = new HashSet<>();
        spec.sources().forEach((module, lines) -> FIELD_DEFINITION.matcher(TlaSource.ofModule(String.join("\n", lines))).results()
                .forEach(found -> {
                    possible.add(found.group(found.group(1) == null ? 2 : 1));
                    if (found.group(1) != null && !AllowedModules.isLibrary(module)) {
                        fields.add(found.group(1));
                    }
                }));
        // The fields of a constant are only read.
        spec.sources().entrySet().stream().filter(module -> !module.getKey().equals(submitted))
                .flatMap(module -> FIELD_USE.matcher(TlaSource.ofModule(String.join("\n", module.getValue()))).results())
                .forEach(use -> possible.add(use.group(1)));
        String text = TlaSource.ofModule(String.join("\n", spec.sources().getOrDefault(submitted, List.of())))
                .replaceAll("\"[^\"\\n]*\"|<\\d+>\\w*\\.", " ").replaceFirst("(?s)\\n={4,}.*", "");
        for (Matcher use = FIELD_USE.matcher(text); use.find();) {
            if (!possible.contains(use.group(1))) {
                throw new IllegalArgumentException(submitted + ".tla:" + text.substring(0, use.end()).lines().count()
                        + ": no record has a field "
                        + use.group(1) + ". The fields are " + String.join(", ", fields));
            }
        }
    }

    /** Proves all that a module states, and stops at the first obligation that is false or cannot be translated. */
    static ProofResult whole(Prover prover, Path module) {
        InductionResult first = Obligations.prove(prover.untilFailure(), module, List.of(), each -> { });
        return Obligations.released(confirmed(first.firstFailure().filter(Judgement::isGivenUp).isPresent()
                ? Obligations.prove(prover, module, List.of(), each -> { }) : first));
    }

    /** Returns a result that is unknown unless the kernel has confirmed the proof. */
    private static InductionResult confirmed(InductionResult result) {
        return !result.isProved() || !result.isUnconfirmed() ? result : result.withObligations(
                List.of(Judgement.of("the kernel confirms the proof", Judgement.Status.UNCONFIRMED, FOR_THE_TEACHER)));
    }

    /**
     * Returns the first obligation that is not proved, or all properties that fail in a row. An obligation on which the solver gives up
     * does not stop the proof, since the kernel may still complete it.
     */
    private static List<Judgement> firstFailures(Prover prover, Path module) {
        List<Judgement> failed = new ArrayList<>();
        try {
            List<Judgement> open = confirmed(Obligations.prove(prover, module, List.of(), one -> {
                if (!one.isProved() && !one.isGivenUp()
                        && (failed.isEmpty() || one.property())) {
                    failed.add(one);
                }
                if (!failed.isEmpty() && (!one.property() || one.goal().equals(LAST_PROPERTY))) {
                    throw new CancellationException();
                }
            })).obligations().stream().filter(one -> !one.isProved()).toList();
            return open.stream().allMatch(Judgement::property) ? open : open.subList(0, 1);
        } catch (CancellationException e) {
            if (failed.isEmpty()) {
                throw e;
            }
            return failed;
        }
    }

    /**
     * Returns which of some properties a module proves to be invariants of a specification, by written proofs or by its Invariant. One
     * that begins with {@link TemporalClaims#IMPLIED} is a temporal formula that the specification must imply.
     */
    static Claims claims(ResolvedSpec spec, Path module, String specification, List<String> properties, Duration limit) throws IOException {
        return claims(spec, module, specification, properties, limit, false);
    }

    /** Returns the same for a lab that may ask for steps. A proof that has steps must then have them for each theorem that it needs. */
    static Claims claims(ResolvedSpec spec, Path module, String specification, List<String> properties, Duration limit, boolean steps)
            throws IOException {
        // A module that does not extend the given ones could define these names as it likes.
        Stream.concat(Stream.of(specification), properties.stream().map(SubmittedProofs::plain))
                .filter(name -> spec.definition(name).filter(given -> !given.position().module().equals(spec.name())).isEmpty())
                .findFirst().ifPresent(name -> {
                    throw new IllegalArgumentException("it must extend the given module that defines " + name
                            + ", and not define it itself");
                });
        // A lemma about constants is no step of a proof about the algorithm.
        List<Step> lemmas = ConstantLemmas.written(spec);
        boolean onlyCitations = spec.statements().stream().filter(step -> !lemmas.contains(step))
                .allMatch(step -> step.proof() == null || step.proof() instanceof Step.By by && by.evidence().definitions().isEmpty());
        InductionOptions options = steps && !onlyCitations ? InductionOptions.NO_INDUCTION : InductionOptions.DEFAULT;
        Claims whole;
        try {
            whole = asSubmitted(spec, module, specification, properties, new ModuleProver(settings(module, limit), options),
                    onlyCitations);
        } catch (CancellationException | UnusableInputException e) {
            return automatic(spec, module, specification, properties, limit);
        }
        if (!onlyCitations || whole.properties().containsAll(properties) || spec.definition("Invariant").isEmpty()) {
            return whole;
        }
        Claims partial = automatic(spec, module, specification, properties, limit);
        return partial.properties().containsAll(whole.properties()) ? partial : whole;
    }

    private static ProofSettings settings(Path module, Duration limit) {
        return ProofSettings.DEFAULT.within(limit).remembering(module.resolveSibling("proved"));
    }

    /** Gives credit for each property that a part of the invariant proves, whatever theorems the module states about it. */
    private static Claims automatic(ResolvedSpec spec, Path module, String specification, List<String> properties, Duration limit)
            throws IOException {
        List<String> invariants = properties.stream().filter(property -> property.equals(plain(property))).toList();
        if (invariants.size() == properties.size() || spec.definition("Invariant").isEmpty()) {
            return inductive(spec, module, specification, properties, limit);
        }
        TemporalClaims temporal = TemporalClaims.of(spec, specification, new ModuleProver(settings(module, limit)),
                OutputFile.writeString(module, withoutClaims(spec, specification, true)));
        Claims safety = invariants.isEmpty() ? new Claims(Set.of(), false, List.of())
                : inductive(spec, module, specification, invariants, limit);
        Set<String> proved = new LinkedHashSet<>(safety.properties());
        properties.stream().filter(property -> !invariants.contains(property) && isStated(spec, temporal.stated(), property))
                .forEach(proved::add);
        return new Claims(proved, safety.undecided() || temporal.undecided(),
                Stream.concat(safety.story().stream(), temporal.story().stream()).toList());
    }

    private static String plain(String property) {
        return property.replace(TemporalClaims.IMPLIED, "");
    }

    private static boolean isStated(ResolvedSpec spec, StatedInvariants stated, String property) {
        Definition named = spec.definition(plain(property)).orElseThrow();
        return property.equals(plain(property)) ? stated.include(named) : stated.imply(named);
    }

    /**
     * Gives credit for the theorems that a module states and proves.
     *
     * @param onlyCitations whether no theorem about variables has steps
     * @throws CancellationException at the first failure of an induction that all of them need
     */
    private static Claims asSubmitted(ResolvedSpec spec, Path module, String specification, List<String> properties, ModuleProver prover,
            boolean onlyCitations) {
        List<String> story = new ArrayList<>();
        Consumer<CheckedLeaf> leaves = leaf -> {
            if (!leaf.story().isEmpty()) {
                story.add(leaf.place() + " " + leaf.step() + " of " + leaf.theorem() + ":");
                leaf.story().forEach(line -> story.add("  " + line));
            }
        };
        // Partial credit replaces such a result, unless a theorem builds on another.
        boolean replaceable = onlyCitations && spec.definition("Invariant").isPresent()
                && spec.statements().stream().flatMap(GivenLemmas::cited).noneMatch(ProofMethod::needsWrittenProofs);
        Consumer<Judgement> obligations = obligation -> {
            if (replaceable && !obligation.isProved()) {
                throw new CancellationException();
            }
        };
        ModuleResult result = prover.prove(module, List.of(), null, new ProofListener(leaves, obligations, leaves, obligations));
        List<ProofEntry> unconfirmed = result.entries().stream().filter(entry -> entry.holds() && entry.unconfirmed()).toList();
        unconfirmed.forEach(entry -> story.add(entry.result().name() + " is unconfirmed. " + FOR_THE_TEACHER));
        StatedInvariants stated = new StatedInvariants(spec.definition(specification).orElseThrow());
        stated.addProved(spec, result);
        Set<String> proved = new LinkedHashSet<>(properties);
        proved.removeIf(property -> !isStated(spec, stated, property));
        return new Claims(proved, !unconfirmed.isEmpty() || result.proof().theorems().stream().flatMap(theorem -> theorem.leaves().stream())
                .anyMatch(leaf -> leaf.standing() == CheckedLeaf.Standing.OPEN), story);
    }

    private static Optional<String> name(Expr expr) {
        return expr instanceof Expr.Call call && call.arguments().isEmpty() ? Optional.of(call.symbol().name()) : Optional.empty();
    }

    /**
     * Returns the module's text with trivial theorems in the places of those about invariants. The lab states what it
     * grades, so the form of such a theorem does not matter, and a false one costs only its own points.
     *
     * @param temporal whether to keep the step, refinement and liveness theorems
     */
    private static String withoutClaims(ResolvedSpec spec, String specification, boolean temporal) {
        List<String> lines = spec.sources().getOrDefault(spec.name(), List.of());
        StringBuilder text = new StringBuilder(String.join("\n", lines) + "\n");
        StatedInvariants stated = new StatedInvariants(spec.definition(specification).orElseThrow());
        // From the last to the first, so that the earlier lines stay where they are.
        for (int i = spec.statements().size() - 1; i >= 0; i--) {
            Step step = spec.statements().get(i);
            if (step.position().module().equals(spec.name()) && step.claim() instanceof Step.Assert claim
                    && (TemporalTheorems.includes(step) ? !temporal : stated.add(claim.statement()))) {
                String theorem = spec.text(step.position());
                int lineStart = lines.stream().limit(step.position().line() - 1).mapToInt(line -> line.length() + 1).sum();
                int start = text.indexOf(theorem, lineStart);
                String name = step.name() == null ? "" : step.name().name() + " == ";
                String lineBreaks = theorem.replaceAll("[^\\n]", "");
                text.replace(start, start + theorem.length(), "THEOREM " + name + specification + " => []TRUE" + lineBreaks);
            }
        }
        return text.toString();
    }

    /** Repeats a module's hints for a module that extends it, since the prover reads only the proofs of the module that it is given. */
    static String hints(ResolvedSpec spec, String specification, List<String> conjuncts, Set<String> properties) {
        StringBuilder hints = new StringBuilder();
        for (Step step : spec.statements()) {
            if (step.position().module().equals(spec.name()) && step.proof() instanceof Step.By by
                    && step.claim() instanceof Step.Assert claim && claim.statement() instanceof Expr.Op implies
                    && implies.operator() == Builtin.IMPLIES) {
                // The cited theorems about variables have been replaced, or may be false.
                String facts = by.evidence().facts().stream().filter(fact -> !(fact instanceof Expr.Call call
                                && call.symbol() instanceof Definition cited && ProofMethod.needsWrittenProofs(cited)))
                        .flatMap(fact -> name(fact).or(() -> under(Builtin.PRIME, fact).map(name -> name + "'")).stream())
                        .collect(Collectors.joining(", "));
                for (Expr goal : facts.isEmpty() ? List.<Expr>of() : Exprs.conjuncts(implies.operands().get(1))) {
                    under(Builtin.PRIME, goal).filter(conjuncts::contains)
                            .ifPresent(name -> hints.append("\nLEMMA Invariant => " + name + "' BY " + facts));
                    under(Builtin.ALWAYS, goal).filter(properties::contains)
                            .ifPresent(name -> hints.append("\nTHEOREM " + specification + " => []" + name + " BY " + facts));
                }
            }
        }
        return hints.toString();
    }

    /** Returns the name to which an operator is applied. */
    private static Optional<String> under(Builtin operator, Expr expr) {
        return expr instanceof Expr.Op applied && applied.operator() == operator ? name(applied.operands().get(0)) : Optional.empty();
    }

    /** Drops the conjuncts and the properties that fail, one by one, until the rest is proved as a whole. */
    private static Claims inductive(ResolvedSpec spec, Path module, String specification, List<String> properties, Duration limit)
            throws IOException {
        List<Expr> conjuncts = spec.definition("Invariant").map(invariant -> Exprs.conjuncts(invariant.body()))
                .orElseThrow(() -> new IllegalArgumentException("it has neither a definition of Invariant nor a written proof"));
        if (conjuncts.stream().allMatch(conjunct -> conjunct.level() == Level.CONSTANT)) {
            return new Claims(Set.of(), false, List.of("Invariant says nothing about the variables."));
        }
        OutputFile.writeString(module, withoutClaims(spec, specification, false));
        Prover prover = new Prover().within(limit).remembering(module.resolveSibling("proved"));
        Set<String> claimed = new LinkedHashSet<>(properties);
        Set<String> dropped = new HashSet<>();
        Set<String> failed = new HashSet<>();
        List<String> story = new ArrayList<>();
        boolean undecided = false;
        while (!claimed.isEmpty() && dropped.size() < conjuncts.size()) {
            // The induction proves the invariant's conjuncts anyway. Stating them again only burdens the solver.
            Set<String> missing = new LinkedHashSet<>(claimed);
            List<String> named = conjuncts.stream().flatMap(conjunct -> name(conjunct).stream()).toList();
            if (named.containsAll(dropped)) {
                named.stream().filter(name -> !dropped.contains(name)).forEach(missing::remove);
            }
            // Some theorem must name the lab's specification; the prover refuses theorems about a second one.
            missing.add(LAST_PROPERTY);
            Path wrapper = OutputFile.writeString(module.resolveSibling(WRAPPER + ".tla"), "---- MODULE " + WRAPPER + " ----\nEXTENDS "
                    + spec.name()
                    + missing.stream().map(name -> "\nTHEOREM " + specification + " => []" + name).collect(Collectors.joining())
                    + hints(spec, specification, named, claimed) + "\n====\n");
            List<Judgement> failures = firstFailures(prover.without(dropped), wrapper);
            if (failures.isEmpty()) {
                return new Claims(claimed, undecided, story);
            }
            boolean fewer = false;
            String without = String.join(", ", new TreeSet<>(dropped));
            for (Judgement failure : failures) {
                // A counterexample to the weakened invariant need not be one to the submitted invariant.
                story.addAll(without.isEmpty() ? failure.story()
                        : List.of("not proved once " + without + " is left out of the invariant: " + failure.name()));
                undecided |= failure.isGivenUp();
                fewer |= !failure.goal().isEmpty() && (failure.property() ? failed : dropped).add(failure.goal());
            }
            if (!fewer) {
                break;
            }
            claimed.removeAll(failed);
        }
        return new Claims(Set.of(), undecided, story);
    }
}
