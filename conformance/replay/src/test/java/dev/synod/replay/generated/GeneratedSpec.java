package dev.synod.replay.generated;

import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A random specification, as TLA+ and as a program that takes its steps. Every action has the arguments n, the acting node, and u, and is
 * deterministic. So a log with these and one wrong value has no other explanation.
 */
@NullMarked
final class GeneratedSpec {
    static final int MOST_U = 3;
    static final Action LOCK = new Action("Lock", List.of(Var.HELD), false);
    static final Action UNLOCK = new Action("Unlock", List.of(Var.HELD), false);
    static final Action ADOPT = new Action("Adopt", List.of(Var.TERM), false);
    /** An action that is always enabled, and is not part of Next. */
    static final Action SPARE = new Action("Spare", List.of(Var.TERM), false);

    final List<Value> servers = new ArrayList<>();
    final List<Value> nodes = new ArrayList<>();
    final String nodeType;
    final List<Var> variables = new ArrayList<>();
    final List<Action> actions = new ArrayList<>();
    private final boolean functionVariants;
    private final int factor;
    private final int bound;

    /** An action with the variables that it reads and writes. One that toggles a seat is enabled for every node. */
    record Action(String name, List<Var> touched, boolean toggles) {}

    GeneratedSpec(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        nodeType = List.of("NODE", "NODE", "Int", "Str").get(Math.floorMod(seed, 4));
        int count = 2 + random.nextInt(3);
        for (int i = 1; i <= count; i++) {
            nodes.add(nodeType.equals("Int") ? Value.of(i) : nodeType.equals("Str") ? Value.of("n" + i) : new Value.Model("n" + i));
        }
        servers.addAll(nodes.subList(0, count - random.nextInt(2)));
        functionVariants = random.nextBoolean();
        factor = 1 + random.nextInt(3);
        bound = 4 + random.nextInt(20);
        List<Var> free = new ArrayList<>(List.of(Var.OWN, Var.TOTAL));
        Stream.of(Var.SEATED, Var.JOURNAL, Var.BOX, Var.LAST).filter(variable -> random.nextInt(4) > 0).forEach(free::add);
        if (random.nextInt(4) == 0) {
            free.add(Var.PICK);
        }
        for (Var variable : free) {
            Var other = free.get(random.nextInt(free.size()));
            actions.add(new Action("Act" + actions.size(), Stream.of(variable, random.nextBoolean() ? other : variable).distinct().toList(),
                    random.nextInt(3) == 0));
        }
        variables.addAll(free);
        variables.addAll(List.of(Var.HELD, Var.TERM));
    }

    Map<String, Value> constants() {
        return Map.of("Node", Value.set(nodes), "Server", Value.set(servers));
    }

    String text() {
        List<Action> next = Stream.concat(actions.stream(), Stream.of(LOCK, UNLOCK, ADOPT)).toList();
        return """
                ---- MODULE Generated ----
                EXTENDS Integers, Sequences
                CONSTANTS Node, Server
                VARIABLES %s
                Fields(m) == <<m.kind, m.origin>>
                Some(v) == %s
                Init == %s
                %s
                Next == \\E n \\in Node, u \\in 1..%d : %s
                ====
                """.formatted(join(variables, variable -> variable.id, ", "),
                functionVariants ? "[t \\in {\"Some\"} |-> v]" : "[tag |-> \"Some\", value |-> v]",
                join(variables, variable -> variable.id + " = " + initialText(variable), " /\\ "),
                join(Stream.concat(next.stream(), Stream.of(SPARE)).toList(), this::definition, "\n"), MOST_U,
                join(next, action -> action.name() + "(n, u)", " \\/ "));
    }

    /** Returns a module with one predicate for each action, which holds for the steps of Next with the arguments who and what. */
    String oracleText() {
        return "---- MODULE Oracle ----\nEXTENDS Generated\nVARIABLES who, what\nIsSpare == Spare(who, what) /\\ Next\n"
                + join(Stream.concat(actions.stream(), Stream.of(LOCK, UNLOCK, ADOPT)).toList(),
                        action -> "Is%s == what \\in 1..%d /\\ %1$s(who, what)".formatted(action.name(), MOST_U), "\n") + "\n====\n";
    }

    private static <T> String join(List<T> all, Function<T, String> text, String separator) {
        return all.stream().map(text).collect(Collectors.joining(separator));
    }

    private String definition(Action action) {
        return action.name() + "(n, u) == " + join(variables,
                variable -> action.touched().contains(variable) ? effectText(action, variable) : "UNCHANGED " + variable.id, " /\\ ");
    }

    private static String initialText(Var variable) {
        return switch (variable) {
            case OWN -> "[s \\in Server |-> 0]";
            case SEATED, BOX -> "{}";
            case JOURNAL -> "<<>>";
            case LAST -> "Some(0)";
            case PICK -> "\"none\"";
            case TOTAL, HELD, TERM -> "0";
        };
    }

    Map<Var, Value> initial() {
        Map<Var, Value> state = new EnumMap<>(Var.class);
        variables.forEach(variable -> state.put(variable, switch (variable) {
            case OWN -> new Value.Fun(servers.stream().map(server -> new Value.Entry(server, Value.of(0))).toList());
            case SEATED, BOX -> Value.set(List.of());
            case JOURNAL -> Value.tup(List.of());
            case LAST -> variant(0);
            case PICK -> Value.of("none");
            case TOTAL, HELD, TERM -> Value.of(0);
        }));
        return state;
    }

    private String effectText(Action action, Var variable) {
        return switch (variable) {
            case OWN -> "n \\in Server /\\ own' = [own EXCEPT ![n] = @ + u]";
            case TOTAL -> "total < " + bound + " /\\ total' = total + " + factor + " * u";
            case SEATED -> action.toggles() ? "seated' = (IF n \\in seated THEN seated \\ {n} ELSE seated \\cup {n})"
                    : "n \\notin seated /\\ seated' = seated \\cup {n}";
            case JOURNAL -> "journal' = Append(journal, [id |-> u, size |-> Len(journal)])";
            case BOX -> "box' = box \\cup {[by |-> n, size |-> u]}";
            case LAST -> "last' = Some(u)";
            case PICK -> "pick' = (CHOOSE m \\in {[kind |-> \"ack\", target |-> u], [kind |-> \"req\", origin |-> u]} : TRUE).kind";
            case HELD -> action.equals(LOCK) ? "held = 0 /\\ held' = 1" : "held = 1 /\\ held' = 0";
            case TERM -> action.equals(ADOPT) ? "u > term /\\ term' = u" : "term' = -1";
        };
    }

    boolean isEnabled(Action action, Value node, long u, Map<Var, Value> state) {
        return action.touched().stream().allMatch(variable -> switch (variable) {
            case OWN -> servers.contains(node);
            case TOTAL -> number(state.get(variable)) < bound;
            case SEATED -> action.toggles() || !elements(state.get(variable)).contains(node);
            case TERM -> u > number(state.get(variable));
            default -> true;
        });
    }

    /** Returns the state after a step, whether or not it is enabled; {@code pick} is what the run's CHOOSE gives. */
    Map<Var, Value> after(Action action, Value node, long u, String pick, Map<Var, Value> state) {
        Map<Var, Value> next = new EnumMap<>(state);
        action.touched().forEach(variable -> next.compute(variable, (key, old) -> switch (variable) {
            case OWN -> new Value.Fun(((Value.Fun) old).entries().stream()
                    .map(e -> e.key().equals(node) ? new Value.Entry(node, Value.of(number(e.value()) + u)) : e).toList());
            case TOTAL -> Value.of(number(old) + factor * u);
            case SEATED -> action.toggles() && elements(old).contains(node)
                    ? Value.set(elements(old).stream().filter(seat -> !seat.equals(node)).toList()) : Value.set(with(old, node));
            case JOURNAL -> Value.tup(with(old, record("id", Value.of(u), "size", Value.of(elements(old).size()))));
            case BOX -> Value.set(with(old, record("by", node, "size", Value.of(u))));
            case LAST -> variant(u);
            case PICK -> Value.of(pick);
            case HELD -> Value.of(action.equals(LOCK) ? 1 : 0);
            case TERM -> Value.of(action.equals(ADOPT) ? u : -1);
        }));
        return next;
    }

    private Value variant(long content) {
        return functionVariants ? Value.rec(Map.of("Some", Value.of(content)))
                : record("tag", Value.of("Some"), "value", Value.of(content));
    }

    static Value record(String first, Value one, String second, Value two) {
        return Value.rec(new TreeMap<>(Map.of(first, one, second, two)));
    }

    private static List<Value> with(Value collection, Value element) {
        return Stream.concat(elements(collection).stream(), Stream.of(element)).distinct().toList();
    }

    static List<Value> elements(Value collection) {
        return collection instanceof Value.SetOf set ? set.elements() : ((Value.Tup) collection).elements();
    }

    static long number(Value value) {
        return ((Value.Int) value).value();
    }

    static String name(Value node) {
        return node instanceof Value.Str text ? text.value() : node.toString();
    }
}
