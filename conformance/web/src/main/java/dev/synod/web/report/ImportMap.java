package dev.synod.web.report;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Puts JavaScript modules into a page without a bundler: an import map gives each module's name its text, as a data URL. */
@NullMarked
final class ImportMap {
    private static final String OWN = "synod/";
    private static final Pattern RELATIVE = Pattern.compile("(?m)^(import .*from )\"(\\.[^\"]+)\";$");

    /** Reads a module by its path. */
    interface Sources {
        String read(String path) throws IOException;
    }

    private final Sources sources;
    private final ObjectNode imports = JsonNodeFactory.instance.objectNode();

    ImportMap(Sources sources) {
        this.sources = sources;
    }

    /** Adds a module that imports others only by their names. */
    void add(String name, String text) {
        imports.put(name, "data:text/javascript;base64," + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Adds all that a module imports, and returns its text with names for relative paths, which a data URL cannot resolve. */
    String linked(String path) throws IOException {
        StringBuilder text = new StringBuilder();
        Matcher statement = RELATIVE.matcher(sources.read(path));
        while (statement.find()) {
            String imported = URI.create(path).resolve(statement.group(2)).toString();
            if (!imports.has(OWN + imported)) {
                imports.putNull(OWN + imported);
                add(OWN + imported, linked(imported));
            }
            statement.appendReplacement(text, "$1\"" + OWN + imported + "\";");
        }
        return statement.appendTail(text).toString();
    }

    String json() {
        return JsonNodeFactory.instance.objectNode().set("imports", imports).toString();
    }
}
