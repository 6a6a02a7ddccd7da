package dev.synod.prove;

import dev.synod.prove.counterexamples.leaves.Structures;
import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.entailment.Claim.Any;
import dev.synod.prove.entailment.Claim.Fact;
import dev.synod.prove.entailment.Claim.Local;
import dev.synod.prove.entailment.Claim.Name;
import dev.synod.prove.entailment.Translation;
import dev.synod.prove.search.Solving;
import dev.synod.spec.Formula;
import dev.synod.spec.Specification;
import dev.synod.trace.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a formula follows from others, whatever the values of the constants and variables are, in the state and in the
 * next one. Safe for use by several threads.
 *
 * @deprecated state the claim as a theorem and use {@link dev.synod.prove.language.ProofChecker}, which also tries the one-sorted encoding
 */
@Deprecated
@NullMarked
public final class Entailment {
    private final dev.synod.prove.entailment.Entailment sorted;
    private final Structures structures;

    /**
     * Asks about formulas of a module.
     *
     * @param cache a folder in which is noted what was proved; null for none
     * @param each  how long to try each formula
     */
    public Entailment(Specification specification, Path cache, Duration each) {
        Translation.Settings settings = new Translation.Settings(FlatModule.of(specification), cache, each,
                Solving.starting(List.of(Set.of())));
        sorted = new dev.synod.prove.entailment.Entailment(settings);
        structures = new Structures(settings);
    }

    /**
     * Values for which the facts are true, and the goal is not.
     *
     * @param constants the values of constants and names
     * @param before    those of the variables
     * @param after     those of the variables in the next state; empty if neither facts nor goal speak of it
     * @param step      the action that leads there, with its arguments, if the facts name one
     * @param wrong     what is false in the goal
     */
    public record Structure(Map<String, Value> constants, Map<String, Value> before, Map<String, Value> after, String step,
            String wrong) {
        /** Copies the maps. */
        public Structure {
            constants = Collections.unmodifiableMap(new LinkedHashMap<>(constants));
            before = Collections.unmodifiableMap(new LinkedHashMap<>(before));
            after = Collections.unmodifiableMap(new LinkedHashMap<>(after));
        }
    }

    /**
     * What is known of a claim.
     *
     * @param proved whether it is true
     * @param reason why it is not proved; empty if it is
     */
    public record Answer(boolean proved, String reason) {}

    /** Returns a claim's goal with its outermost operator replaced by its definition, and with a prime moved inward to its parts. */
    public Formula exposed(Claim claim) {
        return sorted.exposed(converted(claim));
    }

    /** Tries to prove a claim. */
    public Answer prove(Claim claim) {
        dev.synod.prove.entailment.Entailment.Answer answer = sorted.prove(converted(claim));
        return new Answer(answer.proved(), answer.reason());
    }

    /** Returns the smallest structure found in which the facts are true and the goal is not, confirmed by the reference evaluator. */
    public Optional<Structure> refute(Claim claim) {
        return structures.refute(converted(claim)).map(s -> new Structure(s.constants(), s.before(), s.after(), s.step(), s.wrong()));
    }

    /** Returns whether a formula is false in a structure that refutes a claim, so that it would exclude it. */
    public boolean excludes(Claim claim, Structure structure, Formula formula) {
        return structures.excludes(converted(claim), new Structures.Structure(structure.constants(), structure.before(),
                structure.after(), structure.step(), structure.wrong()), formula);
    }

    private static dev.synod.prove.entailment.Claim converted(Claim claim) {
        List<Name> names = claim.names().stream().<Name>map(name -> name instanceof Claim.Local local
                ? new Local(local.definition(), local.usable()) : new Any(((Claim.Any) name).declared())).toList();
        return new dev.synod.prove.entailment.Claim(names, claim.facts().stream().map(fact -> new Fact(fact.name(), fact.formula()))
                .toList(),
                claim.goal(), claim.definitions());
    }
}
