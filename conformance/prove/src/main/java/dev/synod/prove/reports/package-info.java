/** Explains why a leaf of a written proof is not proved. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.reports;

import org.apiguardian.api.API;
