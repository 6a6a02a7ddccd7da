----------------------------- MODULE MCFloodSet -----------------------------
(***************************************************************************)
(* Four processes, two of which may crash.  One proposes 1, the others 0.  *)
(* Where both are known 1 is decided, so that who knows of both and who    *)
(* knows of one decide differently.                                        *)
(*                                                                         *)
(*   MCFloodSet.cfg           safety                                       *)
(*   MCFloodSetFair.cfg       everybody decides who does not crash         *)
(*   siblings.json            variants, and what must fail                 *)
(***************************************************************************)
EXTENDS FloodSet, TLC

CONSTANTS p1, p2, p3, p4

MCProcess == {p1, p2, p3, p4}
Bits      == {0, 1}
Three      == {p1, p2, p3}
OneOfThree == (p1 :> 1) @@ (p2 :> 0) @@ (p3 :> 0)
OneOfFour == (p1 :> 1) @@ (p2 :> 0) @@ (p3 :> 0) @@ (p4 :> 0)

\* synod: accept unfalsifiable-invariant Validity `\E r \in Process : Input[r] # Input[q]`: the inputs of the quick models that check it differ
=============================================================================
