------------------------- MODULE FiniteSteps_proof --------------------------
(***************************************************************************)
(* AlphaSynchronizer_proof is about FiniteNext. That has every step of     *)
(* Next, except a pulse with infinitely many payloads.                     *)
(***************************************************************************)
EXTENDS AlphaSynchronizer_proof, FiniteSetTheorems

LEMMA OnePayloadEach == ASSUME NEW p, NEW said, IsFiniteSet(said), CanSay(p, said) PROVE IsFinite(said)
<1> DEFINE to == [s \in said |-> s.node]
<1>1. to \in Surjection(said, NodesOf(said))
  BY DEF Surjection, NodesOf
<1>2. IsFiniteSet(NodesOf(said)) /\ to \in Injection(said, NodesOf(said))
  <2> HIDE DEF to
  <2> QED
    BY <1>1, FS_Surjection DEF CanSay
<1> QED
  BY <1>2 DEF IsFinite, Injection, IsInjective

InfinitePulse == \E p \in Node, r \in Nat, said \in SUBSET Saying : ~ IsFiniteSet(said) /\ BeginPulse(p, r, said)

THEOREM EveryFiniteStep == Next /\ ~ InfinitePulse => FiniteNext
<1>1. \A p, r, said : BeginPulse(p, r, said) /\ IsFiniteSet(said) => IsFinite(said)
  BY OnePayloadEach DEF BeginPulse
<1> QED
  BY <1>1 DEF Next, Step, FiniteNext, InfinitePulse
=============================================================================
