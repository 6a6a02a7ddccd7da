package dev.synod.replay.result;

import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.finding.Attachments;
import dev.synod.spec.finding.Finding;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/** Keeps the findings for which a specification was refused beside the verdict, which has only their text. */
@API(status = API.Status.INTERNAL)
@NullMarked
public final class LoadErrors {
    private static final Attachments<Verdict, List<Finding>> ERRORS = new Attachments<>();

    private LoadErrors() {
    }

    /** Notes the findings behind the exception that has made a result unusable, and returns the result. */
    public static ReplayResult noted(ReplayResult unusable, RuntimeException cause) {
        ERRORS.attach(unusable.verdict(), RefusedException.behind(cause));
        return unusable;
    }

    static List<Finding> of(ReplayResult result) {
        return ERRORS.of(result.verdict()).orElse(List.of());
    }
}
