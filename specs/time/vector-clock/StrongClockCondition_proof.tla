--------------------- MODULE StrongClockCondition_proof ---------------------
(***************************************************************************)
(* The Strong Clock Condition, step by step: an event happened before      *)
(* another if and only if its timestamp is smaller.                        *)
(*                                                                         *)
(*   synod prove specs/time/vector-clock/StrongClockCondition_proof.tla    *)
(*                                                                         *)
(* "Happened before" is the smallest transitive relation that contains the *)
(* direct causes. The constant Before is any transitive relation, so for   *)
(* each state there is a value of it that is this relation.                *)
(***************************************************************************)
EXTENDS VectorClock_proof, TLAPS

Transitive(R) ==
  \A e, f, g \in Events : <<e, f>> \in R /\ <<f, g>> \in R => <<e, g>> \in R

HasCauses(R) == \A f \in Events : \A e \in Causes(f) : <<e, f>> \in R

\* In this state, Before is "happened before".
BeforeIsSmallest ==
  /\ ContainsCauses
  /\ \A R \in SUBSET (Events \X Events) : Transitive(R) /\ HasCauses(R) => Before \subseteq R

\* A cause has a smaller timestamp, and "smaller" is transitive.
LEMMA OnlyIf ==
  ASSUME TimesAreVectors, CausesAreEarlier, BeforeIsSmallest,
         NEW e \in Events, NEW f \in Events, <<e, f>> \in Before
  PROVE  Less(Time(e), Time(f))
<1> DEFINE Smaller == {x \in Events \X Events : Earlier(x[1], x[2])}
<1>1. \A g \in Events : g[1] \in Process /\ \A q \in Process : Time(g)[q] \in Nat
  BY DEF TimesAreVectors
<1>2. Transitive(Smaller)
  BY <1>1 DEF Transitive, Earlier
<1>3. HasCauses(Smaller)
  BY DEF HasCauses, CausesAreEarlier
<1>4. Smaller \in SUBSET (Events \X Events)
  OBVIOUS
<1>5. <<e, f>> \in Smaller
  <2> HIDE DEF Smaller
  <2> QED
    BY <1>2, <1>3, <1>4 DEF BeforeIsSmallest
<1> QED
  BY <1>1, <1>5 DEF Earlier, Less

\* If the timestamp of f is larger, it counts e.  And it counts only events before f.
LEMMA If ==
  ASSUME TimesAreVectors, CountsAreEvents, LastCountedIsBefore, ContainsCauses,
         NEW e \in Events, NEW f \in Events, Less(Time(e), Time(f))
  PROVE  <<e, f>> \in Before
<1>1. PICK q \in Process : \E k \in DOMAIN history[q] : e = <<q, k>>
  BY DEF Events
<1>2. PICK p \in Process : \E i \in DOMAIN history[p] : f = <<p, i>>
  BY DEF Events
<1> DEFINE last == Time(f)[q]
<1>3. last \in Nat /\ e[2] \in 1..last
  BY <1>1 DEF TimesAreVectors, Less
<1>4. CASE q = p
  <2>1. last = f[2] /\ e[2] # f[2]
    BY <1>1, <1>2, <1>4 DEF TimesAreVectors, Less
  <2> QED
    BY <1>1, <1>2, <1>3, <1>4, <2>1 DEF ContainsCauses
<1>5. CASE q # p
  <2>1. last \in DOMAIN history[q] /\ <<<<q, last>>, f>> \in Before
    BY <1>2, <1>3, <1>5 DEF CountsAreEvents, LastCountedIsBefore, Time
  <2>2. e = <<q, last>> \/ <<e, <<q, last>>>> \in Before
    BY <1>1, <1>3, <2>1 DEF ContainsCauses
  <2> QED
    BY <2>1, <2>2, BeforeIsTransitive
<1> QED
  BY <1>4, <1>5

TimestampsTellOrder ==
  BeforeIsSmallest => \A e, f \in Events : <<e, f>> \in Before <=> Less(Time(e), Time(f))

THEOREM TheStrongClockCondition == Spec => []TimestampsTellOrder
<1>1. TimesAreVectors /\ CausesAreEarlier /\ CountsAreEvents /\ LastCountedIsBefore
        => TimestampsTellOrder
  BY OnlyIf, If DEF TimestampsTellOrder, BeforeIsSmallest
<1> QED
  BY AlwaysVectors, AlwaysCausal, <1>1, PTL
=============================================================================
