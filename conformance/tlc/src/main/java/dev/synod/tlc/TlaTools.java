package dev.synod.tlc;

import dev.synod.tlc.repair.Repairs;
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
import tlc2.TLCGlobals;

/**
 * A tla2tools jar: the one that the kit is compiled against, or one that the user has.
 */
public final class TlaTools {

    private static final String REPAIR = "synod.tlc";
    private static final String STOCK = "stock";
    private static final String MAIN_CLASS = "tlc2.TLC";
    private static final List<String> PACKAGES = List.of("tlc2/", "tla2sany/", "util/", "pcal/");
    /** The kit's own classes in TLC's packages, which stand beside the tools' in the command line's jar and in no other. */
    private static final Pattern OWN = Pattern.compile("tlc2/(tool/impl/(DeferredConstants|LateStrings|ReplayTool|Recording)"
            + "|value/impl/(ElementSet|ElementHash|HoleValue|Internals|PackedValues|LargeSetValue|RepairedValues|Symptoms)"
            + "|tool/repair/.*|tool/liveness/(RepairedLiveness|FairBehaviors|package-info)"
            + "|(tool|value)/impl/package-info)(\\$.*)?\\.class");

    private final Path jar;
    private final boolean bundled;
    private String fingerprint;

    private TlaTools(Path jar, boolean bundled) {
        this.jar = jar;
        this.bundled = bundled;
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
                    "correct the path, or leave it out to use the release that comes with this kit");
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
     * Returns what to put on the class path to run TLC: the jar, and before it the classes in which its faults are repaired.
     *
     * @return the entries, in order
     * @throws IOException if the repaired classes cannot be written
     */
    public List<Path> repairedClassPath() throws IOException {
        Optional<Path> repairs = repaired().isEmpty() ? Optional.empty() : Repairs.of(jar).jar();
        return repairs.map(r -> List.of(r, jar)).orElse(List.of(jar));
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
            fingerprint = bundled ? ContentHash.ofClasses(jar, TlaTools::isOfTheTools) : ContentHash.ofFile(jar);
        }
        return fingerprint;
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
            throw new IllegalStateException("unusable code source " + source.getLocation(), e);
        }
    }
}
