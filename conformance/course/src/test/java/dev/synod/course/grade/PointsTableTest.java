package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.course.lab.Lab;
import dev.synod.course.lab.LabSkeleton;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PointsTableTest {

    private static final String HEADER = "submission,points,\"giving\",\"taking\",\"every-run\",remark\n";

    @TempDir
    Path folder;
    private Lab lab;
    private Path file;

    @BeforeEach
    void makeLab() throws IOException {
        LabSkeleton.write(folder.resolve("token"));
        lab = Lab.read(folder.resolve("token"));
        file = Files.createDirectories(folder.resolve("grades")).resolve("points.csv");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', ignoreLeadingAndTrailingWhitespace = false, value = {
        "UTF-8#,#false", "UTF-8#;#true", "windows-1252#;#false", "UTF-16LE#'\t'#true", "UTF-16BE#,#true"})
    void aTableThatASpreadsheetSavedKeepsItsRowsAndTheTeachersColumns(String encoding, String separator, boolean mark) throws IOException {
        Charset charset = Charset.forName(encoding);
        Files.writeString(file, ((mark ? "\uFEFF" : "") + "Autumn term\r\n\r\nemail,submission,points,giving,taking,every-run,remark\r\n"
                + "z@example.org,Zoë,9,4,2,3,late\r\n").replace(",", separator), charset);

        PointsTable table = PointsTable.open(file, lab);
        assertThat(table.missing(List.of("Zoë", "Ada"))).containsExactly("Ada");
        table.record(grade("Ada", true), List.of());

        assertThat(Files.readString(file, charset).replace("\"", "").replace(separator, ",")).isEqualTo((mark ? "\uFEFF" : "")
                + "Autumn term\r\n\r\nemail,submission,points,giving,taking,every-run,remark\r\n,Ada,3,1,1,1,\r\n"
                + "z@example.org,Zoë,9,4,2,3,late\r\n");
    }

    @Test
    void aTableFromBeforeSafetyWasGradedKeepsItsRows() throws IOException {
        lab = Lab.read(Path.of("labs", "mutual-exclusion"));
        String header = "submission,points,asking,answering,entering,leaving,together,messages,every-run,remark";
        Files.writeString(file, header + "\nada,100,10,25,15,10,15,10,15,,late\n");

        PointsTable table = PointsTable.open(file, lab);
        table.record(grade("bert", true), List.of());

        assertThat(Files.readString(file).replace("\"", "")).isEqualTo(header + ",,safety,progress\nada,100,10,25,15,10,15,10,15,,late\n"
                + "bert,9,1,1,1,1,1,1,1,,,1,1\n");
        assertThat(PointsTable.open(file, lab).outdated()).containsExactly("ada");
    }

    @Test
    void aTableFromBeforePaxosHadOpenConformanceOpens() throws IOException {
        Files.writeString(file, "submission,points,trying,promising,beginning,voting,passing,safety,progress,every-run,duel,policy,remark\n"
                + "ada,100,2,4,6,4,4,26,16,3,15,20,\n");

        assertThat(PointsTable.open(file, Lab.read(Path.of("labs", "paxos"))).outdated()).containsExactly("ada");
    }

    @ParameterizedTest
    @ValueSource(strings = {"submission,points,\"safety\",remark\n\"ada\",1,1,\"\"\n", "name,mark\nada,1\n", HEADER + "\"ada,1\n"})
    void anotherTableIsRefusedAndStays(String text) throws IOException {
        Files.writeString(file, text);

        assertThatThrownBy(() -> PointsTable.open(file, lab)).isInstanceOf(UnusableInputException.class).hasMessageContaining("points.csv");
        assertThat(Files.readString(file)).isEqualTo(text);
    }

    /** The rows are as release ea131b17 wrote them. */
    @Test
    void aTableOfTheReleaseKeepsItsRows() throws IOException {
        String rows = "\"'=x\",0,0,0,0,\"does not compile\"\n\"bob\",9,4,2,3,\"\"\n";
        Files.writeString(file, HEADER + rows);

        PointsTable table = PointsTable.open(file, lab);
        assertThat(table.missing(List.of("=x", "ada", "bob"))).containsExactly("ada");
        table.record(grade("ada", true), List.of());

        assertThat(Files.readAllLines(file)).hasSize(4).containsAll((HEADER + rows).lines().toList());
    }

    @Test
    void anotherLabWithTheSameCriteriaIsRefused() throws IOException {
        PointsTable.open(file, lab).record(grade("ada", true), List.of());
        LabSkeleton.write(folder.resolve("second"));
        Lab second = Lab.read(folder.resolve("second"));

        assertThatThrownBy(() -> PointsTable.open(file, second)).hasMessageContaining("the lab token");
    }

    @Test
    void similarNamesHaveRowsOfTheirOwn() throws IOException {
        List<String> names = List.of("O'Neil", "O\"Neil", "=x", "'=x", "a b", "a\tb", "a\nb", "a,b");
        for (int i = 0; i < names.size(); i++) {
            PointsTable table = PointsTable.open(file, lab);
            assertThat(table.missing(names)).containsExactlyInAnyOrderElementsOf(names.subList(i, names.size()));
            table.record(grade(names.get(i), true), List.of());
        }
        assertThat(PointsTable.open(file, lab).missing(names)).isEmpty();
    }

    @Test
    void aReleasedTableOpensAndARowThatTwoSharedIsGradedAgain() throws IOException {
        Files.writeString(file, HEADER + "\"'=cmd\",0,0,0,0,\"It does not compile.\"\n\"O'Neil\",10,4,2,4,\"\"\n\"d'Arc\",4,4,0,0,\"\"\n");
        Files.createDirectories(file.resolveSibling("O\"Neil"));

        assertThat(PointsTable.open(file, lab).missing(List.of("=cmd", "O'Neil", "O\"Neil", "d\"Arc")))
                .containsExactly("O\"Neil", "O'Neil");
    }

    @Test
    void theCaseOfTitlesAndTheCompositionOfAccentsDoNotMatter() throws IOException {
        Files.writeString(file, HEADER.toUpperCase(Locale.ROOT) + "Zoe\u0308,9,4,2,3,\n");

        assertThat(PointsTable.open(file, lab).missing(List.of("Zoë", "ada"))).containsExactly("ada");
    }

    @Test
    void undecidedGradesAreNamed() throws IOException {
        PointsTable table = PointsTable.open(file, lab);
        table.record(grade("ada", true), List.of());
        table.record(grade("bert", false), List.of());

        assertThat(PointsTable.open(file, lab).undecided()).containsExactly("bert");
    }

    private Grade grade(String name, boolean decided) {
        return new Grade(lab, name, lab.criteria().stream()
                .map(criterion -> new Mark(criterion, 1, decided, List.of(), Optional.empty(), Optional.empty())).toList(), List.of(), "");
    }
}
