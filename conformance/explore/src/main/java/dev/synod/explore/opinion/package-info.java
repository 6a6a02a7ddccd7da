/** {@code check --second-opinion}: searches a model with the engine, and compares the verdict and the number of states with TLC's. */
@API(status = API.Status.INTERNAL)
package dev.synod.explore.opinion;

import org.apiguardian.api.API;
