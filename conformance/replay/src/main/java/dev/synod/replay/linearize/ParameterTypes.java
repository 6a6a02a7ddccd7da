package dev.synod.replay.linearize;

import dev.synod.engine.model.Plan;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.values.TraceValues;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.trace.Printable;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.mapping.ValueRewriter;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.ValueType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/**
 * Reads logged values with the types of mappings. The types of a parameter are those of the constant sets over which it ranges. A value of
 * another type is an error in the input, whereas a wrong value of the right type is a fault of the program.
 */
@NullMarked
final class ParameterTypes {
    private static final int SAMPLES = 1_000;
    private static final ValueType MODEL = new ValueType.Model("MODEL");

    /** The constant sets of a parameter, and the types of their elements. */
    private record Domain(List<Expr> sets, List<ValueType> types) {}

    private final LoadedSpecification specification;
    private final String file;
    private final Map<List<String>, Domain> domains = new HashMap<>();

    ParameterTypes(LoadedSpecification specification, String file) {
        this.specification = specification;
        this.file = file;
    }

    /** Returns the value of a parameter. Throws a {@link SpecException} for a null or a model value that the specification lacks. */
    Value read(JsonNode json, String action, String parameter, long line) {
        Domain domain = domains.computeIfAbsent(List.of(action, parameter), key -> domain(action, parameter));
        Value typed = null;
        SpecException undeclared = null;
        for (ValueType type : Stream.concat(Stream.of(ValueType.Any.ANY), domain.types().stream()).distinct().toList()) {
            try {
                dev.synod.trace.Value read = type.read(json);
                Value value = specification.values().decode(read);
                if (!isMember(value, domain)) {
                    value = specification.values().decode(new ValueRewriter(this::modelValue).in(read));
                }
                if (isMember(value, domain)) {
                    return value;
                }
                typed = typed == null && domain.types().contains(type) ? value : typed;
            } catch (SpecException e) {
                undeclared = e.getCause() instanceof TraceValues.UndeclaredNull ? e : undeclared;
            } catch (Mismatch e) {
                // Another type may fit.
            }
        }
        if (typed != null) {
            return typed;
        }
        throw undeclared != null ? undeclared : new TraceFormatException(file, line, 0, Printable.line(json.toString(), 80) + " for "
                + parameter + " of " + action, expected(domain), "Correct the value, or the set in the specification");
    }

    /** Returns the calling process. One that the specification lacks is an error in the input, and no fault of the program. */
    Value process(JsonNode json, String action, String parameter, long line) {
        Value process = read(json, action, parameter, line);
        Domain domain = Objects.requireNonNull(domains.get(List.of(action, parameter)));
        if (!domain.sets().isEmpty() && !domain.types().contains(ValueType.Any.ANY) && !isMember(process, domain)) {
            throw new TraceFormatException(file, line, 0, "a call by process " + json, "an element of "
                    + specification.source().text(domain.sets().get(0)), "Let " + parameter + " range over all processes");
        }
        return process;
    }

    private String expected(Domain domain) {
        return domain.sets().isEmpty() ? "a value of TLA+, which has no fractions" : "a value of type "
                + domain.types().stream().map(Object::toString).collect(Collectors.joining(" or ")) + ", as in "
                + specification.source().text(domain.sets().get(0));
    }

    /** Reads a string as the model value of its name, unless the specification may have that string too. */
    private dev.synod.trace.Value modelValue(dev.synod.trace.Value value) {
        return value instanceof dev.synod.trace.Value.Str text && specification.values().model(text.value()) != null
                && !specification.mayHaveString(text.value()) ? new dev.synod.trace.Value.Model(text.value()) : value;
    }

    private boolean isMember(Value value, Domain domain) {
        return domain.sets().stream().anyMatch(set -> contains(set, value));
    }

    private boolean contains(Expr set, Value value) {
        try {
            return specification.evaluator().contains(set, value, specification.top(), specification.unknown(), specification.unknown());
        } catch (EvalException e) {
            return false;
        }
    }

    private Domain domain(String action, String parameter) {
        List<Expr> sets = new ArrayList<>();
        Set<ValueType> types = new LinkedHashSet<>();
        for (Plan plan : Objects.requireNonNull(specification.named(action))) {
            Optional<Expr> set = plan.disjunct().path().stream().filter(NextRelation.Exists.class::isInstance)
                    .map(NextRelation.Exists.class::cast)
                    .filter(exists -> !exists.tuple() && new Plan.Identifier(exists.ids().get(0)).equals(plan.target(action, parameter)))
                    .map(NextRelation.Exists::bound).filter(bound -> bound.level().atMost(Level.CONSTANT) && Exprs.free(bound).isEmpty())
                    .findFirst();
            set.ifPresent(sets::add);
            types.addAll(set.map(this::elements).orElse(List.of(ValueType.Any.ANY)));
        }
        return new Domain(sets, types.isEmpty() ? List.of(ValueType.Any.ANY) : List.copyOf(types));
    }

    /** Returns the types of the elements of a constant set. */
    private List<ValueType> elements(Expr set) {
        Definition definition = specification.engine().definition(set);
        List<Expr> parts = set.parts();
        if (definition != null && parts.isEmpty() && definition.kind() == Definition.Kind.OPERATOR) {
            return elements(definition.body());
        } else if (set.is(Builtin.CUP)) {
            return parts.stream().flatMap(part -> elements(part).stream()).distinct().toList();
        } else if (set.is(Builtin.DIFFERENCE)) {
            return elements(parts.get(0));
        } else if (set.is(Builtin.SUBSETS)) {
            return List.of(new ValueType.SetOf(element(parts.get(0))));
        } else if (set.is(Builtin.PRODUCT)) {
            return List.of(new ValueType.Tup(parts.stream().map(this::element).toList()));
        } else if (set.is(Builtin.FUNCTIONS)) {
            ValueType function = new ValueType.Fun(element(parts.get(0)), element(parts.get(1)));
            boolean fromOne = contains(parts.get(0), IntValue.of(1)) && !contains(parts.get(0), IntValue.of(0));
            return fromOne ? List.of(function, new ValueType.Seq(element(parts.get(1)))) : List.of(function);
        } else if (set instanceof Expr.Fields record && record.set()) {
            Map<String, ValueType> fields = new LinkedHashMap<>();
            IntStream.range(0, record.names().size()).forEach(i -> fields.put(record.names().get(i), element(record.values().get(i))));
            return List.of(new ValueType.Rec(fields));
        } else if (set instanceof Expr.Call call && call.symbol().name().equals("Seq") && parts.size() == 1) {
            return List.of(new ValueType.Seq(element(parts.get(0))));
        }
        return sampled(set);
    }

    private ValueType element(Expr set) {
        List<ValueType> types = elements(set);
        return types.size() == 1 ? types.get(0) : ValueType.Any.ANY;
    }

    private List<ValueType> sampled(Expr set) {
        if (set.is(Builtin.STRING)) {
            return List.of(ValueType.Str.STR);
        } else if (set instanceof Expr.Call call && Set.of("Nat", "Int", "..").contains(call.symbol().name())) {
            return List.of(ValueType.Int.INT);
        }
        try {
            SetValue all = SetValue.cast(specification.steps().value(set, specification.unknown()));
            Set<ValueType> types = new LinkedHashSet<>();
            if (all.bound() <= SAMPLES) {
                all.forEach(value -> types.add(typeOf(value)));
                return List.copyOf(types);
            }
        } catch (EvalException e) {
            // The search reports it, if it needs the set.
        }
        return List.of(ValueType.Any.ANY);
    }

    private static ValueType typeOf(Value value) {
        return switch (value.kind()) {
            case INTEGER -> ValueType.Int.INT;
            case STRING -> ValueType.Str.STR;
            case BOOLEAN -> ValueType.Bool.BOOL;
            case MODEL -> MODEL;
            case SET -> new ValueType.SetOf(ValueType.Any.ANY);
            default -> ValueType.Any.ANY;
        };
    }
}
