package dev.synod.course.make;

import dev.synod.explore.search.SpecMistakes;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.spec.config.SourceText;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.tlc.ModuleScan;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.manifest.Manifest;
import dev.synod.tlc.manifest.ManifestReader;
import dev.synod.tlc.manifest.Model;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The algorithm of which a lab is made.
 *
 * @param specs  the directory of specifications
 * @param module its specification
 */
@NullMarked
public record Subject(String name, Path specs, Path module, Manifest manifest, Optional<AlgorithmProvider<?, ?>> provider,
        SpecMistakes mistakes) {

    /** Finds an algorithm by the name of its directory, and its machines on the class path. */
    public static Subject of(String name, Path specs) throws IOException {
        Path root = specs.toAbsolutePath().normalize();
        SpecFolders folders = new SpecFolders(List.of(root));
        Path file = folders.folder(name).map(folder -> folder.resolve(ManifestReader.FILE_NAME)).filter(Files::isRegularFile)
                .orElseThrow(() -> new UnusableInputException("ALGORITHM", "no directory " + name + " with a manifest in " + specs,
                        "the name of an algorithm", "see synod list, or name the directory of your specifications (--specs DIR)"));
        Manifest manifest = ManifestReader.read(file);
        Optional<AlgorithmProvider<?, ?>> provider = Algorithms.all().stream().filter(known -> known.name().equals(name)).findFirst();
        Path module = provider.isPresent() ? folders.module(provider.get().spec()) : specification(name, file, manifest);
        return new Subject(name, root, module, manifest, provider, new SpecMistakes(manifest));
    }

    /** Returns the module that a model MCX stands on, or else the model's own. */
    private static Path specification(String name, Path file, Manifest manifest) throws IOException {
        Model first = manifest.listed().stream().findFirst()
                .orElseThrow(() -> new UnusableInputException(file.toString(), "no model of " + name,
                "one that gives the constants their values", "add one"));
        String bare = first.moduleName().replaceFirst("^MC", "") + ".tla";
        return ModuleScan.files(first.module(), List.of()).stream().filter(module -> module.endsWith(bare)).findFirst()
                .orElse(first.module().toAbsolutePath().normalize());
    }

    String moduleName() {
        return module.getFileName().toString().replaceFirst("\\.tla$", "");
    }

    /** Returns the path of a module in the directory of specifications. */
    String path(Path file) {
        return specs.relativize(file.toAbsolutePath().normalize()).toString().replace('\\', '/');
    }

    ResolvedSpec resolved() {
        return mistakes.source(module).resolve(Overrides.NONE);
    }

    /** Returns the first comment of the specification, which describes the algorithm, as a block of Markdown. */
    String description() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line : SourceText.read(module).lines().dropWhile(line -> !line.contains("MODULE")).skip(1).toList()) {
            if (!line.startsWith("(*") && !line.startsWith("\\*")) {
                break;
            } else if (!line.startsWith("(***")) {
                lines.add(("    " + line.replaceAll("^(\\(|\\\\)\\* ?|\\*\\)\\s*$", "")).stripTrailing());
            }
        }
        return lines.isEmpty() ? "Describe the algorithm here." : String.join("\n", lines);
    }

    /** Returns the comment behind a position on its line, or else the lines of comment directly above it, as one line. */
    static String comment(ResolvedSpec spec, Position at) {
        List<String> lines = spec.sources().getOrDefault(at.module(), List.of());
        if (at.line() < 1 || at.line() > lines.size()) {
            return "";
        } else if (at.line() == at.endLine() && lines.get(at.line() - 1).contains("\\*")) {
            int column = lines.get(at.line() - 1).indexOf("\\*");
            return Stream.concat(Stream.of(lines.get(at.line() - 1)),
                            lines.stream().skip(at.line()).takeWhile(line -> line.startsWith(" ".repeat(column) + "\\*")))
                    .map(line -> line.substring(column + 2).strip()).collect(Collectors.joining(" "));
        }
        List<String> above = new ArrayList<>();
        for (int i = at.line() - 2; i >= 0 && lines.get(i).strip().startsWith("\\*"); i--) {
            above.add(0, lines.get(i).strip().substring(2).strip());
        }
        return String.join(" ", above);
    }
}
