package dev.synod.spec.analysis;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Severity;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What one model exercises of its specification. A key names an action, a branch or a part of a property. It begins with the name of its
 * module and a colon, and is the same in every model of that module.
 *
 * @param exercised  the keys that have a witness
 * @param pending    the keys for which a longer search may still find one
 * @param unexamined the definitions that may have findings which this model does not show, for example because it does not use them
 */
@NullMarked
public record Exercise(List<Gap> gaps, Set<String> exercised, Set<String> pending, Set<String> unexamined) {

    /** The last word of an action's key. */
    public static final String ACTION = "action";
    /** The last word of a branch's key. */
    public static final String BRANCH = "branch";

    /**
     * A finding of the vacuity analysis.
     *
     * @param key     empty if no other model can make up for the finding
     * @param subject the definition or module by whose name the finding is accepted
     * @param certain false if the search was incomplete
     */
    public record Gap(String key, String subject, Finding finding, boolean certain) {

        /** Returns whether the search ended too early for this to be more than a note. */
        public boolean tentative() {
            return !key.isEmpty() && finding.severity() == Severity.NOTE;
        }

        /** Returns a finding that does not depend on a search. */
        public static Gap of(String subject, Finding finding) {
            return new Gap("", subject, finding, true);
        }

        /** Returns the finding that the analysis of a model could not be made or finished. */
        public static Gap undecided(String module, String reason) {
            return new Gap("", module, Finding.of(FindingKind.VACUITY_UNDECIDED, Place.of(module + ".tla"),
                    "the vacuity analysis is incomplete: " + reason, ""), false);
        }
    }

    /** Copies the collections. */
    public Exercise {
        gaps = List.copyOf(gaps);
        exercised = Set.copyOf(exercised);
        pending = Set.copyOf(pending);
        unexamined = Set.copyOf(unexamined);
    }

    /** Returns whether a key names an action or a branch. */
    public static boolean isOfStep(String key) {
        return key.endsWith(" " + ACTION) || key.endsWith(" " + BRANCH);
    }

    /** Returns the result for a model that cannot be analyzed. */
    public static Exercise undecided(String module, String reason) {
        return new Exercise(List.of(Gap.undecided(module, reason)), Set.of(), Set.of(), Set.of());
    }
}
