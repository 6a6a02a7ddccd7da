package dev.synod.trace.reader.syntax;

import dev.synod.trace.HeaderOptions;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceNetwork;
import dev.synod.trace.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonToken;

/** Parses the first line of a trace. */
@NullMarked
public final class HeaderParser {
    private static final String FOREIGN = "The log of another program is read by a mapping (--mapping), which says what its lines mean";

    /** The keys that may be null, as libraries write a field that is not set. */
    private static final Set<String> OPTIONAL =
            Set.of("null", "self", "shared", "hidden", "optional", "initial", "source", "absent", "start", "others", "skew", "network",
                    "instances");

    /** What the key "network" may have, in a header or a mapping. */
    public static final String NETWORK_FORMS = "a variable's name; or {\"is\":name or expression}, perhaps with \"to\":expression, "
            + "\"view\":expression, \"kind\":\"bag\" or \"sequence\", \"depth\":0 to 8 and \"drops\":true; or an array of these";

    private final JsonLine line;
    private final JsonParser json;
    private final ValueParser values;

    public HeaderParser(JsonLine line) {
        this.line = line;
        json = line.json;
        values = new ValueParser(line);
    }

    public TraceHeader read() {
        line.expectObject("a header", "A trace begins with a line {\"format\":\"" + TraceHeader.FORMAT + "\",\"spec\":...}");
        String format = null;
        String spec = null;
        String nullConstant = null;
        String self = null;
        Map<String, Value> constants = null;
        List<String> observed = null;
        List<String> shared = List.of();
        List<String> hidden = List.of();
        List<String> optional = List.of();
        Map<String, Value> initial = Map.of();
        Map<String, Value> source = Map.of();
        boolean sampled = false;
        boolean midRun = false;
        boolean othersOpen = false;
        long skew = 0;
        HeaderOptions.Instances instances = null;
        List<TraceNetwork> networks = List.of();
        Set<String> seen = new HashSet<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = line.key();
            if (!seen.add(key)) {
                throw line.twice(key);
            }
            if (json.nextToken() == JsonToken.VALUE_NULL && OPTIONAL.contains(key)) {
                continue;
            }
            switch (key) {
                case "format" -> {
                    format = line.string(key);
                    if (!format.equals(TraceHeader.FORMAT)) {
                        throw line.error(line.column(), "format " + JsonLine.quote(format), JsonLine.quote(TraceHeader.FORMAT),
                                "This version of Synod reads " + TraceHeader.FORMAT + " only");
                    }
                }
                case "spec" -> spec = line.string(key);
                case "constants" -> constants = values.fields(key);
                case "null" -> nullConstant = line.string(key);
                case "self" -> self = line.string(key);
                case "observed" -> observed = line.names(key);
                case "shared" -> shared = line.names(key);
                case "network" -> networks = networks();
                case "hidden" -> hidden = line.names(key);
                case "optional" -> optional = line.names(key);
                case "initial" -> initial = values.fields(key);
                case "source" -> source = values.fields(key);
                case "absent" -> {
                    sampled = line.string(key).equals("any");
                    if (!sampled) {
                        throw line.error(line.column(), "another value of \"absent\"", "\"any\"", "Leave the key out where an event gives "
                                + "every change");
                    }
                }
                case "start" -> midRun = word(key, "mid-run");
                case "others" -> othersOpen = word(key, "any");
                case "skew" -> skew = line.number(key);
                case "instances" -> instances = instances();
                case "n", "node" -> throw line.error(line.column(), "an event", "the header first",
                        "The first line must be {\"format\":\"" + TraceHeader.FORMAT + "\",\"spec\":...}. " + FOREIGN);
                default -> throw line.error(line.column(), "the key " + JsonLine.quote(key),
                        "one of format, spec, constants, null, self, observed, shared, network, hidden, optional, initial, absent, start, "
                                + "others, skew, instances, source",
                        format == null ? FOREIGN : "Correct the key; free-form information belongs under source");
            }
        }
        if (format == null) {
            throw line.missing("format", "the header", "\"format\":\"" + TraceHeader.FORMAT + "\"");
        }
        if (spec == null) {
            throw line.missing("spec", "the header", "\"spec\":\"folder/Module\"");
        }
        if (observed == null) {
            throw line.missing("observed", "the header", "\"observed\":[...], the variables that the events log");
        }
        checkDisjoint(observed, shared);
        return new TraceHeader(
                spec, constants == null ? Map.of() : constants, nullConstant, self, observed,
                shared, hidden, optional, initial, source, sampled, new HeaderOptions(midRun, othersOpen, skew, instances), networks);
    }

    private List<TraceNetwork> networks() {
        Value network = values.value();
        try {
            return TraceNetwork.fromValue(network);
        } catch (IllegalArgumentException e) {
            throw line.error(0, String.valueOf(e.getMessage()), NETWORK_FORMS, "Correct the header");
        }
    }

    private HeaderOptions.Instances instances() {
        Value found = values.value();
        Map<String, Value> keys = found instanceof Value.Rec record ? record.fields() : Map.of();
        if (Set.of("field", "constants").containsAll(keys.keySet())
                && keys.get("field") instanceof Value.Str field && !field.value().isBlank()
                && keys.getOrDefault("constants", Value.tup(List.of())) instanceof Value.Tup names
                && names.elements().stream().allMatch(Value.Str.class::isInstance)) {
            return new HeaderOptions.Instances(field.value(), names.elements().stream().map(name -> ((Value.Str) name).value()).toList());
        }
        throw line.error(0, "another value of \"instances\"", "{\"field\":name}, perhaps with \"constants\":[name, ...]",
                "Correct the header");
    }

    /** Reads the only value that a key may have. */
    private boolean word(String key, String only) {
        if (!line.string(key).equals(only)) {
            throw line.error(line.column(), "another value of " + JsonLine.quote(key), JsonLine.quote(only),
                    "Correct it, or leave the key out");
        }
        return true;
    }

    private void checkDisjoint(List<String> observed, List<String> shared) {
        Set<String> ofNodes = new HashSet<>(observed);
        for (String v : shared) {
            if (ofNodes.contains(v)) {
                throw line.error(0, JsonLine.quote(v) + " both in observed and in shared", "it in one of them",
                        "A variable is either a function of the node (observed) or logged whole (shared)");
            }
        }
    }
}
