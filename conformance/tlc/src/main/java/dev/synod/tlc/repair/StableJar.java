package dev.synod.tlc.repair;

import dev.synod.files.OutputException;
import dev.synod.files.OutputFile;
import dev.synod.files.UserTemporaryFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;

/** Writes a jar whose name and bytes depend only on its entries, so that runs and processes can share it. */
@NullMarked
public final class StableJar {
    private static final int JAR_YEAR = 2000;
    private static final long JAR_TIME = 946_684_800_000L;

    private StableJar() {
    }

    /** Returns the user's folder for such jars. */
    public static Path folder() throws IOException {
        return UserTemporaryFolder.get();
    }

    /** Returns the bytes of a jar with these files, in the order of their names. */
    public static byte[] content(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(LocalDateTime.of(JAR_YEAR, 1, 1, 0, 0));
                zip.putNextEntry(entry);
                zip.write(file.getValue());
                zip.closeEntry();
            }
        }
        return bytes.toByteArray();
    }

    /** Returns the jar with this content in a folder, and writes it unless it is there and intact. */
    public static Path in(Path folder, String name, byte[] content) throws IOException {
        Files.createDirectories(folder);
        Path jar = folder.resolve(name + "-" + Integer.toHexString(Arrays.hashCode(content)) + ".jar");
        if (!has(jar, content)) {
            Path made = Files.createTempFile(folder, name, ".jar");
            OutputFile.write(made, content);
            // Archives of classes are made for a jar of this time.
            Files.setLastModifiedTime(made, FileTime.fromMillis(JAR_TIME));
            try {
                OutputFile.move(made, jar);
            } catch (OutputException e) {
                if (!(e.getCause() instanceof AccessDeniedException)) {
                    throw e;
                }
                // Windows does not replace a file that is in use: another process has made the same jar meanwhile, or ours will do.
                return has(jar, content) ? jar : made;
            }
        }
        return jar;
    }

    private static boolean has(Path jar, byte[] content) throws IOException {
        return Files.isRegularFile(jar) && Arrays.equals(Files.readAllBytes(jar), content);
    }
}
