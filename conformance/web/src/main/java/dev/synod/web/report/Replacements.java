package dev.synod.web.report;

import dev.synod.replay.source.SpecConfiguration;
import dev.synod.spec.config.Configuration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;

/**
 * Lists what a configuration replaces, so that a page can show the definitions that are in force. Each entry has a
 * {@code name}, either the definition {@code by} or a {@code value}, and perhaps the module {@code within} which it
 * holds.
 */
@NullMarked
final class Replacements {
    private Replacements() {
    }

    static ArrayNode of(Configuration configuration) {
        return of(configuration.substitutions(), configuration.within(), configuration.values());
    }

    static ArrayNode of(SpecConfiguration configuration) {
        return of(configuration.substitutions(), configuration.within(), configuration.constants());
    }

    private static ArrayNode of(Map<String, String> substitutions, List<Configuration.Within> within,
            Map<String, ?> values) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        substitutions.forEach((name, by) -> all.addObject().put("name", name).put("by", by));
        for (Configuration.Within each : within) {
            boolean isValue = each.value() != null;
            all.addObject().put("name", each.name()).put("within", each.module())
                    .put(isValue ? "value" : "by", isValue ? String.valueOf(each.value()) : each.definition());
        }
        values.forEach((name, value) -> {
            // None = None only makes a model value of a CHOOSE.
            if (!name.equals(String.valueOf(value).replace("\"", ""))) {
                all.addObject().put("name", name).put("value", String.valueOf(value));
            }
        });
        return all;
    }
}
