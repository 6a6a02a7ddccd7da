/** The one parser of TLC configurations (.cfg). Every command that reads a configuration uses it. */
@API(status = API.Status.INTERNAL)
package dev.synod.spec.config;

import org.apiguardian.api.API;
