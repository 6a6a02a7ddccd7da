package dev.synod.junit;

import dev.synod.junit.ConformsScope.Outcome;
import dev.synod.trace.binding.TestTrace;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/** Runs {@link Conforms} in Jupiter: each of its contexts has a {@link ConformsScope}. */
final class ConformsExtension implements ParameterResolver, BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback,
        InvocationInterceptor, TestWatcher {

    private static final Namespace OURS = Namespace.create(ConformsExtension.class);
    private static final Pattern INVOCATION = Pattern.compile(":#(\\d+)");

    /** Ends the scopes for which there is no callback: a run, a parameterized test, and a class without the annotation. */
    @SuppressWarnings("deprecation") // Before 5.13, JUnit closes only a CloseableResource.
    private record Stored(ConformsScope scope) implements AutoCloseable, Store.CloseableResource {
        @Override
        public void close() {
            scope.end(Outcome.PASSED, false);
        }
    }

    /** Ends a test after the callbacks of all extensions. */
    @SuppressWarnings("deprecation")
    private record LateEnd(ConformsScope scope, Outcome outcome) implements AutoCloseable, Store.CloseableResource {
        @Override
        public void close() {
            scope.end(outcome, true);
        }
    }

    @SuppressWarnings("deprecation") // JUnit 5 has no computeIfAbsent.
    private static ConformsScope scope(ExtensionContext context) {
        ConformsScope parent = context.getParent().map(ConformsExtension::scope).orElse(null);
        return context.getStore(OURS).getOrComputeIfAbsent(context.getUniqueId(), id -> new Stored(open(parent, context)), Stored.class)
                .scope();
    }

    private static ConformsScope open(ConformsScope parent, ExtensionContext context) {
        if (parent == null) {
            return ConformsScope.root(TraceReplay.traces(context::getConfigurationParameter),
                    context.getConfigurationParameter("junit.jupiter.execution.parallel.enabled", Boolean::parseBoolean).orElse(false));
        }
        // Subclasses share the nested classes that they inherit.
        Stream<String> subclasses = Stream.iterate(context, Objects::nonNull, inner -> inner.getParent().orElse(null))
                .flatMap(outer -> outer.getTestClass().stream()).map(Class::getName).distinct()
                .filter(name -> !(context.getRequiredTestClass().getName() + "$").startsWith(name + "$"));
        Stream<String> invocations = INVOCATION.matcher(context.getUniqueId()).results().map(found -> found.group(1));
        return parent.open(context.getRequiredTestClass(), context.getTestMethod().orElse(null),
                Stream.concat(subclasses, invocations).map(part -> "-" + part).collect(Collectors.joining()));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TraceRecorder.class && scope(context).settings != null;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return scope(context).recorder;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        scope(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        scope(context).refuseRerun();
    }

    @Override
    public void testDisabled(ExtensionContext context, Optional<String> reason) {
        scope(context.getParent().orElseThrow()).selected(context.getRequiredTestClass(), context.getRequiredTestMethod());
    }

    @Override
    public <T> T interceptTestClassConstructor(Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> constructor,
            ExtensionContext context) throws Throwable {
        return within(scope(context), invocation);
    }

    @Override
    public void interceptDynamicTest(Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context)
            throws Throwable {
        within(scope(Stream.iterate(context, inner -> inner.getParent().orElseThrow()).filter(outer -> outer.getTestMethod().isPresent())
                .findFirst().orElseThrow()), invocation);
    }

    /** Runs code that JUnit may give to another thread than the one that began the scope. */
    private static <T> T within(ConformsScope scope, Invocation<T> invocation) throws Throwable {
        scope.watch.enter();
        try {
            return invocation.proceed();
        } finally {
            scope.watch.leave();
        }
    }

    @Override
    public void interceptTestMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        ConformsScope scope = scope(context);
        TraceRecorder recorder = scope.recorder;
        int schedules = scope.settings.schedules();
        if (schedules == 0 || recorder.isEmpty() && !method.getArguments().contains(recorder)) {
            run(scope, invocation);
            return;
        } else if (schedules < 0 || !recorder.isEmpty()) {
            throw new ExtensionConfigurationException("@Conforms runs only the test method again for each schedule. Give it a positive "
                    + "number of schedules, and begin its traces in that method.");
        }
        invocation.skip();
        List<Object> arguments = new ArrayList<>(method.getArguments());
        arguments.add(0, method.getTarget().orElseThrow());
        scope.watch.scheduled = true;
        scope.schedule = Objects.toString(new ScheduledTest(method.getExecutable(), arguments, recorder, () -> scope.validate().isEmpty())
                .run(context.getDisplayName(), schedules), "");
    }

    @Override
    public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> method,
            ExtensionContext context) throws Throwable {
        interceptTestMethod(invocation, method, context);
    }

    @Override
    public void interceptAfterEachMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(scope(context), invocation);
    }

    private static void run(ConformsScope scope, Invocation<Void> invocation) throws Throwable {
        try {
            invocation.proceed();
        } finally {
            scope.returned();
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        ConformsScope scope = scope(context);
        if (scope.recorder.boundTraces().anyMatch(TestTrace::hasReservedSteps)) {
            // An extension that was registered before this one may still end the test's transaction. The store closes after it.
            context.getStore(OURS).put(LateEnd.class, new LateEnd(scope, outcome(context)));
        } else {
            scope.end(outcome(context), true);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        scope(context).end(outcome(context), false);
    }

    private static Outcome outcome(ExtensionContext context) {
        return context.getExecutionException().map(e -> e instanceof TestAbortedException ? Outcome.ABORTED : Outcome.FAILED)
                .orElse(Outcome.PASSED);
    }
}
