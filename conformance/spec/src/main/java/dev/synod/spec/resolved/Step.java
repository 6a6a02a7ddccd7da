package dev.synod.spec.resolved;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A statement of a module or a step of a proof. The symbols that a step introduces (by NEW, TAKE, PICK or DEFINE) are the same objects
 * in its proof and in the later steps that can see them.
 *
 * @param name  the name by which it is cited, if it has one
 * @param label the step number as written, such as {@code <2>1} or {@code <2>}; empty at the top level
 * @param proof its proof; null if it has none
 */
@NullMarked
public record Step(@Nullable Definition name, String label, Claim claim, @Nullable Proof proof, Position position) {
    /** What a step says. */
    public sealed interface Claim {
    }

    /** ASSUME or AXIOM at the top level of a module. */
    public record Assume(Expr statement) implements Claim {
    }

    /** A theorem, an assertion, or SUFFICES. The statement may be a sequent. */
    public record Assert(boolean suffices, Expr statement) implements Claim {
    }

    /** {@code CASE condition}. */
    public record InCase(Expr condition) implements Claim {
    }

    /** {@code HAVE premise}. */
    public record Have(Expr premise) implements Claim {
    }

    /** {@code TAKE ranges}. */
    public record Take(List<Expr.Range> ranges) implements Claim {
    }

    /** {@code PICK ranges : property}. */
    public record Pick(List<Expr.Range> ranges, Expr property) implements Claim {
    }

    /** {@code WITNESS witnesses}. */
    public record Witness(List<Expr> witnesses) implements Claim {
    }

    /** DEFINE. An INSTANCE step defines nothing here: its definitions are resolved where they are used. */
    public record Define(List<Definition> definitions) implements Claim {
    }

    /** USE or HIDE. */
    public record Use(boolean hide, Evidence evidence) implements Claim {
    }

    /** QED. */
    public record Qed() implements Claim {
    }

    /**
     * What BY, USE or HIDE lists.
     *
     * @param facts             formulas; a cited theorem, assumption or step is a call of its {@link Definition}
     * @param definitions       the definitions after DEF
     * @param modules           the modules and instances that are cited as facts
     * @param definitionModules the modules and instances after DEF
     */
    public record Evidence(boolean only, List<Expr> facts, List<Definition> definitions, List<String> modules,
            List<String> definitionModules) {
    }

    /** A proof. */
    public sealed interface Proof {
        /** Returns where it is written. */
        Position position();
    }

    /** OMITTED. */
    public record Omitted(Position position) implements Proof {
    }

    /** BY, or OBVIOUS if the evidence is empty. */
    public record By(Evidence evidence, Position position) implements Proof {
    }

    /** A sequence of steps that ends with QED. */
    public record Steps(List<Step> steps, Position position) implements Proof {
    }
}
