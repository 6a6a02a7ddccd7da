package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.course.lab.Lab;
import dev.synod.course.lab.LabSkeleton;
import dev.synod.course.refinement.Example;
import dev.synod.course.submission.Limits;
import dev.synod.course.submission.Submission;
import dev.synod.files.OutputFile;
import dev.synod.tlc.UnusableInputException;
import dev.synod.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A setting of a lab that would have no effect is an error. */
@NullMarked
class IgnoredSettingsTest {
    private static final Path SPECS = Path.of("..", "..", "specs");
    private static final String COUNTER = """
            ---- MODULE Counter ----
            EXTENDS Naturals
            VARIABLE x
            Spec == x = 0 /\\ [][x < 8 /\\ x' = x + 1]_x
            Mapping == [x |-> x]
            ====
            """;

    private static Grade reference(Path folder) throws IOException, InterruptedException {
        Lab lab = Lab.read(folder);
        try (Grader grader = Grader.of(lab, SPECS, Limits.USUAL)) {
            return grader.grade(new Submission("reference", lab.reference()));
        }
    }

    private static Path token(Path folder, String settings) throws IOException {
        Path lab = folder.resolve("token");
        LabSkeleton.write(lab);
        Path file = lab.resolve(Lab.FILE);
        Files.writeString(file, Files.readString(file).replace("\"kind\": \"explores\"", settings.replace('\'', '"')));
        return lab;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'kind': 'conforms', 'actions': ['Giv']                | "Giv", which is no action
            'kind': 'explores', 'actions': ['Give', 'give']       | "give", which is no action
            'kind': 'conforms', 'rare': ['Giv']                   | "Giv", which is no action
            'kind': 'progress', 'done': true, 'rare': ['Give']    | the setting "rare"
            'kind': 'messages', 'goals': ['TRUE'], 'rare': []     | "rare" beside a goal
            """)
    void isRefused(String settings, String message, @TempDir Path folder) throws IOException {
        Path lab = token(folder, settings);

        assertThatThrownBy(() -> reference(lab)).isInstanceOf(UnusableInputException.class).hasMessageContainingAll(Lab.FILE, message);
    }

    @Test
    void namesOfActionsAreAccepted(@TempDir Path folder) throws IOException, InterruptedException {
        assertThat(reference(token(folder, "'kind': 'conforms', 'actions': ['Give'], 'rare': ['ReceiveToken']")).full()).isTrue();
    }

    private static byte[] trace(int... values) {
        return new Example("run", Map.of(), IntStream.of(values).mapToObj(x -> Map.<String, Value>of("x", Value.of(x))).toList())
                .written("Counter");
    }

    private static Path probing(Path folder, int... probe) throws IOException {
        Path lab = Files.createTempDirectory(folder, "counter");
        OutputFile.writeString(lab.resolve(Lab.FILE), """
                {"title": "T", "handIn": ["specs/Counter.tla"], "criteria": [{"id": "c", "title": "C", "points": 1, "kind": "refines",
                  "file": "specs/Counter.tla", "instances": ["example.ndjson"], "probes": ["probe.ndjson"]}]}
                """);
        OutputFile.writeString(lab.resolve(Lab.STARTER + "/specs/Counter.tla"), COUNTER);
        OutputFile.writeString(lab.resolve(Lab.REFERENCE + "/specs/Counter.tla"), COUNTER);
        Files.write(lab.resolve("example.ndjson"), trace(0, 1));
        Files.write(lab.resolve("probe.ndjson"), trace(probe));
        return lab;
    }

    @Test
    void aProbeMustBeABehaviourOfTheReference(@TempDir Path folder) throws IOException, InterruptedException {
        assertThat(reference(probing(folder, 0, 1, 2)).full()).isTrue();
        assertThatThrownBy(() -> reference(probing(folder, 0, 1, 3))).isInstanceOf(UnusableInputException.class)
                .hasMessageContainingAll("probe.ndjson, which is no behaviour of the reference", "step 2");
        assertThatThrownBy(() -> reference(probing(folder, 5, 6))).isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("no initial state");
    }
}
