/** Translates PlusCal in memory, and maps positions in a translation back to the algorithm. Begin with {@code PlusCalModule}. */
@API(status = API.Status.INTERNAL)
package dev.synod.spec.pluscal;

import org.apiguardian.api.API;
