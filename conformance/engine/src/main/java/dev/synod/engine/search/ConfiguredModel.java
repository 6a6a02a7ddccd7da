package dev.synod.engine.search;

import dev.synod.engine.Engine;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.sany.ResolvedReader;
import dev.synod.tlc.Configuration;
import dev.synod.tlc.Configuration.Keyword;
import dev.synod.tlc.SharedModules;
import dev.synod.tlc.result.TlaValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Loads a module with a TLC configuration into the engine. */
@NullMarked
public final class ConfiguredModel {
    private ConfiguredModel() {
    }

    /**
     * Loads a model.
     *
     * @param library folders with other modules
     * @throws ResolutionException if the module does not parse or the configuration does not fit it
     * @throws EvalException       if the engine cannot search the model
     */
    public static Model load(Path module, Configuration configuration, List<Path> library) {
        return of(ResolvedReader.read(module, SharedModules.library(module, library).stream().filter(Files::isDirectory).toList(),
                overrides(configuration), false), configuration);
    }

    /** Returns what a configuration changes in the meaning of names. */
    public static Overrides overrides(Configuration configuration) {
        Map<Overrides.Name, String> replaced = new LinkedHashMap<>();
        configuration.substitutions().forEach((name, definition) -> replaced.put(Overrides.Name.of(name), definition));
        configuration.within().stream().filter(within -> within.value() == null)
                .forEach(within -> replaced.put(new Overrides.Name(within.module(), within.name()), within.definition()));
        return new Overrides(replaced, assigned(configuration).keySet());
    }

    private static Map<Overrides.Name, TlaValue> assigned(Configuration configuration) {
        Map<Overrides.Name, TlaValue> assigned = new LinkedHashMap<>();
        configuration.values().forEach((name, value) -> assigned.put(Overrides.Name.of(name), value));
        configuration.within().stream().filter(within -> within.value() != null)
                .forEach(within -> assigned.put(new Overrides.Name(within.module(), within.name()), within.value()));
        return assigned;
    }

    /** Returns the model of a specification that was resolved with the configuration's {@link #overrides}. */
    public static Model of(ResolvedSpec spec, Configuration configuration) {
        Map<Overrides.Name, TlaValue> assigned = assigned(configuration);
        List<String> words = new ArrayList<>();
        assigned.values().forEach(value -> words(value, words));
        words.addAll(spec.words());
        Atoms atoms = new Atoms(words);
        Map<String, Value> constants = new HashMap<>();
        assigned.forEach((name, value) -> constants.put(name.toString(), value(value, atoms)));
        spec.constants().stream().filter(constant -> constant.arity() == 1)
                .forEach(constant -> constants.computeIfPresent(constant.name(), (name, table) -> onTuples(table)));
        return Model.of(new Engine(spec, constants, atoms, definition -> null), keyword -> configuration.names(Keyword.valueOf(keyword)),
                !"FALSE".equals(configuration.name(Keyword.CHECK_DEADLOCK)));
    }

    /** A configuration's table for {@code F(1) = 2} has the one argument as its key, and the engine's has the tuple of all. */
    private static Value onTuples(Value table) {
        FunctionValue given = FunctionValue.cast(table);
        Map<Value, Value> entries = new HashMap<>();
        given.keys().forEach(key -> entries.put(TupleValue.of(key), given.apply(key)));
        return FunctionValue.of(entries);
    }

    private static void words(TlaValue value, List<String> found) {
        if (value instanceof TlaValue.Model model) {
            found.add(model.name());
        } else if (value instanceof TlaValue.Str string) {
            found.add(string.value());
        } else if (value instanceof TlaValue.SetOf set) {
            set.elements().forEach(element -> words(element, found));
        }
    }

    /** Returns the engine's value for one that TLC reads or prints. */
    public static Value value(TlaValue value, Atoms atoms) {
        Function<List<TlaValue>, List<Value>> all = values -> values.stream().map(each -> value(each, atoms)).toList();
        Map<Value, Value> entries = new HashMap<>();
        if (value instanceof TlaValue.Int number) {
            return IntValue.of(number.value());
        } else if (value instanceof TlaValue.Bool bool) {
            return BoolValue.of(bool.value());
        } else if (value instanceof TlaValue.Str string) {
            return atoms.string(string.value());
        } else if (value instanceof TlaValue.Model model) {
            return atoms.model(model.name());
        } else if (value instanceof TlaValue.SetOf set) {
            return ArraySet.of(all.apply(set.elements()));
        } else if (value instanceof TlaValue.Interval range) {
            return Sets.interval(IntValue.of(range.low()), IntValue.of(range.high()));
        } else if (value instanceof TlaValue.Tuple tuple) {
            return TupleValue.of(all.apply(tuple.elements()));
        } else if (value instanceof TlaValue.Rec fields) {
            fields.fields().forEach((name, field) -> entries.put(atoms.string(name), value(field, atoms)));
        } else if (value instanceof TlaValue.Function function) {
            function.entries().forEach((key, image) -> entries.put(value(key, atoms), value(image, atoms)));
        } else {
            throw new EvalException("the value " + value + " cannot be read");
        }
        return FunctionValue.of(entries);
    }
}
