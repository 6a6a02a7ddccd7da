package tlc2.value.impl;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import tlc2.tool.TLCState;

/**
 * What the kit needs of TLC's values and what releases of TLC hide, or call otherwise. The one place for such differences,
 * so that all else compiles against any of them: looked up by name, once, and as quick as the thing itself then.
 */
public final class Internals {
    private static final VarHandle KNOWN = field(LazyValue.class, "val", Value.class);
    private static final VarHandle PARAMETERS = field(FcnLambdaValue.class, "params", FcnParams.class);
    private static final VarHandle EXCEPTS = field(FcnLambdaValue.class, "excepts", ValueExcept[].class);
    private static final VarHandle NEXT_STATE = field(FcnLambdaValue.class, "pstate", TLCState.class);
    private static final MethodHandle APPLY = apply();

    private Internals() {}

    private static VarHandle field(Class<?> type, String name, Class<?> kind) {
        try {
            return MethodHandles.privateLookupIn(type, MethodHandles.lookup()).findVarHandle(type, name, kind);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** Finds the method that applies an operator: {@code apply} up to TLC 2.18, and {@code eval} later. */
    private static MethodHandle apply() {
        MethodType signature = MethodType.methodType(Value.class, Value[].class, int.class);
        for (String name : new String[] {"apply", "eval"}) {
            try {
                return MethodHandles.lookup().findVirtual(OpValue.class, name, signature);
            } catch (ReflectiveOperationException e) {
                continue;
            }
        }
        throw new ExceptionInInitializerError("OpValue has neither apply nor eval");
    }

    /** Returns whether a value has been evaluated, or must be evaluated each time anew. */
    public static boolean isKnown(LazyValue lazy) {
        return KNOWN.get(lazy) != null;
    }

    /** Returns whether a value must be evaluated each time anew. */
    public static boolean isNeverKept(LazyValue lazy) {
        return KNOWN.get(lazy) == UndefValue.ValUndef;
    }

    /** Applies an operator to values. */
    public static Value apply(OpValue operator, Value[] arguments, int control) {
        try {
            return (Value) APPLY.invokeExact(operator, arguments, control);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    static FcnParams parameters(FcnLambdaValue function) {
        return (FcnParams) PARAMETERS.get(function);
    }

    static ValueExcept[] excepts(FcnLambdaValue function) {
        return (ValueExcept[]) EXCEPTS.get(function);
    }

    /** Returns whether a function was made under a prime, where TLC has no second state. */
    static boolean isPrimed(FcnLambdaValue function) {
        return (TLCState) NEXT_STATE.get(function) == null;
    }

    static void forgetExcepts(FcnLambdaValue function) {
        EXCEPTS.set(function, (ValueExcept[]) null);
    }
}
