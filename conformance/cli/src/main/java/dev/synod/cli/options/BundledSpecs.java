package dev.synod.cli.options;

import dev.synod.files.OutputFile;
import dev.synod.tlc.ContentHash;
import dev.synod.tlc.Folders;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.Words;
import dev.synod.tlc.check.WorkFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * The specifications that come with the command line, so that a recorded trace can be replayed in any folder. TLC reads files,
 * and so do people who follow a story to its line: they are unpacked once, and stay.
 */
public final class BundledSpecs {
    private static final String FOLDER = "specs";

    private BundledSpecs() {
    }

    /**
     * Returns the folder with the specifications; empty if this program was packaged without them.
     */
    public static Optional<Path> folder() {
        return bundled(FOLDER);
    }

    /** Returns the folder with the recorded traces of these specifications; empty likewise. */
    public static Optional<Path> traces() {
        return bundled("traces");
    }

    /** Returns the jar or the directory of classes from which this program runs. */
    public static Optional<Path> program() {
        try {
            return Optional.of(Path.of(BundledSpecs.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static Optional<Path> bundled(String name) {
        return program().flatMap(own -> {
            if (Files.isDirectory(own)) {
                return Optional.of(own.resolve(name)).filter(Files::isDirectory);
            }
            try (JarFile jar = new JarFile(own.toFile())) {
                return unpacked(jar, WorkFiles.cache(), name);
            } catch (IOException e) {
                throw new UnusableInputException("the bundled " + name, "that they cannot be unpacked: " + Words.why(e),
                        "a cache directory with free space", "name another with XDG_CACHE_HOME");
            }
        });
    }

    /**
     * Unpacks the specifications of a jar, unless the same ones are there already.
     *
     * @param cache the folder for unpacked specifications of all versions
     */
    public static Optional<Path> unpacked(JarFile jar, Path cache) throws IOException {
        return unpacked(jar, cache, FOLDER);
    }

    private static Optional<Path> unpacked(JarFile jar, Path cache, String name) throws IOException {
        List<JarEntry> entries = Collections.list(jar.entries()).stream()
                .filter(entry -> entry.getName().startsWith(name + "/") && !entry.isDirectory()).toList();
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        ContentHash hash = new ContentHash();
        entries.forEach(entry -> hash.add(entry.getName(), Long.toHexString(entry.getCrc())));
        Path folder = cache.resolve(name + "-" + hash.hex().substring(0, 12));
        if (Files.isDirectory(folder)) {
            return Optional.of(folder);
        }
        Files.createDirectories(cache);
        // It appears whole or not at all, whoever else does the same at the same time.
        Path part = Files.createTempDirectory(cache, "part");
        for (JarEntry entry : entries) {
            Path file = part.resolve(entry.getName().substring(name.length() + 1)).normalize();
            if (!file.startsWith(part)) {
                throw new IOException(entry.getName());
            }
            Files.createDirectories(file.getParent());
            try (InputStream in = jar.getInputStream(entry)) {
                OutputFile.copy(in, file);
            }
        }
        try {
            OutputFile.move(part, folder);
        } catch (IOException e) {
            Folders.delete(part);
            if (!Files.isDirectory(folder)) {
                throw e;
            }
        }
        return Optional.of(folder);
    }
}
