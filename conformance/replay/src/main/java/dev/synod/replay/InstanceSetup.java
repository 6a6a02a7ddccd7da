package dev.synod.replay;

import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.HeaderOptions;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.syntax.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What all instances of one trace share: how its events are divided, and a session for each choice of constants. */
@NullMarked
final class InstanceSetup {
    /** So many choices of constants stay open without an instance. */
    static final int MOST_KEPT = 64;

    final InstanceEvents events;
    final String trace;
    final TraceHeader header;
    /** The session with the header's constants. */
    final ReplaySession usual;
    final KeylessSteps keyless;
    /** Whether the events come in several orders. No instance is freed then, since another log may still have a step of it. */
    final boolean isMerged;
    /** All events of each part of a partitioned trace; none where they are not known. */
    final Map<Value, List<TraceEvent>> coming = new HashMap<>();
    private final ReplaySettings settings;
    private final Function<TraceHeader, SpecEngine> engines;
    private final Map<InstanceConstants, Start> starts = new LinkedHashMap<>(8, 0.75f, true);
    /** What the sessions that are no longer kept have to say. */
    private final Remarks dropped = new Remarks();

    /**
     * A session, and where its instances start.
     *
     * @param against the verdict if they cannot
     */
    record Start(InstanceConstants constants, ReplaySession session, ReplaySession.@Nullable Snapshot initial, @Nullable Verdict against) {}

    /** The settings of a replayer, and how it loads the specification for an instance with constants of its own. */
    record Engines(ReplaySettings settings, Function<TraceHeader, SpecEngine> ofInstance) {}

    /** What the events of some sessions left unchecked. */
    static final class Remarks {
        final Set<String> messages = new LinkedHashSet<>();
        final Map<String, Set<String>> arguments = new TreeMap<>();
        /** The variables that no event gives; null until a session has taken an event. */
        @Nullable List<String> variables;

        private void add(List<String> unchecked, Map<String, Set<String>> open, @Nullable List<String> neverGiven) {
            messages.addAll(unchecked);
            open.forEach((action, names) -> arguments.computeIfAbsent(action, none -> new TreeSet<>()).addAll(names));
            if (neverGiven != null) {
                variables = variables == null ? neverGiven : variables.stream().filter(neverGiven::contains).toList();
            }
        }

        private void add(ReplaySession session) {
            add(session.uncheckedMessages(), session.unlogged().arguments(), session.unlogged().variables());
        }
    }

    private InstanceSetup(InstanceEvents events, ReplaySession usual, ReplaySettings settings, Function<TraceHeader, SpecEngine> engines,
            String trace, TraceHeader header, boolean isMerged) {
        this.events = events;
        this.usual = usual;
        this.settings = settings;
        this.engines = engines;
        this.trace = trace;
        this.header = header;
        this.isMerged = isMerged;
        keyless = new KeylessSteps(usual.specification(), header, events);
    }

    /**
     * Returns how a trace is divided into instances or parts; null if it is not.
     *
     * @param whole  a session of the trace that has not begun
     * @param coming all events of the trace, or none where they are not known
     * @throws SpecException if the trace or the specification cannot be divided
     */
    static @Nullable InstanceSetup of(SpecSession whole, SpecEngine engine, Engines specs, String trace, TraceHeader header,
            List<TraceEvent> coming, boolean isMerged) {
        String by = isMerged ? null : specs.settings().partition(header);
        InstanceEvents events = InstanceEvents.of(header, by);
        if (events == null) {
            return null;
        } else if (by != null) {
            checkPartition(by, header, specs.settings());
            engine.checkSeparable(by);
        } else if (!Row.variables(header).isEmpty()) {
            throw SpecException.inHeader(origin -> origin + " has both rows and instances. Log a row's key as its instance, or use rows");
        }
        InstanceSetup setup = new InstanceSetup(events, (ReplaySession) whole, specs.settings(), specs.ofInstance(), trace, header,
                isMerged);
        for (TraceEvent event : coming) {
            setup.coming.computeIfAbsent(events.keyOf(event), key -> new ArrayList<>()).add(event);
        }
        return setup;
    }

    private static void checkPartition(String by, TraceHeader header, ReplaySettings settings) {
        String refusal = "the events cannot be partitioned by their argument " + by;
        if (header.options().instances() != null) {
            throw new SpecException(refusal + ": the trace has instances already. Replay it without --by");
        } else if (!header.observed().isEmpty() || !header.shared().isEmpty()) {
            throw new SpecException(refusal + ": the trace logs variables (observed or shared). Replay it as a whole (without --by)");
        } else if (settings.needsAllBehaviours()) {
            throw new SpecException(refusal + " when properties or coverage are checked. Replay the trace as a whole (without --by)");
        }
    }

    /** Returns whether instances may have constants of their own. One of these starts by taking all earlier shared steps. */
    boolean hasOwnConstants() {
        HeaderOptions.Instances instances = header.options().instances();
        return instances != null && !instances.constants().isEmpty();
    }

    boolean judgesProperties() {
        return !settings.examination.properties().isEmpty();
    }

    /** Returns the start of the instances with some constants. */
    Start start(InstanceConstants constants) {
        Start known = starts.get(constants);
        if (known != null) {
            return known;
        }
        Start start = begun(constants);
        starts.put(constants, start);
        if (starts.size() > MOST_KEPT) {
            InstanceConstants oldest = starts.keySet().stream().filter(own -> !own.values().isEmpty()).findFirst().orElseThrow();
            retire(Objects.requireNonNull(starts.remove(oldest)).session());
        }
        return start;
    }

    private Start begun(InstanceConstants constants) {
        ReplaySession session = usual;
        if (!constants.values().isEmpty()) {
            if (settings.examination.opinion()) {
                return new Start(constants, usual, null, new Verdict.Unknown("the second evaluator cannot judge an instance with "
                        + "constants of its own. Validate the trace without --second-opinion", List.of()));
            }
            TraceHeader own = constants.in(header);
            session = (ReplaySession) engines.apply(own).open(trace, own);
        }
        Verdict against = session.begin();
        return new Start(constants, session, against == null ? session.snapshot(true) : null, against);
    }

    /** Keeps what a session has to say, since it may not be asked again. */
    void retire(ReplaySession session) {
        dropped.add(session);
    }

    Remarks remarks() {
        Remarks all = new Remarks();
        all.add(List.copyOf(dropped.messages), dropped.arguments, dropped.variables);
        starts.values().forEach(start -> all.add(start.session()));
        return all;
    }

    /** Returns whether a session is among those that {@link #remarks} asks. */
    boolean isKept(Start start) {
        return start.constants().values().isEmpty() || starts.containsKey(start.constants())
                && Objects.requireNonNull(starts.get(start.constants())).session().equals(start.session());
    }
}
