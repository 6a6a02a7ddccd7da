package dev.synod.agent;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.Tracer;
import dev.synod.trace.Value;
import dev.synod.trace.ValueConversion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A method that is a step, with what the lines below its {@code step} line say. */
@NullMarked
final class PlannedStep {
    /** Where the steps of the methods that this one calls go. */
    enum Inner {
        /** After this step if it has changed a logged value by then, or logs none; otherwise before it. */
        AUTO,
        BEFORE,
        AFTER,
        /** Nowhere: they are parts of this step. */
        SKIP
    }

    /** A condition: two values are equal, or are not. */
    record Condition(ValuePath left, ValuePath right, boolean equal) {}

    final String action;
    final String type;
    final MethodChoice method;
    final Map<String, ValuePath> arguments = new LinkedHashMap<>();
    final Map<String, ValuePath> changes = new LinkedHashMap<>();
    final Map<String, ValuePath> checks = new LinkedHashMap<>();
    final List<Condition> conditions = new ArrayList<>();
    ValuePath node = new ValuePath('"' + TraceEvent.NOBODY + '"');
    Inner inner = Inner.AUTO;
    ValueConversion conversion = ValueConversion.DEFAULT;
    /** Whether the step is logged with the times at which its method was entered and at which it is logged. */
    boolean interval;
    /** Whether the step is timed in nanoseconds, because some step of its plan has an interval. */
    boolean timed;
    /** Whether a call was seen to change a logged value after its last lock, so that the order of locks says nothing about the step. */
    volatile boolean changesOutsideLocks;
    /** Whether all its values were once read without a lock being acquired. */
    volatile boolean readsWithoutLocks;
    private volatile @Nullable Boolean needsResult;

    PlannedStep(String action, MethodChoice method) {
        this.action = action;
        this.type = method.type();
        this.method = method;
    }

    /** Returns whether the step can be logged only when its method has returned. */
    boolean needsResult() {
        Boolean known = needsResult;
        if (known == null) {
            known = usesResult();
            needsResult = known;
        }
        return known;
    }

    private boolean usesResult() {
        return Stream.of(arguments.values().stream(), changes.values().stream(), checks.values().stream(), Stream.of(node),
                conditions.stream().flatMap(c -> Stream.of(c.left(), c.right()))).flatMap(paths -> paths).anyMatch(ValuePath::needsResult);
    }

    /** Returns the values that the step logs of the state, except those that use the result. */
    List<Value> state(@Nullable Object self, Object[] given) {
        return statePaths().map(path -> conversion.of(path.of(self, given, null))).toList();
    }

    private Stream<ValuePath> statePaths() {
        return Stream.concat(changes.values().stream(), checks.values().stream()).filter(path -> !path.needsResult());
    }

    /**
     * What a step logs, as far as it is known before its method returns.
     *
     * @param state  as {@link #state} returns it
     * @param values those of the state, and of the arguments that read {@code this}
     */
    record Snapshot(List<Value> state, Map<ValuePath, Value> values, Map<Condition, Boolean> conditions) {
        static final Snapshot NONE = new Snapshot(List.of(), Map.of(), Map.of());
    }

    Snapshot snapshot(@Nullable Object self, Object[] given) {
        Map<Condition, Boolean> known = new LinkedHashMap<>();
        for (Condition condition : conditions) {
            if (!condition.left().needsResult() && !condition.right().needsResult()) {
                known.put(condition, holds(condition, self, given, null));
                if (known.containsValue(false)) {
                    return new Snapshot(List.of(), Map.of(), known);
                }
            }
        }
        Map<ValuePath, Value> values = new LinkedHashMap<>();
        Consumer<ValuePath> read = path -> values.put(path, conversion.of(path.of(self, given, null)));
        statePaths().forEach(read);
        List<Value> state = List.copyOf(values.values());
        arguments.values().stream().filter(path -> path.readsThis() && !path.needsResult()).forEach(read);
        return new Snapshot(state, values, known);
    }

    /**
     * Returns the step to log, or null if a condition is false.
     *
     * @param known the values that are not read again
     * @param set   receives the values of the variables that the step sets
     */
    Tracer.@Nullable Step describe(Tracer tracer, @Nullable Object self, Object[] given, @Nullable Object result, Snapshot known,
            Map<ValuePath, Value> set) {
        for (Condition condition : conditions) {
            if (!Objects.requireNonNullElseGet(known.conditions().get(condition), () -> holds(condition, self, given, result))) {
                return null;
            }
        }
        Object who = node.of(self, given, result);
        if (who == null) {
            throw new IllegalStateException("its node is null");
        }
        Function<ValuePath, Value> read = path -> {
            Value value = known.values().get(path);
            return value != null ? value : conversion.of(path.of(self, given, result));
        };
        Tracer.Step step = tracer.step(action).at(conversion.name(who));
        arguments.forEach((name, path) -> step.arg(name, read.apply(path)));
        changes.forEach((name, path) -> step.set(name, set.computeIfAbsent(path, read)));
        checks.forEach((expression, path) -> step.check(expression, read.apply(path)));
        return step;
    }

    private boolean holds(Condition condition, @Nullable Object self, Object[] given, @Nullable Object result) {
        return same(condition.left().of(self, given, result), condition.right().of(self, given, result)) == condition.equal();
    }

    private boolean same(@Nullable Object left, @Nullable Object right) {
        if (left == null || right == null || left.equals(right)) {
            return Objects.equals(left, right);
        }
        try {
            return conversion.plain(left) instanceof Enum<?> constant && constant.name().equals(right)
                    || conversion.of(left).equals(conversion.of(right));
        } catch (IllegalArgumentException e) {
            // Objects without a value are compared by equals alone, but for numbers that would be misleading.
            if (left instanceof Number || right instanceof Number) {
                throw e;
            }
            return false;
        }
    }
}
