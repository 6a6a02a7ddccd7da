package dev.synod.cli;

import dev.synod.cli.options.SpecsOption;
import dev.synod.prove.run.ProofFiles;
import dev.synod.prove.run.ProofFiles.Content;
import dev.synod.spec.finding.NearestNames;
import dev.synod.spec.manifest.ProofSources;
import dev.synod.spec.text.OneLineNames;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The modules that the arguments of {@code synod prove} select, and those with theorems that they leave out. */
@NullMarked
final class ProofSelection {
    private static final int NAMED = 10;

    private final SpecsOption specs;
    private final List<Path> library;
    private final String invariant;
    private final List<Path> modules = new ArrayList<>();
    private final List<Path> bare = new ArrayList<>();
    private final List<Path> excluded = new ArrayList<>();

    ProofSelection(List<String> paths, List<String> exclusions, SpecsOption specs, List<Path> library, String invariant)
            throws IOException {
        this.library = library;
        this.invariant = invariant;
        this.specs = specs;
        for (String path : paths.isEmpty() ? List.of(specs.named().toString()) : paths) {
            add(path);
        }
        List<Path> all = List.copyOf(modules);
        for (String glob : exclusions) {
            List<Path> matching = matching(glob, all);
            if (matching.isEmpty()) {
                throw new UnusableInputException("--exclude", glob + ", which matches no module with a proof",
                        "a module, a directory, or a pattern with * and ?", "correct it, or leave it out");
            }
            matching.stream().filter(modules::remove).forEach(excluded::add);
        }
        if (modules.isEmpty()) {
            throw new UnusableInputException("--exclude", "that all modules are excluded", "one that is left", "exclude fewer");
        }
    }

    List<Path> modules() {
        return modules;
    }

    /** Returns the lines that name what is not checked. */
    List<String> omissions() {
        List<String> lines = new ArrayList<>();
        if (!excluded.isEmpty()) {
            lines.add("Excluded: " + names(excluded));
        }
        if (!bare.isEmpty()) {
            lines.add("Not checked, because their theorems have no proofs: " + names(bare));
        }
        return lines;
    }

    private static String names(List<Path> files) {
        return files.stream().limit(NAMED).map(ProofSelection::name).collect(Collectors.joining(", "))
                + (files.size() > NAMED ? " and " + (files.size() - NAMED) + " more" : "");
    }

    static String name(Path module) {
        return String.valueOf(module.getFileName()).replaceFirst("[.]tla$", "");
    }

    private void add(String path) throws IOException {
        if (Files.isRegularFile(Path.of(path))) {
            modules.add(Path.of(path));
            return;
        }
        boolean folder = Files.isDirectory(Path.of(path));
        int before = modules.size();
        for (Path module : modulesBelow(folder ? Path.of(path) : specs.folder(List.of(path)))) {
            if (folder || module.resolveSibling("").endsWith(path) || module.endsWith(path + ProofFiles.PROOF)) {
                Content content = ProofFiles.content(module, library, invariant);
                if (content != Content.NOTHING) {
                    (content == Content.PROOFS ? modules : bare).add(module);
                }
            }
        }
        if (modules.size() == before) {
            List<String> known = new ArrayList<>(specs.algorithms());
            modulesBelow(specs.folder(List.of(path))).stream().filter(module -> module.toString().endsWith(ProofFiles.PROOF))
                    .forEach(module -> known.add(String.valueOf(module.getFileName()).replace(ProofFiles.PROOF, "")));
            known.removeIf(path::equals);
            throw new UnusableInputException(path, "no proof there", "a module with a proof, or a directory with such modules"
                    + (known.isEmpty() ? "" : ", or " + NearestNames.oneOf(path, known)), "name one, or write it");
        }
    }

    /** Returns the modules below a folder, in order. Of the folders with copies it returns only the files {@code X_proof.tla}. */
    private static List<Path> modulesBelow(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        Path absolute = folder.toAbsolutePath().normalize();
        Set<Path> found = new TreeSet<>();
        ProofSources.below(folder, path -> false).forEach(module -> found.add(folder.resolve(absolute.relativize(module))));
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(file -> file.toString().endsWith(ProofFiles.PROOF)).map(OneLineNames::require).forEach(found::add);
        }
        return List.copyOf(found);
    }

    /** A pattern matches a module if it matches consecutive names in its path, with or without the extension. */
    private static List<Path> matching(String glob, List<Path> all) {
        PathMatcher matcher;
        try {
            matcher = FileSystems.getDefault().getPathMatcher("glob:" + glob.replaceAll("^[.]/|/$|[.]tla$", ""));
        } catch (PatternSyntaxException e) {
            throw new UnusableInputException("--exclude", glob + " (" + e.getDescription() + ")", "a pattern with * and ?", "correct it");
        }
        return all.stream().filter(module -> hasMatch(module.resolveSibling(name(module)), matcher)).toList();
    }

    private static boolean hasMatch(Path path, PathMatcher matcher) {
        Path parent = path.getParent();
        int names = path.getNameCount();
        return matcher.matches(path) || IntStream.range(0, names).anyMatch(from -> matcher.matches(path.subpath(from, names)))
                || parent != null && hasMatch(parent, matcher);
    }
}
