package dev.synod.spec.resolved;

import dev.synod.spec.resolved.Symbol.Declared;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;

/**
 * A module with everything that it uses.
 *
 * @param name       the root module's name
 * @param constants  the constants that need a value, including definitions that the overrides assign
 * @param variables  the variables, in the order of their declarations
 * @param names      what each name means in the root module, including names such as {@code I!Next}
 * @param statements the assumptions of the root module and the modules that it extends, in order; if proofs were asked for, also their
 *                   theorems and USE statements
 * @param sources    the lines of each module's file
 * @param words      identifiers and strings in the order in which TLC first meets them, which is the order in which it sorts strings
 * @param extended   the names of the root module and of those that it extends, directly or not
 * @param warnings   the parser's warnings
 */
@NullMarked
public record ResolvedSpec(String name, List<Declared> constants, List<Declared> variables, Map<String, Symbol> names,
        List<Step> statements, Map<String, List<String>> sources, List<String> words, Set<String> extended, List<Warning> warnings) {

    /** A warning of the parser, in its own words. */
    public record Warning(Position position, String text) {
    }

    /** Returns the definition that has a name in the root module. */
    public Optional<Definition> definition(String written) {
        return names.get(written) instanceof Definition definition ? Optional.of(definition) : Optional.empty();
    }

    /** Returns this module with other statements. */
    public ResolvedSpec withStatements(List<Step> others) {
        return new ResolvedSpec(name, constants, variables, names, others, sources, words, extended, warnings);
    }

    /** Returns the text at a position, with its line breaks; empty if it is not in a file. */
    public String text(Position at) {
        List<String> lines = sources.getOrDefault(at.module(), List.of());
        if (at.line() < 1 || at.endLine() > lines.size()) {
            return "";
        }
        StringJoiner text = new StringJoiner("\n");
        for (int number = at.line(); number <= at.endLine(); number++) {
            String line = lines.get(number - 1);
            int from = number == at.line() ? offset(line, at.column()) : 0;
            int to = number == at.endLine() ? offset(line, at.endColumn() + 1) : line.length();
            text.add(line.substring(from, Math.max(from, to)));
        }
        return text.toString();
    }

    /** The parser advances to the next multiple of eight at a tab. */
    private static int offset(String line, int column) {
        int reached = 0;
        int index = 0;
        while (index < line.length() && reached < column - 1) {
            reached = line.charAt(index++) == '\t' ? reached + 8 - reached % 8 : reached + 1;
        }
        return index;
    }
}
