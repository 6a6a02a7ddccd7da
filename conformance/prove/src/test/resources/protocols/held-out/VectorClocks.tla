---- MODULE VectorClocks ----
\* Nobody knows more of a process's events than the process itself.
EXTENDS Naturals
CONSTANT P
VARIABLES vc, inflight
Max(a, b) == IF a > b THEN a ELSE b
Init == vc = [p \in P |-> [q \in P |-> 0]] /\ inflight = {}
Event(p) == vc' = [vc EXCEPT ![p][p] = @ + 1] /\ UNCHANGED inflight
Send(p, q) == inflight' = inflight \cup {[dest |-> q, clock |-> vc[p]]} /\ UNCHANGED vc
Recv(p) == \E m \in inflight : /\ m.dest = p /\ inflight' = inflight \ {m}
                               /\ vc' = [vc EXCEPT ![p] = [q \in P |-> Max(vc[p][q], m.clock[q])]]
Next == \E p \in P : Event(p) \/ Recv(p) \/ \E q \in P : Send(p, q)
TypeOK == vc \in [P -> [P -> Nat]] /\ inflight \subseteq [dest : P, clock : [P -> Nat]]
Safe == \A p, q \in P : vc[q][p] <= vc[p][p]
Spec == Init /\ [][Next]_<<vc, inflight>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A m \in inflight, p \in P : m.clock[p] <= vc[p][p]
  /\ Safe
