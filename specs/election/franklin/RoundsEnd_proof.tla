--------------------------- MODULE RoundsEnd_proof --------------------------
(***************************************************************************)
(* Once a node has started, every node learns the leader, in any ring.     *)
(*                                                                         *)
(* Number the messages that a node sends in each direction. Until somebody *)
(* wins, a node at distance d to the right of the largest begins at most d *)
(* rounds, and its later messages to the right carry the largest identity. *)
(* So there are at most N rounds, and the steps end.                       *)
(*                                                                         *)
(* They do not end before somebody wins: the active node in the earliest   *)
(* round has been sent the messages that it waits for. The announcement    *)
(* then goes around.                                                       *)
(*                                                                         *)
(* In a ring of one or two nodes both directions share a channel, and take *)
(* turns in it.                                                            *)
(***************************************************************************)
EXTENDS Franklin_proof, AnnouncementEnds_proof

\* The specification leaves this implicit.
ASSUME NoneIsNoMessage == NONE \notin [type : {"Elect"}, id : Nat, way : {"right", "left"}]

Edges        == RingBothWays(Succ)
To(p, d)     == Neighbour(Succ, p, d)
Out(c, p, d) == c[<<p, To(p, d)>>]
Dist(p, q)   == Steps(Node, Succ, p, q)
Shared       == N =< 2
Net(c)       == c \in [Edges -> Seq(Messages)]

Types == status \in [Node -> {"asleep", "active", "relay", "elected"}] /\ DOMAIN leader = Node
Base  == Inv /\ Order /\ Types

Deliver(p, q) == \E m \in Arriving(chan, q, p) : Receive(p, q, m)

LEMMA Ring ==
  /\ N \in Nat /\ NONE \notin Nat /\ IsFiniteSet(Node) /\ Node # {}
  /\ \A p, q \in Node : Dist(p, q) \in 0..(N - 1) /\ (Dist(p, q) = 0 <=> p = q)
  BY Cycle, StepsType, NoneAssumption, RingAssumption DEF N, Dist, IsRing

LEMMA Links ==
  /\ \A q \in Node : \A d : To(q, d) \in Node /\ <<q, To(q, d)>> \in Edges
  /\ \A q \in Node : To(q, "right") = To(q, "left") <=> Shared
  BY Cycle, Leaving, SmallRings DEF To, Edges, Shared, N

LEMMA Back == \A p \in Node, d \in Directions : To(To(p, d), Opposite(d)) = p
  BY Cycle, Neighbours DEF To

LEMMA Typed ==
  Base => /\ Net(chan) /\ Identities /\ Lines(chan, Succ, Messages) /\ DOMAIN first = Node
          /\ \A q \in Node : Succ[q] \in Node /\ <<q, Succ[q]>> \in Edges
          /\ \A p, q : \A m \in Arriving(chan, q, p) : m \in Messages /\ m.id \in Nat
          /\ Elected => \A p \in Node : status[p] \in {"relay", "elected"}
  BY Cycle DEF Base, Inv, Order, AllSound, Net, Edges, Lines, Line, FirstIsAnothers, IsCycle, RingBothWays, Arriving,
               Messages, ElectedIsLast, Elected

LEMMA Remembering == Base /\ [Next]_vars => Types' /\ Remembers /\ (Started => Started')
  BY Typed, NoneAssumption DEF Base, Identities, Types, Remembers, Started, Next, vars, Start, Receive, ReceiveFirst,
                               ReceiveSecond, Relay, ReceiveLeader, Wins, Learns

LEMMA AlwaysBase == Spec => []Base
<1>1. Init => Order /\ Types
  BY DEF Init, Order, AllHonest, NoMessages, FirstIsAnothers, RelaysAreBeaten, Types
<1> QED
  BY <1>1, AlwaysInv, OrderStays, Remembering, PTL DEF Spec, Base

\* The first message from q is one that p can take.
Can(p, q) ==
  \E m \in Arriving(chan, q, p) :
    \/ status[p] \in {"relay", "elected"} /\ p # q
    \/ status[p] = "active" /\ m.type = "Elect" /\ m.way \in Directions /\ (first[p] = NONE \/ m.way # first[p].way)

LEMMA Relaying ==
  ASSUME Base, NEW p \in Node, NEW q \in Node \ {p}, Deliver(p, q), status[p] \in {"relay", "elected"}
  PROVE  Pops(chan[<<q, p>>]) /\ chan'[<<q, p>>] # chan[<<q, p>>]
<1>1. <<q, p>> \in Edges /\ Pops(chan[<<q, p>>])
  BY Typed DEF Net, Pops, Deliver, Arriving, Receive, ReceiveFirst, ReceiveSecond, Relay, ReceiveLeader, Learns, Sent,
               Received
<1> QED
  BY <1>1, Typed, Len(Tail(chan[<<q, p>>])) # Len(chan[<<q, p>>]) DEF Net, Pops

LEMMA CanDeliver == ASSUME NEW p \in Node, NEW q \in Node PROVE Base /\ Can(p, q) => ENABLED <<Deliver(p, q)>>_vars
<1> USE DEF Can, Deliver, Receive, ReceiveFirst, ReceiveSecond, Relay, ReceiveLeader, Wins, Learns
<1>1. Base /\ Can(p, q) => ENABLED (Base /\ Can(p, q) /\ Deliver(p, q))
  BY Base => \A m \in Arriving(chan, q, p) : m.type \in {"Elect", "Leader"}, Typed, ExpandENABLED DEF Messages
<1>2. Base /\ Can(p, q) /\ Deliver(p, q) => <<Deliver(p, q)>>_vars
  BY Typed, Relaying, NoneIsNoMessage DEF Base, Types, vars, Messages, Directions, Arriving
<1> QED
  BY <1>1, <1>2, ENABLEDaxioms

-----------------------------------------------------------------------------
\* Once somebody has won, the announcement goes around, by the theorem Announced.

LEMMA Telling ==
  ASSUME Base, NEW p \in Node, NEW q, NEW m \in Arriving(chan, q, p), NEW v \in Nat,
         chan' = Sent(Received(chan, q, p, m), p, Succ[p], Word(v))
  PROVE  Holds(Line(chan', Succ, p), {Word(v)})
<1>1. PICK s \in Seq(Messages) : s = Line(Received(chan, q, p, m), Succ, p) /\ Line(chan', Succ, p) = Append(s, Word(v))
  BY Typed DEF Net, Line, Sent, Received, Arriving
<1> QED
  BY <1>1, Word(v) \in Messages, Append(s, Word(v))[Len(s) + 1] = Word(v) DEF Holds, Word, Messages

LEMMA Forwarding == Base /\ [Next]_vars => Forwards(chan, Succ) /\ (~ Elected /\ Elected' => Announcing(chan, Succ)')
<1> HAVE Base /\ [Next]_vars
<1> USE Typed, NoneAssumption DEF Next, vars, Start, Receive, ReceiveFirst, ReceiveSecond, Relay, ReceiveLeader
<1>1. ~ Elected /\ Elected' => Announcing(chan, Succ)'
  BY Telling DEF Base, Types, Identities, Elected, Announcing, Tells, Wins, Leader, Word
<1>2. ASSUME Elected, NEW a \in Node, Succ[a] # a, NEW s, s = Line(chan, Succ, a), NEW t, t = Line(chan', Succ, a)
      PROVE  \/ t = s \/ \E x : t = Append(s, x)
             \/ s # << >> /\ t = Tail(s) /\ Head(s) \in Arriving(chan, a, Succ[a]) /\ Receive(Succ[a], a, Head(s))
  BY <1>2 DEF Net, Line, Learns, Sent, Received, Arriving
<1> HIDE DEF Next, vars, Start
<1>3. ASSUME NEW p \in Node, NEW q, NEW v \in Nat \ {id[p]}, Word(v) \in Arriving(chan, q, p), Receive(p, q, Word(v))
      PROVE  Tells(chan, Succ, p, v)'
  BY <1>3, Telling DEF Base, Types, Learns, Tells, Word
<1> HIDE DEF Receive
<1> QED
  BY <1>1, <1>2, <1>3, Remembering DEF Forwards, Hands, Pushes, Pops

LEMMA AllLearn == FairSpec /\ <>Elected => <>[]EveryoneKnows
<1>1. ASSUME NEW q \in Node PROVE FairSpec => IsServed(chan, Succ, q)
  <2>1. PICK p \in Node : p = Succ[q]
    BY Cycle DEF IsCycle
  <2>2. Base /\ Elected /\ Succ[q] # q =>
          /\ Line(chan, Succ, q) # << >> => ENABLED <<Deliver(p, q)>>_vars
          /\ Deliver(p, q) => ~ [~ Pops(Line(chan, Succ, q))]_(Line(chan, Succ, q))
    BY <2>1, Typed, CanDeliver, Relaying DEF Can, Line, Arriving, Net, Pops
  <2>3. FairSpec => Spec /\ WF_vars(Deliver(p, q))
    BY DEF FairSpec, Fairness, Deliver
  <2> QED
    BY <2>2, <2>3, AlwaysBase, PTL DEF IsServed
<1>2. /\ FairSpec => ~ Elected /\ \A q \in Node : IsServed(chan, Succ, q)
      /\ Relayed(chan, Succ, Messages) /\ <>Announcing(chan, Succ) => <>[]EveryoneKnows
  BY <1>1, RingAssumption, Announced DEF FairSpec, Spec, Init, Elected
<1> QED
  BY <1>2, Typed, Forwarding, AlwaysBase, PTL DEF FairSpec, Spec, Relayed

-----------------------------------------------------------------------------
\* Until somebody wins. In direction d, node p has received r[p][d] messages and sent s[p][d].
Counts        == [Node -> [Directions -> Nat]]
Plus(r, p, d) == [a \in Node |-> [e \in Directions |-> IF a = p /\ e = d THEN r[a][e] + 1 ELSE r[a][e]]]
Over(r, p, d) == IF Shared THEN r[p]["right"] + r[p]["left"] ELSE r[p][d]
InTurn(r)     == r \in Counts /\ (Shared => \A p \in Node : r[p]["right"] - r[p]["left"] \in {0, 1})

\* What holds of the n-th message in the channel of direction d, at distance far from the largest identity top.
Fits(d, n, m, far, top) ==
  /\ m.type = "Elect" /\ m.way = (IF ~ Shared THEN d ELSE IF n % 2 = 1 THEN "right" ELSE "left")
  /\ m.way = "right" /\ n > (IF Shared THEN 2 * far ELSE far) => m.id = top

\* Each channel of c holds what has been sent and not received. Node w has the largest identity.
Lane(c, r, s, w, q, d) ==
  /\ Len(Out(c, q, d)) = Over(s, q, d) - Over(r, To(q, d), d)
  /\ \A i \in 1..Len(Out(c, q, d)) : Fits(d, Over(r, To(q, d), d) + i, Out(c, q, d)[i], Dist(w, q), id[w])
Lanes(c, r, s, w) == Net(c) /\ InTurn(r) /\ InTurn(s) /\ \A q \in Node, d \in Directions : Lane(c, r, s, w, q, d)

\* The most rounds that p begins.
Limit(w, p) == IF p = w THEN N ELSE Dist(w, p)

\* A relay sends what it receives. An active node has sent one more, and in its last round it hears of the largest.
Rounds(w, r, s) ==
  \A p \in Node : \A d \in Directions :
    /\ s[p][d] =< N
    /\ status[p] = "asleep" => r[p][d] = 0 /\ s[p][d] = 0 /\ first[p] = NONE
    /\ status[p] = "relay"  => r[p][d] > 0 /\ s[p][d] = r[p][d]
    /\ status[p] = "active" =>
         /\ s[p]["right"] = s[p]["left"] /\ s[p][d] \in 1..Limit(w, p)
         /\ r[p][d] = (IF first[p] # NONE /\ first[p].way = d THEN s[p][d] ELSE s[p][d] - 1)
         /\ first[p] # NONE => first[p].way \in Directions
         /\ r[p]["right"] = Limit(w, p) => first[p].id = id[w]

Explains(w, r, s) == w \in Node /\ IsLargest(w) /\ Lanes(chan, r, s, w) /\ Rounds(w, r, s)

\* The rank counts upwards: every step raises the total of some node, which is at most 3N.
Total(r, s) == [p \in Node |-> r[p]["right"] + r[p]["left"] + s[p]["right"]]
Totals == {f \in [Node -> Nat] : \E w, r, s : Explains(w, r, s) /\ f = Total(r, s)}

LEMMA Adding ==
  ASSUME NEW r \in Counts, NEW p \in Node, NEW d \in Directions
  PROVE  /\ Plus(r, p, d) \in Counts
         /\ \A a \in Node, e \in Directions :
              /\ Over(r, a, e) \in Nat
              /\ Over(Plus(r, p, d), a, e) = IF a = p /\ (Shared \/ e = d) THEN Over(r, a, e) + 1 ELSE Over(r, a, e)
  BY DEF Counts, Plus, Over, Directions

LEMMA LaneGrows ==
  ASSUME NEW c, NEW r, NEW s, NEW w \in Node, Lanes(c, r, s, w), NEW p \in Node, NEW d \in Directions,
         NEW x \in Messages, x.type = "Elect", x.way = d, d = "right" /\ s[p][d] >= Dist(w, p) => x.id = id[w],
         Shared => (d = "right" <=> s[p]["right"] = s[p]["left"])
  PROVE  Lanes(Sent(c, p, To(p, d), x), r, Plus(s, p, d), w)
<1> Net(c) /\ InTurn(r) /\ InTurn(s) /\ r \in Counts /\ s \in Counts /\ Dist(w, p) \in Nat
  BY Ring DEF Lanes, InTurn
<1>1. PICK c2 : /\ c2 = Sent(c, p, To(p, d), x) /\ Net(c2)
                /\ \A a \in Node, e \in Directions :
                     /\ Out(c, a, e) \in Seq(Messages)
                     /\ Out(c2, a, e) = IF a = p /\ To(a, e) = To(p, d) THEN Append(Out(c, a, e), x) ELSE Out(c, a, e)
  BY Links DEF Net, Sent, Out
<1>2. /\ InTurn(Plus(s, p, d)) /\ \A e \in Directions : To(p, e) = To(p, d) <=> Shared \/ e = d
      /\ \A e \in Directions : Shared \/ e = d => Fits(e, Over(s, p, e) + 1, x, Dist(w, p), id[w])
  BY Links DEF InTurn, Counts, Plus, Over, Fits, Directions
<1>3. ASSUME NEW a \in Node, NEW e \in Directions, To(a, e) \in Node, Lane(c, r, s, w, a, e)
      PROVE  Lane(c2, r, Plus(s, p, d), w, a, e)
  BY <1>1, <1>2, <1>3, Adding DEF Lane
<1> QED
  BY <1>1, <1>2, <1>3, Links DEF Lanes

LEMMA LaneShrinks ==
  ASSUME NEW r, NEW s, NEW w \in Node, Lanes(chan, r, s, w), NEW p \in Node, NEW q \in Node,
         NEW m \in Arriving(chan, q, p)
  PROVE  /\ m.type = "Elect" /\ m.way \in Directions /\ p = To(q, m.way) /\ r[p][m.way] < s[q][m.way]
         /\ m.way = "right" /\ r[p]["right"] >= Dist(w, q) => m.id = id[w]
         /\ Shared => (m.way = "right" <=> r[p]["right"] = r[p]["left"])
         /\ Lanes(Received(chan, q, p, m), Plus(r, p, m.way), s, w)
<1> Net(chan) /\ InTurn(r) /\ InTurn(s) /\ r \in Counts /\ s \in Counts /\ Dist(w, q) \in Nat
  BY Ring DEF Lanes, InTurn
<1>1. PICK d \in Directions : p = To(q, d)
  BY Back, Cycle, p = To(q, "right") \/ q = To(p, "right")
     DEF Arriving, Net, Edges, RingBothWays, To, Neighbour, IsCycle, Directions, Opposite
<1>2. PICK c : /\ c = Received(chan, q, p, m) /\ Net(c) /\ Len(Out(chan, q, d)) > 0 /\ m = Out(chan, q, d)[1]
               /\ \A a \in Node, e \in Directions :
                    /\ Out(chan, a, e) \in Seq(Messages)
                    /\ Out(c, a, e) = IF a = q /\ To(a, e) = p THEN Tail(Out(chan, a, e)) ELSE Out(chan, a, e)
  BY <1>1, Links DEF Net, Received, Arriving, Out
<1>3. Over(r, p, d) < Over(s, q, d) /\ Fits(d, Over(r, p, d) + 1, m, Dist(w, q), id[w])
  BY <1>1, <1>2, Lane(chan, r, s, w, q, d), Adding DEF Lanes, Lane
<1>4. /\ m.type = "Elect" /\ m.way \in Directions /\ (Shared \/ m.way = d) /\ r[p][m.way] < s[q][m.way]
      /\ m.way = "right" /\ r[p]["right"] >= Dist(w, q) => m.id = id[w]
      /\ InTurn(Plus(r, p, m.way)) /\ (Shared => (m.way = "right" <=> r[p]["right"] = r[p]["left"]))
  BY <1>3 DEF InTurn, Counts, Plus, Over, Fits, Directions
<1>5. p = To(q, m.way) /\ \A a \in Node, e \in Directions : To(a, e) = p => (a = q <=> Shared \/ e = m.way)
  BY Back, <1>1, <1>4, Links DEF Directions
<1>6. ASSUME NEW a \in Node, NEW e \in Directions, To(a, e) \in Node, Lane(chan, r, s, w, a, e)
      PROVE  Lane(c, Plus(r, p, m.way), s, w, a, e)
  <2>1. /\ Over(r, To(a, e), e) \in Nat /\ Over(s, a, e) \in Nat /\ (To(q, e) = p => Out(chan, q, e) = Out(chan, q, d))
        /\ Over(Plus(r, p, m.way), To(a, e), e) = Over(r, To(a, e), e) + (IF a = q /\ To(a, e) = p THEN 1 ELSE 0)
    BY m.way \in Directions, <1>1, <1>4, <1>5, <1>6, Adding DEF Out
  <2> QED
    BY <1>1, <1>2, <1>6, <2>1 DEF Lane
<1> QED
  BY <1>2, <1>4, <1>5, <1>6, Links DEF Lanes

LEMMA RoundBegins ==
  ASSUME Identities, NEW c, NEW r, NEW s, NEW w \in Node, Lanes(c, r, s, w), NEW p \in Node,
         s[p]["right"] = s[p]["left"], s[p]["right"] < Limit(w, p)
  PROVE  Lanes(Round(c, p), r, Plus(Plus(s, p, "right"), p, "left"), w)
<1>1. PICK x, y \in Messages : /\ x = Elect(id[p], "right") /\ x.type = "Elect" /\ x.way = "right" /\ x.id = id[p]
                               /\ y = Elect(id[p], "left") /\ y.type = "Elect" /\ y.way = "left"
  BY \A d \in STRING : Elect(id[p], d) \in Messages DEF Identities, Elect, Messages
<1>2. /\ s[p]["right"] >= Dist(w, p) => p = w
      /\ Plus(s, p, "right")[p]["right"] # Plus(s, p, "right")[p]["left"]
      /\ "right" \in Directions /\ "left" \in Directions
  BY Ring, s \in Counts DEF Lanes, InTurn, Limit, Counts, Plus, Directions
<1> QED
  BY <1>1, <1>2, Lanes(Sent(c, p, To(p, "right"), x), r, Plus(s, p, "right"), w), LaneGrows DEF Round, To

LEMMA Counting ==
  ASSUME Base, ~ Elected, ~ Elected', Next, NEW f \in Totals PROVE \E g \in Totals' : Exceeds(Node, g, f)
<1>1. PICK w \in Node, r, s \in Counts : IsLargest(w) /\ Lanes(chan, r, s, w) /\ Rounds(w, r, s) /\ f = Total(r, s)
  BY DEF Totals, Explains, Lanes, InTurn
<1> DEFINE Advances(r2, s2) ==
             Lanes(chan', r2, s2, w) /\ Rounds(w, r2, s2)' /\ Exceeds(Node, Total(r2, s2), Total(r, s))
           Begun(p) == Plus(Plus(s, p, "right"), p, "left")
<1> /\ Types /\ Identities /\ DOMAIN first = Node /\ id' = id /\ N \in Nat
    /\ \A p \in Node : Limit(w, p) \in 1..N /\ id[p] =< id[w] /\ (status[p] = "relay" => p # w) /\ status[p] # "elected"
  BY <1>1, Typed, Ring, Remembering DEF Base, Remembers, Limit, IsLargest, Identities, Order, RelaysAreBeaten, Elected
<1> USE <1>1 DEF Types, Counts, Directions, Rounds, Exceeds, Total, Plus
<1>2. ASSUME NEW p \in Node, Start(p) PROVE Advances(r, Begun(p))
  BY <1>2, s[p]["right"] = s[p]["left"] /\ s[p]["right"] < Limit(w, p), RoundBegins DEF Start
<1>3. ASSUME NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p), Receive(p, q, m)
      PROVE  \E s2 : Advances(Plus(r, p, m.way), s2)
  <2> DEFINE c  == Received(chan, q, p, m)
             r2 == Plus(r, p, m.way)
  <2>1. /\ m.type = "Elect" /\ m.way \in Directions /\ p = To(q, m.way) /\ r[p][m.way] < s[q][m.way]
        /\ m.way = "right" /\ r[p]["right"] >= Dist(w, q) => m.id = id[w]
        /\ Lanes(c, r2, s, w) /\ (Shared => (m.way = "right" <=> r[p]["right"] = r[p]["left"]))
    BY LaneShrinks
  <2>2. Dist(w, q) \in Nat /\ (m.way = "right" => Limit(w, p) = Dist(w, q) + 1)
    BY p = To(q, m.way), <2>1, Ring, Cycle, OneStep DEF Limit, Dist, To, Neighbour, N
  <2>3. m \in Messages /\ m # NONE /\ m.id \in Nat /\ id[p] \in Nat /\ id[w] \in Nat /\ ~ Wins(p, c)
    BY <2>1, Typed, NoneIsNoMessage DEF Messages, Identities, Wins, Elected
  <2> USE <2>1, <2>2, <2>3
  <2>4. ASSUME ReceiveFirst(p, q, m) \/ (ReceiveSecond(p, q, m) /\ ~ (m.id < id[p] /\ first[p].id < id[p]))
        PROVE  Advances(r2, s)
    BY <2>4 DEF ReceiveFirst, ReceiveSecond
  <2>5. ASSUME ReceiveSecond(p, q, m), m.id < id[p], first[p].id < id[p] PROVE Advances(r2, Begun(p))
    BY <2>5, s[p]["right"] = s[p]["left"] /\ s[p]["right"] < Limit(w, p), RoundBegins DEF ReceiveSecond
  <2>6. ASSUME Relay(p, q, m) PROVE Advances(r2, Plus(s, p, m.way))
    BY <2>6, m.way = "right" /\ s[p][m.way] >= Dist(w, p) => m.id = id[w], LaneGrows DEF Relay, Limit, To
  <2> HIDE DEF Advances, Rounds, Plus
  <2> QED
    BY <1>3, <2>4, <2>5, <2>6 DEF Receive, ReceiveLeader, Learns
<1> HIDE DEF Rounds, Exceeds, Plus, Total, Advances
<1>4. PICK r2, s2 : Advances(r2, s2)
  BY <1>2, <1>3 DEF Next
<1>5. Explains(w, r2, s2)' /\ Total(r2, s2) \in [Node -> Nat]
  BY <1>4 DEF Advances, Explains, IsLargest, Total, Lanes, Lane, InTurn
<1> QED
  BY <1>4, <1>5, Total(r2, s2) \in Totals' DEF Totals, Advances

LEMMA ComesToRest == Spec /\ []~ Elected => [](Totals # {}) /\ <>[][FALSE]_vars
<1> DEFINE K    == 3 * N
           none == [p \in Node |-> [d \in Directions |-> 0]]
<1>1. Init => \E w : Explains(w, none, none) /\ Total(none, none) \in [Node -> Nat]
  BY Ring, Links, LargestNode
     DEF Init, Explains, Counts, Lanes, Lane, Out, Net, InTurn, Over, Rounds, NoMessages, Edges, Total, Directions
<1> HIDE DEF none
<1>2. Init => Totals # {}
  BY <1>1, Init => Total(none, none) \in Totals DEF Totals
<1>3. Base /\ ~ Elected => Totals \subseteq [Node -> 0..K]
  BY Ring DEF Totals, Total, Explains, Lanes, InTurn, Rounds, Counts, Directions, Base, Types, Elected
<1>4. Base /\ ~ Elected /\ ~ Elected' /\ [Next]_vars =>
        /\ [\A f \in Totals : \E g \in Totals' : Exceeds(Node, g, f)]_vars /\ [vars' # vars]_Totals
        /\ Totals # {} => (Totals # {})'
  BY Counting, UNCHANGED vars => UNCHANGED Totals DEF vars, Totals, Explains, Lanes, Lane, Rounds, IsLargest
<1>5. /\ <>[](Totals \subseteq [Node -> 0..K] /\ Totals # {})
      /\ <>[][\A f \in Totals : \E g \in Totals' : Exceeds(Node, g, f)]_vars /\ <>[][vars' # vars]_Totals
      => <>[][FALSE]_vars
  BY IsFiniteSet(Node) /\ K \in Nat, Ring, CountsRunOut
<1> QED
  BY <1>2, <1>3, <1>4, <1>5, AlwaysBase, PTL DEF Spec

\* At rest no node can take a message, and none waits for a sleeper.
Stuck == \A p, q \in Node : ~ Can(p, q) /\ (status[p] = "asleep" => Arriving(chan, q, p) = {})

AtRest_Helpful == \E p \in Node : Wake(p) \/ \E q \in Node : Can(p, q) /\ Deliver(p, q)

LEMMA AtRest == FairSpec /\ <>[][FALSE]_vars => []<>Stuck
  BY AlwaysBase, CanDeliver DEF Base, Types, Stuck, Can, Deliver, Wake, Start, vars

LEMMA NeverStuck == Base /\ Started /\ Totals # {} /\ Stuck => Elected
<1> SUFFICES ASSUME Base, Started, Stuck, ~ Elected, NEW w \in Node, NEW r \in Counts, NEW s \in Counts, IsLargest(w),
                    Lanes(chan, r, s, w), Rounds(w, r, s) PROVE FALSE
  BY DEF Totals, Explains, Lanes, InTurn
<1> status[w] # "relay" /\ InTurn(r) /\ \A p \in Node : status[p] \in {"asleep", "active", "relay"}
  BY DEF Base, Types, Elected, Inv, Identities, Order, RelaysAreBeaten, IsLargest, Lanes
<1> USE DEF Counts, Directions
<1>1. ASSUME NEW q \in Node, NEW d \in Directions, Arriving(chan, q, To(q, d)) = {} PROVE r[To(q, d)][d] = s[q][d]
  BY <1>1, Links, Len(Out(chan, q, d)) = 0, Lane(chan, r, s, w, q, d) DEF Arriving, Lanes, Lane, Net, Out, Over, InTurn
\* Node x has sent the fewest messages in a direction d. Unless an active node has as few, all are asleep.
<1> DEFINE Least(a) == IF s[a]["right"] < s[a]["left"] THEN s[a]["right"] ELSE s[a]["left"]
<1>2. PICK x \in Node, d \in Directions : \A a \in Node, e \in Directions : s[x][d] =< s[a][e]
  BY Ring, \E y \in Node : \A a \in Node : Least(y) =< Least(a)
<1>3. PICK C \in SUBSET Node : C = {a \in Node : s[a][d] > s[x][d]}
  OBVIOUS
<1>4. ASSUME \A a \in Node : status[a] = "active" => a \in C PROVE FALSE
  <2>1. \A a \in C : To(a, d) \in C
    BY <1>1, <1>3, <1>4, Links DEF Stuck, Can, Rounds
  <2> QED
    BY <1>2, <1>3, <1>4, <2>1, C = {}, RingAssumption, AllAround DEF To, Rounds, Started
\* Such a node p lacks the message of some direction e, which its neighbour has sent.
<1>5. PICK p \in Node \ C, e \in Directions :
        status[p] = "active" /\ r[p][e] < s[p][d] /\ (first[p] = NONE \/ first[p].way # e)
  BY <1>4 DEF Rounds
<1>6. PICK q \in Node : To(q, e) = p
  BY Back, Links, To(p, Opposite(e)) \in Node /\ To(To(p, Opposite(e)), e) = p DEF Opposite
<1>7. PICK m \in Arriving(chan, q, p) : /\ m.type = "Elect" /\ m.way \in Directions /\ p = To(q, m.way)
                                        /\ Shared => (m.way = "right" <=> r[p]["right"] = r[p]["left"])
  BY <1>1, <1>2, <1>3, <1>5, <1>6, Arriving(chan, q, p) # {}, LaneShrinks
<1> QED
  BY <1>5, <1>6, <1>7, Links DEF Stuck, Can, Rounds, InTurn

THEOREM Terminates == FairSpec => EveryoneLearns
  BY AlwaysBase, Remembering, ComesToRest, AtRest, NeverStuck, AllLearn, PTL DEF FairSpec, Spec, EveryoneLearns
=============================================================================
