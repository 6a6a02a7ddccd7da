---- MODULE PrimaryBackup ----
\* A version is committed once every backup has acknowledged it.
EXTENDS Naturals
CONSTANT Backup
VARIABLES version, stored, acked, committed, msgs
Init == version = 0 /\ stored = [b \in Backup |-> 0] /\ acked = {} /\ committed = 0 /\ msgs = {}
Write == /\ version' = version + 1 /\ acked' = {} /\ msgs' = msgs \cup {[type |-> "update", ver |-> version + 1]}
         /\ UNCHANGED <<stored, committed>>
Store(b) == \E m \in msgs : /\ m.type = "update" /\ m.ver > stored[b] /\ stored' = [stored EXCEPT ![b] = m.ver]
                            /\ msgs' = msgs \cup {[type |-> "ack", ver |-> m.ver, who |-> b]} /\ UNCHANGED <<version, acked, committed>>
Hear == \E m \in msgs : m.type = "ack" /\ m.ver = version /\ acked' = acked \cup {m.who} /\ UNCHANGED <<version, stored, committed, msgs>>
Commit == Backup \subseteq acked /\ committed' = version /\ UNCHANGED <<version, stored, acked, msgs>>
Lose == \E m \in msgs : msgs' = msgs \ {m} /\ UNCHANGED <<version, stored, acked, committed>>
Next == Write \/ Hear \/ Commit \/ Lose \/ \E b \in Backup : Store(b)
TypeOK == /\ version \in Nat /\ committed \in Nat /\ stored \in [Backup -> Nat] /\ acked \subseteq Backup
          /\ msgs \subseteq [type : {"update"}, ver : Nat] \cup [type : {"ack"}, ver : Nat, who : Backup]
Safe == \A b \in Backup : committed <= stored[b] /\ stored[b] <= version
Spec == Init /\ [][Next]_<<version, stored, acked, committed, msgs>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A m \in msgs : m.ver <= version
  /\ \A m \in msgs : m.type = "ack" => m.ver <= stored[m.who]
  /\ \A b \in acked : stored[b] = version
  /\ Safe
