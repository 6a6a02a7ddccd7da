package dev.synod.course.refinement;

import org.jspecify.annotations.NullMarked;

/** Why a teacher should look at points that were given. */
@NullMarked
public enum Review {
    /** A line of an answer is in a notation that the lab does not know. */
    UNREADABLE("unreadable answer"),
    /** A search has stopped at a limit. */
    CUT_SHORT("search cut short"),
    /** A search has stopped at a limit that the reference meets too. This is reported once for the lab, and marks no row. */
    LAB_LIMIT("some checks of this lab are incomplete even for its reference; the students' pages say which"),
    /** Some of the submitted code was never tested. */
    UNREACHED("a branch never ran"),
    /** The code does not take the reference's steps, and no run shows harm. */
    DIFFERS("differs from the reference");

    private final String remark;

    Review(String remark) {
        this.remark = remark;
    }

    /** Returns a few words for the table of points. */
    public String remark() {
        return remark;
    }
}
