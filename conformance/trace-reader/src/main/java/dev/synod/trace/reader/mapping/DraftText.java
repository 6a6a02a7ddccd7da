package dev.synod.trace.reader.mapping;

import dev.synod.trace.Printable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.StringNode;

/** The text of a drafted mapping: JSON with a comment at each guess and at each thing that is left to do. */
@NullMarked
public final class DraftText {
    private final StringBuilder text = new StringBuilder("{\n");
    private final Deque<Character> closers = new ArrayDeque<>(List.of('}'));
    /** Where the comma goes if another entry follows; -1 at the start of an object or array. */
    private int comma = -1;
    private int guesses;
    private int todos;

    public static String quoted(Object text) {
        return new StringNode(text.toString()).toString();
    }

    /** Adds an entry; {@code key} is null in an array, and {@code guess} is the reason for one that is not certain. */
    public void entry(@Nullable String key, String json, @Nullable String guess) {
        if (comma >= 0) {
            text.insert(comma, ',');
        }
        text.append("  ".repeat(closers.size())).append(key == null ? "" : quoted(key) + ": ").append(json);
        comma = text.length();
        text.append(guess == null ? "" : "  // GUESS: " + Printable.line(guess)).append('\n');
        guesses += guess == null ? 0 : 1;
    }

    public void todo(String what) {
        text.append("  ".repeat(closers.size())).append("// TODO: ").append(Printable.line(what)).append('\n');
        todos++;
    }

    public void note(String what) {
        text.append("  ".repeat(closers.size())).append("// ").append(Printable.line(what)).append('\n');
    }

    public void open(String key, char opener) {
        entry(key, String.valueOf(opener), null);
        closers.push(opener == '{' ? '}' : ']');
        comma = -1;
    }

    public void close() {
        char closer = closers.pop();
        text.append("  ".repeat(closers.size())).append(closer);
        comma = text.length();
        text.append('\n');
    }

    public int guesses() {
        return guesses;
    }

    public int todos() {
        return todos;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
