package dev.synod.tlc.manifest;

import dev.synod.spec.finding.Attachments;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.tlc.ConfigFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/**
 * What is known of a model besides the components of {@link Model}. It is attached to the model's configuration, so copies keep it.
 *
 * @param options   TLC's options from the manifest; empty for none
 * @param pinned    under {@value #INVARIANTS} and {@value #PROPERTIES}, the names that the configuration must list
 * @param exclusion why the manifest excludes the configuration
 * @param paired    whether the module was found by the names that the configuration uses
 */
@API(status = API.Status.INTERNAL)
@NullMarked
public record ModelExtras(String options, Map<String, List<String>> pinned, Optional<String> exclusion, boolean paired) {
    /** The key of the pinned invariants. */
    public static final String INVARIANTS = "invariants";
    /** The key of the pinned temporal properties. */
    public static final String PROPERTIES = "properties";

    static final ModelExtras NONE = withOptions("");
    static final ModelExtras PAIRED = new ModelExtras("", Map.of(), Optional.empty(), true);

    private static final Attachments<ModelConfig, ModelExtras> ATTACHED = new Attachments<>();

    /** Returns the extras of a model. */
    public static ModelExtras of(Model model) {
        return ATTACHED.of(model.config()).orElse(NONE);
    }

    /** Returns extras that have only options. */
    public static ModelExtras withOptions(String options) {
        return new ModelExtras(options, Map.of(), Optional.empty(), false);
    }

    /** Returns the names that a model's configuration lists now, by the keys under which they are pinned. */
    public static Map<String, List<String>> checkedBy(Model model) {
        ConfigFile config = ConfigFile.parse(model.config().text());
        return new TreeMap<>(Map.of(INVARIANTS, config.invariants(), PROPERTIES, config.properties()));
    }

    /** Returns a note if a model's module was found by its names. */
    public static Optional<Finding> pairing(Model model) {
        return !of(model).paired ? Optional.empty() : Optional.of(Finding.of(FindingKind.PAIRED_MODULE,
                "checked with " + model.module().getFileName() + ", the module that has the configuration's names"));
    }

    /** Gives these extras to a model, and returns it. */
    public Model attachTo(Model model) {
        ATTACHED.attach(model.config(), this);
        return model;
    }
}
