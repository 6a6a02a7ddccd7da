/**
 * What Synod needs of Jackson beyond version 2.13. In a user's tests, the user's dependency management chooses the version, so the modules
 * below synod-junit call nothing newer. {@code OtherBuildsTest} checks that.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.trace.json;

import org.apiguardian.api.API;
