package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Wrong input to all commands is answered in a few lines, which name no class of Java's. */
class WrongInputTest {
    private static final Path OWN = Path.of("src/test/resources/own");
    private static final String HEADER = "{\"format\":\"synod-trace/1\",\"spec\":\"none/None\",\"constants\":{\"Client\":{\"#set\":[\"a\"]},"
            + "\"MaxTerm\":1},\"null\":\"NOBODY\",\"observed\":[\"mine\"]}\n";

    @TempDir
    static Path folder;

    @BeforeAll
    static void write() throws IOException {
        Map<String, String> files = Map.ofEntries(
                Map.entry("good.ndjson", HEADER + "{\"n\":1,\"node\":\"a\",\"action\":\"Ask\"}\n{\"end\":true,\"events\":1}\n"),
                Map.entry("cut.ndjson", "{\"format\":\"synod-trace/1\""),
                Map.entry("hello.ndjson", "hello"),
                Map.entry("empty.ndjson", ""),
                Map.entry("action.ndjson", HEADER + "{\"n\":1,\"node\":\"a\",\"action\":\"Asks\"}\n"),
                Map.entry("state.itf.json", "{\"states\":[1]}"),
                Map.entry("three.json", "{\"format\":\"synod-mapping/1\",\"node\":3}"),
                Map.entry("two.json", "{}\n{}\n"),
                Map.entry("array.json", "[{\"trace\":3}]"),
                Map.entry("open.cfg", "CONSTANT X = ["),
                Map.entry("Bad.tla", "---- MODULE Bad ----\nx ==\n====\n"),
                Map.entry("typed/manifest.json", "{\"sources\":3}"),
                Map.entry("cut/manifest.json", "{\"sources\":["),
                Map.entry("nothing/note.txt", ""));
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        Files.copy(OWN.resolve("Lease.tla"), folder.resolve("Lease.tla"));
    }

    @ParameterizedTest(name = "synod {0}")
    @CsvSource(delimiter = '|', value = {
        "foo                                                | unknown command \"foo\"",
        "replya t.ndjson                                    | Did you mean: synod replay",
        "list paxos                                         | \"paxos\" is one argument too many",
        "list --what                                        | Unknown option: '--what'",
        "replay                                             | TRACE..., or --listen PORT",
        "replay @/none.ndjson                               | there is none",
        "replay @/nothing                                   | files that end in .ndjson",
        "replay @/cut.ndjson                                | the end of the text",
        "replay @/hello.ndjson                              | '''hello'' is not a value'",
        "replay @/empty.ndjson                              | an empty file",
        "replay @/good.ndjson --specs @/nothing             | there is no none/None.tla",
        "replay @/good.ndjson --spec @/Bad.tla              | line 2, column 3",
        "replay @/action.ndjson --spec @/Lease.tla          | Free, Ask, Grant, Take, GiveBack",
        "replay @/good.ndjson --spec @/Lease.tla --invariant Nope | the invariant Nope is not defined",
        "replay @/good.ndjson --spec @/Lease.tla --known-divergences @/array.json | an array",
        "replay @/good.ndjson --spec @/Lease.tla --cfg @/open.cfg | open.cfg:1",
        "replay @/good.ndjson --cfg @/none.cfg              | no such file",
        "replay @/good.ndjson --candidates x                | '''x'' is not an integer'",
        "replay @/state.itf.json --spec @/Lease.tla         | no \"vars\"",
        "replay @/good.ndjson --mapping @/three.json        | found 3 at /node",
        "replay @/good.ndjson --mapping @/two.json          | more than one value",
        "run                                                | 'ALGORITHM'",
        "run paxos                                          | neither --out nor --split",
        "run paxos --out @/hello.ndjson/x                   | is not a directory",
        "run paxos --out @/x --nodes 0                      | at least one node",
        "run paxos --out @/x --seed abc                     | '''abc'' is not an integer'",
        "run paxos --out @/x --steps -3                     | at least one step",
        "run paxos --out @/x --faults los=1                 | \"los=1\" names no fault",
        "run paxos --out @/x --mutant nope                  | Known: acceptsBelowItsPromise",
        "check @/none                                       | no such file or directory",
        "check @/typed                                      | manifest.json:1:",
        "check @/cut                                        | the text ends too early",
        "check @/nothing                                    | no manifest.json in or below it",
        "check @/Lease.tla                                  | no Lease.cfg beside the module",
        "convert @/good.ndjson                              | '''--to=FORMAT'', ''--out=FILE'''",
        "convert @/good.ndjson --to xml --out @/x           | tla, itf, shiviz, trace",
        "explore nope                                       | Unknown algorithm \"nope\"",
        "cluster paxos --out @/c --for 3d                   | a unit: ms, s, m or h",
        "cluster paxos --out @/c --nemesis frob             | \"frob\" names no fault",
        "kv get x --url nowhere                             | such as http://127.0.0.1:8080",
        "bench                                              | no benchmark is named",
        "course                                             | a command is missing, one of list, new",
        "kv                                                 | synod: --dir is missing",
        "prove nope --specs @/nothing                       | or a directory with such modules",
        "new --spec @/Lease.tla                             | the constant Client, which has no value",
        "new --spec @/Lease.tla --cfg @/none.cfg            | there is none",
        "parse @/none.tla                                   | no such file or directory",
        "prove @/Lease.tla                                  | no definition of Invariant",
        "mutate nope --specs @/nothing                      | Unknown algorithm \"nope\"",
        "record nope                                        | no recordings of \"nope\""})
    @Tag("sweep")
    void isAnsweredInAFewLines(String command, String expected) {
        String out = CommandRun.of(Stream.of(command.split(" +")).map(word -> word.replace("@", folder.toString())).toList())
                .ending(ExitCode.UNUSABLE.status());

        assertThat(out).contains(expected).doesNotContain("Exception", "jackson", "picocli");
        assertThat(List.of(out.split("\n"))).hasSizeLessThan(8);
    }
}
