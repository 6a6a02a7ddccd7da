package dev.synod.replay.search;

import dev.synod.engine.model.Plan;
import dev.synod.engine.value.Value;
import dev.synod.trace.TraceEvent;
import java.util.List;
import java.util.Map;

/**
 * An event with its values decoded and the disjuncts that may explain it.
 *
 * @param event the event as it was logged
 * @param node  the acting node as the specification writes it
 * @param args  the arguments that were logged, by name
 * @param plans the disjuncts that may explain it; none where its action is no disjunct of the next-state relation
 * @param hints the values in the event, each with its parts; empty until somebody asks for them
 */
public record DecodedEvent(TraceEvent event, Value node, Map<String, Value> args, List<Plan> plans, List<Value> hints) {}
