----------------------------- MODULE PaxosRules -----------------------------
(***************************************************************************)
(* What every Paxos and Multi-Paxos must obey, whatever its messages, its  *)
(* election and its storage.  A program logs these actions, and Synod      *)
(* checks each of them against the rules below.                            *)
(*                                                                         *)
(* Sources: Leslie Lamport, Paxos Made Simple, ACM SIGACT News 32(4),      *)
(* 2001, sections 2 and 3.  Only quorums of different phases must meet:    *)
(* Heidi Howard, Dahlia Malkhi and Alexander Spiegelman, Flexible Paxos,   *)
(* 2016.                                                                   *)
(*                                                                         *)
(* THE IDEA.  A value is chosen in a slot when a quorum has voted for one  *)
(* proposal of it.  A leader may propose a value only when no other value  *)
(* can be chosen in a lower ballot any more.  It need not say how it knows *)
(* that, so there are no messages here.  As in Voting, the rules look at   *)
(* all nodes at once.                                                      *)
(*                                                                         *)
(* The members are fixed, and no disk is lost.  Nothing is said about      *)
(* progress, the content of a snapshot, or where values come from.         *)
(*                                                                         *)
(* AnyPaxos is this module with majorities, and FlexiblePaxos with quorums *)
(* of given sizes.  The comment of a rule is the message when it fails.    *)
(***************************************************************************)
EXTENDS Integers, Sequences, TLC

CONSTANTS
  Node,           \* the members
  FirstSlot,      \* the number of the log's first slot
  Phase1Quorum,   \* the sets of nodes whose promises let a leader propose
  Phase2Quorum    \* the sets of nodes whose votes choose a value

ASSUME QuorumsMeet ==
  /\ \A Q \in Phase1Quorum \cup Phase2Quorum : Q \subseteq Node
  /\ \A Q \in Phase1Quorum, R \in Phase2Quorum : Q \cap R # {}

ASSUME SlotsAreNumbers == FirstSlot \in Nat

\* A ballot is an integer, or a list of integers such as <<round, node>>.  TLA+
\* cannot ask for the type of a value, so this looks at how it is printed.
Parts(b) == IF SubSeq(ToString(b), 1, 1) = "<" THEN b ELSE <<b>>

Ballot == {b \in Any : Parts(b) \in Seq(Int)}
Slot   == Nat
Value  == Any   \* a command, a batch of them, or a no-op; all of one type
Disk   == Any   \* a function from slots to pairs <<ballot, value>>

NoBallot == <<>>   \* lower than every other ballot

\* The order of a dictionary.
Precedes(x, y) ==
  \E i \in 1..Len(y) :
    /\ i =< Len(x) => x[i] < y[i]
    /\ \A j \in 1..(i - 1) : j =< Len(x) /\ x[j] = y[j]

Below(b, c) == Precedes(Parts(b), Parts(c))

VARIABLES
  promised,       \* the ballot below which a node will not vote in any slot
  slotPromised,   \* the same for one slot, at <<node, slot>>
  proposals,      \* all proposals ever made
  votes,          \* all votes ever cast
  applied,        \* the slot up to which a node's state machine has come
  outcomes        \* the values that any node has ever applied, with their slots

vars == <<promised, slotPromised, proposals, votes, applied, outcomes>>

Init ==
  /\ promised     = [a \in Node |-> NoBallot]
  /\ slotPromised = <<>>
  /\ proposals    = {}
  /\ votes        = {}
  /\ applied      = [a \in Node |-> FirstSlot - 1]
  /\ outcomes     = {}

SlotPromise(a, s) ==
  IF <<a, s>> \in DOMAIN slotPromised THEN slotPromised[a, s] ELSE NoBallot

Proposal(b, s, v) == [slot |-> s, bal |-> b, val |-> v]
Vote(a, p)        == [node |-> a, slot |-> p.slot, bal |-> p.bal, val |-> p.val]
ProposalsIn(s)    == {p \in proposals : p.slot = s}

HasPromised(a, b, s) == ~ Below(promised[a], b) \/ ~ Below(SlotPromise(a, s), b)

MayStillVote(a, p) ==
  ~ Below(p.bal, promised[a]) /\ ~ Below(p.bal, SlotPromise(a, p.slot))

Chosen(p) == \E Q \in Phase2Quorum : \A a \in Q : Vote(a, p) \in votes

\* Too many nodes have not voted for p, and never will.
Abandoned(p) ==
  \E Q \in Phase1Quorum :
    \A a \in Q : ~ (Vote(a, p) \in votes) /\ ~ MayStillVote(a, p)

-----------------------------------------------------------------------------
\* A node must not promise a ballot below one that it has promised or voted in.
PromiseRises(a, b) == ~ Below(b, promised[a])

\* Node a promises to vote in no ballot below b, in any slot.  It may repeat that.
Promise(a, b) ==
  /\ PromiseRises(a, b)
  /\ promised' = [promised EXCEPT ![a] = b]
  /\ UNCHANGED <<slotPromised, proposals, votes, applied, outcomes>>

\* A node must not promise a ballot below one that it has promised or voted in
\* for the same slot.
SlotPromiseRises(a, b, s) == ~ Below(b, SlotPromise(a, s))

\* The same promise, for slot s alone.
PromiseSlot(a, b, s) ==
  /\ SlotPromiseRises(a, b, s)
  /\ slotPromised' = (<<a, s>> :> b) @@ slotPromised
  /\ UNCHANGED <<promised, proposals, votes, applied, outcomes>>

-----------------------------------------------------------------------------
\* A ballot must have one value in each slot.  Two leaders may have used the
\* same ballot, or a leader has used its ballot or a slot again.
OneValueInABallot(b, s, v) == \A p \in ProposalsIn(s) : p.bal = b => p.val = v

\* A leader must not propose before a quorum has promised its ballot.
QuorumHasPromised(b, s) ==
  \E Q \in Phase1Quorum : \A a \in Q : HasPromised(a, b, s)

\* A leader must not propose a value while another one is chosen, or may still
\* be, in a lower ballot.  It must take over the value of the highest vote that
\* its quorum has cast in the slot.
NoOtherValueCanWin(b, s, v) ==
  \A p \in ProposalsIn(s) : p.val # v /\ ~ Below(b, p.bal) => Abandoned(p)

\* The leader of ballot b proposes v for slot s.  It may repeat that, and need
\* not wait for the slots before s.
Propose(b, s, v) ==
  /\ OneValueInABallot(b, s, v)
  /\ QuorumHasPromised(b, s)
  /\ NoOtherValueCanWin(b, s, v)
  /\ proposals' = proposals \cup {Proposal(b, s, v)}
  /\ UNCHANGED <<promised, slotPromised, votes, applied, outcomes>>

-----------------------------------------------------------------------------
HasVoted(a, b, s, v) == Vote(a, Proposal(b, s, v)) \in votes

\* A node must vote only for what a leader has proposed in that ballot and slot.
WasProposed(b, s, v) == \E p \in ProposalsIn(s) : p.bal = b /\ p.val = v

\* A node must not vote in a ballot below one that it has promised or voted in.
VoteKeepsPromise(a, b, s, v) == Below(b, promised[a]) => HasVoted(a, b, s, v)

\* A node must not vote in a ballot below one that it has promised or voted in
\* for the same slot.
VoteKeepsSlotPromise(a, b, s, v) ==
  Below(b, SlotPromise(a, s)) => HasVoted(a, b, s, v)

\* Node a votes.  A vote is also a promise: for all slots, or for its own slot
\* in a run that has promises for single slots.  Repeating a vote changes
\* nothing, even after a higher promise.
Accept(a, b, s, v) ==
  /\ WasProposed(b, s, v)
  /\ VoteKeepsPromise(a, b, s, v)
  /\ VoteKeepsSlotPromise(a, b, s, v)
  /\ votes' = votes \cup {Vote(a, Proposal(b, s, v))}
  /\ IF HasVoted(a, b, s, v) THEN UNCHANGED <<promised, slotPromised>>
     ELSE IF DOMAIN slotPromised = {}
     THEN promised' = [promised EXCEPT ![a] = b] /\ UNCHANGED slotPromised
     ELSE slotPromised' = (<<a, s>> :> b) @@ slotPromised /\ UNCHANGED promised
  /\ UNCHANGED <<proposals, applied, outcomes>>

-----------------------------------------------------------------------------
\* A node must apply each slot once, in order and without gaps.  A no-op counts.
AppliesInOrder(a, s) == s = applied[a] + 1

\* A node must apply only a value for which a quorum has voted in one ballot.
ValueIsChosen(s, v) == \E p \in ProposalsIn(s) : p.val = v /\ Chosen(p)

\* Node a applies a slot, however it has learnt the value: by counting votes,
\* from the leader, or by catching up.
Apply(a, s, v) ==
  /\ AppliesInOrder(a, s)
  /\ ValueIsChosen(s, v)
  /\ applied'  = [applied EXCEPT ![a] = s]
  /\ outcomes' = outcomes \cup {[slot |-> s, val |-> v]}
  /\ UNCHANGED <<promised, slotPromised, proposals, votes>>

\* A snapshot must cover only slots in which a value is chosen.
SnapshotIsChosen(a, s) ==
  \A t \in (applied[a] + 1)..s : \E p \in ProposalsIn(t) : Chosen(p)

\* Node a installs a snapshot of the slots up to s.  Taking a snapshot and
\* truncating a log are no steps.
Install(a, s) ==
  /\ SnapshotIsChosen(a, s)
  /\ applied' = [applied EXCEPT ![a] = s]
  /\ UNCHANGED <<promised, slotPromised, proposals, votes, outcomes>>

-----------------------------------------------------------------------------
\* A node must remember the highest ballot that it has promised or voted in.  It
\* must write that to its disk before it replies.
DiskKeepsPromise(a, b) == ~ Below(b, promised[a])

\* A node must not come back with slots that it has neither applied nor installed.
RestartSkipsNothing(a, s) == s =< applied[a]

\* Node a comes back with the promise b, and with the slots up to s applied.
Restart(a, b, s) ==
  /\ DiskKeepsPromise(a, b)
  /\ RestartSkipsNothing(a, s)
  /\ promised' = [promised EXCEPT ![a] = b]
  /\ applied'  = [applied EXCEPT ![a] = s]
  /\ UNCHANGED <<slotPromised, proposals, votes, outcomes>>

\* The entry <<ballot, value>> is the vote w, a later one, or the chosen value.
Covers(entry, w) ==
  \/ ~ Below(entry[1], w.bal) /\ WasProposed(entry[1], w.slot, entry[2])
  \/ ValueIsChosen(w.slot, entry[2])

\* A node must remember its last vote in each slot that it has not applied, or
\* else the chosen value.  It must write a vote to its disk before it replies.
DiskKeepsVotes(a, disk) ==
  \A w \in votes : w.node = a /\ w.slot > applied[a] =>
    w.slot \in DOMAIN disk /\ Covers(disk[w.slot], w)

\* After a restart, node a shows the votes on its disk.  Without this step, a
\* lost vote is found only when a leader overlooks it.
Recover(a, disk) == DiskKeepsVotes(a, disk) /\ UNCHANGED vars

-----------------------------------------------------------------------------
Next ==
  \/ \E a \in Node, b \in Ballot : Promise(a, b)
  \/ \E a \in Node, b \in Ballot, s \in Slot : PromiseSlot(a, b, s)
  \/ \E b \in Ballot, s \in Slot, v \in Value : Propose(b, s, v)
  \/ \E a \in Node, b \in Ballot, s \in Slot, v \in Value : Accept(a, b, s, v)
  \/ \E a \in Node, s \in Slot, v \in Value : Apply(a, s, v)
  \/ \E a \in Node, s \in Slot \cup {-1} : Install(a, s)
  \/ \E a \in Node, b \in Ballot, s \in Slot \cup {-1} : Restart(a, b, s)
  \/ \E a \in Node, disk \in Disk : Recover(a, disk)

Spec == Init /\ [][Next]_vars

\* No two nodes ever apply different values in a slot.
Agreement == \A x, y \in outcomes : x.slot = y.slot => x.val = y.val

\* A node's state machine has come only through slots in which a value is chosen.
AppliedAreChosen ==
  \A a \in Node : \A s \in FirstSlot..applied[a] : \E p \in ProposalsIn(s) : Chosen(p)

\* A ballot and a slot identify a proposal, so a reply need not repeat the value.
OneProposalPerBallot ==
  \A p, q \in proposals : p.slot = q.slot /\ p.bal = q.bal => p.val = q.val
=============================================================================
