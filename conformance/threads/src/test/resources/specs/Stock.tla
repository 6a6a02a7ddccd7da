---- MODULE Stock ----
EXTENDS Naturals
VARIABLE left
Init == left = 12
Reserve == left > 0 /\ left' = left - 1
Next == Reserve
====
