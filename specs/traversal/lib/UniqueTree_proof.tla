-------------------------- MODULE UniqueTree_proof --------------------------
(***************************************************************************)
(* A connected graph whose edges have distinct weights has exactly one     *)
(* minimum spanning tree, step by step. The algorithm of Gallager, Humblet *)
(* and Spira relies on this when its fragments choose edges independently. *)
(*                                                                         *)
(*   synod prove specs/traversal/lib/UniqueTree_proof.tla                  *)
(*                                                                         *)
(* Lesson: gallager-humblet-spira                                          *)
(*                                                                         *)
(* A set of edges connects the nodes if it crosses every cut. Weights are  *)
(* positive, so a lightest such set has no edge to spare: it is a tree. Of *)
(* two different ones, take the heaviest edge that only one of them has.   *)
(* The other has a lighter edge that could replace it.                     *)
(*                                                                         *)
(* The last theorem says which edges the tree has: those that are the      *)
(* lightest across some cut. ChosenEdges_proof applies it to the           *)
(* specification of the algorithm.                                         *)
(***************************************************************************)
EXTENDS Integers, FiniteSetsExtTheorems, FiniteSetTheorems, NaturalsInduction

CONSTANTS
  Node,
  Edge,       \* weights are distinct, so each edge is named by its weight
  From, To    \* From[e] and To[e] are the ends of e, in any order

\* A cut divides the nodes into two nonempty parts, and is named by one of them.
Cut == {S \in SUBSET Node : S # {} /\ S # Node}

Crosses(e, S) == ~ (From[e] \in S <=> To[e] \in S)

Connects(T) == \A S \in Cut : \E e \in T : Crosses(e, S)

ASSUME Weights == IsFiniteSet(Edge) /\ Edge \subseteq Nat \ {0}
ASSUME Ends == \A e \in Edge : From[e] \in Node /\ To[e] \in Node
ASSUME Connected == Connects(Edge)

IsMinimum(T) ==
  /\ T \subseteq Edge /\ Connects(T)
  /\ \A U \in SUBSET Edge : Connects(U) => SumSet(T) =< SumSet(U)

LEMMA Sums ==
  ASSUME NEW T \in SUBSET Edge
  PROVE  /\ SumSet(T) \in Nat
         /\ \A e \in T : SumSet(T) = e + SumSet(T \ {e})
         /\ \A e \in Edge \ T : SumSet(T \cup {e}) = e + SumSet(T)
<1>1. IsFiniteSet(T) /\ T \in SUBSET Nat /\ T \in SUBSET Int /\ Edge \subseteq Int
  BY Weights, FS_Subset
<1> QED
  BY <1>1, SumSetNat, SumSetNonempty, SumSetAddElement

\* A minimum is a tree: each edge is its only one across some cut.
LEMMA NoEdgeToSpare ==
  ASSUME NEW T, IsMinimum(T), NEW e \in T
  PROVE  \E S \in Cut : \A f \in T : Crosses(f, S) <=> f = e
<1>1. T \in SUBSET Edge /\ T \ {e} \in SUBSET Edge /\ e \in Nat \ {0}
  BY Weights DEF IsMinimum
<1>2. SumSet(T \ {e}) \in Nat /\ SumSet(T) = e + SumSet(T \ {e})
  BY <1>1, Sums
<1>3. ~ Connects(T \ {e})
  BY <1>1, <1>2 DEF IsMinimum
<1> QED
  BY <1>3 DEF IsMinimum, Connects

\* Such an edge can be exchanged for any other edge across that cut.
LEMMA Exchange ==
  ASSUME NEW T \in SUBSET Edge, Connects(T), NEW e \in T,
         NEW S \in Cut, \A f \in T : Crosses(f, S) <=> f = e,
         NEW g \in Edge, Crosses(g, S)
  PROVE  Connects((T \ {e}) \cup {g})
<1> SUFFICES ASSUME NEW X \in Cut, \A f \in T \ {e} : ~ Crosses(f, X)
             PROVE  Crosses(g, X)
  BY DEF Connects
<1> DEFINE D == {p \in Node : ~ (p \in S <=> p \in X)}
<1>1. \A f \in Edge : Crosses(f, D) <=> ~ (Crosses(f, S) <=> Crosses(f, X))
  BY Ends DEF Crosses
<1>2. Crosses(e, X)
  BY DEF Connects
<1>3. D \in SUBSET Node
  OBVIOUS
<1> HIDE DEF D
\* Only e crosses S, and only e crosses X.  So no edge of T crosses their difference.
<1>4. D \notin Cut
  BY <1>1, <1>2 DEF Connects
<1>5. ~ Crosses(g, D)
  BY <1>3, <1>4, Ends DEF Cut, Crosses
<1> QED
  BY <1>1, <1>5

\* So in a minimum it is lighter than any other edge across that cut.
LEMMA OthersAreHeavier ==
  ASSUME NEW T, IsMinimum(T), NEW e \in T,
         NEW S \in Cut, \A f \in T : Crosses(f, S) <=> f = e,
         NEW g \in Edge \ T, Crosses(g, S)
  PROVE  e < g
<1>1. T \in SUBSET Edge /\ Connects(T)
  BY DEF IsMinimum
<1> DEFINE Rest == T \ {e}
<1>2. Connects(Rest \cup {g})
  BY <1>1, Exchange
<1>3. Rest \in SUBSET Edge /\ g \in Edge \ Rest /\ SumSet(T) = e + SumSet(Rest)
  BY <1>1, Sums
<1> HIDE DEF Rest
<1>4. SumSet(Rest) \in Nat /\ SumSet(Rest \cup {g}) = g + SumSet(Rest)
  BY <1>3, Sums
<1>5. SumSet(T) =< SumSet(Rest \cup {g})
  BY <1>2, <1>3 DEF IsMinimum
<1> QED
  BY <1>1, <1>3, <1>4, <1>5, Weights

\* Of two minima, each edge that only one has is lighter than an edge that only the other has.
LEMMA SomeEdgeIsHeavier ==
  ASSUME NEW T, NEW U, IsMinimum(T), IsMinimum(U), NEW e \in T \ U
  PROVE  \E g \in U \ T : e < g
<1>1. T \in SUBSET Edge /\ U \in SUBSET Edge /\ Connects(T) /\ Connects(U)
  BY DEF IsMinimum
<1>2. PICK S \in Cut : \A f \in T : Crosses(f, S) <=> f = e
  BY NoEdgeToSpare
<1>3. PICK g \in U \ T : Crosses(g, S)
  BY <1>1, <1>2 DEF Connects
<1> QED
  BY <1>1, <1>2, <1>3, OthersAreHeavier

THEOREM AtMostOneMinimum ==
  ASSUME NEW T, NEW U, IsMinimum(T), IsMinimum(U)
  PROVE  T = U
<1> DEFINE D == (T \ U) \cup (U \ T)
<1> SUFFICES ASSUME D # {} PROVE FALSE
  OBVIOUS
<1>1. D \in SUBSET Edge
  BY DEF IsMinimum
<1>2. \A e \in D : \E g \in D : e < g
  BY SomeEdgeIsHeavier
<1> HIDE DEF D
<1>3. IsFiniteSet(D) /\ D \in SUBSET Int
  BY <1>1, Weights, FS_Subset
<1>4. Max(D) \in D /\ \A g \in D : Max(D) >= g
  BY <1>3, MaxIntFinite
<1> QED
  BY <1>2, <1>3, <1>4

THEOREM SomeMinimum == \E T : IsMinimum(T)
<1> DEFINE Totals == {SumSet(T) : T \in {U \in SUBSET Edge : Connects(U)}}
<1>1. Totals \in SUBSET Nat /\ SumSet(Edge) \in Totals
  BY Connected, Sums
<1>2. Min(Totals) \in Totals /\ \A total \in Totals : Min(Totals) =< total
  <2> HIDE DEF Totals
  <2> QED
    BY <1>1, MinNat
<1> QED
  BY <1>2 DEF IsMinimum

IsLightest(e, S) == Crosses(e, S) /\ \A g \in Edge : Crosses(g, S) => e =< g

\* Suppose that T lacks e.  Change the cut so that the edges of T stop crossing it, one by one and
\* the lightest first, while e still does.  In the end T does not cross it.
LEMMA LightestIsInMinimum ==
  ASSUME NEW T, IsMinimum(T), NEW e \in Edge, NEW S \in SUBSET Node, IsLightest(e, S)
  PROVE  e \in T
<1> SUFFICES ASSUME e \notin T PROVE FALSE
  OBVIOUS
<1> DEFINE P(n) == \E X \in SUBSET Node : Crosses(e, X) /\ \A f \in T : Crosses(f, X) => f >= e + n
<1>1. T \subseteq Edge /\ Edge \subseteq Nat /\ Connects(T)
  BY Weights DEF IsMinimum
<1>2. P(0)
  BY <1>1 DEF IsLightest
<1>3. ASSUME NEW n \in Nat, P(n) PROVE P(n + 1)
  <2>1. PICK X \in SUBSET Node : Crosses(e, X) /\ \A f \in T : Crosses(f, X) => f >= e + n
    BY <1>3
  <2>2. ASSUME NEW g \in T, g = e + n, Crosses(g, X) PROVE P(n + 1)
    <3>1. PICK Y \in Cut : \A f \in T : Crosses(f, Y) <=> f = g
      BY NoEdgeToSpare
    <3>2. ~ Crosses(e, Y)
      BY <1>1, <2>2, <3>1, OthersAreHeavier
    <3> DEFINE D == {p \in Node : ~ (p \in X <=> p \in Y)}
    <3>3. D \in SUBSET Node /\ \A f \in Edge : Crosses(f, D) <=> ~ (Crosses(f, X) <=> Crosses(f, Y))
      BY Ends DEF Crosses
    <3> HIDE DEF D
    <3> QED
      BY <1>1, <2>1, <2>2, <3>1, <3>2, <3>3
  <2> QED
    BY <1>1, <2>1, <2>2
<1>4. \A n \in Nat : P(n)
  <2> HIDE DEF P
  <2> QED
    BY <1>2, <1>3, NatInduction
<1>5. Max(Edge) \in Nat /\ \A f \in Edge : Max(Edge) >= f
  BY Weights, Edge \in SUBSET Int, MaxIntFinite
<1>6. PICK X \in SUBSET Node : Crosses(e, X) /\ \A f \in T : Crosses(f, X) => f >= e + Max(Edge)
  BY <1>4, <1>5
<1>7. X \in Cut
  BY <1>6, Ends DEF Cut, Crosses
<1> QED
  BY <1>1, <1>5, <1>6, <1>7, Weights DEF Connects

THEOREM CutProperty ==
  ASSUME NEW T, IsMinimum(T), NEW e \in Edge
  PROVE  e \in T <=> \E S \in SUBSET Node : IsLightest(e, S)
<1>1. ASSUME e \in T PROVE \E S \in Cut : IsLightest(e, S)
  <2>1. PICK S \in Cut : \A f \in T : Crosses(f, S) <=> f = e
    BY <1>1, NoEdgeToSpare
  <2> QED
    BY <1>1, <2>1, OthersAreHeavier, Weights DEF IsLightest
<1> QED
  BY <1>1, LightestIsInMinimum DEF Cut
=============================================================================
