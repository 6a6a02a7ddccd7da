----------------------- MODULE FloodSetValidity_proof -----------------------
(***************************************************************************)
(* If all processes have the same input, nothing else is decided: for any  *)
(* number of processes and crashes.                                        *)
(*                                                                         *)
(*   synod prove flood-set                                                 *)
(*                                                                         *)
(* Nobody invents a value, and nobody forgets its own.  Unlike agreement,  *)
(* this does not depend on the number of rounds.                           *)
(***************************************************************************)
EXTENDS FloodSet

\* What the variables hold.
Types ==
  /\ round \in [Process -> 0..(LastRound + 1)]
  /\ DOMAIN net.sent = Edges
  /\ net.crashed \subseteq Process

IsInput(v) == \E q \in Process : v = Input[q]

\* Messages have only inputs.
InputsAreTold ==
  \A e \in Edges : \A i \in 1..Len(net.sent[e]) : \A m \in net.sent[e][i] : \A v \in m.values : IsInput(v)

\* A process knows its own input, and only inputs.
InputsAreSeen == \A p \in Process : Input[p] \in seen[p] /\ \A v \in seen[p] : IsInput(v)

Invariant ==
  /\ Types
  /\ InputsAreTold
  /\ InputsAreSeen
  /\ Validity

LEMMA Invariant => InputsAreTold'
  BY Types, InputsAreSeen
LEMMA Invariant => InputsAreSeen'
  BY Types, InputsAreTold

\* With equal inputs, the set of values that a process knows when it decides has one element.
LEMMA Invariant => Validity'
  BY Types, InputsAreSeen'

THEOREM Spec => []Validity
=============================================================================
