---- MODULE Tickets ----
\* Clients ask for tickets, and nobody gets the same number twice.
EXTENDS Naturals
VARIABLES issued, held

Init == issued = 0 /\ held = {}

Issue(n) == n = issued + 1 /\ issued' = n /\ UNCHANGED held

Hold(n) == n \notin held /\ held' = held \cup {n} /\ UNCHANGED issued

Next == \E n \in Nat : Issue(n) \/ Hold(n)
====
