/**
 * TLC's values: how they are compared, shown, changed, written for a trace and kept. Begin with {@code TraceValues} and
 * {@code Membership}. Nothing here knows of specifications.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.replay.engine.values;

import org.apiguardian.api.API;
