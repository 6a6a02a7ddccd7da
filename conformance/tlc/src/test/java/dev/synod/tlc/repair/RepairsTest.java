package dev.synod.tlc.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run of TLC is a run of repaired classes where TLC errs, and of TLC's own where it does not. */
class RepairsTest {
    /** The third of four zeros is made a seven; the slice that starts there begins with it. */
    private static final String MODULE = """
            ---- MODULE Cut ----
            EXTENDS Naturals, Sequences
            VARIABLE x
            Init == x = 9
            Next == x' = SubSeq([[k \\in 1..4 |-> 0] EXCEPT ![3] = 7], 3, 4)[1]
            Seven == x \\in {9, 7}
            ====
            """;
    private static final String CONFIG = "INIT Init\nNEXT Next\nINVARIANT Seven\nCHECK_DEADLOCK FALSE\n";

    @TempDir
    private Path folder;

    @AfterEach
    void repairAgain() {
        System.clearProperty("synod.tlc");
    }

    private CheckResult check() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("Cut.tla"), MODULE);
        Files.writeString(folder.resolve("Cut.cfg"), CONFIG);
        return new Tlc(TlaTools.bundled()).run(
                ModelRun.of(folder.resolve("Cut.tla"), folder.resolve("Cut.cfg")).brief(true).build(),
                folder.resolve("log"), ProgressListener.NONE);
    }

    @Tag("sweep")
    @Test
    void aModelIsCheckedWithTheRepairs() throws IOException, InterruptedException {
        assertThat(check()).isInstanceOf(CheckResult.Success.class);
    }

    @Tag("sweep")
    @Test
    void onRequestTheStockReleaseRuns() throws IOException, InterruptedException {
        System.setProperty("synod.tlc", "stock");
        assertThat(check()).isInstanceOf(CheckResult.SafetyViolation.class);
    }

    /** Tools that have the repairs already need none, whatever they call themselves. */
    @Test
    void toolsAreAskedForTheirFaults() throws IOException {
        Repairs needed = Repairs.of(TlaTools.bundled().classPath());
        assertThat(needed.faults()).isNotEmpty();
        Path mended = folder.resolve("mended.jar");
        try (JarFile jar = new JarFile(TlaTools.bundled().classPath().toFile());
                OutputStream file = Files.newOutputStream(mended);
                JarOutputStream out = new JarOutputStream(file)) {
            for (var entry : jar.stream().filter(e -> e.getName().endsWith(".class")).toList()) {
                String type = entry.getName().substring(0, entry.getName().length() - ".class".length());
                out.putNextEntry(new ZipEntry(entry.getName()));
                out.write(needed.repaired(type).orElse(jar.getInputStream(entry).readAllBytes()));
                out.closeEntry();
            }
        }
        assertThat(Repairs.of(mended).faults()).isEmpty();
        assertThat(Repairs.of(mended).jar()).isEmpty();
        assertThat(TlaTools.of(mended).repairedClassPath()).containsExactly(mended);
    }

    @Test
    void theJarOfRepairsIsTheSameEachTime() throws IOException {
        Repairs repairs = Repairs.of(TlaTools.bundled().classPath());
        // Not the one that other processes have on their class path.
        Path jar = repairs.jar(folder).orElseThrow();
        var made = Files.getLastModifiedTime(jar);
        Files.writeString(jar, "spoilt");
        assertThat(repairs.jar(folder)).contains(jar);
        assertThat(Files.getLastModifiedTime(jar)).isEqualTo(made);
        assertThat(TlaTools.bundled().repairedClassPath()).containsExactly(repairs.jar().orElseThrow(), TlaTools.bundled().classPath());
    }
}
