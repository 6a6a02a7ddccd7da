package dev.synod.prove.modules;

import dev.synod.prove.encoding.sorted.Kind;
import dev.synod.prove.encoding.sorted.UntranslatableException;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import dev.synod.prove.obligations.induction.Induction;
import dev.synod.prove.obligations.induction.KindFormula;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the constants to which an automatic proof gives a type that its specification does not. Such a type is an assumption that nobody
 * has stated: an invariant, property or lemma that uses the processes as truth values is proved for two processes only.
 */
@NullMarked
public final class AddedTypes {
    private AddedTypes() {
    }

    /** Returns the constants whose inferred types do not follow from the assumptions, the initial predicate and the actions alone. */
    public static Set<String> of(Induction translated) {
        Set<String> added = new TreeSet<>(translated.inferred().keySet());
        if (!added.isEmpty()) {
            Map<String, Kind> given = ofSpecification(translated);
            Term value = Terms.fresh("value");
            translated.inferred().forEach((constant, kind) -> {
                Term type = KindFormula.of(value, kind);
                Kind stated = given.get(constant);
                if (type.equals(stated == null ? Terms.TRUE : KindFormula.of(value, stated))) {
                    added.remove(constant);
                }
            });
        }
        return added;
    }

    private static Map<String, Kind> ofSpecification(Induction induction) {
        Induction bare = new Induction(induction.specification(), induction.proof().specificationAlone(), Map.of());
        try {
            return bare.obstacle().isEmpty() ? bare.constants() : Map.of();
        } catch (UntranslatableException e) {
            return Map.of();
        }
    }
}
