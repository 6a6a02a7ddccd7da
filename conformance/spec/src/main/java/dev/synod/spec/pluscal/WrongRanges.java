package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the declarations {@code v \in S}, in a set of processes, whose range S differs between the processes. The translator evaluates
 * S for one arbitrary process, and draws the variable of every process from that range (tlaplus/tlaplus#1536).
 */
@NullMarked
final class WrongRanges {
    private static final String STRING = String.valueOf(pcal.TLAToken.STRING);

    private WrongRanges() {
    }

    /** Describes each such declaration, given the algorithm with unique names and the tokens of its translation. */
    static List<Finding> in(PlusCalTree algorithm, List<Token> translation, Place place) {
        // A variable starts equal in all processes, unless it is drawn from a set or computed from something that differs.
        // Init has the declarations in this order, and each reads only earlier ones.
        Set<String> differing = new HashSet<>(Set.of("self"));
        algorithm.nodes("prcds").flatMap(procedure -> Stream.of("params", "decls").flatMap(procedure::nodes)).forEach(variable ->
                names(variable).filter(differing::contains).findAny().ifPresent(_ -> differing.add(variable.text("var"))));
        List<Finding> found = new ArrayList<>();
        for (PlusCalTree process : algorithm.nodes("procs").filter(process -> !isEquation(process)).toList()) {
            for (PlusCalTree variable : process.nodes("decls").toList()) {
                List<String> read = names(variable).filter(differing::contains).toList();
                if (!isEquation(variable)) {
                    Optional<String> shared = read.stream().filter(name -> isReadOfOneProcess(name, translation)).findFirst();
                    shared.ifPresent(name -> found.add(finding(process, variable, name, place)));
                }
                if (!isEquation(variable) || !read.isEmpty()) {
                    differing.add(variable.text("var"));
                }
            }
        }
        return found;
    }

    private static Finding finding(PlusCalTree process, PlusCalTree variable, String read, Place place) {
        String name = variable.text("var");
        return Finding.of(FindingKind.WRONG_TRANSLATION, place, "the PlusCal translation is wrong: the range of " + name + " in line "
                + variable.text("line") + " depends on " + read + ", and the translator uses the range of one process for every "
                + process.text("name") + " (tlaplus/tlaplus#1536)",
                "Give " + name + " a fixed first value, draw it in the first step (with v \\in ...), and translate again");
    }

    private static boolean isEquation(PlusCalTree declaration) {
        return Boolean.parseBoolean(declaration.text("isEq"));
    }

    /** Returns the words of a variable's first value, without its strings. */
    private static Stream<String> names(PlusCalTree variable) {
        return variable.nodes("val").flatMap(PlusCalTree::all).filter(token -> !token.text("type").equals(STRING))
                .map(token -> token.text("string"));
    }

    /** Returns whether the translation has {@code name[CHOOSE self}. A translator without the fault does not write that. */
    private static boolean isReadOfOneProcess(String name, List<Token> translation) {
        return IntStream.range(0, translation.size()).anyMatch(at -> Token.is(translation, at, name) && Token.is(translation, at + 1, "[")
                && Token.is(translation, at + 2, "CHOOSE") && Token.is(translation, at + 3, "self"));
    }
}
