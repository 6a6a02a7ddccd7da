/** Shows Synod's own checks what a simulated network does with messages. */
@API(status = API.Status.INTERNAL)
package dev.synod.runtime.traffic;

import org.apiguardian.api.API;
