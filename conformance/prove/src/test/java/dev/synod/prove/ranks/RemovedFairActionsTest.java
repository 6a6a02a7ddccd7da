package dev.synod.prove.ranks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.vacuity.FairAction;
import dev.synod.prove.ranks.ProvedClaim.Cited;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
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
 * Removes a fair action of each proved progress claim from the next-state relation. The theorems may stay true, so the
 * check of the fair actions must notice it alone: by a refutation, or by a warning where it samples no state that
 * enables the action. The unchanged module has neither.
 */
@Tag("deep")
class RemovedFairActionsTest {
    /** These theorems say that a step is possible, and assume no fairness. */
    private static final Set<String> WITHOUT_FAIRNESS = Set.of("../lib/BallotTheorems_proof: FurtherBallot");

    @TempDir
    Path copy;

    static Stream<ProvedClaim> claims() throws IOException {
        return ProvedClaim.bundled().stream().filter(claim -> claim.kind().equals("progress"))
                .filter(claim -> !WITHOUT_FAIRNESS.containsAll(claim.references()));
    }

    @ParameterizedTest
    @MethodSource("claims")
    void theRemovalIsNoticed(ProvedClaim claim) throws IOException {
        for (Cited cited : claim.theorems()) {
            for (FairStepClaim fair : FairStepClaim.of(cited.spec(), List.of(cited.theorem()))) {
                List<Expr> uses = uses(fair);
                if (!uses.isEmpty()) {
                    assertThat(new FairStepProofs(cited.spec(), cited.module(), List.of(), Duration.ofSeconds(10))
                            .findings(statement -> Optional.empty())).as("before the removal").isEmpty();
                    Path module = without(uses.get(0).position(), claim.folder(), cited.module());
                    List<Finding> findings = new FairStepProofs(ProofReader.read(module, List.of()).resolved(), module,
                            List.of(), Duration.ofSeconds(3)).findings(statement -> Optional.empty());

                    assertThat(findings).as("without %s", cited.spec().text(uses.get(0).position()))
                            .anyMatch(found -> found.kind() == FindingKind.FAIRNESS_OUTSIDE_NEXT);
                    return;
                }
            }
        }
        throw new AssertionError("no theorem assumes the fairness of an action that its relation uses");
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
        return uses.stream().filter(use -> uses.stream().allMatch(other -> FairAction.assignsAllOf(use, other)))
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
                    if (file.endsWith(use.module() + ".tla")) {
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
