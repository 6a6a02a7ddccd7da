package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Severity;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A comment by which the owner of a module accepts that its translation differs from its algorithm.
 *
 * @param module the module that it names; empty for any
 * @param fingerprint that of the algorithm which it holds for; empty for any
 */
@NullMarked
public record TranslationAcceptance(Place place, String module, String fingerprint, String reason) {
    /** The comment, for messages. */
    public static final String TEMPLATE = "\\* synod: accept stale-translation: REASON";

    private static final Pattern COMMENT = Pattern.compile(
            "\\b(?i:synod\\h*:\\h*accept)\\h+stale-translation(?:\\h+(\\w+))?(?:\\h*`(\\w+)`)?\\h*:(.*?)(?:\\*+\\)|$)");

    /** Returns the acceptances in a module or configuration. One without a reason is none. */
    public static List<TranslationAcceptance> in(String file, String text) {
        List<TranslationAcceptance> found = new ArrayList<>();
        List<String> lines = text.contains(FindingKind.STALE_TRANSLATION.id()) ? text.lines().toList() : List.of();
        for (int index = 0; index < lines.size(); index++) {
            Matcher comment = COMMENT.matcher(lines.get(index));
            String reason = comment.find() ? comment.group(3).strip() : "";
            if (!reason.isEmpty() && !reason.equals("REASON")) {
                Place place = new Place(file, index + 1, comment.start() + 1, new Place.End(index + 1, comment.end(3)));
                found.add(new TranslationAcceptance(place, Objects.requireNonNullElse(comment.group(1), ""),
                        Objects.requireNonNullElse(comment.group(2), ""), reason));
            }
        }
        return found;
    }

    /** Returns the comment that accepts the translation of a module until its algorithm changes. */
    public static String template(PlusCalModule algorithm) {
        return TEMPLATE.replace(": REASON", " `" + algorithm.fingerprint() + "`: REASON");
    }

    /** Returns whether this is meant for the module in a file. */
    public boolean covers(String file) {
        return module.isEmpty() || new File(file).getName().equals(module + ".tla");
    }

    /** Returns the finding about a translation that differs, given the algorithm's place and its present fingerprint. */
    Finding judge(Place algorithm, String present) {
        String accepted = "the PlusCal translation differs from the algorithm, and is checked as it is written; accepted: " + reason;
        if (fingerprint.isEmpty()) {
            return new Finding(FindingKind.EDITED_TRANSLATION, Severity.WARNING, algorithm, accepted,
                    "Edits of the algorithm are ignored. To have them reported, write `" + present + "` before the colon of the reason");
        } else if (fingerprint.equals(present)) {
            return Finding.of(FindingKind.EDITED_TRANSLATION, algorithm, accepted, "");
        }
        return Finding.of(FindingKind.STALE_TRANSLATION, algorithm,
                "the PlusCal algorithm has changed since its edited translation was accepted",
                "Bring the translation up to date, then replace `" + fingerprint + "` by `" + present + "` in the acceptance");
    }

    /** Returns the warning for an acceptance that has no effect. */
    public Finding obsolete() {
        return Finding.of(FindingKind.OBSOLETE_ACCEPTANCE, place, "no PlusCal translation that this accepts differs from its algorithm",
                "Remove it, because it would hide a forgotten translation");
    }
}
