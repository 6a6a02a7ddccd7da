package tlc2.tool.extension;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.Value;

/**
 * The Java implementation of a library operator.
 *
 * @param module the module that defines it
 * @param name   its name
 * @param arity  its number of parameters
 * @param kind   when it replaces the definition
 * @param body   computes its value
 */
@NullMarked
record Operator(String module, String name, int arity, Kind kind, Body body) {

    /** When an implementation is used. */
    enum Kind {
        /** It only computes what the library's definition says, faster. */
        DEFINED,
        /** TLA+ cannot define it; its value depends on its arguments only. */
        CONSTANT,
        /** TLA+ cannot define it, and it must be evaluated anew each time. */
        VOLATILE
    }

    /** The code of an operator. */
    interface Body {
        /** Returns the value; null leaves this application to the TLA+ definition. */
        @Nullable Value of(Call call) throws IOException;
    }

    static Operator defined(String module, String name, int arity, Body body) {
        return new Operator(module, name, arity, Kind.DEFINED, body);
    }

    static Operator constant(String module, String name, int arity, Body body) {
        return new Operator(module, name, arity, Kind.CONSTANT, body);
    }

    static Operator changing(String module, String name, int arity, Body body) {
        return new Operator(module, name, arity, Kind.VOLATILE, body);
    }
}
