package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither another model nor an old acceptance hides that a property never saw a crash. */
@Tag("sweep")
class VacuitySuiteTest {
    private static final String DURABLE = "acked => saved";
    private static final String CRASH = "Crash == crashes < Max /\\ Lose\nFault == Crash";
    private static final String HASTY = "Hasty == Bug /\\ acked' = TRUE /\\ UNCHANGED <<saved, crashes>>\n";

    @TempDir
    Path folder;
    private final List<String> models = new ArrayList<>();

    private void module(String fault, String durable) throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "");
        Files.writeString(folder.resolve("Store.tla"), """
                ---- MODULE Store ----
                EXTENDS Naturals
                CONSTANTS Max, Bug
                VARIABLES saved, acked, crashes
                Init == saved = FALSE /\\ acked = FALSE /\\ crashes = 0
                %s
                Next == Fault \\/ (saved' = TRUE /\\ acked' = saved /\\ UNCHANGED crashes)
                Durable == %s
                TypeOK == crashes \\in 0..1
                Calm == crashes = 0
                ====
                """.formatted(fault.replace("Lose", "saved' = FALSE /\\ crashes' = 1 /\\ UNCHANGED acked"), durable));
        if (models.isEmpty()) {
            model("Max = 0 Bug = FALSE INVARIANT Durable", "success");
        }
    }

    private void model(String config, String result) throws IOException {
        String name = "m" + models.size() + ".cfg";
        Files.writeString(folder.resolve(name), "INIT Init NEXT Next CONSTANTS " + config + "\n");
        models.add("""
                {"path": "%s", "runtime": "00:00:01", "mode": "exhaustive search", "result": "%s"}""".formatted(name, result));
        Files.writeString(folder.resolve("manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [{"path": "Store.tla", "features": [], "models": %s}]}
                """.formatted(models));
    }

    private String check(int status) {
        return CommandRun.of(List.of("check", folder, "--engine", "synod", "--strict")).ending(status);
    }

    @Test
    void aModelThatOnlyShowsReachabilityDoesNotCount() throws IOException {
        module(CRASH, DURABLE);
        model("Max = 1 Bug = FALSE INVARIANT Calm", "safety failure");
        assertThat(check(1)).contains("Fault is never taken");
    }

    @Test
    void aFailingModelCountsOnlyForItsSeededBug() throws IOException {
        module(HASTY + CRASH + " \\/ Hasty", DURABLE);
        model("Max = 1 Bug = TRUE INVARIANT Durable", "safety failure");
        assertThat(check(1)).contains("Crash is never taken").doesNotContain("Hasty");
        model("Max = 1 Bug = FALSE INVARIANT TypeOK", "success");
        assertThat(check(1)).contains("Crash is never taken").doesNotContain("Hasty");
        model("Max = 1 Bug = FALSE INVARIANT Durable", "safety failure");
        check(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Max = 0 => (acked => saved)", "acked /\\ Max = 0 => saved", "IF Max > 0 THEN TRUE ELSE acked => saved"})
    void aPropertyThatTheConstantsTurnOffIsNotChecked(String durable) throws IOException {
        module(CRASH, durable);
        model("Max = 1 Bug = FALSE INVARIANT Durable", "success");
        assertThat(check(1)).contains("checks Durable [dead-action]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"IF Max > 0 THEN Lose ELSE saved' = TRUE /\\ UNCHANGED <<acked, crashes>>", "(Max > 0 /\\ Lose)"})
    void aBranchThatIsTurnedOffIsMissedOnceAPassingModelTakesIt(String branch) throws IOException {
        module("Fault == (saved' = TRUE /\\ UNCHANGED <<acked, crashes>>) \\/ " + branch, DURABLE);
        check(0);
        model("Max = 1 Bug = FALSE INVARIANT TypeOK", "success");
        assertThat(check(1)).contains("the constants turn it off by `Max > 0`", "checks Durable [dead-branch]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\E i \\in 1..Max : crashes = 7 /\\ Lose",
        "crashes + crashes + crashes + crashes + crashes + crashes + crashes + crashes < Max /\\ crashes = 7 /\\ Lose",
        "IF crashes < Max THEN crashes = 7 /\\ Lose ELSE saved' = TRUE /\\ UNCHANGED <<acked, crashes>>",
        "crashes + crashes + crashes + crashes + crashes + crashes + crashes + crashes > Max /\\ Lose"})
    void aPrintedAcceptanceEndsWithItsCause(String fault) throws IOException {
        module("Fault == " + fault, DURABLE);
        String report = check(1);
        String comment = report.substring(report.indexOf("\\* synod"), report.indexOf("REASON")) + "no crashes";
        Files.writeString(folder.resolve("m0.cfg"), comment, StandardOpenOption.APPEND);
        check(0);
        module("Fault == " + fault.replace("Max", "1"), DURABLE);
        assertThat(CommandRun.of(List.of("check", folder, "--engine", "synod", "--strict", "--json")).ending(1))
                .contains("obsolete-acceptance", "is never taken", "\"endColumn\" : " + comment.length());
    }
}
