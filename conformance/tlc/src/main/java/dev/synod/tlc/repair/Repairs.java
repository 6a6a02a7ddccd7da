package dev.synod.tlc.repair;

import dev.synod.files.OutputException;
import dev.synod.files.OutputFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The repairs that a tla2tools needs: those of the faults that it is found to have. Asked for a class of TLC's, they give it
 * with calls of our methods in it.
 */
public final class Repairs {
    private static final String SYMPTOMS = "tlc2.value.impl.Symptoms";
    private static final String CLASS = ".class";
    private static final List<String> OURS = List.of("tlc2/value/impl/Internals", "tlc2/value/impl/RepairedValues",
            "tlc2/value/impl/RepairedValues$LastElements", SearchChanges.STEPS, SearchChanges.LIVENESS, "tlc2/tool/liveness/FairBehaviors",
            "tlc2/tool/liveness/FairBehaviors$Key", "tlc2/tool/liveness/FairBehaviors$Node", "tlc2/tool/liveness/FairBehaviors$Frame",
            "tlc2/tool/liveness/FairBehaviors$Component");
    private static final int JAR_YEAR = 2000;
    private static final long JAR_TIME = 946_684_800_000L;
    private static final Map<Path, Repairs> KNOWN = new ConcurrentHashMap<>();

    private final Path tools;
    private final Set<TlcFault> faults;
    private final Map<String, byte[]> classes = new HashMap<>();

    private Repairs(Path tools, Set<TlcFault> faults) {
        this.tools = tools;
        this.faults = faults;
    }

    /**
     * Returns the repairs that some tools need.
     *
     * @param tools the jar, or folder of classes, that TLC is in
     * @return the repairs; none if the tools have no fault, or cannot be asked
     */
    public static Repairs of(Path tools) {
        return KNOWN.computeIfAbsent(tools.toAbsolutePath().normalize(), path -> new Repairs(path, symptoms(path)));
    }

    /** Returns the faults that the tools have. */
    public Set<TlcFault> faults() {
        return Set.copyOf(faults);
    }

    /** Returns the names of the classes that are repaired, as in a class file. */
    private Set<String> changed() {
        return faults.stream().flatMap(f -> f.patches().stream()).map(Change::type)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns a class of the tools with the repairs.
     *
     * @param type the class, as in a class file
     * @return its code; empty if nothing in it is repaired
     */
    public synchronized Optional<byte[]> repaired(String type) {
        if (!changed().contains(type)) {
            return Optional.empty();
        }
        return Optional.of(classes.computeIfAbsent(type, t -> Patcher.patched(read(t), faults.stream()
                .flatMap(f -> f.patches().stream()).filter(p -> p.type().equals(t)).toList())));
    }

    /**
     * Returns a jar with the repaired classes and those of ours that they call, to be put on a class path before the tools.
     *
     * @return the jar; empty if nothing is repaired
     */
    public Optional<Path> jar() throws IOException {
        return jar(Path.of(System.getProperty("java.io.tmpdir"), "synod-" + System.getProperty("user.name")));
    }

    /** Returns the jar in a folder, which is made if it is not there. */
    synchronized Optional<Path> jar(Path folder) throws IOException {
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        byte[] content = content();
        Files.createDirectories(folder);
        Path jar = folder.resolve("tlc-repairs-" + Integer.toHexString(Arrays.hashCode(content)) + ".jar");
        if (!Files.isRegularFile(jar) || !Arrays.equals(Files.readAllBytes(jar), content)) {
            Path made = Files.createTempFile(folder, "repairs", ".jar");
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
                return Optional.of(Files.isRegularFile(jar) && Arrays.equals(Files.readAllBytes(jar), content) ? jar : made);
            }
        }
        return Optional.of(jar);
    }

    private byte[] content() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String type : changed()) {
                entry(zip, type, repaired(type).orElseThrow());
            }
            for (String type : OURS) {
                try (InputStream in = Repairs.class.getResourceAsStream("/" + type + CLASS)) {
                    entry(zip, type, in.readAllBytes());
                }
            }
        }
        return bytes.toByteArray();
    }

    private static void entry(ZipOutputStream zip, String type, byte[] code) throws IOException {
        ZipEntry entry = new ZipEntry(type + CLASS);
        entry.setTimeLocal(LocalDateTime.of(JAR_YEAR, 1, 1, 0, 0));
        zip.putNextEntry(entry);
        zip.write(code);
        zip.closeEntry();
    }

    private byte[] read(String type) {
        try (URLClassLoader loader = new URLClassLoader(new URL[] {url(tools)}, null);
                InputStream in = loader.getResourceAsStream(type + CLASS)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the faults that the tools show when they are tried. They run in a class loader of their own, since they keep their
     * state in static fields.
     */
    private static Set<TlcFault> symptoms(Path tools) {
        Set<TlcFault> found = EnumSet.noneOf(TlcFault.class);
        try (URLClassLoader loader = new Beside(new URL[] {url(tools), here()})) {
            Class<?> symptoms = loader.loadClass(SYMPTOMS);
            for (TlcFault fault : TlcFault.values()) {
                try {
                    if ((boolean) symptoms.getMethod(fault.probe()).invoke(null) && fits(fault, loader)) {
                        found.add(fault);
                    }
                } catch (ReflectiveOperationException | LinkageError e) {
                    // These tools are built otherwise, and what would repair the fault does not fit them.
                    continue;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException | LinkageError e) {
            return found;
        }
        return found;
    }

    /** Returns whether the tools have all the code that the repair of a fault edits. */
    private static boolean fits(TlcFault fault, ClassLoader tools) throws IOException {
        for (Change change : fault.patches()) {
            try (InputStream in = tools.getResourceAsStream(change.type() + CLASS)) {
                if (in == null || !Patcher.fits(in.readAllBytes(), change)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the jar or folder with the kit's own methods. */
    static URL here() {
        return Repairs.class.getProtectionDomain().getCodeSource().getLocation();
    }

    private static URL url(Path path) {
        try {
            return path.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException("unusable path " + path, e);
        }
    }

    /** Loads the probes beside the examined tools, and nothing of the tools that this program uses itself. */
    private static final class Beside extends URLClassLoader {
        Beside(URL[] urls) {
            super("synod-symptoms", urls, ClassLoader.getPlatformClassLoader());
        }
    }
}
