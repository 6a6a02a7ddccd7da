package dev.synod.course.grade;

import dev.synod.files.EncodedText;
import dev.synod.files.MarkedInput;
import dev.synod.files.OutputFile;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.MappingIterator;
import synod.shaded.jackson.dataformat.csv.CsvMapper;
import synod.shaded.jackson.dataformat.csv.CsvReadFeature;
import synod.shaded.jackson.dataformat.csv.CsvSchema;

/**
 * The rows of a CSV file, and the dialect in which it was saved.
 *
 * @param rows      the cells of each row
 * @param separator what stands between cells
 * @param lineEnd   what ends a row
 * @param saved     the text of the file, with its encoding
 * @param preamble  what precedes the rows: Excel's line {@code sep=;}
 */
@NullMarked
record Csv(List<List<String>> rows, char separator, String lineEnd, EncodedText saved, String preamble) {

    private static final byte[] UTF_8_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    static Csv of(List<List<String>> rows) {
        return new Csv(rows, ',', "\n", MarkedInput.decode(new byte[0]), "");
    }

    /** Reads a file with each usual separator with which it is well-formed. Only its content can tell which reading is meant. */
    static List<Csv> readings(Path file) throws IOException {
        EncodedText saved = decode(file);
        String whole = saved.escaped();
        String text = whole.replaceFirst("^(sep=.\\R)?", "");
        String preamble = whole.substring(0, whole.length() - text.length());
        List<Csv> readings = new ArrayList<>();
        for (char separator : new char[] {',', ';', '\t', '|'}) {
            try (MappingIterator<List<String>> rows = new CsvMapper().readerForListOf(String.class).with(CsvReadFeature.WRAP_AS_ARRAY)
                    .with(CsvSchema.emptySchema().withColumnSeparator(separator)).readValues(text)) {
                readings.add(new Csv(rows.readAll(), separator, text.contains("\r\n") ? "\r\n" : "\n", saved, preamble));
            } catch (JacksonException malformed) {
                // This is not the file's separator.
            }
        }
        return readings;
    }

    /**
     * Excel's plain "CSV" is in Windows-1252 and has no mark. Such tables are stored data, and their names must match the submissions,
     * so this is the one kind of file that is read in a second encoding. Writing restores every byte, whatever the code page was.
     */
    private static EncodedText decode(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        EncodedText text = MarkedInput.decode(bytes);
        if (!text.isWellFormed() && !text.hasMark()) {
            text = new EncodedText(bytes, 0, Charset.forName("windows-1252"));
        }
        if (text.escaped().indexOf(0) >= 0) {
            throw new UnusableInputException(file + ":" + text.line(text.escaped().indexOf(0)), EncodedText.FOUND, EncodedText.EXPECTED,
                    "save the table as \"CSV UTF-8\"");
        }
        return text;
    }

    boolean isBlank() {
        return rows.stream().flatMap(List::stream).allMatch(String::isBlank);
    }

    /**
     * Writes rows in this dialect, or in UTF-8 if its encoding lacks one of their characters.
     *
     * @param bare whether the cell of a row and a column needs no quotes
     */
    void write(Path file, List<List<String>> written, BiPredicate<Integer, Integer> bare) throws IOException {
        StringBuilder text = new StringBuilder(preamble);
        for (int row = 0; row < written.size(); row++) {
            List<String> cells = written.get(row);
            StringJoiner line = new StringJoiner(String.valueOf(separator));
            for (int column = 0; column < cells.size(); column++) {
                line.add(bare.test(row, column) ? cells.get(column) : '"' + cells.get(column).replace("\"", "\"\"") + '"');
            }
            text.append(cells.equals(List.of("")) ? "" : line).append(lineEnd);
        }
        EncodedText encoding = saved.canEncode(text.toString()) ? saved : MarkedInput.decode(UTF_8_MARK);
        OutputFile.write(file, encoding.encode(text.toString()));
    }
}
