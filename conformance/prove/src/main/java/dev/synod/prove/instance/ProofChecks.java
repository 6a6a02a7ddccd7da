package dev.synod.prove.instance;

import dev.synod.engine.model.ModuleSource;
import dev.synod.spec.checks.ModuleChecks;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.ResolvedSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Checks the modules of a proof, and whether an evaluator would give their operators another meaning. */
@NullMarked
public final class ProofChecks {
    private ProofChecks() {
    }

    /** Returns the findings of {@link ModuleChecks}, and a warning for each entry of the library that may override an operator. */
    public static List<Finding> of(ResolvedSpec spec, Path module, List<Path> library, boolean fairness) {
        List<Finding> found = new ArrayList<>(ModuleChecks.of(spec, module, library, fairness));
        for (Path entry : library) {
            if (ModuleSource.of(module, List.of(entry)).hasJavaOverrides(spec)) {
                found.add(Finding.of(FindingKind.UNUSED_JAVA_OVERRIDE, Place.of(spec.name() + ".tla"),
                        "the proof is about the TLA+ definitions, not about the Java overrides in " + entry,
                        "Make sure that they agree, because the other tools run the overrides"));
            }
        }
        return found;
    }
}
