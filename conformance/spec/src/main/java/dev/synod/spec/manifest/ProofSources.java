package dev.synod.spec.manifest;

import dev.synod.spec.cache.UserCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the files that may have proofs. A run that passes says that all of them hold, so this search is wider than that for models: it
 * enters hidden folders, and takes an extension in any case. It leaves out only the copies that tools make.
 */
@NullMarked
public final class ProofSources {
    /** Git, tlapm and the editors' local history keep earlier versions of the modules here. */
    private static final Set<String> HISTORIES = Set.of(".git", ".tlacache", ".history");
    /** A folder of such a name is a build's output only if that build's file lies beside it. */
    private static final Map<String, String> BUILD_FILES = Map.of("target", "pom.xml", "node_modules", "package.json");

    private ProofSources() {
    }

    /** Returns the absolute paths of the modules below a folder, in order, given whether to leave out a file or a folder. */
    public static List<Path> below(Path folder, Predicate<Path> skipped) {
        return SourceTree.files(folder.toAbsolutePath().normalize(), name -> name.toLowerCase(Locale.ROOT).endsWith(".tla"), skipped,
                ProofSources::holdsCopies);
    }

    private static boolean holdsCopies(Path folder) {
        String name = String.valueOf(folder.getFileName());
        String buildFile = BUILD_FILES.get(name);
        boolean isBuildOutput = buildFile != null && Files.isRegularFile(folder.resolveSibling(buildFile));
        return isBuildOutput || HISTORIES.contains(name) || SourceTree.isGenerated(folder) || UserCache.usual().contains(folder);
    }
}
