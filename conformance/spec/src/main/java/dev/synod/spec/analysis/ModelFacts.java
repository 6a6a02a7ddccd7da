package dev.synod.spec.analysis;

import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.finding.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What the resolved form and the engine say about one model. */
@NullMarked
public interface ModelFacts {
    /** What a model's VIEW does. */
    enum View {
        /** There is none, or it lists every variable and so identifies no two states. */
        COMPLETE,
        REDUCING,
        /** It may identify states, but also tells them apart by {@code TLCGet("level")}. The model is another one without it. */
        REDUCING_WITH_LEVEL
    }

    /** Returns what the VIEW does. */
    View view();

    /** Returns what loading has found, apart from PlusCal translations and assumptions, which a check looks at itself. */
    List<Finding> findings();

    /** Returns whether a property has a part that TLC checks on infinite behaviors. */
    boolean checksLiveness();

    /** Loads the model for an analysis of what it exercises. Throws an unchecked exception if the engine cannot load it. */
    VacuityAnalysis vacuity();

    /** Returns the finding about an EXCEPT that has no effect, given a position in it. */
    Finding absentAt(String module, int line, int column);

    /** Returns the finding about a variable that is changed and also UNCHANGED, given its position in the list. */
    Finding changedAt(String module, int line, int column, String variable);

    /** Returns the properties whose formulas include a position. */
    List<String> propertiesAt(String module, int line, int column);

    /**
     * Tests whether the states that a reduction identifies agree on invariants, properties and successors.
     *
     * @param reductions SYMMETRY, VIEW or both
     * @param steps      about how many states may be generated
     * @param time       about how long the test may take
     */
    ReductionTest test(Set<Keyword> reductions, long steps, Duration time) throws InterruptedException;
}
