package dev.synod.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Outboxes report their changes, so that a batch does not visit the open events of all threads. */
@NullMarked
class OpenEventsTest {
    private final OpenEvents events = new OpenEvents();

    private static Outbox logged(Outbox outbox) {
        outbox.use();
        outbox.logged();
        return outbox;
    }

    private List<String> lines(boolean isLast) {
        List<String> lines = new ArrayList<>();
        events.takeNews(isLast, (event, part) -> lines.add(event + (part.open() ? " open" : " closed")));
        return lines;
    }

    @Test
    void onlyTheEventsThatHaveChangedGetALine() {
        List<Outbox> outboxes = List.of(logged(new Outbox("A")), logged(new Outbox("B")), logged(new Outbox("C")));
        for (int i = 0; i < outboxes.size(); i++) {
            assertThat(events.take(i + 1L, outboxes.get(i), false).open()).isTrue();
        }
        assertThat(events.hasNews()).isFalse();
        outboxes.get(2).release();
        outboxes.get(1).add(new SentMessage(List.of(), Value.of(1)));
        assertThat(lines(false)).containsExactly("2 open", "3 closed");
        assertThat(events.hasNews()).isFalse();
        assertThat(lines(true)).containsExactly("1 closed", "2 closed");
        assertThat(events.millisToNextPoll()).isZero();
    }

    @Test
    void theEndOfAThreadIsFoundByPolling() throws InterruptedException {
        Outbox outbox = new Outbox("A");
        Thread.ofPlatform().start(() -> events.take(1, logged(outbox), false)).join();
        assertThat(events.hasNews()).isFalse();
        events.pollEndedThreads();
        assertThat(lines(false)).containsExactly("1 closed");
    }
}
