------------------------- MODULE SetAgreement_proof -------------------------
(***************************************************************************)
(* Every decision is the input of some process and is no larger than the   *)
(* decider's own, for any number of processes and crashes. FewDecisions    *)
(* needs a counting argument and is only model checked.                    *)
(*                                                                         *)
(*   synod prove set-agreement                                             *)
(***************************************************************************)
EXTENDS SetAgreement

\* The specification leaves this implicit.
ASSUME NoneIsNoValue == NONE \notin Int

\* SetAgreementAssumption says the same, but not as a type.
ASSUME InputsAreNumbers == Inputs \subseteq [Process -> Int]

InputsAreFixed == input \in [Process -> Int] /\ DOMAIN least = Process

\* A process sends only its own input.
MessagesCarryInputs ==
  \A p, q \in Process : \A m \in UnderWay(chan, p, q) : m.value = input[p]

LeastIsAnInput ==
  \A p \in Process : least[p] =< input[p] /\ \E q \in Process : least[p] = input[q]

DecisionsAreLeast == \A p \in Process : decision[p] # NONE => decision[p] = least[p]

Channels == \A p, q \in Process : p # q => <<p, q>> \in DOMAIN chan

Invariant ==
  /\ InputsAreFixed
  /\ Channels
  /\ MessagesCarryInputs
  /\ LeastIsAnInput
  /\ DecisionsAreLeast

THEOREM Spec => []Validity
THEOREM Spec => [](\A p \in Process : decision[p] # NONE => decision[p] =< input[p])
=============================================================================
