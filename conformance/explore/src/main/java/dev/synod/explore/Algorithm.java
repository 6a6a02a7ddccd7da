package dev.synod.explore;

import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Mutant;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Manifest;
import dev.synod.spec.manifest.ManifestReader;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.manifest.Siblings;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.shaded.jackson.annotation.JsonIgnore;

/**
 * The parts of an algorithm that a project has: modules, models, a machine, traces.
 *
 * @param name     the name of the folder of its specification
 * @param family   the folder in which that folder stands, seen from the folder of specifications; empty where algorithms
 *                 are not kept by families
 * @param folder   the folder itself
 * @param modules  the names of its modules
 * @param quick    how many models every build checks
 * @param deep     how many models take longer
 * @param siblings how many of all models are expected to fail
 * @param machine  whether it is written in Java, too
 * @param mutants  the names of the broken versions of the machine
 * @param traces   how many recorded traces there are
 * @param proof    whether a module holds a proof
 */
public record Algorithm(String name, String family, @JsonIgnore Path folder, List<String> modules, long quick, long deep, long siblings, boolean machine,
        List<String> mutants, long traces, boolean proof) {

    private static final String TRACE_EXTENSION = ".ndjson";

    /** Returns the algorithms of a project: the folders under specs that hold a manifest, in the order of their names. */
    public static List<Algorithm> all(Path specs, Path traces) throws IOException {
        if (!Files.isDirectory(specs)) {
            throw new UnusableInputException(specs.toString(), "no such directory", "the directory with the specifications",
                    "change to the project's directory, or name it with --specs");
        }
        List<Algorithm> algorithms = new ArrayList<>();
        for (Path manifest : ModelFinder.manifests(specs)) {
            algorithms.add(of(ManifestReader.read(manifest), specs, traces));
        }
        algorithms.sort(Comparator.comparing(Algorithm::name));
        return algorithms;
    }

    private static Algorithm of(Manifest manifest, Path specs, Path traces) throws IOException {
        Path folder = manifest.file().toAbsolutePath().normalize().getParent();
        String name = folder.getFileName().toString();
        List<Model> models = manifest.models();
        boolean machine = Algorithms.all().stream().anyMatch(a -> a.name().equals(name));
        // The machine's own model is TLC's as well.
        Optional<Siblings.Explorer> stated = manifest.siblings().explorer().filter(explorer -> machine);
        long deep = models.stream().filter(Model::deep).count()
                + stated.filter(Siblings.Explorer::deep).stream().count();
        return new Algorithm(name, specs.toAbsolutePath().normalize().relativize(folder.getParent()).toString(), folder,
                manifest.modules().stream().map(module -> moduleName(module.file())).toList(),
                models.size() + stated.stream().count() - deep, deep,
                models.stream().filter(Algorithm::fails).count(),
                machine, Mutants.of(name).stream().map(Mutant::name).toList(),
                traces(RecordedTraces.folder(traces, specs, folder)),
                manifest.modules().stream().anyMatch(Manifest.Module::proof));
    }

    private static boolean fails(Model model) {
        ExpectedResult result = model.expectation().result();
        return result != ExpectedResult.SUCCESS && result != ExpectedResult.UNKNOWN;
    }

    private static String moduleName(Path file) {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - ".tla".length());
    }

    private static long traces(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(TRACE_EXTENSION)).count();
        }
    }
}
