/**
 * From bytes to records: encodings, lines, the syntaxes of logs, typed values, and the lines of Synod's own format.
 */
package dev.synod.trace.reader.syntax;
