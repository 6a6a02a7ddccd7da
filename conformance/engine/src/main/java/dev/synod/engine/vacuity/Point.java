package dev.synod.engine.vacuity;

import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.resolved.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One occurrence of an action, a branch or a part of a property. Occurrences with the same key share their witnesses. */
@NullMarked
final class Point {

    final FindingKind kind;
    final String key;
    final Position position;
    final Probe probe;
    /** Describes the lack of a witness. */
    final Function<Wording, String> message;
    /** The point that is reported instead, as long as it has no witness either. */
    @Nullable Point enclosing;
    /** The points inside a condition, which may explain why it has no witness. */
    List<Point> parts = List.of();
    /** The property that the point belongs to, with the call by which it is reached. Empty for an action. */
    String usage = "";

    /** The name of that property. */
    String property = "";
    /** The quoted text by which an acceptance names the point. */
    String part = "";
    /** The end of the message if a string seems misspelt, or if a subscript is constant. */
    String hint = "";
    /** The string that the point compares with, if no definition builds it; else empty. */
    String foreign = "";
    /** If only the initial states count for this condition, because no {@code []} precedes it: the point that it holds in any state. */
    @Nullable Point inAnyState;

    /** The detail tells apart the points at one position. */
    Point(FindingKind kind, Position position, String detail, Probe probe, Function<Wording, String> message) {
        this.kind = kind;
        this.key = key(position, detail);
        this.position = position;
        this.probe = probe;
        this.message = message;
    }

    static String key(Position position, String detail) {
        return position.module() + ":" + position.line() + ":" + position.column() + "-" + position.endLine() + ":" + position.endColumn()
                + " " + detail;
    }

    /** Returns whether the point has no witness, though all around it have one. */
    boolean isOutermostGap() {
        return !probe.witnessed && withEnclosing().skip(1).allMatch(outer -> outer.probe.witnessed);
    }

    /** Returns this point and those around it, innermost first. */
    Stream<Point> withEnclosing() {
        List<Point> all = new ArrayList<>();
        for (Point outer = this; outer != null; outer = outer.enclosing) {
            all.add(outer);
        }
        return all.stream();
    }

    boolean isPending() {
        return !probe.witnessed && !probe.obstacle().refuted;
    }
}
