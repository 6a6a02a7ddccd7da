----------------------------- MODULE MCRaftRules ----------------------------
(***************************************************************************)
(* Finite models of RaftRules.  Each rule has a mutant that lacks it, in   *)
(* siblings.json.                                                          *)
(*                                                                         *)
(* The rules do not ask who leads, so in most models one node collects all *)
(* votes, and a value is the term that proposed it.                        *)
(***************************************************************************)
EXTENDS RaftRules

CONSTANTS n1, n2, n3, MaxTerm, MaxIndex

ThreeNodes == {n1, n2, n3}
TwoNodes   == {n1, n2}
OneNode    == {n1}

Candidate    == {n1}
ValuesOf(t)  == {t}
TwoValues(t) == {1, 2}

\* The nodes that take part in a term.  Two majorities in turn give figure 8.
Electors(t)    == Node
Alternating(t) == IF t % 2 = 1 THEN {n1, n2} ELSE {n2, n3}

NoApply(a, i, v) == FALSE
NoInstall(a, i)  == FALSE

Terms   == 1..MaxTerm
Indexes == FirstIndex..MaxIndex

\* Next with these bounds.  Nobody votes in a term that has its leader, or
\* acknowledges in one that has none.  One node applies, and again after a restart.
MCNext ==
  \/ \E t \in Terms \ Led : \E a \in Electors(t), c \in Candidate : Vote(a, t, c)
  \/ \E a \in Candidate, t \in Terms, e \in Led, i \in 0..MaxIndex : Lead(a, t, e, i)
  \/ \E t \in Terms, i \in Indexes : \E v \in ValuesOf(t) : Propose(t, i, v)
  \/ \E t \in Terms \cap Led, i \in Indexes : \E a \in Electors(t) : Acknowledge(a, t, i)
  \/ \E i \in 1..MaxIndex, v \in Terms : Apply(n1, i, v)
  \/ \E i \in Indexes : Install(n1, i)
  \/ \E t \in 0..term[n1], c \in {n1, ""}, e \in Led, i \in 0..MaxIndex : Restart(n1, t, c, e, i)

MCSpec == Init /\ [][MCNext]_vars

\* Restart only checks the disk.  Here the node also loses what the disk lacks,
\* which does no harm while the rules hold.
FromDisk(a, t, c, e, i) ==
  /\ DiskKeepsTerm(a, t)
  /\ DiskKeepsVote(a, t, c)
  /\ WasAppended(e, i)
  /\ DiskKeepsEntries(a, t, e, i)
  /\ term'    = [term EXCEPT ![a] = t]
  /\ votes'   = {w \in votes : w.node = a /\ w.term = t => w.for = c}
  /\ match'   = [u \in Led |-> [match[u] EXCEPT ![a] = IF @ > IndexOf(i) THEN IndexOf(i) ELSE @]]
  /\ applied' = [applied EXCEPT ![a] = FirstIndex - 1]
  /\ UNCHANGED <<first, past, entries, outcomes>>

-----------------------------------------------------------------------------
OneWinner == \A t \in Terms, a, b \in Node : HasWon(a, t) /\ HasWon(b, t) => a = b

LeadersHaveWon == \A t \in Led \ {0} : \E a \in Node : HasWon(a, t)

OneEntryInAPlace == \A x, y \in entries : x.term = y.term /\ x.index = y.index => x = y

\* A leader's log has the initial entries, older ones, and its own without gaps.
LogsAreWhole ==
  /\ \A t \in Led : first[t] >= FirstIndex
  /\ \A t \in Led : \A p \in past[t] : p.term < t /\ (IsInitial(p.index) \/ Exists(p.term, p.index))
  /\ \A x \in entries : x.term \in Led /\ (x.index = first[x.term] \/ Exists(x.term, x.index - 1))

AcknowledgedExist == \A t \in Led, a \in Node : match[t][a] < first[t] \/ Exists(t, match[t][a])

OneCommittedValue == \A x, y \in {z \in entries : Committed(z)} : x.index = y.index => x.val = y.val

\* This holds only without snapshots.
NoIndexIsSkipped == \A x \in outcomes : x.index = FirstIndex \/ \E y \in outcomes : y.index = x.index - 1

-----------------------------------------------------------------------------
\* What takes the place of a rule in the mutants.

actsInAnOldTerm_TermRises(a, t) == TRUE
votesTwice_OneVoteInATerm(a, t, c) == TRUE
leadsATermAgain_TermIsNew(t) == TRUE
leadsWithoutVotes_IsElected(a, t) == TRUE
lacksInitialEntries_HasInitialEntries(i) == TRUE
inventsAnEntry_WasAppended(e, i) == TRUE
leadsWithNewerEntries_EntriesAreOlder(t, e, i) == TRUE
ignoresTheLogs_LeaderIsUpToDate(a, t, e, i) == TRUE
appendsWithoutLeading_HasALeader(t) == TRUE
overwritesAnEntry_IndexIsNew(t, i) == TRUE
leavesAGap_AppendsAtTheEnd(t, i) == TRUE
acknowledgesTooMuch_WithinTheLeadersLog(t, i) == TRUE
skipsAnIndex_AppliesInOrder(a, i) == TRUE
appliesWhatIsNotCommitted_IsCommitted(i) == TRUE
appliesAnotherEntry_IsTheCommittedValue(i, v) == TRUE
commitsAnOldTerm_HoldsAnEntryOfTheTerm(n, t) == TRUE
forgetsItsTerm_DiskKeepsTerm(a, t) == TRUE
forgetsItsVote_DiskKeepsVote(a, t, c) == TRUE
forgetsAnEntry_DiskKeepsEntries(a, t, e, i) == TRUE
=============================================================================
