/** Answers the questions of front ends about proof modules, without proving them. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.modules;

import org.apiguardian.api.API;
