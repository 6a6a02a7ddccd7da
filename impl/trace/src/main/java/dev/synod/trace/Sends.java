package dev.synod.trace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What a step sends.
 *
 * @param messages    the messages, in order
 * @param interrupted whether the node crashed while it was sending, so that some may be missing
 * @param failed      those of the messages for which the transport threw; they may be listed on an earlier line
 */
@NullMarked
public record Sends(List<SentMessage> messages, boolean interrupted, List<SentMessage> failed) {
    static final Sends NONE = new Sends(List.of(), false);

    /** Copies the lists. */
    public Sends {
        messages = List.copyOf(messages);
        failed = List.copyOf(failed);
    }

    Sends(List<SentMessage> messages, boolean interrupted) {
        this(messages, interrupted, List.of());
    }

    /** Returns these messages followed by others. */
    Sends plus(Sends later) {
        List<SentMessage> all = new ArrayList<>(messages);
        all.addAll(later.messages);
        List<SentMessage> allFailed = new ArrayList<>(failed);
        allFailed.addAll(later.failed);
        return new Sends(all, interrupted || later.interrupted, allFailed);
    }

    /** Writes the keys of an event's line that differ from their defaults. */
    void writeTo(JsonText json) {
        write(json, "sent", messages);
        write(json, "failed", failed);
        if (interrupted) {
            json.field("interrupted");
            json.bool(true);
        }
    }

    private static void write(JsonText json, String key, List<SentMessage> listed) {
        if (!listed.isEmpty()) {
            json.field(key);
            json.startArray();
            listed.forEach(message -> message.writeTo(json));
            json.endArray();
        }
    }
}
