---- MODULE Maekawa ----
\* Mutual exclusion by the permissions of a quorum of arbiters.
CONSTANTS Proc, Quorums, Nobody
ASSUME Nobody \notin Proc /\ Quorums \subseteq SUBSET Proc /\ \A A, B \in Quorums : A \cap B # {}
VARIABLES lockedFor, permits, inCS, network
Init == lockedFor = [p \in Proc |-> Nobody] /\ permits = [p \in Proc |-> {}] /\ inCS = {} /\ network = {}
Msg(t, s, r) == [type |-> t, sender |-> s, receiver |-> r]
Permit(a, p) == /\ lockedFor[a] = Nobody /\ lockedFor' = [lockedFor EXCEPT ![a] = p]
                /\ network' = network \cup {Msg("ok", a, p)} /\ UNCHANGED <<permits, inCS>>
Deliver(m) == /\ network' = network \ {m} /\ UNCHANGED inCS
              /\ IF m.type = "ok" THEN permits' = [permits EXCEPT ![m.receiver] = @ \cup {m.sender}] /\ UNCHANGED lockedFor
                 ELSE lockedFor' = [lockedFor EXCEPT ![m.receiver] = Nobody] /\ UNCHANGED permits
Enter(p) == (\E Q \in Quorums : Q \subseteq permits[p]) /\ inCS' = inCS \cup {p} /\ UNCHANGED <<lockedFor, permits, network>>
Release(p) == /\ inCS' = inCS \ {p} /\ permits' = [permits EXCEPT ![p] = {}]
              /\ network' = network \cup {Msg("release", p, a) : a \in permits[p]} /\ UNCHANGED lockedFor
Next == (\E m \in network : Deliver(m)) \/ \E p \in Proc : Enter(p) \/ Release(p) \/ \E a \in Proc : Permit(a, p)
TypeOK == /\ lockedFor \in [Proc -> Proc \cup {Nobody}] /\ permits \in [Proc -> SUBSET Proc] /\ inCS \subseteq Proc
          /\ network \subseteq [type : {"ok", "release"}, sender : Proc, receiver : Proc]
Safe == \A p, q \in inCS : p = q
Spec == Init /\ [][Next]_<<lockedFor, permits, inCS, network>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A p \in inCS : \E Q \in Quorums : Q \subseteq permits[p]
  /\ \A p \in Proc : \A a \in permits[p] : lockedFor[a] = p
  /\ \A m \in network : m.type = "ok" => lockedFor[m.sender] = m.receiver /\ m.sender \notin permits[m.receiver]
  /\ \A m \in network : m.type = "release" => lockedFor[m.receiver] = m.sender /\ m.receiver \notin permits[m.sender]
  /\ \A m \in network : m.type = "ok" => Msg("release", m.receiver, m.sender) \notin network
  /\ Safe
