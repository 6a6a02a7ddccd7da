-------------------------------- MODULE Raft --------------------------------
(***************************************************************************)
(* Raft with a fixed membership and no snapshots. Sections refer to Ongaro *)
(* and Ousterhout's extended paper of 2014, and those marked D to Ongaro's *)
(* dissertation, "Consensus: Bridging Theory and Practice".                *)
(*                                                                         *)
(* The network is the set of all messages ever sent. A lost message is one *)
(* that nobody receives, and a duplicate is received twice. Votes and      *)
(* acknowledgements are counted in that set. A server can have received no *)
(* more than was sent, so this allows every correct way of keeping         *)
(* nextIndex, matchIndex and the tally, and implementations need not log   *)
(* them.                                                                   *)
(***************************************************************************)
EXTENDS ReplicatedLog

\* The safe departures from the algorithm that an implementation makes.
CONSTANT Variants
AllVariants == {"RetriesWithoutPreVote", "CountsOldPreVotes", "LowersCommitIndex"}
ASSUME Variants \subseteq AllVariants

VARIABLES durable,  \* the length of the prefix of each log that is on disk (D10.2.1)
          messages

vars == <<term, role, votedFor, log, durable, commit, messages>>

Init == EmptyLogs /\ durable = [s \in Server |-> 0] /\ messages = {}

Send(m) == messages' = messages \cup {m}
Ballot(type, s, t) == [type |-> type, from |-> s, term |-> t, end |-> End(s)]
Grant(type, s, m) == [type |-> type, from |-> s, to |-> m.from, term |-> m.term]
Refusal(s) == [type |-> "Refusal", term |-> term[s]]

\* The servers that have granted s a vote or pre-vote in one of some terms.
Supporters(type, s, terms) ==
  {s} \cup {v \in Server : \E t \in terms :
              [type |-> type, from |-> v, to |-> s, term |-> t] \in messages}

-----------------------------------------------------------------------------
(* Terms (5.1) *)

\* s learns of a later term. The term of a pre-vote has not begun yet.
UpdateTerm(s, m) ==
  /\ m.type \notin {"PreVoteRequest", "PreVote"}
  /\ m.term > term[s]
  /\ term' = [term EXCEPT ![s] = m.term]
  /\ role' = [role EXCEPT ![s] = "follower"]
  /\ votedFor' = [votedFor EXCEPT ![s] = Nil]
  /\ UNCHANGED <<log, durable, commit, messages>>

\* A candidate has heard from a leader, or a leader has lost contact with a
\* quorum (D6.2). Giving up is always safe.
StepDown(s) ==
  /\ role[s] # "follower"
  /\ role' = [role EXCEPT ![s] = "follower"]
  /\ UNCHANGED <<term, votedFor, log, durable, commit, messages>>

VoteAfterRestart(s) == votedFor[s]

\* s has crashed and recovers its term, its vote and the flushed entries.
Restart(s) ==
  /\ role' = [role EXCEPT ![s] = "follower"]
  /\ votedFor' = [votedFor EXCEPT ![s] = VoteAfterRestart(s)]
  /\ log' = [log EXCEPT ![s] = Prefix(@, durable[s])]
  /\ commit' = [commit EXCEPT ![s] = 0]
  /\ UNCHANGED <<term, durable, messages>>

-----------------------------------------------------------------------------
(* Elections (5.2, 5.4.1) with pre-vote (D9.6) *)

IsUpToDate(m, s) == AtLeastAsRecent(m.end, End(s))
MayVoteFor(s, candidate) == votedFor[s] \in {Nil, candidate}

\* s asks whether it could win the next term.
RequestPreVotes(s) ==
  /\ role[s] # "leader"
  /\ Send(Ballot("PreVoteRequest", s, term[s] + 1))
  /\ UNCHANGED <<term, role, votedFor, log, durable, commit>>

\* A pre-vote promises nothing, and changes nothing at s.
GrantPreVote(s, m) ==
  /\ m.type = "PreVoteRequest"
  /\ m.term >= term[s]
  /\ IsUpToDate(m, s)
  /\ Send(Grant("PreVote", s, m))
  /\ UNCHANGED <<term, role, votedFor, log, durable, commit>>

MayCampaign(s) ==
  \/ IsQuorum(Supporters("PreVote", s, {term[s] + 1}))
  \/ "RetriesWithoutPreVote" \in Variants /\ role[s] = "candidate"
  \/ "CountsOldPreVotes" \in Variants /\ IsQuorum(Supporters("PreVote", s, {term[s], term[s] + 1}))

\* s begins the next term, and votes for itself.
Campaign(s) ==
  /\ role[s] # "leader"
  /\ MayCampaign(s)
  /\ term' = [term EXCEPT ![s] = @ + 1]
  /\ role' = [role EXCEPT ![s] = "candidate"]
  /\ votedFor' = [votedFor EXCEPT ![s] = s]
  /\ Send(Ballot("VoteRequest", s, term[s] + 1))
  /\ UNCHANGED <<log, durable, commit>>

GrantVote(s, m) ==
  /\ m.type = "VoteRequest"
  /\ m.term = term[s]
  /\ MayVoteFor(s, m.from)
  /\ votedFor[s] = m.from \/ IsUpToDate(m, s)
  /\ votedFor' = [votedFor EXCEPT ![s] = m.from]
  /\ Send(Grant("Vote", s, m))
  /\ UNCHANGED <<term, role, log, durable, commit>>

\* s may refuse anybody, for example while it hears from a leader (D4.2.3).
RefuseVote(s, m) ==
  /\ m.type \in {"PreVoteRequest", "VoteRequest"}
  /\ Send(Refusal(s))
  /\ UNCHANGED <<term, role, votedFor, log, durable, commit>>

HasWon(s) == IsQuorum(Supporters("Vote", s, {term[s]}))

BecomeLeader(s) ==
  /\ role[s] = "candidate"
  /\ HasWon(s)
  /\ role' = [role EXCEPT ![s] = "leader"]
  /\ UNCHANGED <<term, votedFor, log, durable, commit, messages>>

-----------------------------------------------------------------------------
(* Replication (5.3) and commitment (5.4.2) *)

Propose(s, command) ==
  /\ role[s] = "leader"
  /\ log' = [log EXCEPT ![s] = Append(@, [term |-> term[s], command |-> command])]
  /\ UNCHANGED <<term, role, votedFor, durable, commit, messages>>

\* A leader may replicate its entries before it writes them to its own disk.
Flush(s) ==
  /\ durable[s] < Len(log[s])
  /\ durable' = [durable EXCEPT ![s] = Len(log[s])]
  /\ UNCHANGED <<term, role, votedFor, log, commit, messages>>

AppendRequest(s, prev, last) ==
  [type |-> "Append", from |-> s, term |-> term[s], prev |-> prev, prevTerm |-> TermAt(log[s], prev),
   entries |-> SubSeq(log[s], prev + 1, last), commit |-> commit[s]]

\* The leader sends the entries after prev, up to last. A heartbeat has none.
SendAppend(s, prev, last) ==
  /\ role[s] = "leader"
  /\ Send(AppendRequest(s, prev, last))
  /\ UNCHANGED <<term, role, votedFor, log, durable, commit>>

IsCurrent(m, s) == m.term = term[s]
Matches(s, m) == m.prev <= Len(log[s]) /\ TermAt(log[s], m.prev) = m.prevTerm
Last(m) == m.prev + Len(m.entries)

\* A late request must not truncate the entries that came after it.
HasEntries(s, m) == Last(m) <= Len(log[s]) /\ SubSeq(log[s], m.prev + 1, Last(m)) = m.entries
Merged(s, m) == IF HasEntries(s, m) THEN log[s] ELSE Prefix(log[s], m.prev) \o m.entries
DurableAfter(s, m) == IF HasEntries(s, m) THEN Max(durable[s], Last(m)) ELSE Len(Merged(s, m))

\* Entries beyond the request may be left over from another leader. Read
\* literally, Figure 2 lets a late request lower the commit index.
CommitAfter(s, m) ==
  IF m.commit <= commit[s] THEN commit[s]
  ELSE IF Last(m) >= commit[s] \/ "LowersCommitIndex" \in Variants THEN Min(m.commit, Last(m))
  ELSE commit[s]

\* s writes the entries to disk, and then acknowledges them.
AcceptAppend(s, m) ==
  /\ m.type = "Append"
  /\ IsCurrent(m, s)
  /\ role[s] = "follower"
  /\ Matches(s, m)
  /\ log' = [log EXCEPT ![s] = Merged(s, m)]
  /\ durable' = [durable EXCEPT ![s] = DurableAfter(s, m)]
  /\ commit' = [commit EXCEPT ![s] = CommitAfter(s, m)]
  /\ Send([type |-> "Ack", from |-> s, term |-> term[s], index |-> Last(m)])
  /\ UNCHANGED <<term, role, votedFor>>

RejectAppend(s, m) ==
  /\ m.type = "Append"
  /\ \/ m.term < term[s]
     \/ m.term = term[s] /\ ~Matches(s, m)
  /\ Send(Refusal(s))
  /\ UNCHANGED <<term, role, votedFor, log, durable, commit>>

\* An acknowledgement from another term is about another leader's log.
AckTerms(s) == {term[s]}
Holders(s, n) ==
  {f \in Server : IF f = s THEN durable[s] >= n
                  ELSE \E t \in AckTerms(s), i \in n..Len(log[s]) :
                         [type |-> "Ack", from |-> f, term |-> t, index |-> i] \in messages}

\* Figure 8: an entry of an earlier term can be overwritten although a quorum
\* has it. It is committed only together with a later entry.
IsOfOwnTerm(s, n) == log[s][n].term = term[s]

Commit(s, n) ==
  /\ role[s] = "leader"
  /\ n > commit[s]
  /\ IsOfOwnTerm(s, n)
  /\ IsQuorum(Holders(s, n))
  /\ commit' = [commit EXCEPT ![s] = n]
  /\ UNCHANGED <<term, role, votedFor, log, durable, messages>>

-----------------------------------------------------------------------------
Next ==
  \E s \in Server :
    \/ StepDown(s) \/ Restart(s) \/ RequestPreVotes(s) \/ Campaign(s) \/ BecomeLeader(s) \/ Flush(s)
    \/ \E command \in Command : Propose(s, command)
    \/ \E prev \in 0..Len(log[s]) : \E last \in prev..Len(log[s]) : SendAppend(s, prev, last)
    \/ \E n \in 1..Len(log[s]) : Commit(s, n)
    \/ \E m \in messages :
         \/ UpdateTerm(s, m) \/ GrantPreVote(s, m) \/ GrantVote(s, m) \/ RefuseVote(s, m)
         \/ AcceptAppend(s, m) \/ RejectAppend(s, m)

Spec == Init /\ [][Next]_vars

\* Committed entries survive a crash of all servers.
CommittedIsDurable ==
  \A s \in Server : IsQuorum({f \in Server : IsPrefix(Committed(s), Prefix(log[f], durable[f]))})
=============================================================================
