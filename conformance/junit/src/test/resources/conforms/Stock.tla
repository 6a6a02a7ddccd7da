---- MODULE Stock ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Add == n' = n + 1
Clear == n' = 0
Next == Add \/ Clear
Small == n < 2
Natural == n \in Nat
====
