package dev.synod.maven;

import java.util.ArrayList;
import java.util.List;
import org.apache.maven.execution.BuildFailure;
import org.apache.maven.execution.BuildSuccess;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutor;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a directly called goal in each selected module. Maven itself runs it only in the top one if the goal also works without a POM,
 * as most of Synod's do.
 */
@NullMarked
record EachModule(Reactor reactor, LifecycleExecutor lifecycle, BuildPluginManager plugins, Log log) {
    private static final String RUNNING = "dev.synod each module";

    boolean isNeeded() {
        return reactor.isByHand() && !reactor.execution().getMojoDescriptor().isProjectRequired() && reactor.peers().size() > 1
                && !reactor.session().getRequest().getData().containsKey(RUNNING);
    }

    void run() throws MojoFailureException {
        MavenSession session = reactor.session();
        List<String> failures = new ArrayList<>();
        session.getRequest().getData().put(RUNNING, true);
        try {
            for (MavenProject module : session.getProjects()) {
                long start = System.currentTimeMillis();
                try {
                    runIn(module);
                    if (session.getResult().getBuildSummary(module) == null) {
                        session.getResult().addBuildSummary(new BuildSuccess(module, System.currentTimeMillis() - start));
                    }
                } catch (RuntimeException e) {
                    throw e;
                } catch (Exception e) {
                    session.getResult().addBuildSummary(new BuildFailure(module, System.currentTimeMillis() - start, e));
                    failures.add("in module " + module.getArtifactId() + ": " + e.getMessage());
                    if (MavenExecutionRequest.REACTOR_FAIL_FAST.equals(session.getReactorFailureBehavior())) {
                        break;
                    }
                }
            }
        } finally {
            session.setCurrentProject(reactor.project());
            session.getRequest().getData().remove(RUNNING);
        }
        if (!failures.isEmpty()) {
            throw new MojoFailureException(String.join("\n", failures));
        }
    }

    /** Maven declares a dozen exceptions for this, with no common type. */
    private void runIn(MavenProject module) throws Exception {
        MojoExecution called = reactor.execution();
        String task = String.join(":", called.getGroupId(), called.getArtifactId(), called.getVersion(), called.getGoal());
        log.info("");
        log.info("--- synod:" + called.getGoal() + " @ " + module.getArtifactId() + " ---");
        reactor.session().setCurrentProject(module);
        for (MojoExecution own : lifecycle.calculateExecutionPlan(reactor.session(), task + "@" + called.getExecutionId())
                .getMojoExecutions()) {
            plugins.executeMojo(reactor.session(), own);
        }
    }
}
