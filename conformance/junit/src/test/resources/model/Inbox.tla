---- MODULE Inbox ----
EXTENDS Naturals, Sequences
VARIABLES letters, closed
Init == letters = <<>> /\ closed = FALSE
Deliver(m) == ~closed /\ letters' = Append(letters, m) /\ UNCHANGED closed
Clear == letters' = <<>> /\ UNCHANGED closed
Close == closed' = TRUE /\ UNCHANGED letters
Next == Clear \/ Close \/ \E m \in [from : {"a", "b"}, n : {1, 2}] : Deliver(m)
====
