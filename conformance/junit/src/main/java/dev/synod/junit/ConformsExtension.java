package dev.synod.junit;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.AssertionFailedError;

/** Gives tests their {@link TraceRecorder}, and replays what it recorded. */
final class ConformsExtension implements ParameterResolver, AfterEachCallback {

    private static final Namespace OURS = Namespace.create(ConformsExtension.class);
    private static final Pattern INVOCATION = Pattern.compile(":#(\\d+)");

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TraceRecorder.class
                && !(parameter.getDeclaringExecutable() instanceof Constructor<?>)
                && context.getTestMethod().isPresent();
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        // Kept in the invocation's own store, so that each invocation of a parameterized test has its own.
        Store store = context.getStore(OURS);
        TraceRecorder recorder = store.get(context.getUniqueId(), TraceRecorder.class);
        if (recorder == null) {
            recorder = new TraceRecorder(TraceReplay.traces(context::getConfigurationParameter), name(context));
            store.put(context.getUniqueId(), recorder);
        }
        return recorder;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        TraceRecorder recorder = context.getStore(OURS).get(context.getUniqueId(), TraceRecorder.class);
        boolean failed = context.getExecutionException().isPresent();
        if (recorder == null) {
            if (!failed && AnnotationSupport.isAnnotated(context.getTestMethod(), Conforms.class)) {
                throw nothingRecorded(context, "does not ask for a TraceRecorder", "Declare a parameter of type TraceRecorder and record a trace "
                        + "with it");
            }
            return;
        }
        recorder.close();
        if (recorder.files().isEmpty() && !failed) {
            throw nothingRecorded(context, "records no trace with its TraceRecorder", "A program that writes its own log has to write it to the "
                    + "file that recorder.file() returns; record() and tracer() record other traces. Use one of them");
        }
        Conforms conforms = AnnotationSupport.findAnnotation(context.getTestMethod(), Conforms.class)
                .or(() -> AnnotationSupport.findAnnotation(context.getTestClass(), Conforms.class))
                .or(() -> Stream.iterate(context, Objects::nonNull, inner -> inner.getParent().orElse(null))
                        .flatMap(outer -> outer.getTestClass().stream()).flatMap(c -> AnnotationSupport.findAnnotation(c, Conforms.class).stream()).findFirst())
                .orElseThrow();
        TraceReplay replay = replay(conforms, context);
        TakenActions taken = taken(conforms, replay, context);
        List<String> stories = new ArrayList<>();
        String again = Failures.again(context);
        List<TraceReplay.Judgement> judgements = conforms.merge() && !recorder.files().isEmpty()
                ? List.of(replay.judgeMerged(recorder.files(), conforms.incomplete(), again))
                : recorder.files().stream().map(file -> replay.judge(file, conforms.incomplete(), again)).toList();
        for (TraceReplay.Judgement judgement : judgements) {
            List<String> weaknesses = taken.add(judgement.result());
            if (judgement.story() != null) {
                stories.add(judgement.story());
                continue;
            }
            // Not as report entries, which Surefire keeps to itself.
            String ok = judgement.result().trace() + ": ok, ";
            weaknesses.forEach(weakness -> System.out.println(ok + "weaker: " + weakness));
            if (judgement.result().skipped().lines() > 0) {
                System.out.println(ok + "skipped " + judgement.result().skipped());
            }
        }
        if (failed || !stories.isEmpty()) {
            taken.failed();
        }
        if (!isOneOfSeveral(context)) {
            taken.close();
        }
        if (!stories.isEmpty()) {
            throw Failures.of(String.join(System.lineSeparator() + System.lineSeparator(), stories), context);
        }
    }

    private static TraceReplay replay(Conforms conforms, ExtensionContext context) {
        return context.getRoot().getStore(OURS).getOrComputeIfAbsent(conforms, TraceReplay::new, TraceReplay.class);
    }

    /**
     * Returns the collector of the actions that the test's traces take. The invocations of a test with several share it, and it
     * is examined after the last.
     */
    private static TakenActions taken(Conforms conforms, TraceReplay replay, ExtensionContext context) {
        if (!isOneOfSeveral(context)) {
            return new TakenActions(conforms.unseen(), replay, message -> Failures.of(message, context));
        }
        return context.getParent().orElseThrow().getStore(OURS).getOrComputeIfAbsent(TakenActions.class,
                key -> new TakenActions(conforms.unseen(), replay, message -> Failures.of(message, context)), TakenActions.class);
    }

    /** Returns whether this is an invocation of a parameterized or a repeated test. */
    private static boolean isOneOfSeveral(ExtensionContext context) {
        return context.getParent().flatMap(ExtensionContext::getTestMethod).isPresent();
    }

    private static AssertionFailedError nothingRecorded(ExtensionContext context, String what, String remedy) {
        return Failures.of("The test " + what + ", so there is nothing to validate. " + remedy
                + ", or remove @Conforms.", context);
    }

    /**
     * Returns a name for the invocation's traces that no other one has, since tests may run side by side: the class, the method with its
     * parameters if there are several of that name, and the invocation if there are several.
     */
    private static String name(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        boolean alone = Arrays.stream(method.getDeclaringClass().getDeclaredMethods()).filter(m -> m.getName().equals(method.getName()))
                .count() == 1;
        Stream<String> parameters = Arrays.stream(alone ? new Class<?>[0] : method.getParameterTypes()).map(Class::getSimpleName);
        Stream<String> invocations = INVOCATION.matcher(context.getUniqueId()).results().map(found -> found.group(1));
        return context.getRequiredTestClass().getName() + "." + method.getName() + Stream.concat(parameters, invocations)
                .map(part -> "-" + part.replaceAll("\\W", "-")).collect(Collectors.joining());
    }
}
