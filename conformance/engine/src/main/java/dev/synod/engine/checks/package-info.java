/** The checks of a configuration and constants against a module, which are part of loading. Begin with {@code ModelChecks}. */
@API(status = API.Status.INTERNAL)
package dev.synod.engine.checks;

import org.apiguardian.api.API;
