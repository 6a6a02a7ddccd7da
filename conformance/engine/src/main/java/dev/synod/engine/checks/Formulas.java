package dev.synod.engine.checks;

import dev.synod.spec.Builtin;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Severity;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.RandomChoices;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.resolved.Symbol;
import dev.synod.trace.SimilarNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Checks the formulas that a configuration names. */
@NullMarked
public record Formulas(ResolvedSpec spec, LoadRequest request) {
    /** The modules whose operators can have another value in each state without mentioning a variable. */
    private static final Set<String> WITH_EFFECTS = Set.of("TLCExt", "IOUtils", "CSV", "Json", RandomChoices.MODULE);
    private static final Set<String> OF_TLC_WITH_EFFECTS = Set.of("TLCGet", "TLCSet", "RandomElement", "JavaTime", "Print", "PrintT");
    private static final int MOST_LISTED = 40;

    /** Returns the formulas under a keyword that the tool honours, by name, without those that are not defined. */
    public Map<String, Expr> under(Keyword keyword) {
        Map<String, Expr> formulas = new LinkedHashMap<>();
        for (String name : names(keyword)) {
            Symbol symbol = spec.names().get(name);
            if (symbol != null && symbol.arity() == 0) {
                formulas.put(name, Exprs.name(symbol));
            }
        }
        return formulas;
    }

    /** Returns whether a formula uses a library operator that passes a test. */
    public static boolean uses(Expr formula, Predicate<Definition.Source> operator) {
        Set<Definition> used = new HashSet<>();
        Exprs.reach(formula, used, part -> { });
        return used.stream().map(Definition::source).anyMatch(source -> source.builtIn() && operator.test(source));
    }

    /** Lists a module's definitions for a message. */
    public static String definitions(ResolvedSpec module) {
        List<String> names = own(module);
        return names.isEmpty() ? "nothing" : String.join(", ", names.subList(0, Math.min(MOST_LISTED, names.size())))
                + (names.size() > MOST_LISTED ? " and " + (names.size() - MOST_LISTED) + " more" : "");
    }

    private static List<String> own(ResolvedSpec module) {
        return module.names().entrySet().stream()
                .filter(entry -> entry.getValue() instanceof Definition definition && !definition.source().builtIn())
                .map(Map.Entry::getKey).toList();
    }

    /** Returns the finding about a conjunct of the specification that restricts its behaviours in a way that the tool cannot follow. */
    public Finding ignored(String specification, Expr conjunct) {
        boolean checking = request.tool() == Tool.MODEL_CHECKING;
        return new Finding(FindingKind.IGNORED_CONJUNCT, checking ? Severity.WARNING : Severity.ERROR, Place.of(conjunct.position()),
                specification + " assumes " + spec.text(conjunct.position()).replaceAll("\\s+", " ") + (checking
                        ? ", which TLC ignores when it checks invariants, steps and deadlocks: a counterexample may not be a behaviour of "
                                + specification + " (tlaplus/tlaplus#525)"
                        : ", which is not an initial predicate, [][Next]_vars or fairness, and which " + request.tool()
                                + " would ignore"),
                "Put what it says into the initial predicate and the actions, or make it a property");
    }

    /** Returns all that the tool evaluates: the formulas that it honours, and the assumptions. */
    List<Expr> evaluated() {
        List<Expr> all = new ArrayList<>();
        Arrays.stream(Keyword.values()).forEach(keyword -> all.addAll(under(keyword).values()));
        for (Step statement : spec.statements()) {
            if (statement.claim() instanceof Step.Assume assumed) {
                all.add(assumed.statement());
            }
        }
        return all;
    }

    List<Finding> findings() {
        List<Finding> found = new ArrayList<>();
        for (Keyword keyword : Keyword.values()) {
            Map<String, Expr> defined = under(keyword);
            for (String name : names(keyword)) {
                Expr formula = defined.get(name);
                (formula == null ? Optional.of(undefined(keyword, name)) : check(keyword, name, formula)).ifPresent(found::add);
            }
        }
        return found;
    }

    private List<String> names(Keyword keyword) {
        return keyword != Keyword.CHECK_DEADLOCK && request.tool().honours(keyword) ? request.configuration().names(keyword) : List.of();
    }

    private Finding undefined(Keyword keyword, String name) {
        boolean exists = spec.names().containsKey(name);
        return Finding.of(FindingKind.UNDEFINED_NAME, request.placeOf(keyword, name),
                keyword + " " + name + " is not defined in module " + spec.name() + (exists ? " without parameters" : ""),
                SimilarNames.nearest(name, own(spec)).filter(meant -> !exists)
                        .map(meant -> "Correct it if " + meant + " is meant").orElse("The module defines " + definitions(spec)));
    }

    private Optional<Finding> check(Keyword keyword, String name, Expr formula) {
        boolean invariant = keyword == Keyword.INVARIANT;
        Optional<Finding> wrongLevel = new WrongLevels(spec, request).check(keyword, name, formula.level());
        if (wrongLevel.isPresent()) {
            return wrongLevel;
        } else if (keyword == Keyword.SPECIFICATION) {
            return Conjuncts.safetyAssumption(formula).map(conjunct -> ignored(name, conjunct)).or(() -> subscript(name, formula));
        } else if (!invariant && keyword != Keyword.PROPERTY) {
            return Optional.empty();
        }
        return ineffective(keyword, name, formula, "list it under INVARIANT")
                .or(() -> invariant ? Optional.empty() : tautology(name, formula));
    }

    /**
     * Returns the finding about an invariant or property whose form keeps it from checking the behaviours.
     *
     * @param asInvariant how the user makes a state predicate an invariant
     */
    public Optional<Finding> ineffective(Keyword keyword, String name, Expr formula, String asInvariant) {
        boolean invariant = keyword == Keyword.INVARIANT;
        if (!isConstant(formula)) {
            return invariant ? Optional.empty() : initialOnly(name, formula, asInvariant);
        }
        Finding constant = Finding.of(FindingKind.CONSTANT_PROPERTY, request.placeOf(keyword, name),
                (invariant ? "the invariant " : "the property ") + name + " is a constant-level formula: it mentions no variable, so it"
                        + " checks nothing about the " + (invariant ? "states" : "behaviours"), "State facts about constants with ASSUME");
        // TRUE is how a user turns a property off, so it is no evidence of a slip.
        return Optional.of(isTrue(formula) ? constant : constant.about(List.of(name)));
    }

    private static boolean isTrue(Expr formula) {
        return formula.is(Builtin.TRUE) || formula instanceof Expr.Call call && call.symbol() instanceof Definition named
                        && named.kind() == Definition.Kind.OPERATOR && !named.source().builtIn() && isTrue(named.body());
    }

    private Optional<Finding> subscript(String name, Expr specification) {
        return Conjuncts.of(specification).stream().filter(conjunct -> conjunct.is(Builtin.ALWAYS))
                .map(always -> Conjuncts.of(always.parts().get(0)).get(0)).filter(step -> step.is(Builtin.BOX_ACTION)).findFirst()
                .map(step -> step.parts().get(1)).flatMap(subscript -> {
                    Set<Symbol.Declared> listed = Exprs.declared(subscript);
                    String lacking = spec.variables().stream().filter(variable -> !listed.contains(variable)).map(Symbol::name)
                            .collect(Collectors.joining(", "));
                    return lacking.isEmpty() ? Optional.empty() : Optional.of(Finding.of(FindingKind.INCOMPLETE_SUBSCRIPT,
                            Place.of(subscript.position()), "the subscript lacks " + lacking
                                    + ": as written, the specification lets that change in any way while the subscript stays the same; "
                                    + request.tool() + " takes the next-state relation alone", "Add it to the subscript")
                            .about(List.of(name, "`" + lacking + "`")));
                });
    }

    private static boolean isConstant(Expr formula) {
        return formula.level() == Level.CONSTANT && !uses(formula, source -> WITH_EFFECTS.contains(source.module())
                || source.module().equals("TLC") && OF_TLC_WITH_EFFECTS.contains(source.name()));
    }

    /** Returns the finding about a property that is, or has as a conjunct, a state predicate which is probably meant as an invariant. */
    private Optional<Finding> initialOnly(String name, Expr property, String asInvariant) {
        boolean isWhole = property.level().atMost(Level.STATE);
        return (isWhole ? Optional.of(property) : InitialPredicates.withoutBox(property)).map(predicate -> {
            String part = isWhole ? "" : "the conjunct " + spec.text(predicate.position()).replaceAll("\\s+", " ") + " of ";
            return Finding.of(FindingKind.INITIAL_PROPERTY, request.placeOf(Keyword.PROPERTY, name),
                    part + "the property " + name + " is a state predicate, so it is checked in the initial states only",
                    "To check it in all states, " + (isWhole ? asInvariant : "write [] before it")).about(List.of(name));
        });
    }

    private Optional<Finding> tautology(String name, Expr property) {
        return under(Keyword.SPECIFICATION).entrySet().stream().filter(specification -> {
            List<Expr> assumed = Conjuncts.of(specification.getValue());
            return Conjuncts.of(property).stream().allMatch(goal -> assumed.stream().anyMatch(given -> Exprs.same(goal, given)));
        }).findFirst().map(specification -> Finding.of(FindingKind.TAUTOLOGY, request.placeOf(Keyword.PROPERTY, name), "the property "
                + name + " is trivially true: it is part of the specification " + specification.getKey()
                + ", so checking it is a tautology", "List the formula that the specification should imply").about(List.of(name)));
    }

    /** Returns whether a property has a part that only an infinite behaviour can violate. */
    public boolean hasLiveness() {
        return under(Keyword.PROPERTY).values().stream().anyMatch(Conjuncts::hasLiveness);
    }

    /** Returns the findings about the configuration's properties for a tool that checks none. Pure liveness is for the model alone. */
    public List<Finding> skippedProperties() {
        List<Finding> found = new ArrayList<>();
        for (String name : request.configuration().names(Keyword.PROPERTY)) {
            Symbol symbol = spec.names().get(name);
            if (symbol == null || symbol.arity() > 0) {
                found.add(undefined(Keyword.PROPERTY, name));
            } else if (!isTrue(Exprs.name(symbol)) && !PureLiveness.is(Exprs.name(symbol))) {
                found.add(Finding.of(FindingKind.UNCHECKED_SAFETY, request.placeOf(Keyword.PROPERTY, name),
                        "a finite run may violate the property " + name + ", but " + request.tool() + " checks only invariants",
                        "List state predicates under INVARIANT, and leave the rest to a model check").about(List.of(name)));
            }
        }
        return found;
    }

    /** Returns the finding about parts of a property that a tool with finite runs cannot check. */
    public Finding unchecked(String property, boolean wholly, List<Expr> parts) {
        Place place = request.placeOf(Keyword.PROPERTY, property);
        List<Expr> safety = parts.stream().filter(part -> !PureLiveness.is(part)).toList();
        String message = (wholly ? "the property " : "a part of the property ") + property + " is not checked, because only state"
                + " predicates, []P and [][A]_v are checked on a finite trace: " + (safety.isEmpty() ? parts : safety).stream()
                        .map(part -> spec.text(part.position()).replaceAll("\\s+", " ")).distinct().collect(Collectors.joining("; "));
        return safety.isEmpty() ? Finding.of(FindingKind.NOT_HONOURED, place, message, "").about(wholly ? List.of(property) : List.of())
                : Finding.of(FindingKind.UNCHECKED_SAFETY, place, message, "A finite trace may violate it, so write it in these forms,"
                        + " such as [][P => P']_v for [](P => []P), or leave it to a model check").about(List.of(property));
    }
}
