package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the algorithms that the PlusCal translator is known to translate wrongly. */
@NullMarked
final class PlusCalFaults {
    private static final Set<String> CALLS = Set.of("Call", "CallReturn", "CallGoto");

    private PlusCalFaults() {
    }

    /** Describes a variable of a {@code with} statement that was replaced by the argument for a macro parameter of the same name. */
    static Optional<Finding> capturedVariable(PlusCalTree algorithm, Place place) {
        List<PlusCalTree> used = Stream.of("procs", "prcds", "body").flatMap(algorithm::nodes).flatMap(PlusCalFaults::bindings).toList();
        return algorithm.nodes("macros").flatMap(PlusCalFaults::bindings)
                .filter(written -> used.stream().anyMatch(copy -> isCopy(copy, written) && mentions(copy) < mentions(written)))
                .findFirst().map(with -> Finding.of(FindingKind.WRONG_TRANSLATION, place,
                        "the PlusCal translation is wrong: the with statement in line " + with.text("line") + " binds " + with.text("var")
                                + ", and the translator replaced that by the argument for a macro parameter of the same name"
                                + " (tlaplus/tlaplus#1224)", "Rename one of the two, and translate again"));
    }

    /**
     * Describes a process that assigns a variable named stack. The translator takes that for the call stack, and assigns
     * {@code stack[self]}, which is right only for a variable of a set of processes. With procedures it refuses the name itself.
     */
    static Optional<Finding> ownStack(PlusCalTree algorithm, Place place) {
        Predicate<PlusCalTree> isStack = node -> node.text("var").equals("stack");
        return algorithm.nodes("procs").filter(process -> algorithm.nodes("prcds").findAny().isEmpty())
                .filter(process -> process.all().filter(node -> node.kind().equals("Lhs")).anyMatch(isStack))
                .filter(process -> Boolean.parseBoolean(process.text("isEq")) || process.nodes("decls").noneMatch(isStack))
                .findFirst().map(process -> Finding.of(FindingKind.WRONG_TRANSLATION, place,
                        "the PlusCal translation is wrong: where process " + process.text("name") + " assigns the variable stack,"
                                + " the translator assigns stack[self], as for its own call stack", "Rename the variable"));
    }

    private static Stream<PlusCalTree> bindings(PlusCalTree tree) {
        return tree.all().filter(node -> node.kind().equals("With"));
    }

    private static boolean isCopy(PlusCalTree copy, PlusCalTree written) {
        return Stream.of("line", "col", "var").allMatch(field -> copy.text(field).equals(written.text(field)));
    }

    private static long mentions(PlusCalTree with) {
        return with.nodes("Do").flatMap(PlusCalTree::all).filter(node -> node.text("string").equals(with.text("var"))).count();
    }

    /** Describes each fair process with a procedure that only a macro calls. The translator notes calls before it expands macros. */
    static List<Finding> lostFairness(PlusCalTree algorithm, Place place) {
        List<Finding> warnings = new ArrayList<>();
        algorithm.nodes("procs").filter(process -> !process.text("fairness").equals("0")).forEach(process -> {
            Set<String> lost = called(process, algorithm);
            lost.removeAll(called(process, algorithm, caller -> caller.texts("proceduresCalled")));
            if (!lost.isEmpty()) {
                warnings.add(Finding.of(FindingKind.LOST_FAIRNESS, place, "the PlusCal translation has no fairness condition for procedure "
                        + String.join(" or ", lost) + " in the fair process " + process.text("name")
                        + ", because the call is in a macro (tlaplus/tlaplus#584)", "Move the call out of the macro, and translate again"));
            }
        });
        return warnings;
    }

    /** Returns the procedures that a process calls, directly or not. */
    static Set<String> called(PlusCalTree process, PlusCalTree algorithm) {
        return called(process, algorithm,
                caller -> caller.all().filter(node -> CALLS.contains(node.kind())).map(call -> call.text("to")).toList());
    }

    private static Set<String> called(PlusCalTree process, PlusCalTree algorithm, Function<PlusCalTree, List<String>> calls) {
        Map<String, PlusCalTree> procedures = new HashMap<>();
        algorithm.nodes("prcds").forEach(procedure -> procedures.put(procedure.text("name"), procedure));
        Set<String> found = new TreeSet<>();
        List<PlusCalTree> callers = new ArrayList<>(List.of(process));
        for (int i = 0; i < callers.size(); i++) {
            for (String name : calls.apply(callers.get(i))) {
                PlusCalTree procedure = procedures.get(name);
                if (procedure != null && found.add(name)) {
                    callers.add(procedure);
                }
            }
        }
        return found;
    }
}
