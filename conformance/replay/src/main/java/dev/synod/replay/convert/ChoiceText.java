package dev.synod.replay.convert;

import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Writes an expression again, each token in the column in which it stands, and puts the sets that some of its
 * quantifiers range over behind an operator. What is put in stands on lines of its own, as far right as what it is put around:
 * so no token crosses the column of a conjunction or disjunction that it belongs to.
 */
final class ChoiceText {
    private static final int TAB = 8;

    private final List<String> lines;
    private final StringBuilder text = new StringBuilder();

    /** Something to write before a place of the text. */
    private record Insertion(int line, int column, Runnable writer) {}

    private ChoiceText(List<String> lines) {
        this.lines = lines;
    }

    /**
     * Returns the text.
     *
     * @param operators the operator to put in front of the set of each range
     */
    static String of(ResolvedSpec spec, Expr expression, Map<Expr.Range, String> operators) {
        ChoiceText choice = new ChoiceText(spec.sources().get(expression.position().module()));
        List<Insertion> insertions = new ArrayList<>();
        choice.collect(expression, expression.position(), operators, insertions);
        insertions.sort(Comparator.comparingInt(Insertion::line).thenComparingInt(Insertion::column));
        int line = expression.position().line();
        int column = expression.position().column();
        for (Insertion insertion : insertions) {
            choice.copy(line, column, insertion.line(), insertion.column());
            insertion.writer().run();
            line = insertion.line();
            column = insertion.column();
        }
        choice.copy(line, column, expression.position().endLine(), expression.position().endColumn() + 1);
        return choice.text.toString();
    }

    private void collect(Expr expression, Position whole, Map<Expr.Range, String> operators, List<Insertion> insertions) {
        List<Expr.Range> ranges = expression instanceof Expr.Bind bind && whole.contains(bind.position()) ? bind.ranges() : List.of();
        for (int i = 0; i < ranges.size(); i++) {
            Expr.Range range = ranges.get(i);
            if (range.set() == null) {
                continue;
            }
            Position set = range.set().position();
            Position name = range.symbols().get(0).position();
            int left = Math.min(name.column(), set.column());
            boolean shared = ranges.stream().anyMatch(other -> other.set() == range.set() && operators.containsKey(other));
            String open = operators.getOrDefault(range, "") + "(";
            if (shared && i + 1 < ranges.size() && ranges.get(i + 1).set() == range.set()) {
                // In x, y \in S each identifier gets a copy of the set.
                insertions.add(new Insertion(name.line(), name.endColumn() + 1, () -> {
                    write(left, "\\in " + open);
                    copy(set.line(), set.column(), set.endLine(), set.endColumn() + 1);
                    write(left, ")");
                }));
            } else if (operators.containsKey(range)) {
                insertions.add(new Insertion(set.line(), set.column(), () -> write(left, open)));
                insertions.add(new Insertion(set.endLine(), set.endColumn() + 1, () -> write(left, ")")));
            }
        }
        expression.parts().forEach(part -> collect(part, whole, operators, insertions));
    }

    /** Copies the text up to a place, which is not included. */
    private void copy(int line, int column, int endLine, int endColumn) {
        for (int number = line; number <= endLine; number++) {
            String whole = withoutTabs(lines.get(number - 1));
            int from = number == line ? Math.min(column - 1, whole.length()) : 0;
            write(from + 1, whole.substring(from, number == endLine ? Math.min(endColumn - 1, whole.length()) : whole.length()));
        }
    }

    private void write(int column, String piece) {
        if (!piece.isBlank()) {
            text.append('\n').append(" ".repeat(column - 1)).append(piece.stripTrailing());
        }
    }

    private static String withoutTabs(String line) {
        StringBuilder wide = new StringBuilder();
        line.chars().forEach(c -> wide.append(c == '\t' ? " ".repeat(TAB - wide.length() % TAB) : Character.toString(c)));
        return wide.toString();
    }
}
