/** Repairs of TLC's state generation. These classes run inside TLC and use nothing else of Synod. */
@API(status = API.Status.INTERNAL)
package tlc2.tool.repair;

import org.apiguardian.api.API;
