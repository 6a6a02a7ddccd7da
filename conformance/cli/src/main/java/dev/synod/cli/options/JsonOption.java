package dev.synod.cli.options;

import java.io.PrintWriter;
import java.io.Writer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The option {@code --json}. A command prints to {@link #text} and fills {@link #result}, and the user gets one of the two. */
@NullMarked
public final class JsonOption {
    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    private final ObjectNode result = JsonNodeFactory.instance.objectNode();

    /** Returns whether the option was given. */
    public boolean wanted() {
        return json;
    }

    /** Returns the writer for the result as text, which discards it if JSON is wanted. */
    public PrintWriter text() {
        return json ? new PrintWriter(Writer.nullWriter()) : spec.commandLine().getOut();
    }

    /** Returns the writer for lines that are shown in either case. With JSON, that is standard error. */
    public PrintWriter notices() {
        return json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    }

    /** Returns the object that {@link #finish} prints. */
    public ObjectNode result() {
        return result;
    }

    /** Prints the result if JSON is wanted, with the verdict of an exit status, and returns that status. */
    public int finish(int status) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(withVerdict(status).setAll(result).toPrettyString());
        }
        out.flush();
        return status;
    }

    /** Returns a new object whose key {@code verdict} names an exit status. */
    public static ObjectNode withVerdict(int status) {
        return JsonNodeFactory.instance.objectNode().put("verdict", switch (status) {
            case 0 -> "ok";
            case 1 -> "failed";
            case 2 -> "invalid";
            default -> "unknown";
        });
    }
}
