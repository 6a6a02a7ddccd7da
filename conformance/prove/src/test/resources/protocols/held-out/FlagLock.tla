---- MODULE FlagLock ----
\* Each process raises its flag and reads the others one by one; in the form of a PlusCal translation.
EXTENDS Naturals
CONSTANT N
ASSUME N \in Nat
VARIABLES flag, pc, todo
ProcSet == (1..N)
Init == flag = [i \in 1..N |-> FALSE] /\ todo = [self \in 1..N |-> {}] /\ pc = [self \in ProcSet |-> "ncs"]
ncs(self) == pc[self] = "ncs" /\ flag' = [flag EXCEPT ![self] = TRUE] /\ pc' = [pc EXCEPT ![self] = "list"] /\ todo' = todo
list(self) == pc[self] = "list" /\ todo' = [todo EXCEPT ![self] = (1..N) \ {self}] /\ pc' = [pc EXCEPT ![self] = "scan"] /\ flag' = flag
scan(self) == /\ pc[self] = "scan" /\ flag' = flag
              /\ IF todo[self] # {}
                   THEN \E j \in todo[self] :
                          IF flag[j] THEN pc' = [pc EXCEPT ![self] = "lower"] /\ todo' = todo
                                     ELSE todo' = [todo EXCEPT ![self] = todo[self] \ {j}] /\ pc' = [pc EXCEPT ![self] = "scan"]
                   ELSE pc' = [pc EXCEPT ![self] = "cs"] /\ todo' = todo
cs(self) == pc[self] = "cs" /\ pc' = [pc EXCEPT ![self] = "lower"] /\ UNCHANGED <<flag, todo>>
lower(self) == pc[self] = "lower" /\ flag' = [flag EXCEPT ![self] = FALSE] /\ pc' = [pc EXCEPT ![self] = "ncs"] /\ todo' = todo
Next == \E self \in 1..N : ncs(self) \/ list(self) \/ scan(self) \/ cs(self) \/ lower(self)
TypeOK == flag \in [1..N -> BOOLEAN] /\ todo \in [1..N -> SUBSET (1..N)] /\ pc \in [1..N -> {"ncs", "list", "scan", "cs", "lower"}]
Safe == \A a, b \in 1..N : pc[a] = "cs" /\ pc[b] = "cs" => a = b
Spec == Init /\ [][Next]_<<flag, pc, todo>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A a \in 1..N : pc[a] # "ncs" => flag[a]
  /\ \A a \in 1..N : pc[a] = "cs" => todo[a] = {}
  /\ \A a, b \in 1..N : a # b /\ pc[a] \in {"scan", "cs"} /\ pc[b] \in {"scan", "cs"} => a \in todo[b] \/ b \in todo[a]
  /\ Safe
