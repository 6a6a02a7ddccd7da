package dev.synod.trace;

import dev.synod.trace.binding.EventWatcher;
import dev.synod.trace.binding.TestTrace;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One trace that a {@link Tracer} writes: the order of its events, their clocks, and the thread that writes them. */
@NullMarked
final class TraceLog implements TestTrace {
    /** The most events that wait in memory, and in production also the most clock entries and ids. */
    private static final int MOST_KEPT = 100_000;
    /** In production, the most bytes that the waiting events take, by {@link Content#size} and their clocks. */
    private static final long MOST_BYTES = 32L << 20;
    private static final int CLOCK_ENTRY_BYTES = 64;
    private static final long LINGER_NANOS = 5_000_000;
    /** The number of waiting events from which none waits for further messages of its thread. */
    private static final int MANY_HELD = 10_000;
    private static final int POLL_MILLIS = 5;
    /** How many milliseconds to wait at the end for steps that other threads have begun. */
    private static final int GRACE = 1_000;

    /**
     * What a description says about a trace.
     *
     * @param durable whether a step waits until it is written
     * @param synced  whether it also waits for the disk
     * @param rows    the variables that are logged row by row
     */
    record Settings(TraceHeader header, List<TraceNetwork> networks, boolean durable, boolean synced, ValueConversion conversion,
            List<LoggedConstant> logged, Map<String, Object> initial, List<String> rows, MessageParts parts) {}

    /** What an event says, with its arguments as JSON. */
    record Content(String action, String args, EventState state, Sends listed, EventDetails details, StepRows.Access access) {
        Content with(EventState other) {
            return new Content(action, args, other, listed, details, access);
        }

        Content uncertain() {
            return new Content(action, args, state, listed, new EventDetails(details.checks(), details.bindings(), details.othersOpen(),
                    details.stutter(), details.time(), true, false, details.instance()), access);
        }

        /** Estimates the memory that the values take by the length of their JSON. */
        long size() {
            long size = (long) args.length() + state.size();
            for (EventDetails.Check check : details.checks()) {
                size += ValueJson.text(check.value()).length();
            }
            if (!listed.messages().isEmpty()) {
                size += ValueJson.text(SentMessage.toValue(listed.messages())).length();
            }
            return details.bindings().isEmpty() ? size : size + ValueJson.text(details.bindings()).length();
        }

        /** Later stamps have counted the event, so it cannot be left out. It becomes a stuttering step. */
        Content discarded() {
            EventDetails.Instance instance = details.instance();
            EventDetails stuttering = new EventDetails(List.of(), Map.of(), false, true, details.time())
                    .withInstance(instance == null ? null : new EventDetails.Instance(instance.key(), instance.constants(), false));
            return new Content(action, "{}", EventState.NONE, Sends.NONE, stuttering, StepRows.Access.NONE);
        }
    }

    /** An event's place in the order. Neither it nor a later one is written while it is reserved. */
    static final class Slot implements ReadOrder.Event {
        final Stamp stamp;
        private final long n;
        private final @Nullable String node;
        private final Thread thread = Thread.currentThread();
        private Map<String, Value> ids = Map.of();
        private long began;
        private long ended;
        private Content content;
        private boolean reserved;
        /** The rows of a discarded step; null for other steps. */
        private @Nullable StepRows discardedRows;
        private boolean outlivesTest;
        /** Null if the tracer has no wrapped transport. */
        private @Nullable Outbox outbox;
        private @Nullable Runnable whenWritten;
        /** Counted only in production. */
        private long bytes;

        private Slot(long n, @Nullable String node, Stamp stamp, Content content, boolean reserved) {
            this.n = n;
            this.node = node;
            this.stamp = stamp;
            this.content = content;
            this.reserved = reserved;
        }

        @Override
        public long began() {
            return began;
        }

        @Override
        public long ended() {
            return ended;
        }

        @Override
        public StepRows.Access access() {
            return content.access;
        }

        @Override
        public boolean isUncertain() {
            return reserved || content.details.optional();
        }

        @Override
        public @Nullable String node() {
            return node;
        }

        @Override
        public Map<String, Long> clock() {
            return stamp.clock();
        }
    }

    final LoggedConstant.Ids ids;
    final TracerWatch watch;

    private final Settings settings;
    private final OutputStream out;
    private final TraceOutput output;
    private final TraceWriter writer;
    /** Held until the file is closed; Java forgets a lock that nobody refers to. */
    @SuppressWarnings({"FieldCanBeLocal", "UnusedVariable"})
    private final @Nullable FileLock lock;
    /** In production, what to do once the trace has stopped; null if the trace is not bounded. */
    private final @Nullable Runnable whenStopped;
    private final Map<String, TreeMap<String, Long>> clocks = new HashMap<>();
    private final Queue<Slot> waiting = new ArrayDeque<>();
    /** The events that have left the queue and are not written yet. */
    private final ReadOrder<Slot> ordered = new ReadOrder<>();
    private final WrittenValues lastValues;
    /** The times at which the reads began that are not in the queue yet. Such a read may be put before the events that come meanwhile. */
    private final Set<Long> openReads = new HashSet<>();
    private final TraceHeader firstHeader;
    /** Whether the header gets the logged ids at the end. A trace with rows is read twice anyway, so its header stays. */
    private final boolean headerChanges;
    /** How many steps of each action were begun and have no outcome yet. */
    private final Map<String, Integer> open = new TreeMap<>();
    /** Whether the trace is read only once it is closed, so that an event can wait for its messages and needs just one line. */
    private final boolean readAtEnd;
    private final OpenEvents openEvents = new OpenEvents();
    private final Thread thread;
    /** How many sends have waited to be written, how many of them the current batch covers, and how many are written. */
    private long sendsAwaited;
    private long sendsTaken;
    private long sendsWritten;
    private long ticks;
    private long clockEntries;
    private long waitingBytes;
    private long logged;
    private long written;
    private boolean closed;
    private boolean stopped;
    private @Nullable RuntimeException failure;
    /** Why the first step is missing that the program wanted to log; null if none is. */
    private @Nullable String refused;

    /** Begins a trace. Of the file that is behind the stream, it takes as much as there is. */
    TraceLog(Settings settings, OutputStream out, @Nullable Path path, @Nullable RandomAccessFile regular, @Nullable FileLock lock,
            @Nullable Runnable whenStopped) {
        this.settings = settings;
        this.out = out;
        this.lock = lock;
        this.whenStopped = whenStopped;
        ids = new LoggedConstant.Ids(settings.logged, settings.conversion);
        if (!settings.logged.isEmpty()) {
            settings.initial.values().forEach(ids::convert);
        }
        lastValues = new WrittenValues(settings.header);
        watch = TracerWatch.open(settings.header, path);
        headerChanges = !settings.logged.isEmpty() && settings.rows.isEmpty();
        TraceHeader declared = settings.logged.isEmpty() ? settings.header : LoggedConstant.declaredIn(settings.header, settings.logged);
        firstHeader = declared.withNetworks(settings.networks);
        output = new TraceOutput(out, regular, headerChanges, watch.copy());
        readAtEnd = !settings.durable && out instanceof ByteArrayOutputStream;
        writer = new TraceWriter(output, firstHeader);
        writer.flush();
        thread = new Thread(this::write, "synod-tracer");
        thread.setDaemon(true);
        thread.start();
        watch.closeWith(this::close);
    }

    /** Begins a trace in a file. With something to do when it stops, it stops at a limit of memory and never waits for room. */
    static TraceLog to(Settings settings, Path file, @Nullable Runnable whenStopped) {
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                return new TraceLog(settings, new FileOutputStream(file.toFile()), file, null, null, whenStopped);
            }
            RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw");
            FileLock lock = TraceOutput.alone(opened, file);
            opened.setLength(0);
            return new TraceLog(settings, new FileOutputStream(opened.getFD()), file, opened, lock, whenStopped);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Notes that a step is under way, and returns whether the trace is still open. */
    synchronized boolean begin(String action) {
        open.merge(action, closed ? 0 : 1, Integer::sum);
        return !closed;
    }

    synchronized boolean isOpen() {
        return !closed;
    }

    /**
     * Converts a message and its addressees. It fails here, not on the tracer's thread, if they cannot be written.
     *
     * @param to a node or a collection of nodes; null if it is not known
     * @return its parts; none if it is outside the specification, or goes to an empty collection
     */
    List<SentMessage> messages(@Nullable Object to, @Nullable Object message) {
        Collection<?> nodes = to instanceof Collection<?> several ? several : Stream.ofNullable(to).toList();
        if (to != null && nodes.isEmpty()) {
            return List.of();
        }
        List<SentMessage> sent = new ArrayList<>(1);
        for (Object part : settings.parts.of(message)) {
            sent.add(new SentMessage(nodes.stream().map(this::addressee).toList(), content(part)));
        }
        ValueJson.text(SentMessage.toValue(sent));
        return Collections.unmodifiableList(sent);
    }

    private Value content(@Nullable Object message) {
        Value content;
        try {
            content = ids.convert(message);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + ". " + MessageParts.REMEDY, e);
        }
        if (Value.NULL.equals(content) && message != null && settings.header.nullConstant() == null) {
            throw new IllegalArgumentException("a converter returns null for the message " + message + ". " + MessageParts.REMEDY);
        }
        return content;
    }

    private Value addressee(Object node) {
        try {
            return ids.convert(node);
        } catch (IllegalArgumentException e) {
            // A node needs only a name, as in at().
            return Value.of(settings.conversion.name(node));
        }
    }

    /** Notes that a step has its outcome. */
    synchronized void end(String action) {
        open.merge(action, closed ? 0 : -1, Integer::sum);
    }

    /** Notes that a step is missing, so the trace gets no footer. */
    synchronized void refuse(String why) {
        refused = refused != null ? refused : why;
    }

    /** Like {@link #refuse}, and drops all later steps, which would look like violations. */
    synchronized void stop(String why) {
        refuse(why);
        if (!stopped && !closed && whenStopped != null) {
            whenStopped.run();
        }
        stopped = true;
    }

    /** Notes that a read begins, and returns the time, which is positive. */
    synchronized long beginRead() {
        ticks++;
        ordered.beginRead(ticks);
        openReads.add(ticks);
        return ticks;
    }

    /** Notes that a read will not be logged. */
    synchronized void abandonRead(long began) {
        ordered.abandonRead(began);
        openReads.remove(began);
        notifyAll();
    }

    /**
     * Gives an event the next place.
     *
     * @param node      null for an event without a node and a clock
     * @param readSince what {@link #beginRead} has returned; 0 for other steps
     * @param outbox    has the messages of wrapped transports; null if there are none
     * @throws UncheckedIOException if the tracer is durable, and this event or an earlier line could not be written
     */
    Slot append(@Nullable String node, Content content, List<Stamp> before, boolean reserved, long readSince, @Nullable Outbox outbox) {
        EventWatcher watcher = watch.events();
        Runnable whenWritten = watcher == null ? null : watcher.placing();
        synchronized (this) {
            Slot slot = append(node, content, before, reserved, readSince);
            boolean isQueued = !stopped;
            slot.whenWritten = whenWritten;
            slot.outbox = outbox;
            await(() -> settings.durable && isQueued && written < slot.n);
            if (written < slot.n) {
                requireDurability("The step " + content.action + " is not logged");
            }
            return slot;
        }
    }

    private Slot append(@Nullable String node, Content given, List<Stamp> before, boolean reserved, long readSince) {
        int unwritten = waiting.size() + ordered.size();
        if (whenStopped == null) {
            await(() -> waiting.size() >= MOST_KEPT && (closed || !waiting.element().reserved));
        } else if (unwritten >= MOST_KEPT || waitingBytes >= MOST_BYTES) {
            stop(given.action + " was dropped, because " + unwritten + " events of " + (waitingBytes >> 20)
                    + " MiB were waiting for the disk or for a reserved step");
        } else if (clockEntries >= MOST_KEPT || ids.size() >= MOST_KEPT) {
            stop(given.action + " was dropped, because the trace had " + MOST_KEPT + " ids or clock entries");
        }
        requireOpen(node, given);
        boolean isCertain = !reserved && !given.details.optional() && openReads.isEmpty();
        Content content = given.with(lastValues.next(node, given.state, isCertain, given.details.othersOpen()));
        openReads.remove(readSince);
        Map<String, Long> clock = node == null ? Map.of() : advanceClock(node, before);
        Slot slot = new Slot(++logged, node, new Stamp(clock), content, reserved);
        slot.ended = ++ticks;
        slot.began = readSince > 0 ? readSince : slot.ended;
        slot.ids = ids.takeFresh();
        if (!stopped) {
            slot.bytes = whenStopped == null ? 0 : content.size() + (long) CLOCK_ENTRY_BYTES * clock.size();
            waitingBytes += slot.bytes;
            waiting.add(slot);
            if (waiting.size() == 1) {
                notifyAll();
            }
        }
        return slot;
    }

    /**
     * Lets the tracer's thread write the messages that were added to an outbox. A durable tracer waits for that if their step is logged.
     *
     * @throws UncheckedIOException if the tracer is durable, and these messages or an earlier line could not be written
     */
    void writeSends(Outbox outbox) {
        if (!settings.durable) {
            announceSends();
            return;
        }
        boolean isLogged = outbox.isLogged();
        synchronized (this) {
            if (isLogged) {
                long ticket = ++sendsAwaited;
                // Only the first send of a batch has to wake the tracer's thread, and with it all threads that wait.
                if (ticket == sendsTaken + 1) {
                    notifyAll();
                }
                await(() -> sendsWritten < ticket);
                if (sendsWritten >= ticket) {
                    return;
                }
            }
            requireDurability("A message of the step " + outbox.action + " is not sent");
        }
    }

    /** Wakes the tracer's thread if an event that it has written needs a send line. */
    void announceSends() {
        if (openEvents.hasNews()) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    /** Throws if a durable tracer has failed to write. Each call gets an exception of its own, since none can suppress itself. */
    private void requireDurability(String consequence) {
        if (!settings.durable || failure == null) {
            return;
        }
        String message = consequence + ", because the durable trace cannot be written: " + failure.getMessage();
        throw failure instanceof UncheckedIOException unwritten ? new UncheckedIOException(message, unwritten.getCause())
                : new IllegalStateException(message, failure);
    }

    private Map<String, Long> advanceClock(String node, List<Stamp> before) {
        TreeMap<String, Long> clock = clocks.computeIfAbsent(node, n -> new TreeMap<>());
        clockEntries -= clock.size();
        before.forEach(stamp -> stamp.clock().forEach((other, count) -> clock.merge(other, count, Math::max)));
        clock.merge(node, 1L, Long::sum);
        clockEntries += clock.size();
        return clock;
    }

    /** Gives a reserved place its outcome and ends its step, unless it has one. */
    synchronized void settle(Slot slot, Content content) {
        if (!slot.reserved) {
            return;
        }
        requireOpen(slot.node, content);
        slot.content = content;
        slot.reserved = false;
        slot.ended = ++ticks;
        end(content.action);
        notifyAll();
    }

    /** Like {@link #settle}, for a step with these rows that did not happen. */
    synchronized void discard(Slot slot, StepRows rows) {
        if (slot.reserved && !slot.outlivesTest) {
            slot.discardedRows = rows;
        }
        settle(slot, slot.content.discarded());
    }

    /**
     * Lets the rows of a discarded step start at its old values, so that a change which survives the rollback is found. The event is
     * optional, because these values may be those of an earlier step of the same transaction.
     */
    private void addOldValues(Slot slot) {
        Map<String, Value> state = slot.discardedRows == null ? Map.of() : slot.discardedRows.undone(row -> !ordered.holds(row));
        if (!state.isEmpty()) {
            slot.content = slot.content.with(EventState.whole(state)).uncertain();
        }
    }

    @Override
    public synchronized void ignoreRollback() {
        reservedByThisThread().forEach(slot -> slot.outlivesTest = true);
    }

    @Override
    public boolean hasOnlyRows() {
        return !settings.rows.isEmpty() && settings.header.observed().isEmpty() && settings.rows.containsAll(settings.header.shared())
                && settings.initial.isEmpty();
    }

    @Override
    public synchronized boolean hasReservedSteps() {
        return !reservedByThisThread().isEmpty();
    }

    @Override
    public synchronized void keepReservedSteps() {
        reservedByThisThread().forEach(slot -> settle(slot, slot.content));
    }

    private List<Slot> reservedByThisThread() {
        return waiting.stream().filter(slot -> slot.reserved && slot.thread.equals(Thread.currentThread())).toList();
    }

    private void requireOpen(@Nullable String node, Content content) {
        if (closed) {
            throw watch.late(new IllegalStateException("The trace is closed. Log the step " + content.action + " before, or keep the "
                    + "tracer open. It was taken at " + Objects.requireNonNullElse(node, TraceEvent.NOBODY) + ", with the arguments "
                    + content.args + " and the state " + content.state.text() + "."));
        }
    }

    private boolean canWrite() {
        return !waiting.isEmpty() && (closed || !waiting.element().reserved && !awaitsMessages(waiting.element()));
    }

    private boolean awaitsMessages(Slot slot) {
        return readAtEnd && slot.outbox != null && waiting.size() < MANY_HELD && !slot.outbox.isClosed();
    }

    /** Waits while that holds, unless writing has failed. */
    private void await(BooleanSupplier condition) {
        boolean interrupted = false;
        while (failure == null && condition.getAsBoolean()) {
            try {
                wait(Thread.currentThread().equals(thread) ? millisToNextPoll() : 0);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns 0 if there is nothing to poll. Nobody reports that the outbox of a waiting event has closed, or that a thread has ended. */
    private long millisToNextPoll() {
        return !waiting.isEmpty() && waiting.element().outbox != null ? POLL_MILLIS : openEvents.millisToNextPoll();
    }

    /** Writes the waiting events, on the tracer's thread. */
    private void write() {
        try {
            for (boolean isLast = false; !isLast;) {
                List<Slot> batch;
                synchronized (this) {
                    batch = next();
                    isLast = closed;
                }
                writeSendLines(isLast);
                for (Slot slot : batch) {
                    writeEvent(slot, isLast);
                }
                writer.flush();
                if (settings.synced) {
                    ((FileOutputStream) out).getFD().sync();
                }
                synchronized (this) {
                    written = writer.events();
                    sendsWritten = isLast ? Long.MAX_VALUE : sendsTaken;
                    notifyAll();
                }
                if (!settings.durable && !isLast) {
                    // Otherwise a busy program pays for a wake-up and a write with nearly every event.
                    LockSupport.parkNanos(LINGER_NANOS);
                }
            }
        } catch (IOException e) {
            fail(() -> new UncheckedIOException(e));
        } catch (RuntimeException e) {
            fail(() -> e);
        } catch (OutOfMemoryError e) {
            // Otherwise the events so far would get a footer, and pass for the whole run.
            fail(() -> new IllegalStateException("The tracer ran out of memory, so the trace is incomplete and its verdict is unknown. "
                    + "Raise the Java heap (-Xmx), or log smaller values.", e));
        } catch (Error e) {
            // Otherwise a durable step would wait for ever.
            fail(() -> new IllegalStateException("The tracer's thread has failed, so the trace is incomplete: " + e, e));
        }
    }

    private synchronized void fail(Supplier<RuntimeException> why) {
        waiting.clear();
        failure = why.get();
        stop("was not written");
        notifyAll();
    }

    private void writeEvent(Slot slot, boolean isLast) {
        Content event = slot.reserved ? slot.content.uncertain() : slot.content;
        long n = writer.events() + 1;
        Outbox.Part part = slot.outbox == null ? Outbox.Part.NONE : openEvents.take(n, slot.outbox, isLast);
        Sends sends = slot.outbox == null ? event.listed : event.listed.plus(part.sends());
        String node = Objects.requireNonNullElse(slot.node, TraceEvent.NOBODY);
        String clock = slot.node == null ? null : slot.stamp.json();
        writer.writeJson(n, node, clock, event.action, event.args, event.state.text(), event.state.isRelative(), sends, event.details,
                withIdsOf(part, slot.ids), part.open());
        if (slot.whenWritten != null) {
            slot.whenWritten.run();
        }
    }

    private void writeSendLines(boolean isLast) {
        openEvents.takeNews(isLast, (n, part) -> writer.writeSends(n, part, withIdsOf(part, Map.of())));
    }

    /** Adds the ids that no event has taken yet. Those of a message must not wait for an event that a killed program never logs. */
    private Map<String, Value> withIdsOf(Outbox.Part part, Map<String, Value> taken) {
        if (readAtEnd || settings.logged.isEmpty() || part.sends().messages().isEmpty()) {
            return taken;
        }
        Map<String, Value> all = new LinkedHashMap<>(taken);
        ids.takeFresh().forEach((constant, fresh) -> all.merge(constant, fresh, (some, more) -> Value.tup(
                Stream.of(some, more).flatMap(array -> ((Value.Tup) array).elements().stream()).toList())));
        return all;
    }

    private boolean hasSendLines() {
        openEvents.pollEndedThreads();
        return sendsAwaited > sendsWritten || openEvents.hasNews();
    }

    /** Waits until there is something to write or the tracer is closed, and returns the events. */
    private synchronized List<Slot> next() {
        List<Slot> batch = new ArrayList<>();
        do {
            await(() -> !canWrite() && !ordered.hasNext() && !closed && !hasSendLines());
            while (canWrite()) {
                addOldValues(waiting.element());
                ordered.add(waiting.remove());
                takeOrdered(batch);
            }
            if (closed) {
                ordered.abandonReads();
            }
            takeOrdered(batch);
            notifyAll();
        } while (batch.isEmpty() && !closed && !hasSendLines());
        sendsTaken = sendsAwaited;
        return batch;
    }

    private void takeOrdered(List<Slot> batch) {
        while (ordered.hasNext()) {
            Slot slot = ordered.next();
            waitingBytes -= slot.bytes;
            batch.add(slot);
        }
    }

    private List<String> unfinished() {
        return open.entrySet().stream().filter(action -> action.getValue() > 0).map(Map.Entry::getKey).toList();
    }

    /** Takes no more steps, once none is under way. A forgotten one never ends. Returns false if the trace was closed before. */
    private boolean shut() {
        for (int waited = 0; ; waited++) {
            synchronized (this) {
                if (closed) {
                    return false;
                } else if (waited == GRACE || refused != null || unfinished().isEmpty()) {
                    closed = true;
                    if (!unfinished().isEmpty()) {
                        refuse(String.join(", ", unfinished()) + " was begun with step() and not ended with log() or discard()");
                    }
                    notifyAll();
                    return true;
                }
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Override
    public void close() {
        if (!shut()) {
            return;
        }
        LockSupport.unpark(thread);
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        try (writer) {
            if (failure != null) {
                throw failure;
            }
            if (headerChanges) {
                output.replace(firstHeader, ids.addedTo(settings.header).withNetworks(settings.networks));
            }
            if (refused != null) {
                throw new IllegalStateException("The trace is not complete: a step " + refused + ". It has no footer, so it will be treated"
                        + " as incomplete.");
            }
            writer.finish();
        }
    }
}
