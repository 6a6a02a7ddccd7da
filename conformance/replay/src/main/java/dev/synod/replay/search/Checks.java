package dev.synod.replay.search;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.Partial;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Value;
import dev.synod.replay.analysis.UnseenRows;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.resolved.Symbol;
import dev.synod.trace.EventDetails.Check;
import dev.synod.trace.TraceEvent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the TLA+ expressions whose values events log. Each text is parsed once, as a definition in a module that extends the
 * specification.
 */
@NullMarked
public final class Checks {
    private static final String NAME = "SynodReplay_Check";
    private static final String NODE = "node";
    /** An identifier that is not in a string, not a field and not part of a backslash operator. */
    private static final Pattern WORD = Pattern.compile(
            "\"(?:\\\\.|[^\"\\\\])*\"|\\\\[A-Za-z]+|(?<!\\.)\\.\\w+|\\w+\\s*\\|->|([A-Za-z_]\\w*)");

    private static final Pattern QUANTIFIED = Pattern.compile("(?:\\\\[AE]|CHOOSE|[,{\\[])\\s*(\\w+)\\s*\\\\in\\b");

    private final LoadedSpecification specification;
    private final Map<String, List<String>> words = new HashMap<>();
    private final Map<String, Parsed> parsed = new HashMap<>();
    private final Set<String> mentioned = new HashSet<>();
    /** The expressions that may have primes. */
    private final Set<String> ofSteps = new HashSet<>();

    private final Map<Use, Parsed> used = new HashMap<>();
    private final Set<Use> prepared = new HashSet<>();
    /** The checks of one event and disjunct are evaluated for many arguments in a row. */
    private final Map<String, Parsed> ofLast = new HashMap<>();
    private @Nullable TraceEvent lastEvent;
    private @Nullable Plan lastPlan;

    /** An expression with all that decides which of its words are parameters. */
    private record Use(String expression, @Nullable String action, Plan plan, Set<String> bindings) {
    }

    private record Parsed(Engine engine, Evaluator evaluator, Definition definition, List<String> variables) {
    }

    /** A logged expression that has another value in a step. */
    public record Failure(Check check, Value logged, Value actual) {
    }

    /** Creates an evaluator for the checks of one specification. */
    public Checks(LoadedSpecification specification) {
        this.specification = specification;
    }

    private List<String> words(String expression) {
        return words.computeIfAbsent(expression, text -> WORD.matcher(text).results().map(found -> found.group(1))
                .filter(word -> word != null && !specification.engine().spec().names().containsKey(word)).distinct().toList());
    }

    /** Returns the names in an event's checks that may be arguments of its action. */
    List<String> candidates(TraceEvent event) {
        return event.details().checks().stream().flatMap(check -> words(check.expression()).stream())
                .filter(word -> !word.equals(NODE) && !event.details().bindings().containsKey(word)).distinct().toList();
    }

    private String definition(Check check, TraceEvent event, Plan plan) {
        return definition(check.expression(), word -> word.equals(NODE) || event.details().bindings().containsKey(word)
                || plan.target(event.action(), word) != null);
    }

    private String definition(String expression, Predicate<String> isParameter) {
        List<String> parameters = words(expression).stream().filter(isParameter).toList();
        return (parameters.isEmpty() ? "" : "(" + String.join(", ", parameters) + ")") + " ==\n" + expression + "\n";
    }

    /** Parses an event's checks, or throws a {@link SpecException}. */
    void prepare(TraceEvent event, Plan plan) {
        Set<String> names = event.details().bindings().keySet();
        if (event.details().checks().stream().allMatch(check -> prepared.contains(new Use(check.expression() + check.before(),
                event.action(), plan, names)))) {
            return;
        }
        for (String name : names) {
            if (specification.engine().spec().names().containsKey(name)) {
                throw specification.unusable(event.details().checks().get(0).expression(),
                        "the name " + name + " under \"let\", which the specification defines too. Choose another");
            }
        }
        if (parsed.isEmpty()) {
            // Each parse reads the whole specification again, so the parameters of the expected expressions are guessed.
            tryToParse(Stream.concat(event.details().checks().stream().map(check -> definition(check, event, plan)),
                    specification.expected().stream().map(this::guessed)));
        }
        tryToParse(event.details().checks().stream().map(check -> definition(check, event, plan)));
        for (Check check : event.details().checks()) {
            String text = definition(check, event, plan);
            try {
                parse(parsed.containsKey(text) ? List.of() : List.of(text));
            } catch (ResolutionException e) {
                throw specification.unusable(check.expression(), "the expression " + check.expression() + ", which does not parse: "
                        + Evaluation.message(e).replaceAll("line \\d+, col \\d+ to line \\d+, col \\d+ of module \\w+ ", ""));
            }
            Parsed own = Objects.requireNonNull(parsed.get(text));
            if (!own.definition().level().atMost(check.before() ? Level.ACTION : Level.STATE)) {
                throw specification.unusable(check.expression(), "the expression " + check.expression()
                        + ", which is not about one state. Mark one with primes as \"before\"");
            }
            mentioned.addAll(own.variables());
            if (check.before()) {
                ofSteps.add(check.expression());
            }
            prepared.add(new Use(check.expression() + check.before(), event.action(), plan, names));
        }
    }

    private String guessed(String expression) {
        List<String> bound = QUANTIFIED.matcher(expression).results().map(found -> found.group(1)).toList();
        return definition(expression, word -> Character.isLowerCase(word.charAt(0)) && !bound.contains(word));
    }

    private void tryToParse(Stream<String> texts) {
        List<String> fresh = texts.filter(text -> !parsed.containsKey(text)).distinct().toList();
        try {
            parse(fresh.size() > 1 ? fresh : List.of());
        } catch (ResolutionException expected) {
            // One of them is wrong, and parsing each alone finds which.
        }
    }

    private void parse(List<String> texts) {
        if (texts.isEmpty()) {
            return;
        }
        Engine engine = specification.extended(IntStream.range(0, texts.size()).mapToObj(i -> NAME + i + texts.get(i))
                .collect(Collectors.joining()));
        Evaluator evaluator = new Evaluator(engine);
        for (int i = 0; i < texts.size(); i++) {
            Definition definition = engine.spec().definition(NAME + i).orElseThrow();
            parsed.put(texts.get(i), new Parsed(engine, evaluator, definition,
                    Exprs.declared(definition.body()).stream().filter(Symbol.Declared::isVariable).map(Symbol::name).toList()));
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private Parsed parsed(Check check, TraceEvent event, Plan plan) {
        if (event != lastEvent || plan != lastPlan) {
            lastEvent = event;
            lastPlan = plan;
            ofLast.clear();
        }
        return ofLast.computeIfAbsent(check.expression(), text -> used.computeIfAbsent(
                new Use(text, event.action(), plan, event.details().bindings().keySet()),
                use -> Objects.requireNonNull(parsed.get(definition(check, event, plan)))));
    }

    /** Returns the findings about the slips in the checks so far. */
    public List<Finding> slips() {
        return used.entrySet().stream().flatMap(use -> specification.slips().inCheck(use.getValue().engine().spec(),
                        use.getKey().expression(), use.getValue().definition().body(), ofSteps.contains(use.getKey().expression()),
                        specification::isInConstants).stream())
                .distinct().sorted(Comparator.comparing(Finding::message)).toList();
    }

    /** Returns whether a check so far spells out a string, or makes strings of values. */
    boolean mayHaveString(String text) {
        return words.keySet().stream().anyMatch(check -> check.contains('"' + text + '"') || check.contains("ToString"));
    }

    /** Returns whether a check of an event so far depends on a variable. */
    boolean mention(String variable) {
        return mentioned.contains(variable);
    }

    /** Returns the first check of an event that a step does not pass; null if it passes all. */
    public @Nullable Failure failure(DecodedEvent decoded, Plan plan, Context context, State from, State to) {
        TraceEvent event = decoded.event();
        for (Check check : event.details().checks()) {
            Failure failure = failure(check, decoded, plan, context, from, to);
            if (failure != null) {
                return failure;
            }
        }
        return null;
    }

    /** Returns whether a check fails that does not depend on the next state, which then need not be computed. */
    boolean failsBefore(DecodedEvent decoded, Plan plan, Context context, State from) {
        try {
            for (Check check : decoded.event().details().checks()) {
                if (parsed(check, decoded.event(), plan).definition().level().atMost(check.before() ? Level.STATE : Level.CONSTANT)
                        && failure(check, decoded, plan, context, from, specification.unknown()) != null) {
                    return true;
                }
            }
            return false;
        } catch (EvalException e) {
            // It may have a value only where the action's guards hold.
            return false;
        }
    }

    private @Nullable Failure failure(Check check, DecodedEvent decoded, Plan plan, Context context, State from, State to) {
        Parsed own = parsed(check, decoded.event(), plan);
        Context bound = own.engine().top();
        for (Symbol.Bound parameter : own.definition().parameters()) {
            bound = bound.bind(parameter, argument(parameter.name(), decoded, plan, context, from, to));
        }
        Value logged = specification.values().pattern(check.value());
        Value actual = own.evaluator().value(own.definition().body(), bound, check.before() ? from : to,
                check.before() ? to : specification.unknown());
        if (Partial.matches(logged, actual)) {
            return null;
        }
        UnseenRows.requireDifference(logged, actual);
        return new Failure(check, logged, actual);
    }

    private Value argument(String name, DecodedEvent decoded, Plan plan, Context context, State from, State to) {
        dev.synod.trace.Value given = decoded.event().details().bindings().get(name);
        Plan.Target target = plan.target(decoded.event().action(), name);
        if (given != null) {
            return specification.values().decode(given);
        } else if (target instanceof Plan.Comparison comparison) {
            return specification.evaluator().value(comparison.expression(), context, from, to);
        }
        Value bound = target instanceof Plan.Identifier identifier ? context.lookup(identifier.id()) : null;
        if (bound == null && !decoded.event().hasNode()) {
            throw new SpecException("a check that uses node in an event without one (\"node\" in a mapping)");
        }
        return bound == null ? decoded.node() : bound;
    }
}
