/** The checks of modules that need no configuration: PlusCal translations and the parser's warnings. Begin with {@code ModuleChecks}. */
@API(status = API.Status.INTERNAL)
package dev.synod.spec.checks;

import org.apiguardian.api.API;
