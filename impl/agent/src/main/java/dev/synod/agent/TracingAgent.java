package dev.synod.agent;

import dev.synod.trace.Tracer;
import dev.synod.trace.TracerWatch;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.matcher.ElementMatcher;
import net.bytebuddy.matcher.ElementMatchers;
import net.bytebuddy.utility.JavaModule;

/**
 * Logs steps where a program's methods return, as a file of {@linkplain TracingPlan steps} says, and leaves the program's
 * sources as they are.
 *
 * <pre>java -javaagent:synod-agent.jar=steps.txt -cp ... com.example.Main</pre>
 *
 * <p>A step is logged at the end of the method, by the thread that runs it: of a {@code synchronized} method while it holds the
 * lock, so that steps under one lock stand in their order. A method that locks internally keeps
 * {@linkplain StepOrder its position} until it returns. A method that throws is no step.
 */
public final class TracingAgent {

    private static final String NAMES = "Name the class that declares the method, and a nested one as Outer$Inner";
    private static final ElementMatcher.Junction<MethodDescription> HAS_CODE =
            ElementMatchers.not(ElementMatchers.isAbstract().or(ElementMatchers.isNative()).or(ElementMatchers.isBridge()));

    private TracingAgent() {
    }

    /** Reports classes that cannot be changed, whose steps would be missing. */
    private static final class Failures extends AgentBuilder.Listener.Adapter {
        private final List<String> types;

        Failures(List<String> types) {
            this.types = types;
        }

        @Override
        public void onError(String type, ClassLoader loader, JavaModule module, boolean loaded, Throwable why) {
            if (types.contains(type)) {
                LoggedSteps.fail("the steps of " + type + " cannot be logged, and no step after them is: " + why);
            }
        }
    }

    /**
     * Called by Java before the program's {@code main}.
     *
     * @param file            the file of steps
     * @param instrumentation what changes classes as they are loaded
     */
    public static void premain(String file, Instrumentation instrumentation) throws IOException {
        try {
            if (file == null || file.isBlank()) {
                throw new IllegalArgumentException("it needs a file of steps: -javaagent:synod-agent.jar=steps.txt");
            }
            TracingPlan plan = TracingPlan.read(Path.of(file));
            Set<String> loaded = ConcurrentHashMap.newKeySet();
            Tracer tracer = install(plan, instrumentation, loaded);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(tracer, plan, loaded), "synod-trace-end"));
        } catch (IOException | RuntimeException | LinkageError e) {
            // An exception from here would abort the JVM.
            LoggedSteps.fail("the program runs without tracing: " + (e instanceof IllegalArgumentException ? e.getMessage() : e));
        }
    }

    /** Ends the trace; if a step is missing it gets no footer, so that nobody takes it for the whole run. */
    private static void end(Tracer tracer, TracingPlan plan, Set<String> loaded) {
        LoggedSteps.end();
        // A class that is there and was not needed has taken no step; of one that is nowhere the name is likely to be wrong.
        plan.steps().stream().filter(step -> !loaded.contains(step.type)
                        && ClassLoader.getSystemResource(step.type.replace('.', '/') + ".class") == null).findFirst()
                .ifPresent(step -> LoggedSteps.fail("the steps " + step.action + " are not in the trace, if there were any: no class "
                        + step.type + " was loaded. " + NAMES));
        if (!LoggedSteps.hasFailed()) {
            try {
                tracer.close();
            } catch (RuntimeException e) {
                LoggedSteps.fail(e.getMessage());
            }
        }
    }

    /** Reports a step that matches no method, or several although it does not say so. */
    private static void checkMatches(PlannedStep step, List<? extends MethodDescription> methods) {
        List<? extends MethodDescription> found = methods.stream().filter(step.method::matches).toList();
        if (found.isEmpty()) {
            String overloads = MethodChoice.signatures(methods.stream().filter(method -> method.getName().equals(step.method.name()))
                    .toList());
            LoggedSteps.fail("the step " + step.action + " cannot be logged, and no step after it is: " + step.type + " declares no method "
                    + step.method + " with code. " + (overloads.isEmpty() ? NAMES : "It declares " + overloads));
        } else if (found.size() > 1 && !step.method.isWildcard()) {
            System.err.println("synod-agent: warning: the step " + step.action + " is logged for each of " + MethodChoice.signatures(found)
                    + " in " + step.type + ". Name one of them, or write " + step.method.name() + "(..) for all");
        }
    }

    private static boolean seesAgent(ClassLoader loader) {
        try {
            return Class.forName(LoggedSteps.class.getName(), false, loader) == LoggedSteps.class;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /**
     * Begins to log.
     *
     * @param loaded takes the names of the steps' classes as they are loaded
     * @return the tracer, which is to be closed when the program ends
     */
    private static Tracer install(TracingPlan plan, Instrumentation instrumentation, Set<String> loaded) {
        Tracer tracer = TracerWatch.unwatched(() -> plan.description().to(plan.trace()));
        LoggedSteps.begin(tracer, plan.steps());
        List<String> types = plan.steps().stream().map(step -> step.type).distinct().toList();
        // Byte Buddy would probe sun.misc.Unsafe, about which newer JDKs warn. The shaded jar has its own name for this property.
        System.setProperty("net.bytebuddy.safe", "true");
        AgentBuilder builder = new AgentBuilder.Default().disableClassFormatChanges()
                .with(AgentBuilder.RedefinitionStrategy.RETRANSFORMATION)
                .with(new Failures(types))
                // The default test parses every class that the program loads, to see whether it is synthetic.
                .ignore(ElementMatchers.not(ElementMatchers.namedOneOf(types.toArray(String[]::new))));
        for (String type : types) {
            builder = builder.type(ElementMatchers.named(type)).transform((changed, described, loader, module, domain) -> {
                loaded.add(type);
                if (!seesAgent(loader)) {
                    LoggedSteps.fail("the steps of " + type + " cannot be logged, and no step after them is: its class loader does not "
                            + "find the agent's classes");
                    return changed;
                }
                List<PlannedStep> steps = plan.steps().stream().filter(step -> step.type.equals(type)).toList();
                List<? extends MethodDescription> methods = described.getDeclaredMethods().filter(HAS_CODE);
                steps.forEach(step -> checkMatches(step, methods));
                for (MethodDescription method : methods) {
                    List<PlannedStep> own = steps.stream().filter(step -> step.method.matches(method)).toList();
                    if (!own.isEmpty()) {
                        changed = changed.visit(Advice.withCustomMapping().bind(StepAdvice.Number.class, LoggedSteps.register(own))
                                .to(StepAdvice.class).on(ElementMatchers.is(method)));
                    }
                }
                return steps.get(0).timed ? changed : changed.visit(LockCalls.inEveryMethod());
            });
        }
        builder.installOn(instrumentation);
        return tracer;
    }
}
