package dev.synod.prove.language;

import dev.synod.prove.Claim;
import dev.synod.prove.Entailment;
import dev.synod.prove.language.CheckedLeaf.Standing;
import dev.synod.prove.language.Context.Known;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Module;
import dev.synod.spec.Origin;
import dev.synod.spec.Proof;
import dev.synod.spec.Specification;
import dev.synod.spec.Statement;
import dev.synod.spec.Substitution;
import dev.synod.spec.Unit;
import dev.synod.spec.sany.SpecificationReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Checks the proofs of a module that are written in TLA+'s own proof language.
 *
 * <p>Each leaf must follow from what it cites, and from what may be used there without being cited. What a theorem uses of others
 * counts as far as those are proved.
 */
public final class ProofChecker {
    /** How long to look whether the assumptions contradict each other. */
    private static final Duration GLANCE = Duration.ofSeconds(1);

    private static final String INNER = "Theorems of an inner module are not checked. Move the module to a file of its own";

    private final Path cache;
    private final Duration limit;

    private ProofChecker(Path cache, Duration limit) {
        this.cache = cache;
        this.limit = limit;
    }

    /** Creates a checker that spends up to ten seconds on each formula and keeps no cache. */
    public ProofChecker() {
        this(null, Duration.ofSeconds(10));
    }

    /** Returns a checker like this one that keeps its proofs in a folder and does not repeat them. */
    public ProofChecker remembering(Path folder) {
        return new ProofChecker(folder, limit);
    }

    /** Returns a checker like this one with another time limit for each formula. */
    public ProofChecker within(Duration each) {
        return new ProofChecker(cache, each);
    }

    /**
     * Returns whether a module has proofs of its own. Where theorems have none, or name facts and no definitions, these are hints
     * for a proof by induction.
     *
     * @param module  its file
     * @param library folders with other modules
     */
    public static boolean isFor(Path module, List<Path> library) {
        return SpecificationReader.read(module, library).module().units(Unit.Theorem.class).flatMap(t -> t.proof().stream())
                .anyMatch(p -> !(p instanceof Proof.By by) || !by.evidence().definitions().isEmpty()
                        || !by.evidence().definitionModules().isEmpty());
    }

    /**
     * Checks the proofs of a module.
     *
     * @param module  its file
     * @param library folders with other modules, besides its own and those that are shared
     * @param each    receives each leaf with what is known of it, in the order of the text
     * @return what came of it; never null
     * @throws dev.synod.tlc.UnusableInputException if the module does not parse
     */
    public CheckedProof check(Path module, List<Path> library, Consumer<CheckedLeaf> each) {
        Specification specification = SpecificationReader.read(module, library);
        Entailment entailment = new Entailment(specification, cache, limit);
        Map<String, List<Leaf>> theorems = new LinkedHashMap<>();
        Set<String> assumed = new HashSet<>();
        collect(specification, new Walk(specification, entailment), theorems, assumed);
        ExecutorService pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            Map<String, List<Future<CheckedLeaf>>> asked = new LinkedHashMap<>();
            theorems.forEach((name, leaves) -> asked.put(name, leaves.stream()
                    .map(leaf -> pool.submit(() -> new Verdicts(specification, entailment).of(called(name), leaf))).toList()));
            Map<String, CheckedTheorem> checked = new LinkedHashMap<>();
            asked.forEach((name, leaves) -> {
                List<CheckedLeaf> found = new ArrayList<>();
                leaves.forEach(l -> {
                    found.add(result(l));
                    each.accept(found.get(found.size() - 1));
                });
                checked.put(name, new CheckedTheorem(called(name), found, upTo(theorems.get(name), checked, assumed)));
            });
            Set<Known> rests = new LinkedHashSet<>();
            theorems.values().stream().flatMap(List::stream).flatMap(l -> l.used().stream()).filter(f -> assumed.contains(f.source()))
                    .forEach(rests::add);
            List<CheckedTheorem> all = new ArrayList<>(checked.values());
            if (contradict(specification, rests)) {
                CheckedLeaf impossible = impossible(rests.iterator().next());
                each.accept(impossible);
                all.add(new CheckedTheorem(impossible.theorem(), List.of(impossible), Set.of()));
            }
            return new CheckedProof(specification.root(), all, List.copyOf(new TreeSet<>(rests.stream().map(f -> called(f.source())).toList())));
        } finally {
            pool.shutdownNow();
        }
    }

    /** Returns whether everything would follow from some assumptions. That is seen at a glance, or not at all. */
    private boolean contradict(Specification specification, Set<Known> assumptions) {
        List<Claim.Fact> facts = assumptions.stream().filter(f -> f.formula() != null).map(Known::fact).distinct().toList();
        return !facts.isEmpty() && new Entailment(specification, cache, limit.compareTo(GLANCE) < 0 ? limit : GLANCE)
                .prove(new Claim(List.of(), facts, new Formula.Apply(Builtin.FALSE, List.of(), facts.get(0).formula().origin()),
                        Walk.definitions(specification, null))).proved();
    }

    private static CheckedLeaf impossible(Known assumption) {
        return new CheckedLeaf("That what is assumed is possible", "", assumption.formula().origin(), Standing.UNCHECKED,
                List.of("The assumptions that the proofs use contradict each other, so that everything would follow from them"));
    }

    private static CheckedLeaf result(Future<CheckedLeaf> leaf) {
        try {
            return leaf.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a proof was checked", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a leaf could not be checked", e.getCause());
        }
    }

    private static String called(String source) {
        return source.replaceFirst(" of \\S+$", "");
    }

    /** Returns what is not proved of that on which the leaves of a proof rest. */
    private static Set<String> upTo(List<Leaf> leaves, Map<String, CheckedTheorem> checked, Set<String> assumed) {
        Set<String> all = new TreeSet<>();
        for (Leaf leaf : leaves) {
            for (Known fact : leaf.used()) {
                CheckedTheorem theorem = checked.get(fact.source());
                if (fact.formula() != null && !fact.source().isEmpty() && !assumed.contains(fact.source())) {
                    all.addAll(theorem != null && theorem.isProved() ? theorem.upTo() : Set.of(theorem == null ? fact.source()
                            : theorem.name()));
                }
            }
        }
        return all;
    }

    // What a module states, in its order

    private static void collect(Specification specification, Walk walk, Map<String, List<Leaf>> theorems, Set<String> assumed) {
        Context context = Context.EMPTY;
        Set<String> sources = new HashSet<>();
        for (Module module : extended(specification, specification.root(), new LinkedHashSet<>())) {
            boolean own = module.name().equals(specification.root());
            for (Unit unit : module.units()) {
                String source = source(unit, module, sources);
                if (unit instanceof Unit.Nested inner && own) {
                    inner.theorems().forEach(t -> theorems.put(source(t, module, sources), List.of(new Leaf("", "", t.origin(), Context.EMPTY,
                            List.of(), Set.of(), null, INNER, false))));
                } else if (unit instanceof Unit.Assumption assumption) {
                    assumed.add(source);
                    context = context.with(known(specification, assumption.named().orElse(""), assumption.formula(), module.name(), source));
                } else if (unit instanceof Unit.Theorem theorem) {
                    Statement statement = Walk.read(context, theorem.statement());
                    if (own) {
                        walk.prove(theorem.proof().orElse(null), context.assumingAll(theorem.named().orElse(""), statement, true),
                                Walk.goal(statement), "", theorem.origin());
                        theorems.put(source, walk.leaves());
                    }
                    context = context.with(known(specification, theorem.named().orElse(""), statement, module.name(), source));
                } else if (unit instanceof Unit.Use use && own) {
                    // What is used from here on counts only as far as it is shown here.
                    context = walk.used(use, context, "").statedBy(source);
                    List<Leaf> leaves = walk.leaves();
                    if (!leaves.isEmpty()) {
                        theorems.put(source, leaves);
                    }
                }
            }
        }
    }

    /** Returns a key that no other unit has: its name or line, or else its line and column. */
    private static String source(Unit unit, Module module, Set<String> taken) {
        String key = unit.named().orElse(module.name() + ":" + unit.origin().beginLine()) + " of " + module.name();
        return taken.add(key) ? key : unit.named().map(n -> n + " at ").orElse("") + unit.origin() + " of " + module.name();
    }

    private static Known known(Specification specification, String name, Statement statement, String module, String source) {
        Formula formula = Substitution.formula(statement).orElse(null);
        return new Known(name, formula != null && meansTheSame(specification, module, formula) ? formula : null, false, true, source);
    }

    /** Returns whether the names in a formula mean in a module what they mean in the root: each module may have names of its own. */
    private static boolean meansTheSame(Specification specification, String module, Formula formula) {
        return Substitution.names(formula).stream()
                .allMatch(name -> specification.find(specification.root(), name).equals(specification.find(module, name)));
    }

    private static Set<Module> extended(Specification specification, String name, Set<Module> found) {
        Module module = specification.modules().get(name);
        if (module != null && !specification.standard().contains(name)) {
            module.extendedModules().forEach(m -> extended(specification, m, found));
            found.add(module);
        }
        return found;
    }

    /** What can be known of leaves. */
    private record Verdicts(Specification specification, Entailment entailment) {

        CheckedLeaf of(String theorem, Leaf leaf) {
            try {
                return judged(theorem, leaf);
            } catch (StackOverflowError e) {
                return leaf.checked(theorem, Standing.UNCHECKED, List.of("The formulas of this step are nested too deeply to be checked"));
            }
        }

        private CheckedLeaf judged(String theorem, Leaf leaf) {
            if (!leaf.obstacle().isEmpty()) {
                List<String> story = new ArrayList<>(List.of(leaf.obstacle()));
                if (leaf.omitted() && leaf.goal() != null) {
                    story.addAll(Story.lines("to show", leaf.goal()));
                }
                return leaf.checked(theorem, leaf.omitted() ? Standing.OMITTED : Standing.UNCHECKED, story);
            } else if (leaf.goal().origin().level() == Origin.Level.TEMPORAL) {
                String obstacle = new TemporalRule(specification, entailment, leaf).obstacle();
                return leaf.checked(theorem, obstacle.isEmpty() ? Standing.PROVED : Standing.OPEN, obstacle.isEmpty() ? List.of()
                        : leaf.around("This step about whole behaviours does not follow", List.of(obstacle)));
            }
            Claim claim = leaf.context().claim(leaf.used(), leaf.goal(), leaf.definitions());
            Entailment.Answer answer = entailment.prove(claim);
            if (answer.proved()) {
                return leaf.checked(theorem, Standing.PROVED, List.of());
            }
            return new Advice(specification, entailment, leaf, answer.reason()).story(theorem);
        }
    }
}
