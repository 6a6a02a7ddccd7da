---- MODULE CentralLock ----
\* A lock server whose messages are consumed.
CONSTANT Client
VARIABLES free, pc, net
Init == free = TRUE /\ pc = [c \in Client |-> "idle"] /\ net = {}
M(k, c) == [kind |-> k, client |-> c]
Ask(c) == pc[c] = "idle" /\ pc' = [pc EXCEPT ![c] = "wait"] /\ net' = net \cup {M("ask", c)} /\ UNCHANGED free
Grant(c) == free /\ M("ask", c) \in net /\ free' = FALSE /\ net' = (net \ {M("ask", c)}) \cup {M("grant", c)} /\ UNCHANGED pc
Enter(c) == M("grant", c) \in net /\ net' = net \ {M("grant", c)} /\ pc' = [pc EXCEPT ![c] = "cs"] /\ UNCHANGED free
Leave(c) == pc[c] = "cs" /\ pc' = [pc EXCEPT ![c] = "idle"] /\ net' = net \cup {M("release", c)} /\ UNCHANGED free
Free(c) == M("release", c) \in net /\ net' = net \ {M("release", c)} /\ free' = TRUE /\ UNCHANGED pc
Next == \E c \in Client : Ask(c) \/ Grant(c) \/ Enter(c) \/ Leave(c) \/ Free(c)
TypeOK == free \in BOOLEAN /\ pc \in [Client -> {"idle", "wait", "cs"}] /\ net \subseteq [kind : {"ask", "grant", "release"}, client : Client]
Safe == \A c, d \in Client : pc[c] = "cs" /\ pc[d] = "cs" => c = d
Spec == Init /\ [][Next]_<<free, pc, net>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A m, k \in net : m.kind # "ask" /\ k.kind # "ask" => m = k
  /\ \A m \in net : m.kind # "ask" => ~free /\ \A c \in Client : pc[c] # "cs"
  /\ \A c \in Client : pc[c] = "cs" => ~free
  /\ Safe
