/** The rules by which a formula of the sorted encoding becomes proved: {@link dev.synod.prove.kernel.sorted.Question}. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.kernel.sorted;

import org.apiguardian.api.API;
