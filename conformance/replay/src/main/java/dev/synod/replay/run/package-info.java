/** The request and the runner of trace validation that the command line, Maven and JUnit share. */
@API(status = API.Status.INTERNAL)
package dev.synod.replay.run;

import org.apiguardian.api.API;
