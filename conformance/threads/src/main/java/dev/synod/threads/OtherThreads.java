package dev.synod.threads;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;
import org.jetbrains.kotlinx.lincheck.runner.ExecutionPart;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import org.jetbrains.lincheck.util.AnalysisSectionsKt;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Recognises the calls that hand work to a thread which Lincheck does not control. It controls those that one execution starts. */
@NullMarked
final class OtherThreads {
    private static final Set<String> SUBMISSIONS = Set.of("execute", "submit", "invoke", "invokeAll", "invokeAny", "schedule",
            "scheduleAtFixedRate", "scheduleWithFixedDelay", "scheduleDelayedTask");

    private final Managed managed;
    private final boolean traced;
    /** Whether each pool already had threads when this execution first called it. */
    private final IdentityHashMap<Object, Boolean> older = new IdentityHashMap<>();
    private final Set<Integer> notified = new HashSet<>();

    OtherThreads(Managed managed, boolean traced) {
        this.managed = managed;
        this.traced = traced;
    }

    /** Returns why the scheduler cannot follow a call, and what to do about it; null if it can. */
    @Nullable String obstacle(@Nullable Object receiver, @Nullable Object[] arguments, String owner, String method) {
        if (owner.startsWith("java.") && (method.equals("startVirtualThread") || method.equals("newVirtualThreadPerTaskExecutor"))
                || receiver != null && isVirtual(receiver.getClass().getName())) {
            return because("virtual threads", "Use platform threads in this test");
        } else if (receiver instanceof ForkJoinPool && receiver.equals(ForkJoinPool.commonPool()) && SUBMISSIONS.contains(method)
                || receiver instanceof ForkJoinTask && method.equals("fork") && !ForkJoinTask.inForkJoinPool()) {
            return because("the common pool, which parallel streams and the delays of CompletableFuture use",
                    "Use an executor that the test creates");
        } else if ((receiver instanceof ThreadPoolExecutor || receiver instanceof ForkJoinPool)
                && older.computeIfAbsent(receiver, OtherThreads::hasHadThreads) && SUBMISSIONS.contains(method)) {
            return outside("an executor that outlives one schedule, such as one in a field", "Create the executor");
        } else if (receiver instanceof Timer && SUBMISSIONS.contains(method) && managed.threads.getRegisteredThreads().values().stream()
                .noneMatch(thread -> thread.getClass().getName().equals("java.util.TimerThread"))) {
            return outside("a Timer that was created before the schedule", "Create it");
        }
        Object other = method.equals("join") ? receiver : null;
        if (method.equals("unpark") && owner.equals(LockSupport.class.getName())) {
            other = arguments[0];
        }
        if (other instanceof Thread thread && thread.isAlive() && !managed.controls(thread)) {
            return earlier(thread.getName());
        }
        boolean handsOver = receiver instanceof Thread && method.equals("start")
                || (receiver instanceof ThreadPoolExecutor || receiver instanceof ForkJoinPool) && SUBMISSIONS.contains(method);
        return handsOver && managed.part() == ExecutionPart.POST ? ownThreads() : null;
    }

    void onNotify(Object monitor) {
        notified.add(System.identityHashCode(monitor));
    }

    /** Returns the obstacle if a thread really waits for a notification that was only simulated; otherwise null. */
    @Nullable String missedNotification() {
        if (notified.isEmpty()) {
            return null;
        }
        ThreadMXBean all = ManagementFactory.getThreadMXBean();
        return Arrays.stream(all.getThreadInfo(all.getAllThreadIds())).filter(thread -> thread != null && thread.getLockInfo() != null
                && thread.getThreadState() != Thread.State.BLOCKED && notified.contains(thread.getLockInfo().getIdentityHashCode()))
                .map(thread -> earlier(thread.getThreadName())).findFirst().orElse(null);
    }

    private String earlier(String thread) {
        return outside("the thread \"" + thread + "\", which was started before the schedule", "Start it");
    }

    /** Returns the obstacle for a driver that needs its own threads in a part of a scenario where none are switched. */
    String ownThreads() {
        return outside("the object's own threads or executor before and after the concurrent calls", "");
    }

    private static boolean isVirtual(String type) {
        return type.startsWith("java.lang.") && type.contains("VirtualThread");
    }

    private static boolean hasHadThreads(Object pool) {
        return pool instanceof ThreadPoolExecutor executor ? executor.getLargestPoolSize() > 0 : ((ForkJoinPool) pool).getPoolSize() > 0;
    }

    private String outside(String what, String remedy) {
        return because(what, traced ? remedy + " in the test method" : "Run that work on the calling thread, as Runnable::run does");
    }

    private String because(String what, String remedy) {
        return "the scheduler cannot control " + what + ". " + remedy + ", or "
                + (traced ? "remove the attribute schedules" : "use the stress mode");
    }

    /** Runs a task of the common pool on a thread of its own, as {@code CompletableFuture} does where that pool is small. */
    void startInsteadOfCommonPool(Runnable task) {
        LincheckInstrumentation.INSTANCE.ensureClassHierarchyIsTransformed(Thread.class);
        Thread thread = new Thread(task, "common pool");
        thread.setDaemon(true);
        managed.share(task);
        AnalysisSectionsKt.leaveIgnoredSection();
        try {
            thread.start();
        } finally {
            AnalysisSectionsKt.enterIgnoredSection();
        }
    }
}
