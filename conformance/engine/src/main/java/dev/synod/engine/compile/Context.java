package dev.synod.engine.compile;

import dev.synod.engine.compile.Scope.Mode;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.resolved.Symbol.Bound;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The meanings of the symbols that are free in an expression. A context is immutable. Contexts that differ only in their values have the
 * same shape, and an expression is compiled once for each shape.
 */
@NullMarked
public final class Context {
    private final Shape shape;
    private final @Nullable Context outer;
    private final @Nullable Value value;

    /** What a program computes. */
    public enum Goal {
        VALUE,
        /** Whether the value that was bound last is in the set. */
        MEMBER,
        NEXT_STATES,
        INITIAL_STATES
    }

    /** A key that compares an expression by identity. */
    private record Key(Object node, @Nullable Object detail) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && node == key.node && detail == key.detail;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(node);
        }
    }

    private static final class Shape {
        final Globals globals;
        final @Nullable Shape outer;
        /** A bound symbol, a call or a LET; null for the empty context. */
        final @Nullable Object layer;
        final int values;
        final Map<Key, Object> derived = new ConcurrentHashMap<>();

        Shape(Globals globals, @Nullable Shape outer, @Nullable Object layer) {
            this.globals = globals;
            this.outer = outer;
            this.layer = layer;
            this.values = (outer == null ? 0 : outer.values) + (layer instanceof Bound ? 1 : 0);
        }

        Shape with(Object more) {
            Key key = new Key(more, null);
            Object known = derived.get(key);
            return (Shape) (known != null ? known : derived.computeIfAbsent(key, absent -> new Shape(globals, this, more)));
        }

        Scope scope(Compiler compiler, Mode mode, boolean inAction) {
            Scope scope = outer == null ? Scope.EMPTY : outer.scope(compiler, mode, inAction);
            if (layer instanceof Bound symbol) {
                return scope.with(symbol, Scope.InSlot.rigid(values - 1));
            } else if (layer instanceof Expr.Call call && call.symbol() instanceof Definition callee) {
                return compiler.enter(new Scope.Closure(callee.parameters(), callee.body(), callee, scope), call.arguments(), scope, mode,
                        inAction).scope();
            }
            return layer instanceof Expr.Let let ? compiler.enter(let, scope, mode, inAction).scope() : scope;
        }
    }

    private record Program(int slots, Term term, Frame.Step step) {
    }

    /** An expression with the meanings of its free symbols. */
    public record Item(Expr expr, Context context) {
        /** Returns the expression with the arguments in place of its parameters, also within the LET definitions that it uses. */
        public Expr withArguments() {
            Map<Symbol, Expr> meanings = new HashMap<>();
            for (Symbol free : Exprs.free(expr)) {
                Item argument = context.argument(free);
                if (argument != null) {
                    meanings.put(free, argument.withArguments());
                } else if (free instanceof Definition nested && nested.kind() == Definition.Kind.OPERATOR) {
                    Expr meaning = nested.arity() == 0 ? nested.body()
                            : new Expr.Lambda(nested.parameters(), nested.body(), nested.position());
                    meanings.put(free, new Item(meaning, context).withArguments());
                }
            }
            return Exprs.substitute(expr, meanings);
        }
    }

    private Context(Shape shape, @Nullable Context outer, @Nullable Value value) {
        this.shape = shape;
        this.outer = outer;
        this.value = value;
    }

    /** Returns the context of a specification's top level. Programs are cached in it, so it is made once. */
    public static Context empty(Globals globals) {
        return new Context(new Shape(globals, null, null), null, null);
    }

    /** Returns this context with a value for a symbol. */
    public Context bind(Bound symbol, Value bound) {
        return new Context(shape.with(symbol), this, bound);
    }

    /** Returns the context of the body of a definition that a call applies. */
    public Context enter(Expr.Call call) {
        return call.arguments().isEmpty() ? this : new Context(shape.with(call), this, null);
    }

    /** Returns the context of the body of a LET. */
    public Context enter(Expr.Let let) {
        return new Context(shape.with(let), this, null);
    }

    /** Returns the value that {@link #bind} gave to a symbol; null if it gave none. */
    public @Nullable Value lookup(Bound symbol) {
        for (Context context = this; context != null; context = context.outer) {
            if (symbol.equals(context.shape.layer)) {
                return context.value;
            }
        }
        return null;
    }

    /** Returns the argument that a parameter stands for; null if it is no parameter of an entered call. */
    public @Nullable Item argument(Symbol parameter) {
        for (Context context = this; context.outer != null; context = context.outer) {
            if (context.shape.layer instanceof Expr.Call call && call.symbol() instanceof Definition callee
                    && callee.parameters().contains(parameter)) {
                return new Item(call.arguments().get(callee.parameters().indexOf(parameter)), context.outer);
            }
        }
        return null;
    }

    /** Compiles an action in which only some parameters are free. */
    public CompiledAction compiled(List<Bound> parameters, Expr action) {
        return new CompiledAction(shape.globals, parameters, action);
    }

    private Program program(Expr expr, Goal goal, @Nullable Probes probes) {
        Key key = new Key(expr, probes == null ? goal : probes);
        Object known = shape.derived.get(key);
        return (Program) (known != null ? known : shape.derived.computeIfAbsent(key, absent -> compile(expr, goal, probes)));
    }

    private Program compile(Expr expr, Goal goal, @Nullable Probes probes) {
        Compiler compiler = new Compiler(shape.globals, probes);
        compiler.allocate(shape.values);
        Mode mode = goal == Goal.INITIAL_STATES ? Mode.top().prime() : Mode.top();
        boolean action = goal == Goal.NEXT_STATES || goal == Goal.INITIAL_STATES;
        Scope scope = shape.scope(compiler, mode, action);
        Term term = action ? new Term.Fixed(BoolValue.FALSE)
                : goal == Goal.MEMBER ? compiler.member(shape.values - 1, expr, scope, mode) : compiler.term(expr, scope, mode);
        Frame.Step step = action ? compiler.step(expr, scope, mode, Frame::resume) : f -> false;
        return new Program(compiler.slots, term, step);
    }

    /**
     * Compiles a formula whose alternatives are chosen by the caller.
     *
     * @param traced whether it will run on proxies
     */
    public ForkingProgram forking(Expr expr, ForkingProgram.Aim aim, boolean traced) {
        Compiler compiler = new Compiler(shape.globals, null);
        compiler.allocate(shape.values);
        Mode mode = Mode.top();
        boolean action = aim == ForkingProgram.Aim.SUCCESSORS;
        compiler.traced = traced;
        compiler.tracedNext = action ? null : mode.next;
        Scope scope = shape.scope(compiler, mode, action);
        Frame.Step step;
        if (action) {
            step = compiler.step(expr, scope, mode, Frame::resume);
        } else if (aim == ForkingProgram.Aim.VALUE) {
            Term term = compiler.term(expr, scope, mode);
            step = f -> f.assign(0, term.eval(f), Frame::resume);
        } else {
            step = new Witnesses(compiler, aim == ForkingProgram.Aim.VIOLATION).step(expr, false, scope, mode);
        }
        return new ForkingProgram(step, slots(compiler.slots));
    }

    private Frame frame(Program program, Value[] now, Value[] next, Watch watch) {
        return new Frame(slots(program.slots()), now, next, watch);
    }

    private Value[] slots(int count) {
        Value[] slots = new Value[count];
        for (Context context = this; context != null && context.shape.values > 0; context = context.outer) {
            if (context.value != null) {
                slots[context.shape.values - 1] = context.value;
            }
        }
        return slots;
    }

    /** Evaluates an expression or a membership test. Variables without a value are null in the arrays. */
    public Value evaluate(Expr expr, Goal goal, Value[] now, Value[] next, Watch watch) {
        Program program = program(expr, goal, null);
        return program.term() instanceof Term.Fixed fixed ? fixed.value() : program.term().eval(frame(program, now, next, watch));
    }

    /** The states and observers of one enumeration. The array of next values is filled and emptied again as it goes. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Run(Goal goal, Value[] now, Value[] next, List<? extends @Nullable Predicate<Value>> filters, @Nullable Probes probes,
            Watch watch) {
    }

    /** Calls back once for each way in which an action can be true, until the callback returns true. Returns whether it did. */
    public boolean enumerate(Expr action, Run run, BooleanSupplier found) {
        Program program = program(action, run.goal(), run.probes());
        Frame frame = frame(program, run.now(), run.next(), run.watch());
        frame.filters = run.filters();
        frame.returns = new Frame.Return(found, null);
        return program.step().run(frame);
    }
}
