package dev.synod.course.grade;

import dev.synod.course.judge.Finding;
import dev.synod.course.lab.Criterion;
import java.util.List;
import java.util.Optional;

/**
 * What a submission got for one criterion.
 *
 * @param criterion the criterion
 * @param points    its points
 * @param decided   whether that is certain; if not, a teacher has to look
 * @param story     why, a line each
 * @param run       the trace of the shortest run that shows what is wrong, as a file would hold it
 * @param part      the part of the handout that speaks of what is wrong, where that is known
 */
public record Mark(Criterion criterion, int points, boolean decided, List<String> story, Optional<byte[]> run,
        Optional<String> part) {

    /** Copies the story. */
    public Mark {
        story = List.copyOf(story);
    }

    /** Returns whether it has its points although the solution leaves the specification, since no violation was found. */
    public boolean unconfirmed() {
        return Finding.isUnconfirmed(story);
    }

    /** Returns whether it got all points. */
    public boolean full() {
        return decided && points == criterion.points();
    }
}
