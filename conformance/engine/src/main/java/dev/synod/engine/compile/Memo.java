package dev.synod.engine.compile;

import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LargeSet;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Value;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A term that remembers its values by its {@link Inputs}, for as long as timed samples show that this is faster than evaluating it. The
 * samples decide the speed only, never a value. Threads share the table without a lock: entries are immutable, and counts may be lost.
 */
@NullMarked
final class Memo implements Term {
    private static final int SAMPLES = 16;
    private static final long LONGEST_SAMPLE_NANOS = 100_000;
    private static final long CHEAPEST_NANOS = 400;
    private static final long STORE_NANOS = 150;
    private static final int SMALLEST = 1 << 9;
    private static final int LARGEST = 1 << 15;

    private static final class Entry {
        final long hash;
        final Value[] key;
        final Value value;

        Entry(long hash, Value[] key, Value value) {
            this.hash = hash;
            this.key = key;
            this.value = value;
        }
    }

    private static final class Table {
        final Inputs inputs;
        final @Nullable Entry[] entries;

        Table(Inputs inputs, int size) {
            this.inputs = inputs;
            this.entries = new Entry[size];
        }
    }

    private final Term term;
    private final Supplier<@Nullable Inputs> analysis;
    private final Globals globals;
    private @Nullable Table table;
    /** The mean time of an evaluation from which a table is tried. It rises after each table that did not pay. */
    private long threshold = CHEAPEST_NANOS;
    private int evaluations;
    private long evaluationNanos;
    private int lookups;
    private long lookupNanos;
    /** The mean time of an evaluation when the table was last judged. */
    private long meanNanos;

    /** The analysis runs only once the term has proved costly. */
    Memo(Term term, Supplier<@Nullable Inputs> analysis, Globals globals) {
        this.term = term;
        this.analysis = analysis;
        this.globals = globals;
    }

    @Override
    public boolean test(Frame f) {
        return BoolValue.truth(eval(f));
    }

    @Override
    public Value eval(Frame f) {
        Table known = table;
        boolean sampled = f.watch.isSampled();
        if (known == null && !sampled || !f.watch.mayRemember()) {
            return term.eval(f);
        }
        return known == null ? observed(f) : lookUp(known, f, sampled);
    }

    private Value observed(Frame f) {
        Value value = timed(f);
        if (f.watch.alwaysRemembers() || evaluations >= SAMPLES) {
            if (f.watch.alwaysRemembers() || evaluationNanos / SAMPLES > threshold) {
                meanNanos = evaluationNanos / SAMPLES;
                Inputs inputs = analysis.get();
                threshold = inputs == null ? Long.MAX_VALUE : threshold;
                resize(null, inputs, SMALLEST);
            }
            forgetSamples();
        }
        return value;
    }

    private Value timed(Frame f) {
        long start = System.nanoTime();
        Value value = term.eval(f);
        evaluationNanos += Math.min(System.nanoTime() - start, LONGEST_SAMPLE_NANOS);
        evaluations++;
        return value;
    }

    private Value lookUp(Table known, Frame f, boolean sampled) {
        long start = sampled ? System.nanoTime() : 0;
        Value[] key;
        long hash = 0;
        Entry found = null;
        try {
            key = known.inputs.read(f);
            if (key != null) {
                for (Value input : key) {
                    hash = Value.mix(hash + (input == null ? 1 : input.hash()));
                }
                Entry entry = known.entries[(int) hash & known.entries.length - 1];
                found = entry != null && entry.hash == hash && same(entry.key, key) ? entry : null;
            }
        } catch (EvalException | LimitException e) {
            // An input has a part that is unknown or too large to hash, which the term may not need. A limit will be met again.
            key = null;
        }
        if (sampled) {
            lookupNanos += Math.min(System.nanoTime() - start, LONGEST_SAMPLE_NANOS);
            lookups++;
        }
        if (found != null) {
            if (sampled && lookups % SMALLEST == 0 && lookupNanos / SMALLEST >= meanNanos * (lookups / SMALLEST)
                    && !f.watch.alwaysRemembers()) {
                drop(known);
            }
            return found.value;
        }
        Value value = sampled ? timed(f) : term.eval(f);
        if (key != null && !Inputs.isLazy(value)) {
            known.entries[(int) hash & known.entries.length - 1] = new Entry(hash, key, value);
        }
        if (sampled && evaluations >= Math.max(SAMPLES, 2 * known.entries.length / Watch.SAMPLE_EVERY) && !f.watch.alwaysRemembers()) {
            review(known);
        }
        return value;
    }

    /** Large sets that were built apart cost more to compare than most evaluations, so they count as different. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean same(Value[] left, Value[] right) {
        for (int i = 0; i < left.length; i++) {
            if (left[i] != right[i] && (left[i] == null || left[i] instanceof LargeSet || !left[i].equals(right[i]))) {
                return false;
            }
        }
        return true;
    }

    private void drop(Table known) {
        threshold = 2 * Math.max(threshold, meanNanos);
        resize(known, null, 0);
        forgetSamples();
    }

    /** Enlarges a table that has filled up and saves time, and drops one that does not. */
    private void review(Table known) {
        int misses = Math.max(1, evaluations);
        meanNanos = evaluationNanos / misses;
        if ((lookups - misses) * meanNanos <= lookupNanos + misses * STORE_NANOS) {
            drop(known);
        } else if (known.entries.length < LARGEST) {
            resize(known, known.inputs, 4 * known.entries.length);
        }
        forgetSamples();
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized void resize(@Nullable Table from, @Nullable Inputs inputs, int size) {
        if (table == from && globals.reserveEntries((inputs == null ? 0 : size) - (from == null ? 0 : from.entries.length))) {
            table = inputs == null ? null : new Table(inputs, size);
        }
    }

    private void forgetSamples() {
        evaluations = 0;
        evaluationNanos = 0;
        lookups = 0;
        lookupNanos = 0;
    }
}
