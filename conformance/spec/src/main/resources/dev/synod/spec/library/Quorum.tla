------------------------------- MODULE Quorum -------------------------------
\* The non-empty families of subsets of Nodes that intersect pairwise and are closed under supersets.
QuorumSystem(Nodes) ==
  {Family \in SUBSET (SUBSET Nodes) :
     /\ Family # {}
     /\ \A A, B \in Family : A \cap B # {}
     /\ \A A \in Family, B \in SUBSET Nodes : A \subseteq B => B \in Family}
=============================================================================
