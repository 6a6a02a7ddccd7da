package dev.synod.threads;

import dev.synod.junit.threads.Block;
import dev.synod.junit.threads.Program;
import dev.synod.junit.threads.Run;
import dev.synod.junit.threads.Scheduler;
import dev.synod.junit.threads.Schedules;
import dev.synod.junit.threads.Undecided;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import kotlin.Unit;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.kotlinx.lincheck.runner.LambdaRunner;
import org.jetbrains.kotlinx.lincheck.runner.LambdaRunnerKt;
import org.jetbrains.kotlinx.lincheck.runner.Runner;
import org.jetbrains.kotlinx.lincheck.strategy.Strategy;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ManagedStrategySettings;
import org.jetbrains.lincheck.LincheckKt;
import org.jetbrains.lincheck.datastructures.ManagedCTestConfiguration;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.jvm.agent.InstrumentationMode;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import org.jetbrains.lincheck.trace.TraceContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Provides Lincheck's model checker as the scheduler. */
@NullMarked
public final class LincheckScheduler implements Scheduler {
    private static final int PATIENT_LOOPS = 5_000;
    private static final int PATIENT_RECURSION = 200;
    /** The classes that record calls and steps. Lincheck runs their methods as they are, without a switch point. */
    private static final String[] RECORDERS = {"dev.synod.junit.threads.", "dev.synod.junit.TraceRecorder", "dev.synod.trace."};

    private volatile @Nullable Thread inSession;

    /** Called by {@code IsolatedScheduler}. */
    public LincheckScheduler() {
    }

    @Override
    public <T> T session(Supplier<T> work) {
        if (Thread.currentThread().equals(inSession)) {
            return work.get();
        }
        List<T> result = new ArrayList<>();
        List<String> uninstrumented = new ArrayList<>();
        LincheckKt.withLincheckTestContext(InstrumentationMode.MODEL_CHECKING, () -> {
            LincheckPatch.apply(LincheckInstrumentation.INSTANCE.getInstrumentation());
            inSession = Thread.currentThread();
            try {
                result.add(work.get());
            } finally {
                inSession = null;
                Subject.RUNS.remove();
                uninstrumented.addAll(Uninstrumented.endSession());
            }
            return Unit.INSTANCE;
        });
        if (!uninstrumented.isEmpty()) {
            throw Undecided.failure("unknown; Lincheck could not instrument " + String.join(", ", uninstrumented)
                    + ", and would miss a race there. Use the stress mode");
        }
        return result.get(0);
    }

    @Override
    public Schedules of(Program program, Supplier<Run> runs, boolean patient) {
        List<Actor> after = new ArrayList<>(actors("call", program.after()));
        after.addAll(actors("observe", List.of(program.observation())));
        ExecutionScenario scenario = new ExecutionScenario(actors("call", program.before()),
                program.threads().stream().map(calls -> actors("call", calls)).toList(), after, null);
        return new LincheckSchedules(() -> configuration(patient).createStrategy(Subject.class, scenario, null),
                () -> Subject.RUNS.set(runs), program, null);
    }

    @Override
    public Schedules of(Block block, Runnable prepare, boolean patient) {
        BlockSubject subject = new BlockSubject(block);
        LincheckInstrumentation.INSTANCE.ensureObjectIsTransformed(subject);
        return new LincheckSchedules(() -> {
            ManagedCTestConfiguration configuration = configuration(patient);
            LambdaRunner<Unit> runner = LambdaRunnerKt.LambdaRunner(configuration.getTimeoutMs(), subject);
            Strategy strategy = modelChecker(runner, configuration);
            runner.initializeStrategy(strategy);
            return strategy;
        }, prepare, null, block.method().owner());
    }

    /** The class implements an interface that Lincheck adds to the boot class path only at run time, so no code can name it. */
    private static Strategy modelChecker(Runner runner, ManagedCTestConfiguration configuration) {
        try {
            return Class.forName("org.jetbrains.kotlinx.lincheck.strategy.managed.modelchecking.ModelCheckingStrategy")
                    .asSubclass(Strategy.class)
                    .getConstructor(Runner.class, ManagedStrategySettings.class, boolean.class, TraceContext.class)
                    .newInstance(runner, configuration.createSettings$lincheck(), false, LincheckInstrumentation.INSTANCE.getContext());
        } catch (ReflectiveOperationException e) {
            throw new OtherLincheckException(e);
        }
    }

    private static List<Actor> actors(String name, List<Integer> calls) {
        try {
            Method method = Subject.class.getMethod(name, int.class);
            return calls.stream().map(call -> new Actor(method, List.of(call))).toList();
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private static ManagedCTestConfiguration configuration(boolean patient) {
        ModelCheckingOptions options = new ModelCheckingOptions().addGuarantee(
                ManagedStrategyGuaranteeKt.forClasses(LincheckScheduler::isRecorder).allMethods().ignore())
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(ExtraClasses::hasBulkOperations).methods(ExtraClasses::isBulkOperation)
                        .treatAsAtomic())
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(ExtraClasses::accessesMemory).allMethods().treatAsAtomic());
        OrdinaryCode.ignored().forEach(options::addGuarantee);
        return (patient ? options.loopBound(PATIENT_LOOPS).recursionBound(PATIENT_RECURSION) : options)
                .createTestConfigurations(Subject.class);
    }

    private static boolean isRecorder(String type) {
        // Lincheck asks this at every call of a method.
        for (String prefix : RECORDERS) {
            if (type.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
