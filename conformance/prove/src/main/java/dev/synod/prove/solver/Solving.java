package dev.synod.prove.solver;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntSort;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Statistics;
import com.microsoft.z3.Status;
import dev.synod.prove.encoding.sorted.Logic;
import dev.synod.prove.obligations.induction.Obligation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Asks Z3 whether a formula follows from others.
 *
 * <p>So much follows from an invariant that the solver never comes to an end: a vote has a ballot, which has a
 * quorum, in which is a priest, who has voted. Most goals need a few conjuncts only. So these are tried first, few at a time,
 * and each for a moment. What follows from less follows from all.
 */
public final class Solving {
    private static final int MOMENT = 150;
    private static final int LONGER = 1000;
    private static final long LEAST = 10;
    /** What the solver does in a millisecond, about, in its own count: nothing may depend on how busy the machine is. */
    private static final int PACE = 1500;
    /** How much longer than a free machine a busy one may take. */
    private static final int BUSY = 50;

    /** What came of it. */
    public enum Answer {
        /** It follows. */
        PROVED,
        /** There is a world in which all that is known is true, and the goal is not. */
        REFUTED,
        /** The solver gave up. */
        UNKNOWN
    }

    /** A formula in the question's own context, with the names in it. */
    private record Part(String name, BoolExpr is, Set<String> names) {}

    /** A question in a context of its own, so that several can be asked at the same time. */
    public static final class Question implements AutoCloseable {
        private final Context z3 = Z3Library.open();
        private final List<Part> given;
        private final Part goal;
        private final List<Part> facts;
        private final List<Part> dear;
        /** What the solver has done for this question. */
        private long spent;

        /** Copies what is asked into a context of its own; only the thread that made the formulas may. */
        public Question(Logic logic, Obligation.Task task) {
            given = task.given().stream().map(k -> part(k.name(), k.is(), logic)).toList();
            goal = part("", logic.not(task.goal()), logic);
            facts = new ArrayList<>();
            dear = new ArrayList<>();
            for (Logic.Fact fact : used(logic, task)) {
                (fact.dear() ? dear : facts).add(part(fact.about(), fact.is(), logic));
            }
        }

        private Part part(String name, BoolExpr is, Logic logic) {
            return new Part(name, (BoolExpr) is.translate(z3), logic.names(is));
        }

        /** Returns the facts that have to do with some formulas. */
        private static List<Part> about(List<Part> facts, List<Part> formulas) {
            Set<String> names = new HashSet<>(Set.of(""));
            formulas.forEach(f -> names.addAll(f.names()));
            List<Part> used = new ArrayList<>();
            List<Part> open = new ArrayList<>(facts);
            for (boolean more = true; more;) {
                List<Part> found = open.stream().filter(f -> names.contains(f.name())).toList();
                found.forEach(f -> names.addAll(f.names()));
                used.addAll(found);
                open.removeAll(found);
                more = !found.isEmpty();
            }
            return used;
        }

        private Answer ask(List<Part> known, boolean all, int milliseconds) {
            return ask(known, all, z3.mkSolver(), limit(z3, milliseconds));
        }

        /** Asks without triggers, which may never stop firing where quantifiers alternate. */
        private Answer askByModels(int milliseconds) {
            Params params = limit(z3, milliseconds);
            params.add("auto_config", false);
            params.add("ematching", false);
            return ask(given, false, z3.mkSimpleSolver(), params);
        }

        private Answer ask(List<Part> known, boolean all, Solver solver, Params params) {
            List<Part> formulas = new ArrayList<>(known);
            formulas.add(goal);
            List<Part> everywhere = new ArrayList<>(facts);
            if (all) {
                everywhere.addAll(dear);
            }
            formulas.addAll(about(everywhere, formulas));
            solver.setParameters(params);
            solver.add(formulas.stream().map(Part::is).toArray(BoolExpr[]::new));
            Status status = Z3.check(z3, solver);
            // A question costs something even if the solver gives up at once: else there would be no end of them.
            spent = Math.max(spent(solver), spent + LEAST * PACE);
            return status == Status.UNSATISFIABLE ? Answer.PROVED : status == Status.SATISFIABLE ? Answer.REFUTED
                    : Answer.UNKNOWN;
        }

        /** Asks it once, with all that is known. */
        public Answer glance(int milliseconds) {
            return ask(given, false, milliseconds);
        }

        /**
         * Asks it.
         *
         * @param likely       the names of what is most likely needed; each set is a guess of its own, the surest first
         * @param milliseconds about how long the solver may take
         */
        public Answer ask(List<Set<String>> likely, int milliseconds) {
            long end = milliseconds * (long) PACE;
            // Of several guesses the right one is often enough at once, and a wrong one keeps the solver busy as long as it may.
            if (likely.size() > 1 && isAnyEnough(likely, MOMENT)) {
                return Answer.PROVED;
            }
            for (int moment = LONGER / 2; likely.size() > 1 && moment < milliseconds; moment *= 3) {
                if (isAnyEnough(likely, moment) || byOrder(likely, moment, end)) {
                    return Answer.PROVED;
                }
            }
            List<Part> start = named(likely.get(likely.size() - 1));
            int first = Math.min(LONGER / 2, milliseconds);
            Answer all = ask(given, false, first);
            if (all != Answer.PROVED && !dear.isEmpty()) {
                all = ask(given, true, first);
            }
            if (all != Answer.UNKNOWN) {
                return all;
            } else if (askByModels(Math.min(MOMENT, milliseconds)) == Answer.PROVED) {
                return Answer.PROVED;
            }
            List<Part> others = new ArrayList<>(given);
            others.removeAll(start);
            others.sort(Comparator.comparing(p -> -shared(p)));
            for (int moment = MOMENT; spent < end; moment = Math.min(moment * 3, milliseconds)) {
                for (int many = 0; many <= 2; many++) {
                    if (some(start, others, 0, many, moment, end) || without(given, 0, many + 1, moment, end)) {
                        return Answer.PROVED;
                    }
                }
            }
            return Answer.UNKNOWN;
        }

        /**
         * Proves it by cases: a number that was chosen is below another one, the same, or above. People prove it so, too, since
         * each case has its own reason.
         */
        private boolean byOrder(List<Set<String>> likely, int moment, long end) {
            Set<Expr<?>> chosen = new LinkedHashSet<>();
            Set<Expr<?>> others = new LinkedHashSet<>();
            Set<Expr<?>> seen = new HashSet<>();
            Stream.concat(Stream.of(goal), given.stream().filter(p -> p.name().isEmpty()))
                    .forEach(p -> numbers(p.is(), seen, chosen, others));
            for (Expr<?> a : chosen) {
                for (Expr<?> b : others) {
                    Expr<IntSort> x = Logic.number(a);
                    Expr<IntSort> y = Logic.number(b);
                    if (spent > end) {
                        return false;
                    } else if (Stream.of(z3.mkLt(x, y), z3.mkEq(x, y), z3.mkGt(x, y)).allMatch(c -> likely.stream().anyMatch(names -> {
                        List<Part> with = new ArrayList<>(named(names));
                        with.add(new Part("", c, Set.of()));
                        return isEnough(with, moment);
                    }))) {
                        return true;
                    }
                }
            }
            return false;
        }

        /** Collects the numbers that a term compares outside of quantifiers: those that CHOOSE has chosen, and the others. */
        private static void numbers(Expr<?> term, Set<Expr<?>> seen, Set<Expr<?>> chosen, Set<Expr<?>> others) {
            if (!seen.add(term) || !term.isApp()) {
                return;
            } else if (term.isInt() && term.toString().contains("#")) {
                // Only what the goal or the step is about: a # is in the names of such terms.
                String name = term.getFuncDecl().getName().toString();
                if (name.startsWith("some!")) {
                    chosen.add(term);
                } else if (term.getNumArgs() == 0) {
                    others.add(term);
                }
            }
            for (Expr<?> argument : term.getArgs()) {
                numbers(argument, seen, chosen, others);
            }
        }

        private List<Part> named(Set<String> names) {
            return given.stream().filter(p -> p.name().isEmpty() || names.contains(p.name())).toList();
        }

        /** Returns the question as an SMT-LIB script, which is unsatisfiable if the goal follows. */
        public String script() {
            List<Part> formulas = new ArrayList<>(given);
            formulas.add(goal);
            formulas.addAll(about(Stream.concat(facts.stream(), dear.stream()).toList(), formulas));
            return z3.benchmarkToSMTString("", "ALL", "unknown", "", formulas.stream().map(Part::is).toArray(BoolExpr[]::new), z3.mkTrue());
        }

        private long shared(Part part) {
            // A conjunct that speaks of much else would only keep the solver busy.
            return 1000 * part.names().stream().filter(goal.names()::contains).count() / (part.names().size() + 1);
        }

        private boolean some(List<Part> chosen, List<Part> others, int from, int more, int moment, long end) {
            if (spent > end) {
                return false;
            } else if (more == 0) {
                return isEnough(chosen, moment);
            }
            for (int i = from; i < others.size(); i++) {
                List<Part> with = new ArrayList<>(chosen);
                with.add(others.get(i));
                if (some(with, others, i + 1, more - 1, moment, end)) {
                    return true;
                }
            }
            return false;
        }

        private boolean isAnyEnough(List<Set<String>> likely, int moment) {
            return likely.stream().anyMatch(names -> isEnough(named(names), moment));
        }

        private boolean isEnough(List<Part> chosen, int moment) {
            return ask(chosen, false, moment) == Answer.PROVED || chosen.stream().anyMatch(p -> p.names().stream()
                    .anyMatch(n -> dear.stream().anyMatch(d -> d.name().equals(n)))) && ask(chosen, true, moment) == Answer.PROVED;
        }

        /** Leaves out some, since a single conjunct is often what keeps the solver busy. */
        private boolean without(List<Part> chosen, int from, int less, int moment, long end) {
            if (spent > end) {
                return false;
            } else if (less == 0) {
                return isEnough(chosen, moment);
            }
            for (int i = from; i < chosen.size(); i++) {
                if (!chosen.get(i).name().isEmpty()) {
                    List<Part> fewer = new ArrayList<>(chosen);
                    fewer.remove(i);
                    if (without(fewer, i, less - 1, moment, end)) {
                        return true;
                    }
                }
            }
            return false;
        }

        @Override
        public void close() {
            z3.close();
        }
    }

    private Solving() {}

    /** Returns the parameters of a solver that may take about so long on a machine that has nothing else to do. */
    public static Params limit(Context z3, long milliseconds) {
        Params params = z3.mkParams();
        params.add("rlimit", (int) Math.min(Integer.MAX_VALUE, milliseconds * PACE));
        params.add("timeout", (int) Math.min(Integer.MAX_VALUE, milliseconds * BUSY));
        return params;
    }

    /** Returns what has been done in the solver's context, in its own count. */
    public static long spent(Solver solver) {
        Statistics.Entry count = solver.getStatistics().get("rlimit count");
        return count == null ? 0 : Integer.toUnsignedLong(count.getUIntValue());
    }

    /** Returns the same in milliseconds, about. */
    public static long milliseconds(long spent) {
        return spent / PACE;
    }

    private static List<Logic.Fact> used(Logic logic, Obligation.Task task) {
        Set<String> names = new HashSet<>(logic.names(task.goal()));
        names.add("");
        task.given().forEach(k -> names.addAll(logic.names(k.is())));
        Map<Logic.Fact, Boolean> used = new LinkedHashMap<>();
        List<BoolExpr> about = new ArrayList<>(List.of(task.goal()));
        task.given().stream().filter(k -> k.name().isEmpty()).forEach(k -> about.add(k.is()));
        for (BoolExpr fact : logic.isAboutPairs(task.goal()) ? logic.ofPairsIn(about) : List.<BoolExpr>of()) {
            used.put(new Logic.Fact("", false, fact), true);
            names.addAll(logic.names(fact));
        }
        for (boolean more = true; more;) {
            more = false;
            for (Logic.Fact fact : logic.facts(names)) {
                if (names.contains(fact.about()) && used.putIfAbsent(fact, true) == null) {
                    names.addAll(logic.names(fact.is()));
                    more = true;
                }
            }
        }
        return List.copyOf(used.keySet());
    }

    /** Returns all formulas that a task consists of, for a digest of it. */
    public static Set<Expr<?>> formulas(Logic logic, Obligation.Task task) {
        Set<Expr<?>> all = new LinkedHashSet<>();
        task.given().forEach(k -> all.add(k.is()));
        all.add(logic.not(task.goal()));
        used(logic, task).forEach(f -> all.add(f.is()));
        return all;
    }
}
