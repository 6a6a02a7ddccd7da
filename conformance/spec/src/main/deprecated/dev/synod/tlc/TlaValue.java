package dev.synod.tlc;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.result.TlaValue}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface TlaValue {
    static dev.synod.tlc.result.TlaValue parse(String text) {
        return dev.synod.tlc.result.TlaValue.parse(text);
    }

    /** The former name of {@link dev.synod.tlc.result.TlaValue.Bool}. */
    interface Bool extends TlaValue {
        boolean value();
    }

    /** The former name of {@link dev.synod.tlc.result.TlaValue.Function}. */
    interface Function extends TlaValue {
        Map<dev.synod.tlc.result.TlaValue, dev.synod.tlc.result.TlaValue> entries();
    }

    /** The former name of {@link dev.synod.tlc.result.TlaValue.Int}. */
    interface Int extends TlaValue {
        long value();
    }

    /** The former name of {@link dev.synod.tlc.result.TlaValue.Interval}. */
    interface Interval extends TlaValue {
        long low();

        long high();
    }

    /** The former name of {@link dev.synod.tlc.result.TlaValue.Model}. */
    interface Model extends TlaValue {
        String name();
    }

    /** The former name of {@link dev.synod.tlc.result.TlaValue.Rec}. */
    interface Rec extends TlaValue {
        Map<String, dev.synod.tlc.result.TlaValue> fields();
    }

    /** The former name of {@link dev.synod.tlc.result.TlaValue.SetOf}. */
    interface SetOf extends TlaValue {
        List<dev.synod.tlc.result.TlaValue> elements();
    }

    /** The former name of {@link dev.synod.tlc.result.TlaValue.Str}. */
    interface Str extends TlaValue {
        String value();
    }

    /** The former name of {@link dev.synod.tlc.result.TlaValue.Tuple}. */
    interface Tuple extends TlaValue {
        List<dev.synod.tlc.result.TlaValue> elements();
    }

    /** The former name of {@link dev.synod.tlc.result.TlaValue.Unread}. */
    interface Unread extends TlaValue {
        String text();
    }
}
