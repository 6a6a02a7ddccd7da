/** The one way in which the command, the Maven goal, the audit and the grader prove a module, and read the result. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.entry;

import org.apiguardian.api.API;
