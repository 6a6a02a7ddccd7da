/** Chooses small changes to an accepted log, and reports those that validation does not notice. */
@API(status = API.Status.INTERNAL)
package dev.synod.replay.tamper;

import org.apiguardian.api.API;
