-------------------- MODULE MCGallagerHumbletSpiraMerging -------------------
(***************************************************************************)
(* GallagerHumbletSpira refines MergingFragments, which is proved to build *)
(* the minimum spanning tree.                                              *)
(*                                                                         *)
(* An edge counts as chosen as soon as one of its ends has made it a       *)
(* branch. So the abstract fragments merge when Connect is sent, and all   *)
(* other steps leave them as they are. An abstract fragment may thus       *)
(* consist of several that wait to be absorbed.                            *)
(***************************************************************************)
EXTENDS MCGallagerHumbletSpira

Chosen == {{e[1], e[2]} : e \in {d \in EdgesOf(weight) : d[2] \in branches[d[1]]}}

\* The graph is a constant there and a variable here, so there is an instance for each graph W.
Merging(W) == INSTANCE MergingFragments WITH
                Edge   <- Joined(EdgesOf(W)),
                Weight <- [P \in Joined(EdgesOf(W)) |->
                             LET d == CHOOSE e \in EdgesOf(W) : {e[1], e[2]} = P IN W[d[1]][d[2]]],
                chosen <- Chosen

\* This is Merging(weight)!Spec. Comparing Chosen first spares TLC the search for a merge in most steps.
RefinesMergingFragments ==
  /\ \E W \in {weight} : Merging(W)!IsWeightedGraph /\ Merging(W)!Init
  /\ [][FALSE]_weight
  /\ [][Chosen' # Chosen /\ \E W \in {weight} : Merging(W)!Next]_Chosen

\* Nobody halts before the point at which, by the theorem Minimal, the tree is complete.
HaltsWithOneFragment == \A p \in Node : status[p] = "halted" => \E W \in {weight} : Merging(W)!OneFragment

\* The seeded bug: of two edges that leave its fragment, a node prefers the heavier.
prefersTheHeavier_Better(v, w) == v # NONE /\ (w = NONE \/ v > w)
=============================================================================
