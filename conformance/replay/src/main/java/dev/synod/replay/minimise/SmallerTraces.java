package dev.synod.replay.minimise;

import dev.synod.files.OutputFile;
import dev.synod.replay.Replayer;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.minimise.Minimiser.Minimised;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.run.OptionStyle;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.lang.model.SourceVersion;

/** Shrinks failing traces and writes the results, with a test for each if one is wanted: the same for every face. */
public final class SmallerTraces {
    private static final String ENDING = ".ndjson";
    private static final List<String> MINIMAL = List.of("the limit was reached, so fewer may suffice",
            "no single one of them can be left out", "no one or two of them can be left out");

    private final Wanted wanted;
    private final OptionStyle style;

    /**
     * The options for shrinking.
     *
     * @param out     where to write the smaller trace: a file, or a folder that is there; null for the trace's own folder
     * @param test    the name of a test class to write beside it, which expects it to fail as it does; null for none
     * @param seconds the longest time to shrink a trace, or null
     * @param anew    whether a file that is there already is written anew, rather than an error
     */
    public record Wanted(Path out, String test, Long seconds, boolean anew) {
        /**
         * Returns the options for a build: in a folder, or beside the trace if it is null; without a test, in the usual time, and
         * anew in every build.
         */
        public static Wanted inBuild(Path folder) {
            return new Wanted(folder, null, null, true);
        }
    }

    /**
     * A smaller trace that was written.
     *
     * @param file  the smaller trace
     * @param small its events, and why it fails
     * @param test  the test class for it; null if none was wanted
     */
    public record Written(Path file, Minimised small, Path test) {

        /**
         * Returns the lines that the trace's story contains about the smaller trace.
         *
         * @param options what the command that replays the smaller trace must have
         */
        public List<String> lines(String options) {
            List<String> lines = new ArrayList<>();
            lines.add(String.format(Locale.ROOT,
                    "  minimised %,d of %,d events are enough to fail at the same conjunct; %s (%,d replays)",
                    small.events().size(), small.from(), MINIMAL.get(small.minimal()), small.replays()));
            lines.add("  trace     " + file + "; replay it with: synod replay " + Words.shell(file) + options);
            if (test != null) {
                lines.add("  test      " + test);
            }
            return lines;
        }
    }

    /** @param style how the face that asks writes options */
    public SmallerTraces(Wanted wanted, OptionStyle style) {
        this.wanted = wanted;
        this.style = style;
    }

    /**
     * Checks that the traces can be shrunk, before anything is done.
     *
     * @throws UnusableInputException if what is asked for does not fit them, or a file that is to be written is there already
     */
    public void check(List<Path> traces, TraceFormats formats) {
        if (wanted.seconds() != null && wanted.seconds() < 1) {
            throw new UnusableInputException(style.name("minimise-time-limit"), wanted.seconds().toString(),
                    "a number of seconds, 1 or more",
                    "use a larger number");
        }
        if ((wanted.out() != null && !Files.isDirectory(wanted.out()) || wanted.test() != null) && traces.size() > 1) {
            throw new UnusableInputException(style.name(wanted.out() != null ? "out" : "junit"), traces.size() + " traces",
                    "one trace", "name one trace, or leave the option out");
        }
        if (wanted.test() != null && formats.isMapped()) {
            throw new UnusableInputException(style.name("test-class"), "a log that is read by a mapping", "a trace",
                    "leave the option out, or convert what is left to a trace (synod convert)");
        }
        if (wanted.test() != null && !SourceVersion.isName(wanted.test(), SourceVersion.RELEASE_25)) {
            throw new UnusableInputException(style.name("test-class"), wanted.test(),
                    "the name of a Java class, with its package if it has one", "correct the name");
        }
        for (Path trace : traces) {
            if (formats.hasStates(trace)) {
                throw new UnusableInputException(style.name("minimise"), trace + ", which gives states",
                        "a trace or a log of events",
                        "leave the option out: each state is a step from the one before, and none can be left out");
            }
            if (!formats.canMinimise(trace)) {
                throw new UnusableInputException(style.name("minimise"), trace + ", whose events are not single lines in their order",
                        "a trace or a log with one event per line", "convert it first (synod convert --to trace)");
            }
            mustBeNew("out", target(trace));
        }
        if (wanted.test() != null) {
            mustBeNew("junit", testFile(traces.get(0)));
        }
    }

    private void mustBeNew(String option, Path file) {
        if (!wanted.anew() && Files.exists(file)) {
            throw new UnusableInputException(style.name(option), file + ", which already exists",
                    "a file that does not exist yet", "name another file, or remove it");
        }
    }

    private Path target(Path trace) {
        if (wanted.out() != null && !Files.isDirectory(wanted.out())) {
            return wanted.out();
        }
        String name = trace.getFileName().toString();
        String base = name.endsWith(ENDING) ? name.substring(0, name.length() - ENDING.length()) : name;
        return (wanted.out() == null ? trace : wanted.out().resolve("here")).resolveSibling(base + ".min" + ENDING);
    }

    private Path testFile(Path trace) {
        return target(trace).resolveSibling(RegressionTest.simpleName(wanted.test()) + ".java");
    }

    /**
     * Shrinks a failing trace, and writes the result.
     *
     * @param formats how the trace was read
     * @param module  the module to which the trace is held, or null for the one that its header names
     * @param specs   the folder of specifications in which that was found, or null
     * @return what is left; empty if the trace does not fail
     */
    public Optional<Written> write(Replayer replayer, Path trace, TraceFormats formats, ReplayResult result, Path module,
            Path specs) throws IOException {
        Minimiser.Limits limits = wanted.seconds() == null ? Minimiser.Limits.DEFAULT
                : new Minimiser.Limits(Integer.MAX_VALUE, Duration.ofSeconds(wanted.seconds()));
        Optional<Minimised> found = new Minimiser(replayer, limits).minimise(trace, formats, result);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Minimised small = found.get();
        if (wanted.test() != null && small.failure().property()) {
            throw new UnusableInputException(style.name("test-class"), "a trace that violates a property",
                    "one that leaves the specification", "leave " + style.name("test-class") + " out");
        }
        Path file = target(trace);
        OutputFile.requireNotInput(OutputFile.requireNotSource(file), List.of(trace));
        OutputFile.write(wanted.anew() ? file : OutputFile.requireNew(file), stream -> {
            if (formats.isMapped()) {
                small.write(trace, formats, stream);
            } else {
                small.write(stream);
            }
        });
        if (wanted.test() == null) {
            return Optional.of(new Written(file, small, null));
        }
        Path test = testFile(trace);
        OutputFile.writeString(OutputFile.requireNew(test), RegressionTest.of(wanted.test(), small, file, module, specs));
        return Optional.of(new Written(file, small, test));
    }
}
