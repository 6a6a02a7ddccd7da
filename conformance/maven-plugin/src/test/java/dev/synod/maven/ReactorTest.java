package dev.synod.maven;

import static dev.synod.maven.RealMaven.build;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The goals in a project with the modules orders, billing and web, under a real Maven. */
@Tag("sweep")
class ReactorTest {
    private static final String CHECK = "<executions><execution><goals><goal>check</goal></goals></execution></executions>";
    private static final String BAD_IS_EXPECTED = """
            <configuration>
              <models><model><module>specs/Bad.tla</module><result>safety failure</result></model></models>
              <excludes><exclude>**/Draft.cfg</exclude><exclude>specs/gone</exclude></excludes>
            </configuration>""";
    private static final String VIOLATION = "specs/Bad: expected success, found safety failure";

    @TempDir
    Path root;

    @BeforeEach
    void writeTheProject() throws IOException {
        parent(CHECK);
        for (String name : List.of("orders", "billing", "web")) {
            module(name, "");
        }
        model("orders/specs/Good", "");
        model("billing/specs/Bad", "INVARIANT Dark");
        write("web/static/manifest.json", "{\"name\": \"web\"}");
    }

    private void write(String file, String text) throws IOException {
        OutputFile.writeString(root.resolve(file), text);
    }

    private static String plugin(String body) {
        return "<build><plugins><plugin><groupId>dev.synod</groupId><artifactId>synod-maven-plugin</artifactId><version>"
                + RealMaven.VERSION + "</version>" + body + "</plugin></plugins></build>";
    }

    private static String coordinates(String name) {
        return "<groupId>dev.example</groupId><artifactId>" + name + "</artifactId><version>1</version>";
    }

    private void parent(String plugin) throws IOException {
        write("pom.xml", "<project><modelVersion>4.0.0</modelVersion>" + coordinates("root") + "<packaging>pom</packaging><modules>"
                + "<module>orders</module><module>billing</module><module>web</module></modules>"
                + "<properties><synod.engine>synod</synod.engine></properties>" + plugin(plugin) + "</project>");
    }

    private void module(String name, String body) throws IOException {
        write(name + "/pom.xml", "<project><modelVersion>4.0.0</modelVersion><parent>" + coordinates("root") + "</parent><artifactId>"
                + name + "</artifactId><packaging>pom</packaging>" + body + "</project>");
    }

    private void model(String path, String checks) throws IOException {
        write(path + ".tla", "---- MODULE " + Path.of(path).getFileName()
                + " ----\nVARIABLE on\nInit == on = FALSE\nToggle == on' = ~on\nNext == Toggle\nDark == ~on\n====\n");
        write(path + ".cfg", "INIT Init NEXT Next " + checks);
    }

    @Test
    void aDirectCallChecksEachSelectedModule() throws Exception {
        assertThat(build(root, "synod:check").failed()).contains("1 model: 1 ok", VIOLATION, "mvn synod:check -pl :billing");
        assertThat(build(root, "synod:check", "-pl", "billing").failed()).contains(VIOLATION).doesNotContain("Good");
        assertThat(build(root, "synod:check", "-pl", ".,web").passed()).contains("it has no model");
        module("billing", plugin(BAD_IS_EXPECTED));
        assertThat(build(root, "synod:check").passed()).contains("specs/Good", "specs/Bad").doesNotContain("SKIPPED");
    }

    @Test
    void eachModuleChecksItsOwnModelsOnceWithItsOwnConfiguration() throws Exception {
        module("billing", plugin(BAD_IS_EXPECTED));
        model("billing/specs/Forgotten", "");
        model("billing/specs/Draft", "");

        String output = build(root, "verify", "-T2").passed();

        assertThat(output.lines().filter(line -> line.matches(".* \\d+ models?: .*"))).hasSize(2)
                .allMatch(line -> line.contains("1 model: 1 ok"));
        assertThat(output).contains("Forgotten.cfg is not checked", "specs/gone</exclude> matches nothing")
                .doesNotContain("Draft.cfg is not");
    }

    @Test
    void aLaterModuleAddsToTheReportsThatItShares() throws Exception {
        model("orders/specs/Good", "INVARIANT Dark");
        model("billing/specs/Bad", "");
        Path sarif = root.resolve("target/all.sarif");
        Path junit = root.resolve("target/junit");

        build(root, "verify", "-fae", "-Dsynod.sarif=" + sarif, "-Dsynod.junit=" + junit).failed();

        assertThat(sarif).content().containsOnlyOnce("\"ruleId\" : \"safety-failure\"").contains("specs/Good");
        assertThat(junit.resolve("TEST-synod.specs.xml")).content()
                .contains("tests=\"2\"", "failures=\"1\"", "name=\"Good\"", "name=\"Bad\"");
    }

    @Test
    void aLaterBuildKeepsNoReportOfAnEarlierOne() throws Exception {
        Path billing = root.resolve("billing");
        Path suites = billing.resolve("target/surefire-reports");
        String sarif = "-Dsynod.sarif=" + billing.resolve("target/all.sarif");
        build(billing, "verify", sarif).failed();
        write("billing/target/surefire-reports/TEST-OtherTest.xml", "<testsuite/>");
        Files.move(billing.resolve("specs"), billing.resolve("models"));
        model("billing/models/Bad", "");

        build(billing, "verify", sarif).passed();
        assertThat(suites.toFile().list()).containsExactlyInAnyOrder("TEST-synod.models.xml", "TEST-OtherTest.xml");

        write("billing/models/manifest.json", "{");
        build(billing, "verify", sarif).failed();
        assertThat(suites.toFile().list()).containsExactly("TEST-OtherTest.xml");
        assertThat(billing.resolve("target/synod/report.json")).doesNotExist();
        assertThat(billing.resolve("target/all.sarif")).doesNotExist();
    }

    @Test
    void executionsOfADefaultGoalCountTogether() throws Exception {
        model("single/specs/Door", "");
        model("single/specs/Gate", "");
        String execution = "<execution><id>%1$s</id><phase>%2$s</phase><goals><goal>check</goal></goals><configuration>"
                + "<engine>synod</engine><models><model><module>specs/%1$s.tla</module></model></models></configuration></execution>";
        write("single/pom.xml", "<project><modelVersion>4.0.0</modelVersion>" + coordinates("single") + "<packaging>pom</packaging>"
                + plugin("<executions>" + execution.formatted("Door", "test") + execution.formatted("Gate", "verify") + "</executions>")
                        .replace("<build>", "<build><defaultGoal>verify</defaultGoal>") + "</project>");

        assertThat(build(root.resolve("single")).passed()).doesNotContain("is not checked", "no model uses");
        assertThat(root.resolve("single/target/synod/report.json")).content().contains("specs/Door", "specs/Gate");
        assertThat(root.resolve("single/target/surefire-reports/TEST-synod.specs.xml")).content().contains("tests=\"2\"");
    }

    @Test
    void theAdvisedCommandPinsWithTheClassPath() throws Exception {
        model("orders/src/main/resources/specs/Light", "");
        Files.delete(root.resolve("orders/src/main/resources/specs/Light.cfg"));
        write("orders/specs/Draft.tla", "---- MODULE Draft ----\nVARIABLE x\nNext == x' = x\n====\n");
        module("billing", "<dependencies><dependency>" + coordinates("orders") + "<type>pom</type></dependency></dependencies>");
        write("billing/specs/Bad.tla", "---- MODULE Bad ----\nEXTENDS Light\n====\n");
        write("billing/specs/Bad.cfg", "INIT Init NEXT Next");
        write("billing/specs/manifest.json", """
                {"sources": [], "authors": [], "tags": [], "modules": [{"path": "Bad.tla", "features": [], "models": [
                  {"path": "Bad.cfg", "runtime": "00:00:01", "mode": "exhaustive search", "result": "success", "distinctStates": 7}]}]}
                """);
        String advice = "update the counts with mvn ";

        String line = build(root, "verify").failed().lines().filter(each -> each.contains(advice)).findFirst().orElseThrow();
        String command = line.substring(line.indexOf(advice) + advice.length());

        assertThat(command).startsWith("synod:check -Dsynod.pin -pl :billing");
        assertThat(build(root, command.split(" ")).passed()).contains("distinctStates 2 instead of 7");
        assertThat(build(root, "verify").passed()).contains("Draft.tla: no model uses this specification").doesNotContain("Light.tla: no");
    }

    @Test
    void theGoalSimulateWritesBehaviours() throws Exception {
        build(root.resolve("orders"), "synod:simulate", "-Dsynod.behaviours=2", "-Dsynod.writeBehaviours=target/walks").passed();

        assertThat(root.resolve("orders/target/walks/specs-Good/behaviour-2.ndjson")).content().contains("\"action\":\"Toggle\"");
    }

    @Test
    void aPartOfTheReactorMayHaveNoModelButNotTheWhole() throws Exception {
        assertThat(build(root.resolve("web"), "verify").passed()).contains("it has no model");
        assertThat(build(root, "-N", "verify").passed()).contains("it has no model");
        assertThat(build(root, "verify", "-Dsynod.excludes=specs").failed()).contains("No module of the build has", "at least one model");
    }

    @Test
    void theParentChecksModulesThatDoNotRunTheGoal() throws Exception {
        parent("<inherited>false</inherited>" + CHECK);
        assertThat(build(root, "verify").failed()).contains(VIOLATION);
    }

    @Test
    void theParentsListIsCheckedOnceAndHidesNoModelOfASubmodule() throws Exception {
        parent(CHECK + "<configuration><models><model><module>specs/Top.tla</module></model></models></configuration>");
        model("specs/Top", "");
        assertThat(build(root, "verify").failed()).contains("1 input left to dev.example:root", VIOLATION);
    }

    @Test
    void whatIsNamedMustExistSomewhere() throws Exception {
        assertThat(build(root, "verify", "-Dsynod.model=Good,Bda").failed()).contains("1 model: 1 ok", "model Bda")
                .doesNotContain("model Good\n", VIOLATION);
        assertThat(build(root, "synod:check", "-Dsynod.specs=orders/specs").passed()).containsOnlyOnce("1 model: 1 ok");
        assertThat(build(root, "synod:check", "-Dsynod.specs=sepcs").failed()).contains("sepcs", "no such file");
        module("web", plugin("<configuration><specs>specs</specs></configuration>"));
        assertThat(build(root, "verify", "-pl", "orders,web").failed()).contains("no such file");
    }

    @Test
    void goalsFindSpecificationsInDependenciesBuiltOrNot() throws Exception {
        Path pom = root.resolve("orders/pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("<packaging>pom</packaging>", ""));
        model("orders/src/main/resources/specs/Light", "");
        String dependency = "<dependencies><dependency>" + coordinates("orders") + "</dependency></dependencies>";
        module("web", dependency);
        write("web/specs/Bad.tla", "---- MODULE Bad ----\nEXTENDS Light\n====\n");
        write("web/specs/Bad.cfg", "INIT Init NEXT Next INVARIANT Dark");
        write("web/run.ndjson", """
                {"format":"synod-trace/1","spec":"Light","constants":{},"observed":[],"shared":["on"]}
                {"n":1,"node":"a","action":"Toggle","state":{"on":true}}
                {"end":true,"events":1}
                """);
        String[] goals = {"synod:replay", "synod:check", "-Dsynod.trace=run.ndjson", "-Dsynod.engine=tlc"};
        assertThat(build(root, "synod:replay", "synod:report", "synod:check", "-Dsynod.trace=web/run.ndjson", "-pl", "!billing").failed())
                .containsOnlyOnce("1 trace: 1 ok").contains(VIOLATION);
        assertThat(root.resolve("web/target/synod/report/index.html")).content().contains("run.ndjson").doesNotContain("no Light.tla");

        build(root, "install", "-Dsynod.skip", "-pl", ".,orders").passed();
        assertThat(build(root.resolve("web"), goals).failed()).contains("1 trace: 1 ok", VIOLATION);
        module("web", plugin(dependency));
        assertThat(build(root.resolve("web"), goals).failed()).contains("1 trace: 1 ok", VIOLATION);
    }

    @Test
    void modulesOfAParallelBuildTakeTurnsAndReportInOnePiece() throws Exception {
        model("orders/specs/Good", "INVARIANT Dark");

        String output = build(root, "verify", "-T3", "-fae").failed();

        assertThat(output.lines().filter(line -> line.endsWith(": checking") || line.startsWith("  rerun ")))
                .map(line -> line.endsWith(": checking") ? "search" : "report").containsExactly("search", "report", "search", "report");
    }

    @Test
    void generatedModulesAreFoundAndStaleCopiesAreNamed() throws Exception {
        module("web", "<dependencies><dependency>" + coordinates("orders") + "</dependency></dependencies>");
        write("web/specs/Bad.tla", "---- MODULE Bad ----\nEXTENDS Light\n====\n");
        write("web/specs/Bad.cfg", "INIT Init NEXT Next INVARIANT Dark");
        model("orders/target/classes/tla/Light", "");
        write("orders/src/main/resources/tla/Written.tla", "---- MODULE Written ----\n====\n");
        assertThat(build(root, "synod:check", "-pl", "orders,web").failed()).contains(VIOLATION, "that have no source");

        Files.delete(root.resolve("orders/src/main/resources/tla/Written.tla"));
        write("orders/src/main/tla/Light.tla", "---- MODULE Light ----\n====\n");
        assertThat(build(root, "synod:check", "-pl", "orders,web").failed())
                .containsPattern("target.classes.tla.Light.tla, which differs from the source .*src.main.tla.Light.tla");
    }

    @Test
    void theParentNeedNotBeTheAggregator() throws Exception {
        String modules = "<modules><module>orders</module><module>billing</module><module>web</module></modules>";
        write("pom.xml", Files.readString(root.resolve("pom.xml")).replace(modules, ""));
        write("all/pom.xml", "<project><modelVersion>4.0.0</modelVersion>" + coordinates("all") + "<packaging>pom</packaging><modules>"
                + "<module>..</module><module>../orders</module><module>../billing</module></modules></project>");
        assertThat(build(root.resolve("all"), "verify").failed()).contains("it has no model", "1 model: 1 ok", VIOLATION);
    }

    @Test
    void whatTheParentExcludesStaysExcludedInItsModules() throws Exception {
        parent(CHECK + "<configuration><specs>specs</specs><excludes><exclude>billing/specs/Bad.cfg</exclude>"
                + "<exclude>specs/drafts</exclude></excludes></configuration>");
        model("specs/Top", "");
        model("specs/drafts/Bad", "INVARIANT Dark");
        assertThat(build(root, "verify").passed()).contains("Excluded: specs/Bad.cfg", "Excluded: ../specs/drafts", "specs/Good");
    }

    @Test
    void aReactorWithoutSpecificationsTakesThoseAboveIt() throws Exception {
        module("billing/java", "<modules><module>../../web</module></modules>");
        Path pom = root.resolve("billing/java/pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("billing/java", "java")
                .replace("</parent>", "<relativePath>../..</relativePath></parent>"));
        assertThat(build(pom.getParent(), "synod:check").failed()).contains(VIOLATION);
    }

    @Test
    void aDirectReplayNeedsATrace() throws Exception {
        assertThat(build(root, "synod:replay", "-pl", "orders").failed()).contains("add -Dsynod.trace=FILE");
    }
}
