package dev.synod.tlc.report;

import dev.synod.tlc.check.ModelReport;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.report.ModelStory}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class Story {
    private Story() {
    }

    public static List<String> lines(ModelReport report, String again) {
        return dev.synod.tlc.report.ModelStory.lines(report, again);
    }
}
