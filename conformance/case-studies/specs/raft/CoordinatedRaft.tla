-------------------------- MODULE CoordinatedRaft --------------------------
(***************************************************************************)
(* Raft as jgroups-raft varies it. There are no candidates: a coordinator  *)
(* collects the votes of a quorum, and appoints the voter with the most    *)
(* recent log. Replication and commitment follow sections 5.3 and 5.4.2 of *)
(* Ongaro and Ousterhout's paper.                                          *)
(*                                                                         *)
(* There are no messages. What the leader of a term has sent, and what the *)
(* servers have stored of it, is kept in that term's record.               *)
(***************************************************************************)
EXTENDS ReplicatedLog

VARIABLES votes,  \* all votes ever cast, each with the end of the voter's log
          terms   \* a record for each term that has a leader:
                  \*   leader  who was appointed
                  \*   log     the leader's log, with all that it has sent
                  \*   stored  how much of that log each server has stored in this term
                  \*   commit  how much of it is committed

vars == <<term, role, votedFor, log, commit, votes, terms>>

Terms == Nat
Batches == Seq([term : Terms, command : Command])

Init == EmptyLogs /\ votes = {} /\ terms = <<>>

-----------------------------------------------------------------------------
\* s starts an election, or learns of a later term.
AdvanceTerm(s, t) ==
  /\ t > term[s]
  /\ term' = [term EXCEPT ![s] = t]
  /\ role' = [role EXCEPT ![s] = "follower"]
  /\ votedFor' = [votedFor EXCEPT ![s] = Nil]
  /\ UNCHANGED <<log, commit, votes, terms>>

\* s supports one coordinator in a term, whatever that server's log is.
Vote(s, coordinator) ==
  /\ votedFor[s] \in {Nil, coordinator}
  /\ votedFor' = [votedFor EXCEPT ![s] = coordinator]
  /\ votes' = votes \cup {[from |-> s, to |-> coordinator, term |-> term[s], end |-> End(s)]}
  /\ UNCHANGED <<term, role, log, commit, terms>>

VotesFor(s) == {v \in votes : v.to = s /\ v.term = term[s]}
IsMostRecent(leader, cast) ==
  \E own \in cast : own.from = leader /\ IsQuorum({v.from : v \in {w \in cast : AtLeastAsRecent(own.end, w.end)}})

\* The coordinator s appoints a voter whose log is as recent as those of a quorum.
Appoint(s, leader) ==
  /\ term[s] \notin DOMAIN terms
  /\ IsMostRecent(leader, VotesFor(s))
  /\ terms' = [t \in DOMAIN terms \cup {term[s]} |->
                 IF t = term[s] THEN [leader |-> leader, log |-> log[leader], stored |-> [f \in Server |-> 0], commit |-> 0]
                 ELSE terms[t]]
  /\ UNCHANGED <<term, role, votedFor, log, commit, votes>>

HasLeader(s) == term[s] \in DOMAIN terms
Current(s) == terms[term[s]]

BecomeLeader(s) ==
  /\ HasLeader(s)
  /\ Current(s).leader = s
  /\ role' = [role EXCEPT ![s] = "leader"]
  /\ UNCHANGED <<term, votedFor, log, commit, votes, terms>>

StepDown(s) ==
  /\ role' = [role EXCEPT ![s] = "follower"]
  /\ UNCHANGED <<term, votedFor, log, commit, votes, terms>>

\* Everything but the role is on disk.
Restart(s) ==
  /\ role' = [role EXCEPT ![s] = "follower"]
  /\ UNCHANGED <<term, votedFor, log, commit, votes, terms>>

-----------------------------------------------------------------------------
\* The log of s is that of its term's leader up to index n.
Agrees(s, n) == n <= Len(Current(s).log) /\ TermAt(log[s], n) = TermAt(Current(s).log, n)

\* s appends entries of the leader's log. The leader sends new entries before
\* it stores them, so a follower may be the first to store one.
Store(s, prev, entries) ==
  /\ HasLeader(s)
  /\ prev = Len(log[s])
  /\ Agrees(s, prev)
  /\ \A i \in DOMAIN entries :
       IF prev + i <= Len(Current(s).log) THEN entries[i] = Current(s).log[prev + i] ELSE entries[i].term = term[s]
  /\ log' = [log EXCEPT ![s] = @ \o entries]
  /\ terms' = [terms EXCEPT ![term[s]].log = IF Len(log'[s]) > Len(@) THEN log'[s] ELSE @,
                            ![term[s]].stored[s] = Len(log'[s])]
  /\ UNCHANGED <<term, role, votedFor, commit, votes>>

\* s removes its entries from an index on, at which they conflict with the leader's.
Truncate(s, index) ==
  /\ HasLeader(s)
  /\ ~Agrees(s, index)
  /\ log' = [log EXCEPT ![s] = Prefix(@, index - 1)]
  /\ UNCHANGED <<term, role, votedFor, commit, votes, terms>>

IsOfOwnTerm(s, n) == log[s][n].term = term[s]
IsKnownCommitted(s, n) == \E t \in DOMAIN terms : t <= term[s] /\ n <= terms[t].commit

\* s learns that an index is committed, or commits it as the leader.
Commit(s, n) ==
  /\ HasLeader(s)
  /\ n >= commit[s]
  /\ Agrees(s, n)
  /\ IF n = commit[s] \/ IsKnownCommitted(s, n) THEN UNCHANGED terms
     ELSE /\ Current(s).leader = s
          /\ IsOfOwnTerm(s, n)
          /\ IsQuorum({f \in Server : f = s \/ Current(s).stored[f] >= n})
          /\ terms' = [terms EXCEPT ![term[s]].commit = n]
  /\ commit' = [commit EXCEPT ![s] = n]
  /\ UNCHANGED <<term, role, votedFor, log, votes>>

-----------------------------------------------------------------------------
Next ==
  \E s \in Server :
    \/ BecomeLeader(s) \/ StepDown(s) \/ Restart(s)
    \/ \E t \in Terms : AdvanceTerm(s, t)
    \/ \E coordinator \in Server : Vote(s, coordinator)
    \/ \E leader \in Server : Appoint(s, leader)
    \/ \E prev \in 0..Len(log[s]), entries \in Batches : Store(s, prev, entries)
    \/ \E index \in 1..Len(log[s]) : Truncate(s, index)
    \/ \E n \in 0..Len(log[s]) : Commit(s, n)

Spec == Init /\ [][Next]_vars
=============================================================================
