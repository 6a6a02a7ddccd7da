package dev.synod.explore.explorer;

import dev.synod.explore.explorer.Valences.Picture;
import dev.synod.explore.explorer.Valences.Run;
import dev.synod.replay.result.Verdict;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Valences for machines: the facts of {@link ValenceStory}, and what a page draws. */
public final class ValenceJson {
    private ValenceJson() {}

    /**
     * Returns all facts as an object.
     *
     * @param traces as {@link ValenceStory#of} has them
     */
    public static ObjectNode of(Valences v, Map<String, String> traces) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("algorithm", v.algorithm());
        node.set("model", ExplorationJson.of(v.model()));
        v.initial().forEach(initial -> {
            ObjectNode one = node.withArray("initial").addObject();
            one.put("name", initial.name());
            all(one, "decisions", initial.decisions());
        });
        v.kinds().forEach(kind -> {
            ObjectNode one = node.withArray("kinds").addObject();
            one.put("name", ValenceStory.name(kind.decisions()));
            all(one, "decisions", kind.decisions());
            one.put("configurations", kind.configurations());
            one.put("decided", kind.decided());
            one.put("open", kind.open());
        });
        node.put("events", v.events());
        ObjectNode lemma = node.putObject("lemma");
        lemma.put("pairs", v.lemma().pairs());
        lemma.put("followed", v.lemma().followed());
        lemma.put("open", v.lemma().open());
        lemma.put("exceptions", v.lemma().exceptions());
        all(lemma, "exception", v.lemma().exception());
        ObjectNode properties = node.putObject("properties");
        ValenceStory.properties(v).forEach((name, property) -> {
            ObjectNode one = properties.putObject(name);
            one.put("standing", property.standing().name().toLowerCase(Locale.ROOT).replace('_', ' '));
            one.put("why", property.why());
            property.run().ifPresent(run -> one.set("run", run(run, traces.get(name))));
        });
        v.pictures().forEach(picture -> node.withArray("pictures").add(picture(picture)));
        node.put("seconds", v.duration().toNanos() / 1e9);
        return node;
    }

    private static JsonNode run(Run run, String trace) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("initial", run.initial());
        all(node, "steps", run.steps());
        if (run.isEndless()) {
            node.put("loop", run.loop());
        }
        run.crashed().ifPresent(crashed -> node.put("crashed", crashed));
        node.put("trace", trace);
        node.put("allowed", run.trace().result().verdict() instanceof Verdict.Ok);
        return node;
    }

    private static JsonNode picture(Picture picture) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("initial", picture.initial());
        node.put("whole", picture.whole());
        all(node, "processes", picture.processes());
        picture.configurations().forEach(drawn -> {
            ObjectNode one = node.withArray("configurations").addObject();
            one.put("step", drawn.step());
            all(one, "decisions", drawn.decisions());
            all(one, "decided", drawn.decided());
            one.put("open", drawn.open());
            drawn.states().forEach(state -> {
                ObjectNode components = one.withArray("states").addObject();
                state.forEach(components::put);
            });
            all(one, "messages", drawn.messages());
            ObjectNode ways = one.putObject("ways");
            drawn.ways().forEach((decision, events) -> all(ways, decision, events));
        });
        picture.arrows().forEach(arrow -> node.withArray("arrows").addObject().put("from", arrow.from()).put("to", arrow.to())
                .put("event", arrow.event()));
        picture.run().forEach(node.putArray("run")::add);
        node.put("loop", picture.loop());
        return node;
    }

    private static void all(ObjectNode node, String name, Collection<String> texts) {
        texts.forEach(node.putArray(name)::add);
    }
}
