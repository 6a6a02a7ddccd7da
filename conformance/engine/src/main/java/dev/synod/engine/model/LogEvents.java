package dev.synod.engine.model;

import dev.synod.engine.Engine;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds the event of a log that a formula reads: an element of a JSON file, at an index that depends on the state. */
@NullMarked
final class LogEvents {
    /** An object or array of a file, with its file and line. */
    record Event(String place, Value value) {
    }

    private final Descent descent;
    private final Engine engine;

    LogEvents(Descent descent) {
        this.descent = descent;
        this.engine = descent.evaluator().engine();
    }

    /** Returns the first event that an expression reads, through parameters and definitions. */
    Optional<Event> readBy(Expr expr, Context context) {
        descent.evaluator().watch().checkTime();
        if (TemporalFormula.level(expr, context) == Level.CONSTANT) {
            return Optional.empty();
        } else if (expr instanceof Expr.Let let) {
            return readBy(let.body(), context.enter(let));
        }
        for (Expr part : expr.parts()) {
            Optional<Event> event = readBy(part, context);
            if (event.isPresent()) {
                return event;
            }
        }
        if (expr instanceof Expr.Index index && isConstant(index.function(), context)) {
            Optional<Value> element = Optional.ofNullable(descent.value(expr, context));
            return element.flatMap(value -> engine.inputs().placeOf(value).map(place -> new Event(place, value)));
        }
        return meaning(expr, context).flatMap(item -> readBy(item.expr(), item.context()));
    }

    /** A variable may hold parts of earlier events, so what is indexed must be a constant. */
    private static boolean isConstant(Expr function, Context context) {
        return TemporalFormula.level(function, context) == Level.CONSTANT;
    }

    /** Returns what a parameter or a user's operator stands for. */
    Optional<Item> meaning(Expr expr, Context context) {
        if (!(expr instanceof Expr.Call call)) {
            return Optional.empty();
        }
        Item argument = context.argument(call.symbol());
        if (argument != null) {
            return call.arguments().isEmpty() ? Optional.of(argument) : Optional.empty();
        }
        return Optional.ofNullable(engine.definition(call))
                .filter(callee -> callee.kind() == Definition.Kind.OPERATOR && !callee.source().builtIn())
                .map(callee -> new Item(callee.body(), context.enter(call)));
    }
}
