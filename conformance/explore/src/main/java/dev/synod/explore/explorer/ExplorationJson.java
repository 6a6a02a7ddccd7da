package dev.synod.explore.explorer;

import dev.synod.explore.explorer.Exploration.Departure;
import dev.synod.explore.explorer.Exploration.Difference;
import dev.synod.explore.explorer.Explorer.RandomWalks;
import dev.synod.replay.report.TraceJson;
import dev.synod.runtime.system.SmallModel;
import java.util.Locale;
import java.util.Optional;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** An exploration for machines: the facts of {@link ExplorationStory}. */
public final class ExplorationJson {
    private ExplorationJson() {}

    /**
     * Returns one exploration as an object.
     *
     * @param trace the file that holds the trace of a departure; null if there is none
     */
    public static JsonNode of(Exploration e, String trace) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("algorithm", e.algorithm());
        node.set("model", of(e.model()));
        node.put("outcome", e.outcome().name().toLowerCase(Locale.ROOT));
        node.put("reason", e.reason());
        e.instance().ifPresent(instance -> node.put("instance", instance));
        if (e.model().isSweep()) {
            node.put("instances", e.instances());
        }
        node.put("specStates", e.specStates());
        node.put("codeStates", e.codeStates());
        node.put("systemStates", e.systemStates());
        node.put("transitions", e.transitions());
        node.put("depth", e.depth());
        e.orbits().ifPresent(n -> node.put("orbits", n));
        e.tlcStates().ifPresent(n -> node.put("tlcStates", n));
        node.put("seconds", e.duration().toNanos() / 1e9);
        node.put("statesPerSecond", Math.round(e.statesPerSecond()));
        e.tlcDuration().ifPresent(d -> node.put("tlcSeconds", d.toNanos() / 1e9));
        e.refusal().ifPresent(r -> {
            ObjectNode refusal = node.putObject("refusal");
            refusal.put("missing", r.missing());
            r.steps().forEach(refusal.withArray("steps")::add);
        });
        e.impossible().ifPresent(i -> {
            ObjectNode impossible = node.putObject("impossible");
            impossible.put("predicate", i.predicate());
            impossible.put("states", i.states());
            i.steps().forEach(impossible.putArray("steps")::add);
        });
        difference(node, e.difference());
        departure(node, e.departure(), trace);
        return node;
    }

    /** Returns random walks as a JSON object. */
    public static JsonNode of(String algorithm, SmallModel model, RandomWalks walks, String trace) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("algorithm", algorithm);
        node.set("model", of(model));
        node.put("asked", walks.asked());
        node.put("walks", walks.taken());
        node.put("transitions", walks.transitions());
        node.put("lastSeed", walks.seed());
        node.put("beyondTheModel", walks.beyond());
        walks.instance().ifPresent(instance -> node.put("instance", instance));
        difference(node, walks.difference());
        departure(node, walks.departure(), trace);
        return node;
    }

    /** Returns planted mistakes as a JSON object. */
    public static JsonNode of(PlantedSends sends) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("algorithm", sends.algorithm());
        node.put("good", sends.good());
        sends.never().forEach(node.putArray("neverPossible")::add);
        sends.leftOut().forEach(node.putArray("leftOut")::add);
        ArrayNode mistakes = node.putArray("planted");
        for (PlantedSends.Result result : sends.results()) {
            ObjectNode mistake = mistakes.addObject();
            mistake.put("action", result.planted().action());
            mistake.put("message", result.planted().message());
            mistake.put("mistake", result.planted().mistake().words());
            if (result.planted().leftOut() > 0) {
                mistake.put("fromTheEnd", result.planted().leftOut() + 1);
            }
            result.equivalent().ifPresent(why -> mistake.put("noDifference", why));
            result.found().ifPresent(what -> {
                mistake.put("found", what);
                result.steps().forEach(mistake.putArray("steps")::add);
            });
        }
        return node;
    }

    private static void difference(ObjectNode node, Optional<Difference> difference) {
        difference.ifPresent(d -> {
            ObjectNode object = node.putObject("difference");
            object.put("variable", d.variable());
            object.put("place", d.place());
            object.put("spec", d.spec());
            object.put("code", d.code());
            d.steps().forEach(object.putArray("steps")::add);
        });
    }

    private static void departure(ObjectNode node, Optional<Departure> departure, String trace) {
        departure.ifPresent(d -> {
            ObjectNode object = node.putObject("departure");
            object.put("trace", trace);
            object.set("replay", TraceJson.of(d.result(), false));
        });
    }

    /** Returns a model as an object. */
    static ObjectNode of(SmallModel model) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("nodes", model.nodes());
        ObjectNode options = node.putObject("options");
        model.options().forEach(options::put);
        if (model.isSweep()) {
            ObjectNode over = node.putObject("over");
            model.over().forEach((option, values) -> values.forEach(over.putArray(option)::add));
        }
        ObjectNode bounds = node.putObject("bounds");
        model.bounds().forEach(bounds::put);
        model.without().forEach(node.putArray("without")::add);
        ObjectNode atMost = node.putObject("atMost");
        model.atMost().forEach(atMost::put);
        model.symmetry().forEach(node.putArray("symmetry")::add);
        model.possible().forEach(node.putArray("possible")::add);
        if (model.constraint() != null) {
            node.put("constraint", model.constraint());
        }
        return node;
    }
}
