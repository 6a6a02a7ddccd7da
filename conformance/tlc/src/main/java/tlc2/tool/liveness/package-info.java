/** Repairs of TLC's liveness checking. These classes are in TLC's package because they need its package-private members. */
@API(status = API.Status.INTERNAL)
package tlc2.tool.liveness;

import org.apiguardian.api.API;
