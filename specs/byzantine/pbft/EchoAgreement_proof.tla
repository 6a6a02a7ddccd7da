------------------------ MODULE EchoAgreement_proof -------------------------
(***************************************************************************)
(* Agreement despite Byzantine processes, step by step, for any number of  *)
(* processes and traitors. The algorithm is echo broadcast, which is also  *)
(* PBFT's prepare phase for one view and sequence number.                  *)
(*                                                                         *)
(*   synod prove specs/byzantine/pbft/EchoAgreement_proof.tla              *)
(*                                                                         *)
(* A sender, who may be a traitor, tells each process some value. A loyal  *)
(* process echoes only the first value that it is told, and decides a      *)
(* value that a quorum has echoed. Two quorums share more than F           *)
(* processes, so they share a loyal one. The loyal processes alone are a   *)
(* quorum if N > 3F, but only progress needs that.                         *)
(***************************************************************************)
EXTENDS Integers, FiniteSetTheorems, TLAPS

CONSTANTS Process, Traitor, F, Value

ASSUME Faults ==
  /\ IsFiniteSet(Process) /\ Traitor \subseteq Process
  /\ F \in Nat /\ Cardinality(Traitor) =< F

Quorum == {Q \in SUBSET Process : 2 * Cardinality(Q) > Cardinality(Process) + F}

VARIABLES
  echoes,      \* the pairs <<p, v>> such that p has sent an echo of v to somebody
  decisions    \* the pairs <<p, v>> such that the loyal process p has decided v

vars == <<echoes, decisions>>

Init == echoes = {} /\ decisions = {}

\* A loyal process echoes one value.  A traitor echoes whatever it likes.
Echo(p, v) ==
  /\ p \in Traitor \/ \A w \in Value : <<p, w>> \notin echoes
  /\ echoes' = echoes \cup {<<p, v>>}
  /\ UNCHANGED decisions

Confirmed(v) == \E Q \in Quorum : \A q \in Q : <<q, v>> \in echoes

Decide(p, v) ==
  /\ p \notin Traitor /\ Confirmed(v)
  /\ decisions' = decisions \cup {<<p, v>>}
  /\ UNCHANGED echoes

Next == \E p \in Process, v \in Value : Echo(p, v) \/ Decide(p, v)

Spec == Init /\ [][Next]_vars

Agreement ==
  \A p, q \in Process, v, w \in Value : <<p, v>> \in decisions /\ <<q, w>> \in decisions => v = w

-----------------------------------------------------------------------------
LEMMA QuorumsShareALoyalProcess ==
  ASSUME NEW P \in Quorum, NEW Q \in Quorum
  PROVE  \E p \in Process \ Traitor : p \in P /\ p \in Q
<1> SUFFICES ASSUME P \cap Q \in SUBSET Traitor PROVE FALSE
  BY DEF Quorum
<1>1. \A S \in SUBSET Process :
        IsFiniteSet(S) /\ Cardinality(S) \in Nat /\ Cardinality(S) =< Cardinality(Process)
  BY Faults, FS_Subset, FS_CardinalityType
<1>2. {P, Q, P \cup Q, P \cap Q, Traitor, Process} \subseteq SUBSET Process
  BY Faults DEF Quorum
<1>3. Cardinality(P \cup Q) = Cardinality(P) + Cardinality(Q) - Cardinality(P \cap Q)
  BY <1>1, <1>2, FS_Union
<1>4. Cardinality(P \cap Q) =< Cardinality(Traitor)
  BY <1>1, <1>2, FS_Subset
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, Faults DEF Quorum

LoyalEchoOnce ==
  \A p \in Process \ Traitor, v, w \in Value : <<p, v>> \in echoes /\ <<p, w>> \in echoes => v = w

DecisionsAreConfirmed == \A p \in Process, v \in Value : <<p, v>> \in decisions => Confirmed(v)

Invariant == LoyalEchoOnce /\ DecisionsAreConfirmed

THEOREM AlwaysAgreement == Spec => []Agreement
<1>1. Init => Invariant
  BY DEF Init, Invariant, LoyalEchoOnce, DecisionsAreConfirmed
<1>2. Invariant /\ [Next]_vars => Invariant'
  <2>1. LoyalEchoOnce /\ [Next]_vars => LoyalEchoOnce'
    BY DEF LoyalEchoOnce, Next, vars, Echo, Decide
  <2>2. [Next]_vars => \A v \in Value : Confirmed(v) => Confirmed(v)'
    BY DEF Confirmed, Next, vars, Echo, Decide
  <2>3. DecisionsAreConfirmed /\ [Next]_vars => DecisionsAreConfirmed'
    BY <2>2 DEF DecisionsAreConfirmed, Next, vars, Echo, Decide
  <2> QED
    BY <2>1, <2>3 DEF Invariant
<1>3. Invariant => Agreement
  <2> SUFFICES ASSUME LoyalEchoOnce, NEW v \in Value, NEW w \in Value, Confirmed(v), Confirmed(w)
               PROVE  v = w
    BY DEF Invariant, Agreement, DecisionsAreConfirmed
  <2>1. PICK p \in Process \ Traitor : <<p, v>> \in echoes /\ <<p, w>> \in echoes
    BY QuorumsShareALoyalProcess DEF Confirmed
  <2> QED
    BY <2>1 DEF LoyalEchoOnce
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF Spec
=============================================================================
