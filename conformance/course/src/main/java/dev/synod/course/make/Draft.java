package dev.synod.course.make;

import dev.synod.course.lab.CodeFile;
import dev.synod.course.lab.Lab;
import dev.synod.files.Json;
import dev.synod.files.NewFiles;
import dev.synod.files.OutputFile;
import dev.synod.spec.manifest.ModuleScan;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The files of a lab that is being made. */
@NullMarked
public final class Draft {
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final int POINTS = 100;

    private final ObjectNode lab = JSON.createObjectNode();
    private final List<ObjectNode> criteria = new ArrayList<>();
    private final List<Double> weights = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final ObjectNode hidden = JSON.createObjectNode();
    private final Map<String, byte[]> files = new TreeMap<>();

    Draft(String title) {
        lab.put("title", title);
    }

    /** Sets a key of {@code lab.json}. */
    void set(String key, Object value) {
        lab.set(key, JSON.valueToTree(value));
    }

    /** Adds a criterion. Its points follow from its share of all weights. */
    void criterion(String id, String title, double weight, String kind, boolean open, Map<String, ?> settings) {
        ObjectNode criterion = JSON.createObjectNode().put("id", id).put("title", title).put("points", 0).put("kind", kind);
        if (!open) {
            criterion.put("open", false);
        }
        new TreeMap<>(settings).forEach((name, value) -> criterion.set(name, JSON.valueToTree(value)));
        criteria.add(criterion);
        weights.add(weight);
    }

    /** Sets what students do not see of a criterion. */
    void hide(String id, Map<String, ?> settings) {
        hidden.set(id, JSON.valueToTree(new TreeMap<>(settings)));
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    /** Warns that a property of the models is not graded. */
    void ungraded(String property, String reason) {
        warn(property + " is not graded: " + reason + ".");
    }

    /** Puts the modules that the lab names into its starter, so that no later command needs their directory. */
    public void include(Path specs) throws IOException {
        for (JsonNode named : lab.path("specifications")) {
            Path module = specs.resolve(named.asString(""));
            for (Path used : ModuleScan.files(module, List.of())) {
                Path place = used.startsWith(specs) ? used : module.resolveSibling(used.getFileName());
                file(Lab.STARTER + "/specs/" + specs.relativize(place).toString().replace('\\', '/'),
                        CodeFile.read(used, used.toString()));
            }
        }
        lab.remove("specifications");
    }

    /** Returns what the teacher should know about the limits of this lab, a sentence each. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    void file(String path, String text) {
        file(path, text.getBytes(StandardCharsets.UTF_8));
    }

    void file(String path, byte[] bytes) {
        files.put(path, bytes);
    }

    /** Writes the lab into a new directory, whole or not at all. */
    public void write(Path folder) throws IOException {
        requireNew(folder);
        double total = weights.stream().mapToDouble(Double::doubleValue).sum();
        int[] points = weights.stream().mapToInt(weight -> Math.max(1, (int) (POINTS * weight / total))).toArray();
        for (int i = points.length - 1, left = POINTS - Arrays.stream(points).sum(); left > 0; left--) {
            points[Math.floorMod(i--, points.length)]++;
        }
        // Each criterion has at least one point, which the largest ones give up.
        for (int excess = Arrays.stream(points).sum() - POINTS; excess > 0 && points.length <= POINTS; excess--) {
            points[IntStream.range(0, points.length).boxed().filter(i -> points[i] > 1)
                    .max(Comparator.comparingDouble(i -> points[i] / weights.get(i))).orElseThrow()]--;
        }
        ArrayNode all = lab.putArray("criteria");
        for (int i = 0; i < points.length; i++) {
            all.add(criteria.get(i).put("points", points[i]));
        }
        file(Lab.FILE, text(lab));
        if (!hidden.isEmpty()) {
            file(Lab.HIDDEN, text(hidden));
        }
        try (NewFiles created = new NewFiles(List.of(folder))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                OutputFile.write(folder.resolve(file.getKey()), file.getValue());
            }
            created.keep();
        }
    }

    /** Fails if the directory for a lab exists. */
    public static void requireNew(Path folder) {
        if (Files.exists(folder)) {
            throw new UnusableInputException("--out", folder + ", which already exists", "a directory that does not exist yet; nothing is "
                    + "overwritten", "name another one");
        }
    }

    /** Writes a line for each key, and for each criterion, so that the file is easy to edit. */
    private static String text(ObjectNode object) {
        List<String> lines = new ArrayList<>();
        object.properties().forEach(field -> {
            List<String> items = new ArrayList<>();
            field.getValue().forEach(item -> items.add("\n    " + spaced(item)));
            lines.add("  \"" + field.getKey() + "\": " + (field.getKey().equals("criteria") ? "[" + String.join(",", items) + "\n  ]"
                    : spaced(field.getValue())));
        });
        return "{\n" + String.join(",\n", lines) + "\n}\n";
    }

    private static String spaced(JsonNode value) {
        List<String> parts = new ArrayList<>();
        if (value.isObject()) {
            value.properties().forEach(field -> parts.add(JSON.valueToTree(field.getKey()) + ": " + spaced(field.getValue())));
            return "{" + String.join(", ", parts) + "}";
        }
        value.forEach(item -> parts.add(spaced(item)));
        return value.isArray() ? "[" + String.join(", ", parts) + "]" : value.toString();
    }
}
