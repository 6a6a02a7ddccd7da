package dev.synod.spec.library;

import dev.synod.spec.index.Declaration.Span;
import dev.synod.spec.index.ModuleIndex;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The library modules that come with Synod. They are searched last, so a user's module of the same name wins. */
@NullMarked
public final class BundledModules {
    /** The name of a temporary folder that holds bundled modules only. */
    public static final String FOLDER = "synod-library";

    private static final List<String> REEXPORTING = List.of("FiniteSetsExt", "Functions", "Graphs", "Relation", "SequencesExt",
            "VectorClocks");
    private static final Pattern CLASH = Pattern.compile("already defined|already declared|Multiply-defined|Incompatible multiple");
    private static final String EXTENSION = ".tla";
    private static final List<String> NAMES = List.of(
            // The proof system's
            "BagsTheorems", "FiniteSetTheorems", "NaturalsInduction", "SequenceTheorems", "TLAPS", "WellFoundedInduction",
            // The community's
            "BagsExt", "Bitwise", "CSV", "Combinatorics", "DyadicRationals", "FiniteSetsExt", "FiniteSetsExtTheorems", "Folds",
            "FoldsTheorems", "FunctionTheorems", "Functions", "GraphTheorems", "GraphViz", "Graphs", "HTML", "IOUtils", "Json", "Quorum",
            "QuorumTheorems", "Relation", "SVG", "SequencesExt", "SequencesExtTheorems", "ShiViz", "Statistics", "TLCExt",
            "UndirectedGraphs", "VectorClocks",
            // Apalache's
            "Apalache", "Variants",
            // Synod's
            "ChannelRanks", "Liveness_proof", "Ranks_proof");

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

    /** Returns the text of a bundled module or one of {@link RuleModules}; empty for any other. The name may end in {@code .tla}. */
    public static Optional<byte[]> bytes(String module) {
        if (!has(module)) {
            return RuleModules.specOf(name(module)).map(RuleModules::bytes);
        }
        try (InputStream in = BundledModules.class.getResourceAsStream(name(module) + EXTENSION)) {
            return Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a bundled module passes on the operators of the modules that it uses, as the community's current ones do. */
    public static boolean reexports(String module) {
        return REEXPORTING.contains(name(module));
    }

    /**
     * Returns the text of a module that {@link #reexports}, changed to export its own operators only. The community's earlier releases
     * did so, and specifications written for them define names such as {@code Max} or {@code Range} themselves.
     */
    public static byte[] withPrivateImports(String module) {
        ModuleIndex index = ModuleIndex.of(new String(bytes(module).orElseThrow(), StandardCharsets.UTF_8));
        List<ModuleIndex.Import> extended = index.imports().stream().filter(each -> !each.instance()).toList();
        StringBuilder text = new StringBuilder(index.text());
        if (!extended.isEmpty()) {
            Span statement = index.span(extended.get(0).token() - 1, extended.get(extended.size() - 1).token());
            text.replace(statement.start(), statement.end(), "LOCAL INSTANCE " + String.join(" LOCAL INSTANCE ", index.extended()));
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether an error of the parser says that a name is defined twice. */
    public static boolean isClash(String error) {
        return CLASH.matcher(error).find();
    }

    private static String name(String module) {
        return module.endsWith(EXTENSION) ? module.substring(0, module.length() - EXTENSION.length()) : module;
    }
}
