package dev.synod.replay;

import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.LogRun;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.MappingDraft;
import dev.synod.trace.reader.SpecShape;
import dev.synod.trace.reader.TraceSource;
import dev.synod.trace.reader.syntax.Utf8Input;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Drafts a mapping, and keeps the guesses with which the specification explains the longest prefix of the log. */
@NullMarked
public final class ValidatedDraft {
    /** Guesses are compared on a short prefix, and then corrected on a longer one. */
    private static final int SHORT = 200;
    private static final int LONG = 2_000;
    private static final int STATES = 500;
    private static final int MOST_TRIALS = 1_500;
    private static final Duration MOST_TIME = Duration.ofSeconds(25);

    private final Path log;
    private final SpecConfiguration configuration;
    private final Replayer replayer;
    private final long start = System.nanoTime();
    private final Map<String, Long> scores = new HashMap<>();

    private record Outcome(String text, boolean explains) {
        static Outcome explaining(String part) {
            return new Outcome("it explains " + part, true);
        }

        /** The line is 0 if the mapping cannot be used. */
        static Outcome stoppedAt(long line) {
            return new Outcome(line == 0 ? "it could not be replayed; synod replay says why"
                    : "no guess explains the log up to line " + line, false);
        }
    }

    private ValidatedDraft(Path log, SpecConfiguration configuration, Replayer replayer) {
        this.log = log;
        this.configuration = configuration;
        this.replayer = replayer.withRule(TraceRule.NONE);
    }

    /**
     * Returns the draft for a log.
     *
     * @throws IOException if the log cannot be read
     */
    public static MappingDraft of(Path log, SpecShape shape, Replayer specification, SpecConfiguration configuration) throws IOException {
        MappingDraft draft = new MappingDraft(LogFiles.bytes(log), log.toString(), shape);
        try (Replayer replayer = specification.withConfiguration(configuration).withTimeLimit(MOST_TIME)
                .withLimits(ReplayLimits.DEFAULT.with(STATES, null, null, null, null))) {
            ValidatedDraft trials = new ValidatedDraft(log, configuration, replayer);
            if (shape.constants().isEmpty() && draft.improve(text -> trials.score(text, SHORT), SHORT, trials::mayGoOn)) {
                draft.improve(text -> trials.score(text, LONG), LONG, trials::mayGoOn);
            }
            if (shape.constants().isEmpty()) {
                Outcome outcome = trials.outcome(draft.text());
                draft.replayed(outcome.text(), outcome.explains());
            }
        }
        return draft;
    }

    /** Replays the finished draft. Lines are counted, because the number of a line says nothing of its place in a sorted log. */
    private Outcome outcome(String mapping) {
        OptionalLong ofRuns = firstUnexplainedOfRuns(mapping, LONG);
        if (ofRuns.isPresent() && ofRuns.getAsLong() == Long.MAX_VALUE) {
            return Outcome.explaining(head(LONG).length < head(LONG + 1).length ? "the first " + LONG + " lines" : "the log");
        } else if (ofRuns.isPresent()) {
            return Outcome.stoppedAt(ofRuns.getAsLong());
        }
        try (TraceSource whole = open(mapping)) {
            Set<Long> lines = new HashSet<>();
            ReplayResult result = replayer.replay(new ForwardingTrace(whole) {
                @Override
                public @Nullable TraceEvent next() {
                    TraceEvent event = source.next();
                    if (event != null) {
                        lines.add(source.line());
                    }
                    return lines.size() > LONG ? null : event;
                }
            }, ReplayListener.NONE);
            if (result.exitCode() == 0) {
                return Outcome.explaining(lines.size() > LONG ? "the first " + LONG + " lines that are steps" : "the log");
            }
            return Outcome.stoppedAt(whole.line());
        } catch (TraceFormatException | UncheckedIOException e) {
            return Outcome.stoppedAt(0);
        }
    }

    private TraceSource open(String mapping) {
        return TraceFormats.of(Mapping.of(mapping.getBytes(StandardCharsets.UTF_8), "the draft"), configuration.constants()).open(log);
    }

    private boolean mayGoOn() {
        return scores.size() < MOST_TRIALS && System.nanoTime() - start < MOST_TIME.toNanos();
    }

    private long score(String mapping, int lines) {
        return scores.computeIfAbsent(lines + mapping, key -> firstUnexplainedOfRuns(mapping, lines)
                .orElseGet(() -> firstUnexplained(() -> open(mapping), lines)));
    }

    /** Returns the first line that a mapping does not explain in any of its runs; empty if it has no runs. */
    private OptionalLong firstUnexplainedOfRuns(String text, int lines) {
        try {
            Mapping mapping = Mapping.of(text.getBytes(StandardCharsets.UTF_8), "the draft");
            LongStream.Builder stops = LongStream.builder();
            if (mapping.hasRuns()) {
                LogRun.each(mapping, Map.of("log", () -> new ByteArrayInputStream(head(lines))),
                        run -> stops.add(firstUnexplained(() -> run.open("log", configuration.constants(), false), lines)));
            }
            return stops.build().min();
        } catch (TraceFormatException | UncheckedIOException e) {
            return OptionalLong.of(0);
        }
    }

    /** Returns the first lines of the log. The last has no line end, so that a record which it cuts is left out. */
    private byte[] head(int lines) {
        try (BufferedReader text = new BufferedReader(new InputStreamReader(Utf8Input.of(LogFiles.bytes(log), null),
                StandardCharsets.UTF_8))) {
            return text.lines().limit(lines).collect(Collectors.joining("\n")).getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the first line that a mapping does not explain; 0 if it cannot be used, and the greatest long if there is none. */
    private long firstUnexplained(Supplier<TraceSource> trace, int lines) {
        try (TraceSource whole = trace.get()) {
            AtomicLong reached = new AtomicLong();
            ReplayResult result = replayer.replay(new ForwardingTrace(whole) {
                @Override
                public @Nullable TraceEvent next() {
                    try {
                        return reached.get() >= lines ? null : source.next();
                    } finally {
                        reached.accumulateAndGet(source.line(), Math::max);
                    }
                }
            }, ReplayListener.NONE);
            return result.exitCode() == 0 ? Long.MAX_VALUE : reached.get();
        } catch (TraceFormatException | UncheckedIOException e) {
            return 0;
        }
    }
}
