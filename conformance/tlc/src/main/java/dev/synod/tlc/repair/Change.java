package dev.synod.tlc.repair;

import org.jspecify.annotations.NullMarked;

/** An edit of one of TLC's class files. */
@NullMarked
sealed interface Change permits Patch, Prologue, Redirect, TypeTest {
    /** Returns the edited class, as named in a class file. */
    String type();
}
