----------------------------- MODULE RaftRules -----------------------------
(***************************************************************************)
(* What every Raft must obey, whatever its messages, pre-votes, batches    *)
(* and storage.  A program logs these actions, and Synod checks each of    *)
(* them against the rules below.                                           *)
(*                                                                         *)
(* Source: Diego Ongaro and John Ousterhout, In Search of an               *)
(* Understandable Consensus Algorithm, USENIX ATC 2014, section 5.         *)
(*                                                                         *)
(* THE IDEA.  A log is named by the term e and the index i of its last     *)
(* entry.  The nodes' logs are no variables: only what leaders have        *)
(* appended, and what nodes have acknowledged.  A leader's log is its own  *)
(* entries, and the points at which the earlier terms end in it.           *)
(*                                                                         *)
(* Logs are compared when a node leads, and not when it gets a vote.  That *)
(* admits a follower that truncates its log and then votes.  A wrong vote  *)
(* is therefore seen only if it elects a leader.  An acknowledgement names *)
(* no entry's term, which replies lack, so a wrong entry is seen when it   *)
(* is applied.                                                             *)
(*                                                                         *)
(* The members are fixed, and no disk is lost.  Nothing is said about      *)
(* progress, reads, or the content of a snapshot.                          *)
(*                                                                         *)
(* AnyRaft is this module with defaults for Learner and FirstIndex.  The   *)
(* comment of a rule is the message when it fails.                         *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, TLC

CONSTANTS
  Node,        \* All nodes, also the learners.  The members are fixed.
  Learner,     \* the nodes that count in no majority
  FirstIndex   \* the index of the first entry that a leader creates

Voter  == Node \ Learner
Quorum == {Q \in SUBSET Voter : Cardinality(Q) = Cardinality(Voter) \div 2 + 1}

\* Log a term as an integer from 0 on.  The first election is for term 1 or later.
Term == Nat

\* Log the term of the last entry as an integer.  For an empty log, any will do.
LastTerm == Int

\* Log an index as an integer.
Index == Int

\* Log commands, batches and no-ops all with one type, such as strings.
Value == Any

\* Log the name of the node that has the vote, or the empty string if none has.
StoredVote == Node \cup {""}

VARIABLES
  term,      \* the highest term in which a node has voted or acknowledged
  votes,     \* all votes ever cast
  first,     \* for each term with a leader, the index of its first own entry
  past,      \* for each such term, where the earlier terms end in its log
  match,     \* for each such term, the index that each node has acknowledged
  entries,   \* all entries that leaders have appended
  applied,   \* the index up to which a node's state machine has come
  outcomes   \* the values that any node has ever applied, with their indexes

vars == <<term, votes, first, past, match, entries, applied, outcomes>>

\* The entries with which a cluster starts count as committed in term 0.
IsInitial(i) == i < FirstIndex
TermOf(e, i) == IF IsInitial(i) THEN 0 ELSE e
IndexOf(i)   == IF IsInitial(i) THEN FirstIndex - 1 ELSE i
AtTheStart   == [a \in Node |-> FirstIndex - 1]

Init ==
  /\ term     = [a \in Node |-> 0]
  /\ votes    = {}
  /\ first    = (0 :> FirstIndex)
  /\ past     = (0 :> {})
  /\ match    = (0 :> AtTheStart)
  /\ entries  = {}
  /\ applied  = AtTheStart
  /\ outcomes = {}

Led               == DOMAIN first
Exists(e, i)      == \E x \in entries : x.index = i /\ x.term = e
Inherits(t, e, i) == \E p \in past[t] : p.term = e /\ i =< p.index
Has(t, e, i)      == e = t \/ Inherits(t, e, i)

Voted(n, t, c)        == [node |-> n, term |-> t, for |-> c] \in votes
VotedOnlyFor(a, t, c) == \A w \in votes : w.term = t /\ w.node = a => w.for = c
HasWon(a, t)          == \E Q \in Quorum : \A n \in Q : Voted(n, t, a)

(* Dropped: a later leader lacks the entry, so its own term never commits it.
   After: the first index at which term u is more recent than the log e, i.
   Covers: that log is as recent as all that node a has acknowledged before
   term t and must keep. *)

Dropped(e, i) == \E t \in Led : t > e /\ ~ Inherits(t, e, i)

After(u, e, i) == IF u = e THEN i + 1 ELSE first[u]

Covers(a, t, e, i) ==
  \A u \in Led :
    e =< u /\ u < t /\ match[u][a] >= After(u, e, i) => Dropped(u, After(u, e, i))

HoldsAnEntryOfTheTerm(n, t) == match[t][n] >= first[t]   \* figure 8 of the paper

Commits(t, x) ==
  /\ Has(t, x.term, x.index)
  /\ \E Q \in Quorum :
       \A n \in Q : match[t][n] >= x.index /\ HoldsAnEntryOfTheTerm(n, t)

Committed(x) == \E t \in Led : t >= x.term /\ Commits(t, x)

HasCommitted(i, v) == \E x \in entries : x.index = i /\ x.val = v /\ Committed(x)

-----------------------------------------------------------------------------
\* A node must not act in a term below one in which it has voted or acknowledged.
TermRises(a, t) == t >= term[a]

\* A node must vote for one candidate in a term.  A pre-vote is no vote.  If a
\* candidate may give up and vote for another, log its own vote just before Lead.
OneVoteInATerm(a, t, c) == VotedOnlyFor(a, t, c)

\* Node a votes in term t for c, which may be itself.  It may repeat that.
Vote(a, t, c) ==
  /\ TermRises(a, t)
  /\ OneVoteInATerm(a, t, c)
  /\ term'  = [term EXCEPT ![a] = t]
  /\ votes' = votes \cup {[node |-> a, term |-> t, for |-> c]}
  /\ UNCHANGED <<first, past, match, entries, applied, outcomes>>

-----------------------------------------------------------------------------
\* A term must have one leader, which must not lead it again after a restart.
\* Term 0 has none.
TermIsNew(t) == t \notin Led

\* A node must not lead before a majority of the fixed members, without learners,
\* has voted for it in that term.  Log its own vote too.
IsElected(a, t) == HasWon(a, t)

\* A leader's log must hold the entries with which the cluster starts.  Set the
\* constant FirstIndex to the index of the first entry that a leader creates.
HasInitialEntries(i) == i >= FirstIndex - 1

\* A log must end with an entry that the leader of its term has appended.  Log
\* Propose for every entry, also for a no-op and if the leader then steps down.
\* If the cluster starts with entries, set the constant FirstIndex.
WasAppended(e, i) == ~ IsInitial(i) => Exists(e, i)

\* A new leader's log must hold only entries of earlier terms.
EntriesAreOlder(t, e, i) == TermOf(e, i) < t

\* A leader's log must be as recent as what a majority of the fixed members had
\* acknowledged when it voted.  A voter has not compared the logs properly, or
\* has lost entries.
LeaderIsUpToDate(a, t, e, i) ==
  HasWon(a, t) =>
    \E Q \in Quorum :
      \A n \in Q : Voted(n, t, a) /\ Covers(n, t, TermOf(e, i), IndexOf(i))

\* Node a has won term t.  It, or the node that it appoints, leads with the log
\* e, i.
Lead(a, t, e, i) ==
  /\ TermIsNew(t)
  /\ IsElected(a, t)
  /\ HasInitialEntries(i)
  /\ WasAppended(e, i)
  /\ EntriesAreOlder(t, e, i)
  /\ LeaderIsUpToDate(a, t, e, i)
  /\ first' = (t :> i + 1) @@ first
  /\ past'  = (t :> past[TermOf(e, i)] \cup {[term |-> TermOf(e, i), index |-> i]}) @@ past
  /\ match' = (t :> AtTheStart) @@ match
  /\ UNCHANGED <<term, votes, entries, applied, outcomes>>

-----------------------------------------------------------------------------
\* Only an elected leader may create entries.  Log Lead first.  If the cluster
\* starts with entries, log no Propose for them, and set the constant FirstIndex.
HasALeader(t) == t > 0 /\ t \in Led

\* A leader must not create two entries at one index.  Log Propose once, and not
\* when an entry is sent again.
IndexIsNew(t, i) == ~ Exists(t, i)

\* A leader must create entries only at the end of its log.  Log Propose for
\* every entry, also for a no-op.
AppendsAtTheEnd(t, i) == t \in Led /\ i # first[t] => Exists(t, i - 1)

\* The leader of term t appends the value v at index i, perhaps only in memory.
Propose(t, i, v) ==
  /\ HasALeader(t)
  /\ IndexIsNew(t, i)
  /\ AppendsAtTheEnd(t, i)
  /\ entries' = entries \cup {[index |-> i, term |-> t, val |-> v]}
  /\ UNCHANGED <<term, votes, first, past, match, applied, outcomes>>

\* A node must not acknowledge more than its leader's log holds.  Log Propose
\* for every entry that a leader creates, also for a no-op.
WithinTheLeadersLog(t, i) == t \in Led /\ i >= first[t] => Exists(t, i)

\* Node a tells the leader of term t, which may be itself, that it has stored
\* that leader's log up to i.  Before Lead this only raises its term, since
\* inherited entries commit nothing.
Acknowledge(a, t, i) ==
  /\ TermRises(a, t)
  /\ WithinTheLeadersLog(t, i)
  /\ term'  = [term EXCEPT ![a] = t]
  /\ match' = IF t \in Led /\ i > match[t][a] THEN [match EXCEPT ![t][a] = i] ELSE match
  /\ UNCHANGED <<votes, first, past, entries, applied, outcomes>>

-----------------------------------------------------------------------------
\* A node must apply each index once, in order and without gaps.  A no-op counts.
\* Log Restart after a crash, and Install for a snapshot.
AppliesInOrder(a, i) == IF IsInitial(i) THEN IsInitial(applied[a]) ELSE i = applied[a] + 1

\* An entry is committed only when a majority of the fixed members has acknowledged
\* it in its own term, or a later entry is committed.  Copies made in a later term
\* do not count.  Log Propose for every entry, and the leader's own Acknowledge.
IsCommitted(i) == ~ IsInitial(i) => \E x \in entries : x.index = i /\ Committed(x)

\* A node must apply the committed entry, and not another one at its index.
IsTheCommittedValue(i, v) ==
  \A x \in entries : x.index = i /\ x.val # v /\ Committed(x) => HasCommitted(i, v)

\* Node a applies the entry at index i.  It may pass over initial entries.
Apply(a, i, v) ==
  /\ AppliesInOrder(a, i)
  /\ IsCommitted(i)
  /\ IsTheCommittedValue(i, v)
  /\ applied'  = [applied EXCEPT ![a] = IndexOf(i)]
  /\ outcomes' = IF IsInitial(i) THEN outcomes ELSE outcomes \cup {[index |-> i, val |-> v]}
  /\ UNCHANGED <<term, votes, first, past, match, entries>>

\* Node a loads a snapshot up to i: another's, or its own after a restart.
Install(a, i) ==
  /\ IsCommitted(i)
  /\ applied' = [applied EXCEPT ![a] = IndexOf(i)]
  /\ UNCHANGED <<term, votes, first, past, match, entries, outcomes>>

-----------------------------------------------------------------------------
\* A node must remember the highest term in which it has voted or acknowledged.
\* It must write that to its disk before it replies.
DiskKeepsTerm(a, t) == t >= term[a]

\* A node must remember its vote.  It must write it to its disk before it replies.
DiskKeepsVote(a, t, c) == VotedOnlyFor(a, t, c)

\* A node must keep what it has acknowledged, unless a later leader lacks it.  It
\* must write entries to its disk before it replies.
DiskKeepsEntries(a, t, e, i) == Covers(a, t + 1, TermOf(e, i), IndexOf(i))

\* Node a comes back in term t, with its vote c and the log e, i.
Restart(a, t, c, e, i) ==
  /\ DiskKeepsTerm(a, t)
  /\ DiskKeepsVote(a, t, c)
  /\ WasAppended(e, i)
  /\ DiskKeepsEntries(a, t, e, i)
  /\ applied' = [applied EXCEPT ![a] = FirstIndex - 1]
  /\ UNCHANGED <<term, votes, first, past, match, entries, outcomes>>

-----------------------------------------------------------------------------
Next ==
  \/ \E a \in Node, t \in Term, c \in Node : Vote(a, t, c)
  \/ \E a \in Node, t \in Term, e \in LastTerm, i \in Index : Lead(a, t, e, i)
  \/ \E t \in Term, i \in Index, v \in Value : Propose(t, i, v)
  \/ \E a \in Node, t \in Term, i \in Index : Acknowledge(a, t, i)
  \/ \E a \in Node, i \in Index, v \in Value : Apply(a, i, v)
  \/ \E a \in Node, i \in Index : Install(a, i)
  \/ \E a \in Node, t \in Term, c \in StoredVote, e \in LastTerm, i \in Index :
       Restart(a, t, c, e, i)

Spec == Init /\ [][Next]_vars

\* No two nodes ever apply different values at an index.
Agreement == \A x, y \in outcomes : x.index = y.index => x.val = y.val
=============================================================================
