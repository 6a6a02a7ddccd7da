package dev.synod.prove.encoding;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** A choice among equivalent encodings. It affects only which instances of quantifiers the solver finds. */
@NullMarked
public record Style(Set<Option> options) {
    /** The styles in the order in which they are tried. */
    public static final List<Style> PORTFOLIO = List.of(with(Option.INLINE, Option.MERGED), with(Option.MERGED, Option.SPARSE),
            with(Option.INLINE, Option.GUARDED), with(Option.SYMBOLIC), with(Option.INLINE, Option.INTEGERS),
                    with(Option.INLINE, Option.MERGED, Option.SPARSE, Option.EXTENSIONAL),
            with(Option.NAMED), with(Option.INLINE, Option.EXTENSIONAL), with(Option.MERGED, Option.EXTENSIONAL));

    /** One way in which encodings differ. */
    public enum Option {
        /** Membership in a constructed set is replaced by its definition, and not left to an axiom. */
        INLINE,
        /** Nested quantifiers become one, whose triggers must cover all variables. */
        MERGED,
        /** The bound of a quantifier is no trigger if there is another. */
        SPARSE,
        /** A bound that depends on a witness is the trigger. The solver itself never chooses a trigger that contains a witness. */
        GUARDED,
        /** A variable that ranges over integers has sort Int. */
        INTEGERS,
        /** Extensionality is also tried for the equations in facts and for the arguments of operators. */
        EXTENSIONAL,
        /** Arithmetic on known integers also goes through functions on values, which triggers can match. */
        SYMBOLIC,
        /** Each quantified formula is also a proposition, so that equal ones cancel without being instantiated. */
        NAMED
    }

    private static Style with(Option... options) {
        return new Style(Set.of(options));
    }

    /** Returns whether this style has an option. */
    public boolean has(Option option) {
        return options.contains(option);
    }
}
