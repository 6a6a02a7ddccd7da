package tlc2.tool.extension;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.output.StatePrinter;
import tlc2.tool.TLCStateInfo;

/**
 * Prints the cycle of a liveness counterexample. If TLC's path reaches the cycle's first state again before it ends, TLC prints that state
 * a second time and calls the rest stuttering. So each state of the cycle is held back until it is known not to be the last.
 */
@NullMarked
public final class Lassos {
    private static final ThreadLocal<@Nullable TLCStateInfo> HELD = new ThreadLocal<>();

    private Lassos() {
    }

    /** Replaces the printing of a state of the cycle, other than its first. */
    public static void state(TLCStateInfo state) {
        flush();
        HELD.set(state);
    }

    /** Replaces the printing of the step back to the cycle's first state. */
    public static void loop(TLCStateInfo first, long number) {
        flush();
        StatePrinter.printBackToState(first, number);
    }

    /** Replaces the printing of stuttering, which is right only for a cycle of one state. */
    public static void stuttering(int number) {
        TLCStateInfo firstAgain = take();
        if (firstAgain == null) {
            StatePrinter.printStutteringState(number);
        } else {
            StatePrinter.printBackToState(firstAgain, number);
        }
    }

    private static void flush() {
        TLCStateInfo held = take();
        if (held != null) {
            StatePrinter.printState(held);
        }
    }

    private static @Nullable TLCStateInfo take() {
        TLCStateInfo held = HELD.get();
        HELD.remove();
        return held;
    }
}
