---- MODULE FloodMax ----
\* Every node sends its number to the FIFO queue of each other one, and the highest becomes the leader.
EXTENDS Naturals, Sequences
CONSTANT N
ASSUME N \in Nat
Node == 1..N
VARIABLES queue, best, heard, status
Init == queue = [n \in Node |-> <<>>] /\ best = [n \in Node |-> n] /\ heard = [n \in Node |-> {}] /\ status = [n \in Node |-> "new"]
Start(n) == /\ status[n] = "new" /\ status' = [status EXCEPT ![n] = "running"]
            /\ queue' = [k \in Node |-> Append(queue[k], [from |-> n, id |-> best[n]])] /\ UNCHANGED <<best, heard>>
Read(n) == /\ Len(queue[n]) > 0
           /\ LET m == Head(queue[n]) IN /\ best' = [best EXCEPT ![n] = IF m.id > @ THEN m.id ELSE @]
                                         /\ heard' = [heard EXCEPT ![n] = @ \cup {m.from}]
           /\ queue' = [queue EXCEPT ![n] = Tail(@)] /\ UNCHANGED status
Finish(n) == /\ status[n] = "running" /\ heard[n] = Node
             /\ status' = [status EXCEPT ![n] = IF best[n] = n THEN "leader" ELSE "follower"] /\ UNCHANGED <<queue, best, heard>>
Next == \E n \in Node : Start(n) \/ Read(n) \/ Finish(n)
TypeOK == /\ queue \in [Node -> Seq([from : Node, id : Node])] /\ best \in [Node -> Node] /\ heard \in [Node -> SUBSET Node]
          /\ status \in [Node -> {"new", "running", "leader", "follower"}]
Safe == \A a, b \in Node : status[a] = "leader" /\ status[b] = "leader" => a = b
Spec == Init /\ [][Next]_<<queue, best, heard, status>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A n \in Node : n <= best[n]
  /\ \A n \in Node : \A i \in DOMAIN queue[n] : queue[n][i].from <= queue[n][i].id
  /\ \A n \in Node : \A k \in heard[n] : k <= best[n]
  /\ \A n, k \in Node : status[n] = "leader" => k <= n
  /\ Safe
