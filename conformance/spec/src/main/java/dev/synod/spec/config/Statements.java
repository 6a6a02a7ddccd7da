package dev.synod.spec.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The statements of a configuration, up to its first error.
 *
 * @param sections  the keywords that are followed by names, in order; those without a name are left out
 * @param constants the assignments under CONSTANT, in order
 * @param problem   the first error
 */
@NullMarked
public record Statements(List<Section> sections, List<Assignment> constants, Optional<Problem> problem) {

    /**
     * A keyword and its names.
     *
     * @param keyword the keyword, in the singular and with underscores
     * @param names   the names, at least one
     */
    public record Section(Token keyword, List<Token> names) {
    }

    /**
     * {@code name(arguments) = [module] value} or {@code name <- [module] definition}.
     *
     * @param name      the constant or definition that is assigned
     * @param arguments the tokens of the arguments, with their parentheses; empty if there are none
     * @param replaces  whether a definition replaces the name
     * @param module    the one module in which the assignment holds; empty for all
     * @param value     the tokens of the value, or the definition's name
     */
    public record Assignment(Token name, List<Token> arguments, boolean replaces, String module, List<Token> value) {
        /** Returns the name with its arguments. */
        public String target() {
            return name.text() + joined(arguments);
        }

        /** Returns the text of the value or definition. */
        public String valueText() {
            return joined(value);
        }

        /** Returns all that follows the target. */
        public String given() {
            return (replaces ? "<- " : "= ") + (module.isEmpty() ? "" : "[ " + module + " ] ") + valueText();
        }
    }

    /** Returns the names under a keyword, which is given in the singular and with underscores. */
    public List<String> names(String keyword) {
        return sections.stream().filter(section -> section.keyword().text().equals(keyword))
                .flatMap(section -> section.names().stream()).map(Token::text).toList();
    }

    /** Returns the statements without the sections of one keyword. */
    public Statements without(String keyword) {
        return new Statements(sections.stream().filter(section -> !section.keyword().text().equals(keyword)).toList(), constants, problem);
    }

    /** Returns the statements as plain text without comments. Each begins on its original line, so that TLC's line numbers hold. */
    public String text() {
        record Part(Token start, String text) {
        }
        List<Part> parts = new ArrayList<>();
        sections.forEach(section -> parts.add(new Part(section.keyword(), section.keyword().text() + " " + joined(section.names()))));
        constants.forEach(given -> parts.add(new Part(given.name(), "CONSTANT " + given.target() + " " + given.given())));
        parts.sort(Comparator.comparingInt((Part part) -> part.start().line()).thenComparingInt(part -> part.start().column()));
        StringBuilder text = new StringBuilder();
        int line = 1;
        for (Part part : parts) {
            text.append("\n".repeat(part.start().line() - line)).append(part.text()).append(' ');
            line = part.start().line();
        }
        return text.append('\n').toString();
    }

    private static String joined(List<Token> tokens) {
        return tokens.stream().map(Token::text).collect(Collectors.joining(" "));
    }
}
