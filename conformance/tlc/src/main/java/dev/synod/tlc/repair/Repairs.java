package dev.synod.tlc.repair;

import dev.synod.files.EncodedText;
import dev.synod.files.JarMemo;
import dev.synod.spec.source.UnicodeStrings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.shaded.asm.ClassReader;
import synod.shaded.asm.ClassVisitor;
import synod.shaded.asm.Opcodes;

/**
 * The repairs that a tla2tools needs: those of the faults that it is found to have. Asked for a class of TLC's, they give it
 * with calls of our methods in it.
 */
public final class Repairs {
    private static final String SYMPTOMS = "tlc2/value/impl/Symptoms";
    private static final String CLASS = ".class";
    /** The packages of TLC that have classes of ours. The POM says why the jar has those below {@link #RESOURCES}. */
    private static final List<String> SHARED_PACKAGES = List.of("tlc2/value/impl/", "tlc2/tool/liveness/");
    private static final String RESOURCES = "META-INF/synod-tlc/";
    private static final List<String> OURS = List.of("tlc2/value/impl/Internals", "tlc2/value/impl/RepairedValues",
            "tlc2/value/impl/RepairedValues$LastElements", SearchChanges.STEPS, SearchChanges.LIVENESS, "tlc2/tool/liveness/FairBehaviors",
            "tlc2/tool/liveness/FairBehaviors$Key", "tlc2/tool/liveness/FairBehaviors$Node", "tlc2/tool/liveness/FairBehaviors$Frame",
            "tlc2/tool/liveness/FairBehaviors$Component", SearchChanges.EXIT, SearchChanges.EXCEPT_AT, SearchChanges.EXCEPT_AT + "$Binding",
            SearchChanges.TUPLES, SearchChanges.CONFIG_STRINGS);
    private static final Map<Path, Repairs> KNOWN = new ConcurrentHashMap<>();

    private final Path tools;
    private final Set<TlcFault> faults;
    private final Map<String, byte[]> classes = new HashMap<>();
    private byte[] content;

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
        return KNOWN.computeIfAbsent(tools.toAbsolutePath().normalize(), path -> new Repairs(path, keptSymptoms(path)));
    }

    private static Set<TlcFault> keptSymptoms(Path tools) {
        return JarMemo.text("faults", sources(tools), () -> symptoms(tools).stream().map(TlcFault::name).collect(Collectors.joining("\n")))
                .lines().map(TlcFault::valueOf).collect(Collectors.toCollection(() -> EnumSet.noneOf(TlcFault.class)));
    }

    /** Returns all that the repairs of some tools are made from. */
    private static List<Path> sources(Path tools) {
        return List.of(tools, source(Repairs.class), source(EncodedText.class), source(UnicodeStrings.class),
                source(tlc2.TLC.class));
    }

    private static Path source(Class<?> type) {
        URL location = type.getProtectionDomain().getCodeSource().getLocation();
        try {
            return Path.of(location.toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("invalid code source " + location, e);
        }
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
        return jar(StableJar.folder());
    }

    /** Returns the jar in a folder, which is made if it is not there. */
    synchronized Optional<Path> jar(Path folder) throws IOException {
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        if (content == null) {
            content = JarMemo.of("repairs " + faults, sources(tools), () -> StableJar.content(files()));
        }
        return Optional.of(StableJar.in(folder, "tlc-repairs", content));
    }

    /** Returns whether the jar also adds features of current TLC. It does for the release that Synod is compiled against. */
    public boolean isExtended() {
        return faults.contains(TlcFault.STALE_ARGUMENT) && source(tlc2.TLC.class).equals(tools);
    }

    private Map<String, byte[]> files() throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        Stream.concat(faults.stream().flatMap(fault -> fault.patches().stream()),
                        isExtended() ? Extensions.changes().stream() : Stream.empty()).collect(Collectors.groupingBy(Change::type))
                .forEach((type, changes) -> files.put(type + CLASS, Patcher.patched(read(type), changes)));
        for (String type : OURS) {
            files.put(type + CLASS, ours(type));
        }
        for (String type : isExtended() ? Extensions.classes() : List.<String>of()) {
            List<String> nest = new ArrayList<>(List.of(type));
            new ClassReader(ours(type)).accept(new ClassVisitor(Opcodes.ASM9) {
                @Override
                public void visitNestMember(String member) {
                    nest.add(member);
                }
            }, ClassReader.SKIP_CODE);
            for (String member : nest) {
                files.put(member + CLASS, ours(member));
            }
        }
        return files;
    }

    private static byte[] ours(String type) throws IOException {
        String root = SHARED_PACKAGES.stream().anyMatch(type::startsWith) ? RESOURCES : "";
        // On a module path, only the loader finds the classes of other modules.
        try (InputStream in = Repairs.class.getClassLoader().getResourceAsStream(root + type + CLASS)) {
            if (in == null) {
                throw new IllegalStateException("this build of Synod lacks " + root + type + CLASS + "; build it with Maven");
            }
            return in.readAllBytes();
        }
    }

    /** Opens the jar anew. A class loader that had used the cached one would close it under other threads that read from it. */
    private static byte[] bytes(URL resource) throws IOException {
        URLConnection connection = resource.openConnection();
        connection.setUseCaches(false);
        try (InputStream in = connection.getInputStream()) {
            return in.readAllBytes();
        }
    }

    private byte[] read(String type) {
        try (URLClassLoader loader = new URLClassLoader(new URL[] {url(tools)}, null)) {
            return bytes(loader.getResource(type + CLASS));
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
            Class<?> symptoms = loader.loadClass(SYMPTOMS.replace('/', '.'));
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
            URL code = tools.getResource(change.type() + CLASS);
            if (code == null || !Patcher.fits(bytes(code), change)) {
                return false;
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
            throw new IllegalStateException("invalid path " + path, e);
        }
    }

    /** Loads the probes beside the examined tools, and nothing of the tools that this program uses itself. */
    private static final class Beside extends URLClassLoader {
        Beside(URL[] urls) {
            super("synod-symptoms", urls, ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            String type = name.replace('.', '/');
            if (!OURS.contains(type) && !type.equals(SYMPTOMS)) {
                return super.findClass(name);
            }
            try {
                byte[] code = ours(type);
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
