package dev.synod.prove;

import dev.synod.prove.backends.Backends;
import dev.synod.prove.backends.EarlyEnd;
import dev.synod.prove.counterexamples.leaves.Refuter;
import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.entailment.Sorted;
import dev.synod.prove.entailment.Translation;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.UnsupportedException;
import dev.synod.prove.obligations.ConstantLemmas;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.Leaf;
import dev.synod.prove.obligations.Walk;
import dev.synod.prove.reports.Diagnosis;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.prove.search.Search;
import dev.synod.prove.search.Solving;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.sany.ProofReader;
import dev.synod.tlc.SharedModules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Has the kernel check the written proofs of the {@link ConstantLemmas} of an automatic proof, and of all theorems that these use. */
@NullMarked
final class LemmaProofs {
    /** A short limit is meant for the obligations of the induction, and must not fail the lemmas instead. */
    private static final Duration LEAST = Duration.ofSeconds(10);

    private final FlatModule root;
    private final List<Path> folders = new ArrayList<>();
    private final @Nullable Path cache;
    private final Duration limit;
    private final Map<String, Optional<Home>> modules = new HashMap<>();
    /** For each theorem that has been checked, why it is not proved. */
    private final Map<Position, Optional<String>> failures = new HashMap<>();
    private final Set<String> rests = new TreeSet<>();

    /** A module with its own theorems. */
    private record Home(FlatModule flat, List<Walk.Theorem> theorems, Refuter refuter, Backends backends) {
    }

    LemmaProofs(FlatModule root, Path module, List<Path> library, @Nullable Path cache, Duration limit) {
        this.root = root;
        this.cache = cache;
        this.limit = limit.compareTo(LEAST) < 0 ? LEAST : limit;
        folders.add(Objects.requireNonNull(module.toAbsolutePath().normalize().getParent()));
        folders.addAll(SharedModules.library(module, library));
    }

    /** Returns an obligation for each lemma, with the assumptions and the bundled theorems that the proofs rely on. */
    InductionResult check(Consumer<Judgement> each) {
        List<Step> lemmas = Stream.concat(ConstantLemmas.cited(root.resolved()).stream(), ConstantLemmas.written(root.resolved()).stream())
                .distinct().sorted(Comparator.comparingInt(root.resolved().statements()::indexOf)).toList();
        List<Judgement> obligations = new ArrayList<>();
        for (Step lemma : lemmas) {
            Definition name = lemma.name();
            String title = "the lemma " + (name == null ? "at " + lemma.position() : name.name());
            Judgement judgement = failure(lemma.position())
                    .map(why -> Judgement.unknown(title, why)).orElse(Judgement.proved(title, "", "", false));
            obligations.add(judgement);
            each.accept(judgement);
        }
        return InductionResult.of(root.root(), obligations).withRests(List.copyOf(rests));
    }

    private Optional<Home> home(String name) {
        return modules.computeIfAbsent(name, key -> name.equals(root.root()) ? Optional.of(home(root))
                : folders.stream().map(folder -> folder.resolve(name + ".tla")).filter(Files::isRegularFile).findFirst()
                        .map(file -> ProofReader.read(folders.get(0).resolve(name + ".tla"), folders))
                        .map(read -> home(new FlatModule(read.resolved(), read.syntax()))));
    }

    private Home home(FlatModule flat) {
        Translation.Settings encoding = new Translation.Settings(flat, null, limit, Solving.starting(List.of(Set.of())));
        Refuter refuter = new Refuter(encoding);
        return new Home(flat, Walk.theorems(flat.resolved()), refuter,
                new Backends(new Sorted(encoding), refuter, cache, limit, Backends.Portfolio.KERNEL, true));
    }

    /** Returns why the theorem with a statement is not proved; empty if it is. A theorem can use only earlier ones. */
    private Optional<String> failure(Position statement) {
        if (!failures.containsKey(statement)) {
            Optional<Home> home = home(statement.module());
            Optional<Walk.Theorem> theorem = home.stream().flatMap(module -> module.theorems().stream())
                    .filter(each -> each.source().position().equals(statement)).findFirst();
            failures.put(statement, theorem.isEmpty() ? Optional.of("The theorem at " + statement + " has no proof that can be checked")
                    : failure(home.orElseThrow(), theorem.get()));
        }
        return Objects.requireNonNull(failures.get(statement));
    }

    private Optional<String> failure(Home home, Walk.Theorem theorem) {
        for (Fact fact : theorem.leaves().stream().flatMap(leaf -> leaf.allFacts().stream()).distinct().toList()) {
            Fact.Source source = fact.source();
            if (source != null && source.kind() == Fact.Kind.THEOREM) {
                boolean reported = failures.containsKey(source.position());
                Optional<String> failure = failure(source.position());
                if (failure.isPresent()) {
                    return Optional.of("It uses " + source.name() + ", which is not proved" + (reported ? "" : "\n" + failure.get()));
                }
            } else if (source != null) {
                rests.add(source.kind() == Fact.Kind.LIBRARY ? source.name() + " of " + source.position().module() + " (trusted)"
                        : source.name());
            }
        }
        ExecutorService pool = Search.pool();
        try {
            return theorem.leaves().stream().map(leaf -> CompletableFuture.supplyAsync(() -> failure(home, leaf), pool)).toList().stream()
                    .flatMap(leaf -> leaf.join().stream()).findFirst();
        } finally {
            pool.shutdownNow();
        }
    }

    private Optional<String> failure(Home home, Leaf leaf) {
        Diagnosis diagnosis = new Diagnosis(home.flat().resolved(), home.refuter(), limit, leaf, this::isReliable);
        List<String> lines;
        try {
            if (!leaf.obstacle().isEmpty()) {
                lines = diagnosis.obstacle(leaf.obstacle());
            } else if (!home.flat().equals(root) && mentionsReplaced(leaf)) {
                lines = List.of("The proof is about a definition that is replaced here");
            } else if (home.backends().prove(leaf, null, new EarlyEnd(diagnosis, limit)) == Backends.Basis.KERNEL) {
                return Optional.empty();
            } else {
                lines = diagnosis.explain(home.backends().timedOut(leaf)).lines();
            }
        } catch (UnsupportedException e) {
            lines = diagnosis.obstacle(String.valueOf(e.getMessage()));
        } catch (StackOverflowError e) {
            lines = List.of("The formulas of this step are nested too deeply to be checked");
        }
        return Optional.of((leaf.position() + " " + leaf.step()).strip() + ": " + String.join("\n  ", lines));
    }

    /** Advice may recommend a step, an assumption, a bundled theorem, or a lemma that has been proved. */
    private boolean isReliable(Fact fact) {
        Fact.Source source = fact.source();
        return source == null || source.kind() != Fact.Kind.THEOREM || Optional.empty().equals(failures.get(source.position()));
    }

    /** Another module is read as it is written, without the replacements. */
    private boolean mentionsReplaced(Leaf leaf) {
        List<Term> formulas = leaf.from(leaf.allFacts(), Set.of()).formulas();
        return Leaf.reached(formulas, name -> true).stream().anyMatch(name -> name.symbol() instanceof Definition definition
                && root.replaced().keySet().stream().anyMatch(key -> ("!" + key).endsWith("!" + definition.source().name())));
    }
}
