package dev.synod.engine.vacuity;

import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.Model;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import dev.synod.trace.SimilarNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The strings that a model's initial predicate, actions and constants mention. Any other one in a property is probably misspelt. */
@NullMarked
final class Vocabulary {

    /** The operators of these modules take messages, file names and keys, which no state has. */
    private static final Set<String> WITH_TEXTS = Set.of("TLC", "TLCExt", "IOUtils", "CSV", "Json");
    /** These operators of the module TLC build ordinary functions. */
    private static final Set<String> OF_FUNCTIONS = Set.of(":>", "@@");

    private final Set<String> strings = new TreeSet<>();
    private final Set<String> ofConstants;
    /** Where each string or field name is written, in any definition. */
    private final Map<String, Set<Position>> places = new HashMap<>();
    /** The operands of equations, and the listed elements in tests of membership. */
    private final Set<Position> compared = new HashSet<>();
    /** The arguments that a definition only compares, as in {@code Is("idle")}. */
    private final Set<Position> comparedArguments = new HashSet<>();
    /** The strings that the behaviour concatenates with something. */
    private final Set<String> fragments = new HashSet<>();
    /** Whether the behaviour concatenates a result of ToString with something other than a literal, such as a parameter. */
    private boolean hasUnknownFragment;
    /** The strings that any action gives to a variable, also one that this behaviour does not use. */
    private final Set<String> assigned = new HashSet<>();

    /**
     * A string that no other expression builds, and that is like one that the behaviour has.
     *
     * @param hint the end of a message, which names the other string
     */
    record Slip(Expr literal, String text, String hint) { }

    Vocabulary(Model model, Set<String> ofConstants) {
        this(model.engine().spec(), Stream.concat(model.behaviour().initial().stream(), model.behaviour().next().stream())
                .map(Item::expr).toList(), ofConstants);
    }

    Vocabulary(ResolvedSpec spec, List<Expr> behaviour, Set<String> ofConstants) {
        this.ofConstants = ofConstants;
        strings.addAll(ofConstants);
        Set<Definition> entered = new HashSet<>();
        behaviour.forEach(formula -> Exprs.reach(formula, entered, part -> {
            strings.addAll(words(part));
            noteComposition(part);
            notePlace(part);
        }));
        for (Symbol symbol : spec.names().values()) {
            if (symbol instanceof Definition definition && !definition.source().builtIn() && entered.add(definition)) {
                Exprs.reach(definition.body(), entered, this::notePlace);
            }
        }
        Set<Definition> actions = new HashSet<>();
        for (Symbol symbol : spec.names().values()) {
            if (symbol instanceof Definition action && action.level() == Level.ACTION && actions.add(action)) {
                Exprs.reach(action.body(), actions, this::noteAssignment);
            }
        }
    }

    private void noteComposition(Expr part) {
        if (!Logic.calls(part, "Sequences", "\\o") && !Logic.calls(part, "Sequences", "\\circ")) {
            return;
        }
        List<Expr> operands = part.parts().stream().map(Logic::unfolded).toList();
        List<String> literals = operands.stream().filter(Expr.Literal.class::isInstance).flatMap(operand -> words(operand).stream())
                .toList();
        if (literals.isEmpty()) {
            hasUnknownFragment |= operands.stream().anyMatch(operand -> Logic.calls(operand, "TLC", "ToString"));
        } else {
            fragments.add(String.join("", literals));
        }
    }

    /** Returns whether a string begins or ends with a fragment. An unknown fragment may be any string of the behaviour. */
    boolean mayBeComposed(String text) {
        return Stream.concat(fragments.stream(), hasUnknownFragment ? strings.stream() : Stream.empty())
                .anyMatch(fragment -> !fragment.isEmpty() && (text.startsWith(fragment) || text.endsWith(fragment)));
    }

    private void noteAssignment(Expr part) {
        if (part.is(Builtin.EQUAL) && part.parts().getFirst().is(Builtin.PRIME)) {
            assigned.addAll(words(part.parts().getLast()));
        }
    }

    private void notePlace(Expr part) {
        words(part).forEach(word -> places.computeIfAbsent(word, first -> new HashSet<>()).add(part.position()));
        if (part.is(Builtin.EQUAL) || part.is(Builtin.UNEQUAL)) {
            part.parts().forEach(operand -> compared.add(operand.position()));
        } else if ((part.is(Builtin.IN) || part.is(Builtin.NOT_IN)) && part.parts().get(1).is(Builtin.SET)) {
            part.parts().get(1).parts().forEach(element -> compared.add(element.position()));
        } else if (part instanceof Expr.Call call && call.symbol() instanceof Definition callee && !callee.source().builtIn()) {
            for (int index = 0; index < call.arguments().size(); index++) {
                Expr argument = call.arguments().get(index);
                if (argument instanceof Expr.Literal && onlyCompares(callee.body(), callee.parameters().get(index))) {
                    comparedArguments.add(argument.position());
                }
            }
        }
    }

    private static boolean onlyCompares(Expr body, Symbol parameter) {
        Predicate<Expr> isParameter = part -> part instanceof Expr.Call call && call.symbol().equals(parameter);
        boolean compares = body.is(Builtin.EQUAL) || body.is(Builtin.UNEQUAL);
        return !isParameter.test(body)
                && body.parts().stream().allMatch(part -> (compares && isParameter.test(part)) || onlyCompares(part, parameter));
    }

    private static List<String> words(Expr part) {
        if (part instanceof Expr.Literal literal && literal.value() instanceof String text) {
            return List.of(text);
        }
        return part instanceof Expr.Fields fields ? fields.names() : List.of();
    }

    /** Returns the slips in a property. A string of a definition that the actions use too is none, since they may produce it. */
    Stream<Slip> slipsInProperty(Expr property) {
        return slipsIn(property).filter(slip -> !strings.contains(slip.text()));
    }

    /** Returns the slips that a guard compares with. A string in a larger value is none, since an action may build the same value. */
    Stream<Slip> slipsInGuard(Expr guard) {
        return slipsIn(guard).filter(slip -> compared.contains(slip.literal().position()));
    }

    /** Returns the slips among the fields that an action changes with EXCEPT. */
    Stream<Slip> slipsInExcept(Expr action) {
        Set<Position> fields = Logic.reached(action, Expr.Except.class::isInstance).stream()
                .flatMap(except -> ((Expr.Except) except).path().stream()).map(Expr::position).collect(Collectors.toSet());
        return fields.isEmpty() ? Stream.empty() : slipsIn(action).filter(slip -> fields.contains(slip.literal().position()));
    }

    private Stream<Slip> slipsIn(Expr formula) {
        Map<Position, Slip> slips = new LinkedHashMap<>();
        Set<Position> excused = new HashSet<>();
        Set<Definition> excusedDefinitions = new HashSet<>();
        Exprs.reach(formula, new HashSet<>(), part -> {
            if (takesTexts(part) || comparesConstants(part)) {
                part.parts().forEach(operand -> Exprs.reach(operand, excusedDefinitions, inner -> excused.add(inner.position())));
            } else if (part instanceof Expr.Literal literal && literal.value() instanceof String text && isBuiltNowhereElse(text)) {
                String hint = hint(text);
                if (!hint.isEmpty()) {
                    slips.put(part.position(), new Slip(part, text, hint));
                }
            }
        });
        slips.keySet().removeAll(excused);
        return slips.values().stream();
    }

    private static boolean takesTexts(Expr part) {
        return part instanceof Expr.Call call && call.symbol() instanceof Definition callee && callee.source().builtIn()
                && WITH_TEXTS.contains(callee.source().module()) && !OF_FUNCTIONS.contains(callee.source().name());
    }

    /** Another configuration may give a constant the string that it is compared with. */
    private static boolean comparesConstants(Expr part) {
        return Stream.of(Builtin.EQUAL, Builtin.UNEQUAL, Builtin.IN, Builtin.NOT_IN).anyMatch(part::is) && part.level() == Level.CONSTANT
                && !Exprs.declared(part).isEmpty();
    }

    /** Outside the initial predicate and the actions, an equation assigns nothing, so copies of a comparison build no value. */
    boolean isBuiltNowhereElse(String text) {
        Set<Position> written = places.getOrDefault(text, Set.of());
        return !ofConstants.contains(text) && (written.size() == 1 || !strings.contains(text) && !assigned.contains(text)
                && written.stream().allMatch(place -> compared.contains(place) || comparedArguments.contains(place)));
    }

    /** Returns an unknown string that a value is, or has as a component. */
    Optional<String> foreignString(Expr written) {
        Expr value = Logic.unfolded(written);
        if (value instanceof Expr.Literal literal && literal.value() instanceof String text) {
            return strings.contains(text) ? Optional.empty() : Optional.of(text);
        } else if (value.is(Builtin.TUPLE) || value instanceof Expr.Fields) {
            return Stream.concat(value.parts().stream().flatMap(part -> foreignString(part).stream()),
                    words(value).stream().filter(field -> !strings.contains(field))).findFirst();
        }
        return Optional.empty();
    }

    /** Returns the end of a message about an unknown string. */
    String hint(String foreign) {
        return SimilarNames.nearest(foreign, strings.stream().filter(other -> !other.equals(foreign)).toList())
                .map(meant -> " (is \"" + meant + "\" meant?)").orElse("");
    }
}
