package dev.synod.tlc.output;

import dev.synod.spec.config.ConfigFile;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.source.NearbyModules;
import dev.synod.spec.text.Words;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.Search;
import dev.synod.tlc.engine.RunResult;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.Lasso;
import dev.synod.tlc.result.Location;
import dev.synod.tlc.result.RunDetails;
import dev.synod.tlc.result.State;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Determines the result of a finished run. Every result has to fit the exit status; one that does not is a {@link
 * CheckResult.ToolCrash}, whatever was printed.
 *
 * <p>The exit statuses are those of {@code tlc2.output.EC.ExitStatus}.
 */
public final class Judgement {

    private static final int SUCCESS = 0;
    private static final int VIOLATION_ASSUMPTION = 10;
    private static final int VIOLATION_DEADLOCK = 11;
    private static final int VIOLATION_SAFETY = 12;
    private static final int VIOLATION_LIVENESS = 13;
    private static final int VIOLATION_ASSERT = 14;
    private static final int ERROR_SPEC_PARSE = 150;
    private static final String OUT_OF_MEMORY = "java.lang.OutOfMemoryError";
    /** The messages of that error, which is all that TLC passes on from an operator that it implements in Java. */
    private static final Pattern HEAP_EXHAUSTED =
            Pattern.compile("Java heap space|GC overhead limit exceeded|Requested array size exceeds");
    /** Exceptions by which TLC says that an expression has no value. Any other exception is the tool's own fault. */
    private static final Set<String> EVALUATION_EXCEPTIONS = Set.of("java.lang.RuntimeException",
            "tlc2.tool.EvalException", "util.Assert$TLCRuntimeException", "tlc2.tool.FingerprintException",
            "util.WrongInvocationException");
    private static final String STACK_OVERFLOW = "StackOverflowError";
    private static final String DEPTH_FIRST = "-dfid";
    private static final String CONTINUE = "-continue";

    private final ModelRun run;
    private final RunTranscript transcript;
    private final RunDetails details;
    private final String standardError;

    public Judgement(ModelRun run, RunTranscript transcript, RunDetails details, String standardError) {
        this.run = run;
        this.transcript = transcript;
        this.details = details;
        this.standardError = standardError;
    }

    /** Returns the result of a run that was stopped, or that ended by itself. */
    public RunResult of(Stop stop) {
        return transcript.of(result(stop));
    }

    private CheckResult result(Stop stop) {
        List<ToolMessage> errors = transcript.errors();
        if (run.options().contains(CONTINUE) && !errors.isEmpty() && MessageCode.isFinding(errors.get(0).code())) {
            // Whatever ended the search later, the first violation stands.
            return withError(errors.get(0));
        }
        if (stop == Stop.NONE) {
            return finished();
        }
        if (transcript.saw(MessageCode.TLC_FINISHED)) {
            CheckResult result = finished();
            if (!(result instanceof CheckResult.ToolCrash)) {
                return result;
            }
        }
        if (stop == Stop.DISK) {
            return new CheckResult.LimitReached(CheckResult.Limit.DISK, "stopped before the disk had less than "
                    + Words.count(run.diskReserve() >> 20) + " MiB left", details);
        }
        return new CheckResult.LimitReached(CheckResult.Limit.TIME,
                "stopped after " + Words.duration(run.timeLimit().orElseThrow()), details);
    }

    /** Returns the result of a run that ended by itself. */
    private CheckResult finished() {
        Optional<CheckResult> limit = limit();
        if (limit.isPresent()) {
            return limit.get();
        }
        return transcript.errors().isEmpty() ? withoutError() : withError(transcript.errors().get(0));
    }

    private Optional<CheckResult> limit() {
        for (ToolMessage error : transcript.errors()) {
            // The body of a violation has the user's own strings in it.
            String body = MessageCode.isViolation(error.code()) ? "" : error.body();
            if (MessageCode.isMemory(error.code())
                    || MessageBodies.nestedCodes(body).stream().anyMatch(MessageCode::isMemory)
                    || body.contains(OUT_OF_MEMORY) || HEAP_EXHAUSTED.matcher(body).find()) {
                return Optional.of(memory());
            }
            if (error.code() == MessageCode.SYSTEM_STACK_OVERFLOW || body.contains(STACK_OVERFLOW)) {
                return Optional.of(stack());
            }
            Optional<String> size = Limitations.size(body);
            if (size.isPresent()) {
                return Optional.of(new CheckResult.LimitReached(CheckResult.Limit.MEMORY, size.get(), details));
            }
            if (MessageCode.isDisk(error.code())) {
                return Optional.of(new CheckResult.LimitReached(CheckResult.Limit.DISK,
                        MessageBodies.gist(error.body()), details));
            }
        }
        if (details.exitCode() != SUCCESS && standardError.contains(STACK_OVERFLOW)) {
            return Optional.of(stack());
        }
        return details.exitCode() != SUCCESS && standardError.contains(OUT_OF_MEMORY)
                ? Optional.of(memory()) : Optional.empty();
    }

    private CheckResult stack() {
        return new CheckResult.LimitReached(CheckResult.Limit.MEMORY,
                "the stack overflowed: a recursive definition is too deep or does not terminate. Check its base case, or raise"
                        + " the limit with --stack (in Maven, -Dsynod.stack)",
                noting(Finding.of(FindingKind.STACK_OVERFLOW, "TLC ran out of stack")));
    }

    private CheckResult memory() {
        String heap = run.heapMegabytes().isPresent() ? run.heapMegabytes().getAsInt() + " MiB of heap" : "the heap";
        return new CheckResult.LimitReached(CheckResult.Limit.MEMORY, "ran out of memory with " + heap, details);
    }

    private CheckResult withoutError() {
        if (details.exitCode() != SUCCESS) {
            return crash("exit status " + details.exitCode() + " without an error message");
        }
        if (!(run.search() instanceof Search.Exhaustive)) {
            return withoutViolation();
        }
        if (run.options().contains(DEPTH_FIRST)) {
            return new CheckResult.LimitReached(CheckResult.Limit.TIME, "the depth-first search (" + DEPTH_FIRST
                    + ") found no violation, but it is bounded and may miss states; check without it", details);
        }
        if (!transcript.saw(MessageCode.TLC_SUCCESS)) {
            return crash("exit status 0, but TLC did not say that it succeeded");
        }
        if (!transcript.saw(MessageCode.TLC_STATS) || transcript.counts().isEmpty()) {
            return crash("exit status 0, but TLC printed no statistics");
        }
        Optional<CheckResult> unfinished = unfinished();
        if (unfinished.isPresent()) {
            return unfinished.get();
        }
        if (transcript.counts().get().distinct() == 0 && ConfigFile.read(run.config()).behaviour()) {
            return new CheckResult.SpecError(CheckResult.Stage.EVALUATION, Optional.empty(),
                    "No state satisfies the initial predicate and the constraints, if any, so nothing was checked.", List.of(), details);
        }
        return new CheckResult.Success(details);
    }

    /** Returns the result of a search that found no violation and left states on the queue. */
    private Optional<CheckResult> unfinished() {
        return transcript.counts().filter(counts -> counts.queued() > 0).map(counts -> new CheckResult.LimitReached(CheckResult.Limit.TIME,
                "the search ended with " + Words.of(counts.queued(), "state") + " unexplored, as after TLCSet(\"exit\", TRUE)"
                        + (transcript.saw(MessageCode.TLC_ASSUMPTION_FALSE) ? " or a false _PERIODIC formula" : "") + "; bound it"
                        + " with a CONSTRAINT instead, or simulate", details));
    }

    private CheckResult withoutViolation() {
        if (!transcript.saw(MessageCode.TLC_FINISHED)) {
            return crash("exit status 0, but TLC did not say that it finished");
        }
        if (transcript.simulated().orElse(0) == 0) {
            return crash("exit status 0, but TLC did not say how many states it saw");
        }
        return new CheckResult.NoViolationFound(details);
    }

    private CheckResult withError(ToolMessage error) {
        String body = error.body();
        List<State> states = transcript.states();
        return switch (error.code()) {
            case MessageCode.TLC_INVARIANT_VIOLATED_BEHAVIOR -> fitting(Set.of(VIOLATION_SAFETY),
                    safety(CheckResult.PropertyKind.INVARIANT, body, states));
            case MessageCode.TLC_INVARIANT_VIOLATED_INITIAL -> fitting(Set.of(VIOLATION_SAFETY),
                    safety(CheckResult.PropertyKind.INVARIANT, body, initial(body)));
            // TLC's exit status counts whatever stands under PROPERTY as liveness.
            case MessageCode.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR -> fitting(
                    Set.of(VIOLATION_SAFETY, VIOLATION_LIVENESS),
                    safety(CheckResult.PropertyKind.ACTION_PROPERTY, body, states));
            case MessageCode.TLC_PROPERTY_VIOLATED_INITIAL -> fitting(Set.of(VIOLATION_SAFETY, VIOLATION_LIVENESS),
                    safety(CheckResult.PropertyKind.INITIAL_PREDICATE, body, initial(body)));
            case MessageCode.TLC_VALUE_ASSERT_FAILED -> fitting(Set.of(VIOLATION_ASSERT),
                    new CheckResult.SafetyViolation(CheckResult.PropertyKind.ASSERTION, assertion(body), states,
                            details));
            case MessageCode.TLC_DEADLOCK_REACHED -> fitting(Set.of(VIOLATION_DEADLOCK),
                    new CheckResult.Deadlock(states, details));
            case MessageCode.TLC_TEMPORAL_PROPERTY_VIOLATED -> fitting(Set.of(VIOLATION_LIVENESS), liveness());
            default -> withOtherError(error);
        };
    }

    private CheckResult withOtherError(ToolMessage error) {
        int code = error.code();
        String body = error.body();
        List<Integer> nested = MessageBodies.nestedCodes(body);
        Optional<CheckResult> newer = newerClass(body);
        if (newer.isPresent()) {
            return failing(newer.get());
        }
        Optional<String> lacking = Limitations.in(transcript.errors());
        if (lacking.isPresent()) {
            return failing(new CheckResult.Unsupported(lacking.get(), details));
        }
        Optional<String> register = MessageBodies.undefinedRegister(body).filter(ToolFeatures::isNewerRegister);
        if (register.isPresent()) {
            return failing(new CheckResult.Unsupported("TLCGet(\"" + register.get() + "\"), which newer versions of TLC "
                    + "know; this is " + details.toolVersion() + "; " + ToolFeatures.REMEDY, details));
        }
        if (MessageCode.isBeyondTlc(code) || nested.stream().anyMatch(MessageCode::isBeyondTlc)) {
            return failing(new CheckResult.Unsupported(MessageBodies.gist(body).replaceAll("\\s+", " ")
                    + " Write it in another form, or " + ToolFeatures.REMEDY + ", which handles more.", details));
        }
        if (MessageCode.isAssumption(code)) {
            // A postcondition may be false only because the search was cut short.
            return unfinished().orElseGet(() -> fitting(Set.of(VIOLATION_ASSUMPTION),
                    new CheckResult.AssumptionFailed(MessageBodies.location(body), MessageBodies.unmarked(body),
                            withPostcondition(code, body))));
        }
        if (MessageCode.isParsing(code)) {
            Optional<CheckResult> missing = transcript.parser().missingModule().flatMap(this::fromLibrary);
            if (missing.isPresent()) {
                return fitting(Set.of(ERROR_SPEC_PARSE), missing.get());
            }
            ParserOutput.ParserError found = transcript.parser().error();
            return fitting(Set.of(ERROR_SPEC_PARSE), new CheckResult.SpecError(found.stage(), found.location(),
                    found.message() + transcript.parser().missingModule().map(name -> NearbyModules.hint(name, run.module())).orElse(""),
                    List.of(), details));
        }
        if (MessageCode.isConfiguration(code) || nested.stream().anyMatch(MessageCode::isConfiguration)) {
            Optional<CheckResult> keyword = newerKeyword(body);
            if (keyword.isPresent()) {
                return failing(keyword.get());
            }
            return failing(new CheckResult.ConfigError(run.config(), MessageBodies.configLine(body),
                    MessageBodies.gist(body), details));
        }
        if (code == MessageCode.WRONG_COMMANDLINE_PARAMS_TLC) {
            return failing(new CheckResult.ConfigError(run.config(), OptionalInt.empty(),
                    "TLC does not accept its options: " + MessageBodies.gist(body), details));
        }
        if (error.severity() == ToolMessage.TOOL_BUG || code == MessageCode.TLC_BUG) {
            return crash("TLC reports a bug of its own");
        }
        Optional<String> exception = MessageBodies.exception(body);
        if (exception.isPresent() && !EVALUATION_EXCEPTIONS.contains(exception.get())) {
            return crash("TLC threw " + exception.get());
        }
        return failing(new CheckResult.SpecError(CheckResult.Stage.EVALUATION, placeOfError(body),
                MessageBodies.gist(body), transcript.states(), details));
    }

    /** Returns the result for a missing module that belongs to a known library: the specification is not to blame. */
    private Optional<CheckResult> fromLibrary(String module) {
        return ToolFeatures.libraryOf(module).map(library -> new CheckResult.Unsupported(
                "module " + module + " is not on the library path; it comes with " + library
                        + "; " + (module.startsWith("_") ? ToolFeatures.REMEDY : "name that with --library (in Maven, -Dsynod.libraryPath)"),
                details));
    }

    /**
     * Returns the result for a keyword that only newer versions of TLC know. This one names its line, or takes it for a name
     * under the keyword before it.
     */
    private Optional<CheckResult> newerKeyword(String body) {
        OptionalInt line = MessageBodies.configLine(body);
        Optional<String> word = line.isPresent() ? ConfigFile.firstWord(run.config(), line.getAsInt())
                : MessageBodies.undefinedName(body);
        return word.filter(ToolFeatures::isNewerKeyword).map(keyword -> new CheckResult.Unsupported("the keyword "
                + keyword + " in " + run.config().getFileName() + (line.isPresent() ? ":" + line.getAsInt() : "")
                + ", which newer versions of TLC know; this is " + details.toolVersion() + "; " + ToolFeatures.REMEDY, details));
    }

    private CheckResult safety(CheckResult.PropertyKind kind, String body, List<State> behaviour) {
        return new CheckResult.SafetyViolation(kind, MessageBodies.property(body), behaviour, details);
    }

    private static List<State> initial(String body) {
        return MessageBodies.initialState(body).map(List::of).orElse(List.of());
    }

    private static String assertion(String body) {
        return body.substring(body.indexOf('\n') + 1).strip();
    }

    private CheckResult liveness() {
        return new CheckResult.LivenessViolation(ConfigFile.read(run.config()).properties(),
                new Lasso(transcript.states(), transcript.loopStart(), transcript.loopAction()), details);
    }

    private Optional<Location> placeOfError(String body) {
        return transcript.errors().stream()
                .filter(error -> error.code() == MessageCode.TLC_NESTED_EXPRESSION)
                .findFirst()
                .flatMap(error -> MessageBodies.innermost(error.body()))
                .or(() -> MessageBodies.location(body));
    }

    private CheckResult fitting(Set<Integer> exitCodes, CheckResult result) {
        // In these modes TLC's exit status is 0, or that of a later error, whatever it found first.
        boolean anyStatus = run.options().contains(CONTINUE) || run.options().contains(DEPTH_FIRST);
        return anyStatus || exitCodes.contains(details.exitCode()) ? result
                : crash("exit status " + details.exitCode() + " does not fit the message "
                        + transcript.errors().get(0).code());
    }

    private CheckResult failing(CheckResult result) {
        // TLC exits with 0 after some errors in the initial states (tlaplus/tlaplus#1440).
        boolean gaveUp = transcript.saw(MessageCode.TLC_COMPUTING_INIT) && transcript.saw(MessageCode.TLC_FINISHED)
                && !transcript.saw(MessageCode.TLC_INIT_GENERATED1) && !transcript.saw(MessageCode.TLC_INIT_GENERATED2);
        return details.exitCode() != SUCCESS || gaveUp ? result
                : crash("exit status 0 does not fit the message " + transcript.errors().get(0).code());
    }

    /** Returns the result for Java code of a library that needs classes of a newer tla2tools. */
    private Optional<CheckResult> newerClass(String text) {
        return MessageBodies.missingClass(text).map(missing -> new CheckResult.Unsupported("a library needs a newer tla2tools: its "
                + "Java code asks for " + missing + ", which is not in this one, " + details.toolVersion() + "; " + ToolFeatures.REMEDY,
                details));
    }

    private CheckResult crash(String reason) {
        List<String> tail = transcript.tail();
        return newerClass(standardError + "\n" + String.join("\n", tail)).orElseGet(() -> new CheckResult.ToolCrash(reason,
                standardError.isBlank() ? tail : standardError.strip().lines().limit(40).toList(), details));
    }

    /** Notes that a failed assumption is a postcondition. TLC's output has one code for a false one and for _POSSIBLE. */
    private RunDetails withPostcondition(int code, String body) {
        if (code != MessageCode.TLC_POSTCONDITION_FALSE && code != MessageCode.TLC_POSTCONDITION_EVALUATION_ERROR) {
            return details;
        }
        String found = code == MessageCode.TLC_POSTCONDITION_EVALUATION_ERROR ? "an error in a postcondition"
                : body.strip().startsWith("Postcondition") ? "a false postcondition" : "a _POSSIBLE predicate that is never true";
        return noting(Finding.of(FindingKind.FAILED_POSTCONDITION, Place.NONE, found, "A manifest counts it as an assumption failure"));
    }

    /** Adds a note to the run's warnings, and returns the details with it. */
    private RunDetails noting(Finding note) {
        transcript.warn(note);
        return new RunDetails(details.toolVersion(), details.exitCode(), details.statistics(), details.coverage(), transcript.warnings(),
                details.modules(), details.log());
    }
}
