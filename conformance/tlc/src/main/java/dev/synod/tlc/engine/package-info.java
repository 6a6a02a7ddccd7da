/**
 * The service by which a check runs Synod's engine in the place of TLC. The engine's module depends on this one, not the reverse.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.tlc.engine;

import org.apiguardian.api.API;
