---- MODULE Relay ----
EXTENDS Naturals
CONSTANT Job
VARIABLE status
Init == status = [j \in Job |-> "none"]
Become(j, to) == status' = [status EXCEPT ![j] = to]
Add(j) == status[j] = "none" /\ Become(j, "new")
Finish(j) == status[j] = "new" /\ Become(j, "done")
Reopen(j) == status[j] = "done" /\ Become(j, "new")
Next == \E j \in Job : Add(j) \/ Finish(j) \/ Reopen(j)
Fair(j) == WF_status(Finish(j))
Spec == Init /\ [][Next]_status /\ \A j \in Job : j > 0 => Fair(j)
====
