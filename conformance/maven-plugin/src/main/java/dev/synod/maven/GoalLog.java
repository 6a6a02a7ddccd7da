package dev.synod.maven;

import dev.synod.replay.run.OptionNames;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.Severity;
import java.util.Collection;
import java.util.List;
import org.apache.maven.plugin.logging.Log;
import org.jspecify.annotations.NullMarked;

/** Maven's log, which adds the parameters of goals to the messages that name command-line flags. */
@NullMarked
record GoalLog(Log log) implements Log {
    /** Logs the lines of a report. Those that show one of its warnings or errors get Maven's level for warnings. */
    static void report(Log log, List<String> lines, Collection<Finding> findings) {
        List<String> warnings = findings.stream().filter(finding -> finding.severity() != Severity.NOTE)
                .flatMap(finding -> finding.message().strip().lines().limit(1)).distinct().toList();
        for (String line : lines) {
            if (warnings.stream().anyMatch(line::contains)) {
                log.warn(line);
            } else {
                log.info(line);
            }
        }
    }

    private static String named(CharSequence text) {
        return OptionNames.MAVEN.in(String.valueOf(text));
    }

    @Override
    public boolean isDebugEnabled() {
        return log.isDebugEnabled();
    }

    @Override
    public void debug(CharSequence text) {
        log.debug(named(text));
    }

    @Override
    public void debug(CharSequence text, Throwable cause) {
        log.debug(named(text), cause);
    }

    @Override
    public void debug(Throwable cause) {
        log.debug(cause);
    }

    @Override
    public boolean isInfoEnabled() {
        return log.isInfoEnabled();
    }

    @Override
    public void info(CharSequence text) {
        log.info(named(text));
    }

    @Override
    public void info(CharSequence text, Throwable cause) {
        log.info(named(text), cause);
    }

    @Override
    public void info(Throwable cause) {
        log.info(cause);
    }

    @Override
    public boolean isWarnEnabled() {
        return log.isWarnEnabled();
    }

    @Override
    public void warn(CharSequence text) {
        log.warn(named(text));
    }

    @Override
    public void warn(CharSequence text, Throwable cause) {
        log.warn(named(text), cause);
    }

    @Override
    public void warn(Throwable cause) {
        log.warn(cause);
    }

    @Override
    public boolean isErrorEnabled() {
        return log.isErrorEnabled();
    }

    @Override
    public void error(CharSequence text) {
        log.error(named(text));
    }

    @Override
    public void error(CharSequence text, Throwable cause) {
        log.error(named(text), cause);
    }

    @Override
    public void error(Throwable cause) {
        log.error(cause);
    }
}
