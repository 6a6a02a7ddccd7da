--------------------------- MODULE Leaving_proof ----------------------------
(***************************************************************************)
(* A liveness proof, step by step: under weak fairness, a process that is  *)
(* inside leaves again, whatever the others do.                            *)
(*                                                                         *)
(*   synod prove specs/deadlock/two-locks/Leaving_proof.tla                *)
(*                                                                         *)
(* It follows Lamport's rule WF1 for P ~> Q. While P holds, no step leads  *)
(* anywhere but to P or Q, a step of the fair action leads to Q, and that  *)
(* action is enabled.                                                      *)
(***************************************************************************)
EXTENDS TwoLocks_proof, TLAPS

Inside(p)  == pc[p] = "inside"
Outside(p) == pc[p] = "outside"

THEOREM InsideLeadsOutside ==
  ASSUME NEW p \in Process
  PROVE  FairSpec => (Inside(p) ~> Outside(p))
<1>1. TypeOK /\ Inside(p) /\ [Next]_vars => Inside(p)' \/ Outside(p)'
  BY DEF TypeOK, Inside, Outside, Next, vars, Step, TakeFirst, TakeSecond, GiveBack, Leave
<1>2. TypeOK /\ Inside(p) /\ <<Step(p)>>_vars => Outside(p)'
  BY DEF TypeOK, Inside, Outside, Step, TakeFirst, TakeSecond, GiveBack, Leave
<1>3. TypeOK /\ Inside(p) => ENABLED <<Step(p)>>_vars
  <2>1. TypeOK /\ Inside(p) => ENABLED (Leave(p) /\ pc'[p] # pc[p])
    BY ExpandENABLED DEF TypeOK, Inside, Leave
  <2>2. Leave(p) /\ pc'[p] # pc[p] => <<Step(p)>>_vars
    BY DEF Step, vars
  <2>3. ENABLED (Leave(p) /\ pc'[p] # pc[p]) => ENABLED <<Step(p)>>_vars
    BY <2>2, ENABLEDaxioms
  <2> QED
    BY <2>1, <2>3
<1>4. FairSpec => Spec /\ WF_vars(Step(p))
  BY DEF FairSpec
<1> QED
  BY AlwaysTypeOK, <1>1, <1>2, <1>3, <1>4, PTL DEF Spec
=============================================================================
