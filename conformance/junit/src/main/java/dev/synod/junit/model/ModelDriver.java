package dev.synod.junit.model;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Connects a Java object to a specification. Each run creates a new driver, and closes it if it is {@link AutoCloseable}.
 *
 * <p>A driver has a constructor or factory, and one method per action, with the action's name; the case of the first letter is free. The
 * method's parameters receive the action's parameters in order, followed by the identifiers that {@code \E} binds inside the action. If the
 * method returns a value, that must equal the next of these. The object chooses the remaining ones. {@link From} passes other values.
 */
@NullMarked
public interface ModelDriver {
    /** Returns the object's current values of some variables, or of definitions without parameters, by name. */
    Map<String, ?> state();
}
