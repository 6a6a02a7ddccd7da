/** What the front ends share to show the progress of searches. */
@API(status = API.Status.INTERNAL)
package dev.synod.tlc.progress;

import org.apiguardian.api.API;
