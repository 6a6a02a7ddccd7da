---- MODULE StopAndWait ----
\* Numbered frames and acknowledgements on lossy channels. There is no type invariant.
EXTENDS Naturals
VARIABLES sending, expected, frames, acks
Init == sending = 0 /\ expected = 0 /\ frames = {} /\ acks = {}
Transmit == frames' = frames \cup {sending} /\ UNCHANGED <<sending, expected, acks>>
Receive == \E f \in frames : /\ expected' = IF f = expected THEN expected + 1 ELSE expected
                             /\ acks' = acks \cup {f} /\ UNCHANGED <<sending, frames>>
Advance == sending \in acks /\ sending' = sending + 1 /\ UNCHANGED <<expected, frames, acks>>
Drop == \E f \in frames \cup acks : frames' = frames \ {f} /\ acks' = acks \ {f} /\ UNCHANGED <<sending, expected>>
Next == Transmit \/ Receive \/ Advance \/ Drop
Safe == expected = sending \/ expected = sending + 1
Spec == Init /\ [][Next]_<<sending, expected, frames, acks>>
THEOREM Spec => []Safe
====
Known ==
  /\ sending \in Nat /\ expected \in Nat /\ frames \subseteq Nat /\ acks \subseteq Nat
  /\ \A f \in frames : f <= sending
  /\ \A a \in acks : a < expected
  /\ Safe
