package dev.synod.replay.engine.specification;

import dev.synod.files.OutputFile;
import dev.synod.replay.SpecModel;
import dev.synod.replay.engine.values.Evaluation;
import dev.synod.replay.source.Library;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecSource;
import dev.synod.spec.sany.ModuleFiles;
import dev.synod.spec.sany.SanyParser;
import dev.synod.tlc.Folders;
import dev.synod.tlc.result.TlaValue;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.impl.ReplayTool;
import tlc2.util.FP64;
import tlc2.value.impl.ModelValue;
import util.FilenameToStream;
import util.ToolIO;
import util.UniqueString;

/**
 * Loads a module with the constants of a trace into TLC's evaluator.
 *
 * <p>The module stays as it is: a module of a few lines, written to a temporary folder, extends it and defines the
 * constants' values.
 */
public final class SpecLoader {
    private static final String PREFIX = "SynodReplay_";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_]*[A-Za-z][A-Za-z0-9_]*");
    private static final String CONSTRAINT = PREFIX + "Constraint";
    /** The prefix of the names of the predicates that the model asks for; their numbers follow. */
    public static final String ASKED = PREFIX + "Asked_";
    private static final String SPECIFICATION = "Spec";
    private static final Pattern FORMULA = Pattern.compile("(?m)^\\s*" + SPECIFICATION + "\\s*==");
    private static final String INIT = "Init";
    private static final String NEXT = "Next";
    /** The prefix of the names of the definitions that a model's module contributes. */
    public static final String MODEL = PREFIX + "Model!";

    private static final String NO_VALUE = PREFIX + "no_value_";

    /**
     * The modules that were parsed in this copy of TLC's classes, by their files. One is loaded with many choices of constants,
     * and parsing is most of what that takes.
     */
    private static final Map<Path, ParsedModule> PARSED = new ConcurrentHashMap<>();

    /** A module's tree, with the content of all files that it was made from. */
    private record ParsedModule(Map<String, byte[]> contents, SanyParser.Parsed parsed) {}

    private final Path module;
    private final Library library;
    private final TraceHeader header;
    private final SpecBounds bounds;
    private final SpecConfiguration configuration;
    private final Path model;
    private final Set<String> lacking = new LinkedHashSet<>();
    /** The names of all modules that the parser read. */
    private final Set<String> modules = new TreeSet<>();
    private final List<String> passedOver = new ArrayList<>();
    private boolean negative;
    /** The model values in the header's constants, each with the constant that the module declares for it. */
    private final Map<String, String> models = new LinkedHashMap<>();
    private final ByteArrayOutputStream messages = new ByteArrayOutputStream();

    /** @param model a module whose definitions are to be there too, or null */
    SpecLoader(SpecSource source, Path model) {
        this.configuration = source.configuration();
        this.model = model == null ? null : model.toAbsolutePath().normalize();
        this.module = source.module().toAbsolutePath().normalize();
        this.library = source.library();
        this.header = source.header();
        this.bounds = source.bounds();
    }

    /**
     * The definitions that are the specification: a formula, or an initial predicate and a next-state relation.
     *
     * @param formula its name, or null
     * @param init    the name of the initial predicate, unless there is a formula
     * @param next    the name of the next-state relation, unless there is a formula
     */
    record Behaviour(String formula, String init, String next) {}

    /** A loaded module; the model is the module that extends it, with its configuration, as they were written. */
    record Loaded(ReplayTool tool, Behaviour behaviour, SpecModel model, Set<String> lacking, List<String> passedOver) {}

    /**
     * Loads the module with its constants.
     *
     * @throws SpecException if the module does not parse, or its constants are not those of the header
     */
    Loaded load() {
        Path folder = temporaryFolder();
        try {
            PrintStream sink = new PrintStream(messages, true, StandardCharsets.UTF_8);
            ToolIO.out = sink;
            ToolIO.err = sink;
            ToolIO.setUserDir(folder.toString());
            FP64.Init(0);
            forget();
            configuration.constants().values().forEach(value -> intern(value, true));
            header.constants().values().forEach(value -> intern(value, false));
            List<Path> places = new ArrayList<>();
            places.add(module.getParent());
            places.addAll(library.folders());
            if (model != null) {
                places.add(model.getParent());
            }
            Loaded atOnce = model == null && configuration.equals(SpecConfiguration.NONE) && bounds.equals(SpecBounds.NONE)
                    ? atOnce(folder, places) : null;
            if (atOnce != null) {
                return atOnce;
            }
            ModuleFiles files = new ModuleFiles(folder, places, library::read);
            ModuleNode root = parse(files, module);
            checkConstants(root);
            String instance = model == null ? "" : instance(root, parse(files, model));
            library.check(modules);
            passedOver.addAll(library.passedOver(modules, modules.stream().filter(files::isStandardModule).toList(), places));
            return evaluator(folder, files, behaviour(root), root, instance);
        } finally {
            Folders.delete(folder);
            // What a specification prints is for whoever checks it, and must not pile up over a long trace.
            PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
            ToolIO.out = nowhere;
            ToolIO.err = nowhere;
        }
    }

    /**
     * Interns the names in a constant's value before any module is parsed. CHOOSE takes the first candidate in the order in which names
     * were interned, and TLC reads its configuration first.
     *
     * @param strings whether strings are interned as well as model values: those of a header are loaded as a definition in a module
     */
    private static void intern(Value value, boolean strings) {
        if (value instanceof Value.Model model) {
            UniqueString.uniqueStringOf(model.name());
        } else if (value instanceof Value.Str string && strings) {
            UniqueString.uniqueStringOf(string.value());
        } else if (value instanceof Value.SetOf set) {
            set.elements().forEach(element -> intern(element, strings));
        } else if (value instanceof Value.Tup tuple) {
            tuple.elements().forEach(element -> intern(element, strings));
        } else if (value instanceof Value.Rec record) {
            record.fields().values().forEach(field -> intern(field, strings));
        } else if (value instanceof Value.Fun function) {
            function.entries().forEach(entry -> List.of(entry.key(), entry.value()).forEach(part -> intern(part, strings)));
        }
    }

    /**
     * Loads the module without parsing it beforehand. Most traces are short, and then to parse it twice is most of a replay.
     *
     * @return null if something is wrong, or otherwise than most modules have it: who parses the module first can tell what
     */
    private Loaded atOnce(Path folder, List<Path> places) {
        try {
            boolean formula = FORMULA.matcher(Files.readString(module, StandardCharsets.ISO_8859_1)).find();
            Behaviour expected = formula ? new Behaviour(SPECIFICATION, null, null) : new Behaviour(null, INIT, NEXT);
            CheckedFiles files = new CheckedFiles(new ModuleFiles(folder, places, library::read), library);
            Loaded loaded = evaluator(folder, files, expected, null, "");
            List<ModuleNode> read = List.of(loaded.tool().getSpecProcessor().getModuleTbl().getModuleNodes());
            ModuleNode root = read.stream().filter(m -> m.getName().toString().equals(moduleName())).findFirst().orElseThrow();
            checkConstants(root);
            // Not by equals: Java remembers the class of the record that was compared last, and so all classes of this engine.
            if (formula == (behaviour(root).formula() != null)) {
                Set<String> names = read.stream().map(m -> m.getName().toString()).filter(m -> !m.startsWith(PREFIX))
                        .collect(Collectors.toCollection(TreeSet::new));
                passedOver.addAll(library.passedOver(names, names.stream().filter(files::isStandardModule).toList(), places));
                return loaded;
            }
        } catch (IOException | RuntimeException | StackOverflowError e) {
            messages.reset();
        }
        forget();
        negative = false;
        models.clear();
        passedOver.clear();
        return null;
    }

    /** Makes sure of each module, before it is read, that its operators in Java only compute values. */
    private record CheckedFiles(ModuleFiles files, Library library) implements FilenameToStream {
        @Override
        public File resolve(String name, boolean isModule) {
            if (isModule) {
                library.check(List.of(name.endsWith(".tla") ? name.substring(0, name.length() - ".tla".length()) : name));
            }
            return files.resolve(name, isModule);
        }

        @Override
        public String getFullPath() {
            return files.getFullPath();
        }

        @Override
        public boolean isStandardModule(String name) {
            return files.isStandardModule(name);
        }
    }

    /**
     * Clears TLC's static fields of a specification that was loaded into the same classes before: the places of variables and
     * definitions, which TLC keeps in their names, and the model values.
     */
    private static void forget() {
        UniqueString.internTbl.toMap().values().forEach(name -> name.setLoc(-1));
        UniqueString.setVariableCount(0);
        ModelValue.init();
    }

    /**
     * Returns the model's module as an instance, with the constants and variables of the specification. So its own Init and Next
     * are of no account, and a constant that only the model declares has no value: evaluating it is an error.
     */
    private String instance(ModuleNode root, ModuleNode own) {
        Set<String> known = new HashSet<>();
        Stream.of(root.getConstantDecls(), root.getVariableDecls()).flatMap(Arrays::stream)
                .forEach(d -> known.add(d.getName().toString()));
        Arrays.stream(root.getOpDefs()).forEach(d -> known.add(d.getName().toString()));
        StringBuilder definitions = new StringBuilder();
        List<String> with = new ArrayList<>();
        Stream.of(own.getConstantDecls(), own.getVariableDecls()).flatMap(Arrays::stream)
                .filter(d -> !known.contains(d.getName().toString()))
                .forEach(d -> {
                    String name = NO_VALUE + d.getName();
                    definitions.append(name)
                            .append(d.getArity() == 0 ? "" : IntStream.range(0, d.getArity()).mapToObj(i -> "x" + i)
                                    .collect(Collectors.joining(", ", "(", ")")))
                            .append(" == CHOOSE ").append(PREFIX).append("v : FALSE\n");
                    with.add(d.getName() + " <- " + name);
                    lacking.add(d.getName().toString());
                });
        return definitions + MODEL.substring(0, MODEL.length() - 1) + " == INSTANCE " + moduleName(model)
                + (with.isEmpty() ? "" : " WITH " + String.join(", ", with)) + "\n";
    }

    private String moduleName() {
        return moduleName(module);
    }

    private static String moduleName(Path module) {
        String file = module.getFileName().toString();
        return file.endsWith(".tla") ? file.substring(0, file.length() - 4) : file;
    }

    private ModuleNode parse(ModuleFiles files, Path module) {
        ParsedModule known = PARSED.get(module);
        SanyParser.Parsed parsed = known != null && files.have(known.contents()) ? known.parsed()
                : SanyParser.parse(moduleName(module), files, p -> p);
        if (parsed.root() == null) {
            throw new SpecException(module + ": the module does not parse:\n" + parsed.errors().indent(2).stripTrailing()
                    + "\nCorrect the module (SANY says where), or name another (--spec FILE)");
        }
        if (known == null || known.parsed() != parsed) {
            PARSED.put(module, new ParsedModule(files.contents(), parsed));
        }
        parsed.modules().forEach(each -> modules.add(each.getName().toString()));
        return parsed.root();
    }

    private void checkConstants(ModuleNode root) {
        List<String> declared =
                Arrays.stream(root.getConstantDecls()).map(c -> c.getName().toString()).toList();
        Map<String, OpDefNode> defined = new LinkedHashMap<>();
        Arrays.stream(root.getOpDefs()).forEach(d -> defined.putIfAbsent(d.getName().toString(), d));
        for (OpDeclNode constant : root.getConstantDecls()) {
            if (constant.getArity() > 0 && !configuration.substitutions().containsKey(constant.getName().toString())) {
                throw new SpecException(module + ": the constant operator " + constant.getName()
                        + " cannot be given by a trace's header. Define it in a module that extends this one, or name a "
                        + "definition for it in a configuration (--cfg)");
            }
        }
        checkSubstitutions(root, declared, defined);
        if (header.nullConstant() != null && !declared.contains(header.nullConstant())
                && !(configuration.gives(header.nullConstant()) && defined.containsKey(header.nullConstant()))) {
            throw new SpecException("the header says that null stands for " + header.nullConstant()
                    + ", which is no constant of " + module + ". Its constants are " + String.join(", ", declared)
                    + (defined.containsKey(header.nullConstant()) ? ". Where a definition is meant, give it a value in a "
                            + "configuration (--cfg)" : ""));
        }
        List<String> missing = declared.stream()
                .filter(c -> !header.constants().containsKey(c) && !c.equals(header.nullConstant())
                        && !configuration.substitutions().containsKey(c))
                .toList();
        if (!missing.isEmpty()) {
            throw new SpecException("the header gives no value for the constant"
                    + (missing.size() > 1 ? "s " : " ") + String.join(", ", missing) + " of " + module
                    + ". Add it under \"constants\"" + (configuration.file() == null ? "" : ", or to " + configuration.file()));
        }
        for (String given : header.constants().keySet()) {
            if (!declared.contains(given) && !configuration.declaresModelValue(given)
                    && !(configuration.constants().containsKey(given) && isValue(defined.get(given)))) {
                throw new SpecException((configuration.constants().containsKey(given) ? configuration.file() : "the header")
                        + " gives a value for " + given + ", which is no constant of " + module
                        + ". Its constants are " + (declared.isEmpty() ? "none" : String.join(", ", declared)));
            }
        }
    }

    private static boolean isValue(OpDefNode definition) {
        return definition != null && definition.getArity() == 0;
    }

    private void checkSubstitutions(ModuleNode root, List<String> declared, Map<String, OpDefNode> defined) {
        configuration.substitutions().forEach((name, definition) -> {
            if (!declared.contains(name) && !defined.containsKey(name)) {
                throw new SpecException(configuration.file() + " puts " + definition + " in the place of " + name
                        + ", which " + module + " neither declares nor defines. Its constants are "
                        + (declared.isEmpty() ? "none" : String.join(", ", declared)) + ", and it defines "
                        + definitions(root));
            }
            int arity = declared.contains(name)
                    ? Arrays.stream(root.getConstantDecls()).filter(c -> c.getName().toString().equals(name)).findFirst()
                            .orElseThrow().getArity()
                    : defined.get(name).getArity();
            checkReplacement(root, name, definition, arity, defined);
        });
        configuration.within().forEach(w -> checkReplacement(root, w.name() + " of " + w.module(), w.definition(), -1, defined));
    }

    private void checkReplacement(ModuleNode root, String name, String definition, int arity,
            Map<String, OpDefNode> defined) {
        OpDefNode found = defined.get(definition);
        if (found == null) {
            throw new SpecException(configuration.file() + " puts " + definition + " in the place of " + name + ", which "
                    + module + " does not define. It defines " + definitions(root)
                    + ". If a model's module defines it, replay with that (--spec FILE)");
        } else if (arity >= 0 && found.getArity() != arity) {
            throw new SpecException(configuration.file() + " puts " + definition + ", which has " + found.getArity()
                    + " parameters, in the place of " + name + ", which has " + arity);
        }
    }

    /** Returns the names of the definitions in the specification's own files, for a message. */
    private String definitions(ModuleNode root) {
        List<String> names = Arrays.stream(root.getOpDefs())
                .filter(d -> d.getOriginallyDefinedInModuleNode() == null
                        || !d.getOriginallyDefinedInModuleNode().isStandard())
                .map(d -> d.getName().toString()).distinct().toList();
        return names.isEmpty() ? "nothing" : String.join(", ", names);
    }

    /** Returns the definitions that the configuration names as the specification, or else those with the usual names. */
    private Behaviour behaviour(ModuleNode root) {
        if (configuration.specification() != null) {
            return new Behaviour(named(root, "SPECIFICATION", configuration.specification()), null, null);
        }
        if (configuration.init() != null || configuration.next() != null) {
            return new Behaviour(null, named(root, "INIT", configuration.init() == null ? INIT : configuration.init()),
                    named(root, "NEXT", configuration.next() == null ? NEXT : configuration.next()));
        }
        // A module that extends another inherits its Init and Next; if it says Spec, then that is the specification.
        if (defines(root, SPECIFICATION)) {
            return new Behaviour(SPECIFICATION, null, null);
        }
        if (!(defines(root, INIT) && defines(root, NEXT))) {
            throw new SpecException(module + ": the module defines neither " + INIT + " and " + NEXT + " nor "
                    + SPECIFICATION + ". Define them, or say what they are called (--init and --next, or --cfg), so that "
                    + "the replay knows the next-state relation. The module defines " + definitions(root));
        }
        return new Behaviour(null, INIT, NEXT);
    }

    private String named(ModuleNode root, String as, String name) {
        if (!defines(root, name)) {
            throw new SpecException(configuration.place() + ": " + as + " " + name + ", which " + module
                    + " does not define" + (Arrays.stream(root.getOpDefs()).anyMatch(d -> d.getName().toString().equals(name))
                            ? " without parameters" : "") + ". It defines " + definitions(root));
        }
        return name;
    }

    /** @param root the module's tree; null if there are no bounds and no configuration, which speak of what is in it */
    private Loaded evaluator(Path folder, FilenameToStream files, Behaviour behaviour, ModuleNode root, String instance) {
        configuration.constraints().forEach(c -> named(root, "CONSTRAINT", c));
        configuration.actionConstraints().forEach(c -> named(root, "ACTION_CONSTRAINT", c));
        SpecModel extension = extension(root, behaviour, Map.of(), instance);
        write(folder.resolve(extension.name() + ".tla"), extension.module());
        write(folder.resolve(extension.name() + ".cfg"), extension.config());
        try {
            ReplayTool tool = new ReplayTool(extension.name(), extension.name(), files);
            for (int i = 0; i < tool.getModelConstraints().length; i++) {
                if (tool.getModelConstraints()[i].getLevel() >= NextRelation.ACTION_LEVEL) {
                    throw new SpecException("the model's constraint "
                            + (bounds.constraint() != null ? bounds.constraint() : configuration.constraints().get(i))
                            + " speaks of a next state, or of behaviours. A constraint is a predicate of one state");
                }
            }
            for (int i = 0; i < tool.getActionConstraints().length; i++) {
                if (tool.getActionConstraints()[i].getLevel() > NextRelation.ACTION_LEVEL) {
                    throw new SpecException("the model's ACTION_CONSTRAINT " + configuration.actionConstraints().get(i)
                            + " speaks of behaviours. It is a predicate of one step");
                }
            }
            for (OpDefNode asked : tool.getSpecProcessor().getRootModule().getOpDefs()) {
                String name = asked.getName().toString();
                if (name.startsWith(ASKED)) {
                    tool.prepare(List.of(asked));
                }
                if (name.startsWith(ASKED) && asked.getLevel() >= NextRelation.ACTION_LEVEL) {
                    throw new SpecException(bounds.asked().get(Integer.parseInt(name.substring(ASKED.length())))
                            + " speaks of a next state, or of behaviours. What is to stay possible is a predicate of one state");
                }
            }
            int failed = tool.checkAssumptions();
            if (failed != 0) {
                // Before it stands what the parser read.
                String why = messages.toString(StandardCharsets.UTF_8).replaceFirst("(?s)^.*?(?=Error: )", "").strip();
                throw new SpecException("the header's constants do not satisfy an ASSUME of " + module + ", or it cannot be evaluated:\n"
                        + why.indent(2).stripTrailing() + "\nCorrect the constants in the header");
            }
            return new Loaded(tool, behaviour, bounds.symmetry().isEmpty() ? extension
                    : extension(root, behaviour, modelValues(), instance), lacking, passedOver);
        } catch (SpecException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            String bounded = Stream.concat(
                            bounds.sets().entrySet().stream().map(b -> b.getKey() + " <- " + b.getValue()),
                            Stream.concat(Stream.ofNullable(bounds.constraint()).map(c -> "CONSTRAINT " + c),
                                    bounds.asked().stream().map(p -> "possible " + p)))
                    .collect(Collectors.joining(", "));
            throw new SpecException("TLC cannot load " + module + " with the header's constants"
                    + (bounded.isEmpty() ? ": " : " and the bounds " + bounded + ": ")
                    + Evaluation.message(e)
                    + (bounded.isEmpty() ? configuration.file() == null ? "\nCheck the constants in the header"
                            : "\nCheck " + configuration.file() + " and the constants in the header" : "\nCheck the bounds, which are TLA+"));
        }
    }

    /**
     * Returns the elements of a constant that the model declares interchangeable.
     *
     * @throws SpecException if it is not a set of two strings or more
     */
    public static List<String> symmetric(TraceHeader header, String constant) {
        if (!(header.constants().get(constant) instanceof Value.SetOf set) || set.elements().size() < 2
                || !set.elements().stream().allMatch(Value.Str.class::isInstance)) {
            throw new SpecException("the model is to be symmetric in " + constant + ", which is no constant with two "
                    + "strings or more for elements. The constants are "
                    + String.join(", ", new TreeSet<>(header.constants().keySet())));
        }
        return set.elements().stream().map(e -> ((Value.Str) e).value()).toList();
    }

    /**
     * Returns the names of model values for the strings that the model declares interchangeable, since TLC permutes only model
     * values.
     */
    private Map<String, String> modelValues() {
        Map<String, String> names = new LinkedHashMap<>();
        for (String set : bounds.symmetry()) {
            symmetric(header, set).forEach(e -> names.put(e, PREFIX + "Value_" + names.size()));
        }
        return names;
    }

    /**
     * Returns the module that extends the specification's.
     *
     * @param modelValues names of model values in the place of strings
     * @param instance    what the module says of that of the properties
     */
    private SpecModel extension(ModuleNode root, Behaviour behaviour, Map<String, String> modelValues, String instance) {
        String nothing = header.nullConstant();
        String name = PREFIX + moduleName();
        StringBuilder text = new StringBuilder("---- MODULE " + name + " ----\nEXTENDS " + moduleName());
        StringBuilder config = new StringBuilder();
        config.append(behaviour.formula() == null ? "INIT " + behaviour.init() + "\nNEXT " + behaviour.next() + "\n"
                : "SPECIFICATION " + behaviour.formula() + "\n");
        StringBuilder definitions = new StringBuilder();
        Map<String, Value> constants = new LinkedHashMap<>(header.constants());
        constants.keySet().removeIf(given -> configuration.declaresModelValue(given) && root.getOpDef(given) == null
                && Arrays.stream(root.getConstantDecls()).noneMatch(declared -> declared.getName().toString().equals(given)));
        if (nothing != null && !constants.containsKey(nothing) && !configuration.substitutions().containsKey(nothing)) {
            // TLC takes a model value X_y to be of type X, comparable only with others of that type.
            boolean typed = nothing.length() > 1 && nothing.charAt(1) == '_';
            config.append("CONSTANT ").append(nothing).append(" = ").append(typed ? "the" : "").append(nothing)
                    .append('\n');
        }
        constants.forEach((constant, value) -> {
            definitions.append(PREFIX).append(constant).append(" == ").append(new Text(modelValues).of(value)).append('\n');
            config.append("CONSTANT ").append(constant).append(" <- ").append(PREFIX).append(constant).append('\n');
        });
        configuration.substitutions().forEach((constant, definition) ->
                config.append("CONSTANT ").append(constant).append(" <- ").append(definition).append('\n'));
        configuration.within().forEach(w -> config.append("CONSTANT ").append(w.name()).append(" <- [").append(w.module())
                .append(']').append(w.definition()).append('\n'));
        configuration.constraints().forEach(c -> config.append("CONSTRAINT ").append(c).append('\n'));
        configuration.actionConstraints().forEach(c -> config.append("ACTION_CONSTRAINT ").append(c).append('\n'));
        bound(root, definitions, config);
        if (negative || !bounds.equals(SpecBounds.NONE)) {
            text.append(", Integers");
        }
        models.forEach((model, declared) -> {
            text.append("\nCONSTANT ").append(declared);
            config.append("CONSTANT ").append(declared).append(" = ").append(model).append('\n');
        });
        text.append('\n');
        if (!modelValues.isEmpty()) {
            text.append("CONSTANTS ").append(String.join(", ", modelValues.values())).append('\n')
                    .append(PREFIX).append("TLC == INSTANCE TLC\n")
                    .append(PREFIX).append("Symmetry == ").append(bounds.symmetry().stream()
                            .map(s -> PREFIX + "TLC!Permutations(" + s + ")").collect(Collectors.joining(" \\cup ")))
                    .append('\n');
            modelValues.values().forEach(v -> config.append("CONSTANT ").append(v).append(" = ").append(v).append('\n'));
            config.append("SYMMETRY ").append(PREFIX).append("Symmetry\n");
        }
        text.append(definitions).append(instance).append("====\n");
        return new SpecModel(name, text.toString(), config.toString());
    }

    /** Replaces large sets by smaller ones, and actions that are left out by FALSE. */
    private void bound(ModuleNode root, StringBuilder definitions, StringBuilder config) {
        if (bounds.constraint() != null) {
            definitions.append(CONSTRAINT).append(" == ").append(bounds.constraint()).append('\n');
            config.append("CONSTRAINT ").append(CONSTRAINT).append('\n');
        }
        for (int i = 0; i < bounds.asked().size(); i++) {
            definitions.append(ASKED).append(i).append(" == ").append(bounds.asked().get(i)).append('\n');
        }
        bounds.sets().forEach((definition, set) -> {
            String name = definition.contains("(") ? definition.substring(0, definition.indexOf('(')).strip() : definition;
            definition(root, name);
            definitions.append(PREFIX).append(definition).append(" == ").append(set).append('\n');
            config.append("CONSTANT ").append(name).append(" <- ").append(PREFIX).append(name).append('\n');
        });
        for (String name : bounds.without()) {
            String parameters = Arrays.stream(definition(root, name).getParams())
                    .map(p -> p.getName().toString())
                    .collect(Collectors.joining(", "));
            definitions.append(PREFIX).append(name).append(parameters.isEmpty() ? "" : "(" + parameters + ")")
                    .append(" == FALSE\n");
            config.append("CONSTANT ").append(name).append(" <- ").append(PREFIX).append(name).append('\n');
        }
    }

    private OpDefNode definition(ModuleNode root, String name) {
        return Arrays.stream(root.getOpDefs())
                .filter(d -> d.getName().toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new SpecException("the model bounds " + name + ", which " + module
                        + " does not define. Name one of its definitions, such as a set or an action"));
    }

    private static boolean defines(ModuleNode root, String operator) {
        return Arrays.stream(root.getOpDefs())
                .anyMatch(d -> d.getName().toString().equals(operator) && d.getArity() == 0);
    }

    /** Writes a constant's value as TLA+ text. */
    private final class Text {
        private final Map<String, String> modelValues;
        /** The number of functions around the value that is being written. */
        private int around;

        Text(Map<String, String> modelValues) {
            this.modelValues = modelValues;
        }

        String of(Value value) {
            if (value instanceof Value.Str s) {
                return modelValues.containsKey(s.value()) ? modelValues.get(s.value()) : quoted(s.value());
            } else if (value instanceof Value.Int i) {
                if (i.value() > Integer.MAX_VALUE || i.value() < -Integer.MAX_VALUE) {
                    throw noSuchValue(value);
                }
                negative |= i.value() < 0;
                return i.value() < 0 ? "(0 - " + -i.value() + ")" : Long.toString(i.value());
            } else if (value instanceof Value.Bool b) {
                return b.toString();
            } else if (value instanceof Value.Null) {
                if (header.nullConstant() == null) {
                    throw new SpecException("a null among the header's constants, but the header does not say which "
                            + "constant it stands for. Add \"null\":\"NAME\"");
                }
                return header.nullConstant();
            } else if (value instanceof Value.Model m) {
                return model(m.name());
            } else if (value instanceof Value.SetOf s) {
                return "{" + all(s.elements()) + "}";
            } else if (value instanceof Value.Tup t) {
                return "<<" + all(t.elements()) + ">>";
            } else if (value instanceof Value.Rec r) {
                return r.fields().entrySet().stream()
                        .map(e -> field(e.getKey()) + " |-> " + of(e.getValue()))
                        .collect(Collectors.joining(", ", "[", "]"));
            } else if (value instanceof Value.Fun f) {
                return function(f);
            }
            throw noSuchValue(value);
        }

        private String model(String name) {
            if (!NAME.matcher(name).matches()) {
                throw new SpecException("the model value \"" + name + "\" among the constants, which is no name in TLA+. "
                        + "Use letters, digits and _");
            }
            return models.computeIfAbsent(name, n -> PREFIX + "Model_" + (models.size() + 1));
        }

        private SpecException noSuchValue(Value value) {
            return new SpecException("a constant's value in the header that TLC does not have: " + value
                    + ". TLC's integers end at " + Integer.MAX_VALUE + ". Use smaller numbers in the run");
        }

        private String all(List<Value> values) {
            return values.stream().map(this::of).collect(Collectors.joining(", "));
        }

        private String function(Value.Fun f) {
            // TLA+ has no name twice where one is in the scope of the other.
            String x = PREFIX + "x" + around++;
            String text = f.entries().isEmpty() ? "[" + x + " \\in {} |-> {}]"
                    : "[" + x + " \\in {"
                            + f.entries().stream().map(e -> of(e.key())).collect(Collectors.joining(", "))
                            + "} |-> CASE "
                            + f.entries().stream()
                                    .map(e -> x + " = " + of(e.key()) + " -> " + of(e.value()))
                                    .collect(Collectors.joining(" [] "))
                            + "]";
            around--;
            return text;
        }

        private String field(String name) {
            if (!NAME.matcher(name).matches()) {
                throw new SpecException("the record field \"" + name + "\" among the header's constants, which is no "
                        + "name in TLA+. Use letters, digits and _");
            }
            return name;
        }

        private String quoted(String s) {
            s.chars().filter(c -> c > '~' || c < ' ' && "\n\t\r\f".indexOf(c) < 0).findFirst().ifPresent(c -> {
                throw new SpecException("the character " + String.format("U+%04X", c)
                        + " in a string among the header's constants; TLA+ modules are written in ASCII. Use other names in the run");
            });
            return TlaValue.quoted(s);
        }
    }

    private static Path temporaryFolder() {
        try {
            return Files.createTempDirectory(Path.of(System.getProperty("java.io.tmpdir")), "synod-replay");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(Path file, CharSequence text) {
        try {
            OutputFile.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
