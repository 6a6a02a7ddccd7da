package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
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
 */
@NullMarked
public record TranslationAcceptance(Place place, String module, String reason) {
    /** The comment, for messages. */
    public static final String TEMPLATE = "\\* synod: accept stale-translation: REASON";

    private static final Pattern COMMENT = Pattern.compile(
            "\\b(?i:synod\\h*:\\h*accept)\\h+stale-translation(?:\\h+(\\w+))?\\h*:(.*?)(?:\\*+\\)|$)");

    /** Returns the acceptances in a module or configuration. One without a reason is none. */
    public static List<TranslationAcceptance> in(String file, String text) {
        List<TranslationAcceptance> found = new ArrayList<>();
        List<String> lines = text.contains(FindingKind.STALE_TRANSLATION.id()) ? text.lines().toList() : List.of();
        for (int index = 0; index < lines.size(); index++) {
            Matcher comment = COMMENT.matcher(lines.get(index));
            String reason = comment.find() ? comment.group(2).strip() : "";
            if (!reason.isEmpty() && !reason.equals("REASON")) {
                Place place = new Place(file, index + 1, comment.start() + 1, new Place.End(index + 1, comment.end(2)));
                found.add(new TranslationAcceptance(place, Objects.requireNonNullElse(comment.group(1), ""), reason));
            }
        }
        return found;
    }

    /** Returns some findings, with a note for each stale translation that is accepted. */
    public static List<Finding> applied(List<TranslationAcceptance> acceptances, List<Finding> findings) {
        return findings.stream().map(found -> acceptances.stream()
                .filter(acceptance -> found.kind() == FindingKind.STALE_TRANSLATION && acceptance.covers(found.place().file()))
                .findFirst().map(acceptance -> acceptance.note(found.place())).orElse(found)).toList();
    }

    /** Returns whether this is meant for the module in a file. */
    public boolean covers(String file) {
        return module.isEmpty() || new File(file).getName().equals(module + ".tla");
    }

    private Finding note(Place algorithm) {
        return Finding.of(FindingKind.EDITED_TRANSLATION, algorithm, "the PlusCal translation differs from the algorithm, and is checked"
                + " as it is written; accepted: " + reason, "");
    }

    /** Returns the warning for an acceptance that has no effect. */
    public Finding obsolete() {
        return Finding.of(FindingKind.OBSOLETE_ACCEPTANCE, place, "no PlusCal translation that this accepts differs from its algorithm",
                "Remove it, because it would hide a forgotten translation");
    }
}
