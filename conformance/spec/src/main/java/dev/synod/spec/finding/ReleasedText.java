package dev.synod.spec.finding;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reads findings back from the text of {@link Finding#toString}, which is all that a released result has of them. It is only for the
 * released writers that take such a result. A finding without a place has no id in its text, and the end of a range is lost.
 */
@NullMarked
public final class ReleasedText {
    private static final Pattern FINDING =
            Pattern.compile("(?m)^(.+?)(?::(\\d{1,9}))?(?::(\\d{1,9}))?: ((?s:.+?)) \\[([a-z-]+)](?:\\. (.*))?$");

    private ReleasedText() { }

    /** Returns the findings that a text names by their ids. */
    public static List<Finding> findings(String text) {
        return text.contains("]") ? FINDING.matcher(text).results().flatMap(match -> finding(match).stream()).toList() : List.of();
    }

    /** Returns the one finding that a text is, which is of the given kind if the text names none. */
    public static Finding finding(String text, FindingKind otherwise) {
        return findings(text).stream().filter(found -> found.toString().equals(text)).findFirst()
                .orElseGet(() -> Finding.of(otherwise, text));
    }

    private static Optional<Finding> finding(MatchResult match) {
        Place place = new Place(match.group(1), Integer.parseInt(Objects.requireNonNullElse(match.group(2), "0")),
                Integer.parseInt(Objects.requireNonNullElse(match.group(3), "0")));
        return Stream.of(FindingKind.values()).filter(kind -> kind.id().equals(match.group(5))).findFirst()
                .map(kind -> Finding.of(kind, place, match.group(4), Objects.requireNonNullElse(match.group(6), "")));
    }
}
