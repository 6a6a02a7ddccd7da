package dev.synod.spec.finding;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** What a finding means for a result. */
@NullMarked
public enum Severity {
    /** It describes how the result came about. */
    NOTE,
    /** The result stands, but may mean less than it seems to. */
    WARNING,
    /** No result may be given. */
    ERROR;

    /** Returns the name in reports, which is also SARIF's. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
