package dev.synod.studies.sofajraft;

import dev.synod.junit.simulation.SimulationTest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Makes random runs until one fails. Its result depends on the timing of threads, so it is no test of the build. */
@NullMarked
public final class Campaign {
    private Campaign() {
    }

    /** Takes the first seed, the number of runs, and any names of {@link Variant}s. */
    public static void main(String[] arguments) {
        long seed;
        int runs;
        Set<Variant> variants;
        try {
            seed = Long.parseLong(arguments[0]);
            runs = Integer.parseInt(arguments[1]);
            variants = Arrays.stream(arguments).skip(2).map(Variant::valueOf).collect(Collectors.toSet());
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            System.err.println("Usage: Campaign SEED RUNS [OWN_VOTE_AT_LEAD] [LOCAL_READS]");
            System.exit(2);
            return;
        }
        try (SimulationTest<?> test = new Cluster(variants).test()) {
            test.typicalFaults().progress().duration(Duration.ofSeconds(2)).requestsEvery(Duration.ofMillis(20))
                    .check(seed, runs);
        } catch (AssertionError failure) {
            System.out.println(failure.getMessage());
            if (failure.getCause() != null) {
                failure.getCause().printStackTrace();
            }
            System.exit(1);
        }
    }
}
