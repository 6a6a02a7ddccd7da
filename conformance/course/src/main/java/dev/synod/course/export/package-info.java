/** What a teacher hands to students and uploads to a grading service. */
@API(status = API.Status.INTERNAL)
package dev.synod.course.export;

import org.apiguardian.api.API;
