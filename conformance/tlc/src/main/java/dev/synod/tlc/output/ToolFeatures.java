package dev.synod.tlc.output;

import dev.synod.tlc.TlaTools;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Finds out what a version of tla2tools can do, and which libraries have the modules that it lacks. The one place for differences
 * between versions, but for the wording of messages, which is in {@link MessageBodies}.
 */
public final class ToolFeatures {

    /** What to do about a feature that only a newer TLC has. */
    public static final String REMEDY = "name a newer tla2tools with --tla2tools (in Maven, -Dsynod.tla2tools)";

    /** Generates behaviours; since TLC 1.8. */
    public static final String GENERATE = "-generate";

    /** Leaves out the module that newer versions write for every counterexample, into the folder that they run in. */
    public static final String NO_ERROR_SPECIFICATION = "-noGenerateSpecTE";

    /** The property that switches the composition of actions on; a constant of the class tells whether it is read. */
    public static final String COMPOSITION = "tlc2.tool.impl.Tool.cdot";

    private static final String OPTIONS_CLASS = "tlc2/TLC.class";
    private static final String COMPOSITION_CLASS = "tlc2/tool/impl/Tool.class";
    private static final String COMPOSITION_CONSTANT = "CDOT_KEY";

    /** Keywords of configurations that newer versions of TLC know, and older ones do not. */
    private static final Set<String> NEWER_KEYWORDS = Set.of("ALIAS", "POSTCONDITION", "_PERIODIC", "_RL_REWARD", "_POSSIBLE");

    /** What {@code TLCGet} returns in newer versions of TLC, besides Java's properties ({@code -D...}). */
    private static final Set<String> NEWER_REGISTERS = Set.of("action", "config", "spec", "stats");

    private static final Map<String, String> LIBRARIES = new TreeMap<>();

    static {
        library("the TLA+ proof system's library", "BagsTheorems_proofs", "FiniteSetTheorems_proofs", "NaturalsInduction_proofs", "PTL",
                "RealTime_proofs", "SequenceTheorems_proofs", "SequencesTheorems", "WellFoundedInduction_proofs");
        library("the CommunityModules", "DifferentialEquations", "FunctionTheorems_proofs", "GraphTheorems_proofs", "KnuthYao", "LazySeq",
                "MRDirectedGraphs", "Strings", "TLCTrace");
        library("a newer tla2tools", "_DotTrace", "_JsonTrace", "_Possible", "_TLAPlusCounterExample", "_TLCActionTrace", "_TLCTESpec",
                "_TLCTrace", "_TLCTracePlain");
        library("Apalache's library", "Option");
    }

    private ToolFeatures() {
    }

    private static void library(String name, String... modules) {
        for (String module : modules) {
            LIBRARIES.put(module, name);
        }
    }

    /** Returns the library that is known to have a module, if any is. */
    public static Optional<String> libraryOf(String module) {
        return Optional.ofNullable(LIBRARIES.get(module));
    }

    /** Returns whether a word is a keyword of configurations in some version of TLC later than the first. */
    static boolean isNewerKeyword(String word) {
        return NEWER_KEYWORDS.contains(word);
    }

    /** Returns whether a keyword of configurations is newer than these tools. */
    public static boolean lacksKeyword(TlaTools tools, String keyword) {
        return isNewerKeyword(keyword) && !hasConstant(tools, "tlc2/tool/impl/ModelConfig.class", keyword);
    }

    /** Returns whether the argument of a {@code TLCGet} is one that newer versions of TLC know. */
    static boolean isNewerRegister(String argument) {
        return NEWER_REGISTERS.contains(argument) || argument.startsWith("-D");
    }

    /**
     * Returns whether TLC has an option. Its options are string constants of its main class, so that the class tells without
     * being run.
     */
    public static boolean knows(TlaTools tools, String option) {
        return hasConstant(tools, OPTIONS_CLASS, option);
    }

    /** Returns whether TLC can compose actions, if an option asks for it. */
    public static boolean composesActions(TlaTools tools) {
        return hasConstant(tools, COMPOSITION_CLASS, COMPOSITION_CONSTANT);
    }

    /** Returns whether the parser reads Unicode operators. */
    public static boolean readsUnicode(TlaTools tools) {
        return hasConstant(tools, "tla2sany/parser/TLAplusParserConstants.class", "op_infix_approx_uc");
    }

    private static boolean hasConstant(TlaTools tools, String type, String text) {
        byte[] constant = text.getBytes(StandardCharsets.UTF_8);
        byte[] code = classFile(tools.classPath(), type);
        // In a class file a string is its length in two bytes and then its characters.
        for (int at = 2; at + constant.length <= code.length; at++) {
            if (code[at - 2] == 0 && code[at - 1] == constant.length && matches(code, at, constant)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(byte[] code, int at, byte[] constant) {
        for (int i = 0; i < constant.length; i++) {
            if (code[at + i] != constant[i]) {
                return false;
            }
        }
        return true;
    }

    private static byte[] classFile(Path source, String type) {
        try {
            if (Files.isDirectory(source)) {
                return Files.readAllBytes(source.resolve(type));
            }
            try (JarFile jar = new JarFile(source.toFile())) {
                JarEntry entry = jar.getJarEntry(type);
                try (InputStream in = jar.getInputStream(entry)) {
                    return in.readAllBytes();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
