---- MODULE Red ----
\* Every configuration beside this module must fail a build, and so must the proof.
EXTENDS Naturals, TLC
CONSTANT P
VARIABLES turn, tries
vars == <<turn, tries>>
Pass == turn' \in P \ {turn} /\ tries' = (tries + 1) % 6
Jump == tries' = 9 /\ turn' = turn
Unfair == turn \in P /\ tries = 0 /\ [][Pass]_vars
Spec == Unfair /\ WF_vars(Pass)
Impossible == Unfair /\ WF_vars(Jump)
Alike == Permutations(P)
Shown == turn
FewTries == tries <= 3
Moves == \A p \in P : []<>(turn = p)
Rests == \E p \in P : <>[](turn = p)
====
