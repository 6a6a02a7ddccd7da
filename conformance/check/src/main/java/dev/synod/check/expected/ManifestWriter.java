package dev.synod.check.expected;

import dev.synod.files.MarkedInput;
import dev.synod.files.OutputFile;
import dev.synod.spec.config.SourceText;
import dev.synod.spec.manifest.Expectation;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.JsonText;
import dev.synod.spec.manifest.Manifest;
import dev.synod.spec.manifest.ManifestReader;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModuleScan;
import dev.synod.spec.manifest.SearchMode;
import dev.synod.spec.manifest.SiblingsReader;
import dev.synod.spec.pluscal.Renewal;
import dev.synod.spec.text.UnusableInputException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Adds and updates the entries of a manifest or of its siblings, and keeps every other character of the file. */
@NullMarked
public final class ManifestWriter {
    private static final String EMPTY = "{\n  \"sources\": [],\n  \"authors\": [],\n  \"tags\": [],\n  \"modules\": []\n}\n";
    private static final String SYNOD = "synod";
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<String> KEYS = List.of("name", "path", "of", "module", "story", "specification", "init",
            "next", "replace", "constants", "symmetry", "view", "constraints", "actionConstraints", "invariants",
            "properties", "deadlock", "mode", "result", "violates", "runtime", "distinctStates", "totalStates",
            "stateDepth", "workers");
    private static final Pattern RANDOM = Pattern.compile("\\b(RandomElement|RandomSubset|RandomSetOfSubsets|JavaTime)\\b");

    private final Path file;
    private final Path folder;
    private final Path root;
    private final List<Path> modules = new ArrayList<>();
    private JsonText json;

    /** What a search has measured: its runtime as a manifest has it, and its figures by their keys. */
    public record Measured(String runtime, Map<String, Long> figures) { }

    /** Reads a manifest if it exists, or throws an {@link UnusableInputException} if it is invalid. */
    public ManifestWriter(Path file) throws IOException {
        this.file = file;
        folder = Objects.requireNonNull(file.getParent());
        if (Files.exists(file)) {
            Manifest manifest = ManifestReader.read(
                    file.endsWith(SiblingsReader.FILE_NAME) ? folder.resolve(ManifestReader.FILE_NAME) : file);
            root = manifest.root();
            manifest.modules().forEach(module -> modules.add(module.file()));
            json = new JsonText(MarkedInput.decode(Files.readAllBytes(file)).wellFormed(file.toString()));
        } else {
            root = folder;
            json = new JsonText(EMPTY);
        }
    }

    private ManifestWriter(Path file, Path root) {
        this.file = file;
        this.root = root;
        folder = Objects.requireNonNull(file.getParent());
        json = new JsonText(EMPTY);
    }

    /** Starts an empty manifest, which replaces the file if that exists. Its paths begin at a root. */
    public static ManifestWriter replacing(Path file, Path root) {
        return new ManifestWriter(file, root);
    }

    /** Returns a time as manifests have it. */
    public static String clock(Duration time) {
        return String.format(Locale.ROOT, "%02d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart());
    }

    /** Takes over the sources, authors and tags of another manifest. */
    public void copyCredits(Path original) throws IOException {
        JsonText.Node fields = new JsonText(SourceText.read(original)).root();
        for (String key : List.of("sources", "authors", "tags")) {
            fields.field(key).map(JsonText.Node::items).orElse(List.of())
                    .forEach(item -> append(node(key), NODES.stringNode(item.scalar())));
        }
    }

    /** Adds a model whose files were copied, with all that is expected of the original. */
    public void addCopy(Model original, Path module, Path config) {
        addModule(module, original.composesActions());
        Expectation expected = original.expectation();
        String untimed = original.deep() ? "unknown" : clock(Duration.ZERO);
        ObjectNode entry = entry(config, original.runtime().map(ManifestWriter::clock).orElse(untimed), original.mode(),
                expected.result());
        expected.distinctStates().ifPresent(count -> entry.put("distinctStates", count));
        expected.totalStates().ifPresent(count -> entry.put("totalStates", count));
        expected.stateDepth().ifPresent(depth -> entry.put("stateDepth", depth));
        original.workers().ifPresent(workers -> workers.count()
                .ifPresentOrElse(count -> entry.put("workers", count), () -> entry.put("workers", "auto")));
        ObjectNode own = ownKeys(expected.violates(), original.options());
        if (original.runtime().filter(runtime -> runtime.compareTo(Model.QUICK) > 0 != original.deep()).isPresent()) {
            own.put("deep", original.deep());
        }
        original.pinned().forEach((key, names) -> names.forEach(own.putArray(key)::add));
        // The schema of other tools has no such key, so it is left out where it is not needed.
        if (!own.isEmpty()) {
            entry.set(SYNOD, own);
        }
        append(modelsOf(module), entry);
    }

    /** Returns where the manifest's paths begin. */
    public Path root() {
        return root;
    }

    /** Adds a model with the result to expect, and pins it. The properties are those that it may have violated. */
    public void addModel(Model model, String options, ExpectedResult result, List<String> properties, Measured measured,
            List<Path> library) throws IOException {
        addModule(model.module(), false);
        ObjectNode entry = entry(model.config().source(), measured.runtime(), model.mode(), result);
        ObjectNode own = ownKeys(properties.size() == 1 ? Optional.of(properties.get(0)) : Optional.empty(), options);
        entry.set(SYNOD, own);
        model.checkedNames().keySet().forEach(own::putArray);
        int position = modelsOf(model.module()).items().size();
        append(modelsOf(model.module()), entry);
        pin(modelsOf(model.module()).items().get(position), model, measured, library);
    }

    private void addModule(Path module, boolean composesActions) {
        if (modules.contains(module)) {
            return;
        }
        ObjectNode entry = NODES.objectNode().put("path", relative(root, module));
        ArrayNode features = entry.putArray("features");
        if (composesActions) {
            features.add("action composition");
        }
        entry.putArray("models");
        append(node("modules"), entry);
        modules.add(module);
    }

    private ObjectNode entry(Path config, String runtime, SearchMode mode, ExpectedResult result) {
        ObjectNode entry = NODES.objectNode().put("path", relative(root, config)).put("runtime", runtime);
        if (mode instanceof SearchMode.Simulate simulate) {
            entry.putObject("mode").putObject("simulate").put("traceCount", simulate.traceCount());
        } else {
            entry.put("mode", mode.label());
        }
        return entry.put("result", result.label());
    }

    private static ObjectNode ownKeys(Optional<String> violates, String options) {
        ObjectNode own = NODES.objectNode();
        violates.ifPresent(property -> own.put("violates", property));
        if (!options.isEmpty()) {
            own.put("options", options);
        }
        return own;
    }

    private JsonText.Node modelsOf(Path module) {
        return node("modules").items().get(modules.indexOf(module)).field("models").orElseThrow();
    }

    /** Updates the entry of a listed model, and returns a description of each change. */
    public List<String> pin(Model model, Measured measured) throws IOException {
        JsonText.Node entry = entry(json.root(), model).orElseThrow(() -> new UnusableInputException(file.toString(),
                "no entry of " + model.shortName(), "the entry that it had when the check began", "check again"));
        return pin(entry, model, measured, List.of());
    }

    private List<String> pin(JsonText.Node entry, Model model, Measured measured, List<Path> library)
            throws IOException {
        List<String> changes = new ArrayList<>();
        boolean random = ModuleScan.texts(model.module(), library).values().stream().map(Renewal::code)
                .anyMatch(RANDOM.asPredicate());
        if (!random || model.expectation().pinsCounts()) {
            measured.figures().forEach((key, figure) -> set(entry, key, figure.toString(), changes));
        }
        // A busy machine is no reason for a change.
        if (model.manifest().isEmpty() || model.runtime().isEmpty() || !changes.isEmpty()) {
            set(entry, "runtime", '"' + measured.runtime() + '"', changes);
            keepInItsBuilds(entry, model, measured.runtime(), changes);
        }
        entry.field(SYNOD).ifPresent(own -> pinNames(own, model, changes));
        json = new JsonText(json.edited());
        return changes;
    }

    /** Without the key "deep" the runtime decides which builds check a model, so one that crosses the line needs it. */
    private void keepInItsBuilds(JsonText.Node entry, Model model, String runtime, List<String> changes) {
        boolean slow = Duration.parse(runtime.replaceFirst("(.*):(.*):(.*)", "PT$1H$2M$3S")).compareTo(Model.QUICK) > 0;
        // A model whose runtime is "unknown" is deep only until it has been timed.
        boolean wasSlow = model.runtime().filter(former -> former.compareTo(Model.QUICK) > 0).isPresent();
        boolean moves = model.deep() ? wasSlow && !slow : slow;
        Optional<JsonText.Node> own = model.config().written().isPresent() ? Optional.of(entry) : entry.field(SYNOD);
        if (!moves || own.flatMap(keys -> keys.field("deep")).isPresent()) {
            return;
        }
        own.ifPresentOrElse(keys -> json.set(keys, "deep", String.valueOf(model.deep()), KEYS),
                () -> json.set(entry, SYNOD, "{\"deep\": " + model.deep() + "}", KEYS));
        changes.add("deep " + model.deep() + " (so that the same builds check it)");
    }

    /** Adds new invariants and properties. A model that has lost a pinned one has failed, and does not get here. */
    private void pinNames(JsonText.Node own, Model model, List<String> changes) {
        model.checkedNames().forEach((key, names) -> own.field(key).ifPresent(pinned -> {
            List<String> added = new ArrayList<>(names);
            added.removeAll(pinned.items().stream().map(JsonText.Node::scalar).toList());
            if (!added.isEmpty()) {
                json.set(own, key, "[\"" + String.join("\", \"", names) + "\"]", List.of());
                changes.add(key + " " + String.join(" ", added));
            }
        }));
    }

    private void set(JsonText.Node entry, String key, String value, List<String> changes) {
        String old = entry.field(key).map(JsonText.Node::scalar).orElse(null);
        if (json.set(entry, key, value, KEYS.subList(0, KEYS.indexOf(key)))) {
            changes.add(key + " " + value.replace("\"", "") + (old == null ? "" : " instead of " + old));
        }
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
        // Configurations in different folders may have one name, and several modules may share one.
        List<JsonText.Node> entries = root.field("modules").stream().flatMap(modules -> modules.items().stream())
                .flatMap(module -> module.field("models").stream()).flatMap(models -> models.items().stream()).toList();
        List<Model> listed = ManifestReader.read(model.manifest().orElseThrow()).listed();
        return IntStream.range(0, Math.min(entries.size(), listed.size()))
                .filter(at -> listed.get(at).module().equals(model.module()) && listed.get(at).config().equals(model.config())
                        && listed.get(at).mode().equals(model.mode()))
                .mapToObj(entries::get).findFirst();
    }

    public void exclude(Path config, String reason) {
        putIfAbsent(own("exclude", NODES.objectNode()), relative(folder, config), NODES.stringNode(reason));
    }

    public void addLibrary(Path library) {
        JsonText.Node list = own("library", NODES.arrayNode());
        String path = library.equals(folder) ? "." : relative(folder, library);
        if (list.items().stream().noneMatch(item -> path.equals(item.scalar()))) {
            append(list, NODES.stringNode(path));
        }
    }

    public void write() throws IOException {
        if (!Files.exists(file) || !json.edited().equals(SourceText.read(file))) {
            OutputFile.writeString(file, json.edited());
        }
    }

    private JsonText.Node node(String key) {
        return json.root().field(key).orElseThrow();
    }

    /** Returns a field of the top-level object {@code synod}, after creating both if need be. */
    private JsonText.Node own(String key, JsonNode empty) {
        putIfAbsent(json.root(), SYNOD, NODES.objectNode());
        putIfAbsent(node(SYNOD), key, empty);
        return node(SYNOD).field(key).orElseThrow();
    }

    private void putIfAbsent(JsonText.Node object, String key, JsonNode value) {
        if (object.field(key).isEmpty()) {
            json.append(object, key, value);
            json = new JsonText(json.edited());
        }
    }

    private void append(JsonText.Node array, JsonNode item) {
        json.append(array, item);
        json = new JsonText(json.edited());
    }

    private static String relative(Path from, Path to) {
        return from.toAbsolutePath().normalize().relativize(to.toAbsolutePath().normalize()).toString()
                .replace(File.separatorChar, '/');
    }
}
