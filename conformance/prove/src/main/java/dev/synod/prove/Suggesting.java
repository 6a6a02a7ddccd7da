package dev.synod.prove;

import dev.synod.engine.State;
import dev.synod.engine.model.PlainValues;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Value;
import dev.synod.files.OutputFile;
import dev.synod.files.TemporaryFiles;
import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.inference.Inference;
import dev.synod.prove.inference.Lemma;
import dev.synod.prove.instance.FalseInvariant;
import dev.synod.prove.instance.FiniteInstance;
import dev.synod.prove.instance.Instances;
import dev.synod.prove.instance.Kinds;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.instance.Sample;
import dev.synod.prove.logic.Deadline;
import dev.synod.prove.obligations.ConstantLemmas;
import dev.synod.prove.obligations.induction.Induction;
import dev.synod.prove.obligations.induction.ProofModule;
import dev.synod.prove.reports.Unconfirmed;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.prove.solver.Z3Library;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.sany.SpecificationReader;
import dev.synod.tlc.Folders;
import dev.synod.tlc.SharedModules;
import dev.synod.tlc.UnusableInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Infers the conjuncts that an invariant lacks. {@link Inference} proposes them, the prover tries them in a temporary module, and its
 * counterexamples go back to the inference.
 */
final class Suggesting {
    private static final String NAME = "SynodSuggestion";
    /** When the search, the minimisation and the confirmation end, in limits for one formula. */
    private static final int SEARCH = 9;
    private static final int MINIMISATION = 10;
    private static final int WHOLE = 11;

    /** What is wanted of the prover if it fails, and its time for one formula. */
    private enum Effort {
        GLANCE(300), COUNTEREXAMPLE(300), PROOF(3000), EXPLANATION(3000);

        private final int milliseconds;

        Effort(int milliseconds) {
            this.milliseconds = milliseconds;
        }
    }

    private final FlatModule specification;
    private final Path module;
    private final List<Path> folders = new ArrayList<>();
    private final Duration limit;
    private final Consumer<String> why;
    private final Budget budget = new Budget();
    private String lastFailed = "";
    /** What the sorted encoding cannot translate. If there is something, the kernel tries the invariants. */
    private Optional<String> obstacle = Optional.empty();
    private List<String> given = List.of();
    private List<String> properties = List.of();
    private List<ProofModule.Theorem> others = List.of();
    private Optional<Counterexample> open = Optional.empty();

    Suggesting(FlatModule specification, Path module, List<Path> library, Duration limit, Consumer<String> why) {
        this.why = why;
        this.specification = specification;
        this.module = module.toAbsolutePath().normalize();
        this.limit = limit;
        folders.add(this.module.getParent());
        folders.addAll(SharedModules.library(module, library));
    }

    /**
     * Returns conjuncts with which an invariant is inductive.
     *
     * @param invariant its name; under the default name it need not be defined
     * @param without   conjuncts that it is taken not to have
     */
    Suggestion suggest(String invariant, Set<String> without) {
        if (!invariant.equals(ProofModule.INVARIANT) || specification.isVisible(invariant)) {
            ProofModule proof = ProofModule.of(specification, invariant);
            // An invariant of one conjunct has the name of the whole, which the suggested definition must not use.
            given = proof.without(without).conjuncts().stream().map(conjunct -> ProofModule.name(conjunct.formula())).toList();
            others = proof.others();
        } else {
            others = ProofModule.besidesInvariance(specification);
        }
        Path folder = null;
        try {
            folder = TemporaryFiles.directory("synod-suggest");
            return suggest(folder.resolve(NAME + ".tla"), invariant);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Folders.delete(folder);
        }
    }

    private static List<String> names(List<ProofModule.Conjunct> conjuncts) {
        return conjuncts.stream().map(ProofModule.Conjunct::name).toList();
    }

    private Suggestion suggest(Path file, String invariant) {
        Induction alone = induction(file, given);
        obstacle = alone.obstacle();
        BiPredicate<String, Value> admissible = obstacle.isPresent() ? (constant, value) -> true : Kinds.admissible(alone);
        properties = names(alone.proof().properties());
        write(file, Stream.concat(given.stream(), properties.stream()).toList());
        ResolvedSpec spec = FlatModule.read(file, folders, Map.of()).resolved();
        List<Expr> formulas = new ArrayList<>(Exprs.conjuncts(spec.definition(NAME).orElseThrow().body()));
        List<Lemma> stated = IntStream.range(0, formulas.size()).<Lemma>mapToObj(i -> {
            Expr formula = formulas.get(i);
            return new Lemma.Stated(i < given.size() ? given.get(i) : properties.get(i - given.size()),
                    sample -> BoolValue.TRUE.equals(sample.instance().estimate(formula, top -> top, sample.state())));
        }).toList();
        Optional<Expr> behaviour = SafetyClaim.of(spec).stream().map(SafetyClaim::behaviour).findFirst();
        behaviour.ifPresent(formulas::add);
        List<Sample> reached = behaviour.map(formula -> Inference.reachable(new Instances(spec, formula, admissible),
                module,
                folders, limit.dividedBy(2))).orElse(List.of());
        if (reached.isEmpty()) {
            throw new UnusableInputException(module.toString(),
                    "no values of the constants that satisfy the assumptions and allow a behaviour",
                    "a small instance whose states can be enumerated",
                            "put a TLC model beside it: X.cfg, or MCX.tla and MCX.cfg, for a module X");
        }
        List<Expr> violated = formulas.subList(0, stated.size()).stream()
                .filter(formula -> reached.stream().anyMatch(sample -> BoolValue.FALSE.equals(sample.value(formula)))).toList();
        if (!violated.isEmpty()) {
            List<String> path = new FalseInvariant(spec, violated)
                    .search(new Instances(spec, behaviour.orElseThrow(), admissible), module, folders, limit);
            (path.isEmpty() ? List.of(stated.get(formulas.indexOf(violated.get(0))).text() + " is false in a sampled state") : path)
                    .forEach(why);
        }
        List<Definition> helpers = spec.names().values().stream().filter(Definition.class::isInstance).map(Definition.class::cast)
                .filter(each -> each.arity() > 0 && each.level() == Level.STATE && !uses(each.body(), invariant)).toList();
        Inference inference = budget.until(limit.multipliedBy(SEARCH), () -> new Inference(formulas, helpers, reached,
                stated.subList(0, given.size()), stated.subList(given.size(), stated.size()), limit.multipliedBy(2)), null);
        if (inference == null) {
            why.accept("The time ran out while the candidates were evaluated" + (violated.isEmpty() ? ". Raise --time-limit" : ""));
            return new Suggestion(List.of(), 0, 0, given, Optional.empty());
        }
        if (obstacle.isPresent() && !hasTypes()) {
            // The engine's counterexamples are well typed, so none of them would ask for a type.
            inference.chooseTypes();
        }
        inference.findSums(new Instances(spec, behaviour.orElseThrow(), admissible));
        IntStream.range(given.size(), stated.size()).filter(i -> uses(formulas.get(i), invariant)).mapToObj(stated::get)
                .forEach(inference::reject);
        Optional<String> failure = budget.until(limit.multipliedBy(SEARCH), () -> converge(inference, spec, file),
                Optional.of("The time ran out before the invariant was proved. Add the conjuncts that you know, or raise --time-limit"));
        failure.filter(reason -> violated.isEmpty()).ifPresent(why);
        boolean proved = failure.isEmpty() && violated.isEmpty();
        if (proved) {
            budget.until(Collections.min(List.of(limit.multipliedBy(MINIMISATION), budget.spent().plus(limit.multipliedBy(2)))), () -> {
                inference.minimise(() -> failed(file, conjuncts(inference), Effort.GLANCE).isEmpty());
                return true;
            }, false);
        } else {
            rejectUnparsable(inference, file);
        }
        List<String> all = conjuncts(inference);
        proved = proved && (obstacle.isPresent() || isConfirmed(file, all));
        return new Suggestion(all.stream().filter(text -> !given.contains(text)).toList(),
                (int) Math.min(Integer.MAX_VALUE, inference.tried()),
                inference.survivors(), all, proved ? Optional.empty() : open, proved,
                others.stream().map(ProofModule.Theorem::name).toList());
    }

    private List<String> conjuncts(Inference inference) {
        return Stream.of(inference.chosenTypes().stream().map(Lemma::text), given.stream(),
                inference.chosenLemmas().stream().map(Lemma::text))
                .flatMap(texts -> texts).toList();
    }

    /** A formula that uses the invariant cannot be a part of its definition. */
    private static boolean uses(Expr formula, String invariant) {
        Set<Definition> used = new HashSet<>();
        Exprs.reach(formula, used, part -> { });
        return used.stream().anyMatch(definition -> definition.name().equals(invariant));
    }

    private static Stream<Lemma> chosen(Inference inference) {
        return Stream.concat(inference.chosenTypes().stream(), inference.chosenLemmas().stream());
    }

    /** Rejects the lemmas that need a name which the module does not have, such as an operator of a LOCAL INSTANCE. */
    private void rejectUnparsable(Inference inference, Path file) {
        if (!parses(file, conjuncts(inference))) {
            chosen(inference).filter(lemma -> !parses(file, List.of(lemma.text()))).forEach(inference::reject);
        }
    }

    private boolean parses(Path file, List<String> conjuncts) {
        write(file, conjuncts);
        return SpecificationReader.parses(file, folders);
    }

    /** Alternates between inference and proof. Returns why it has failed; empty if the invariant is proved. */
    private Optional<String> converge(Inference inference, ResolvedSpec spec, Path file) {
        while (true) {
            budget.check();
            budget.run(inference::strengthen);
            rejectUnparsable(inference, file);
            List<String> texts = conjuncts(inference);
            Optional<Judgement> failed = failed(file, texts, Effort.COUNTEREXAMPLE)
                    .flatMap(first -> first.isRefuted() || obstacle.isPresent() ? Optional.of(first)
                            : failed(file, texts, Effort.PROOF));
            if (failed.isEmpty()) {
                return Optional.empty();
            }
            Optional<Counterexample> found = failed.get().against().filter(step -> failed.get().isRefuted()).map(Counterexample::of);
            Optional<Lemma> culprit = chosen(inference).filter(lemma -> !properties.contains(lemma.text()))
                    .filter(lemma -> name(texts, texts.indexOf(lemma.text())).equals(failed.get().goal())).findFirst();
            boolean changed = found.isPresent()
                    ? inference.exclude(failure(found.get(), spec), unread(failed.get().goal(), spec)) || inference.widen()
                    : adapt(inference, failed.get(), culprit);
            if (!changed && failed.get().isUndecided() && obstacle.isEmpty()
                    && Deadline.unlimited(() -> confirmation(file, texts).succeeds())) {
                return Optional.empty();
            } else if (!changed) {
                open = found.map(step -> failed(file, texts, Effort.EXPLANATION).flatMap(Judgement::against).map(Counterexample::of)
                        .orElse(step)).map(step -> named(step, texts));
                return Optional.of(open.isPresent() ? "The proof needs a conjunct that is not among the candidates. Add one that excludes "
                        + "the counterexample, and run --suggest again"
                        : "This is neither proved nor refuted: " + named(failed.get().name(), texts) + ". "
                                + named(failed.get().reason(), texts));
            }
        }
    }

    /** Returns the variables that a conjunct does not read; none if it has no name in the module. */
    private static Set<String> unread(String conjunct, ResolvedSpec spec) {
        return spec.definition(conjunct).map(definition -> Exprs.declared(definition.body())).stream()
                .flatMap(read -> spec.variables().stream().filter(variable -> !read.contains(variable))).map(Symbol::name)
                .collect(Collectors.toSet());
    }

    private static Counterexample named(Counterexample step, List<String> conjuncts) {
        return new Counterexample(step.constants(), step.before(), step.action(), step.arguments(), step.after(),
                named(step.goal(), conjuncts), step.undefined(), step.confirmed(), named(step.reached(), conjuncts));
    }

    /** Replaces the names of the temporary module by the conjuncts. */
    private static String named(String message, List<String> conjuncts) {
        return Pattern.compile(NAME + "(?:(\\d+)|(?::\\d+)*)").matcher(message).replaceAll(name -> name.group(1) == null
                ? "the invariant" : Matcher.quoteReplacement(conjuncts.get(Integer.parseInt(name.group(1)))));
    }

    /** Reacts to an obligation that is open without a counterexample, and returns whether another round may succeed. */
    private boolean adapt(Inference inference, Judgement failed, Optional<Lemma> culprit) {
        if (failed.status() == Judgement.Status.MAYBE_INFINITE && inference.chooseFiniteness()) {
            return true;
        }
        return !hasTypes() && inference.chooseTypes() || culprit.filter(inference::reject).isPresent()
                || !failed.isGivenUp() && inference.requireDefinedness();
    }

    private boolean hasTypes() {
        return given.stream().anyMatch(text -> text.matches("\\w*Type\\w*"));
    }

    /** Returns the first obligation that is not proved. */
    private Optional<Judgement> failed(Path file, List<String> conjuncts, Effort effort) {
        Deadline.checkNow();
        int milliseconds = (int) Math.min(limit.toMillis(), effort.milliseconds);
        return Deadline.unlimited(() -> {
            Induction induction = induction(file, conjuncts);
            if (obstacle.isPresent()) {
                budget.check();
                Duration time = effort == Effort.GLANCE ? limit.dividedBy(MINIMISATION) : limit.dividedBy(3);
                return new KernelInduction(induction, NAME, Map.of(), module, folders, time)
                        .prove(obstacle.get(), file.resolveSibling("proofs"), false, each -> { }).firstFailure();
            }
            try (Proving proof = new Proving(induction.specification(), file, folders, induction, file.resolveSibling("proofs"),
                    milliseconds, effort != Effort.GLANCE)) {
                Optional<Judgement> first = (effort == Effort.EXPLANATION ? proof : proof.withoutReachability())
                        .resuming(lastFailed, budget).prove(false, each -> { }).firstFailure();
                first.ifPresent(each -> lastFailed = each.name());
                return first;
            }
        });
    }

    /** Returns whether the proof with an invariant passes the checks that follow any automatic proof. It warns if it is unconfirmed. */
    private boolean isConfirmed(Path file, List<String> conjuncts) {
        InductionResult proved = InductionResult.of(NAME, List.of()).withRests(List.of("the solver"));
        InductionResult result = confirmation(file, conjuncts)
                .attempted(proved, module, folders, doubt -> why.accept(named(doubt.reason(), conjuncts)));
        if (result.isProved() && result.isUnconfirmed()) {
            why.accept(Unconfirmed.WARNING);
        }
        return result.isProved();
    }

    private Confirmation confirmation(Path file, List<String> conjuncts) {
        Induction induction = induction(file, conjuncts);
        induction.translate(Z3Library::open, null, true).logic.z3.close();
        return new Confirmation(induction, NAME, Map.of(), file.resolveSibling("proofs"), limit.dividedBy(3))
                .asLongAs(() -> budget.spent().compareTo(limit.multipliedBy(WHOLE)) < 0);
    }

    private Induction induction(Path file, List<String> conjuncts) {
        write(file, conjuncts);
        return new Induction(FlatModule.read(file, folders, Map.of()), NAME, Set.of(), Map.of());
    }

    /** Returns the name of a conjunct in the temporary module. One that is a name keeps it, since hints refer to that. */
    private static String name(List<String> conjuncts, int index) {
        return conjuncts.get(index).matches("\\w+") && !conjuncts.subList(0, index).contains(conjuncts.get(index)) ? conjuncts.get(index)
                : NAME + index;
    }

    private void write(Path file, List<String> conjuncts) {
        StringBuilder text = new StringBuilder("---- MODULE " + NAME + " ----\nEXTENDS " + specification.root() + "\n");
        ConstantLemmas.cited(specification.resolved()).stream().flatMap(lemma -> Stream.ofNullable(lemma.name()))
                .forEach(lemma -> text.append("USE ").append(lemma.name()).append("\n"));
        List<String> names = IntStream.range(0, conjuncts.size()).mapToObj(i -> name(conjuncts, i)).toList();
        IntStream.range(0, names.size()).filter(i -> names.get(i).startsWith(NAME))
                .forEach(i -> text.append(names.get(i)).append(" ==\n").append(conjuncts.get(i).indent(2)));
        try {
            OutputFile.writeString(file, text + NAME + " == " + (names.isEmpty() ? "TRUE" : String.join(" /\\ ", names)) + "\n====\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Inference.Failure failure(Counterexample step, ResolvedSpec spec) {
        Atoms atoms = new Atoms(spec.words());
        PlainValues plain = new PlainValues(atoms);
        Map<String, Value> constants = new LinkedHashMap<>();
        step.constants().forEach((name, value) -> constants.put(name, plain.of(value)));
        spec.constants().forEach(constant -> constants.putIfAbsent(constant.name(), atoms.model(constant.name())));
        FiniteInstance instance = new FiniteInstance(spec, constants, atoms);
        Function<Map<String, dev.synod.trace.Value>, Sample> sample = values -> new Sample(instance,
                new State(spec.variables().stream().map(variable -> plain.of(values.get(variable.name()))).toArray(Value[]::new)));
        return new Inference.Failure(step.before().isEmpty() ? null : sample.apply(step.before()),
                sample.apply(step.after().isEmpty() ? step.before() : step.after()));
    }
}
