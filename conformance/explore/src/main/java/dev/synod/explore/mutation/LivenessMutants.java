package dev.synod.explore.mutation;

import dev.synod.files.OutputFile;
import dev.synod.spec.Binding;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Formula.Apply;
import dev.synod.spec.Formula.Bind;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.Module;
import dev.synod.spec.Operator;
import dev.synod.spec.Origin;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import dev.synod.spec.sany.SpecificationReader;
import dev.synod.tlc.Configuration;
import dev.synod.tlc.Configuration.Keyword;
import dev.synod.tlc.Folders;
import dev.synod.tlc.SharedModules;
import dev.synod.tlc.manifest.ExpectedResult;
import dev.synod.tlc.manifest.Model;
import dev.synod.tlc.manifest.ModelFinder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes mutants of what a specification says of liveness: of the fairness that it assumes, and of what it promises.
 *
 * <ul>
 *   <li>Less is assumed: a condition of fairness is gone, strong fairness is weak, one element of those over which a
 *       condition is quantified is left out. Some promise must then be broken, or the condition was asked for in vain.
 *   <li>More is assumed: what never happens, or the promise itself, or that its goal is reached again and again. Then every
 *       promise is kept, whatever the algorithm does; a model that is meant to break one must notice.
 *   <li>The goal of a promise is never reached: if the promise is kept all the same, nothing was ever promised.
 * </ul>
 *
 * Mutated is what the quick models rest on that are expected to succeed, and the fairness of the algorithm's modules, which no
 * model may rest on.
 */
final class LivenessMutants {
    private final Path folder;
    private final List<Path> library;
    private final Map<Path, Specification> specifications = new HashMap<>();
    private final Map<Path, ModuleText> texts = new HashMap<>();
    private final Map<String, Optional<Path>> files = new HashMap<>();
    private final Map<String, Edit> edits = new LinkedHashMap<>();

    private record Edit(String what, ModuleText module, int from, String text, Optional<String> specification,
            Set<String> models) {}

    /**
     * A definition whose text can be changed.
     *
     * @param specification what its module was read with
     * @param module        its module
     * @param unit          the definition
     */
    private record Own(Specification specification, String module, Unit.Definition unit) {
        String name() {
            return unit.name();
        }

        Formula body() {
            return unit.parts().get(unit.parts().size() - 1);
        }
    }

    private record Goal(Own definition, Formula formula) {}

    private LivenessMutants(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
        this.library = SharedModules.library(this.folder.resolve("Any.tla"), List.of(this.folder));
    }

    /**
     * Returns all mutants of the liveness in a folder with a manifest, in the order of the text.
     *
     * @throws dev.synod.tlc.UnusableInputException if a module or a configuration cannot be read
     */
    static List<LivenessMutant> of(Path folder) {
        return new LivenessMutants(folder).all();
    }

    private List<LivenessMutant> all() {
        List<Model> quick = ModelFinder.models(folder).stream().filter(model -> !model.deep())
                .sorted(Comparator.comparing(model -> model.runtime().orElse(Model.QUICK))).toList();
        List<String> failing = quick.stream()
                .filter(model -> model.expectation().result() == ExpectedResult.LIVENESS_FAILURE)
                .map(Model::shortName).toList();
        for (Model model : quick) {
            if (model.expectation().result() == ExpectedResult.SUCCESS) {
                promising(model, failing);
            }
        }
        idle(quick);
        return parsing(quick.stream().map(Model::shortName).toList());
    }

    /** Mutates what a model rests on, if it is held to a promise. */
    private void promising(Model model, List<String> failing) {
        Configuration config = Configuration.parse(model.config().place(), model.config().text());
        Specification module = specification(model.module());
        List<Own> promises = config.names(Keyword.PROPERTY).stream().flatMap(name -> own(module, module.root(), name).stream())
                .filter(property -> !goals(property).isEmpty()).toList();
        if (promises.isEmpty()) {
            return;
        }
        Set<Own> seen = new LinkedHashSet<>();
        promises.forEach(promise -> reach(promise, seen));
        String specification = config.name(Keyword.SPECIFICATION);
        if (specification != null && module.find(module.root(), specification).isPresent()) {
            own(module, module.root(), specification).ifPresent(definition -> reach(definition, seen));
            for (Own promise : promises) {
                assume(model, specification, promise.name(), failing);
                again(promise).ifPresent(goal -> assume(model, specification, "[]<>(" + goal + ")", failing));
            }
        }
        for (Own definition : seen) {
            fairness(definition, definition.body(), Set.of(model.shortName()));
            fair(definition.body()).findFirst().ifPresent(formula -> replace(definition, formula,
                    "([]<>(" + falsehood(definition) + "))", "assume what never happens", Set.copyOf(failing)));
        }
        for (Own promise : promises) {
            goals(promise).forEach(goal -> replace(goal.definition(), goal.formula(), "(" + falsehood(goal.definition()) + ")",
                    "never " + line(goal.definition(), goal.formula()), Set.of(model.shortName())));
        }
    }

    /** Finds the fairness conditions of the algorithm's own modules on which no model depends. */
    private void idle(List<Model> quick) {
        Set<Path> roots = new HashSet<>();
        quick.forEach(model -> roots.add(model.module().toAbsolutePath().normalize()));
        ModelFinder.models(folder).forEach(model -> roots.add(model.module().toAbsolutePath().normalize()));
        try (Stream<Path> beside = Files.list(folder)) {
            for (Path file : beside.filter(f -> f.toString().endsWith(".tla") && !roots.contains(f)).sorted().toList()) {
                Specification specification = specification(file);
                specification.module().units(Unit.Definition.class)
                        .map(definition -> new Own(specification, specification.root(), definition))
                        .forEach(definition -> fairness(definition, definition.body(), Set.of()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Specification specification(Path module) {
        return specifications.computeIfAbsent(module.toAbsolutePath().normalize(),
                file -> SpecificationReader.read(file, library));
    }

    /** Returns the file of a module, in this folder or in one that it shares with others. */
    private Optional<Path> file(String module) {
        return files.computeIfAbsent(module, name -> library.stream().map(place -> place.resolve(name + ".tla"))
                .filter(Files::isRegularFile).findFirst());
    }

    /** Returns what a name means, if that is a definition which is no part of the standard modules, nor of an instance. */
    private Optional<Own> own(Specification specification, String module, String name) {
        return specification.find(module, name)
                .filter(meaning -> meaning.unit() instanceof Unit.Definition && meaning.instances().isEmpty()
                        && file(meaning.module()).isPresent())
                .map(meaning -> new Own(specification, meaning.module(), (Unit.Definition) meaning.unit()));
    }

    private ModuleText text(Own definition) {
        return texts.computeIfAbsent(file(definition.module()).orElseThrow(), ModuleText::read);
    }

    private String line(Own definition, Formula formula) {
        return text(definition).line(formula.origin());
    }

    /** Returns what no state satisfies, in words that TLC does not see through. */
    private static String falsehood(Own definition) {
        return variable(definition.specification(), definition.module()).map(any -> any + " # " + any).orElse("TRUE # TRUE");
    }

    /** Returns the first variable that a module knows. */
    private static Optional<String> variable(Specification specification, String name) {
        Module module = specification.modules().get(name);
        return Stream.concat(module.extendedModules().stream().flatMap(extended -> variable(specification, extended).stream()),
                module.units(Unit.Declaration.class).filter(d -> d.declaration() == Operator.Declaration.VARIABLE)
                        .map(d -> d.parameter().name())).findFirst();
    }

    private static boolean isTemporal(Formula formula) {
        return formula.origin().level() == Origin.Level.TEMPORAL;
    }

    private static boolean isFairness(Formula formula) {
        return formula instanceof Apply apply
                && (apply.operator() == Builtin.WEAK_FAIRNESS || apply.operator() == Builtin.STRONG_FAIRNESS);
    }

    /** Notes a definition of a temporal formula, and those that it uses. */
    private void reach(Own definition, Set<Own> seen) {
        if (isTemporal(definition.body()) && seen.add(definition)) {
            reachFrom(definition, definition.body(), seen);
        }
    }

    private void reachFrom(Own definition, Formula formula, Set<Own> seen) {
        if (isFairness(formula) || !isTemporal(formula)) {
            return;
        }
        if (formula instanceof Apply apply && apply.operator() instanceof Operator.Defined used) {
            own(definition.specification(), definition.module(), used.name()).ifPresent(next -> reach(next, seen));
        }
        formula.parts().forEach(part -> reachFrom(definition, part, seen));
    }

    /** Returns the conditions of fairness in a formula, in the order of the text. */
    private static Stream<Formula> fair(Formula formula) {
        return isFairness(formula) ? Stream.of(formula) : formula.parts().stream().flatMap(LivenessMutants::fair);
    }

    /** Weakens the fairness in a formula in every way. */
    private void fairness(Own definition, Formula formula, Set<String> models) {
        ModuleText text = text(definition);
        int from = text.from(formula.origin());
        if (isFairness(formula)) {
            replace(definition, formula, "TRUE", "without " + line(definition, formula), models);
            if (((Apply) formula).operator() == Builtin.STRONG_FAIRNESS) {
                edit(definition, from, from + 1, "W", "weakly " + line(definition, formula), models);
            }
            return;
        }
        if (formula instanceof Bind all && all.binder() == Binder.FOR_ALL && fair(formula).findAny().isPresent()) {
            for (Binding binding : all.bindings()) {
                binding.set().map(Formula::origin).ifPresent(set -> {
                    String elements = text.text(set);
                    // What follows stays in its column, on which a list of conjuncts depends.
                    edit(definition, text.from(set), text.to(set), "{one \\in " + elements + " : one # CHOOSE other \\in "
                            + elements + " : TRUE}\n" + " ".repeat(text.column(text.to(set)) - 1),
                            "all but one of " + binding.names().get(0) + " \\in " + text.line(set) + " in "
                                    + line(definition, formula), models);
                });
            }
        }
        formula.parts().forEach(part -> fairness(definition, part, models));
    }

    /** Returns the goals of a promise, each with the definition in which it stands; none where it promises nothing to happen. */
    private List<Goal> goals(Own promise) {
        List<Goal> found = new ArrayList<>();
        goals(promise, promise.body(), false, found);
        return found;
    }

    private void goals(Own definition, Formula formula, boolean promised, List<Goal> found) {
        if (!isTemporal(formula)) {
            if (promised) {
                found.add(new Goal(definition, formula));
            }
            return;
        } else if (formula instanceof Bind bind && bind.binder().compareTo(Binder.EXISTS) <= 0) {
            goals(definition, bind.body(), promised, found);
        }
        if (!(formula instanceof Apply apply)) {
            return;
        }
        List<Formula> args = apply.arguments();
        if (apply.operator() == Builtin.LEADS_TO) {
            goals(definition, args.get(1), true, found);
        } else if (apply.operator() == Builtin.IMPLIES) {
            goals(definition, args.get(1), promised, found);
        } else if (apply.operator() == Builtin.ALWAYS || apply.operator() == Builtin.EVENTUALLY) {
            goals(definition, args.get(0), promised || apply.operator() == Builtin.EVENTUALLY, found);
        } else if (apply.operator() == Builtin.AND || apply.operator() == Builtin.OR) {
            // Each part of a disjunction promises something too, or it need not be there.
            args.forEach(part -> goals(definition, part, promised, found));
        } else if (apply.operator() instanceof Operator.Defined used) {
            own(definition.specification(), definition.module(), used.name())
                    .ifPresent(next -> goals(next, next.body(), promised, found));
        }
    }

    /** Returns the goal of {@code \A p \in S : A(p) ~> B(p)} for some p, or of the same without the quantifier. */
    private Optional<String> again(Own promise) {
        Formula formula = promise.body();
        ModuleText text = text(promise);
        StringBuilder bounds = new StringBuilder();
        while (formula instanceof Bind all && all.binder() == Binder.FOR_ALL) {
            bounds.append("\\E").append(text.source(), text.from(all.origin()) + 2, text.from(all.body().origin()));
            formula = all.body();
        }
        return formula instanceof Apply apply && apply.operator() == Builtin.LEADS_TO
                ? Optional.of(ModuleText.line(bounds + text.text(apply.arguments().get(1).origin())))
                        .filter(goal -> !goal.endsWith("...")) : Optional.empty();
    }

    /** Assumes more than a specification does, at the end of the model's module, where everything is defined. */
    private void assume(Model model, String specification, String what, List<String> failing) {
        ModuleText text = texts.computeIfAbsent(model.module().toAbsolutePath().normalize(), ModuleText::read);
        int end = text.offset(specification(model.module()).module().origin().endLine(), 1);
        String definition = LivenessMutant.CHANGED + " == " + specification + " /\\ (" + what + ")\n";
        add(specification + ": assume " + what, text, end, text.with(end, end, definition), Optional.of(specification),
                Set.copyOf(failing));
    }

    private void replace(Own definition, Formula formula, String replacement, String what, Set<String> models) {
        ModuleText text = text(definition);
        edit(definition, text.from(formula.origin()), text.to(formula.origin()), replacement, what, models);
    }

    private void edit(Own definition, int from, int to, String replacement, String what, Set<String> models) {
        ModuleText text = text(definition);
        add(definition.name() + ": " + what, text, from, text.with(from, to, replacement), Optional.empty(), models);
    }

    private void add(String what, ModuleText module, int from, String text, Optional<String> specification,
            Set<String> models) {
        String name = module.file() + "\n" + specification + "\n" + text;
        edits.computeIfAbsent(name, n -> new Edit(what, module, from, text, specification, new HashSet<>()))
                .models().addAll(models);
    }

    private List<LivenessMutant> parsing(List<String> order) {
        List<Edit> inOrder = new ArrayList<>(edits.values());
        inOrder.sort(Comparator.comparing((Edit edit) -> edit.module().file()).thenComparing(Edit::from));
        Map<String, Integer> seen = new HashMap<>();
        List<LivenessMutant> mutants = new ArrayList<>();
        Path temporary = null;
        try {
            temporary = Files.createTempDirectory("synod-mutants");
            for (Edit edit : inOrder) {
                int count = seen.merge(edit.what(), 1, Integer::sum);
                Path copy = temporary.resolve(edit.module().file().getFileName());
                OutputFile.writeString(copy, edit.text());
                if (SpecificationReader.parses(copy, library)) {
                    mutants.add(new LivenessMutant(count == 1 ? edit.what() : edit.what() + " (" + count + ")",
                            edit.module().file(), edit.module().line(edit.from()), edit.module().column(edit.from()),
                            edit.text(), edit.specification(), order.stream().filter(edit.models()::contains).toList()));
                }
                Files.delete(copy);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Folders.delete(temporary);
        }
        return mutants;
    }
}
