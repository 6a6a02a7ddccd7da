package dev.synod.replay.search;

import dev.synod.engine.Variable;
import dev.synod.engine.model.Partial;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.Value;
import dev.synod.replay.analysis.EntryAccess;
import dev.synod.replay.analysis.IncrementalInvariant;
import dev.synod.replay.analysis.Property;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.spec.resolved.Symbol;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries that an event reads and writes, in a trace that logs every variable. The writes are logged. The reads are those of its
 * action, and those of the instances of properties that its writes affect.
 */
@NullMarked
final class EventFootprints {
    /** An access to an entry of a variable, or to all of it if the key is null. */
    record Access(Variable variable, @Nullable Value key, boolean writes) {}

    /** Variables that a property reads together: at one key, or anywhere. */
    private record Coupling(Collection<Variable> variables, boolean atOneKey) {}

    private final LoadedSpecification specification;
    private final EventReader reader;
    private final TraceHeader header;
    private final Map<Plan, EntryAccess> ofPlans = new HashMap<>();
    private final Set<Coupling> couplings = new HashSet<>();

    EventFootprints(Assignment assignment, EventReader reader, TraceHeader header) {
        this.specification = assignment.specification();
        this.reader = reader;
        this.header = header;
        for (Property property : assignment.properties()) {
            for (Property.Part part : property.parts()) {
                IncrementalInvariant invariant = part.incremental();
                if (invariant == null) {
                    couplings.add(new Coupling(specification.engine().variables(), false));
                } else {
                    invariant.accesses().forEach(access -> couplings.add(new Coupling(access.variables(), access.isOfOneKey())));
                }
            }
        }
    }

    Set<Access> of(DecodedEvent decoded, long line) {
        TraceEvent event = decoded.event();
        Set<Access> accesses = new HashSet<>();
        for (Variable variable : specification.engine().variables()) {
            dev.synod.trace.Value logged = event.state().get(variable.name());
            if (!event.details().checks().isEmpty() || header.leavesOthersOpen(event)
                    || logged instanceof dev.synod.trace.Value.Unlogged) {
                accesses.add(new Access(variable, null, true));
            } else if (reader.tables().variables().contains(variable)) {
                reader.tables().keys(variable, event, line).forEach((key, changes) -> accesses.add(new Access(variable, key, changes)));
            } else if (logged != null) {
                accesses.add(new Access(variable, header.observed().contains(variable.name()) ? decoded.node() : null, true));
            }
        }
        for (Access write : accesses.stream().filter(Access::writes).toList()) {
            addReadsOfProperties(write, accesses);
        }
        decoded.plans().forEach(plan -> addReadsOfAction(decoded, plan, accesses));
        return accesses;
    }

    private void addReadsOfProperties(Access write, Set<Access> accesses) {
        for (Coupling coupling : couplings) {
            if (coupling.variables().contains(write.variable())) {
                Value key = coupling.atOneKey() ? write.key() : null;
                coupling.variables().forEach(variable -> accesses.add(new Access(variable, key, false)));
            }
        }
    }

    private void addReadsOfAction(DecodedEvent decoded, Plan plan, Set<Access> accesses) {
        Map<Symbol, Value> keys = new HashMap<>();
        reader.arguments(decoded, plan).forEach((name, value) -> {
            if (plan.target(decoded.event().action(), name) instanceof Plan.Identifier identifier && !(value instanceof Partial)) {
                keys.put(identifier.id(), value);
            }
        });
        EntryAccess reads = ofPlans.computeIfAbsent(plan, _ -> EntryAccess.of(specification, plan));
        reads.whole().forEach(variable -> accesses.add(new Access(variable, null, false)));
        reads.entries().forEach(entry -> accesses.add(new Access(entry.variable(), keys.get(entry.key()), false)));
    }
}
