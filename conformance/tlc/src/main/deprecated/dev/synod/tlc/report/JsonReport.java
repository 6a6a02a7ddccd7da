package dev.synod.tlc.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.synod.tlc.check.CheckReport;
import dev.synod.tlc.check.ModelReport;
import dev.synod.tlc.manifest.Expectation;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.check.JsonReport}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class JsonReport {
    private JsonReport() {
    }

    public static String text(CheckReport report) {
        return dev.synod.tlc.check.JsonReport.text(report);
    }

    public static ObjectNode of(ModelReport report) {
        return dev.synod.tlc.check.JsonReport.of(report);
    }

    public static ObjectNode of(Expectation expectation) {
        return dev.synod.tlc.check.JsonReport.of(expectation);
    }
}
