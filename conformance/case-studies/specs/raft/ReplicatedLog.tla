--------------------------- MODULE ReplicatedLog ---------------------------
(***************************************************************************)
(* The state that all forms of Raft share, and the five safety properties  *)
(* of Figure 3 in Ongaro and Ousterhout, "In Search of an Understandable   *)
(* Consensus Algorithm (Extended Version)", 2014.                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Server,   \* the members of the cluster, which do not change
          Command,  \* what clients ask for
          Nil       \* no server

VARIABLES term,     \* the latest term that each server has seen
          role,     \* "follower", "candidate" or "leader"
          votedFor, \* whom each server has voted for in its term, or Nil
          log,      \* each server's sequence of entries [term, command]
          commit    \* the length of the prefix that each server knows to be committed

Min(a, b) == IF a < b THEN a ELSE b

IsQuorum(servers) == 2 * Cardinality(servers) > Cardinality(Server)

Prefix(entries, n) == SubSeq(entries, 1, Min(n, Len(entries)))
IsPrefix(short, long) == short = Prefix(long, Len(short))
TermAt(entries, i) == IF i = 0 THEN 0 ELSE entries[i].term
Committed(s) == Prefix(log[s], commit[s])

\* The position at which the log of s ends, and the order of section 5.4.1.
End(s) == [term |-> TermAt(log[s], Len(log[s])), index |-> Len(log[s])]
AtLeastAsRecent(a, b) == a.term > b.term \/ (a.term = b.term /\ a.index >= b.index)

Leaders == {s \in Server : role[s] = "leader"}

EmptyLogs ==
  /\ term = [s \in Server |-> 0]
  /\ role = [s \in Server |-> "follower"]
  /\ votedFor = [s \in Server |-> Nil]
  /\ log = [s \in Server |-> <<>>]
  /\ commit = [s \in Server |-> 0]

-----------------------------------------------------------------------------
\* A term has at most one leader.
ElectionSafety == \A s, t \in Leaders : term[s] = term[t] => s = t

\* A leader never removes or changes an entry of its own log.
LeaderAppendOnly ==
  [][\A s \in Leaders : role'[s] = "leader" => IsPrefix(log[s], log'[s])]_log

\* Logs that have the same term at some index are equal up to there.
LogMatching ==
  \A s, t \in Server : \A i \in 1..Min(Len(log[s]), Len(log[t])) :
    log[s][i].term = log[t][i].term => Prefix(log[s], i) = Prefix(log[t], i)

\* What s knows to be committed was committed by its term, so the leaders
\* from that term on have it.
LeaderCompleteness ==
  \A s \in Server, l \in Leaders : term[l] >= term[s] => IsPrefix(Committed(s), log[l])

\* No two servers apply different entries at one index.
StateMachineSafety ==
  \A s, t \in Server : commit[s] <= commit[t] => IsPrefix(Committed(s), Committed(t))
=============================================================================
