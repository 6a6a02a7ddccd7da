/** Decides propositional temporal logic. Part of the trusted base. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.temporal;

import org.apiguardian.api.API;
