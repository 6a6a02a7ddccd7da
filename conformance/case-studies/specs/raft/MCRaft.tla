------------------------------- MODULE MCRaft -------------------------------
(***************************************************************************)
(* Finite models of Raft, and its mutants.                                 *)
(*                                                                         *)
(* Messages only ever enable actions. The reduced relation uses this to    *)
(* avoid enumerating their subsets: a leader at once sends all that it     *)
(* may, and a server may campaign as if it had the pre-votes. Refusals are *)
(* left out, since a VoteRequest carries each of their terms, too. Up to   *)
(* messages, every behaviour of Next is one of the reduced relation.       *)
(***************************************************************************)
EXTENDS Raft

CONSTANTS a, b, c,
          Candidates, \* for each term, the servers that may campaign in it
          MaxLength,  \* for each term, the length up to which its leader extends its log
          Fragile     \* the servers that may restart

Bounded ==
  \A s \in Server :
    /\ role'[s] = "candidate" => term'[s] \in DOMAIN Candidates /\ s \in Candidates[term'[s]]
    /\ role[s] = "leader" /\ Len(log'[s]) > Len(log[s]) => Len(log'[s]) <= MaxLength[term[s]]

FewPreVotes ==
  \A m \in messages :
    m.type = "PreVoteRequest" => m.term \in DOMAIN Candidates /\ m.from \in Candidates[m.term]

RequestsOf(s) == UNION {{AppendRequest(s, prev, last) : last \in prev..Len(log[s])} : prev \in 0..Len(log[s])}
Requests == UNION {RequestsOf(s) : s \in Leaders}

SendAll == messages' = messages \cup Requests /\ UNCHANGED <<term, role, votedFor, log, durable, commit>>

Reduced ==
  IF Requests \subseteq messages
  THEN \E s \in Server :
         \/ Campaign(s) \/ BecomeLeader(s) \/ Flush(s)
         \/ s \in Fragile /\ (Restart(s) \/ StepDown(s))
         \/ \E command \in Command : Propose(s, command)
         \/ \E n \in 1..Len(log[s]) : Commit(s, n)
         \/ \E m \in messages : UpdateTerm(s, m) \/ GrantVote(s, m) \/ AcceptAppend(s, m)
  ELSE SendAll

\* A message is dead once every server is past its term, or if it acknowledges
\* no entry.
View == <<term, role, votedFor, log, durable, commit,
          {m \in messages : (\E s \in Server : term[s] <= m.term) /\ ~(m.type = "Ack" /\ m.index = 0)}>>

Unconditionally(s) == TRUE
NoVariants == {}

OnlyA == <<{a}>>
Rivals == <<{a, b}>>
AThenB == <<{a}, {b}>>
ATwice == <<{a}, {a}>>
Lengths0 == <<0>>
Lengths1 == <<1>>
Lengths2 == <<2>>
Lengths11 == <<1, 1>>
Lengths12 == <<1, 2>>

\* Figure 8 with three servers: a and b take turns with the votes of c, and
\* nothing is replicated in the first two terms.
Figure8 == <<{a}, {b}, {a}, {b}>>
Figure8Lengths == <<1, 1, 2, 0>>
Figure8Network == \A m \in messages : (m.type = "Vote" => m.from = c) /\ (m.type = "Ack" => m.from = c /\ m.term > 2)

-----------------------------------------------------------------------------
forgetsTheVoteOnRestart_VoteAfterRestart(s) == Nil
votesTwice_MayVoteFor(s, candidate) == TRUE
votesForAnOlderLog_IsUpToDate(m, s) == TRUE
commitsAnEarlierTerm_IsOfOwnTerm(s, n) == TRUE
winsWithoutAQuorum_HasWon(s) == TRUE
acceptsAnOldLeader_IsCurrent(m, s) == m.term <= term[s]
skipsTheConsistencyCheck_Matches(s, m) == m.prev <= Len(log[s])
truncatesOnALateRequest_HasEntries(s, m) == FALSE
acknowledgesBeforeFlushing_DurableAfter(s, m) == Min(durable[s], m.prev)
commitsBeyondTheRequest_CommitAfter(s, m) == Max(commit[s], Min(m.commit, Len(Merged(s, m))))
countsOldAcknowledgements_AckTerms(s) == 1..term[s]
=============================================================================
