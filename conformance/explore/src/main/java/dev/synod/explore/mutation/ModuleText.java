package dev.synod.explore.mutation;

import dev.synod.spec.Origin;
import dev.synod.tlc.TlaSource;
import dev.synod.tlc.UnusableInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The text of a module, in which the parser's places are found. */
final class ModuleText {
    private static final int LONGEST = 70;

    private final Path file;
    private final String source;
    private final String withoutComments;
    private final int[] lineStarts;

    private ModuleText(Path file, String source) {
        this.file = file;
        this.source = source;
        withoutComments = TlaSource.withoutComments(source);
        List<Integer> starts = new ArrayList<>(List.of(0));
        for (int i = source.indexOf('\n'); i >= 0; i = source.indexOf('\n', i + 1)) {
            starts.add(i + 1);
        }
        lineStarts = starts.stream().mapToInt(Integer::intValue).toArray();
    }

    /**
     * Reads a module.
     *
     * @throws UnusableInputException if it cannot be read, or has a tab, which the parser counts as several columns
     */
    static ModuleText read(Path file) {
        String source;
        try {
            source = Files.readString(file);
        } catch (IOException e) {
            throw new UnusableInputException(file.toString(), "a file that cannot be read", "a module",
                    "check its name and permissions");
        }
        int tab = source.indexOf('\t');
        if (tab >= 0) {
            throw new UnusableInputException(file + ":" + (1 + source.substring(0, tab).chars().filter(c -> c == '\n').count()),
                    "a tab", "spaces only, so that the parser's columns are the text's", "replace the tabs by spaces");
        }
        return new ModuleText(file, source);
    }

    Path file() {
        return file;
    }

    String source() {
        return source;
    }

    /** Returns a text with blanks in the place of its comments. */
    String withoutComments() {
        return withoutComments;
    }

    /** Returns the place of a line and a column, both from 1. */
    int offset(int line, int column) {
        return lineStarts[line - 1] + column - 1;
    }

    /** Returns the line of a place, from 1. */
    int line(int offset) {
        int line = 1;
        while (line < lineStarts.length && lineStarts[line] <= offset) {
            line++;
        }
        return line;
    }

    /** Returns the column of a place, from 1. */
    int column(int offset) {
        return offset - lineStarts[line(offset) - 1] + 1;
    }

    /** Returns the place of the first character. */
    int from(Origin at) {
        return offset(at.beginLine(), at.beginColumn());
    }

    /** Returns the place behind the last character. */
    int to(Origin at) {
        return offset(at.endLine(), at.endColumn()) + 1;
    }

    String text(Origin at) {
        return source.substring(from(at), to(at));
    }

    /** Returns the whole text with a part of it replaced. */
    String with(int from, int to, String replacement) {
        return source.substring(0, from) + replacement + source.substring(to);
    }

    /** Returns the text there on one line, cut where it is long. */
    String line(Origin at) {
        return line(text(at));
    }

    /** Returns a text on one line, cut where it is long. */
    static String line(String text) {
        String one = text.replaceAll("\\\\\\*.*", "").replaceAll("\\s+", " ").strip();
        return one.length() <= LONGEST ? one : one.substring(0, LONGEST) + "...";
    }
}
