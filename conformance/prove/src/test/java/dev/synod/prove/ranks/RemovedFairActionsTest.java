package dev.synod.prove.ranks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.vacuity.FairAction;
import dev.synod.prove.instance.Walks;
import dev.synod.prove.ranks.ProvedClaim.Cited;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.Severity;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.sany.ProofReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Removes each fair action of each proved progress claim from the next-state relation. The theorems may stay true, so
 * the check of the fair actions must notice it alone. The unchanged module has no finding.
 */
@Tag("deep")
class RemovedFairActionsTest {
    /** These theorems say that a step is possible, and assume no fairness. */
    private static final Set<String> WITHOUT_FAIRNESS = Set.of("../lib/BallotTheorems_proof: FurtherBallot");
    /** These removals give a warning. Every other is refuted. */
    private static final Set<String> ONLY_WARNED = Set.of(
            // Only a wake-up by a message is fair. Without Start there is no message, so no reachable step is missing.
            "all-to-all-election Terminates Start(p)", "franklin Terminates Start(p)",
            "hirschberg-sinclair Elects Start(p)", "peterson Elects Start(p)",
            // The theorems have a premise about constants that no finite instance is known to meet.
            "two-locks OrderPreventsDeadlock Step(p)", "two-locks RetryingSucceeds Step(p)",
            "two-locks RetryingSucceeds TakeSecond(p)",
            // It only sends a message, and so does SendAsk for each of infinitely many slots.
            "multi-paxos LeadsDespiteRefusals Refuse(p, m)");
    /** These actions are enabled in so few states that the seed of the sample decides between the two results. */
    private static final Set<String> RARE = Set.of("Yield(p, q)", "Relinquish(p, q)", "RelinquishOwn(p)",
            "ReceiveDecide(p, m)");
    /** Removing these changes nothing: GiveUp has the steps of the first, and Crash those of the second. */
    private static final Set<String> REDUNDANT = Set.of("linearizable-map CallsEnd Respond(c, k, answer)",
            "multi-paxos LeadsDespiteRefusals ReceiveNack(p, m)");

    @TempDir
    Path copy;

    static Stream<ProvedClaim> claims() throws IOException {
        return ProvedClaim.bundled().stream().filter(claim -> claim.kind().equals("progress"))
                .filter(claim -> !WITHOUT_FAIRNESS.containsAll(claim.references()));
    }

    @ParameterizedTest
    @MethodSource("claims")
    void eachRemovalIsNoticed(ProvedClaim claim) throws IOException {
        List<String> tried = new ArrayList<>();
        for (Cited cited : claim.theorems()) {
            assertThat(findings(cited.module(), Duration.ofSeconds(10))).as("before the removal").isEmpty();
            List<Position> removals = FairStepClaim.of(cited.spec(), List.of(cited.theorem())).stream()
                    .flatMap(fair -> uses(fair).stream().limit(1)).map(Expr::position).distinct().toList();
            for (Position use : removals) {
                String action = cited.spec().text(use);
                String name = claim.folder().getFileName() + " " + cited.theorem().name().name() + " " + action;
                List<Severity> found = findings(without(use, claim.folder(), cited.module()), Duration.ofSeconds(3));
                if (REDUNDANT.contains(name)) {
                    assertThat(found).as(name).doesNotContain(Severity.ERROR);
                } else if (RARE.contains(action)) {
                    assertThat(found).as(name).containsAnyOf(Severity.WARNING, Severity.ERROR);
                } else {
                    assertThat(found).as("%s, seed %d", name, Walks.SEED)
                            .containsExactly(ONLY_WARNED.contains(name) ? Severity.WARNING : Severity.ERROR);
                    tried.add(name);
                }
            }
        }
        assertThat(tried).isNotEmpty();
    }

    private static List<Severity> findings(Path module, Duration limit) {
        return new FairStepProofs(ProofReader.read(module, List.of()).resolved(), module, List.of(), limit)
                .findings(statement -> Optional.empty()).stream().map(Finding::severity).distinct().toList();
    }

    /** Returns where the relation calls a whole action that the fair one calls too, outside the latter's text. */
    private static List<Expr> uses(FairStepClaim claim) {
        Set<Definition> own = new LinkedHashSet<>();
        Exprs.reach(claim.fair().action(), own, part -> { });
        List<Expr> uses = new ArrayList<>();
        Exprs.reach(claim.fair().next(), new HashSet<>(own), part -> {
            if (part instanceof Expr.Call call && call.symbol() instanceof Definition action && own.contains(action)
                    && action.level() == Level.ACTION) {
                uses.add(part);
            }
        });
        // The outermost comes first. A helper such as Send belongs to other actions too.
        List<Symbol> order = List.copyOf(own);
        return uses.stream()
                .filter(use -> uses.stream().allMatch(other -> FairAction.width(use) >= FairAction.width(other)))
                .sorted(Comparator.comparingInt(use -> order.indexOf(((Expr.Call) use).symbol()))).toList();
    }

    /** Copies the family and the library with FALSE at a position, and returns the copy of a module. */
    private Path without(Position use, Path folder, Path module) throws IOException {
        for (Path part : List.of(folder.getParent(), ProvedClaim.SPECS.resolve("lib"))) {
            try (Stream<Path> files = Files.walk(part)) {
                for (Path file : files.filter(each -> each.toString().matches(".*\\.(tla|cfg)")).toList()) {
                    Path target = copy.resolve("specs").resolve(ProvedClaim.SPECS.relativize(file));
                    Files.createDirectories(target.getParent());
                    List<String> lines = new ArrayList<>(Files.readAllLines(file));
                    if (file.endsWith(use.module() + ".tla") && !file.toString().contains("earlier")) {
                        List<String> replaced = lines.subList(use.line() - 1, use.endLine());
                        String line = replaced.get(0).substring(0, use.column() - 1) + "FALSE"
                                + replaced.get(replaced.size() - 1).substring(use.endColumn());
                        replaced.clear();
                        replaced.add(line);
                    }
                    Files.write(target, lines);
                }
            }
        }
        return copy.resolve("specs").resolve(ProvedClaim.SPECS.relativize(module));
    }
}
