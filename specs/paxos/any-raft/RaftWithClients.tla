--------------------------- MODULE RaftWithClients --------------------------
(***************************************************************************)
(* AnyRaft and AnyService in one trace: each step is one of RaftRules or   *)
(* one of ClientRules.  Execute is not tied to Apply, since an entry may   *)
(* hold a batch, a no-op, a read, or a command that has already run.       *)
(***************************************************************************)
EXTENDS ClientRules

\* A trace may set these two like constants.
Learner    == {}   \* the nodes that count in no majority
FirstIndex == 1    \* the index of the first entry that a leader creates

\* List each learner in Node too.  At least one node must be no learner.
ASSUME LearnersAreSomeNodes == Learner \subseteq Node /\ Learner # Node
ASSUME FirstIndexIsANumber  == FirstIndex \in Nat

VARIABLES term, votes, first, past, match, entries, applied, outcomes

Raft == INSTANCE RaftRules

Init == Raft!Init /\ ClientInit

Next ==
  \/ Raft!Next /\ UNCHANGED clientVars
  \/ ClientNext /\ UNCHANGED Raft!vars

Spec == Init /\ [][Next]_<<Raft!vars, clientVars>>
=============================================================================
