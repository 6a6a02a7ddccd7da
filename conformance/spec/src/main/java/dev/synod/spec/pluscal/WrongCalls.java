package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the calls that the PlusCal translator merges wrongly with the {@code return} or {@code goto} after them. A label between the
 * two statements keeps them apart.
 */
@NullMarked
final class WrongCalls {
    /** The calls after which the caller resumes. */
    private static final Set<String> RESUMED = Set.of("Call", "CallGoto");
    private static final String DONE = "Done";

    private WrongCalls() {
    }

    /** Describes each such call. */
    static List<Finding> in(Translator.Details details, Place place) {
        List<Finding> found = new ArrayList<>();
        PlusCalTree algorithm = details.tree();
        algorithm.nodes("prcds").forEach(procedure -> found.addAll(lostParameters(procedure, algorithm, place)));
        List<List<PlusCalTree>> written = bodies(algorithm);
        List<List<PlusCalTree>> renamed = bodies(details.renamed());
        for (int body = 0; body < written.size(); body++) {
            found.addAll(lostLabels(written.get(body), renamed.get(body), place));
        }
        return found;
    }

    /**
     * For {@code call Q(); return} in a procedure P, the translator restores the local variables of P, but not its parameters. Only
     * an outer activation of P reads them again, so the translation is right unless P can resume after a call that leads back to P.
     */
    private static List<Finding> lostParameters(PlusCalTree procedure, PlusCalTree algorithm, Place place) {
        String name = procedure.text("name");
        List<String> parameters = procedure.nodes("params").map(parameter -> parameter.text("var")).toList();
        if (parameters.isEmpty() || !resumesAfterRecursion(procedure, algorithm)) {
            return List.of();
        }
        return procedure.all().filter(node -> node.kind().equals("CallReturn") && !node.text("to").equals(name))
                .map(call -> Finding.of(FindingKind.WRONG_TRANSLATION, place, "the PlusCal translation is wrong: the call of "
                        + call.text("to") + " before the return in line " + call.text("line") + " does not restore "
                        + String.join(" and ", parameters) + " for an outer call of " + name + " (tlaplus/tlaplus#1562)",
                        "Put a label before that return, and translate again"))
                .toList();
    }

    private static boolean resumesAfterRecursion(PlusCalTree procedure, PlusCalTree algorithm) {
        String name = procedure.text("name");
        List<String> callees = procedure.all().filter(node -> RESUMED.contains(node.kind())).map(call -> call.text("to")).toList();
        return callees.contains(name) || algorithm.nodes("prcds").filter(callee -> callees.contains(callee.text("name")))
                .anyMatch(callee -> PlusCalFaults.called(callee, algorithm).contains(name));
    }

    /**
     * For {@code call Q(); goto L}, the translator neither checks nor renames L. If the caller has no such label, it stops for ever
     * when Q returns. Renaming keeps the order of the nodes, so the two lists correspond by position.
     */
    private static List<Finding> lostLabels(List<PlusCalTree> written, List<PlusCalTree> renamed, Place place) {
        List<String> writtenLabels = labels(written);
        List<String> renamedLabels = labels(renamed);
        List<Finding> found = new ArrayList<>();
        for (int node = 0; node < written.size(); node++) {
            PlusCalTree call = written.get(node);
            String target = call.text("after");
            if (!call.kind().equals("CallGoto") || target.equals(DONE)) {
                continue;
            }
            String jump = "the PlusCal translation is wrong: the goto after the call of " + call.text("to") + " in line "
                    + call.text("line") + " leads to " + target;
            int label = writtenLabels.indexOf(target);
            if (label < 0) {
                found.add(Finding.of(FindingKind.WRONG_TRANSLATION, place, jump + ", which is not a label of the caller",
                        "Correct the label, and translate again"));
            } else if (!renamedLabels.get(label).equals(renamed.get(node).text("after"))) {
                found.add(Finding.of(FindingKind.WRONG_TRANSLATION, place, jump + ", although the translator has renamed that label to "
                        + renamedLabels.get(label) + " (tlaplus/tlaplus#1524)", "Give the label a name of its own, and translate again"));
            }
        }
        return found;
    }

    /** Returns the labels and the calls before a goto: of the algorithm's own body, of each procedure and of each process. */
    private static List<List<PlusCalTree>> bodies(PlusCalTree algorithm) {
        Stream<PlusCalTree> parts = Stream.concat(Stream.of(algorithm), Stream.of("prcds", "procs").flatMap(algorithm::nodes));
        return parts.map(part -> part.nodes("body").flatMap(PlusCalTree::all)
                .filter(node -> node.isLabelled() || node.kind().equals("CallGoto")).toList()).toList();
    }

    private static List<String> labels(List<PlusCalTree> nodes) {
        return nodes.stream().filter(PlusCalTree::isLabelled).map(statement -> statement.text("label")).toList();
    }
}
