package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The links between the project's pages. */
class PagesTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern LISTING = Pattern.compile("^```.*?^```", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern LINK = Pattern.compile("\\[[^\\[\\]]*]\\((?!\\w+:)(([^)\\s#]*)(?:#([^)\\s]*))?)\\)");
    private static final Pattern HEADING = Pattern.compile("^#+ (.*)$", Pattern.MULTILINE);
    /** Folders without pages of ours. */
    private static final Set<String> PASSED_OVER = Set.of("target", ".git", "node_modules");

    @Test
    void everyLinkLeadsToAFileAndAHeading() throws IOException {
        List<Path> pages = pages(ROOT);

        assertThat(pages).contains(ROOT.resolve("README.md"), ROOT.resolve("CONTRIBUTING.md"));
        assertThat(broken(pages)).isEmpty();
    }

    @Test
    void aLinkToNowhereIsFound(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("there.md"), "## A `part`, too\n```\n# comment\n```\n");
        Path page = Files.writeString(folder.resolve("page.md"),
                "# Here\n[a](there.md#a-part-too), [b](gone.md), [c](https://example.org), [d](#here), [e](#gone), [f](there.md#comment)\n"
                        + "```\n[g](listed.md)\n```\n");

        assertThat(broken(pages(folder))).containsExactly(page + ": gone.md", page + ": #gone", page + ": there.md#comment");
    }

    @Test
    void theIndexListsEveryPageOfTheManual() throws IOException {
        Path manual = ROOT.resolve("conformance/docs");
        String index = Files.readString(manual.resolve("README.md"));

        assertThat(pages(manual)).filteredOn(page -> !page.endsWith("README.md")).isNotEmpty()
                .allSatisfy(page -> assertThat(index).contains("](" + page.getFileName() + ")"));
    }

    static List<Path> pages(Path folder) throws IOException {
        List<Path> pages = new ArrayList<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return PASSED_OVER.contains(directory.getFileName().toString())
                        ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".md")) {
                    pages.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return pages;
    }

    private static List<String> broken(List<Path> pages) throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            Matcher link = LINK.matcher(prose(page));
            while (link.find()) {
                Path target = link.group(2).isEmpty() ? page : page.resolveSibling(link.group(2));
                String anchor = link.group(3);
                if (!Files.exists(target) || anchor != null && target.toString().endsWith(".md") && !anchors(target).contains(anchor)) {
                    broken.add(page + ": " + link.group(1));
                }
            }
        }
        return broken;
    }

    private static String prose(Path page) throws IOException {
        return LISTING.matcher(Files.readString(page)).replaceAll("");
    }

    /** Returns the anchors that GitHub gives to the headings of a page. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(prose(page)).results()
                .map(heading -> heading.group(1).strip().toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-')).toList();
    }
}
