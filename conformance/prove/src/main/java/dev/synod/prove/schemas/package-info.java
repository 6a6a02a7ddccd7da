/** Instantiates facts about all operators, such as induction rules. Any instance is sound, so the matching need not be trusted. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.schemas;

import org.apiguardian.api.API;
