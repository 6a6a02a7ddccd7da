package dev.synod.tlc.output;

import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Corrects the exit status of a TLC that prints an evaluation error and exits with 0 (tlaplus/tlaplus#1440). */
@NullMarked
public final class PrintedErrors implements Consumer<String> {
    /** TLC's own status for a specification that it cannot evaluate. */
    private static final int FAILURE_SPEC_EVAL = 75;
    private static final Pattern CODED = Pattern.compile("@!@!@STARTMSG (\\d{1,9}):1 @!@!@");
    /** A violation is no such error: with {@code -continue}, TLC exits with 0 after it on purpose. */
    private static final Pattern PLAIN = Pattern.compile(
            "Error: (?!.* (?:is|was|were) violated|Deadlock reached|The behavior up to|The following behavior).*");

    private volatile boolean failed;

    /** Takes the next line that TLC printed, with or without {@code -tool}. */
    @Override
    public void accept(String line) {
        Matcher coded = CODED.matcher(line);
        if (coded.matches() ? isFailure(Integer.parseInt(coded.group(1))) : PLAIN.matcher(line).matches()) {
            failed = true;
        }
    }

    private static boolean isFailure(int code) {
        return !MessageCode.isFinding(code) && !MessageCode.beginsBehaviour(code);
    }

    /** Returns the exit status to pass on, given TLC's. */
    public int status(int ofTlc) {
        return ofTlc == 0 && failed ? FAILURE_SPEC_EVAL : ofTlc;
    }
}
