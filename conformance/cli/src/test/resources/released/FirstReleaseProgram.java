import dev.synod.algorithms.synod.SynodProvider;
import dev.synod.cluster.ClusterPlan;
import dev.synod.cluster.Durability;
import dev.synod.cluster.LedgerException;
import dev.synod.cluster.Times;
import dev.synod.kv.KvServer;
import dev.synod.replay.Attempt;
import dev.synod.replay.Divergence;
import dev.synod.replay.PropertyChoice;
import dev.synod.replay.ReplayJson;
import dev.synod.replay.ReplayLimits;
import dev.synod.replay.ReplayResult;
import dev.synod.replay.Replayer;
import dev.synod.replay.SpecException;
import dev.synod.replay.SpecFolders;
import dev.synod.replay.Story;
import dev.synod.replay.Verdict;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.tlc.CheckResult;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.ProgressListener;
import dev.synod.tlc.State;
import dev.synod.tlc.TlaText;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.TlaValue;
import dev.synod.tlc.Tlc;
import dev.synod.trace.TraceReader;
import dev.synod.trace.TraceSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A program written against release efa3bef2, where it prints the same. Never change it. */
public class FirstReleaseProgram {
    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]);
        Path specs = Files.createDirectories(folder.resolve("specs/count"));
        Path module = Files.writeString(specs.resolve("Count.tla"), """
                ---- MODULE Count ----
                EXTENDS Naturals
                VARIABLE n
                Init == n = 0
                Up == n < 2 /\\ n' = n + 1
                Next == Up
                Small == n < 2
                ====
                """);
        Path config = Files.writeString(specs.resolve("Count.cfg"), "INIT Init NEXT Next INVARIANT Small\n");
        Path trace = Files.writeString(folder.resolve("count.ndjson"), """
                {"format":"synod-trace/1","spec":"count/Count","constants":{},"observed":[]}
                {"n":1,"node":"a","action":"Up"}
                {"n":2,"node":"a","action":"Up"}
                {"n":3,"node":"a","action":"Up"}
                {"end":true,"events":3}
                """);

        SpecFolders folders = new SpecFolders(List.of(folder.resolve("specs")));
        PropertyChoice none = PropertyChoice.NONE;
        try (Replayer replayer = Replayer.of(folders).withProperties(none).withLimits(new ReplayLimits(100, 100, 2, 50));
                TraceSource source = TraceReader.of(trace)) {
            ReplayResult result = replayer.replay(source);
            Verdict verdict = result.verdict();
            if (verdict instanceof Verdict.Diverged diverged) {
                Divergence divergence = diverged.divergence();
                for (Attempt attempt : divergence.attempts()) {
                    System.out.println(verdict.word() + " at " + divergence.event().n() + ": " + attempt.conjunct());
                }
            }
            List<ReplayResult> results = List.of(result);
            System.out.println(ReplayJson.of(results).contains("\"diverged\"") && !Story.of(result, "again").isEmpty());
        }
        try {
            SpecFolders.near(folder).module("no/Such");
        } catch (SpecException e) {
            System.out.println("no such module");
        }

        Tlc tlc = new Tlc(TlaTools.bundled());
        CheckResult checked = tlc.run(ModelRun.of(module, config).build(),
                folder.resolve("tlc.log"), ProgressListener.NONE);
        if (checked instanceof CheckResult.SafetyViolation violation && violation.kind() == CheckResult.PropertyKind.INVARIANT) {
            State last = violation.behaviour().get(violation.behaviour().size() - 1);
            TlaValue n = last.variables().get("n");
            System.out.println(violation.property() + " fails for n = " + ((TlaValue.Int) n).value());
        }
        System.out.println(TlaText.withoutComments("a \\* b").strip());

        System.out.println(Simulation.of(new SynodProvider()).nodes(3).seed(1).steps(20).run().states().size() + " priests");
        ClusterPlan plan = ClusterPlan.of("synod", 1, folder);
        System.out.println(plan.durability() == Durability.SYNCED && Times.parse("2s").toMillis() == 2000);
        Files.writeString(Files.createDirectories(folder.resolve("store/p1")).resolve("ledger.db"), "no database ".repeat(100));
        try {
            KvServer.start(1, folder.resolve("store"), 0, settings -> settings).close();
        } catch (LedgerException e) {
            System.out.println("no ledger");
        }
    }
}
