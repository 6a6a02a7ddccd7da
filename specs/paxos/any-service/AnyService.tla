----------------------------- MODULE AnyService -----------------------------
(***************************************************************************)
(* A replicated service with any protocol, as its clients see it.          *)
(* ClientRules has the actions and the meaning of the variables.           *)
(***************************************************************************)
EXTENDS ClientRules

Init == ClientInit
Next == ClientNext
Spec == Init /\ [][Next]_clientVars
=============================================================================
