---- MODULE EchoBroadcast ----
\* Consistent broadcast from a sender that may lie. Messages are tuples.
CONSTANTS Node, Value, Quorum
ASSUME Quorum \subseteq SUBSET Node /\ \A A, B \in Quorum : A \cap B # {}
VARIABLES wire, echoed, delivered
Init == wire = {} /\ echoed = {} /\ delivered = [n \in Node |-> {}]
Offer(n, v) == wire' = wire \cup {<<"init", n, v>>} /\ UNCHANGED <<echoed, delivered>>
Echo(n, v) == /\ <<"init", n, v>> \in wire /\ n \notin echoed /\ echoed' = echoed \cup {n}
              /\ wire' = wire \cup {<<"echo", n, v>>} /\ UNCHANGED delivered
Ready(n, v) == /\ \E Q \in Quorum : \A q \in Q : <<"echo", q, v>> \in wire
               /\ wire' = wire \cup {<<"ready", n, v>>} /\ UNCHANGED <<echoed, delivered>>
Deliver(n, v) == /\ \E q \in Node : <<"ready", q, v>> \in wire
                 /\ delivered' = [delivered EXCEPT ![n] = @ \cup {v}] /\ UNCHANGED <<wire, echoed>>
Next == \E n \in Node, v \in Value : Offer(n, v) \/ Echo(n, v) \/ Ready(n, v) \/ Deliver(n, v)
TypeOK == wire \subseteq {"init", "echo", "ready"} \X Node \X Value /\ echoed \subseteq Node /\ delivered \in [Node -> SUBSET Value]
Safe == \A a, b \in Node : \A v \in delivered[a], w \in delivered[b] : v = w
Spec == Init /\ [][Next]_<<wire, echoed, delivered>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A n \in Node, v \in Value : <<"echo", n, v>> \in wire => n \in echoed
  /\ \A n \in Node, v, w \in Value : <<"echo", n, v>> \in wire /\ <<"echo", n, w>> \in wire => v = w
  /\ \A n \in Node, v \in Value : <<"ready", n, v>> \in wire \/ v \in delivered[n] => \E Q \in Quorum : \A q \in Q : <<"echo", q, v>> \in wire
  /\ Safe
