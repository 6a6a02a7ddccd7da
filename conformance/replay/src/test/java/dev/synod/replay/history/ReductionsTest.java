package dev.synod.replay.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.history.Access.Change;
import dev.synod.replay.history.Access.Effect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares each search, on many small histories with pending calls, with the definition of linearizability. */
@Tag("sweep")
class ReductionsTest {
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final int ROUNDS = Integer.getInteger("synod.rounds", 3_000);

    private record Call(Access access, History.Interval time) {}

    private static @Nullable Object apply(Access access, Object value) {
        return value.equals(access.pivot()) ? access.atPivot() : access.effect().on(value);
    }

    private static boolean bruteForce(List<Call> left, Object value, Set<Object> tried) {
        long deadline = left.stream().mapToLong(call -> call.time().end()).min().orElse(History.PENDING);
        return deadline == History.PENDING || tried.add(List.of(left, value)) && left.stream().anyMatch(call -> {
            Object after = call.time().start() <= deadline ? apply(call.access(), value) : null;
            return after != null && bruteForce(left.stream().filter(other -> !other.equals(call)).toList(), after, tried);
        });
    }

    /** Families: a register, one with conditional calls, a counter that grows, one that also shrinks, one with resets, and a string. */
    private static Access update(int family, Object now, Random random) {
        long value = random.nextInt(4);
        long other = random.nextInt(4);
        Access write = Access.always(Change.SET, value);
        Access add = Access.always(Change.ADD, 1 + value % 3);
        List<Access> choices = switch (family) {
            case 0 -> List.of(write, write, Access.only(now, value), Access.only(other, value));
            case 1 -> List.of(write, Access.only(now, value), new Access(other, null, Effect.KEEP), new Access(other, value, Effect.KEEP));
            case 2 -> List.of(add, add, add, Access.only(now, (Long) now + 1));
            case 3 -> List.of(add, Access.always(Change.ADD, -1 - other));
            case 4 -> List.of(add, add, write, Access.only(now, (Long) now + 1));
            default -> List.of(Access.always(other == 0 ? Change.SET : Change.APPEND, value < 2 ? "a" : "b"));
        };
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<Call> generate(int family, Object initial, Random random) {
        List<Call> calls = new ArrayList<>();
        List<Object> values = new ArrayList<>(List.of(initial));
        int spread = 5 + random.nextInt(40);
        int lost = 1 + random.nextInt(7);
        for (int i = 0; i < 10; i++) {
            Object now = values.get(values.size() - 1);
            Object seen = random.nextInt(3) == 0 ? values.get(random.nextInt(values.size())) : now;
            boolean reads = random.nextInt(5) < 2;
            Access access = reads ? Access.only(seen, seen) : update(family, now, random);
            boolean pending = random.nextInt(reads ? 50 : 10) < lost;
            if (!pending || random.nextInt(4) > 0) {
                values.add(Objects.requireNonNullElse(apply(access, now), now));
            }
            calls.add(new Call(access, new History.Interval(i, 100L + 10 * i - random.nextInt(spread),
                    pending ? History.PENDING : 101L + 10 * i + random.nextInt(spread))));
        }
        return calls;
    }

    /** The same calls, of which the search knows only which are equal. */
    private record Opaque(List<Object> initial, List<Access> calls) implements Sequential<Object> {
        @Override
        public List<Object> after(Object state, int call) {
            return Stream.ofNullable(apply(calls.get(call), state)).toList();
        }

        @Override
        public Object kind(int call) {
            return calls.get(call);
        }
    }

    @Test
    void noReductionChangesAVerdict() {
        int good = 0;
        for (long seed = SEED; seed < SEED + ROUNDS; seed++) {
            int family = Math.floorMod(seed, 6);
            Object initial = family == 5 ? "" : (Object) 0L;
            List<Call> calls = generate(family, initial, new Random(new SplittableRandom(seed).nextLong()));
            boolean right = bruteForce(calls, initial, new HashSet<>());
            good += right ? 1 : 0;
            History history = History.of(calls.stream().map(Call::time).toList(), 0);
            Opaque opaque = new Opaque(List.of(initial), calls.stream().map(Call::access).toList());
            for (Sequential<Object> object : List.of(opaque, Cell.of(initial, opaque.calls()).orElseThrow())) {
                Class<?> expected = right ? Linearizability.Yes.class : Linearizability.No.class;
                assertThat(new Linearizer<>(history, object, 10_000).decide().on(opaque)).as("seed %d", seed).isInstanceOf(expected);
                assertThat(new Linearizer<>(history, object, 4).decide()).as("seed %d, guessed", seed)
                        .isInstanceOfAny(expected, Linearizability.Unknown.class);
                if (right) {
                    assertThat(new FrontierSearch<>(history, object, new Effort(1_000, 2_000, Effort.MERGED)).run())
                            .as("seed %d, merged", seed).isInstanceOf(Linearizability.Unknown.class);
                }
            }
        }
        assertThat(good).isBetween(ROUNDS / 5, ROUNDS * 4 / 5);
    }
}
