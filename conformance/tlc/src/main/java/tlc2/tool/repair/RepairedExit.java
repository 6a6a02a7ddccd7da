package tlc2.tool.repair;

import java.lang.reflect.Field;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.output.EC;
import tlc2.tool.AbstractChecker;
import tlc2.tool.TLCState;

/** Makes TLC report an error that a worker finds after {@code TLCSet("exit", TRUE)}, in the step that it is still evaluating. */
@NullMarked
public final class RepairedExit {
    private RepairedExit() {
    }

    /**
     * Runs under the checker's lock before TLC records an error, and returns null so that TLC goes on. TLC assumes that a search which is
     * done has an error already. It drops the new one together with its state, so that the search looks complete.
     */
    public static @Nullable Object admitFirstError(AbstractChecker checker, @Nullable TLCState state, @Nullable TLCState successor,
            boolean keepsCallStack, int code) throws ReflectiveOperationException {
        boolean hasError = field("errState").get(checker) != null || field("errorCode").getInt(checker) != EC.NO_ERROR;
        if (!hasError) {
            field("done").setBoolean(checker, false);
        }
        return null;
    }

    private static Field field(String name) throws NoSuchFieldException {
        Field field = AbstractChecker.class.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Adds a simulation's result to its unbounded queue. TLC calls {@code put}, which fails once the exit has interrupted the worker. */
    public static void deliver(BlockingQueue<Object> results, Object result) {
        results.add(result);
    }
}
