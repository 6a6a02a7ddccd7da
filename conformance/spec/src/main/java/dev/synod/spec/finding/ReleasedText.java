package dev.synod.spec.finding;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Converts between a finding and its text, which is all that a released result has of it. Only the released writers that take such a
 * result read the text back. The end of a range is lost.
 */
@NullMarked
public final class ReleasedText {
    private static final Pattern FINDING =
            Pattern.compile("(?m)^(.+?)(?::(\\d{1,9}))?(?::(\\d{1,9}))?: ((?s:.+?)) \\[([a-z-]+)](?:\\. (.*))?$");
    /** A message may contain a colon, so the id of a finding without a place has a form of its own. */
    private static final Pattern UNPLACED = Pattern.compile("(?s)(.+) \\[id: ([a-z-]+)](?:\\. (.*))?");

    private static final Pattern TRANSLATED = Pattern.compile(
            " \\((?:label (\\w+), )?(?:process (\\w+), )?(?:procedure (\\w+), )?translated at (\\d{1,9}):(\\d{1,9})\\)\\z");

    private ReleasedText() { }

    /** Returns a text from which {@link #finding} reads the finding back, given the same kind for texts that name none. */
    public static String text(Finding finding, FindingKind otherwise) {
        if (finding.hasFile() || finding.kind() == otherwise) {
            return finding.toString();
        }
        return finding.message() + " [id: " + finding.kind().id() + "]" + (finding.remedy().isEmpty() ? "" : ". " + finding.remedy());
    }

    /** Returns the findings that a text names by their ids. */
    public static List<Finding> findings(String text) {
        return !text.contains("]") ? List.of() : Stream.concat(text.lines().flatMap(line -> unplaced(line).stream()),
                FINDING.matcher(text).results().flatMap(match -> placed(match).stream())).toList();
    }

    /** Returns the one finding that a text is, which is of the given kind if the text names none. */
    public static Finding finding(String text, FindingKind otherwise) {
        return findings(text).stream().filter(found -> found.toString().equals(text)).findFirst()
                .or(() -> unplaced(text)).orElseGet(() -> Finding.of(otherwise, text));
    }

    private static Optional<Finding> placed(MatchResult match) {
        Place place = new Place(match.group(1), Integer.parseInt(Objects.requireNonNullElse(match.group(2), "0")),
                Integer.parseInt(Objects.requireNonNullElse(match.group(3), "0")));
        Matcher translated = TRANSLATED.matcher(match.group(4));
        Place whole = translated.find() ? inTranslation(place, translated) : place;
        String message = translated.replaceFirst("");
        return kind(match.group(5)).map(kind -> Finding.of(kind, whole, message, Objects.requireNonNullElse(match.group(6), "")));
    }

    private static Place inTranslation(Place written, MatchResult translated) {
        PlusCalPlace source = new PlusCalPlace(written.line(), written.column(), written.line(), written.column(),
                Objects.requireNonNullElse(translated.group(1), ""), Objects.requireNonNullElse(translated.group(2), ""),
                Objects.requireNonNullElse(translated.group(3), ""));
        return new Place(written.file(), Integer.parseInt(translated.group(4)), Integer.parseInt(translated.group(5))).from(source);
    }

    private static Optional<Finding> unplaced(String text) {
        Matcher match = UNPLACED.matcher(text);
        return !match.matches() ? Optional.empty() : kind(match.group(2))
                .map(kind -> Finding.of(kind, Place.NONE, match.group(1), Objects.requireNonNullElse(match.group(3), "")));
    }

    private static Optional<FindingKind> kind(String id) {
        return Stream.of(FindingKind.values()).filter(kind -> kind.id().equals(id)).findFirst();
    }
}
