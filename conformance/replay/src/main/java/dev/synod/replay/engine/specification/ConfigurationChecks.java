package dev.synod.replay.engine.specification;

import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol.Declared;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.mapping.SimilarNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Checks that the names in a header, a configuration and bounds are those of a module. Its methods throw {@link SpecException}. */
@NullMarked
record ConfigurationChecks(Path module, ResolvedSpec root, TraceHeader header, SpecConfiguration configuration) {
    private static final String SPECIFICATION = "Spec";
    private static final String INIT = "Init";
    private static final String NEXT = "Next";

    /** The definitions that are the specification: a formula, or an initial predicate and a next-state relation. */
    record Behaviour(@Nullable String formula, @Nullable String init, @Nullable String next) {
    }

    void constants() {
        List<String> declared = root.constants().stream().map(Declared::name).toList();
        String listed = declared.isEmpty() ? "none" : String.join(", ", declared);
        for (Declared constant : root.constants()) {
            if (constant.arity() > 0 && !configuration.gives(constant.name())) {
                throw new SpecException(module + ": the constant operator " + constant.name()
                        + " cannot be given by a trace's header. Define "
                        + "it in a module that extends this one, or name a definition for it in a configuration (--cfg)");
            }
        }
        configuration.substitutions().forEach((name, definition) -> {
            if (!declared.contains(name) && root.definition(name).isEmpty()) {
                throw new SpecException(configuration.file() + " puts " + definition + " in the place of " + name + ", which " + module
                        + " neither declares nor defines. Its constants are " + listed + ", and it defines " + definitions());
            }
            replacement(name, definition, Objects.requireNonNull(root.names().get(name)).arity());
        });
        configuration.within().stream().filter(w -> w.value() == null && !declared.contains(w.definition()))
                .forEach(w -> replacement(w.name() + " of " + w.module(), w.definition(), -1));
        String nothing = header.nullConstant();
        if (nothing != null && !declared.contains(nothing) && !(configuration.gives(nothing) && root.definition(nothing).isPresent())) {
            throw new SpecException("the header says that null stands for " + nothing + ", which is not a constant of " + module
                    + ". Its constants are " + String.join(", ", declared) + (root.definition(nothing).isPresent()
                            ? ". Where a definition is meant, give it a value in a configuration (--cfg)" : ""));
        }
        List<String> missing = declared.stream().filter(name -> !header.constants().containsKey(name) && !name.equals(nothing)
                && !configuration.substitutions().containsKey(name)).toList();
        if (!missing.isEmpty()) {
            throw new SpecException("the header gives no value for the constant" + (missing.size() > 1 ? "s " : " ")
                    + String.join(", ", missing)
                    + " of " + module + ". Add it under \"constants\""
                            + (configuration.file() == null ? "" : ", or to " + configuration.file()));
        }
        for (String given : header.constants().keySet()) {
            boolean configured = configuration.constants().containsKey(given);
            String meant = configured && isUnused(given) ? SimilarNames.nearest(given, root.names().keySet()).orElse(null) : null;
            if (!declared.contains(given) && !configured || meant != null) {
                throw new SpecException((configured ? configuration.file() : "the header") + " gives a value for " + given
                        + ", which is not a constant of " + module + ". Its constants are " + listed
                        + (meant == null ? "" : ". Correct it if " + meant + " is meant, or remove it"));
            }
        }
    }

    private boolean isUnused(String name) {
        return !root.names().containsKey(name) && !configuration.declaresModelValue(name);
    }

    /** Returns a note on the values for names that the module lacks, and that look like no misspelling. TLC ignores them too. */
    List<String> unused() {
        List<String> names = configuration.constants().keySet().stream().filter(this::isUnused).toList();
        return names.isEmpty() ? List.of() : List.of(configuration.file() + " gives a value for " + String.join(", ", names) + ", which "
                + root.name() + " neither declares nor defines; that has no effect");
    }

    /** Returns the number of parameters of a constant or definition; 0 for any other name. */
    int arity(String name) {
        return root.names().containsKey(name) ? root.names().get(name).arity() : 0;
    }

    private void replacement(String name, String definition, int arity) {
        Definition found = root.definition(definition).orElseThrow(() -> new SpecException(configuration.file() + " puts " + definition
                + " in the place of " + name + ", which " + module + " does not define. It defines " + definitions()
                + ". If a model's module defines it, replay with that (--spec FILE)"));
        if (arity >= 0 && found.arity() != arity) {
            throw new SpecException(configuration.file() + " puts " + definition + ", which has " + found.arity()
                    + " parameters, in the place of " + name + ", which has " + arity);
        }
    }

    /** Returns the definitions that the configuration names as the specification, or else those with the usual names. */
    Behaviour behaviour() {
        if (configuration.specification() != null) {
            return new Behaviour(named("SPECIFICATION", configuration.specification()), null, null);
        } else if (configuration.init() != null || configuration.next() != null) {
            return new Behaviour(null, named("INIT", Objects.requireNonNullElse(configuration.init(), INIT)),
                    named("NEXT", Objects.requireNonNullElse(configuration.next(), NEXT)));
        } else if (defines(SPECIFICATION)) {
            // A module that extends another inherits its Init and Next; if it says Spec, then that is the specification.
            return new Behaviour(SPECIFICATION, null, null);
        } else if (!defines(INIT) || !defines(NEXT)) {
            throw new SpecException(module + ": the module defines neither " + INIT + " and " + NEXT + " nor " + SPECIFICATION
                    + ". Define them, or say what they are called (--init and --next, or --cfg), so that the replay knows the next-state "
                    + "relation. The module defines " + definitions());
        }
        return new Behaviour(null, INIT, NEXT);
    }

    /** Returns a name that the configuration has under a keyword. */
    String named(String keyword, String name) {
        if (!defines(name)) {
            throw new SpecException(configuration.place() + ": " + keyword + " " + name + ", which " + module + " does not define"
                    + (root.definition(name).isPresent() ? " without parameters" : "") + ". It defines " + definitions());
        }
        return name;
    }

    /** Returns a definition that the bounds replace. */
    Definition bounded(String name) {
        return root.definition(name).orElseThrow(() -> new SpecException("the model bounds " + name + ", which " + module
                + " does not define. Name one of its definitions, such as a set or an action"));
    }

    private boolean defines(String name) {
        return root.definition(name).filter(definition -> definition.arity() == 0).isPresent();
    }

    private String definitions() {
        List<String> names = root.names().entrySet().stream()
                .filter(entry -> entry.getValue() instanceof Definition definition
                        && !definition.source().builtIn()).map(Map.Entry::getKey).toList();
        return names.isEmpty() ? "nothing" : String.join(", ", names);
    }
}
