package dev.synod.trace.binding;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The places in the program that have logged the events of one trace. Any thread may use it. */
@NullMarked
public final class CallSites {
    /** The call of log() is often in a helper, so its caller is kept too. */
    private static final int FRAMES = 2;
    private static final List<String> LIBRARIES = List.of("dev.synod.agent.", "java.", "jdk.", "org.junit.");

    private final Map<List<Object>, List<StackTraceElement>> sites = new HashMap<>();
    private final List<List<StackTraceElement>> byEvent = new ArrayList<>();

    /** Returns the innermost frames of the program on the calling thread. */
    public List<StackTraceElement> here() {
        List<StackFrame> frames = StackWalker.getInstance()
                .walk(stack -> stack.dropWhile(frame -> isTracer(frame) || isLibrary(frame)).limit(FRAMES)
                        .filter(frame -> !isLibrary(frame)).toList());
        List<Object> key = new ArrayList<>();
        frames.forEach(frame -> key.addAll(List.of(frame.getClassName(), frame.getMethodName(),
                frame.getByteCodeIndex())));
        synchronized (this) {
            // Finding a line takes long, and a run has few sites.
            return sites.computeIfAbsent(key, unused -> frames.stream().map(StackFrame::toStackTraceElement).toList());
        }
    }

    private static boolean isTracer(StackFrame frame) {
        return frame.getClassName().startsWith("dev.synod.trace.");
    }

    private static boolean isLibrary(StackFrame frame) {
        return LIBRARIES.stream().anyMatch(frame.getClassName()::startsWith);
    }

    /** Adds the site of the next event that is written. */
    public synchronized void add(List<StackTraceElement> site) {
        byEvent.add(site);
    }

    /** Returns the frames that logged the event with a number, innermost first. */
    public synchronized Optional<List<StackTraceElement>> of(long event) {
        return event < 1 || event > byEvent.size() ? Optional.empty()
                : Optional.of(byEvent.get((int) event - 1)).filter(frames -> !frames.isEmpty());
    }
}
