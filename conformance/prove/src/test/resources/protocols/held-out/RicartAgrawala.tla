---- MODULE RicartAgrawala ----
\* Mutual exclusion by timestamped requests. A reply names the request that it answers.
EXTENDS Naturals
CONSTANT N
ASSUME N \in Nat
Proc == 1..N
VARIABLES state, clock, stamp, replies, msgs
Init == /\ state = [p \in Proc |-> "idle"] /\ clock = [p \in Proc |-> 0] /\ stamp = [p \in Proc |-> 0]
        /\ replies = [p \in Proc |-> {}] /\ msgs = {}
Before(s, p, t, q) == s < t \/ (s = t /\ p < q)
Request(p) == /\ state[p] = "idle" /\ state' = [state EXCEPT ![p] = "waiting"]
              /\ clock' = [clock EXCEPT ![p] = @ + 1] /\ stamp' = [stamp EXCEPT ![p] = clock[p] + 1]
              /\ replies' = [replies EXCEPT ![p] = {}]
              /\ msgs' = msgs \cup {[type |-> "request", src |-> p, dst |-> q, ts |-> clock[p] + 1] : q \in Proc \ {p}}
Reply(p) == \E m \in msgs :
              /\ m.type = "request" /\ m.dst = p
              /\ state[p] = "idle" \/ (state[p] = "waiting" /\ Before(m.ts, m.src, stamp[p], p))
              /\ clock' = [clock EXCEPT ![p] = IF m.ts > @ THEN m.ts ELSE @]
              /\ msgs' = (msgs \ {m}) \cup {[type |-> "reply", src |-> p, dst |-> m.src, ts |-> m.ts]}
              /\ UNCHANGED <<state, stamp, replies>>
Collect(p) == \E m \in msgs :
              /\ m.type = "reply" /\ m.dst = p /\ m.ts = stamp[p]
              /\ replies' = [replies EXCEPT ![p] = @ \cup {m.src}] /\ msgs' = msgs \ {m} /\ UNCHANGED <<state, clock, stamp>>
Enter(p) == /\ state[p] = "waiting" /\ replies[p] = Proc \ {p}
            /\ state' = [state EXCEPT ![p] = "critical"] /\ UNCHANGED <<clock, stamp, replies, msgs>>
Exit(p) == state[p] = "critical" /\ state' = [state EXCEPT ![p] = "idle"] /\ UNCHANGED <<clock, stamp, replies, msgs>>
Next == \E p \in Proc : Request(p) \/ Reply(p) \/ Collect(p) \/ Enter(p) \/ Exit(p)
TypeOK == /\ state \in [Proc -> {"idle", "waiting", "critical"}] /\ clock \in [Proc -> Nat] /\ stamp \in [Proc -> Nat]
          /\ replies \in [Proc -> SUBSET Proc] /\ msgs \subseteq [type : {"request", "reply"}, src : Proc, dst : Proc, ts : Nat]
Safe == \A p, q \in Proc : p # q => ~(state[p] = "critical" /\ state[q] = "critical")
Spec == Init /\ [][Next]_<<state, clock, stamp, replies, msgs>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A p \in Proc : state[p] = "critical" => replies[p] = Proc \ {p}
  /\ \A m \in msgs : m.type = "reply" => m.ts <= clock[m.src]
  /\ \A m \in msgs : m.type = "reply" /\ state[m.src] # "idle" => Before(m.ts, m.dst, stamp[m.src], m.src)
  /\ \A p \in Proc : \A q \in replies[p] : stamp[p] <= clock[q]
  /\ \A p \in Proc : \A q \in replies[p] : state[q] # "idle" => Before(stamp[p], p, stamp[q], q)
  /\ Safe
