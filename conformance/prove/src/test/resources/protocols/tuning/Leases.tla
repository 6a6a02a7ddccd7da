---- MODULE Leases ----
\* A server grants leases that end at a time of a common clock.
EXTENDS Integers
CONSTANTS Client, Length
ASSUME Length \in Nat
VARIABLES now, busyUntil, until, grants
Init == now = 0 /\ busyUntil = 0 /\ until = [c \in Client |-> 0] /\ grants = {}
Tick == now' = now + 1 /\ UNCHANGED <<busyUntil, until, grants>>
Grant(c) == /\ busyUntil <= now /\ busyUntil' = now + Length
            /\ grants' = grants \cup {[to |-> c, ends |-> now + Length]} /\ UNCHANGED <<now, until>>
Accept(g) == until' = [until EXCEPT ![g.to] = g.ends] /\ UNCHANGED <<now, busyUntil, grants>>
Next == Tick \/ (\E c \in Client : Grant(c)) \/ (\E g \in grants : Accept(g))
Holds(c) == now < until[c]
TypeOK == now \in Nat /\ busyUntil \in Nat /\ until \in [Client -> Nat] /\ grants \subseteq [to : Client, ends : Nat]
Safe == \A c, d \in Client : Holds(c) /\ Holds(d) => c = d
Spec == Init /\ [][Next]_<<now, busyUntil, until, grants>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A g \in grants : g.ends <= busyUntil
  /\ \A g, h \in grants : now < g.ends /\ now < h.ends => g = h
  /\ \A c \in Client : Holds(c) => [to |-> c, ends |-> until[c]] \in grants
  /\ Safe
