--------------------------- MODULE Franklin_proof ---------------------------
(***************************************************************************)
(* Only the node with the largest identity is elected, in any ring.        *)
(*                                                                         *)
(*   synod prove specs/election/franklin/Franklin_proof.tla                *)
(*                                                                         *)
(* Only a relay forwards an identity, and a relay stays one. An identity   *)
(* that comes home has passed every other node, so all of them are relays. *)
(* A node gives up only for a larger identity, so the largest never does.  *)
(***************************************************************************)
EXTENDS Franklin, RingDistance_proof

LEMMA Cycle == IsCycle(Node, Succ)
  BY RingAssumption, RingIsCycle

Identities == \A p, q \in Node : id[p] \in Nat /\ (id[p] = id[q] => p = q)

Messages == [type : {"Elect"}, id : Nat, way : STRING] \cup [type : {"Leader"}, id : Nat]

Relays == {p \in Node : status[p] = "relay"}

\* An Elect from q to p keeps its direction, and has passed only its owner and relays.
IsSound(q, p, m) ==
  m.type = "Elect" =>
    /\ p = Neighbour(Succ, q, m.way)
    /\ \A o, x \in Node : id[o] = m.id /\ Passed(Node, Succ, m.way, o, x, q) => x = o \/ x \in Relays

AllSound(c) ==
  /\ c \in [RingBothWays(Succ) -> Seq(Messages)]
  /\ \A e \in RingBothWays(Succ) : \A i \in 1..Len(c[e]) : IsSound(e[1], e[2], c[e][i])

ElectedIsLast == \A p, x \in Node : status[p] = "elected" => x = p \/ status[x] = "relay"

Inv == Identities /\ status \in [Node -> STRING] /\ AllSound(chan) /\ ElectedIsLast

Kept ==
  /\ id' = id /\ status' \in [Node -> STRING] /\ Relays \subseteq Relays'
  /\ AllSound(chan') /\ ElectedIsLast'

LEMMA Sending ==
  ASSUME NEW c, AllSound(c), NEW p, NEW r, NEW m \in Messages, IsSound(p, r, m)
  PROVE  AllSound(Sent(c, p, r, m))
  BY DEF AllSound, Sent

LEMMA NewRound == ASSUME Identities, NEW c, AllSound(c), NEW p \in Node PROVE AllSound(Round(c, p))
<1>1. ASSUME NEW way \in STRING
      PROVE  Elect(id[p], way) \in Messages /\ IsSound(p, Neighbour(Succ, p, way), Elect(id[p], way))
  BY Cycle, AtHome DEF IsSound, Elect, Identities, Messages
<1> QED
  BY <1>1, Sending DEF Round

LEMMA Receiving ==
  ASSUME Inv, NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p), Receive(p, q, m)
  PROVE  Kept
<1> USE DEF Inv, Kept, ElectedIsLast, Relays
<1> DEFINE c == Received(chan, q, p, m)
<1>1. AllSound(c) /\ IsSound(q, p, m) /\ m \in Messages
  BY DEF AllSound, Arriving, Received
<1>2. ASSUME m.type = "Elect"
      PROVE  /\ m.id = id[p] => \A x \in Node : x = p \/ status[x] = "relay"
             /\ status[p] = "relay" => IsSound(p, Neighbour(Succ, p, m.way), m)
  <2>1. /\ \A x \in Node : Passed(Node, Succ, m.way, p, x, q)
        /\ \A o, x \in Node : Passed(Node, Succ, m.way, o, x, p) => x = p \/ Passed(Node, Succ, m.way, o, x, q)
    BY <1>1, <1>2, Cycle, Hop DEF IsSound
  <2> QED
    BY <1>1, <1>2, <2>1 DEF IsSound
<1>3. Leader(id[p]) \in Messages /\ IsSound(p, Succ[p], Leader(id[p]))
  BY DEF Leader, Messages, Identities, IsSound
<1>4. CASE ReceiveFirst(p, q, m) \/ ReceiveSecond(p, q, m)
  <2>1. AllSound(Round(c, p)) /\ AllSound(Sent(c, p, Succ[p], Leader(id[p])))
    BY <1>1, <1>3, Sending, NewRound
  <2> QED
    BY <1>1, <1>2, <1>4, <2>1 DEF ReceiveFirst, ReceiveSecond, Wins
<1>5. CASE Relay(p, q, m)
  BY <1>1, <1>2, <1>5, Sending DEF Relay
<1>6. CASE ReceiveLeader(p, q, m)
  BY <1>1, <1>6, Sending DEF ReceiveLeader, Learns, IsSound
<1> QED
  BY <1>4, <1>5, <1>6 DEF Receive

LEMMA AlwaysInv == Spec => []Inv
<1>1. Init => Inv
  BY ArrangementAssumption DEF Init, Inv, Identities, AllSound, ElectedIsLast, NoMessages
<1>2. Inv /\ [Next]_vars => Inv'
  <2> HAVE Inv /\ [Next]_vars
  <2>1. UNCHANGED vars \/ (\E p \in Node : Start(p)) => Kept
    BY NewRound DEF Inv, Kept, Start, vars, ElectedIsLast, Relays
  <2>2. Kept
    BY <2>1, Receiving DEF Next
  <2> QED
    BY <2>2 DEF Inv, Kept, Identities, AllSound, IsSound
<1> QED
  BY <1>1, <1>2, PTL DEF Spec

-----------------------------------------------------------------------------
IsHonest(m) == m.type = "Elect" => \E o \in Node : id[o] = m.id

AllHonest(c) == \A e \in RingBothWays(Succ) : \A i \in 1..Len(c[e]) : IsHonest(c[e][i])

FirstIsAnothers ==
  /\ DOMAIN first = Node
  /\ \A p \in Node : first[p] # NONE => \E o \in Node : o # p /\ id[o] = first[p].id

RelaysAreBeaten == \A p \in Node : status[p] = "relay" => \E o \in Node : id[o] > id[p]

Order == id \in Arrangement /\ AllHonest(chan) /\ FirstIsAnothers /\ RelaysAreBeaten

Carries(c) == c \in [RingBothWays(Succ) -> Seq(Messages)] /\ AllHonest(c)

LEMMA SendingHonestly ==
  ASSUME NEW c, Carries(c), NEW p, NEW r, NEW m \in Messages, IsHonest(m)
  PROVE  Carries(Sent(c, p, r, m))
  BY DEF Carries, AllHonest, Sent

LEMMA HonestRound == ASSUME Identities, NEW c, Carries(c), NEW p \in Node PROVE Carries(Round(c, p))
<1>1. \A way \in STRING : Elect(id[p], way) \in Messages /\ IsHonest(Elect(id[p], way))
  BY DEF IsHonest, Elect, Identities, Messages
<1> QED
  BY <1>1, SendingHonestly DEF Round

LEMMA OrderStays == Inv /\ Order /\ [Next]_vars => Order'
<1> HAVE Inv /\ Order /\ [Next]_vars
<1> DEFINE Goal == id' = id /\ Carries(chan') /\ FirstIsAnothers' /\ RelaysAreBeaten'
<1>1. Carries(chan) /\ Identities /\ status \in [Node -> STRING] /\ FirstIsAnothers /\ RelaysAreBeaten
  BY DEF Inv, Order, AllSound, Carries
<1>2. ASSUME UNCHANGED vars \/ \E p \in Node : Start(p) PROVE Goal
  BY <1>1, <1>2, HonestRound DEF Start, vars, FirstIsAnothers, RelaysAreBeaten
<1>3. ASSUME NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p), Receive(p, q, m) PROVE Goal
  <2> DEFINE c == Received(chan, q, p, m)
  <2>1. Carries(c) /\ IsHonest(m) /\ m \in Messages
    BY <1>1 DEF Carries, AllHonest, Arriving, Received
  <2>2. Leader(id[p]) \in Messages /\ IsHonest(Leader(id[p]))
    BY <1>1 DEF Leader, Messages, Identities, IsHonest
  <2>3. Carries(Round(c, p)) /\ Carries(Sent(c, p, Succ[p], Leader(id[p]))) /\ \A r : Carries(Sent(c, p, r, m))
    BY <1>1, <2>1, <2>2, SendingHonestly, HonestRound
  <2> USE <1>1, <2>1, <2>3 DEF FirstIsAnothers, RelaysAreBeaten, Wins
  <2>4. CASE ReceiveFirst(p, q, m)
    BY <2>4 DEF ReceiveFirst, IsHonest
  <2>5. CASE ReceiveSecond(p, q, m)
    BY <2>5 DEF ReceiveSecond, IsHonest, Identities
  <2>6. CASE Relay(p, q, m) \/ ReceiveLeader(p, q, m)
    BY <2>6 DEF Relay, ReceiveLeader, Learns
  <2> QED
    BY <1>3, <2>4, <2>5, <2>6 DEF Receive
<1>4. Goal
  BY <1>2, <1>3 DEF Next
<1> QED
  BY <1>4 DEF Order, Carries, AllHonest, IsHonest

THEOREM Safety == Spec => [](OneLeader /\ TheLargestWins)
<1>1. Init => Order
  BY DEF Init, Order, AllHonest, NoMessages, FirstIsAnothers, RelaysAreBeaten
<1>2. Inv => OneLeader
  BY DEF Inv, ElectedIsLast, OneLeader
<1>3. Inv /\ Order => TheLargestWins
  <2> SUFFICES ASSUME Inv, Order, NEW p \in Node, status[p] = "elected" PROVE id[p] = Largest
    BY DEF TheLargestWins
  <2> DEFINE P(S) == S = {} \/ \E x \in S : \A y \in S : id[y] =< id[x]
  <2>1. IsFiniteSet(Node) /\ \A x \in Node : id[x] \in Nat
    BY Cycle DEF IsCycle, Inv, Identities
  <2>2. P({}) /\ \A S \in SUBSET Node, x \in Node : P(S) => P(S \cup {x})
    BY <2>1
  <2>3. P(Node)
    <3> HIDE DEF P
    <3> QED
      BY <2>1, <2>2, FS_Induction
  <2>4. \A y \in Node : id[y] =< id[p]
    BY <2>1, <2>3 DEF Inv, Order, ElectedIsLast, RelaysAreBeaten
  <2> QED
    BY <2>1, <2>4 DEF Largest, Identity
<1> QED
  BY <1>1, <1>2, <1>3, AlwaysInv, OrderStays, PTL DEF Spec

THEOREM AtMostOneLeader == Spec => []OneLeader
  BY Safety, PTL
=============================================================================
