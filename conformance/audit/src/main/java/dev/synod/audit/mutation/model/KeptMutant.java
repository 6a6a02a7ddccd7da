package dev.synod.audit.mutation.model;

import dev.synod.audit.mutation.model.StrengthReport.MutantRow;
import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.CheckedModel;
import dev.synod.check.Checker;
import dev.synod.check.ModelVerdict;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.files.MarkedInput;
import dev.synod.files.OutputFile;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.JsonText;
import dev.synod.spec.manifest.ManifestReader;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.SiblingsReader;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Keeps a killed mutant as a sibling of its model, so that every check shows that the property can fail. */
@NullMarked
public final class KeptMutant {
    private static final String OPTION = "--keep";

    private final MutantRow row;
    private final String name;
    private final CheckSettings settings;
    private final Path manifest;
    private final Path siblings;

    private KeptMutant(MutantRow row, String name, CheckSettings settings) {
        this.row = row;
        this.name = name;
        this.settings = settings;
        manifest = row.model().manifest().filter(file -> row.model().sibling().isEmpty())
                .orElseThrow(() -> new UnusableInputException(OPTION, row.model().name() + ", which no manifest.json lists",
                        "a model of a manifest, which can have siblings", "choose such a model, or write the manifest with synod adopt"));
        siblings = manifest.resolveSibling(SiblingsReader.FILE_NAME);
    }

    /** Throws an {@link UnusableInputException} if a name or the settings cannot give a sibling, whatever the mutants are. */
    public static void validate(String name, MutationSettings settings) {
        if (!name.matches("[a-z]\\w*")) {
            throw new UnusableInputException(OPTION, name, "a name for the bug in camel case, such as ignoresLock", "correct it");
        } else if (settings.only().size() != 1) {
            throw new UnusableInputException(OPTION, "no single mutant", "the mutant to keep", "give its name with --only");
        }
    }

    /**
     * Writes the sibling for the one mutant of a report, and returns a line that names the files.
     *
     * @throws UnusableInputException if there is not just one killed mutant, or TLC does not confirm the sibling; no file has changed then
     */
    public static String keep(StrengthReport report, String name, CheckSettings settings) throws IOException, InterruptedException {
        if (report.mutants().size() != 1) {
            throw new UnusableInputException(OPTION, Words.of(report.mutants().size(), "mutant"), "one", "give a whole name with --only"
                    + report.mutants().stream().limit(1).map(row -> ", such as \"" + row.mutant().qualifiedKey() + '"')
                            .findAny().orElse(""));
        }
        MutantRow row = report.mutants().get(0);
        if (row.trial().property().isEmpty() && row.trial().violation() != Verdict.DEADLOCK) {
            throw new UnusableInputException(OPTION, "a mutant that no property kills",
                    "one that violates a property or deadlocks", "add a property that kills it, or choose another");
        }
        return new KeptMutant(row, name, settings).keep();
    }

    private String keep() throws IOException, InterruptedException {
        if (ManifestReader.read(manifest).models().stream().anyMatch(model -> model.shortName().equals(name))) {
            throw new UnusableInputException(OPTION, name + ", which is the name of a model", "a new name", "choose another");
        }
        SiblingModules modules = SiblingModules.overriding(row.model(), row.mutant(), name);
        Optional<String> objection = tryToWrite(modules);
        if (objection.isPresent()) {
            modules = SiblingModules.copied(row.model(), row.mutant(), name, settings.library());
            objection = tryToWrite(modules);
        }
        if (objection.isPresent()) {
            throw new UnusableInputException(OPTION, "a sibling that TLC does not confirm (" + objection.get() + ")",
                    "the same failure", "write the sibling by hand");
        }
        return "kept as " + name + " in " + Words.path(siblings) + ", with "
                + modules.files().keySet().stream().map(Words::path).collect(Collectors.joining(", "))
                + (modules.replacement() == null ? ". The definition cannot be overridden, so these copies do not follow later edits" : "");
    }

    /** Writes and checks the sibling. If it is not as expected, restores the files and returns why. */
    private Optional<String> tryToWrite(SiblingModules modules) throws IOException, InterruptedException {
        modules.files().keySet().stream().filter(Files::exists).findFirst().ifPresent(file -> {
            throw new UnusableInputException(OPTION, Words.path(file) + ", which exists", "a new file", "choose another name");
        });
        byte[] before = Files.exists(siblings) ? Files.readAllBytes(siblings) : null;
        JsonText json = new JsonText(before == null ? "{\n  \"siblings\": []\n}\n"
                : MarkedInput.decode(before).wellFormed("siblings.json"));
        json.append(json.root().field("siblings").orElseThrow(), entry(modules));
        boolean confirmed = false;
        try {
            for (Map.Entry<Path, String> file : modules.files().entrySet()) {
                OutputFile.writeString(file.getKey(), file.getValue());
            }
            OutputFile.writeString(siblings, json.edited());
            List<Model> added = ManifestReader.read(manifest).models().stream().filter(model -> model.shortName().equals(name)).toList();
            CheckedModel checked = new Checker(settings, CheckListener.NONE).run(added).models().get(0);
            confirmed = checked.verdict() == ModelVerdict.AS_EXPECTED;
            return confirmed ? Optional.empty() : Optional.of(String.join("; ", checked.reasons()));
        } catch (UnusableInputException e) {
            return Optional.of(e.found());
        } finally {
            if (!confirmed) {
                restore(modules, before);
            }
        }
    }

    private void restore(SiblingModules modules, byte @Nullable [] before) throws IOException {
        if (before == null) {
            Files.deleteIfExists(siblings);
        } else {
            OutputFile.write(siblings, before);
        }
        for (Path file : modules.files().keySet()) {
            Files.deleteIfExists(file);
        }
    }

    private ObjectNode entry(SiblingModules modules) {
        Configuration config = Configuration.parse(row.model().config().place(), row.model().config().text());
        ObjectNode entry = JsonNodeFactory.instance.objectNode().put("name", name).put("of", row.model().shortName())
                .put("module", modules.root()).put("story", row.mutant().key());
        if (modules.replacement() != null) {
            replace(entry, config, modules.replacement());
        }
        boolean liveness = row.trial().violation() == Verdict.LIVENESS;
        Stream.of(Keyword.SYMMETRY, Keyword.VIEW).filter(keyword -> liveness && config.name(keyword) != null)
                .forEach(keyword -> entry.putNull(key(keyword)));
        if (row.trial().violation() == Verdict.DEADLOCK) {
            entry.putArray("invariants");
            entry.putArray("properties");
            return entry.put("result", ExpectedResult.DEADLOCK_FAILURE.label());
        }
        ExpectedResult result = liveness ? ExpectedResult.LIVENESS_FAILURE : ExpectedResult.SAFETY_FAILURE;
        return entry.put("deadlock", false).put("result", result.label()).put("violates", row.trial().detail());
    }

    /** Puts the edited definition wherever the configuration names the original, or else overrides that. */
    private void replace(ObjectNode entry, Configuration config, String replacement) {
        String original = row.mutant().definition();
        for (Keyword keyword : List.of(Keyword.SPECIFICATION, Keyword.INIT, Keyword.NEXT)) {
            if (original.equals(config.name(keyword))) {
                entry.put(key(keyword), replacement);
                return;
            }
        }
        entry.putObject("replace").put(config.substitutions().entrySet().stream().filter(override -> override.getValue().equals(original))
                .map(Map.Entry::getKey).findFirst().orElse(original), replacement);
    }

    private static String key(Keyword keyword) {
        return keyword.name().toLowerCase(Locale.ROOT);
    }
}
