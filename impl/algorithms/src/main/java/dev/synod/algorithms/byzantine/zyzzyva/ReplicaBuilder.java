package dev.synod.algorithms.byzantine.zyzzyva;

import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Execution;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Numbered;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Replica;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Report;
import dev.synod.runtime.Signed;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.RecordShape;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Replica} from its first six components; the others are copied. It is not generated, because a generated builder
 * changes its released signatures when the record gains a component.
 */
@NullMarked
public class ReplicaBuilder {

    private Replica p;

    private ReplicaBuilder(Replica from) {
        p = from;
    }

    /** Returns a replica without confirmations and checkpoints. */
    @SuppressWarnings("checkstyle:MethodName") // The released name.
    public static Replica Replica(int view, int wants, List<Signed<Numbered>> history, Set<Set<Signed<Execution>>> certificates,
            Set<NodeId> hates, Set<Signed<Report>> reports) {
        return new Replica(view, wants, history, certificates, hates, reports);
    }

    /** Returns a builder that starts from the initial state. */
    public static ReplicaBuilder builder() {
        return new ReplicaBuilder(Replica.INITIAL);
    }

    /** Returns a builder that starts from a replica. */
    public static ReplicaBuilder builder(Replica from) {
        return new ReplicaBuilder(from);
    }

    /** Returns the methods that make changed copies of a replica. */
    public static With from(Replica from) {
        return from;
    }

    /** Returns the components of a replica with their names. */
    public static Stream<Map.Entry<String, Object>> stream(Replica replica) {
        RecordShape shape = RecordShape.of(Replica.class);
        return IntStream.range(0, shape.size()).mapToObj(i -> Map.entry(shape.names().get(i), shape.value(replica, i)));
    }

    /** Returns the replica. */
    public Replica build() {
        return p;
    }

    private ReplicaBuilder set(int view, int wants, List<Signed<Numbered>> history, Set<Set<Signed<Execution>>> certificates,
            Set<NodeId> hates, Set<Signed<Report>> reports) {
        p = new Replica(view, wants, history, certificates, hates, reports, p.begun(), p.confirms(), p.tentative(), p.checkpoints(),
                p.stable());
        return this;
    }

    /** Sets {@link Replica#view}. */
    public ReplicaBuilder view(int view) {
        return set(view, p.wants(), p.history(), p.certificates(), p.hates(), p.reports());
    }

    /** Returns {@link Replica#view}. */
    public int view() {
        return p.view();
    }

    /** Sets {@link Replica#wants}. */
    public ReplicaBuilder wants(int wants) {
        return set(p.view(), wants, p.history(), p.certificates(), p.hates(), p.reports());
    }

    /** Returns {@link Replica#wants}. */
    public int wants() {
        return p.wants();
    }

    /** Sets {@link Replica#history}. */
    public ReplicaBuilder history(List<Signed<Numbered>> history) {
        return set(p.view(), p.wants(), history, p.certificates(), p.hates(), p.reports());
    }

    /** Returns {@link Replica#history}. */
    public List<Signed<Numbered>> history() {
        return p.history();
    }

    /** Sets {@link Replica#certificates}. */
    public ReplicaBuilder certificates(Set<Set<Signed<Execution>>> certificates) {
        return set(p.view(), p.wants(), p.history(), certificates, p.hates(), p.reports());
    }

    /** Returns {@link Replica#certificates}. */
    public Set<Set<Signed<Execution>>> certificates() {
        return p.certificates();
    }

    /** Sets {@link Replica#hates}. */
    public ReplicaBuilder hates(Set<NodeId> hates) {
        return set(p.view(), p.wants(), p.history(), p.certificates(), hates, p.reports());
    }

    /** Returns {@link Replica#hates}. */
    public Set<NodeId> hates() {
        return p.hates();
    }

    /** Sets {@link Replica#reports}. */
    public ReplicaBuilder reports(Set<Signed<Report>> reports) {
        return set(p.view(), p.wants(), p.history(), p.certificates(), p.hates(), reports);
    }

    /** Returns {@link Replica#reports}. */
    public Set<Signed<Report>> reports() {
        return p.reports();
    }

    @Override
    public String toString() {
        return "ReplicaBuilder[" + p + "]";
    }

    @Override
    public int hashCode() {
        return p.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ReplicaBuilder builder && p.equals(builder.p);
    }

    /** Makes changed copies of a replica. */
    public interface With {

        /** Returns {@link Replica#view}. */
        int view();

        /** Returns {@link Replica#wants}. */
        int wants();

        /** Returns {@link Replica#history}. */
        List<Signed<Numbered>> history();

        /** Returns {@link Replica#certificates}. */
        Set<Set<Signed<Execution>>> certificates();

        /** Returns {@link Replica#hates}. */
        Set<NodeId> hates();

        /** Returns {@link Replica#reports}. */
        Set<Signed<Report>> reports();

        /** Returns a builder that starts from this. */
        default ReplicaBuilder with() {
            return builder(this instanceof Replica all ? all : new Replica(view(), wants(), history(), certificates(), hates(), reports()));
        }

        /** Returns a copy with the changes that are made to its builder. */
        default Replica with(Consumer<ReplicaBuilder> changes) {
            ReplicaBuilder builder = with();
            changes.accept(builder);
            return builder.build();
        }

        /** Returns a copy with another {@link Replica#view}. */
        default Replica withView(int view) {
            return with().view(view).build();
        }

        /** Returns a copy with another {@link Replica#wants}. */
        default Replica withWants(int wants) {
            return with().wants(wants).build();
        }

        /** Returns a copy with another {@link Replica#history}. */
        default Replica withHistory(List<Signed<Numbered>> history) {
            return with().history(history).build();
        }

        /** Returns a copy with another {@link Replica#certificates}. */
        default Replica withCertificates(Set<Set<Signed<Execution>>> certificates) {
            return with().certificates(certificates).build();
        }

        /** Returns a copy with another {@link Replica#hates}. */
        default Replica withHates(Set<NodeId> hates) {
            return with().hates(hates).build();
        }

        /** Returns a copy with another {@link Replica#reports}. */
        default Replica withReports(Set<Signed<Report>> reports) {
            return with().reports(reports).build();
        }
    }
}
