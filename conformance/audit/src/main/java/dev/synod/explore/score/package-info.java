/** The verdict and the report of mutation tests, whether they mutate a model or an algorithm. */
@API(status = API.Status.INTERNAL)
package dev.synod.explore.score;

import org.apiguardian.api.API;
