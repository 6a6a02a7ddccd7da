/** The steps of {@code check} that the command line, the Maven plugin and the JUnit extension share. */
package dev.synod.explore.check;
