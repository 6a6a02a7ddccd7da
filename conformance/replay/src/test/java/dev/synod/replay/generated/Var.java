package dev.synod.replay.generated;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** A variable that a generated specification may have, with its type in a mapping. NODE stands for the type of nodes. */
@NullMarked
enum Var {
    /** A counter at each server. Clients have none. */
    OWN("Int"),
    TOTAL("Int"),
    SEATED("Set(NODE)"),
    JOURNAL("Seq({id: Int, size: Int})"),
    BOX("Set({by: NODE, size: Int})"),
    /** A variant. */
    LAST("Any"),
    /** The result of a CHOOSE on which releases of TLC differ. */
    PICK("Str"),
    /** Only Lock and Unlock change it, before and after another step of the same line. */
    HELD("Int"),
    /** Only Adopt changes it, which happens whenever it is enabled. */
    TERM("Int");

    final String type;
    final String id = name().toLowerCase(Locale.ROOT);

    Var(String type) {
        this.type = type;
    }
}
