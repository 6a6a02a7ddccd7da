package dev.synod.prove.language;

import dev.synod.prove.language.CheckedLeaf.Standing;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.Walk;
import dev.synod.spec.Origin;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.sany.ResolvedReader;
import dev.synod.spec.sany.SpecificationReader;
import dev.synod.tlc.SharedModules;
import dev.synod.tlc.UnusableInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** One run of the checker: a module's theorems, and the theorems of other modules that these use. */
@NullMarked
final class ProofRun {
    private static final String INNER = "Theorems of an inner module are not checked. Move the module to a file of its own";

    private final List<Path> folders = new ArrayList<>();
    private final ModuleProofs.Settings settings;
    private final ExecutorService pool;
    private final Consumer<CheckedLeaf> each;
    private final Map<String, ModuleProofs> modules = new HashMap<>();
    private final Map<Position, CheckedTheorem> checked = new HashMap<>();
    private final Set<String> rests = new TreeSet<>();
    private final Map<ModuleProofs, Set<Fact>> assumptions = new LinkedHashMap<>();
    private final Specification syntax;
    private final ModuleProofs root;

    ProofRun(Path module, List<Path> library, ModuleProofs.Settings settings, ExecutorService pool, Consumer<CheckedLeaf> each) {
        this.settings = settings;
        this.pool = pool;
        this.each = each;
        folders.add(Objects.requireNonNull(module.toAbsolutePath().normalize().getParent()));
        SharedModules.library(module, library).stream().filter(Files::isDirectory).forEach(folders::add);
        syntax = SpecificationReader.read(module, library);
        root = read(module, syntax);
        modules.put(syntax.root(), root);
    }

    private ModuleProofs read(Path file, Specification parsed) {
        try {
            return new ModuleProofs(ResolvedReader.read(file, folders, Overrides.NONE, true), parsed, settings, pool);
        } catch (ResolutionException e) {
            throw new UnusableInputException(file.toString(), String.valueOf(e.getMessage()), "a module that the proof checker can read",
                    "correct the module");
        }
    }

    CheckedProof check() {
        root.theorems().values().forEach(root::start);
        List<CheckedTheorem> all = new ArrayList<>();
        root.theorems().values().forEach(theorem -> all.add(checked(root, theorem)));
        syntax.module().units(Unit.Nested.class).flatMap(Unit.Nested::theorems)
                .forEach(theorem -> all.add(unchecked(theorem.named().orElse(syntax.root() + ":" + theorem.origin().beginLine()),
                        theorem.origin(), INNER)));
        assumptions.forEach((module, facts) -> {
            if (module.contradict(module.theorems().values().iterator().next().leaves().get(0), List.copyOf(facts))) {
                all.add(unchecked("The consistency of the assumptions", ModuleProofs.origin(facts.iterator().next().position()),
                        "The assumptions that the proofs use contradict each other, so that everything would follow from them"));
            }
        });
        return new CheckedProof(syntax.root(), all, List.copyOf(rests));
    }

    private CheckedTheorem unchecked(String name, Origin place, String why) {
        CheckedLeaf leaf = new CheckedLeaf(name, "", place, Standing.UNCHECKED, List.of(why));
        each.accept(leaf);
        return new CheckedTheorem(name, List.of(leaf), Set.of());
    }

    private CheckedTheorem checked(ModuleProofs module, Walk.Theorem theorem) {
        CheckedTheorem known = checked.get(theorem.source().position());
        if (known != null) {
            return known;
        }
        List<CheckedLeaf> leaves = new ArrayList<>();
        for (Future<CheckedLeaf> leaf : module.start(theorem)) {
            leaves.add(result(leaf));
            if (module.equals(root)) {
                each.accept(leaves.get(leaves.size() - 1));
            }
        }
        Set<String> upTo = new TreeSet<>();
        for (Fact fact : theorem.leaves().stream().flatMap(leaf -> leaf.allFacts().stream()).distinct().toList()) {
            Fact.Source source = fact.source();
            if (source != null && source.kind() == Fact.Kind.THEOREM) {
                upTo.addAll(unproved(source, module));
            } else if (source != null && source.kind() == Fact.Kind.LIBRARY) {
                rests.add(source.name() + " of " + source.position().module() + " (trusted)");
            } else if (source != null) {
                rests.add(source.name());
                assumptions.computeIfAbsent(module, key -> new LinkedHashSet<>()).add(fact);
            }
        }
        CheckedTheorem result = new CheckedTheorem(theorem.source().name(), leaves, upTo);
        checked.put(theorem.source().position(), result);
        return result;
    }

    /** Returns what is not proved of a theorem and of those that it uses. */
    private Set<String> unproved(Fact.Source source, ModuleProofs user) {
        String name = source.position().module();
        if (!modules.containsKey(name)) {
            folders.stream().map(folder -> folder.resolve(name + ".tla")).filter(Files::isRegularFile).findFirst()
                    .ifPresent(file -> modules.put(name, read(file, SpecificationReader.read(file, folders))));
        }
        ModuleProofs home = modules.get(name);
        Walk.Theorem theorem = home == null ? null : home.theorems().get(source.position());
        CheckedTheorem result = home == null || theorem == null ? null : checked(home, theorem);
        return result != null && result.isProved() ? result.upTo()
                : Set.of(root.equals(home) && root.equals(user) ? source.name() : source.name() + " of " + name);
    }

    private static CheckedLeaf result(Future<CheckedLeaf> leaf) {
        try {
            return leaf.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a proof was checked", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException("a leaf could not be checked", e);
        }
    }
}
