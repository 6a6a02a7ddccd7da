package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.check.WorkFiles;
import dev.synod.spec.cache.ProofResults;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** A student edits a proof while {@code synod prove --watch} runs. */
class ProofWatchTest {
    private static final String PROOF = """
            ---- MODULE Sum_proof ----
            EXTENDS Naturals
            Least == 1
            THEOREM Sum == ASSUME NEW n \\in Nat PROVE n + 1 > 0
            <1>1. n >= Least BY DEF Least
            <1> QED OBVIOUS
            ====
            """;

    private final StringWriter out = new StringWriter();

    @TempDir
    private Path folder;

    @Tag("sweep")
    @Test
    @Timeout(600)
    void checksWhatEachSaveChanges() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("pom.xml"), "<project/>");
        Path specs = Files.createDirectory(folder.resolve("specs"));
        Path module = Files.writeString(specs.resolve("Sum_proof.tla"), PROOF);
        Thread watch = new Thread(() -> CommandRun.of(out, out, List.of("prove", "--watch", "--specs", specs)));
        watch.start();
        try {
            assertThat(next(watch)).contains("Sum is not proved", "n = 0").doesNotContain("not tried again");
            JsonNode theorem = new ProofResults(WorkFiles.defaultFolder(specs)).outline(module).orElseThrow().get(0);
            assertThat(theorem.findValuesAsString("status")).containsExactly("WRONG", "WRONG", "PROVED");
            assertThat(theorem.findValuesAsString("text")).containsExactlyElementsOf(PROOF.lines().skip(3).limit(3).toList());
            assertThat(theorem.at("/steps/0/details").toString()).contains("counterexample", "n = 0");
            assertThat(theorem.at("/steps/1/details").toString()).contains("to show", "n + 1 > 0");

            save(module, PROOF.replace("THEOREM", "\nTHEOREM"));
            assertThat(next(watch)).contains("Sum is not proved", "Sum_proof:6:", "not tried again: 1").doesNotContain("Sum_proof:5:");
            save(module, PROOF.replace("<1> QED OBVIOUS", ""));
            assertThat(next(watch)).contains("does not parse");
            save(module, PROOF.replace("== 1", "== 0"));
            assertThat(next(watch)).contains("Sum is proved");
            save(module, PROOF.replace("== 1", "== 2"));
            assertThat(next(watch)).contains("Sum is not proved").doesNotContain("not tried again");
        } finally {
            watch.interrupt();
            watch.join();
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLinkedProofDependsOnTheModulesBesideTheLink() throws IOException {
        Path link = Files.createSymbolicLink(Files.createDirectory(folder.resolve("own")).resolve("Sum_proof.tla"),
                Files.writeString(folder.resolve("Sum_proof.tla"), PROOF));
        ProofResults results = new ProofResults(folder.resolve("work"));
        results.begin(link, List.of()).record(ProofResults.Result.PROVED);
        assertThat(results.of(link)).isEqualTo(ProofResults.Result.PROVED);
        Files.writeString(link.resolveSibling("Sum.tla"), "---- MODULE Sum ----\n====\n");
        assertThat(results.of(link)).isEqualTo(ProofResults.Result.STALE);
    }

    private void save(Path module, String text) throws IOException {
        out.getBuffer().setLength(0);
        Files.move(Files.writeString(folder.resolve("draft"), text), module, StandardCopyOption.ATOMIC_MOVE);
    }

    private String next(Thread watch) throws InterruptedException {
        while (watch.isAlive() && !out.toString().contains("Waiting for changes")) {
            Thread.sleep(20);
        }
        return out.toString();
    }
}
