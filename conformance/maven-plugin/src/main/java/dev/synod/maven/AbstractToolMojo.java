package dev.synod.maven;

import dev.synod.tlc.TimeLimits;
import dev.synod.tlc.TlaTools;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugins.annotations.Parameter;

/** What the goals share that run TLC, or another of the TLA+ tools, on models or modules. */
abstract class AbstractToolMojo extends AbstractWorkMojo {

    static final String TIMEOUT = "synod.timeout";
    static final String JAR = "tla2tools.jar";

    /** The time limit per model or module, such as {@code 90s}, {@code 5m} or {@code 2h}. No limit, if not set. */
    @Parameter(property = TIMEOUT)
    private String timeout;

    /** A tla2tools jar to use. The bundled one, if not set. */
    @Parameter(property = JAR)
    private File tla2toolsJar;

    final TlaTools tools() {
        return tla2toolsJar == null ? TlaTools.bundled() : TlaTools.of(tla2toolsJar.toPath());
    }

    final Optional<Duration> timeLimit() {
        return Optional.ofNullable(timeout).map(text -> TimeLimits.parse(TIMEOUT, text));
    }

    @Override
    final List<String> repeated() {
        List<String> names = new ArrayList<>(super.repeated());
        names.addAll(List.of(TIMEOUT, JAR));
        return names;
    }
}
