package dev.synod.replay.linearize;

import dev.synod.replay.linearize.Operation.Data;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Simulates the clients of a service. A call that times out takes effect before that, later, or never. */
final class Clients {
    /** A call. It has no result before it takes effect, or if it is not enabled then. */
    static final class Call {
        Operation operation = Operation.GET;
        int process;
        int key;
        int expected;
        int value;
        int start;
        int end;
        boolean applied;
        boolean lost;
        @Nullable Object result;

        Map<Object, Data> outcomes(Data now) {
            return operation.apply(now, process, key, expected, value);
        }

        String argument(String name) {
            return String.valueOf(Map.of("p", process, "k", key, "e", expected, "v", value, "r", String.valueOf(result)).get(name));
        }
    }

    final List<Call> ended = new ArrayList<>();
    private final List<Operation> operations;
    private final int keys;
    private final int clients;
    private final int timeouts;
    private final Random random;
    private final List<Call> late = new ArrayList<>();
    private final Map<Integer, Call> open = new HashMap<>();
    private Data now = Data.EMPTY;
    private int time;

    /** Takes how many of a hundred calls time out. */
    Clients(List<Operation> operations, int keys, int clients, int timeouts, Random random) {
        this.operations = operations;
        this.keys = keys;
        this.clients = clients;
        this.timeouts = timeouts;
        this.random = random;
    }

    /** Runs until some number of calls have ended, and starts no more than a total. */
    void run(int calls, int total) {
        while (ended.size() < calls) {
            int client = random.nextInt(clients);
            Call call = open.get(client);
            if (call == null && ended.size() + open.size() < total) {
                call = invoke(client, operations.get(random.nextInt(operations.size())), random.nextInt(keys));
                call.lost = random.nextInt(100) < timeouts;
                open.put(client, call);
            } else if (call != null && !call.applied && (!call.lost || random.nextBoolean())) {
                apply(call);
            } else if (call != null) {
                end(open.remove(client));
            }
            if (!late.isEmpty() && random.nextInt(50) == 0) {
                apply(late.remove(0));
            }
        }
    }

    /** Runs until there are at least some calls, and none is open. */
    void finish(int calls) {
        int total = Math.max(calls, ended.size() + open.size());
        run(total, total);
    }

    /** Lets one more client make calls on a key while others are open. The last gets its result from the state before the marked one. */
    void seedBug(String script, int key) {
        Data stale = now;
        Call call = new Call();
        for (String word : script.split(" ", -1)) {
            stale = word.startsWith("*") ? now : stale;
            call = invoke(clients, Operation.valueOf(word.replace("*", "")), key);
            apply(call);
            end(call);
        }
        call.result = call.operation == Operation.TAKE ? ended.get(ended.size() - 2).result
                : call.outcomes(stale).keySet().iterator().next();
    }

    boolean has(int key) {
        return now.entries().containsKey(key);
    }

    private Call invoke(int client, Operation operation, int key) {
        Call call = new Call();
        call.operation = operation;
        call.process = client;
        call.key = key;
        call.start = ++time;
        call.value = time;
        call.expected = now.at(key).get(operation == Operation.TXN ? 1 : 0);
        return call;
    }

    private void apply(Call call) {
        call.applied = true;
        List<Map.Entry<Object, Data>> outcomes = List.copyOf(call.outcomes(now).entrySet());
        if (!outcomes.isEmpty()) {
            Map.Entry<Object, Data> outcome = outcomes.get(random.nextInt(outcomes.size()));
            call.result = outcome.getKey();
            now = outcome.getValue();
        }
    }

    private void end(Call call) {
        call.end = ++time;
        if (call.lost || call.result != null) {
            ended.add(call);
        }
        if (!call.applied && random.nextBoolean()) {
            late.add(call);
        }
    }

    /** Returns the history, with the times of a clock that advances every so many events. */
    List<String> lines(int tick) {
        Map<Integer, String> lines = new TreeMap<>();
        for (Call call : ended) {
            List<String> inputs = call.operation.parameters.stream().filter("ev"::contains).map(call::argument).toList();
            String line = "{\"process\":" + call.process + ",\"type\":\"%s\",\"f\":\"" + call.operation.title() + "\","
                    + (call.operation.parameters.contains("k") ? "\"key\":" + call.key + "," : "") + "\"value\":%s,\"time\":%d}";
            Object input = inputs.size() > 1 ? inputs : inputs.stream().findFirst().orElse("null");
            lines.put(call.start, line.formatted("invoke", input, call.start / tick));
            lines.put(call.end, line.formatted(call.lost ? "info" : "ok", call.lost ? null : call.result, call.end / tick));
        }
        return List.copyOf(lines.values());
    }

    /** Tries every order of the calls. */
    boolean isLinearizable(int tick) {
        return canOrder(ended, Data.EMPTY, tick, new HashSet<>());
    }

    private static boolean canOrder(List<Call> left, Data now, int tick, Set<Object> tried) {
        return left.stream().allMatch(call -> call.lost) || tried.add(List.of(left, now)) && left.stream()
                .filter(call -> left.stream().noneMatch(other -> precedes(other, call, tick)))
                .anyMatch(call -> call.outcomes(now).entrySet().stream().filter(step -> call.lost || step.getKey().equals(call.result))
                        .anyMatch(step -> canOrder(left.stream().filter(other -> other != call).toList(), step.getValue(), tick, tried)));
    }

    private static boolean precedes(Call first, Call second, int tick) {
        return !first.lost && (first.process == second.process ? first.end < second.start : first.end / tick < second.start / tick);
    }
}
