package dev.synod.trace.reader.syntax;

import dev.synod.trace.Printable;
import dev.synod.trace.TraceFormatException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.core.exc.StreamConstraintsException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ObjectNode;
import synod.shaded.jackson.databind.node.StringNode;

/** Reads a log that has one record a line: JSON, logfmt, a TLA+ record, or the named groups of a regular expression. */
@NullMarked
public final class LineRecords implements Records {
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*+m");
    private static final Pattern JSON_START = Pattern.compile("\\{\\s*+\"");
    private static final Pattern JSON_FIELD = Pattern.compile("[^{\"]*+\"[^\"]*+\"\\s*+:");
    /** The start of a line inside an indented object. A line of the log may begin with a number or a bracket too, but not in this way. */
    private static final Pattern JSON_LINE = Pattern.compile("\\s|[\"},\\]]|(?:[\\[{]|-?[\\d.eE+-]++|true|false|null),?\\s*+$");
    private static final Pattern LONE_FIELD = Pattern.compile("\\s*+\"[^\"]*+\"\\s*+:");
    private static final Pattern TLA_START = Pattern.compile("\\[\\s*+\\w++\\s*+\\|->");
    private static final String SKIP_TEXT = "To skip lines of other text, such as stack traces, add \"text\":\"skip\" to the mapping";
    private static final int SHOWN = 60;

    private final Lines lines;
    private final String name;
    private final LogSyntax syntax;
    private final List<JsonPointer> repeated = new ArrayList<>();
    /** Lines that were read ahead, or that a pattern has left of a record. */
    private final Deque<Text> pending = new ArrayDeque<>();
    /** The lines of the objects in the last batch, counted from its start. */
    private @Nullable IdentityHashMap<JsonNode, Integer> objectLines;
    private long number;
    private boolean cutShort;
    /** The skipped line whose last character may have opened a record; 0 if there is none. */
    private long opened;

    private record Text(String text, long number) {}

    public LineRecords(InputStream in, String name, LogSyntax syntax) {
        this.lines = new Lines(Utf8Input.of(in, syntax.encoding()), name,
                syntax.isJson() && !syntax.prefixed() && syntax.multiline() == null);
        this.name = name;
        this.syntax = syntax;
    }

    @Override
    public @Nullable JsonNode next() {
        if (pending.isEmpty() && (cutShort || !lines.next())) {
            return null;
        }
        number = pending.isEmpty() ? lines.number : pending.getFirst().number();
        repeated.clear();
        try {
            JsonNode record = syntax.multiline() == null ? record() : joined(syntax.multiline());
            syntax.requireUnambiguous(repeated);
            return record;
        } catch (Mismatch e) {
            throw error(0, e.found(), e.expected(), "Check the line, or correct the mapping");
        }
    }

    /** Reads a line, and if it begins a record, the lines up to the next one that does. */
    private @Nullable JsonNode joined(NamedGroups first) throws Mismatch {
        if (pending.isEmpty() && !readLine()) {
            return null;
        }
        List<Text> record = new ArrayList<>(List.of(pending.removeFirst()));
        int size = 0;
        boolean begins = first.find(record.get(0).text(), 0) != null && Delimiter.of(syntax.delimiter(), record.get(0).text()) == null;
        if (!begins) {
            return parsed(continued(record.get(0).text()));
        }
        for (String line = peek(); line != null; line = peek()) {
            if (first.find(line, 0) != null || Delimiter.of(syntax.delimiter(), line) != null) {
                break;
            }
            size += line.length();
            if (size > Lines.MAX_LINE) {
                throw new Mismatch("a record of more than " + Lines.MAX_LINE + " characters", "another line that matches " + first);
            }
            record.add(pending.removeFirst());
        }
        String text = record.stream().map(Text::text).collect(Collectors.joining("\n"));
        // What a pattern leaves is read again, so that no step disappears in the record before it.
        NamedGroups.Match match = syntax.pattern() == null ? null : syntax.pattern().find(text, 0);
        if (syntax.pattern() != null && record.size() > 1) {
            boolean atStart = match != null && match.start() <= record.get(0).text().length();
            int taken = match != null && atStart ? (int) Math.max(1, text.substring(0, match.end()).lines().count()) : 1;
            for (int i = record.size() - 1; i >= taken; i--) {
                pending.addFirst(record.get(i));
            }
            JsonNode parsed = parsed(atStart ? text : record.get(0).text());
            // Whether skipped text begins like a step may show only in its later lines.
            return match == null && parsed != null && parsed.isString() ? new StringNode(text) : parsed;
        }
        int taken = syntax.pattern() != null || syntax.log().equals("logfmt") ? record.size() : linesOfRecord(text, record.size());
        for (int i = record.size() - 1; i >= taken; i--) {
            pending.addFirst(record.get(i));
        }
        return parsed(record.stream().limit(taken).map(Text::text).collect(Collectors.joining("\n")));
    }

    /** Returns how many lines a record in brackets takes. What follows it, such as a stack trace, is read on its own. */
    private int linesOfRecord(String text, int all) throws Mismatch {
        int start = startAfterPrefix(text);
        int end = start < 0 ? -1 : new Brackets().end(text, start);
        return end < 0 ? all : 1 + (int) text.chars().limit(end).filter(c -> c == '\n').count();
    }

    private int startAfterPrefix(String text) throws Mismatch {
        NamedGroups.Match match = syntax.prefix() == null ? null : syntax.prefix().find(text, 0);
        int from = match == null || match.start() > 0 ? 0 : match.end();
        int start = start(text.substring(from), syntax);
        return start < 0 ? -1 : from + start;
    }

    /** Returns the next line without taking it; null at the end. */
    private @Nullable String peek() {
        return !pending.isEmpty() || !cutShort && lines.next() && readLine() ? pending.getFirst().text() : null;
    }

    /** Returns a line with those that continue the JSON object which it opens. Otherwise they would pass as other text. */
    private String continued(String line) throws Mismatch {
        if (!syntax.isJson() || line.indexOf('{') < 0 || Delimiter.of(syntax.delimiter(), line) != null) {
            return line;
        }
        int start = startAfterPrefix(line);
        if (start < 0 && line.stripTrailing().endsWith("{")) {
            String next = peek();
            cutShort |= next == null && mayBeginRecord(line);
            start = next != null && JSON_FIELD.matcher(next).lookingAt() ? line.lastIndexOf('{') : -1;
            if (next != null && start >= 0 && !next.stripLeading().startsWith("\"") && mayBeginRecord(line)) {
                throw new Mismatch("a JSON object with other text before each of its lines", "such text only before its first line");
            }
        }
        return start < 0 ? line : withRestOfObject(line, start);
    }

    /** Skipped text takes further lines only if they complete its object. It may quote broken JSON, and be followed by steps. */
    private String withRestOfObject(String line, int start) throws Mismatch {
        Brackets brackets = new Brackets();
        if (brackets.end(line, start) >= 0) {
            return line;
        }
        boolean isText = !mayBeginRecord(line);
        Deque<Text> taken = new ArrayDeque<>();
        StringBuilder text = new StringBuilder(line);
        for (String next = peek(); next != null && text.length() < Lines.MAX_LINE && JSON_LINE.matcher(next).lookingAt(); next = peek()) {
            if (isText && syntax.prefix() != null && mayBeginRecord(next)) {
                break;
            }
            taken.addFirst(pending.removeFirst());
            text.append('\n').append(next);
            if (brackets.end(next, 0) >= 0) {
                break;
            }
        }
        if (isText && recordIn(text.toString(), syntax) == null) {
            taken.forEach(pending::addFirst);
            return line;
        }
        return text.toString();
    }

    private boolean mayBeginRecord(String line) throws Mismatch {
        if (syntax.prefix() == null) {
            return syntax.prefixed() || line.stripLeading().startsWith("{");
        }
        NamedGroups.Match match = syntax.prefix().find(line, 0);
        return match != null && match.start() == 0;
    }

    /** Refuses to skip the fields of an object whose opening brace another writer's line has separated from them. */
    private void requireNoTornRecord(String text) throws Mismatch {
        long at = number;
        for (String line : text.split("\n", -1)) {
            if (line.stripLeading().startsWith("}") || at == opened + 1 && line.startsWith("  ")) {
                // The block has ended, or is indented text of another kind.
                opened = 0;
            } else if (opened > 0 && LONE_FIELD.matcher(line).lookingAt()) {
                String found = "other lines inside the JSON object that line " + opened + " opens";
                opened = 0;
                throw new Mismatch(found, "the lines of a record one after the other");
            } else if (at == number && line.stripTrailing().endsWith("{") && mayBeginRecord(line)) {
                opened = at;
            }
            at++;
        }
    }

    private boolean readLine() {
        ByteBuffer line = utf8();
        return line != null && pending.add(new Text(string(line), lines.number));
    }

    private static String string(ByteBuffer line) {
        return withoutColours(new String(line.array(), line.arrayOffset() + line.position(), line.remaining(), StandardCharsets.UTF_8));
    }

    static String withoutColours(String text) {
        return COLOUR.matcher(text).replaceAll("");
    }

    private @Nullable JsonNode record() throws Mismatch {
        if (!pending.isEmpty()) {
            return parsed(continued(pending.removeFirst().text()));
        }
        ByteBuffer line = utf8();
        if (line == null) {
            return null;
        }
        byte[] bytes = line.array();
        int start = line.arrayOffset() + line.position();
        if (syntax.isJson() && syntax.prefix() == null && syntax.delimiter() == null && line.remaining() > 1 && bytes[start] == '{'
                && (!syntax.prefixed() && !syntax.skipText() || bytes[start + 1] == '"')) {
            return json(bytes, start, line.remaining());
        }
        return parsed(continued(string(line)));
    }

    /** Returns the current line; null if it was cut short. */
    private @Nullable ByteBuffer utf8() {
        byte[] bytes = lines.buffer;
        // Files that were joined may each have had a byte order mark.
        int mark = InputLimits.hasByteOrderMark(bytes, lines.start, lines.length) ? 3 : 0;
        int start = lines.start + mark;
        int length = lines.length - mark;
        TraceFormatException encoding = InputLimits.encoding(name, lines.number, bytes, start, length);
        if (encoding != null) {
            cutShort = !lines.ended && TruncatedLine.is(bytes, start, length);
            if (cutShort) {
                return null;
            }
            throw encoding;
        }
        return ByteBuffer.wrap(bytes, start, length);
    }

    private @Nullable JsonNode parsed(String line) throws Mismatch {
        Delimiter delimiter = Delimiter.of(syntax.delimiter(), line);
        if (delimiter != null && holdsRecord(delimiter.rest)) {
            throw new Mismatch("a record in a line that matches the delimiter", "a delimiter that matches its whole line, and no other");
        } else if (delimiter != null) {
            return delimiter;
        }
        NamedGroups pattern = syntax.pattern() != null ? syntax.pattern() : syntax.prefix();
        NamedGroups.Match match = pattern == null ? null : pattern.find(line, 0);
        if (pattern != null && (match == null || syntax.prefix() != null && match.start() > 0)) {
            return text(line, "a line that matches " + pattern);
        } else if (match != null && syntax.pattern() != null) {
            return match.fields();
        }
        String rest = (match == null ? line : line.substring(match.end())).strip();
        int start = start(rest, syntax);
        if (start < 0 || start > 0 && !syntax.prefixed()) {
            return text(line, syntax.isJson() ? "one JSON object per line" : syntax.log().equals("tla") ? "one TLA+ record per line"
                    : "key=value pairs");
        }
        JsonNode record = body(rest.substring(start));
        if (match != null && record instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> field : match.fields().properties()) {
                if (object.replace(field.getKey(), field.getValue()) != null) {
                    throw new Mismatch("the field " + field.getKey() + " both in the prefix and after it", "another name of the group");
                }
            }
        }
        return record;
    }

    private boolean holdsRecord(String text) throws Mismatch {
        return !text.isBlank() && (syntax.pattern() != null ? syntax.pattern().find(text, 0) != null : start(text, syntax) >= 0);
    }

    /** Returns where the record of a line starts; -1 if it has none. */
    private static int start(String line, LogSyntax syntax) {
        if (syntax.log().equals("logfmt")) {
            return Logfmt.start(line);
        }
        Matcher start = (syntax.isJson() ? JSON_START : TLA_START).matcher(line);
        return start.find() ? start.start() : -1;
    }

    private @Nullable JsonNode body(String text) throws Mismatch {
        if (syntax.isJson()) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return json(bytes, 0, bytes.length);
        }
        return pairs(text, syntax, repeated::add);
    }

    private static JsonNode pairs(String text, LogSyntax syntax, Consumer<JsonPointer> repeated) throws Mismatch {
        return syntax.log().equals("logfmt") ? Logfmt.pairs(text.replace('\n', ' '), repeated)
                : TlaLiterals.value(text.endsWith(",") ? text.substring(0, text.length() - 1) : text);
    }

    private JsonNode text(String line, String expected) throws Mismatch {
        if (syntax.skipText()) {
            if (syntax.isJson() && syntax.prefixed()) {
                requireNoTornRecord(line);
            }
            return new StringNode(line);
        }
        String remedy = syntax.pattern() != null || syntax.prefix() != null ? SKIP_TEXT
                : start(line, syntax) > 0 ? "If text precedes each record, add \"prefix\":true to the mapping"
                : syntax.isJson() && Logfmt.start(line) == 0 ? "For key=value pairs, add \"log\":\"logfmt\" to the mapping" : SKIP_TEXT;
        throw error(0, (syntax.isJson() ? "no JSON object (" : "other text (") + Printable.line(line, SHOWN) + ")", expected, remedy);
    }

    private @Nullable JsonNode json(byte[] text, int start, int length) {
        objectLines = syntax.records() == null ? null : new IdentityHashMap<>();
        try {
            return JsonTrees.read(text, start, length, repeated::add, objectLines);
        } catch (JacksonException e) {
            if (e instanceof StreamConstraintsException) {
                throw error(0, InputLimits.problem(e), "no more than that", "Check the line, or log less in it");
            }
            cutShort = pending.isEmpty() && !lines.ended && TruncatedLine.is(text, start, length);
            if (cutShort) {
                return null;
            }
            throw error(e.getLocation() == null ? 0 : e.getLocation().getColumnNr(), InputLimits.problem(e), "one JSON object per line",
                    "Check the line, or record the log again");
        }
    }

    static @Nullable JsonNode recordIn(String text, LogSyntax syntax) {
        int start = start(text, syntax);
        if (start < 0) {
            return null;
        }
        String body = text.substring(start).strip();
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        try {
            return syntax.isJson() ? JsonTrees.read(bytes, 0, bytes.length, place -> { }) : pairs(body, syntax, place -> { });
        } catch (Mismatch | JacksonException e) {
            return null;
        }
    }

    private TraceFormatException error(int column, String found, String expected, String remedy) {
        return new TraceFormatException(name, number, column, found, expected, remedy);
    }

    @Override
    public long line() {
        return number;
    }

    @Override
    public long lineOf(JsonNode object) {
        return number + (objectLines == null ? 0 : objectLines.getOrDefault(object, 1) - 1);
    }

    @Override
    public boolean cutShort() {
        return cutShort;
    }

    @Override
    public void close() {
        lines.close();
    }
}
