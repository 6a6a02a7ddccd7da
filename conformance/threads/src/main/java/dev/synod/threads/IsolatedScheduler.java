package dev.synod.threads;

import dev.synod.junit.threads.Block;
import dev.synod.junit.threads.Program;
import dev.synod.junit.threads.Run;
import dev.synod.junit.threads.Scheduler;
import dev.synod.junit.threads.Schedules;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The service. It runs {@code LincheckScheduler} in a {@link LincheckLoader}, so that the versions on the class path do not matter. */
@NullMarked
public final class IsolatedScheduler implements Scheduler {
    private static final Scheduler LINCHECK = create();

    /** Called by the service loader. */
    public IsolatedScheduler() {
    }

    private static Scheduler create() {
        try {
            return new LincheckLoader().loadClass("dev.synod.threads.LincheckScheduler").asSubclass(Scheduler.class).getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | IOException e) {
            throw new OtherLincheckException(e);
        }
    }

    @Override
    public <T> T session(Supplier<T> work) {
        return LINCHECK.session(work);
    }

    @Override
    public Schedules of(Program program, Supplier<Run> runs, boolean patient) {
        return LINCHECK.of(program, runs, patient);
    }

    @Override
    public Schedules of(Block block, Runnable prepare, boolean patient) {
        return LINCHECK.of(block, prepare, patient);
    }
}
