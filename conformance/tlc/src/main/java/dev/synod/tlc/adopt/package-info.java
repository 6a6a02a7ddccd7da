/** Writes the manifests for an existing suite of modules and configurations. It only ever adds to a manifest. */
@API(status = API.Status.INTERNAL)
package dev.synod.tlc.adopt;

import org.apiguardian.api.API;
