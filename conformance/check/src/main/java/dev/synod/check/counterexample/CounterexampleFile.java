package dev.synod.check.counterexample;

import dev.synod.check.CheckedModel;
import dev.synod.check.Outcome;
import dev.synod.check.diagnostic.ModelDiagnostic;
import dev.synod.check.engine.AliasedCounterexample;
import dev.synod.files.OutputFile;
import dev.synod.spec.config.ConfigParser;
import dev.synod.spec.config.TlaValue;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.text.Words;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.State;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Writes a model's counterexample as a trace, with the configuration under which it is validated. */
@NullMarked
public final class CounterexampleFile {
    private CounterexampleFile() {
    }

    /** Writes the files, and returns the report with a note on them. An earlier counterexample of a model that now holds is removed. */
    public static CheckedModel write(CheckedModel report, Path folder, List<Path> library) throws IOException {
        Model model = report.model();
        String name = model.fileName();
        Path file = folder.resolve(name + ".ndjson");
        List<Map<String, TlaValue>> states = report.result().stream().flatMap(result -> result.states().stream()).map(State::variables)
                .toList();
        // The user's log is the counterexample of a trace specification.
        if (states.isEmpty() || ModelDiagnostic.rejectsEvent(report)) {
            if (report.upToDate() && report.outcome().orElseThrow().behaviourLength() > 0) {
                return report.with("the counterexample was not written, because the model is up to date; run it again to get the file");
            } else if (report.outcome().isPresent()) {
                Files.deleteIfExists(file);
            }
            return report;
        }
        List<Map<String, TlaValue>> whole = isAliased(model) ? AliasedCounterexample.states(report, library) : states;
        Optional<byte[]> trace = whole.isEmpty() ? Optional.empty()
                : trace(model, report.result().orElseThrow(), report.outcome().orElseThrow(), whole, library);
        if (trace.isEmpty()) {
            Files.deleteIfExists(file);
            return report.with("the counterexample was not written: " + (whole.isEmpty()
                    ? "its variables cannot be recovered from the ALIAS; remove that" : "TLC printed a value that a trace cannot hold"));
        }
        OutputFile.write(file, trace.get());
        Path config = model.config().written().isEmpty() ? model.config().source()
                : OutputFile.writeString(folder.resolve(name + ".cfg"), model.config().text());
        String arguments = arguments(file, model, config, library);
        return report.with(List.of(Finding.of(FindingKind.COUNTEREXAMPLE, "counterexample: synod replay " + arguments),
                Finding.of(FindingKind.COUNTEREXAMPLE, "open it: synod step " + arguments)));
    }

    /** Returns the counterexample of a model without a library as a trace; empty if a trace cannot hold it. */
    public static Optional<byte[]> trace(CheckedModel report) {
        CheckResult result = report.result().orElseThrow();
        List<Map<String, TlaValue>> states = isAliased(report.model()) ? AliasedCounterexample.states(report, List.of())
                : result.states().stream().map(State::variables).toList();
        return states.isEmpty() ? Optional.empty() : trace(report.model(), result, report.outcome().orElseThrow(), states, List.of());
    }

    private static boolean isAliased(Model model) {
        return !ConfigParser.parse(model.config().text()).names("ALIAS").isEmpty();
    }

    /** The header says what the behaviour violates. A lasso ends with the step that closes its loop, unless that step stutters. */
    private static Optional<byte[]> trace(Model model, CheckResult result, Outcome outcome, List<Map<String, TlaValue>> states,
            List<Path> library) {
        Map<String, Value> origin = new LinkedHashMap<>();
        origin.put("result", Value.of(outcome.kind().label()));
        if (!outcome.properties().isEmpty()) {
            origin.put("violates", Value.of(String.join(" or ", outcome.properties())));
        }
        if (result instanceof CheckResult.SpecError error) {
            origin.put("failure", Value.of("The specification cannot be evaluated here: " + error.message()));
        } else if (result instanceof CheckResult.SafetyViolation violation
                && violation.kind() == CheckResult.PropertyKind.ASSERTION) {
            origin.put("failure", Value.of("An assertion fails in the next step: " + violation.property()));
        }
        List<Map<String, TlaValue>> all = new ArrayList<>(states);
        if (result instanceof CheckResult.LivenessViolation violation) {
            int loop = violation.lasso().loopStart().orElse(states.size()) - 1;
            origin.put("loop", Value.of(loop));
            if (!states.get(loop).equals(states.get(states.size() - 1))) {
                all.add(states.get(loop));
            }
        }
        try (StepNames names = new StepNames(library)) {
            return names.trace(model, all, names.of(model, all)).map(source -> bytes(source, origin));
        }
    }

    /** Returns the arguments with which a command validates a trace of a model. */
    static String arguments(Path trace, Model model, Path config, List<Path> library) {
        return shell(trace) + " --spec " + shell(model.module()) + " --cfg " + shell(config)
                + library.stream().map(entry -> " --library " + shell(entry)).collect(Collectors.joining());
    }

    static byte[] bytes(TraceSource source, Map<String, Value> origin) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (source; TraceWriter writer = new TraceWriter(bytes, source.header().withSource(origin))) {
            for (TraceEvent event = source.next(); event != null; event = source.next()) {
                writer.write(event);
            }
            writer.finish();
        }
        return bytes.toByteArray();
    }

    private static String shell(Path path) {
        return Words.shell(Words.path(path));
    }
}
