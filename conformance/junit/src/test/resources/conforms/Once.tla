---- MODULE Once ----
\* Has the form of PlusCal's translations.
CONSTANT defaultInitValue
VARIABLES x, pc
vars == <<x, pc>>
Init == x = defaultInitValue /\ pc = "Write"
Write == pc = "Write" /\ x' = 1 /\ pc' = "Done"
Terminating == pc = "Done" /\ UNCHANGED vars
Next == Write \/ Terminating
====
