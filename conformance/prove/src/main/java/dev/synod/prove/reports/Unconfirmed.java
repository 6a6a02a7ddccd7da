package dev.synod.prove.reports;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Remarks;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Recognises results that only the sorted encoding has accepted. They have the exit status of a proof, but no report calls them one. */
@NullMarked
public final class Unconfirmed {
    /** The warning of such a result. */
    public static final Finding FINDING = Finding.of(FindingKind.UNCONFIRMED_PROOF,
            "only the sorted encoding accepts what is unconfirmed; the kernel has found no proof");
    /** The warning as a line of a report. */
    public static final String WARNING = FINDING.labelled();
    /** How the names of the obligations begin that ask for the kernel's confirmation. */
    public static final String OBLIGATION = "the kernel confirms ";

    private Unconfirmed() {
    }

    /** Returns whether the sorted encoding is among the things that a result relies on. */
    public static boolean isIn(List<String> rests) {
        return Remarks.copyOf(rests).first(FindingKind.UNCONFIRMED_PROOF).isPresent();
    }
}
