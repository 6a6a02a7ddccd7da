package dev.synod.spec.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.files.Json;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

class SiblingsReaderTest {
    private static final PublishedSchema SCHEMA = new PublishedSchema(SiblingsReader.class, "siblings.schema.json");
    private static final PublishedSchema MANIFEST_SCHEMA = new PublishedSchema(SiblingsReaderTest.class, "/schema/manifest.schema.json");

    private static final ObjectMapper JSON = Json.MAPPER;

    private static final String MANIFEST = """
            {
              "sources": [], "authors": [], "tags": [],
              "modules": [
                {"path": "specs/queue/MCQueue.tla", "features": [], "models": [
                  {"path": "specs/queue/MCQueue.cfg", "runtime": "00:00:02", "mode": "exhaustive search",
                   "result": "success"},
                  {"path": "specs/queue/MCParts.cfg", "runtime": "00:00:02", "mode": "exhaustive search",
                   "result": "success"}]},
                {"path": "specs/queue/MCQueueBroken.tla", "features": [], "models": []}
              ]
            }
            """;

    private static final String MODULE = """
            ---- MODULE MCQueue ----
            EXTENDS Naturals
            CONSTANTS Max,
                      Item, Limit
            VARIABLE queue
            Init == queue = <<>>
            Put(x) == queue' = Append(queue, x)
            Get == queue' = Tail(queue)
            Next == Get
            Spec == Init /\\ [][Next]_queue
            Small == 0..2
            NoGet == FALSE
            TypeOK == TRUE
            Order == TRUE
            Emptied == TRUE
            Permuted == {}
            \\* Hidden == TRUE
            ====
            """;

    private static final String CONFIG = """
            \\* a comment = here
            SPECIFICATION Spec
            CONSTANTS
              Max = 3
              Item = {"a", "b"}
              Nat <- Small
            SYMMETRY Permuted
            INVARIANTS TypeOK Order
            PROPERTY Emptied
            CHECK_DEADLOCK FALSE
            """;

    private static final String GOOD = """
            {
              "explorer": {"runtime": "00:00:31", "distinctStates": 12, "totalStates": 20, "stateDepth": 4, "workers": 1},
              "withoutMutant": {"losesAnItem": "The queue is nobody's."},
              "withoutSibling": {"putsTwice": "Nothing shows it."},
              "unviolated": {"TypeOK": "It is about types."},
              "siblings": [
                {
                  "name": "losesAnItem",
                  "of": "MCQueue",
                  "module": "MCQueueBroken",
                  "story": "An item is lost.",
                  "replace": {"Get": "losesAnItem_Get", "Nat": null},
                  "constants": {"Max": "-2"},
                  "result": "safety failure",
                  "violates": "Order",
                  "runtime": "00:00:01",
                  "distinctStates": 8,
                  "totalStates": 9,
                  "stateDepth": 3,
                  "workers": 1
                },
                {
                  "name": "MCQueueDeep",
                  "of": "MCQueue",
                  "story": "More.",
                  "symmetry": null,
                  "properties": [],
                  "deadlock": true,
                  "deep": true,
                  "result": "success"
                }
              ]
            }
            """;

    @TempDir
    private Path root;
    private Path folder;

    @BeforeEach
    void makeFiles() throws IOException {
        folder = Files.createDirectories(root.resolve("specs/queue"));
        Files.writeString(folder.resolve("manifest.json"), MANIFEST);
        Files.writeString(folder.resolve("MCQueue.tla"), MODULE);
        Files.writeString(folder.resolve("MCQueueBroken.tla"), """
                ---- MODULE MCQueueBroken ----
                EXTENDS MCQueue
                losesAnItem_Get == queue' = <<>>
                ====
                """);
        Files.writeString(folder.resolve("MCQueue.cfg"), CONFIG);
        Files.writeString(folder.resolve("MCParts.cfg"), "INIT Init\nNEXT Next\nCONSTANT Max = 1\n");
    }

    private Manifest read(String siblings) throws IOException {
        Files.writeString(folder.resolve("siblings.json"), siblings);
        return ManifestReader.read(folder.resolve("manifest.json"));
    }

    @Test
    void aSiblingMayNameTheLabelsOfAnAlgorithmWithoutATranslation() throws IOException {
        Files.writeString(folder.resolve("MCQueueBroken.tla"), """
                ---- MODULE MCQueueBroken ----
                CONSTANT Max
                (* --algorithm Broken { variable queue = 1; { Get: queue := 2; Drop: queue := 0 } } *)
                ====
                """);
        assertThat(read(GOOD.replace("losesAnItem_Get", "Drop")).models().get(2).config().text()).contains("Get <- Drop");
    }

    @Test
    void aSiblingIsAModelWithWhatDiffersFromAnother() throws IOException {
        Manifest manifest = read(GOOD);
        assertThat(manifest.models()).extracting(Model::name)
                .containsExactly("queue/MCQueue", "queue/MCParts", "queue/losesAnItem", "queue/MCQueueDeep");

        Model broken = manifest.models().get(2);
        assertThat(broken.module()).isEqualTo(folder.resolve("MCQueueBroken.tla"));
        assertThat(broken.sibling()).contains(new Model.Sibling("MCQueue", "An item is lost."));
        assertThat(broken.expectation().violates()).contains("Order");
        assertThat(broken.expectation().distinctStates()).hasValue(8);
        assertThat(broken.workers()).contains(Workers.of(1));
        assertThat(broken.deep()).isFalse();
        assertThat(broken.config().place()).endsWith("siblings.json:7");
        assertThat(broken.config().text()).startsWith("\\* losesAnItem, a sibling of MCQueue; made from siblings.json.\n"
                + "\\* An item is lost.\n").endsWith("""
                SPECIFICATION Spec
                CONSTANTS
                  Max = -2
                  Item = { "a" , "b" }
                  Get <- losesAnItem_Get
                SYMMETRY Permuted
                CHECK_DEADLOCK FALSE
                INVARIANTS
                  Order
                """);

        Model deep = manifest.models().get(3);
        assertThat(deep.deep()).isTrue();
        assertThat(deep.module()).isEqualTo(folder.resolve("MCQueue.tla"));
        assertThat(deep.config().text()).endsWith("""
                SPECIFICATION Spec
                CONSTANTS
                  Max = 3
                  Item = { "a" , "b" }
                  Nat <- Small
                CHECK_DEADLOCK TRUE
                INVARIANTS
                  TypeOK
                  Order
                """);
    }

    @Test
    void whatIsPinnedOfTheExplorersModelIsRead() throws IOException {
        Siblings.Explorer explorer = read(GOOD).siblings().explorer().orElseThrow();
        assertThat(explorer.expectation().distinctStates()).hasValue(12);
        assertThat(explorer.expectation().stateDepth()).hasValue(4);
        assertThat(explorer.deep()).isTrue();
        assertThat(read(GOOD).siblings().mistakes()).extracting(Model::shortName).containsExactly("losesAnItem");
        assertThat(read(GOOD).siblings().withoutSibling()).containsExactly(Map.entry("putsTwice", "Nothing shows it."));
        assertThat(read("{\"siblings\": []}").siblings()).isEqualTo(Siblings.NONE);
    }

    @Test
    void aSpecificationTakesThePlaceOfItsPartsAndTheyOfIt() throws IOException {
        String parts = "{\"siblings\": [{\"name\": \"a\", \"of\": \"MCParts\", \"story\": \"s\", \"result\": \"success\", "
                + "\"specification\": \"Spec\"}, {\"name\": \"b\", \"of\": \"MCQueue\", \"story\": \"s\", \"result\": "
                + "\"success\", \"init\": \"Init\", \"next\": \"Get\"}, {\"name\": \"c\", \"of\": \"MCParts\", \"story\": "
                + "\"s\", \"result\": \"success\", \"next\": \"Get\"}]}";
        List<Model> models = read(parts).siblings().models();
        assertThat(models.get(0).config().text()).contains("SPECIFICATION Spec").doesNotContain("INIT", "NEXT");
        assertThat(models.get(1).config().text()).contains("INIT Init", "NEXT Get").doesNotContain("SPECIFICATION");
        assertThat(models.get(2).config().text()).contains("INIT Init", "NEXT Get");
    }

    @Test
    void theConfigurationIsWrittenWhereAToolNeedsIt() throws IOException {
        Model broken = read(GOOD).models().get(2);
        Path file = broken.config().file(root.resolve("work"));
        assertThat(file).hasFileName("losesAnItem.cfg").hasContent(broken.config().text());
        assertThat(broken.config().file(root.resolve("work"))).isEqualTo(file);
        try (Stream<Path> files = Files.list(file.getParent())) {
            assertThat(files).containsExactly(file);
        }
        Model own = read(GOOD).models().get(0);
        assertThat(own.config().file(root.resolve("work"))).isEqualTo(folder.resolve("MCQueue.cfg"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "\"name\": \"losesAnItem\" | \"name\": \"loses an item\" | siblings.json:8:15: siblings[0].name | \"loses an item\"",
            "\"name\": \"losesAnItem\", | `` | siblings[0] | an object without the key \"name\"",
            "\"name\": \"MCQueueDeep\" | \"name\": \"losesAnItem\" | siblings[1].name | \"losesAnItem\" for the second time",
            "\"name\": \"MCQueueDeep\" | \"name\": \"MCParts\" | siblings[1].name | which is a model of manifest.json",
            "\"of\": \"MCQueue\" | \"of\": \"MCQueu\" | siblings.json:9:13: siblings[0].of | \"MCQueu\", which is not a model",
            "\"module\": \"MCQueueBroken\" | \"module\": \"MCQueueBrokn\" | siblings[0].module | there is no MCQueueBrokn.tla",
            "\"module\": \"MCQueueBroken\" | \"module\": \"../MCQueue\" | siblings[0].module | \"../MCQueue\"",
            "\"story\": \"An item is lost.\", | `` | siblings[0] | an object without the key \"story\"",
            "\"An item is lost.\" | \" \" | siblings[0].story | no story",
            "\"An item is lost.\" | \"One.\\nINVARIANT x\" | siblings[0].story | several lines",
            "losesAnItem_Get | losesAnItem_Gt | siblings[0].replace.Get | which is not defined in MCQueueBroken.tla",
            "losesAnItem_Get | Hidden | siblings[0].replace.Get | which is not defined in MCQueueBroken.tla",
            "\"Get\": | \"Gett\": | siblings[0].replace.Gett | neither declared nor defined",
            "\"Nat\": null | \"Max2\": null | siblings[0].replace.Max2 | null, but MCQueue gives nothing for Max2",
            "\"Nat\": null | \"Nat\": \"Small\" | siblings[0].replace.Nat | which is what MCQueue substitutes for Nat",
            "\"Max\": \"-2\" | \"Maks\": \"-2\" | siblings[0].constants.Maks | neither declared nor defined",
            "\"Max\": \"-2\" | \"Max\": \"2 INVARIANT TypeOK\" | siblings[0].constants.Max | \"2 INVARIANT TypeOK\"",
            "\"Max\": \"-2\" | \"Max\": \"2 Item = 3\" | siblings[0].constants.Max | \"2 Item = 3\"",
            "\"Max\": \"-2\" | \"Max\": 2 | siblings[0].constants.Max | 2",
            "\"Max\": \"-2\" | \"Get\": \"2\" | siblings[0].constants.Get | which a definition replaces already",
            "\"safety failure\" | \"unsafe\" | siblings[0].result | \"unsafe\"",
            "\"violates\": \"Order\", | `` | siblings[0] | without the key \"violates\"",
            "\"violates\": \"Order\" | \"violates\": \"Ordr\" | siblings[0].violates | neither among the invariants",
            "\"safety failure\" | \"success\" | siblings[0].violates | a property to violate",
            "\"symmetry\": null | \"view\": null | siblings[1].view | null, but MCQueue has no VIEW",
            "\"symmetry\": null | \"symmetry\": \"Permutd\" | siblings[1].symmetry | which is not defined in MCQueue.tla",
            "\"symmetry\": null | \"symetry\": null | siblings[1].symetry | the key \"symetry\"",
            "\"symmetry\": null | \"init\": \"Init\" | siblings[1].init | one of \"init\" and \"next\"",
            "\"symmetry\": null | \"init\": \"Init\", \"specification\": \"Spec\" | siblings[1].specification | beside \"init\"",
            "\"symmetry\": null | \"specification\": null | siblings[1].specification | null",
            "\"safety failure\" | \"liveness failure\" | siblings[0].result | a liveness failure, with the SYMMETRY Permuted of MCQueue",
            "\"An item is lost.\" | \"One.\\rTwo\" | siblings[0].story | several lines",
            "\"properties\": [] | \"properties\": [\"Emptid\"] | siblings[1].properties[0] | which is not defined in MCQueue.tla",
            "\"properties\": [] | \"properties\": \"Emptied\" | siblings[1].properties | \"Emptied\"",
            "\"deadlock\": true | \"deadlock\": 1 | siblings[1].deadlock | 1",
            "\"deep\": true | \"deep\": \"yes\" | siblings[1].deep | \"yes\"",
            "\"distinctStates\": 8 | \"distinctStates\": -8 | siblings[0].distinctStates | -8",
            "00:00:01 | a second | siblings[0].runtime | \"a second\"",
            "\"explorer\": { | \"explorer\": {\"model\": 1, | explorer.model | the key \"model\"",
            "{\"losesAnItem\": | {\"MCQueueDeep\": | withoutMutant.MCQueueDeep | which is not a sibling that shows a mistake",
            "\"Nothing shows it.\" | \" \" | withoutSibling.putsTwice | \" \"",
            "\"It is about types.\" | null | unviolated.TypeOK | null",
            "\"siblings\": [ | \"sibling\": [], \"siblings\": [ | siblings.json:6:14: sibling | the key \"sibling\"",
            "\"story\": \"More.\", | \"story\": \"More.\", \"story\": \"Less.\", | siblings.json | for the second time",
    })
    void mistakeIsReportedWithItsPlace(String text, String replacement, String where, String found) {
        assertThat(GOOD).contains(text);
        assertThatThrownBy(() -> read(GOOD.replace(text, replacement))).isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("siblings.json:").hasMessageContaining(where).hasMessageContaining(found)
                .hasMessageContaining("expected").hasMessageContaining("  fix  ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "SYMMETRY Permuted | SYMETRY Permuted | MCQueue.cfg:7 | SYMETRY",
            "SYMMETRY Permuted | TYPE Permuted | MCQueue.cfg:7 | TYPE",
            "SYMMETRY Permuted | SPECIFICATION Spec | MCQueue.cfg:7 | Spec",
            "Max = 3 | Max 3 | MCQueue.cfg:4 | Max",
            "Nat <- Small | Nat <- | MCQueue.cfg:7 | SYMMETRY",
            "Nat <- Small | Max <- Small | MCQueue.cfg:6 | Max",
    })
    void aConfigurationThatIsNotUnderstoodHasNoSiblings(String text, String replacement, String where, String found)
            throws IOException {
        assertThat(CONFIG).contains(text);
        Files.writeString(folder.resolve("MCQueue.cfg"), CONFIG.replace(text, replacement));
        assertThatThrownBy(() -> read(GOOD)).isInstanceOf(UnusableInputException.class)
                .hasMessageContaining(where).hasMessageContaining(found);
    }

    @Test
    void aConfigurationThatNobodyNamesIsNotPassedOver() throws IOException {
        read(GOOD);
        assertThat(ModelFinder.models(root)).hasSize(4);
        assertThat(ModelFinder.models(folder.resolve("siblings.json"))).extracting(Model::shortName)
                .containsExactly("losesAnItem", "MCQueueDeep");
        Files.writeString(folder.resolve("MCForgotten.cfg"), CONFIG);
        for (Path path : List.of(root, folder.resolve("manifest.json"), folder.resolve("siblings.json"))) {
            assertThatThrownBy(() -> ModelFinder.models(path)).isInstanceOf(UnusableInputException.class)
                    .hasMessageContaining("manifest.json").hasMessageContaining("nothing about MCForgotten.cfg");
        }
    }

    /** It gives the constants of the examples beside a proof, and no model has these. */
    @Test
    void theConfigurationOfExamplesIsNoModel() throws IOException {
        read(GOOD);
        Files.writeString(folder.resolve("MCQueue_needed.cfg"), "CONSTANT Max = 3\n");
        assertThat(ModelFinder.models(root)).hasSize(4);

        Files.delete(folder.resolve("manifest.json"));
        Files.delete(folder.resolve("MCParts.cfg"));
        assertThat(ModelFinder.models(root)).extracting(Model::shortName).containsExactly("MCQueue");
    }

    @Test
    void theSchemaHasTheKeysThatTheReaderHas() throws IOException {
        assertThat(SCHEMA.errors(JSON.readTree(GOOD))).isEmpty();
        Set<String> keys = new TreeSet<>();
        try (InputStream in = SiblingsReader.class.getResourceAsStream("siblings.schema.json")) {
            JSON.readTree(in).at("/properties/siblings/items/properties").propertyNames().forEach(keys::add);
        }
        assertThat(keys).isEqualTo(new TreeSet<>(SiblingsReader.KEYS));

        ObjectNode wrong = (ObjectNode) JSON.readTree(GOOD);
        ((ObjectNode) wrong.at("/siblings/0")).put("colour", "red").remove("violates");
        ((ObjectNode) wrong.at("/siblings/1")).put("result", "fine");
        assertThat(SCHEMA.errors(wrong)).as("the validator can fail").hasSizeGreaterThanOrEqualTo(3);
    }

    /** A model of the manifest that takes too long is named here: the manifest is in the schema of another collection. */
    @Test
    void aModelOfTheManifestIsLeftToDeepBuilds() throws IOException {
        Manifest plain = read(GOOD);
        String name = plain.listed().get(0).shortName();
        assertThat(plain.listed().get(0).deep()).isFalse();
        String deep = GOOD.replaceFirst("\\{", "{\"deep\": [\"" + name + "\"],");
        assertThat(read(deep).listed()).filteredOn(Model::deep).extracting(Model::shortName).containsExactly(name);
        assertThat(SCHEMA.errors(JSON.readTree(deep))).isEmpty();
        assertThatThrownBy(() -> read(GOOD.replaceFirst("\\{", "{\"deep\": [\"MCNone\"],")))
                .isInstanceOf(UnusableInputException.class).hasMessageContaining("MCNone").hasMessageContaining(name);
    }

    static List<Path> own() {
        return ModelFinder.manifests(Path.of("..", "..", "specs"));
    }

    @Tag("sweep")
    @ParameterizedTest
    @MethodSource("own")
    void ourOwnFilesFitTheSchemas(Path manifest) throws IOException {
        assertThat(MANIFEST_SCHEMA.errors(JSON.readTree(manifest.toFile()))).isEmpty();
        Path siblings = manifest.resolveSibling(SiblingsReader.FILE_NAME);
        assertThat(SCHEMA.errors(JSON.readTree(siblings.toFile()))).isEmpty();
        assertThat(ManifestReader.read(manifest).siblings().models()).isNotEmpty();
    }
}
