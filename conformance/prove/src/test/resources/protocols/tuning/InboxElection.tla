---- MODULE InboxElection ----
\* An election by majority, with one inbox for each node.
EXTENDS Naturals, FiniteSets
CONSTANT Server
ASSUME IsFiniteSet(Server)
VARIABLES inbox, voted, votes, leader
Init == inbox = [s \in Server |-> {}] /\ voted = [s \in Server |-> {}] /\ votes = [s \in Server |-> {}] /\ leader = {}
Campaign(s) == inbox' = [t \in Server |-> inbox[t] \cup {[tag |-> "please", by |-> s]}] /\ UNCHANGED <<voted, votes, leader>>
Answer(s) == \E m \in inbox[s] : /\ m.tag = "please" /\ voted[s] = {} /\ voted' = [voted EXCEPT ![s] = {m.by}]
                                 /\ inbox' = [inbox EXCEPT ![m.by] = @ \cup {[tag |-> "yes", by |-> s]}] /\ UNCHANGED <<votes, leader>>
Note(s) == \E m \in inbox[s] : /\ m.tag = "yes" /\ votes' = [votes EXCEPT ![s] = @ \cup {m.by}]
                               /\ inbox' = [inbox EXCEPT ![s] = @ \ {m}] /\ UNCHANGED <<voted, leader>>
IsMajority(S) == Cardinality(S) * 2 > Cardinality(Server)
Lead(s) == IsMajority(votes[s]) /\ leader' = leader \cup {s} /\ UNCHANGED <<inbox, voted, votes>>
Next == \E s \in Server : Campaign(s) \/ Answer(s) \/ Note(s) \/ Lead(s)
TypeOK == /\ inbox \in [Server -> SUBSET [tag : {"please", "yes"}, by : Server]] /\ voted \in [Server -> SUBSET Server]
          /\ votes \in [Server -> SUBSET Server] /\ leader \subseteq Server
Safe == \A s, t \in leader : s = t
Spec == Init /\ [][Next]_<<inbox, voted, votes, leader>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A s \in leader : IsMajority(votes[s])
  /\ \A s \in Server : \A t \in votes[s] : voted[t] = {s}
  /\ \A s \in Server : \A m \in inbox[s] : m.tag = "yes" => voted[m.by] = {s}
  /\ Safe
