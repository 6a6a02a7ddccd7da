package dev.synod.algorithms.byzantine.zyzzyva;

import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.A;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.B;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.ask;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.commit;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.commitment;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.execution;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.hate;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.history;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.localCommit;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.message;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.newView;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.report;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.request;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.response;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.viewChange;
import static dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaScript.viewConfirm;
import static dev.synod.recordings.Script.set;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Requests that are complete at once, by a certificate and after a change of view; and what must not be. */
@AutoService(Recordings.class)
public final class ZyzzyvaRecordings extends Recordings {
    private static final String NONE = history();

    public ZyzzyvaRecordings() {
        super("zyzzyva");
    }

    @Override
    protected void record() throws IOException {
        good("calm", "Two clients have two requests each, and all replicas agree.",
                s -> s.nodes(6).faults(FaultPlan.parse("delay=1..5")).seed(1).steps(60));
        good("hated", "Slow messages: replicas hate their primaries, and views change.",
                s -> s.nodes(6).faults(FaultPlan.parse("delay=1..200")).seed(1).steps(150));
        good("traitor", "One replica is a traitor.",
                s -> s.nodes(6).faults(FaultPlan.parse("delay=1..30,traitors=1")).seed(3).steps(150));

        List<ObjectNode> calm = events(s -> s.nodes(6).faults(FaultPlan.parse("delay=1..5")).seed(2).steps(60));
        tampered("never-ordered", calm, "A replica executes what the primary has not: the number of the request was changed.", t ->
                ((ObjectNode) first(t, is("Execute"), 0).get("args").get("m").get("response").get("says").get("history").get("#tup")
                        .get(0).get("says")).put("number", 2));
        tampered("not-the-primary", calm, "A replica executes what another one says that is not the primary.", t ->
                ((ObjectNode) first(t, is("Execute"), 0).get("args").get("m").get("response")).put("by", "r3"));
        tampered("forgets-an-answer", calm, "A client forgets the answer that it gets.", t ->
                state(first(t, is("ReceiveResponse"), 0)).putObject("answers").putArray("#set"));
        forged();
        chosen();
        believedOfReplicas();
        believedOfClients();
        doneByTraitors();
        recovered();
        checkpointed();
        mutant("completesWithoutCommit", "A client is content with three equal answers of four.");
        mutant("stabilisesTooEarly", "A replica is content with two checkpoints of four.");
        mutant("ignoresTheHistory", "A replica executes a request behind another history than the primary's.");
    }

    private void written(String name, String about, ZyzzyvaScript script) throws IOException {
        written(name, about, script, s -> s.nodes(6));
    }

    /** The traitor r4 begins with a message in which something is signed by somebody who never said it. */
    private void forged() throws IOException {
        forged("answer", response("r1", 0, NONE));
        forged("executed-request", response("r4", 0, history(A)));
        forged("certificate", commit(set(execution("r1", 0, NONE))));
        forged("commitment", localCommit(commitment("r1", 0, NONE)));
        forged("committed-request", localCommit(commitment("r4", 0, history(A))));
        forged("hatred", hate("r1", 0));
        forged("report", viewChange(report("r1", 1, 0, NONE)));
        forged("reported-request", viewChange(report("r4", 1, 0, history(A))));
        forged("reported-certificate", viewChange(report("r4", 1, 0, NONE, set(execution("r1", 0, NONE)))));
        forged("beginning", newView("r1", 1));
        forged("gathered-report", newView("r4", 1, report("r1", 1, 0, NONE)));
        forged("confirmation", viewConfirm("r1", 1, NONE));
        forged("confirmed-request", viewConfirm("r4", 1, history(A)));

        String[] reports = {report("r1", 1, 0, NONE), report("r2", 1, 0, NONE), report("r4", 1, 0, NONE)};
        written("forged-answer-to-nothing", "A traitor forges the answer of a replica that begins a view with nothing, and answers nobody.",
                ZyzzyvaScript.NOTHING.toViewOne("r4", reports).does("r2", "BeginView", newView("r2", 1, reports))
                .betrays("r1", response("r2", 1, NONE)));
    }

    private void forged(String what, String message) throws IOException {
        written("forged-" + what, "A traitor forges a signature: " + what.replace('-', ' ') + ".",
                ZyzzyvaScript.NOTHING.betrays("r4", message));
    }

    /**
     * With which history a view begins. What comes after shows which it was. It is that with c2's request: where no history is the best TLC
     * would choose that with c1's.
     */
    private void chosen() throws IOException {
        String kept = history(B);
        String other = history(A);
        String old = set(execution("r1", 0, other), execution("r2", 0, other), execution("r3", 0, other));

        // The run of Abraham and others 2017, with the repaired rule.
        String[] first = {report("r1", 1, 0, NONE), report("r2", 1, 0, other), report("r4", 1, 0, NONE)};
        String[] second = {report("r1", 2, 0, NONE, old), report("r3", 2, 1, kept), report("r4", 2, 1, kept)};
        ZyzzyvaScript viewOne = ZyzzyvaScript.asked().betrays("r1", response("r1", 0, other))
                .each(List.of("r2", "r3"), "Execute", response("r1", 0, other))
                .toViewOne("r4", first)
                .begun("r2", "r3", "r1", newView("r2", 1, first), 1, NONE).does("r4", "BeginView", newView("r2", 1, first))
                .does("r4", "ReceiveViewConfirm", viewConfirm("r2", 1, NONE)).does("r4", "ReceiveViewConfirm", viewConfirm("r3", 1, NONE));
        written("begins-with-what-was-executed-later",
                "A traitor shows an old certificate, and the view begins with what two replicas have "
                + "executed since.", viewOne.does("r2", "Order", ask(B)).each(List.of("r3", "r4"), "Execute", response("r2", 1, kept))
                .hated(1, "r3", "r4").betrays("r1", viewChange(second[0])).gathered("r3", second)
                .begun("r3", "r4", "r1", newView("r3", 2, second), 2, kept)
                .does("r3", "Order", ask(A)).does("r4", "Execute", response("r3", 2, history(B, A))));
        written("executes-an-order-of-the-last-view", "A replica takes for an order what the primary has answered in the view before.",
                viewOne.does("r3", "Execute", response("r2", 0, other)));

        // The primary orders two things, and each is executed.
        ZyzzyvaScript both = ZyzzyvaScript.asked().betrays("r1", response("r1", 0, kept), response("r1", 0, other));
        String certificate = set(execution("r1", 0, kept), execution("r2", 0, kept), execution("r3", 0, kept));
        String[] certified = {report("r1", 1, 0, other), report("r4", 1, 0, other), report("r2", 1, 0, kept, certificate)};
        ZyzzyvaScript committed = both.each(List.of("r2", "r3"), "Execute", response("r1", 0, kept))
                .does("r4", "Execute", response("r1", 0, other))
                .does("c2", "ReceiveResponse", response("r1", 0, kept)).does("c2", "ReceiveResponse", response("r2", 0, kept))
                .does("c2", "ReceiveResponse", response("r3", 0, kept)).certifies("c2", 0, kept);
        ZyzzyvaScript next = committed.does("r2", "ReceiveCommit", commit(certificate)).toViewOne("r4", certified)
                .begun("r2", "r4", "r1", newView("r2", 1, certified), 1, kept)
                .does("r2", "Order", ask(A)).does("r4", "Execute", response("r2", 1, history(B, A)));
        written("begins-with-what-is-certified",
                "Two replicas report one request and a third the certificate for another, of the same view: "
                + "the next view begins with that.", next);
        String two = history(A, B);
        String[] longer = {report("r1", 1, 0, two), report("r4", 1, 0, two), report("r2", 1, 0, kept, certificate)};
        written("begins-with-the-shorter-history",
                "Two replicas report two requests, and a third the certificate for another first one: the next view begins with "
                + "that alone, since the second request does not follow it.",
                committed.betrays("r1", response("r1", 0, two)).does("r4", "Execute", response("r1", 0, two))
                .does("r2", "ReceiveCommit", commit(certificate)).toViewOne("r4", longer)
                .begun("r2", "r4", "r1", newView("r2", 1, longer), 1, kept)
                .does("r2", "Order", ask(A)).does("r4", "Execute", response("r2", 1, history(B, A))));
        written("keeps-a-certificate-for-another-history", "A replica keeps a certificate for what it has not executed.",
                committed.does("r4", "ReceiveCommit", commit(certificate)));
        written("keeps-a-certificate-of-the-last-view", "A replica keeps a certificate of a view that is over.",
                next.does("r4", "ReceiveCommit", commit(certificate)));
        written("commits-for-another", "A client takes a commitment to another's request for one to its own.",
                committed.does("r2", "ReceiveCommit", commit(certificate))
                .does("c1", "ReceiveLocalCommit", localCommit(commitment("r2", 0, kept))));

        // One of the two that have executed a request has done so in view 0 alone: it counts as executed in that.
        String[] mixed = {report("r1", 1, 0, other), report("r4", 1, 0, other), report("r2", 1, 0, kept)};
        String[] later = {report("r1", 2, 0, NONE, certificate), report("r3", 2, 1, other), report("r4", 2, 0, other)};
        written("counts-the-least-of-the-views",
                "Two replicas report what one has executed in view 0 and one in view 1. A certificate of view 0 "
                + "counts for more.", both.each(List.of("r2", "r3"), "Execute", response("r1", 0, kept))
                .does("r4", "Execute", response("r1", 0, other))
                .toViewOne("r4", mixed)
                .does("r3", "BeginView", newView("r2", 1, mixed)).hated(1, "r3", "r4").betrays("r1", viewChange(later[0]))
                .gathered("r3", later).begun("r3", "r4", "r1", newView("r3", 2, later), 2, kept)
                .does("r3", "Order", ask(A)).does("r4", "Execute", response("r3", 2, history(B, A))));
    }

    /** What a replica must not do, each for one condition. */
    private void believedOfReplicas() throws IOException {
        ZyzzyvaScript asked = ZyzzyvaScript.asked();
        String a = history(A);
        written("believes-an-order-of-a-backup", "A replica executes what another than the primary has.",
                asked.betrays("r4", response("r4", 0, a)).does("r2", "Execute", response("r4", 0, a)));
        written("believes-an-order-of-a-later-view", "A replica executes what the primary says of a view that has not begun.",
                asked.betrays("r1", response("r1", 1, a)).does("r2", "Execute", response("r1", 1, a)));
        written("believes-an-order-too-early", "A replica executes the second request before the first.",
                asked.betrays("r1", response("r1", 0, history(A, B))).does("r2", "Execute", response("r1", 0, history(A, B))));
        written("believes-an-order-twice", "A replica executes a request twice, since the primary says so.",
                asked.betrays("r1", response("r1", 0, a), response("r1", 0, history(A, A))).does("r2", "Execute", response("r1", 0, a))
                        .does("r2", "Execute", response("r1", 0, history(A, A))));
        written("executes-after-it-has-stopped", "A replica that wants the next view goes on in the last.",
                asked.does("r1", "Order", ask(A)).hated(0, "r2", "r4").does("r2", "Execute", response("r1", 0, a)));

        String own = execution("r4", 0, NONE);
        written("believes-a-certificate-of-one", "A replica keeps a certificate that one replica has signed.",
                asked.betrays("r4", commit(set(own))).does("r2", "ReceiveCommit", commit(set(own))));
        String several = set(own, execution("r4", 1, NONE), execution("r4", 2, NONE));
        written("believes-a-certificate-of-different-answers", "A replica keeps a certificate of answers that differ.",
                asked.betrays("r4", commit(several)).does("r2", "ReceiveCommit", commit(several)));

        String[] executed = {report("r1", 1, 0, a), report("r2", 1, 0, a), report("r3", 1, 0, a)};
        String later = set(execution("r1", 1, a), execution("r2", 1, a), execution("r3", 1, a));
        written("keeps-a-certificate-of-a-later-view", "A replica keeps a certificate of a view that it has not begun.",
                asked.betrays("r1", response("r1", 0, a)).each(List.of("r2", "r3", "r4"), "Execute", response("r1", 0, a))
                .toViewOne("r3", executed).begun("r2", "r3", "r1", newView("r2", 1, executed), 1, a)
                .betrays("r1", commit(later)).does("r4", "ReceiveCommit", commit(later)));
        written("believes-an-empty-certificate", "A replica keeps a certificate that nobody has signed.",
                asked.betrays("r4", commit(set())).does("r2", "ReceiveCommit", commit(set())));
        written("repeats-a-request", "A traitor repeats what a client has asked.", asked.betrays("r4", ask(A)));

        written("believes-a-hatred-of-a-later-view", "A replica counts who hates the primary of a view to come.",
                asked.betrays("r4", hate("r4", 1)).does("r2", "ReceiveHate", hate("r4", 1)));
        written("believes-a-hatred-of-the-last-view", "A replica counts who hated the last primary.",
                asked.hated(0, "r2", "r4").does("r3", "Hate").does("r2", "ReceiveHate", hate("r3", 0)));

        // All three loyal replicas have given up view 0.
        ZyzzyvaScript stopped = asked.hated(0, "r2", "r4").does("r3", "Hate").does("r3", "ReceiveHate", hate("r2", 0));
        String[] reports = {report("r2", 1, 0, NONE), report("r3", 1, 0, NONE), report("r4", 1, 0, NONE)};
        reported(stopped, "report-for-another-view", "The next primary gathers a report for a later view.", report("r1", 2, 0, NONE));
        reported(stopped, "report-for-an-earlier-view", "The next primary gathers a report for a view that is over.",
                report("r1", 0, 0, NONE));
        reported(stopped, "report-from-the-same-view", "The next primary gathers a report of what came in its own view.",
                report("r1", 1, 1, NONE));
        reported(stopped, "report-without-certificate", "The next primary gathers a report with a certificate that one replica has signed.",
                report("r1", 1, 0, NONE, set(execution("r1", 0, NONE))));
        written("believes-two-reports-of-one", "The next primary gathers two reports of one replica.", stopped
                .betrays("r1", viewChange(report("r1", 1, 0, NONE)), viewChange(report("r1", 1, 0, a)))
                .gathered("r2", report("r1", 1, 0, NONE), report("r1", 1, 0, a)));
        written("gathers-reports-for-another", "A replica that is not the next primary gathers reports.",
                stopped.gathered("r3", reports[0]));
        ZyzzyvaScript four = stopped.betrays("r1", viewChange(report("r1", 1, 0, NONE)));
        written("gathers-one-report-too-many", "The next primary has enough reports, and gathers another.",
                four.gathered("r2", reports).gathered("r2", report("r1", 1, 0, NONE)));
        written("gathers-reports-in-its-view", "A primary that has begun its view gathers a report for it.", four.gathered("r2", reports)
                .does("r2", "BeginView", newView("r2", 1, reports)).gathered("r2", report("r1", 1, 0, NONE)));

        written("begins-a-view-too-late", "A replica that wants view 2 begins view 1.", stopped.gathered("r2", reports).hated(1, "r3", "r4")
                .does("r4", "BeginView", newView("r2", 1, reports)));
        written("believes-a-beginning-of-a-backup", "A replica begins a view that another than its primary begins.",
                stopped.betrays("r4", newView("r4", 1, reports)).does("r3", "BeginView", newView("r4", 1, reports)));
        String begins = newView("r2", 1, reports);
        written("begins-a-view-twice", "A replica begins a view in which it takes part.",
                stopped.gathered("r2", reports).does("r3", "BeginView", begins).does("r3", "BeginView", begins));
        String tooMany = newView("r2", 1, report("r1", 1, 0, NONE), reports[0], reports[1], reports[2]);
        written("believes-a-beginning-with-four-reports", "A replica begins a view with one report too many.",
                stopped.does("r1", "Hate").does("r1", "ReceiveHate", hate("r2", 0)).betrays("r2", tooMany)
                .does("r3", "BeginView", tooMany));
        String first = newView("r2", 1, reports[0], reports[1], reports[2]);
        String again = newView("r2", 1, report("r2", 1, 0, NONE, set(execution("r1", 1, a), execution("r2", 1, a), execution("r3", 1, a))),
                reports[1], reports[2]);
        written("believes-a-certificate-of-the-view-that-begins",
                "A traitor begins its view a second time, with a certificate that it has got in it.",
                asked.hated(0, "r3", "r4").betrays("r2", first).begun("r1", "r3", "r2", first, 1, NONE)
                .betrays("r2", response("r2", 1, a))
                        .each(List.of("r1", "r3"), "Execute", response("r2", 1, a)).betrays("r2", again).does("r4", "BeginView", again));
        begun("beginning-with-one-report", "A replica begins a view of which one replica has reported.", report("r4", 3, 0, NONE));
        begun("beginning-with-reports-of-one", "A replica begins a view with three reports of the same replica.",
                report("r4", 3, 0, NONE), report("r4", 3, 1, NONE), report("r4", 3, 2, NONE));
    }

    /** r2, which is the primary of view 1, gathers what the traitor r1 reports. */
    private void reported(ZyzzyvaScript stopped, String what, String about, String report) throws IOException {
        written("believes-a-" + what, about, stopped.betrays("r1", viewChange(report)).gathered("r2", report));
    }

    /** r4, which is the primary of view 3, begins it, and r2 does as well. */
    private void begun(String what, String about, String... reports) throws IOException {
        written("believes-a-" + what, about, ZyzzyvaScript.asked().betrays("r4", newView("r4", 3, reports))
                .does("r2", "BeginView", newView("r4", 3, reports)));
    }

    /** What a client must not do, each for one condition. */
    private void believedOfClients() throws IOException {
        ZyzzyvaScript asked = ZyzzyvaScript.asked();
        String a = history(A);
        written("takes-an-answer-without-a-request", "A client takes an answer in which nothing is executed.",
                asked.betrays("r4", response("r4", 0, NONE)).does("c1", "ReceiveResponse", response("r4", 0, NONE)));
        written("takes-anothers-answer", "A client takes the answer to another's request.",
                asked.does("r1", "Order", ask(A)).does("c2", "ReceiveResponse", response("r1", 0, a)));
        written("takes-a-commitment-to-nothing", "A client takes a commitment to an empty history.",
                asked.betrays("r4", localCommit(commitment("r4", 0, NONE)))
                .does("c1", "ReceiveLocalCommit", localCommit(commitment("r4", 0, NONE))));
        ZyzzyvaScript executed = asked.does("r1", "Order", ask(A)).each(List.of("r2", "r3", "r4"), "Execute", response("r1", 0, a));
        ZyzzyvaScript two = executed.does("c1", "ReceiveResponse", response("r1", 0, a))
                .does("c1", "ReceiveResponse", response("r2", 0, a));
        written("certifies-too-early", "A client makes a certificate of two answers.", two.certifies("c1", 0, a));
        ZyzzyvaScript complete = two.does("c1", "ReceiveResponse", response("r3", 0, a))
                .does("c1", "ReceiveResponse", response("r4", 0, a));
        written("certifies-what-is-complete", "A client shows a certificate when its request is complete already.",
                complete.certifies("c1", 0, a));
        String more = history(A, request("c1", 2));
        written("asks-too-often", "A client makes one more request than it has.", complete.does("c1", "Ask")
                .does("r1", "Order", ask(request("c1", 2))).each(List.of("r2", "r3", "r4"), "Execute", response("r1", 0, more))
                .does("c1", "ReceiveResponse", response("r1", 0, more)).does("c1", "ReceiveResponse", response("r2", 0, more))
                .does("c1", "ReceiveResponse", response("r3", 0, more)).does("c1", "ReceiveResponse", response("r4", 0, more))
                .does("c1", "Ask"));
    }

    /** Retransmission, forwarding, fill-hole, proofs of misbehaviour and view confirmation, and what each must not do. */
    private void recovered() throws IOException {
        String a = history(A);
        String ab = history(A, B);
        String retry = message("Retry", "request", B);
        String forwarded = "{'type': 'ConfirmRequest', 'view': 0, 'request': %s}".formatted(B);
        String hole = "{'type': 'FillHole', 'view': 0, 'missing': 1}";
        ZyzzyvaScript retried = ZyzzyvaScript.asked().does("r1", "Order", ask(A)).does("c2", "Retransmit").does("r2", "Forward", retry);
        ZyzzyvaScript noticed = retried.does("r1", "ConfirmRequest", forwarded).does("r2", "NoticeHole", response("r1", 0, ab));
        written("fills-a-hole", "A lost request is repeated and forwarded, and a replica asks for the order before it.",
                noticed.does("r1", "FillHole", hole).does("r2", "Execute", response("r1", 0, a)).does("r1", "ConfirmRequest", forwarded)
                .does("r2", "Execute", response("r1", 0, ab)).does("r2", "AnswerAgain", retry));
        written("answers-what-it-has-not-executed", "A replica answers a repeated request that is new to it.",
                retried.does("r2", "AnswerAgain", retry));
        written("orders-as-a-backup", "A backup orders a forwarded request.", retried.does("r2", "ConfirmRequest", forwarded));
        written("sees-a-hole-in-the-next-order", "A replica asks for the order that it has just got.",
                retried.does("r2", "NoticeHole", response("r1", 0, a)));
        written("fills-a-hole-as-a-backup", "A backup repeats an order.",
                noticed.does("r3", "Execute", response("r1", 0, a)).does("r3", "FillHole", hole));
        String later = "{'type': 'FillHole', 'view': 1, 'missing': 1}";
        written("fills-a-hole-of-a-later-view", "The primary answers a FillHole from a view that has not begun.",
                retried.betrays("r4", later).does("r1", "FillHole", later));

        String proof = message("Proof", "orders", set(execution("r1", 0, history(B)), execution("r1", 0, ab)));
        written("proves-misbehaviour", "The primary orders a request in two ways, and one replica that sees both reports to the next.",
                ZyzzyvaScript.asked().betrays("r1", proof).does("r2", "ReceiveProof", proof).gathered("r2", report("r2", 1, 0, NONE)));
        String consistent = message("Proof", "orders", set(execution("r1", 0, a), execution("r1", 0, ab)));
        written("believes-a-proof-of-two-requests", "A traitor passes two orders of a loyal primary off as a proof.",
                noticed.betrays("r4", consistent).does("r2", "ReceiveProof", consistent));
        String single = message("Proof", "orders", set(execution("r1", 0, a)));
        written("believes-a-proof-of-one-order", "A traitor passes one order of a loyal primary off as a proof.",
                retried.betrays("r4", single).does("r2", "ReceiveProof", single));
        String own = message("Proof", "orders", set(execution("r4", 0, history(B)), execution("r4", 0, ab)));
        written("believes-a-proof-against-a-backup", "A traitor passes two answers of its own off as a proof.",
                ZyzzyvaScript.asked().betrays("r4", own).does("r2", "ReceiveProof", own));
        String empty = message("Proof", "orders", set(execution("r1", 0, NONE), execution("r1", 0, a)));
        written("believes-a-proof-with-an-empty-order", "A replica accepts a proof in which one order has no request.",
                ZyzzyvaScript.asked().betrays("r1", empty).does("r2", "ReceiveProof", empty));
        honest("accepts-a-proof", ZyzzyvaScript.asked().betrays("r1", proof).does("r1", "ReceiveProof", proof));

        String[] reports = {report("r1", 1, 0, NONE), report("r2", 1, 0, NONE), report("r4", 1, 0, NONE)};
        ZyzzyvaScript begun = ZyzzyvaScript.asked().toViewOne("r4", reports)
                .each(List.of("r2", "r4"), "BeginView", newView("r2", 1, reports));
        written("orders-before-the-view-is-confirmed", "A primary orders a request when two replicas have begun its view.",
                begun.does("r2", "ReceiveViewConfirm", viewConfirm("r4", 1, NONE)).does("r2", "Order", ask(A)));
        written("sees-a-hole-before-the-view-is-confirmed", "A replica asks for an order when it has no confirmation but its own.",
                ZyzzyvaScript.asked().toViewOne("r4", reports).begun("r2", "r4", "r1", newView("r2", 1, reports), 1, NONE)
                .does("r3", "BeginView", newView("r2", 1, reports)).does("r2", "Order", ask(A)).does("r2", "Order", ask(B))
                .does("r3", "NoticeHole", response("r2", 1, ab)));
        written("believes-a-confirmation-of-another-history", "A replica counts a confirmation of a history that it has not begun with.",
                begun.betrays("r1", viewConfirm("r1", 1, a)).does("r2", "ReceiveViewConfirm", viewConfirm("r1", 1, a)));
        written("fills-a-hole-of-the-last-view", "The primary answers a FillHole from the previous view.",
                ZyzzyvaScript.asked().toViewOne("r4", reports).begun("r2", "r4", "r1", newView("r2", 1, reports), 1, NONE)
                .does("r2", "Order", ask(A)).betrays("r1", hole).does("r2", "FillHole", hole));
    }

    /** A checkpoint after two requests. */
    private void checkpointed() throws IOException {
        String a = history(A);
        String ab = history(A, B);
        List<String> three = List.of("r1", "r2", "r3");
        ZyzzyvaScript one = ZyzzyvaScript.asked().does("r1", "Order", ask(A)).each(List.of("r2", "r3"), "Execute", response("r1", 0, a));
        ZyzzyvaScript proposed = one.does("r1", "Order", ask(B)).each(List.of("r2", "r3"), "Execute", response("r1", 0, ab))
                .does("r1", "ProposeCheckpoint").does("r2", "ProposeCheckpoint").does("r3", "ProposeCheckpoint");
        ZyzzyvaScript stable = proposed;
        for (String from : three) {
            stable = stable.each(three, "ReceiveTentative", message("Tentative", "response", execution(from, 0, ab)));
        }
        for (String from : three) {
            stable = stable.does("r2", "ReceiveCheckpoint", message("Checkpoint", "commitment", commitment(from, 0, ab)));
        }
        written("proposes-a-stable-checkpoint", "A checkpoint becomes stable, and the replica proposes it again.",
                stable.does("r2", "ProposeCheckpoint"));
        written("proposes-a-checkpoint-too-early", "A replica proposes a checkpoint after one request of two.",
                one.does("r2", "ProposeCheckpoint"));
        written("collects-for-what-it-has-not-executed", "A replica collects answers for a checkpoint that is ahead of it.",
                proposed.does("r4", "ReceiveTentative", message("Tentative", "response", execution("r1", 0, ab))));
        String[] reports = {report("r1", 1, 0, ab), report("r2", 1, 0, ab), report("r3", 1, 0, ab)};
        String early = message("Checkpoint", "commitment", commitment("r1", 1, ab));
        written("counts-a-checkpoint-before-the-view-is-confirmed", "A replica counts a checkpoint of a view that it has only begun.",
                proposed.toViewOne("r3", reports).does("r2", "BeginView", newView("r2", 1, reports)).betrays("r1", early)
                .does("r2", "ReceiveCheckpoint", early));
        String between = message("Checkpoint", "commitment", commitment("r4", 0, a));
        written("believes-a-checkpoint-within-an-interval", "A replica counts a checkpoint after one request of two.",
                proposed.betrays("r4", between).does("r2", "ReceiveCheckpoint", between));
    }

    /** A replica that has committed treason takes no honest step. */
    private void doneByTraitors() throws IOException {
        ZyzzyvaScript first = ZyzzyvaScript.asked().betrays("r1");
        honest("orders", first.does("r1", "Order", ask(A)));
        honest("hates", first.does("r1", "Hate"));
        honest("counts-who-hates", first.does("r2", "Hate").does("r1", "ReceiveHate", hate("r2", 0)));
        ZyzzyvaScript stopped = ZyzzyvaScript.asked().hated(0, "r2", "r4");
        honest("gathers-reports", stopped.betrays("r2").gathered("r2", report("r4", 1, 0, NONE)));
        String[] reports = {report("r2", 1, 0, NONE), report("r3", 1, 0, NONE), report("r4", 1, 0, NONE)};
        honest("begins-a-view", stopped.does("r3", "Hate").does("r3", "ReceiveHate", hate("r2", 0)).gathered("r2", reports)
                .betrays("r4").does("r4", "BeginView", newView("r2", 1, reports)));
        written("first-of-two-traitors", "Of seven replicas two are traitors, and the first takes an honest step.",
                ZyzzyvaScript.NOTHING.betrays("r1").betrays("r2").does("r1", "Hate"), s -> s.nodes(10));
        written("two-traitors", "A second replica commits treason, and one may at most.", first.betrays("r4"));
    }

    private void honest(String what, ZyzzyvaScript script) throws IOException {
        written("traitor-" + what, "A traitor takes an honest step: it " + what.replace('-', ' ') + ".", script);
    }
}
