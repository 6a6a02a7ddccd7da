/** From records to events: the keys and rules of a mapping, and the reports on what it skipped or never used. */
@API(status = API.Status.INTERNAL)
package dev.synod.trace.reader.mapping;

import org.apiguardian.api.API;
