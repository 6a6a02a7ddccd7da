---- MODULE AtomicCommit ----
\* Two-phase commit with records of two shapes.
CONSTANT Site
VARIABLES site, boss, yes, sent
Init == site = [s \in Site |-> "working"] /\ boss = "open" /\ yes = {} /\ sent = {}
Send(m) == sent' = sent \cup {m}
Vote(s, ok) == /\ site[s] = "working" /\ site' = [site EXCEPT ![s] = IF ok THEN "ready" ELSE "aborted"]
               /\ Send([type |-> "vote", from |-> s, ok |-> ok]) /\ UNCHANGED <<boss, yes>>
Tally == \E m \in sent : m.type = "vote" /\ m.ok /\ yes' = yes \cup {m.from} /\ UNCHANGED <<site, boss, sent>>
Decide(d) == /\ boss = "open" /\ (d = "committed" => yes = Site) /\ boss' = d
             /\ Send([type |-> "outcome", result |-> d]) /\ UNCHANGED <<site, yes>>
Learn(s) == \E m \in sent : m.type = "outcome" /\ site' = [site EXCEPT ![s] = m.result] /\ UNCHANGED <<boss, yes, sent>>
Next == Tally \/ Decide("committed") \/ Decide("aborted") \/ \E s \in Site : Learn(s) \/ \E ok \in BOOLEAN : Vote(s, ok)
TypeOK == /\ site \in [Site -> {"working", "ready", "committed", "aborted"}] /\ boss \in {"open", "committed", "aborted"}
          /\ yes \subseteq Site
          /\ sent \subseteq [type : {"vote"}, from : Site, ok : BOOLEAN] \cup [type : {"outcome"}, result : {"committed", "aborted"}]
Safe == ~\E s, t \in Site : site[s] = "committed" /\ site[t] = "aborted"
Spec == Init /\ [][Next]_<<site, boss, yes, sent>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A m \in sent : m.type = "outcome" => boss = m.result
  /\ boss = "committed" => yes = Site
  /\ \A s \in yes : [type |-> "vote", from |-> s, ok |-> TRUE] \in sent
  /\ \A m \in sent : m.type = "vote" /\ m.ok => site[m.from] # "working" /\ (site[m.from] = "aborted" => boss = "aborted")
  /\ \A s \in Site : site[s] = "committed" => boss = "committed"
  /\ Safe
