/** Chooses facts, instances, lemmas, encodings and time limits for the rules of the kernel. Nothing here is trusted. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.search;

import org.apiguardian.api.API;
