package dev.synod.spec.pluscal;

import dev.synod.spec.finding.PlusCalPlace;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A label of an algorithm.
 *
 * @param action   the definition that it is translated to
 * @param place    where it is written, or else the statement to which the translator adds it
 * @param lines    the lines of its step in ascending order, including those in macros
 * @param excluded whether it is written with {@code :-}, which excludes it from fairness
 */
@NullMarked
public record Label(String action, PlusCalPlace place, List<Integer> lines, boolean excluded) {
}
