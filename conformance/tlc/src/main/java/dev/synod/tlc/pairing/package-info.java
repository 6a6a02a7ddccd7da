/** Finds the module to which a configuration belongs. */
@API(status = API.Status.INTERNAL)
package dev.synod.tlc.pairing;

import org.apiguardian.api.API;
