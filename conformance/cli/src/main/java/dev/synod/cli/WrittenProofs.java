package dev.synod.cli;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.language.CheckedLeaf;
import dev.synod.prove.language.CheckedProof;
import dev.synod.prove.language.CheckedTheorem;
import dev.synod.prove.language.Tlapm;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.reports.Unconfirmed;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Prints the results of a module that has proofs in TLA+'s own proof language. */
final class WrittenProofs {
    private static final Duration LONGEST = Duration.ofMinutes(30);

    private WrittenProofs() {}

    /** Returns a listener that prints the leaves which fail, and how far a long check has come. */
    static Consumer<CheckedLeaf> printer(PrintWriter out) {
        return new Progress(out).andThen(leaf -> tell(leaf, out));
    }

    /**
     * Prints the result of each theorem.
     *
     * @param tlapm the TLA+ proof system's program, whose verdicts are laid beside; null if nobody wants them
     */
    static ProofVerdict conclude(CheckedProof proof, Path module, List<Path> library, String tlapm, ProofSession session,
            ProofJson report, PrintWriter out) throws IOException {
        session.warnings().forEach(warning -> out.println("  warning: " + warning));
        if (session.reused() > 0) {
            out.println("  Failed leaves that are unchanged, and were not tried again: " + session.reused());
        }
        proof.theorems().forEach(theorem -> out.println("  " + theorem.name() + " " + result(theorem, session)));
        if (!session.unconfirmed().isEmpty()) {
            out.println("  " + Unconfirmed.WARNING);
        }
        if (!proof.rests().isEmpty()) {
            out.println("  Apart from the solver, this relies on " + String.join(", ", proof.rests()));
        }
        boolean confirmed = tlapm == null || compare(proof, session, tlapm, module, library, out);
        report.add(proof, session);
        if (tlapm != null) {
            report.tlapm(confirmed);
        }
        out.flush();
        return confirmed || proof.verdict() == ProofVerdict.REFUTED ? proof.verdict() : ProofVerdict.UNKNOWN;
    }

    private static String result(CheckedTheorem theorem, ProofSession session) {
        if (!theorem.isProved()) {
            long proved = theorem.leaves().stream().filter(leaf -> ProofJson.status(leaf, session).equals("proved")).count();
            return "is not proved: " + proved + " of " + theorem.leaves().size() + " leaves are";
        }
        String unproved = String.join(", ", theorem.upTo());
        if (session.isUnconfirmed(theorem.name())) {
            return "is unconfirmed" + (unproved.isEmpty() ? "" : ", and uses " + unproved + ", which is not proved");
        }
        return "is proved" + (unproved.isEmpty() ? "" : " up to " + unproved + ", which is not");
    }

    /** Prints both verdicts for each leaf, and returns whether tlapm proved the module. */
    private static boolean compare(CheckedProof proof, ProofSession session, String tlapm, Path module, List<Path> library,
            PrintWriter out) throws IOException {
        Optional<Tlapm> said;
        try {
            said = Tlapm.ask(tlapm, module, library, LONGEST);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        if (said.isEmpty()) {
            out.println("  " + tlapm + " is not installed, so its verdicts are not reported");
            return false;
        }
        out.println(String.format("  %-32s %-10s %s", "leaf", "here", "tlapm"));
        proof.theorems().stream().flatMap(t -> t.leaves().stream()).forEach(leaf -> out.println(String.format("  %-32s %-10s %s",
                leaf.place() + " " + leaf.step(), ProofJson.status(leaf, session), said.get().of(leaf).orElse("nothing"))));
        said.get().failure().ifPresent(why -> out.println("  " + tlapm + " did not prove the module: " + why));
        return said.get().failure().isEmpty();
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

    private static void tell(CheckedLeaf leaf, PrintWriter out) {
        if (leaf.standing() != CheckedLeaf.Standing.PROVED) {
            out.println("  " + leaf.place() + (leaf.step().isEmpty() ? "" : " " + leaf.step()) + " of " + leaf.theorem() + ": "
                    + leaf.story().get(0));
            leaf.story().stream().skip(1).forEach(line -> out.println("    " + line));
            out.flush();
        }
    }
}
