package dev.synod.trace.reader.merging;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.mapping.EventMapper;
import dev.synod.trace.reader.mapping.LoadedMapping;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/** The vector clocks of the lines of one log that are no events. What such a line counts has happened, and other nodes may know of it. */
@NullMarked
public final class SkippedClocks {
    private final LoadedMapping mapping;
    private final EventMapper mapper;
    private final Map<String, Long> counts = new HashMap<>();
    private final Set<String> nodes = new HashSet<>();
    private boolean endsUnread;
    private boolean hasUnread;

    public SkippedClocks(LoadedMapping mapping, EventMapper mapper) {
        this.mapping = mapping;
        this.mapper = mapper;
    }

    /** Notes a line that is an event. */
    public void met(TraceEvent event) {
        if (mapping.keys().clock != null) {
            nodes.add(event.node());
            endsUnread &= nodes.size() > 1;
        }
    }

    /** Notes a line that is none; the record is missing if the line is other text. */
    public void skipped(JsonNode record, long line) {
        if (mapping.keys().clock == null) {
            return;
        }
        String node = mapper.nodeOrNone(record, mapping.loggedAction(record));
        if (node.equals(TraceEvent.NOBODY) && nodes.size() == 1) {
            node = nodes.iterator().next();
        }
        Long own = clock(record, line).get(node);
        if (own != null) {
            counts.merge(node, own, Math::max);
        }
        endsUnread |= own == null;
        hasUnread |= own == null && !mapping.ends(record);
    }

    private Map<String, Long> clock(JsonNode record, long line) {
        try {
            return Objects.requireNonNullElse(mapper.clock(record, line), Map.of());
        } catch (TraceFormatException e) {
            // A line that is no event need not have one.
            return Map.of();
        }
    }

    /** Returns the greatest count that a node has given itself in a skipped line; 0 if there is none. */
    public long count(String node) {
        return counts.getOrDefault(node, 0L);
    }

    /** Returns whether the clock of a node may count a skipped line: one of its own, or one without a readable clock. */
    public boolean mayCount(String node) {
        return hasUnread || counts.containsKey(node);
    }

    /** Returns whether a skipped line without a readable clock may follow the last event of a node, which may then have counted on. */
    public boolean mayCountMore() {
        return endsUnread;
    }
}
