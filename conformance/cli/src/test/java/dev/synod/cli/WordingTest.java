package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps unusual phrases, second words for one thing, and the aliases of options out of the text that users see. */
@Tag("core")
class WordingTest {
    private static final String STRING = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";
    private static final Pattern TOKEN = Pattern.compile("//[^\\n]*+|/\\*.*?\\*/|'(?:[^'\\\\]|\\\\.)++'|(\"\"\".*?\"\"\"|"
            + STRING + "(?:\\s*+\\+\\s*+(?!\"\"\")" + STRING + ")*+)", Pattern.DOTALL);
    private static final Pattern AVOIDED = Pattern.compile("\\b(?:(?<![Tt]here )is no (?!longer)|(?:[Nn]obody|[Ss]omebody|[Ff]olders?"
            + "|[Ii]n the place of|whole numbers?|has no meaning|passed over|without end|for ever|every so many|(?:the|this) kit"
            + "|broken siblings?|[Uu]nusable|(?<!stay )[Uu]ndecided|UNDECIDED|UNUSABLE)\\b|(?:weaker|again|remedy) {4})"
            + "|--(?:config|timeout|within|junit|patience|class-path|failures|states|time)(?![\\w-])");

    @Tag("sweep")
    @Test
    void messagesAndTemplatesUseOrdinaryEnglish() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String half : List.of("../../conformance", "../../impl")) {
            try (Stream<Path> modules = Files.list(Path.of(half))) {
                for (Path java : modules.map(module -> module.resolve("src/main/java")).filter(Files::isDirectory).toList()) {
                    sources.addAll(Release.files(java, ".java"));
                }
            }
        }
        List<String> found = new ArrayList<>();
        for (Path source : sources) {
            inLiterals(Files.readString(source)).forEach(phrase -> found.add(source.getFileName() + ": " + phrase));
        }
        try (Stream<Path> templates = Files.walk(Path.of("src/main/resources/dev"))) {
            for (Path template : templates.filter(Files::isRegularFile).toList()) {
                inText(Files.readString(template)).forEach(phrase -> found.add(template + ": " + phrase));
            }
        }

        assertThat(sources).hasSizeGreaterThan(1000);
        assertThat(found).isEmpty();
    }

    @Test
    void phrasesAreFoundAcrossLinesButNotInCommentsOrKeys() {
        assertThat(inLiterals("""
                // "nobody reads this"
                fail('"', name + " is " + "no file", "there is no file", "folder", "x in the "
                        + "place of y", "raise --within");
                """)).containsExactly("is no ", "in the place of", "--within");
    }

    /** A literal without a space is a key or a name, which programs may read. */
    private static Stream<String> inLiterals(String source) {
        return TOKEN.matcher(source).results().map(token -> token.group(1)).filter(Objects::nonNull)
                .map(literal -> literal.replaceAll("\"\\s*\\+\\s*\"", "")).filter(text -> text.contains(" ")).flatMap(WordingTest::inText);
    }

    private static Stream<String> inText(String text) {
        return AVOIDED.matcher(text).results().map(MatchResult::group);
    }
}
