---- MODULE Barrier ----
\* A coordinator starts the next round when all workers have arrived.
EXTENDS Naturals
CONSTANT Worker
VARIABLES round, phase, arrived, mail
Init == round = [w \in Worker |-> 0] /\ phase = 0 /\ arrived = {} /\ mail = {}
Arrive(w) == mail' = mail \cup {[what |-> "done", who |-> w, n |-> round[w]]} /\ UNCHANGED <<round, phase, arrived>>
Record(w) == [what |-> "done", who |-> w, n |-> phase] \in mail /\ arrived' = arrived \cup {w} /\ UNCHANGED <<round, phase, mail>>
Open == /\ arrived = Worker /\ arrived' = {} /\ phase' = phase + 1
        /\ mail' = mail \cup {[what |-> "go", who |-> w, n |-> phase] : w \in Worker} /\ UNCHANGED round
Pass(w) == /\ [what |-> "go", who |-> w, n |-> round[w]] \in mail
           /\ round' = [round EXCEPT ![w] = @ + 1] /\ UNCHANGED <<phase, arrived, mail>>
Next == Open \/ \E w \in Worker : Arrive(w) \/ Record(w) \/ Pass(w)
TypeOK == round \in [Worker -> Nat] /\ phase \in Nat /\ arrived \subseteq Worker /\ mail \subseteq [what : {"done", "go"}, who : Worker, n : Nat]
Safe == \A v, w \in Worker : round[v] <= round[w] + 1
Spec == Init /\ [][Next]_<<round, phase, arrived, mail>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A w \in Worker : round[w] <= phase /\ phase <= round[w] + 1
  /\ \A m \in mail : m.what = "go" => m.n < phase
  /\ \A m \in mail : m.what = "done" => m.n <= round[m.who]
  /\ \A w \in arrived : round[w] = phase
  /\ Safe
