package dev.synod.web.report;

import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/**
 * Puts the page together: the style sheet, the libraries with their licences, the scripts in their order, and the data.
 * The scripts share one function's scope, so that the page leaves no names behind.
 */
final class PageWriter {
    private static final ObjectMapper JSON = Json.MAPPER;
    /** In this order: each uses only what stands before it, until the last one starts. */
    private static final List<String> SCRIPTS = List.of("base.js", "data.js", "tla.js", "state.js", "graph.js", "topology.js",
            "ledger.js", "story.js", "labels.js", "routes.js", "diagram.js", "simulation-lines.js", "simulation-view.js",
            "player.js", "export.js", "module.js", "java.js", "timeline.js", "trace.js", "model.js", "messages.js", "overview.js",
            "coverage.js", "exploration.js", "valence.js", "proof.js", "learn.js", "calls.js", "claims.js", "theme.js", "main.js");
    /** The stepping page has the report's views, and these in place of the last script. */
    private static final List<String> STEPPING = List.of("step/client.js", "step/choices.js", "step/run.js", "step/network.js",
            "step/tools.js", "step/main.js");
    private static final List<String> LIBRARIES = List.of("dist/preact.min.umd.js", "hooks/dist/hooks.umd.js");

    private PageWriter() {}

    /**
     * Writes the page. The file appears whole or not at all.
     *
     * @param parts what the page reads only when it is needed
     * @param front the script of a first page that replaces the overview, or the empty string
     */
    static void write(Path page, JsonNode data, Map<String, String> parts, String front) throws IOException {
        OutputFile.writeText(page, out -> write(out, data, parts, front));
    }

    private static void write(Writer out, JsonNode data, Map<String, String> parts, String front) throws IOException {
        for (String line : resource("page.html").split("\n")) {
            switch (line.strip()) {
                case "@style@" -> out.append("<style>\n").append(resource("page.css")).append("</style>\n");
                case "@data@" -> {
                    out.append("<script type=\"application/json\" id=\"data\">").append(harmless(JSON.writeValueAsString(data)))
                            .append("</script>\n");
                    for (Map.Entry<String, String> part : parts.entrySet()) {
                        out.append("<script type=\"text/plain\" id=\"").append(part.getKey()).append("\">")
                                .append(part.getValue()).append("</script>\n");
                    }
                }
                case "@scripts@" -> scripts(out, front);
                default -> out.append(line).append('\n');
            }
        }
    }

    /** Returns the stepping page, which asks its server for all data. */
    static String stepping(String nonce) throws IOException {
        Writer out = new StringWriter();
        for (String line : resource("step/page.html").split("\n")) {
            switch (line.strip()) {
                case "@style@" -> out.append("<style nonce=\"" + nonce + "\">\n").append(resource("page.css"))
                        .append(resource("step/page.css")).append(resource("lecture/page.css")).append("</style>\n");
                case "@scripts@" -> modules(out, nonce,
                        Stream.concat(SCRIPTS.subList(0, SCRIPTS.size() - 1).stream(), STEPPING.stream()).toList());
                default -> out.append(line).append('\n');
            }
        }
        return out.toString();
    }

    /** Returns a page with the lecture view alone. Its policy lets it load nothing, and run only its own scripts. */
    static String lecture(JsonNode slides) throws IOException {
        String data = harmless(JSON.writeValueAsString(slides));
        // The data cannot contain its own hash, and the same run gives the same file.
        String nonce = UUID.nameUUIDFromBytes(data.getBytes(StandardCharsets.UTF_8)).toString();
        Writer out = new StringWriter();
        for (String line : resource("lecture/page.html").replace("@nonce@", nonce).split("\n")) {
            switch (line.strip()) {
                case "@style@" -> out.append(resource("page.css")).append(resource("lecture/page.css"));
                case "@data@" -> out.append(data).append('\n');
                case "@scripts@" -> modules(out, nonce, List.of("lecture/offline.js"));
                default -> out.append(line).append('\n');
            }
        }
        return out.toString();
    }

    /** Writes some scripts as one module, with all that they import. The report's scripts find Preact in the window. */
    private static void modules(Writer out, String nonce, List<String> scripts) throws IOException {
        ImportMap map = new ImportMap(PageWriter::resource);
        map.add("preact", preact("dist/preact.module.js"));
        map.add("preact/hooks", preact("hooks/dist/hooks.module.js"));
        String globals = """
                import * as preact from "preact";
                import * as preactHooks from "preact/hooks";
                Object.assign(window, { preact, preactHooks });
                """;
        map.add("spacetime", globals + resource("base.js") + resource("story.js") + resource("routes.js") + resource("diagram.js")
                + "export { Arrows, drawing, foldedRows, foldedView };\n");
        StringBuilder main = new StringBuilder(licence()).append(globals);
        for (String script : scripts) {
            main.append("\n// ").append(script).append('\n').append(map.linked(script));
        }
        out.append("<script type=\"importmap\" nonce=\"" + nonce + "\">").append(map.json()).append("</script>\n");
        out.append("<script type=\"module\" nonce=\"" + nonce + "\">").append(main).append("</script>\n");
    }

    private static String licence() throws IOException {
        return "\n/*\nPreact " + version("preact") + "\n\n" + preact("LICENSE").strip() + "\n*/\n";
    }

    /** Returns a file of Preact. The map of the source is not part of the page. */
    private static String preact(String file) throws IOException {
        return text("/META-INF/resources/webjars/preact/" + version("preact") + "/" + file).replaceAll("(?m)^//# sourceMappingURL=.*$", "");
    }

    private static void scripts(Writer out, String front) throws IOException {
        out.append("<script>").append(licence());
        for (String library : LIBRARIES) {
            out.append(preact(library)).append('\n');
        }
        out.append("</script>\n<script>\n(function () {\n\"use strict\";\n").append(front);
        for (String script : SCRIPTS) {
            out.append("\n// ").append(script).append('\n').append(resource(script));
        }
        out.append("}());\n</script>\n");
    }

    /**
     * Returns JSON that can stand within a script element: nothing in it ends the element, or a line for a reader that takes it
     * for a script.
     */
    static String harmless(String json) {
        return json.replace("<", "\\u003c").replace("\u2028", "\\u2028").replace("\u2029", "\\u2029");
    }

    private static String version(String library) throws IOException {
        Properties versions = new Properties();
        try (InputStream in = PageWriter.class.getResourceAsStream("libraries.properties")) {
            versions.load(in);
        }
        return versions.getProperty(library);
    }

    static String resource(String name) throws IOException {
        return text("/dev/synod/web/report/" + name);
    }

    private static String text(String resource) throws IOException {
        try (InputStream in = PageWriter.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException(resource + " is not on the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
