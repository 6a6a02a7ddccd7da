package dev.synod.trace.reader;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.synod.files.Json;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.syntax.LogSyntax;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The published schema and the reader agree on mappings that use every key, and on all small changes to these. */
@Tag("sweep")
class MappingSchemaTest {
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final Path FILE = Path.of("../docs/mapping.schema.json");
    private static final List<String> SAMPLES = List.of("""
            {"$schema":"s","format":"synod-mapping/1","log":"ndjson","prefix":true,"text":"skip","multiline":"^a","encoding":"UTF-8",
             "parse":{"/a":"json","/b":{"pattern":"(?<c>.)"}},"rotated":true,"spec":"S","null":"N","self":"p","hidden":["H"],"others":"any",
             "constants":{"A":{"#all":["/a"],"when":{"/e":"x"}},"B":{"#first":"/b","else":1}},"start":"mid-run",
             "initial":{"v":{"#setup":"/v","by":"/n"}},"setup":{"not":{"at":"/e","in":[1]}},"node":{"actions":{"*":"/n"}},
             "runs":{"by":["/i"],"start":{"/e":1},"first":{"/e":2},"last":{"any":[{"at":"/e","above":3}]},"delimiter":"=",
                     "earlier":"skip"},"records":"/r/*",
             "clock":{"at":"/c","nodes":["a"],"optional":true},"order":"time",
             "time":{"start":"/s","end":"/t","unit":"ms","format":"HH","skew":5,"shuffled":true},
             "action":{"at":["/e","/f"],"names":{"a":"A","b":null,"c":["A"]},"others":"skip","optional":true},
             "arguments":{"A":{"x":{"at":"/x","type":"Any","optional":true,"values":{"0":1},"partial":true},"y":{"is":1}}},
             "variables":{"v":{"as":"node","actions":{"A":{"at":"/v"}}}},"let":{"k":"/k"},
             "checks":["k",{"expr":"v","at":"/w","before":true,"when":[{"at":"/a","sameAs":"/b"}]}],
             "rules":[{"when":{"at":"/e","matches":"x"},"steps":[{"action":"A","upTo":2,"ifEnabled":true,"others":"any"}]}],
             "skip":[{"at":"/e","missing":true}],"ignore":[""],"end":{"at":"/e","is":0}}
            """, """
            {"format":"synod-mapping/1","pattern":"(?<e>.)","action":"/e","node":"/n","time":"/t","clock":"/c","absent":"any",
             "before":["A"],"variables":{"v":"/v"},"runs":"end","end":{"/e":["z"]}}
            """, """
            {"format":"synod-mapping/1","network":["a",{"is":"b","to":"m.d","kind":"bag","depth":1,"drops":true,"view":"network_"}],
             "sent":[{"each":"/s","to":"/t","m":"/m"}],"rules":[{"sent":[{"when":{"/e":1},"fields":{"type":"/k"}}]}]}
            """);

    private Schema schema;
    private final Set<Set<String>> keySets = new HashSet<>();
    private final Set<Set<String>> met = new HashSet<>();

    /** Returns what the reader expects instead of a mapping; empty if it takes it. */
    private static Optional<String> refusal(JsonNode mapping) {
        try {
            Mapping.of(mapping.toString().getBytes(StandardCharsets.UTF_8), "mapping");
            return Optional.empty();
        } catch (TraceFormatException e) {
            return Optional.of(e.expected());
        }
    }

    private boolean fits(JsonNode mapping) {
        return schema.validate(mapping.toString(), InputFormat.JSON).isEmpty();
    }

    private void collect(JsonNode part) {
        keySets.add(part.path("properties").properties().stream().map(Map.Entry::getKey).collect(Collectors.toSet()));
        part.forEach(this::collect);
    }

    private void change(JsonNode sample, JsonPointer at) throws IOException {
        for (String other : at.matches() ? List.<String>of() : List.of("7", "true", "null", "\"/x\"", "\"x\"", "[]", "{}")) {
            JsonNode changed = sample.deepCopy();
            LogSyntax.replace(changed, at, JSON.readTree(other));
            // The reader may refuse a string or a container for its content, or for what other keys say.
            if (refusal(changed).isEmpty() || other.equals("7") || other.equals("true")) {
                assertThat(fits(changed)).as("%s at %s", other, at).isEqualTo(refusal(changed).isEmpty());
            }
        }
        JsonNode extended = sample.deepCopy();
        if (extended.at(at) instanceof ObjectNode object) {
            object.put("misspelt", 7);
            assertThat(fits(extended)).as("another key at %s", at).isEqualTo(refusal(extended).isEmpty());
            refusal(extended).filter(expected -> expected.startsWith("one of "))
                    .ifPresent(keys -> met.add(Set.of(keys.substring("one of ".length()).split(", "))));
        }
        for (Map.Entry<String, JsonNode> field : sample.at(at).properties()) {
            change(sample, at.appendProperty(field.getKey()));
        }
        for (int i = 0; sample.at(at).has(i); i++) {
            change(sample, at.appendProperty(Integer.toString(i)));
        }
    }

    @Test
    void theSchemaHasTheKeysAndFormsOfTheReader() throws IOException {
        try (InputStream in = Files.newInputStream(FILE)) {
            schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(in);
        }
        collect(JSON.readTree(FILE.toFile()));
        for (String text : SAMPLES) {
            JsonNode sample = JSON.readTree(text);
            assertThat(refusal(sample)).isEmpty();
            assertThat(fits(sample)).isTrue();
            change(sample, JsonPointer.empty());
        }
        assertThat(met).hasSizeGreaterThan(15).isSubsetOf(keySets);
    }
}
