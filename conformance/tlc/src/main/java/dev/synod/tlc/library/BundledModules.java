package dev.synod.tlc.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The library modules that come with Synod. They are searched last, so a user's module of the same name wins. */
@NullMarked
public final class BundledModules {
    private static final String EXTENSION = ".tla";
    private static final List<String> NAMES = List.of(
            // The proof system's
            "BagsTheorems", "FiniteSetTheorems", "NaturalsInduction", "SequenceTheorems", "TLAPS", "WellFoundedInduction",
            // The community's
            "BagsExt", "Bitwise", "CSV", "Combinatorics", "DyadicRationals", "FiniteSetsExt", "FiniteSetsExtTheorems", "Folds",
            "FoldsTheorems", "FunctionTheorems", "Functions", "GraphViz", "Graphs", "IOUtils", "Json", "Quorum", "QuorumTheorems",
            "Relation", "SVG", "SequencesExt", "SequencesExtTheorems", "Statistics", "TLCExt", "UndirectedGraphs", "VectorClocks",
            // Apalache's
            "Apalache", "Variants");

    private BundledModules() {
    }

    /** Returns the names of all bundled modules. */
    public static List<String> names() {
        return NAMES;
    }

    /** Returns whether a module is bundled. The name may end in {@code .tla}. */
    public static boolean has(String module) {
        return NAMES.contains(name(module));
    }

    /** Returns the text of a bundled module, in ASCII; empty for any other. The name may end in {@code .tla}. */
    public static Optional<byte[]> bytes(String module) {
        if (!has(module)) {
            return Optional.empty();
        }
        try (InputStream in = BundledModules.class.getResourceAsStream(name(module) + EXTENSION)) {
            return Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String name(String module) {
        return module.endsWith(EXTENSION) ? module.substring(0, module.length() - EXTENSION.length()) : module;
    }
}
