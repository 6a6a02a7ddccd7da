/** Combines the vacuity findings of several models with what the user has accepted, and caches them. */
@API(status = API.Status.INTERNAL)
package dev.synod.tlc.vacuity;

import org.apiguardian.api.API;
