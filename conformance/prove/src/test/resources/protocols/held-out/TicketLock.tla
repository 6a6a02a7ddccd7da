---- MODULE TicketLock ----
\* A ticket lock in the form of a PlusCal translation.
EXTENDS Naturals
CONSTANT Threads
VARIABLES next, serving, pc, mine
ProcSet == (Threads)
Init == next = 0 /\ serving = 0 /\ mine = [self \in Threads |-> 0] /\ pc = [self \in ProcSet |-> "draw"]
draw(self) == /\ pc[self] = "draw" /\ mine' = [mine EXCEPT ![self] = next] /\ next' = next + 1
              /\ pc' = [pc EXCEPT ![self] = "spin"] /\ UNCHANGED serving
spin(self) == /\ pc[self] = "spin"
              /\ IF serving # mine[self] THEN pc' = [pc EXCEPT ![self] = "spin"] ELSE pc' = [pc EXCEPT ![self] = "cs"]
              /\ UNCHANGED <<next, serving, mine>>
cs(self) == pc[self] = "cs" /\ TRUE /\ pc' = [pc EXCEPT ![self] = "leave"] /\ UNCHANGED <<next, serving, mine>>
leave(self) == pc[self] = "leave" /\ serving' = serving + 1 /\ pc' = [pc EXCEPT ![self] = "draw"] /\ UNCHANGED <<next, mine>>
thread(self) == draw(self) \/ spin(self) \/ cs(self) \/ leave(self)
Next == \E self \in Threads : thread(self)
TypeOK == next \in Nat /\ serving \in Nat /\ mine \in [Threads -> Nat] /\ pc \in [Threads -> {"draw", "spin", "cs", "leave"}]
Safe == \A a, b \in Threads : a # b => pc[a] # "cs" \/ pc[b] # "cs"
Spec == Init /\ [][Next]_<<next, serving, pc, mine>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A a \in Threads : pc[a] \in {"cs", "leave"} => mine[a] = serving
  /\ \A a \in Threads : pc[a] # "draw" => mine[a] < next
  /\ \A a, b \in Threads : pc[a] # "draw" /\ pc[b] # "draw" /\ mine[a] = mine[b] => a = b
  /\ Safe
