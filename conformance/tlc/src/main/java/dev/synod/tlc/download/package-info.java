/** Finds the tla2tools that a user names, and downloads it once if need be. */
@API(status = API.Status.INTERNAL)
package dev.synod.tlc.download;

import org.apiguardian.api.API;
