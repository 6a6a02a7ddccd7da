---- MODULE Moves ----
VARIABLE n
Init == n = 0
Move(a, b) == n = a /\ n' = b
Start == Move(0, 1)
Finish == Move(1, 2)
Clear == n' = 0
Next == Start \/ Finish \/ Clear
====
