package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the third-party notices for some jars, from the entries in {@code libraries.txt} and the jars' own licence files. */
final class Notices {
    static final Path FOLDER = Path.of("src", "test", "resources", "notices");
    private static final String APACHE = "Apache-2.0";
    private static final String RULE = "=".repeat(100);

    private final List<Library> libraries;

    /** An entry of {@code libraries.txt}, which describes its format. */
    record Library(List<String> lines) {
        Stream<String> values(String key) {
            return lines.stream().filter(line -> line.startsWith(key + ": ")).map(line -> line.substring(key.length() + 2));
        }

        boolean has(BundledJar jar) {
            return values("artifacts").map(line -> List.of(line.split(" ")))
                    .anyMatch(words -> words.get(0).equals(jar.group()) && words.subList(1, words.size()).contains(jar.artifact()));
        }

        List<String> remarks() {
            return lines.stream().skip(1).filter(line -> !line.matches("(artifacts|declared|texts): .*")).toList();
        }
    }

    Notices(String entries) {
        libraries = Stream.of(entries.split("\\R\\R")).filter(entry -> !entry.startsWith("#"))
                .map(entry -> new Library(entry.lines().toList())).toList();
    }

    List<Library> libraries() {
        return libraries;
    }

    /** Returns the notices of an artifact, and fails for a jar whose entry is missing or out of date. */
    String of(String artifact, List<BundledJar> jars) throws IOException {
        assertThat(jars).filteredOn(jar -> libraries.stream().noneMatch(library -> library.has(jar)))
                .as("the jars in %s without an entry in %s", artifact, FOLDER.resolve("libraries.txt")).isEmpty();
        StringBuilder out = new StringBuilder(artifact + " contains these libraries. Their licence texts and notices follow the list.\n"
                + "Their source code is at the given addresses. Synod itself is under the Apache License 2.0, in META-INF/LICENSE.\n");
        Set<String> texts = new TreeSet<>();
        Map<String, List<String>> ownFiles = new LinkedHashMap<>();
        for (Library library : libraries) {
            List<BundledJar> bundled = jars.stream().filter(library::has).sorted(Comparator.comparing(BundledJar::artifact)).toList();
            if (bundled.isEmpty()) {
                continue;
            }
            assertThat(library.remarks()).as(library.lines().get(0)).anyMatch(line -> line.startsWith("Copyright"));
            assertThat(library.values("texts")).as("the texts of %s", library.lines().get(0)).isNotEmpty();
            library.values("texts").forEach(names -> texts.addAll(List.of(names.split(" "))));
            out.append('\n').append(library.lines().get(0)).append('\n');
            for (BundledJar jar : bundled) {
                assertThat(library.values("declared")).as("the licences that %s declares", jar).contains(jar.declaredLicences());
                out.append("    ").append(jar).append('\n');
                jar.legalFiles().forEach((name, text) ->
                        ownFiles.computeIfAbsent(tidy(text), unused -> new ArrayList<>()).add(name + " of " + jar.artifact()));
            }
            library.remarks().forEach(line -> out.append("    ").append(line).append('\n'));
        }
        String apache = tidy(Files.readString(Release.PROJECT.resolve("LICENSE")));
        for (String name : texts) {
            section(out, name, name.equals(APACHE) ? apache : tidy(Files.readString(FOLDER.resolve(name + ".txt"))));
        }
        ownFiles.forEach((text, names) -> {
            if (!texts.contains(APACHE) || !words(apache).startsWith(words(text))) {
                section(out, String.join("\n", names), text);
            }
        });
        return out.toString();
    }

    private static void section(StringBuilder out, String heading, String text) {
        out.append(String.join("\n", "", RULE, heading, RULE, "", text, ""));
    }

    private static String tidy(String text) {
        return text.lines().map(String::stripTrailing).dropWhile(String::isEmpty).collect(Collectors.joining("\n")).stripTrailing();
    }

    /** Copies of the Apache License differ in their layout and in the scheme of its address. */
    private static String words(String text) {
        return text.replaceAll("\\s+|https?", "");
    }
}
