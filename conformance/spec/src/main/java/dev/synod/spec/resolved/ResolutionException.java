package dev.synod.spec.resolved;

import org.jspecify.annotations.NullMarked;

/** Thrown if a module does not parse, or an override does not fit it. The message is for the user. */
@NullMarked
public final class ResolutionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean syntax;

    /** Creates an exception for an error in the modules, or else in the overrides. */
    public ResolutionException(String message, boolean syntax) {
        super(message);
        this.syntax = syntax;
    }

    /** Returns whether the error is in the modules, and not in the overrides. */
    public boolean isSyntax() {
        return syntax;
    }
}
