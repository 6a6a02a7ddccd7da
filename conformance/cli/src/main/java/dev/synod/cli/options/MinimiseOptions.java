package dev.synod.cli.options;

import dev.synod.replay.minimise.SmallerTraces;
import dev.synod.replay.minimise.SmallerTraces.Written;
import dev.synod.replay.run.OptionStyle;
import dev.synod.spec.text.Durations;
import dev.synod.spec.text.UnusableInputException;
import java.nio.file.Path;
import picocli.CommandLine.Option;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The options for making failing traces small. */
public final class MinimiseOptions {

    @Option(names = "--minimise", description = "Shrink a failing trace to NAME.min.ndjson, which fails for the same reason.")
    private boolean minimise;

    @Option(names = "--out", paramLabel = "FILE", description = "The file for the shrunk trace; only with a single trace.")
    private Path out;

    @Option(names = "--test-class", paramLabel = "CLASS",
            description = "Write a JUnit test that expects the shrunk trace to fail in the same way.")
    private String junit;

    @Option(names = "--minimise-time-limit", paramLabel = "TIME",
            description = "The time limit for shrinking a trace, rounded up to seconds. Default: 1m")
    private String time;

    /** Returns whether failing traces are to be made small. */
    public boolean wanted() {
        if (!minimise && (out != null || junit != null || time != null)) {
            throw new UnusableInputException(out != null ? "--out" : junit != null ? "--test-class" : "--minimise-time-limit",
                    "the option without --minimise", "--minimise as well", "add it, or leave the option out");
        }
        return minimise;
    }

    /** Returns what makes the traces small and writes them. */
    public SmallerTraces traces() {
        Long seconds = time == null ? null : Long.valueOf(Durations.seconds("--minimise-time-limit", time));
        return new SmallerTraces(new SmallerTraces.Wanted(out, junit, seconds, false), OptionStyle.COMMAND_LINE);
    }

    /** Returns the result of shrinking a trace as JSON. */
    public static ObjectNode json(Path trace, Written written) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("trace", trace.toString());
        json.put("minimised", written.file().toString());
        json.put("events", written.small().events().size());
        json.put("from", written.small().from());
        json.put("replays", written.small().replays());
        json.put("minimal", written.small().minimal());
        if (written.test() != null) {
            json.put("test", written.test().toString());
        }
        return json;
    }
}
