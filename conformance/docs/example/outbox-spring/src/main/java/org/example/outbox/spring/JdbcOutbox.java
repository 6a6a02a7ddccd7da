package org.example.outbox.spring;

import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;

import dev.synod.trace.Tracer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionTemplate;

/** Keeps jobs in a table. Any number of workers send them, and retry those that fail. */
@NullMarked
@Service
public class JdbcOutbox {
    /** The stages of a job. */
    public enum Status { QUEUED, SENDING, SENT, FAILED, CANCELLED }

    /** A row of the table. */
    public record Job(UUID id, Status status, int attempts) {}

    /** Delivers a job to another system. */
    public interface Gateway {
        void send(UUID id) throws IOException;
    }

    private static final int MAX_ATTEMPTS = 3;

    private static final Tracer TRACER = Tracer.of("Outbox").constantOfLogged("Job", UUID.class)
            .constant("MaxAttempts", MAX_ATTEMPTS).observe("status", "attempts").onDemand();

    private record Outcome(Tracer.Step step) implements TransactionSynchronization {
        @Override
        public void afterCompletion(int status) {
            Map<Integer, Runnable> known = Map.of(STATUS_COMMITTED, step::log, STATUS_ROLLED_BACK, step::discard);
            known.getOrDefault(status, step::logUncertain).run();
        }
    }

    private final JdbcClient database;
    private final TransactionTemplate transaction;

    public JdbcOutbox(JdbcClient database, TransactionTemplate transaction) {
        this.database = database;
        this.transaction = transaction;
    }

    /** Queues a job, in the caller's transaction if there is one. */
    @Transactional
    public UUID submit() {
        UUID id = UUID.randomUUID();
        database.sql("insert into outbox_job (id, status, attempts) values (?, 'QUEUED', 0)").param(id).update();
        log("Submit", new Job(id, Status.QUEUED, 0));
        return id;
    }

    /** Cancels a job if it is queued, and returns whether it was. */
    @Transactional
    public boolean cancel(UUID id) {
        Job job = lock(id);
        if (job.status() != Status.QUEUED) {
            return false;
        }
        save("Cancel", new Job(id, Status.CANCELLED, job.attempts()));
        return true;
    }

    /** Tries each queued job once, unless another worker has taken it meanwhile. Returns whether any was queued. */
    public boolean sendQueued(Gateway gateway) {
        List<Job> queued = database.sql("select * from outbox_job where status = 'QUEUED' order by arrival").query(Job.class).list();
        for (Job listed : queued) {
            if (transaction.execute(unused -> start(listed))) {
                send(listed.id(), gateway);
            }
        }
        return !queued.isEmpty();
    }

    private boolean start(Job listed) {
        Job locked = lock(listed.id());
        if (locked.status() != Status.QUEUED) {
            return false;
        }
        save("Start", new Job(locked.id(), Status.SENDING, locked.attempts() + 1));
        return true;
    }

    /** No transaction is open while the gateway works. */
    private void send(UUID id, Gateway gateway) {
        try {
            gateway.send(id);
        } catch (IOException | RuntimeException e) {
            transaction.executeWithoutResult(unused -> fail(lock(id)));
            return;
        }
        transaction.executeWithoutResult(unused -> save("Succeed", new Job(id, Status.SENT, lock(id).attempts())));
    }

    private void fail(Job job) {
        save("Fail", new Job(job.id(), job.attempts() < MAX_ATTEMPTS ? Status.QUEUED : Status.FAILED, job.attempts()));
    }

    private Job lock(UUID id) {
        return database.sql("select * from outbox_job where id = ? for update").param(id).query(Job.class).single();
    }

    private void save(String action, Job job) {
        database.sql("update outbox_job set status = ?, attempts = ? where id = ?")
                .params(job.status().name(), job.attempts(), job.id()).update();
        log(action, job);
    }

    /** Called after the row has changed, while the transaction holds its lock. */
    private static void log(String action, Job job) {
        Tracer.Step step = TRACER.step(action).at(job.id()).arg("j", job.id()).set("status", job.status()).set("attempts", job.attempts());
        registerSynchronization(new Outcome(step.reserve()));
    }
}
