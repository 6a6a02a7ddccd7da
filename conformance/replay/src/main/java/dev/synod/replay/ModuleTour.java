package dev.synod.replay;

import dev.synod.evaluate.Evaluator;
import dev.synod.evaluate.Undetermined;
import dev.synod.replay.source.Library;
import dev.synod.replay.source.PrintedValues;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecSource;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.stepping.Stepper;
import dev.synod.replay.stepping.Stepper.Taken;
import dev.synod.spec.Operator;
import dev.synod.spec.Origin;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import dev.synod.spec.config.TlaValue;
import dev.synod.spec.manifest.ModuleScan;
import dev.synod.spec.sany.SpecificationReader;
import dev.synod.spec.source.SharedModules;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds short behaviours of a module that take as many of its actions as can be reached soon. They show what a trace of the
 * module looks like.
 *
 * <p>The header logs what nodes know of themselves and what they share. A variable that holds messages is not logged: no node sees
 * all of a network. The header names it as a network, and the events have what they send.
 *
 * @param module        the module's file
 * @param configuration the TLC configuration that gave the constants their values; null if there are none
 * @param spec          the module, read
 * @param header        the header of a trace of it
 * @param actions       its actions with the names of their arguments, in the order of the text
 * @param nodes         what the nodes are called in the specification
 * @param unlogged      the variables that the header leaves out
 * @param behaviour     what a configuration has to say so that the module is understood, such as {@code SPECIFICATION Ring}; mostly
 *                      nothing
 * @param behaviours    the steps of each; a second one has what can no longer happen in the first
 */
public record ModuleTour(Path module, Path configuration, Specification spec, TraceHeader header, Map<String, List<String>> actions,
        Set<Value> nodes, List<String> unlogged, String behaviour, List<List<TraceEvent>> behaviours) {
    private static final String EXTENSION = ".tla";
    /** The most states that are searched for the next new action. */
    private static final int MANY = 3_000;
    /** The most successors that are examined of one state. */
    private static final int WIDE = 2_000;
    /** The finite sets that replace infinite ones over which an action ranges, if the configuration gives none. */
    private static final Map<String, String> FINITE = Map.of("Nat", "0..3", "Int", "-2..2");

    /**
     * Finds short behaviours of a module.
     *
     * @param module the module's file
     * @param config a TLC configuration that gives its constants values; null for the one beside the module that is called like it,
     *               with or without {@code MC} before its name
     * @param name   what the header calls the module
     * @throws UnusableInputException if there is no such module, or a constant has no value
     * @throws SpecException          if the module cannot be evaluated
     */
    public static ModuleTour of(Path module, Path config, String name) {
        if (!Files.isRegularFile(module) || !module.toString().endsWith(EXTENSION)) {
            throw new UnusableInputException(module.toString(), Files.exists(module) ? "no file with a module" : "nothing",
                    "a module of TLA+, such as TwoPhase.tla", "correct the path");
        }
        Specification spec = SpecificationReader.read(module, List.of());
        Path chosen = config != null ? config : configuration(module);
        Constants constants = new Constants(module, spec, chosen);
        TraceHeader header = TraceHeader.of(name).withConstants(constants.values).withNullConstant(constants.nothing);
        Map<String, String> finite = new LinkedHashMap<>(FINITE);
        finite.putAll(constants.definitions);
        finite.keySet().removeIf(set -> spec.find(spec.root(), set).isEmpty());
        SpecException infinite = null;
        // As it is, if that can be; else with smaller sets in the place of those that are infinite.
        for (SpecBounds bounds : finite.isEmpty() ? List.of(SpecBounds.NONE)
                : List.of(SpecBounds.NONE, new SpecBounds(finite, List.of()))) {
            try {
                SpecEngine checker = new SpecEngine(new SpecSource(module, new Library(module, List.of(), Set.of()), header,
                        bounds,
                        constants.behaviour), ReplayLimits.DEFAULT, PropertyChoice.NONE, false);
                return new Search(checker.stepper(header), checker.specification())
                        .tour(new ModuleTour(module, chosen, spec, header, checker.outline().actions(), Set.of(),
                                List.of(), constants.lines(), List.of()));
            } catch (SpecException e) {
                infinite = e;
            }
        }
        throw infinite;
    }

    /** Returns the actions that no behaviour takes. */
    public List<String> missed() {
        Set<String> taken = behaviours.stream().flatMap(List::stream).map(TraceEvent::action).collect(Collectors.toSet());
        return actions.keySet().stream().filter(action -> !taken.contains(action)).toList();
    }

    /**
     * Returns the module, the modules that it uses and that do not come with the tools, and the configuration with its own
     * module.
     */
    public Set<Path> files() throws IOException {
        Set<Path> files = new LinkedHashSet<>(ModuleScan.files(module, SharedModules.library(module, List.of())));
        if (configuration != null) {
            files.add(configuration);
            Path model = configuration.resolveSibling(configuration.getFileName().toString().replace(".cfg", EXTENSION));
            if (Files.isRegularFile(model)) {
                files.addAll(ModuleScan.files(model, SharedModules.library(model, List.of(module.toAbsolutePath().getParent()))));
            }
        }
        Map<String, Path> named = new LinkedHashMap<>();
        files.forEach(file -> named.putIfAbsent(file.getFileName().toString(), file));
        return new LinkedHashSet<>(named.values());
    }

    private static Path configuration(Path module) {
        String base = module.getFileName().toString().replace(EXTENSION, "");
        return List.of(base + ".cfg", "MC" + base + ".cfg").stream().map(module::resolveSibling).filter(Files::isRegularFile)
                .findFirst().orElse(null);
    }

    /** The constants' values, as a program has them: names that a configuration makes up for nodes are strings. */
    private static final class Constants {
        private final Map<String, Value> values = new LinkedHashMap<>();
        private final Map<String, String> definitions = new LinkedHashMap<>();
        private String nothing;
        private final SpecConfiguration behaviour;

        Constants(Path module, Specification spec, Path config) {
            SpecConfiguration given = config == null ? SpecConfiguration.NONE : SpecConfiguration.read(config);
            Specification model = config == null ? spec : model(module, spec, config);
            Map<String, String> shown = shown(model, given);
            Set<String> declared = new LinkedHashSet<>();
            spec.modules().values().stream().flatMap(m -> m.units(Unit.Declaration.class))
                    .filter(d -> d.declaration() == Operator.Declaration.CONSTANT && spec.find(spec.root(), d.parameter().name())
                            .filter(meaning -> meaning.unit() instanceof Unit.Declaration).isPresent())
                    .forEach(d -> declared.add(d.parameter().name()));
            given.substitutions().forEach((name, definition) -> {
                // What takes the place of an operator, such as an action, does so in the model alone.
                if (!declared.contains(name) && isSet(model, definition)) {
                    PrintedValues.read(TlaValue.parse(value(shown, definition)))
                            .ifPresent(value -> definitions.put(name, strings(value).toString()));
                }
            });
            Map<String, Value> configured = new LinkedHashMap<>();
            for (String constant : declared) {
                Value value = given.constants().get(constant);
                if (value == null && given.substitutions().containsKey(constant)) {
                    value = PrintedValues.read(TlaValue.parse(value(shown, given.substitutions().get(constant)))).orElse(null);
                }
                if (value == null) {
                    throw new UnusableInputException(module.toString(), "the constant " + constant + ", which has no value"
                            + (config == null ? "" : " in " + config), "a value for each constant, such as " + constant
                            + " = {a, b, c}", "name a TLC configuration that gives them: --cfg FILE");
                }
                configured.put(constant, value);
            }
            Set<Value> members = new HashSet<>();
            configured.values().stream().filter(value -> !(value instanceof Value.Model)).forEach(value -> strings(value, members));
            configured.forEach((constant, value) -> {
                // A name that is also part of another constant, as in First = a and Node = {a, b}, must stay equal to that part.
                if (!(value instanceof Value.Model) || members.contains(value)) {
                    values.put(constant, strings(value));
                } else if (nothing == null && value.equals(new Value.Model(constant))) {
                    nothing = constant;
                } else {
                    values.put(constant, value);
                }
            });
            boolean plain = spec.find(spec.root(), "Spec").isPresent()
                    || spec.find(spec.root(), "Init").isPresent() && spec.find(spec.root(), "Next").isPresent();
            behaviour = plain ? SpecConfiguration.NONE : new SpecConfiguration(null, Map.of(), Map.of(), List.of(),
                    given.specification(), given.init(), given.next(), List.of(), List.of(), PropertyChoice.NONE, List.of());
        }

        private static boolean isSet(Specification model, String definition) {
            return model.find(model.root(), definition).filter(meaning -> meaning.unit() instanceof Unit.OperatorDefinition operator
                    && operator.parameters().isEmpty() && operator.body().origin().level() == Origin.Level.CONSTANT).isPresent();
        }

        /** Returns the names of the specification's parts as lines of a configuration; nothing if they have their usual names. */
        String lines() {
            return Stream.of(line("SPECIFICATION", behaviour.specification()), line("INIT", behaviour.init()),
                    line("NEXT", behaviour.next())).collect(Collectors.joining());
        }

        private static String line(String keyword, String name) {
            return name == null ? "" : keyword + " " + name + "\n";
        }

        /** Returns the module of the same name as the configuration, which is to define what it puts in the place of constants. */
        private static Specification model(Path module, Specification spec, Path config) {
            Path model = config.resolveSibling(config.getFileName().toString().replace(".cfg", EXTENSION));
            return !Files.isRegularFile(model) || model.getFileName().equals(module.getFileName()) ? spec
                    : SpecificationReader.read(model, List.of(module.toAbsolutePath().getParent()));
        }

        private static Map<String, dev.synod.evaluate.Value> atoms(SpecConfiguration given) {
            Map<String, dev.synod.evaluate.Value> atoms = new HashMap<>();
            given.constants().forEach((name, value) -> {
                if (value.equals(new Value.Model(name))) {
                    atoms.put(name, new dev.synod.evaluate.Value.Atom(name));
                } else {
                    atoms.put(name, EvaluatedValues.of(value, null));
                }
            });
            return atoms;
        }

        /**
         * Returns the values of the definitions that take the place of others; what one of them speaks of may have got its value so, too.
         */
        private static Map<String, String> shown(Specification model, SpecConfiguration given) {
            Map<String, dev.synod.evaluate.Value> known = atoms(given);
            Map<String, String> shown = new HashMap<>();
            for (int before = -1; before < shown.size();) {
                before = shown.size();
                given.substitutions().forEach((name, definition) -> {
                    if (!known.containsKey(name) && isSet(model, definition)) {
                        try {
                            dev.synod.evaluate.Value value = new Evaluator(model, known).value(definition, null, null);
                            known.put(name, value);
                            shown.put(definition, value.toString());
                        } catch (Undetermined e) {
                            // Perhaps when more is known.
                        }
                    }
                });
            }
            return shown;
        }

        private static String value(Map<String, String> shown, String definition) {
            if (!shown.containsKey(definition)) {
                throw new UnusableInputException(definition, "a constant that is replaced by a definition that cannot be evaluated",
                        "a finite value", "name another configuration: --cfg FILE");
            }
            return shown.get(definition);
        }

        private static Value strings(Value value) {
            return strings(value, new HashSet<>());
        }

        /** Returns a value with strings in the place of its model values, and adds these to a set. */
        private static Value strings(Value value, Set<Value> replaced) {
            if (value instanceof Value.Model model) {
                replaced.add(model);
                return Value.of(model.name());
            } else if (value instanceof Value.SetOf set) {
                return Value.set(set.elements().stream().map(element -> strings(element, replaced)).toList());
            } else if (value instanceof Value.Tup tuple) {
                return Value.tup(tuple.elements().stream().map(element -> strings(element, replaced)).toList());
            } else if (value instanceof Value.Fun function) {
                return new Value.Fun(function.entries().stream()
                        .map(entry -> new Value.Entry(strings(entry.key(), replaced), strings(entry.value(), replaced))).toList());
            } else if (value instanceof Value.Rec record) {
                Map<String, Value> fields = new LinkedHashMap<>();
                record.fields().forEach((field, own) -> fields.put(field, strings(own, replaced)));
                return new Value.Rec(fields);
            }
            return value;
        }
    }

    /** Looks for the nearest step of an action that was not taken yet, again and again. */
    private static final class Search {
        private final Stepper stepper;
        private final LoadedSpecification specification;

        Search(Stepper stepper, LoadedSpecification specification) {
            this.specification = specification;
            this.stepper = stepper;
        }

        private record Reached(Reached before, int[] state, Taken step) {
        }

        /** States, and the steps between them. */
        private record Behaviour(List<int[]> states, List<Taken> steps) {
        }

        ModuleTour tour(ModuleTour begun) {
            int[] initial = stepper.initial().get(0);
            Set<String> taken = new LinkedHashSet<>();
            List<Behaviour> behaviours = new ArrayList<>();
            for (Behaviour behaviour = from(initial, taken); !behaviour.steps().isEmpty(); behaviour = from(initial, taken)) {
                behaviours.add(behaviour);
            }
            return with(begun, behaviours);
        }

        /** Builds a behaviour by going to the nearest new action again and again, until there is none. */
        private Behaviour from(int[] initial, Set<String> taken) {
            Behaviour behaviour = new Behaviour(new ArrayList<>(List.of(initial)), new ArrayList<>());
            for (Reached found = next(initial, taken); found != null; found = next(found.state(), taken)) {
                Deque<Reached> way = new ArrayDeque<>();
                for (Reached each = found; each.step() != null; each = each.before()) {
                    way.push(each);
                }
                way.forEach(each -> {
                    behaviour.states().add(each.state());
                    behaviour.steps().add(each.step());
                    taken.add(each.step().action());
                });
            }
            return behaviour;
        }

        private Reached next(int[] start, Set<String> taken) {
            Deque<Reached> waiting = new ArrayDeque<>(List.of(new Reached(null, start, null)));
            Set<List<Integer>> seen = new LinkedHashSet<>();
            while (!waiting.isEmpty() && seen.size() < MANY) {
                Reached from = waiting.poll();
                List<int[]> successors = new ArrayList<>();
                stepper.successors(from.state(), to -> {
                    if (successors.size() < WIDE && !Arrays.equals(to, from.state()) && seen.add(Arrays.stream(to).boxed().toList())) {
                        successors.add(to);
                    }
                });
                for (int[] to : successors) {
                    Optional<Taken> step = stepper.taken(from.state(), to);
                    if (step.isPresent()) {
                        Reached reached = new Reached(from, to, step.get());
                        if (!taken.contains(step.get().action())) {
                            return reached;
                        }
                        waiting.add(reached);
                    }
                }
            }
            return null;
        }

        private ModuleTour with(ModuleTour begun, List<Behaviour> behaviours) {
            Set<Value> nodes = CounterexampleTrace.nodes(values(stepper.initial().get(0)));
            List<Change> changes = new ArrayList<>();
            for (Behaviour behaviour : behaviours) {
                for (int i = 0; i < behaviour.steps().size(); i++) {
                    Map<String, Value> before = values(behaviour.states().get(i));
                    Map<String, Value> after = values(behaviour.states().get(i + 1));
                    Map<String, Value> changed = new LinkedHashMap<>(after);
                    changed.entrySet().removeIf(variable -> variable.getValue().equals(before.get(variable.getKey())));
                    Taken step = behaviour.steps().get(i);
                    changes.add(new Change(i + 1, step, CounterexampleTrace.node(nodes, step, before, changed), before, changed));
                }
            }
            List<String> observed = stepper.variables().stream().filter(variable -> isOwn(variable, changes, nodes)).toList();
            List<String> unlogged = stepper.variables().stream().filter(variable -> !observed.contains(variable)
                    && changes.stream().anyMatch(change -> holdsRecords(change.after().get(variable)))).toList();
            List<String> shared = stepper.variables().stream()
                    .filter(variable -> !unlogged.contains(variable) && !observed.contains(variable)).toList();
            ExampleSends sends = new ExampleSends(specification, unlogged, values(stepper.initial().get(0)));
            List<List<TraceEvent>> events = new ArrayList<>();
            for (Change change : changes) {
                if (change.number() == 1) {
                    events.add(new ArrayList<>());
                }
                Map<String, Value> state = new LinkedHashMap<>(change.after());
                state.keySet().removeAll(unlogged);
                state.replaceAll((variable, value) -> observed.contains(variable) ? at(value, change.node()) : value);
                TraceEvent event = new TraceEvent(change.number(), change.node(), null, change.step().action(),
                        change.step().arguments(), state);
                events.get(events.size() - 1).add(event.withSent(
                        sends.of(change.node(), change.step().action(), change.step().arguments(), change.before(), change.after())));
            }
            Map<String, Value> initial = values(stepper.initial().get(0));
            initial.keySet().removeAll(unlogged);
            TraceHeader header = begun.header().withObserved(observed).withShared(shared).withInitial(initial);
            return new ModuleTour(begun.module(), begun.configuration(), begun.spec(),
                    header.withNetworks(sends.networks()), begun.actions(), nodes, unlogged, begun.behaviour(), events);
        }

        /** The changes of a step: the values of all variables before it, and the new values of those that it changed. */
        private record Change(int number, Taken step, String node, Map<String, Value> before, Map<String, Value> after) {
        }

        private Map<String, Value> values(int[] state) {
            Map<String, Value> values = new LinkedHashMap<>();
            List<String> variables = stepper.variables();
            for (int i = 0; i < variables.size(); i++) {
                values.put(variables.get(i), stepper.value(state[i]));
            }
            return values;
        }

        /** Returns whether a variable is a function of the nodes that each step changes at its own node at most. */
        private boolean isOwn(String variable, List<Change> changes, Set<Value> nodes) {
            Value initial = values(stepper.initial().get(0)).get(variable);
            return !nodes.isEmpty() && CounterexampleTrace.entries(initial).keySet().equals(nodes)
                    && changes.stream().filter(change -> change.after().containsKey(variable)).allMatch(change -> {
                        Map<Value, Value> before = CounterexampleTrace.entries(change.before().get(variable));
                        Map<Value, Value> after = CounterexampleTrace.entries(change.after().get(variable));
                        return before.keySet().equals(after.keySet()) && after.entrySet().stream().allMatch(entry ->
                                CounterexampleTrace.name(entry.getKey()).equals(change.node())
                                        || entry.getValue().equals(before.get(entry.getKey())));
                    });
        }

        private static Value at(Value function, String node) {
            return CounterexampleTrace.entries(function).entrySet().stream()
                    .filter(entry -> CounterexampleTrace.name(entry.getKey()).equals(node)).findFirst().orElseThrow().getValue();
        }

        /** Returns whether a value contains a record, which suggests a message under way. */
        private static boolean holdsRecords(Value value) {
            if (value == null) {
                return false;
            }
            Collection<Value> parts = new ArrayList<>();
            if (value instanceof Value.SetOf set) {
                parts.addAll(set.elements());
            } else {
                CounterexampleTrace.entries(value).forEach((argument, result) -> {
                    parts.add(argument);
                    parts.add(result);
                });
            }
            return parts.stream().anyMatch(part -> part instanceof Value.Rec || holdsRecords(part));
        }
    }
}
