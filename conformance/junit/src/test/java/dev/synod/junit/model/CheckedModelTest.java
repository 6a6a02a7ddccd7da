package dev.synod.junit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.junit.Kit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.AssertionFailedError;

/** A slip that keeps a model-based test from failing leaves it unknown. */
class CheckedModelTest {
    private static final String SPEC = "src/test/resources/model/Door.tla";

    @TempDir
    Path folder;

    static class Door implements ModelDriver {
        private String door = "closed";

        void open() {
            door = "opened";
        }

        void shut() {
            door = "closed";
        }

        @Override
        public Map<String, ?> state() {
            return Map.of("door", door);
        }
    }

    private ModelTest checking(String statement) throws IOException {
        return ModelTest.of(SPEC, Door.class).cfg(Files.writeString(folder.resolve("Door.cfg"), "INIT Init NEXT Next " + statement)
                .toString());
    }

    @ParameterizedTest
    @CsvSource({"PROPERTY Closed, initial-property Closed", "PROPERTY StaysOpen, unchecked-safety StaysOpen",
        "INVARIANT Misspelt, absent-value opend", "INVARIANT Constant, constant-property Constant",
        "PROPERTY Frozen, vacuous-condition Frozen", "INVARIANT Twice, absent-value opned"})
    void aSlipFailsUntilItIsAccepted(String statement, String finding) throws IOException {
        ModelTest test = checking(statement);
        assertThatThrownBy(test::everyTransition).isInstanceOf(AssertionFailedError.class)
                .hasMessageContainingAll("Door: unknown", '"' + finding + ": REASON\"");
        assertThatThrownBy(() -> test.threads(1).stress().scenarios(3, 1)).hasMessageContaining("Door: unknown");
        assertThatThrownBy(test.behaviour(3, 1)::run).hasMessageContaining("Door: unknown");
        assertThat(test.accept(finding + ": intended").accept("absent-value other: unused").everyTransition().runs()).isPositive();
    }

    @Test
    void livenessIsLeftToTheModel() throws IOException {
        assertThat(checking("PROPERTY Opens").everyTransition().runs()).isPositive();
    }

    @Test
    void theCorrectedInvariantFindsTheViolation() throws IOException {
        assertThatThrownBy(checking("INVARIANT Closed")::everyTransition).hasMessageContainingAll("failed at call 1", "Closed");
    }

    static class Annotated {
        @ModelBasedTest(spec = SPEC, driver = Door.class)
        void notAccepted() {
        }

        @ModelBasedTest(spec = SPEC, driver = Door.class, accept = "initial-property Closed: about the start")
        void accepted() {
        }
    }

    @Test
    void theAnnotationTakesAcceptances() {
        var results = Kit.run("junit-jupiter", Annotated.class);
        assertThat(results.testEvents().succeeded().stream().map(event -> event.getTestDescriptor().getDisplayName()))
                .containsExactly("accepted()");
        assertThat(Kit.failures(results)).singleElement().asString().contains("initial-property Closed: REASON");
    }
}
