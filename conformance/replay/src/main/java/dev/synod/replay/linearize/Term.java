package dev.synod.replay.linearize;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What is known of a value, as a function of the state before a call. */
@NullMarked
sealed interface Term {
    /** The values of locations. */
    interface Store {
        @Nullable Value at(Location location);
    }

    default List<Term> parts() {
        return List.of();
    }

    /** Returns all locations on which the value may depend. */
    default Stream<Location> reads() {
        return parts().stream().flatMap(Term::reads);
    }

    /** Returns whether the value can be computed from those locations. */
    default boolean isExact() {
        return parts().stream().allMatch(Term::isExact);
    }

    /** Returns the value of an exact term; null for an absent entry. */
    @Nullable Value in(Store store);

    default Value present(Store store) {
        Value value = in(store);
        if (value == null) {
            throw new EvalException("a function is applied outside of its domain");
        }
        return value;
    }

    /** Returns an entry of a function, or whether a set has an element, as a {@link Location} does. */
    default Term entry(Value key) {
        return opaque(List.of(this));
    }

    /** Returns the value of a location, if this is the value of one that contains it. */
    default Term part(Location whole, Location location) {
        Term part = this;
        for (Object key : location.keys().subList(whole.depth(), location.depth())) {
            part = part.entry((Value) key);
        }
        return part;
    }

    /** Returns the domain if this is a record or tuple that is small or written out; otherwise null. */
    default @Nullable ArraySet fields() {
        return null;
    }

    /** Returns a function or set with another entry, which may be {@link Absent}. */
    default Term with(Object key, Term entry) {
        return new Updated(this, key, entry);
    }

    static Term of(@Nullable Value value) {
        return value == null ? Absent.ENTRY : new Known(value);
    }

    static Term opaque(List<Term> parts) {
        return new Opaque(parts.stream().flatMap(Term::reads).distinct().toList());
    }

    /** A value that does not depend on the state. */
    record Known(Value value) implements Term {
        static final Term TRUE = new Known(BoolValue.TRUE);
        static final Term NO_ENTRIES = new Known(TupleValue.of());
        private static final int MOST_FIELDS = 16;

        @Override
        public @Nullable ArraySet fields() {
            return value instanceof FunctionValue function && function.domain().bound() <= MOST_FIELDS ? function.keys() : null;
        }

        @Override
        public Value in(Store store) {
            return value;
        }

        @Override
        public Term entry(Value key) {
            return value instanceof SetValue || value instanceof FunctionValue ? of(Location.entry(value, key)) : opaque(List.of());
        }

        @Override
        public Term with(Object key, Term entry) {
            return key instanceof Value known && (entry instanceof Known || entry instanceof Absent)
                    ? new Known(Location.updated(value, known, entry.in(none -> null))) : new Updated(this, key, entry);
        }
    }

    /** An entry or element that is not there. */
    record Absent() implements Term {
        static final Term ENTRY = new Absent();

        @Override
        public @Nullable Value in(Store store) {
            return null;
        }

        @Override
        public Term entry(Value key) {
            return this;
        }
    }

    /** The value of a location. */
    record At(Location location) implements Term {
        @Override
        public Stream<Location> reads() {
            return Stream.of(location);
        }

        @Override
        public @Nullable Value in(Store store) {
            return store.at(location);
        }

        @Override
        public Term entry(Value key) {
            return new At(location.child(key));
        }
    }

    /** A function or set with another entry. No key but {@link Location.Key#ANY} occurs twice in a chain of these. */
    record Updated(Term base, Object key, Term changed) implements Term {
        @Override
        public List<Term> parts() {
            return List.of(base, changed);
        }

        @Override
        public boolean isExact() {
            return key instanceof Value && Term.super.isExact();
        }

        @Override
        public Value in(Store store) {
            return Location.updated(base.present(store), (Value) key, changed.in(store));
        }

        @Override
        public Term entry(Value other) {
            if (!(key instanceof Value)) {
                return opaque(parts());
            }
            return key.equals(other) ? changed : base.entry(other);
        }

        @Override
        public Term with(Object other, Term entry) {
            return new Updated(other instanceof Value ? without(other) : this, other, entry);
        }

        private Term without(Object other) {
            return key.equals(other) ? base : new Updated(base instanceof Updated inner ? inner.without(other) : base, key, changed);
        }

        Term root() {
            return base instanceof Updated inner ? inner.root() : base;
        }

        /** Returns the updates of the chain, from the first. */
        List<Updated> chain() {
            return Stream.concat(base instanceof Updated inner ? inner.chain().stream() : Stream.of(), Stream.of(this)).toList();
        }

        @Override
        public @Nullable ArraySet fields() {
            if (!(root() instanceof Known known && (known.value() instanceof TupleValue || known.value() instanceof MapValue))) {
                return null;
            }
            ArraySet keys = ((FunctionValue) known.value()).keys();
            for (Updated update : chain()) {
                keys = update.changed instanceof Absent ? keys.without((Value) update.key) : keys.with((Value) update.key);
            }
            return keys;
        }
    }

    /** The domain of a function. */
    record Domain(Term function) implements Term {
        @Override
        public List<Term> parts() {
            return List.of(function);
        }

        @Override
        public Value in(Store store) {
            return FunctionValue.cast(function.present(store)).domain();
        }
    }

    /** A number plus a constant. */
    record Sum(Term base, IntValue amount) implements Term {
        @Override
        public List<Term> parts() {
            return List.of(base);
        }

        @Override
        public Value in(Store store) {
            return IntValue.cast(base.present(store)).plus(amount);
        }
    }

    /** An equation. A known or absent side is on the right. */
    record Equal(Term left, Term right) implements Term {
        @Override
        public List<Term> parts() {
            return List.of(left, right);
        }

        @Override
        public Stream<Location> reads() {
            return left instanceof At at && right instanceof Absent ? Stream.of(at.location().child(Location.Key.PRESENCE))
                    : Term.super.reads();
        }

        @Override
        public Value in(Store store) {
            return BoolValue.of(Objects.equals(left.in(store), right.in(store)));
        }
    }

    /** Any other operator whose value depends only on the values of its arguments. */
    record Applied(String name, Function<List<Value>, Value> operator, List<Term> parts) implements Term {
        @Override
        public Value in(Store store) {
            return operator.apply(parts.stream().map(part -> part.present(store)).toList());
        }
    }

    /** A term whose value cannot be computed. Two of them may differ although they are equal. */
    sealed interface Inexact extends Term {
        @Override
        default boolean isExact() {
            return false;
        }

        @Override
        default Value in(Store store) {
            throw new EvalException("a value is not known");
        }
    }

    /** Some value that depends on no other locations than these. */
    record Opaque(List<Location> locations) implements Inexact {
        @Override
        public Stream<Location> reads() {
            return locations.stream();
        }
    }

    /** An identifier of an existential quantifier, until an equation gives it a value. */
    record Free(int number) implements Inexact {}

    /** In a constructor of a set or function, any key but those with which it is compared; or the entry of a function at that key. */
    record Other(List<Term> parts) implements Inexact {}
}
