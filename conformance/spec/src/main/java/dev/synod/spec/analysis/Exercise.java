package dev.synod.spec.analysis;

import dev.synod.spec.finding.Checked;
import dev.synod.spec.finding.Effect;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Severity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What one model exercises of its specification. A key names an action, a branch or a part of a property. It begins with the name of its
 * module and a colon, and is the same in every model of that module.
 *
 * @param exercised  the keys that have a witness
 * @param pending    the keys for which a longer search may still find one
 * @param unexamined the definitions that may have findings which this model does not show, for example because it does not use them
 * @param properties the positions of the conjuncts of each invariant and property, which identify them across models; without
 *                   those that the constants make true
 * @param turnedOff  the branches that the constants turn off, which are findings only if another passing model takes them
 */
@NullMarked
public record Exercise(List<Gap> gaps, Set<String> exercised, Set<String> pending, Set<String> unexamined,
        Map<String, Set<String>> properties, List<Gap> turnedOff, Settings settings) {

    /** The last word of an action's key. */
    public static final String ACTION = "action";
    /** The last word of a branch's key. */
    public static final String BRANCH = "branch";
    /** The last word of the key for a step of a fair action that the next-state relation lacks. */
    public static final String FAIR_STEP = "fair";
    /** The last word of the key for a step that violates an action property, and that its subscript exempts. */
    public static final String EXEMPT_STEP = "exempt";
    /** The last word of the key for a step that a constraint cuts. */
    public static final String CUT = "cut";

    /**
     * A finding of the vacuity analysis.
     *
     * @param key        empty if no other model can make up for the finding
     * @param subject    the definition or module by whose name the finding is accepted
     * @param part       the quoted text that tells the finding from others of its kind and subject; may be empty
     * @param properties the properties that the finding is about; none for an action or branch
     * @param certain    false if the search was incomplete
     * @param evident    whether the finding meets the condition of its rule, for example because a string seems misspelt
     * @param guard      the first condition that keeps a dead action or branch from being taken, if that is certain
     */
    public record Gap(String key, String subject, String part, Set<String> properties, Finding finding, boolean certain,
            boolean evident, @Nullable Place guard) {
        /** Creates a finding that does not meet the condition of its rule. */
        public Gap(String key, String subject, String part, Set<String> properties, Finding finding, boolean certain) {
            this(key, subject, part, properties, finding, certain, false, null);
        }

        /** Returns the effect on the model's verdict. */
        public Effect effect() {
            return finding.kind().effect(Checked.MODELS, evident);
        }

        /** Returns this gap with other words or another certainty. */
        public Gap with(Finding other, boolean sure) {
            return new Gap(key, subject, part, properties, other, sure, evident, guard);
        }

        /** Returns whether the search ended too early for this to be more than a note. */
        public boolean tentative() {
            return !key.isEmpty() && finding.severity() == Severity.NOTE;
        }

        /** Returns a finding that does not depend on a search. */
        public static Gap of(String subject, Finding finding) {
            return of(subject, "", finding);
        }

        /** Does the same for a finding that is accepted with a quotation. */
        public static Gap of(String subject, String part, Finding finding) {
            return new Gap("", subject, part, Set.of(), finding, true);
        }

        /** Returns a finding of loading or of the search. Its names are its subject and its quotation; without any, it is the module's. */
        public static Gap ofCheck(Finding finding, String module) {
            List<String> names = finding.names();
            return new Gap("", names.isEmpty() ? module : names.getFirst(), names.size() > 1 ? names.getLast() : "", Set.of(), finding,
                    true, !names.isEmpty(), null);
        }

        /** Returns the finding that the analysis of a model could not be made or finished. */
        public static Gap undecided(String module, String reason) {
            return new Gap("", module, "", Set.of(), Finding.of(FindingKind.VACUITY_UNDECIDED, Place.of(module + ".tla"),
                    "the vacuity analysis is incomplete: " + reason, ""), false);
        }
    }

    /** Copies the collections. */
    public Exercise {
        gaps = List.copyOf(gaps);
        exercised = Set.copyOf(exercised);
        pending = Set.copyOf(pending);
        unexamined = Set.copyOf(unexamined);
        properties = Map.copyOf(properties);
        turnedOff = List.copyOf(turnedOff);
    }

    /** Returns this result with other findings. */
    public Exercise with(List<Gap> others) {
        return new Exercise(others, exercised, pending, unexamined, properties, turnedOff, settings);
    }

    /** Returns whether a key names an action or a branch. */
    public static boolean isOfStep(String key) {
        return key.endsWith(" " + ACTION) || key.endsWith(" " + BRANCH);
    }

    /** Returns the result for a model whose states were not searched. */
    public static Exercise unsearched(List<Gap> gaps) {
        return new Exercise(gaps, Set.of(), Set.of(), Set.of(), Map.of(), List.of(), Settings.NONE);
    }

    /** Returns the result for a model that cannot be analyzed. */
    public static Exercise undecided(String module, String reason) {
        return unsearched(List.of(Gap.undecided(module, reason)));
    }
}
