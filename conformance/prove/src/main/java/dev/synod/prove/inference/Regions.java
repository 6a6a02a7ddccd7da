package dev.synod.prove.inference;

import dev.synod.engine.value.ArraySet;
import dev.synod.prove.instance.Sample;
import dev.synod.prove.instance.Walks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Groups the values of a program counter: a region is the set of labels at which another condition always has the same value. */
@NullMarked
final class Regions {
    private static final int FEWEST_LABELS = 4;

    private Regions() {
    }

    /** Returns the conditions that a term with at most one variable is in a region. */
    static List<Condition> of(Term counter, List<Term> labels, Collection<Condition> conditions, List<Variable> variables,
            List<Sample> reached) {
        if (labels.size() < FEWEST_LABELS || Long.bitCount(counter.variables()) > 1) {
            return List.of();
        }
        List<Condition> local = new ArrayList<>(labels.stream().map(label -> Condition.equal(counter, label)).toList());
        conditions.stream().filter(each -> (each.term().variables() & ~counter.variables()) == 0)
                .filter(each -> !each.term().text().startsWith(counter.text() + " ")).forEach(local::add);
        TruthTable table = new TruthTable(local, variables, reached, 1, new Random(Walks.SEED));
        return IntStream.range(2 * labels.size(), 2 * local.size())
                .mapToObj(literal -> IntStream.range(0, labels.size()).filter(label -> table.row(2 * label, literal, literal) < 0)
                        .mapToObj(labels::get).toList())
                .filter(region -> region.size() > 1 && region.size() < labels.size() - 1).distinct()
                .map(region -> Condition.in(counter, Term.of("{" + Term.joined(region, ", ") + "}", 0, region, ArraySet::of))).toList();
    }
}
