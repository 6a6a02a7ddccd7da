package dev.synod.replay;

import dev.synod.replay.result.Cause;
import dev.synod.replay.result.Coverage;
import dev.synod.replay.result.Unlogged;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.finding.Finding;
import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Follows one instance of the specification for each key of a trace, or each part of a partitioned one. {@link InstanceEvents} says what
 * an instance sees, and the ordinary session judges that. One session serves all instances with the same constants in turn.
 *
 * <p>The <i>unused</i> instance takes only the shared steps, and a new key starts as a copy of it. If it rejects a shared step, that counts
 * when a key appears later, or at once if no other instance has checked that step.
 *
 * <p>Copies for merged logs are joined instance by instance. That loses no order, but may <i>mix</i> them: one instance goes on from a
 * state of one order, and another from a state of another. {@link MergedReplay} accepts no logs on such a session's word alone.
 */
@NullMarked
final class InstanceSession implements SpecSession, DividedSession, UncheckedMessages {
    /** The history for the row "cause" takes megabytes for each instance, so it is kept only while there are few instances or events. */
    private static final int FEW_INSTANCES = 16;
    private static final int FEW_EVENTS = 5_000;
    private static final String LOST_ORDERS = "instances with constants of their own were not tried with all orders of the steps "
            + "without an instance. Give these steps times or clocks that order them";

    /**
     * The states of one instance.
     *
     * @param at      null if it is no longer followed, because it is undecided or all its events are explained
     * @param stopped for an instance without a key, the shared step that it could not take from there
     */
    private record Instance(InstanceSetup.Start start, ReplaySession.@Nullable Snapshot at, @Nullable SharedStep stopped) {}

    /** An instance without a key that has taken the shared steps up to one. */
    private record Unused(Instance instance, @Nullable SharedStep upTo) {}

    private final InstanceSetup setup;
    private final InstanceEvents events;
    private final InstanceTable<Instance> live;
    private final EndedInstances ended;
    private final Map<InstanceConstants, Unused> unused;
    private final Map<String, Long> counts;
    /** For each instance with a line that is half taken, what identifies that line. */
    private final Map<Value, Object> unfinished;
    private final Map<Value, StateDifference> reported = new HashMap<>();
    private @Nullable SharedStep lastShared;
    /** The unused instance after the last step that it alone has checked, unless a key has inherited that. */
    private @Nullable Instance alone;
    /** Whether an order of the shared steps was forgotten in a join, so that a late instance may lack states. */
    private boolean hasLostOrders;
    private boolean isMixed;
    private Verdict.@Nullable Unknown undecided;
    private boolean tooManyStates;
    private boolean crowded;
    private boolean mayComeFirst;
    private String log = "";
    /** The instances after the last event that it has changed. */
    private Map<Value, Instance> touched = Map.of();
    private ReplaySession lastUsed;
    private @Nullable Value rejecting;
    private Cause cause = Cause.NONE;
    private Map<String, Cause> causesByProperty = Map.of();

    private InstanceSession(InstanceSetup setup) {
        this.setup = setup;
        events = setup.events;
        live = new InstanceTable<>();
        ended = new EndedInstances();
        unused = new HashMap<>();
        counts = new LinkedHashMap<>(setup.usual.coverage());
        unfinished = new HashMap<>();
        lastUsed = setup.usual;
    }

    /** Only merged logs are forked, and their instances do not end. */
    private InstanceSession(InstanceSession other) {
        setup = other.setup;
        events = other.events;
        live = new InstanceTable<>(other.live);
        ended = other.ended;
        unused = new HashMap<>(other.unused);
        counts = new LinkedHashMap<>(other.counts);
        unfinished = new HashMap<>(other.unfinished);
        lastShared = other.lastShared;
        alone = other.alone;
        hasLostOrders = other.hasLostOrders;
        isMixed = other.isMixed;
        touched = other.touched;
        lastUsed = other.lastUsed;
        log = other.log;
    }

    /**
     * Returns a session that follows each instance or part of a trace alone, or the given one if the trace has none.
     *
     * @param coming all events of the trace, or none where they are not known
     * @throws SpecException if the trace or the specification cannot be divided
     */
    static SpecSession of(SpecSession whole, SpecEngine engine, InstanceSetup.Engines specs, String trace, TraceHeader header,
            List<TraceEvent> coming, boolean isMerged) {
        InstanceSetup setup = InstanceSetup.of(whole, engine, specs, trace, header, coming, isMerged);
        return setup == null ? whole : new InstanceSession(setup);
    }

    @Override
    public void reading(String name) {
        log = name;
    }

    @Override
    public @Nullable Verdict begin() {
        InstanceSetup.Start start = setup.start(InstanceConstants.NONE);
        alone = new Instance(start, start.initial(), null);
        unused.put(InstanceConstants.NONE, new Unused(alone, null));
        return start.against();
    }

    // -- events ------------------------------------------------------------------------------------------------------

    @Override
    public @Nullable Verdict accept(TraceEvent event, long line) {
        return new Attempt(event, line, true).verdict();
    }

    @Override
    public @Nullable Verdict advance(TraceEvent event, long line) {
        return new Attempt(event, line, false).verdict();
    }

    /** Takes one event in all its instances. Nothing changes unless each of them explains it. */
    private final class Attempt {
        private final TraceEvent event;
        private final long line;
        private final boolean explain;
        private final @Nullable Value own;
        private final boolean isShared;
        private final Map<Value, Instance> after = new LinkedHashMap<>(2);
        private final Map<String, Long> counted = new HashMap<>(2);
        private final Map<Value, @Nullable Object> lines = new HashMap<>(2);
        /** Whether an instance with a key has taken the step, and one has got its messages without a key. */
        private boolean isChecked;
        private boolean areKeylessChecked;
        private boolean inheritsUnused;

        Attempt(TraceEvent event, long line, boolean explain) {
            this.event = event;
            this.line = line;
            this.explain = explain;
            own = events.keyOf(event);
            isShared = events.isShared(event);
        }

        @Nullable Verdict verdict() {
            mayComeFirst = false;
            rejecting = null;
            cause = Cause.NONE;
            Set<Value> named = events.keysIn(event, setup.trace, line);
            Set<Value> keys = new LinkedHashSet<>(named);
            if (isShared) {
                keys.addAll(live.keys());
            }
            for (Value key : keys) {
                Verdict against = takeIn(key, named.contains(key));
                if (against instanceof Verdict.Unknown unknown && !setup.isMerged) {
                    leave(key, unknown);
                } else if (against != null) {
                    tooManyStates = lastUsed.hasTooManyStates();
                    mayComeFirst &= keys.size() == 1 && !isShared;
                    rejecting = keys.size() == 1 && !isShared ? key : null;
                    return doubted(InstanceVerdicts.naming(events.byArgument() ? null : key, against));
                }
            }
            mayComeFirst &= keys.size() == 1 && !isShared;
            Verdict against = isShared ? takeUnused() : null;
            if (against == null) {
                commit();
            }
            return against;
        }

        private @Nullable Verdict takeIn(Value key, boolean isNamed) {
            Instance instance = live.get(key);
            if (instance == null && ended.has(key)) {
                return new Verdict.Unknown("event " + event.n() + " (" + event.describe() + ") comes after the last step "
                        + "in instance " + key + ". End an instance only when no step or message can follow, and use no key twice",
                        List.of());
            } else if (instance == null) {
                instance = created(key);
                Verdict against = instance.start().against();
                if (against != null || instance.stopped() != null) {
                    return against != null ? against : retaken(instance, key, explain);
                }
                after.put(key, instance);
            } else if (key.equals(own) && instance.at() != null && !InstanceConstants.given(event).isEmpty()
                    && !instance.start().constants().agreeWith(event, setup.header)) {
                throw new TraceFormatException(setup.trace, line, 0, "other constants for the instance " + key + ", which has begun",
                        "those of its first step", "Give an instance its constants before any other step or message of it");
            }
            boolean takesStep = key.equals(own) || isShared && !setup.keyless.skips(instance.start().constants(), event);
            Verdict missed = instance.at() != null && isShared && !takesStep
                    ? setup.keyless.missedChange(instance.start().constants(), event, resumed(instance)) : null;
            if (missed != null || instance.at() == null || !takesStep && !isNamed) {
                return missed;
            }
            Verdict against = take(instance, event, events.seenBy(event, key, takesStep), log, line, explain);
            // Which event begins an instance decides its constants.
            mayComeFirst = lastUsed.mayComeFirst() && (live.get(key) != null || !setup.hasOwnConstants());
            if (against != null) {
                noteOtherKeys();
                return against;
            }
            lastUsed.drainCounts((action, count) -> counted.merge(action, count, Math::max));
            lines.put(key, lastUsed.unfinishedLine());
            after.put(key, kept(instance, event));
            isChecked |= takesStep;
            areKeylessChecked |= takesStep && !isNamed;
            return null;
        }

        private Instance created(Value key) {
            if (events.byArgument()) {
                return part(key);
            }
            InstanceEvents.requireOneType(key, other -> live.get(other) != null || ended.has(other) || other.equals(own), setup.trace,
                    line);
            InstanceConstants constants = key.equals(own) ? InstanceConstants.of(event, setup.header) : InstanceConstants.NONE;
            inheritsUnused |= constants.values().isEmpty();
            return unused(constants);
        }

        /** A message with the wrong key looks like a missing one, so the cause says where it went. */
        private void noteOtherKeys() {
            Value other = events.keysIn(event).stream().filter(key -> !key.equals(own)).findFirst().orElse(null);
            if (explain && own != null && other != null) {
                Cause.Fact fact = Cause.Fact.of("a step in instance " + own + " sent a message with " + events.name() + " = " + other);
                cause = new Cause(cause.rule(), Stream.concat(Stream.of(fact), cause.facts().stream()).toList());
            }
        }

        /** Another instance may still diverge, and then the trace does. */
        private void leave(Value key, Verdict.Unknown unknown) {
            String rest = events.byArgument() ? "; only events with " + events.name() + " = " + key + " were considered for that, and "
                    + "none of them from there on" : "";
            if (undecided == null) {
                tooManyStates = lastUsed.hasTooManyStates();
                undecided = (Verdict.Unknown) InstanceVerdicts.naming(events.byArgument() ? null : key,
                        new Verdict.Unknown(unknown.reason() + rest, unknown.variables()));
            }
            after.put(key, new Instance(setup.start(InstanceConstants.NONE), null, null));
            isChecked = true;
            areKeylessChecked = true;
        }

        private @Nullable Verdict takeUnused() {
            Instance before = unused(InstanceConstants.NONE);
            SharedStep step = new SharedStep(event, log, line, setup.hasOwnConstants() ? lastShared : null);
            boolean isOnlyJudge = !isChecked || !areKeylessChecked && events.hasKeylessMessage(event);
            Instance next = before.stopped() != null ? before : afterShared(before, step);
            if (isOnlyJudge && before.stopped() != null) {
                return new Verdict.Unknown("no instance can take event " + event.n() + " (" + event.describe() + "): one that "
                        + "begins here cannot take event " + before.stopped().event().n() + ". Log the step with its instance", List.of());
            } else if (isOnlyJudge && next.stopped() != null) {
                return retaken(next, null, explain);
            } else if (isOnlyJudge) {
                lastUsed.drainCounts((action, count) -> counted.merge(action, count, Math::max));
                alone = next;
                inheritsUnused = false;
            }
            lastShared = step;
            unused.put(InstanceConstants.NONE, new Unused(next, step));
            return null;
        }

        private void commit() {
            counted.forEach((action, count) -> counts.merge(action, count, Long::sum));
            lines.forEach((key, open) -> unfinished.compute(key, (same, old) -> open));
            after.forEach(live::put);
            touched = after;
            alone = inheritsUnused ? null : alone;
            endIfLast(event, line);
        }
    }

    private ReplaySession resumed(Instance instance) {
        lastUsed = instance.start().session().resume(Objects.requireNonNull(instance.at()));
        return lastUsed;
    }

    private @Nullable Verdict take(Instance instance, TraceEvent event, TraceEvent seen, String from, long line, boolean explain) {
        ReplaySession session = resumed(instance);
        session.drainCounts((action, count) -> { });
        ReplaySession.reading(from, session);
        Verdict against = setup.keyless.judge(instance.start().constants(), event,
                () -> explain ? session.accept(seen, line) : session.advance(seen, line));
        crowded |= session.isCrowded();
        if (against instanceof Verdict.Diverged diverged && diverged.divergence() != null) {
            cause = ReplaySession.cause(session, diverged.divergence());
        }
        if (!setup.isKept(instance.start())) {
            setup.retire(session);
        }
        return against;
    }

    /** Returns an instance at the place where its session stands. */
    private Instance kept(Instance instance, TraceEvent event) {
        return new Instance(instance.start(), instance.start().session().snapshot(live.size() <= FEW_INSTANCES || event.n() <= FEW_EVENTS),
                null);
    }

    /** Returns an instance without a key after a shared step. */
    private Instance afterShared(Instance instance, SharedStep step) {
        try {
            boolean isTaken = takeWithoutKey(instance, step, false) == null;
            return isTaken ? kept(instance, step.event()) : new Instance(instance.start(), instance.at(), step);
        } catch (TraceFormatException e) {
            // The event may fit the instances that exist. If another one appears, it gets the error.
            return new Instance(instance.start(), instance.at(), step);
        }
    }

    /** Returns the verdict on the shared step that an instance could not take before it had a key. */
    private Verdict retaken(Instance instance, @Nullable Value key, boolean explain) {
        Verdict against = takeWithoutKey(instance, Objects.requireNonNull(instance.stopped()), explain);
        return Objects.requireNonNull(InstanceVerdicts.naming(key, against));
    }

    private @Nullable Verdict takeWithoutKey(Instance instance, SharedStep step, boolean explain) {
        InstanceConstants constants = instance.start().constants();
        return setup.keyless.skips(constants, step.event()) ? setup.keyless.missedChange(constants, step.event(), resumed(instance))
                : take(instance, step.event(), events.seenBy(step.event(), null, true), step.log(), step.line(), explain);
    }

    /** Returns the instance with some constants that has taken all shared steps so far, and no other. */
    private Instance unused(InstanceConstants constants) {
        Unused known = unused.get(constants);
        if (known == null) {
            InstanceSetup.Start start = setup.start(constants);
            known = new Unused(new Instance(start, start.initial(), null), null);
            unused.keySet().removeIf(other -> unused.size() > InstanceSetup.MOST_KEPT && !other.values().isEmpty());
        }
        Instance instance = known.instance();
        for (SharedStep step : SharedStep.between(known.upTo(), lastShared)) {
            if (instance.at() != null && instance.stopped() == null) {
                instance = afterShared(instance, step);
            }
        }
        unused.put(constants, new Unused(instance, lastShared));
        return instance;
    }

    /** Returns a new part of a partitioned trace. All its events are explained at once if an explanation can be guessed. */
    private Instance part(Value key) {
        InstanceSetup.Start start = setup.start(InstanceConstants.NONE);
        Instance part = new Instance(start, start.session().part(Objects.requireNonNull(start.initial()), events.name(), key), null);
        List<TraceEvent> coming = setup.coming.remove(key);
        if (coming == null) {
            return part;
        }
        resumed(part).drainCounts((action, count) -> { });
        if (!lastUsed.guess(coming)) {
            return part;
        }
        lastUsed.drainCounts(this::count);
        return new Instance(start, null, null);
    }

    private void count(String action, long more) {
        counts.merge(action, more, Long::sum);
    }

    private @Nullable Verdict doubted(@Nullable Verdict verdict) {
        return !hasLostOrders || verdict == null || verdict.exitCode() != 1 ? verdict : new Verdict.Unknown(LOST_ORDERS, List.of());
    }

    private void endIfLast(TraceEvent event, long line) {
        EventDetails.Instance mark = event.details().instance();
        if (mark == null || !mark.last() || event.details().optional() || setup.isMerged) {
            return;
        }
        Instance instance = Objects.requireNonNull(live.get(mark.key()));
        live.remove(mark.key());
        unfinished.remove(mark.key());
        ended.add(mark.key());
        if (instance.at() == null) {
            return;
        }
        if (ended.restless == null) {
            // Only the footer says whether a run has come to rest, and to ask each instance is costly.
            ended.restless = setup.header.source().containsKey("atRest")
                    ? InstanceVerdicts.naming(mark.key(), resumed(instance).quiet(event.n(), line))
                    : new Verdict.Unknown("the footer says that the run ended because nothing more could happen, which is not checked "
                            + "for an instance that has ended, such as " + mark.key(), List.of());
        }
        ended.judge(mark.key(), resumed(instance));
        ended.addCoverage(lastUsed);
    }

    @Override
    public boolean adopt(TraceEvent event, long line) {
        Value key = rejecting;
        Instance instance = key == null ? null : live.get(key);
        if (key == null || !key.equals(events.keyOf(event)) || events.byArgument()) {
            return false;
        }
        instance = instance != null ? instance : unused(InstanceConstants.of(event, setup.header));
        if (instance.at() == null || instance.stopped() != null || !resumed(instance).adopt(events.seenBy(event, key, true), line)) {
            return false;
        }
        live.put(key, kept(instance, event));
        endIfLast(event, line);
        return true;
    }

    /** Searches each instance for one behaviour, and reports the earliest divergence. An undecided one is left to {@link #accept}. */
    @Override
    public Witness findWitness(List<TraceEvent> all, long[] lines, boolean brief) {
        Map<Value, List<Integer>> positions = InstanceView.positions(events, all, lines, setup.trace);
        if (positions == null) {
            return new Witness(0, new Verdict.Unknown("no single behaviour is looked for in instances of this kind", List.of()));
        }
        Witness earliest = new Witness(all.size(), null);
        Witness open = null;
        for (Map.Entry<Value, List<Integer>> entry : positions.entrySet()) {
            Value key = entry.getKey();
            long end = earliest.events();
            List<Integer> own = entry.getValue().stream().filter(i -> i < end).toList();
            InstanceConstants constants = InstanceConstants.of(all.get(entry.getValue().get(0)), setup.header);
            Instance instance = events.byArgument() ? part(key) : unused(constants);
            Witness found = instance.at() == null ? new Witness(0, instance.start().against())
                    : witness(key, instance, own, all, lines, brief);
            if (found.verdict() instanceof Verdict.Diverged diverged && !own.isEmpty()) {
                cause = ReplaySession.cause(lastUsed, diverged.divergence());
                earliest = new Witness(own.get((int) found.events()), diverged);
            } else if (found.verdict() != null && open == null) {
                open = new Witness(0, new Verdict.Unknown("no explanation was found for the events with " + events.name() + " = " + key,
                        List.of()));
            }
        }
        return earliest.verdict() != null || open == null ? earliest : open;
    }

    private Witness witness(Value key, Instance instance, List<Integer> own, List<TraceEvent> all, long[] lines, boolean brief) {
        List<TraceEvent> seen = own.stream().map(all::get)
                .map(event -> events.seenBy(event, key, events.isShared(event) || key.equals(events.keyOf(event)))).toList();
        resumed(instance).drainCounts((action, count) -> { });
        Witness found = lastUsed.findWitness(seen, own.stream().mapToLong(i -> lines[i]).toArray(), brief);
        lastUsed.drainCounts(this::count);
        live.put(key, new Instance(instance.start(), lastUsed.snapshot(false), null));
        return found;
    }

    // -- merged logs -------------------------------------------------------------------------------------------------

    @Override
    public SpecSession fork() {
        return new InstanceSession(this);
    }

    /** Returns whether its instances' states may come from different orders. */
    boolean isMixed() {
        return isMixed;
    }

    /** Returns whether a join would mix orders. */
    boolean wouldMix(InstanceSession other) {
        List<List<Instance>> pairs = new ArrayList<>();
        for (Value key : live.keysChangedIn(other.live)) {
            pairs.add(List.of(Objects.requireNonNull(live.get(key)), Objects.requireNonNull(other.live.get(key))));
        }
        // The unused instance stands for any number of later keys.
        pairs.addAll(Collections.nCopies(2, List.of(unused(InstanceConstants.NONE), other.unused(InstanceConstants.NONE))));
        return InstanceOrders.areMixed(pairs, InstanceSession::includes, hasOtherSharedOrder(other));
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean includes(Instance one, Instance other) {
        if (one == other || other.stopped() != null || one.stopped() != null) {
            return one == other || other.stopped() != null;
        }
        return one.start().session() == other.start().session()
                && one.start().session().includes(Objects.requireNonNull(one.at()), Objects.requireNonNull(other.at()));
    }

    /** Returns whether a later instance with constants of its own would take the shared steps in another order in a copy. */
    private boolean hasOtherSharedOrder(InstanceSession other) {
        return setup.hasOwnConstants() && SharedStep.differInOrder(lastShared, other.lastShared);
    }

    @Override
    public void join(SpecSession session) {
        InstanceSession other = (InstanceSession) session;
        isMixed = isMixed || other.isMixed || wouldMix(other);
        for (Value key : live.keysChangedIn(other.live)) {
            live.put(key, joined(Objects.requireNonNull(live.get(key)), Objects.requireNonNull(other.live.get(key))));
        }
        Instance usual = joined(unused(InstanceConstants.NONE), other.unused(InstanceConstants.NONE));
        unused.put(InstanceConstants.NONE, new Unused(usual, lastShared));
        alone = alone == null || other.alone == null ? null : joined(alone, other.alone);
        hasLostOrders |= other.hasLostOrders || hasOtherSharedOrder(other);
    }

    @SuppressWarnings("ReferenceEquality")
    private Instance joined(Instance one, Instance other) {
        if (one == other || other.stopped() != null || one.stopped() != null) {
            return one.stopped() == null ? one : other;
        } else if (one.start().session() != other.start().session()) {
            hasLostOrders = true;
            return one;
        }
        resumed(one).join(Objects.requireNonNull(other.at()));
        return new Instance(one.start(), lastUsed.snapshot(live.size() <= FEW_INSTANCES), null);
    }

    @Override
    public boolean admits(TraceEvent event) {
        Value own = events.keyOf(event);
        return unfinished.keySet().stream().filter(key -> own == null || own.equals(key))
                .allMatch(key -> resumed(Objects.requireNonNull(live.get(key))).admits(event));
    }

    @Override
    public @Nullable Object unfinishedLine() {
        return unfinished.isEmpty() ? null : Map.copyOf(unfinished);
    }

    /** Steps of different instances commute, so what holds within the event's only instance holds for all. */
    @Override
    public boolean mayComeFirst() {
        return mayComeFirst;
    }

    // -- the end -----------------------------------------------------------------------------------------------------

    /** Visits the instances that count and have not ended, with the key null for the unused one. */
    private void forEachLive(BiConsumer<@Nullable Value, ReplaySession> visitor) {
        if (alone != null && alone.at() != null) {
            visitor.accept(null, resumed(alone));
        }
        for (Value key : live.keys()) {
            Instance instance = Objects.requireNonNull(live.get(key));
            if (instance.at() != null) {
                visitor.accept(events.byArgument() ? null : key, resumed(instance));
            }
        }
    }

    @Override
    public @Nullable Verdict quiet(long count, long line) {
        if (events.byArgument()) {
            return new Verdict.Unknown("the footer says that the run ended because nothing more could happen, which is not checked for a"
                    + " partitioned trace: replay it as a whole (without --by)", List.of());
        }
        List<Verdict> against = new ArrayList<>(Stream.ofNullable(ended.restless).toList());
        boolean hasKeys = live.size() > 0 || !ended.isEmpty();
        forEachLive((key, session) -> {
            if ((key != null || !hasKeys) && against.stream().noneMatch(Verdict.Diverged.class::isInstance)) {
                Stream.ofNullable(InstanceVerdicts.naming(key, session.quiet(count, line))).forEach(against::add);
            }
        });
        cause = Cause.NONE;
        return against.stream().min(Comparator.comparingInt(Verdict::exitCode)).orElse(null);
    }

    @Override
    public @Nullable Verdict finish() {
        EndedInstances all = ended.verdicts();
        forEachLive(all::judge);
        causesByProperty = all.causes;
        if (hasLostOrders && setup.judgesProperties()) {
            return new Verdict.Unknown(LOST_ORDERS, List.of());
        }
        return all.violated != null ? all.violated : undecided != null ? undecided : all.undecided;
    }

    @Override
    public Cause cause() {
        return cause;
    }

    @Override
    public Map<String, Cause> causesByProperty() {
        return causesByProperty;
    }

    /** Returns the session that has judged last. */
    ReplaySession lastUsed() {
        return lastUsed;
    }

    // -- what is known so far ----------------------------------------------------------------------------------------

    @Override
    public boolean isCrowded() {
        return crowded;
    }

    @Override
    public boolean hasTooManyStates() {
        return tooManyStates;
    }

    @Override
    public List<String> uncheckedMessages() {
        return List.copyOf(setup.remarks().messages);
    }

    @Override
    public List<Finding> slipsInChecks() {
        return setup.usual.slipsInChecks();
    }

    @Override
    public List<String> notes(Verdict verdict) {
        return (verdict.exitCode() == 0 ? setup.usual : lastUsed).notes(verdict);
    }

    @Override
    public Unlogged unlogged() {
        InstanceSetup.Remarks remarks = setup.remarks();
        // A partitioned trace must not log variables, so none is missing.
        return new Unlogged(remarks.arguments, events.byArgument() || remarks.variables == null ? List.of() : remarks.variables, null);
    }

    @Override
    public Map<String, Long> coverage() {
        return new LinkedHashMap<>(counts);
    }

    @Override
    public @Nullable Coverage places() {
        EndedInstances all = ended.verdicts();
        forEachLive((key, session) -> all.addCoverage(session));
        return all.coverage;
    }

    /** Returns the instances that the last event has changed, or else the unused one. */
    private List<Instance> current() {
        List<Instance> changed = touched.values().stream().filter(instance -> instance.at() != null).toList();
        return !changed.isEmpty() || alone == null || alone.at() == null ? changed : List.of(alone);
    }

    /** Counts the states of the instance that has the most, among those of the last event. */
    @Override
    public int candidates() {
        return current().stream().mapToInt(instance -> resumed(instance).candidates()).max().orElse(1);
    }

    @Override
    public List<Map<String, Value>> states() {
        if (!touched.isEmpty()) {
            requireInstances();
        }
        return current().stream().flatMap(instance -> resumed(instance).states().stream()).toList();
    }

    @Override
    public void changes(StateChanges to) {
        requireInstances();
        touched.forEach((key, instance) -> {
            if (instance.at() != null) {
                ReplaySession session = resumed(instance);
                session.report(reported.computeIfAbsent(key, first -> session.differenceFor(new InstanceChanges(to, key))));
            }
            if (live.get(key) == null) {
                reported.remove(key);
            }
        });
    }

    private void requireInstances() {
        if (events.byArgument()) {
            throw new SpecException("the states of a partitioned trace are not combined");
        }
    }
}
