package dev.synod.trace.reader;

import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.syntax.PackedRecords;
import dev.synod.trace.reader.syntax.Records;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/** The records of one run in one file, in memory. */
@NullMarked
final class RunLines {
    /** A record with its line, and its position among the records of the file; or the error of a malformed line. */
    record Line(JsonNode json, long number, long position, @Nullable TraceFormatException error) {}

    final List<Line> own = new ArrayList<>();
    /** More lines of its own. Many objects may be open at once, so theirs are packed. */
    private @Nullable PackedRecords packed;
    /** Whether it has only lines that are skipped, or that end a run which has ended. It is then no run. */
    boolean idle;
    /** The run of the same id that such lines follow, if they are to be compared with it. */
    @Nullable RunLines before;
    /** The lines that belong to several runs. */
    List<Line> shared = List.of();
    /** Returns this log's steps without an id that belong to it, given its lines in each log that has its id. */
    Function<Map<String, RunLines>, List<Line>> stepsWithoutId = run -> List.of();
    /** Whether it is of an object, and has that object's last line. */
    boolean ended;
    /** Whether no line shows that it began within the log. */
    boolean mayBeEarlier;
    /** The line with the greatest clock of each node, among those of all objects. */
    Map<String, Line> lastOfNodes = Map.of();
    /** The line that ends the run. */
    @Nullable Line end;
    /** Further lines that end it, or its section. */
    final List<Line> otherEnds = new ArrayList<>();
    /** The name of its section; empty if there is only one. */
    String name = "";
    /** The field and value of its object; empty unless it is split by a field. */
    String object = "";
    /** Its number among the runs of that object in the section, from 1. */
    int use = 1;
    /** The number of its section of the file, from 1. */
    int section;
    /** What that section has of an object without lines of its own; null unless it is split by a field. */
    @Nullable RunLines ofOthers;
    boolean cutShort;
    boolean whole;
    List<String> notes = List.of();

    /** Returns the name of the run, given that of its section. */
    String nameIn(String sectionName) {
        return sectionName + (sectionName.isEmpty() || object.isEmpty() ? "" : ", ") + object + (use > 1 ? " #" + use : "");
    }

    void pack(Line line, PackedRecords.Dictionary dictionary) {
        packed = packed != null ? packed : new PackedRecords(dictionary);
        packed.write(line.json());
        packed.write(line.number());
        packed.write(line.position());
    }

    /** Returns its own lines, without the one that ends it. */
    List<Line> unpacked() {
        List<Line> all = new ArrayList<>(own);
        if (packed != null) {
            for (PackedRecords.Cursor cursor = packed.new Cursor(); cursor.hasMore();) {
                all.add(new Line(cursor.record(), cursor.number(), cursor.number(), null));
            }
        }
        return all;
    }

    /** Returns its records, with some of the steps without an id. */
    Records records(List<Line> steps) {
        List<Line> all = unpacked();
        all.addAll(steps);
        all.addAll(0, shared);
        all.sort(Comparator.comparingLong(Line::position));
        if (end != null) {
            all.add(end);
        }
        Iterator<Line> lines = all.iterator();
        return new Records() {
            private long line = 1;

            @Override
            public @Nullable JsonNode next() {
                Line next = lines.hasNext() ? lines.next() : null;
                line = next == null ? line : next.number();
                if (next != null && next.error() != null) {
                    throw next.error();
                }
                return next == null ? null : next.json();
            }

            @Override
            public long line() {
                return line;
            }

            @Override
            public boolean cutShort() {
                return cutShort;
            }

            @Override
            public boolean isWhole() {
                return whole;
            }

            @Override
            public List<String> notes() {
                return notes;
            }
        };
    }
}
