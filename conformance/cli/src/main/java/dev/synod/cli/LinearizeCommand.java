package dev.synod.cli;

import dev.synod.cli.options.LibraryOptions;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.terminal.ExceptionStory;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.replay.history.Linearizer;
import dev.synod.replay.linearize.HistoryCheck;
import dev.synod.replay.report.TraceJson;
import dev.synod.replay.result.Timeline;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.text.Durations;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.trace.TraceFormatException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Checks a recorded history against a sequential specification. */
@NullMarked
@SuppressWarnings("NullAway.Init")
@Command(name = "linearize", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Check that a history of concurrent calls is linearizable with respect to a sequential specification.")
final class LinearizeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "HISTORY",
            description = "Invocations and completions in JSON or EDN, or a trace whose events have times.")
    private Path first;

    @Parameters(index = "1..*", paramLabel = "MORE", description = "More histories. Each file is checked alone.")
    private List<Path> more = new ArrayList<>();

    @Option(names = "--spec", paramLabel = "FILE",
            description = "The module, with an action for each kind of call. Default: the one in the trace header.")
    private @Nullable Path module;

    @Option(names = {"--cfg", "--config"}, paramLabel = "FILE",
            description = "Its TLC configuration. Default: the one with the module's name, unless a trace header gives the constants.")
    private @Nullable Path cfg;

    @Mixin
    private LibraryOptions library = new LibraryOptions();

    @Option(names = "--accept", paramLabel = "TEXT", description = "Accept a finding, as \"ID NAME: REASON\". Repeatable.")
    private List<String> accepted = new ArrayList<>();

    @Option(names = "--null", paramLabel = "NAME", description = "The constant that a result of null or nil stands for.")
    private @Nullable String nullIs;

    @Option(names = "--self", paramLabel = "NAME", description = "The parameter of the actions that is the calling process.")
    private @Nullable String self;

    @Option(names = "--time-limit", paramLabel = "TIME",
            description = "The time allowed for the search in each history; beyond it the verdict is unknown. Default: none")
    private @Nullable String timeLimit;

    @Option(names = "--hidden", paramLabel = "ACTION", split = ",", description = "Actions that may happen between the calls.")
    private List<String> hidden = new ArrayList<>();

    @Option(names = "--candidates", paramLabel = "N", defaultValue = "" + Linearizer.CANDIDATES,
            description = "The most states to follow at one event; beyond it the verdict is unknown. Default: ${DEFAULT-VALUE}")
    private int candidates;

    @Option(names = "--timeline", paramLabel = "FILE",
            description = "Write the calls around a failure to this file, whose name ends with " + Timeline.EXTENSION
                    + ", for synod report.")
    private @Nullable Path timeline;

    @Option(names = "--json", description = "Print the result as JSON; for several files, an array.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        List<Path> histories = Stream.concat(Stream.of(first), more.stream()).toList();
        if (module != null && !Files.isRegularFile(module)) {
            throw new UnusableInputException("--spec", module + " (no such file)", "a module (.tla)", "name its file");
        } else if (timeline != null && histories.size() > 1) {
            throw new UnusableInputException("--timeline", histories.size() + " histories", "one", "check that one alone, or use --json");
        } else if (candidates < 1) {
            throw new UnusableInputException("--candidates", Integer.toString(candidates), "a positive number", "correct it");
        } else if (timeline != null && !timeline.toString().endsWith(Timeline.EXTENSION)) {
            throw new UnusableInputException("--timeline", timeline.toString(), "a name that ends with " + Timeline.EXTENSION, "rename it");
        }
        Duration limit = timeLimit == null ? Duration.ZERO : Durations.parse("--time-limit", timeLimit);
        TraceRule rule = new TraceRule(accepted, false, "--accept");
        ArrayNode results = JsonNodeFactory.instance.arrayNode();
        List<Integer> statuses = new ArrayList<>();
        for (Path history : histories) {
            try {
                statuses.add(check(history, limit, rule, results));
            } catch (IOException | UnusableInputException | TraceFormatException | SpecException e) {
                if (histories.size() == 1) {
                    throw e;
                }
                statuses.add(new ExceptionStory().handleExecutionException(e, spec.commandLine(), spec.commandLine().getParseResult()));
                results.addObject().put("history", Words.path(history)).put("verdict", "unusable").put("message", e.getMessage());
            }
        }
        if (json) {
            spec.commandLine().getOut().println((histories.size() == 1 ? results.get(0) : results).toPrettyString());
            spec.commandLine().getOut().flush();
        }
        return Stream.of(ExitCode.WRONG, ExitCode.UNUSABLE, ExitCode.UNDECIDED).map(ExitCode::status).filter(statuses::contains)
                .findFirst().orElse(ExitCode.AS_EXPECTED.status());
    }

    private int check(Path history, Duration limit, TraceRule rule, ArrayNode results) throws IOException {
        if (Files.isDirectory(history)) {
            throw new UnusableInputException(Words.path(history), "a directory", "a history", "name its file");
        }
        HistoryCheck.Request request = new HistoryCheck.Request(module, ReplayCommand.folders(null, List.of(history)), cfg,
                library.library(), library.java(), nullIs, hidden, candidates);
        HistoryCheck.Result result = HistoryCheck.of(history, request, self, limit, rule);
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            results.add(json(history, result));
        } else {
            result.lines().forEach(out::println);
        }
        out.flush();
        if (timeline != null && result.timeline() != null) {
            result.timeline().write(timeline);
        }
        return switch (result.verdict()) {
            case LINEARIZABLE -> ExitCode.AS_EXPECTED.status();
            case NOT_LINEARIZABLE -> ExitCode.WRONG.status();
            case UNKNOWN -> ExitCode.UNDECIDED.status();
        };
    }

    private static ObjectNode json(Path history, HistoryCheck.Result result) {
        ObjectNode all = JsonNodeFactory.instance.objectNode().put("history", Words.path(history))
                .put("verdict", result.verdict().name().toLowerCase(Locale.ROOT).replace('_', '-')).put("calls", result.calls())
                .put("message", String.join("\n", result.lines()));
        all.set("findings", TraceJson.findings(result.findings(), Words.path(history)));
        ArrayNode order = all.putArray("order");
        result.order().forEach(order::add);
        return all.set("timeline", result.timeline() == null ? null : result.timeline().json());
    }
}
