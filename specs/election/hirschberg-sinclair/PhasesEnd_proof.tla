-------------------------- MODULE PhasesEnd_proof ---------------------------
(***************************************************************************)
(* Once a node has started, every node learns the leader, in any ring.     *)
(*                                                                         *)
(* A candidate has at most one message on each side, which goes out as     *)
(* Elect and comes back as Ok. It is answered only if it has asked less    *)
(* far than around the ring, so its phases end, and so do all steps.       *)
(*                                                                         *)
(* Nobody swallows a message of the largest identity. When no message is   *)
(* left, that node has therefore won, and its announcement has gone        *)
(* around.                                                                 *)
(***************************************************************************)
EXTENDS HirschbergSinclair, RingWays_proof, OneCopy_proof

LEMMA Cycle == IsCycle(Node, Succ)
  BY RingAssumption, RingIsCycle

Edges    == RingBothWays(Succ)
Messages == [type : {"Elect"}, id : Nat, hops : Nat, way : Ways] \cup [type : {"Ok"}, id : Nat, way : Ways]
              \cup [type : {"Leader"}, id : Nat]
Sides    == {"right", "left", "around"}

\* Where m goes, and on which side of its owner it set out.
Way(m)  == IF m.type = "Leader" THEN "right" ELSE m.way
Side(m) == IF m.type = "Leader" THEN "around" ELSE IF m.type = "Ok" THEN Opposite(m.way) ELSE m.way

Far(way, o, x) == Hops(Node, Succ, way, o, x)
Out(c, a, m)   == In(c, a, Neighbour(Succ, a, Way(m)), m)
Net(c) ==
  /\ IsSingle(c, Edges)
  /\ \A a, b \in Node : \A m : In(c, a, b, m) => m \in Messages /\ b = Neighbour(Succ, a, Way(m))

On(a, m)     == Out(chan, a, m)
Awake(p)     == status[p] # "asleep"
IsLargest(w) == \A p \in Node : id[p] =< id[w]
Flies(o, d)  == \E a \in Node, m \in Messages : On(a, m) /\ m.id = id[o] /\ Side(m) = d

Types ==
  /\ \A p, q \in Node : id[p] \in Nat /\ (id[p] = id[q] => p = q)
  /\ status \in [Node -> {"asleep", "candidate", "elected"}] /\ DOMAIN leader = Node
  /\ reach \in [Node -> Nat \ {0}] /\ answered \in [Node -> BOOLEAN]

\* What holds of a message of o that has left a.
Fits(o, a, m) ==
  /\ Awake(o)
  /\ m.type = "Elect"  => m.hops > 0 /\ m.hops + Far(m.way, o, a) = reach[o]
  /\ m.type = "Ok"     => reach[o] < N
  /\ m.type = "Leader" => status[o] = "elected"

\* Each message belongs to a node, which has at most one on each side.
Traffic ==
  \A a \in Node, m \in Messages : On(a, m) =>
    (\E o \in Node : m.id = id[o]) /\ \A o \in Node : m.id = id[o] => Fits(o, a, m)
OneEach ==
  \A a, b \in Node, m, x \in Messages : On(a, m) /\ On(b, x) /\ m.id = x.id /\ Side(m) = Side(x) => a = b /\ m = x
\* A node that has one answer has at most one more message.
Answers == \A o \in Node : answered[o] => Awake(o) /\ ~ (Flies(o, "right") /\ Flies(o, "left"))
\* Nobody swallows a message of the largest identity.
Alive ==
  \A w \in Node : IsLargest(w) /\ status[w] = "candidate" =>
    IF answered[w] THEN Flies(w, "right") \/ Flies(w, "left") ELSE Flies(w, "right") /\ Flies(w, "left")
\* The announcement is on its way to each node that knows no leader.
Informs ==
  \A w, p \in Node : status[w] = "elected" /\ leader[p] = NONE =>
    \E a \in Node, m \in Messages :
      On(a, m) /\ m.type = "Leader" /\ m.id = id[w] /\ Far("right", w, a) < Far("right", w, p)
\* A sleeper to the right of a node that is awake will get an Elect.
Wakes ==
  \A s, t \in Node : t = Neighbour(Succ, s, "right") /\ Awake(s) /\ ~ Awake(t) =>
    \E m \in Messages : On(s, m) /\ m.type = "Elect" /\ m.way = "right"

Inv == Types /\ Net(chan) /\ Traffic /\ OneEach /\ Answers /\ Alive /\ Informs /\ Wakes

\* What o may still do: -1 is to start, 0 is to win, and k is to ask as far as k.
May(o, k) == IF k = -1 THEN ~ Awake(o) ELSE IF k = 0 THEN status[o] # "elected" ELSE reach[o] =< k
Gains(o, k) ==
  k \in -1..N /\ May(o, k) /\ ~ May(o, k)' /\ \A n \in Node, j \in -1..N : May(n, j)' => May(n, j)

\* How far a message has come, and the hops that the message of o on side d may still make.
Come(o, a, m) == Far(Way(m), o, a) + (IF m.type = "Ok" THEN N ELSE 0)
Left(o, d, k) == \E a \in Node, m \in Messages : On(a, m) /\ m.id = id[o] /\ Side(m) = d /\ Come(o, a, m) =< k
Spends(o, d, k) ==
  /\ d \in Sides /\ k \in 0..(2 * N) /\ Left(o, d, k) /\ ~ Left(o, d, k)' /\ UNCHANGED <<status, reach>>
  /\ \A n \in Node, e \in Sides, j \in 0..(2 * N) : Left(n, e, j)' => Left(n, e, j)

Progress == Inv' /\ \E o \in Node : (\E k : Gains(o, k)) \/ \E d, k : Spends(o, d, k)

LEMMA Basics ==
  /\ N \in Nat /\ NONE \notin Nat
  /\ \A way \in Ways, o, x \in Node : Far(way, o, x) \in 0..(N - 1) /\ (Far(way, o, x) = 0 <=> o = x)
  BY Cycle, HopsType, NoneAssumption DEF N, Far, Ways, Directions

LEMMA Fields ==
  \A m \in Messages :
    /\ m.id \in Nat /\ m.type \in {"Elect", "Ok", "Leader"} /\ Way(m) \in Ways /\ Side(m) \in Sides
    /\ Side(m) = "around" <=> m.type = "Leader"
    /\ m.type = "Elect" => m.hops \in Nat /\ Way(m) = m.way /\ Side(m) = m.way
  BY DEF Messages, Way, Side, Sides, Ways, Opposite

LEMMA Giving ==
  ASSUME NEW c, Net(c), NEW p \in Node, NEW x \in Messages, ~ Out(c, p, x), NEW d, d = Pass(c, p, Way(x), x)
  PROVE  Net(d) /\ \A a \in Node, y \in Messages : Out(d, a, y) <=> Out(c, a, y) \/ (a = p /\ y = x)
<1>1. <<p, Neighbour(Succ, p, Way(x))>> \in Edges
  BY Cycle, Leaving DEF Edges
<1> QED
  BY <1>1, SingleSent DEF Net, Out, Pass

\* Network c is what is left when p has taken m from q.
Takes(p, q, m, c) ==
  /\ m \in Messages /\ p = Neighbour(Succ, q, Way(m)) /\ On(q, m) /\ Net(c)
  /\ \A a \in Node, y \in Messages : Out(c, a, y) <=> On(a, y) /\ ~ (a = q /\ y = m)
USE DEF Takes

LEMMA Taking ==
  ASSUME Net(chan), NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p)
  PROVE  Takes(p, q, m, Received(chan, q, p, m))
  BY In(chan, q, p, m), SingleReceived DEF Net, Out, On, In

\* Node p begins a phase. Network c lacks the last answer, if there was one.
LEMMA Asking ==
  ASSUME Inv, NEW p \in Node, NEW c, Net(c), Types', UNCHANGED <<id, leader>>,
         \A a \in Node, y \in Messages : Out(c, a, y) <=> On(a, y) /\ ~ (y.id = id[p] /\ y.type # "Leader"),
         Awake(p) => \A a \in Node, y \in Messages : On(a, y) /\ y.id = id[p] => y.type # "Elect",
         chan' = Ask(c, p, reach'[p]), ~ answered'[p],
         status'[p] = IF Awake(p) THEN status[p] ELSE "candidate",
         \A n \in Node \ {p} : status'[n] = status[n] /\ reach'[n] = reach[n] /\ answered'[n] = answered[n]
  PROVE  Inv'
<1>1. PICK r, l \in Messages :
        /\ r = Elect(id[p], reach'[p], "right") /\ l = Elect(id[p], reach'[p], "left")
        /\ r.way = "right" /\ l.way = "left" /\ r.type = "Elect" /\ l.type = "Elect"
        /\ r.id = id[p] /\ l.id = id[p] /\ r.hops = reach'[p] /\ l.hops = reach'[p]
  BY \A way \in Ways : Elect(id[p], reach'[p], way) \in Messages DEF Types, Elect, Messages, Ways
<1>2. PICK d : /\ d = Pass(c, p, Way(r), r) /\ Net(d)
               /\ \A a \in Node, y \in Messages : Out(d, a, y) <=> Out(c, a, y) \/ (a = p /\ y = r)
  BY <1>1, ~ Out(c, p, r), Giving
<1>3. Net(chan') /\ \A a \in Node, y \in Messages :
        On(a, y)' <=> (On(a, y) /\ ~ (y.id = id[p] /\ y.type # "Leader")) \/ (a = p /\ y \in {r, l})
  BY <1>1, <1>2, chan' = Pass(d, p, Way(l), l) /\ ~ Out(d, p, l), Giving DEF Ask, Way, On
<1>4. /\ Side(r) = "right" /\ Side(l) = "left" /\ Fits(p, p, r)' /\ Fits(p, p, l)'
      /\ \A a, b \in Node : id[a] = id[b] => a = b
  BY <1>1, Basics DEF Side, Fits, Types, Awake, Ways
<1> USE <1>1, <1>3, <1>4, Fields DEF Inv, Awake
<1>5. Flies(p, "right")' /\ Flies(p, "left")' /\ \A o \in Node \ {p} : \A e : Flies(o, e)' <=> Flies(o, e)
  BY DEF Flies
<1> QED
  BY <1>5 DEF Traffic, OneEach, Fits, Answers, Alive, IsLargest, Informs, Wakes

LEMMA Starting == ASSUME Inv, NEW p \in Node, Start(p) PROVE Inv' /\ Gains(p, -1)
<1>1. /\ Types' /\ ~ Awake(p) /\ ~ answered[p] /\ Gains(p, -1)
      /\ status'[p] = "candidate" /\ \A n \in Node \ {p} : status'[n] = status[n]
  BY Basics DEF Inv, Types, Start, Awake, Answers, Gains, May
<1>2. Net(chan) /\ \A a \in Node, y \in Messages : Out(chan, a, y) <=> On(a, y) /\ ~ (y.id = id[p] /\ y.type # "Leader")
  BY <1>1 DEF Inv, Traffic, Fits, On
<1> QED
  BY <1>1, <1>2, Asking DEF Start

LEMMA Winning ==
  ASSUME Inv, NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p), m.type = "Elect", m.id = id[p],
         status[p] = "candidate", Wins(p, Received(chan, q, p, m)), UNCHANGED <<id, reach, answered>>
  PROVE  Inv' /\ Gains(p, 0)
<1> DEFINE c == Received(chan, q, p, m)
<1>1. Takes(p, q, m, c)
  BY Taking DEF Inv
<1>2. PICK x \in Messages : x = Leader(id[p]) /\ x.type = "Leader" /\ x.id = id[p]
  BY Leader(id[p]) \in Messages DEF Inv, Types, Leader, Messages
<1>3. \A a \in Node, y \in Messages : On(a, y) /\ y.id = id[p] => y.type # "Leader"
  BY DEF Inv, Traffic, Fits
<1>4. Net(chan') /\ \A a \in Node, y \in Messages : On(a, y)' <=> Out(c, a, y) \/ (a = p /\ y = x)
  BY <1>1, <1>2, <1>3, chan' = Pass(c, p, Way(x), x) /\ ~ Out(c, p, x), Giving DEF Wins, Pass, Way, Neighbour, On
<1>5. /\ Types' /\ Gains(p, 0) /\ status'[p] = "elected" /\ leader'[p] # NONE
      /\ \A n \in Node \ {p} : status'[n] = status[n] /\ leader'[n] = leader[n] /\ id[n] # id[p]
  BY Basics DEF Inv, Types, Wins, Gains, May, Awake
<1> USE <1>1, <1>2, <1>3, <1>4, <1>5, Fields DEF Inv, Awake
<1>6. \A o \in Node, e \in {"right", "left"} : (Flies(o, e)' => Flies(o, e)) /\ (o # p /\ Flies(o, e) => Flies(o, e)')
  BY DEF Flies
<1>7. Informs' /\ Wakes'
  BY Basics DEF Informs, Wakes, Ways
<1> QED
  BY <1>6, <1>7 DEF Traffic, OneEach, Fits, Answers, Alive, IsLargest

\* In most steps p takes the message m of o, and may send it on as x.
Handles(o, p, q, m, sends, x) ==
  /\ UNCHANGED <<id, status, reach>> /\ Types'
  /\ IF sends THEN /\ x \in Messages /\ chan' = Pass(Received(chan, q, p, m), p, Way(x), x)
                   /\ x.id = m.id /\ Side(x) = Side(m) /\ Fits(o, p, x) /\ Come(o, p, x) > Come(o, q, m)
              ELSE chan' = Received(chan, q, p, m)
  /\ \A n \in Node : /\ answered'[n] <=> answered[n] \/ (n = o /\ m.type = "Ok" /\ ~ sends)
                     /\ leader'[n] = NONE => leader[n] = NONE /\ ~ (n = p /\ m.type = "Leader")
  /\ m.type = "Elect"  => Awake(p) /\ (sends \/ ~ IsLargest(o) \/ status[o] = "elected")
  /\ m.type = "Ok"     => sends \/ ~ answered[o]
  /\ m.type = "Leader" => sends \/ o = p

LEMMA Handling ==
  ASSUME Inv, NEW o \in Node, NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p), m.id = id[o],
         NEW sends \in BOOLEAN, NEW x, Handles(o, p, q, m, sends, x)
  PROVE  Inv' /\ Spends(o, Side(m), Come(o, q, m))
<1> DEFINE c == Received(chan, q, p, m)
           Same(y) == y.id = m.id /\ Side(y) = Side(m)
<1>1. Takes(p, q, m, c)
  BY Taking DEF Inv
<1>2. /\ m \in Messages /\ On(q, m) /\ Fits(o, q, m) /\ \A a, b \in Node : id[a] = id[b] => a = b
      /\ \A a \in Node, y \in Messages : On(a, y) /\ Same(y) => a = q /\ y = m
  BY <1>1 DEF Inv, OneEach, Traffic, Types
<1>3. /\ Net(chan')
      /\ \A a \in Node, y \in Messages : On(a, y)' <=> (On(a, y) /\ ~ Same(y)) \/ (sends /\ a = p /\ y = x)
  BY <1>1, <1>2, sends => x \in Messages /\ ~ Out(c, p, x) /\ chan' = Pass(c, p, Way(x), x), Giving DEF Handles, On
<1>4. m.type = "Leader" => \A n \in Node \ {p} :
        Far("right", o, q) < Far("right", o, n) => o # p /\ Far("right", o, p) < Far("right", o, n)
  BY <1>1, m.type = "Leader" => p = Neighbour(Succ, q, "right"), "right" \in Directions, Cycle, OneHop, Basics
     DEF Way, Directions, Far, Ways, N
<1>5. \A n, a \in Node, y \in Messages : Come(n, a, y) \in 0..(2 * N)
  BY Basics, Fields DEF Come
<1> USE <1>2, <1>3, Fields DEF Inv, Awake, Handles
<1>6. Flies(o, Side(m)) /\ \A n \in Node : \A e : Flies(n, e)' <=> Flies(n, e) /\ (n = o /\ e = Side(m) => sends)
  BY DEF Flies
<1>7. Informs' /\ Wakes'
  BY <1>1, <1>4 DEF Informs, Wakes
<1>8. Spends(o, Side(m), Come(o, q, m))
  BY <1>5, Basics DEF Spends, Left
<1> QED
  BY <1>6, <1>7, <1>8 DEF Traffic, OneEach, Fits, Answers, Alive, IsLargest, Sides

LEMMA Receiving ==
  ASSUME Inv, NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p), Receive(p, q, m) PROVE Progress
<1> DEFINE c == Received(chan, q, p, m)
<1>1. Takes(p, q, m, c)
  BY Taking DEF Inv
<1>2. PICK o \in Node : m.id = id[o] /\ Fits(o, q, m) /\ Types /\ m \in Messages
  BY <1>1 DEF Inv, Traffic
<1>3. /\ o # p => Far(Way(m), o, p) = Far(Way(m), o, q) + 1
      /\ Far(Way(m), o, q) \in 0..(N - 1) /\ \A way \in Ways : Far(way, o, p) \in 0..(N - 1)
      /\ N \in Nat /\ NONE \notin Nat
  BY <1>1, Way(m) \in Directions, Fields, Cycle, OneHop, Basics DEF Far, Ways, Directions
<1>4. \A sends \in BOOLEAN : \A x : Handles(o, p, q, m, sends, x) => Progress
  BY <1>2, Handling DEF Progress
<1> DEFINE Drops    == Handles(o, p, q, m, FALSE, m)
           Sends(x) == Handles(o, p, q, m, TRUE, x)
<1> USE <1>2, <1>3
<1>5. ASSUME ReceiveElect(p, q, m), m.id > id[p]
      PROVE  Sends([m EXCEPT !.hops = @ - 1]) \/ Sends(Ok(m.id, Opposite(m.way)))
  <2>1. m \in [type : {"Elect"}, id : Nat, hops : Nat, way : Ways] /\ Way(m) = m.way /\ o # p
    BY <1>5 DEF ReceiveElect, Messages, Way, Types
  <2> QED
    BY <1>5, <2>1, m.hops > 1 => Sends([m EXCEPT !.hops = @ - 1])
       DEF ReceiveElect, Handles, Types, Fits, Yield, Messages, Way, Side, Come, Awake, Ok, Opposite, Ways
<1>6. ASSUME ReceiveElect(p, q, m), ~ (m.id > id[p]) PROVE Progress
  <2>1. CASE m.id = id[p] /\ status[p] # "elected"
    BY <1>6, <2>1, status[p] = "candidate", Winning DEF ReceiveElect, Types, Progress
  <2>2. ~ (m.id = id[p] /\ status[p] # "elected") => Drops
    BY <1>6 DEF ReceiveElect, Handles, Types, Awake, IsLargest
  <2> QED
    BY <1>4, <2>1, <2>2
<1>7. ReceiveOk(p, q, m) /\ ~ (o = p /\ answered[p]) => Drops \/ Sends(m)
  BY DEF ReceiveOk, Handles, Types, Fits, Way, Come, Messages
<1>8. ASSUME ReceiveOk(p, q, m), o = p, answered[p] PROVE Inv' /\ \E k : Gains(p, k)
  <2> PICK k \in Nat : k = reach[p]
    BY DEF Types
  <2>1. \A a \in Node, y \in Messages : On(a, y) /\ y.id = id[p] /\ y.type # "Leader" => a = q /\ y = m
    BY <1>1, <1>8, Fields DEF Inv, OneEach, Answers, Flies, ReceiveOk, Sides
  <2>2. /\ Types' /\ Gains(p, k) /\ UNCHANGED <<id, leader, status>> /\ Awake(p) /\ m.type = "Ok"
        /\ chan' = Ask(c, p, reach'[p]) /\ ~ answered'[p]
        /\ \A n \in Node \ {p} : reach'[n] = reach[n] /\ answered'[n] = answered[n]
    BY <1>8 DEF ReceiveOk, Types, Fits, Gains, May, Awake
  <2>3. \A a \in Node, y \in Messages : Out(c, a, y) <=> On(a, y) /\ ~ (y.id = id[p] /\ y.type # "Leader")
    BY <1>1, <1>8, <2>1, <2>2
  <2> QED
    BY <2>1, <2>2, <2>3, Net(c), <1>1, Asking
<1>9. ReceiveLeader(p, q, m) => Drops \/ Sends(m)
  BY DEF ReceiveLeader, Learns, Handles, Types, Fits, Way, Come, Pass, Neighbour
<1> QED
  BY <1>4, <1>5, <1>6, <1>7, <1>8, <1>9 DEF Receive, Progress

LEMMA Stepping == Inv /\ Next => Progress
  BY Starting, Receiving DEF Next, Progress

LEMMA Resting == UNCHANGED vars => (Inv => Inv') /\ \A o, d, k : UNCHANGED <<May(o, k), Left(o, d, k)>>
  BY DEF vars, May, Left, Awake, On, Inv, Types, Traffic, OneEach, Answers, Alive, Informs, Wakes, Fits, Flies,
         IsLargest

LEMMA AlwaysInv == Spec => []Inv
<1>1. Init => Inv
  BY ArrangementAssumption, SingleAtFirst
  DEF Init, Inv, Types, Net, Edges, Traffic, OneEach, Answers, Alive, Informs, Wakes, On, Out, Awake
<1> QED
  BY <1>1, Stepping, Resting, PTL DEF Spec, Progress

Deliver(p, q) == \E m \in Arriving(chan, q, p) : Receive(p, q, m)
Waits(p, q)   == Arriving(chan, q, p) # {}

LEMMA Ready ==
  ASSUME NEW p \in Node, NEW q \in Node PROVE Inv /\ Waits(p, q) /\ Awake(p) => ENABLED <<Deliver(p, q)>>_vars
<1>1. Inv /\ Waits(p, q) => \E m \in Arriving(chan, q, p) : m.type \in {"Elect", "Ok", "Leader"}
  BY Fields DEF Inv, Net, In, Waits
<1>2. Inv /\ Waits(p, q) /\ Awake(p) => ENABLED (Inv /\ Deliver(p, q))
  BY <1>1, ExpandENABLED DEF Awake, Deliver, Receive, ReceiveElect, ReceiveOk, ReceiveLeader, Wins, Learns
<1>3. Inv /\ Deliver(p, q) => <<Deliver(p, q)>>_vars
  BY Stepping, Resting DEF Next, Deliver, Progress, Gains, Spends
<1> QED
  BY <1>2, <1>3, ENABLEDaxioms

LEMMA CanWake == \A p, q \in Node : Inv /\ Waits(p, q) /\ ~ Awake(p) => ENABLED <<Wake(p)>>_vars
  BY ExpandENABLED DEF Inv, Types, Waits, Awake, Wake, Start, vars

LEMMA Waking == (\A p \in Node : Wake(p) => Start(p)) /\ (Inv /\ [Next]_vars /\ Started => Started')
  BY DEF Inv, Types, Wake, Started, Next, vars, Start, Receive, ReceiveElect, ReceiveOk, ReceiveLeader, Wins

LEMMA AtTheEnd == Inv /\ Started /\ (\A p \in Node : \A q \in Node : ~ Waits(p, q)) => EveryoneKnows
<1> HAVE Inv /\ Started /\ \A p \in Node : \A q \in Node : ~ Waits(p, q)
<1>1. \A a \in Node : \A way : Neighbour(Succ, a, way) \in Node
  BY Cycle, Leaving
<1>2. \A a \in Node, m \in Messages : ~ On(a, m)
  BY <1>1 DEF On, Out, In, Waits
<1>3. PICK C \in SUBSET Node : C = {p \in Node : Awake(p)}
  OBVIOUS
<1>4. C # {} /\ "right" \in Directions /\ \A p \in C : Neighbour(Succ, p, "right") \in C
  BY <1>1, <1>2, <1>3 DEF Inv, Wakes, Started, Awake, Directions
<1>5. C = Node
  BY <1>4, RingAssumption, AllAround
<1>6. PICK w \in Node : \A y \in Node : id[y] =< id[w]
  BY RingAssumption DEF Inv, Types, IsRing
<1> QED
  BY <1>2, <1>3, <1>5, <1>6 DEF IsLargest, Inv, Types, Alive, Informs, Flies, Awake, EveryoneKnows

LEMMA Sizes == IsFiniteSet(Node) /\ N \in Nat /\ IsFiniteSet(Sides)
  BY Cycle, Basics DEF IsCycle, Sides

\* Every step starts a node, ends a phase or elects, or else uses up a hop that a message could still make.
Elects_Rank ==
  <<{<<o, k>> \in Node \X (-1..N) : May(o, k)}, {<<o, d, k>> \in Node \X Sides \X (0..(2 * N)) : Left(o, d, k)}>>

Elects_Helpful == \E p, q \in Node : Waits(p, q) /\ IF Awake(p) THEN Deliver(p, q) ELSE Wake(p)

THEOREM Elects == FairSpec => EveryoneLearns
  BY AlwaysInv, Stepping, Resting, Ready, CanWake, Waking, AtTheEnd, Sizes
     DEF Next, vars, Deliver, Progress, Gains, Spends, May, Waits, Awake
=============================================================================
