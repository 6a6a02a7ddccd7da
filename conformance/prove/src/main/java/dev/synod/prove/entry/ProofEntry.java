package dev.synod.prove.entry;

import dev.synod.prove.language.CheckedTheorem;
import dev.synod.prove.obligations.Fact;
import dev.synod.spec.resolved.Position;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The result for one statement. It is made after the entries that it refers to, so no proof can rest on itself.
 *
 * @param module      the module under whose assumptions it was tried. That may extend the one that states it
 * @param uses        the statements that its proof takes for granted
 * @param inferring   whether it, or an entry that it uses, may assume inferred types of constants
 * @param unconfirmed whether it, or an entry that it uses, rests on the sorted encoding
 */
@NullMarked
public record ProofEntry(String module, Position position, CheckedTheorem result, List<Use> uses, boolean automatic,
        boolean inferring, boolean unconfirmed) {
    /**
     * A statement that a proof takes for granted.
     *
     * @param proof    its entry, if it is a theorem and has one
     * @param unproved what is not proved of it and of all that it uses
     */
    public record Use(Fact.Source source, Optional<ProofEntry> proof, Set<String> unproved) {
    }

    /** Returns whether it is proved, and so is all that it uses. */
    public boolean holds() {
        return result.isProved() && result.upTo().isEmpty();
    }

    public boolean isConfirmed() {
        return holds() && !unconfirmed;
    }
}
