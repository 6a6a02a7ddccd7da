package tlc2.tool.extension;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.SemanticNode;
import tlc2.output.EC;
import tlc2.tool.EvalControl;
import tlc2.tool.EvalException;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.value.Values;
import tlc2.value.impl.Applicable;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/** An application of an operator that has a Java implementation. Each argument is evaluated when it is first needed. */
@NullMarked
final class Call {
    private static final List<String> ORDINALS = List.of("first", "second", "third", "fourth", "fifth");

    final Tool tool;
    final TLCState state;
    final int control;
    private final String operator;
    private final @Nullable Value[] values;
    private final Function<Integer, Value> evaluate;
    private @Nullable SemanticNode constant;

    Call(String operator, Tool tool, TLCState state, int control, int arity, Function<Integer, Value> evaluate) {
        this.operator = operator;
        this.tool = tool;
        this.state = state;
        this.control = control;
        this.values = new Value[arity];
        this.evaluate = evaluate;
    }

    /** Notes that the first argument is this expression, and that it depends on no variable. */
    void setConstant(SemanticNode expression) {
        constant = expression;
    }

    /** Returns the expression of the first argument, if it is a constant one. */
    Optional<SemanticNode> constant() {
        return Optional.ofNullable(constant);
    }

    String operator() {
        return operator;
    }

    /** Returns the application of another operator to the same arguments. */
    Call of(String other) {
        return new Call(other, tool, state, control, values.length, this::value);
    }

    Value value(int index) {
        Value value = values[index];
        if (value == null) {
            value = evaluate.apply(index);
            values[index] = value;
        }
        return value;
    }

    /** Applies the operator that is an argument. */
    Value apply(int index, Value... arguments) {
        return ((OpValue) value(index)).apply(arguments, control & ~EvalControl.KeepLazy);
    }

    boolean test(int index, Value... arguments) {
        return truth(apply(index, arguments));
    }

    boolean truth(Value value) {
        if (value instanceof BoolValue truth) {
            return truth.val;
        }
        throw wrong("TRUE or FALSE", value);
    }

    int integer(int index) {
        return integer(value(index));
    }

    int integer(Value value) {
        if (value instanceof IntValue number) {
            return number.val;
        }
        throw wrong("an integer", value);
    }

    String string(int index) {
        return string(value(index));
    }

    String string(Value value) {
        if (value instanceof StringValue text) {
            return text.val.toString();
        }
        throw wrong("a string", value);
    }

    List<Value> sequence(int index) {
        require(value(index).toTuple() != null, index, "sequence");
        return sequence(value(index));
    }

    List<Value> sequence(Value value) {
        if (value.toTuple() instanceof TupleValue tuple) {
            return Arrays.asList(tuple.elems);
        }
        throw wrong("a sequence", value);
    }

    /** Returns the elements of a finite set, in the order in which CHOOSE tries them. */
    List<Value> set(int index) {
        require(value(index) instanceof Enumerable || value(index) instanceof UserValue, index, "set");
        return set(value(index));
    }

    List<Value> set(Value value) {
        if (value instanceof Enumerable && value.toSetEnum() instanceof SetEnumValue set) {
            set.normalize();
            return Arrays.asList(set.elems.toArray());
        }
        throw wrong("a finite set", value);
    }

    /** Returns the arguments of a function with a finite domain, in order. */
    List<Value> domain(Value function) {
        return set(applicable(function).getDomain());
    }

    /** Returns the arguments of a record or function in the order in which they were written; integers in ascending order. */
    List<Value> keys(Value function) {
        if (function instanceof RecordValue record) {
            return Arrays.stream(record.names).<Value>map(StringValue::new).toList();
        }
        return function instanceof FcnRcdValue table && table.domain != null
                && !Arrays.stream(table.domain).allMatch(IntValue.class::isInstance) ? List.of(table.domain) : domain(function);
    }

    Value at(Value function, Value argument) {
        return applicable(function).apply(argument, control & ~EvalControl.KeepLazy);
    }

    Value field(Value record, String name) {
        return at(record, new StringValue(name));
    }

    /** Returns an argument that must be a function. */
    Value function(int index) {
        require(value(index) instanceof Applicable && !(value(index) instanceof OpValue), index, "function");
        return value(index);
    }

    /** Rejects an argument in the words of TLC's own operators, which the originals use and {@code AssertError} compares. */
    void require(boolean fits, int index, String expected) {
        if (!fits) {
            String found = Values.ppr(value(index).toString());
            throw values.length == 1 ? new EvalException(EC.TLC_MODULE_ONE_ARGUMENT_ERROR, new String[] {operator, expected, found})
                    : new EvalException(EC.TLC_MODULE_ARGUMENT_ERROR, new String[] {ORDINALS.get(index), operator, expected, found});
        }
    }

    private Applicable applicable(Value value) {
        if (value instanceof Applicable function && !(value instanceof OpValue)) {
            return function;
        }
        throw wrong("a function", value);
    }

    RuntimeException wrong(String expected, Value found) {
        return Launch.error(operator + " needs " + expected + ", but found:\n" + Values.ppr(found.toString()));
    }

    static Value tuple(List<Value> elements) {
        return new TupleValue(elements.toArray(new Value[0]));
    }

    static Value setOf(List<Value> elements) {
        return new SetEnumValue(elements.toArray(new Value[0]), false);
    }

    static Value bool(boolean truth) {
        return truth ? BoolValue.ValTrue : BoolValue.ValFalse;
    }

    static Value record(Map<String, Value> fields) {
        return new RecordValue(fields.keySet().stream().map(UniqueString::uniqueStringOf).toArray(UniqueString[]::new),
                fields.values().toArray(new Value[0]), false).normalize();
    }
}
