package dev.synod.spec.sany;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.source.WrittenColumns;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads SANY's errors, which it gives only as text. */
@NullMarked
public final class ParserErrors {
    /** A range on a line of its own, and the paragraph after it. */
    private static final Pattern SEMANTIC = Pattern.compile("(?ms)^" + WrittenColumns.RANGE + "[ \\t\\r]*\\n\\s*(\\S.*?)"
            + "(?=\\n[ \\t\\r]*\\n|\\n" + WrittenColumns.RANGE + "[ \\t\\r]*$|\\z)");

    private ParserErrors() {
    }

    /** Returns a finding for each different error in a list of semantic errors. */
    public static List<Finding> semantic(String listed) {
        List<Finding> errors = new ArrayList<>();
        for (Matcher error = SEMANTIC.matcher(listed); error.find();) {
            Place place = new Place(error.group(5) + ".tla", number(error, 1), number(error, 2),
                    new Place.End(number(error, 3), number(error, 4)));
            // SANY reports an unknown operator symbol twice.
            if (!error.group(6).startsWith("Couldn't resolve") || errors.stream().noneMatch(known -> known.place().equals(place))) {
                errors.add(Finding.of(FindingKind.SEMANTIC_ERROR, place, sentence(error.group(6)), ""));
            }
        }
        return errors.stream().distinct().toList();
    }

    /** Returns the finding for a syntax error in a module. The parser stops at the first. */
    public static Finding syntax(String module, String message) {
        Matcher at = WrittenColumns.POINT.matcher(message);
        Place place = at.find() ? new Place(module + ".tla", number(at, 1), number(at, 2), new Place.End(number(at, 1), number(at, 2)))
                : Place.of(module + ".tla");
        return Finding.of(FindingKind.SYNTAX_ERROR, place, sentence(message), "");
    }

    private static int number(Matcher found, int group) {
        return Integer.parseInt(found.group(group));
    }

    private static String sentence(String paragraph) {
        return paragraph.strip().replaceAll("\\s+", " ").replaceFirst("\\.$", "");
    }
}
