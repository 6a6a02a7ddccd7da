---- MODULE Pool ----
\* A pool that lends any free resource. A returned one is cleaned before it is free again.
EXTENDS Naturals, FiniteSets
CONSTANTS Client, Resource, None
VARIABLES holder, dirty, quota
vars == <<holder, dirty, quota>>

Held(c) == {r \in Resource : holder[r] = c}
Free == Held(None) \ dirty
Available == Cardinality(Free)

Init == holder = [r \in Resource |-> None] /\ dirty = {} /\ quota \in 1..2

Acquire(c) ==
  /\ Cardinality(Held(c)) < quota
  /\ \E r \in Free : holder' = [holder EXCEPT ![r] = c]
  /\ UNCHANGED dirty

Release(loan) == holder' = [holder EXCEPT ![loan.resource] = None] /\ dirty' = dirty \cup {loan.resource}

Clean == \E r \in dirty : dirty' = dirty \ {r} /\ UNCHANGED holder

Idle == Free = Resource /\ UNCHANGED vars

Step(c) == \/ Acquire(c)
           \/ LET own == Held(c) IN IF own = {} THEN Clean ELSE \E r \in own : Release([client |-> c, resource |-> r])

Next == Idle \/ ((\E c \in Client : Step(c) \/ Clean) /\ UNCHANGED quota)
Spec == Init /\ [][Next]_vars

NobodyHoldsAll == \A c \in Client : Held(c) # Resource
====
