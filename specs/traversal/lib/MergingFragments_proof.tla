----------------------- MODULE MergingFragments_proof -----------------------
(***************************************************************************)
(* Merging fragments along their lightest outgoing edges builds the        *)
(* minimum spanning tree, in any finite connected graph whose weights are  *)
(* distinct integers.                                                      *)
(*                                                                         *)
(*   synod prove specs/traversal/lib/MergingFragments_proof.tla            *)
(*                                                                         *)
(* Lesson: gallager-humblet-spira                                          *)
(*                                                                         *)
(* THE IDEA. A chosen edge joins two fragments, so it closes no cycle. And *)
(* any spanning tree that contains the edges chosen so far can take in the *)
(* next one: it gives up another edge that leaves the same fragment, which *)
(* is heavier. So every spanning tree turns into the chosen edges, and     *)
(* loses weight with each exchange.                                        *)
(*                                                                         *)
(* The proof speaks of cuts instead of paths. A cut is a set of nodes, and *)
(* is closed for T if no edge of T leaves it.                              *)
(***************************************************************************)
EXTENDS MergingFragments, Graphs_proof, Settling_proof, FunctionTheorems

Cut          == SUBSET Node
Closed(T, S) == \A e \in T : ~ Leaves(e, S)
Spans(T)     == \A S \in Cut : Closed(T, S) => S = {} \/ S = Node
Forest(T)    == \A e \in T : \E S \in Cut : Leaves(e, S) /\ Closed(T \ {e}, S)
Tree(T)      == T \subseteq Edge /\ Spans(T) /\ Forest(T)

USE DEF Cut

LEMMA FiniteEdges ==
  ASSUME NEW T \in SUBSET Edge
  PROVE  IsFiniteSet(T) /\ Total(T) \in Int /\ \A e \in T : Weight[e] \in Int
  BY T \subseteq SUBSET Node, GraphAssumption, FS_SUBSET, FS_Subset, SumFunctionOnSetInt DEF IsWeightedGraph, Total

\* Paths from p reach the smallest closed cut around p.
LEMMA Reaching ==
  ASSUME NEW T, NEW p \in Node
  PROVE  /\ p \in Reached(T, p) /\ Reached(T, p) \in Cut /\ Closed(T, Reached(T, p))
         /\ \A S \in Cut : p \in S /\ Closed(T, S) => Reached(T, p) \subseteq S
<1> DEFINE E == {d \in Node \X Node : {d[1], d[2]} \in T}
<1>1. IsClosureOf(Node, E, {p}, Reached(T, p))
  BY GraphAssumption, ReachedInIsClosure DEF IsWeightedGraph, Reached
<1>2. \A S \in Cut : NoEdgeLeaves(Node, E, S) <=> Closed(T, S)
  BY DEF NoEdgeLeaves, Closed, Leaves
<1> QED
  BY <1>1, <1>2 DEF IsClosureOf

\* So the definitions by paths and by cuts agree.
LEMMA ByCuts == ASSUME NEW T PROVE (Connected(T) <=> Spans(T)) /\ (IsSpanningTree(T) <=> Tree(T))
<1>1. Connected(T) <=> Spans(T)
  BY Reaching DEF Connected, Spans
<1>2. Acyclic(T) <=> Forest(T)
  BY Reaching DEF Acyclic, Forest, Leaves
<1> QED
  BY <1>1, <1>2 DEF IsSpanningTree, Tree

LEMMA Proper == \A e, S : Leaves(e, S) => S # {} /\ S # Node
  BY DEF Leaves

\* The symmetric difference of two cuts is left by the edges that leave exactly one of them.
LEMMA Difference ==
  ASSUME NEW X \in Cut, NEW Y \in Cut
  PROVE  \E D \in Cut : \A e \in Edge : Leaves(e, D) <=> ~ (Leaves(e, X) <=> Leaves(e, Y))
<1>1. ASSUME NEW S \in Cut, NEW p \in Node, NEW q \in Node PROVE Leaves({p, q}, S) <=> ~ (p \in S <=> q \in S)
  BY {p, q} = {q, p} DEF Leaves
<1> WITNESS (X \ Y) \cup (Y \ X) \in Cut
<1> QED
  BY <1>1, GraphAssumption DEF IsWeightedGraph

\* An edge out of a closed cut closes no cycle.
LEMMA Growing ==
  ASSUME NEW T \in SUBSET Edge, Forest(T), NEW S \in Cut, Closed(T, S), NEW e \in Edge, Leaves(e, S)
  PROVE  Forest(T \cup {e})
<1>1. ASSUME NEW f \in T PROVE \E X \in Cut : Leaves(f, X) /\ Closed((T \cup {e}) \ {f}, X)
  <2>1. PICK Y \in Cut : Leaves(f, Y) /\ Closed(T \ {f}, Y)
    BY DEF Forest
  <2>2. PICK D \in Cut : \A g \in Edge : Leaves(g, D) <=> ~ (Leaves(g, S) <=> Leaves(g, Y))
    BY Difference
  <2> QED
    BY <2>1, <2>2 DEF Closed
<1> QED
  BY <1>1 DEF Forest, Closed

\* If e leaves S, so does an edge f on the tree's path between the ends of e: without f, a cut Y separates those ends.
\* Otherwise we could change S, so that e still leaves it and the tree's edges, one by one, do not.
LEMMA Partner ==
  ASSUME NEW T, Tree(T), NEW S \in Cut, NEW e \in Edge, Leaves(e, S)
  PROVE  \E f \in T, Y \in Cut : Leaves(f, S) /\ Leaves(e, Y) /\ Closed(T \ {f}, Y)
<1> SUFFICES ASSUME \A f \in T, Y \in Cut : Leaves(f, S) /\ Closed(T \ {f}, Y) => ~ Leaves(e, Y) PROVE FALSE
  OBVIOUS
<1> DEFINE P(K) == \E X \in Cut : Leaves(e, X) /\ \A f \in T : Leaves(f, X) => Leaves(f, S) /\ f \notin K
<1>1. ASSUME NEW K \in SUBSET T, P(K), NEW f \in T PROVE P(K \cup {f})
  <2>1. PICK X \in Cut : Leaves(e, X) /\ \A g \in T : Leaves(g, X) => Leaves(g, S) /\ g \notin K
    BY <1>1
  <2>2. PICK Y \in Cut : Leaves(f, Y) /\ Closed(T \ {f}, Y)
    BY DEF Tree, Forest
  <2>3. PICK D \in Cut : \A g \in Edge : Leaves(g, D) <=> ~ (Leaves(g, X) <=> Leaves(g, Y))
    BY Difference
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Tree, Closed
<1>2. P({}) /\ IsFiniteSet(T)
  BY FiniteEdges DEF Tree
<1>3. P(T)
  <2> HIDE DEF P
  <2> QED
    BY <1>1, <1>2, FS_Induction
<1> QED
  BY <1>3, Proper DEF Tree, Spans, Closed

\* A spanning tree that lacks the lightest edge out of S gets lighter by exchanging that edge's partner for it.
LEMMA Exchange ==
  ASSUME NEW T, Tree(T), NEW S \in Cut, NEW e \in Edge \ T, IsLightestOut(e, S)
  PROVE  \E f \in T : Leaves(f, S) /\ Tree((T \ {f}) \cup {e}) /\ Total((T \ {f}) \cup {e}) < Total(T)
<1>1. PICK f \in T, Y \in Cut : Leaves(f, S) /\ Leaves(e, Y) /\ Closed(T \ {f}, Y)
  BY Partner DEF IsLightestOut
<1> DEFINE U == (T \ {f}) \cup {e}
<1>2. T \subseteq Edge /\ Spans(T) /\ Forest(T \ {f})
  BY DEF Tree, Forest, Closed
<1>3. Forest(U)
  BY <1>1, <1>2, Growing
<1>4. ASSUME NEW X \in Cut, Closed(U, X) PROVE Closed(T, X)
  <2>1. PICK D \in Cut : \A g \in Edge : Leaves(g, D) <=> ~ (Leaves(g, X) <=> Leaves(g, Y))
    BY Difference
  <2>2. ~ Closed(T, Y) /\ ~ Closed(T, D)
    BY <1>1, <1>2, <1>4, <2>1, Proper, ~ Leaves(e, X) DEF Spans, Closed
  <2> QED
    BY <1>1, <1>2, <1>4, <2>1, <2>2 DEF Closed
<1>5. Weight[e] < Weight[f]
  BY <1>1, <1>2, GraphAssumption DEF IsWeightedGraph, IsLightestOut
<1>6. Total(U) = Weight[e] + Total(T \ {f}) /\ Total(T) = Weight[f] + Total(T \ {f})
  BY <1>2, FiniteEdges, SumFunctionOnSetAddIndex, SumFunctionOnSetNonempty DEF Total
<1>7. Total(T \ {f}) \in Int /\ Weight[e] \in Int /\ Weight[f] \in Int
  BY <1>2, FiniteEdges
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>5, <1>6, <1>7 DEF Tree, Spans

-----------------------------------------------------------------------------
\* The chosen edges form a forest, and each spanning tree contains them, or is heavier than one that does.
Promising ==
  /\ chosen \subseteq Edge /\ Forest(chosen)
  /\ \A U : Tree(U) => \E V : Tree(V) /\ chosen \subseteq V /\ (V = U \/ Total(V) < Total(U))

LEMMA Merging == ASSUME Promising, NEW p \in Node, NEW e \in Edge, Merge(p, e) PROVE Promising' /\ e \notin chosen
<1>1. PICK S \in Cut : Closed(chosen, S) /\ IsLightestOut(e, S) /\ Leaves(e, S) /\ chosen' = chosen \cup {e}
  BY Reaching DEF Merge, Fragment, IsLightestOut
<1>2. chosen' \subseteq Edge /\ Forest(chosen') /\ e \notin chosen
  BY <1>1, Growing DEF Promising, Closed
<1>3. ASSUME NEW V, Tree(V), chosen \subseteq V
      PROVE  \E W : Tree(W) /\ chosen' \subseteq W /\ (W = V \/ Total(W) < Total(V))
  BY <1>1, <1>3, Exchange DEF Closed
<1>4. \A U : Tree(U) => Total(U) \in Int
  BY FiniteEdges DEF Tree
<1> QED
  BY <1>2, <1>3, <1>4 DEF Promising

LEMMA AlwaysPromising == Spec => []Promising
<1>1. Init => Promising
  BY DEF Init, Promising, Forest
<1>2. Promising /\ [Next]_chosen => Promising'
  BY Merging DEF Next, Promising
<1> QED
  BY <1>1, <1>2, PTL DEF Spec

\* Once the chosen edges connect all nodes, no other forest contains them.
THEOREM Minimal == Spec => [](OneFragment => IsTheMinimumSpanningTree(chosen))
<1>1. ASSUME Spans(chosen), NEW V, Tree(V), chosen \subseteq V PROVE V = chosen
  BY <1>1, Proper DEF Tree, Forest, Spans, Closed
<1>2. Promising => (OneFragment => IsTheMinimumSpanningTree(chosen))
  BY <1>1, ByCuts DEF Promising, OneFragment, IsTheMinimumSpanningTree, Tree
<1> QED
  BY <1>2, AlwaysPromising, PTL

\* Until then some fragment has an outgoing edge, because the graph is connected.
LEMMA CanMerge == ~ OneFragment => ENABLED <<Next>>_chosen
<1> HAVE ~ OneFragment
<1>1. PICK p \in Node : Fragment(p) # Node
  BY DEF OneFragment, Connected, Fragment
<1> DEFINE Out == {e \in Edge : Leaves(e, Fragment(p))}
<1>2. Out # {} /\ Out \cap chosen = {}
  BY <1>1, Reaching, ByCuts, GraphAssumption DEF IsWeightedGraph, Fragment, Spans, Closed
<1>3. IsFiniteSet(Out) /\ \A e \in Out : Weight[e] \in Int
  BY FiniteEdges
<1>4. PICK e \in Out : \A f \in Out : Weight[e] =< Weight[f]
  BY <1>2, <1>3
<1> QED
  BY <1>2, <1>4, ExpandENABLED DEF Next, Merge, IsLightestOut

\* Each step adds one of finitely many edges, so the steps come to an end.
THEOREM BuildsTheTree == FairSpec => <>[]IsTheMinimumSpanningTree(chosen)
<1>1. <>[](chosen \subseteq Edge) /\ <>[][chosen \subseteq chosen']_chosen => <>[][FALSE]_chosen
  BY IsFiniteSet(Edge), FiniteEdges, GrowingSettles
<1>2. Promising /\ [Next]_chosen => chosen \subseteq Edge /\ [chosen \subseteq chosen']_chosen
  BY DEF Promising, Next, Merge
<1>3. [FALSE]_chosen => (OneFragment' <=> OneFragment)
  BY DEF OneFragment
<1> QED
  BY <1>1, <1>2, <1>3, CanMerge, AlwaysPromising, Minimal, PTL DEF FairSpec, Spec
=============================================================================
