/**
 * Model-based testing: a specification chooses the calls to a Java object, and the object's state is compared with it after each call.
 *
 * <p>A run keeps the set of specification states that match everything observed so far. It makes only calls that are enabled in all of
 * them, and fails when the set becomes empty. The object may therefore take any outcome that the specification allows.
 */
@API(status = API.Status.EXPERIMENTAL)
package dev.synod.junit.model;

import org.apiguardian.api.API;
