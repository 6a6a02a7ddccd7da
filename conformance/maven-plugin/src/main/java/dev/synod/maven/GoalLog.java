package dev.synod.maven;

import dev.synod.replay.run.OptionNames;
import org.apache.maven.plugin.logging.Log;
import org.jspecify.annotations.NullMarked;

/** Maven's log, in which messages name the parameters of goals and not command-line flags. */
@NullMarked
record GoalLog(Log log) implements Log {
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
