package dev.synod.junit;

import dev.synod.files.OutputFile;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Tracer;
import dev.synod.trace.TracerWatch;
import dev.synod.trace.binding.CallSites;
import dev.synod.trace.binding.TestTrace;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Records the traces of one test, which {@link Conforms} holds to their specification afterwards. The recorder of a
 * {@code @BeforeAll} method or a constructor belongs to the class: its traces end and are validated after the last test.
 *
 * <p>Safe for use by several threads at once.
 */
public final class TraceRecorder {

    private final Path folder;
    private final String name;
    private final List<Path> files = new CopyOnWriteArrayList<>();
    private final List<TraceWriter> writers = new ArrayList<>();
    private final List<Tracer> tracers = new ArrayList<>();
    /** The tracers that the test made without this recorder, with copies of what they wrote. */
    private final Map<TracerWatch, ByteArrayOutputStream> adopted = new LinkedHashMap<>();
    /** The traces of the tracers on demand that have logged a step in this test. */
    private final Map<Object, Closeable> bound = new ConcurrentHashMap<>();
    private final List<Path> boundFiles = new ArrayList<>();
    private final Map<Closeable, Path> fileOfBound = new ConcurrentHashMap<>();
    /** The traces that end early because another has taken over their tracer. */
    private final Set<Path> handedOver = ConcurrentHashMap.newKeySet();
    /** Where the program has logged the events: of the adopted tracers, and of the files. */
    private final Map<TracerWatch, CallSites> sites = new HashMap<>();
    private final Map<Path, CallSites> sitesOfFiles = new ConcurrentHashMap<>();
    private final Incidents incidents;
    /** Counts the executions under a scheduler, whose threads may still log after one was broken off. */
    private final AtomicInteger execution = new AtomicInteger();
    private boolean ended;

    TraceRecorder(Path folder, String name, Incidents incidents) {
        this.incidents = incidents;
        this.folder = folder;
        this.name = name;
    }

    /**
     * Runs a simulation and records its trace.
     *
     * @return what the simulation came to; never null
     */
    public <S extends Record, M> SimulationResult<S> record(Simulation<S, M> simulation) {
        try (OutputStream out = new BufferedOutputStream(OutputFile.log(file()), 1 << 16)) {
            return simulation.record(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a writer for a trace of code that is no machine.
     *
     * <p>It is closed after the test. A trace that was not {@linkplain TraceWriter#finish() finished} by then is
     * incomplete.
     */
    public synchronized TraceWriter writer(TraceHeader header) {
        TraceWriter writer = TraceWriter.to(file(), header);
        writers.add(writer);
        return writer;
    }

    /**
     * Returns a tracer for code that is no machine. It is closed after the test, unless the test has closed it.
     *
     * @param description what the trace is about
     */
    public synchronized Tracer tracer(Tracer.Description description) {
        Tracer tracer = description.to(file());
        tracers.add(tracer);
        return tracer;
    }

    /**
     * Returns a file for a trace that something else writes, such as another process.
     *
     * @return a file that is not there, in a folder that is; never null
     */
    public synchronized Path file() {
        if (ended) {
            IllegalStateException late = new IllegalStateException("A trace was begun after " + name + " had ended, so it is not "
                    + "validated. Use the recorder of the running test.");
            incidents.add(late.getMessage(), late);
            throw late;
        }
        Path file = folder.resolve(name + "-" + (files.size() + 1) + ".ndjson");
        try {
            Files.createDirectories(folder);
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        files.add(file);
        return file;
    }

    /** Returns the files of all traces so far, in order. */
    public synchronized List<Path> files() {
        return List.copyOf(files);
    }

    /** Takes no lock, because other recorders ask while they hold theirs. */
    boolean hasFileOf(TracerWatch tracer) {
        return tracer.file() != null && files.stream().map(Path::toAbsolutePath).anyMatch(tracer.file().toAbsolutePath()::equals);
    }

    /** Watches a new tracer for late steps, and copies its trace unless that goes to a file of this recorder. */
    synchronized void claim(TracerWatch tracer) {
        if (ended) {
            return;
        } else if (!hasFileOf(tracer)) {
            adopted.put(tracer, new ByteArrayOutputStream());
        }
        CallSites located = new CallSites();
        tracer.locateSteps(located);
        if (hasFileOf(tracer)) {
            sitesOfFiles.put(tracer.file().toAbsolutePath().normalize(), located);
        } else {
            sites.put(tracer, located);
        }
        int own = execution.get();
        tracer.claim(late -> {
            if (own == execution.get()) {
                incidents.add("A step was logged after the trace of " + name + " had ended, so it is not validated. " + late.getMessage()
                        + " Let the test wait for its background work; a tracer that tests share comes from @BeforeAll or "
                        + "onDemand().", late);
            }
        }, adopted.get(tracer));
    }

    /** Returns the frames of the program that logged an event of a trace; empty if no tracer of this test has written it. */
    Optional<List<StackTraceElement>> siteOf(Path trace, long event) {
        return Optional.ofNullable(sitesOfFiles.get(trace.toAbsolutePath().normalize())).flatMap(located -> located.of(event));
    }

    /** Returns the open trace of a tracer on demand, or null. It takes no lock, since steps go on while the traces are closed. */
    Closeable traceOf(Object tracer) {
        return bound.get(tracer);
    }

    /** Begins the trace of a tracer on demand; null if the test has ended. */
    synchronized Closeable bind(Object tracer, Function<Path, Closeable> open) {
        return ended ? null : bound.computeIfAbsent(tracer, key -> {
            Path file = file();
            boundFiles.add(file);
            Closeable trace = open.apply(file);
            fileOfBound.put(trace, file);
            return trace;
        });
    }

    /** Gives no further steps of a tracer on demand to its trace. Steps that are under way can still end there. */
    void handOver(Object tracer) {
        Closeable trace = bound.remove(tracer);
        bound.put(new Object(), trace);
        handedOver.add(fileOfBound.get(trace));
    }

    boolean wasHandedOver(Path trace) {
        return handedOver.contains(trace);
    }

    /** Returns the open traces of tracers on demand. */
    Stream<TestTrace> boundTraces() {
        return bound.values().stream().map(TestTrace.class::cast);
    }

    /** Returns whether these are traces of tracers on demand, which begin with a step. */
    synchronized boolean wereBegunBySteps(List<Path> traces) {
        return boundFiles.containsAll(traces);
    }

    private void release(Object tracer) {
        try {
            bound.get(tracer).close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            bound.remove(tracer);
        }
    }

    synchronized boolean isEmpty() {
        return files.isEmpty() && adopted.isEmpty();
    }

    private List<Runnable> closers() {
        List<Runnable> closers = new ArrayList<>();
        tracers.forEach(tracer -> closers.add(tracer::close));
        adopted.keySet().forEach(tracer -> closers.add(tracer::close));
        bound.keySet().forEach(tracer -> closers.add(() -> release(tracer)));
        return closers;
    }

    /** Forgets the traces of an execution that was broken off. Their files remain. */
    synchronized void abandon() {
        execution.incrementAndGet();
        for (Runnable closer : closers()) {
            try {
                closer.run();
            } catch (IllegalStateException e) {
                // A thread was stopped in the middle of a step.
            }
        }
        writers.forEach(TraceWriter::close);
        tracers.clear();
        adopted.clear();
        sites.clear();
        sitesOfFiles.clear();
        writers.clear();
        files.clear();
        boundFiles.clear();
        fileOfBound.clear();
    }

    /** Deletes the traces, so that the test can run again. */
    synchronized void discard() {
        List<Path> written = List.copyOf(files);
        abandon();
        try {
            for (Path file : written) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void close() {
        List<RuntimeException> failures = new ArrayList<>();
        for (Runnable closer : closers()) {
            try {
                closer.run();
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        writers.forEach(TraceWriter::close);
        List<Path> given = files();
        try {
            for (Map.Entry<TracerWatch, ByteArrayOutputStream> copy : adopted.entrySet()) {
                if (!contains(given, copy.getValue().toByteArray())) {
                    Path file = file();
                    sitesOfFiles.put(file.toAbsolutePath().normalize(), sites.get(copy.getKey()));
                    try (OutputStream out = OutputFile.log(file)) {
                        copy.getValue().writeTo(out);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        adopted.clear();
    }

    /** Returns whether the test has copied a trace to one of the files itself. */
    private static boolean contains(List<Path> files, byte[] trace) throws IOException {
        for (Path file : files) {
            if (Files.isRegularFile(file) && Files.size(file) == trace.length && Arrays.equals(Files.readAllBytes(file), trace)) {
                return true;
            }
        }
        return false;
    }

    /** Closes the traces, and refuses new ones. */
    synchronized void end() {
        try {
            close();
        } finally {
            ended = true;
        }
    }
}
