package dev.synod.prove.inference;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * A quantified variable.
 *
 * @param index its place among the bound values, and its bit in a set of variables
 */
@NullMarked
record Variable(int index, String name, Sort sort) {
    Term term() {
        return new Term(name, 1L << index, 0, (sample, bound) -> bound[index]);
    }

    boolean isIn(long variables) {
        return (variables >> index & 1) != 0;
    }

    /** Returns the bounds of a quantifier, as in {@code n1, n2 \in Node, v1 \in Value}. */
    static String bounds(List<Variable> variables) {
        return variables.stream().collect(Collectors.groupingBy(variable -> variable.sort().set().text(), LinkedHashMap::new,
                Collectors.mapping(Variable::name, Collectors.joining(", ")))).entrySet().stream()
                .map(group -> group.getValue() + " \\in " + group.getKey()).collect(Collectors.joining(", "));
    }

    /** Returns a text in which some variables, or fields of them, are replaced. Strings and the names of fields stay. */
    static String replaced(String text, Map<String, String> values) {
        return Pattern.compile("\"[^\"]*\"|\\w+ \\|->|\\.\\w+|(\\w+)(\\.\\w+|\\[\\d+]|)").matcher(text).replaceAll(word -> {
            String name = word.group(1);
            String otherwise = name == null ? word.group() : values.getOrDefault(name, name) + word.group(2);
            return Matcher.quoteReplacement(values.getOrDefault(word.group(), otherwise));
        });
    }
}
