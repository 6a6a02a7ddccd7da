package dev.synod.algorithms.byzantine.pbft;

import static dev.synod.algorithms.byzantine.pbft.PbftScript.NONE;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.NOTHING;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.ask;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.checkpoint;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.checkpointed;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.newView;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.reply;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.report;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.request;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.signedVote;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.viewChange;
import static dev.synod.algorithms.byzantine.pbft.PbftScript.vote;
import static dev.synod.recordings.Script.set;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Replicas with and without a traitor, and what not even a traitor can do. */
@AutoService(Recordings.class)
public final class PbftRecordings extends Recordings {

    private static final FaultPlan TREASON = FaultPlan.parse("delay=1..9,traitors=1");

    public PbftRecordings() {
        super("pbft");
    }

    @Override
    protected void record() throws IOException {
        write("three-phases", PbftLecture.trace(),
                "Three of four replicas order and execute a request.");
        good("calm", "Four replicas, all of them loyal, serve a client, and forget what led to a stable checkpoint.",
                s -> s.nodes(5).seed(1).steps(150));
        good("treason", "One of four replicas is a traitor; the others go to another view if they must, and serve the client.",
                s -> s.nodes(5).faults(TREASON).seed(2).steps(400));
        good("hasty", "Replicas give up one view after another for nothing; what was executed stays.",
                s -> s.nodes(5).policy("hasty").faults(FaultPlan.parse("loss=0.1,delay=1..20")).seed(3).steps(400));

        List<ObjectNode> base = events(s -> s.nodes(5).faults(TREASON).seed(2).steps(400));
        List<ObjectNode> calm = events(s -> s.nodes(5).seed(1).steps(150));
        tampered("forged-vote", calm, "A replica hears a commit that nobody has signed: the view in it was changed.",
                t -> says(first(t, is("ReceiveVote"), 3), "vote").put("view", 1));
        tampered("forged-signature", base, "A traitor signs for somebody else.", t -> {
            ObjectNode e = first(t, is("Betray").and(x -> !lies(x).isEmpty()), 0);
            ObjectNode lie = (ObjectNode) lies(e).get(0);
            lie.properties().forEach(field -> {
                if (field.getValue() instanceof ObjectNode statement) {
                    statement.put("by", e.get("node").asString().equals("p2") ? "p3" : "p2");
                }
            });
        });
        tampered("two-traitors", base, "A second replica commits a treason, where one may be a traitor.", t -> {
            String traitor = first(t, is("Betray"), 0).get("node").asString();
            ObjectNode e = first(after(t, "Betray"), is("ReceiveVote").and(x -> !x.get("node").asString().equals(traitor)), 0);
            renamed(e, "Betray");
            arg(e).remove("m");
            arg(e).putObject("said").putArray("#map");
        });
        tampered("executes-out-of-order", calm, "A replica gives the answer another number than that of the request.", t -> {
            ObjectNode e = first(t, is("Execute"), 1);
            ((ObjectNode) e.get("state").get("service")).put("n", 7);
        });
        tampered("believes-what-it-was-not-told", calm, "A client believes another number than its replies have.", t -> {
            ObjectNode e = first(t, is("Accept"), 0);
            arg(e).put("n", 2);
            state(e).put("answer", 2);
        });
        forged();
        ordered();
        executed();
        checkpoints();
        changed();
        answered();
        mutant("reportsNothingPrepared", "A replica keeps no proof of what it has prepared.");
        mutant("believesTheNewPrimary", "A replica believes a primary that begins its view with something else than it must.");
    }

    private void written(String name, String about, PbftScript script) throws IOException {
        written(name, about, script, s -> s.nodes(5));
    }

    /** The traitor p4 begins with a message in which something is signed by somebody who never said it. */
    private void forged() throws IOException {
        String vote = signedVote("p1", "prePrepare", 0, 1, NONE);
        String asks = signedVote("p4", "prePrepare", 0, 1, request(1));
        forged("request", ask(request(1)));
        forged("order", message(vote));
        forged("ordered-request", message(asks));
        forged("reply", reply("p1", 1, 1));
        forged("checkpoint", checkpointed(checkpoint("p1", 2)));
        forged("report", viewChange(report("p1", 1)));
        forged("reported-checkpoint", viewChange(report("p4", 1, set(checkpoint("p1", 2)), set())));
        forged("reported-vote", viewChange(report("p4", 1, set(), set(vote))));
        forged("reported-request", viewChange(report("p4", 1, set(), set(asks))));
        forged("beginning", newView("p1", 1, set(), set()));
        forged("gathered-report", newView("p4", 3, set(report("p1", 3)), set()));
        forged("renewed-vote", newView("p4", 3, set(), set(vote)));
        forged("renewed-request", newView("p4", 3, set(), set(asks)));
    }

    private void forged(String what, String message) throws IOException {
        written("forged-" + what, "A traitor forges a signature: " + what.replace('-', ' ') + ".", NOTHING.betrays("p4", message));
    }

    private static String message(String vote) {
        return "{'type': 'Vote', 'vote': " + vote + "}";
    }

    /** What must not be ordered, repeated or heard, each for one condition. */
    private void ordered() throws IOException {
        String first = request(1);
        PbftScript asked = NOTHING.asks(1);
        written("orders-before-its-view", "The next primary orders a request before it has begun its view.",
                asked.number("p2", "ChangeView", "v", 1).does("p2", "PrePrepare", ask(first)));
        written("orders-twice", "The primary gives a request two numbers.",
                asked.does("p1", "PrePrepare", ask(first)).does("p1", "PrePrepare", ask(first)));
        written("orders-what-is-executed", "The primary orders a request again when all that led to it is forgotten.",
                PbftScript.stable().does("p1", "PrePrepare", ask(request(2))));
        written("orders-beyond-the-window", "The primary orders a fifth request, and no checkpoint is stable.",
                NOTHING.served(1).served(2).served(3).served(4).asks(5).does("p1", "PrePrepare", ask(request(5))));
        written("repeats-a-request", "A traitor repeats what a client has asked.", asked.betrays("p4", ask(first)));
        written("awaits-itself", "The primary waits for the primary.", asked.does("p1", "AwaitPrimary", ask(first)));

        repeated("a-number-beyond-the-window", "a number after the window", "p1", "prePrepare", 0, 5);
        repeated("number-zero", "the number 0", "p1", "prePrepare", 0, 0);
        repeated("what-is-no-order", "what the primary was told, as it says", "p1", "prepare", 0, 1);
        repeated("an-order-of-a-later-view", "an order of a view that has not begun", "p1", "prePrepare", 4, 1);
        repeated("an-order-of-a-backup", "what another than the primary orders", "p4", "prePrepare", 0, 1);
        written("repeats-two-orders", "A backup repeats two orders for the same number.", asked
                .betrays("p1", vote("p1", "prePrepare", 0, 1, first), vote("p1", "prePrepare", 0, 1, NONE))
                .does("p2", "Prepare", vote("p1", "prePrepare", 0, 1, first)).does("p2", "Prepare", vote("p1", "prePrepare", 0, 1, NONE)));

        heard("a-number-beyond-the-window", "a number after the window", asked, "prepare", 0, 5);
        heard("number-zero", "the number 0", asked, "prepare", 0, 0);
        heard("an-order", "an order, as if it were a vote", asked, "prePrepare", 0, 1);
        heard("a-later-view", "a view that has not begun", asked, "prepare", 1, 1);
        heard("its-next-view", "the view to which it goes and that has not begun", asked.number("p2", "ChangeView", "v", 1),
                "prepare", 1, 1);
        written("commits-without-an-order", "A backup commits what it has not heard from the primary.",
                asked.does("p1", "PrePrepare", ask(first))
                .does("p3", "Prepare", vote("p1", "prePrepare", 0, 1, first)).does("p2", "ReceiveVote", vote("p3", "prepare", 0, 1, first))
                .number("p2", "Commit", "n", 1));
    }

    /** The backup p2 repeats what a traitor says. */
    private void repeated(String what, String about, String traitor, String phase, int view, int n) throws IOException {
        String vote = vote(traitor, phase, view, n, request(1));
        written("repeats-" + what, "A backup repeats " + about + ".", NOTHING.asks(1).betrays(traitor, vote).does("p2", "Prepare", vote));
    }

    /** The backup p2 hears the vote of the traitor p4. */
    private void heard(String what, String about, PbftScript before, String phase, int view, int n) throws IOException {
        String vote = vote("p4", phase, view, n, request(1));
        written("hears-a-vote-for-" + what, "A backup hears a vote for " + about + ".",
                before.betrays("p4", vote).does("p2", "ReceiveVote", vote));
    }

    /** What must not be executed, or be taken for a checkpoint. */
    private void executed() throws IOException {
        String first = request(1);
        written("executes-nothing", "A replica executes what nobody has ordered.", NOTHING.does("p2", "Execute"));
        written("executes-without-its-own-commit", "A replica has heard that all others commit, and executes what it has not prepared.",
                NOTHING.asks(1).committed(List.of("p1", "p3", "p4"), 1, 1).does("p2", "Prepare", vote("p1", "prePrepare", 0, 1, first))
                        .does("p2", "ReceiveVote", vote("p1", "commit", 0, 1, first))
                        .does("p2", "ReceiveVote", vote("p3", "commit", 0, 1, first))
                        .does("p2", "ReceiveVote", vote("p4", "commit", 0, 1, first)).does("p2", "Execute"));
        PbftScript stable = PbftScript.stable();
        written("awaits-what-is-executed", "A backup waits for the primary to order what it has executed.",
                stable.does("p2", "AwaitPrimary", ask(first)));
        written("answers-an-older-request", "A replica is asked again for a request before the last, and answers for that.",
                stable.does("p2", "AnswerAgain", ask(first)));
        written("answers-before-it-has-executed", "A replica answers a request that it has not executed.",
                NOTHING.asks(1).does("p2", "AnswerAgain", ask(first)));
        written("hears-of-an-old-checkpoint", "A replica keeps a checkpoint that is stable already.",
                stable.does("p1", "ReceiveCheckpoint", checkpointed(checkpoint("p2", 2))));
        written("stabilizes-nothing", "A replica has heard of no checkpoint, and takes one for stable.", NOTHING.does("p2", "Stabilize"));

        PbftScript four = NOTHING.served(1).served(2).served(3).served(4);
        for (int n : List.of(2, 4)) {
            four = four.does("p1", "ReceiveCheckpoint", checkpointed(checkpoint("p2", n)))
                    .does("p1", "ReceiveCheckpoint", checkpointed(checkpoint("p3", n)));
        }
        written("reports-the-last-checkpoint",
                "A replica hears of two checkpoints before it looks whether they are stable, and reports the last.",
                four.does("p1", "Stabilize").number("p1", "ChangeView", "v", 1).reported("p2", report("p1", 1,
                        set(checkpoint("p1", 4), checkpoint("p2", 4), checkpoint("p3", 4)), set())));

        written("stabilizes-the-first", "A checkpoint follows each request, and the first becomes stable.", NOTHING.executed(1)
                .does("p1", "ReceiveCheckpoint", checkpointed(checkpoint("p2", 1)))
                .does("p1", "ReceiveCheckpoint", checkpointed(checkpoint("p3", 1)))
                .does("p1", "Stabilize"), s -> s.nodes(5).option("interval", "1"));

        // The next view goes on from the checkpoint, also where it was missed.
        String proof = set(checkpoint("p1", 2), checkpoint("p2", 2), checkpoint("p3", 2));
        String[] reports = {report("p2", 1, proof, set()), report("p3", 1, proof, set()), report("p4", 1)};
        written("goes-on-from-a-checkpoint",
                "A replica that has missed two requests enters the next view, which goes on from the checkpoint "
                + "behind them, and can answer.", stable.gone(1, List.of("p2", "p3", "p4"), reports[1], reports[2]).begins("p2", reports)
                .each(List.of("p3", "p4"), "ReceiveNewView", newView("p2", 1, set(reports), set()))
                .does("p4", "AnswerAgain", ask(request(2)))
                .answered(2, "p4", "p1").asks(3).does("p2", "PrePrepare", ask(request(3)))
                .each(List.of("p3", "p4"), "Prepare", vote("p2", "prePrepare", 1, 3, request(3))));
    }

    /** Of two requests that were executed the checkpoint is stable for one replica alone, and the next view begins without its report. */
    private void checkpoints() throws IOException {
        String proof = set(checkpoint("p1", 2), checkpoint("p2", 2), checkpoint("p3", 2));
        String prepared = set(IntStream.of(1, 2).boxed().flatMap(n -> Stream.of(signedVote("p1", "prePrepare", 0, n, request(n)),
                signedVote("p2", "prepare", 0, n, request(n)), signedVote("p3", "prepare", 0, n, request(n)))).toArray(String[]::new));
        String votes = set(signedVote("p2", "prePrepare", 1, 1, request(1)), signedVote("p2", "prePrepare", 1, 2, request(2)));
        PbftScript executed = NOTHING.served(1).executed(2);
        for (String p : List.of("p2", "p3")) {
            String other = p.equals("p2") ? "p3" : "p2";
            String[] reports = {report("p1", 1, set(), prepared), report(other, 1, set(), prepared), report("p4", 1)};
            PbftScript begun = executed.does(p, "ReceiveCheckpoint", checkpointed(checkpoint("p1", 2)))
                    .does(p, "ReceiveCheckpoint", checkpointed(checkpoint(other, 2))).does(p, "Stabilize")
                    .gone(1, List.of("p2", "p1", "p3", "p4"), reports[0], reports[2]);
            begun = (p.equals("p2") ? begun.reported("p2", reports[1]) : begun).begins("p2", reports);
            written(p.equals("p2") ? "begins-and-keeps-its-checkpoint" : "enters-and-keeps-its-checkpoint",
                    "A replica alone knows of a stable checkpoint, and keeps it when the next view begins without its report.",
                    (p.equals("p2") ? begun : begun.does("p3", "ReceiveNewView", newView("p2", 1, set(reports), votes)))
                            .number(p, "ChangeView", "v", 5).reported("p4", report(p, 5, proof, set())));
        }
        String[] reports = {report("p4", 3), report("p2", 3, proof, set()), report("p3", 3, proof, set())};
        written("begins-with-the-checkpoint-of-others",
                "A primary that has missed two requests begins its view with the checkpoint behind them, "
                + "and can answer.", PbftScript.stable().gone(3, List.of("p4", "p2", "p3"), reports[1], reports[2]).begins("p4", reports)
                .does("p4", "AnswerAgain", ask(request(2))));
    }

    /** How a view begins, and how it must not. */
    private void changed() throws IOException {
        String first = request(1);
        String[] empty = {report("p2", 1), report("p3", 1), report("p4", 1)};
        List<String> others = List.of("p2", "p3", "p4");
        PbftScript gone = NOTHING.asks(1).gone(1, others, empty[1], empty[2]);
        PbftScript begun = gone.begins("p2", empty);
        String beginning = newView("p2", 1, set(empty), set());
        PbftScript entered = begun.does("p3", "ReceiveNewView", beginning);
        written("goes-to-its-own-view", "A replica gives up its view for the same one.", NOTHING.number("p2", "ChangeView", "v", 0));
        written("hears-its-own-report", "A replica hears its own report.", gone.reported("p2", empty[0]));
        written("hears-a-report-for-its-view", "A replica hears a report for the view in which it takes part.",
                entered.reported("p3", empty[2]));
        written("hears-a-report-for-an-older-view", "A replica that goes to view 2 hears a report for view 1.",
                gone.number("p3", "ChangeView", "v", 2).reported("p3", empty[2]));
        written("begins-twice", "A primary begins its view again.", begun.begins("p2", empty));
        written("begins-with-two-reports", "A primary begins its view with two reports.", gone.begins("p2", empty[0], empty[1]));
        written("begins-with-a-report-for-another-view", "A primary begins its view with a report for view 5, which is its own, too.",
                NOTHING.gone(1, List.of("p2", "p3"), empty[1]).number("p4", "ChangeView", "v", 5).reported("p2", report("p4", 5))
                        .begins("p2", empty[0], empty[1], report("p4", 5)));
        written("enters-a-view-twice", "A backup enters the view in which it takes part.", entered.does("p3", "ReceiveNewView", beginning));
        written("enters-an-older-view", "A backup that goes to view 2 enters view 1.",
                begun.number("p3", "ChangeView", "v", 2).does("p3", "ReceiveNewView", beginning));
        String anothers = newView("p4", 1, set(empty), set());
        written("enters-a-view-that-a-backup-begins", "A backup enters a view that another than its primary begins.",
                gone.betrays("p4", anothers).does("p3", "ReceiveNewView", anothers));
        String early = newView("p2", 1, set(empty[0], empty[1]), set());
        written("enters-a-view-with-two-reports", "A backup enters a view that its primary begins with two reports.",
                gone.betrays("p2", early).does("p3", "ReceiveNewView", early));
        String old = vote("p2", "prePrepare", 0, 1, first);
        written("repeats-an-order-of-the-last-view", "A backup repeats what the primary says of the view before.",
                entered.betrays("p2", old).does("p3", "Prepare", old));
        String ahead = vote("p2", "prePrepare", 1, 1, first);
        written("repeats-an-order-before-the-view-begins", "A backup repeats what the next primary orders before it has begun its view.",
                gone.betrays("p2", ahead).does("p3", "Prepare", ahead));
        String late = vote("p4", "prepare", 0, 1, first);
        written("hears-a-vote-of-the-last-view", "A backup hears a vote of the view before.", entered.betrays("p4", late)
                .does("p3", "ReceiveVote", late));

        String misused = newView("p2", 5, set(empty), set());
        written("enters-a-view-with-reports-for-another", "A backup enters view 5, which its primary begins with the reports for view 1.",
                gone.betrays("p2", misused).does("p3", "ReceiveNewView", misused));

        written("traitor-begins-its-view", "A traitor takes an honest step: it begins its view.", gone.betrays("p2").begins("p2", empty));
        written("traitor-enters-a-view", "A traitor takes an honest step: it enters a view.",
                begun.betrays("p3").does("p3", "ReceiveNewView", beginning));
        written("enters-a-view-for-a-report", "A backup takes a report for the beginning of a view.",
                gone.does("p3", "ReceiveNewView", viewChange(empty[0])));

        String again = signedVote("p2", "prePrepare", 1, 1, first);
        String since = set(again, signedVote("p3", "prepare", 1, 1, first), signedVote("p4", "prepare", 1, 1, first));
        written("reports-again-in-its-view", "A replica that takes part in its view reports for it again, with what it has prepared there.",
                entered.does("p4", "ReceiveNewView", beginning).does("p2", "PrePrepare", ask(first))
                .each(List.of("p3", "p4"), "Prepare", message(again))
                        .does("p3", "ReceiveVote", vote("p4", "prepare", 1, 1, first)).number("p3", "Commit", "n", 1)
                        .does("p3", "Retransmit")
                        .reported("p1", report("p3", 1, set(), since)));

        // What is reported and proves nothing.
        String unsigned = set(signedVote("p4", "prePrepare", 0, 1, first), signedVote("p2", "prepare", 0, 1, first),
                signedVote("p3", "prepare", 0, 1, first));
        passedOver("what-the-primary-has-not-signed", "A traitor reports votes for a request, and its own in the place of the primary's.",
                NOTHING.asks(1).does("p1", "PrePrepare", ask(first))
                .each(List.of("p2", "p3"), "Prepare", vote("p1", "prePrepare", 0, 1, first)),
                report("p4", 1, set(), unsigned), "p4");
        passedOver("what-is-not-prepared", "A traitor reports what it has ordered, and nobody has repeated.", NOTHING.asks(1),
                report("p1", 1, set(), set(signedVote("p1", "prePrepare", 0, 1, first))), "p1");

        // p1 leaves number 1 out.
        String order = signedVote("p1", "prePrepare", 0, 2, first);
        String proof = set(order, signedVote("p2", "prepare", 0, 2, first), signedVote("p3", "prepare", 0, 2, first));
        String[] gap = {report("p2", 1, set(), proof), report("p3", 1), report("p4", 1)};
        String votes = set(signedVote("p2", "prePrepare", 1, 1, NONE), signedVote("p2", "prePrepare", 1, 2, first));
        written("fills-a-gap", "A request was prepared as number 2 and nothing as number 1: the next view begins with the null request.",
                NOTHING.asks(1).betrays("p1", message(order)).each(List.of("p2", "p3"), "Prepare", message(order))
                        .does("p2", "ReceiveVote", vote("p3", "prepare", 0, 2, first)).number("p2", "Commit", "n", 2)
                        .gone(1, others, gap[1], gap[2]).begins("p2", gap)
                        .each(List.of("p3", "p4"), "ReceiveNewView", newView("p2", 1, set(gap), votes)));

        // Number 1 was prepared in both views, and differently.
        String none = signedVote("p1", "prePrepare", 0, 1, NONE);
        String earlier = set(none, signedVote("p2", "prepare", 0, 1, NONE), signedVote("p4", "prepare", 0, 1, NONE));
        String[] one = {report("p1", 1), report("p2", 1), report("p3", 1)};
        String later = set(again, signedVote("p3", "prepare", 1, 1, first), signedVote("p1", "prepare", 1, 1, first));
        String[] two = {report("p1", 2), report("p3", 2, set(), later), report("p4", 2, set(), earlier)};
        written("keeps-what-was-prepared-later", "The null request was prepared in view 0 and another in view 1: view 2 begins with that.",
                NOTHING.asks(1).betrays("p1", message(none)).each(List.of("p2", "p4"), "Prepare", message(none))
                        .does("p4", "ReceiveVote", vote("p2", "prepare", 0, 1, NONE)).number("p4", "Commit", "n", 1)
                        .betrays("p1", viewChange(one[0]), viewChange(two[0]), vote("p1", "prepare", 1, 1, first))
                        .gone(1, List.of("p2", "p3"), one[0], one[2]).begins("p2", one)
                        .does("p3", "ReceiveNewView", newView("p2", 1, set(one), set())).does("p2", "PrePrepare", ask(first))
                        .does("p3", "Prepare", message(again)).does("p3", "ReceiveVote", vote("p1", "prepare", 1, 1, first))
                        .number("p3", "Commit", "n", 1)
                        .gone(2, List.of("p3", "p4"), two[0], two[2]).begins("p3", two)
                        .does("p4", "ReceiveNewView", newView("p3", 2, set(two), set(signedVote("p3", "prePrepare", 2, 1, first)))));
    }

    /** View 1 begins with nothing, whatever the traitor reports. */
    private void passedOver(String what, String about, PbftScript before, String report, String traitor) throws IOException {
        String[] reports = {report("p2", 1), report("p3", 1), report};
        written("passes-over-" + what, about + " The next view begins without it.", before.betrays(traitor, viewChange(report))
                .gone(1, List.of("p2", "p3"), reports[1], report).begins("p2", reports)
                .does("p3", "ReceiveNewView", newView("p2", 1, set(reports), set())));
    }

    /** What a client must not do. */
    private void answered() throws IOException {
        PbftScript asked = NOTHING.asks(1);
        PbftScript served = NOTHING.served(1);
        written("asks-before-it-is-answered", "A client makes its next request before it has an answer.", asked.asks(2));
        written("asks-the-same-again", "A client gives its next request the number of the last.", served.asks(1));
        written("repeats-no-request", "A client that has not asked asks again.", NOTHING.does("p5", "AskAgain"));
        written("repeats-what-is-answered", "A client that has its answer asks again.", served.does("p5", "AskAgain"));
        written("hears-a-reply-too-late", "A client that has its answer hears another reply.",
                served.does("p5", "ReceiveReply", reply("p3", 1, 1)));
        written("hears-a-reply-too-early", "A client hears a reply to a request that it has not made.",
                asked.betrays("p4", reply("p4", 2, 1)).does("p5", "ReceiveReply", reply("p4", 2, 1)));
        written("hears-a-reply-to-the-last-request", "A client takes a reply to its last request for one to the next.",
                served.asks(2).does("p5", "ReceiveReply", reply("p3", 1, 1)));
        written("hears-anothers-reply", "A client hears a reply to another's request.", asked.does("p6", "Ask", "t", "1")
                .betrays("p4", reply("p4", 1, 1)).does("p6", "ReceiveReply", reply("p4", 1, 1)), s -> s.nodes(6).option("clients", "2"));
        PbftScript differ = asked.committed(List.of("p1", "p2", "p3"), 1, 1).does("p1", "Execute").betrays("p4", reply("p4", 1, 2))
                .does("p5", "ReceiveReply", reply("p1", 1, 1)).does("p5", "ReceiveReply", reply("p4", 1, 2));
        written("believes-the-lesser-of-two-replies", "A client hears two replies that differ, and believes one.",
                differ.number("p5", "Accept", "n", 1));
        written("believes-the-greater-of-two-replies", "A client hears two replies that differ, and believes the other.",
                differ.number("p5", "Accept", "n", 2));
        written("first-of-two-traitors", "Of seven replicas two are traitors, and the first takes an honest step.",
                NOTHING.betrays("p1").betrays("p2").number("p1", "ChangeView", "v", 1), s -> s.nodes(8));
        written("believes-one-replica", "A client believes what one replica says.",
                asked.betrays("p4", reply("p4", 1, 1)).does("p5", "ReceiveReply", reply("p4", 1, 1)).number("p5", "Accept", "n", 1));
    }

    /** What is signed in the message that the event receives. */
    private static ObjectNode says(ObjectNode event, String statement) {
        return arg(event, "m", statement, "says");
    }

    /** What a traitor says to the first to which it says something. */
    private static ArrayNode lies(ObjectNode event) {
        ArrayNode all = (ArrayNode) event.get("args").get("said").get("#map");
        return all.isEmpty() ? all : (ArrayNode) all.get(0).get(1).get("#set");
    }
}
