/** Modules that are being edited: their unsaved texts, snapshots of them for the checkers, and navigation by name. */
@API(status = API.Status.INTERNAL)
package dev.synod.spec.editing;

import org.apiguardian.api.API;
