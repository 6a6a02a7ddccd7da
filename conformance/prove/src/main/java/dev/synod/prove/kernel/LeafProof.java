package dev.synod.prove.kernel;

import static dev.synod.prove.logic.Terms.implies;

import dev.synod.prove.encoding.Style;
import dev.synod.prove.logic.Name;
import dev.synod.prove.logic.Op;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import dev.synod.prove.logic.UnsupportedException;
import dev.synod.prove.obligations.Coalescing;
import dev.synod.prove.obligations.Enabledness;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.Leaf;
import dev.synod.prove.solver.ProofCache;
import dev.synod.prove.temporal.Temporal;
import dev.synod.spec.resolved.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The proof of a leaf under construction. Only the rules of this class can make {@link #isProved} true. */
@NullMarked
public final class LeafProof {
    private final Leaf leaf;
    /** Other forms of the leaf, each of which implies it. */
    private final List<LeafProof> variants = new ArrayList<>();
    /** First-order forms of the leaf, each of which implies it. */
    private final List<Goal> goals = new ArrayList<>();
    private final List<LeafProof> lemmas = new ArrayList<>();
    private @Nullable String fingerprint;
    private boolean proved;

    /** The leaf in first-order logic, with its schemas not yet instantiated. */
    public final class FirstOrder {
        private final Term whole;
        private final Sequent opened;
        private final Coalescing coalescing;

        private FirstOrder(List<Term> facts, Term goal, Coalescing coalescing) {
            this.coalescing = coalescing;
            whole = goal;
            opened = new Sequent(facts, goal).opened();
        }

        /** Returns how a formula is written in this form. */
        public Term translation(Term formula) {
            return coalescing.formula(leaf.expand(formula));
        }

        /** Returns the goal as it is written. */
        public Term whole() {
            return whole;
        }

        /** Returns the goal without the premises and universal variables that have become facts and constants. */
        public Term goal() {
            return opened.goal();
        }

        public List<Term> facts() {
            return opened.facts();
        }

        /** Returns a goal that implies the leaf, with instances in the place of the schemas. Instances of other schemas are ignored. */
        public Goal with(List<Schema.Instance> instances) {
            Stream<Term> own = instances.stream().filter(each -> facts().contains(each.schema())).map(Schema.Instance::formula);
            Goal goal = new Goal(new Sequent(
                    Stream.concat(facts().stream(), own).filter(fact -> !fact.has(part -> part.is(Op.SCHEMA))).toList(), goal()));
            goals.add(goal);
            fingerprint = null;
            return goal;
        }
    }

    public LeafProof(Leaf leaf) {
        this.leaf = leaf;
    }

    public Leaf leaf() {
        return leaf;
    }

    public boolean isProved() {
        return proved || goals.stream().anyMatch(Goal::isProved) || variants.stream().anyMatch(LeafProof::isProved);
    }

    private LeafProof variant(List<Fact> facts) {
        LeafProof variant = new LeafProof(leaf.from(facts, leaf.definitions()));
        variants.add(variant);
        return variant;
    }

    /** Returns a proof of the leaf that uses its reserve of facts too. */
    public LeafProof withReserve() {
        return variant(leaf.allFacts());
    }

    /** Returns a proof of the leaf with instances of its facts. Instances of other schemas are ignored. */
    public LeafProof with(List<Schema.Instance> instances) {
        List<Fact> facts = new ArrayList<>(leaf.facts());
        for (Fact fact : leaf.facts()) {
            instances.stream().filter(each -> each.schema().equals(fact.formula()) && allowsSubstitution(each.schema()))
                    .forEach(each -> facts.add(fact.instance(each.formula())));
        }
        return variant(facts);
    }

    /**
     * ENABLED and composition choose the next value of each variable freely. What a lemma says with them about a NEW VARIABLE need not
     * hold for an expression, or for a variable that occurs elsewhere in it. Opaque operators may hide them.
     */
    private static boolean allowsSubstitution(Term lemma) {
        Term whole = Leaf.expand(lemma, name -> true);
        boolean variable = whole.has(part -> part.is(Op.SCHEMA) && part.name().kind() == Name.Kind.VARIABLE);
        return !whole.has(part -> part.is(Op.INSTANCE) || part.is(Op.TEMPORAL) || variable && (part.is(Op.ENABLED)
                || part.is(Op.COMPOSITION) || part.is(Op.CALL) && !part.args().isEmpty() && part.name().level() != Level.CONSTANT));
    }

    /** Proves the leaf if each conjunct of its goal is one of a fact, and returns whether it is proved. */
    public boolean byAssumption() {
        proved |= leaf.allFacts().stream().map(Fact::formula).filter(Objects::nonNull).flatMap(fact -> Terms.conjuncts(fact).stream())
                .toList().containsAll(Terms.conjuncts(leaf.goal()));
        return proved;
    }

    /** Returns a proof of a formula from the facts that always hold. Once proved, the formula always holds. */
    public LeafProof lemma(Term formula) {
        List<Fact> always = leaf.facts().stream().filter(Fact::isAlways).toList();
        LeafProof lemma = new LeafProof(leaf.from(always, leaf.definitions()).showing(formula));
        lemmas.add(lemma);
        return lemma;
    }

    /** Tries propositional temporal logic with those of some lemmas that are its own and proved. Returns whether the leaf is proved. */
    public boolean byTemporalLogic(List<LeafProof> cited) {
        List<Term> always = cited.stream().filter(lemmas::contains).filter(LeafProof::isProved).map(lemma -> lemma.leaf.goal()).toList();
        proved |= Temporal.proves(always.isEmpty() ? leaf : leaf.showing(implies(Terms.always(Terms.of(Op.AND, always)), leaf.goal())));
        return proved;
    }

    /**
     * Unfolds the usable definitions and returns first-order forms of the leaf. If the goal is then a fact, the leaf is proved and
     * there are none.
     *
     * @param expansions for each form, which of ENABLED and composition to replace by quantifiers; only the first if neither occurs
     * @throws UnsupportedException if the goal has no first-order form
     */
    public List<FirstOrder> firstOrder(List<Set<Op>> expansions) {
        List<Term> facts = new ArrayList<>();
        for (Fact fact : leaf.facts()) {
            if (fact.formula() != null) {
                facts.add(leaf.expand(fact.formula()));
                if (fact.holdsForAnyNextState() && leaf.pragmas().stream().anyMatch(pragma -> pragma.startsWith("ENABLED"))) {
                    facts.add(Enabledness.consequence(leaf.expand(fact.formula())));
                }
            }
        }
        Term goal = leaf.expand(leaf.goal());
        if (facts.contains(goal)) {
            proved = true;
            return List.of();
        }
        boolean enabled = Stream.concat(facts.stream(), Stream.of(goal))
                .anyMatch(formula -> formula.has(part -> part.is(Op.ENABLED) || part.is(Op.COMPOSITION)));
        return expansions.stream().limit(enabled ? expansions.size() : 1)
                .map(each -> coalesced(facts, goal, new Coalescing(each))).toList();
    }

    private FirstOrder coalesced(List<Term> facts, Term goal, Coalescing coalescing) {
        List<Term> usable = new ArrayList<>();
        for (Term fact : facts) {
            try {
                usable.add(coalescing.formula(fact));
            } catch (UnsupportedException e) {
                // Leaving out a fact is sound.
            }
        }
        return new FirstOrder(usable, coalescing.formula(goal), coalescing);
    }

    /** Returns the encodings of the first-order goals. An entry for it in the cache says that one of them is valid. */
    public String fingerprint() {
        if (fingerprint == null) {
            fingerprint = goals.stream().map(goal -> goal.encoded(Style.PORTFOLIO.get(0))).collect(Collectors.joining("(reset)\n"));
        }
        return fingerprint;
    }

    /** Proves the leaf if a cache has its first-order goals, and returns whether it is proved. */
    public boolean recall(Path cache) {
        proved |= Files.exists(ProofCache.entryOfText(cache, fingerprint()));
        return proved;
    }

    /** Notes the first-order goals in a cache if one of them is proved. */
    public void remember(Path cache) {
        if (goals.stream().anyMatch(Goal::isProved)) {
            ProofCache.add(ProofCache.entryOfText(cache, fingerprint()));
        }
    }

    /** Returns the scripts that were found unsatisfiable, or else the first encoding of the whole leaf. */
    public List<String> scripts() {
        return goals.stream().filter(Goal::isProved).findFirst().map(Goal::scripts).filter(scripts -> !scripts.isEmpty())
                .orElseGet(() -> goals.stream().limit(1).map(goal -> goal.encoded(Style.PORTFOLIO.get(0))).toList());
    }
}
