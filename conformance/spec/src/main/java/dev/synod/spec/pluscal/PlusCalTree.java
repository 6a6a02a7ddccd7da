package dev.synod.spec.pluscal;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
    static Object parse(ClassLoader loader, String input, AsciiText module, int start) throws ReflectiveOperationException {
        boolean fair = module.text.startsWith("--fair", start);
        int line = module.line(start) - 1;
        int column = start + (fair ? "--fair" : "--algorithm").length() - module.offset(line, 0);
        Vector<String> lines = new Vector<>(input.lines().map(text -> text + " ").toList());
        Class<?> parser = loader.loadClass("pcal.ParseAlgorithm");
        parser.getMethod("uncomment", Vector.class, int.class, int.class).invoke(null, lines, line, column);
        Class<?> type = loader.loadClass("pcal.PcalCharReader");
        Constructor<?> reader = type.getConstructor(Vector.class, int.class, int.class, int.class, int.class);
        reader.setAccessible(true);
        return parser.getMethod("getAlgorithm", type, boolean.class).invoke(null,
                reader.newInstance(lines, line, column, lines.size(), 0), fair);
    }

    /** Copies what {@link #parse} has returned. */
    static PlusCalTree of(Object node) throws ReflectiveOperationException {
        Map<String, List<Object>> fields = new HashMap<>();
        for (Field field : node.getClass().getFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                add(field.get(node), fields.computeIfAbsent(field.getName(), name -> new ArrayList<>()));
            }
        }
        Object region = node.getClass().getName().startsWith("pcal.AST") ? Origins.get(node, "getOrigin") : null;
        if (region != null) {
            Object begin = Origins.get(region, "getBegin");
            fields.put("origin", List.of(Origins.get(begin, "getLine"), Origins.get(begin, "getColumn")));
            Object end = Origins.get(region, "getEnd");
            if (end != null) {
                fields.put("originEnd", List.of(Origins.get(end, "getLine"), Origins.get(end, "getColumn")));
            }
        }
        return new PlusCalTree(node.getClass().getSimpleName(), fields);
    }

    /** Returns the offset at which this statement, process or procedure begins; 0 if that is not known. */
    int start(AsciiText module) {
        return offset("origin", module);
    }

    /** Returns the offset at which it ends; 0 if that is not known. */
    int end(AsciiText module) {
        return offset("originEnd", module);
    }

    private int offset(String field, AsciiText module) {
        List<Object> origin = fields.get(field);
        return origin == null ? 0 : module.offset((int) origin.get(0), (int) origin.get(1));
    }

    /** Returns the offset of the call, if this statement comes from a macro. */
    Optional<Integer> macroCall(AsciiText module) {
        return texts("macroLine").stream().map(Integer::parseInt).filter(line -> line > 0).findFirst()
                .map(line -> module.offset(line - 1, Integer.parseInt(text("macroCol")) - 1));
    }

    boolean isLabelled() {
        return kind.equals("LabeledStmt");
    }

    /** Returns this node and all below it, without those that have a label of their own. */
    Stream<PlusCalTree> step() {
        Stream<PlusCalTree> unlabelled = fields.keySet().stream().flatMap(this::nodes).filter(node -> !node.isLabelled());
        return Stream.concat(Stream.of(this), unlabelled.flatMap(PlusCalTree::step));
    }

    private static void add(@Nullable Object value, List<Object> found) throws ReflectiveOperationException {
        if (value instanceof List<?> list) {
            for (Object element : list) {
                add(element, found);
            }
        } else if (value instanceof String || value instanceof Number || value instanceof Boolean) {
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
