package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.Library;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecSource;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several specifications in one process: none disturbs another. */
class EngineLifeTest {
    @TempDir
    Path folder;

    private Path module() throws Exception {
        return Files.writeString(folder.resolve("Life.tla"), """
                ---- MODULE Life ----
                EXTENDS Integers, TLC
                CONSTANT Start
                VARIABLE x
                Init == x = Start /\\ PrintT("loud")
                Inc == PrintT("loud") /\\ x' = x + 1
                Next == Inc
                ====
                """);
    }

    private static TraceHeader header(long start) {
        return TraceHeader.of("Life").withConstants(Map.of("Start", Value.of(start))).withShared(List.of("x"));
    }

    private static dev.synod.trace.TraceEvent event(long n, long x) {
        return new dev.synod.trace.TraceEvent(n, "a", null, "Inc", null, Map.of("x", Value.of(x)));
    }

    @Test
    void enginesDoNotDisturbEachOtherAndPrintNothing() throws Exception {
        PrintStream out = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        Path module = module();
        SpecEngine one = engine(module, header(10));
        SpecEngine other = engine(module, header(20));
        try {
            SpecSession ten = one.open("t", header(10));
            SpecSession twenty = other.open("t", header(20));
            assertThat(ten.accept(event(1, 11), 2)).isNull();
            assertThat(twenty.accept(event(1, 21), 2)).isNull();
            assertThat(ten.accept(event(2, 22), 3)).isInstanceOf(Verdict.Diverged.class);
            assertThat(twenty.accept(event(2, 22), 3)).isNull();
        } finally {
            System.setOut(out);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    /** A module is parsed once for all choices of constants, but not for another text: its own, or that of a module it extends. */
    @Test
    void aModuleThatHasChangedIsParsedAgain() throws Exception {
        Path base = Files.writeString(folder.resolve("Base.tla"), "---- MODULE Base ----\nCONSTANT Start\n====\n");
        Path module = Files.writeString(folder.resolve("Changing.tla"), """
                ---- MODULE Changing ----
                EXTENDS Integers, Base
                VARIABLE x
                Init == x = Start
                Next == x' = x + 1
                ====
                """);
        TraceHeader header = TraceHeader.of("Changing").withConstants(Map.of("Start", Value.of(1))).withShared(List.of("x"));
        SpecSource source = new SpecSource(module, new Library(module, List.of(), Set.of()), header);
        new SpecEngine(source, ReplayLimits.DEFAULT, PropertyChoice.NONE, false);
        Files.writeString(base, "---- MODULE Base ----\nCONSTANTS Start, Step\n====\n");
        assertThatThrownBy(() -> new SpecEngine(source, ReplayLimits.DEFAULT, PropertyChoice.NONE, false))
                .isInstanceOf(SpecException.class).hasMessageContaining("no value for the constant Step");
    }

    private static SpecEngine engine(Path module, TraceHeader header) {
        return new SpecEngine(new SpecSource(module, new Library(module, List.of(), Set.of()), header), ReplayLimits.DEFAULT, PropertyChoice.NONE,
                false);
    }
}
