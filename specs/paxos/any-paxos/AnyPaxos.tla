------------------------------ MODULE AnyPaxos ------------------------------
(***************************************************************************)
(* Paxos or Multi-Paxos with majorities.  PaxosRules has the actions and   *)
(* the meaning of the variables.                                           *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
  \* The acceptors.  If you also have learners, name any-paxos/PaxosWithLearners,
  \* and list them in both of its constants Node and Learner.
  Node,
  FirstSlot   \* the number of the log's first slot

VARIABLES promised, slotPromised, proposals, votes, applied, outcomes

\* A larger set allows nothing that these do not.
Majority == {Q \in SUBSET Node : Cardinality(Q) = Cardinality(Node) \div 2 + 1}

INSTANCE PaxosRules WITH Phase1Quorum <- Majority, Phase2Quorum <- Majority
=============================================================================
