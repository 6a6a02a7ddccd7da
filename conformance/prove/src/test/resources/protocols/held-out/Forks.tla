---- MODULE Forks ----
\* Each pair of philosophers shares a fork, which travels on the channel between them.
EXTENDS Naturals
CONSTANT N
ASSUME N \in Nat
Phil == 1..N
VARIABLES has, chan, eating
Init == /\ has = [p \in Phil |-> [q \in Phil |-> p < q]] /\ chan = [p \in Phil |-> [q \in Phil |-> {}]]
        /\ eating = [p \in Phil |-> FALSE]
Ask(p, q) == ~has[p][q] /\ chan' = [chan EXCEPT ![p][q] = @ \cup {"want"}] /\ UNCHANGED <<has, eating>>
Yield(p, q) == /\ "want" \in chan[q][p] /\ has[p][q] /\ ~eating[p] /\ has' = [has EXCEPT ![p][q] = FALSE]
               /\ chan' = [chan EXCEPT ![q][p] = @ \ {"want"}, ![p][q] = @ \cup {"fork"}] /\ UNCHANGED eating
Get(p, q) == /\ "fork" \in chan[q][p] /\ has' = [has EXCEPT ![p][q] = TRUE]
             /\ chan' = [chan EXCEPT ![q][p] = @ \ {"fork"}] /\ UNCHANGED eating
Eat(p) == (\A q \in Phil \ {p} : has[p][q]) /\ eating' = [eating EXCEPT ![p] = TRUE] /\ UNCHANGED <<has, chan>>
Think(p) == eating' = [eating EXCEPT ![p] = FALSE] /\ UNCHANGED <<has, chan>>
Next == \E p \in Phil : Eat(p) \/ Think(p) \/ \E q \in Phil \ {p} : Ask(p, q) \/ Yield(p, q) \/ Get(p, q)
TypeOK == has \in [Phil -> [Phil -> BOOLEAN]] /\ chan \in [Phil -> [Phil -> SUBSET {"want", "fork"}]] /\ eating \in [Phil -> BOOLEAN]
Safe == \A p, q \in Phil : eating[p] /\ eating[q] => p = q
Spec == Init /\ [][Next]_<<has, chan, eating>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A p, q \in Phil : eating[p] /\ p # q => has[p][q]
  /\ \A p, q \in Phil : ~(has[p][q] /\ has[q][p])
  /\ \A p, q \in Phil : "fork" \in chan[p][q] => ~has[p][q] /\ ~has[q][p] /\ "fork" \notin chan[q][p]
  /\ Safe
