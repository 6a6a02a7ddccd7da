package dev.synod.junit.model;

import dev.synod.junit.support.FailureFrames;
import dev.synod.junit.support.Reruns;
import dev.synod.spec.text.UnusableInputException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.AssertionFailedError;

/** Runs a {@link ModelBasedTest} as part of the test method, so that a timeout applies to it. */
@NullMarked
final class ModelBasedExtension implements InvocationInterceptor {
    @Override
    public void interceptTestMethod(Invocation<Void> invocation, ReflectiveInvocationContext<java.lang.reflect.Method> method,
            ExtensionContext context) throws Throwable {
        ModelBasedTest options = AnnotationSupport.findAnnotation(method.getExecutable(), ModelBasedTest.class).orElseThrow();
        if (options.everyTransition() && !options.counterexample().isEmpty()) {
            throw new ExtensionConfigurationException("@ModelBasedTest has both everyTransition and counterexample. Use two tests.");
        }
        if (options.threads() != 1 && (options.everyTransition() || !options.counterexample().isEmpty())) {
            throw new ExtensionConfigurationException("@ModelBasedTest has threads, and everyTransition or counterexample. Use two tests.");
        } else if (options.threads() == 1 && (options.stress() || options.scenarios() != ThreadTest.SCENARIOS
                || options.calls() != ThreadTest.CALLS || options.schedules() != ThreadTest.SCHEDULES)) {
            throw new ExtensionConfigurationException("@ModelBasedTest has stress, scenarios, calls or schedules. Add threads.");
        } else if (options.threads() != 1 && !(isDefault("walks", options.walks()) && isDefault("steps", options.steps()))) {
            throw new ExtensionConfigurationException("@ModelBasedTest has threads, and walks or steps. Use scenarios and calls.");
        }
        Reruns.refuse(method.getTargetClass(), method.getExecutable());
        ModelTest test = ModelTest.of(options.spec(), options.driver()).cfg(options.cfg()).library(options.library())
                .skip(options.skip()).hidden(options.hidden()).nullIs(options.nullIs()).accept(options.accept());
        Object summary;
        try {
            summary = run(test.testInstance(context.getRequiredTestInstances().getAllInstances().toArray()).factory(options.factory()),
                    options, context);
        } catch (AssertionFailedError e) {
            Reruns.failed(method.getTargetClass(), method.getExecutable(), e);
            throw FailureFrames.in(e, method.getTargetClass(), method.getExecutable());
        } catch (UnusableInputException e) {
            throw FailureFrames.in(e, method.getTargetClass(), method.getExecutable());
        }
        // Surefire does not show report entries.
        System.out.println(summary);
        invocation.proceed();
    }

    private static boolean isDefault(String attribute, int value) {
        return ReflectionSupport.findMethod(ModelBasedTest.class, attribute).orElseThrow().getDefaultValue().equals(value);
    }

    private static Object run(ModelTest test, ModelBasedTest options, ExtensionContext context) {
        long seed = context.getConfigurationParameter("synod.seed", Long::valueOf).orElse(options.seed());
        if (options.threads() != 1) {
            ThreadTest threads = test.threads(options.threads()).calls(options.calls()).schedules(options.schedules());
            return (options.stress() ? threads.stress() : threads).scenarios(options.scenarios(), seed);
        } else if (options.everyTransition()) {
            return test.everyTransition();
        } else if (options.counterexample().isEmpty()) {
            return test.walks(options.walks(), options.steps(), seed);
        }
        return test.counterexample(options.counterexample());
    }
}
