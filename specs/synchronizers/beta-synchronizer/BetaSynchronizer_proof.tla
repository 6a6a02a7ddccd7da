----------------------- MODULE BetaSynchronizer_proof -----------------------
(***************************************************************************)
(* Neighbours are at most one pulse apart, and no payload arrives after    *)
(* its receiver has left the pulse in which it was sent. This holds for    *)
(* any graph and any spanning tree.                                        *)
(*                                                                         *)
(*   synod prove beta-synchronizer                                         *)
(*                                                                         *)
(* A child and its parent take turns: Pulse goes down, Safe comes up. So   *)
(* no node is in a later pulse than the leader, and the leader is safe in  *)
(* a pulse only when every node is. Hence a node is in pulse r + 1 only    *)
(* when all payloads of pulse r have been acknowledged.                    *)
(*                                                                         *)
(* NothingIsLate is proved for pulses with finitely many payloads. CanSay  *)
(* allows one payload for each neighbour by comparing cardinalities, which *)
(* says nothing of an infinite set. With several payloads for one          *)
(* neighbour, the first Ack would end the wait for all. OneAhead needs no  *)
(* such restriction.                                                       *)
(***************************************************************************)
EXTENDS BetaSynchronizer, Clusters_proof

\* FiniteSpec is Spec with finitely many payloads in each pulse.
FinitePulse(p) == \E r \in Nat, said \in SUBSET Saying : IsFiniteSet(said) /\ BeginPulse(p, r, said)
FiniteSpec     == Spec /\ [][\E p \in Node : FinitePulse(p)]_pulse

\* Only a busy node waits for Acks or for its children.
Nodes ==
  /\ pulse \in [Node -> Nat] /\ status \in [Node -> {"busy", "ready", "called"}] /\ DOMAIN missing = Node
  /\ \A p \in Node : status[p] # "busy" => awaiting[p] = {} /\ missing[p] = {}

\* Either the child c has yet to begin the pulse of its parent p, or it has begun it.
\* Between other nodes there is no Pulse and no Safe.
Turn(c, p) ==
  LET down == Count(chan, p, c, Pulse)
      up   == Count(chan, c, p, Safe)
  IN  IF parent[c] # p THEN down = 0 /\ up = 0
      ELSE \/ /\ pulse[p] = pulse[c] + 1 /\ c \in missing[p] /\ up = 0
              /\ status[c] # "busy" /\ down = One(status[c] = "ready")
           \/ /\ pulse[p] = pulse[c] /\ down = 0
              /\ \/ status[c] = "busy" /\ c \in missing[p] /\ up = 0
                 \/ status[c] = "ready" /\ up = One(c \in missing[p])

Tree == Nodes /\ \A c, p \in Node : Turn(c, p)

Inv(l) == Client(l) /\ Tree

-----------------------------------------------------------------------------
LEMMA Messages == Safe # Pulse /\ IsControl(Safe) /\ IsControl(Pulse) /\ WellFormed(Safe) /\ WellFormed(Pulse)
  BY DEF Safe, Pulse, IsControl, WellFormed

LEMMA Initially == ASSUME Init PROVE Awaited(chan) /\ \E l \in Layout : Inv(l)
<1>1. PICK l \in Layout : ClusterInit(l) /\ chan = NoMessages(l.graph)
  BY DEF Init
<1>2. Client(l) /\ Awaited(chan) /\ \A a, b, m : Count(chan, a, b, m) = 0
  BY <1>1, AtFirst
<1> QED
  BY <1>1, <1>2, NoneAssumption DEF Inv, Tree, Nodes, Turn, ClusterInit, ClientInit, One

LEMMA Pulsing ==
  ASSUME NEW l, Inv(l), NEW p \in Node, NEW r \in Nat, NEW said, BeginPulse(p, r, said)
  PROVE  Inv(l)' /\ pulse'[p] # pulse[p] /\ (IsFiniteSet(said) /\ Awaited(chan) => Awaited(chan)')
<1> USE Messages DEF Inv, BeginPulse
<1>1. /\ Client(l)'
      /\ \A a, b, x : IsControl(x) =>
           Count(chan', a, b, x) = Count(chan, a, b, x) + One(a = p /\ b \in Children(p) /\ x = Pulse)
      /\ IsFiniteSet(said) /\ awaiting[p] = {} /\ Awaited(chan) => Awaited(chan)'
  BY Beginning
<1>2. DOMAIN awaiting = Node
  BY DEF Client
<1> QED
  BY <1>1, <1>2 DEF Begins, Tree, Nodes, Turn, Children, One

LEMMA Preserved ==
  ASSUME NEW l, Inv(l), [Next]_vars
  PROVE  Inv(l)' /\ (pulse' = pulse /\ Awaited(chan) => Awaited(chan)')
<1> DEFINE Kept == Inv(l)' /\ (Awaited(chan) => Awaited(chan)')
<1> USE Messages DEF Inv
<1>1. ASSUME NEW p \in Node, TellSafe(p) PROVE Kept
  <2>1. parent[p] # NONE =>
          /\ Quiet(l, chan, chan')
          /\ \A a, b, x : Count(chan', a, b, x) = Count(chan, a, b, x) + One(a = p /\ b = parent[p] /\ x = Safe)
    BY <1>1, SendingUp DEF TellSafe
  <2>2. Tree'
    BY <1>1, <2>1, NoneAssumption DEF TellSafe, Tree, Nodes, Turn, One
  <2> QED
    BY <1>1, <2>1, <2>2, QuietStep DEF TellSafe
<1>2. ASSUME NEW p \in Node, NEW q \in neighbours[p], NEW m \in Arriving(chan, q, p),
             ReceivePayload(p, q, m) \/ ReceiveAck(p, q, m)
      PROVE  Kept
  <2>1. Client(l)' /\ Unnoticed /\ (Awaited(chan) => Awaited(chan)') /\ UNCHANGED <<parent, status, missing>>
    BY <1>2, ClientReceiving DEF ReceivePayload, ReceiveAck
  <2> QED
    BY <2>1 DEF Unnoticed, Tree, Nodes, Turn
<1>3. ASSUME NEW p \in Node, NEW q \in neighbours[p], NEW m \in Arriving(chan, q, p),
             ReceiveSafe(p, q, m) \/ ReceivePulse(p, q, m)
      PROVE  Kept
  <2> USE DEF ReceiveSafe, ReceivePulse
  <2>1. Without(chan', q, p, m) /\ Quiet(l, chan, chan') /\ m = IF m.type = "Safe" THEN Safe ELSE Pulse
    BY <1>3, Receiving DEF WellFormed, Safe, Pulse
  <2>2. Turn(p, q) /\ Turn(q, p)
    BY Edges DEF Client, Tree
  <2>3. Tree'
    BY <1>3, <2>1, <2>2 DEF Without, Tree, Nodes, Turn, One
  <2> QED
    BY <1>3, <2>1, <2>3, QuietStep
<1>4. ASSUME UNCHANGED vars PROVE Kept
  BY <1>4, QuietStep DEF vars, Tree, Nodes, Turn
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, Pulsing DEF Next, Step

\* Pulses spread from the leader, and safety towards it.
Below(c, p) == pulse[c] =< pulse[p] /\ SafeIn(p) =< SafeIn(c)

LEMMA Waiting == ASSUME NEW l, Inv(l) PROVE Waits
<1> USE DEF Inv, Client
<1>1. \A c, p \in Node : parent[c] = p => Below(c, p)
  BY DEF Tree, Nodes, Turn, Below, SafeIn
<1>2. ASSUME NEW p \in Node PROVE Below(p, Leader(l, p))
  <2> DEFINE S == {q \in Node : Below(p, q)}
  <2>1. S \in SUBSET Node /\ p \in S /\ \A c \in S, q \in Node : parent[c] = q => q \in S
    BY <1>1 DEF Below, SafeIn
  <2> QED
    BY <2>1, TreeInduction
<1>3. ASSUME NEW p \in Node, NEW q \in neighbours[p] PROVE pulse[p] =< SafeIn(q) + 1
  <2>1. q \in Node
    BY Edges
  <2>2. Leader(l, p) \in Node /\ Leader(l, p) = Leader(l, q)
    BY <2>1, Leaders, OneCluster DEF Laid
  <2> QED
    BY <1>2, <2>1, <2>2 DEF Below, SafeIn
<1> QED
  BY <1>3 DEF Waits, Tree, Nodes

THEOREM Synchronizes == (Spec => []OneAhead) /\ (FiniteSpec => []NothingIsLate)
<1> DEFINE I == \E l \in Layout : Inv(l)
<1>1. Init => I /\ Awaited(chan)
  BY Initially
<1>2. I /\ [Next]_vars => I'
  BY Preserved
<1>3. I /\ Awaited(chan) /\ [Next]_vars /\ [\E p \in Node : FinitePulse(p)]_pulse => Awaited(chan)'
  BY Preserved, Pulsing DEF FinitePulse
<1>4. I => OneAhead /\ (Awaited(chan) => NothingIsLate)
  BY Waiting, WaitingSuffices DEF Inv
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, PTL DEF Spec, FiniteSpec

THEOREM AlwaysOneAhead == Spec => []OneAhead
  BY Synchronizes

THEOREM NeverLate == FiniteSpec => []NothingIsLate
  BY Synchronizes
=============================================================================
