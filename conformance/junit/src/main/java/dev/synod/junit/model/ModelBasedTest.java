package dev.synod.junit.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs behaviours of a specification against a {@link ModelDriver}, and then the annotated method. {@link ModelTest} describes the options.
 *
 * <pre>{@code
 * @ModelBasedTest(spec = "specs/Queue.tla", driver = QueueDriver.class)
 * void followsTheSpecification() {
 * }
 * }</pre>
 */
@Documented
@NullMarked
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Test
@ExtendWith(ModelBasedExtension.class)
public @interface ModelBasedTest {
    /** The module, relative to the working directory or to a directory above it. */
    String spec();

    /** The driver. */
    Class<? extends ModelDriver> driver();

    /** The method of the test class that creates each run's driver; by default the driver's constructor does. */
    String factory() default "";

    /** The TLC configuration; by default the one with the module's name. */
    String cfg() default "";

    /** Directories with further modules. */
    String[] library() default {};

    /** Actions that are never taken. */
    String[] skip() default {};

    /** Actions that the object takes by itself. */
    String[] hidden() default {};

    /** The constant or definition that Java's null stands for. */
    String nullIs() default "";

    /** Findings that are intended, each written {@code ID NAME: REASON}. */
    String[] accept() default {};

    /** The number of random walks. */
    int walks() default 200;

    /** The maximum number of calls in a random walk. */
    int steps() default 50;

    /** The seed of the random walks. The system property {@code synod.seed} overrides it. */
    long seed() default 1;

    /** Whether to make every enabled call in every reachable state, instead of random walks. */
    boolean everyTransition() default false;

    /** A file with a TLC counterexample or an ITF behaviour to run, instead of random walks. */
    String counterexample() default "";

    /** The number of threads that call the driver at once, instead of random walks. {@link ThreadTest} describes such a test. */
    int threads() default 1;

    /** With threads: the number of random scenarios. */
    int scenarios() default ThreadTest.SCENARIOS;

    /** With threads: the most calls of each thread in a scenario. */
    int calls() default ThreadTest.CALLS;

    /** With threads: the most executions of each scenario. */
    int schedules() default ThreadTest.SCHEDULES;

    /** With threads: whether they run freely, without a scheduler. */
    boolean stress() default false;
}
