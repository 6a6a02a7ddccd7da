package dev.synod.web.report;

import dev.synod.check.WorkFiles;
import dev.synod.spec.config.SourceText;
import dev.synod.spec.manifest.ModuleScan;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The texts of the modules that the page speaks of, each once, by a short name: the file's path below the specifications. */
final class Modules {
    private final Path specs;
    private final Map<String, ObjectNode> texts = new TreeMap<>();

    Modules(Path specs) {
        this.specs = specs.toAbsolutePath().normalize();
    }

    /**
     * Adds a module with those that it reaches.
     *
     * @return its key
     */
    String add(Path module, List<Path> library) throws IOException {
        String key = key(module);
        ObjectNode node = texts.get(key);
        if (node == null || !node.has("reaches")) {
            List<Path> files = ModuleScan.files(module, library);
            files.forEach(this::key);
            node = texts.get(key);
            files.stream().skip(1).map(this::key).forEach(node.putArray("reaches")::add);
        }
        return key;
    }

    /** Returns the key of a module's file, which is added. */
    String key(Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        String key = (absolute.startsWith(specs) ? specs.relativize(absolute).toString() : Words.path(absolute))
                .replace('\\', '/');
        texts.computeIfAbsent(key, k -> {
            ObjectNode node = JsonNodeFactory.instance.objectNode();
            node.put("name", absolute.getFileName().toString().replaceFirst("\\.tla$", ""));
            node.put("path", shown(absolute)).put("argument", algorithm(absolute).orElse(Words.shell(Words.path(absolute))));
            try {
                node.put("text", SourceText.read(absolute));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return node;
        });
        return key;
    }

    /** Returns the path that readers see. A bundled file is unpacked into a cache, and is named as in Synod's source tree. */
    static String shown(Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        Path cache = WorkFiles.cache().toAbsolutePath().normalize();
        String inside = absolute.startsWith(cache) ? cache.relativize(absolute).toString().replace('\\', '/') : "";
        return inside.matches("(specs|traces)-\\w+/.*") ? inside.replaceFirst("-\\w+/", "/") : Words.path(absolute);
    }

    /** Replaces the files of modules in a JSON value by their keys on the page. */
    <T extends JsonNode> T relative(T facts) {
        if (facts instanceof ObjectNode object && object.hasNonNull("file") && object.has("line")) {
            object.put("file", key(Path.of(object.get("file").asString(""))));
        }
        facts.forEach(this::relative);
        return facts;
    }

    ObjectNode json() {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        texts.forEach(node::set);
        return node;
    }

    /** Returns the name by which a command finds a bundled file's directory, from anywhere; empty for a file of the user's. */
    static Optional<String> algorithm(Path file) {
        boolean isBundled = !shown(file).equals(Words.path(file.toAbsolutePath().normalize()));
        return isBundled ? Optional.of(String.valueOf(file.resolveSibling("").getFileName())) : Optional.empty();
    }
}
