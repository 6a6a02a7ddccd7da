--------------------------- MODULE QuorumTheorems ---------------------------
EXTENDS Quorum, Integers, FiniteSets

THEOREM QuorumsIntersect ==
  ASSUME NEW Nodes, NEW Family \in QuorumSystem(Nodes), NEW A \in Family, NEW B \in Family
  PROVE  \E n \in Nodes : n \in A \cap B
THEOREM QuorumSuperset ==
  ASSUME NEW Nodes, NEW Family \in QuorumSystem(Nodes), NEW A \in Family, NEW B \in SUBSET Nodes, A \subseteq B
  PROVE  B \in Family
THEOREM MajoritiesQuorumSystem ==
  ASSUME NEW Nodes, IsFiniteSet(Nodes), Nodes # {}
  PROVE  {A \in SUBSET Nodes : 2 * Cardinality(A) > Cardinality(Nodes)} \in QuorumSystem(Nodes)
=============================================================================
