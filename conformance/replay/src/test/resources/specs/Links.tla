---- MODULE Links ----
\* Networks with unusual keys, and actions that do or do not take messages.
EXTENDS Naturals, Sequences, TLC
CONSTANT Node
VARIABLES link, wire, server, counted, inbox

Note(k) == [type |-> "Note", k |-> k]
With(bag, m) == IF m \in DOMAIN bag THEN [bag EXCEPT ![m] = @ + 1] ELSE bag @@ (m :> 1)

Init ==
  /\ link = [e \in [from : Node, to : Node] |-> << >>]
  /\ wire = [e \in {{p, q} : p, q \in Node} |-> {}]
  /\ server = [s \in {"S"} \X {1, 2} |-> << >>]
  /\ counted = << >>
  /\ inbox = [n \in Node |-> << >>]

Link(p, q) ==
  /\ link' = [link EXCEPT ![[from |-> p, to |-> q]] = Append(@, Note(1))]
  /\ UNCHANGED <<wire, server, counted, inbox>>
Wire(p, q) == wire' = [wire EXCEPT ![{p, q}] = @ \cup {Note(1)}] /\ UNCHANGED <<link, server, counted, inbox>>
Serve(p) == server' = [server EXCEPT ![<<"S", 2>>] = Append(@, Note(1))] /\ UNCHANGED <<link, wire, counted, inbox>>
Count(p) == counted' = With(counted, Note(1)) /\ UNCHANGED <<link, wire, server, inbox>>
Again(p) ==
  /\ Note(1) \in DOMAIN counted
  /\ counted' = With([counted EXCEPT ![Note(1)] = @ - 1], Note(1))
  /\ UNCHANGED <<link, wire, server, inbox>>
All(p) == inbox' = [n \in Node |-> Append(inbox[n], Note(1))] /\ UNCHANGED <<link, wire, server, counted>>

Next == \E p \in Node : Serve(p) \/ Count(p) \/ Again(p) \/ All(p) \/ \E q \in Node : Link(p, q) \/ Wire(p, q)
====
