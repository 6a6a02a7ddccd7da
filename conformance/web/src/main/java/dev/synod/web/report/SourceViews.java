package dev.synod.web.report;

import dev.synod.replay.source.SpecConfiguration;
import dev.synod.runtime.Ensemble;
import dev.synod.spec.manifest.ModuleScan;
import dev.synod.spec.pluscal.Label;
import dev.synod.spec.pluscal.PlusCalModule;
import dev.synod.trace.TraceHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** What the report's views need in order to show a specification and its code on the stepping page. */
@NullMarked
public final class SourceViews {
    private final Modules modules;
    private final List<Path> files;
    private final ObjectNode json = JsonNodeFactory.instance.objectNode();

    /**
     * Reads the sources.
     *
     * @param specs    the folders of specifications, beside which the Java sources are looked for
     * @param ensemble the machines; null if there are none
     */
    public SourceViews(Path module, List<Path> library, List<Path> specs, @Nullable Ensemble<?, ?> ensemble, TraceHeader header) {
        Path absolute = module.toAbsolutePath().normalize();
        Path folder = specs.stream().filter(absolute::startsWith).findFirst().orElse(Objects.requireNonNull(absolute.getParent()));
        modules = new Modules(folder);
        try {
            files = ModuleScan.files(module, library);
            json.put("module", modules.add(module, library)).set("modules", modules.json());
            json.get("modules").forEach(each -> PlusCalModule.of(each.get("text").asString(""))
                    .ifPresent(algorithm -> addLabels((ObjectNode) each, algorithm)));
            if (ensemble != null) {
                json.set("methods", new MachineSources(folder).of(ensemble));
                json.set("topology", RecordedCode.topology(ensemble, header));
                json.put("mutant", header.source().containsKey("mutant"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void addLabels(ObjectNode module, PlusCalModule algorithm) {
        ArrayNode labels = module.putObject("pluscal").put("first", algorithm.firstLine()).put("last", algorithm.lastLine())
                .putArray("labels");
        for (Label label : algorithm.labels()) {
            ObjectNode entry = labels.addObject().put("action", label.action()).put("line", label.place().line())
                    .put("context", label.place().context());
            label.lines().forEach(entry.putArray("lines")::add);
        }
    }

    /** Returns the stepping page, whose scripts and styles have a nonce. */
    public static String steppingPage(String nonce) throws IOException {
        return PageWriter.stepping(nonce);
    }

    /** Returns a page with the lecture view and all of its slides. */
    public static String lecturePage(JsonNode slides) throws IOException {
        return PageWriter.lecture(slides);
    }

    /** Shows the definitions that a configuration puts in the place of others. */
    public void showReplacements(SpecConfiguration configuration) {
        json.set("replacements", Replacements.of(configuration));
    }

    /** Shows the methods of some Java files, given by path and text, for the actions of the same names. */
    public void showMethods(Map<String, String> sources) {
        if (!(json.get("methods") instanceof ObjectNode methods)) {
            return;
        }
        try {
            for (Map.Entry<String, String> file : sources.entrySet()) {
                MachineSources.methods(file.getKey(), file.getValue()).forEach((qualified, method) -> {
                    String name = qualified.substring(qualified.lastIndexOf('.') + 1);
                    String action = Character.toUpperCase(name.charAt(0)) + name.substring(1);
                    if (methods.has(action) && !qualified.contains("$")) {
                        methods.set(action, method);
                    }
                });
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the sentences that a header has for the events of its trace. */
    public static List<String> notes(TraceHeader header) {
        return TraceSection.notes(header);
    }

    /** Returns the files of the modules. */
    public List<Path> files() {
        return files;
    }

    /** Returns the texts of the modules and of the methods, and the topology. */
    public ObjectNode json() {
        return json;
    }

    /** Replaces the files in the locations of a JSON value by the keys of their modules. */
    public <T extends JsonNode> T withKeys(T facts) {
        return modules.relative(facts);
    }
}
