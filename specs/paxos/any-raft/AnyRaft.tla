------------------------------- MODULE AnyRaft ------------------------------
(***************************************************************************)
(* Raft with majorities of fixed members.  RaftRules has the actions and   *)
(* the meaning of the variables.                                           *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

\* All nodes; the members are fixed.  If one does not vote, also list it in the
\* constant Learner.
CONSTANT Node

\* A trace may set these two like constants.
Learner    == {}   \* the nodes that count in no majority
FirstIndex == 1    \* the index of the first entry that a leader creates

\* List each learner in Node too.  At least one node must be no learner.
ASSUME LearnersAreSomeNodes == Learner \subseteq Node /\ Learner # Node
ASSUME FirstIndexIsANumber  == FirstIndex \in Nat

VARIABLES term, votes, first, past, match, entries, applied, outcomes

INSTANCE RaftRules
=============================================================================
