package dev.synod.tlc.process;

import dev.synod.spec.library.BundledModules;
import dev.synod.tlc.TlaTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.NullMarked;

/** Tells where TLC will find a module: in the root module's folder, in a library folder, in a jar, or last among the bundled ones. */
@NullMarked
final class LibraryPath {
    private static final String EXTENSION = ".tla";
    private static final String OF_COMMUNITY_JAR = "tlc2/overrides/SequencesExt.class";

    private LibraryPath() {
    }

    static List<Path> folders(Path module, List<Path> library) {
        return Stream.concat(Stream.of(module.toAbsolutePath().getParent()), library.stream())
                .filter(folder -> Files.isDirectory(folder) && !folder.endsWith(BundledModules.FOLDER)).toList();
    }

    /** Returns the bundled modules for which the user has no other. */
    static List<String> bundled(Path module, List<Path> library) {
        return notShadowed(module, library, library.stream().filter(Files::isRegularFile).toList());
    }

    /** Returns the modules that mean what the bundled ones do: those, and their originals in the CommunityModules jar. */
    static List<String> known(Path module, List<Path> library) {
        return notShadowed(module, library,
                library.stream().filter(jar -> Files.isRegularFile(jar) && !entries(jar).contains(OF_COMMUNITY_JAR)).toList());
    }

    private static List<String> notShadowed(Path module, List<Path> library, List<Path> jars) {
        Set<String> packed = jars.stream().flatMap(jar -> entries(jar).stream()).collect(Collectors.toSet());
        List<Path> folders = folders(module, library);
        return BundledModules.names().stream().filter(name -> !packed.contains(name + EXTENSION) && !isIn(folders, name)).toList();
    }

    /** Returns whether a module is a standard one, or in a folder or jar of the user's. */
    static boolean has(TlaTools tools, Path module, List<Path> library, String name) {
        return isIn(folders(module, library), name)
                || entries(tools.classPath()).contains("tla2sany/StandardModules/" + name + EXTENSION)
                || library.stream().filter(Files::isRegularFile).anyMatch(jar -> entries(jar).contains(name + EXTENSION));
    }

    private static boolean isIn(List<Path> folders, String name) {
        return folders.stream().anyMatch(folder -> Files.isRegularFile(folder.resolve(name + EXTENSION)));
    }

    private static Set<String> entries(Path jar) {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.stream().map(ZipEntry::getName).collect(Collectors.toSet());
        } catch (IOException notAJar) {
            // Java skips such an entry of the class path too.
            return Set.of();
        }
    }
}
