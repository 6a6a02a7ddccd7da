package dev.synod.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Holds the page on the options of all faces to the annotation. */
class FacesTest {

    private static final Path PAGE = Path.of("..", "docs", "replay.md");
    private static final Pattern NAME = Pattern.compile("`([a-z][A-Za-z]*)`");

    @Test
    void everyAttributeIsOnThePage() throws IOException {
        Set<String> documented = Files.readAllLines(PAGE).stream().dropWhile(line -> !line.startsWith("| Purpose |"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(line -> NAME.matcher(line.split("\\|")[4]).results()).map(result -> result.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(documented).isEqualTo(Arrays.stream(Conforms.class.getDeclaredMethods()).map(Method::getName)
                .collect(Collectors.toCollection(TreeSet::new)));
    }
}
