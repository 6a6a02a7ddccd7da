/** What the test extensions share: failures with stack frames, and the conventions of build tools. */
@API(status = API.Status.INTERNAL)
package dev.synod.junit.support;

import org.apiguardian.api.API;
