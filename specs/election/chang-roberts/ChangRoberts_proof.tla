------------------------- MODULE ChangRoberts_proof -------------------------
(***************************************************************************)
(* Only the node with the largest identity is elected, and each node that  *)
(* knows a leader knows that one, in any ring.                             *)
(*                                                                         *)
(*   synod prove chang-roberts                                             *)
(*                                                                         *)
(* An identity passes only smaller ones. When it is back at its owner it   *)
(* has passed every node, so it is the largest.                            *)
(***************************************************************************)
EXTENDS ChangRoberts, RingDistance_proof, ReliableNetwork_proof

LEMMA Cycle == IsCycle(Node, Succ)
  BY RingAssumption, RingIsCycle

Edges == {<<p, Succ[p]>> : p \in Node}

Identities == \A p, q \in Node : id[p] \in Nat /\ (id[p] = id[q] => p = q)

Types == DOMAIN status = Node /\ DOMAIN leader = Node /\ IsNetwork(chan, Edges)

\* The identity i has passed no larger one on the way from its owner to q.
Survives(i, q) ==
  i \in Identity /\ \A o, x \in Node : id[o] = i /\ Passed(Node, Succ, "right", o, x, q) => id[x] =< i

HasWon(i) == \E p \in Node : status[p] = "elected" /\ id[p] = i

\* What holds of a message that q has sent.
IsSound(q, m) == (m.type = "Elect" => Survives(m.id, q)) /\ (m.type = "Leader" => HasWon(m.id))

AllSound == \A q, p, m : Count(chan, q, p, m) > 0 => IsSound(q, m)

ElectedIsLargest == \A p, x \in Node : status[p] = "elected" => id[x] =< id[p]

Inv == Identities /\ ElectedIsLargest /\ Types /\ AllSound /\ Agreement

\* Compared with chan, the only new message of the network c, if any, is m from p.
AddsAtMost(c, p, m) ==
  IsNetwork(c, Edges) /\ \A a, b, x : Count(c, a, b, x) > 0 => Count(chan, a, b, x) > 0 \/ (a = p /\ x = m)

LEMMA Sending == ASSUME NEW c, NEW p \in Node, NEW m, AddsAtMost(c, p, m) PROVE AddsAtMost(Sent(c, p, Succ[p], m), p, m)
<1>1. <<p, Succ[p]>> \in Edges
  BY DEF Edges
<1> QED
  BY <1>1, CountSent, CountType DEF AddsAtMost, One

NodesStaySound ==
  /\ id' = id /\ DOMAIN status' = Node /\ DOMAIN leader' = Node /\ ElectedIsLargest' /\ Agreement'
  /\ \A p \in Node : status[p] = "elected" => status'[p] = "elected"

\* Old messages stay sound, because an elected node stays elected.
LEMMA Keeping == ASSUME Inv, NodesStaySound, NEW p, NEW m, AddsAtMost(chan', p, m), IsSound(p, m) \/ IsSound(p, m)' PROVE Inv'
<1>1. \A q, x : IsSound(q, x) => IsSound(q, x)'
  BY DEF NodesStaySound, IsSound, Survives, HasWon, Identity
<1> QED
  BY <1>1 DEF Inv, NodesStaySound, AddsAtMost, Identities, Types, AllSound

\* An identity that leaves its owner has passed no other node.
LEMMA OwnIdentity == ASSUME Inv, NEW p \in Node PROVE IsSound(p, Elect(id[p]))
  BY Cycle, AtHome DEF Inv, IsSound, Survives, Elect, Identities, Identity

LEMMA Receiving ==
  ASSUME Inv, NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p), ReceiveElect(p, q, m) \/ ReceiveLeader(p, q, m)
  PROVE  Inv'
<1>1. <<q, p>> \in Edges /\ IsSound(q, m) /\ \A x : AddsAtMost(Received(chan, q, p, m), p, x)
  BY CountReceived, CountType DEF Inv, Types, AllSound, AddsAtMost, One
<1>2. CASE ReceiveElect(p, q, m)
  <2>1. p = Neighbour(Succ, q, "right") /\ m.type = "Elect" /\ Survives(m.id, q)
    BY <1>1, <1>2 DEF Edges, Neighbour, ReceiveElect, IsSound
  <2>2. /\ \A x \in Node : Passed(Node, Succ, "right", p, x, q)
        /\ \A o, x \in Node : Passed(Node, Succ, "right", o, x, p) => x = p \/ Passed(Node, Succ, "right", o, x, q)
    BY <2>1, Cycle, Hop
  \* The node's own identity has passed all nodes. No larger one makes the elected node passive.
  <2>3. (m.id = id[p] => \A x \in Node : id[x] =< id[p]) /\ (m.id > id[p] => status[p] # "elected")
    BY <2>1, <2>2 DEF Inv, Survives, Identity, Identities, ElectedIsLargest
  <2>4. NodesStaySound
    BY <1>2, <2>3 DEF Inv, Types, ReceiveElect, Wins, NodesStaySound, ElectedIsLargest, Agreement
  \* The node sends on a larger identity, announces that it has won, or sends at most its own identity.
  <2>5. m.id > id[p] => IsSound(p, m)
    BY <2>1, <2>2 DEF Inv, IsSound, Survives, Identity, Identities
  <2>6. ~ (m.id > id[p]) /\ m.id = id[p] => IsSound(p, Leader(m.id))'
    BY <1>2 DEF Inv, Types, ReceiveElect, Wins, IsSound, HasWon, Leader
  <2>7. AddsAtMost(chan', p, IF m.id > id[p] THEN m ELSE IF m.id = id[p] THEN Leader(m.id) ELSE Elect(id[p]))
    BY <1>1, <1>2, Sending DEF ReceiveElect, Wins
  <2> QED
    BY <2>4, <2>5, <2>6, <2>7, OwnIdentity, Keeping
\* An announcement names an elected node.
<1>3. CASE ReceiveLeader(p, q, m)
  <2> USE <1>1, <1>3 DEF ReceiveLeader, Learns
  <2>1. NodesStaySound /\ IsSound(p, m)
    BY DEF Inv, Types, IsSound, HasWon, NodesStaySound, ElectedIsLargest, Agreement
  <2>2. AddsAtMost(chan', p, m)
    BY Sending
  <2> QED
    BY <2>1, <2>2, Keeping
<1> QED
  BY <1>2, <1>3

THEOREM Safety == Spec => [](OneLeader /\ Agreement /\ TheLargestWins)
<1>1. Init => Inv
  BY ArrangementAssumption, CountAtFirst DEF Init, Inv, Identities, Types, Edges, AllSound, ElectedIsLargest, Agreement
<1>2. Inv /\ [Next]_vars => Inv'
  \* A node that starts sends its own identity.
  <2>1. ASSUME Inv, NEW p \in Node, Start(p) PROVE Inv'
    <3>1. NodesStaySound /\ AddsAtMost(chan, p, Elect(id[p]))
      BY <2>1 DEF Inv, Types, Start, NodesStaySound, ElectedIsLargest, Agreement, AddsAtMost
    <3>2. AddsAtMost(chan', p, Elect(id[p]))
      BY <2>1, <3>1, Sending DEF Start
    <3> QED
      BY <2>1, <3>1, <3>2, OwnIdentity, Keeping
  <2>2. Inv /\ UNCHANGED vars => Inv'
    BY DEF vars, Inv, Identities, Types, AllSound, IsSound, Survives, HasWon, Identity, ElectedIsLargest, Agreement
  <2> QED
    BY <2>1, <2>2, Receiving DEF Next
\* Only one node has the largest identity.
<1>3. Inv => OneLeader /\ Agreement
  BY DEF Inv, Identities, ElectedIsLargest, OneLeader
\* An identity that is no smaller than any other is the largest.
<1>4. Inv => TheLargestWins
  BY DEF Inv, Identities, ElectedIsLargest, TheLargestWins, Largest, Identity
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, PTL DEF Spec
=============================================================================
