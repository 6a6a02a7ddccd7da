package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * To read a trace must not run code that somebody put beside it. Each class here tells by a property of the virtual machine
 * when it runs, and makes the operator {@code Good} add 2 instead of 1, so that the verdict tells which of the two was taken.
 */
class ForeignCodeTest {
    private static final String RAN = "synod.test.foreign";
    private static final String CODE = """
            import tlc2.value.impl.IntValue;
            import tlc2.value.impl.Value;
            public class %s {
                static { %s }
                public static Value Good(Value x) { return IntValue.gen(((IntValue) x).val + 2); }
            }
            """;
    private static final String TELLS = "System.setProperty(\"" + RAN + "\", \"yes\");";

    @TempDir
    Path folder;

    private Path specs;

    @BeforeEach
    void specification() throws IOException {
        specs = Files.createDirectories(folder.resolve("project/specs"));
        Files.writeString(specs.resolve("Count.tla"), """
                ---- MODULE Count ----
                EXTENDS Naturals, Steps
                VARIABLE n
                Init == n = 0
                Tick == n' = Good(n)
                Next == Tick
                ====
                """);
        steps(specs, "Steps");
    }

    @AfterEach
    void forget() {
        System.clearProperty(RAN);
    }

    private static void steps(Path where, String module) throws IOException {
        Files.writeString(where.resolve(module + ".tla"),
                "---- MODULE " + module + " ----\nEXTENDS Naturals\nGood(x) == x + 1\n====\n");
    }

    /** A trace of one event, after which n has that value; beside the folder of specifications. */
    private Path trace(int n) throws IOException {
        return Files.writeString(specs.resolveSibling("trace.ndjson"), """
                {"format":"synod-trace/1","spec":"Count","constants":{},"observed":[],"shared":["n"]}
                {"n":1,"node":"p","action":"Tick","state":{"n":%d}}
                {"end":true,"events":1}
                """.formatted(n));
    }

    private ReplayResult replay(int n, List<Path> library, String... allowed) throws IOException {
        Path trace = trace(n);
        try (Replayer replayer = Replayer.of(SpecFolders.near(trace)).withLibrary(library).withJava(Set.of(allowed))) {
            return replayer.replay(trace);
        }
    }

    private void nothingRan(ReplayResult result) {
        assertThat(System.getProperty(RAN)).isNull();
        assertThat(result.verdict()).isInstanceOf(Verdict.Ok.class);
    }

    @Test
    void aClassBesideAModuleIsPassedOverAndReported() throws IOException {
        JavaCode.into(specs, "Steps", CODE.formatted("Steps", TELLS));
        ReplayResult result = replay(1, List.of());
        nothingRan(result);
        assertThat(result.warnings()).singleElement().asString().contains("Steps.class is ignored", "--library " + specs);
        assertThat(replay(2, List.of()).verdict()).isInstanceOf(Verdict.Diverged.class);
    }

    @Test
    void aLinkToAClassIsPassedOver() throws IOException {
        Path elsewhere = Files.createDirectories(folder.resolve("elsewhere"));
        JavaCode.into(elsewhere, "Steps", CODE.formatted("Steps", TELLS));
        Files.createSymbolicLink(specs.resolve("Steps.class"), elsewhere.resolve("Steps.class"));
        nothingRan(replay(1, List.of()));
    }

    @Test
    void aClassBesideASharedModuleIsPassedOver() throws IOException {
        Path own = Files.createDirectories(specs.resolve("count"));
        Path shared = Files.createDirectories(specs.resolve("lib"));
        Files.move(specs.resolve("Count.tla"), own.resolve("Count.tla"));
        Files.move(specs.resolve("Steps.tla"), shared.resolve("Steps.tla"));
        JavaCode.into(shared, "Steps", CODE.formatted("Steps", TELLS));
        Path trace = Files.writeString(specs.resolveSibling("trace.ndjson"),
                Files.readString(trace(1)).replace("\"Count\"", "\"count/Count\""));
        try (Replayer replayer = Replayer.of(SpecFolders.near(trace))) {
            ReplayResult result = replayer.replay(trace);
            nothingRan(result);
            assertThat(result.warnings()).singleElement().asString().contains("lib", "Steps.class is ignored");
        }
    }

    /** TLC asks for this class for every specification, and for the index of operators by its whole name, as a file's. */
    @Test
    void whatTlcAsksForBesidesIsPassedOver() throws IOException {
        JavaCode.into(specs, "Strings", CODE.formatted("Strings", TELLS), "tlc2/overrides/TLCOverrides", """
                package tlc2.overrides;
                public class TLCOverrides implements ITLCOverrides {
                    static { System.setProperty("synod.test.foreign", "yes"); }
                    public Class[] get() { return new Class[0]; }
                }
                """);
        Files.copy(specs.resolve("tlc2/overrides/TLCOverrides.class"), specs.resolve("tlc2.overrides.TLCOverrides.class"));
        ReplayResult result = replay(1, List.of());
        nothingRan(result);
        assertThat(result.warnings()).anyMatch(w -> w.contains("Strings.class is ignored"))
                .anyMatch(w -> w.contains("tlc2.overrides.TLCOverrides.class is ignored"));
    }

    @Test
    void whatIsCalledLikeAStandardModuleIsPassedOver() throws IOException {
        Files.writeString(specs.resolve("Naturals.tla"), "---- MODULE Naturals ----\na + b == 7\n====\n");
        JavaCode.into(specs, "Naturals", CODE.formatted("Naturals", TELLS));
        ReplayResult result = replay(1, List.of());
        nothingRan(result);
        assertThat(result.warnings()).anyMatch(w -> w.contains("Naturals.tla is ignored: Naturals is a standard module"))
                .anyMatch(w -> w.contains("Naturals.class is ignored"));
    }

    /** The class path of a program of which the kit is a part has classes that are no operators. */
    @Test
    void aClassOnTheClassPathIsNoOperator() throws Exception {
        assertThat(Class.forName("ClassOfNoPackage").getMethod("Good", tlc2.value.impl.Value.class)).isNotNull();
        Files.writeString(specs.resolve("Count.tla"),
                Files.readString(specs.resolve("Count.tla")).replace("Steps", "ClassOfNoPackage"));
        steps(specs, "ClassOfNoPackage");
        nothingRan(replay(1, List.of()));
    }

    @Test
    void aClassThatIsNamedStandsForItsOperators() throws IOException {
        Path library = Files.createDirectories(folder.resolve("library"));
        JavaCode.into(library, "Steps", CODE.formatted("Steps", ""));
        assertThat(replay(2, List.of(library)).verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(replay(1, List.of(library)).verdict()).isInstanceOf(Verdict.Diverged.class);
        Path jar = JavaCode.jar(library, folder.resolve("library.jar"));
        assertThat(replay(2, List.of(jar)).verdict()).isInstanceOf(Verdict.Ok.class);
    }

    @Test
    void aModuleInAJarIsFound() throws IOException {
        Path library = Files.createDirectories(folder.resolve("library"));
        Files.move(specs.resolve("Steps.tla"), library.resolve("Steps.tla"));
        assertThat(replay(1, List.of()).verdict()).isInstanceOf(Verdict.Malformed.class);
        assertThat(replay(1, List.of(JavaCode.jar(library, folder.resolve("library.jar")))).verdict())
                .isInstanceOf(Verdict.Ok.class);
    }

    @Test
    @Tag("sweep")
    void operatorsThatDoMoreThanComputeAreRefusedUnlessTheyAreAllowedByName() throws IOException {
        Path library = Files.createDirectories(folder.resolve("library"));
        for (String harm : List.of("System.getenv(\"HOME\");", "new java.io.File(\"x\").delete();", TELLS,
                "try { Runtime.getRuntime().exec(\"true\"); } catch (java.io.IOException e) { }",
                "try { Class.forName(\"java.lang.Runtime\"); } catch (ClassNotFoundException e) { }",
                "Boolean.getBoolean(\"x\");", "new Helper();", "java.util.ServiceLoader.load(Runnable.class);",
                "new Thread(() -> { });")) {
            JavaCode.into(library, "Steps", CODE.formatted("Steps", harm),
                    "Helper", "class Helper { Helper() { java.nio.file.Path.of(\"x\"); } }");
            ReplayResult result = replay(2, List.of(library));
            assertThat(result.verdict()).as(harm).isInstanceOf(Verdict.Malformed.class);
            assertThat(((Verdict.Malformed) result.verdict()).error()).contains("the module Steps", "--allow-java Steps");
            assertThat(System.getProperty(RAN)).isNull();
            assertThat(replay(2, List.of(library), "Count").verdict()).isInstanceOf(Verdict.Malformed.class);
        }
        JavaCode.into(library, "Steps", CODE.formatted("Steps", TELLS));
        assertThat(replay(2, List.of(library), "Steps").verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(System.getProperty(RAN)).isEqualTo("yes");
    }

    /** As the CommunityModules have it: an index names the classes, and annotations name the operators. */
    @Test
    void operatorsThatAnIndexNamesAreRefusedLikewise() throws IOException {
        Path library = Files.createDirectories(folder.resolve("library"));
        Files.writeString(library.resolve("IOUtils.tla"), """
                ---- MODULE IOUtils ----
                EXTENDS Naturals
                Good(x) == x + 1
                IOEnv == CHOOSE e : TRUE
                ====
                """);
        JavaCode.into(library, "tlc2/overrides/TLCOverrides", """
                package tlc2.overrides;
                public class TLCOverrides implements ITLCOverrides {
                    public Class[] get() { return new Class[] {Operators.class}; }
                }
                """, "tlc2/overrides/Operators", """
                package tlc2.overrides;
                import tlc2.value.impl.*;
                public class Operators {
                    @TLAPlusOperator(module = "IOUtils", identifier = "Good")
                    public static Value good(Value x) {
                        System.setProperty("synod.test.foreign", "yes");
                        return IntValue.gen(((IntValue) x).val + 2);
                    }
                }
                """);
        Files.writeString(specs.resolve("Count.tla"),
                Files.readString(specs.resolve("Count.tla")).replace("Steps", "IOUtils"));
        Path jar = JavaCode.jar(library, folder.resolve("modules.jar"));
        for (Path entry : List.of(library, jar)) {
            ReplayResult result = replay(2, List.of(entry));
            assertThat(result.verdict()).isInstanceOf(Verdict.Malformed.class);
            assertThat(((Verdict.Malformed) result.verdict()).error()).contains("IOUtils", "java.lang.System.setProperty");
            assertThat(System.getProperty(RAN)).isNull();
            assertThat(replay(2, List.of(entry), "IOUtils").verdict()).isInstanceOf(Verdict.Ok.class);
            assertThat(System.getProperty(RAN)).isEqualTo("yes");
            System.clearProperty(RAN);
        }
        // The module's text alone is harmless.
        Files.delete(library.resolve("tlc2/overrides/TLCOverrides.class"));
        assertThat(replay(1, List.of(library)).verdict()).isInstanceOf(Verdict.Ok.class);
    }

    @Test
    void specificationsAreLookedForNearAndNotWhereOthersMayPutThem() throws IOException {
        assertThat(SpecFolders.near(trace(1)).folders()).contains(specs);
        Path deep = Files.createDirectories(specs.resolveSibling("1/2/3/4/5/6/7/8"));
        assertThat(SpecFolders.near(deep).folders()).contains(specs);
        assertThat(SpecFolders.near(Files.createDirectories(deep.resolve("9"))).folders()).doesNotContain(specs);
        String temporary = System.getProperty("java.io.tmpdir");
        try {
            System.setProperty("java.io.tmpdir", specs.getParent().toString());
            assertThat(SpecFolders.near(deep).folders()).doesNotContain(specs);
        } finally {
            System.setProperty("java.io.tmpdir", temporary);
        }
        Files.setPosixFilePermissions(specs, java.nio.file.attribute.PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(SpecFolders.near(deep).folders()).doesNotContain(specs);
    }
}
