package dev.synod.cli;

import dev.synod.cli.options.ClassPathOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.options.TargetOptions;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.text.Durations;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.trace.ValueJson;
import dev.synod.web.step.ExpressionValue;
import dev.synod.web.step.StepException;
import dev.synod.web.step.StepTarget;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;
import synod.shaded.jackson.databind.util.RawValue;

/** Evaluates an expression. */
@Command(name = "eval", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Evaluate a TLA+ expression, alone, in a module, or in a state of a trace.",
        footer = {"", "The exit status is 0 for any single value, also FALSE. It is 3 if the value depends on what the target leaves open, "
                + "or a limit is reached."})
@NullMarked
final class EvalCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "EXPRESSION", description = "The expression. Write '--' before one that begins with a minus.")
    private String expression = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "TARGET", description = "A module, configuration or algorithm, whose initial "
            + "state gives the variables their values; or a trace, log, counterexample or ALGORITHM/RUN. Default: the standard modules")
    private @Nullable String target;

    @Option(names = "--at", paramLabel = "N", description = "The event of a trace after which it is evaluated; 0 for the initial state. "
            + "Primes refer to the step of this event. Default: the last valid event")
    private @Nullable Integer event;

    @Option(names = "--time-limit", paramLabel = "TIME", description = "The time limit, rounded up to seconds. Default: 1m")
    private String timeLimit = "1m";

    @Option(names = "--json", description = "Print the result as JSON, with the value as a trace would have it.")
    private boolean json;

    @Mixin
    private TargetOptions options = new TargetOptions();

    @Mixin
    @SuppressWarnings("UnusedVariable") // Main applies it.
    private ClassPathOption classPath = new ClassPathOption();

    @Override
    public Integer call() throws IOException {
        int seconds = Durations.seconds("--time-limit", timeLimit);
        if (seconds < 1) {
            throw new UnusableInputException("--time-limit", timeLimit, "1s or more", "correct it");
        } else if (target == null && options.isGiven()) {
            throw new UnusableInputException("synod eval", "options of a target, but no target", "EXPRESSION TARGET", "name the target");
        }
        PrintWriter out = spec.commandLine().getOut();
        ObjectNode result = JsonNodeFactory.instance.objectNode().put("expression", expression);
        ExpressionValue value;
        List<String> texts;
        try {
            value = ExpressionValue.of(expression, target == null ? null : StepTarget.of(target, options.of(target)), event,
                    Duration.ofSeconds(seconds), warning -> warn(warning, result));
            texts = value.texts();
        } catch (StepException e) {
            if (!json) {
                throw e;
            }
            out.println(result.put("verdict", e.isLimit() ? "unknown" : "malformed").put("error", e.getMessage()).toPrettyString());
            return (e.isLimit() ? ExitCode.UNDECIDED : ExitCode.UNUSABLE).status();
        } catch (SpecException e) {
            if (json) {
                // The warnings so far may be these errors, which a constant expression tolerates.
                result.remove("findings");
                RefusedException.behind(e).forEach(error -> result.withArray("findings").addPOJO(error.fields()));
                out.println(result.put("verdict", "malformed").put("error", e.getMessage()).toPrettyString());
            }
            throw e;
        }
        if (json) {
            result.put("verdict", value.isDecided() ? "ok" : "unknown").put("place", value.place().isEmpty() ? null : value.place());
            if (value.isDecided()) {
                result.put("text", texts.get(0));
                Optional.ofNullable(value.bound()).ifPresent(bound -> result.put("bounded", bound));
                value.plain().ifPresent(plain -> result.putRawValue("value", new RawValue(ValueJson.text(plain))));
            } else {
                texts.forEach(result.putArray("possible")::add);
            }
            out.println(result.toPrettyString());
        } else if (value.isDecided()) {
            out.println(texts.get(0) + (value.bound() == null ? "" : " \\* bounded: " + value.bound()));
            if (event == null && !value.place().isEmpty()) {
                spec.commandLine().getErr().println("evaluated " + value.place());
                spec.commandLine().getErr().flush();
            }
        } else {
            out.println("unknown: several states are possible " + value.place() + ". Values in some of them:");
            texts.forEach(text -> out.println("  " + text));
        }
        return (value.isDecided() ? ExitCode.AS_EXPECTED : ExitCode.UNDECIDED).status();
    }

    private void warn(Finding warning, ObjectNode result) {
        if (json) {
            result.withArray("findings").addPOJO(warning.fields());
        } else {
            spec.commandLine().getErr().println("warning: " + warning);
            spec.commandLine().getErr().flush();
        }
    }
}
