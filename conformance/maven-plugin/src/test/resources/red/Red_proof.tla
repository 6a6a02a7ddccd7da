---- MODULE Red_proof ----
EXTENDS Red
Invariant == turn \in P /\ tries \in 0..5
THEOREM Unfair => []FewTries
====
