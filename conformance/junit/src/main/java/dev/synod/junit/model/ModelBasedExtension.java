package dev.synod.junit.model;

import dev.synod.junit.support.FailureFrames;
import dev.synod.tlc.UnusableInputException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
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
        ModelTest test = ModelTest.of(options.spec(), options.driver()).cfg(options.cfg()).library(options.library())
                .skip(options.skip()).hidden(options.hidden()).nullIs(options.nullIs());
        ModelTest.Summary summary;
        try {
            summary = run(test.testInstance(context.getRequiredTestInstances().getAllInstances().toArray()).factory(options.factory()),
                    options, context);
        } catch (AssertionFailedError | UnusableInputException e) {
            throw FailureFrames.in(e, method.getTargetClass(), method.getExecutable());
        }
        // Surefire does not show report entries.
        System.out.println(summary);
        invocation.proceed();
    }

    private static ModelTest.Summary run(ModelTest test, ModelBasedTest options, ExtensionContext context) {
        if (options.everyTransition()) {
            return test.everyTransition();
        } else if (options.counterexample().isEmpty()) {
            return test.walks(options.walks(), options.steps(),
                    context.getConfigurationParameter("synod.seed", Long::valueOf).orElse(options.seed()));
        }
        return test.counterexample(options.counterexample());
    }
}
