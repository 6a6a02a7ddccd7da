-------------------------- MODULE MergingFragments --------------------------
(***************************************************************************)
(* The idea of Gallager, Humblet and Spira, without messages. At first     *)
(* each node is a fragment. In each step some fragment merges with         *)
(* another, along the lightest edge that leaves it. The algorithms of      *)
(* Boruvka, Prim and Kruskal take such steps too.                          *)
(*                                                                         *)
(* MergingFragments_proof shows that this builds the minimum spanning      *)
(* tree. The model MCGallagerHumbletSpiraMerging checks that               *)
(* GallagerHumbletSpira refines it.                                        *)
(***************************************************************************)
EXTENDS Graphs, Functions

CONSTANTS
  Node,
  Edge,     \* each edge is the set of its ends
  Weight    \* Weight[e] is the weight of the edge e

\* The nodes to which paths over the edges T lead from p.
Reached(T, p) == ReachedIn(Node, {d \in Node \X Node : {d[1], d[2]} \in T}, {p})

Connected(T) == \A p \in Node : Reached(T, p) = Node

\* No edge is on a cycle: without it, no path joins its ends.
Acyclic(T) == \A e \in T : \E p, q \in Node : e = {p, q} /\ q \notin Reached(T \ {e}, p)

IsSpanningTree(T) == T \subseteq Edge /\ Connected(T) /\ Acyclic(T)

Total(T) == SumFunctionOnSet(Weight, T)

\* T is a spanning tree, and every other one is heavier.
IsTheMinimumSpanningTree(T) ==
  /\ IsSpanningTree(T)
  /\ \A U \in SUBSET Edge : IsSpanningTree(U) /\ U # T => Total(T) < Total(U)

IsWeightedGraph ==
  /\ IsFiniteSet(Node) /\ \A e \in Edge : \E p, q \in Node : e = {p, q}
  /\ Connected(Edge)
  /\ Weight \in [Edge -> Int]
  /\ \A e, f \in Edge : Weight[e] = Weight[f] => e = f

ASSUME GraphAssumption == IsWeightedGraph

VARIABLE chosen   \* the edges along which fragments have merged

Fragment(p) == Reached(chosen, p)

\* The edge e has one end in S and one outside.
Leaves(e, S) == \E p \in S, q \in Node \ S : e = {p, q}

IsLightestOut(e, S) == Leaves(e, S) /\ \A f \in Edge : Leaves(f, S) => Weight[e] =< Weight[f]

Init == chosen = {}

\* The fragment of p merges with the one at the other end of e.
Merge(p, e) == IsLightestOut(e, Fragment(p)) /\ chosen' = chosen \cup {e}

Next == \E p \in Node, e \in Edge : Merge(p, e)

Spec     == Init /\ [][Next]_chosen
FairSpec == Spec /\ WF_chosen(Next)

OneFragment == Connected(chosen)
=============================================================================
