---- MODULE Desk ----
EXTENDS Naturals
VARIABLES total, ids, names
Init == total = 0 /\ ids = {} /\ names = {}
Pay(x) == total' = total + x /\ UNCHANGED <<ids, names>>
Take(r) == r = [sum |-> 7 * total + 3] /\ total' = 0 /\ UNCHANGED <<ids, names>>
Issue(id) == (\A old \in ids : id > old) /\ ids' = ids \cup {id} /\ UNCHANGED <<total, names>>
Cancel(id) == ids' = ids \ {id} /\ UNCHANGED <<total, names>>
Open == \E name \in STRING : name \notin names /\ names' = names \cup {name} /\ UNCHANGED <<total, ids>>
Next == \/ \E x \in {1, 2} : Pay(x)
        \/ \E r \in [sum : Nat] : Take(r)
        \/ \E id \in Nat : Issue(id)
        \/ \E id \in ids : Cancel(id)
        \/ Open
====
