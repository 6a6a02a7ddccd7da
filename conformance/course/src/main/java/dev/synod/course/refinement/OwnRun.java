package dev.synod.course.refinement;

import org.jspecify.annotations.NullMarked;

/** A trace of a submitted specification, in its own variables, and the configuration that loads the module as it was graded. */
@NullMarked
public record OwnRun(String trace, String configuration) {
}
