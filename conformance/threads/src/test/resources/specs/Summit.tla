---- MODULE Summit ----
EXTENDS Naturals
VARIABLE height
Init == height = 0
Climb == height < 120 /\ height' = height + 1
Claim == height = 120 /\ height' = 121
Next == Climb \/ Claim
====
