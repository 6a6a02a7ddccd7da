import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The tests that CI may skip, as listed in {@code .ci/expected-skips}. */
final class ExpectedSkips {
    static final String FILE = ".ci/expected-skips";

    private record Entry(Pattern test, String message) {
    }

    private final List<Entry> entries = new ArrayList<>();

    ExpectedSkips(List<String> lines) {
        for (String line : lines) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] columns = line.split(" +\\| +");
            if (columns.length != 3) {
                throw new IllegalArgumentException(FILE + ": expected TEST | MESSAGE | REASON, found: " + line);
            }
            entries.add(new Entry(Pattern.compile(Pattern.quote(columns[0]).replace("*", "\\E.*\\Q")), columns[1]));
        }
    }

    static ExpectedSkips read(Path root) throws IOException {
        return new ExpectedSkips(Files.readAllLines(root.resolve(FILE)));
    }

    /** Returns whether a test, named {@code Class#method}, may be skipped with this message. */
    boolean allows(String test, String message) {
        return entries.stream().anyMatch(entry -> entry.test().matcher(test).matches() && message.contains(entry.message()));
    }
}
