-------------------------- MODULE Overtaking_proof --------------------------
(***************************************************************************)
(* Once everybody knows of a request, the others enter at most N - 1 times *)
(* before it is granted.                                                   *)
(*                                                                         *)
(*   synod prove suzuki-kasami                                             *)
(*                                                                         *)
(* The history variable overtaken counts these entries, as in              *)
(* MCSuzukiKasamiOvertaking, and restricts no step. Each of them removes a *)
(* process from the set Left of TokenComes_proof, which has at most N - 1  *)
(* elements and never grows.                                               *)
(***************************************************************************)
EXTENDS TokenComes_proof

VARIABLE overtaken

Entering == \E x \in Process : Enter(x)

CountedNext ==
  /\ Next
  /\ overtaken' = [p \in Process |->
       IF Enter(p) THEN 0 ELSE IF Entering /\ EverybodyKnows(p) THEN overtaken[p] + 1 ELSE overtaken[p]]

CountedSpec == Init /\ overtaken = [p \in Process |-> 0] /\ [][CountedNext]_<<vars, overtaken>>

OvertakenOnceByEach == \A p \in Process : overtaken[p] =< N - 1

Counted(p) ==
  /\ overtaken[p] \in 0..(N - 1)
  /\ EverybodyKnows(p) => overtaken[p] + Cardinality(Left(p)) =< N - 1
  /\ overtaken[p] > 0 => EverybodyKnows(p) \/ (mode[p] = "requesting" /\ Has(p))

LEMMA Sizes ==
  ASSUME NEW p \in Process, NEW S \in SUBSET Others(p)
  PROVE  N \in Nat /\ IsFiniteSet(S) /\ Cardinality(S) \in 0..(N - 1)
<1>1. N \in Nat /\ IsFiniteSet(Others(p)) /\ Cardinality(Others(p)) = N - 1
  BY ProcessAssumption, FS_RemoveElement, FS_CardinalityType DEF Others, N
<1> QED
  BY <1>1, FS_Subset, FS_CardinalityType

LEMMA Counting == ASSUME Inv, CountedNext, NEW p \in Process, Counted(p) PROVE Counted(p)'
<1>1. Next /\ overtaken'[p] = IF Enter(p) THEN 0
                              ELSE IF Entering /\ EverybodyKnows(p) THEN overtaken[p] + 1 ELSE overtaken[p]
  BY DEF CountedNext
<1>2. N \in Nat /\ IsFiniteSet(Left(p)) /\ Cardinality(Left(p)) \in 0..(N - 1) /\ Cardinality(Left(p)') \in 0..(N - 1)
  BY Left(p) \in SUBSET Others(p), Left(p)' \in SUBSET Others(p), Sizes DEF Left
<1>3. EverybodyKnows(p) => Cardinality(Left(p)') + One(Entering) =< Cardinality(Left(p))
  <2> HAVE EverybodyKnows(p)
  <2>1. Left(p)' \in SUBSET Left(p) /\ (Entering => Left(p)' # Left(p))
    BY <1>1, Shrinks DEF Entering
  <2> QED
    BY <1>2, <2>1, FS_Subset DEF One
<1>4. /\ EverybodyKnows(p) => EverybodyKnows(p)' \/ (mode[p] = "requesting" /\ Has(p))' \/ Enter(p)
      /\ mode[p] = "requesting" /\ Has(p) => (mode[p] = "requesting" /\ Has(p))' \/ Enter(p)
      /\ Has(p)' => ~ EverybodyKnows(p)'
  BY <1>1, Waiting DEF EverybodyKnows, Wants
<1> QED
  BY <1>1, <1>2, <1>3, <1>4 DEF Counted, One

THEOREM BoundedOvertaking == CountedSpec => []OvertakenOnceByEach
<1> DEFINE I == \A p \in Process : Counted(p)
<1>1. Init /\ overtaken = [p \in Process |-> 0] => I
  BY Sizes, \A p \in Process : Left(p) \in SUBSET Others(p) DEF Counted, Left
<1>2. Inv /\ I /\ [CountedNext]_<<vars, overtaken>> => I'
  <2>1. I /\ UNCHANGED <<vars, overtaken>> => \A p \in Process : Counted(p)'
    BY DEF vars, Counted, EverybodyKnows, Wants, Has, Left, Located
  <2> QED
    BY <2>1, Counting
<1>3. I => OvertakenOnceByEach
  BY Basics DEF Counted, OvertakenOnceByEach
<1>4. [CountedNext]_<<vars, overtaken>> => [Next]_vars
  BY DEF CountedNext
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, AlwaysInv, PTL DEF CountedSpec, Spec
=============================================================================
