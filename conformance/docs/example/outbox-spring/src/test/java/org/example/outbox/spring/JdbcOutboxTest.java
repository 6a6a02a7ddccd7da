package org.example.outbox.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.synod.junit.Conforms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.example.outbox.spring.JdbcOutbox.Gateway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@Conforms(invariant = "AttemptsAreLimited", atRest = true)
@SpringBootTest
class JdbcOutboxTest {
    private static final Gateway ACCEPTS = id -> { };
    private static final Gateway TIMES_OUT = id -> {
        throw new IOException("timed out");
    };

    @Autowired JdbcOutbox outbox;
    @Autowired JdbcClient database;
    @Autowired TransactionTemplate transaction;

    /** Each test's trace starts in the initial state. */
    @BeforeEach
    void deleteAllJobs() {
        database.sql("delete from outbox_job").update();
    }

    private void work(Gateway gateway) {
        boolean busy = true;
        while (busy) {
            busy = outbox.sendQueued(gateway);
        }
    }

    private void rollBack(Runnable calls) {
        transaction.executeWithoutResult(status -> {
            calls.run();
            status.setRollbackOnly();
        });
    }

    @Test
    void sendsOnlyWhatWasCommitted() {
        rollBack(outbox::submit);
        UUID kept = outbox.submit();
        rollBack(() -> outbox.cancel(kept));
        assertTrue(outbox.cancel(outbox.submit()));
        List<UUID> sent = new ArrayList<>();
        work(sent::add);
        assertEquals(List.of(kept), sent);
    }

    @Test
    void survivesAGatewayThatTimesOut() {
        outbox.submit();
        work(TIMES_OUT);
    }

    /** While one worker sends the first of two jobs that it has listed, another worker takes the second. */
    private void overtakeWith(Gateway other) {
        UUID first = outbox.submit();
        outbox.submit();
        work(id -> {
            if (id.equals(first)) {
                outbox.sendQueued(other);
            }
        });
    }

    @Test
    void skipsAJobThatAnotherWorkerHasSent() {
        overtakeWith(ACCEPTS);
    }

    @Test
    void retriesAJobThatAnotherWorkerHasTried() {
        overtakeWith(TIMES_OUT);
    }

    @Test
    void workersCompeteWithEachOtherAndWithRollbacks() throws Exception {
        List<UUID> jobs = Stream.generate(outbox::submit).limit(10).toList();
        AtomicInteger calls = new AtomicInteger();
        Gateway flaky = id -> (calls.incrementAndGet() % 3 == 0 ? TIMES_OUT : ACCEPTS).send(id);
        Runnable worker = () -> work(flaky);
        Runnable undecided = () -> jobs.forEach(id -> rollBack(() -> {
            outbox.cancel(id);
            outbox.submit();
        }));
        Runnable client = () -> jobs.subList(7, 10).forEach(outbox::cancel);
        List<Callable<Object>> tasks = Stream.of(worker, worker, worker, undecided, client).map(Executors::callable).toList();
        ExecutorService pool = Executors.newCachedThreadPool();
        try {
            for (Future<Object> task : pool.invokeAll(tasks, 2, TimeUnit.MINUTES)) {
                task.get();
            }
        } finally {
            pool.shutdown();
        }
    }
}
