/** Mutates compiled classes with PIT, to measure the checks of machines and the graders of labs. */
@API(status = API.Status.INTERNAL)
package dev.synod.explore.bytecode;

import org.apiguardian.api.API;
