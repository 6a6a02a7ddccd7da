/** Writes files so that a failure loses nothing. All of Synod's output goes through {@link dev.synod.files.OutputFile}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.synod.files;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
