package dev.synod.web.report;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The content of the page as it is gathered. */
@NullMarked
final class Page {
    private final Modules modules;
    private final ObjectNode data = JsonNodeFactory.instance.objectNode();
    private final Map<String, String> parts = new LinkedHashMap<>();
    private final Set<String> ids = new LinkedHashSet<>();
    private final Set<Integer> statuses = new TreeSet<>();

    Page(Path specs) {
        modules = new Modules(specs);
    }

    Modules modules() {
        return modules;
    }

    /** Returns what the browser reads at once. */
    ObjectNode data() {
        return data;
    }

    /** Returns the compressed parts that the browser reads on demand, by name. */
    Map<String, String> parts() {
        return parts;
    }

    /** Notes the exit status of something that the page shows. */
    void status(int status) {
        statuses.add(status);
    }

    /** Returns the gravest of these: 1 before 2 before 3 before 0. */
    int status() {
        return statuses.stream().filter(status -> status > 0).findFirst().orElse(0);
    }

    /** Adds the events of a trace. */
    void keep(String id, TraceRecord.Recorded recorded) {
        parts.put("trace." + id + ".index", recorded.index());
        for (int i = 0; i < recorded.events().size(); i++) {
            parts.put("trace." + id + ".events." + i, recorded.events().get(i));
            parts.put("trace." + id + ".changes." + i, recorded.changes().get(i));
        }
    }

    /** Returns a name that nothing else on the page has. */
    String unique(String wanted) {
        String id = wanted;
        for (int i = 2; !ids.add(id); i++) {
            id = wanted + "-" + i;
        }
        return id;
    }
}
