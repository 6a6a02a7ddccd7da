package dev.synod.replay.linearize;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The operations of the generated services, each in TLA+ and in Java. M is a set or a map, and N a number. The parameters are a key k, a
 * new value v, an expected value e, the caller p and the result r. {@link Wording} explains the other capitals.
 */
enum Operation {
    ADD("k r", "BOOLEAN", "r = (k \\notin M) /\\ STEP(WITH; N;)"),
    REMOVE("k r", "BOOLEAN", "r = (k \\in M) /\\ STEP(WITHOUT; N;)"),
    HAS("k r", "BOOLEAN", "(r <=> k \\in M) /\\ STEP(M; N;)"),
    SIZE("r", "Nat", "r = Cardinality(M) /\\ STEP(M; N;)"),
    INSERT("v", "", "LET k == v IN STEP(WITH; N;)"),
    ALL("r", "SUBSET Nat", "r = M /\\ STEP(M; N;)"),
    TAKE("r", "Nat", "LET k == r IN k \\in M /\\ STEP(WITHOUT; N;)"),
    PUT("k v", "", "STEP(PUT<v>; N;)"),
    GET("k r", "Nat", "r = (IF k \\in DOMAIN M THEN M[k] ELSE 0) /\\ STEP(M; N;)"),
    DELETE("k", "", "STEP(DROP; N;)"),
    CAS("k e v r", "BOOLEAN", "r = (k \\in DOMAIN M /\\ M[k] = e) /\\ IF r THEN STEP(PUT<v>; N;) ELSE STEP(M; N;)"),
    COUNT("r", "Nat", "r = Cardinality(DOMAIN M) /\\ STEP(M; N;)"),
    LOCK("p k r", "BOOLEAN", "IF k \\in DOMAIN M THEN r = FALSE /\\ STEP(M; N;) ELSE r = TRUE /\\ STEP(PUT<p>; N;)"),
    UNLOCK("p k r", "BOOLEAN", "r = (k \\in DOMAIN M /\\ M[k] = p) /\\ STEP(IF r THEN DROP ELSE M; N;)"),
    FENCE("p k r", "Nat", "IF k \\in DOMAIN M THEN r = 0 /\\ STEP(M; N;) ELSE r = N + 1 /\\ STEP(PUT<p>; r;)"),
    WRITE("k v r", "Nat", "STEP(PUT<[val |-> v, mod |-> N + 1]>; N + 1;) /\\ r = N'"),
    SEND("k v", "", "STEP(PUT<[val |-> v, mod |-> N + 1]>; N + 1;)"),
    READ("k r", "Nat \\X Nat", "r = (IF k \\in DOMAIN M THEN <<M[k].val, M[k].mod>> ELSE <<0, 0>>) /\\ STEP(M; N;)"),
    TXN("k e v r", "Nat", "IF k \\in DOMAIN M /\\ M[k].mod = e THEN r = N + 1 /\\ STEP(PUT<[val |-> v, mod |-> r]>; N + 1;) "
            + "ELSE r = 0 /\\ STEP(M; N;)");

    final List<String> parameters;
    final String results;
    final String action;

    Operation(String parameters, String results, String action) {
        this.parameters = List.of(parameters.split(" "));
        this.results = results;
        this.action = action;
    }

    String title() {
        return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
    }

    /** The value and the revision of each key, and the last revision. */
    record Data(Map<Integer, List<Integer>> entries, int revision) {
        static final Data EMPTY = new Data(Map.of(), 0);

        List<Integer> at(int key) {
            return entries.getOrDefault(key, List.of(0, 0));
        }

        Data with(int key, int value, int step) {
            Map<Integer, List<Integer>> more = new TreeMap<>(entries);
            more.put(key, List.of(value, revision + step));
            return new Data(more, revision + step);
        }

        Data without(int key) {
            Map<Integer, List<Integer>> fewer = new TreeMap<>(entries);
            fewer.remove(key);
            return new Data(fewer, revision);
        }
    }

    /** Returns the next state for each possible result, whose text is JSON. */
    Map<Object, Data> apply(Data now, int p, int k, int e, int v) {
        boolean has = now.entries().containsKey(k);
        int next = now.revision() + 1;
        return switch (this) {
            case ADD -> Map.of(!has, now.with(k, 0, 0));
            case REMOVE -> Map.of(has, now.without(k));
            case HAS -> Map.of(has, now);
            case SIZE, COUNT -> Map.of(now.entries().size(), now);
            case INSERT -> Map.of("null", now.with(v, 0, 0));
            case ALL -> Map.of(now.entries().keySet(), now);
            case TAKE -> now.entries().keySet().stream().collect(Collectors.toMap(key -> key, now::without));
            case PUT -> Map.of("null", now.with(k, v, 0));
            case GET -> Map.of(now.at(k).get(0), now);
            case DELETE -> Map.of("null", now.without(k));
            case CAS -> has && now.at(k).get(0) == e ? Map.of(true, now.with(k, v, 0)) : Map.of(false, now);
            case LOCK -> Map.of(!has, has ? now : now.with(k, p, 0));
            case UNLOCK -> has && now.at(k).get(0) == p ? Map.of(true, now.without(k)) : Map.of(false, now);
            case FENCE -> has ? Map.of(0, now) : Map.of(next, now.with(k, p, 1));
            case WRITE -> Map.of(next, now.with(k, v, 1));
            case SEND -> Map.of("null", now.with(k, v, 1));
            case READ -> Map.of(now.at(k), now);
            case TXN -> has && now.at(k).get(1) == e ? Map.of(next, now.with(k, v, 1)) : Map.of(0, now);
        };
    }
}
