/** The imports, definitions and declarations of a module, read from its tokens, so that it need not parse. */
@API(status = API.Status.INTERNAL)
package dev.synod.spec.index;

import org.apiguardian.api.API;
