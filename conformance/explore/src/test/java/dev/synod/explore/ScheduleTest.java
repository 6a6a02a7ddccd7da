package dev.synod.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.mutex.ricartagrawala.BoxedNumbers;
import dev.synod.explore.explorer.Tally;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which schedules an algorithm is run through: many that differ, and not a few again and again. */
class ScheduleTest {
    private static final SpecFolders SPECS = SpecFolders.near(Path.of(""));
    /** As many, and as long, as the first command of the README runs. */
    private static final int SCHEDULES = 200;
    private static final int STEPS = 500;

    @Test
    void ofFewSchedulesHalfAreOfAnotherSize() {
        List<Schedule> few = Schedule.sweep(new Tally.Provider(), 8, 1, 10);

        assertThat(few).extracting(Schedule::nodes).containsExactly(3, 3, 3, 3, 5, 5, 5, 5);
        assertThat(few).extracting(Schedule::seed).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
        assertThat(few).extracting(Schedule::steps).containsExactly(10L, 2L, 10L, 2L, 10L, 10L, 2L, 10L);
    }

    /** A thousand schedules of something that does always the same are one run. */
    @Test
    void schedulesThatComeToTheSameCountAsOne(@TempDir Path folder) throws IOException {
        Path specs = Tally.specs(folder, "\\E p \\in Node : Step(p) \\/ Reset(p)");
        List<Schedule> alike = IntStream.range(0, 50)
                .mapToObj(seed -> new Schedule(1, FaultPlan.NONE, "counts", seed, 50)).toList();
        List<Schedule> two = Stream.concat(alike.stream(), Stream.of(new Schedule(2, FaultPlan.NONE, "counts", 1, 50))).toList();

        assertThat(conformance(specs, alike).different()).isEqualTo(1);
        assertThat(conformance(specs, two).different()).isEqualTo(2);
    }

    private static Conformance.Report conformance(Path specs, List<Schedule> schedules) {
        return new Conformance(new Tally.Provider(), new SpecFolders(List.of(specs))).check(schedules, done -> {});
    }

    /** Numbers that are compared as objects are equal up to 127, which a short run does not leave. */
    @Test
    @Tag("sweep")
    void equalNumbersThatAreNotTheSameObjectAreFoundByTheSchedulesOfEveryBuild() {
        AlgorithmProvider<?, ?> boxed = BoxedNumbers.provider();
        List<Conformance.Failure> failures = new Conformance(boxed, SPECS)
                .check(Schedule.sweep(boxed, SCHEDULES, 1, STEPS), done -> {}).failures();

        assertThat(failures).isNotEmpty().allMatch(f -> f.result().verdict() instanceof Verdict.Diverged);
        assertThat(failures.stream().map(f -> f.schedule().steps()).collect(Collectors.toSet())).containsExactly(5_000L);
    }
}
