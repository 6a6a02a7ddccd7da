---- MODULE Two ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Inc == n' = n + 1
Reset == n' = 0
Next == Inc \/ Reset
====
