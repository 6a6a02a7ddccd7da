package dev.synod.spec.checks;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Vector;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A node of the PlusCal translator's syntax tree, in which macros are already expanded. It is copied by reflection, because the
 * translator runs in a class loader of its own.
 *
 * @param kind   the simple name of the translator's class, such as {@code Macro}, {@code With} or {@code TLAToken}
 * @param fields for each public field, its nodes, strings or numbers
 */
@NullMarked
record PlusCalTree(String kind, Map<String, List<Object>> fields) {

    /** Parses the algorithm that begins at an offset, with the options that the translator in this loader last ran with. */
    @SuppressWarnings("JdkObsolete")
    static PlusCalTree parse(ClassLoader loader, String source, int start) throws ReflectiveOperationException {
        boolean fair = source.startsWith("--fair", start);
        int end = start + (fair ? "--fair" : "--algorithm").length();
        int line = (int) source.substring(0, end).chars().filter(character -> character == '\n').count();
        int column = end - source.lastIndexOf('\n', start) - 1;
        Vector<String> lines = new Vector<>(source.replace('\t', ' ').lines().toList());
        Class<?> parser = loader.loadClass("pcal.ParseAlgorithm");
        parser.getMethod("uncomment", Vector.class, int.class, int.class).invoke(null, lines, line, column);
        Class<?> type = loader.loadClass("pcal.PcalCharReader");
        Constructor<?> reader = type.getConstructor(Vector.class, int.class, int.class, int.class, int.class);
        reader.setAccessible(true);
        return of(parser.getMethod("getAlgorithm", type, boolean.class).invoke(null,
                reader.newInstance(lines, line, column, lines.size(), 0), fair));
    }

    private static PlusCalTree of(Object node) throws IllegalAccessException {
        Map<String, List<Object>> fields = new HashMap<>();
        for (Field field : node.getClass().getFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                add(field.get(node), fields.computeIfAbsent(field.getName(), name -> new ArrayList<>()));
            }
        }
        return new PlusCalTree(node.getClass().getSimpleName(), fields);
    }

    private static void add(@Nullable Object value, List<Object> found) throws IllegalAccessException {
        if (value instanceof List<?> list) {
            for (Object element : list) {
                add(element, found);
            }
        } else if (value instanceof String || value instanceof Number) {
            found.add(value);
        } else if (value != null
                && Stream.of("pcal.AST", "pcal.TLAExpr", "pcal.TLAToken").anyMatch(value.getClass().getName()::startsWith)) {
            found.add(of(value));
        }
    }

    /** Returns the strings or numbers in a field. */
    List<String> texts(String field) {
        return fields.getOrDefault(field, List.of()).stream().map(Objects::toString).toList();
    }

    /** Returns the string or number in a field; empty if there is none. */
    String text(String field) {
        return String.join("", texts(field));
    }

    /** Returns the nodes in a field. */
    Stream<PlusCalTree> nodes(String field) {
        return fields.getOrDefault(field, List.of()).stream().filter(PlusCalTree.class::isInstance).map(PlusCalTree.class::cast);
    }

    /** Returns this node and all below it. */
    Stream<PlusCalTree> all() {
        return Stream.concat(Stream.of(this), fields.keySet().stream().sorted().flatMap(this::nodes).flatMap(PlusCalTree::all));
    }
}
