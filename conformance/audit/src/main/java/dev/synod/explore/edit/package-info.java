/** The edits that mutation testing makes to a model's modules. */
@API(status = API.Status.INTERNAL)
package dev.synod.explore.edit;

import org.apiguardian.api.API;
