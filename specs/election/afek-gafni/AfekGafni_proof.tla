--------------------------- MODULE AfekGafni_proof --------------------------
(***************************************************************************)
(* At most one node is elected, for any number of nodes.                   *)
(*                                                                         *)
(*   synod prove specs/election/afek-gafni/AfekGafni_proof.tla             *)
(*                                                                         *)
(* A node that has not given up owns all that it has captured, and a       *)
(* leader has captured everybody. A node changes its owner only on a       *)
(* concession for its current claim. Claims only grow, so this concession  *)
(* comes from the current owner, which has given up.                       *)
(***************************************************************************)
EXTENDS AfekGafni, ReliableNetwork_proof, FiniteSetTheorems

\* The specification leaves these implicit.
ASSUME NodeAssumption == IsFiniteSet(Node) /\ NONE \notin Node

AnyClaim == [level : Nat, id : Nat]

Types ==
  /\ \A p, q \in Node : id[p] \in Nat /\ (id[p] = id[q] => p = q)
  /\ status \in [Node -> {"asleep", "candidate", "waiting", "passive", "elected"}]
  /\ captured \in [Node -> SUBSET Node] /\ claim \in [Node -> AnyClaim]
  /\ owner \in [Node -> Node \cup {NONE}] /\ rival \in [Node -> Node \cup {NONE}]

\* Node p belongs to another node.
Taken(p) == owner[p] # NONE /\ owner[p] # p

\* Node q belongs to p, unless p has given up.
Holds(p, q) == status[p] = "passive" \/ owner[q] = p

Nodes ==
  \A p \in Node :
    /\ status[p] = "asleep" => owner[p] = NONE
    /\ status[p] = "elected" => captured[p] = Node
    /\ status[p] \in {"candidate", "waiting"} => p \in captured[p]
    /\ Taken(p) => rival[p] \in Node \ {p} /\ claim[p].id = id[rival[p]]
    /\ \A q \in captured[p] : Holds(p, q)

\* Node p has asked o about claim c.  If c is current and not yet granted, o still owns p.
Disputed(p, o, c) ==
  /\ Taken(p) /\ c \in AnyClaim /\ ~ Beats(c, claim[p])
  /\ c = claim[p] => owner[p] = o \/ owner[p] = rival[p]

\* What a message from a to b implies.
Justified(a, b, m) ==
  /\ m.type = "Capture" => m.claim \in AnyClaim /\ m.claim.id = id[a]
  /\ m.type = "Challenge" => Disputed(a, b, m.claim)
  /\ m.type = "Concede" => Disputed(b, a, m.claim) /\ status[a] = "passive"
  /\ m.type = "Accept" => Holds(b, a)

Network(c) == IsNetwork(c, Edges)
Messages == \A a, b \in Node : \A m \in Arriving(chan, a, b) : Justified(a, b, m)
Inv == Types /\ Nodes /\ Network(chan) /\ Messages

\* The only new messages of network c are copies of m from p to nodes of Q.
Adds(c, p, Q, m) ==
  /\ Network(c)
  /\ \A a, b \in Node : \A x \in Arriving(c, a, b) :
       x \in Arriving(chan, a, b) \/ (a = p /\ b \in Q /\ x = m)

LEMMA Sending ==
  ASSUME Network(chan), NEW p \in Node, NEW m
  PROVE  /\ \A q \in Node \ {p} : Adds(Sent(chan, p, q, m), p, {q}, m)
         /\ Adds(SentToAll(chan, p, Node \ {p}, m), p, Node, m)
  BY DEF Adds, Network, IsNetwork, Edges, Arriving, BagToSet, Sent, SentToAll, SetToBag, (+)

LEMMA Receiving ==
  ASSUME Network(chan), NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p)
  PROVE  /\ p # q /\ Adds(Received(chan, q, p, m), p, {}, m)
         /\ \A r \in Node \ {p} : \A x : Adds(Sent(Received(chan, q, p, m), p, r, x), p, {r}, x)
<1>1. p # q /\ Adds(Received(chan, q, p, m), p, {}, m)
  BY DEF Adds, Network, IsNetwork, Edges, Arriving, BagToSet, Received, SetToBag, (-)
<1>2. ASSUME NEW c, Network(c), NEW r \in Node \ {p}, NEW x
      PROVE  /\ Network(Sent(c, p, r, x))
             /\ \A a, b \in Node : \A y \in Arriving(Sent(c, p, r, x), a, b) :
                  y \in Arriving(c, a, b) \/ (a = p /\ b = r /\ y = x)
  BY <1>2 DEF Network, IsNetwork, Edges, Arriving, BagToSet, Sent, SetToBag, (+)
<1> QED
  BY <1>1, <1>2 DEF Adds

\* The step keeps every message justified.
Keeps ==
  /\ Types' /\ Nodes' /\ id' = id
  /\ \A a \in Node : status[a] = "passive" => status'[a] = "passive"
  /\ \A a, b \in Node : a # b /\ Holds(a, b) => Holds(a, b)'
  /\ \A a, b \in Node : \A c : Disputed(a, b, c) => Disputed(a, b, c)'

LEMMA Extend ==
  ASSUME Inv, Keeps, NEW p, NEW Q, NEW m, Adds(chan', p, Q, m), \A b \in Q : Justified(p, b, m)'
  PROVE  Inv'
<1>1. \A a \in Node : Arriving(chan, a, a) = {}
  BY DEF Inv, Network, IsNetwork, Edges, Arriving
<1> QED
  BY <1>1 DEF Inv, Keeps, Adds, Messages, Justified

LEMMA OwnStep ==
  ASSUME Inv, NEW p \in Node, NEW q \in Node, Start(p) \/ Ask(p, q) \/ Win(p)
  PROVE  Inv'
<1>1. Keeps
  BY NodeAssumption DEF Inv, Keeps, Types, Nodes, Holds, Taken, Disputed, Start, Ask, Win
<1>2. CASE Start(p)
  BY <1>1, <1>2, Adds(chan', p, {}, p), Extend DEF Start, Adds, Inv
<1>3. CASE Ask(p, q)
  <2>1. PICK c \in AnyClaim : c = OwnClaim(p) /\ c.id = id[p]
    <3>1. Cardinality(captured[p]) \in Nat
      BY NodeAssumption, FS_Subset, FS_CardinalityType DEF Inv, Types
    <3> QED
      BY <3>1 DEF Inv, Types, OwnClaim, AnyClaim
  <2>2. Adds(chan', p, {q}, Capture(c)) /\ Justified(p, q, Capture(c))'
    BY <1>3, <2>1, Sending DEF Inv, Nodes, Ask, Justified, Capture
  <2> QED
    BY <1>1, <2>2, Extend
<1>4. CASE Win(p)
  <2>1. PICK m : Adds(chan', p, Node, m) /\ m.type = "Leader"
    BY <1>4, Sending DEF Inv, Win, Leader
  <2> QED
    BY <1>1, <2>1, Extend DEF Justified
<1> QED
  BY <1>2, <1>3, <1>4

LEMMA Receipt ==
  ASSUME Inv, NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p),
         \/ ReceiveCapture(p, q, m) \/ ReceiveChallenge(p, q, m) \/ ReceiveConcede(p, q, m)
         \/ ReceiveAccept(p, q, m) \/ ReceiveLeader(p, q, m)
  PROVE  Inv'
<1> DEFINE Silent == chan' = Received(chan, q, p, m)
           Says(r, x) == /\ r \in Node \ {p} /\ chan' = Sent(Received(chan, q, p, m), p, r, x)
                         /\ \A b : b = r => Justified(p, b, x)'
<1>1. Keeps /\ (Silent \/ \E r, x : Says(r, x)) => Inv'
  BY Receiving, Extend DEF Inv
<1>2. Types /\ Nodes /\ p # q /\ Justified(q, p, m) /\ NONE \notin Node
  BY Receiving, NodeAssumption DEF Inv, Messages
<1>3. Keeps /\ (Silent \/ \E r, x : Says(r, x))
  <2> USE <1>2 DEF Keeps, Types, Nodes, Holds, Taken, Disputed, Justified
  <2>0. /\ \A a, b \in AnyClaim : a = b <=> ~ Beats(a, b) /\ ~ Beats(b, a)
        /\ \A a, b, c \in AnyClaim : Beats(a, c) => Beats(a, b) \/ Beats(b, c)
    BY DEF AnyClaim, Beats
  <2>1. ASSUME ReceiveCapture(p, q, m)
        PROVE  Keeps /\ (Silent \/ Says(q, Accept(m.claim)) \/ Says(owner[p], Challenge(m.claim)))
    BY <2>0, <2>1 DEF ReceiveCapture, Accept, Challenge
  <2>2. ReceiveChallenge(p, q, m) => Keeps /\ (Silent \/ Says(q, Concede(m.claim)))
    BY DEF ReceiveChallenge, Concede
  <2>3. ReceiveConcede(p, q, m) => Keeps /\ (Silent \/ Says(rival[p], Accept(m.claim)))
    BY DEF ReceiveConcede, Accept
  <2>4. ReceiveAccept(p, q, m) \/ ReceiveLeader(p, q, m) => Keeps /\ Silent
    BY DEF ReceiveAccept, ReceiveLeader
  <2> HIDE DEF Keeps, Types, Nodes, Justified
  <2> QED
    BY <2>1, <2>2, <2>3, <2>4
<1> QED
  BY <1>1, <1>3

THEOREM AtMostOneLeader == Spec => []OneLeader
<1>1. Init => Inv
  BY ArrangementAssumption DEF Init, Inv, Types, Nodes, Taken, AnyClaim, Messages, Network, IsNetwork,
                               NoMessages, Arriving, EmptyBag, SetToBag, BagToSet
<1>2. Inv /\ [Next]_vars => Inv'
  <2>1. Inv /\ UNCHANGED vars => Inv'
    BY DEF vars, Inv, Types, Nodes, Messages, Justified, Disputed, Holds, Taken
  <2> QED
    BY <2>1, OwnStep, Receipt DEF Next, GoOn
<1>3. Inv => OneLeader
  BY DEF Inv, Nodes, Holds, OneLeader
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF Spec
=============================================================================
