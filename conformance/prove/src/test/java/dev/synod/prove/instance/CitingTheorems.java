package dev.synod.prove.instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/**
 * A random module with six states, whose automatic and written theorems cite each other. They are about two
 * specifications and several kinds of fairness. The invariant may be false, and its hints cite the theorems that rest
 * on it.
 */
@NullMarked
final class CitingTheorems {
    static final int THEOREMS = 20;
    private static final String ALL = "Invariant, Typed, Small, Down, Turn, Jump, Next, vars";
    private static final List<String> STATES = List.of("x = 0", "x < 2", "y = 1", "x = 2");
    private static final List<String> FAIRNESS = List.of("", " /\\ WF_vars(Down)", " /\\ WF_vars(Turn)",
            " /\\ WF_vars(Down) /\\ WF_vars(Turn)", " /\\ SF_vars(Down) /\\ WF_vars(Turn)");

    /**
     * A theorem.
     *
     * @param behaviour the name of a specification that allows all behaviours which might violate it
     * @param meaning   an equivalent formula {@code F => G}
     */
    record Stated(String name, String behaviour, String meaning) {
    }

    private final Random random;
    private final String definitions;
    private final StringBuilder proofs = new StringBuilder();
    private final List<Stated> theorems = new ArrayList<>();
    /** The conclusions of the temporal theorems. Repeating one tempts the prover to use the wrong theorem. */
    private final List<String> conclusions = new ArrayList<>();
    private final List<String> sources = new ArrayList<>();

    CitingTheorems(long seed) {
        random = new Random(seed);
        random.nextLong();
        definitions = """
                EXTENDS Integers, TLAPS
                VARIABLES x, y
                vars == <<x, y>>
                Down == %s /\\ x > 0 /\\ x' = x - 1 /\\ y' = y
                Turn == y' = %s /\\ x' = x
                Jump == %s /\\ x' = 2 /\\ y' = y
                Next == Down \\/ Turn \\/ Jump
                Typed == x \\in 0..2 /\\ y \\in 0..1
                Small == x < 2
                Invariant == %s
                Spec == x = 1 /\\ y = 0 /\\ [][Next]_vars
                Other == %s
                Anywhere == Typed /\\ [][Next]_vars
                """.formatted(any("TRUE", "y = 1"), any("1 - y", "1"), any("y = 1", "y = 2", "y = 2", "y = 2"),
                any("Typed", "Typed /\\ Small", "Typed /\\ Small", "Typed /\\ Small"),
                any("x = 0 /\\ y = 0 /\\ [][Next]_vars", "x = 1 /\\ y = 0 /\\ [][Down \\/ Turn]_vars"));
        for (int i = 0; i < THEOREMS; i++) {
            if (random.nextInt(4) == 0) {
                lemma("T" + i);
            } else {
                theorem("T" + i);
            }
            if (random.nextInt(30) == 0) {
                proofs.append("USE T").append(i).append("\n");
            }
        }
        proofs.append(any("", "LEMMA Invariant => Typed' BY " + cited() + ", " + cited() + "\n")
                .replace("Typed'", definitions.contains("Invariant == Typed\n") ? "Invariant'" : "Small'"));
    }

    private String any(String... choices) {
        return any(List.of(choices));
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String cited() {
        return theorems.isEmpty() ? "PTL" : theorems.get(random.nextInt(theorems.size())).name();
    }

    private void lemma(String name) {
        String action = any("Down", "Turn", "Jump", "Jump");
        String goal = any("Small'", "Small'", "Typed'", "x' <= x");
        proofs.append("LEMMA %s == ASSUME Invariant, %s PROVE %s %s\n".formatted(name, action, goal,
                any("OMITTED", "BY DEF " + ALL, "BY " + cited() + " DEF " + ALL)));
        // If one of these lemmas is false, it is so for a step that changes a variable.
        theorems.add(new Stated(name, "Anywhere",
                "Anywhere => [][Invariant /\\ %s => %s]_vars".formatted(action, goal)));
    }

    private void theorem(String name) {
        int repeated = conclusions.isEmpty() || random.nextBoolean() ? -1 : random.nextInt(conclusions.size());
        String conclusion = repeated >= 0 ? conclusions.get(repeated) : any("[]Invariant", "[]Small", "[]Small",
                "[](y = 0)", "[][x' <= x]_vars", "<>(" + any(STATES) + ")",
                "((" + any(STATES) + ") ~> (" + any(STATES) + "))");
        String citations = repeated >= 0 ? sources.get(repeated) + any("", "", ", " + cited()) : cited();
        boolean invariance = conclusion.matches("\\[][^\\[].*");
        String behaviour = any("Spec", "Spec", "Spec", "Other");
        String premise = behaviour + (invariance ? "" : any(FAIRNESS));
        String written = any("OMITTED", "BY " + citations + ", PTL DEF Spec, Other, Invariant");
        String steps = "<1>1. Invariant /\\ [Next]_vars => Invariant' BY DEF " + ALL
                + "\n<1>2. x \\in 0..1 /\\ y = 0 => Invariant BY DEF " + ALL
                + "\n<1>3. x = 0 \\/ x = 1 => x \\in 0..1 OBVIOUS"
                + "\n<1> QED BY <1>1, <1>2, <1>3, PTL DEF Spec, Other, Invariant";
        // A failure ends the whole induction, so few of its theorems are wrong or about a second specification.
        boolean implied = conclusion.equals("[]Invariant")
                || conclusion.equals("[]Small") && definitions.contains("Typed /\\ Small");
        boolean spoils = invariance && (behaviour.equals("Other") || !implied);
        String proof = spoils && random.nextInt(12) > 0 ? any("OMITTED", steps)
                : any("", "", "BY " + citations, "BY " + citations, "BY " + citations + ", PTL", written);
        String rank = invariance ? "" : any("", name + "_Rank == x\n", name + "_Rank == <<x, 1 - y>>\n");
        proofs.append(rank + "THEOREM " + name + " == " + premise + " => " + conclusion + "\n" + proof + "\n");
        theorems.add(new Stated(name, behaviour, premise + " => " + conclusion));
        conclusions.add(conclusion);
        sources.add(name);
    }

    List<Stated> theorems() {
        return theorems;
    }

    String module() {
        return "---- MODULE M ----\n" + definitions + proofs + "====\n";
    }

    /** Returns a module that defines the meaning of each theorem under its name. */
    String meanings() {
        StringBuilder text = new StringBuilder("---- MODULE Meanings ----\n" + definitions);
        theorems.forEach(theorem -> text.append(theorem.name() + " == " + theorem.meaning() + "\n"));
        return text + "====\n";
    }
}
