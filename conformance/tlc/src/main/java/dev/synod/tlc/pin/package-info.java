/** Writes results into manifests, for {@code adopt} and for {@code check --pin}. */
@API(status = API.Status.INTERNAL)
package dev.synod.tlc.pin;

import org.apiguardian.api.API;
