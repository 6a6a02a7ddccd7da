/**
 * Deterministic simulation of existing code that has a pluggable transport, executor and clock.
 *
 * <p>All nodes run on the test's thread, in virtual time. A {@link dev.synod.junit.simulation.Schedule} determines a run completely. The
 * nodes log their steps, and each run's trace is validated against a specification.
 */
@API(status = API.Status.EXPERIMENTAL)
package dev.synod.junit.simulation;

import org.apiguardian.api.API;
