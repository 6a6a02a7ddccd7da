package dev.synod.web.step;

import dev.synod.engine.Engine;
import dev.synod.engine.library.Operator;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** A specification's own picture of a state. It is evaluated like TLC's {@code ALIAS}: primes refer to the next state of the run. */
@NullMarked
final class SpecPicture {
    private final Expressions.Parsed picture;
    private final boolean asksForAction;
    /** Why it is not evaluated any more. */
    private @Nullable String stopped;

    private SpecPicture(Expressions.Parsed picture) {
        this.picture = picture.with(SvgOperators::find);
        asksForAction = calls(picture.expr(), "TLC", "TLCGet").stream().anyMatch(call -> !call.asksForLevel());
    }

    /**
     * Returns the picture that the user names. Otherwise it is what the module passes to {@code SVGSerialize}, its {@code AnimView}, or the
     * last definition or field of an alias that uses {@code SVGElemToString}.
     */
    static Optional<SpecPicture> of(LoadedSpecification specification, @Nullable String named) {
        if (named != null) {
            return Optional.of(new SpecPicture(Expressions.of(specification).parse(named)));
        }
        Engine engine = specification.engine();
        List<Expr> bodies = !engine.spec().sources().containsKey("SVG") ? List.of() : engine.spec().names().values().stream()
                .filter(symbol -> symbol instanceof Definition own && own.arity() == 0 && !own.source().builtIn())
                .sorted(Comparator.comparingInt(symbol -> -symbol.position().line())).map(symbol -> ((Definition) symbol).body()).toList();
        Stream<Expr> serialized = bodies.stream().flatMap(body -> calls(body, "SVG", "SVGSerialize").stream())
                .map(call -> call.arguments().get(0)).filter(element -> Exprs.free(element).isEmpty());
        Stream<Expr> view = Stream.ofNullable(specification.definition("AnimView")).filter(own -> own.arity() == 0).map(Definition::body);
        Stream<Expr> printed = bodies.stream().flatMap(body -> body instanceof Expr.Fields ? body.parts().stream() : Stream.of(body))
                .filter(part -> !calls(part, "SVG", "SVGElemToString").isEmpty() && calls(part, "IOUtils", null).isEmpty());
        return Stream.of(serialized, view, printed).flatMap(candidates -> candidates).filter(expr -> expr.level() != Level.TEMPORAL)
                .findFirst().map(expr -> new SpecPicture(new Expressions.Parsed("the picture", engine, expr)));
    }

    /** Returns the applications of an operator that an expression reaches; those of all of the module's if the name is null. */
    private static List<Expr.Call> calls(Expr expr, String module, @Nullable String name) {
        List<Expr.Call> found = new ArrayList<>();
        Exprs.reach(expr, new HashSet<>(), part -> {
            if (part instanceof Expr.Call call && call.symbol() instanceof Definition used && used.source().module().equals(module)
                    && (name == null || used.source().name().equals(name))) {
                found.add(call);
            }
        });
        return found;
    }

    /** Returns the picture of a state, or a note that says why there is none. */
    ObjectNode at(RunTree.Node node, RunTree.Node next) {
        try {
            if (stopped == null) {
                return Limits.call(Limits.EXPRESSION, () -> drawn(node, next));
            }
        } catch (StepException e) {
            stopped = e.getMessage();
        }
        return failed(stopped);
    }

    private ObjectNode drawn(RunTree.Node node, RunTree.Node next) {
        try {
            Expressions.Parsed parsed = !asksForAction ? picture : picture.with(definition ->
                    definition.builtIn() && definition.name().equals("TLCGet") ? arguments -> action(arguments, node.move()) : null);
            Value value = parsed.value(node.position(), (parsed.level() == Level.ACTION ? next : node).position(), node.depth + 1);
            SafeSvg reader = new SafeSvg();
            ObjectNode json = JsonNodeFactory.instance.objectNode().set("svg", reader.read(SvgOperators.markup(value)));
            List<String> notes = new ArrayList<>();
            if (!reader.leftOut().isEmpty()) {
                notes.add("Left out of the picture: " + String.join(", ", reader.leftOut()) + ".");
            }
            if (asksForAction && parsed.level() == Level.ACTION) {
                notes.add("TLCGet(\"action\") is the last step, also under a prime.");
            }
            return json.put("note", String.join(" ", notes));
        } catch (StepException | EvalException e) {
            return failed(e.getMessage());
        }
    }

    private static ObjectNode failed(@Nullable String why) {
        return JsonNodeFactory.instance.objectNode().put("note", "The picture cannot be drawn. " + why);
    }

    private static Value action(Operator.Arguments a, Move move) {
        if (!a.get(0).equals(a.string("action"))) {
            throw ValueText.expected("\"level\" or \"action\" as the argument of TLCGet", a.get(0));
        }
        Map<Value, Value> context = new HashMap<>();
        move.arguments().forEach((name, value) -> context.put(a.string(name), value));
        return FunctionValue.of(Map.of(a.string("name"), a.string(move.action()), a.string("context"), FunctionValue.of(context)));
    }
}
