import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs some deep cases of one test class. A case is a test method, one set of arguments of a parameterized test, or one dynamic test.
 * The arguments are the project's root, the class, the position of the first case, and the number of cases. The cases are in the
 * order of JUnit, and the first follows the last.
 */
final class DeepCases implements TestExecutionListener {
    private static final Map<String, String> LISTING = Map.of("junit.jupiter.extensions.autodetection.enabled", "true",
            "junit.jupiter.extensions.autodetection.include", WithoutBodies.class.getName());
    private static final long TIMEOUT_SECONDS = Long.getLong("deep.timeout", 15 * 60);

    private record Case(String id, String name) {
    }

    private final ExpectedSkips expected;
    private final List<Case> ended = new ArrayList<>();
    private TestPlan plan;
    private boolean skipped;
    private boolean failed;

    private DeepCases(ExpectedSkips expected) {
        this.expected = expected;
    }

    public static void main(String[] arguments) throws IOException {
        Path root = Path.of(arguments[0]);
        String type = arguments[1];
        ExpectedSkips expected = ExpectedSkips.read(root);
        List<String> tooLong = Files.readAllLines(root.resolve(".ci/too-long")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(" +\\| +")[0]).toList();

        // JUnit knows the cases of a parameterized test or a factory only when it runs them.
        DeepCases listing = new DeepCases(expected).run(DiscoverySelectors.selectClass(type), LISTING);
        if (listing.failed || listing.ended.isEmpty() && !listing.skipped) {
            System.out.println("deep: FAILED to list the deep cases of " + type);
            System.exit(1);
        }
        List<Case> cases = new ArrayList<>(listing.ended);
        cases.removeIf(each -> tooLong.stream().anyMatch(each.name()::startsWith));
        int first = Integer.parseInt(arguments[2]);
        int count = Math.min(Integer.parseInt(arguments[3]), cases.size());

        boolean failed = false;
        for (int taken = 0; taken < count; taken++) {
            failed |= !passes(cases.get((first + taken) % cases.size()), expected);
        }
        System.exit(failed ? 1 : 0);
    }

    private static boolean passes(Case each, ExpectedSkips expected) {
        System.out.println("deep: started " + each.name());
        long start = System.nanoTime();
        Timer watchdog = failAfterTimeout(each);
        DeepCases run = new DeepCases(expected).run(DiscoverySelectors.selectUniqueId(each.id()), Map.of());
        watchdog.cancel();

        boolean failed = run.failed || run.ended.isEmpty() && !run.skipped;
        String harmless = run.skipped ? "skipped" : "ok";
        System.out.printf("deep: %s, %.0f s, %s%n", failed ? "FAILED" : harmless, (System.nanoTime() - start) / 1e9, each.name());
        return !failed;
    }

    /** JUnit's own timeout does not apply to dynamic tests, and only interrupts the others. */
    private static Timer failAfterTimeout(Case each) {
        Timer timer = new Timer(true);
        timer.schedule(new TimerTask() {
            @Override
            public void run() {
                System.out.println("deep: FAILED, no result after " + TIMEOUT_SECONDS + " s, " + each.name());
                ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
                Runtime.getRuntime().halt(1);
            }
        }, TIMEOUT_SECONDS * 1_000);
        return timer;
    }

    private DeepCases run(DiscoverySelector selector, Map<String, String> configuration) {
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(selector)
                .filters(EngineFilter.includeEngines("junit-jupiter"), TagFilter.includeTags("deep"))
                .configurationParameters(configuration).build(), this);
        return this;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skipped = true;
        if (!expected.allows(method(test), reason)) {
            System.out.println("deep: " + method(test) + " was skipped, which " + ExpectedSkips.FILE + " does not allow: " + reason);
            failed = true;
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            result.getThrowable().ifPresent(cause -> cause.printStackTrace(System.out));
            failed = true;
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(test, result.getThrowable().map(Throwable::getMessage).orElse(""));
        } else if (test.isTest()) {
            ended.add(new Case(test.getUniqueId(), (method(test) + parameters(test)).replaceAll("\\s+", " ")));
        }
    }

    /** Returns {@code Class#method}, or {@code Class#} for a whole class. */
    private String method(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof MethodSource source) {
            return source.getJavaClass().getSimpleName() + "#" + source.getMethodName();
        }
        return plan.getParent(test).filter(parent -> parent.getParentId().isPresent()).map(this::method)
                .orElse(test.getDisplayName() + "#");
    }

    /** Returns the display names of the invocations and dynamic tests from the class down to a test. */
    private String parameters(TestIdentifier test) {
        String segment = test.getUniqueIdObject().getLastSegment().getType();
        boolean dynamic = segment.startsWith("dynamic") || segment.endsWith("invocation");
        return plan.getParent(test).map(this::parameters).orElse("") + (dynamic ? " " + test.getDisplayName() : "");
    }

    /** Lets every test pass without running it. */
    public static final class WithoutBodies implements InvocationInterceptor {
        @Override
        public void interceptTestMethod(Invocation<Void> body, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            body.skip();
        }

        @Override
        public void interceptTestTemplateMethod(Invocation<Void> body, ReflectiveInvocationContext<Method> method,
                ExtensionContext context) {
            body.skip();
        }

        @Override
        public void interceptDynamicTest(Invocation<Void> body, DynamicTestInvocationContext test, ExtensionContext context) {
            body.skip();
        }
    }
}
