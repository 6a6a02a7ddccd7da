---- MODULE Shards ----
\* Keys move between nodes in messages. There is no type invariant.
CONSTANTS Node, Key, Home
ASSUME Home \in Node
VARIABLES owns, cached, moving
Init == owns = [n \in Node |-> IF n = Home THEN Key ELSE {}] /\ cached = [n \in Node |-> {}] /\ moving = {}
Load(n, k) == k \in owns[n] /\ cached' = [cached EXCEPT ![n] = @ \cup {k}] /\ UNCHANGED <<owns, moving>>
Move(n, d, k) == /\ k \in owns[n] /\ owns' = [owns EXCEPT ![n] = @ \ {k}] /\ cached' = [cached EXCEPT ![n] = @ \ {k}]
                 /\ moving' = moving \cup {[key |-> k, from |-> n, to |-> d]}
Adopt == \E m \in moving : moving' = moving \ {m} /\ owns' = [owns EXCEPT ![m.to] = @ \cup {m.key}] /\ UNCHANGED cached
Next == Adopt \/ \E n, d \in Node, k \in Key : Load(n, k) \/ Move(n, d, k)
Safe == \A a, b \in Node : a # b => cached[a] \cap cached[b] = {}
Spec == Init /\ [][Next]_<<owns, cached, moving>>
THEOREM Spec => []Safe
====
Known ==
  /\ owns \in [Node -> SUBSET Key] /\ cached \in [Node -> SUBSET Key] /\ moving \subseteq [key : Key, from : Node, to : Node]
  /\ \A n \in Node : cached[n] \subseteq owns[n]
  /\ \A a, b \in Node : a # b => owns[a] \cap owns[b] = {}
  /\ \A m \in moving, n \in Node : m.key \notin owns[n]
  /\ \A m, k \in moving : m.key = k.key => m = k
  /\ Safe
