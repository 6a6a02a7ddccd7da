package dev.synod.engine;

import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Globals;
import dev.synod.engine.library.BuiltInLibrary;
import dev.synod.engine.library.ExternalInputs;
import dev.synod.engine.library.Library;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.resolved.Symbol.Declared;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A specification with values for its constants. Any thread may use it. */
@NullMarked
public final class Engine {
    private final ResolvedSpec spec;
    private final Atoms atoms;
    private final Map<String, Value> constants;
    private final Library library;
    private final ExternalInputs inputs;
    private final Map<Declared, Variable> variables = new LinkedHashMap<>();
    private final List<Variable> ordered;
    private final Globals globals;
    private final Context top;
    private final State unknown;

    /**
     * Prepares a specification. Nothing is compiled or evaluated before it is needed.
     *
     * @param constants the value of each constant by name; that of an operator is a function on the tuples of its arguments
     * @param atoms     what made the strings and model values of the constants
     * @param overrides operators in Java that take precedence over the built-in ones
     */
    public Engine(ResolvedSpec spec, Map<String, Value> constants, Atoms atoms, Library overrides) {
        this(spec, constants, atoms, overrides, new ExternalInputs(Path.of(""), atoms));
    }

    /** Prepares a specification that reads files and the environment through the given object, and not from the working directory. */
    public Engine(ResolvedSpec spec, Map<String, Value> constants, Atoms atoms, Library overrides, ExternalInputs inputs) {
        this.inputs = inputs;
        this.spec = spec;
        this.atoms = atoms;
        this.constants = constants;
        this.library = overrides.or(new BuiltInLibrary(inputs));
        spec.variables().forEach(symbol -> variables.put(symbol, new Variable(symbol.name(), variables.size())));
        this.ordered = List.copyOf(variables.values());
        this.globals = new Globals(spec.variables(), constants, atoms, library);
        this.top = Context.empty(globals);
        this.unknown = new State(new Value[ordered.size()]);
    }

    /** Returns the value of each constant by name. */
    public Map<String, Value> constants() {
        return Collections.unmodifiableMap(constants);
    }

    /** Returns the operators in Java, with the built-in ones. */
    public Library library() {
        return library;
    }

    /** Returns the files and environment variables that it reads. */
    public ExternalInputs inputs() {
        return inputs;
    }

    /** Returns the specification. */
    public ResolvedSpec spec() {
        return spec;
    }

    /** Returns what makes strings and model values. */
    public Atoms atoms() {
        return atoms;
    }

    /** Returns the variables in the order of their declaration. */
    public List<Variable> variables() {
        return ordered;
    }

    /** Returns the variable that a symbol is; null if it is none of the specification's. */
    public @Nullable Variable variable(Symbol symbol) {
        return variables.get(symbol);
    }

    /** Returns the variable that an expression is; null if it is something else. */
    public @Nullable Variable variable(Expr expr) {
        return expr instanceof Expr.Call call ? variable(call.symbol()) : null;
    }

    /** Returns the definition that an expression applies, if its TLA+ body is what is evaluated; else null. */
    public @Nullable Definition definition(Expr expr) {
        return expr instanceof Expr.Call call && call.symbol() instanceof Definition definition && !isInJava(definition) ? definition
                : null;
    }

    /** Compiles from now on for values that grow with a trace. */
    public void compileForTraces() {
        globals.compileForTraces();
    }

    /** Makes a recursion overflow after so many nested calls that each lengthen a sequence, in all evaluations. */
    public void limitGrowth(int calls) {
        globals.limitGrowth(calls);
    }

    /** Returns whether a definition is implemented in Java. */
    public boolean isInJava(Definition definition) {
        return library.find(definition.source()) != null;
    }

    /** Returns the context of the top level, in which no symbol is bound. */
    public Context top() {
        return top;
    }

    /** Returns the state in which no variable has a value. */
    public State unknown() {
        return unknown;
    }
}
