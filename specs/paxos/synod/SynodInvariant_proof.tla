------------------------ MODULE SynodInvariant_proof ------------------------
(***************************************************************************)
(* The whole invariant of Synod_proof, as a theorem for others to cite. It *)
(* stands apart, so that Synod_proof can be tried with a weaker invariant. *)
(* An induction reads only its own module's hints, so they are repeated.   *)
(***************************************************************************)
EXTENDS Synod_proof

USE EveryBallotHasAnOwner

LEMMA Invariant => NoOtherCanPass' BY TypeOK, CastInBegun, OneBallotANumber, Answers
LEMMA Invariant => NoOtherCanPass' BY CastInBegun, OwnBallots, QuorumsAreMajorities, QuorumsPromised
LEMMA Invariant => Messages' BY Outcomes
LEMMA Invariant => Outcomes' BY Messages
LEMMA Invariant => Outcomes' BY Polls

THEOREM Spec => []OneDecreePasses BY OneBallotANumber, QuorumsAreMajorities, NoOtherCanPass
THEOREM Spec => []Consistency BY OneDecreePasses, Outcomes
THEOREM Spec => []Validity BY TypeOK, Outcomes
THEOREM Spec => []WrittenHasPassed BY TypeOK, QuorumsAreMajorities, Outcomes

THEOREM AlwaysInvariant == Spec => []Invariant
=============================================================================
