package dev.synod.prove.run;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.induction.result.InductionResult;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.reports.Unconfirmed;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.Severity;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Prints the result of a module, after its failures have been printed as they were found.
 *
 * @param bounds the constant sets that have a fixed number of elements
 */
@NullMarked
public record ProofReport(ModuleResult result, Map<String, Integer> bounds, PrintWriter out) {
    private static final Duration LONGEST = Duration.ofMinutes(30);
    private static final int WIDTH = 118;
    private static final String ROW = "  %-32s %-10s %s";

    /** Returns a listener that prints the leaves which fail, and how far a long check has come. */
    public static Consumer<CheckedLeaf> printer(PrintWriter out) {
        return new Progress(out).andThen(leaf -> tell(leaf, out));
    }

    /** Prints the verdicts, and what they rest on. */
    public void print() {
        ProofSession session = result.session();
        InductionResult all = result.obligations();
        result.statements().addedAssumptions().forEach(assumption -> wrapped("The proof adds " + assumption));
        List<String> remarks = all.findings().stream().filter(finding -> finding.severity() != Severity.WARNING)
                .map(Finding::toString).toList();
        session.warnings().stream().filter(text -> !remarks.contains(text)).forEach(text -> line("warning: " + text));
        if (session.reused() > 0) {
            line("Failed leaves that are unchanged, and were not tried again: " + session.reused());
        }
        List<CheckedTheorem> listed = result.proof().theorems().stream().filter(this::needsLine).toList();
        List<CheckedTheorem> lemmas = provedLemmas();
        listed.stream().filter(theorem -> !lemmas.contains(theorem))
                .forEach(theorem -> line(theorem.name() + " " + outcome(theorem)));
        result.inheritedFailures().forEach(this::wrapped);
        if (!lemmas.isEmpty()) {
            line("Lemmas that are proved and used: " + lemmas.size());
        }
        result.statements().hintsNote().ifPresent(this::wrapped);
        if (all.isUnconfirmed()) {
            line(Unconfirmed.WARNING);
        }
        if (result.isUnconfirmed()) {
            result.firstFailure().orElseThrow().story().forEach(this::line);
        }
        printWrittenResults();
        if (!result.inductions().isEmpty()) {
            printInductions(listed.stream().anyMatch(theorem -> theorem.isProved() && !session.isUnconfirmed(theorem.name())));
        } else if (!all.rests().isEmpty()) {
            wrapped("Apart from the solver, this relies on " + String.join(", ", all.rests()));
        }
        Stream.concat(remarks.stream(), all.notes().stream()).forEach(this::line);
        out.flush();
    }

    /** Returns the confirmed theorems that others use, if all are proved. Those others show their provisos. */
    private List<CheckedTheorem> provedLemmas() {
        if (result.verdict() != ProofVerdict.PROVED) {
            return List.of();
        }
        Set<Position> used = used();
        return result.entries().stream().filter(entry -> entry.isConfirmed() && used.contains(entry.position()))
                .map(ProofEntry::result).filter(this::needsLine).toList();
    }

    /** Returns the positions of the statements that the module's proofs use. */
    private Set<Position> used() {
        return result.entries().stream().flatMap(entry -> entry.uses().stream())
                .map(use -> use.source().position()).collect(Collectors.toSet());
    }

    /** An unnamed theorem is called by its module and line. If it is automatic, its obligations may say enough. */
    private boolean needsLine(CheckedTheorem theorem) {
        boolean provedAmongFailures = theorem.isProved() && result.verdict() != ProofVerdict.PROVED;
        boolean plain = result.isAutomatic(theorem) && theorem.name().contains(":") && theorem.upTo().isEmpty();
        boolean explained = theorem.name().equals(ModuleResult.MODELS)
                || theorem.name().equals(ModuleResult.INDUCTION) && !result.inheritedFailures().isEmpty();
        return !explained && (!plain || provedAmongFailures || !result.written().isEmpty());
    }

    private String outcome(CheckedTheorem theorem) {
        String unproved = String.join(", ", theorem.upTo());
        String uses = unproved.isEmpty() ? "" : ", and uses " + unproved + ", which is not proved";
        if (theorem.name().equals(ModuleResult.FINDINGS)) {
            return "leaves the result unknown";
        } else if (!theorem.isProved()) {
            long proved = theorem.leaves().stream().filter(leaf -> status(leaf).equals("proved")).count();
            String extent = ": " + proved + " of " + theorem.leaves().size() + " leaves are";
            return "is not proved" + (result.isAutomatic(theorem) ? uses : extent);
        } else if (theorem.upTo().contains(ModuleResult.MODELS)) {
            return "does not count as proved while a model disagrees with the proof";
        } else if (result.session().isUnconfirmed(theorem.name())) {
            return "is unconfirmed" + uses;
        }
        // The report of an induction has one line for the conditions of all theorems.
        List<String> provisos = result.entries().stream()
                .filter(entry -> entry.result().equals(theorem) && result.inductions().isEmpty())
                .flatMap(entry -> entry.provisos().stream()).toList();
        return "is proved" + provided(provisos) + (unproved.isEmpty() ? "" : " up to " + unproved + ", which is not");
    }

    private String status(CheckedLeaf leaf) {
        return ProofJson.status(leaf, result.session());
    }

    private void printInductions(boolean namesProvedTheorems) {
        InductionResult all = result.obligations();
        List<String> conditions = Stream.concat(sizes().stream(), all.provisos().stream()).toList();
        if (namesProvedTheorems && !conditions.isEmpty()) {
            line("The automatic theorems, and all that use them, are proved only provided that "
                    + String.join(" and ", conditions));
        }
        if (all.isProved()) {
            printAutomaticResults();
        }
        wrapped(all.proved() + " of " + all.obligations().size()
                + (all.isUnconfirmed() ? " obligations accepted" : " obligations proved")
                + (all.rests().isEmpty() ? "" : ". The proof relies on " + String.join("; ", all.rests())));
        if (all.obligations().stream().anyMatch(one -> one.isRefuted() && !one.isTheorem() && !one.goal().isEmpty())) {
            line("A counterexample to induction is not a run of the algorithm: its first state only has to satisfy the "
                    + "invariant");
        }
        if (result.mayNeedAConjunct()) {
            if (!all.isRefuted()) {
                line("No counterexample was found, so the invariant may be strong enough, and the solver may need a hint or a lemma");
            }
            line("If the invariant is too weak, --suggest looks for the missing conjuncts");
        }
    }

    /** Prints what the automatic theorems say, from their statements. */
    private void printAutomaticResults() {
        Statements statements = result.statements();
        boolean unconfirmed = result.obligations().isUnconfirmed();
        Map<String, Set<String>> byHeading = new LinkedHashMap<>();
        for (ProofEntry entry : result.entries()) {
            if (entry.automatic() && entry.holds() && statements.isTemporal(entry)) {
                List<String> invariants = statements.invariants(entry);
                String heading = unconfirmed ? "Unconfirmed" : invariants.isEmpty() ? "Proved" : "Always true";
                List<String> formulas = !invariants.isEmpty() ? invariants
                        : List.of(statements.name(entry).orElseGet(() -> statements.line(entry)));
                byHeading.computeIfAbsent(heading, key -> new LinkedHashSet<>()).addAll(formulas);
            }
        }
        byHeading.forEach((heading, formulas) -> wrapped(heading + scope() + ": " + String.join(", ", formulas)));
    }

    /** Prints the statements of the main written theorems: those about behaviours, or else those that no other uses. */
    private void printWrittenResults() {
        Statements statements = result.statements();
        List<CheckedTheorem> results = result.written();
        List<ProofEntry> written = result.entries().stream()
                .filter(entry -> results.contains(entry.result()) && !statements.lines(entry).isEmpty()).toList();
        Set<Position> used = used();
        boolean temporal = result.entries().stream().anyMatch(statements::isTemporal);
        List<ProofEntry> main = written.stream().filter(ProofEntry::isConfirmed)
                .filter(entry -> temporal ? statements.isTemporal(entry) : !used.contains(entry.position())).toList();
        if (main.isEmpty() || result.verdict() != ProofVerdict.PROVED) {
            return;
        }
        wrapped("Proved" + scope() + ":");
        for (ProofEntry entry : main) {
            List<String> lines = statements.lines(entry);
            String name = statements.name(entry).map(found -> found + " == ").orElse("");
            if (lines.size() == 1 && name.length() + lines.get(0).length() < WIDTH - 2) {
                line("  " + name + lines.get(0));
            } else {
                line("  " + (name.isEmpty() ? "THEOREM" : name.stripTrailing()));
                lines.forEach(text -> line("    " + text));
            }
        }
    }

    /** Says for which values of the constants a proof holds; empty if the module declares none. */
    private String scope() {
        List<String> arbitrary = result.obligations().constants().stream()
                .filter(constant -> !bounds.containsKey(constant)).toList();
        List<String> provisos = result.obligations().provisos();
        return (arbitrary.isEmpty() ? ""
                : ", for all values of " + String.join(", ", arbitrary) + " that satisfy the assumptions")
                + (bounds.isEmpty() ? "" : ", where " + String.join(", ", sizes()))
                + provided(provisos);
    }

    private static String provided(List<String> provisos) {
        return provisos.isEmpty() ? "" : ", provided that " + String.join(" and ", provisos);
    }

    private List<String> sizes() {
        return bounds.entrySet().stream().map(bound -> bound.getKey() + " has " + bound.getValue() + " elements")
                .toList();
    }

    /** Prints the verdicts of the TLA+ proof system beside those of the leaves, and returns whether it proved all. */
    public boolean compare(String tlapm, List<Path> library) throws IOException {
        Optional<Tlapm> said;
        try {
            said = Tlapm.ask(tlapm, result.module(), library, LONGEST);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        if (said.isEmpty()) {
            line(tlapm + " is not installed, so its verdicts are not reported");
            return false;
        }
        out.println(ROW.formatted("leaf", "here", "tlapm"));
        result.proof().theorems().stream().flatMap(theorem -> theorem.leaves().stream()).forEach(leaf -> out.println(
                ROW.formatted(leaf.place() + " " + leaf.step(), status(leaf), said.get().of(leaf).orElse("nothing"))));
        said.get().failure().ifPresent(why -> line(tlapm + " did not prove the module: " + why));
        return said.get().failure().isEmpty();
    }

    /** Prints a text in lines of ordinary width. */
    private void wrapped(String text) {
        Words.wrapped("", List.of(text.split(" ")), WIDTH, 2).forEach(this::line);
    }

    private void line(String text) {
        out.println("  " + text);
    }

    private static void tell(CheckedLeaf leaf, PrintWriter out) {
        if (leaf.standing() != CheckedLeaf.Standing.PROVED) {
            String step = leaf.step().isEmpty() ? "" : " " + leaf.step();
            out.println("  " + leaf.place() + step + " of " + leaf.theorem() + ": " + leaf.story().get(0));
            leaf.story().stream().skip(1).forEach(line -> out.println("    " + line));
            out.flush();
        }
    }

    /** Reports how far a long check has come. */
    private static final class Progress implements Consumer<CheckedLeaf> {
        private static final long INTERVAL = Duration.ofSeconds(10).toNanos();

        private final PrintWriter out;
        private long reported = System.nanoTime();
        private int leaves;

        Progress(PrintWriter out) {
            this.out = out;
        }

        @Override
        public void accept(CheckedLeaf leaf) {
            leaves++;
            if (System.nanoTime() - reported > INTERVAL) {
                reported = System.nanoTime();
                out.println("  " + leaves + " leaves checked, up to line " + leaf.place().beginLine());
                out.flush();
            }
        }
    }
}
