package dev.synod.files;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps what was computed from jars for the user's later processes, until one of the jars or Java changes. */
@NullMarked
public final class JarMemo {
    private JarMemo() {
    }

    /** Computes a value from the jars alone. */
    public interface Computation<E extends Exception> {
        /** Returns the value. */
        byte[] compute() throws E;
    }

    /**
     * Returns a kept value, or computes and keeps it. Nothing is kept for a directory of classes, or where no file can be written.
     *
     * @param what tells this value from others of the same jars
     * @param jars all that the value depends on, including the code that computes it
     */
    public static <E extends Exception> byte[] of(String what, List<Path> jars, Computation<E> computation) throws E {
        if (!jars.stream().allMatch(Files::isRegularFile)) {
            return computation.compute();
        }
        String stamp;
        Path file;
        try {
            stamp = stamp(what, jars);
            file = file(what, jars);
        } catch (IOException e) {
            return computation.compute();
        }
        byte[] value = read(file, stamp);
        if (value == null) {
            value = computation.compute();
            write(file, stamp, value);
        }
        return value;
    }

    /** Does the same for a text. */
    public static String text(String what, List<Path> jars, Supplier<String> computation) {
        return new String(of(what, jars, () -> computation.get().getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    /** A new build of the same jars replaces the file of the last one. */
    static Path file(String what, List<Path> jars) throws IOException {
        return UserTemporaryFolder.get().resolve("memo-" + Integer.toHexString((what + jars).hashCode()));
    }

    private static String stamp(String what, List<Path> jars) throws IOException {
        StringBuilder stamp = new StringBuilder(what).append(System.getProperty("java.runtime.version"));
        for (Path jar : jars) {
            // Reproducible builds and copies keep the time of modification, but nothing keeps that of the last status change.
            boolean unix = jar.getFileSystem().supportedFileAttributeViews().contains("unix");
            FileTime changed = (FileTime) Files.getAttribute(jar, unix ? "unix:ctime" : "creationTime");
            stamp.append(List.of(jar.toAbsolutePath(), Files.size(jar), Files.getLastModifiedTime(jar).to(TimeUnit.NANOSECONDS),
                    changed.to(TimeUnit.NANOSECONDS)));
        }
        return stamp.toString();
    }

    private static byte @Nullable [] read(Path file, String stamp) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            boolean current = in.readUTF().equals(stamp);
            long checksum = in.readLong();
            byte[] value = in.readAllBytes();
            return current && checksum == checksum(value) ? value : null;
        } catch (IOException e) {
            return null;
        }
    }

    private static void write(Path file, String stamp, byte[] value) {
        try {
            OutputFile.write(file, stream -> {
                DataOutputStream out = new DataOutputStream(stream);
                out.writeUTF(stamp);
                out.writeLong(checksum(value));
                out.write(value);
            });
        } catch (IOException e) {
            // The next process computes the value again.
        }
    }

    private static long checksum(byte[] value) {
        CRC32 checksum = new CRC32();
        checksum.update(value);
        return checksum.getValue();
    }
}
