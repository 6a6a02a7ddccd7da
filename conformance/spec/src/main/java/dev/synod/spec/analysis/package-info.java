/**
 * What a check needs to know about a model besides TLC's result. The engine provides the answers as a service, because
 * the module that runs TLC does not depend on it.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.spec.analysis;

import org.apiguardian.api.API;
