package dev.synod.prove.inference;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** Returns the condition that selects the kind of record; none for other sorts. */
    Stream<String> guard() {
        return sort.guard().isEmpty() ? Stream.empty() : Stream.of(name + sort.guard());
    }

    /** Returns the bounds of a quantifier, as in {@code n1, n2 \in Node, v1 \in Value}. */
    static String bounds(List<Variable> variables) {
        return variables.stream().collect(Collectors.groupingBy(variable -> variable.sort().set().text(), LinkedHashMap::new,
                Collectors.mapping(Variable::name, Collectors.joining(", ")))).entrySet().stream()
                .map(group -> group.getValue() + " \\in " + group.getKey()).collect(Collectors.joining(", "));
    }

    /** Returns a text in which some variables have other names. */
    static String renamed(String text, Map<String, String> names) {
        return Pattern.compile("\"[^\"]*\"|\\.?\\w+").matcher(text)
                .replaceAll(word -> Matcher.quoteReplacement(names.getOrDefault(word.group(), word.group())));
    }
}
