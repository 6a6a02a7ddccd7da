package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.minimise.Minimiser;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.trace.SentMessage;
import dev.synod.trace.Value;
import dev.synod.trace.reader.Mapping;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The messages of an event are those that its action adds to the network. */
@NullMarked
class SentMessagesTest {
    private static final Path MODULE = Path.of("src", "test", "resources", "specs", "Channels.tla");
    private static final String NODES = "{'Node':{'#set':['a','b','c']}}";
    private static final String ALL = "['pool','bag','fifo','inbox','parts']";
    private static final String NOTE = "[type |-> \"Note\", k |-> 1]";

    private static TestTrace trace(String network) {
        return TestTrace.of("Channels").constants(NODES).header("'self':'p','network':" + network);
    }

    private static TestTrace step(String action, String args, String... sent) {
        return trace(ALL).event("a", action, args, null).sent(String.join(",", sent));
    }

    private static String note(int k) {
        return "{'m':{'type':'Note','k':" + k + "}}";
    }

    private static String note(String to, int k) {
        return "{'to':" + to + "," + note(k).substring(1);
    }

    private static String reason(TestTrace trace) {
        return trace.diverges().closest().reason();
    }

    @Test
    void aSetTakesEachNewMessageAndAnyResend() {
        step("Post", "{'k':1}", note(1)).event("b", "Post", "{'k':1}", null).event("c", "Post", "{'k':1}", null)
                .sent(note(1) + "," + note(1)).isOk();
        assertThat(reason(step("Post", "{'k':1}")))
                .isEqualTo("the specification sends " + NOTE + ", and the code did not");
        assertThat(reason(step("Post", "{'k':2}", note(2), note(1))))
                .isEqualTo("the code sent " + NOTE + ", and the specification does not");
        assertThat(reason(step("Post", "{'k':1}", note(2))))
                .startsWith("the field k is 2 in the code and 1 in the specification");
    }

    @Test
    void aBagCountsCopies() {
        step("Put", "{'k':1}", note(1)).event("a", "Put", "{'k':1}", null).sent(note(1)).isOk();
        assertThat(reason(step("Put", "{'k':1}", note(1)).event("a", "Put", "{'k':1}", null)))
                .endsWith("the code did not");
        assertThat(reason(step("Put", "{'k':1}", note(1), note(1)))).endsWith("more often than the specification");
    }

    @Test
    void aChannelHasAnOrderAndAnAddressee() {
        step("Two", "{'q':'b'}", note("'b'", 1), note("'b'", 2)).isOk();
        assertThat(reason(step("Two", "{'q':'b'}", note("'b'", 2), note("'b'", 1)))).endsWith("in the opposite order");
        assertThat(reason(step("Two", "{'q':'b'}", note("'c'", 1), note("'b'", 2))))
                .isEqualTo("the code sent " + NOTE + " to \"c\", and the specification sends it to \"b\"");
        step("Two", "{'q':'a'}", note(1), note(2)).event("a", "Rotate", null, null).sent(note("'a'", 1)).isOk();
    }

    private static TestTrace links(String action, String args, String sent) {
        return TestTrace.of("Links").constants(NODES)
                .header("'self':'p','network':['link','wire','server','counted','inbox']")
                .event("a", action, args, null).sent(sent);
    }

    @Test
    void anActionThatTakesNothingCannotReplaceAMessageInFlight() {
        String twice = note(1) + "," + note(1);
        String surplus = "more often than the specification";
        assertThat(reason(step("Put", "{'k':1}", note(1)).event("a", "Put", "{'k':1}", null).sent(twice)))
                .endsWith(surplus);
        assertThat(reason(links("Count", null, note(1)).event("a", "Count", null, null).sent(twice))).endsWith(surplus);
        String all = note("['a','b','c']", 1);
        assertThat(reason(links("All", null, all).event("a", "All", null, null).sent(all + "," + note("'a'", 1))))
                .endsWith(surplus);
        step("Put", "{'k':1}", note(1)).event("a", "Post", "{'k':2}", null).sent(note(2) + "," + note(1)).diverges(2);
        step("Put", "{'k':1}", note(1)).event("a", null, null, null).keys("'stutter':true").sent(note(1)).diverges(2);
        step("Ask", "{'k':2}", "{'m':2}").event("a", "Ask", "{'k':0}", null).sent("{'m':2},{'m':0}").diverges(2);
    }

    @Test
    void anActionThatTakesAndAddsAnEqualMessageSendsIt() {
        links("Count", null, note(1)).event("a", "Again", null, null).sent(note(1)).isOk();
        assertThat(reason(links("Count", null, note(1)).event("a", "Again", null, null))).endsWith("the code did not");
        assertThat(reason(links("Count", null, note(1)).event("a", "Count", null, null).sent(note(1))
                .event("a", "Again", null, null).sent(note(1) + "," + note(1)))).endsWith("more often than the specification");
    }

    private static TestTrace wire(Path folder, String network, String action) {
        return TestTrace.of(folder, """
                ---- MODULE Wire ----
                EXTENDS Naturals, Sequences
                VARIABLE wire
                Init == wire = <<>>
                Put == wire' = Append(wire, 1)
                Act == %s
                Next == Put \\/ Act
                ====
                """.formatted(action)).header("'network':" + network).event("a", "Put", null, null).sent("{'m':1}");
    }

    @Test
    void anOperationThatIsNotUnderstoodMakesAnEqualMessageUnknown(@TempDir Path folder) {
        String rotate = "wire' = [i \\in 1..Len(wire) |-> wire[1 + (i % Len(wire))] + 0]";
        assertThat(wire(folder, "'wire'", rotate).event("a", "Act", null, null).sent("{'m':1}").isUnknown().reason())
                .contains("Wire.tla:6", "Write the send with");
        wire(folder, "'wire'", rotate).event("a", "Act", null, null).sent("{'m':2}").diverges();
    }

    @Test
    void anOmittedCopyIsUnknownIfTheOperationIsNotUnderstood(@TempDir Path folder) {
        String rotated = "Append(Tail(wire), Head(wire))";
        for (String action : List.of("wire' = [wire EXCEPT ![1] = 1]", "\\E next \\in {" + rotated + "} : wire' = next",
                "wire' = [i \\in 1..Len(wire) |-> IF i = Len(wire) THEN Head(wire) ELSE wire[i + 1]]")) {
            assertThat(wire(folder, "'wire'", action).event("a", "Act", null, null).isUnknown().reason())
                    .contains("1 stays in wire", "Wire.tla:6", "Write the send with");
        }
        String computed = "{'is':'SubSeq(wire, 1, Len(wire))','kind':'sequence'}";
        wire(folder, computed, "wire' = " + rotated).event("a", "Act", null, null).isUnknown();
        wire(folder, computed, "wire' = Tail(wire)").event("a", "Put", null, null).sent("{'m':1}").event("a", "Act", null, null).isOk();
        wire(folder, computed, "UNCHANGED wire").event("a", "Act", null, null).isOk();
    }

    @Test
    void anOperationThatOnlyAddsHidesNoCopy(@TempDir Path folder) {
        for (String next : List.of("[i \\in 1..(Len(wire) + 1) |-> IF i <= Len(wire) THEN wire[i] ELSE 2]",
                "CHOOSE x \\in {Append(wire, 2)} : TRUE")) {
            wire(folder, "'wire'", "wire' = " + next).event("a", "Act", null, null).sent("{'m':2}").isOk();
        }
        wire(folder, "'wire'", "wire' = [i \\in 1..(Len(wire) + 1) |-> IF i < Len(wire) THEN wire[i + 1] ELSE i]")
                .event("a", "Act", null, null).sent("{'m':2}").isUnknown();
    }

    @Test
    void aBagThatIsRebuiltWithLowerCountsSendsNothing(@TempDir Path folder) {
        String bag = "{'is':'wire','kind':'bag'}";
        wire(folder, bag, "wire' = [m \\in DOMAIN wire |-> IF m = 2 THEN wire[m] - 1 ELSE wire[m]]").event("a", "Act", null, null).isOk();
        wire(folder, bag, "wire' = [m \\in DOMAIN wire |-> (wire[m] - 1) + 1]").event("a", "Act", null, null).isUnknown();
    }

    @Test
    void aNetworkOfIntegersHasOneKind(@TempDir Path folder) {
        String put = "wire' = Append(wire, 1)";
        wire(folder, "'wire'", put).event("a", "Act", null, null).sent("{'m':2}").diverges();
        assertThat(wire(folder, "'SubSeq(wire, 1, Len(wire))'", put).isUnknown().reason()).contains("both a sequence and a bag", "kind");
        wire(folder, "{'is':'SubSeq(wire, 1, Len(wire))','kind':'sequence'}", put).isOk();
    }

    @Test
    void aCountThatIsLoweredAndRaisedMaySendACopy(@TempDir Path folder) {
        wire(folder, "{'is':'wire','kind':'bag'}", "wire' = [wire EXCEPT ![1] = (@ - 1) + 1]").event("a", "Act", null, null)
                .sent("{'m':1}").isUnknown();
    }

    @Test
    void aLostMessageIsOneOfABranchWhoseGuardHolds(@TempDir Path folder) {
        String lossy = "{'is':'wire','drops':true}";
        for (String action : List.of("wire' = Append(wire, 2) \\/ UNCHANGED wire \\/ (wire = <<>> /\\ wire' = Append(wire, 3))",
                "wire' = wire \\o (IF Len(wire) > 0 THEN <<>> ELSE <<2>>)", "wire' = IF Len(wire) > 0 THEN wire ELSE Append(wire, 2)")) {
            wire(folder, lossy, action).event("a", "Act", null, null).sent("{'m':2}").isOk();
            wire(folder, lossy, action).event("a", "Act", null, null).sent("{'m':3}").diverges();
            wire(folder, lossy, action).event("a", "Act", null, null).sent("{'m':2},{'m':2}").diverges();
        }
        trace("['bag',{'is':'pool','drops':true}]").event("a", "Put", "{'k':1}", null).sent(note(1) + "," + note(1)).diverges();
    }

    @Test
    void aStepThatIsLeftOutSendsWhatAStutteringStepMay() {
        step("Post", "{'k':1}", note(1)).event("a", "Rotate", null, null).sent(note(1)).keys("'optional':true").isOk();
        assertThat(reason(step("Rotate", null, note(1)).keys("'optional':true")))
                .endsWith("if the step is left out, the code sent " + NOTE + ", and the specification does not");
        step("Rotate", null, note(1)).keys("'ifEnabled':true").diverges();
        step("Rotate", null).keys("'ifEnabled':true").isOk();
        assertThat(reason(step("Put", "{'k':1}").keys("'ifEnabled':true"))).endsWith("the code did not");
    }

    @Test
    void aSendThatThrewMayNotHaveLeft() {
        String failed = "'failed':[" + note(1) + "]";
        step("Put", "{'k':1}", note(1), note(1)).keys(failed).isOk();
        assertThat(step("Put", "{'k':1}", note(1)).keys(failed).isUnknown().reason()).contains("the transport threw for " + NOTE);
        step("Put", "{'k':1}", note(1), note(1), note(1)).keys(failed).diverges();
        step("Put", "{'k':2}", note(1)).keys(failed).diverges();
    }

    @Test
    void keysThatAreRecordsOrSetsNameTheAddressee() {
        for (String action : List.of("Link", "Wire")) {
            links(action, "{'q':'b'}", note("'b'", 1)).isOk();
            assertThat(reason(links(action, "{'q':'b'}", note("'c'", 1)))).endsWith("sends it to \"b\"");
        }
    }

    @Test
    void aNodeMayBeATuple() {
        links("Serve", null, note("[['S',2]]", 1)).isOk();
        assertThat(reason(links("Serve", null, note("[['S',1]]", 1)))).endsWith("sends it to <<\"S\", 2>>");
    }

    @Test
    void aBroadcastReachesEveryAddressee() {
        step("Tell", "{'k':1}", note("['b','c']", 1)).isOk();
        assertThat(reason(step("Tell", "{'k':1}", note("'b'", 1))))
                .endsWith("to \"c\", and the code did not (it sent 1 of 2 messages)");
        String named = "{'is':'pool','to':'Node'}";
        trace(named).event("a", "Post", "{'k':1}", null).sent(note("['a','b','c']", 1)).isOk();
        trace(named).event("a", "Post", "{'k':1}", null).sent(note(1)).isOk();
        trace(named).event("a", "Post", "{'k':1}", null).sent(note("['a','b']", 1)).diverges();
    }

    @Test
    void integersAreMessagesAndFieldsAreNoAddressees() {
        step("Ask", "{'k':2}", "{'to':'b','m':2}").event("a", "Ask", "{'k':0}", null).sent("{'m':0}").isOk();
        assertThat(reason(step("Ask", "{'k':0}"))).isEqualTo("the specification sends 0, and the code did not");
    }

    @Test
    void messagesDetermineMissingArgumentsAndMayBePartial() {
        step("Post", null, note(2)).event("a", "Post", "{'k':2}", null).isOk();
        step("Two", "{'q':'b'}", "{'m':{'#partial':{'k':1}}}", "{'m':{'#partial':{'type':'Note'}}}").isOk();
        step("Two", "{'q':'b'}", "{'m':{'#partial':{'type':'Note'}}}", "{'m':{'#partial':{'k':0}}}").diverges();
    }

    @Test
    void anInterruptedStepMayOmitMessagesAndDropsExcusesNoOther() {
        step("Tell", "{'k':1}", note("'b'", 1)).keys("'interrupted':true").isOk();
        step("Tell", "{'k':1}", note("'b'", 2)).keys("'interrupted':true").diverges();
        trace("{'is':'pool','drops':true}").event("a", "Post", "{'k':1}", null).sent(note(1) + "," + note(2)).diverges();
        trace("{'is':'pool','drops':true}").event("a", "Post", "{'k':1}", null).sent(note(2)).diverges();
    }

    @Test
    @Tag("sweep")
    void aSecondOpinionDoesNotDisputeAWrongMessage() {
        step("Post", "{'k':1}").with(Replayer::withSecondOpinion).diverges();
    }

    @Test
    void whatIsNotCheckedIsSaid() {
        TestTrace unnamed = TestTrace.of("Channels").constants(NODES).event("a", "Post", "{'p':'a','k':1}", null);
        assertThat(unnamed.replay().weaknesses()).anyMatch(warning -> warning.contains("never sent goes unnoticed"));
        assertThat(unnamed.sent(note(1)).isMalformed()).contains("trace:2", "no network in the header");
        assertThat(trace("'pool'").event("a", "Post", "{'k':1}", null).sent(note("'b'", 1)).replay().warnings())
                .anyMatch(warning -> warning.contains("addressees of the sent messages are not checked"));
        assertThat(trace("{'allBut':[]}").event("a", "Post", "{'k':1}", null).replay().warnings())
                .anyMatch(warning -> warning.contains("may be the network"));
        assertThat(step("Post", "{'k':1}", note(1)).replay().weaknesses()).isEmpty();
    }

    @Test
    void addresseesThatEscapeTheCheckAreSaid() {
        assertThat(step("Post", "{'k':1}", note("'b'", 1)).replay().warnings())
                .as("another network has addressees")
                .anyMatch(warning -> warning.contains("addressees of the sent messages are not checked"));
        assertThat(step("Two", "{'q':'b'}", note(1), note(2)).replay().warnings())
                .anyMatch(warning -> warning.contains("logged without their addressee"));
        assertThat(step("Two", "{'q':'b'}", note("'b'", 1), note("'b'", 2)).replay().warnings())
                .noneMatch(warning -> warning.contains("addressee"));
        assertThat(trace("{'is':'pool','to':'Node \\\\ {node}'}").event("a", "Post", "{'k':1}", null).sent(note(1)).replay().warnings())
                .as("one message stands for a whole broadcast")
                .anyMatch(warning -> warning.contains("logged without their addressee"));
        assertThat(trace("{'is':'pool','to':'m.k'}").event("a", "Post", "{'k':1}", null).sent(note(1)).replay().warnings())
                .as("the message has its addressee")
                .noneMatch(warning -> warning.contains("addressee"));
    }

    @Test
    void aConstantIsNoNetworkAndAFunctionOfOtherValuesIsNoBag() {
        assertThat(trace("'{Note(k) : k \\\\in 0..2}'").event("a", "Post", "{'k':1}", null).sent(note(2)).isMalformed())
                .contains("is a constant", "The variables are pool");
        assertThat(trace("{'is':'fifo','kind':'bag'}").event("a", "Two", "{'q':'b'}", null).replay().verdict())
                .isInstanceOf(Verdict.Unknown.class).asString().contains("not a number of copies");
    }

    @Test
    void aWrongNetworkIsAnErrorOfTheHeader() {
        assertThat(trace("'pol'").event("a", "Post", "{'k':1}", null).isMalformed())
                .contains("trace:1", "names pol, which the specification does not have", "The variables are pool");
        assertThat(trace("'Len(parts.requests)'").event("a", "Post", "{'k':1}", null).isMalformed())
                .contains("not made of sets");
        assertThat(step("Post", "{'k':1}", "{'message':1}").isMalformed()).contains("trace:2", "in \"sent\"");
    }

    @Test
    void aRecordWithoutItsTypeGetsARemedy() {
        assertThat(reason(step("Post", "{'k':1}", "{'m':{'k':1}}"))).contains("typed(Message.class)");
    }

    private static Path file(Path folder, String name, String... events) throws IOException {
        String header = "{'format':'synod-trace/1','spec':'Channels','constants':" + NODES
                + ",'self':'p','observed':[],'network':" + ALL + "}\n";
        return Files.writeString(folder.resolve(name),
                (header + String.join("\n", events) + "\n{'end':true,'events':" + events.length + "}\n")
                .replace('\'', '"'));
    }

    private static String post(int n, String node, int k, String sent) {
        return "{'n':" + n + ",'node':'" + node + "','clock':{'" + node + "':" + n + "},'action':'Post','args':{'k':"
                + k + "},'sent':["
                + sent + "]}";
    }

    @Test
    void mergingFindsTheOrderInWhichASilentSendIsAResend(@TempDir Path folder) throws IOException {
        Path silent = file(folder, "a.ndjson", post(1, "a", 1, ""));
        try (Replayer replayer = Replayer.ofModule(MODULE)) {
            assertThat(replayer.replayMerged(List.of(silent, file(folder, "b.ndjson", post(1, "b", 1, note(1)))),
                    TraceFormats.OWN).verdict())
                    .isInstanceOf(Verdict.Ok.class);
            assertThat(replayer.replayMerged(List.of(silent, file(folder, "b.ndjson", post(1, "b", 2, note(2)))),
                    TraceFormats.OWN).verdict())
                    .isInstanceOf(Verdict.Diverged.class);
        }
    }

    @Test
    void mergingBlamesTheSenderAndNotTheLogThatWaits(@TempDir Path folder) throws IOException {
        String event = "{'n':1,'node':'%1$s','clock':{'%1$s':1},'action':'%2$s','args':{%3$s}}";
        Path waiting = file(folder, "a.ndjson", event.formatted("a", "Rotate", ""));
        Path silent = file(folder, "b.ndjson", event.formatted("b", "Two", "'q':'a'"));
        try (Replayer replayer = Replayer.ofModule(MODULE)) {
            for (List<Path> logs : List.of(List.of(waiting, silent), List.of(silent, waiting))) {
                assertThat(replayer.replayMerged(logs, TraceFormats.OWN).verdict()).isInstanceOfSatisfying(
                        Verdict.Diverged.class,
                        diverged -> assertThat(diverged.divergence().closest().reason()).contains("the code did not"));
            }
        }
    }

    @Test
    void aNetworkThatIsNamedTwiceCountsOnceOrIsRefused() {
        trace("['pool','pool']").event("a", "Post", "{'k':1}", null).sent(note(1)).isOk();
        ReplayResult twice = trace("['pool',{'is':'pool','drops':true}]").event("a", "Post", "{'k':1}", null).replay();
        assertThat(twice.exitCode()).isEqualTo(2);
        assertThat(twice.verdict().toString()).contains("names the network pool twice");
    }

    @Test
    void minimisingKeepsTheNetworkAndTheMessages(@TempDir Path folder) throws IOException {
        Path trace = file(folder, "run.ndjson", post(1, "a", 0, note(0)), post(2, "a", 1, note(2)));
        try (Replayer replayer = Replayer.ofModule(MODULE)) {
            Minimiser.Minimised small = new Minimiser(replayer, Minimiser.Limits.DEFAULT)
                    .minimise(trace, TraceFormats.OWN, replayer.replay(trace)).orElseThrow();
            assertThat(small.header().networks()).hasSize(5);
            assertThat(small.events()).singleElement().satisfies(event -> assertThat(event.sent())
                    .containsExactly(new SentMessage(List.of(),
                            Value.rec(Map.of("type", Value.of("Note"), "k", Value.of(2))))));
        }
    }

    private static ReplayResult mapped(Path folder, String keys, String... lines) throws IOException {
        return mappedWithArguments(folder, "Tell", keys, lines);
    }

    private static ReplayResult mappedWithArguments(Path folder, String action, String keys, String... lines)
            throws IOException {
        String mapping = "{'format':'synod-mapping/1','constants':" + NODES
                + ",'self':'p','network':'inbox','node':'/node','action':'/event',"
                + "'arguments':{'" + action + "':{'k':'/k'}}," + keys + "}";
        Path log = Files.writeString(folder.resolve("app.log"), (String.join("\n", lines) + "\n").replace('\'', '"'));
        try (Replayer replayer = Replayer.ofModule(MODULE)) {
            return replayer.replay(log, TraceFormats.of(Mapping.of(mapping.replace('\'', '"')
                    .getBytes(StandardCharsets.UTF_8), "m"), Map.of()));
        }
    }

    @Test
    void aMappingReadsTheMessagesInTheLineOfAStep(@TempDir Path folder) throws IOException {
        String keys = "'sent':[{'each':'/out','to':'/peer','fields':{'k':'/n'}}]";
        String line = "{'node':'a','event':'Tell','k':1,'out':[{'peer':'b','n':1},{'peer':'c','n':%d}]}";
        assertThat(mapped(folder, keys, line.formatted(1)).verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(mapped(folder, keys, line.formatted(2)).verdict()).isInstanceOf(Verdict.Diverged.class);
    }

    @Test
    void aLineThatOnlySendsNeedsNoArguments(@TempDir Path folder) throws IOException {
        String keys = "'rules':[{'when':{'/event':'send'},'sent':[{'to':'/to','m':'/m'}]}]";
        assertThat(mappedWithArguments(folder, "*", keys, "{'node':'a','event':'Tell','k':1}",
                "{'node':'a','event':'send','to':['b','c'],'m':{'type':'Note','k':1}}").verdict())
                .isInstanceOf(Verdict.Ok.class);
    }

    @Test
    void aMappingJoinsLinesThatOnlySendToTheLastStepOfTheirNode(@TempDir Path folder) throws IOException {
        String keys = "'end':{'/event':'stop'},'rules':[{'when':{'/event':'send'},'sent':[{'to':'/to','m':'/m'}]}]";
        String step = "{'node':'%s','event':'Tell','k':%d}";
        String send = "{'node':'%s','event':'send','to':%s,'m':{'type':'Note','k':%d}}";
        ReplayResult whole = mapped(folder, keys, step.formatted("a", 1), send.formatted("a", "'b'", 1),
                step.formatted("b", 2),
                send.formatted("a", "'c'", 1), send.formatted("b", "['a','c']", 2));
        assertThat(whole.verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(whole.events()).isEqualTo(2);
        assertThat(mapped(folder, keys, step.formatted("a", 1), send.formatted("a", "['b','c']", 1),
                step.formatted("b", 2),
                send.formatted("b", "'a'", 2), "{'event':'stop'}").verdict()).isInstanceOfSatisfying(Verdict.Diverged.class,
                        diverged -> assertThat(diverged.divergence().line()).isEqualTo(3));
        assertThat(mapped(folder, keys, step.formatted("a", 1), send.formatted("a", "'b'", 1)).verdict())
                .as("a log that lacks its end").isInstanceOf(Verdict.Ok.class);
        assertThat(mapped(folder, keys, step.formatted("a", 1), send.formatted("a", "'b'", 1), step.formatted("a", 2)).verdict())
                .as("a step that is not the last").isInstanceOf(Verdict.Diverged.class);
    }

    @Test
    void theMessagesOfARunsLastStepJoinThatRun(@TempDir Path folder) throws IOException {
        String step = "{'id':%1$d,'node':'a','event':'Tell','k':%1$d}";
        String send = "{'id':%1$d,'node':'a','event':'send','to':['b','c'],'m':{'type':'Note','k':%2$d}}";
        for (String by : List.of("", "'by':'/id',")) {
            String keys = "'ignore':['/id'],'runs':{" + by + "'last':{'/event':'Tell'}},"
                    + "'rules':[{'when':{'/event':'send'},'sent':[{'to':'/to','m':'/m'}]}]";
            assertThat(mapped(folder, keys, step.formatted(1), send.formatted(1, 1), step.formatted(2), send.formatted(2, 2)).verdict())
                    .isInstanceOf(Verdict.Ok.class);
            assertThat(mapped(folder, keys, step.formatted(1), send.formatted(1, 1), step.formatted(2), send.formatted(2, 1)).verdict())
                    .isInstanceOf(Verdict.Diverged.class);
        }
    }

    @Test
    void theAdviceForAMissingArrayOfMessagesWorks(@TempDir Path folder) throws IOException {
        String keys = "'sent':[{'each':%s,'m':'/m'}]";
        String line = "{'node':'a','event':'Tell','k':1}";
        String advice = "{\"at\":\"/out\",\"optional\":true}";
        assertThat(mapped(folder, keys.formatted("'/out'"), line).verdict().toString()).contains("\"each\":" + advice);
        assertThat(mapped(folder, keys.formatted(advice), line).verdict()).isInstanceOf(Verdict.Diverged.class);
    }
}
