package dev.synod.junit.simulation;

import dev.synod.junit.simulation.EpochMixture.Reach;
import dev.synod.junit.simulation.OldMessages.Sent;
import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import dev.synod.runtime.system.Chance;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Draws the epochs of a run while it goes on. The run is a sequence of terms. In each, a bare majority communicates until
 * one node seems to take over. That node gets requests, and is cut off before, while or just after it replicates them.
 *
 * <p>With late timers, a run may end with a <i>replacement</i>: one long epoch without a node that has taken part in every execution.
 * If the others need long to execute a command, the terms were too short for them, and the run has its terms again, with more patience.
 *
 * <p>The guesses come from {@link EpochTraffic}, and may be wrong. That is sound: the result is recorded as events, which
 * the schedule repeats without any guess.
 */
@NullMarked
final class EpochSearch {
    /** The hardest known bugs need four or five terms. More would only make the logs longer, and the steps slower. */
    private static final int TERMS = 9;
    private static final int TERMS_OF_A_LONG_RUN = 24;
    private static final int LONGEST_BURST = 32;
    /** A run goes on until so many commands are executed, so that code gains nothing by waiting. */
    private static final int LEAST_EXECUTIONS = 2;
    /** Code that executes nothing gets so many times the terms. */
    private static final int MOST_EXTENSION = 2;
    /** A stale leader must first be refused, and its next ballot may still be too low. */
    private static final int ATTEMPTS = 3;
    /** The milliseconds for which an election is awaited at first. Each term without a leader doubles them. */
    private static final long PATIENCE = 400;
    private static final int MOST_DOUBLINGS = 4;
    /** After so many terms without a leader, all timers fire. Some protocols elect only once several nodes time out. */
    private static final int FAILURES_WITH_ONE_CLOCK = 2;
    /** The milliseconds for a leader to replicate, which span a few retransmissions. */
    private static final long REPLICATION = 250;
    /** An election that has less time left is followed by a new epoch, even if the nodes stay the same. */
    private static final long LEAST_REPLICATION = 100;

    /** The milliseconds of a replacement, which outlast any usual time-out, and those between its requests. */
    private static final long REPLACEMENT = 12_000;
    private static final long REQUESTS_EVERY = 250;
    /** A node that fewer terms have missed is probably the one that all quorums share. Only some runs replace that. */
    private static final int SUSPICIOUS_ABSENCES = 2;
    private static final int REPLACES_ANY_ONE_IN = 8;

    /** What the search does to its run. */
    interface Faults {
        /** Lets an event happen at its time. */
        void plan(Event event);

        /** Ends the present epoch at a time before its own end. */
        void end(Event epoch, long time);

        /** Has {@link #decide} called at a time, even if nothing happens then. */
        void wakeAt(long time);
    }

    private enum Stage { ELECTION, TAKEOVER, REPLICATION, REPLACEMENT, OVER }

    /** How far a new leader gets. */
    private enum Goal {
        /** Its proposals arrive, but no answer does. */
        DELIVERY,
        /** It is the only one to execute them. */
        EXECUTION,
        /** The others hear of that too. */
        AGREEMENT
    }

    private final List<String> nodes;
    private final EpochLimits limits;
    private final Chance chance;
    private final Faults faults;
    private final Tally tally;
    private final EpochMixture mixture;
    private final Rivals rivals;
    private final OldMessages old;
    private final EpochTraffic traffic;
    private final IndispensableNodes indispensable;

    private Stage stage = Stage.ELECTION;
    private Reach reach = Reach.VOTERS;
    private Goal goal = Goal.EXECUTION;
    private @Nullable Event epoch;
    private int terms;
    private int attempts;
    private int failedTerms;
    private int requests;
    private boolean isElected;
    private boolean hasExecuted;
    /** Whether this protocol has shown a takeover by a broadcast. */
    private boolean showsTakeovers;
    private long stageBegan;
    /** How often the nodes have fallen silent since the leader began to replicate. */
    private int silences;
    private boolean hasReplaced;
    private long leastPatience;

    EpochSearch(List<String> nodes, EpochLimits limits, Chance chance, Faults faults, Tally tally) {
        this.nodes = nodes;
        this.limits = limits;
        this.chance = chance;
        this.faults = faults;
        this.tally = tally;
        mixture = EpochMixture.draw(limits, chance);
        rivals = new Rivals(nodes, chance);
        old = new OldMessages(limits, chance, tally);
        traffic = new EpochTraffic(old);
        indispensable = new IndispensableNodes(nodes);
    }

    EpochTraffic traffic() {
        return traffic;
    }

    void start() {
        rivals.changeLeader(rivals.majority());
        beginElection(limits.lateTimers() ? afterPause(0) : 0);
    }

    /** Looks at a millisecond that is over, and plans the next. */
    void decide(long now) {
        String broadcaster = traffic.takeBroadcaster();
        boolean executes = traffic.takeExecution();
        Event present = epoch;
        if (stage == Stage.OVER || present == null) {
            return;
        }
        if (now >= present.time()) {
            boolean isDue = now + 1 >= present.time() + present.duration();
            hasExecuted |= executes;
            switch (stage) {
                case ELECTION -> elect(now, broadcaster, isDue, present.kind() == Kind.EPOCH);
                case TAKEOVER -> changeFollowers(now);
                case REPLACEMENT -> replace(now, isDue);
                default -> replicate(now, isDue);
            }
        }
        if (stage != Stage.REPLACEMENT) {
            deliverOldMessages(now);
        }
    }

    private void beginElection(long time) {
        stage = Stage.ELECTION;
        isElected = false;
        hasExecuted = false;
        beginEpoch(time, Math.max(leastPatience, PATIENCE << Math.min(failedTerms, MOST_DOUBLINGS)));
        // A node that does not seem to take over may lead already, or may elect only when it has work.
        boolean needsWork = attempts > 0 && !showsTakeovers || attempts == ATTEMPTS - 1;
        if (needsWork || chance.oneIn(8)) {
            request(rivals.leader(), time, 1);
        }
    }

    private void elect(long now, @Nullable String broadcaster, boolean isDue, boolean hasOneClock) {
        boolean seemsToLead = broadcaster != null && rivals.promote(broadcaster);
        isElected |= seemsToLead;
        showsTakeovers |= seemsToLead;
        // A single message only passes a request on.
        boolean hasSpoken = old.since(stageBegan).size() > 1;
        boolean hasFallenSilent = hasSpoken && traffic.isQuiet(now);
        if (hasExecuted) {
            rivals.noteReplication();
            endTerm(now, true);
        } else if (seemsToLead && chance.happens(mixture.stopsAtBroadcast()) || isElected && (hasFallenSilent || isDue)) {
            takeOver(now);
        } else if (isDue || hasFallenSilent && (hasOneClock || !traffic.hasTimers())) {
            retry(now, hasSpoken, hasOneClock);
        } else if (now == stageBegan && !hasSpoken && (!showsTakeovers || mixture.pause() > 1 || chance.oneIn(2))) {
            request(rivals.leader(), now + 1, 1);
        }
    }

    private void retry(long now, boolean hasSpoken, boolean hasOneClock) {
        attempts++;
        // In Raft, a node does not vote for a log that is older than its own.
        boolean isHopeless = attempts > 1 && !rivals.freshest().equals(rivals.leader());
        if (hasSpoken && !showsTakeovers && attempts > 1 && chance.oneIn(2)) {
            // Some leaders send nothing until their next timer.
            takeOver(now);
        } else if (attempts == ATTEMPTS || isHopeless) {
            endTerm(now, false);
        } else {
            if (rivals.isMinority()) {
                // A candidate must not add up the votes of two elections.
                rivals.changeFollowers(rivals.members().size());
            }
            endEpoch(now);
            beginElection(hasOneClock ? afterPause(now) : now + 1);
        }
    }

    private void takeOver(long now) {
        reach = mixture.reaches().get(chance.below(mixture.reaches().size()));
        if (reach == Reach.VOTERS && rivals.isMinority()) {
            reach = Reach.OTHERS;
        }
        switch (reach) {
            case NOBODY -> {
                rivals.noteProposal();
                request(rivals.leader(), now + 1, batch());
                endTerm(now, true);
            }
            case MINORITY -> {
                rivals.dropFollowers();
                beginReplication(now);
            }
            case VOTERS -> beginReplication(now);
            case RIVAL -> {
                rivals.includeRival();
                deliverMissed(now);
                beginReplication(now);
            }
            case OTHERS -> {
                // The leader's first heartbeat may follow in a moment, and the new followers are to miss that too.
                stage = Stage.TAKEOVER;
                if (!traffic.hasTaskAfter(now)) {
                    changeFollowers(now);
                }
            }
        }
    }

    private void changeFollowers(long now) {
        rivals.changeFollowers(rivals.majority());
        deliverMissed(now);
        beginReplication(now);
    }

    /** Gives new followers one kind of the messages that the leader has just sent them in vain. */
    private void deliverMissed(long now) {
        List<Sent> missed = old.since(now - 1).stream().filter(message -> message.isLost()
                && message.route.from().equals(rivals.leader()) && rivals.members().contains(message.route.to())).toList();
        if (!missed.isEmpty()) {
            Object kind = missed.get(chance.below(missed.size())).route.kind();
            missed.stream().filter(message -> Objects.equals(message.route.kind(), kind)).forEach(message -> old.deliver(message, now));
        }
    }

    private void beginReplication(long now) {
        stage = Stage.REPLICATION;
        Event present = Objects.requireNonNull(epoch);
        if (present.time() + present.duration() < now + LEAST_REPLICATION || !present.names().equals(rivals.members())) {
            endEpoch(now);
            beginEpoch(now + 1, REPLICATION);
        }
        rivals.noteReplication();
        stageBegan = now + 1;
        silences = 0;
        goal = switch (chance.below(10)) {
            case 0 -> Goal.DELIVERY;
            case 1 -> Goal.AGREEMENT;
            default -> Goal.EXECUTION;
        };
        request(rivals.leader(), now + 1, batch());
        faults.wakeAt(now + 1);
    }

    private void replicate(long now, boolean isDue) {
        boolean hasSent = !old.since(stageBegan).isEmpty();
        boolean fallsSilent = hasSent && traffic.isQuiet(now);
        silences += fallsSilent ? 1 : 0;
        // A follower that lags refuses the first proposals, and gets the right ones with the next heartbeat.
        boolean isReached = switch (goal) {
            case DELIVERY -> hasSent && now > stageBegan;
            case EXECUTION -> hasExecuted || silences >= (rivals.isMinority() ? 2 : 3);
            case AGREEMENT -> silences >= 2;
        };
        if (isReached || isDue || traffic.isQuiet(now) && !traffic.hasTimers()) {
            endTerm(now, true);
        } else if (fallsSilent) {
            stageBegan = now + 1;
        }
    }

    private void endTerm(long now, boolean hadLeader) {
        endEpoch(now);
        terms++;
        attempts = 0;
        failedTerms = hadLeader ? 0 : failedTerms + 1;
        indispensable.noteTerm(rivals.members(), hasExecuted);
        int planned = limits.isLong() ? TERMS_OF_A_LONG_RUN : TERMS;
        if (terms >= planned && traffic.executions() >= LEAST_EXECUTIONS || terms >= MOST_EXTENSION * planned) {
            indispensable.mostMissed().filter(this::isToBeReplaced).ifPresentOrElse(node -> beginReplacement(node, now), () -> finish(now));
            return;
        }
        if (hasExecuted && chance.oneIn(3)) {
            // The deposed leader may answer a read from its old state.
            request(rivals.rival(), now + 2, chance.between(1, 2));
        }
        List<String> before = rivals.members();
        if (failedTerms == 1 && !rivals.isMinority() && !rivals.freshest().equals(rivals.leader())) {
            rivals.promote(rivals.freshest());
        } else {
            rivals.changeLeader(sizeOfElection());
        }
        restartWitnesses(before, now);
        beginElection(afterPause(now + 2));
    }

    private boolean isToBeReplaced(String node) {
        return limits.lateTimers() && !hasReplaced
                && (indispensable.absences(node) >= SUSPICIOUS_ABSENCES || chance.oneIn(REPLACES_ANY_ONE_IN));
    }

    private void beginReplacement(String node, long now) {
        stage = Stage.REPLACEMENT;
        hasReplaced = true;
        hasExecuted = false;
        traffic.discountRequested();
        rivals.exclude(node);
        long time = afterPause(now + 2);
        beginEpoch(time, REPLACEMENT);
        faults.wakeAt(time);
    }

    private void replace(long now, boolean isDue) {
        long elapsed = now - stageBegan;
        if (hasExecuted && elapsed > 2 * PATIENCE) {
            leastPatience = elapsed * 3 / 2;
            terms = 0;
            rivals.noteReplication();
            endTerm(now, true);
        } else if (hasExecuted || isDue) {
            endEpoch(now);
            finish(now);
        } else if (elapsed % REQUESTS_EVERY == 0) {
            // In a fixed order, an adapter that makes reads of some requests might give the leader only reads.
            String node = rivals.members().get(chance.below(rivals.members().size()));
            // These are beyond the limit of requests, so that earlier terms cannot use them up.
            faults.plan(new Event(Kind.REQUEST, List.of(node), now + 1, 0));
            faults.wakeAt(now + REQUESTS_EVERY);
        }
    }

    private int sizeOfElection() {
        if (failedTerms == 0 && chance.happens(mixture.minorityElections())) {
            // Only a node that counts a vote twice, or an old one, wins here.
            return rivals.majority() - 1;
        }
        return failedTerms > FAILURES_WITH_ONE_CLOCK || chance.oneIn(30) ? nodes.size() : rivals.majority();
    }

    /** Mostly restarts nodes that the last quorum shares with the next, since only they tell the next leader of the last. */
    private void restartWitnesses(List<String> before, long now) {
        LongSupplier downtime = limits.downtime();
        for (String node : rivals.members()) {
            double probability = before.contains(node) ? mixture.restarts() : mixture.restarts() / 5;
            if (downtime != null && now + 1 < limits.end() && chance.happens(probability)) {
                tally.count(Fault.CRASH);
                faults.plan(new Event(Kind.CRASH, List.of(node), now + 1, downtime.getAsLong()));
            }
        }
    }

    /** If timers are on time, they go on firing until the faults end. All nodes spend that time together. */
    private void finish(long now) {
        if (!limits.lateTimers() && now + 2 < limits.end()) {
            faults.plan(Event.of(Kind.QUORUM, nodes, now + 2, limits.end() - now - 2));
        }
        stage = Stage.OVER;
    }

    private void deliverOldMessages(long now) {
        for (Sent message : old.since(now)) {
            String sender = message.route.from();
            if (sender.equals(rivals.leader()) || sender.equals(rivals.rival())) {
                // An old answer rarely matters beside a new one from the same node.
                boolean isAnswered = !message.isLost() && rivals.members().contains(message.route.to());
                old.answerAgain(message.route, isAnswered ? mixture.oldAnswers() / 5 : mixture.oldAnswers(), now);
            } else if (!message.isLost() && chance.happens(mixture.strayMessages() / 2)) {
                old.deliver(message, now);
            }
        }
        if (!traffic.isQuiet(now) && chance.happens(mixture.strayMessages())) {
            old.deliverAny(rivals.members(), now);
        }
    }

    /** Returns a round time after a pause. */
    private long afterPause(long now) {
        long pause = mixture.pause();
        return pause == 1 ? now + 2 : (now + pause * 3 / 2) / pause * pause;
    }

    private void beginEpoch(long time, long longest) {
        if (time >= limits.end()) {
            stage = Stage.OVER;
            return;
        }
        boolean hasOneClock = limits.lateTimers() && failedTerms < FAILURES_WITH_ONE_CLOCK && stage != Stage.REPLACEMENT;
        long duration = Math.min(longest, limits.end() - time);
        epoch = Event.of(hasOneClock ? Kind.EPOCH : Kind.QUORUM, rivals.members(), time, duration);
        stageBegan = time;
        old.beginEpoch();
        tally.count(Fault.EPOCH);
        faults.plan(epoch);
        faults.wakeAt(time + duration - 1);
    }

    private void endEpoch(long now) {
        if (epoch != null && now + 1 < epoch.time() + epoch.duration()) {
            faults.end(epoch, now + 1);
        }
    }

    /** Returns how many requests a new leader gets. */
    private int batch() {
        if (limits.isLong() && chance.oneIn(5)) {
            return chance.between(1, LONGEST_BURST);
        } else if (reach == Reach.NOBODY || reach == Reach.MINORITY) {
            return chance.between(1, mixture.longestTail());
        }
        // The less the leader writes, the shorter its rival's log becomes.
        return chance.oneIn(reach == Reach.RIVAL ? 2 : 10) ? 0 : 1;
    }

    private void request(String node, long time, int count) {
        for (int i = 0; i < count && requests < limits.requests() && time < limits.end(); i++) {
            requests++;
            faults.plan(new Event(Kind.REQUEST, List.of(node), time, 0));
        }
    }
}
