package dev.synod.spec.manifest;

import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads {@code manifest.json} in the schema of {@code tlaplus/Examples}, and the siblings of its models, which stand in
 * {@code siblings.json} beside it ({@link SiblingsReader}).
 *
 * <p>The paths in a manifest start from the root of the collection, which is the nearest folder above the manifest
 * from which its first module is found. Where a folder was taken out of its collection, so that there is none, a file is
 * looked for beside the manifest: under as much of the end of its path as is there.
 *
 * <p>The schema allows no other keys than its own, and neither does this reader: a misspelt key would be an
 * expectation that nobody checks. The one exception is {@code synod}, an object in a model, with {@code violates}, the
 * name of the property that a failing model has to violate, and {@code deep}, which overrides the schema's convention
 * that a model is small when its {@code runtime} is at most 30 seconds. It also has TLC's {@code options}, and the pinned
 * {@code invariants} and {@code properties}. At the top level, {@code synod} has {@code exclude} and {@code library}.
 */
public final class ManifestReader {

    /** The name of a manifest's file. */
    public static final String FILE_NAME = "manifest.json";

    private static final Set<String> MANIFEST_KEYS = Set.of("sources", "authors", "tags", "modules", "synod");
    private static final String ACTION_COMPOSITION = "action composition";
    private static final Set<String> FEATURES = Set.of("pluscal", ACTION_COMPOSITION);
    private static final Set<String> MODULE_KEYS = Set.of("path", "features", "models", "proof");
    private static final Set<String> MODEL_KEYS = Set.of("path", "runtime", "mode", "result", "distinctStates",
            "totalStates", "stateDepth", "workers", "synod");
    /** The first release wrote {@code explorer}. It has no effect now: the explorer's model is made from the algorithm's code. */
    private static final Set<String> SYNOD_KEYS = Set.of("deep", "explorer", "violates", "options", "invariants", "properties");

    private final Path file;
    private final Map<Path, Duration> proofRuntimes = new HashMap<>();
    private Path root;

    private ManifestReader(Path file) {
        this.file = file;
    }

    /**
     * Reads a manifest.
     *
     * @param file the manifest
     * @return what it says; never null
     * @throws UnusableInputException if it is not there, is not JSON, breaks the schema, or names a file that is not
     *                                there
     */
    public static Manifest read(Path file) {
        return new ManifestReader(file).manifest();
    }

    /**
     * Returns how long the proof in a module takes according to a manifest; empty if the manifest does not say.
     *
     * @throws UnusableInputException as {@link #read} does
     */
    public static Optional<Duration> proofRuntime(Path file, Path module) {
        ManifestReader reader = new ManifestReader(file);
        reader.manifest();
        return Optional.ofNullable(reader.proofRuntimes.get(module.toAbsolutePath().normalize()));
    }

    private LocatedJson json() {
        try {
            return LocatedJson.read(file, Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UnusableInputException(file.toString(), "no readable file", "a manifest",
                    "correct the path");
        }
    }

    private Manifest manifest() {
        LocatedJson json = json();
        Manifest alone = manifest(json);
        SiblingsReader reader = new SiblingsReader(alone);
        Siblings siblings = reader.read();
        LocatedJson synod = json.fields().get("synod");
        Map<String, LocatedJson> own = synod == null ? Map.of() : ModelFields.known(synod, Set.of("exclude", "library"));
        if (own.containsKey("library")) {
            own.get("library").items().forEach(this::requireFolder);
        }
        List<Manifest.Module> modules = alone.modules().stream().map(module -> withDeep(module, siblings.deep())).toList();
        return new Manifest(file, alone.root(), modules, siblings, exclusions(alone, json), reader.main());
    }

    private static Manifest.Module withDeep(Manifest.Module module, Set<String> deep) {
        return new Manifest.Module(module.file(), module.proof(),
                module.models().stream().map(model -> deep.contains(model.shortName()) ? model.leftToDeepBuilds() : model).toList());
    }

    private void requireFolder(LocatedJson path) {
        if (!Files.isDirectory(resolve(file.toAbsolutePath().normalize().getParent(), path))) {
            throw path.not("the path of a directory, relative to the manifest");
        }
    }

    private List<Model> exclusions(Manifest manifest, LocatedJson json) {
        List<Model> excluded = new ArrayList<>();
        Optional<LocatedJson> exclude = Optional.ofNullable(json.fields().get("synod")).map(own -> own.fields().get("exclude"));
        exclude.map(LocatedJson::fields).orElse(Map.of()).forEach((path, reason) -> {
            Path config = resolve(file.toAbsolutePath().normalize().getParent(), reason.withText(path));
            if (Stream.of(".cfg", ".launch", ".tla").noneMatch(path::endsWith) || !Files.isRegularFile(config)) {
                throw reason.wrong('"' + path + "\", but there is no such configuration", "the path of one, relative to the manifest",
                        "correct the path, or remove the exclusion");
            } else if (reason.text().isBlank()) {
                throw reason.not("the reason why the configuration is not checked");
            } else if (manifest.listed().stream().anyMatch(model -> model.config().source().equals(config))) {
                throw reason.wrong("a configuration that is both listed and excluded", "one of the two", "remove one");
            }
            excluded.add(new Model(Model.nameOf(config), Path.of(config.toString().replaceFirst("cfg$", "tla")), config,
                    new SearchMode.Exhaustive(), Expectation.success(), Optional.empty(), Optional.empty(), false, Optional.of(file))
                    .excludedFor(reason.text()));
        });
        return excluded;
    }

    private Manifest manifest(LocatedJson json) {
        Map<String, LocatedJson> fields = ModelFields.known(json, MANIFEST_KEYS);
        strings(ModelFields.required(json, "sources"));
        strings(ModelFields.required(json, "authors"));
        strings(ModelFields.required(json, "tags"));
        List<LocatedJson> items = ModelFields.required(json, "modules").items();
        if (fields.isEmpty() || items.isEmpty()) {
            return new Manifest(file, file.toAbsolutePath().normalize().getParent(), List.of());
        }
        root = root(ModelFields.required(items.get(0), "path"));
        List<Manifest.Module> modules = new ArrayList<>();
        for (LocatedJson item : items) {
            modules.add(module(item));
        }
        return new Manifest(file, root, modules);
    }

    private Path root(LocatedJson first) {
        Path folder = file.toAbsolutePath().normalize().getParent();
        for (Path candidate = folder; candidate != null; candidate = candidate.getParent()) {
            if (Files.isRegularFile(resolve(candidate, first))) {
                return candidate;
            }
        }
        if (beside(first).isPresent()) {
            return folder;
        }
        throw first.wrong('"' + first.text() + "\", which is in no directory above the manifest, nor beside it",
                "a path to a module, from the root of the collection", "correct the path, or add the module");
    }

    /** Returns the file beside the manifest that the longest end of a path leads to. */
    private Optional<Path> beside(LocatedJson path) {
        Path folder = file.toAbsolutePath().normalize().getParent();
        Path whole = resolve(folder, path);
        return IntStream.range(folder.getNameCount() + 1, whole.getNameCount())
                .mapToObj(from -> folder.resolve(whole.subpath(from, whole.getNameCount())))
                .filter(Files::isRegularFile).findFirst();
    }

    private static Path resolve(Path folder, LocatedJson path) {
        try {
            return folder.resolve(path.text()).normalize();
        } catch (InvalidPathException e) {
            throw path.wrong('"' + path.text() + '"', "a path", "correct the path");
        }
    }

    private Path existing(LocatedJson path, String extension) {
        Path inRoot = resolve(root, path);
        Path resolved = Files.isRegularFile(inRoot) ? inRoot : beside(path).orElse(inRoot);
        if (!path.text().endsWith(extension)) {
            throw path.not("a path that ends in " + extension);
        }
        if (!Files.isRegularFile(resolved)) {
            throw path.wrong('"' + path.text() + "\", but there is no such file below " + root,
                    "the path of a file, from " + root, "correct the path, or add the file");
        }
        return resolved;
    }

    private Manifest.Module module(LocatedJson json) {
        Map<String, LocatedJson> fields = ModelFields.known(json, MODULE_KEYS);
        Path path = existing(ModelFields.required(json, "path"), ".tla");
        boolean composesActions = features(ModelFields.required(json, "features")).contains(ACTION_COMPOSITION);
        LocatedJson proof = fields.get("proof");
        if (proof != null) {
            ModelFields.proofRuntime(proof).ifPresent(runtime -> proofRuntimes.put(path, runtime));
        }
        List<Model> models = new ArrayList<>();
        for (LocatedJson item : ModelFields.required(json, "models").items()) {
            models.add(model(path, item, composesActions));
        }
        return new Manifest.Module(path, proof != null, models);
    }

    private Model model(Path module, LocatedJson json, boolean composesActions) {
        Map<String, LocatedJson> fields = ModelFields.known(json, MODEL_KEYS);
        Path config = existing(ModelFields.required(json, "path"), ".cfg");
        Optional<Duration> runtime = ModelFields.runtime(ModelFields.required(json, "runtime"));
        SearchMode mode = ModelFields.mode(ModelFields.required(json, "mode"));
        boolean deep = ModelFields.isDeep(runtime);
        Optional<String> violates = Optional.empty();
        ExpectedResult result = ModelFields.result(ModelFields.required(json, "result"));
        String options = "";
        Map<String, List<String>> pinned = new TreeMap<>();
        LocatedJson synod = fields.get("synod");
        if (synod != null) {
            Map<String, LocatedJson> own = ModelFields.known(synod, SYNOD_KEYS);
            deep = own.containsKey("deep") ? own.get("deep").truth() : deep;
            violates = violates(own.get("violates"), result);
            options = own.containsKey("options") ? own.get("options").text().strip() : "";
            Stream.of(Model.INVARIANTS, Model.PROPERTIES).filter(own::containsKey).forEach(key -> pinned.put(key, strings(own.get(key))));
        }
        Expectation expectation = new Expectation(result, violates, ModelFields.count(fields.get("distinctStates")),
                ModelFields.count(fields.get("totalStates")), ModelFields.depth(fields.get("stateDepth")));
        return new Model(Model.nameOf(config), module, ModelConfig.of(config), mode, expectation, runtime,
                ModelFields.workers(fields.get("workers")), deep, Optional.of(file), composesActions, root,
                Optional.empty()).listedWith(options, pinned);
    }

    private static Optional<String> violates(LocatedJson json, ExpectedResult result) {
        if (json == null) {
            return Optional.empty();
        }
        if (result != ExpectedResult.SAFETY_FAILURE && result != ExpectedResult.LIVENESS_FAILURE) {
            throw json.wrong("a property to violate, in a model whose result is \"" + result.label() + '"',
                    "one only where the result is \"safety failure\" or \"liveness failure\"",
                    "remove it, or correct the result");
        }
        return Optional.of(json.text());
    }

    private static Set<String> features(LocatedJson json) {
        Set<String> found = new TreeSet<>();
        for (LocatedJson item : json.items()) {
            if (!FEATURES.contains(item.text())) {
                throw item.not("one of " + String.join(", ", new TreeSet<>(FEATURES)));
            }
            found.add(item.text());
        }
        return found;
    }

    private static List<String> strings(LocatedJson json) {
        return json.items().stream().map(LocatedJson::text).toList();
    }
}
