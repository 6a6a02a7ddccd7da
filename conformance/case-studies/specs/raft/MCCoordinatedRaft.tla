------------------------- MODULE MCCoordinatedRaft -------------------------
(* Finite models of CoordinatedRaft, and its mutants. *)
EXTENDS CoordinatedRaft

CONSTANTS a, b, c, MaxTerm, MaxLength

FewTerms == 1..MaxTerm
SingleEntries == {<<e>> : e \in [term : FewTerms, command : Command]}

\* c is the only coordinator.
Bounded ==
  /\ \A s \in Server : Len(log[s]) <= MaxLength /\ votedFor[s] \in {Nil, c}
  /\ \A v \in votes : v.term > 0

\* Only c votes besides the leader, which is a in odd terms and b in even
\* ones. In the first two terms, only the leader stores an entry. The role
\* matters only to the properties, which are of interest in term 4.
LeaderOf(t) == IF t % 2 = 1 THEN a ELSE b
Figure8 ==
  /\ \A s \in {a, b} : term[s] = 0 \/ LeaderOf(term[s]) = s
  /\ \A t \in DOMAIN terms : terms[t].leader = LeaderOf(t) /\ (t > 2 \/ terms[t].stored[c] = 0)
  /\ \A s \in Leaders : term[s] = 4

\* A vote is dead once it is decided, or its coordinator has moved on.
View == <<term, role, votedFor, log, commit, terms, {v \in votes : v.term >= term[c] /\ v.term \notin DOMAIN terms}>>

-----------------------------------------------------------------------------
commitsAnInheritedEntry_IsOfOwnTerm(s, n) == TRUE
appointsAnyVoter_IsMostRecent(leader, cast) == leader \in {v.from : v \in cast} /\ IsQuorum({v.from : v \in cast})
=============================================================================
