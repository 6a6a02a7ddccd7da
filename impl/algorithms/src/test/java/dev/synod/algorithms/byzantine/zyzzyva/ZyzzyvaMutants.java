package dev.synod.algorithms.byzantine.zyzzyva;

import com.google.auto.service.AutoService;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Message;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Numbered;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Mutant;
import dev.synod.runtime.MutantProvider;
import dev.synod.runtime.Signed;
import dev.synod.runtime.Variant;
import java.util.List;

/** Ways to get it wrong, of a client and of replicas. */
@AutoService(MutantProvider.class)
public final class ZyzzyvaMutants implements MutantProvider {

    private static final AlgorithmProvider<Record, Message> RIGHT = new ZyzzyvaProvider();

    @Override
    public String algorithm() {
        return RIGHT.name();
    }

    @Override
    public List<Mutant> mutants() {
        return List.of(
                new Mutant("completesWithoutCommit",
                        "2F+1 equal answers are not enough by themselves: the next view may begin without the request",
                        "ReceiveResponse", Mutant.Kind.EFFECT, "completed", "delay=1..30",
                        Variant.ofRole(RIGHT, ZyzzyvaClient.class, client -> new ZyzzyvaClient(client) {
                            @Override
                            int fastQuorum() {
                                return super.fastQuorum() - 1;
                            }
                        })),
                new Mutant("ignoresTheHistory",
                        "a replica executes a request only behind the history that the primary has",
                        "Execute", Mutant.Kind.GUARD, "SubSeq(h, 1, Len(g)) = g", "traitors=1",
                        Variant.ofRole(RIGHT, Zyzzyva.class, replica -> new Zyzzyva(replica) {
                            @Override
                            boolean hasMyHistory(Replica p, List<Signed<Numbered>> h) {
                                return true;
                            }
                        })),
                new Mutant("stabilisesTooEarly",
                        "F+1 checkpoints are not enough: the next view may begin without the reports of those replicas",
                        "ReceiveCheckpoint", Mutant.Kind.EFFECT, "stable", "delay=1..30",
                        Variant.ofRole(RIGHT, Zyzzyva.class, replica -> new Zyzzyva(replica) {
                            @Override
                            int stableQuorum() {
                                return super.stableQuorum() / 2 + 1;
                            }
                        })),
                new Mutant("ordersTwice",
                        "a request that comes again is not executed again",
                        "Order", Mutant.Kind.GUARD, "m.request \\notin InHistory(history[p])", "duplication=0.3",
                        Variant.ofRole(RIGHT, Zyzzyva.class, replica -> new Zyzzyva(replica) {
                            @Override
                            boolean isNew(Replica p, Signed<Numbered> request) {
                                return true;
                            }
                        })));
    }
}
