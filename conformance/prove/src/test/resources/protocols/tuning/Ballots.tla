---- MODULE Ballots ----
\* The first phase of Paxos as an election: each ballot has at most one leader.
EXTENDS Integers
CONSTANTS Acceptor, Proposer, Quorum
ASSUME Quorum \subseteq SUBSET Acceptor /\ \A A, B \in Quorum : A \cap B # {}
Ballot == Nat
VARIABLES promised, msgs
Init == promised = [a \in Acceptor |-> -1] /\ msgs = {}
Prepare(p, b) == msgs' = msgs \cup {[type |-> "prepare", prop |-> p, bal |-> b]} /\ UNCHANGED promised
Promise(a) == \E m \in msgs : /\ m.type = "prepare" /\ m.bal > promised[a] /\ promised' = [promised EXCEPT ![a] = m.bal]
                              /\ msgs' = msgs \cup {[type |-> "promise", acc |-> a, prop |-> m.prop, bal |-> m.bal]}
Lead(p, b) == /\ \E Q \in Quorum : \A a \in Q : \E m \in msgs : m.type = "promise" /\ m.acc = a /\ m.prop = p /\ m.bal = b
              /\ msgs' = msgs \cup {[type |-> "lead", prop |-> p, bal |-> b]} /\ UNCHANGED promised
Next == (\E p \in Proposer, b \in Ballot : Prepare(p, b) \/ Lead(p, b)) \/ \E a \in Acceptor : Promise(a)
TypeOK == /\ promised \in [Acceptor -> Int]
          /\ msgs \subseteq [type : {"prepare", "lead"}, prop : Proposer, bal : Ballot]
                      \cup [type : {"promise"}, acc : Acceptor, prop : Proposer, bal : Ballot]
Safe == \A m, k \in msgs : m.type = "lead" /\ k.type = "lead" /\ m.bal = k.bal => m.prop = k.prop
Spec == Init /\ [][Next]_<<promised, msgs>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A m \in msgs : m.type = "promise" => m.bal <= promised[m.acc]
  /\ \A m, k \in msgs : m.type = "promise" /\ k.type = "promise" /\ m.acc = k.acc /\ m.bal = k.bal => m.prop = k.prop
  /\ \A k \in msgs : k.type = "lead" => \E Q \in Quorum : \A a \in Q : \E m \in msgs : m.type = "promise" /\ m.acc = a /\ m.prop = k.prop /\ m.bal = k.bal
  /\ Safe
