/** Runs the encodings of an obligation through Z3, within a limit and with a cache. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.solver;

import org.apiguardian.api.API;
