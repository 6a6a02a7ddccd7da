-------------------------- MODULE PaxosWithClients --------------------------
(***************************************************************************)
(* AnyPaxos and AnyService in one trace: each step is one of PaxosRules or *)
(* one of ClientRules.  Execute is not tied to Apply, since a slot may     *)
(* hold a batch, a no-op, a read, or a command that has already run.       *)
(***************************************************************************)
EXTENDS ClientRules

CONSTANT FirstSlot   \* the number of the log's first slot

\* A trace may set this to the nodes that are no acceptors.
Learner == {}

\* List each learner in Node too.  At least one node must be no learner.
ASSUME LearnersAreSomeNodes == Learner \subseteq Node /\ Learner # Node

VARIABLES promised, slotPromised, proposals, votes, applied, outcomes

Paxos == INSTANCE PaxosWithLearners

Init == Paxos!Init /\ ClientInit

Next ==
  \/ Paxos!Next /\ UNCHANGED clientVars
  \/ ClientNext /\ UNCHANGED Paxos!vars

Spec == Init /\ [][Next]_<<Paxos!vars, clientVars>>
=============================================================================
