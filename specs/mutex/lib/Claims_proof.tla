---------------------------- MODULE Claims_proof ----------------------------
(***************************************************************************)
(* Every nonempty set of claims has a first one: among those with the      *)
(* lowest number, the one with the lowest rank.                            *)
(***************************************************************************)
EXTENDS Claims, NaturalsInduction, TLAPS

Ranked(P) == \A p \in P : Rank[p] \in Nat /\ \A q \in P : Rank[p] = Rank[q] => p = q

LEMMA Lowest == ASSUME NEW S \in SUBSET Nat, S # {} PROVE \E n \in S : \A k \in S : n =< k
<1> DEFINE In(n) == n \in S
<1>1. PICK k \in Nat : In(k)
  OBVIOUS
<1>2. PICK n \in Nat : In(n) /\ \A j \in 0..(n - 1) : ~ In(j)
  <2> HIDE DEF In
  <2> QED
    BY <1>1, SmallestNatural
<1> QED
  BY <1>2

LEMMA FirstIsFirst ==
  ASSUME NEW P, Ranked(P), NEW Q, Q \subseteq [number : Nat, process : P], Q # {}
  PROVE  First(Q) \in Q /\ \A b \in Q : b = First(Q) \/ Precedes(First(Q), b)
<1> DEFINE Numbers == {a.number : a \in Q}
<1>1. PICK n \in Numbers : \A k \in Numbers : n =< k
  <2>1. Numbers \in SUBSET Nat /\ Numbers # {}
    OBVIOUS
  <2> HIDE DEF Numbers
  <2> QED
    BY <2>1, Lowest
<1> DEFINE Ranks == {Rank[a.process] : a \in {b \in Q : b.number = n}}
<1>2. PICK r \in Ranks : \A k \in Ranks : r =< k
  <2>1. Ranks \in SUBSET Nat /\ Ranks # {}
    BY DEF Ranked
  <2> HIDE DEF Ranks
  <2> QED
    BY <2>1, Lowest
<1>3. PICK a \in Q : a.number = n /\ Rank[a.process] = r
  OBVIOUS
<1>4. ASSUME NEW b \in Q PROVE b = a \/ Precedes(a, b)
  <2>1. n =< b.number /\ (b.number = n => r =< Rank[b.process])
    BY <1>1, <1>2
  <2> QED
    BY <1>3, <2>1 DEF Precedes, Ranked
<1> QED
  BY <1>4 DEF First
=============================================================================
