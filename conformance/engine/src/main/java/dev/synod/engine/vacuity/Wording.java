package dev.synod.engine.vacuity;

import org.jspecify.annotations.NullMarked;

/** The words of a finding, which depend on whether the search was complete. */
@NullMarked
enum Wording {
    COMPLETE("never ", "always "),
    PARTIAL("not ", "");

    private final String never;
    private final String always;

    Wording(String never, String always) {
        this.never = never;
        this.always = always;
    }

    String isNever(String what) {
        return " is " + never + what;
    }

    String isAlways(String what) {
        return " is " + always + what;
    }
}
