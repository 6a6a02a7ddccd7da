package dev.synod.trace.reader.syntax;

import dev.synod.trace.Printable;
import dev.synod.trace.TraceFormatException;
import java.util.Iterator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.StringNode;

/**
 * Reads a log for ShiViz. A regular expression with the groups {@code host}, {@code clock} and {@code event} describes an event, which may
 * span lines. It is the mapping's, or the first line of the log, or else that of GoVector's two lines in either order.
 */
@NullMarked
public final class ShiVizRecords implements Records {
    private static final String HOST = "(?<host>\\S*) (?<clock>{.*})[ \\t]*";
    private static final String HOST_LINE = "\\S* \\{.*}\\s*";
    private static final String EVENT = "(?<event>.*)";

    private final String text;
    private final String name;
    private final boolean skipText;
    private final NamedGroups pattern;
    private NamedGroups.@Nullable Match coming;
    /** The expression for the lines between executions, from the mapping or the second line of the log. */
    private @Nullable NamedGroups delimiter;
    private boolean searched;
    private int at;
    private int counted;
    private long line = 1;

    ShiVizRecords(String log, String name, LogSyntax syntax) {
        // Files that were joined may each have had a byte order mark.
        this.text = LineRecords.withoutColours(log.replace("\r\n", "\n").replace('\r', '\n').replace("\n\uFEFF", "\n"));
        this.name = name;
        this.skipText = syntax.skipText();
        String first = text.substring(0, lineEnd(0));
        boolean described = hasPattern(first);
        at = described ? first.length() : 0;
        delimiter = syntax.delimiter();
        try {
            String second = described && at < text.length() ? text.substring(at + 1, lineEnd(at + 1)) : "";
            if (second.contains("(?<trace>")) {
                delimiter = delimiter != null ? delimiter : new NamedGroups("^(?:" + second.strip() + ")$");
                at = lineEnd(at + 1);
            }
            pattern = syntax.pattern() != null ? syntax.pattern() : new NamedGroups(described ? first : goVector(text, delimiter));
        } catch (Mismatch e) {
            throw error(e);
        }
    }

    /** Returns the expression for GoVector's two lines, in the order of the log's first event. */
    private static String goVector(String text, @Nullable NamedGroups delimiter) throws Mismatch {
        Iterator<String> lines = text.lines().iterator();
        boolean afterBlank = false;
        while (lines.hasNext()) {
            String next = lines.next();
            if (!next.isBlank() && Delimiter.of(delimiter, next) == null) {
                // The blank line is an event without text if the log also ends with a host.
                String whole = text.stripTrailing();
                boolean emptyEvent = afterBlank && whole.substring(whole.lastIndexOf('\n') + 1).matches(HOST_LINE);
                return next.matches(HOST_LINE) && !emptyEvent ? HOST + "\\n" + EVENT : EVENT + "\\n" + HOST;
            }
            afterBlank = next.isBlank();
        }
        return EVENT + "\\n" + HOST;
    }

    /** Returns whether the first line of a log is the regular expression for the rest. */
    public static boolean hasPattern(String firstLine) {
        return firstLine.contains("(?<host>") && firstLine.contains("(?<clock>");
    }

    private int lineEnd(int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end;
    }

    @Override
    public @Nullable JsonNode next() {
        try {
            if (!searched) {
                coming = at < text.length() ? pattern.find(text, at) : null;
                searched = true;
            }
            NamedGroups.Match match = coming;
            int limit = match == null ? text.length() : match.start();
            // Lines that no match touches.
            while (at < limit && (match == null || lineEnd(at) < limit)) {
                moveTo(at);
                String other = at > 0 && text.charAt(at - 1) != '\n' ? "" : text.substring(at, lineEnd(at));
                at = lineEnd(at) + 1;
                Delimiter between = other.isBlank() ? null : Delimiter.of(delimiter, other);
                if (between != null) {
                    return between;
                } else if (!other.isBlank() && !skipText) {
                    throw new Mismatch(Printable.line(other, 60), "events that match " + pattern
                            + " (\"text\":\"skip\" in a mapping skips other lines)");
                } else if (!other.isBlank()) {
                    return new StringNode(other);
                }
            }
            if (match == null) {
                return null;
            }
            moveTo(match.start());
            requireOneRun(match);
            at = Math.max(match.end(), match.start() + 1);
            searched = false;
            return match.fields();
        } catch (Mismatch e) {
            throw error(e);
        }
    }

    /** An event that lacks a line must not take the delimiter in its place, which would join two runs. */
    private void requireOneRun(NamedGroups.Match match) throws Mismatch {
        for (int from = text.lastIndexOf('\n', match.start()) + 1; delimiter != null && from < match.end(); from = lineEnd(from) + 1) {
            String part = text.substring(from, lineEnd(from));
            if (!part.isBlank() && Delimiter.of(delimiter, part) != null) {
                throw new Mismatch("an event that includes the delimiter " + Printable.line(part, 60), "whole events between delimiters");
            }
        }
    }

    private void moveTo(int index) {
        for (; counted < index; counted++) {
            line += text.charAt(counted) == '\n' ? 1 : 0;
        }
    }

    private TraceFormatException error(Mismatch e) {
        return new TraceFormatException(name, line, 0, e.found(), e.expected(), "Correct the log or its regular expression");
    }

    @Override
    public long line() {
        return line;
    }
}
