/** Shares the time for one leaf of a written proof among the searches. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.backends;

import org.apiguardian.api.API;
