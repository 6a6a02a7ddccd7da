package dev.synod.tlc.process;

import dev.synod.files.OutputFile;
import dev.synod.spec.config.ConfigParser;
import dev.synod.spec.config.SourceText;
import dev.synod.spec.config.Statements;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.output.ToolFeatures;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.RunDetails;
import dev.synod.tlc.result.Statistics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The configuration of a run. TLC reads a plain copy of what Synod parsed, so that it cannot skip any part. */
@NullMarked
final class ConfigInput {
    static final String ALIAS = "ALIAS";
    static final String POSTCONDITION = "POSTCONDITION";
    static final String PERIODIC = "_PERIODIC";
    static final String POSSIBLE = "_POSSIBLE";

    /** The bundled TLC does not know these keywords; what Synod adds to it gets their names as properties. */
    private static final List<String> ADDED = List.of(ALIAS, POSTCONDITION, PERIODIC, POSSIBLE);
    private static final int TLC_CONFIG_ERROR = 151;

    private ConfigInput() {
    }

    static Statements statements(ModelRun run) throws IOException {
        return ConfigParser.parse(Files.isRegularFile(run.config()) ? SourceText.read(run.config()) : "");
    }

    /** Returns the result of a run whose configuration has an error, and writes its log. TLC is not started then. */
    static Optional<CheckResult> refusal(TlaTools tools, ModelRun run, Path log) throws IOException {
        if (!Files.isRegularFile(run.config())) {
            return Optional.empty();
        }
        Statements statements = ConfigParser.parse(SourceText.read(run.config()));
        var problem = statements.problem().or(() -> ConfigParser.beyondTlc(statements))
                .or(() -> ConfigParser.negativeNumber(statements).filter(negative -> tools.isBundled())).orElse(null);
        if (problem == null) {
            return unknownKeyword(tools, statements, run, log);
        }
        String message = "line " + problem.at().line() + ", column " + problem.at().column() + ": found " + problem.found()
                + "; expected " + problem.expected();
        return Optional.of(new CheckResult.ConfigError(run.config(), OptionalInt.of(problem.at().line()), message,
                details(run, message, log)));
    }

    /** TLC would take a keyword that it does not know for a name, and blame the configuration. */
    private static Optional<CheckResult> unknownKeyword(TlaTools tools, Statements statements, ModelRun run, Path log) throws IOException {
        for (Statements.Section section : statements.sections()) {
            String keyword = section.keyword().text();
            boolean added = tools.isExtended() && ADDED.contains(keyword);
            if (!added && ToolFeatures.lacksKeyword(tools, keyword)) {
                String reason = "the keyword " + keyword + " in " + run.config().getFileName() + ":" + section.keyword().line()
                        + ", which this TLC does not know; " + ToolFeatures.REMEDY;
                return Optional.of(new CheckResult.Unsupported(reason, details(run, reason, log)));
            }
        }
        return Optional.empty();
    }

    private static RunDetails details(ModelRun run, String message, Path log) throws IOException {
        Files.createDirectories(log.getParent());
        OutputFile.writeString(log, run.config() + ": " + message + "\n");
        Statistics none = new Statistics(Optional.empty(), OptionalInt.empty(), Duration.ZERO, Optional.empty(), OptionalLong.empty(),
                Duration.ZERO);
        return new RunDetails("unknown", TLC_CONFIG_ERROR, none, List.of(), List.of(), Set.of(), log);
    }

    /** Returns the text that TLC reads. */
    static String text(TlaTools tools, ModelRun run) throws IOException {
        Statements statements = statements(run);
        for (String keyword : tools.isExtended() ? ADDED : List.<String>of()) {
            statements = statements.without(keyword);
        }
        return statements.text();
    }

    /**
     * Writes the copy into a run's temporary folder, and returns its path relative to the module's folder: TLC looks there even if the
     * path is absolute.
     */
    static String argument(TlaTools tools, ModelRun run, Path work) throws IOException {
        Path config = run.config();
        Path folder = Objects.requireNonNull(run.module().getParent());
        if (Files.isRegularFile(config) && Files.isDirectory(folder)) {
            Path copy = Files.createDirectories(work.resolve("config")).resolve(config.getFileName().toString());
            config = OutputFile.writeString(copy, text(tools, run)).toRealPath();
            folder = folder.toRealPath();
        }
        try {
            return folder.relativize(config).toString();
        } catch (IllegalArgumentException differentDrives) {
            return run.config().toString();
        }
    }
}
