package dev.synod.maven;

import dev.synod.replay.run.OptionNames;
import java.util.regex.Pattern;
import org.apache.maven.plugin.logging.Log;
import org.jspecify.annotations.NullMarked;

/** Maven's log, in which messages name the parameters of goals and not command-line flags, and warnings have their level. */
@NullMarked
record GoalLog(Log log) implements Log {
    /** The label of a warning among the lines of a report, which all front ends share. */
    private static final Pattern WARNING = Pattern.compile("\\s*warning(: | {2})");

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
        if (WARNING.matcher(String.valueOf(text)).lookingAt()) {
            warn(text);
        } else {
            log.info(named(text));
        }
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
