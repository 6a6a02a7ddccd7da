---- MODULE EpochLock ----
\* A lock that is handed over with increasing epochs, on a network that duplicates.
EXTENDS Naturals
CONSTANTS Host, First
ASSUME First \in Host
VARIABLES held, epoch, transfers
Init == held = [h \in Host |-> h = First] /\ epoch = [h \in Host |-> IF h = First THEN 1 ELSE 0] /\ transfers = {}
Give(h, g) == /\ held[h] /\ held' = [held EXCEPT ![h] = FALSE]
              /\ transfers' = transfers \cup {[to |-> g, ep |-> epoch[h] + 1]} /\ UNCHANGED epoch
Take(t) == /\ t.ep > epoch[t.to] /\ held' = [held EXCEPT ![t.to] = TRUE]
           /\ epoch' = [epoch EXCEPT ![t.to] = t.ep] /\ UNCHANGED transfers
Next == (\E h, g \in Host : Give(h, g)) \/ \E t \in transfers : Take(t)
TypeOK == held \in [Host -> BOOLEAN] /\ epoch \in [Host -> Nat] /\ transfers \subseteq [to : Host, ep : Nat]
Safe == \A h, g \in Host : held[h] /\ held[g] => h = g
Spec == Init /\ [][Next]_<<held, epoch, transfers>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A t \in transfers, h \in Host : held[h] => t.ep <= epoch[t.to]
  /\ \A t, u \in transfers : t.ep > epoch[t.to] /\ u.ep > epoch[u.to] => t = u
  /\ Safe
