---- MODULE Notices ----
CONSTANTS Node, None
VARIABLES seen, msgs
Init == seen = [n \in Node |-> None] /\ msgs = {}
Announce == msgs' = msgs \cup {[type |-> "Notice", dest |-> n] : n \in Node} /\ UNCHANGED seen
Read(m) == seen' = [seen EXCEPT ![m.dest] = 1] /\ msgs' = msgs \ {m}
Receive == \E m \in msgs : Read(m)
Next == Announce \/ Receive
Spec == Init /\ [][Next]_<<seen, msgs>> /\ WF_<<seen, msgs>>(Receive)
====
