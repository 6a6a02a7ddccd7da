package dev.synod.replay.history;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a call does to an object that has one value, such as a register, a counter or one key of a map. It may treat one value in a special
 * way, and has the same effect on all others. Numbers are {@code Long}s.
 *
 * @param pivot   the special value; null if there is none
 * @param atPivot the value after the call if it was the pivot before; null if the call is not allowed there
 * @param effect  what it does to every other value
 */
@NullMarked
public record Access(@Nullable Object pivot, @Nullable Object atPivot, Effect effect) {
    /** The kinds of effects. {@code DISABLED} means that the call is not allowed. */
    public enum Change { DISABLED, KEEP, SET, ADD, APPEND }

    /** A change with its operand. */
    public record Effect(Change change, Object operand) {
        public static final Effect DISABLED = new Effect(Change.DISABLED, "");
        public static final Effect KEEP = new Effect(Change.KEEP, "");

        /** Returns the changed value; null if there is none. */
        public @Nullable Object on(Object value) {
            return switch (change) {
                case DISABLED -> null;
                case KEEP -> value;
                case SET -> operand;
                case ADD -> value instanceof Long number ? Long.valueOf(number + (Long) operand) : null;
                case APPEND -> value instanceof String text ? text + operand : null;
            };
        }
    }

    /** Returns a call that has the same effect on every value. */
    public static Access always(Change change, Object operand) {
        return new Access(null, null, new Effect(change, operand));
    }

    /** Returns a call that is allowed for one value only. */
    public static Access only(Object before, Object after) {
        return new Access(before, after, Effect.DISABLED);
    }

    /** Returns the only value for which the call is allowed; null if it is of another kind. */
    @Nullable Object required() {
        return effect.change() == Change.DISABLED ? pivot : null;
    }

    boolean isAlways(Change change) {
        return pivot == null && effect.change() == change;
    }

    /** Returns the value that the call writes where it finds the pivot; null if it writes none. */
    @Nullable Object replacement() {
        return Objects.equals(pivot, atPivot) ? null : atPivot;
    }

    /** Returns the values that the call may write, apart from sums and concatenations. */
    Stream<Object> written() {
        return Stream.concat(Stream.ofNullable(replacement()), effect.change() == Change.SET ? Stream.of(effect.operand()) : Stream.of());
    }

    Sequential.Role role() {
        if (effect.change() == Change.DISABLED || effect.change() == Change.KEEP) {
            return replacement() == null ? Sequential.Role.READ : Sequential.Role.OTHER;
        } else if (pivot != null) {
            return Sequential.Role.OTHER;
        }
        return effect.change() == Change.SET ? Sequential.Role.OVERWRITE : Sequential.Role.UPDATE;
    }
}
