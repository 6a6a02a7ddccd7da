/** Describes the failures of automatic induction, and exports its obligations. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.reports.induction;

import org.apiguardian.api.API;
