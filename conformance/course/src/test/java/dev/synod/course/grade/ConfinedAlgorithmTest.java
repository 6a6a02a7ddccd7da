package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.course.lab.Lab;
import dev.synod.course.lab.Labs;
import dev.synod.files.Json;
import dev.synod.replay.source.SpecFolders;
import dev.synod.web.report.Browser;
import dev.synod.web.step.Session;
import dev.synod.web.step.StepServer;
import dev.synod.web.step.StepTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import synod.shaded.jackson.databind.JsonNode;

/** A student's code on the stepping page. */
class ConfinedAlgorithmTest {
    private static final Path ROOT = Path.of("..", "..");

    @TempDir
    private Path project;

    private static Session session(ConfinedAlgorithm code) {
        return new Session(StepTarget.of(code.algorithm(), new StepTarget.Options(null, null, null,
                new SpecFolders(List.of(ROOT.resolve("specs"))), List.of(), List.of(), null, Map.of(), null)));
    }

    private static JsonNode randomRun(ConfinedAlgorithm code) {
        return session(code).execute(Json.MAPPER.createObjectNode().put("command", "random").put("count", 20).put("seed", 1))
                .get("view");
    }

    private void handIn(Lab lab, UnaryOperator<String> edit) throws IOException {
        for (Map.Entry<String, String> file : lab.reference().entrySet()) {
            Files.createDirectories(project.resolve(file.getKey()).getParent());
            Files.writeString(project.resolve(file.getKey()),
                    file.getKey().endsWith(".java") ? edit.apply(file.getValue()) : file.getValue());
        }
    }

    @Test
    @Tag("sweep")
    void thePageMarksTheStepInWhichTheProjectLeavesTheSpecification(@TempDir Path downloads) throws IOException {
        try (Labs teachers = Labs.in(Path.of("labs")); Labs students = Labs.shipped(); Browser browser = Browser.start(downloads)) {
            handIn(teachers.named("paxos"), text -> text.replace("to(p.withNextBal(m.bal()))", "to(p.withNextBal(m.bal() + 1))"));
            try (ConfinedAlgorithm code = ConfinedAlgorithm.of(students, "paxos", project);
                    StepServer server = new StepServer(session(code), 0)) {
                browser.size(1500, 940);
                browser.open(server.address());
                take(browser, ".moves button", "TryNewBallot", 1);
                take(browser, ".moves button", "SendNextBallot", 2);
                assertThat(browser.all(".flying [name=deliver]")).hasSize(3);
                assertThat(browser.all(".current .line.false")).isEmpty();
                take(browser, ".flying [name=deliver]", "", 3);
                assertThat(browser.text(".current .line.false")).contains("nextBal");
                assertThat(browser.complaints()).isEmpty();
            }
        }
    }

    /** Presses the first button with a text, and waits for the step that it leads to. */
    private static void take(Browser browser, String buttons, String text, int step) {
        browser.until("it offers steps", page -> !page.all(buttons).isEmpty());
        browser.all(buttons).stream().filter(button -> button.getText().contains(text)).findFirst().orElseThrow().sendKeys(Keys.ENTER);
        browser.until("it shows step " + step, page -> !page.all("main[aria-busy=false][data-step='" + step + "']").isEmpty());
    }

    @Tag("sweep")
    @Test
    void theProjectsCodeTakesTheStepsUnlessTheGraderWouldRefuseIt() throws IOException {
        try (Labs teachers = Labs.in(Path.of("labs")); Labs students = Labs.shipped()) {
            handIn(teachers.named("paxos"), UnaryOperator.identity());
            try (ConfinedAlgorithm code = ConfinedAlgorithm.of(students, "paxos", project)) {
                JsonNode view = randomRun(code);
                assertThat(view.get("step").asInt()).isEqualTo(20);
                assertThat(view.findValuesAsString("forbidden")).doesNotContain("true");
                assertThat(view.get("actions").findValuesAsString("open")).noneMatch(reason -> reason.contains("Exception"));
            }
            handIn(teachers.named("paxos"),
                    text -> text.replaceFirst("}\\s*$", "boolean peek() { return new java.io.File(\"x\").exists(); } }"));
            assertThatThrownBy(() -> ConfinedAlgorithm.of(students, "paxos", project)).hasMessageContaining("refused");
        }
    }
}
