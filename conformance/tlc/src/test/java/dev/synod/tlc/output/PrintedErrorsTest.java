package dev.synod.tlc.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrintedErrorsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Error: Attempted to apply Head to the empty sequence. | 0   | 75
            Error: Attempted to apply Head to the empty sequence. | 255 | 255
            @!@!@STARTMSG 1000:1 @!@!@                            | 0   | 75
            @!@!@STARTMSG 1000:3 @!@!@                            | 0   | 0
            @!@!@STARTMSG 2110:1 @!@!@                            | 0   | 0
            Error: Invariant Low is violated.                     | 0   | 0
            Error: The behavior up to this point is:              | 0   | 0
            "Error: printed by the model"                         | 0   | 0
            """)
    void onlyAnEvaluationErrorChangesTheStatusZero(String line, int ofTlc, int status) {
        PrintedErrors errors = new PrintedErrors();
        errors.accept(line);
        errors.accept("Finished in 1s");

        assertThat(errors.status(ofTlc)).isEqualTo(status);
    }
}
