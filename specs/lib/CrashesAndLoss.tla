--------------------------- MODULE CrashesAndLoss ---------------------------
(***************************************************************************)
(* The environment of an algorithm that must make progress despite faults. *)
(* Nodes stop and restart, time-outs expire rightly or wrongly, and        *)
(* messages are lost, repeated and reordered.                              *)
(*                                                                         *)
(* Settles and FairLoss are what a theorem of progress may assume. This    *)
(* module cannot name a variable of the algorithm, so they cannot assume   *)
(* that it behaves well. Loss never has to end.                            *)
(***************************************************************************)
EXTENDS Quorums

CONSTANT Node

VARIABLES
  up,       \* the nodes that run
  trusted,  \* trusted[p]: the nodes for which p's time-out has not expired
  transit   \* the messages under way. One that is received stays, and may be received again

Init == up = Node /\ trusted = [p \in Node |-> Node] /\ transit = {}

\* What a step of the algorithm does to the environment: it sends the messages M.
Post(M) == transit' = transit \cup M /\ UNCHANGED <<up, trusted>>

Stop(p)    == p \in up /\ up' = up \ {p} /\ trusted' = [trusted EXCEPT ![p] = Node] /\ UNCHANGED transit
Restart(p) == p \notin up /\ up' = up \cup {p} /\ UNCHANGED <<trusted, transit>>

Lose == \E m \in transit : transit' = transit \ {m} /\ UNCHANGED <<up, trusted>>

\* At any time p's time-out for q may expire, and at any time p may set it again.
TimeOut(p, q) ==
  /\ p \in up /\ q \in trusted[p] \ {p}
  /\ trusted' = [trusted EXCEPT ![p] = @ \ {q}] /\ UNCHANGED <<up, transit>>
Trust(p, q) ==
  /\ p \in up /\ q \notin trusted[p]
  /\ trusted' = [trusted EXCEPT ![p] = @ \cup {q}] /\ UNCHANGED <<up, transit>>

-----------------------------------------------------------------------------
Quiet(Voter) == up \cap Voter \in Majorities(Voter) /\ \A p \in up : trusted[p] = up

\* In the end nobody stops or restarts, a majority of the voters is up, and just those who are down have timed out.
Settles(Voter) == <>[]Quiet(Voter) /\ <>[][FALSE]_up

\* A message that is under way again and again, while p could receive it, is received. One that is sent only finitely
\* often may be lost each time. Receives(p, m) is the algorithm's step for the arrival of m, and v has all variables.
FairLoss(Message, Receives(_, _), v) == \A p \in Node, m \in Message : SF_v(Receives(p, m))
=============================================================================
