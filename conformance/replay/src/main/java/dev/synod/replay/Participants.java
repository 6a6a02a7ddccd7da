package dev.synod.replay;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Says whom a value names for one instance, given the set that the specification takes the value from. */
@NullMarked
final class Participants {
    /** What a value, or a part of it, is to the instance. */
    enum Role {
        /** It ranges over a constant of the instance, which has it. */
        PARTICIPANT,
        /** It ranges over a constant of the instance, and only the header's value has it. */
        OUTSIDER,
        /** It is not in its range, with any constants. */
        OUT_OF_RANGE,
        /** Its range depends on the state or on the instance's constants, in a way that is not understood. */
        UNCLEAR
    }

    private final Map<String, Value> own;
    private final Map<String, Value> usual;
    private final Set<String> outsiders = new HashSet<>();
    private final Set<String> participants = new HashSet<>();

    Participants(InstanceConstants constants, TraceHeader header) {
        own = constants.values();
        usual = header.constants();
        own.forEach((constant, value) -> {
            Set<String> present = InstanceConstants.names(Stream.of(value));
            participants.addAll(present);
            InstanceConstants.names(Stream.ofNullable(usual.get(constant))).stream().filter(name -> !present.contains(name))
                    .forEach(outsiders::add);
        });
    }

    /** Returns whether a value or one of its parts is written like an outsider, whatever it means. */
    boolean looksLikeOutsider(Value value) {
        return spells(value, outsiders);
    }

    /** Returns the same for a participant. */
    boolean looksLikeParticipant(Value value) {
        return spells(value, participants);
    }

    private static boolean spells(Value value, Set<String> names) {
        Stream<Value> parts = switch (value) {
            case Value.SetOf set -> set.elements().stream();
            case Value.Tup tuple -> tuple.elements().stream();
            case Value.Rec record -> record.fields().values().stream();
            case Value.Fun function -> keysAndValues(function.entries());
            case Value.Partial partial -> keysAndValues(partial.entries());
            default -> Stream.empty();
        };
        return names.contains(InstanceConstants.name(value)) || parts.anyMatch(part -> spells(part, names));
    }

    private static Stream<Value> keysAndValues(List<Value.Entry> entries) {
        return entries.stream().flatMap(entry -> Stream.of(entry.key(), entry.value()));
    }

    /** Returns the roles of a value and its parts as an element of a set; none if the set is the same in all instances and states. */
    Set<Role> roles(Value value, Expr set) {
        String constant = constantName(set);
        if (constant != null) {
            return rolesInConstant(value, constant);
        }
        Expr unfolded = ArgumentRanges.unfolded(set);
        List<Expr> parts = set.parts();
        Set<Role> roles = EnumSet.noneOf(Role.class);
        if (unfolded != null) {
            return roles(value, unfolded);
        } else if (set.is(Builtin.DIFFERENCE) || isFilter(set)) {
            return roles(value, parts.get(0));
        } else if (set.is(Builtin.CAP)) {
            parts.forEach(part -> roles.addAll(roles(value, part)));
        } else if (set.is(Builtin.CUP)) {
            return either(roles(value, parts.get(0)), roles(value, parts.get(1)));
        } else if (set.is(Builtin.SUBSETS) && value instanceof Value.SetOf subset) {
            subset.elements().forEach(element -> roles.addAll(roles(element, parts.get(0))));
        } else if (set.is(Builtin.PRODUCT) && value instanceof Value.Tup tuple && tuple.elements().size() == parts.size()) {
            for (int i = 0; i < parts.size(); i++) {
                roles.addAll(roles(tuple.elements().get(i), parts.get(i)));
            }
        } else if (set instanceof Expr.Fields records && records.set() && value instanceof Value.Rec record) {
            record.fields().forEach((field, entry) -> roles.addAll(records.names().contains(field)
                    ? roles(entry, parts.get(records.names().indexOf(field))) : Set.of(Role.OUT_OF_RANGE)));
        } else if (set.is(Builtin.SET) && parts.stream().allMatch(element -> differs(value, element))) {
            roles.add(Role.OUT_OF_RANGE);
        } else if (mayVary(set)) {
            roles.add(Role.UNCLEAR);
        }
        return roles;
    }

    private static boolean isFilter(Expr set) {
        return set instanceof Expr.Bind bind && bind.binder() == Binder.FILTER && bind.ranges().get(0).set() != null;
    }

    private @Nullable String constantName(Expr expr) {
        return expr instanceof Expr.Call call && call.arguments().isEmpty() && Exprs.free(expr).isEmpty()
                && usual.containsKey(call.symbol().name()) ? call.symbol().name() : null;
    }

    private Set<Role> rolesInConstant(Value value, String constant) {
        String name = InstanceConstants.name(value);
        Value inHeader = Objects.requireNonNull(usual.get(constant));
        boolean isInHeader = InstanceConstants.names(Stream.of(inHeader)).contains(name);
        if (!(inHeader instanceof Value.SetOf)) {
            return Set.of();
        } else if (!own.containsKey(constant)) {
            // A record or set may be written in another order, so only a simple value is known to be missing.
            return isInHeader || !isSimple(value) ? Set.of() : Set.of(Role.OUT_OF_RANGE);
        } else if (InstanceConstants.names(Stream.ofNullable(own.get(constant))).contains(name)) {
            return Set.of(Role.PARTICIPANT);
        }
        return Set.of(isInHeader ? Role.OUTSIDER : isSimple(value) ? Role.OUT_OF_RANGE : Role.UNCLEAR);
    }

    /** Returns whether a value has no parts. */
    private static boolean isSimple(Value value) {
        return value instanceof Value.Str || value instanceof Value.Int || value instanceof Value.BigInt || value instanceof Value.Bool
                || value instanceof Value.Model;
    }

    /** Returns the roles in a union. An outsider of one set may be an ordinary element of the other, as 3 of {@code Shard \cup 1..9}. */
    private static Set<Role> either(Set<Role> left, Set<Role> right) {
        if (left.contains(Role.OUT_OF_RANGE) || right.contains(Role.OUT_OF_RANGE)) {
            return left.contains(Role.OUT_OF_RANGE) ? right : left;
        }
        return left.equals(right) ? left : Set.of(Role.UNCLEAR);
    }

    /** Returns whether an expression is a literal or a constant that is certainly not a value. */
    private boolean differs(Value value, Expr element) {
        String name = InstanceConstants.name(value);
        String constant = constantName(element);
        Value fixed = constant == null || own.containsKey(constant) ? null : usual.get(constant);
        if (element instanceof Expr.Literal literal) {
            return !literal.value().toString().equals(name);
        }
        return fixed != null && isSimple(fixed) && !InstanceConstants.name(fixed).equals(name);
    }

    /** Returns whether a set may have other elements in this instance than in another. Through a parameter it may be any set. */
    boolean mayVary(Expr set) {
        boolean[] usesOwnConstant = {false};
        Exprs.reach(set, new HashSet<>(),
                part -> usesOwnConstant[0] |= part instanceof Expr.Call call && own.containsKey(call.symbol().name()));
        return usesOwnConstant[0] || set.level() != Level.CONSTANT || !Exprs.free(set).isEmpty();
    }
}
