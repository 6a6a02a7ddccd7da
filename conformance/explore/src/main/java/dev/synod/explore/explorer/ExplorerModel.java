package dev.synod.explore.explorer;

import dev.synod.files.OutputFile;
import dev.synod.replay.source.SpecFolders;
import dev.synod.replay.specification.ModelFiles;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.spec.manifest.Manifest;
import dev.synod.spec.manifest.ManifestReader;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelConfig;
import dev.synod.spec.manifest.ModuleScan;
import dev.synod.spec.manifest.SearchMode;
import dev.synod.spec.manifest.Siblings;
import dev.synod.spec.manifest.SiblingsReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes the small model that an algorithm has for the explorer available to TLC, like any other model.
 *
 * <p>It is stated once, by the algorithm. Module and configuration are made of it here; what must come of it stands in
 * {@code siblings.json} under {@code "explorer"}.
 */
public final class ExplorerModel {
    /** The model's short name. */
    public static final String NAME = "explorer";

    private ExplorerModel() {}

    /**
     * Returns the explorer's models of the algorithms on the class path whose manifests are given.
     *
     * @param manifests the manifests
     * @param work      the folder for what the kit writes
     * @return the models, in the order of the algorithms; never null
     */
    public static List<Model> of(Set<Path> manifests, Path work) throws InterruptedException {
        return of(manifests, List.of(), work);
    }

    /** Returns these models for specifications that use a library. */
    public static List<Model> of(Set<Path> manifests, List<Path> library, Path work) throws InterruptedException {
        List<Model> models = new ArrayList<>();
        for (Path file : manifests) {
            Path folder = file.toAbsolutePath().normalize().getParent();
            for (AlgorithmProvider<?, ?> algorithm : Algorithms.all()) {
                Optional<Path> specs = specs(algorithm, folder);
                if (specs.isPresent()) {
                    of(algorithm, specs.get(), library, work, new LoadedSpecs()).ifPresent(models::add);
                }
            }
        }
        return models;
    }

    /** Returns the folder of specifications that holds an algorithm's folder, directly or in a family's folder. */
    private static Optional<Path> specs(AlgorithmProvider<?, ?> algorithm, Path folder) {
        if (folder.getFileName() == null || !folder.getFileName().toString().equals(algorithm.name())) {
            return Optional.empty();
        }
        Path above = folder.getParent();
        return Stream.of(Optional.ofNullable(above), Optional.ofNullable(above).map(Path::getParent))
                .flatMap(Optional::stream)
                .filter(specs -> new SpecFolders(List.of(specs)).find(algorithm.spec()).map(Path::getParent)
                        .equals(Optional.of(folder)))
                .findFirst();
    }

    /**
     * Returns the manifest beside an algorithm's specification.
     *
     * @param specs the folder of specifications
     * @return the manifest; empty if there is none
     */
    public static Optional<Manifest> manifest(AlgorithmProvider<?, ?> algorithm, Path specs) {
        return new SpecFolders(List.of(specs)).find(algorithm.spec())
                .map(module -> module.resolveSibling(ManifestReader.FILE_NAME))
                .filter(Files::isRegularFile)
                .map(ManifestReader::read);
    }

    /**
     * Returns the model.
     *
     * @param specs the folder of specifications
     * @param work  the folder for what the kit writes; module and configuration, and all that they stand on, come into it
     * @return the model; empty where nothing is pinned of it
     */
    public static Optional<Model> of(AlgorithmProvider<?, ?> algorithm, Path specs, Path work)
            throws InterruptedException {
        try (LoadedSpecs loaded = new LoadedSpecs()) {
            return of(algorithm, specs, work, loaded);
        }
    }

    /** Returns a model as {@link #of(AlgorithmProvider, Path, Path)} does, and leaves the specification loaded for the explorer. */
    public static Optional<Model> of(AlgorithmProvider<?, ?> algorithm, Path specs, Path work, LoadedSpecs loaded)
            throws InterruptedException {
        return of(algorithm, specs, List.of(), work, loaded);
    }

    /** Returns the model of a specification that uses a library, which its check needs too. */
    public static Optional<Model> of(AlgorithmProvider<?, ?> algorithm, Path specs, List<Path> library, Path work, LoadedSpecs loaded)
            throws InterruptedException {
        Optional<Manifest> found = manifest(algorithm, specs);
        if (found.isEmpty() || found.get().siblings().explorer().isEmpty()) {
            return Optional.empty();
        }
        Manifest manifest = found.get();
        Path file = manifest.file();
        Siblings.Explorer pinned = manifest.siblings().explorer().get();
        SpecFolders folders = new SpecFolders(List.of(specs.toAbsolutePath())).withLibrary(library);
        ModelFiles model = Explorer.of(algorithm, folders).sharing(loaded).forTlc();
        Path folder = work.resolve(NAME).resolve(algorithm.name());
        Path module = folder.resolve(model.name() + ".tla");
        try {
            Files.createDirectories(folder);
            OutputFile.writeString(module, model.module());
            for (Path reached : ModuleScan.files(folders.module(algorithm.spec()), List.of())) {
                OutputFile.write(folder.resolve(reached.getFileName()), Files.readAllBytes(reached));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ModelConfig config = new ModelConfig(NAME, file.resolveSibling(SiblingsReader.FILE_NAME), pinned.line(),
                Optional.of(model.config() + "CHECK_DEADLOCK FALSE\n"));
        return Optional.of(new Model(algorithm.name() + "/" + NAME, module.toAbsolutePath().normalize(), config,
                new SearchMode.Exhaustive(), pinned.expectation(), pinned.runtime(), pinned.workers(), pinned.deep(),
                Optional.of(file), false, manifest.root(), Optional.empty()));
    }
}
