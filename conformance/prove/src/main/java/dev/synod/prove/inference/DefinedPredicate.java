package dev.synod.prove.inference;

import dev.synod.engine.compile.Context;
import dev.synod.engine.value.Value;
import dev.synod.prove.instance.Sample;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A state predicate of the specification. It keeps its values in the last state, since many conditions differ only in their variables. */
@NullMarked
final class DefinedPredicate {
    private final Definition definition;
    private final List<Symbol.Bound> names;
    private final Expr call;
    private final Map<List<Value>, Optional<Value>> known = new HashMap<>();
    private @Nullable Sample last;

    DefinedPredicate(Definition definition) {
        this.definition = definition;
        names = definition.parameters().stream().map(parameter -> new Symbol.Bound(parameter.name(), 0, Position.NONE)).toList();
        call = new Expr.Call(definition, names.stream().map(Exprs::name).toList(), definition.position());
    }

    Term applied(List<Variable> arguments) {
        List<Term> terms = arguments.stream().map(Variable::term).toList();
        String text = definition.name() + (terms.isEmpty() ? "" : "(" + Term.joined(terms, ", ") + ")");
        return new Term(text, terms.stream().mapToLong(Term::variables).reduce(0, (a, b) -> a | b), 2, (sample, bound) -> {
            List<Value> values = new ArrayList<>(arguments.size());
            arguments.forEach(argument -> values.add(bound[argument.index()]));
            if (!sample.equals(last)) {
                last = sample;
                known.clear();
            }
            return known.computeIfAbsent(values, key -> Optional.ofNullable(
                    sample.instance().estimate(call, top -> bind(top, values), sample.state()))).orElse(null);
        });
    }

    private Context bind(Context top, List<Value> values) {
        Context context = top;
        for (int i = 0; i < names.size(); i++) {
            context = context.bind(names.get(i), values.get(i));
        }
        return context;
    }
}
