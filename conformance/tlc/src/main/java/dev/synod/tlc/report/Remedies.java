package dev.synod.tlc.report;

import dev.synod.spec.config.SourceText;
import dev.synod.tlc.result.Location;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Suggests a fix for the common mistakes that SANY and the PlusCal translator report without one. */
@NullMarked
final class Remedies {
    private static final Pattern UNKNOWN =
            Pattern.compile("Unknown operator: `(.+)'\\.|Could not find declaration or definition of symbol '(.+)'\\.");
    private static final String PARAMETERS = "\\s*(?:\\([^=]*\\)|\\[[^=]*])?\\s*";
    private static final Pattern SINGLE_EQUALS = Pattern.compile("\\s*(\\w+)" + PARAMETERS + "=(?![=>]).*");
    /** The operators of the standard modules, as SANY spells them. */
    private static final Map<String, String> EXPORTS = Map.of(
            "Naturals", "Nat + - * ^ < > \\leq \\geq % \\div ..",
            "Integers", "Int -.",
            "Sequences", "Seq Len Append Head Tail SubSeq SelectSeq \\o",
            "FiniteSets", "Cardinality IsFiniteSet",
            "TLC", "Print PrintT Assert ToString Permutations SortSeq RandomElement TLCGet TLCSet TLCEval :> @@",
            "Bags", "EmptyBag IsABag BagToSet SetToBag BagIn BagUnion SubBag BagOfAll BagCardinality CopiesIn");

    private Remedies() {
    }

    /** Returns the fix for an error in a module, or in one beside it. */
    static Optional<String> of(String message, Path module, Location at) {
        if (message.contains("Missing label")) {
            return Optional.of("Put a label such as Step: before this statement. PlusCal needs one at the start of a process, before while,"
                    + " after call, return and goto, and between two assignments to one variable");
        }
        List<String> lines = lines(module.resolveSibling(at.module() + ".tla"));
        Matcher unknown = UNKNOWN.matcher(message);
        if (unknown.find()) {
            String name = unknown.group(unknown.start(1) < 0 ? 2 : 1);
            return misplaced(name, lines, at.beginLine()).or(() -> exporter(name));
        }
        return at.beginLine() < 1 || at.beginLine() > lines.size() ? Optional.empty()
                : confusedEquals(message, lines.get(at.beginLine() - 1), at.beginColumn());
    }

    private static Optional<String> confusedEquals(String message, String line, int column) {
        String before = line.substring(0, Math.max(0, Math.min(column - 1, line.length())));
        String rest = line.substring(before.length());
        boolean local = message.contains("and token \"LET\"");
        Matcher definition = SINGLE_EQUALS.matcher(local ? rest : line);
        if (definition.matches() && (local || message.contains("more Module body") && (before.isBlank() || !line.startsWith(" ")))) {
            return Optional.of("To define " + definition.group(1) + ", write == after its name. A single = compares");
        }
        // A definition at the start of a line is right, and the expression before it is unfinished.
        boolean inside = !before.isBlank() || rest.matches("\\w+'.*");
        return inside && rest.contains("==") && (message.contains("Beginning of definition") || rest.startsWith("=="))
                ? Optional.of("To compare, or to give a variable its next value, write =. A double == begins a definition")
                : Optional.empty();
    }

    private static Optional<String> misplaced(String name, List<String> lines, int used) {
        Pattern defined = Pattern.compile("\\s*(?:LOCAL\\s+)?" + Pattern.quote(name) + PARAMETERS + "(==|\u225C).*");
        Pattern declared = Pattern.compile("\\s*(CONSTANT|VARIABLE)S?\\b[\\w\\s,]*\\b" + Pattern.quote(name) + "\\b.*");
        for (int line : IntStream.rangeClosed(1, lines.size()).toArray()) {
            boolean defines = defined.matcher(lines.get(line - 1)).matches();
            if (line > used && (defines || declared.matcher(lines.get(line - 1)).matches())) {
                return Optional.of(name + " is " + (defines ? "defined" : "declared") + " only in line " + line
                        + ". Move that above its first use");
            }
            // The lines that continue a definition are indented.
            if (defines && used <= lines.size() && lines.subList(line, used).stream().allMatch(next -> next.matches("|\\s.*"))
                    && !Character.isWhitespace(lines.get(line - 1).charAt(0))) {
                return Optional.of(name + " is used in its own definition. Declare it first with RECURSIVE");
            }
        }
        return Optional.empty();
    }

    private static Optional<String> exporter(String name) {
        return EXPORTS.entrySet().stream().filter(exports -> List.of(exports.getValue().split(" ")).contains(name)).findAny()
                .map(exports -> "Add " + exports.getKey() + " to EXTENDS, below the module's first line");
    }

    private static List<String> lines(Path file) {
        try {
            return SourceText.read(file).lines().toList();
        } catch (IOException inALibrary) {
            return List.of();
        }
    }
}
