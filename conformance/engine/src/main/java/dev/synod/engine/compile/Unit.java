package dev.synod.engine.compile;

import dev.synod.engine.compile.Scope.ByName;
import dev.synod.engine.compile.Scope.Closure;
import dev.synod.engine.compile.Scope.Meaning;
import dev.synod.engine.compile.Scope.Mode;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.resolved.Symbol.Bound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The bookkeeping for one program: its slots, its scopes, and what the expression being compiled depends on. */
@NullMarked
abstract class Unit {
    static final int READS_NOW = 1;
    static final int READS_NEXT = 2;
    private static final int DEEPEST = 400;

    final Globals globals;
    final @Nullable Probes probes;
    /** Whether the program runs on proxies. */
    boolean traced;
    /** The token of the next state, if a traced program is given that state too. */
    @Nullable Object tracedNext;
    int slots;
    /** The lowest slot that the expression being compiled reads. Slots that it binds itself are higher than all that are free in it. */
    int lowestSlot = Integer.MAX_VALUE;
    int reads;
    int size;
    private int depth;

    /**
     * An expression in a scope that was just entered.
     *
     * @param fresh the meanings that were created for it, whose caches must be cleared at each entry
     */
    record Entered(Expr body, Scope scope, List<ByName> fresh) {
        /** Returns the cache slots. Only known once the body has been compiled. */
        int[] caches() {
            return fresh.stream().flatMapToInt(name ->
                    IntStream.range(0, 2).filter(i -> name.cached[i]).map(i -> name.cache + i)).toArray();
        }
    }

    Unit(Globals globals, @Nullable Probes probes) {
        this.globals = globals;
        this.probes = probes;
    }

    /** Returns what makes the units of other programs with the same globals and probes. It does not keep this one alive. */
    abstract Supplier<Unit> others();

    /** Compiles an expression. */
    abstract Term term(Expr expr, Scope scope, Mode mode);

    /** Compiles an expression in another way, whose values are remembered as usual. */
    abstract Term variant(Expr expr, Scope scope, Mode mode, Supplier<Term> compilation);

    /** Compiles an action, followed by another step. */
    abstract Frame.Step step(Expr expr, Scope scope, Mode mode, Frame.Step then);

    /** Compiles the value of a recursive function. */
    abstract Term recursiveFunction(Definition definition, Scope scope, Mode mode);

    final Term[] terms(List<Expr> all, Scope scope, Mode mode) {
        Term[] terms = new Term[all.size()];
        for (int i = 0; i < terms.length; i++) {
            terms[i] = term(all.get(i), scope, mode);
        }
        return terms;
    }

    final int allocate(int count) {
        slots += count;
        return slots - count;
    }

    /** Returns whether some reads are of a state that an action is building, and not of one that is being traced. */
    final boolean readsUntracedState(int read, Mode mode) {
        return !mode.now.equals(Mode.FIRST) || (read & READS_NEXT) != 0 && !mode.next.equals(tracedNext);
    }

    final void use(int slot, int read) {
        lowestSlot = Math.min(lowestSlot, slot);
        reads |= read;
    }

    /** Compiles something, and returns it with its dependencies, which also count for whatever contains it. */
    final Scope.Compiled measured(Supplier<Term> compilation) {
        int outerLowest = lowestSlot;
        int outerReads = reads;
        int first = slots;
        lowestSlot = Integer.MAX_VALUE;
        reads = 0;
        Term term = compilation.get();
        Scope.Compiled compiled = new Scope.Compiled(term, lowestSlot >= first ? Integer.MAX_VALUE : lowestSlot, reads);
        lowestSlot = Math.min(outerLowest, compiled.lowestSlot());
        reads |= outerReads;
        return compiled;
    }

    /** Compiles the body of a definition. Only an override that refers to itself nests without end. */
    final <T> T nested(Position at, Supplier<T> compilation) {
        if (++depth > DEEPEST) {
            throw new EvalException("definitions are nested more than " + DEEPEST + " deep; does a replacement refer to itself?").at(at);
        }
        T compiled = compilation.get();
        depth--;
        return compiled;
    }

    /** Returns the operator that a call applies, if it has a body that can be expanded or called. */
    final @Nullable Closure callee(Expr.Call call, Scope scope) {
        Meaning meaning = scope.lookup(call.symbol());
        if (meaning == null && call.symbol() instanceof Definition global && globals.library.find(global.source()) == null
                && !Arithmetic.expands(global)) {
            return new Closure(global.parameters(), global.body(), global, Scope.EMPTY);
        }
        return meaning instanceof Closure closure ? closure : null;
    }

    static boolean is(Closure callee, Definition.Kind kind) {
        return callee.definition != null && callee.definition.kind() == kind;
    }

    /** Binds parameters to arguments by name. */
    final Entered enter(Closure callee, List<Expr> arguments, Scope caller, Mode mode, boolean inAction) {
        Scope scope = callee.scope;
        List<ByName> fresh = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            Expr argument = arguments.get(i);
            Meaning meaning = argument instanceof Expr.Call name && name.arguments().isEmpty() && name.symbol() instanceof Bound
                    ? caller.lookup(name.symbol()) : null;
            if (argument instanceof Expr.Lambda lambda) {
                meaning = new Closure(lambda.parameters(), lambda.body(), null, caller);
            } else if (meaning == null) {
                fresh.add(byName(argument, caller, mode, inAction));
                meaning = fresh.get(fresh.size() - 1);
            }
            scope = scope.with(callee.parameters.get(i), meaning);
        }
        return new Entered(callee.body, scope, fresh);
    }

    final Entered enter(Expr.Let let, Scope outside, Mode mode, boolean inAction) {
        Scope scope = outside;
        List<ByName> fresh = new ArrayList<>();
        List<Closure> closures = new ArrayList<>();
        for (Definition definition : let.definitions()) {
            if (definition.arity() == 0 && definition.kind() != Definition.Kind.RECURSIVE) {
                ByName name = byName(definition.body(), outside, mode, inAction);
                name.self = definition.kind() == Definition.Kind.RECURSIVE_FUNCTION ? definition : null;
                fresh.add(name);
                scope = scope.with(definition, name);
            } else {
                closures.add(new Closure(definition.parameters(), definition.body(), definition, outside));
                scope = scope.with(definition, closures.get(closures.size() - 1));
            }
        }
        for (ByName name : fresh) {
            name.scope = scope;
        }
        for (Closure closure : closures) {
            closure.scope = scope;
        }
        return new Entered(let.body(), scope, fresh);
    }

    private ByName byName(Expr expr, Scope scope, Mode mode, boolean inAction) {
        boolean trivial = expr instanceof Expr.Literal
                || expr instanceof Expr.Call name && name.arguments().isEmpty() && !(name.symbol() instanceof Definition);
        return new ByName(expr, scope, mode, inAction, trivial ? -1 : allocate(2));
    }

    /** Returns the mode inside an instance whose variables are substituted. */
    final Mode within(Expr.Instantiated instance, Scope scope, Mode mode) {
        Map<Symbol.Declared, Scope.Substituted> substituted = new HashMap<>(mode.substituted);
        for (int i = 0; i < instance.variables().size(); i++) {
            // States that ENABLED makes need room for the variable, even if only a deferred call mentions it.
            globals.index(instance.variables().get(i));
            substituted.put(instance.variables().get(i), new Scope.Substituted(instance.values().get(i), scope, mode.now, mode.next));
        }
        return new Mode(mode.primed, mode.now, mode.next, substituted);
    }

    /** The symbols of one range, in slots. */
    record Pattern(int slot, int tupleSize, Scope scope) {
        void bind(Frame f, Value element) {
            if (tupleSize == 0) {
                f.slots[slot] = element;
                return;
            }
            TupleValue tuple = TupleValue.sequence(element);
            if (tuple.size() != tupleSize) {
                throw ValueText.expected("a tuple of " + tupleSize, element);
            }
            for (int i = 0; i < tupleSize; i++) {
                f.slots[slot + i] = tuple.item(i);
            }
        }

        /** Returns whether an element differs from every tuple of the pattern's length, so that a filter drops it. */
        boolean excludes(Value element) {
            if (tupleSize == 0) {
                return false;
            }
            Value listed = element instanceof FunctionValue function && function.domain().isEnumerable() ? function.table() : element;
            return listed instanceof TupleValue tuple ? tuple.size() != tupleSize
                    : listed instanceof FunctionValue || listed.kind() == Value.Kind.MODEL;
        }
    }

    final Pattern pattern(List<Bound> symbols, boolean tuple, Scope outside) {
        int first = allocate(symbols.size());
        Scope scope = outside;
        for (int i = 0; i < symbols.size(); i++) {
            scope = scope.with(symbols.get(i), Scope.InSlot.rigid(first + i));
        }
        return new Pattern(first, tuple ? symbols.size() : 0, scope);
    }

    /** Returns whether programs report their {@link GrowingCosts}. */
    final boolean countsCosts() {
        return globals.forTraces && !traced;
    }

    /** Returns a pattern for each range. The last one has the scope of the body. */
    final Pattern[] patterns(Expr.Bind bind, Scope outside) {
        Pattern[] patterns = new Pattern[bind.ranges().size()];
        for (int i = 0; i < patterns.length; i++) {
            Expr.Range range = bind.ranges().get(i);
            patterns[i] = pattern(range.symbols(), range.tuple(), i == 0 ? outside : patterns[i - 1].scope());
        }
        return patterns;
    }

    /** Compiles the sets of all ranges. */
    final Term[] sets(Expr.Bind bind, Scope scope, Mode mode) {
        return bind.ranges().stream().map(range -> set(range, bind.position(), scope, mode)).toArray(Term[]::new);
    }

    /** Compiles the set of a range. */
    final Term set(Expr.Range range, Position at, Scope scope, Mode mode) {
        return range.set() == null ? Term.failing(range.symbols().get(0).name() + " is not bounded by a set, so its values cannot be"
                + " enumerated", at) : term(range.set(), scope, mode);
    }
}
