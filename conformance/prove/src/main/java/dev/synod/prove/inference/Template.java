package dev.synod.prove.inference;

import dev.synod.engine.State;
import dev.synod.engine.compile.Context;
import dev.synod.engine.value.Value;
import dev.synod.prove.instance.FiniteInstance;
import dev.synod.prove.instance.Sample;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An expression of the specification with holes for its free names and their fields. It is read as a statement about one state: primes
 * are dropped, and {@code S \cup {x}} stands for S after the step.
 */
@NullMarked
final class Template {
    private static final int LONGEST = 240;

    private final Signature signature;
    private final Map<List<Object>, Symbol.Bound> holes = new LinkedHashMap<>();
    private final Set<Symbol> local = new HashSet<>();
    private final Expr body;
    private final List<Symbol.Bound> parameters;
    private final long reads;
    private final Map<List<Value>, Optional<Value>> known = new HashMap<>();
    private @Nullable State last;
    private @Nullable FiniteInstance lastInstance;

    private Template(Expr expr, Signature signature) {
        this.signature = signature;
        body = abstracted(expr);
        parameters = List.copyOf(holes.values());
        reads = Slices.of(body, signature.spec);
    }

    /** Returns the template of an expression, if it is short and can be written in the root module. */
    static Optional<Template> of(Expr expr, Signature signature) {
        return Optional.of(new Template(expr, signature)).filter(template -> template.pattern().length() <= LONGEST
                && !template.pattern().isEmpty() && template.body.level().atMost(Level.STATE));
    }

    private Expr abstracted(Expr expr) {
        List<Object> path = path(expr);
        if (!path.isEmpty()) {
            return Exprs.name(holes.computeIfAbsent(path, key -> new Symbol.Bound("hole", 0, Position.NONE)));
        } else if (expr.is(Builtin.PRIME) || expr.is(Builtin.CUP) && expr.parts().get(1).is(Builtin.SET)
                && expr.parts().get(0).level() != Level.CONSTANT && isNew(expr.parts().get(1), expr.parts().get(0))) {
            return abstracted(expr.parts().get(0));
        } else if (expr instanceof Expr.Let let) {
            return abstracted(let.body());
        } else if (expr instanceof Expr.Call call) {
            if (call.symbol() instanceof Definition hidden && !hidden.equals(signature.spec.names().get(hidden.name()))
                    && hidden.kind() == Definition.Kind.OPERATOR && !hidden.source().builtIn()) {
                return abstracted(Exprs.unfold(hidden, call.arguments()));
            }
            return new Expr.Call(call.symbol(), abstracted(call.arguments()), expr.position());
        } else if (expr instanceof Expr.Op op) {
            return new Expr.Op(op.operator(), abstracted(op.operands()), expr.position());
        } else if (expr instanceof Expr.Index index) {
            return new Expr.Index(abstracted(index.function()), abstracted(index.argument()), expr.position());
        } else if (expr instanceof Expr.Fields fields) {
            return new Expr.Fields(fields.set(), fields.names(), abstracted(fields.values()), expr.position());
        } else if (expr instanceof Expr.Bind bind) {
            bind.ranges().forEach(range -> local.addAll(range.symbols()));
            List<Expr.Range> ranges = bind.ranges().stream()
                    .map(range -> range.set() == null ? range : new Expr.Range(range.symbols(), range.tuple(), abstracted(range.set())))
                    .toList();
            return new Expr.Bind(bind.binder(), ranges, abstracted(bind.body()), expr.position());
        }
        return expr;
    }

    private List<Expr> abstracted(List<Expr> all) {
        return all.stream().map(this::abstracted).toList();
    }

    /** In {@code votes[p] \cup {p}} the process counts itself, which it also does after the step. */
    private static boolean isNew(Expr added, Expr set) {
        return !(set instanceof Expr.Index index) || added.parts().stream().noneMatch(each -> Exprs.same(each, index.argument()));
    }

    /** Returns a free name and the fields that an expression selects from it; nothing for any other expression. */
    private List<Object> path(Expr expr) {
        if (expr instanceof Expr.Call call && call.symbol() instanceof Symbol.Bound name && name.arity() == 0 && !local.contains(name)) {
            return List.of(name);
        } else if (expr instanceof Expr.Index index && index.argument() instanceof Expr.Literal field) {
            List<Object> record = path(index.function());
            return record.isEmpty() ? record : Stream.concat(record.stream(), Stream.of(field.value())).toList();
        }
        return List.of();
    }

    Expr body() {
        return body;
    }

    int arity() {
        return parameters.size();
    }

    /** Returns the text with numbered holes; empty if it cannot be written. */
    String pattern() {
        return new ExprText(signature.spec, signature.stem("y"), names(i -> "$" + i)).operand(body).orElse("");
    }

    private Map<Symbol, String> names(Function<Integer, String> name) {
        return IntStream.range(0, arity()).boxed().collect(Collectors.toMap(parameters::get, name));
    }

    Term applied(List<Term> arguments, int cost) {
        String text = text(arguments).operand(body).orElseThrow();
        Term call = Term.composed(text, cost, arguments, (sample, bound) -> {
            List<Value> values = new ArrayList<>(arguments.size());
            for (Term argument : arguments) {
                Value value = argument.code().value(sample, bound);
                if (value == null) {
                    return null;
                }
                values.add(value);
            }
            return value(sample, values);
        });
        return new Term(text, call.variables(), call.reads() | reads, call.cost(), call.code());
    }

    private ExprText text(List<Term> arguments) {
        return new ExprText(signature.spec, signature.stem("y"), names(i -> arguments.get(i).text()));
    }

    /** Returns the value; null if it is undefined. Those in the last state are kept, since many atoms differ only in their variables. */
    @Nullable Value value(Sample sample, List<Value> arguments) {
        if (!sample.instance().equals(lastInstance) || reads != 0 && !sample.state().equals(last)) {
            lastInstance = sample.instance();
            last = sample.state();
            known.clear();
        }
        return known.computeIfAbsent(arguments,
                key -> Optional.ofNullable(sample.instance().estimate(body, top -> bind(top, arguments), sample.state()))).orElse(null);
    }

    private Context bind(Context top, List<Value> values) {
        Context context = top;
        for (int i = 0; i < values.size(); i++) {
            context = context.bind(parameters.get(i), values.get(i));
        }
        return context;
    }
}
