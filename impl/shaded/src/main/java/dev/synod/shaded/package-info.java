/**
 * Synod's copies of ASM, Commons Compress, Commons IO, Jackson and XZ, which the build relocates into the package {@code synod.shaded}.
 *
 * <p>Maven gives a project one version of each library. A project's older version would lack methods that Synod calls, and Synod's
 * version could replace the one that the project needs. So Synod's code imports only these copies.
 */
@NullMarked
package dev.synod.shaded;

import org.jspecify.annotations.NullMarked;
