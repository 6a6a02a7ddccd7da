-------------------------- MODULE Refinement_proof --------------------------
(***************************************************************************)
(* The synod implements Consensus, step by step. The chosen decrees are    *)
(* those that some priest has written into his ledger.                     *)
(*                                                                         *)
(*   synod prove specs/paxos/synod/Refinement_proof.tla                    *)
(*                                                                         *)
(* Synod_proof shows by induction that all ledgers agree. It remains to    *)
(* see that no outcome is ever erased or changed. So a step leaves the     *)
(* chosen set as it is, or takes it from empty to one decree.              *)
(***************************************************************************)
EXTENDS Synod_proof, TLAPS

Recorded == {outcome[p] : p \in Priest} \ {BLANK}

Abstract == INSTANCE Consensus WITH Value <- Decree, chosen <- Recorded

OutcomesAreDecrees == outcome \in [Priest -> Decree \cup {BLANK}]

OutcomesStay == \A p \in Priest : outcome[p] # BLANK => outcome'[p] = outcome[p]

\* Only two actions write an outcome, and both require it to be blank.
LEMMA NothingIsErased == OutcomesAreDecrees /\ [Next]_vars => OutcomesStay
  BY DEF OutcomesAreDecrees, OutcomesStay, Next, vars, ledger, TryNewBallot, SendNextBallot,
         ReceiveNextBallot, SendLastVote, ReceiveLastVote, StartPollingMajoritySet,
         SendBeginBallot, ReceiveBeginBallot, SendVoted, ReceiveVoted, Succeed, SendSuccess,
         ReceiveSuccess, LoseSlip

LEMMA StepsAreChoices ==
  ASSUME OutcomesAreDecrees', Consistency', OutcomesStay
  PROVE  [Abstract!Next]_Recorded
<1>1. Recorded \subseteq Recorded'
  BY DEF Recorded, OutcomesStay
<1>2. CASE Recorded' = {}
  BY <1>1, <1>2
<1>3. CASE Recorded' # {}
  <2>1. PICK d \in Decree : d \in Recorded'
    BY <1>3 DEF Recorded, OutcomesAreDecrees
  <2>2. Recorded' = {d}
    BY <2>1 DEF Recorded, Consistency
  <2>3. Recorded = {} \/ Recorded = {d}
    BY <1>1, <2>2
  <2> QED
    BY <2>2, <2>3 DEF Abstract!Next, Abstract!Choose
<1> QED
  BY <1>2, <1>3

THEOREM RefinesConsensus == Spec => Abstract!Spec
<1>1. Init => Abstract!Init
  BY DEF Init, Abstract!Init, Recorded
<1>2. TypeOK => OutcomesAreDecrees
  BY DEF TypeOK, OutcomesAreDecrees
<1>3. OutcomesAreDecrees' /\ Consistency' /\ OutcomesStay => [Abstract!Next]_Recorded
  BY StepsAreChoices
<1> QED
  BY AlwaysTypeOK, AlwaysConsistent, NothingIsErased, <1>1, <1>2, <1>3, PTL
     DEF Spec, Abstract!Spec
=============================================================================
