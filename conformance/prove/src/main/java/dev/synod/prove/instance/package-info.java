/** Finite instances of a specification, evaluated by the engine. They test proved theorems and supply the states for inference. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.instance;

import org.apiguardian.api.API;
