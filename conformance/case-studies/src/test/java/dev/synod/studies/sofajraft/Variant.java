package dev.synod.studies.sofajraft;

import org.jspecify.annotations.NullMarked;

/** A way to depart from the plain use of the library. None changes the library itself. */
@NullMarked
enum Variant {
    /** Logs a candidate's vote for itself only if it wins, so that the known fault does not end the search. */
    OWN_VOTE_AT_LEAD,
    /** A seeded bug: a node answers a read from its own state if {@code isLeader()} is true. */
    LOCAL_READS,
    /** No time-out expires and no heartbeat is sent. Only a test's script starts elections and makes requests. */
    SCRIPTED
}
