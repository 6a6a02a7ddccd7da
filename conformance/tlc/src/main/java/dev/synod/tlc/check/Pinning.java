package dev.synod.tlc.check;

import dev.synod.files.OutputFile;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.Words;
import dev.synod.tlc.manifest.Expectation;
import dev.synod.tlc.manifest.JsonText;
import dev.synod.tlc.manifest.Model;
import dev.synod.tlc.manifest.SearchMode;
import dev.synod.tlc.manifest.Workers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Writes the results of a check into the manifests as expectations, so that people write only what they mean: the result and the
 * violated property.
 *
 * <p>Where the result is another than the expected one, or another property is violated, nothing is pinned. Neither is
 * where the figures depend on more than the model: after a search that was cut short with several workers, or at a
 * violation of liveness, which TLC looks for now and then. A runtime is written with new figures or where there is none:
 * a busy machine is no reason for a change.
 */
public final class Pinning {

    private static final List<String> KEYS = List.of("name", "path", "of", "module", "story", "specification", "init",
            "next", "replace", "constants", "symmetry", "view", "constraints", "actionConstraints", "invariants",
            "properties", "deadlock", "mode", "result", "violates", "runtime", "distinctStates", "totalStates",
            "stateDepth", "workers");

    private final Map<Path, JsonText> files = new LinkedHashMap<>();
    private final List<String> messages = new ArrayList<>();
    private final List<ModelVerdict> refused = new ArrayList<>();

    private Pinning() {
    }

    /**
     * What was done.
     *
     * @param lines   a line for each model that was pinned anew, or that was not pinned for a reason
     * @param verdict as expected, or the gravest verdict on a model that was not pinned
     */
    public record Result(List<String> lines, ModelVerdict verdict) {
        /** Copies the lines. */
        public Result {
            lines = List.copyOf(lines);
        }
    }

    /**
     * Pins what a check found.
     *
     * @param report what it found
     * @return what was done; never null
     * @throws IOException if a file cannot be read or written
     */
    public static Result pin(CheckReport report) throws IOException {
        Pinning pinning = new Pinning();
        for (ModelReport model : report.models()) {
            pinning.pin(model);
        }
        for (Map.Entry<Path, JsonText> file : pinning.files.entrySet()) {
            String edited = file.getValue().edited();
            if (!edited.equals(Files.readString(file.getKey(), StandardCharsets.UTF_8))) {
                OutputFile.writeString(file.getKey(), edited);
            }
        }
        return new Result(pinning.messages, List.of(ModelVerdict.UNEXPECTED, ModelVerdict.UNUSABLE, ModelVerdict.UNDECIDED,
                ModelVerdict.UNSUPPORTED)
                .stream().filter(pinning.refused::contains).findFirst().orElse(ModelVerdict.AS_EXPECTED));
    }

    private void pin(ModelReport report) throws IOException {
        Model model = report.model();
        if (report.verdict() == ModelVerdict.SKIPPED) {
            return;
        }
        if (report.outcome().isEmpty() || model.manifest().isEmpty()) {
            boolean unseen = report.outcome().isEmpty();
            refuse(model, unseen ? report.verdict() : ModelVerdict.UNUSABLE,
                    unseen ? String.join("; ", report.reasons()) : "no manifest lists it");
            return;
        }
        Outcome outcome = report.outcome().get();
        Comparison.Finding finding = Comparison.of(unpinned(model), outcome);
        if (finding.verdict() != ModelVerdict.AS_EXPECTED) {
            refuse(model, finding.verdict(), String.join("; ", finding.reasons()));
            return;
        }
        // Two models may tell the same file in two ways, and what is written last would undo what was written first.
        Path file = (model.config().written().isPresent() ? model.config().source() : model.manifest().get())
                .toAbsolutePath().normalize();
        JsonText json = files.get(file);
        if (json == null) {
            json = new JsonText(Files.readString(file, StandardCharsets.UTF_8));
            files.put(file, json);
        }
        JsonText.Node entry = entry(json.root(), model).orElseThrow(() -> new UnusableInputException(file.toString(),
                "no entry of " + model.shortName(), "the entry that it had when the check began", "check again"));
        List<String> changes = figures(json, entry, model, outcome);
        boolean timed = model.runtime().isPresent();
        if (!timed || !changes.isEmpty()) {
            Duration runtime = Duration.ofSeconds(Math.max(1, (millis(outcome) + 999) / 1000));
            set(json, entry, "runtime", '"' + ModelExport.clock(runtime) + '"', changes);
        }
        if (!changes.isEmpty()) {
            messages.add(model.name() + ": " + String.join(", ", changes) + ", in " + Words.path(file));
        }
    }

    /** Returns the time that one worker takes on a quiet machine, in milliseconds. */
    private static long millis(Outcome outcome) {
        boolean alone = outcome.workers() == 1 && outcome.processorMillis() > 0;
        return alone ? Math.min(outcome.millis(), outcome.processorMillis()) : outcome.millis();
    }

    private void refuse(Model model, ModelVerdict verdict, String reason) {
        refused.add(verdict);
        messages.add(model.name() + ": not pinned: " + reason);
    }

    private List<String> figures(JsonText json, JsonText.Node entry, Model model, Outcome outcome) {
        List<String> changes = new ArrayList<>();
        boolean complete = outcome.kind() == ResultKind.SUCCESS;
        boolean one = outcome.workers() == 1 && model.workers().map(Workers.of(1)::equals).orElse(true);
        boolean steady = model.mode() instanceof SearchMode.Exhaustive && outcome.distinct() != null
                && (complete || one && (outcome.kind() == ResultKind.SAFETY_FAILURE
                        || outcome.kind() == ResultKind.DEADLOCK_FAILURE));
        if (!steady) {
            return changes;
        }
        set(json, entry, "distinctStates", outcome.distinct().toString(), changes);
        set(json, entry, "totalStates", outcome.generated().toString(), changes);
        if (one && outcome.depth() != null) {
            set(json, entry, "stateDepth", outcome.depth().toString(), changes);
            set(json, entry, "workers", "1", changes);
        }
        return changes;
    }

    private static void set(JsonText json, JsonText.Node entry, String key, String value, List<String> changes) {
        String old = entry.field(key).map(JsonText.Node::scalar).orElse(null);
        if (json.set(entry, key, value, KEYS.subList(0, KEYS.indexOf(key)))) {
            changes.add(key + " " + value.replace("\"", "") + (old == null ? "" : " instead of " + old));
        }
    }

    /** Returns the model with its result and its property, and no figures. */
    private static Model unpinned(Model model) {
        return new Model(model.name(), model.module(), model.config(), model.mode(),
                new Expectation(model.expectation().result(), model.expectation().violates(), OptionalLong.empty(),
                        OptionalLong.empty(), OptionalInt.empty()),
                model.runtime(), model.workers(), model.deep(), model.manifest(), model.composesActions(),
                model.folder(), model.sibling());
    }

    private static Optional<JsonText.Node> entry(JsonText.Node root, Model model) {
        if (model.config().written().isPresent() && model.sibling().isEmpty()) {
            return root.field("explorer");
        }
        if (model.config().written().isPresent()) {
            return root.field("siblings").stream().flatMap(siblings -> siblings.items().stream())
                    .filter(item -> item.field("name").map(name -> model.shortName().equals(name.scalar())).orElse(false))
                    .findFirst();
        }
        return root.field("modules").stream().flatMap(modules -> modules.items().stream())
                .flatMap(module -> module.field("models").stream())
                .flatMap(models -> models.items().stream())
                .filter(item -> item.field("path").map(path -> Path.of(path.scalar()).getFileName().toString()
                        .equals(model.config().fileName())).orElse(false))
                .findFirst();
    }
}
