package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.evaluate.Evaluator;
import dev.synod.evaluate.StandardOperators;
import dev.synod.evaluate.Truth;
import dev.synod.evaluate.Undetermined;
import dev.synod.replay.source.Library;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.ModulePrinter;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import dev.synod.spec.sany.SpecificationReader;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * TLC's evaluator, as the replay has it, and the second one, which shares nothing with it, on random expressions and actions.
 * What they disagree on is a fault of one of them, and stands in the documentation's table.
 */
class DifferentialTest {
    private static final Path TABLE = Path.of("..", "docs", "reference-evaluator.md");
    /** So many pairs of states are made at a time. */
    private static final int STATES = 50;
    /** After so many formulas TLC's classes begin anew, since they remember what they have seen. */
    private static final int AT_ONCE = 50_000;
    /** How deep the formulas are: a large one takes as long as fifty small ones, and says hardly more. */
    private static final int[] DEPTHS = {2, 1, 2, 3, 2, 1, 2, 2, 1, 2, 3, 2, 1, 2, 2, 4};
    /** Expressions that take longer are left out; there are few, and they would take most of the time. */
    private static final long STEPS = 3_000;
    private static final long SEED = 1;
    private static final int ALL = Integer.MAX_VALUE;
    private static final long SECOND = 1_000_000_000;

    @TempDir
    static Path folder;

    private static ReusedClasses classes;
    /** For modules besides the one that all tests share. */
    private static ReusedClasses others;
    private static Both both;
    private static List<Case> asked;

    /** A formula over two states, and what TLC makes of it. */
    private record Case(Formula formula, boolean ofStep, Map<String, Value> now, Map<String, Value> next, Object tlc) {
        @Override
        public String toString() {
            String text = ModulePrinter.print(formula).strip();
            return text + (text.matches("(?s).*(\\bv[a-z]\\b|All|Machine).*") ? "\n    in " + now + " and " + next : "");
        }
    }

    /** How often the two came to what, and where they disagree. */
    private static final class Tally {
        private final Map<String, Long> counts = new TreeMap<>();
        private final List<String> disagreements = new ArrayList<>();
        private final List<String> liberties = new ArrayList<>();

        private long count(String what) {
            return counts.getOrDefault(what, 0L);
        }
    }

    /** A module, loaded by both. */
    private record Both(Specification specification, TlcAnswers tlc) {
        /** @param definitions texts by names, which it has besides what random formulas use */
        static Both load(Path folder, ReusedClasses classes, Map<String, String> definitions)
                throws IOException, ReflectiveOperationException, URISyntaxException {
            for (Map.Entry<String, String> module : RandomFormulas.MODULES.entrySet()) {
                Files.writeString(folder.resolve(module.getKey() + ".tla"), module.getValue());
            }
            String variables = String.join(", ", RandomFormulas.VARIABLES.keySet());
            Path module = Files.writeString(folder.resolve("Differential.tla"),
                    "---- MODULE Differential ----\nEXTENDS Integers, Sequences, FiniteSets, Bags, TLC\nVARIABLES " + variables + "\n"
                            + RandomFormulas.PRELUDE + definitions.entrySet().stream().map(e -> e.getKey() + " ==\n" + e.getValue())
                                    .collect(Collectors.joining("\n"))
                            + "\nInit == " + RandomFormulas.VARIABLES.keySet().stream().map(v -> v + " = 0")
                                    .collect(Collectors.joining(" /\\ ")) + "\nNext == UNCHANGED <<" + variables + ">>\n====\n");
            // TLC has a class loader of its own, and there is the class that speaks to it.
            Library library = new Library(module,
                    List.of(Path.of(DifferentialTest.class.getProtectionDomain().getCodeSource().getLocation().toURI())), List.of());
            TlcAnswers tlc = (TlcAnswers) Class.forName("dev.synod.replay.engine.TlcEvaluations", true, classes.next(library))
                    .getConstructor(Path.class, Library.class, TraceHeader.class)
                    .newInstance(module, library, TraceHeader.of("Differential"));
            return new Both(SpecificationReader.read(module, List.of()), tlc);
        }

        /** Makes random formulas, and asks TLC of each. */
        List<Case> ask(RandomFormulas formulas, int expressions, int actions) {
            List<Case> cases = new ArrayList<>();
            List<List<Map<String, Value>>> steps = new ArrayList<>();
            for (int i = 0; i < STATES; i++) {
                Map<String, Value> state = formulas.state();
                steps.add(List.of(state, formulas.near(state)));
            }
            for (int i = 0; i < expressions; i++) {
                List<Map<String, Value>> step = steps.get(i % STATES);
                Formula expression = formulas.expression(DEPTHS[i % DEPTHS.length], i % 5 == 0);
                cases.add(new Case(expression, false, step.get(0), step.get(1), tlc.value(expression, step.get(0), step.get(1))));
            }
            Formula last = null;
            for (int i = 0; i < actions; i++) {
                Formula action = formulas.action(DEPTHS[i % DEPTHS.length] - 1);
                Map<String, Value> now = steps.get(i % STATES).get(0);
                steps(action, now, formulas, cases);
                if (last != null && i % 10 == 0) {
                    compositions(action, last, now, formulas, cases);
                }
                last = action;
            }
            return cases;
        }

        /** The steps that an action takes by TLC, others like them, and whether there is one. */
        private void steps(Formula action, Map<String, Value> now, RandomFormulas formulas, List<Case> cases) {
            Map<String, Value> other = now;
            if (tlc.next(action, now, 3) instanceof List<?> all) {
                for (Object each : all) {
                    @SuppressWarnings("unchecked")
                    Map<String, Value> next = (Map<String, Value>) each;
                    cases.add(new Case(action, true, now, next, Value.of(true)));
                    other = next;
                }
            }
            other = formulas.near(other);
            cases.add(new Case(action, true, now, other, tlc.leads(action, now, other)));
            Formula enabled = RandomFormulas.apply(Builtin.ENABLED, action);
            cases.add(new Case(enabled, false, now, now, tlc.value(enabled, now, now)));
        }

        /** TLC does not know {@code \cdot}. But it says where the one action leads, and where the other leads from there. */
        private void compositions(Formula first, Formula second, Map<String, Value> now, RandomFormulas formulas, List<Case> cases) {
            Formula composition = RandomFormulas.apply(Builtin.COMPOSITION, first, second);
            if (!(tlc.next(first, now, STATES) instanceof List<?> middles) || middles.size() == STATES) {
                return;
            }
            Map<String, Value> end = now;
            for (Object middle : middles) {
                @SuppressWarnings("unchecked")
                Object ends = tlc.next(second, (Map<String, Value>) middle, 1);
                if (ends instanceof List<?> list && !list.isEmpty()) {
                    @SuppressWarnings("unchecked")
                    Map<String, Value> found = (Map<String, Value>) list.get(0);
                    end = found;
                    cases.add(new Case(composition, true, now, end, Value.of(true)));
                }
            }
            Map<String, Value> other = formulas.near(end);
            Object leads = Value.of(false);
            for (Object middle : middles) {
                @SuppressWarnings("unchecked")
                Object one = tlc.leads(second, (Map<String, Value>) middle, other);
                leads = Value.of(true).equals(one) || Value.of(true).equals(leads) ? Value.of(true) : one instanceof Value ? leads : one;
            }
            cases.add(new Case(composition, true, now, other, leads));
        }
    }

    /**
     * Asks the second evaluator, with these rules for the standard modules, and compares.
     *
     * @param most after so many disagreements nothing more is asked
     */
    private static Tally compared(Both both, List<Case> cases, StandardOperators rules, int most) {
        Evaluator second = new Evaluator(both.specification, Map.of(), rules);
        second.limit(STEPS);
        Map<Map<String, Value>, Map<String, dev.synod.evaluate.Value>> states = new IdentityHashMap<>();
        Tally tally = new Tally();
        for (Case c : cases) {
            if (!(c.tlc instanceof Value)) {
                // There is nothing to compare with, and half of the time goes into what no evaluator has a value for.
                tally.counts.merge((c.ofStep ? "action: " : "expression: ") + "no value for TLC", 1L, Long::sum);
                continue;
            }
            Object ours = value(second, c, states);
            String found = ours instanceof Undetermined e && e.getMessage().contains("takes too long") ? "left out"
                    : compared(c, ours, second, states);
            if (found.equals("different values") && dependsOnTheOrderOfArms(both, c)) {
                found = "other arms of CASE";
            }
            tally.counts.merge((c.ofStep ? "action: " : "expression: ") + found, 1L, Long::sum);
            if (found.equals("different values")) {
                Case least = rules == StandardOperators.DEFINED ? reduced(both, c, second, states) : c;
                tally.disagreements.add(least + "\n    TLC: " + least.tlc + "\n    second: " + value(second, least, states)
                        + (least == c ? "" : "\n    a part of " + c));
                if (tally.disagreements.size() == most) {
                    break;
                }
            } else if (found.equals("a value for TLC alone, UNSPECIFIED") && !c.toString().matches("(?s).*(CHOOSE|CASE) .*")) {
                tally.liberties.add(c + "\n    TLC: " + c.tlc + "\n    second: " + ours);
            }
        }
        return tally;
    }

    /**
     * Whether TLC has another value as soon as the arms of one CASE stand in the opposite order, which means the same. It takes the
     * first whose condition is true; but where two CASE have the same values to take, they take the same one (16.1.4).
     */
    private static boolean dependsOnTheOrderOfArms(Both both, Case c) {
        return c.formula.all().filter(Formula.Case.class::isInstance).map(f -> (Formula) turned(c.formula, (Formula.Case) f))
                .map(turned -> c.ofStep ? both.tlc.leads(turned, c.now, c.next) : both.tlc.value(turned, c.now, c.next))
                .anyMatch(value -> value instanceof Value && !value.equals(c.tlc));
    }

    /** Returns a formula, or a part of one, in which the arms of a CASE stand in the opposite order. */
    private static Object turned(Object part, Formula.Case of) {
        if (part instanceof List<?> list) {
            List<Object> parts = new ArrayList<>(list.stream().map(p -> turned(p, of)).toList());
            if (list == of.arms()) {
                boolean other = of.arms().get(list.size() - 1).condition().isEmpty();
                Collections.reverse(parts.subList(0, parts.size() - (other ? 1 : 0)));
            }
            return parts;
        } else if (part instanceof Optional<?> optional) {
            return optional.map(p -> turned(p, of));
        } else if (!(part instanceof Record)) {
            return part;
        }
        RecordComponent[] components = part.getClass().getRecordComponents();
        Object[] values = new Object[components.length];
        try {
            for (int i = 0; i < values.length; i++) {
                values[i] = turned(components[i].getAccessor().invoke(part), of);
            }
            return part.getClass().getDeclaredConstructor(Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /** The smallest part of a formula on which the two disagree as well. */
    private static Case reduced(Both both, Case c, Evaluator second,
            Map<Map<String, Value>, Map<String, dev.synod.evaluate.Value>> states) {
        return c.formula.all().skip(1).sorted(Comparator.comparingLong(f -> f.all().count())).map(part -> {
            try {
                return new Case(part, false, c.now, c.next, both.tlc.value(part, c.now, c.next));
            } catch (IllegalArgumentException e) {
                // It has names that are bound around it.
                return new Case(part, false, c.now, c.next, e);
            }
        }).filter(part -> part.tlc instanceof Value)
                .filter(part -> compared(part, value(second, part, states), second, states).equals("different values")).findFirst()
                .orElse(c);
    }

    private static String compared(Case c, Object ours, Evaluator second,
            Map<Map<String, Value>, Map<String, dev.synod.evaluate.Value>> states) {
        if (ours instanceof Undetermined e && e.getMessage().contains("which of several values CHOOSE") && c.tlc instanceof Value) {
            return amongPossible(second, c, states);
        }
        return compared((Value) c.tlc, ours);
    }

    private static String compared(Value value, Object second) {
        if (second instanceof Undetermined open) {
            return "a value for TLC alone, " + open.why();
        }
        Truth same = ((dev.synod.evaluate.Value) second).same(EvaluatedValues.of(value, null));
        return same.isTrue() ? "the same value" : same.isFalse() ? "different values" : "a value, in part for TLC alone";
    }

    /** What TLC chooses must be something that could be chosen, and the same each time. */
    private static String amongPossible(Evaluator second, Case c,
            Map<Map<String, Value>, Map<String, dev.synod.evaluate.Value>> states) {
        try {
            List<dev.synod.evaluate.Value> possible = second.possible(c.formula, state(c.now, states), state(c.next, states));
            return possible.stream().anyMatch(v -> !compared((Value) c.tlc, v).equals("different values")) ? "one of the possible values"
                    : "different values";
        } catch (Undetermined e) {
            return "a value for TLC alone, " + e.why();
        }
    }

    private static Object value(Evaluator evaluator, Case c, Map<Map<String, Value>, Map<String, dev.synod.evaluate.Value>> states) {
        try {
            return evaluator.value(c.formula, state(c.now, states), state(c.next, states));
        } catch (Undetermined e) {
            return e;
        }
    }

    private static Map<String, dev.synod.evaluate.Value> state(Map<String, Value> state,
            Map<Map<String, Value>, Map<String, dev.synod.evaluate.Value>> known) {
        return known.computeIfAbsent(state, s -> {
            Map<String, dev.synod.evaluate.Value> values = new HashMap<>();
            state.forEach((name, value) -> values.put(name, EvaluatedValues.of(value, null)));
            return values;
        });
    }

    private static dev.synod.evaluate.Value bool(boolean value) {
        return dev.synod.evaluate.Value.of(value);
    }

    @BeforeAll
    static void askTlc() throws IOException, ReflectiveOperationException, URISyntaxException {
        classes = new ReusedClasses();
        others = new ReusedClasses();
        both = Both.load(folder, classes, Map.of());
        asked = both.ask(new RandomFormulas(SEED), 8_000, 2_000);
    }

    @AfterAll
    static void close() {
        classes.close();
        others.close();
    }

    @Test
    @Tag("sweep")
    void bothEvaluatorsGiveRandomFormulasTheSameValues() {
        Tally tally = compared(both, asked, StandardOperators.DEFINED, ALL);
        assertThat(tally.disagreements).isEmpty();
        assertThat(tally.count("expression: the same value")).isGreaterThan(6_000);
        assertThat(tally.count("action: the same value")).isGreaterThan(1_000);
        assertThat(tally.count("expression: one of the possible values")).isPositive();
    }

    /** What TLC has no value for is compared with nothing, however often it is drawn. */
    @Test
    void tlcHasAValueForEveryOperatorThatIsDrawn() {
        Map<String, long[]> drawn = new TreeMap<>();
        Map<String, long[]> compared = new TreeMap<>();
        RandomFormulas formulas = new RandomFormulas(SEED);
        for (Case c : asked) {
            formulas.count(c.formula, drawn);
            if (c.tlc instanceof Value) {
                formulas.count(c.formula, compared);
            }
        }
        Map<String, Value> state = formulas.state();
        for (Builtin literal : List.of(Builtin.TRUE, Builtin.FALSE, Builtin.BOOLEAN)) {
            assertThat(both.tlc.value(RandomFormulas.apply(literal), state, state)).as(literal.symbol()).isInstanceOf(Value.class);
        }
        drawn.forEach((operator, count) -> assertThat(count[0] < 100 || compared.containsKey(operator)).as(operator).isTrue());
    }

    /** Every operator of the language and of the standard modules is drawn, with arguments that fit and with others. */
    @Test
    @Tag("sweep")
    void everyOperatorIsDrawn() {
        Map<String, long[]> drawn = new TreeMap<>();
        RandomFormulas formulas = new RandomFormulas(SEED);
        for (int i = 0; i < 20_000; i++) {
            formulas.count(i % 5 == 0 ? formulas.action(i % 4) : formulas.expression(1 + i % 4, i % 3 == 0), drawn);
        }
        // Whatever stands behind these may be of any kind.
        Set<String> anything = Set.of("ENABLED", "UNCHANGED", "Print", "PrintT", "TLCEval");
        Map<String, Boolean> operators = new TreeMap<>();
        for (Builtin builtin : Builtin.values()) {
            // \cdot is made of two actions that were drawn.
            if (builtin.compareTo(Builtin.ALWAYS) < 0 && builtin != Builtin.COMPOSITION) {
                operators.put(builtin.symbol(), !Set.of(Builtin.TRUE, Builtin.FALSE, Builtin.BOOLEAN, Builtin.STRING).contains(builtin));
            }
        }
        for (String module : List.of("Naturals", "Integers", "Sequences", "FiniteSets", "Bags", "TLC")) {
            both.specification.modules().get(module).units(Unit.OperatorDefinition.class).filter(d -> !d.local())
                    .forEach(d -> operators.put(d.name(), !d.parameters().isEmpty()));
        }
        for (Formula.Binder binder : Formula.Binder.values()) {
            operators.put(binder.name(), true);
        }
        List.of("RecordValue", "RecordSet", "Select", "FunctionApply", "Except", "Case", "Let", "Lambda")
                .forEach(f -> operators.put(f, true));
        // Behaviours; and what TLC makes up each time anew.
        List.of("TEMPORAL_FOR_ALL", "TEMPORAL_EXISTS", "JavaTime", "TLCGet", "TLCSet", "RandomElement", "Any", "ToString")
                .forEach(operators::remove);
        assertThat(operators).hasSizeGreaterThan(80);
        SoftAssertions all = new SoftAssertions();
        operators.forEach((operator, hasArguments) -> {
            long[] counts = drawn.getOrDefault(operator, new long[2]);
            all.assertThat(counts[0]).as(operator).isPositive();
            if (hasArguments && !anything.contains(operator)) {
                all.assertThat(counts[1]).as(operator + " of what does not fit").isPositive();
            }
        });
        all.assertAll();
    }

    /** Where the compiled form has a value, that is what TLC's evaluator says; and where that has none, the second evaluator. */
    @Test
    void theCompiledFormGivesTheSameValues() {
        Tally tally = compiled(both, asked);
        assertThat(tally.disagreements).isEmpty();
        assertThat(tally.count("expression: the same value")).isGreaterThan(5_000);
        assertThat(tally.count("action: the same value")).isGreaterThan(1_000);
    }

    /** Compares what the compiled form, by which a replay judges steps, makes of formulas. */
    private static Tally compiled(Both both, List<Case> cases) {
        Evaluator second = new Evaluator(both.specification, Map.of());
        second.limit(STEPS);
        Map<Map<String, Value>, Map<String, dev.synod.evaluate.Value>> states = new IdentityHashMap<>();
        Tally tally = new Tally();
        for (Case c : cases) {
            if (c.tlc instanceof RuntimeException e && TlcAnswers.LATE.equals(e.getMessage())) {
                // Nobody stops the compiled form.
                tally.counts.merge((c.ofStep ? "action: " : "expression: ") + "left out", 1L, Long::sum);
                continue;
            }
            Object compiled = both.tlc.compiled(c.formula, c.ofStep, c.now, c.next);
            String found = !(compiled instanceof Value value) ? compiled instanceof RuntimeException ? "left to TLC" : "different values"
                    : value.equals(c.tlc) ? "the same value"
                    : compared(value, c.tlc instanceof Value known ? EvaluatedValues.of(known, null) : value(second, c, states));
            tally.counts.merge((c.ofStep ? "action: " : "expression: ") + found, 1L, Long::sum);
            if (found.equals("different values")) {
                tally.disagreements.add(c + "\n    TLC: " + c.tlc + "\n    compiled: " + compiled);
            }
        }
        return tally;
    }

    /** A mistake planted in the compiled form is found, in an expression and in the next state that an action says. */
    @Test
    void aMistakeInTheCompiledFormIsFound() throws IOException, ReflectiveOperationException, URISyntaxException {
        Map<String, String> texts = Map.of("\\union", "vs \\cup {77}", "\\intersect", "{77} \\cap vs", "\\", "{77} \\ {77}", "+", "vn + 1",
                "$Except", "[vf EXCEPT ![\"a\"] = 77]", "\\land", "TRUE /\\ vn = 77", "\\lor", "FALSE \\/ vn # 77");
        List<String> mistakes = List.copyOf(texts.keySet());
        Map<String, String> definitions = new LinkedHashMap<>();
        for (int i = 0; i < mistakes.size(); i++) {
            definitions.put("E" + i, texts.get(mistakes.get(i)));
            definitions.put("A" + i, "vr' = <<" + texts.get(mistakes.get(i)) + ">> /\\ UNCHANGED <<vn, vs, vq, vf, vm, vg>>");
        }
        Both loaded = Both.load(folder, others, definitions);
        Map<String, Value> state = new RandomFormulas(SEED).state();
        SoftAssertions all = new SoftAssertions();
        for (int i = 0; i < mistakes.size(); i++) {
            Object right = loaded.tlc.value("E" + i, state, state);
            all.assertThat(loaded.tlc.compiled("E" + i, false, state, state, null)).as(mistakes.get(i)).isEqualTo(right);
            all.assertThat(loaded.tlc.compiled("E" + i, false, state, state, mistakes.get(i))).as(mistakes.get(i)).isNotEqualTo(right);
            all.assertThat(loaded.tlc.compiled("A" + i, true, state, state, null)).as(mistakes.get(i)).isNotInstanceOf(String.class);
            all.assertThat(loaded.tlc.compiled("A" + i, true, state, state, mistakes.get(i))).as(mistakes.get(i)).isInstanceOf(String.class);
        }
        all.assertAll();
    }

    /** Two CASE that have the same values to take are the same, whichever arms come first; for TLC they are not. */
    @Test
    void theOrderOfArmsExplainsADisagreement() throws IOException, ReflectiveOperationException, URISyntaxException {
        Both loaded = Both.load(folder, others, Map.of("Same", "(CASE TRUE -> 1 [] vn = vn -> 2) = (CASE TRUE -> 2 [] TRUE -> 1)",
                "Wrong", "(CASE TRUE -> 1 [] OTHER -> 2) = Len(<<7>>)"));
        Map<String, Value> state = new RandomFormulas(SEED).state();
        List<Case> cases = new ArrayList<>();
        for (String name : List.of("Same", "Wrong")) {
            Unit unit = loaded.specification.find("Differential", name).orElseThrow().unit();
            Formula formula = ((Unit.OperatorDefinition) unit).body();
            cases.add(new Case(formula, false, state, state, loaded.tlc.value(formula, state, state)));
        }
        Tally tally = compared(loaded, cases, StandardOperators.DEFINED.with("Sequences!Len", a -> dev.synod.evaluate.Value.of(7)), ALL);
        assertThat(tally.count("expression: other arms of CASE")).isOne();
        assertThat(tally.disagreements).singleElement().asString().contains("Len");
    }

    /** SelectSeq applies its operator to elements of the sequence, and a prime there is one of the sequence's variables. */
    @Test
    void tlcHasNoPrimeForWhatItHandsToAnOperatorInJava() throws IOException, ReflectiveOperationException, URISyntaxException {
        Both loaded = Both.load(folder, others, Map.of("Positive", "SelectSeq(<<vn>>, LAMBDA y : (y > 0)')"));
        Map<String, Value> now = new HashMap<>(new RandomFormulas(SEED).state());
        now.put("vn", new Value.Int(1));
        Map<String, Value> next = new HashMap<>(now);
        next.put("vn", new Value.Int(0));
        Formula formula = ((Unit.OperatorDefinition) loaded.specification.find("Differential", "Positive").orElseThrow().unit()).body();
        Case c = new Case(formula, false, now, next, loaded.tlc.value(formula, now, next));

        assertThat(c.tlc).hasToString("<<1>>");
        assertThat(value(new Evaluator(loaded.specification, Map.of()), c, new IdentityHashMap<>())).hasToString("<<>>");
    }

    /** A mistake planted in a rule is found. */
    @Test
    void aWrongRuleIsFound() {
        Map<String, StandardOperators.Rule> mistakes = Map.of(
                "Naturals!\\div", numbers(BigInteger::divide), "Naturals!%", numbers(BigInteger::remainder),
                "Naturals!\\leq", a -> bool(number(a.get(0)).compareTo(number(a.get(1))) < 0),
                "Integers!-.", a -> a.get(0),
                "Sequences!Len", a -> dev.synod.evaluate.Value.of(1),
                "Sequences!Tail", a -> a.get(0),
                "Bags!\\ominus", a -> a.get(0),
                "TLC!@@", a -> a.get(1));
        SoftAssertions all = new SoftAssertions();
        mistakes.forEach((operator, rule) -> all.assertThat(
                compared(both, asked, StandardOperators.DEFINED.with(operator, rule), 1).disagreements).as(operator).isNotEmpty());
        all.assertAll();
    }

    private static StandardOperators.Rule numbers(BinaryOperator<BigInteger> rule) {
        return a -> new dev.synod.evaluate.Value.Int(
                number(a.get(1)).signum() == 0 ? BigInteger.ZERO : rule.apply(number(a.get(0)), number(a.get(1))));
    }

    private static BigInteger number(dev.synod.evaluate.Value value) {
        return value instanceof dev.synod.evaluate.Value.Int i ? i.value() : BigInteger.ZERO;
    }

    /** The documentation says of each place where TLA+ leaves open what is a value, and TLC does not, what either evaluator makes of it. */
    @Test
    void theTableSaysWhatEitherSays() throws IOException, ReflectiveOperationException, URISyntaxException {
        Map<String, String> definitions = new LinkedHashMap<>();
        List<String[]> rows = new ArrayList<>();
        for (String line : Files.readAllLines(TABLE)) {
            if (line.startsWith("| `")) {
                rows.add(line.split(" \\| "));
                definitions.put("E" + definitions.size(), code(rows.get(rows.size() - 1)[0].substring(2)));
            }
        }
        Both table = Both.load(folder, others, definitions);
        Evaluator second = new Evaluator(table.specification, Map.of());
        SoftAssertions all = new SoftAssertions();
        for (int i = 0; i < rows.size(); i++) {
            String expression = code(rows.get(i)[0].substring(2));
            boolean open = rows.get(i).length == 3;
            all.assertThat(table.tlc.value("E" + i, Map.of(), Map.of())).as("TLC: " + expression)
                    .hasToString(code(rows.get(i)[open ? 1 : 2]));
            Object ours;
            try {
                ours = second.value("E" + i, Map.of(), Map.of());
            } catch (Undetermined e) {
                ours = "open";
            }
            all.assertThat(ours).as("the second: " + expression).hasToString(open ? "open" : code(rows.get(i)[1]));
        }
        all.assertAll();
    }

    private static String code(String cell) {
        return cell.strip().replaceAll("^`|`$", "");
    }

    /** Each name goes through the whole set, also where several share one, and it has one element or none. */
    @Test
    void eachNameGoesThroughTheWholeSet() throws IOException, ReflectiveOperationException, URISyntaxException {
        List<String> sets = List.of("{}", "{1}", "1..0", "1..1", "SUBSET {}", "SUBSET SUBSET {}", "SUBSET {1}", "SUBSET (1..0)",
                "[{} -> {1}]", "[{1} -> {}]", "[{} -> {}]", "[{1} -> {1}]", "[{1} -> SUBSET {}]", "{} \\X {1}", "{1} \\X {1}",
                "(SUBSET {}) \\X (SUBSET {})", "[a : {}]", "[a : {1}]", "[a : SUBSET {}, b : SUBSET {}]", "UNION {}", "UNION {{1}}",
                "UNION {{}, SUBSET {}}", "(SUBSET {}) \\cup {}", "(SUBSET {}) \\cap {{}}", "(SUBSET {}) \\ {{1}}",
                "{z \\in SUBSET {} : z = {}}", "{z \\in {1} : FALSE}", "DOMAIN << >>", "Permutations({1})", "SubBag(EmptyBag)");
        List<String> forms = List.of(
                "<<\\E x, y \\in S : TRUE, \\E x \\in S, y \\in S : TRUE, \\A x \\in S, y \\in {1, 2}, z \\in S : x = z>>",
                "{<<x, y>> : x, y \\in S}", "{<<x, y, z>> : x \\in {1, 2}, y, z \\in S}",
                "DOMAIN [x, y \\in S, <<z>> \\in {<<1>>, <<2>>} |-> x]", "{f[z] : f \\in [{1, 2} -> S], z \\in {1, 2}}",
                "S \\X {1, 2} \\X S");
        Map<String, String> definitions = new LinkedHashMap<>();
        sets.forEach(set -> forms.forEach(form -> definitions.put("E" + definitions.size(), "LET S == " + set + " IN " + form)));
        Both loaded = Both.load(folder, others, definitions);
        Evaluator second = new Evaluator(loaded.specification, Map.of());
        SoftAssertions all = new SoftAssertions();
        definitions.forEach((name, text) -> {
            dev.synod.evaluate.Value ours = second.value(name, Map.of(), Map.of());
            all.assertThat(loaded.tlc.value(name, Map.of(), Map.of())).as(text)
                    .satisfies(v -> assertThat(compared((Value) v, ours)).isEqualTo("the same value"));
            if (loaded.tlc.compiled(name, false, Map.of(), Map.of(), null) instanceof Value compiled) {
                all.assertThat(compared(compiled, ours)).as("compiled: " + text).isEqualTo("the same value");
            }
        });
        all.assertAll();
    }

    /**
     * TLC does not go through a large set to filter it, but looks later whether an element is in it. To go through these would take the
     * compiled form longer than any build; it leaves them to TLC.
     */
    @Test
    void aLargeSetIsNotGoneThroughToBeFiltered() throws IOException, ReflectiveOperationException, URISyntaxException {
        List<String> sets = List.of("SUBSET (1..30)", "(SUBSET (1..30)) \\cap (SUBSET (0..29))", "(SUBSET (1..30)) \\ {{1}}", "{{1}} \\cup SUBSET (1..30)",
                "{T \\in SUBSET (1..30) : 1 \\in T}", "{{1}, {2, 3}}", "SUBSET (1..3)");
        Map<String, String> definitions = new LinkedHashMap<>();
        sets.forEach(set -> definitions.put("E" + definitions.size(), "{1, 2} \\in {s \\in " + set + " : s # {}}"));
        Both loaded = Both.load(folder, others, definitions);
        List<Boolean> compiled = new ArrayList<>();
        for (String name : definitions.keySet()) {
            Object value = loaded.tlc.compiled(name, false, Map.of(), Map.of(), null);
            assertThat(loaded.tlc.value(name, Map.of(), Map.of())).as(definitions.get(name)).isIn(Value.of(true), Value.of(false))
                    .satisfies(v -> assertThat(value instanceof Value ? value : v).isEqualTo(v));
            compiled.add(value instanceof Value);
        }
        assertThat(compiled).containsExactly(false, false, false, false, false, true, true);
    }

    /** What is said of all elements of a set without any allows every step, and what is said of one of them none, wherever it stands. */
    @Test
    void emptySetsMeanInActionsWhatTheyMeanInFormulas() throws IOException, ReflectiveOperationException, URISyntaxException {
        String rest = "UNCHANGED <<vs, vq, vf, vr, vm, vg>>";
        String step = "(vn' = 7 /\\ " + rest + ")";
        List<String> actions = List.of("\\A x \\in {} : " + step, "\\E x \\in {} : " + step, "\\A x \\in {1}, y \\in {} : " + step,
                "\\E x \\in {1}, y \\in {} : " + step, "\\A x \\in SUBSET {} : " + step, "\\A x \\in {} : \\E y \\in {} : " + step,
                "\\E x \\in {1} : \\A y \\in {} : " + step, "\\A x \\in {1, 2} : \\E y \\in {7, 8} : vn' = y /\\ " + rest,
                "\\A x \\in {1, 2} : x = 1 \\/ " + step, "\\A x \\in {} : UNCHANGED All", "(\\A x \\in {} : FALSE) => " + step,
                "(\\E x \\in {} : TRUE) => " + step, "IF \\A x \\in {} : FALSE THEN " + step + " ELSE UNCHANGED All",
                "IF \\E x \\in {} : TRUE THEN UNCHANGED All ELSE \\A x \\in {} : " + step,
                "CASE \\E x \\in {} : TRUE -> UNCHANGED All [] \\A x \\in {} : FALSE -> " + step,
                "CASE \\E x \\in {} : TRUE -> UNCHANGED All [] OTHER -> \\A x \\in {} : " + step,
                "CASE \\E x \\in {} : TRUE -> " + step, "vn' \\in {} /\\ " + rest, "vn' = (CHOOSE x \\in {} : TRUE) /\\ " + rest,
                "vn' = Cardinality({CHOOSE y \\in {} : TRUE : x \\in {}}) + 7 /\\ " + rest,
                "[x \\in {} |-> CHOOSE y \\in {} : TRUE] = << >> /\\ " + step, "~ (\\E x \\in {} : " + step + ")");
        List<String> forms = List.of("%s", "[%s]_All", "<<%s>>_All", "[%s]_vn", "(%s) \\/ UNCHANGED All", "Either(%s, UNCHANGED All)",
                "(%s) /\\ UNCHANGED All", "\\A z \\in {1} : (%s)", "\\E z \\in {1, 2} : (%s)");
        Map<String, String> definitions = new LinkedHashMap<>();
        actions.forEach(action -> forms.forEach(form -> definitions.put("E" + definitions.size(), String.format(form, action))));
        Both loaded = Both.load(folder, others, definitions);
        Evaluator second = new Evaluator(loaded.specification, Map.of());
        Map<String, Value> now = new RandomFormulas(SEED).state();
        Map<String, Value> seven = new HashMap<>(now);
        seven.put("vn", Value.of(7));
        Map<String, Value> other = new HashMap<>(seven);
        other.put("vs", Value.set(List.of(Value.of(77))));
        SoftAssertions all = new SoftAssertions();
        int decided = 0;
        for (Map.Entry<String, String> definition : definitions.entrySet()) {
            Unit unit = loaded.specification.find("Differential", definition.getKey()).orElseThrow().unit();
            Formula action = ((Unit.OperatorDefinition) unit).body();
            for (Map<String, Value> next : List.of(now, seven, other)) {
                String where = definition.getValue() + " with " + next;
                Object compiled = loaded.tlc.compiled(definition.getKey(), true, now, next, null);
                all.assertThat(compiled).as(where).isNotInstanceOf(String.class);
                for (Object answer : List.of(compiled, loaded.tlc.leads(action, now, next))) {
                    if (answer instanceof Value value) {
                        decided++;
                        Case c = new Case(action, true, now, next, value);
                        all.assertThat(compared(value, value(second, c, new IdentityHashMap<>()))).as(where).isEqualTo("the same value");
                    }
                }
            }
        }
        assertThat(decided).isGreaterThan(definitions.size() * 4);
        all.assertAll();
    }

    /** The trees that TLC is asked are those that the parser makes of their text. */
    @Test
    void theParserMakesTheSameTrees() throws IOException, ReflectiveOperationException, URISyntaxException {
        RandomFormulas formulas = new RandomFormulas(SEED);
        Map<String, Formula> made = new LinkedHashMap<>();
        Map<String, String> texts = new LinkedHashMap<>();
        for (int i = 0; i < 300; i++) {
            made.put("E" + i, formulas.expression(2, i % 2 == 0));
            texts.put("E" + i, ModulePrinter.print(made.get("E" + i)));
        }
        Map<String, Value> now = formulas.state();
        Map<String, Value> next = formulas.near(now);
        Both parsed = Both.load(folder, others, texts);
        SoftAssertions all = new SoftAssertions();
        made.forEach((name, formula) -> {
            Unit unit = parsed.specification.find("Differential", name).orElseThrow().unit();
            all.assertThat(((Unit.OperatorDefinition) unit).body()).as(texts.get(name)).isEqualTo(formula);
            all.assertThat(text(() -> parsed.tlc.value(formula, now, next))).as(texts.get(name))
                    .isEqualTo(text(() -> parsed.tlc.value(name, now, next)));
        });
        all.assertAll();
    }

    /** Where there is no value, TLC names the place; and a tree that was not parsed has none. */
    private static String text(Supplier<Object> question) {
        // On a busy machine the time that TLC is given may be over before it has begun.
        return Stream.generate(question).limit(5).filter(Value.class::isInstance).findFirst().map(Object::toString).orElse("none");
    }

    /**
     * A million comparisons, or as many as somebody asks for: {@code -Dsynod.seed} is the first seed, and {@code -Dsynod.seeds} how many
     * there are.
     */
    @Test
    @Tag("deep")
    void soDoTheyOnAMillion() throws IOException, ReflectiveOperationException, URISyntaxException {
        long seed = Long.getLong("synod.seed", 2);
        long seeds = Long.getLong("synod.seeds", 10);
        Tally tally = compared(folder, seed, seed + seeds);
        assertThat(tally.disagreements).isEmpty();
        assertThat(tally.count("expression: the same value")).isGreaterThan(60_000 * seeds);
    }

    /** Compares with the seeds from one to another: for each 100,000 expressions and 10,000 actions. */
    private static Tally compared(Path place, long from, long to)
            throws IOException, ReflectiveOperationException, URISyntaxException {
        Tally all = new Tally();
        long made = 0;
        try (ReusedClasses reused = new ReusedClasses()) {
            for (long seed = from; seed < to; seed++) {
                RandomFormulas formulas = new RandomFormulas(seed);
                for (int i = 0; i < 100_000 / AT_ONCE; i++) {
                    Both loaded = Both.load(place, reused, Map.of());
                    for (int j = 0; j < AT_ONCE / 1_000; j++) {
                        List<Case> cases = loaded.ask(formulas, 1_000, 100);
                        Tally tally = compared(loaded, cases, StandardOperators.DEFINED, ALL);
                        Tally compiled = compiled(loaded, cases);
                        compiled.counts.forEach((what, count) -> all.counts.merge("compiled " + what, count, Long::sum));
                        tally.disagreements.addAll(compiled.disagreements);
                        tally.counts.forEach((what, count) -> all.counts.merge(what, count, Long::sum));
                        for (String disagreement : tally.disagreements) {
                            all.disagreements.add(disagreement);
                            System.out.println("DISAGREEMENT with seed " + seed + ": " + disagreement);
                        }
                        all.liberties.addAll(tally.liberties);
                        loaded.tlc.forget();
                        made += 1_000;
                        if (made % 10_000 == 0) {
                            System.out.println(seed + ": " + made + " expressions and a tenth as many actions, "
                                    + made * SECOND / ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()
                                    + " a processor second, " + all.counts);
                        }
                    }
                }
            }
        }
        return all;
    }

    /** Compares with the seeds from one to another. With one more argument it tells what TLC alone decides. */
    public static void main(String[] arguments) throws Exception {
        Tally tally = compared(Files.createTempDirectory("differential"), Long.parseLong(arguments[0]), Long.parseLong(arguments[1]));
        if (arguments.length > 2) {
            tally.liberties.forEach(d -> System.out.println("LIBERTY " + d));
        }
    }
}
