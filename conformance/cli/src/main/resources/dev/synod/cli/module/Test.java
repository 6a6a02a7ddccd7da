package @package@;

import dev.synod.junit.Conforms;
import dev.synod.junit.TraceRecorder;
@value.import@@imports@@transport.import@import org.junit.jupiter.api.Test;

class @Module@Test {

    /** Logs an example behaviour. Replace it with a run of your program that logs to the trace. */
    @Conforms@conforms@
    @Test
    void everyStepIsAllowed(TraceRecorder recorder) {
@events@    }
}
