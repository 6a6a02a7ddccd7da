package dev.synod.trace;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Says where a specification keeps its messages, so that the {@linkplain TraceEvent#sent messages of an event} are
 * compared with those that its action adds there. Immutable.
 *
 * <pre>{@code
 * TraceNetwork.of("msgs").withAddressee("m.dest")
 * }</pre>
 *
 * <p>A network is a set, a bag or a sequence of messages, or a function whose values are such, at any depth.
 */
@NullMarked
public final class TraceNetwork {
    private static final String IS = "is";
    private static final String ALL_BUT = "allBut";
    private static final String VIEW = "view";
    private static final String TO = "to";
    private static final String KIND = "kind";
    private static final String DEPTH = "depth";
    private static final String DROPS = "drops";
    private static final int DEEPEST = 8;

    private final Map<String, Value> keys;

    private TraceNetwork(Map<String, Value> keys) {
        keys.forEach((key, value) -> {
            if (!isValid(key, value)) {
                throw new IllegalArgumentException("\"" + key + "\": " + value + " in \"network\"");
            }
        });
        if (keys.containsKey(IS) == keys.containsKey(ALL_BUT)) {
            throw new IllegalArgumentException("a network with both or neither of \"is\" and \"allBut\"");
        }
        this.keys = keys;
    }

    private static boolean isValid(String key, Value value) {
        return switch (key) {
            case IS, VIEW, TO -> value instanceof Value.Str text && !text.value().isBlank();
            case ALL_BUT -> value instanceof Value.Tup names
                    && names.elements().stream().allMatch(Value.Str.class::isInstance);
            case KIND -> value.equals(Value.of("bag")) || value.equals(Value.of("sequence"));
            case DEPTH -> value instanceof Value.Int depth && depth.value() >= 0 && depth.value() <= DEEPEST;
            case DROPS -> value instanceof Value.Bool;
            default -> false;
        };
    }

    /** Returns the network that is a variable, or a TLA+ expression about one state such as {@code net.queues}. */
    public static TraceNetwork of(String expression) {
        return new TraceNetwork(Map.of(IS, Value.of(expression)));
    }

    /**
     * Returns the network of a writer that does not know the variable's name: it is the one variable that the trace
     * does not log and that is not named here. If there is no such variable, or several, the messages are not checked.
     */
    public static TraceNetwork allBut(List<String> variables) {
        return new TraceNetwork(Map.of(ALL_BUT, Value.tup(variables.stream().<Value>map(Value::of).toList())));
    }

    private TraceNetwork with(String key, Value value) {
        Map<String, Value> changed = new LinkedHashMap<>(keys);
        changed.put(key, value);
        return new TraceNetwork(changed);
    }

    /** Gives the addressee of a message {@code m}, or the set of its addressees, as a TLA+ expression. */
    public TraceNetwork withAddressee(String expression) {
        return with(TO, Value.of(expression));
    }

    /** Gives a TLA+ expression that extracts the messages from the network's value, which it calls {@code network_}. */
    public TraceNetwork withView(String expression) {
        return with(VIEW, Value.of(expression));
    }

    /**
     * Says whether the messages are in a {@code "bag"} or a {@code "sequence"}. That matters only if they are integers.
     *
     * @throws IllegalArgumentException for another word
     */
    public TraceNetwork withKind(String kind) {
        return with(KIND, Value.of(kind));
    }

    /** Says how many keys lead to the messages: 2 for {@code chan[p][q]}. It is needed if no channel starts empty. */
    public TraceNetwork withDepth(int depth) {
        return with(DEPTH, Value.of(depth));
    }

    /** Allows logged messages that the action does not add, for actions that lose messages while they send them. */
    public TraceNetwork withDrops() {
        return with(DROPS, Value.of(true));
    }

    /** Returns the variable or expression; empty for a network from {@link #allBut}. */
    public Optional<String> expression() {
        return text(IS);
    }

    /** Returns the variables that were given to {@link #allBut}. */
    public List<String> excluded() {
        return keys.get(ALL_BUT) instanceof Value.Tup names
                ? names.elements().stream().map(name -> ((Value.Str) name).value()).toList() : List.of();
    }

    /** Returns the expression of {@link #withAddressee}. */
    public Optional<String> addressee() {
        return text(TO);
    }

    /** Returns the expression of {@link #withView}. */
    public Optional<String> view() {
        return text(VIEW);
    }

    /** Returns the word of {@link #withKind}. */
    public Optional<String> kind() {
        return text(KIND);
    }

    /** Returns the number of {@link #withDepth}. */
    public OptionalInt depth() {
        return keys.get(DEPTH) instanceof Value.Int depth ? OptionalInt.of((int) depth.value()) : OptionalInt.empty();
    }

    /** Returns whether actions may {@linkplain #withDrops lose messages} while they send them. */
    public boolean drops() {
        return Value.of(true).equals(keys.get(DROPS));
    }

    private Optional<String> text(String key) {
        return keys.get(key) instanceof Value.Str text ? Optional.of(text.value()) : Optional.empty();
    }

    /**
     * Returns the networks that the value of a header's key {@code network} names.
     *
     * @throws IllegalArgumentException if it has another form; the message names the part that is wrong
     */
    public static List<TraceNetwork> fromValue(Value network) {
        List<Value> entries = network instanceof Value.Tup array ? array.elements() : List.of(network);
        return entries.stream()
                .map(entry -> new TraceNetwork(entry instanceof Value.Rec record ? record.fields() : Map.of(IS, entry)))
                .toList();
    }

    /** Writes a header's key "network" in its shortest form; nothing if there is no network. */
    static void write(JsonText json, List<TraceNetwork> networks) {
        if (networks.size() == 1) {
            json.field("network");
            networks.get(0).writeTo(json);
        } else if (!networks.isEmpty()) {
            json.field("network");
            json.startArray();
            networks.forEach(network -> network.writeTo(json));
            json.endArray();
        }
    }

    private void writeTo(JsonText json) {
        if (keys.size() == 1 && expression().isPresent()) {
            json.string(expression().get());
            return;
        }
        json.startObject();
        keys.forEach((key, value) -> {
            json.field(key);
            if (key.equals(ALL_BUT)) {
                json.startArray();
                excluded().forEach(json::string);
                json.endArray();
            } else {
                ValueJson.write(json, value);
            }
        });
        json.endObject();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TraceNetwork network && keys.equals(network.keys);
    }

    @Override
    public int hashCode() {
        return keys.hashCode();
    }

    @Override
    public String toString() {
        JsonText json = new JsonText();
        writeTo(json);
        return json.toString();
    }
}
