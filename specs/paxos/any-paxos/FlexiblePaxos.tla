---------------------------- MODULE FlexiblePaxos ----------------------------
(***************************************************************************)
(* Paxos or Multi-Paxos whose two phases have quorums of different sizes.  *)
(* PaxosRules has the actions and the meaning of the variables.            *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
  \* The acceptors.  If you also have learners, name any-paxos/PaxosRules, and
  \* list them in Node but in no quorum.
  Node,
  FirstSlot,    \* the number of the log's first slot
  Phase1Size,   \* so many promises let a leader propose
  Phase2Size    \* so many votes choose a value

ASSUME SizesOverlap ==
  /\ Phase1Size \in 1..Cardinality(Node) /\ Phase2Size \in 1..Cardinality(Node)
  /\ Phase1Size + Phase2Size > Cardinality(Node)

VARIABLES promised, slotPromised, proposals, votes, applied, outcomes

OfSize(n) == {Q \in SUBSET Node : Cardinality(Q) = n}

INSTANCE PaxosRules WITH Phase1Quorum <- OfSize(Phase1Size), Phase2Quorum <- OfSize(Phase2Size)
=============================================================================
