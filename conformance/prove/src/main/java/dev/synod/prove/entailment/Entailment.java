package dev.synod.prove.entailment;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.synod.evaluate.Evaluator;
import dev.synod.evaluate.Truth;
import dev.synod.files.OutputFile;
import dev.synod.prove.Claim;
import dev.synod.prove.counterexamples.Reading;
import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.encoding.sorted.Kind;
import dev.synod.prove.encoding.sorted.Knowledge;
import dev.synod.prove.encoding.sorted.Logic;
import dev.synod.prove.encoding.sorted.Need;
import dev.synod.prove.encoding.sorted.Scope;
import dev.synod.prove.encoding.sorted.Universe;
import dev.synod.prove.encoding.sorted.UntranslatableException;
import dev.synod.prove.encoding.sorted.Val;
import dev.synod.prove.encoding.sorted.Values;
import dev.synod.prove.logic.Deadline;
import dev.synod.prove.obligations.induction.Goals;
import dev.synod.prove.obligations.induction.Obligation;
import dev.synod.prove.obligations.induction.Steps;
import dev.synod.prove.solver.Digests;
import dev.synod.prove.solver.ProofCache;
import dev.synod.prove.solver.Solving;
import dev.synod.prove.solver.Z3;
import dev.synod.prove.solver.Z3Library;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Operator;
import dev.synod.spec.Origin;
import dev.synod.spec.Substitution;
import dev.synod.spec.Unit;
import dev.synod.spec.resolved.Symbol;
import dev.synod.trace.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a formula follows from others, whatever the values of the constants and variables are, in the state and in the
 * next one.
 *
 * <p>Here nothing is known of a value but what a fact says: not even that a variable is a number, although every step of the
 * specification makes it one. So a fact such as {@code TypeOK} must be among those that are given.
 *
 * <p>Safe for use by several threads.
 */
@NullMarked
public final class Entailment {
    private static final int MOST = 2000;
    private static final int MOMENT = 400;
    private static final int DEEPEST = 30;
    private static final int[][] SIZES = {{1, -1, 1}, {2, -1, 1}, {2, -1, 2}, {3, -1, 2}};

    private final FlatModule specification;
    private final List<String> variables;
    private final int milliseconds;
    private final @Nullable Path cache;

    /**
     * Asks about formulas of a module.
     *
     * @param cache a folder in which is noted what was proved; null for none
     * @param each  how long to try each formula
     */
    public Entailment(FlatModule specification, @Nullable Path cache, Duration each) {
        this.specification = specification;
        this.cache = cache;
        milliseconds = (int) each.toMillis();
        variables = specification.variables();
    }

    /**
     * Values for which the facts are true, and the goal is not.
     *
     * @param constants the values of constants and names
     * @param before    those of the variables
     * @param after     those of the variables in the next state; empty if neither facts nor goal speak of it
     * @param step      the action that leads there, with its arguments, if the facts name one
     * @param wrong     what is false in the goal
     */
    public record Structure(Map<String, Value> constants, Map<String, Value> before, Map<String, Value> after, String step,
            String wrong) {
        /** Copies the maps. */
        public Structure {
            constants = Collections.unmodifiableMap(new LinkedHashMap<>(constants));
            before = Collections.unmodifiableMap(new LinkedHashMap<>(before));
            after = Collections.unmodifiableMap(new LinkedHashMap<>(after));
        }
    }

    /**
     * What is known of a claim.
     *
     * @param proved whether it is true
     * @param reason why it is not proved; empty if it is
     */
    public record Answer(boolean proved, String reason) {}

    /** Returns a claim's goal with its outermost operator replaced by its definition, and with a prime moved inward to its parts. */
    public Formula exposed(Claim claim) {
        return new Opening(specification).exposed(claim, claim.goal());
    }

    /** Tries to prove a claim. */
    public Answer prove(Claim claim) {
        for (Claim part : new Opening(specification).of(claim)) {
            Answer answer = proved(part);
            if (!answer.proved()) {
                return answer;
            }
        }
        return new Answer(true, "");
    }

    private Answer proved(Claim claim) {
        Knowledge known = new Knowledge(true);
        Set<Formula> meant = new HashSet<>();
        for (int i = 0; i < MOST; i++) {
            Deadline.checkNow();
            try (Context z3 = Z3Library.open()) {
                return new Translation(z3, null, known, meant, claim).proved();
            } catch (Knowledge.Again e) {
                // More is known of the kinds now, so the translation starts again.
            } catch (UntranslatableException e) {
                return new Answer(false, e.place() + " " + e.getMessage());
            }
        }
        return new Answer(false, "There are values whose types cannot be inferred");
    }

    /**
     * Looks for a small structure in which the facts are true and the goal is not, all definitions being what they are.
     *
     * @return the smallest that was found and that an evaluator confirms which knows nothing of the solver
     */
    public Optional<Structure> refute(Claim claim) {
        return new Opening(specification).of(claim).stream().map(this::refuted).flatMap(Optional::stream).findFirst();
    }

    private Optional<Structure> refuted(Claim claim) {
        long[] left = {milliseconds};
        for (int[] size : SIZES) {
            Knowledge known = new Knowledge(true);
            for (int i = 0; i < MOST && left[0] > 0; i++) {
                Deadline.checkNow();
                try (Context z3 = Z3Library.open()) {
                    Optional<Structure> found = new Translation(z3, new Universe(size[0], size[1], size[2], specification.texts()), known,
                            Set.of(), claim).refuted(left);
                    if (found.isPresent() && isConfirmed(claim, found.get())) {
                        return found.map(f -> new Structure(f.constants(), f.before(), f.after(), f.step(), wrong(claim, f)));
                    }
                    break;
                } catch (Knowledge.Again e) {
                    // As above.
                } catch (UntranslatableException e) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    // The evaluator's opinion

    /** A structure as the evaluator sees it. */
    private final class Opinion {
        private final Evaluator evaluator;
        private final Map<String, Formula> names = new HashMap<>();
        private final List<Unit> definitions = new ArrayList<>();
        private final Map<String, dev.synod.evaluate.Value> before;
        private final @Nullable Map<String, dev.synod.evaluate.Value> after;

        Opinion(Claim claim, Structure structure) {
            for (Claim.Name name : claim.names()) {
                if (name instanceof Claim.Any any) {
                    names.put(any.declared().parameter().name(), Substitution.name(any.declared().parameter().name()));
                } else if (name instanceof Claim.Local local) {
                    definitions.add(local.definition());
                }
            }
            evaluator = new Evaluator(specification.syntax(), values(structure.constants()));
            before = values(structure.before());
            after = structure.after().isEmpty() ? null : values(structure.after());
        }

        private Formula closed(Formula formula) {
            return Substitution.of(names, definitions.isEmpty() ? formula : new Formula.Let(definitions, formula, formula.origin()));
        }

        Truth truth(Formula formula) {
            return evaluator.truth(closed(formula), null, List.of(), before, after);
        }

        String wrong(Formula formula) {
            return evaluator.refutation(closed(formula), null, before, after);
        }
    }

    private boolean isConfirmed(Claim claim, Structure structure) {
        Opinion opinion = new Opinion(claim, structure);
        return opinion.truth(claim.goal()).isFalse() && claim.facts().stream().allMatch(f -> opinion.truth(f.formula()).isTrue());
    }

    private String wrong(Claim claim, Structure structure) {
        return new Opinion(claim, structure).wrong(claim.goal());
    }

    /** Returns whether a formula is false in a structure that refutes a claim, so that it would exclude it. */
    public boolean excludes(Claim claim, Structure structure, Formula formula) {
        return new Opinion(claim, structure).truth(formula).isFalse();
    }

    private static Map<String, dev.synod.evaluate.Value> values(Map<String, Value> values) {
        Map<String, dev.synod.evaluate.Value> all = new HashMap<>();
        values.forEach((name, value) -> all.put(name, value(value)));
        return all;
    }

    private static dev.synod.evaluate.Value value(Value value) {
        if (value instanceof Value.Int i) {
            return dev.synod.evaluate.Value.of(i.value());
        } else if (value instanceof Value.Bool b) {
            return dev.synod.evaluate.Value.of(b.value());
        } else if (value instanceof Value.Str s) {
            return dev.synod.evaluate.Value.of(s.value());
        } else if (value instanceof Value.Model m) {
            return new dev.synod.evaluate.Value.Atom(m.name());
        } else if (value instanceof Value.SetOf s) {
            return dev.synod.evaluate.Value.set(s.elements().stream().map(Entailment::value).toList());
        } else if (value instanceof Value.Tup t) {
            return dev.synod.evaluate.Value.tuple(t.elements().stream().map(Entailment::value).toList());
        } else if (value instanceof Value.Rec r) {
            return dev.synod.evaluate.Value.record(values(r.fields()));
        } else if (value instanceof Value.Fun f) {
            Map<dev.synod.evaluate.Value, dev.synod.evaluate.Value> entries = new LinkedHashMap<>();
            f.entries().forEach(e -> entries.put(value(e.key()), value(e.value())));
            return dev.synod.evaluate.Value.function(entries);
        }
        throw new IllegalArgumentException("a value that no solver gives: " + value);
    }

    // The solver's

    /** A claim in the solver's terms. */
    private final class Translation {
        private final Claim claim;
        private final Knowledge known;
        private final Logic logic;
        private final Values values;
        private final dev.synod.prove.encoding.sorted.Evaluator evaluator;
        private final Map<String, Val> constants = new LinkedHashMap<>();
        /** The names by which {@link Knowledge} has the values whose kinds a fact may state. */
        private final IdentityHashMap<Scope.Meaning, String> own = new IdentityHashMap<>();
        private final Scope scope;
        private final Digests digests = new Digests();
        /** Facts such as {@code u \in f[a]} of which was shown that they have a meaning, so that they tell what u is. */
        private final Set<Formula> meant;
        /** Such facts of which that is not known. */
        private final Set<Formula.Apply> open = new LinkedHashSet<>();

        Translation(Context z3, @Nullable Universe universe, Knowledge known, Set<Formula> meant, Claim claim) {
            this.claim = claim;
            this.meant = meant;
            this.known = known;
            logic = new Logic(z3, universe);
            values = new Values(logic, known);
            evaluator = new dev.synod.prove.encoding.sorted.Evaluator(specification, values);
            // In a small world definitions are what they are: it is to show something that can be.
            evaluator.hides = definition -> universe == null
                    && claim.definitions().stream().noneMatch(name -> definition.equals(specification.resolved().names().get(name)))
                    && !(claim.definitions().contains(definition.name()) && !specification.isVisible(specification.name(definition)));
            Map<String, Val> state = new LinkedHashMap<>();
            Map<String, Val> next = new LinkedHashMap<>();
            variables.forEach(v -> state.put(v, values.symbol(known.constant(v), v, List.of())));
            variables.forEach(v -> next.put(v, values.symbol(known.constant(v + "'"), v + "'", List.of())));
            evaluator.state = state;
            evaluator.unsaid = next;
            scope = names(Scope.of(false), universe != null);
            boolean learned = false;
            for (Claim.Fact fact : claim.facts()) {
                learned |= typed(fact.formula(), scope, 0);
            }
            evaluator.asked.clear();
            if (learned) {
                throw known.again("what facts say of names");
            }
            for (String name : known.typed()) {
                if (!justified.contains(name)) {
                    if (!other.containsKey(name)) {
                        throw new UntranslatableException("has facts that say what " + name + " is only if others are true", Origin.NONE);
                    }
                    // More is known by now of the set that it is in.
                    known.retype(name, other.get(name));
                    throw known.again("what facts say of " + name);
                }
            }
        }

        private Scope names(Scope outer, boolean open) {
            Scope result = outer;
            for (Claim.Name name : claim.names()) {
                if (name instanceof Claim.Any any) {
                    String called = any.declared().parameter().name();
                    Scope.Meaning meaning;
                    if (any.declared().declaration() == Operator.Declaration.CONSTANT && any.declared().parameter().arity() == 0) {
                        Val value = values.symbol(known.constant("new " + called), "new " + called, List.of());
                        constants.put(called, value);
                        meaning = new Scope.Bound(value);
                        own.put(meaning, "new " + called);
                    } else {
                        meaning = new Scope.Unknown("new " + called, switch (any.declared().declaration()) {
                            case CONSTANT -> Origin.Level.CONSTANT;
                            case VARIABLE, STATE -> Origin.Level.STATE;
                            case ACTION -> Origin.Level.ACTION;
                            case TEMPORAL -> Origin.Level.TEMPORAL;
                        });
                    }
                    result = result.with(called, meaning);
                } else {
                    Claim.Local local = (Claim.Local) name;
                    result = local.usable() || open ? evaluator.defined(List.of(local.definition()), result)
                            : result.with(local.definition().name(), new Scope.Unknown("local " + local.definition().name(),
                                    local.definition().origin().level()));
                }
            }
            return result;
        }

        // What facts say of the kinds of values

        /** The names of which a fact says, without any condition, that their values are of the kinds for which they are taken. */
        private final Set<String> justified = new HashSet<>();
        private final Map<String, Kind> other = new HashMap<>();

        /** Notes the kinds that a fact states, and returns whether one of them was not known yet. */
        private boolean typed(Formula formula, Scope at, int depth) {
            if (!(formula instanceof Formula.Apply apply) || depth > DEEPEST) {
                return formula instanceof Formula.Let let && depth <= DEEPEST
                        && typed(let.body(), evaluator.defined(let.definitions(), at), depth + 1);
            } else if (apply.operator() == Builtin.AND) {
                boolean learned = false;
                for (Formula part : apply.arguments()) {
                    learned |= typed(part, at, depth + 1);
                }
                return learned;
            } else if (apply.operator() == Builtin.PRIME) {
                return typed(apply.arguments().get(0), at.primed(), depth + 1);
            } else if (apply.operator() == Builtin.IN || apply.operator() == Builtin.EQUAL || apply.operator() == Builtin.SUBSET_OF) {
                return typed(apply, at);
            } else if (apply.operator() instanceof Builtin) {
                return false;
            }
            Optional<dev.synod.prove.encoding.sorted.Evaluator.Called> called = unfolded(apply, at);
            return called.isPresent() && typed(called.get().body(), called.get().scope(), depth + 1);
        }

        private boolean typed(Formula.Apply apply, Scope at) {
            String name = name(apply.arguments().get(0), at);
            if (name == null || justified.contains(name)) {
                return false;
            }
            dev.synod.prove.encoding.sorted.Evaluator.With<Val> found;
            try {
                found = evaluator.needing(List.of(), () -> evaluator.value(apply.arguments().get(1), at));
            } catch (UntranslatableException e) {
                return false;
            }
            Kind kind = known.now(values.kind(found.result()));
            if (apply.operator() != Builtin.EQUAL) {
                kind = !(kind instanceof Kind.SetOf set) ? Kind.Simple.NOTHING : apply.operator() == Builtin.IN ? set.element() : kind;
            }
            boolean needs = !found.needs().isEmpty() && !(at == scope && meant.contains(apply));
            if (needs && at == scope) {
                open.add(apply);
            }
            // What has a meaning only if something else is true says nothing of the kind.
            if (needs || kind == Kind.Simple.NOTHING || kind instanceof Kind.Thing
                    || kind instanceof Kind.SetOf set && set.element() == Kind.Simple.NOTHING) {
                return false;
            } else if (known.isTyped(name) && known.constant(name).equals(kind)) {
                justified.add(name);
                return false;
            }
            other.put(name, kind);
            return known.type(name, kind);
        }

        /** Returns the name by which the kind of a constant's or variable's value is known; null if a formula is something else. */
        private @Nullable String name(Formula formula, Scope at) {
            if (!(formula instanceof Formula.Apply apply)) {
                return null;
            } else if (apply.operator() == Builtin.PRIME) {
                return name(apply.arguments().get(0), at.primed());
            } else if (apply.operator() instanceof Builtin || !apply.arguments().isEmpty()) {
                return null;
            }
            String symbol = apply.operator().symbol();
            Scope.Meaning meaning = at.find(symbol);
            if (meaning != null) {
                return own.get(meaning);
            }
            return specification.resolved().names().get(symbol) instanceof Symbol.Declared declared && declared.arity() == 0
                    ? symbol + (declared.isVariable() && at.next ? "'" : "") : null;
        }

        // Proving

        /** What is known, and what could not be made use of. */
        private final List<Obligation.Known> given = new ArrayList<>();
        private final List<String> unused = new ArrayList<>();

        private static boolean isOfStep(Formula formula) {
            return formula.origin().level() == Origin.Level.ACTION || formula.origin().level() == Origin.Level.UNKNOWN;
        }

        private void assume(boolean asking) {
            for (Claim.Fact fact : claim.facts()) {
                if (!isOfStep(fact.formula())) {
                    assume(fact, asking);
                }
            }
        }

        private void assume(Claim.Fact fact, boolean asking) {
            dev.synod.prove.encoding.sorted.Evaluator.With<BoolExpr> found;
            try {
                found = evaluator.needing(formulas(given), () -> evaluator.truth(fact.formula(), scope));
            } catch (UntranslatableException e) {
                // Without it there is less to conclude from, and nothing that is wrong.
                unused.add(called(fact) + " is of no use here: " + e.place() + " " + e.getMessage());
                return;
            }
            List<Need> open = asking ? found.needs().stream().filter(n -> !isProved(n)).toList() : List.of();
            open.forEach(n -> unused.add(called(fact) + " is of little use here: " + n.at() + " " + n.what()));
            BoolExpr is = logic.implies(logic.and(open.stream().map(Need::is).toList()), found.result());
            Logic.parts(is).forEach(part -> given.add(new Obligation.Known(logic.isGround(part) ? "" : fact.name(), part)));
        }

        private static String called(Claim.Fact fact) {
            return fact.name().isEmpty() ? "a fact" : fact.name();
        }

        private static List<BoolExpr> formulas(List<Obligation.Known> known) {
            return known.stream().map(Obligation.Known::is).toList();
        }

        private boolean isProved(Need need) {
            return isProved(task(need, given), MOMENT);
        }

        private Obligation.Task task(Need need, List<Obligation.Known> from) {
            Logic.Opened opened = logic.opened(need.is());
            List<Obligation.Known> all = new ArrayList<>(from);
            opened.given().forEach(g -> all.add(new Obligation.Known("", g)));
            return new Obligation.Task(all, opened.goal(), need.at() + " " + need.what());
        }

        private boolean isProved(Obligation.Task task, int limit) {
            if (task.goal().isTrue()) {
                return true;
            }
            Path note = cache == null ? null : ProofCache.entry(cache, digests.of(Solving.formulas(logic, task)));
            if (note != null && Files.exists(note)) {
                return true;
            }
            try (Solving.Question question = new Solving.Question(logic, task)) {
                boolean proved = question.ask(List.of(Set.of()), limit) == Solving.Answer.PROVED;
                if (proved && note != null) {
                    Files.createDirectories(note.getParent());
                    OutputFile.writeString(note, "");
                }
                return proved;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private List<Steps.Step> ways(Steps steps) {
            return steps.together(claim.facts().stream().map(Claim.Fact::formula)
                    .filter(f -> isOfStep(f) && moves(f, scope, 0)).toList(), scope);
        }

        /** Returns whether a formula says what a variable is after the step; only then its cases are looked at one by one. */
        private boolean moves(Formula formula, Scope at, int depth) {
            if (depth > DEEPEST) {
                return true;
            } else if (formula instanceof Formula.Bind bind) {
                return bind.binder() == Formula.Binder.EXISTS && moves(bind.body(), at, depth + 1);
            } else if (formula instanceof Formula.Let let) {
                return moves(let.body(), evaluator.defined(let.definitions(), at), depth + 1);
            } else if (formula instanceof Formula.Label label && label.body() instanceof Formula body) {
                return moves(body, at, depth + 1);
            } else if (formula instanceof Formula.Case arms) {
                return arms.arms().stream().anyMatch(a -> moves(a.value(), at, depth + 1));
            } else if (!(formula instanceof Formula.Apply apply) || apply.operator() instanceof Operator.Bound) {
                return false;
            } else if (apply.operator() instanceof Builtin builtin) {
                return switch (builtin) {
                    case AND, OR, IF -> apply.arguments().stream().anyMatch(a -> moves(a, at, depth + 1));
                    case EQUAL, IN -> apply.arguments().get(0) instanceof Formula.Apply next && next.operator() == Builtin.PRIME;
                    case UNCHANGED -> isSaid(apply.arguments().get(0), at);
                    case BOX_ACTION -> moves(apply.arguments().get(0), at, depth + 1) || isSaid(apply.arguments().get(1), at);
                    default -> false;
                };
            }
            return isOfStep(formula)
                    && unfolded((Formula.Apply) formula, at).filter(c -> moves(c.body(), c.scope(), depth + 1)).isPresent();
        }

        /** Returns whether a state function is one of variables that are named, and not hidden in a definition. */
        private boolean isSaid(Formula formula, Scope at) {
            return formula instanceof Formula.Apply apply && (apply.operator() == Builtin.TUPLE || name(formula, at) != null
                    || !(apply.operator() instanceof Builtin) && unfolded(apply, at).filter(c -> isSaid(c.body(), c.scope())).isPresent());
        }

        private Optional<dev.synod.prove.encoding.sorted.Evaluator.Called> unfolded(Formula.Apply apply, Scope at) {
            return evaluator.unfold(apply.operator(), apply.arguments().stream().map(a -> evaluator.operand(a, at)).toList(), at,
                    apply.origin());
        }

        /** Returns what is known where a step goes one of its ways. */
        private List<Obligation.Known> given(Steps.Step way, boolean asking) {
            List<Obligation.Known> before = List.copyOf(given);
            way.when().forEach(w -> given.add(new Obligation.Known("", w)));
            evaluator.next = way.next();
            for (Claim.Fact fact : claim.facts()) {
                if (isOfStep(fact.formula()) && !moves(fact.formula(), scope, 0)) {
                    assume(fact, asking);
                }
            }
            List<Obligation.Known> here = List.copyOf(given);
            given.clear();
            given.addAll(before);
            return here;
        }

        Answer proved() {
            assume(true);
            Steps steps = new Steps(evaluator, variables, "");
            List<Steps.Step> ways = ways(steps);
            Answer answer = proved(steps, ways);
            if (!answer.proved() && !open.isEmpty() && isMoreMeant(ways)) {
                throw known.again("what facts say of names, now that they have a meaning");
            }
            return answer;
        }

        /**
         * Shows of more facts that they have a meaning. All that is known here is true whatever they tell, so that nothing rests on
         * itself.
         */
        private boolean isMoreMeant(List<Steps.Step> ways) {
            List<Formula.Apply> shown = new ArrayList<>(open);
            shown.removeIf(f -> !isOfStep(f) && !hasMeaning(f, given));
            for (Steps.Step way : ways) {
                if (shown.stream().anyMatch(Translation::isOfStep)) {
                    List<Obligation.Known> here = areProved(way.needs(), given) ? given(way, true) : null;
                    shown.removeIf(f -> isOfStep(f) && (here == null || !hasMeaning(f, here)));
                }
            }
            return meant.addAll(shown);
        }

        private boolean hasMeaning(Formula.Apply fact, List<Obligation.Known> from) {
            return areProved(evaluator.needing(formulas(from), () -> evaluator.value(fact.arguments().get(1), scope)).needs(), from);
        }

        private boolean areProved(List<Need> needs, List<Obligation.Known> from) {
            return needs.stream().allMatch(n -> isProved(task(n, from), MOMENT));
        }

        private Answer proved(Steps steps, List<Steps.Step> ways) {
            List<Steps.Step> all = new ArrayList<>(steps.impossible);
            all.addAll(ways);
            for (Steps.Step way : all) {
                List<Obligation.Known> settled = new ArrayList<>(given);
                for (Need need : way.needs()) {
                    if (!isProved(task(need, settled), milliseconds)) {
                        return new Answer(false, need.at() + " " + need.what());
                    }
                    settled.add(new Obligation.Known("", need.is()));
                }
            }
            for (Steps.Step way : ways) {
                List<Obligation.Known> here = given(way, true);
                for (Goals.Part part : new Goals(evaluator).of(claim.goal(), scope, formulas(here), null)) {
                    List<Obligation.Known> from = new ArrayList<>(here);
                    part.given().forEach(g -> from.add(new Obligation.Known("", g)));
                    for (Need need : part.needs()) {
                        if (!isProved(task(need, from), milliseconds)) {
                            return new Answer(false, need.at() + " " + need.what());
                        }
                        from.add(new Obligation.Known("", need.is()));
                    }
                    if (!isProved(new Obligation.Task(from, part.goal(), null), milliseconds)) {
                        return new Answer(false, unused.isEmpty() ? "" : String.join("; ", unused));
                    }
                }
            }
            return new Answer(true, "");
        }

        // Refuting

        Optional<Structure> refuted(long... left) {
            assume(false);
            for (Steps.Step way : ways(new Steps(evaluator, variables, whole()))) {
                List<BoolExpr> all = new ArrayList<>(formulas(given(way, false)));
                all.add(logic.not(evaluator.quietly(() -> evaluator.truth(claim.goal(), scope))));
                Set<String> names = new TreeSet<>();
                all.forEach(f -> names.addAll(logic.names(f)));
                Solver solver = logic.z3.mkSolver();
                solver.setParameters(Solving.limit(logic.z3, left[0]));
                solver.add(all.toArray(BoolExpr[]::new));
                solver.add(logic.facts(names).stream().map(Logic.Fact::is).toArray(BoolExpr[]::new));
                Status status = Z3.check(logic.z3, solver);
                left[0] -= Solving.milliseconds(Solving.spent(solver));
                if (status == Status.SATISFIABLE) {
                    return Optional.of(structure(new Reading(logic, values, solver.getModel()), way, names));
                }
            }
            return Optional.empty();
        }

        /** Returns the first operator among the facts that only says which actions there are, and is none itself. */
        private String whole() {
            return claim.facts().stream().flatMap(f -> f.formula().all()).filter(Formula.Apply.class::isInstance)
                    .map(f -> ((Formula.Apply) f).operator().symbol())
                    .filter(n -> specification.definition(n).filter(d -> isChoice(d.body())).isPresent())
                    .findFirst().orElse("");
        }

        private static boolean isChoice(Formula formula) {
            return formula instanceof Formula.Bind bind ? bind.binder() == Formula.Binder.EXISTS && isChoice(bind.body())
                    : formula instanceof Formula.Apply apply && apply.operator() == Builtin.OR && isOfStep(formula);
        }

        private Structure structure(Reading reading, Steps.Step way, Set<String> names) {
            Map<String, Val> all = new LinkedHashMap<>();
            known.constants().forEach((name, kind) -> {
                if (specification.isConstant(name)) {
                    all.put(name, values.symbol(kind, name, List.of()));
                }
            });
            all.putAll(constants);
            reading.name(all);
            Map<String, Val> after = new LinkedHashMap<>();
            if (!way.next().isEmpty() || names.stream().anyMatch(n -> n.contains("'"))) {
                after.putAll(evaluator.unsaid);
                after.putAll(way.next());
            }
            Map<String, Value> arguments = reading.read(way.arguments());
            return new Structure(reading.read(all), reading.read(evaluator.state), reading.read(after), way.name() == null ? ""
                    : way.name() + (arguments.isEmpty() ? "" : "(" + String.join(", ", arguments.entrySet().stream()
                            .map(a -> a.getKey() + " = " + a.getValue()).toList()) + ")"), "");
        }
    }
}
