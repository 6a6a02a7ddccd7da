package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.LogSyntax;
import dev.synod.trace.reader.syntax.NamedGroups;
import java.nio.charset.Charset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.NullNode;
import synod.shaded.jackson.databind.node.StringNode;

/** Reads the keys of a mapping that describe the syntax of the log and of its times. */
@NullMarked
final class SyntaxKeys {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}) ?(s|ms|us|ns)");

    private SyntaxKeys() {}

    static LogSyntax syntax(JsonNode root, MappingText text) {
        String log = root.has("pattern") && !root.has("log") ? "regex"
                : text.oneOf(root, "", "log", "ndjson", "itf", "logfmt", "regex", "tla", "edn", "shiviz", "tlc-binary");
        allowedFor(root, text, "pattern", log, "regex", "shiviz");
        allowedFor(root, text, "prefix", log, "ndjson", "logfmt", "tla");
        allowedFor(root, text, "text", log, "ndjson", "logfmt", "tla", "regex", "shiviz");
        allowedFor(root, text, "records", log, "ndjson", "edn");
        allowedFor(root, text, "multiline", log, "ndjson", "logfmt", "tla", "regex");
        if (root.path("runs").has("delimiter") && List.of("edn", "tlc-binary").contains(log)) {
            throw text.error("/runs/delimiter", "a delimiter for \"log\":\"" + log + '"', "none, since it has no lines of text",
                    "Split it at a record (\"start\")");
        }
        NamedGroups pattern = log.equals("regex") || root.has("pattern") ? text.pattern(root, "", "pattern") : null;
        if (pattern != null && pattern.names().isEmpty()) {
            throw text.wrong("/pattern", root.get("pattern"), "a regular expression with named groups, such as (?<event>\\w+)");
        }
        NamedGroups prefix = root.path("prefix").isString() ? text.pattern(root, "", "prefix") : null;
        List<LogSyntax.Embedded> embedded = new ArrayList<>();
        for (Map.Entry<String, JsonNode> e : text.entries(root.path("parse"), "/parse", "an object that maps pointers to syntaxes")) {
            JsonPointer at = text.unusedPointer(e.getKey().isEmpty() ? NullNode.getInstance() : new StringNode(e.getKey()), "/parse");
            if (e.getValue().isObject()) {
                text.object(e.getValue(), "/parse", "pattern");
                embedded.add(new LogSyntax.Embedded(at, "regex", text.pattern(e.getValue(), "/parse", "pattern")));
            } else {
                String syntax = text.oneOf(root.get("parse"), "/parse", e.getKey(), "json", "tla", "logfmt");
                embedded.add(new LogSyntax.Embedded(at, syntax, null));
            }
        }
        return new LogSyntax(log, pattern, prefix != null || text.flag(root, "", "prefix"), prefix,
                text.oneOf(root, "", "text", "error", "skip").equals("skip"), encoding(root, text), embedded, text.used,
                root.has("multiline") ? text.pattern(root, "", "multiline") : null,
                root.path("runs").has("delimiter") ? text.pattern(root.get("runs"), "/runs", "delimiter") : null,
                root.has("records") ? records(root.get("records"), text) : null);
    }

    private static JsonPointer records(JsonNode json, MappingText text) {
        String pointer = JsonTrees.text(json);
        if (!pointer.endsWith("/*") || pointer.startsWith("/*")) {
            throw text.wrong("/records", json, "a pointer from a key to all elements of an array, such as \"/events/*\"");
        }
        return text.unusedPointer(json, "/records");
    }

    private static void allowedFor(JsonNode root, MappingText text, String key, String log, String... logs) {
        if (root.has(key) && !Arrays.asList(logs).contains(log)) {
            throw text.error("/" + key, '"' + key + "\" for \"log\":\"" + log + '"', "it only for " + String.join(", ", logs), "Remove it");
        }
    }

    private static @Nullable Charset encoding(JsonNode root, MappingText text) {
        try {
            return root.has("encoding") ? Charset.forName(text.text(root, "", "encoding", null)) : null;
        } catch (IllegalArgumentException e) {
            throw text.wrong("/encoding", root.get("encoding"), "the name of an encoding, such as \"windows-1251\" or \"Shift_JIS\"");
        }
    }

    static Timestamps time(JsonNode json, MappingText text) {
        if (json.isString()) {
            JsonPointer at = text.pointer(json, "/time");
            return new Timestamps(at, at, 0, null, 0, Timestamps.Needs.NOTHING);
        }
        text.object(json, "/time", "at", "start", "end", "unit", "format", "skew", "shuffled");
        if (json.has("at") == (json.has("start") || json.has("end"))) {
            throw text.wrong("/time", json, "either \"at\", or \"start\" and \"end\"");
        }
        JsonPointer start = text.pointer(json.path(json.has("at") ? "at" : "start"), "/time/start");
        JsonPointer end = json.has("at") ? start : text.pointer(json.path("end"), "/time/end");
        long nanos = json.has("unit") ? Timestamps.UNITS.getOrDefault(text.oneOf(json, "/time", "unit", "s", "ms", "us", "ns"), 0L) : 0;
        DateTimeFormatter format;
        try {
            format = json.has("format") ? DateTimeFormatter.ofPattern(text.text(json, "/time", "format", null), Locale.ENGLISH) : null;
        } catch (IllegalArgumentException e) {
            throw text.wrong("/time/format", json.get("format"), "a pattern of java.time, such as \"MMM d HH:mm:ss\"");
        }
        JsonNode skew = json.path("skew");
        Matcher duration = DURATION.matcher(JsonTrees.text(skew));
        if (duration.matches()) {
            return new Timestamps(start, end, nanos, format, Long.parseLong(duration.group(1))
                    * Timestamps.UNITS.getOrDefault(duration.group(2), 0L), nanos > 0 ? Timestamps.Needs.NOTHING : Timestamps.Needs.TEXT);
        } else if (!skew.isMissingNode() && !(skew.isIntegralNumber() && skew.canConvertToLong() && skew.longValue() >= 0
                && skew.longValue() <= Long.MAX_VALUE / Math.max(1, nanos))) {
            throw text.wrong("/time/skew", skew, "an integer in the unit of the times, or a duration such as \"50ms\"");
        }
        return new Timestamps(start, end, nanos, format, skew.asLong(0) * Math.max(1, nanos),
                nanos > 0 || skew.asLong(0) == 0 ? Timestamps.Needs.NOTHING : Timestamps.Needs.INTEGERS);
    }
}
