package dev.synod.trace.reader.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class NearMissesTest {
    @ParameterizedTest
    @ValueSource(strings = {"increment", "withdrawal", "checkpoint"})
    void anyOneSlipAfterTheFirstLetterOfALongWordIsAMisspelling(String word) {
        for (int at = 1; at < word.length(); at++) {
            String before = word.substring(0, at);
            String after = word.substring(at + 1);
            String swapped = after.isEmpty() ? before : before + after.charAt(0) + word.charAt(at) + after.substring(1);
            for (String slip : new String[] {before + after, before + "z" + after, before + "z" + word.substring(at), swapped}) {
                assertThat(NearMisses.isMisspelling(slip, word)).as(slip).isTrue();
                assertThat(NearMisses.isMisspelling(word, slip)).as(slip).isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"increment, decrement", "code, node", "ack, nack", "send, sent", "prepare, prepared", "read, ready", "node1, node2",
        "replica1, replica12", "1.5, 15", "-1, 1", "same, same"})
    void theUsualPairsOfWordsAreNoMisspellings(String one, String other) {
        assertThat(NearMisses.isMisspelling(one, other)).isFalse();
        assertThat(NearMisses.isMisspelling(other, one)).isFalse();
    }
}
