package dev.synod.prove;

import com.microsoft.z3.Context;
import dev.synod.files.OutputFile;
import dev.synod.spec.Specification;
import dev.synod.spec.sany.SpecificationReader;
import dev.synod.tlc.Folders;
import dev.synod.tlc.SharedModules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Looks for conjuncts that an invariant lacks. {@link Candidates} are kept if they are true in the states that small models reach,
 * then if no step in a small world leads out of them, and of these are taken the fewest that forbid the counterexamples.
 *
 * <p>That is a guess. Whether the invariant is inductive with them is for a proof to say.
 */
final class Suggesting {
    private static final String NAME = "Candidate";

    private final Specification specification;
    private final Path module;
    private final List<Path> library;
    private final String invariant;
    private final int milliseconds;

    Suggesting(Specification specification, Path module, List<Path> library, String invariant, int milliseconds) {
        this.invariant = invariant;
        this.specification = specification;
        this.module = module.toAbsolutePath().normalize();
        this.library = List.copyOf(library);
        this.milliseconds = milliseconds;
    }

    /**
     * Returns conjuncts that would exclude the counterexamples to the induction.
     *
     * @param without conjuncts that the invariant is taken not to have
     */
    Suggestion suggest(Set<String> without) {
        Induction alone = new Induction(specification, invariant, Map.of(), without, Map.of());
        alone.translate(Context::new, null, true).logic.z3.close();
        Map<String, String> formulas = new LinkedHashMap<>();
        Candidates.of(alone.variables()).forEach(f -> formulas.put(NAME + (formulas.size() + 1), f));
        Path folder = null;
        try {
            folder = Files.createTempDirectory("synod-suggest");
            return suggest(without, formulas, OutputFile.writeString(folder.resolve("Candidates.tla"), text(formulas)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Folders.delete(folder);
        }
    }

    private String text(Map<String, String> formulas) {
        StringBuilder text = new StringBuilder("---- MODULE Candidates ----\nEXTENDS " + specification.root() + "\n");
        formulas.forEach((name, formula) -> text.append(name).append(" == ").append(formula).append('\n'));
        text.append(NAME).append("s ==\n");
        formulas.keySet().forEach(name -> text.append("  /\\ ").append(name).append('\n'));
        text.append(formulas.isEmpty() ? "  TRUE\n" : "");
        return text.append("====\n").toString();
    }

    private Suggestion suggest(Set<String> without, Map<String, String> formulas, Path written) {
        List<Path> folders = new ArrayList<>(List.of(module.getParent()));
        folders.addAll(SharedModules.library(module, library));
        Specification with = SpecificationReader.read(written, folders);
        Induction induction = new Induction(with, invariant, Map.of(), without, Map.of());
        List<ProofModule.Conjunct> candidates = formulas.isEmpty() ? List.of() : ProofModule.conjuncts(with, NAME + "s");
        induction.translate(Context::new, null, candidates).logic.z3.close();
        try (Worlds worlds = new Worlds(with, written, folders, induction)) {
            List<ProofModule.Conjunct> held = new ArrayList<>(induction.proof().conjuncts());
            List<ProofModule.Conjunct> reached = worlds.reached(candidates);
            List<ProofModule.Conjunct> inductive = new ArrayList<>(worlds.inductive(held, reached, milliseconds));
            inductive.sort(Comparator.comparing(c -> formulas.get(c.name()).length()));
            List<String> all = inductive.stream().map(c -> formulas.get(c.name())).toList();
            List<String> chosen = new ArrayList<>();
            while (true) {
                Optional<Counterexample> open = worlds.search(held, List.of(), milliseconds).filter(c -> c.confirmed().isEmpty());
                Optional<ProofModule.Conjunct> next = open.flatMap(c -> worlds.excluding(c, inductive).stream().findFirst());
                if (next.isEmpty()) {
                    return new Suggestion(chosen, candidates.size(), reached.size(), all, open);
                }
                chosen.add(formulas.get(next.get().name()));
                inductive.remove(next.get());
                held.add(next.get());
            }
        }
    }
}
