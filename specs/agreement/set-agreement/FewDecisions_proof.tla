------------------------- MODULE FewDecisions_proof -------------------------
(***************************************************************************)
(* At most F + 1 values are decided, for any number of processes.          *)
(*                                                                         *)
(*   synod prove specs/agreement/set-agreement/FewDecisions_proof.tla      *)
(*                                                                         *)
(* A process decides the least of N - F inputs, so at most F processes     *)
(* have a smaller input. Take the largest decision. Every other decision   *)
(* is one of those smaller inputs.                                         *)
(***************************************************************************)
EXTENDS SetAgreement, ReliableNetwork_proof, FiniteSetTheorems

Edges == {e \in Process \X Process : e[1] # e[2]}

\* The processes whose input has reached p, and is not below the least that p has noted.
Counted(p) == {q \in Process : heard[q] > 0 /\ Count(chan, q, p, Input(input[q])) = 0 /\ least[p] =< input[q]}

Facts ==
  /\ input \in [Process -> Int] /\ heard \in [Process -> Nat] /\ least \in [Process -> Int]
  /\ decision \in [Process -> Int \cup {NONE}] /\ IsNetwork(chan, Edges)
  /\ \A p, q \in Process : \A m : Count(chan, q, p, m) \in 0..One(p # q /\ heard[q] > 0 /\ m = Input(input[q]))
  /\ \A p \in Process : least[p] \in Proposed /\ (heard[p] = 0 => least[p] = input[p])
  /\ \A p \in Process : decision[p] # NONE => decision[p] = least[p] /\ heard[p] >= N - F

Inv == Facts /\ \A p \in Process : heard[p] =< Cardinality(Counted(p))

LEMMA Sizes == \A S \in SUBSET Process : IsFiniteSet(S) /\ Cardinality(S) \in Nat
  BY SetAgreementAssumption, FS_Subset, FS_CardinalityType

LEMMA EachStep == Inv /\ [Next]_vars => Inv'
<1> HAVE Inv /\ [Next]_vars
<1> DEFINE Grows(r, q) == /\ Counted(r) \subseteq Counted(r)'
                          /\ heard'[r] = heard[r] \/ (heard'[r] = heard[r] + 1 /\ q \in Counted(r)' \ Counted(r))
<1> /\ Facts /\ IsNetwork(chan, Edges) /\ \A v : Input(v).value = v
    /\ \A p \in Process : input[p] \in Proposed
    /\ input' = input => Proposed' = Proposed
  BY DEF Inv, Facts, Input, Proposed
<1>1. ASSUME NEW p \in Process, Start(p) PROVE Facts' /\ \A r \in Process : Grows(r, p)
  <2>1. /\ IsNetwork(chan', Edges)
        /\ \A a, b, x : Count(chan', a, b, x) = Count(chan, a, b, x) + One(a = p /\ b \in Others(p) /\ x = Input(input[p]))
    <3>1. chan' = SentToAll(chan, p, Others(p), Input(input[p])) /\ \A q \in Others(p) : <<p, q>> \in Edges
      BY <1>1 DEF Start, Others, Edges
    <3> QED
      BY <3>1, CountSentToAll
  <2> QED
    BY <1>1, <2>1 DEF Start, Know, Facts, Counted, One, Others
<1>2. ASSUME NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p), ReceiveInput(p, q, m)
      PROVE  Facts' /\ \A r \in Process : Grows(r, q)
  <2>1. /\ IsNetwork(chan', Edges) /\ Count(chan, q, p, m) > 0
        /\ \A a, b, x : Count(chan', a, b, x) = Count(chan, a, b, x) - One(a = q /\ b = p /\ x = m)
    BY <1>2, CountReceived, CountType DEF ReceiveInput
  <2> QED
    BY <1>2, <2>1 DEF ReceiveInput, Know, Facts, Counted, One
<1>3. ASSUME NEW r \in Process, NEW q, Grows(r, q) PROVE heard'[r] =< Cardinality(Counted(r)')
  <2>1. Counted(r)' \in SUBSET Process /\ heard[r] \in Nat /\ heard[r] =< Cardinality(Counted(r))
    BY DEF Counted, Inv, Facts
  <2> QED
    BY <1>3, <2>1, Sizes, FS_Subset
<1>4. CASE UNCHANGED vars
  BY <1>4 DEF vars, Inv, Facts, Counted
<1> HIDE DEF Grows
<1> QED
  BY <1>1, <1>2, <1>3, <1>4 DEF Next, Inv

LEMMA Bound == Inv => FewDecisions
<1> SUFFICES ASSUME Inv, Decided # {} PROVE FewDecisions
  BY SetAgreementAssumption, FS_EmptySet DEF FewDecisions
<1>1. PICK p \in Process : decision[p] # NONE /\ \A q \in Process : decision[q] # NONE => least[q] =< least[p]
  <2> DEFINE D         == {q \in Process : decision[q] # NONE}
             HasTop(S) == S = {} \/ \E a \in S : \A b \in S : least[b] =< least[a]
  <2>1. least \in [Process -> Int] /\ D # {} /\ IsFiniteSet(D)
    BY Sizes DEF Inv, Facts, Decided
  <2>2. HasTop({}) /\ \A S \in SUBSET D, q \in D : HasTop(S) => HasTop(S \cup {q})
    BY <2>1
  <2>3. HasTop(D)
    <3> HIDE DEF HasTop, D
    <3> QED
      BY <2>1, <2>2, FS_Induction
  <2> QED
    BY <2>1, <2>3
<1> DEFINE Rest   == Process \ Counted(p)
           Values == {input[q] : q \in Rest}
<1>2. IsFiniteSet(Rest) /\ Cardinality(Rest) \in 0..F
  <2>1. /\ Process \cap Counted(p) = Counted(p) /\ heard[p] \in Nat
        /\ N - F =< heard[p] /\ heard[p] =< Cardinality(Counted(p))
    BY <1>1 DEF Inv, Facts, Counted
  <2> QED
    BY <2>1, Sizes, SetAgreementAssumption, FS_Difference DEF N
<1>3. IsFiniteSet(Values) /\ Cardinality(Values) =< Cardinality(Rest)
  BY <1>2, FS_Image
<1>4. Decided \in SUBSET (Values \cup {least[p]})
  <2>1. ASSUME NEW q \in Process, decision[q] # NONE, decision[q] # least[p] PROVE decision[q] \in Values
    <3>1. decision[q] \in Proposed /\ ~ (least[p] =< decision[q])
      BY <1>1, <2>1 DEF Inv, Facts
    <3> QED
      BY <3>1 DEF Proposed, Counted
  <2> HIDE DEF Values
  <2> QED
    BY <2>1 DEF Decided
<1> HIDE DEF Rest, Values
<1>5. IsFiniteSet(Values \cup {least[p]}) /\ Cardinality(Values \cup {least[p]}) =< F + 1
  BY <1>2, <1>3, FS_AddElement, FS_CardinalityType, SetAgreementAssumption
<1> QED
  BY <1>4, <1>5, FS_Subset, FS_CardinalityType, SetAgreementAssumption DEF FewDecisions

THEOREM AtMostFPlusOne == Spec => []FewDecisions
<1>1. Init => Facts
  BY SetAgreementAssumption, CountAtFirst DEF Init, Facts, Edges, Proposed, One
<1>2. Init => Inv
  BY <1>1, Sizes DEF Init, Inv, Counted
<1> QED
  BY <1>2, EachStep, Bound, PTL DEF Spec
=============================================================================
