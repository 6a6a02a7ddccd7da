package dev.synod.junit;

import dev.synod.junit.support.BuildTool;
import dev.synod.junit.support.FailureFrames;
import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;

/** Writes failures for the reports of tests. */
final class Failures {

    private Failures() {
    }

    /** Returns a failure that points at the specification's line, and at the code that called Synod. */
    static AssertionFailedError of(String story) {
        return FailureFrames.failure(story, null);
    }

    /** Returns a failure that points at the specification's line, and at a test or its class. */
    static AssertionFailedError of(String story, ExtensionContext context) {
        return FailureFrames.in(of(story), context.getRequiredTestClass(), context.getTestMethod().orElse(null));
    }

    /** Returns the command that runs a test, or a class of tests, again. */
    static String again(ExtensionContext context) {
        return BuildTool.current().command(context.getRequiredTestClass(), context.getTestMethod().map(Method::getName).orElse(null));
    }
}
