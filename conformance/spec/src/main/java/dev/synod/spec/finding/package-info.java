/** Findings: what a tool has to say about a specification, a configuration or a check, as values that every report renders. */
@API(status = API.Status.INTERNAL)
package dev.synod.spec.finding;

import org.apiguardian.api.API;
