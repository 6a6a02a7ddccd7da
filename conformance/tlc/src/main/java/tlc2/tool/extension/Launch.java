package tlc2.tool.extension;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import tlc2.TLCGlobals;
import tlc2.output.MP;
import util.Assert;
import util.ToolIO;

/** What the launcher and the code in TLC's virtual machine agree on: system properties, and the marks in messages. */
@NullMarked
public final class Launch {
    /** The name under ALIAS. */
    public static final String ALIAS = "synod.tlc.alias";
    /** The names under POSTCONDITION, separated by commas. */
    public static final String POSTCONDITIONS = "synod.tlc.postconditions";
    /** The name under _PERIODIC. */
    public static final String PERIODIC = "synod.tlc.periodic";
    /** The names under _POSSIBLE, separated by commas. */
    public static final String POSSIBLE = "synod.tlc.possible";
    /** The size of the largest set that a worker of a distributed search enumerates; empty for TLC's default. */
    public static final String SET_BOUND = "synod.tlc.setBound";
    /** The start of the warning that names the line of a log at which a counterexample ends. */
    public static final String LOG_LINE = "The counterexample ends ";
    /** The modules that come from the bundled library or the CommunityModules jar, separated by commas. */
    public static final String LIBRARY = "synod.tlc.library";
    /** The permitted effects, separated by commas. */
    public static final String ALLOWED = "synod.tlc.allowed";
    /** True in a run of a check, which gets frequent progress reports and starts with one worker. */
    public static final String SUPERVISED = "synod.tlc.supervised";
    /** The effect of writing files. */
    public static final String WRITE = "write";
    /** The effect of starting programs. */
    public static final String EXEC = "exec";
    /** Precedes a feature that only a newer TLC has, up to the end of the line. */
    public static final String UNSUPPORTED = "The bundled TLC lacks ";
    /** Precedes an effect that the user has not permitted, up to the end of the line. */
    public static final String FORBIDDEN = "Permission is needed: ";
    /** Precedes a JSON number that is not a 32-bit integer, up to the closing parenthesis. */
    public static final String JSON_NUMBER = "JsonNumber(";

    private Launch() {
    }

    static List<String> names(String property) {
        return Arrays.stream(System.getProperty(property, "").split(",")).filter(name -> !name.isEmpty()).toList();
    }

    static RuntimeException unsupported(String feature) {
        return error(UNSUPPORTED + feature + "\n");
    }

    /** Returns an evaluation error. */
    static RuntimeException error(String message) {
        return new Assert.TLCRuntimeException(message);
    }

    /** Prints a message as TLC does, under a code that this version of TLC has no text for. */
    static void print(int code, int severity, String text) {
        if (!TLCGlobals.tool) {
            ToolIO.out.println((severity == MP.ERROR ? "Error: " : "Warning: ") + text);
            return;
        }
        ToolIO.out.println("@!@!@STARTMSG " + code + ":" + severity + " @!@!@\n" + text + "\n@!@!@ENDMSG " + code + " @!@!@");
    }
}
