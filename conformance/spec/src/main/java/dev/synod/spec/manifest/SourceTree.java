package dev.synod.spec.manifest;

import dev.synod.spec.config.SourceText;
import dev.synod.spec.text.OneLineNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The files below a directory that can define a model. Both the search for models and the inventory start here. */
@NullMarked
public final class SourceTree {
    /** Folders that hold what builds and tools leave behind. */
    private static final Set<String> NOT_SOURCES = Set.of("target", "node_modules");

    private static final String MODULE = ".tla";
    private static final List<String> ENDINGS =
            List.of(MODULE, ".cfg", LaunchFile.EXTENSION, "manifest.json", "siblings.json");

    private final List<Path> files;

    private SourceTree(List<Path> files) {
        this.files = files;
    }

    /** Lists a directory, given whether to leave out a file or a directory. */
    public static SourceTree below(Path directory, Predicate<Path> skipped) {
        return new SourceTree(files(directory, name -> ENDINGS.stream().anyMatch(name::endsWith), skipped));
    }

    /** Returns the files whose names have an ending. Their paths begin with the directory as it was given. */
    public List<Path> files(String ending) {
        return files.stream().filter(file -> file.toString().endsWith(ending)).toList();
    }

    /** Returns the absolute paths of the Toolbox's models, without its snapshots. */
    public List<Path> launches() {
        return absolute(LaunchFile.EXTENSION).filter(LaunchFile::isCurrent).toList();
    }

    /** Returns the absolute paths of the Toolbox's models that were moved, or whose module was renamed. */
    public List<Path> strayLaunches() {
        return absolute(LaunchFile.EXTENSION).filter(file -> LaunchFile.isStray(file, textOrNothing(file))).toList();
    }

    /** Returns the absolute paths of the modules, without the Toolbox's copies. */
    public List<Path> modules() {
        return absolute(MODULE).filter(module -> LaunchFile.toolboxAround(module).isEmpty()).toList();
    }

    private Stream<Path> absolute(String ending) {
        return files(ending).stream().map(file -> file.toAbsolutePath().normalize());
    }

    /** Returns the module beside a configuration that has the longest name with which the configuration's begins. */
    public static Optional<Path> moduleBeside(Path config) {
        String name = config.getFileName().toString();
        for (int length = name.lastIndexOf('.'); length > 0; length--) {
            Path module = config.resolveSibling(name.substring(0, length) + MODULE);
            if (Files.isRegularFile(module)) {
                return Optional.of(module);
            }
        }
        return Optional.empty();
    }

    /** Returns a file's text, or none if it cannot be read. A check that needs the file reports that. */
    public static String textOrNothing(Path file) {
        try {
            return SourceText.searchable(file);
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** Returns the files below a directory that have a wanted name, in the order of their paths. */
    public static List<Path> files(Path folder, Predicate<String> wanted, Predicate<Path> skipped) {
        return files(folder, wanted, skipped, SourceTree::isNoSource);
    }

    /** Does the same, given which directories hold no sources. */
    static List<Path> files(Path folder, Predicate<String> wanted, Predicate<Path> skipped, Predicate<Path> noSource) {
        List<Path> found = new ArrayList<>();
        try {
            Path real = folder.toRealPath();
            Set<Path> linked = new HashSet<>();
            Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE,
                    new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path visited, BasicFileAttributes attributes)
                        throws IOException {
                    boolean skip = !visited.equals(folder) && (noSource.test(visited) || skipped.test(visited)
                            || Files.isSymbolicLink(visited) && isSeenElsewhere(visited.toRealPath()));
                    return skip ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                /* A link is followed once, and only to a directory that the search would miss, never upwards. */
                private boolean isSeenElsewhere(Path target) {
                    boolean isSearched = target.startsWith(real)
                            && Stream.iterate(target, each -> !each.equals(real), Path::getParent)
                                    .noneMatch(noSource);
                    return isSearched || real.startsWith(target) || !linked.add(target);
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                    return failure instanceof FileSystemLoopException ? FileVisitResult.CONTINUE
                            : super.visitFileFailed(file, failure);
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (wanted.test(file.getFileName().toString()) && !skipped.test(file)) {
                        found.add(OneLineNames.require(file));
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        found.sort(null);
        return found;
    }

    private static boolean isNoSource(Path folder) {
        String name = folder.getFileName() == null ? "" : folder.getFileName().toString();
        return NOT_SOURCES.contains(name) || name.startsWith(".") || isGenerated(folder);
    }

    /** Returns whether a check wrote the folder, in a work folder that lies among the specifications. */
    static boolean isGenerated(Path folder) {
        return folder.getParent() != null && folder.getParent().endsWith("configurations")
                && folder.getFileName().toString().matches("[0-9a-f]{8}");
    }
}
