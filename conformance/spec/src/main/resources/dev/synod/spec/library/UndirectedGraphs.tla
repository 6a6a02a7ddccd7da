-------------------------- MODULE UndirectedGraphs --------------------------
(* Finite undirected graphs: records with a set node and a set edge of sets of one or two nodes. *)
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences

UndirectedGraphs(A) == [node : {A}, edge : SUBSET {{a, b} : a, b \in A}]
IsUndirectedGraph(G) == G = [node |-> G.node, edge |-> G.edge] /\ G.edge \subseteq {{a, b} : a, b \in G.node}
IsLoopFreeUndirectedGraph(G) == IsUndirectedGraph(G) /\ \A a \in G.node : {a} \notin G.edge
UndirectedSubgraph(G) == UNION {[node : {A}, edge : SUBSET (G.edge \cap {{a, b} : a, b \in A})] : A \in SUBSET G.node}

LOCAL AdjacentTo(G, A) == {b \in G.node : \E a \in A : {a, b} \in G.edge}
LOCAL ComponentOf(G, a) ==
  LET grow[Found \in SUBSET G.node] == LET New == AdjacentTo(G, Found) \ Found IN IF New = {} THEN Found ELSE grow[Found \cup New]
  IN  grow[{a}]

\* Paths are non-empty sequences of nodes. Path(G) can be tested for membership, but not enumerated.
Path(G) == {p \in Seq(G.node) : p # <<>> /\ \A k \in 1..(Len(p) - 1) : {p[k], p[k + 1]} \in G.edge}
SimplePath(G) ==
  LET from[p \in Seq(G.node)] ==
        {p} \cup UNION {from[Append(p, b)] : b \in AdjacentTo(G, {p[Len(p)]}) \ {p[k] : k \in DOMAIN p}}
  IN  UNION {from[<<a>>] : a \in G.node}
AreConnectedIn(a, b, G) == a \in G.node /\ b \in ComponentOf(G, a)
ConnectedComponents(G) == {ComponentOf(G, a) : a \in G.node}
IsStronglyConnected(G) == ConnectedComponents(G) = {G.node}
=============================================================================
