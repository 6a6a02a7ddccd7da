---- MODULE Sequencer ----
\* A sequencer numbers commands, and replicas agree on each slot.
EXTENDS Naturals
CONSTANTS Replica, Command
VARIABLES counter, submitted, ordered, applied
Init == counter = 1 /\ submitted = {} /\ ordered = {} /\ applied = [r \in Replica |-> {}]
Submit(c) == submitted' = submitted \cup {c} /\ UNCHANGED <<counter, ordered, applied>>
Order == \E c \in submitted : /\ ordered' = ordered \cup {[to |-> r, slot |-> counter, cmd |-> c] : r \in Replica}
                              /\ counter' = counter + 1 /\ submitted' = submitted \ {c} /\ UNCHANGED applied
Apply == \E m \in ordered : LET entry == <<m.slot, m.cmd>> IN
           applied' = [applied EXCEPT ![m.to] = @ \cup {entry}] /\ ordered' = ordered \ {m} /\ UNCHANGED <<counter, submitted>>
Next == Order \/ Apply \/ \E c \in Command : Submit(c)
TypeOK == /\ counter \in Nat /\ submitted \subseteq Command /\ ordered \subseteq [to : Replica, slot : Nat, cmd : Command]
          /\ applied \in [Replica -> SUBSET (Nat \X Command)]
Safe == \A r, s \in Replica : \A d \in applied[r], e \in applied[s] : d[1] = e[1] => d[2] = e[2]
Spec == Init /\ [][Next]_<<counter, submitted, ordered, applied>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A m \in ordered : m.slot < counter
  /\ \A r \in Replica : \A e \in applied[r] : e[1] < counter
  /\ \A m, k \in ordered : m.slot = k.slot => m.cmd = k.cmd
  /\ \A m \in ordered, r \in Replica : \A e \in applied[r] : e[1] = m.slot => e[2] = m.cmd
  /\ Safe
