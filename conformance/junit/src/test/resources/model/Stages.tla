---- MODULE Stages ----
\* Each action needs the one before it.
VARIABLE stage

Init == stage = 0

Tick == UNCHANGED stage
Stage1 == stage = 0 /\ stage' = 1
Stage2 == stage = 1 /\ stage' = 2
Stage3 == stage = 2 /\ stage' = 3

Next == Tick \/ Stage1 \/ Stage2 \/ Stage3
====
