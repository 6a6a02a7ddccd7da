package dev.synod.prove.rules;

import dev.synod.prove.rules.Formula.Kind;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * An instance of the module Base, and what it puts in the place of x and y.
 *
 * @param arguments the text between its name and the exclamation mark
 */
@NullMarked
record Substitution(String name, String arguments, String forX, String forY) {
    static final List<Substitution> ALL = List.of(new Substitution("Swap", "", "y", "x"), new Substitution("Merge", "", "x", "x"),
            new Substitution("Fix", "", "0", "y"), new Substitution("With", "(x)", "x", "y"), new Substitution("With", "(y)", "y", "y"));
    static final List<String> DEFINITIONS = List.of("Swap == INSTANCE Base WITH x <- y, y <- x",
            "Merge == INSTANCE Base WITH x <- x, y <- x", "Fix == INSTANCE Base WITH x <- 0, y <- y",
            "With(u) == INSTANCE Base WITH x <- u, y <- y");

    /**
     * Returns the instances through which the prover lets a proof name a definition. It refuses a module that selects a subexpression
     * with ENABLED through an instance with arguments, as SelectedArgumentsTest shows, and the module's other steps would be lost.
     */
    static List<Substitution> naming(Formula definition) {
        boolean selectsBinder = definition.text().contains("!") && definition.has(Kind.ENABLED, Kind.CDOT, Kind.WF, Kind.SF);
        return selectsBinder ? ALL.stream().filter(instance -> instance.arguments.isEmpty()).toList() : ALL;
    }

    String prefix() {
        return name + arguments + "!";
    }

    /** Returns this instance's copy of a definition. */
    Formula of(Formula definition) {
        return Formula.of(Kind.INSTANCE, "", ALL.indexOf(this), definition);
    }

    /** Substitutes naively, which is wrong under ENABLED unless this is a renaming. */
    Formula inText(Formula formula) {
        return formula.replacing(forX, forY);
    }
}
