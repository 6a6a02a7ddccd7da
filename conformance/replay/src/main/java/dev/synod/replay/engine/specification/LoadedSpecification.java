package dev.synod.replay.engine.specification;

import dev.synod.replay.SpecModel;
import dev.synod.replay.engine.values.Evaluation;
import dev.synod.replay.engine.values.Membership;
import dev.synod.replay.engine.values.TlcValues;
import dev.synod.replay.engine.values.ValueText;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecSource;
import dev.synod.trace.TraceHeader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.ReplayTool;
import tlc2.util.Context;
import tlc2.util.Vect;
import tlc2.value.impl.Value;

/**
 * A specification in TLC's evaluator, with the constants of a trace: its variables, its divided next-state relation, and its
 * initial states. It only tells what there is; whatever follows a trace, explores or proves something of the text stands on it.
 */
public final class LoadedSpecification {
    /** Operators of the modules TLC and Randomization whose value may differ each time. */
    private static final Set<String> UNSTEADY = Set.of("RandomElement", "JavaTime", "TLCGet", "TLCSet", "RandomSubset",
            "RandomSetOfSubsets", "RandomSubsetSet", "Any");

    private final Path module;
    private final List<Path> folders = new ArrayList<>();
    private final ReplayTool tool;
    private final TlcValues values;
    private final Map<String, OpDeclNode> variables = new LinkedHashMap<>();
    private final List<Plan> plans = new ArrayList<>();
    private final Map<String, List<Plan>> byName = new LinkedHashMap<>();
    /** Actions that are applied inside of the disjuncts, below a conjunction or a condition. */
    private final Map<String, List<Plan>> byInnerName = new LinkedHashMap<>();
    private final Set<String> undivided = new HashSet<>();
    /** An operator whose value may differ each time, for each disjunct that uses one. */
    private final Map<Plan, String> unsteady = new IdentityHashMap<>();
    private final List<TLCState> initial;
    private final SpecModel model;
    private final SpecBounds bounds;
    private final SemanticNode next;
    private final TraceHeader header;
    private Symmetry symmetry;
    private final AtomicLong progress = new AtomicLong();
    private final Map<String, Boolean> producible = new HashMap<>();
    private final List<String> notes;
    /** Constants and variables that only the module of the properties declares. */
    private final Set<String> lacking;
    private final String nextName;
    /** The root of the next-state relation. */
    private final SemanticNode root;
    private final Map<List<Object>, List<Plan>> binding = new HashMap<>();
    private final SpecLoader.Behaviour behaviour;
    private final SpecConfiguration configuration;

    /**
     * Loads a specification.
     *
     * @param largeSets  sets from this size on are kept with structural sharing
     * @param properties a module whose definitions are to be there too, or null
     * @throws SpecException if it does not parse or does not fit the constants, or if a bound names what the module does not define
     */
    public LoadedSpecification(SpecSource source, int largeSets, Path properties) {
        ValueText.keepMessagesShort();
        this.values = new TlcValues(largeSets);
        this.module = source.module();
        this.folders.add(module.toAbsolutePath().getParent());
        this.folders.addAll(source.library().folders());
        this.bounds = source.bounds();
        this.configuration = source.configuration();
        this.header = source.header();
        if (properties != null) {
            folders.add(properties.toAbsolutePath().getParent());
        }
        SpecLoader.Loaded loaded = new SpecLoader(source, properties).load();
        this.behaviour = loaded.behaviour();
        this.model = loaded.model();
        this.tool = loaded.tool();
        tool.judgeMembership(Membership::member);
        // SANY gives them in no order that a reader would know.
        Arrays.stream(TLCState.Empty.getVars())
                .sorted(Comparator.<OpDeclNode>comparingInt(v -> v.getLocation().beginLine())
                        .thenComparingInt(v -> v.getLocation().beginColumn()))
                .forEach(v -> variables.put(v.getName().toString(), v));
        Action next = tool.getNextStateSpec();
        if (next == null) {
            throw new SpecException(module + ": the specification has no next-state relation");
        }
        this.next = next.pred;
        SemanticNode root = next.pred;
        List<String> notes = new ArrayList<>(configuration.notes());
        String rootName = behaviour.formula() == null ? behaviour.next() : "Next";
        if (behaviour.formula() != null) {
            notes.addAll(new Formula(tool, module, List.copyOf(variables.values()))
                    .check(definition(behaviour.formula())));
        }
        if (behaviour.formula() != null
                && root instanceof OpApplNode appl
                && appl.getArgs().length == 0
                && tool.meaning(appl.getOperator(), Context.Empty) instanceof OpDefNode operator) {
            root = operator.getBody();
            rootName = operator.getName().toString();
        }
        nextName = rootName;
        this.root = root;
        NextRelation relation = new NextRelation(tool, root, next.con, rootName, false);
        relation.disjuncts().forEach(d -> plans.add(new Plan(d)));
        plans.forEach(p -> index(p, byName));
        NextRelation inside = new NextRelation(tool, root, next.con, rootName, true);
        inside.disjuncts().forEach(d -> index(new Plan(d), byInnerName));
        byInnerName.keySet().removeAll(byName.keySet());
        undivided.addAll(relation.undivided());
        undivided.addAll(inside.undivided());
        lookForUnsteady(allPlans());
        if (header.nullConstant() != null) {
            values.nullIs(constant(header.nullConstant()));
        }
        this.initial = initialStates();
        tool.finishLoading();
        this.lacking = loaded.lacking();
        notes.addAll(loaded.passedOver());
        this.notes = List.copyOf(notes);
    }

    /**
     * Returns the names that a formula uses and a trace does not have, since only the module of the properties declares them.
     *
     * @return names in alphabetical order; often none
     */
    public Set<String> lacking(SemanticNode formula) {
        Set<String> names = new TreeSet<>(new Dependencies(tool, List.copyOf(variables.values())).operators(formula));
        names.retainAll(lacking);
        return names;
    }

    /** Returns the counter of the events that were tried, by which another thread sees that a search goes on. */
    public AtomicLong progress() {
        return progress;
    }

    /** Returns whether the constants or the definitions of the module contain a string, or operators that may produce any. */
    public boolean mayHaveString(String text) {
        return producible.computeIfAbsent(text, wanted -> {
            Set<SemanticNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
            List<SemanticNode> roots = new ArrayList<>(List.of(next));
            Vect<Action> init = tool.getInitStateSpec();
            IntStream.range(0, init.size()).forEach(i -> roots.add(init.elementAt(i).pred));
            return header.constants().toString().contains('"' + wanted + '"') || roots.stream().anyMatch(r -> hasString(r, wanted, seen));
        });
    }

    private boolean hasString(SemanticNode node, String text, Set<SemanticNode> seen) {
        if (node == null || !seen.add(node)) {
            return false;
        } else if (node instanceof StringNode string) {
            return string.getRep().toString().equals(text);
        } else if (node instanceof OpApplNode appl && (Set.of("STRING", "ToString").contains(appl.getOperator().getName().toString())
                || appl.getOperator() instanceof OpDefNode defined && hasString(defined.getBody(), text, seen)
                || appl.getOperator().getToolObject(tool.getId()) instanceof OpDefNode other && hasString(other.getBody(), text, seen))) {
            return true;
        }
        return node.getChildren() != null && Arrays.stream(node.getChildren()).anyMatch(child -> hasString(child, text, seen));
    }

    /** Returns notes on the specification that belong to no verdict, a sentence each. */
    public List<String> notes() {
        return notes;
    }

    /** Returns the strings that the specification does not distinguish; computed at the first call. */
    public Symmetry symmetry() {
        if (symmetry == null) {
            symmetry = new Symmetry(tool, next, header.constants().values().stream().map(values::decode).toList());
        }
        return symmetry;
    }

    private void lookForUnsteady(List<Plan> of) {
        Dependencies dependencies = new Dependencies(tool, List.copyOf(variables.values()));
        if (unsteady(dependencies.operators(next)) != null) {
            of.forEach(plan -> {
                String operator = unsteady(plan.expressions().stream()
                        .flatMap(e -> dependencies.operators(e).stream()).toList());
                if (operator != null) {
                    unsteady.put(plan, operator);
                }
            });
        }
    }

    private static String unsteady(Collection<String> operators) {
        return operators.stream().filter(UNSTEADY::contains).findFirst().orElse(null);
    }

    /** Returns an operator in a disjunct whose value may differ each time; null if there is none. */
    public String unsteady(Plan plan) {
        return unsteady.get(plan);
    }

    private static void index(Plan plan, Map<String, List<Plan>> byName) {
        plan.disjunct().names().forEach(n -> byName.computeIfAbsent(n, name -> new ArrayList<>()).add(plan));
    }

    private Value constant(String name) {
        for (OpDeclNode constant : tool.getSpecProcessor().getRootModule().getConstantDecls()) {
            if (constant.getName().toString().equals(name)) {
                Object value = tool.meaning(constant, Context.Empty);
                if (value instanceof Value v) {
                    return v;
                }
                if (value instanceof OpDefNode operator) {
                    return tool.value(operator.getBody(), Context.Empty, TLCState.Empty, TLCState.Empty);
                }
            }
        }
        // A definition, such as that of a value that is no other, in whose place the configuration puts a value.
        OpDefNode definition = definition(name);
        Object meaning = definition == null ? null : tool.meaning(definition, Context.Empty);
        if (meaning instanceof Value v) {
            return v;
        } else if (meaning instanceof OpDefNode operator) {
            return tool.value(operator.getBody(), Context.Empty, TLCState.Empty, TLCState.Empty);
        }
        throw new SpecException("the constant " + name + " of " + module + " has no value");
    }

    private List<TLCState> initialStates() {
        try {
            StateVec found = tool.getInitStates();
            List<TLCState> states = new ArrayList<>();
            for (int i = 0; i < found.size(); i++) {
                TLCState state = found.elementAt(i);
                if (!tool.isGoodState(state)) {
                    throw new SpecException(module + ": the initial predicate leaves open the value of "
                            + state.getUnassigned().stream().map(v -> v.getName().toString()).sorted()
                                    .collect(Collectors.joining(", ")) + ". Give every variable a value in it");
                }
                states.add(settled(state, null));
            }
            if (states.isEmpty()) {
                throw new SpecException(module + ": no state satisfies the initial predicate with the header's "
                        + "constants. Check the constants");
            }
            return states;
        } catch (SpecException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            throw new SpecException(module + ": TLC cannot evaluate the initial predicate with the header's constants: "
                    + Evaluation.message(e));
        }
    }

    /** Returns the state with every value settled; those that are the previous state's own are settled already. */
    public TLCState settled(TLCState state, TLCState previous) {
        for (OpDeclNode variable : TLCState.Empty.getVars()) {
            Value value = (Value) state.lookup(variable.getName());
            if (previous == null || value != previous.lookup(variable.getName())) {
                state.bind(variable.getName(), values.settle(value));
            }
        }
        return state;
    }

    /** Returns the disjuncts, with those into which they are divided further for the actions inside of them. */
    public List<Plan> allPlans() {
        return Stream.concat(plans.stream(), byInnerName.values().stream().flatMap(List::stream)).distinct().toList();
    }

    /** Returns the module that was loaded, which extends the specification's. */
    public SpecModel model() {
        return model;
    }

    /** Returns the name of the module that was loaded, without that which extends it. */
    public String moduleName() {
        String file = module.getFileName().toString();
        return file.substring(0, file.length() - ".tla".length());
    }

    /**
     * Returns the name of the next-state relation.
     *
     * @throws SpecException if the next-state relation has no name
     */
    public String nextName() {
        if (definition(nextName) == null) {
            throw unnamed("next-state relation");
        }
        return nextName;
    }

    /**
     * Returns the name of the initial predicate.
     *
     * @throws SpecException if the initial predicate has no name
     */
    public String initName() {
        if (behaviour.formula() == null) {
            return behaviour.init();
        }
        Vect<Action> parts = tool.getInitStateSpec();
        SemanticNode only = parts.size() == 1 ? parts.elementAt(0).pred : null;
        return Arrays.stream(tool.getSpecProcessor().getRootModule().getOpDefs())
                .filter(d -> d.getArity() == 0 && (d.getBody() == only
                        || only instanceof OpApplNode appl && appl.getOperator() == d))
                .map(d -> d.getName().toString())
                .findFirst()
                .orElseThrow(() -> unnamed("initial predicate"));
    }

    private SpecException unnamed(String what) {
        return new SpecException(module + ": the " + what + " has no name, so that no model can be made that extends it. "
                + "Define it as an operator");
    }

    /** Returns whether the configuration bounds the states or steps that are followed. */
    public boolean isConstrained() {
        return !configuration.constraints().isEmpty() || !configuration.actionConstraints().isEmpty();
    }

    /** Returns the configuration: which definitions are the specification, and what bounds it. */
    public SpecConfiguration configuration() {
        return configuration;
    }

    /** Returns the model's constraint; there is one. */
    public ExprNode constraint() {
        return tool.getModelConstraints()[0];
    }

    /** Returns the bounds that the model sets. */
    public SpecBounds bounds() {
        return bounds;
    }

    /** Returns the names of the actions, in the order of the next-state relation. */
    public List<String> actions() {
        return plans.stream().map(p -> p.disjunct().name()).distinct().toList();
    }

    public Path module() {
        return module;
    }

    public ReplayTool tool() {
        return tool;
    }

    public TlcValues values() {
        return values;
    }

    /** Returns the variables, in the order of their declaration. */
    public Map<String, OpDeclNode> variables() {
        return variables;
    }

    /** Returns the disjuncts of the next-state relation, in the order of the text. */
    public List<Plan> plans() {
        return plans;
    }

    /**
     * Returns the disjuncts that an event of this name may be, or null if there are none. The action of an instance may be named
     * without the instance, {@code Send} for {@code Network!Send}, where the module defines no operator of that name.
     */
    public List<Plan> named(String action) {
        List<Plan> found = byName.get(action);
        if (found == null) {
            found = byInnerName.get(action);
        }
        if (found == null && definition(action) == null) {
            Set<Plan> instances = new LinkedHashSet<>();
            byName.forEach((name, plans) -> {
                if (name.endsWith("!" + action)) {
                    instances.addAll(plans);
                }
            });
            found = instances.isEmpty() ? null : List.copyOf(instances);
        }
        return found;
    }

    /**
     * Returns the disjuncts for an event that gives identifiers bound inside of the action, behind a guard: divided so far that
     * these are bound on the way.
     */
    public List<Plan> binding(String action, Set<String> identifiers) {
        return binding.computeIfAbsent(List.of(action, identifiers), k -> {
            List<Plan> found = NextRelation.binding(tool, root, nextName, identifiers).disjuncts().stream().map(Plan::new)
                    .filter(plan -> plan.names().contains(action)
                            && identifiers.stream().allMatch(id -> plan.target(action, id) != null)).toList();
            lookForUnsteady(found);
            return found;
        });
    }

    /** Returns whether an action of this name is applied where the relation cannot be divided. */
    public boolean isUndivided(String action) {
        return undivided.contains(action);
    }

    public List<TLCState> initial() {
        return initial;
    }

    /** Returns the folders in which modules are looked for. */
    public List<Path> folders() {
        return folders;
    }

    /** Returns the definition of an action of this name, whether or not the next-state relation uses it; null if there is none. */
    public OpDefNode actionDefinition(String name) {
        OpDefNode found = definition(name);
        return found != null && found.getLevel() == NextRelation.ACTION_LEVEL ? found : null;
    }

    /** Returns the definition with a given name in the module, or null. */
    public OpDefNode definition(String name) {
        for (OpDefNode operator : tool.getSpecProcessor().getRootModule().getOpDefs()) {
            if (operator.getName().toString().equals(name)) {
                tool.prepare(List.of(operator));
                return operator;
            }
        }
        return null;
    }
}
