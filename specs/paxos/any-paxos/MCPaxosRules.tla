---------------------------- MODULE MCPaxosRules ----------------------------
(***************************************************************************)
(* Finite models of PaxosRules.  Each rule has a mutant that lacks it.     *)
(*                                                                         *)
(*   MCPaxosRules.cfg    majorities of three nodes, promises for all slots *)
(*   siblings.json       variants, and what must fail                      *)
(***************************************************************************)
EXTENDS PaxosRules, FiniteSets

CONSTANTS n1, n2, n3, v1, v2

MCNode   == {n1, n2, n3}
MCValue  == {v1, v2}
MCBallot == 1..2
MCSlot   == {0}
MCDisk   == {<<>>} \cup [MCSlot -> MCBallot \X MCValue]
Majority == {Q \in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}

\* Comparing lists would take most of TLC's time.  The proof covers that order.
MCNoBallot    == 0
MCBelow(b, c) == b < c

OneBallot    == {1}
ThreeBallots == 1..3
TwoSlots     == {0, 1}

\* Of two nodes, both must promise, and either can choose.
TwoNodes == {n1, n2}
AllNodes == {Node}
AnyNode  == {{a} : a \in Node}

\* No action tells one node or value from another.
MCSymmetry == Permutations(Node) \cup Permutations(Value)

NoPromiseSlot(a, b, s) == FALSE

-----------------------------------------------------------------------------
\* What takes the place of a rule in the mutants.

promisesBelowItsPromise_PromiseRises(a, b) == TRUE
promisesBelowInASlot_SlotPromiseRises(a, b, s) == TRUE
reusesABallot_OneValueInABallot(b, s, v) == TRUE
proposesWithoutAQuorum_QuorumHasPromised(b, s) == TRUE
ignoresEarlierVotes_NoOtherValueCanWin(b, s, v) == TRUE
votesForWhatIsNotProposed_WasProposed(b, s, v) == TRUE
votesBelowItsPromise_VoteKeepsPromise(a, b, s, v) == TRUE
votesBelowInASlot_VoteKeepsSlotPromise(a, b, s, v) == TRUE
skipsASlot_AppliesInOrder(a, s) == TRUE
appliesWhatIsNotChosen_ValueIsChosen(s, v) == TRUE
installsWhatIsNotChosen_SnapshotIsChosen(a, s) == TRUE
forgetsItsPromise_DiskKeepsPromise(a, b) == TRUE
restartsAhead_RestartSkipsNothing(a, s) == TRUE

\* A later leader takes an entry on the disk for a vote for a proposal.
inventsAVote_Recover(a, disk) ==
  LET stored == {Proposal(disk[s][1], s, disk[s][2]) : s \in DOMAIN disk}
  IN  /\ DiskKeepsVotes(a, disk)
      /\ proposals' = proposals \cup stored
      /\ votes' = votes \cup {Vote(a, p) : p \in stored}
      /\ UNCHANGED <<promised, slotPromised, applied, outcomes>>

\* A vote that is missing from the disk is gone for every later leader.
forgetsAVote_Recover(a, disk) ==
  /\ votes' = {w \in votes : w.node = a => w.slot \in DOMAIN disk}
  /\ UNCHANGED <<promised, slotPromised, proposals, applied, outcomes>>
=============================================================================
