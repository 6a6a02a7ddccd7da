package dev.synod.course.grade;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import dev.synod.files.OutputFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;

/**
 * The rows of a CSV file, and the dialect in which it was saved.
 *
 * @param rows      the cells of each row
 * @param separator what stands between cells
 * @param lineEnd   what ends a row
 * @param charset   the encoding
 * @param preamble  what precedes the rows: a byte order mark, or Excel's line {@code sep=;}
 */
@NullMarked
record Csv(List<List<String>> rows, char separator, String lineEnd, Charset charset, String preamble) {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    static Csv of(List<List<String>> rows) {
        return new Csv(rows, ',', "\n", StandardCharsets.UTF_8, "");
    }

    /** Reads a file with each usual separator with which it is well-formed. Only its content can tell which reading is meant. */
    static List<Csv> readings(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Charset charset = charset(bytes);
        String whole = new String(bytes, charset);
        String text = whole.replaceFirst("^" + BYTE_ORDER_MARK + "?(sep=.\\R)?", "");
        String preamble = whole.substring(0, whole.length() - text.length());
        List<Csv> readings = new ArrayList<>();
        for (char separator : new char[] {',', ';', '\t', '|'}) {
            try (MappingIterator<List<String>> rows = new CsvMapper().readerForListOf(String.class).with(CsvParser.Feature.WRAP_AS_ARRAY)
                    .with(CsvSchema.emptySchema().withColumnSeparator(separator)).readValues(text)) {
                readings.add(new Csv(rows.readAll(), separator, text.contains("\r\n") ? "\r\n" : "\n", charset, preamble));
            } catch (JsonProcessingException malformed) {
                // This is not the file's separator.
            }
        }
        return readings;
    }

    private static Charset charset(byte[] bytes) {
        if (bytes.length >= 2 && ((bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xFE) || bytes[1] == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        if (bytes.length >= 2 && ((bytes[0] == (byte) 0xFE && bytes[1] == (byte) 0xFF) || bytes[0] == 0)) {
            return StandardCharsets.UTF_16BE;
        }
        for (Charset charset : List.of(StandardCharsets.UTF_8, Charset.forName("windows-1252"))) {
            try {
                charset.newDecoder().decode(ByteBuffer.wrap(bytes));
                return charset;
            } catch (CharacterCodingException other) {
                // Try the next.
            }
        }
        return StandardCharsets.ISO_8859_1;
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
        OutputFile.write(file, charset.newEncoder().canEncode(text) ? text.toString().getBytes(charset)
                : (BYTE_ORDER_MARK + text).getBytes(StandardCharsets.UTF_8));
    }
}
