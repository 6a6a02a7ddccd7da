--------------------------- MODULE Liveness_proof ---------------------------
(***************************************************************************)
(* Rules for proving liveness. WF1, SF1 and Lattice are those of Lamport,  *)
(* "The Temporal Logic of Actions" (1994). All are proved here.            *)
(*                                                                         *)
(* A proof need not cite WF1 or SF1: PTL derives their conclusion from the *)
(* three premises. The other rules have quantifiers, which PTL cannot      *)
(* handle.                                                                 *)
(***************************************************************************)
EXTENDS FiniteSetTheorems, TLAPS

\* P lasts until Q holds, a step of A leads from P to Q, and P enables A.
THEOREM WF1 ==
  ASSUME NEW STATE P, NEW STATE Q, NEW ACTION Nxt, NEW ACTION A, NEW STATE v,
         [][P /\ Nxt => P' \/ Q']_v, [][P /\ UNCHANGED v => P']_P,
         [][P /\ Nxt /\ A => Q']_v, [](P => ENABLED <<A>>_v)
  PROVE  [][Nxt]_v /\ WF_v(A) => (P ~> Q)
<1>1. P /\ UNCHANGED P => P'
  OBVIOUS
<1> QED
  BY <1>1, PTL

\* Under strong fairness it is enough that A is enabled again and again while P lasts.
THEOREM SF1 ==
  ASSUME NEW STATE P, NEW STATE Q, NEW ACTION Nxt, NEW ACTION A, NEW STATE v,
         [][P /\ Nxt => P' \/ Q']_v, [][P /\ UNCHANGED v => P']_P,
         [][P /\ Nxt /\ A => Q']_v, []P ~> ENABLED <<A>>_v
  PROVE  [][Nxt]_v /\ SF_v(A) => (P ~> Q)
<1>1. P /\ UNCHANGED P => P'
  OBVIOUS
<1> QED
  BY <1>1, PTL

THEOREM LeadsToCases ==
  ASSUME NEW S, NEW STATE P(_), NEW STATE G, \A x \in S : P(x) ~> G
  PROVE  (\E x \in S : P(x)) ~> G
<1>1. ASSUME NEW x \in S PROVE [](P(x) => <>G)
  <2>1. P(x) ~> G
    OBVIOUS
  <2> QED
    BY <2>1, PTL
<1>2. [](\A x \in S : P(x) => <>G)
  BY <1>1
<1>3. (\A x \in S : P(x) => <>G) => ((\E x \in S : P(x)) => <>G)
  BY ONLY TRUE
<1> QED
  BY <1>2, <1>3, PTL

\* Leads-to along a well-founded order: each P(x) leads to the goal or to a smaller x.
THEOREM Lattice ==
  ASSUME NEW S, NEW R, IsWellFoundedOn(R, S), NEW STATE P(_), NEW STATE G,
         \A x \in S : P(x) ~> (G \/ \E y \in SetLessThan(x, R, S) : P(y))
  PROVE  (\E x \in S : P(x)) ~> G
<1> DEFINE Leads(x) == P(x) ~> G
<1>1. ASSUME NEW x \in S, \A y \in SetLessThan(x, R, S) : Leads(y) PROVE Leads(x)
  <2>1. (\E y \in SetLessThan(x, R, S) : P(y)) ~> G
    BY <1>1, LeadsToCases
  <2>2. P(x) ~> (G \/ \E y \in SetLessThan(x, R, S) : P(y))
    OBVIOUS
  <2> QED
    BY <2>1, <2>2, PTL
<1>2. \A x \in S : Leads(x)
  <2> HIDE DEF Leads
  <2> QED
    BY <1>1, WFInduction
<1> QED
  BY <1>2, LeadsToCases

\* The special case of a counter.
THEOREM CountDown ==
  ASSUME NEW STATE P(_), NEW STATE G, P(0) ~> G, \A n \in Nat : P(n + 1) ~> (G \/ P(n))
  PROVE  (\E n \in Nat : P(n)) ~> G
<1> DEFINE Leads(n) == P(n) ~> G
<1>1. ASSUME NEW n \in Nat PROVE Leads(n) => Leads(n + 1)
  <2>1. P(n + 1) ~> (G \/ P(n))
    OBVIOUS
  <2> QED
    BY <2>1, PTL
<1>2. \A n \in Nat : Leads(n)
  <2>1. Leads(0)
    OBVIOUS
  <2> HIDE DEF Leads
  <2> QED
    BY <1>1, <2>1, NatInduction
<1> QED
  BY <1>2, LeadsToCases

\* If each of finitely many conditions holds from some time on, then all do.
THEOREM EventuallyAll ==
  ASSUME NEW S, IsFiniteSet(S), NEW STATE P(_)
  PROVE  (\A x \in S : <>[]P(x)) => <>[](\A x \in S : P(x))
<1> DEFINE All(T)   == \A x \in T : P(x)
           Holds(T) == (\A x \in S : <>[]P(x)) => <>[]All(T)
<1>1. Holds({})
  <2>1. All({})
    OBVIOUS
  <2> QED
    BY <2>1, PTL
<1>2. ASSUME NEW T, NEW y \in S PROVE Holds(T) => Holds(T \cup {y})
  <2>1. All(T) /\ P(y) => All(T \cup {y})
    OBVIOUS
  <2>2. (\A x \in S : <>[]P(x)) => <>[]P(y)
    OBVIOUS
  <2> QED
    BY <2>1, <2>2, PTL
<1>3. Holds(S)
  <2> HIDE DEF Holds
  <2> QED
    BY <1>1, <1>2, FS_Induction
<1> QED
  BY <1>3

\* A finite set cannot shrink for ever.
THEOREM Shrinking ==
  ASSUME NEW S, IsFiniteSet(S), NEW STATE T
  PROVE  [](T \subseteq S) /\ [][T' \subseteq T]_T => <>[][FALSE]_T
<1> DEFINE Below(n) == T \subseteq S /\ Cardinality(T) < n
           Stops(n) == [][T' \subseteq T]_T => [](Below(n) => <>[][FALSE]_T)
<1>1. \A X \in SUBSET S : IsFiniteSet(X) /\ Cardinality(X) \in Nat
  BY FS_Subset, FS_CardinalityType
<1>2. Stops(0)
  <2>1. ~ Below(0)
    BY <1>1
  <2> QED
    BY <2>1, PTL
<1>3. ASSUME NEW n \in Nat PROVE Stops(n) => Stops(n + 1)
  <2>1. Below(n + 1) /\ [T' \subseteq T]_T => (UNCHANGED T /\ Below(n + 1)') \/ Below(n)'
    BY <1>1, FS_Subset
  <2> QED
    BY <2>1, PTL
<1>4. \A n \in Nat : Stops(n)
  <2> HIDE DEF Stops
  <2> QED
    BY <1>2, <1>3, NatInduction
<1>5. Stops(Cardinality(S) + 1) /\ (T \subseteq S => Below(Cardinality(S) + 1))
  <2> HIDE DEF Stops
  <2> QED
    BY <1>1, <1>4, FS_Subset
<1> QED
  BY <1>5, PTL
=============================================================================
