package example;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Prints the result of each test, with any version of JUnit. */
public class Main implements TestExecutionListener {
    public static void main(String[] arguments) {
        LauncherFactory.create().execute(
                LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(CountTest.class)).build(), new Main());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        System.out.println(result.getStatus() + " " + test.getDisplayName());
        result.getThrowable().ifPresent(failure -> failure.printStackTrace(System.out));
    }
}
