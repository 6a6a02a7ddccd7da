/**
 * What a check needs to know about a model besides TLC's result. The answers come from the resolved form and the engine, which depend on
 * this module, so the engine provides them as a service.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.tlc.analysis;

import org.apiguardian.api.API;
