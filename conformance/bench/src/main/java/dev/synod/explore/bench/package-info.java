/**
 * Measures the kit: what it costs to replay a trace, how that grows, and what TLC needs for the same.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.explore.bench;

import org.apiguardian.api.API;
