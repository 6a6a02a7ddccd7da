----------------------- MODULE GammaSynchronizer_proof ----------------------
(***************************************************************************)
(* Neighbours are at most one pulse apart, and no payload arrives after    *)
(* its receiver has left the pulse in which it was sent. This holds for    *)
(* any graph and any division into clusters.                               *)
(*                                                                         *)
(*   synod prove gamma-synchronizer                                        *)
(*                                                                         *)
(* A child and its parent take turns: Pulse goes down, Safe up,            *)
(* ClusterSafe down, Ready up. Suppose that p is in pulse r + 1 and has    *)
(* the neighbour q. Then p's leader was ready in r, and so was its whole   *)
(* cluster. If q is in another cluster, OurSafe(r) has come from there     *)
(* over a preferred edge. In either case q's leader was safe in r, and so  *)
(* was q: its payloads of pulse r have been acknowledged.                  *)
(*                                                                         *)
(* NothingIsLate is proved for pulses with finitely many payloads. CanSay  *)
(* allows one payload for each neighbour by comparing cardinalities, which *)
(* says nothing of an infinite set. With several payloads for one          *)
(* neighbour, the first Ack would end the wait for all. OneAhead needs no  *)
(* such restriction.                                                       *)
(***************************************************************************)
EXTENDS GammaSynchronizer, Clusters_proof

\* FiniteSpec is Spec with finitely many payloads in each pulse.
FinitePulse(p) == \E r \in Nat, said \in SUBSET Saying : IsFiniteSet(said) /\ BeginPulse(p, r, said)
FiniteSpec     == Spec /\ [][\E p \in Node : FinitePulse(p)]_pulse

\* The last pulse in which p has learnt that its cluster is safe, and the last in which it was ready.
ToldIn(p)  == IF status[p] \in {"busy", "safe"} THEN pulse[p] - 1 ELSE pulse[p]
ReadyIn(p) == IF status[p] \in {"busy", "safe", "told"} THEN pulse[p] - 1 ELSE pulse[p]

\* Only a busy node waits for Acks, and only a busy or told one for its children.
Nodes ==
  /\ pulse \in [Node -> Nat] /\ DOMAIN missing = Node
  /\ status \in [Node -> {"busy", "safe", "told", "ready", "called"}]
  /\ \A p \in Node : status[p] # "busy" => awaiting[p] = {} /\ (status[p] # "told" => missing[p] = {})

\* How many of each of the four messages of a pulse are in transit between c and p.
InTransit(c, p, pulses, safes, clusterSafes, readies) ==
  /\ Count(chan, p, c, Pulse) = pulses /\ Count(chan, c, p, Safe) = safes
  /\ Count(chan, p, c, ClusterSafe) = clusterSafes /\ Count(chan, c, p, Ready) = readies

\* The stages that a child c and its parent p go through in a pulse, in their order.
Turn(c, p) ==
  LET missed == c \in missing[p]
  IN  IF parent[c] # p THEN InTransit(c, p, 0, 0, 0, 0)
      ELSE \/ /\ pulse[p] = pulse[c] + 1 /\ status[p] = "busy" /\ missed
              /\ status[c] \in {"ready", "called"} /\ InTransit(c, p, One(status[c] = "ready"), 0, 0, 0)
           \/ /\ pulse[p] = pulse[c]
              /\ \/ status[c] = "busy" /\ status[p] = "busy" /\ missed /\ InTransit(c, p, 0, 0, 0, 0)
                 \/ /\ status[c] = "safe" /\ status[p] \in {"busy", "safe"}
                    /\ InTransit(c, p, 0, One(missed), 0, 0)
                 \/ status[c] = "safe" /\ status[p] = "told" /\ missed /\ InTransit(c, p, 0, 0, 1, 0)
                 \/ status[c] = "told" /\ status[p] = "told" /\ missed /\ InTransit(c, p, 0, 0, 0, 0)
                 \/ /\ status[c] = "ready" /\ status[p] \in {"told", "ready", "called"}
                    /\ InTransit(c, p, 0, 0, 0, One(missed))

Turns == \A c, p \in Node : Turn(c, p)

\* What p knows or is about to learn over a preferred edge is true, and p waits for it.
Reports ==
  /\ DOMAIN known = Node
  /\ \A p \in Node : DOMAIN known[p] = preferred[p]
  /\ \A p, q \in Node : q \in preferred[p] =>
       /\ known[p][q] \in Nat /\ ReadyIn(p) =< known[p][q] /\ known[p][q] =< ToldIn(q)
       /\ \A m : m.type = "OurSafe" /\ Count(chan, q, p, m) > 0 => m.pulse \in Nat /\ m.pulse =< ToldIn(q)

PreferredIn(l) == [p \in Node |-> Neighbours(l.preferred, p)]

Inv(l) == Client(l) /\ preferred = PreferredIn(l) /\ Nodes /\ Turns /\ Reports

\* What every step but BeginPulse guarantees.
Kept(l) == Inv(l)' /\ (Awaited(chan) => Awaited(chan)')

-----------------------------------------------------------------------------
LEMMA Messages ==
  /\ Safe.type = "Safe" /\ Pulse.type = "Pulse" /\ ClusterSafe.type = "ClusterSafe" /\ Ready.type = "Ready"
  /\ WellFormed(Safe) /\ WellFormed(Pulse) /\ WellFormed(ClusterSafe) /\ WellFormed(Ready)
  /\ \A r : OurSafe(r).type = "OurSafe" /\ OurSafe(r).pulse = r /\ WellFormed(OurSafe(r))
  BY DEF Safe, Pulse, ClusterSafe, Ready, OurSafe, WellFormed

LEMMA Initially == ASSUME Init PROVE Awaited(chan) /\ \E l \in Layout : Inv(l)
<1>1. PICK l \in Layout : ClusterInit(l) /\ chan = NoMessages(l.graph) /\ preferred = PreferredIn(l)
  BY DEF Init, PreferredIn
<1>2. Client(l) /\ Awaited(chan) /\ \A a, b, m : Count(chan, a, b, m) = 0
  BY <1>1, AtFirst
<1>3. Nodes /\ Turns
  BY <1>1, <1>2, NoneAssumption DEF Turns, Nodes, Turn, InTransit, ClusterInit, ClientInit, One
<1>4. Reports
  BY <1>2 DEF Init, Reports, ReadyIn, ToldIn, ClusterInit, ClientInit
<1> QED
  BY <1>1, <1>2, <1>3, <1>4 DEF Inv

LEMMA Pulsing ==
  ASSUME NEW l, Inv(l), NEW p \in Node, NEW r \in Nat, NEW said, BeginPulse(p, r, said)
  PROVE  Inv(l)' /\ pulse'[p] # pulse[p] /\ (IsFiniteSet(said) /\ Awaited(chan) => Awaited(chan)')
<1> USE Messages DEF Inv, BeginPulse, IsControl
<1>1. /\ Client(l)'
      /\ \A a, b, x : IsControl(x) =>
           Count(chan', a, b, x) = Count(chan, a, b, x) + One(a = p /\ b \in Children(p) /\ x = Pulse)
      /\ IsFiniteSet(said) /\ awaiting[p] = {} /\ Awaited(chan) => Awaited(chan)'
  BY Beginning
<1>2. DOMAIN awaiting = Node /\ \A a, b, x : Count(chan, a, b, x) \in Nat
  BY Counts DEF Client
<1>3. Turns'
  BY <1>1 DEF Begins, Turns, Nodes, Turn, InTransit, Children, One
<1> QED
  BY <1>1, <1>2, <1>3 DEF Begins, Nodes, Reports, ReadyIn, ToldIn, One

\* The network after p has announced that its cluster is safe.
Announced(p, c) ==
  \A a, b, x : Count(chan', a, b, x) = Count(c, a, b, x) + One(a = p /\ b \in Children(p) /\ x = ClusterSafe)
                                         + One(a = p /\ b \in preferred[p] /\ x = OurSafe(pulse[p]))

LEMMA Learning ==
  ASSUME NEW l, Inv(l), NEW p \in Node, NEW c, Quiet(l, chan, c), LearnsThatItsClusterIsSafe(p, c)
  PROVE  Quiet(l, chan, chan') /\ Announced(p, c)
<1> DEFINE d == SentToAll(c, p, Children(p), ClusterSafe)
<1>1. Laid(l) /\ Network(l, c) /\ Children(p) \subseteq neighbours[p]
  BY Edges DEF Inv, Client, Quiet
<1>2. preferred[p] \subseteq neighbours[p]
  <2>1. l.preferred \subseteq l.graph
    BY <1>1, LayoutAssumption DEF Laid
  <2> QED
    BY <1>1, <2>1 DEF Inv, Laid, PreferredIn, Neighbours
<1>3. /\ Quiet(l, c, d)
      /\ \A a, b, x : Count(d, a, b, x) = Count(c, a, b, x) + One(a = p /\ b \in Children(p) /\ x = ClusterSafe)
  BY <1>1, Messages, SendingToAll DEF IsControl
<1> QED
  BY <1>1, <1>2, <1>3, Messages, SendingToAll DEF IsControl, Quiet, Announced, LearnsThatItsClusterIsSafe

LEMMA Telling == ASSUME NEW l, Inv(l), NEW p \in Node, TellSafe(p) \/ TellReady(p) PROVE Kept(l)
<1> USE Messages, NoneAssumption DEF Inv, Kept
<1> DEFINE Up(m) ==
      \A a, b, x : Count(chan', a, b, x) = Count(chan, a, b, x) + One(a = p /\ b = parent[p] /\ x = m)
<1>1. Quiet(l, chan, chan) /\ \A a, b, x : Count(chan, a, b, x) \in Nat
  BY Counts DEF Client, Quiet
<1>2. CASE TellSafe(p)
  <2>1. Quiet(l, chan, chan') /\ IF parent[p] = NONE THEN Announced(p, chan) ELSE Up(Safe)
    BY <1>1, <1>2, Learning, SendingUp DEF TellSafe, IsControl
  <2> USE DEF TellSafe, LearnsThatItsClusterIsSafe, Announced
  <2>2. Turns'
    BY <1>2, <2>1 DEF Turns, Nodes, Turn, InTransit, Children, One
  <2>3. Nodes' /\ Reports'
    BY <1>1, <1>2, <2>1 DEF Nodes, Reports, ReadyIn, ToldIn, One
  <2> QED
    BY <1>2, <2>1, <2>2, <2>3, QuietStep
<1>3. CASE TellReady(p)
  <2> USE DEF TellReady
  <2>1. parent[p] # NONE => Quiet(l, chan, chan') /\ Up(Ready)
    BY <1>3, SendingUp DEF IsControl
  <2>2. Turns'
    BY <1>3, <2>1 DEF Turns, Nodes, Turn, InTransit, One
  <2>3. Nodes' /\ Reports'
    BY <1>1, <1>3, <2>1 DEF Nodes, Reports, ReadyIn, ToldIn, One
  <2> QED
    BY <1>3, <2>1, <2>2, <2>3, QuietStep
<1> QED
  BY <1>2, <1>3

LEMMA Delivering ==
  ASSUME NEW l, Inv(l), NEW p \in Node, NEW q \in neighbours[p], NEW m \in Arriving(chan, q, p),
         \/ ReceivePayload(p, q, m) \/ ReceiveAck(p, q, m) \/ ReceiveSafe(p, q, m) \/ ReceiveReady(p, q, m)
         \/ ReceivePulse(p, q, m) \/ ReceiveClusterSafe(p, q, m) \/ ReceiveOurSafe(p, q, m)
  PROVE  Kept(l)
<1> USE Messages DEF Inv, Kept, IsControl
<1> DEFINE c == Received(chan, q, p, m)
<1>1. /\ Without(c, q, p, m) /\ (IsControl(m) => Quiet(l, chan, c))
      /\ (m.type = "Safe" => m = Safe) /\ (m.type = "Ready" => m = Ready)
      /\ (m.type = "Pulse" => m = Pulse) /\ (m.type = "ClusterSafe" => m = ClusterSafe)
  BY Receiving DEF WellFormed
<1>2. q \in Node /\ \A a, b, x : Count(chan, a, b, x) \in Nat
  BY Edges, Counts DEF Client
<1>3. CASE ReceivePayload(p, q, m) \/ ReceiveAck(p, q, m)
  <2>1. /\ Client(l)' /\ Unnoticed /\ (Awaited(chan) => Awaited(chan)')
        /\ UNCHANGED <<parent, status, missing, preferred, known>>
    BY <1>3, ClientReceiving DEF ReceivePayload, ReceiveAck
  <2> QED
    BY <2>1 DEF Unnoticed, Turns, Nodes, Turn, InTransit, Reports, ReadyIn, ToldIn
<1>4. CASE ReceiveSafe(p, q, m) \/ ReceiveReady(p, q, m)
  <2> USE <1>1, <1>4 DEF ReceiveSafe, ReceiveReady, ChildTells
  <2>1. Turns'
    BY DEF Without, Turns, Nodes, Turn, InTransit, One
  <2>2. Nodes' /\ Reports'
    BY <1>2 DEF Without, Nodes, Reports, ReadyIn, ToldIn, One
  <2> QED
    BY <2>1, <2>2, QuietStep
<1>5. CASE ReceivePulse(p, q, m)
  <2> USE <1>1, <1>5 DEF ReceivePulse
  <2>1. parent[p] = q /\ status[p] = "ready"
    BY <1>2 DEF Without, Turns, Turn, InTransit, One
  <2>2. Turns'
    BY <2>1 DEF Without, Turns, Nodes, Turn, InTransit, One
  <2>3. Nodes' /\ Reports'
    BY <1>2, <2>1 DEF Without, Nodes, Reports, ReadyIn, ToldIn, One
  <2> QED
    BY <2>2, <2>3, QuietStep
<1>6. CASE ReceiveClusterSafe(p, q, m)
  <2> USE <1>1, <1>6 DEF ReceiveClusterSafe
  <2>1. parent[p] = q /\ status[p] = "safe"
    BY <1>2 DEF Without, Turns, Turn, InTransit, One
  <2>2. Quiet(l, chan, chan') /\ Announced(p, c)
    BY Learning
  <2> USE DEF LearnsThatItsClusterIsSafe
  <2>3. Turns'
    BY <2>1, <2>2 DEF Announced, Without, Turns, Nodes, Turn, InTransit, Children, One
  <2>4. Nodes' /\ Reports'
    BY <1>2, <2>1, <2>2 DEF Announced, Without, Nodes, Reports, ReadyIn, ToldIn, One
  <2> QED
    BY <2>2, <2>3, <2>4, QuietStep
<1>7. CASE ReceiveOurSafe(p, q, m)
  <2> USE <1>1, <1>7 DEF ReceiveOurSafe
  <2>1. Turns'
    BY DEF Without, Turns, Turn, InTransit, One
  <2>2. Nodes' /\ Reports'
    BY <1>2 DEF Without, Nodes, Reports, ReadyIn, ToldIn, One
  <2> QED
    BY <2>1, <2>2, QuietStep
<1> QED
  BY <1>3, <1>4, <1>5, <1>6, <1>7

LEMMA Preserved ==
  ASSUME NEW l, Inv(l), [Next]_vars
  PROVE  Inv(l)' /\ (pulse' = pulse /\ Awaited(chan) => Awaited(chan)')
<1>1. CASE UNCHANGED vars
  BY <1>1, QuietStep DEF vars, Inv, Turns, Nodes, Turn, InTransit, Reports, ReadyIn, ToldIn
<1> QED
  BY <1>1, Pulsing, Telling, Delivering DEF Next, Step, Kept

\* The four waves of a pulse go down, up, down and up the tree.
Below(c, p) ==
  pulse[c] =< pulse[p] /\ SafeIn(p) =< SafeIn(c) /\ ToldIn(c) =< ToldIn(p) /\ ReadyIn(p) =< ReadyIn(c)

LEMMA Waiting == ASSUME NEW l, Inv(l) PROVE Waits
<1> USE DEF Inv, Client
<1>1. \A c, p \in Node : parent[c] = p => Below(c, p)
  BY DEF Turns, Turn, Below, SafeIn, ToldIn, ReadyIn
<1>2. \A p \in Node : /\ SafeIn(p) \in Int /\ ToldIn(p) \in Int /\ ReadyIn(p) \in Int
                      /\ pulse[p] =< ReadyIn(p) + 1 /\ ReadyIn(p) =< ToldIn(p) /\ ToldIn(p) =< SafeIn(p)
  BY DEF SafeIn, ToldIn, ReadyIn
<1>3. ASSUME NEW p \in Node PROVE Leader(l, p) \in Node /\ Below(p, Leader(l, p))
  <2> DEFINE S == {q \in Node : Below(p, q)}
  <2>1. S \in SUBSET Node /\ p \in S /\ \A c \in S, q \in Node : parent[c] = q => q \in S
    BY <1>1, <1>2 DEF Below
  <2> QED
    BY <2>1, TreeInduction
<1>4. ASSUME NEW p \in Node, NEW q \in neighbours[p] PROVE pulse[p] =< SafeIn(q) + 1
  <2> DEFINE P == Leader(l, p)
             Q == Leader(l, q)
  <2>1. q \in Node /\ <<p, q>> \in l.graph /\ P \in Node /\ Q \in Node /\ Below(p, P) /\ Below(q, Q)
    BY <1>3, Edges
  <2>2. ASSUME P # Q PROVE ReadyIn(P) =< ToldIn(Q)
    <3>1. PICK d \in l.preferred : d \in Node \X Node /\ Leader(l, d[1]) = P /\ Leader(l, d[2]) = Q
      BY <2>1, <2>2, LayoutAssumption DEF Laid
    <3>2. d[2] \in preferred[d[1]] /\ Below(d[1], P) /\ Below(d[2], Q)
      BY <1>3, <3>1 DEF PreferredIn, Neighbours
    <3> QED
      BY <1>2, <2>1, <3>1, <3>2 DEF Reports, Below
  <2> QED
    BY <1>2, <2>1, <2>2 DEF Below
<1> QED
  BY <1>4 DEF Waits, Nodes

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
