package dev.synod.junit.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * A service with a lease, reduced to its timing. All nodes see one log at once, which stands for a correct consensus.
 * The leader answers reads from its own state. A follower takes over after it has heard no leader for a time-out, and
 * a leader steps down after it has heard no follower for its lease.
 */
@NullMarked
final class LeasedService implements SimulatedNode<LeasedService.Beat> {
    private static final int PERIOD = 20;

    /** A leader's heartbeat, or the answer to one. */
    record Beat(int term, long sent, boolean isAnswer) {
    }

    /** What the consensus has decided in one run. */
    static final class Decided {
        private final List<String> log = new ArrayList<>();
        private final Map<String, Long> heard = new HashMap<>();
        private int term;
    }

    private final Host<Beat> host;
    private final Decided decided;
    private final int timeout;
    private final int lease;
    private int leads;
    private long answered;
    private int executed;
    private boolean started;

    LeasedService(Host<Beat> host, Decided decided, int timeout, int lease) {
        this.host = host;
        this.decided = decided;
        this.timeout = timeout;
        this.lease = lease;
    }

    private long now() {
        return host.clock().millis();
    }

    @Override
    public void start() {
        if (started) {
            host.step("Load").arg("a", host.name()).arg("n", executed).log();
        }
        started = true;
        leads = 0;
        decided.heard.put(host.name(), now());
        tick();
    }

    private void tick() {
        host.schedule(this::tick, PERIOD, TimeUnit.MILLISECONDS);
        if (decided.heard.values().stream().allMatch(time -> now() - time > timeout)) {
            leads = ++decided.term;
            answered = now();
            decided.heard.put(host.name(), now());
        }
        if (isLeader()) {
            host.nodes().stream().filter(node -> !node.equals(host.name()))
                    .forEach(node -> host.send(node, new Beat(leads, now(), false)));
        }
    }

    private boolean isLeader() {
        return leads > 0 && now() - answered < lease;
    }

    @Override
    public void receive(String from, Beat beat) {
        if (beat.isAnswer()) {
            answered = beat.term() == leads ? Math.max(answered, beat.sent()) : answered;
        } else if (beat.term() == decided.term) {
            leads = 0;
            decided.heard.put(host.name(), now());
            catchUp();
            host.send(from, new Beat(beat.term(), beat.sent(), true));
        }
    }

    private void catchUp() {
        while (executed < decided.log.size()) {
            host.step("Execute").arg("a", host.name()).arg("c", decided.log.get(executed++)).log();
        }
    }

    @Override
    public void request(int number) {
        if (!isLeader()) {
            return;
        } else if (leads == decided.term) {
            catchUp();
        }
        if (number % 3 == 0) {
            host.step("BeginRead").arg("r", number).log();
            host.step("EndRead").arg("r", number).arg("n", executed).log();
        } else if (leads == decided.term) {
            host.step("Request").arg("c", "c" + number).log();
            decided.log.add("c" + number);
            catchUp();
            host.step("Reply").arg("c", "c" + number).log();
        }
    }
}
