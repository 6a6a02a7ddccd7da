package dev.synod.cli.lsp;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the time from an edit to its message, and the memory after many edits. It waits for the right messages, and asserts no time. */
@Tag("deep")
class EditingBenchmarkTest {
    private static final int WARM_UP = 20;
    private static final int ROUNDS = 11;

    @TempDir
    private Path folder;
    private TestEditor editor;

    private interface Edit {
        void run(int round) throws Exception;
    }

    @BeforeEach
    void start() throws Exception {
        Files.writeString(folder.resolve("Cube.cfg"), "INIT Init NEXT Next INVARIANT Low");
        editor = new TestEditor(Duration.ofSeconds(30));
    }

    @AfterEach
    void stop() throws IOException {
        editor.close();
    }

    private static void measure(String what, Edit edit) throws Exception {
        long[] millis = new long[WARM_UP + ROUNDS];
        for (int round = 0; round < millis.length; round++) {
            long start = System.nanoTime();
            edit.run(round);
            millis[round] = Duration.ofNanos(System.nanoTime() - start).toMillis();
        }
        Arrays.sort(millis, WARM_UP, millis.length);
        System.out.printf("%s: median %d ms, slowest %d ms%n", what, millis[WARM_UP + ROUNDS / 2], millis[millis.length - 1]);
    }

    @Test
    void anErrorInPaxos() throws Exception {
        Path paxos = Path.of("../../specs/paxos/paxos/Paxos.tla").toRealPath();
        String text = Files.readString(paxos);
        measure("an error in Paxos.tla", round -> {
            editor.type(paxos, text.replaceFirst("(?m)^====", "Edited == unknown" + round + "\n===="));
            editor.diagnostics(paxos, "unknown" + round);
        });
    }

    /** Only the last of the 1,000 states violates the invariant. */
    private void editModel(int round, String mistake, String expected) throws Exception {
        editor.type(folder.resolve("Cube.tla"), """
                ---- MODULE Cube ----
                EXTENDS Naturals
                VARIABLE x
                Init == x = [i \\in 1..3 |-> 0]
                Next == \\E i \\in 1..3 : x[i] < 9 /\\ x' = [x EXCEPT ![i] = @ + 1]
                Low == x[1] + x[2] + x[3] + %d < %d %s
                ====
                """.formatted(round, round + 27, mistake));
        editor.diagnostics(folder.resolve("Cube.tla"), expected);
    }

    @Test
    void aViolation() throws Exception {
        measure("a violation in 1,000 states", round -> editModel(round, "", "Low is false"));
    }

    /** Edits the last step before QED. Its claim is new in each round, so that no cache has it. */
    private void editProof(int leaves, int round, boolean right) throws Exception {
        Path file = folder.resolve("Sets.tla");
        IntFunction<String> claim = n -> "\\A S \\in SUBSET Nat : \\A y \\in Shift(S, " + n + ") : y >= " + n;
        editor.type(file, "---- MODULE Sets ----\nEXTENDS Naturals\nShift(S, n) == {x + n : x \\in S}\nTHEOREM " + claim.apply(1) + "\n"
                + IntStream.range(1, leaves - 1).mapToObj(n -> "<1>" + n + ". " + claim.apply(n) + " BY DEF Shift\n")
                        .collect(Collectors.joining())
                + "<1>e. " + claim.apply(leaves + round) + (right ? " BY DEF Shift" : " OBVIOUS") + "\n<1> QED BY <1>1\n====\n");
        editor.diagnostics(file, right ? "" : "add: DEF Shift");
        editor.proofs("proofStepMarkers", all -> all.get(1).path(leaves - 1).path("status").asString().equals(right ? "proved" : "failed"));
    }

    @Test
    void aStepOfAProof() throws Exception {
        editProof(100, -1, true);
        editor.diagnostics(folder.resolve("Sets.tla"), "is proved");
        measure("a right step among 100 leaves", round -> editProof(100, round, true));
        measure("a forgotten DEF among 100 leaves", round -> editProof(100, 100 + round, false));
    }

    @Test
    void memory() throws Exception {
        for (int round = 1; round <= 1200; round++) {
            if (round % 20 == 10) {
                editProof(3, round, round % 40 == 10);
            } else if (round % 4 == 0) {
                editModel(round, "", "Low is false");
            } else {
                editModel(round, round % 2 == 0 ? "+ (" : "+ typo", "-error");
            }
            if (round % 200 == 0) {
                ManagementFactory.getMemoryMXBean().gc();
                System.out.printf("after %d edits: %.1f MB of heap, %d threads%n", round,
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6, Thread.activeCount());
            }
        }
    }
}
