package dev.synod.spec.finding;

import java.util.AbstractList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An immutable list of lines that keeps the findings among them. The released results have their warnings and notes as
 * {@code List<String>}, and this list takes findings through them. Copy and join with its methods; any other copy has only the text.
 */
@NullMarked
public final class Remarks extends AbstractList<String> {
    /** The empty list. */
    public static final Remarks NONE = new Remarks(List.of());

    private record Line(String text, Optional<Finding> finding) {
    }

    private final List<Line> lines;

    private Remarks(List<Line> lines) {
        this.lines = lines;
    }

    /** Returns the texts of some findings. */
    public static Remarks of(Collection<Finding> findings) {
        return new Remarks(findings.stream().map(finding -> new Line(finding.toString(), Optional.of(finding))).toList());
    }

    /** Returns an immutable copy, with the findings if the list has any. */
    public static Remarks copyOf(List<String> texts) {
        return texts instanceof Remarks remarks ? remarks
                : new Remarks(List.copyOf(texts).stream().map(text -> new Line(text, Optional.empty())).toList());
    }

    /** Returns these lines and then others. */
    public Remarks plus(List<String> more) {
        return new Remarks(Stream.concat(lines.stream(), copyOf(more).lines.stream()).toList());
    }

    /** Returns these lines and then a finding. */
    public Remarks plus(Finding finding) {
        return plus(of(List.of(finding)));
    }

    /** Returns the findings, in order. */
    public List<Finding> findings() {
        return lines.stream().flatMap(line -> line.finding().stream()).toList();
    }

    /** Returns a finding for every line, taking those that are only text to be of some kind. */
    public List<Finding> findings(FindingKind otherwise) {
        return lines.stream().map(line -> line.finding().orElseGet(() -> Finding.of(otherwise, line.text()))).toList();
    }

    /** Returns the first finding of a kind. */
    public Optional<Finding> first(FindingKind kind) {
        return findings().stream().filter(finding -> finding.kind() == kind).findFirst();
    }

    @Override
    public String get(int index) {
        return lines.get(index).text();
    }

    @Override
    public int size() {
        return lines.size();
    }

    /** Returns each line with its finding, as a list of its own. */
    public Stream<Remarks> each() {
        return lines.stream().map(line -> new Remarks(List.of(line)));
    }
}
