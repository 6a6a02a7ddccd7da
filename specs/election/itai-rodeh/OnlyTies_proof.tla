--------------------------- MODULE OnlyTies_proof ---------------------------
(***************************************************************************)
(* A leader is elected unless some node draws again for ever, in any ring. *)
(*                                                                         *)
(* The proof keeps, as history, the round of each node, what it has drawn, *)
(* and the hops of its message. No message overtakes another, so an active *)
(* node meets only messages of its own round.                              *)
(*                                                                         *)
(* A node loses its message, or gives up, only if an active node has drawn *)
(* more in the same round and still has its message. Before that message   *)
(* comes home, the loser is passive and its message is gone. So every      *)
(* message is removed within N hops, and while nobody draws, one is under  *)
(* way. That cannot go on for ever.                                        *)
(***************************************************************************)
EXTENDS ItaiRodeh, Rings_proof, RunningOut_proof

Edges      == {<<p, Succ[p]>> : p \in Node}
Messages   == [type : {"Elect"}, id : Nat, hops : Nat, unique : BOOLEAN]
Place      == CHOOSE f \in [Node -> 0..(N - 1)] : IsNumbering(f, Node, Succ)
Dist(p, q) == IF Place[p] =< Place[q] THEN Place[q] - Place[p] ELSE Place[q] - Place[p] + N
Out(c, q)  == c[<<q, Succ[q]>>]
Net(c)     == c \in [Edges -> Seq(Messages)]

Has(c, q, m)      == \E i \in 1..Len(Out(c, q)) : Out(c, q)[i] = m
Ahead(c, q, m, x) == \E i, j \in 1..Len(Out(c, q)) : i < j /\ Out(c, q)[i] = m /\ Out(c, q)[j] = x

\* The history. hop[o] is 0 before o draws, and N + 1 once its message has been swallowed.
Numbers           == [Node -> Nat]
Alive(hop, o)     == hop[o] =< N
Passes(hop, o, x) == Dist(o, x) < hop[o]
At(hop, o, q)     == hop[o] = Dist(o, q) + 1
Owns(o, q, m)     == m.hops = Dist(o, q) + 1

\* The message of o leaves q before that of r does.
Earlier(rnd, q, o, r) == rnd[o] < rnd[r] \/ (rnd[o] = rnd[r] /\ Dist(o, q) < Dist(r, q))

\* The channels hold the messages of the history, in that order.
Wire(c, rnd, hop, val) ==
  /\ Net(c)
  /\ \A q \in Node, m \in Messages : Has(c, q, m) =>
       (\E o \in Node : Owns(o, q, m)) /\ \A o \in Node : Owns(o, q, m) => At(hop, o, q) /\ m.id = val[o]
  /\ \A o, q \in Node : At(hop, o, q) => \E m \in Messages : Has(c, q, m) /\ Owns(o, q, m)
  /\ \A o, r, q \in Node, m, x \in Messages :
       Ahead(c, q, m, x) /\ Owns(o, q, m) /\ Owns(r, q, x) => Earlier(rnd, q, o, r)

Types(rnd, hop, val) ==
  /\ status \in [Node -> {"drawing", "active", "passive"}] /\ DOMAIN id = Node
  /\ rnd \in Numbers /\ val \in Numbers /\ hop \in [Node -> 0..(N + 1)]
  /\ \A p \in Node : (status[p] = "drawing" <=> hop[p] = 0) /\ (status[p] = "active" => id[p] = val[p])

\* The message of o is not beyond that of r, if r is of the same round or an earlier one, even after k more hops.
Behind(rnd, hop, o, r, k) ==
  /\ rnd[o] = rnd[r] => hop[o] + k =< hop[r] + Dist(o, r)
  /\ rnd[o] > rnd[r] => N + hop[o] + k =< hop[r] + Dist(o, r)
NoOvertaking(rnd, hop) == \A o, r \in Node : Alive(hop, o) /\ Alive(hop, r) => Behind(rnd, hop, o, r, 0)

\* A node begins a round only after the messages of the last one have passed it.
InRounds(rnd, hop) == \A r, x \in Node : Alive(hop, r) /\ rnd[x] > rnd[r] => rnd[x] = rnd[r] + 1 /\ Passes(hop, r, x)

\* A message leaves behind it only active nodes that have drawn the same.
Sweeps(rnd, hop, val) ==
  \A o, x \in Node : Alive(hop, o) /\ status[x] = "active" /\ rnd[x] = rnd[o] /\ Passes(hop, o, x) => val[x] = val[o]

\* Who has lost its message, or has given up while it had one, is beaten by a node of its round that has done neither.
Runs(hop, o)  == status[o] = "active" /\ Alive(hop, o)
Loses(hop, p) == (status[p] = "active" /\ ~ Alive(hop, p)) \/ (status[p] = "passive" /\ Alive(hop, p))
Beaten(rnd, hop, val) ==
  \A p \in Node : Loses(hop, p) => \E o \in Node : Runs(hop, o) /\ rnd[o] = rnd[p] /\ val[o] > val[p]

Explains(rnd, hop, val) ==
  /\ Types(rnd, hop, val) /\ Wire(chan, rnd, hop, val) /\ NoOvertaking(rnd, hop) /\ InRounds(rnd, hop)
  /\ Sweeps(rnd, hop, val) /\ Beaten(rnd, hop, val) /\ SomeoneIsLeft

\* The rank counts upwards: while nobody draws, every step raises the hops of some message.
Journeys == {hop \in [Node -> 0..(N + 1)] : \E rnd, val : Explains(rnd, hop, val)}
Inv      == Journeys # {}

-----------------------------------------------------------------------------
\* The ring and its channels.

LEMMA Ring ==
  /\ IsCycle(Node, Succ) /\ IsFiniteSet(Node) /\ Node # {}
  /\ \A q \in Node : Succ[q] \in Node /\ <<q, Succ[q]>> \in Edges
  BY RingAssumption, RingIsCycle DEF Edges, IsRing

LEMMA Places == N \in Nat /\ Place \in [Node -> 0..(N - 1)] /\ IsNumbering(Place, Node, Succ)
  BY Ring, FS_CardinalityType DEF IsCycle, Place, N

LEMMA Distances ==
  /\ N \in Nat
  /\ \A a, b \in Node : /\ Dist(a, b) \in 0..(N - 1) /\ (Dist(a, b) = 0 <=> a = b)
                        /\ a # b => Dist(a, b) + Dist(b, a) = N
  BY Places DEF Dist, IsNumbering

LEMMA Distinct ==
  \A o, r, q \in Node : Dist(o, q) \in Nat /\ (Dist(o, q) = Dist(r, q) \/ Dist(q, o) = Dist(q, r) => o = r)
  BY Places DEF Dist, IsNumbering

Adds(a, b, x) == Dist(a, b) + Dist(b, x) = Dist(a, x) + (IF Dist(a, x) < Dist(b, x) THEN N ELSE 0)

LEMMA Triangle == \A a, b, x \in Node : Adds(a, b, x)
  BY Places DEF Adds, Dist

\* Node q is the one before p, and so one hop nearer to every other.
Precedes(q, p) ==
  q = Predecessor(Succ, p) /\ Succ[q] = p /\ \A o \in Node : Dist(o, q) + 1 = IF o = p THEN N ELSE Dist(o, p)

LEMMA Before == ASSUME NEW p \in Node PROVE \E q \in Node : Precedes(q, p)
<1>1. PICK q \in Node : q = Predecessor(Succ, p) /\ Succ[q] = p
  BY Ring DEF IsCycle, Predecessor
<1>2. Place[p] = (IF Place[q] = N - 1 THEN 0 ELSE Place[q] + 1) /\ \A o \in Node : Place[o] = Place[p] => o = p
  BY <1>1, Places DEF IsNumbering, N
<1> QED
  BY <1>1, <1>2, Places, Precedes(q, p) DEF Precedes, Dist

\* Two histories differ only for o.
Differ(o, rnd, hop, val, rnd2, hop2, val2) ==
  \A n \in Node \ {o} : rnd2[n] = rnd[n] /\ hop2[n] = hop[n] /\ val2[n] = val[n]
Absent(hop, o) == \A q \in Node : ~ At(hop, o, q)

\* A message that is about to leave p comes after all that have just left it.
LEMMA Follows ==
  ASSUME NEW rnd \in Numbers, NEW hop \in [Node -> 0..(N + 1)], NoOvertaking(rnd, hop), NEW o \in Node, NEW p \in Node,
         hop[o] = Dist(o, p), NEW r \in Node, At(hop, r, p)
  PROVE  Earlier(rnd, p, r, o)
<1>1. Adds(r, o, p)
  BY Triangle
<1> QED
  BY <1>1, Distances DEF Adds, NoOvertaking, Behind, Alive, At, Earlier, Numbers

LEMMA Putting ==
  ASSUME NEW c, NEW rnd, NEW hop, NEW val, Wire(c, rnd, hop, val), NEW o \in Node, Absent(hop, o), NEW p \in Node,
         NEW hop2, NEW val2, Differ(o, rnd, hop, val, rnd, hop2, val2), At(hop2, o, p),
         NEW y \in Messages, Owns(o, p, y), y.id = val2[o], \A r \in Node : At(hop, r, p) => Earlier(rnd, p, r, o)
  PROVE  Wire(Sent(c, p, Succ[p], y), rnd, hop2, val2)
<1>1. PICK d : /\ d = Sent(c, p, Succ[p], y) /\ Net(d) /\ Out(c, p) \in Seq(Messages)
               /\ \A q \in Node : Out(d, q) = IF q = p THEN Append(Out(c, q), y) ELSE Out(c, q)
  BY Ring, Net(c) DEF Wire, Net, Sent, Out
<1>2. /\ \A q \in Node : \A m : Has(d, q, m) <=> Has(c, q, m) \/ (q = p /\ m = y)
      /\ \A q \in Node : \A m, x : Ahead(d, q, m, x) => Ahead(c, q, m, x) \/ (q = p /\ x = y /\ Has(c, q, m))
  BY <1>1, Out(d, p)[Len(Out(c, p)) + 1] = y, \A i \in 1..Len(Out(c, p)) : Out(d, p)[i] = Out(c, p)[i] DEF Has, Ahead
<1>3. /\ \A r \in Node : Owns(r, p, y) => r = o
      /\ \A r, q \in Node : At(hop2, r, q) <=> IF r = o THEN q = p ELSE At(hop, r, q)
  BY Distinct DEF Owns, At, Differ
<1> QED
  BY <1>1, <1>2, <1>3 DEF Wire, Absent, Differ

\* The first message m in the channel out of q is that of o.
IsFirst(rnd, hop, val, o, q, m) ==
  /\ m \in Messages /\ Owns(o, q, m) /\ At(hop, o, q) /\ m.id = val[o]
  /\ \A r \in Node \ {o} : At(hop, r, q) => Earlier(rnd, q, o, r)
  /\ \A rnd2, hop2 : Differ(o, rnd, hop, val, rnd2, hop2, val) /\ Absent(hop2, o)
                       => Wire(Received(chan, q, Succ[q], m), rnd2, hop2, val)

LEMMA Taking ==
  ASSUME NEW rnd \in Numbers, NEW hop, NEW val, Wire(chan, rnd, hop, val), NEW q \in Node,
         NEW m \in Arriving(chan, q, Succ[q])
  PROVE  \E o \in Node : IsFirst(rnd, hop, val, o, q, m)
<1>1. PICK d : /\ d = Received(chan, q, Succ[q], m) /\ Net(d) /\ m \in Messages /\ Out(chan, q) \in Seq(Messages)
               /\ Len(Out(chan, q)) > 0 /\ Out(chan, q)[1] = m
               /\ \A a \in Node : Out(d, a) = IF a = q THEN Tail(Out(chan, a)) ELSE Out(chan, a)
  BY Ring, Net(chan) DEF Wire, Net, Received, Arriving, Out
<1>2. /\ \A a \in Node : \A y : Has(d, a, y) => Has(chan, a, y) /\ (a = q => Ahead(chan, q, m, y))
      /\ \A a \in Node : \A y, x : Ahead(d, a, y, x) => Ahead(chan, a, y, x) /\ Has(d, a, y) /\ Has(d, a, x)
  BY <1>1 DEF Has, Ahead
<1>3. Has(chan, q, m) /\ \A a \in Node : \A y : Has(chan, a, y) => Has(d, a, y) \/ (a = q /\ y = m)
  BY <1>1, \A i \in 2..Len(Out(chan, q)) : Out(chan, q)[i] = Out(d, q)[i - 1] DEF Has
<1>4. PICK o \in Node : Owns(o, q, m) /\ At(hop, o, q) /\ m.id = val[o]
  BY m \in Messages, <1>1, <1>3 DEF Wire
<1>5. ~ Earlier(rnd, q, o, o) /\ \A a \in Node : (Owns(a, q, m) => a = o) /\ (At(hop, o, a) => a = q)
  BY <1>4, Distinct DEF Owns, At, Earlier, Numbers
<1>6. ASSUME NEW rnd2, NEW hop2, Differ(o, rnd, hop, val, rnd2, hop2, val), Absent(hop2, o)
      PROVE  Wire(d, rnd2, hop2, val)
  <2>1. /\ \A r, a \in Node : At(hop2, r, a) <=> r # o /\ At(hop, r, a)
        /\ \A r, n \in Node \ {o} : \A a : Earlier(rnd, a, r, n) => Earlier(rnd2, a, r, n)
    BY <1>6 DEF Differ, Absent, At, Earlier
  <2> QED
    BY <1>1, <1>2, <1>3, <1>4, <1>5, <2>1, \A a \in Node, y \in Messages : Has(d, a, y) => ~ Owns(o, a, y) DEF Wire
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>5, <1>6, \A r \in Node \ {o} : At(hop, r, q) => Earlier(rnd, q, o, r) DEF Wire, IsFirst

-----------------------------------------------------------------------------
\* Each step extends the history.

LEMMA Drawing ==
  ASSUME NEW rnd, NEW hop, NEW val, Explains(rnd, hop, val), NEW p \in Node, NEW i \in Identity, Draw(p, i)
  PROVE  Explains(rnd, [hop EXCEPT ![p] = 1], [val EXCEPT ![p] = i])'
<1> DEFINE hop2 == [hop EXCEPT ![p] = 1]
           val2 == [val EXCEPT ![p] = i]
<1> USE Distances, MostAssumption DEF Explains, Types, Draw, Identity, Alive, Passes, Numbers, Behind
<1>1. Types(rnd, hop2, val2)' /\ NoOvertaking(rnd, hop2) /\ InRounds(rnd, hop2) /\ Sweeps(rnd, hop2, val2)'
  BY DEF NoOvertaking, InRounds, Sweeps
<1>2. PICK y \in Messages : y = Elect(i, 1, TRUE) /\ Owns(p, p, y) /\ y.id = val2[p]
  BY Elect(i, 1, TRUE) \in Messages DEF Elect, Messages, Owns
<1>3. Absent(hop, p) /\ Differ(p, rnd, hop, val, rnd, hop2, val2) /\ At(hop2, p, p) /\ hop[p] = Dist(p, p)
  BY DEF Absent, Differ, At
<1>4. Wire(chan', rnd, hop2, val2)
  BY <1>2, <1>3, Follows, Putting
<1> QED
  BY <1>1, <1>4 DEF Beaten, Loses, Runs, SomeoneIsLeft

\* The message of o, which p takes next, stays behind the others. An active p is in its round.
LEMMA Meeting ==
  ASSUME NEW rnd, NEW hop, NEW val, Explains(rnd, hop, val), NEW p \in Node, status[p] # "drawing", NEW q \in Node,
         Precedes(q, p), NEW o \in Node, At(hop, o, q), \A r \in Node \ {o} : At(hop, r, q) => Earlier(rnd, q, o, r)
  PROVE  /\ \A r \in Node \ {o} : Alive(hop, r) => Behind(rnd, hop, o, r, 1)
         /\ (status[p] = "active" => rnd[p] = rnd[o]) /\ (o = p => status[p] = "active")
<1>1. \A r \in Node : Adds(o, r, p)
  BY Triangle
<1> USE Distances DEF Explains, Types, Precedes, Numbers, Alive, Passes, At, Behind, Adds
<1>2. ASSUME NEW r \in Node \ {o}, Alive(hop, r) PROVE Behind(rnd, hop, o, r, 1)
  BY <1>1, <1>2, Behind(rnd, hop, o, r, 0) DEF NoOvertaking, Earlier
<1>3. ASSUME status[p] = "active", o # p PROVE rnd[p] = rnd[o]
  <2>1. PICK r \in Node : Alive(hop, r) /\ rnd[r] = rnd[p] /\ (r = p \/ hop[r] =< Dist(r, p))
    BY <1>3 DEF Beaten, Loses, Runs, Sweeps
  <2> QED
    BY <1>1, <1>2, <1>3, <2>1, rnd[p] =< rnd[o] DEF InRounds
<1> QED
  BY <1>2, <1>3 DEF Beaten, Loses, Runs, Sweeps

LEMMA Receiving ==
  ASSUME NEW rnd, NEW hop, NEW val, Explains(rnd, hop, val), NEW p \in Node,
         NEW m \in Arriving(chan, Predecessor(Succ, p), p), Receive(p, m), ~ SomeoneIsElected'
  PROVE  \E rnd2, hop2 : Explains(rnd2, hop2, val)' /\ (status'[p] = "drawing" \/ Exceeds(Node, hop2, hop))
<1> Types(rnd, hop, val) /\ status[p] # "drawing" /\ ~ Win(p, m)
  BY DEF Explains, Types, SomeoneIsElected, Receive, Relay, GiveUp, Swallow, Object, Win, Tie
<1>1. PICK q, o \in Node : Precedes(q, p) /\ IsFirst(rnd, hop, val, o, q, m)
  BY Before, Taking DEF Explains, Types, Precedes
<1> /\ \A r \in Node \ {o} : Alive(hop, r) => Behind(rnd, hop, o, r, 1)
    /\ (status[p] = "active" => rnd[p] = rnd[o]) /\ (o = p => status[p] = "active")
  BY <1>1, Meeting DEF IsFirst
<1> m.hops = hop[o] /\ m.id = val[o] /\ m.unique \in BOOLEAN /\ hop[o] = (IF o = p THEN N ELSE Dist(o, p))
  BY <1>1 DEF Precedes, IsFirst, At, Owns, Messages
<1> DEFINE gone  == [hop EXCEPT ![o] = N + 1]
           moved == [hop EXCEPT ![o] = @ + 1]
           home  == [hop EXCEPT ![p] = 0]
           later == [rnd EXCEPT ![p] = @ + 1]
<1> USE Distances DEF Types, Numbers, Alive, Passes, Behind, Runs, Loses, SomeoneIsLeft, Exceeds
<1>2. ASSUME NEW rnd2, NEW hop2, Differ(o, rnd, hop, val, rnd2, hop2, val), hop2[o] \in {0, N + 1}
      PROVE  Wire(Taken(p, m), rnd2, hop2, val)
  BY <1>1, <1>2, Absent(hop2, o) DEF Precedes, IsFirst, Absent, At, Taken
\* The swallower, or the node that has beaten it, beats o.
<1>3. ASSUME Swallow(p, m) PROVE Explains(rnd, gone, val)' /\ Exceeds(Node, gone, hop)
  <2> USE <1>3 DEF Swallow, Explains
  <2>1. NoOvertaking(rnd, gone) /\ InRounds(rnd, gone) /\ Sweeps(rnd, gone, val)' /\ Wire(chan', rnd, gone, val)
    BY <1>2, Differ(o, rnd, hop, val, rnd, gone, val) DEF Differ, NoOvertaking, InRounds, Sweeps
  <2> QED
    BY <2>1, \E b \in Node : Runs(hop, b) /\ rnd[b] = rnd[o] /\ val[b] > val[o] DEF Beaten
\* If p gives up, o or the node that has beaten o beats p.
<1>4. ASSUME Relay(p, m) \/ GiveUp(p, m) \/ Object(p, m) PROVE Explains(rnd, moved, val)' /\ Exceeds(Node, moved, hop)
  <2> USE <1>4 DEF Relay, GiveUp, Object, Explains
  <2>1. Types(rnd, moved, val)' /\ NoOvertaking(rnd, moved) /\ InRounds(rnd, moved) /\ Sweeps(rnd, moved, val)'
    BY Distinct DEF NoOvertaking, InRounds, Sweeps
  <2>2. PICK y \in Messages : chan' = Sent(Taken(p, m), p, Succ[p], y) /\ Owns(o, p, y) /\ y.id = val[o]
    BY o # p, \A u \in BOOLEAN : Elect(m.id, m.hops + 1, u) \in Messages DEF Passed, Elect, Messages, Owns
  <2>3. /\ Wire(Taken(p, m), rnd, gone, val) /\ Absent(gone, o) /\ At(moved, o, p)
        /\ Differ(o, rnd, gone, val, rnd, moved, val) /\ \A r \in Node : At(gone, r, p) => Earlier(rnd, p, r, o)
    BY <1>2, o # p, Follows, Differ(o, rnd, hop, val, rnd, gone, val) DEF Differ, Absent, At
  <2>4. Wire(chan', rnd, moved, val)
    BY <2>2, <2>3, Putting
  <2> QED
    BY <2>1, <2>4, \E b \in Node : Runs(hop, b) /\ rnd[b] = rnd[o] /\ val[b] >= val[o] DEF Beaten
\* A message that is home has passed all of its round, so its owner beats nobody any more.
<1>5. ASSUME Tie(p, m) PROVE Explains(later, home, val)' /\ status'[p] = "drawing"
  <2> USE <1>5 DEF Tie, Explains
  <2>1. /\ o = p /\ \A x \in Node : rnd[x] =< rnd[p] + 1
        /\ \A r \in Node \ {p} : Alive(hop, r) => rnd[r] >= rnd[p] /\ (rnd[r] = rnd[p] => Passes(hop, r, p))
    BY DEF InRounds
  <2>2. NoOvertaking(later, home) /\ InRounds(later, home) /\ Wire(chan', later, home, val)
    BY <1>2, <2>1, Differ(o, rnd, hop, val, later, home, val) DEF Differ, NoOvertaking, InRounds
  <2> QED
    BY <2>1, <2>2, \A x \in Node : Loses(hop, x) /\ rnd[x] = rnd[p] => val[x] = val[p] DEF Sweeps, Beaten
<1> HIDE DEF gone, moved, home, later, Exceeds
<1> QED
  BY <1>3, <1>4, <1>5 DEF Receive

Drawn == \A p \in Node : ~ (status[p] = "drawing")

LEMMA Stepping ==
  ASSUME Next, ~ SomeoneIsElected', NEW hop \in Journeys
  PROVE  \E hop2 \in Journeys' : Drawn /\ Drawn' => Exceeds(Node, hop2, hop)
<1>1. PICK rnd2, hop2, val2 : Explains(rnd2, hop2, val2)' /\ (Drawn /\ Drawn' => Exceeds(Node, hop2, hop))
  BY Drawing, Receiving DEF Journeys, Next, Draw, Drawn
<1> QED
  BY <1>1, hop2 \in Journeys' DEF Journeys, Explains, Types

LEMMA ComesToRest == Spec /\ []~ SomeoneIsElected => []Inv /\ (<>[]Drawn => <>[][FALSE]_vars)
<1> DEFINE none == [p \in Node |-> 0]
           K    == N + 1
<1>1. Init => Explains(none, none, none) /\ none \in [Node -> 0..K]
  BY Ring, Distances DEF Init, Explains, Types, Numbers, Wire, Net, NoMessages, Edges, Has, Ahead, Out, At,
                         NoOvertaking, Behind, InRounds, Sweeps, Beaten, Loses, SomeoneIsLeft
<1>2. (Init => Inv) /\ (Inv => Journeys \subseteq [Node -> 0..K] /\ Journeys # {})
  BY <1>1, Init => none \in Journeys DEF Inv, Journeys
<1>3. UNCHANGED vars => UNCHANGED Journeys
  BY DEF vars, Journeys, Explains, Types, Sweeps, Beaten, Runs, Loses, SomeoneIsLeft
<1>4. ~ SomeoneIsElected' /\ [Next]_vars =>
        /\ (Inv => Inv') /\ [vars' # vars]_Journeys
        /\ Drawn /\ Drawn' => [\A f \in Journeys : \E g \in Journeys' : Exceeds(Node, g, f)]_vars
  BY <1>3, Stepping DEF Inv
<1>5. /\ <>[](Journeys \subseteq [Node -> 0..K] /\ Journeys # {}) /\ <>[][vars' # vars]_Journeys
      /\ <>[][\A f \in Journeys : \E g \in Journeys' : Exceeds(Node, g, f)]_vars
      => <>[][FALSE]_vars
  BY IsFiniteSet(Node) /\ K \in Nat, Ring, Distances, CountsRunOut
<1> QED
  BY <1>2, <1>4, <1>5, PTL DEF Spec

-----------------------------------------------------------------------------
\* But while nobody draws, a step is always possible.

Deliver(p) == \E m \in Arriving(chan, Predecessor(Succ, p), p) : Receive(p, m)

LEMMA Statuses == Inv => status \in [Node -> {"drawing", "active", "passive"}] /\ Net(chan)
  BY DEF Inv, Journeys, Explains, Types, Wire

\* Node p can take its next message. In a ring of one, that is its own.
Can(p) ==
  \E m \in Arriving(chan, Predecessor(Succ, p), p) :
    /\ status[p] = "passive" \/ (status[p] = "active" /\ m.id \in Nat /\ id[p] \in Nat /\ m.hops \in 1..N)
    /\ Predecessor(Succ, p) = p => status[p] = "active" /\ m.hops = N /\ m.id = id[p]

\* The message of a node that runs is in one of the channels, or else it would have passed its owner again.
LEMMA NeverStuck == Inv /\ Drawn => \E p \in Node : Can(p)
<1> HAVE Inv /\ Drawn
<1>1. PICK rnd, hop, val, o : Explains(rnd, hop, val) /\ o \in Node /\ hop[o] \in 1..N
  BY Ring, Distances DEF Inv, Journeys, Explains, Types, SomeoneIsLeft, Beaten, Loses, Runs, Alive, Drawn
<1>2. ASSUME NEW q \in Node PROVE Precedes(q, Succ[q])
  <2>1. PICK x \in Node : Precedes(x, Succ[q])
    BY Ring, Before
  <2> QED
    BY <2>1, Ring, Places, Place[x] = Place[q] DEF Precedes, IsNumbering, N
<1>3. PICK q \in Node : At(hop, o, q)
  <2>1. PICK C \in SUBSET Node : C = {q \in Node : Dist(o, q) < hop[o]}
    OBVIOUS
  <2>2. (\A q \in Node : ~ At(hop, o, q)) => o \in C /\ \A q \in C : Succ[q] \in C
    BY <1>2, <1>1, <2>1, Ring, Distances DEF At, Precedes
  <2>3. PICK z \in Node : Precedes(z, o)
    BY <1>1, Before
  <2>4. (\A q \in Node : ~ At(hop, o, q)) => C = Node
    BY <2>2, RingAssumption, RingInduction
  <2> QED
    BY <1>1, <2>1, <2>3, <2>4, Distances DEF At, Precedes
<1>4. PICK m \in Arriving(chan, q, Succ[q]) : TRUE
  BY <1>1, <1>3, Ring, Len(Out(chan, q)) > 0, Arriving(chan, q, Succ[q]) # {}
     DEF Explains, Wire, Has, Net, Out, Arriving
<1>5. PICK r \in Node : m \in Messages /\ Owns(r, q, m) /\ m.id = val[r]
  BY <1>1, Taking DEF Explains, Types, IsFirst
<1>6. PICK p \in Node : Precedes(q, p)
  BY <1>2, Ring
<1> QED
  BY <1>1, <1>5, <1>6, Distances, q = p => \A x \in Node : x = p
     DEF Can, Precedes, Explains, Types, Numbers, Owns, Drawn, SomeoneIsLeft

LEMMA CanDeliver == ASSUME NEW p \in Node PROVE Inv /\ Can(p) => ENABLED <<Deliver(p)>>_vars
<1> USE Statuses, Distances DEF Can, Deliver, Receive, Relay, GiveUp, Swallow, Object, Win, Tie
<1>1. Inv /\ Can(p) => ENABLED (Inv /\ Can(p) /\ Deliver(p))
  BY ExpandENABLED
<1> DEFINE s == chan[<<Predecessor(Succ, p), p>>]
<1>2. Inv /\ Can(p) /\ Deliver(p) => status'[p] # status[p] \/ (s \in Seq(Messages) /\ s # << >> /\ s' = Tail(s))
  BY DEF Net, Arriving, Passed, Taken, Received, Sent
<1>3. Inv /\ Can(p) /\ Deliver(p) => <<Deliver(p)>>_vars
  BY ONLY <1>2, s \in Seq(Messages) /\ s # << >> => Len(Tail(s)) # Len(s) DEF vars
<1> QED
  BY <1>1, <1>3, ENABLEDaxioms

NoRest_Helpful == \E p \in Node : Can(p) /\ Deliver(p)

LEMMA NoRest == FairSpec /\ []Inv /\ <>[][FALSE]_vars => []<>~ Drawn
  BY NeverStuck, CanDeliver DEF Can, Deliver, vars

\* Whoever is to draw does so.
Draws_Helpful(p) == \E i \in Identity : Draw(p, i)

LEMMA Draws == FairSpec /\ []Inv => \A p \in Node : status[p] = "drawing" ~> status[p] = "active"
  BY Statuses, MostAssumption DEF Identity, Next, vars, Draw, Receive, Relay, GiveUp, Swallow, Object, Win, Tie

THEOREM Elects == FairSpec => OnlyTiesPreventIt
<1> DEFINE Ties(p) == []<>(status[p] = "drawing") /\ []<>(status[p] = "active")
<1>1. ASSUME NEW p \in Node PROVE FairSpec /\ []Inv /\ ~ Ties(p) => <>[]~ (status[p] = "drawing")
  BY Draws, FairSpec /\ []Inv => (status[p] = "drawing" ~> status[p] = "active"), PTL
<1>2. FairSpec /\ []Inv /\ ~ <>[]Drawn => \E p \in Node : Ties(p)
  BY <1>1, Ring, EventuallyAll DEF Drawn
<1>3. FairSpec => <>SomeoneIsElected \/ ([]Inv /\ ~ <>[]Drawn)
  BY ComesToRest, NoRest, PTL DEF FairSpec
<1> QED
  BY <1>2, <1>3 DEF OnlyTiesPreventIt, SomeoneWins
=============================================================================
