/** From bytes to records: encodings, lines, the syntaxes of logs, typed values, and the lines of Synod's own format. */
@API(status = API.Status.INTERNAL)
package dev.synod.trace.reader.syntax;

import org.apiguardian.api.API;
