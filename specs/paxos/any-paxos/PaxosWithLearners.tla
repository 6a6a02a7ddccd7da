-------------------------- MODULE PaxosWithLearners --------------------------
(***************************************************************************)
(* Paxos or Multi-Paxos with majorities of the acceptors, and with nodes   *)
(* that count in no quorum.  PaxosRules has the actions and the meaning of *)
(* the variables.                                                          *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
  Node,       \* All nodes.  If one does not vote, also list it in the constant Learner.
  Learner,    \* the nodes that are no acceptors
  FirstSlot   \* the number of the log's first slot

\* List each learner in Node too.  At least one node must be no learner.
ASSUME LearnersAreSomeNodes == Learner \subseteq Node /\ Learner # Node

VARIABLES promised, slotPromised, proposals, votes, applied, outcomes

Acceptor == Node \ Learner
Majority == {Q \in SUBSET Acceptor : Cardinality(Q) = Cardinality(Acceptor) \div 2 + 1}

INSTANCE PaxosRules WITH Phase1Quorum <- Majority, Phase2Quorum <- Majority
=============================================================================
