package dev.synod.tlc;

import dev.synod.files.JarMemo;
import dev.synod.files.OutputFile;
import dev.synod.spec.cache.ContentHash;
import dev.synod.spec.library.BundledModules;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.tlc.repair.Repairs;
import dev.synod.tlc.repair.StableJar;
import dev.synod.tlc.repair.Telemetry;
import dev.synod.tlc.repair.TlcFault;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.shaded.jackson.core.json.JsonFactory;
import tlc2.TLCGlobals;
import tlc2.tool.extension.Launch;

/**
 * A tla2tools jar: the one that the kit is compiled against, or one that the user has.
 */
public final class TlaTools {

    private static final String REPAIR = "synod.tlc";
    private static final String STOCK = "stock";
    private static final String MAIN_CLASS = "tlc2.TLC";
    private static final List<String> PACKAGES = List.of("tlc2/", "tla2sany/", "util/", "pcal/");
    /** The kit's own classes in TLC's packages, which stand beside the tools' in the command line's jar and in no other. */
    private static final Pattern OWN = Pattern.compile("tlc2/tool/(repair|extension)/.*");

    private static byte[] libraryJar;
    private static String bundledFingerprint;

    private final Path jar;
    private final boolean bundled;
    private final List<String> allowed;
    private String fingerprint;

    private TlaTools(Path jar, boolean bundled) {
        this(jar, bundled, List.of());
    }

    private TlaTools(Path jar, boolean bundled, List<String> allowed) {
        this.jar = jar;
        this.bundled = bundled;
        this.allowed = allowed;
    }

    /**
     * Returns these tools with permission for the effects of library operators. Without it, a model that has such an effect is not
     * supported.
     *
     * @param effects {@code write} for writing files, {@code exec} for starting programs
     * @return the tools; never null
     * @throws UnusableInputException for any other effect
     */
    public TlaTools allowing(List<String> effects) {
        for (String effect : effects) {
            if (!effect.equals(Launch.WRITE) && !effect.equals(Launch.EXEC)) {
                throw new UnusableInputException("the effects to allow", effect, "write or exec", "correct it");
            }
        }
        return new TlaTools(jar, bundled, List.copyOf(effects));
    }

    /**
     * Returns the effects that library operators may have.
     *
     * @return what {@link #allowing} was given; never null
     */
    public List<String> allowed() {
        return allowed;
    }

    /**
     * Returns whether Synod adds ALIAS, POSTCONDITION and other features of current TLC to these tools.
     *
     * @return whether they are the bundled ones, with their repairs
     */
    public boolean isExtended() {
        return bundled && !repaired().isEmpty() && Repairs.of(jar).isExtended();
    }

    /**
     * Returns what to put at the end of TLC's class path: the bundled library modules, and what their Java implementations need.
     *
     * @return the entries, in order
     * @throws IOException if the jar of modules cannot be written
     */
    public List<Path> libraryClassPath() throws IOException {
        Stream<Path> needed = isExtended() ? Stream.of(codeSource(JsonFactory.class), codeSource(OutputFile.class)) : Stream.empty();
        return Stream.concat(Stream.of(StableJar.in(StableJar.folder(), "tla-library", libraryJar())),
                needed.filter(entry -> !entry.equals(jar))).distinct().toList();
    }

    private static synchronized byte[] libraryJar() throws IOException {
        if (libraryJar == null) {
            libraryJar = JarMemo.of("modules", List.of(codeSource(BundledModules.class), codeSource(TlaTools.class)),
                    () -> StableJar.content(BundledModules.names().stream()
                            .collect(Collectors.toMap(name -> name + ".tla", name -> BundledModules.bytes(name).orElseThrow()))));
        }
        return libraryJar;
    }

    /**
     * Returns the tools on this program's class path, in a jar of their own or shaded into the program's.
     *
     * @return the tools; never null
     */
    public static TlaTools bundled() {
        return new TlaTools(codeSource(tlc2.TLC.class), true);
    }

    /**
     * Returns the version of the tools on this program's class path.
     *
     * @return the version, as TLC tells it; never null
     */
    public static String bundledVersion() {
        try {
            return ((String) TLCGlobals.class.getField("versionOfTLC").get(null)).replaceFirst("^Version ", "");
        } catch (ReflectiveOperationException e) {
            // Releases that are numbered by their day tell it to who runs them only.
            return "newer than 2.19";
        }
    }

    /**
     * Returns the tools in a jar of the user's.
     *
     * @param jar the jar
     * @return the tools; never null
     * @throws UnusableInputException if there is no such file, or TLC is not in it
     */
    public static TlaTools of(Path jar) {
        if (!Files.isRegularFile(jar)) {
            throw new UnusableInputException(jar.toString(), "no such file", "a tla2tools jar",
                    "correct the path, or leave it out to use the bundled release");
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            if (file.getEntry(MAIN_CLASS.replace('.', '/') + ".class") == null) {
                throw new UnusableInputException(jar.toString(), "a jar without the class " + MAIN_CLASS,
                        "a tla2tools jar", "download tla2tools.jar from the TLA+ project's releases");
            }
        } catch (IOException e) {
            throw new UnusableInputException(jar.toString(), "not a jar: " + e.getMessage(), "a tla2tools jar",
                    "download tla2tools.jar from the TLA+ project's releases");
        }
        return new TlaTools(jar.toAbsolutePath().normalize(), false);
    }

    /**
     * Returns what to put on the class path to run TLC.
     *
     * @return the jar, or the folder of classes
     */
    public Path classPath() {
        return jar;
    }

    /**
     * Returns the faults of these tools that are repaired where they run. The property {@code synod.tlc} with the value
     * {@code stock} leaves them as they are.
     *
     * @return the faults; none for tools that have none
     */
    public Set<TlcFault> repaired() {
        return STOCK.equals(System.getProperty(REPAIR)) ? Set.of() : Repairs.of(jar).faults();
    }

    /**
     * Returns what to put on the class path to run TLC: the jar, and before it the classes in which its faults are repaired and its
     * execution statistics are turned off.
     *
     * @return the entries, in order
     * @throws IOException if the repaired classes cannot be written
     */
    public List<Path> repairedClassPath() throws IOException {
        Optional<Path> repairs = repaired().isEmpty() ? Optional.empty() : Repairs.of(jar).jar();
        return Stream.of(Telemetry.silencer(jar), repairs, Optional.of(jar)).flatMap(Optional::stream).toList();
    }

    /**
     * Returns the class to run.
     *
     * @return TLC's main class
     */
    public String mainClass() {
        return MAIN_CLASS;
    }

    /**
     * Returns whether these are the tools that the kit is compiled against.
     *
     * @return whether they are
     */
    public boolean isBundled() {
        return bundled;
    }

    /**
     * Identifies the tools by their content.
     *
     * @return a SHA-256 of the jar, or, where the tools are shaded into a larger jar, of the tools in it
     */
    public synchronized String fingerprint() {
        if (fingerprint == null) {
            fingerprint = bundled ? bundledFingerprint(jar) : ContentHash.ofFile(jar);
        }
        return fingerprint;
    }

    private static synchronized String bundledFingerprint(Path jar) {
        if (bundledFingerprint == null) {
            bundledFingerprint = JarMemo.text("tools", List.of(jar, codeSource(TlaTools.class)),
                    () -> ContentHash.ofClasses(jar, TlaTools::isOfTheTools));
        }
        return bundledFingerprint;
    }

    /** Returns whether a file in a jar is one of the tools' classes or modules. */
    static boolean isOfTheTools(String name) {
        return PACKAGES.stream().anyMatch(name::startsWith) && !OWN.matcher(name).matches();
    }

    public static Path codeSource(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (source == null) {
            throw new IllegalStateException("no code source for " + type.getName());
        }
        try {
            return Path.of(source.getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("invalid code source " + source.getLocation(), e);
        }
    }
}
