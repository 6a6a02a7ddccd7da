package dev.synod.agent;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The methods that a {@code step} line names.
 *
 * @param parameters the erased types, with or without their packages; null for all overloads
 * @param explicit   whether the line has parentheses
 */
@NullMarked
record MethodChoice(String type, String name, @Nullable List<String> parameters, boolean explicit) {
    private static final Pattern TEXT = Pattern.compile("([^\\s(]+)\\.([^\\s.()]+)\\s*(?:\\(([^()]*)\\))?");

    static MethodChoice parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("a step is an action and a method: step Prepare com.example.Manager.prepare(int, String)");
        }
        String list = parts.group(3) == null ? ".." : parts.group(3).replaceAll("\\s", "");
        if (list.contains("<")) {
            throw new IllegalArgumentException("write the types of parameters without their type arguments, such as List");
        }
        List<String> types = list.isEmpty() ? List.of()
                : Arrays.stream(list.split(",", -1)).map(type -> type.replace("...", "[]").replace('$', '.')).toList();
        return new MethodChoice(parts.group(1), parts.group(2), list.equals("..") ? null : types, parts.group(3) != null);
    }

    boolean matches(MethodDescription method) {
        List<String> actual = types(method);
        List<String> wanted = parameters;
        return method.getActualName().equals(name) && (wanted == null || wanted.size() == actual.size()
                && IntStream.range(0, actual.size()).allMatch(i -> ("." + actual.get(i)).endsWith("." + wanted.get(i))));
    }

    /** Returns whether it is meant to match several methods. */
    boolean isWildcard() {
        return explicit && parameters == null;
    }

    private static List<String> types(MethodDescription method) {
        return method.getParameters().asTypeList().asErasures().stream().map(TypeDescription::getActualName)
                .map(type -> type.replace('$', '.')).toList();
    }

    /** Returns methods as a step line names them. */
    static String signatures(List<? extends MethodDescription> methods) {
        return methods.stream().map(method -> method.getActualName() + "(" + String.join(", ", types(method)) + ")").sorted()
                .collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return parameters == null ? name : name + "(" + String.join(", ", parameters) + ")";
    }
}
