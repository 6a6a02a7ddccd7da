/** Reads the answers that students write as lines of text. */
@API(status = API.Status.INTERNAL)
package dev.synod.course.answers;

import org.apiguardian.api.API;
