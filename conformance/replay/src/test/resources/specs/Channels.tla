---- MODULE Channels ----
\* One network of each shape. Every action sends to one of them.
EXTENDS Naturals, Sequences, Bags
CONSTANT Node
VARIABLES pool, bag, fifo, inbox, parts

Note(i) == [type |-> "Note", k |-> i]

Init ==
  /\ pool = {}
  /\ bag = EmptyBag
  /\ fifo = [e \in Node \X Node |-> << >>]
  /\ inbox = [n \in Node |-> {}]
  /\ parts = [requests |-> << >>, answers |-> << >>]

Post(p, k) == pool' = pool \cup {Note(k)} /\ UNCHANGED <<bag, fifo, inbox, parts>>
Put(p, k) == bag' = bag (+) SetToBag({Note(k)}) /\ UNCHANGED <<pool, fifo, inbox, parts>>
Two(p, q) == fifo' = [fifo EXCEPT ![<<p, q>>] = @ \o <<Note(1), Note(2)>>] /\ UNCHANGED <<pool, bag, inbox, parts>>
Rotate(p) ==
  /\ fifo[<<p, p>>] # << >>
  /\ fifo' = [fifo EXCEPT ![<<p, p>>] = Append(Tail(@), Head(@))]
  /\ UNCHANGED <<pool, bag, inbox, parts>>
Tell(p, k) == inbox' = [n \in Node |-> IF n = p THEN inbox[n] ELSE inbox[n] \cup {Note(k)}] /\ UNCHANGED <<pool, bag, fifo, parts>>
Ask(p, k) == parts' = [parts EXCEPT !.requests = Append(@, k)] /\ UNCHANGED <<pool, bag, fifo, inbox>>

Next == \E p \in Node : \/ \E k \in 0..2 : Post(p, k) \/ Put(p, k) \/ Tell(p, k) \/ Ask(p, k)
                        \/ \E q \in Node : Two(p, q)
                        \/ Rotate(p)
====
