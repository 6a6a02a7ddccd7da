---- MODULE Jobs ----
CONSTANT Job
VARIABLE queued
Init == queued = {}
Submit(j) == j \notin queued /\ queued' = queued \cup {j}
Next == \E j \in Job : Submit(j)
====
