---- MODULE Count ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Inc == n' = n + 1
Next == Inc
Small == n < 3
====
