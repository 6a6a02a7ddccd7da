package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.shaded.jackson.databind.JsonNode;

class MutateCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int synod(String... arguments) {
        return CommandRun.of(out, err, List.of(arguments)).status();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "mutate                                                                  | ALGORITHM",
        "mutate nothing --specs ../../specs                                      | the nearest are ",
        "mutate synod --specs none                                               | none (no such directory)",
        "mutate synod --specs ../../specs --spec-only --code-only                | leave one out",
        "mutate synod --specs ../../specs --model MCSynod --no-model             | leave one out",
        "mutate synod --specs ../../specs --code-only --pin                       | not all liveness mutants",
        "mutate synod --specs ../../specs --liveness-only --pin --only Fairness   | not all liveness mutants",
        "mutate nothing --specs ../../specs --liveness-only                       | no directory nothing",
        "mutate synod --specs ../../specs --limit 0                              | 1 or more",
        "mutate synod --specs ../../specs --time-limit soon --spec-only          | a time such as",
        "mutate synod --specs ../../specs --spec-only --model MCSinod            | the nearest are MCSynod,",
    })
    void aMistakeIsReported(String arguments, String expected) {
        assertThat(synod(arguments.split(" "))).as("%s%s", out, err).isEqualTo(2);
        assertThat(err.toString()).contains(expected).doesNotContain("\tat ");
    }

    @Tag("deep")
    @Test
    void aNameOfNoMutantIsReported() {
        assertThat(synod("mutate", "synod", "--specs", "../../specs", "--spec-only", "--only", "nothing")).isEqualTo(2);
        assertThat(err.toString()).contains("no mutant of the specification with nothing");
    }

    /** Also of a specification without a machine. */
    @Tag("deep")
    @Test
    void mutantsOfTheLivenessAreCaughtByModels() throws IOException {
        int status = synod("mutate", "linearizable-map", "--specs", "../../specs", "--liveness-only", "--only", "MCFairSpec: assume what",
                "--json");

        assertThat(status).as("%s%s", out, err).isZero();
        JsonNode mutant = Json.MAPPER.readTree(out.toString()).path("mutants").path(0);
        assertThat(mutant.path("side").asString()).isEqualTo("liveness");
        assertThat(mutant.path("detail").asString()).isEqualTo("answersNothing: expected liveness failure, found success");
    }

    @Tag("sweep")
    @Test
    void mutantsAreCaughtByReplay() throws IOException {
        int status = synod("mutate", "synod", "--specs", "../../specs", "--traces", "../../traces", "--spec-only",
                "--no-model", "--only", "Next: never LoseSlip(p)", "--only", "TryNewBallot: drop b > lastTried[p]", "--json");

        assertThat(status).as("%s%s", out, err).isZero();
        JsonNode result = Json.MAPPER.readTree(out.toString());
        assertThat(result.path("good").asBoolean()).isTrue();
        assertThat(result.path("figures").path("spec caught by replay").asInt()).isEqualTo(2);
        assertThat(result.path("mutants").get(0).path("detail").asString()).startsWith("accepts event ");
        assertThat(result.path("mutants").get(1).path("detail").asString()).startsWith("rejects ");
    }
}
