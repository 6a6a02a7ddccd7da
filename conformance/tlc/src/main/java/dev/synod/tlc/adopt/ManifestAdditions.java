package dev.synod.tlc.adopt;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.synod.files.OutputFile;
import dev.synod.spec.config.SourceText;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.manifest.JsonText;
import dev.synod.tlc.manifest.Manifest;
import dev.synod.tlc.manifest.ManifestReader;
import dev.synod.tlc.manifest.Model;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Adds entries to one manifest, and keeps every character of what it has. */
@NullMarked
final class ManifestAdditions {
    private static final String EMPTY = "{\n  \"sources\": [],\n  \"authors\": [],\n  \"tags\": [],\n  \"modules\": []\n}\n";
    private static final String SYNOD = "synod";
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Path file;
    private final Path folder;
    private final Path root;
    private final List<Path> modules = new ArrayList<>();
    private JsonText json;

    /** Reads a manifest if it exists, or throws an {@link UnusableInputException} if it is invalid. */
    ManifestAdditions(Path file) throws IOException {
        this.file = file;
        folder = Objects.requireNonNull(file.getParent());
        if (Files.exists(file)) {
            Manifest manifest = ManifestReader.read(file);
            root = manifest.root();
            manifest.modules().forEach(module -> modules.add(module.file()));
            json = new JsonText(SourceText.read(file));
        } else {
            root = folder;
            json = new JsonText(EMPTY);
        }
    }

    /** Returns where the manifest's paths begin. */
    Path root() {
        return root;
    }

    /** Adds a model, given its fields other than the path. */
    void addModel(Model model, ObjectNode fields) {
        if (!modules.contains(model.module())) {
            ObjectNode module = NODES.objectNode().put("path", relative(root, model.module()));
            module.putArray("features");
            module.putArray("models");
            append(node("modules"), module);
            modules.add(model.module());
        }
        ObjectNode entry = NODES.objectNode().put("path", relative(root, model.config().source()));
        entry.setAll(fields);
        append(node("modules").items().get(modules.indexOf(model.module())).field("models").orElseThrow(), entry);
    }

    void exclude(Path config, String reason) {
        putIfAbsent(own("exclude", NODES.objectNode()), relative(folder, config), NODES.textNode(reason));
    }

    void addLibrary(Path library) {
        JsonText.Node list = own("library", NODES.arrayNode());
        String path = library.equals(folder) ? "." : relative(folder, library);
        if (list.items().stream().noneMatch(item -> path.equals(item.scalar()))) {
            append(list, NODES.textNode(path));
        }
    }

    void write() throws IOException {
        OutputFile.writeString(file, json.edited());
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
        return from.relativize(to).toString().replace(File.separatorChar, '/');
    }
}
