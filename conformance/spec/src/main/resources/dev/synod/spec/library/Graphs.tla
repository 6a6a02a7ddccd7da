------------------------------- MODULE Graphs -------------------------------
(* Finite directed graphs: records with a set node and a set edge of pairs of nodes. *)
EXTENDS Naturals, Sequences, FiniteSets, SequencesExt, Relation

EmptyGraph == [node |-> {}, edge |-> {}]
Graphs(A) == [node : {A}, edge : SUBSET (A \X A)]
IsDirectedGraph(G) == G = [node |-> G.node, edge |-> G.edge] /\ G.edge \subseteq G.node \X G.node
IsUndirectedGraph(G) == IsDirectedGraph(G) /\ \A e \in G.edge : <<e[2], e[1]>> \in G.edge
DirectedSubgraph(G) == UNION {[node : {A}, edge : SUBSET {e \in A \X A : e \in G.edge}] : A \in SUBSET G.node}
UndirectedSubgraph(G) == {H \in DirectedSubgraph(G) : IsUndirectedGraph(H)}
Transpose(G) == [node |-> G.node, edge |-> {<<e[2], e[1]>> : e \in G.edge}]
GraphUnion(G, H) == [node |-> G.node \cup H.node, edge |-> G.edge \cup H.edge]

Successors(G, a) == {b \in G.node : <<a, b>> \in G.edge}
Predecessors(G, b) == {a \in G.node : <<a, b>> \in G.edge}
AllSuccessors(G, A) == UNION {Successors(G, a) : a \in A}
AllPredecessors(G, A) == UNION {Predecessors(G, a) : a \in A}
InDegree(G, a) == Cardinality(Predecessors(G, a))
OutDegree(G, a) == Cardinality(Successors(G, a))
Roots(G) == {a \in G.node : InDegree(G, a) = 0}
Leaves(G) == {a \in G.node : OutDegree(G, a) = 0}

\* The nodes at the end of a path with at least one edge from a, and to a.
Descendants(G, a) ==
  LET grow[Found \in SUBSET G.node] ==
        LET New == AllSuccessors(G, Found) \ Found IN IF New = {} THEN Found ELSE grow[Found \cup New]
  IN  grow[Successors(G, a)]
Ancestors(G, a) == Descendants(Transpose(G), a)

\* Paths are non-empty sequences of nodes. Path(G) can be tested for membership, but not enumerated.
Path(G) == {p \in Seq(G.node) : p # <<>> /\ \A k \in 1..(Len(p) - 1) : <<p[k], p[k + 1]>> \in G.edge}
SimplePath(G) ==
  LET from[p \in Seq(G.node)] ==
        {p} \cup UNION {from[Append(p, b)] : b \in Successors(G, p[Len(p)]) \ {p[k] : k \in DOMAIN p}}
  IN  UNION {from[<<a>>] : a \in G.node}
AreConnectedIn(a, b, G) == a \in G.node /\ (a = b \/ b \in Descendants(G, a))
ConnectionsIn(G) == [a, b \in G.node |-> AreConnectedIn(a, b, G)]
IsStronglyConnected(G) == \A a \in G.node : Descendants(G, a) \cup {a} = G.node
HasCycle(G) == \E a \in G.node : a \in Descendants(G, a)
IsDag(G) == IsDirectedGraph(G) /\ ~HasCycle(G)

\* The edges of a tree point towards its root.
IsTreeWithRoot(G, root) ==
  /\ IsDirectedGraph(G)
  /\ root \in G.node
  /\ \A a \in G.node : OutDegree(G, a) = (IF a = root THEN 0 ELSE 1) /\ AreConnectedIn(a, root, G)
IsBipartiteWithPartitions(G, A, B) ==
  A \cap B = {} /\ G.node \subseteq A \cup B /\ \A e \in G.edge : <<e[1], e[2]>> \in (A \X B) \cup (B \X A)
=============================================================================
