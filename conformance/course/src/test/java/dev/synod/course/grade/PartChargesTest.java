package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.judge.Finding;
import dev.synod.course.lab.Lab;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In each case, the check of progress finds a forbidden step of the part that receives markers. */
@NullMarked
class PartChargesTest {
    private static final Lab LAB = Lab.read(Path.of("labs", "snapshot"));
    private static final List<String> IDS = LAB.criteria().stream().map(criterion -> criterion.id()).toList();
    private static final Finding RIGHT = new Finding(Finding.ALL, true, List.of(), Optional.empty(), Optional.empty());
    private static final Finding WRONG = new Finding(0, true, List.of("a step is wrong"), Optional.empty(),
            Optional.ofNullable(LAB.parts().get("ReceiveMarker")));

    @Test
    void aStepThatWasNeverTriedIsChargedToNoPart() throws Exception {
        List<Finding> found = new ArrayList<>(Collections.nCopies(IDS.size(), RIGHT));
        found.set(IDS.indexOf("progress"), WRONG);

        new PartCharges(LAB, found, WRONG::equals).charge((criterion, actions) -> WRONG);

        assertThat(found).filteredOn(finding -> finding.share() == 0).containsExactly(WRONG);
    }

    @ParameterizedTest
    @CsvSource({"ReceiveMarker, , under-way progress", "Record, , beginning progress", "none alone, , under-way progress",
        "none alone, beginning, beginning progress", "ReceiveMarker, paying, paying under-way progress"})
    void thePartWhoseCodeAloneFailsLosesItsPoints(String faulty, String failed, String losing) throws Exception {
        List<Finding> found = new ArrayList<>(Collections.nCopies(IDS.size(), RIGHT));
        found.set(IDS.indexOf("progress"), WRONG);
        if (failed != null) {
            found.set(IDS.indexOf(failed), WRONG);
        }

        new PartCharges(LAB, found, finding -> false).charge((criterion, actions) -> actions.contains(faulty) ? WRONG : RIGHT);

        assertThat(IntStream.range(0, IDS.size()).filter(i -> found.get(i).share() == 0).mapToObj(IDS::get))
                .containsExactly(losing.split(" "));
    }
}
