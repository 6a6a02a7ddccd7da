package dev.synod.web.report;

import dev.synod.files.OutputFile;
import dev.synod.spec.index.ModuleIndex;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.manifest.ProofSources;
import dev.synod.spec.manifest.SourceTree;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/**
 * A page to hand in, with the theorems and proofs of some modules. It has no script, and loads nothing. The front end
 * brings the prover.
 */
@NullMarked
public final class ProofPage {
    private static final String MODULE = ".tla";

    private final List<Html> articles = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final Set<Integer> statuses = new LinkedHashSet<>();

    /** Something that the prover says about a module. */
    public interface Answer<T> {
        /** Returns it, or throws an {@link UnusableInputException} if the module is invalid. */
        T about(Path module) throws IOException;
    }

    /**
     * The prover, as far as the page needs it.
     *
     * @param hasProof whether a module has a proof, and does not only state theorems
     * @param sheet    proves a module, and gives the JSON of its {@code ProofSheet}
     */
    public record Prover(Answer<Boolean> hasProof, Answer<JsonNode> sheet) {
    }

    private ProofPage() {
    }

    /**
     * Returns the modules and directories for which a report is this page; empty if it is the usual report. These are
     * the given ones, or else the directory of specifications if that has theorems but no models and no traces.
     *
     * @param traces the directory of recorded traces; it need not exist
     * @throws UnusableInputException if both proofs and traces are given
     */
    public static List<Path> subjects(List<Path> given, Path specs, Path traces) {
        if (given.isEmpty()) {
            boolean onlyProofs = Files.isDirectory(specs) && !hasTraces(traces) && ModelFinder.modelsBelow(specs, path -> false).isEmpty()
                    && !withTheorems(specs).isEmpty();
            return onlyProofs ? List.of(specs) : List.of();
        }
        List<Path> proofs = given.stream().filter(path -> Files.isDirectory(path) ? !hasTraces(path) && !withTheorems(path).isEmpty()
                : path.toString().endsWith(MODULE)).toList();
        if (!proofs.isEmpty() && proofs.size() < given.size()) {
            throw new UnusableInputException(proofs.get(0).toString(), "a proof among traces", "only proofs, or only traces",
                    "write two reports. The module of a trace follows --spec");
        }
        return proofs;
    }

    private static boolean hasTraces(Path folder) {
        return Files.isDirectory(folder)
                && !SourceTree.files(folder, name -> name.matches(".*[.](ndjson|jsonl|itf[.]json|timeline[.]json)([.]gz)?"), path -> false)
                        .isEmpty();
    }

    private static List<Path> withTheorems(Path folder) {
        return ModelFinder.modulesBelow(folder, path -> false).stream().filter(module -> module.toString().endsWith("_proof" + MODULE)
                || ModuleIndex.of(SourceTree.textOrNothing(module)).hasTheorems()).toList();
    }

    /**
     * Proves the modules, and those below the directories.
     *
     * @throws UnusableInputException if a file is missing, or the only module is invalid
     */
    public static ProofPage of(List<Path> subjects, Prover prover, Consumer<String> progress) throws IOException {
        Set<Path> modules = new LinkedHashSet<>();
        for (Path subject : subjects) {
            modules.addAll(modules(subject, prover));
        }
        ProofPage page = new ProofPage();
        for (Path module : modules) {
            progress.accept("proving " + Words.path(module));
            try {
                page.add(prover.sheet().about(module));
            } catch (UnusableInputException e) {
                if (modules.size() == 1) {
                    throw e;
                }
                String name = String.valueOf(module.getFileName()).replace(MODULE, "");
                page.names.add(name);
                page.articles.add(ProofHtml.invalid(name, String.valueOf(e.getMessage())));
                page.statuses.add(2);
            }
        }
        return page;
    }

    /** A specification often states the theorem that another module proves. It is shown only if nothing has a proof. */
    private static List<Path> modules(Path subject, Prover prover) throws IOException {
        if (Files.isRegularFile(subject)) {
            return List.of(subject.toAbsolutePath().normalize());
        } else if (!Files.isDirectory(subject)) {
            throw new UnusableInputException(subject.toString(), "no such file", "a module with a theorem", "correct the name");
        }
        List<Path> proofs = new ArrayList<>();
        for (Path module : ProofSources.below(subject, path -> false)) {
            if (prover.hasProof().about(module)) {
                proofs.add(module);
            }
        }
        return proofs.isEmpty() ? withTheorems(subject) : proofs;
    }

    private void add(JsonNode sheet) {
        articles.add(new ProofHtml(sheet, "m" + articles.size()).article());
        names.add(sheet.path("module").asString(""));
        statuses.add(switch (sheet.path("verdict").asString("")) {
            case "PROVED" -> 0;
            case "REFUTED" -> 1;
            default -> 3;
        });
    }

    /** Returns how many modules the page shows. */
    public int moduleCount() {
        return names.size();
    }

    /** Returns the exit status of {@code synod prove} for these modules. */
    public int status() {
        return Stream.of(1, 2, 3).filter(statuses::contains).findFirst().orElse(0);
    }

    /** Writes {@code index.html} into a directory, which is made if it is missing, and returns the file. */
    public Path write(Path folder) throws IOException {
        Files.createDirectories(folder);
        Path file = folder.resolve("index.html");
        OutputFile.writeString(file, ProofHtml.document(String.join(", ", names), PageWriter.resource("proof-page.css"), articles));
        return file;
    }
}
