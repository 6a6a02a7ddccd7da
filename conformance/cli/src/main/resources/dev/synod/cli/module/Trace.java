package @package@;

import dev.synod.trace.Tracer;
@transport.import@
/**
 * Logs the steps of a program as actions of {@code specs/@name@/@module@.tla}, each by a method.
 *
 * <p>Call it where the step takes effect, say what the step has changed, and log it:
 * {@code trace.action(node).set("variable", value).log()}. What a step does not set has not changed.
 *@unlogged@/
public final class @Module@Trace {

    private final Tracer tracer;

    /** Logs to a tracer that was made from what {@link #of} returns. */
    public @Module@Trace(Tracer tracer) {
        this.tracer = tracer;
    }

    /** The header of a trace, with the values that the constants have in this run. */
    public static Tracer.Description of(@constants@) {
        return Tracer.of("@name@/@module@")@description@;
    }
@sending@@actions@@messages@}
