package dev.synod.cli.lsp;

import dev.synod.spec.finding.Place;
import dev.synod.spec.index.Declaration.Span;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.jspecify.annotations.NullMarked;

/** Converts between offsets, Synod's places and the protocol's positions in one text. All count UTF-16 code units. */
@NullMarked
final class Lines {
    private static final Pattern HEADER = Pattern.compile("----\\h*MODULE\\s+(\\w+)");
    private static final Pattern WORD = Pattern.compile("\\w+");

    private final String text;
    private final int[] starts;
    private final int[] ends;

    Lines(String text) {
        this.text = text;
        IntStream.Builder first = IntStream.builder().add(0);
        IntStream.Builder last = IntStream.builder();
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            if (next == '\r' || next == '\n' && !text.startsWith("\r", at - 1)) {
                last.add(at);
                first.add(at + (text.startsWith("\r\n", at) ? 2 : 1));
            }
        }
        starts = first.build().toArray();
        ends = last.add(text.length()).build().toArray();
    }

    String text(Range range) {
        return text.substring(offset(range.getStart()), offset(range.getEnd()));
    }

    int offset(Position at) {
        return offset(at.getLine(), at.getCharacter());
    }

    private int offset(int line, int column) {
        return line < 0 ? 0 : line >= starts.length ? text.length()
                : starts[line] + Math.min(Math.max(0, column), ends[line] - starts[line]);
    }

    Position position(int offset) {
        int found = Arrays.binarySearch(starts, offset);
        int line = found >= 0 ? found : -found - 2;
        return new Position(line, offset - starts[line]);
    }

    Range range(Span span) {
        return new Range(position(span.start()), position(span.end()));
    }

    /** A place without a line is the module's name, one without a column its line, and a single point its word. */
    Range range(Place place) {
        if (place.line() == 0) {
            Matcher header = HEADER.matcher(text);
            return range(header.find() ? new Span(header.start(1), header.end(1)) : new Span(0, ends[0]));
        }
        int start = offset(place.line() - 1, place.column() - 1);
        Place.End last = place.end();
        int end = last != null ? offset(last.line() - 1, last.column())
                : offset(place.line() - 1, place.column() == 0 ? text.length() : place.column());
        Matcher word = WORD.matcher(text).region(start, text.length());
        return range(new Span(start, end <= start + 1 && word.lookingAt() ? word.end() : Math.max(start, end)));
    }

    Place place(Path file, Span span) {
        Position start = position(span.start());
        Position end = position(span.end());
        return new Place(file.toString(), start.getLine() + 1, start.getCharacter() + 1,
                new Place.End(end.getLine() + 1, end.getCharacter()));
    }
}
