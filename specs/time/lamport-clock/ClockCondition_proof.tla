------------------------ MODULE ClockCondition_proof ------------------------
(***************************************************************************)
(* Lamport's Clock Condition, step by step: if an event happened before    *)
(* another, it has a smaller number.                                       *)
(*                                                                         *)
(*   synod prove specs/time/lamport-clock/ClockCondition_proof.tla         *)
(*                                                                         *)
(* As in the paper, "happened before" is the smallest transitive relation  *)
(* that contains the direct causes. LamportClock_proof shows by induction  *)
(* that direct causes have smaller numbers. So "has a smaller number" is   *)
(* one of these relations, and it contains the smallest.                   *)
(***************************************************************************)
EXTENDS LamportClock_proof, TLAPS

Transitive(R) ==
  \A e, f, g \in Events : <<e, f>> \in R /\ <<f, g>> \in R => <<e, g>> \in R

ContainsCauses(R) == \A f \in Events : \A e \in Causes(f) : <<e, f>> \in R

\* This says e \in Past(f) without recursion.
HappenedBefore(e, f) ==
  \A R \in SUBSET (Events \X Events) : Transitive(R) /\ ContainsCauses(R) => <<e, f>> \in R

NumbersRespectOrder == \A e, f \in Events : HappenedBefore(e, f) => Time(e) < Time(f)

LEMMA InOneState == CausesAreEarlier => NumbersRespectOrder
<1> SUFFICES ASSUME CausesAreEarlier,
                    NEW e \in Events, NEW f \in Events, HappenedBefore(e, f)
             PROVE  Time(e) < Time(f)
  BY DEF NumbersRespectOrder
<1> DEFINE Smaller == {x \in Events \X Events : Time(x[1]) < Time(x[2])}
<1>1. Transitive(Smaller)
  BY DEF Transitive, CausesAreEarlier
<1>2. ContainsCauses(Smaller)
  BY DEF ContainsCauses, CausesAreEarlier
<1>3. Smaller \in SUBSET (Events \X Events)
  OBVIOUS
<1>4. <<e, f>> \in Smaller
  <2> HIDE DEF Smaller
  <2> QED
    BY <1>1, <1>2, <1>3 DEF HappenedBefore
<1> QED
  BY <1>4

THEOREM TheClockCondition == Spec => []NumbersRespectOrder
  BY AlwaysCausesAreEarlier, InOneState, PTL
=============================================================================
