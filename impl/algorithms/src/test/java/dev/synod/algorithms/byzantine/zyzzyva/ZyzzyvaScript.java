package dev.synod.algorithms.byzantine.zyzzyva;

import dev.synod.recordings.Script;
import java.util.List;

/** A run that is written by hand. The replicas are r1 to r4, primaries in this order; the clients are c1 and c2. */
final class ZyzzyvaScript extends Script<ZyzzyvaScript> {

    /** The first requests of the two clients. */
    static final String A = request("c1", 1);
    static final String B = request("c2", 1);

    /** A run in which nothing has happened yet. */
    static final ZyzzyvaScript NOTHING = new ZyzzyvaScript(List.of());

    private ZyzzyvaScript(List<String> events) {
        super(List.of("r1", "r2"), events);
    }

    @Override
    protected ZyzzyvaScript of(List<String> all) {
        return new ZyzzyvaScript(all);
    }

    /** Both clients have asked. */
    static ZyzzyvaScript asked() {
        return NOTHING.does("c1", "Ask").does("c2", "Ask");
    }

    /** The client shows its certificate for that history. */
    ZyzzyvaScript certifies(String client, int view, String history) {
        return does(client, "SendCommit", "x", "{'view': %d, 'history': %s}".formatted(view, history));
    }

    /** These two replicas hate the primary of a view, and learn it of each other: both report to the next. */
    ZyzzyvaScript hated(int view, String one, String other) {
        return does(one, "Hate").does(other, "Hate").does(one, "ReceiveHate", hate(other, view))
                .does(other, "ReceiveHate", hate(one, view));
    }

    /** The next primary gathers reports. */
    ZyzzyvaScript gathered(String primary, String... reports) {
        ZyzzyvaScript script = this;
        for (String report : reports) {
            script = script.does(primary, "ReceiveViewChange", viewChange(report));
        }
        return script;
    }

    /** The traitor r1 reports to view 1, as do r2 and another that hate the first primary; r2 gathers the reports, r1's first. */
    ZyzzyvaScript toViewOne(String other, String... reports) {
        return hated(0, "r2", other).betrays("r1", viewChange(reports[0])).gathered("r2", reports);
    }

    /** These two replicas begin a view, and with the confirmations of each other and of the traitor they take part. */
    ZyzzyvaScript begun(String one, String other, String traitor, String newView, int view, String history) {
        String third = viewConfirm(traitor, view, history);
        return each(List.of(one, other), "BeginView", newView).betrays(traitor, third)
                .each(List.of(one, other), "ReceiveViewConfirm", third)
                .does(one, "ReceiveViewConfirm", viewConfirm(other, view, history))
                .does(other, "ReceiveViewConfirm", viewConfirm(one, view, history));
    }

    // -- what is signed ------------------------------------------------------------------------------------------------

    static String request(String client, int number) {
        return "{'by': '%s', 'says': {'number': %d}}".formatted(client, number);
    }

    static String history(String... requests) {
        return "{'#tup': [%s]}".formatted(String.join(", ", requests));
    }

    static String execution(String replica, int view, String history) {
        return "{'by': '%s', 'says': {'view': %d, 'history': %s}}".formatted(replica, view, history);
    }

    static String commitment(String replica, int view, String history) {
        return "{'by': '%s', 'says': {'view': %d, 'committed': %s}}".formatted(replica, view, history);
    }

    /** Returns a report to the view {@code wants} of what came in {@code view}. */
    static String report(String replica, int wants, int view, String history, String... certificates) {
        return "{'by': '%s', 'says': {'wants': %d, 'view': %d, 'history': %s, 'certificates': %s}}"
                .formatted(replica, wants, view, history, set(certificates));
    }

    // -- messages ------------------------------------------------------------------------------------------------------

    static String ask(String request) {
        return message("Request", "request", request);
    }

    static String response(String replica, int view, String history) {
        return message("Response", "response", execution(replica, view, history));
    }

    static String commit(String certificate) {
        return message("Commit", "certificate", certificate);
    }

    static String localCommit(String commitment) {
        return message("LocalCommit", "commitment", commitment);
    }

    static String hate(String replica, int view) {
        return message("Hate", "hatred", "{'by': '%s', 'says': {'hated': %d}}".formatted(replica, view));
    }

    static String viewChange(String report) {
        return message("ViewChange", "report", report);
    }

    static String newView(String replica, int view, String... reports) {
        return message("NewView", "beginning",
                "{'by': '%s', 'says': {'begins': %d, 'reports': %s}}".formatted(replica, view, set(reports)));
    }

    static String viewConfirm(String replica, int view, String history) {
        return message("ViewConfirm", "confirmation",
                "{'by': '%s', 'says': {'confirms': %d, 'history': %s}}".formatted(replica, view, history));
    }

    static String message(String type, String key, String content) {
        return "{'type': '%s', '%s': %s}".formatted(type, key, content);
    }
}
