------------------------ MODULE LargestReturns_proof ------------------------
(***************************************************************************)
(* Once a node has started, every node learns the leader, in any ring.     *)
(*                                                                         *)
(* Number the messages of each node from 1. The odd ones are the first of  *)
(* a phase. Until somebody wins, one of these carries the largest          *)
(* identity. A relay passes it on under the same number, and an active     *)
(* node as the first message of its next phase. So it comes closer to its  *)
(* owner in each phase, and the steps are bounded.                         *)
(*                                                                         *)
(* An active node has sent one more message than it has received, and a    *)
(* relay as many. So the channels are not all empty before somebody wins.  *)
(* The announcement then goes around.                                      *)
(***************************************************************************)
EXTENDS Peterson, AnnouncementEnds_proof

LEMMA Cycle == IsCycle(Node, Succ)
  BY RingAssumption, RingIsCycle

Edges      == {<<p, Succ[p]>> : p \in Node}
Messages   == [type : {"Elect", "Leader"}, id : Nat]
Out(c, q)  == c[<<q, Succ[q]>>]
Dist(p, q) == Steps(Node, Succ, p, q)
Awake(p)   == status[p] # "asleep"

\* All messages of network c carry identities of I.
Net(c, I) == c \in [Edges -> Seq(Messages)] /\ \A q \in Node : \A i \in 1..Len(Out(c, q)) : Out(c, q)[i].id \in I

Types ==
  /\ id \in Arrangement /\ status \in [Node -> {"asleep", "first", "second", "relay", "elected"}]
  /\ DOMAIN leader = Node /\ DOMAIN tid = Node /\ DOMAIN ntid = Node
  /\ \A p \in Node : tid[p] \in Identity /\ (status[p] = "second" => ntid[p] \in Identity)
Base == Types /\ Net(chan, Identity)

Deliver(p, q) == \E m \in Arriving(chan, q, p) : Receive(p, q, m)

LEMMA Ring ==
  /\ N \in Nat /\ NONE \notin Nat /\ IsFiniteSet(Node) /\ Node # {}
  /\ \A q \in Node : Succ[q] \in Node /\ <<q, Succ[q]>> \in Edges
  /\ \A p, q \in Node : Dist(p, q) \in 0..(N - 1) /\ Dist(p, p) = 0
  BY Cycle, StepsType, NoneAssumption, RingAssumption DEF N, Dist, Edges, IsRing

LEMMA Numbers == id \in Arrangement => Identity \subseteq Nat /\ \A p \in Node : id[p] \in Identity
  BY ArrangementAssumption DEF Identity

LEMMA Sending ==
  ASSUME NEW c, NEW I, Net(c, I), NEW p \in Node, NEW x \in Messages, x.id \in I, NEW d, d = Sent(c, p, Succ[p], x)
  PROVE  Net(d, I) /\ \A q \in Node : Out(d, q) = IF q = p THEN Append(Out(c, q), x) ELSE Out(c, q)
  BY Ring, \A q \in Node : Out(c, q) \in Seq(Messages) DEF Net, Sent, Out

\* Network c is what is left when p has taken m from q.
Takes(p, q, m, c) ==
  /\ p = Succ[q] /\ Out(chan, q) # << >> /\ m = Head(Out(chan, q)) /\ m \in Messages /\ m.id \in Identity
  /\ Net(c, Identity) /\ \A a \in Node : Out(c, a) = IF a = q THEN Tail(Out(chan, a)) ELSE Out(chan, a)
USE DEF Takes

LEMMA Taking ==
  ASSUME Net(chan, Identity), NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p)
  PROVE  Takes(p, q, m, Received(chan, q, p, m))
  BY Ring, p = Succ[q], \A a \in Node : Out(chan, a) \in Seq(Messages) DEF Net, Arriving, Edges, Received, Out

LEMMA Channels == Base => Lines(chan, Succ, Messages) /\ \A q \in Node : Out(chan, q) \in Seq(Messages)
  BY Ring DEF Base, Types, Net, Lines, Line, Out

LEMMA Appending == ASSUME NEW s \in Seq(Messages), NEW x \in Messages PROVE Holds(Append(s, x), {x})
  BY Append(s, x)[Len(s) + 1] = x DEF Holds

Effects == Base' /\ Remembers /\ Forwards(chan, Succ) /\ (~ Elected /\ Elected' => Announcing(chan, Succ)')

LEMMA Starting == ASSUME Base, NEW p \in Node, Start(p) PROVE Effects
<1>1. /\ Net(chan', Identity) /\ Identity' = Identity
      /\ \A q \in Node : Out(chan', q) = IF q = p THEN Append(Out(chan, q), Elect(tid[p])) ELSE Out(chan, q)
  BY Numbers, Elect(tid[p]) \in Messages /\ Elect(tid[p]).id \in Identity, Sending
     DEF Base, Types, Elect, Messages, Start, Identity
<1> QED
  BY <1>1 DEF Effects, Base, Types, Start, Remembers, Forwards, Hands, Pushes, Line, Out, Elected

LEMMA Delivering ==
  ASSUME Base, NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p), Receive(p, q, m)
  PROVE  Effects /\ vars' # vars /\ (p # q => Pops(Out(chan, q)) /\ Out(chan', q) # Out(chan, q))
<1> DEFINE c == Received(chan, q, p, m)
<1>1. Takes(p, q, m, c)
  BY Taking DEF Base
<1>2. Types /\ Identity \subseteq Nat /\ id[p] \in Identity /\ NONE \notin Nat /\ m \in Messages /\ m.id \in Identity
  BY <1>1, Numbers, NoneAssumption DEF Base, Types
<1>3. id' = id /\ Identity' = Identity
  BY DEF Receive, ReceiveFirst, ReceiveSecond, Relay, ReceiveLeader, Identity
<1> USE DEF Receive
<1>4. Types' /\ Remembers
  BY <1>2, <1>3 DEF Types, Remembers, ReceiveFirst, ReceiveSecond, Relay, ReceiveLeader, Wins, Learns
<1> DEFINE won == ~ Elected /\ Elected'
           x   == IF m.type = "Leader" THEN m ELSE IF m.id = id[p] THEN Leader(id[p])
                  ELSE IF status[p] = "first" THEN Elect(Max(tid[p], m.id))
                  ELSE IF status[p] = "second" THEN Elect(ntid[p]) ELSE m
<1>5. /\ x \in Messages /\ x.id \in Identity
  BY <1>2 DEF Types, Messages, Leader, Elect, Max
<1>6. /\ chan' = c \/ chan' = Sent(c, p, Succ[p], x)
      /\ won => status'[p] = "elected" /\ x = Word(id[p])
      /\ m.type = "Leader" => x = m
      /\ won \/ (m.type = "Leader" /\ m.id # id[p]) => leader'[p] # NONE /\ chan' = Sent(c, p, Succ[p], x)
      /\ m.id = id[p] => chan' = c \/ status'[p] # status[p]
  BY <1>2 DEF Types, Elected, Word, Leader, ReceiveFirst, ReceiveSecond, Relay, ReceiveLeader, Wins, Learns
<1> HIDE DEF x, Receive
<1>7. PICK d : /\ d = Sent(c, p, Succ[p], x) /\ Net(d, Identity)
               /\ \A a \in Node : Out(d, a) = IF a = p THEN Append(Out(c, a), x) ELSE Out(c, a)
  BY <1>1, <1>5, Sending
<1>8. Out(c, p) \in Seq(Messages) /\ Out(c, q) # Out(chan, q)
  BY <1>1, Channels, Len(Tail(Out(chan, q))) # Len(Out(chan, q))
<1>9. Holds(Out(d, p), {x})
  BY <1>5, <1>7, <1>8, Appending
<1>10. Forwards(chan, Succ) /\ (won => Announcing(chan, Succ)')
  BY <1>1, <1>3, <1>4, <1>6, <1>7, <1>9 DEF Forwards, Hands, Pushes, Pops, Tells, Announcing, Word, Line, Out
<1>11. p = q => m.id = id[p]
  BY <1>1, Cycle, SmallRings DEF Identity
<1> QED
  BY <1>1, <1>3, <1>4, <1>6, <1>7, <1>8, <1>10, <1>11 DEF Effects, Base, Pops, vars

LEMMA EachStep == Base /\ [Next]_vars => Effects
<1>1. Base /\ UNCHANGED vars => Effects
  BY DEF vars, Effects, Base, Types, Identity, Remembers, Forwards, Hands, Elected
<1> QED
  BY <1>1, Starting, Delivering DEF Next

LEMMA AlwaysBase == Spec => []Base
<1>1. Init => Base
  BY ArrangementAssumption, Ring DEF Init, Base, Types, Net, Out, NoMessages, Edges, Identity
<1> QED
  BY <1>1, EachStep, PTL DEF Spec, Effects

LEMMA StaysStarted == Base /\ [Next]_vars /\ Started => Started'
  BY DEF Base, Types, Started, Next, vars, Start, Receive, ReceiveFirst, ReceiveSecond, Relay, ReceiveLeader, Wins

LEMMA Served ==
  ASSUME NEW q \in Node, NEW p \in Node, p = Succ[q]
  PROVE  FairSpec /\ <>[](Out(chan, q) # << >>) => []<><<Deliver(p, q)>>_vars
<1> DEFINE P == Base /\ Out(chan, q) # << >>
<1>1. P => Types /\ \E m \in Arriving(chan, q, p) : m.type \in {"Elect", "Leader"}
  BY Ring, P => Head(Out(chan, q)) \in Messages DEF Base, Net, Out, Arriving, Messages
<1>2. (P /\ Awake(p) => ENABLED (Base /\ Deliver(p, q))) /\ (P /\ ~ Awake(p) => ENABLED <<Wake(p)>>_vars)
  BY <1>1, ExpandENABLED DEF Types, Awake, Wake, Start, vars, Deliver, Receive, ReceiveFirst, ReceiveSecond, Relay,
                             ReceiveLeader, Wins, Learns
<1>3. P /\ Awake(p) => ENABLED <<Deliver(p, q)>>_vars
  BY <1>2, Delivering, Base /\ Deliver(p, q) => <<Deliver(p, q)>>_vars, ENABLEDaxioms DEF Deliver
<1>4. Base /\ (Wake(p) \/ (Awake(p) /\ [Next]_vars)) => Awake(p)'
  BY DEF Base, Types, Awake, Wake, Next, vars, Start, Receive, ReceiveFirst, ReceiveSecond, Relay, ReceiveLeader, Wins
<1>5. FairSpec => Spec /\ WF_vars(Wake(p)) /\ WF_vars(Deliver(p, q))
  BY DEF FairSpec, Fairness, Deliver
<1> QED
  BY <1>2, <1>3, <1>4, <1>5, AlwaysBase, PTL DEF Spec

LEMMA AllLearn == FairSpec /\ <>Elected => <>[]EveryoneKnows
<1>1. ASSUME NEW q \in Node PROVE FairSpec => IsServed(chan, Succ, q)
  <2>1. PICK p \in Node : p = Succ[q]
    BY Ring
  <2>2. FairSpec /\ <>[](Out(chan, q) # << >>) => []<><<Deliver(p, q)>>_vars
    BY <2>1, Served
  <2>3. Line(chan, Succ, q) # << >> => Out(chan, q) # << >>
    BY DEF Line, Out
  <2>4. Base /\ Succ[q] # q /\ Deliver(p, q) => ~ [~ Pops(Line(chan, Succ, q))]_(Line(chan, Succ, q))
    BY <2>1, Delivering DEF Deliver, Line, Out, Pops
  <2> QED
    BY <2>2, <2>3, <2>4, AlwaysBase, PTL DEF IsServed, FairSpec
<1>2. /\ FairSpec => ~ Elected /\ \A q \in Node : IsServed(chan, Succ, q)
      /\ Relayed(chan, Succ, Messages) /\ <>Announcing(chan, Succ) => <>[]EveryoneKnows
  BY <1>1, RingAssumption, Announced DEF FairSpec, Spec, Init, Elected
<1> QED
  BY <1>2, Channels, EachStep, AlwaysBase, PTL DEF FairSpec, Spec, Effects, Relayed

-----------------------------------------------------------------------------
\* Until somebody wins. Node p has received r[p] messages and sent s[p].
Counts == [Node -> Nat]

\* The channels agree with the counts, and message t of node z carries the identity top.
Lanes(c, r, s, z, t, top) ==
  \A q \in Node :
    /\ Len(Out(c, q)) = s[q] - r[Succ[q]]
    /\ \A i \in 1..Len(Out(c, q)) :
         Out(c, q)[i].type = "Elect" /\ (q = z /\ r[Succ[q]] + i = t => Out(c, q)[i].id = top)

\* An active node has sent one more than it has received, and a relay as many.
Phases(r, s) ==
  \A p \in Node :
    /\ status[p] = "asleep" => r[p] = 0 /\ s[p] = 0
    /\ status[p] = "first"  => r[p] % 2 = 0 /\ s[p] = r[p] + 1
    /\ status[p] = "second" => r[p] % 2 = 1 /\ s[p] = r[p] + 1
    /\ status[p] = "relay"  => r[p] > 0 /\ s[p] = r[p]

\* That message is under way, or it is the next one that z sends.
Carrier(w, r, s, z, t) ==
  /\ t % 2 = 1 /\ t =< 2 * Dist(w, z) + 1 /\ r[Succ[z]] < t /\ t =< s[z] + 1
  /\ t = s[z] + 1 => (status[z] = "asleep" /\ tid[z] = id[w]) \/ (status[z] = "second" /\ ntid[z] = id[w])

Explains(w, r, s, z, t) ==
  /\ w \in Node /\ r \in Counts /\ s \in Counts /\ z \in Node /\ t \in Nat /\ IsLargest(w)
  /\ Lanes(chan, r, s, z, t, id[w]) /\ Phases(r, s) /\ Carrier(w, r, s, z, t)

\* The rank counts upwards: every step raises the total of some node, which is at most 7N.
Total(r, s) == [p \in Node |-> r[p] + s[p]]
Totals == {f \in Counts : \E w, r, s, z, t : Explains(w, r, s, z, t) /\ f = Total(r, s)}

LEMMA LaneGrows ==
  ASSUME NEW c, NEW I, Net(c, I), NEW r \in Counts, NEW s \in Counts, NEW z, NEW t \in Nat, NEW top,
         Lanes(c, r, s, z, t, top), NEW p \in Node, NEW v \in I, v \in Nat, p = z /\ s[p] + 1 = t => v = top
  PROVE  Lanes(Sent(c, p, Succ[p], Elect(v)), r, [s EXCEPT ![p] = @ + 1], z, t, top)
<1>1. PICK x \in Messages : x = Elect(v) /\ x.type = "Elect" /\ x.id = v
  BY Elect(v) \in Messages DEF Elect, Messages
<1>2. \A q \in Node : /\ Out(Sent(c, p, Succ[p], x), q) = IF q = p THEN Append(Out(c, q), x) ELSE Out(c, q)
                      /\ Out(c, q) \in Seq(Messages) /\ Succ[q] \in Node
  BY Ring DEF Net, Out, Sent
<1> QED
  BY <1>1, <1>2 DEF Lanes, Counts

LEMMA FirstStep ==
  ASSUME Base, NEW w, NEW r, NEW s, NEW z, NEW t, Explains(w, r, s, z, t), NEW p \in Node, Start(p)
  PROVE  LET s2 == [s EXCEPT ![p] = @ + 1] IN Explains(w, r, s2, z, t)' /\ Exceeds(Node, Total(r, s2), Total(r, s))
<1>1. Net(chan, Identity) /\ tid[p] \in Identity /\ tid[p] \in Nat /\ (p = z /\ s[p] + 1 = t => tid[p] = id[w])
  BY Numbers DEF Explains, Start, Base, Types, Carrier
<1>2. Lanes(chan', r, [s EXCEPT ![p] = @ + 1], z, t, id[w])
  BY <1>1, LaneGrows DEF Explains, Start
<1> QED
  BY <1>2 DEF Explains, Start, Base, Types, Counts, Phases, Carrier, IsLargest, Exceeds, Total

LEMMA LaterStep ==
  ASSUME Base, NEW w, NEW r, NEW s, NEW z, NEW t, Explains(w, r, s, z, t), ~ Elected, ~ Elected',
         NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p), Receive(p, q, m)
  PROVE  \E r2, s2, y, u : Explains(w, r2, s2, y, u)' /\ Exceeds(Node, Total(r2, s2), Total(r, s))
<1> DEFINE c  == Received(chan, q, p, m)
           r2 == [r EXCEPT ![p] = @ + 1]
<1> w \in Node /\ r \in Counts /\ s \in Counts /\ z \in Node /\ t \in Nat
  BY DEF Explains
<1>1. Takes(p, q, m, c)
  BY Taking DEF Base
<1>2. /\ p = Succ[q] /\ \A a \in Node : Succ[a] \in Node /\ (Succ[a] = p => a = q)
      /\ Dist(w, q) \in Nat /\ Dist(w, z) \in Nat /\ (w # p => Dist(w, p) = Dist(w, q) + 1)
  BY <1>1, Ring, Cycle, OneStep DEF Dist
<1>3. /\ Lanes(c, r2, s, z, t, id[w]) /\ r2 \in Counts /\ m.type = "Elect" /\ r[p] < s[q]
      /\ q = z /\ r[p] + 1 = t => m.id = id[w]
  BY <1>1, <1>2, Channels DEF Explains, Lanes, Counts
<1>4. /\ Types /\ \A v \in Identity : v \in Nat /\ v =< id[w]
      /\ m.id \in Identity /\ id[w] \in Identity /\ Phases(r, s) /\ Carrier(w, r, s, z, t) /\ IsLargest(w)
  BY <1>1, Numbers DEF Base, Types, Explains, IsLargest, Identity
<1>5. PICK sends \in BOOLEAN, v \in Identity :
        /\ sends = (status[p] = "second" => ntid[p] >= tid[p] /\ ntid[p] >= m.id)
        /\ v = IF status[p] = "first" THEN Max(tid[p], m.id) ELSE IF status[p] = "second" THEN ntid[p] ELSE m.id
  BY <1>4 DEF Types, Max
<1>6. /\ m.id # id[p] /\ id' = id /\ status[p] \in {"first", "second", "relay"}
      /\ chan' = IF sends THEN Sent(c, p, Succ[p], Elect(v)) ELSE c
      /\ status'[p] = IF status[p] = "first" THEN "second"
                      ELSE IF status[p] = "second" /\ sends THEN "first" ELSE "relay"
      /\ status[p] = "first" => ntid'[p] = m.id
      /\ \A n \in Node \ {p} : status'[n] = status[n] /\ tid'[n] = tid[n] /\ ntid'[n] = ntid[n]
  BY <1>1, m.type = "Elect" /\ Types, <1>3, <1>4, <1>5, m = Elect(m.id)
     DEF Messages, Elect, Types, Elected, Receive, ReceiveFirst, ReceiveSecond, Relay, ReceiveLeader, Wins, Learns
\* If p takes the largest identity, it becomes the carrier.
<1>7. PICK y \in Node, u \in Nat :
        IF q = z /\ r[p] + 1 = t THEN y = p /\ u = (IF status[p] = "first" THEN t + 2 ELSE t) ELSE y = z /\ u = t
  OBVIOUS
<1> DEFINE s2 == IF sends THEN [s EXCEPT ![p] = @ + 1] ELSE s
<1>8. /\ r[Succ[p]] =< s[p] /\ Succ[p] \in Node
  BY <1>2, Channels DEF Explains, Lanes, Counts
<1>9. /\ Phases(r2, s2)' /\ s2 \in Counts /\ Exceeds(Node, Total(r2, s2), Total(r, s))
  BY <1>4, <1>5, <1>6 DEF Phases, Counts, Exceeds, Total
<1>10. /\ Carrier(w, r2, s2, y, u)' /\ (p = y /\ s[p] + 1 = u => v = id[w]) /\ ((y = z /\ u = t) \/ u > s[y])
  BY <1>2, <1>3, <1>4, <1>5, <1>6, <1>7, <1>8, tid[p] \in Identity DEF Phases, Carrier, Counts, Types
<1> HIDE DEF r2
<1>11. Lanes(c, r2, s, y, u, id[w])
  BY <1>2, <1>3, <1>10 DEF Lanes, Counts
<1>12. Lanes(chan', r2, s2, y, u, id[w])
  BY <1>1, <1>3, <1>4, <1>6, <1>10, <1>11, v \in Nat, LaneGrows
<1> HIDE DEF s2
<1>13. Explains(w, r2, s2, y, u)'
  BY <1>3, <1>4, <1>6, <1>9, <1>10, <1>12 DEF Explains, IsLargest
<1> QED
  BY <1>9, <1>13

LEMMA Counting ==
  ASSUME Base, ~ Elected, ~ Elected', Next, NEW f \in Totals PROVE \E g \in Totals' : Exceeds(Node, g, f)
<1>1. PICK w, r, s, z, t : Explains(w, r, s, z, t)' /\ Exceeds(Node, Total(r, s), f)
  BY FirstStep, LaterStep DEF Totals, Next
<1> QED
  BY <1>1, Total(r, s) \in Counts, Total(r, s) \in Totals' DEF Totals, Explains, Total, Counts

LEMMA Bounded == ASSUME Base, ~ Elected PROVE Totals \subseteq [Node -> 0..(7 * N)]
<1> SUFFICES ASSUME NEW w, NEW r, NEW s, NEW z, NEW t, Explains(w, r, s, z, t)
             PROVE  Total(r, s) \in [Node -> 0..(7 * N)]
  BY DEF Totals
<1>1. PICK b \in Node : r[b] =< 2 * N /\ r \in Counts /\ s \in Counts
  BY Ring, r[Succ[z]] =< 2 * N DEF Explains, Carrier, Counts
<1>2. \A p \in Node : s[p] =< r[p] + 1 /\ r[Succ[p]] =< s[p]
  BY Ring, Channels DEF Explains, Lanes, Phases, Counts, Base, Types, Elected
<1>3. \A p \in Node : Succ[p] # b => Dist(b, Succ[p]) = Dist(b, p) + 1
  BY Ring, Cycle, OneStep DEF Dist
<1>4. PICK C \in SUBSET Node : C = {p \in Node : r[p] =< r[b] + Dist(b, p)}
  OBVIOUS
<1>5. b \in C /\ \A p \in C : Succ[p] \in C
  BY <1>1, <1>2, <1>3, <1>4, Ring DEF Counts
<1>6. C = Node
  BY <1>5, RingAssumption, RingInduction
<1> QED
  BY <1>1, <1>2, <1>4, <1>6, Ring DEF Total, Counts

LEMMA NeverStuck == Base /\ ~ Elected /\ Totals # {} /\ Started => ~ \A q \in Node : Out(chan, q) = << >>
<1> SUFFICES ASSUME Base, ~ Elected, Started, \A q \in Node : Out(chan, q) = << >>,
                    NEW w, NEW r, NEW s, NEW z, NEW t, Explains(w, r, s, z, t)
             PROVE  FALSE
  BY DEF Totals
<1>1. /\ r \in Counts /\ s \in Counts /\ z \in Node
      /\ \A p \in Node : Succ[p] \in Node /\ r[Succ[p]] = s[p] /\ s[p] >= r[p] /\ (Awake(p) <=> s[p] > 0)
  BY Ring DEF Explains, Lanes, Phases, Counts, Base, Types, Elected, Awake
\* Around the ring the counts never fall, so they are all the same.
<1>2. ASSUME NEW a \in Node PROVE \A p \in Node : r[p] >= s[a]
  <2>1. PICK C \in SUBSET Node : C = {p \in Node : r[p] >= s[a]}
    OBVIOUS
  <2> QED
    BY <1>1, <2>1, Succ[a] \in C /\ \A p \in C : Succ[p] \in C, C = Node, RingAssumption, RingInduction DEF Counts
<1>3. r[z] > 0 /\ r[z] >= s[z] /\ r[Succ[z]] = s[z]
  BY <1>1, <1>2 DEF Started, Awake, Counts
<1> QED
  BY <1>3, status[z] \in {"asleep", "second"} DEF Explains, Carrier, Phases, Counts

LEMMA ComesToRest == Spec /\ []~ Elected => [](Totals # {}) /\ <>[][FALSE]_vars
<1> DEFINE K    == 7 * N
           none == [p \in Node |-> 0]
<1>1. Init => \E w \in Node : Explains(w, none, none, w, 1) /\ Total(none, none) \in Counts
  BY Ring, LargestNode DEF Init, Explains, Counts, Lanes, Phases, Carrier, Out, NoMessages, Edges, Total
<1>2. (Init => Totals # {}) /\ (Base /\ ~ Elected => Totals \subseteq [Node -> 0..K])
  BY <1>1, Init => Total(none, none) \in Totals, Bounded DEF Totals
<1>3. Base /\ ~ Elected /\ ~ Elected' /\ [Next]_vars =>
        /\ [\A f \in Totals : \E g \in Totals' : Exceeds(Node, g, f)]_vars /\ [vars' # vars]_Totals
        /\ Totals # {} => (Totals # {})'
  BY Counting, UNCHANGED vars => UNCHANGED Totals DEF vars, Totals, Explains, Phases, Carrier, IsLargest
<1>4. /\ <>[](Totals \subseteq [Node -> 0..K] /\ Totals # {})
      /\ <>[][\A f \in Totals : \E g \in Totals' : Exceeds(Node, g, f)]_vars /\ <>[][vars' # vars]_Totals
      => <>[][FALSE]_vars
  BY IsFiniteSet(Node) /\ K \in Nat, Ring, CountsRunOut
<1> QED
  BY <1>2, <1>3, <1>4, AlwaysBase, PTL DEF Spec

LEMMA AtRest == FairSpec /\ <>[][FALSE]_vars => <>[](\A q \in Node : Out(chan, q) = << >>)
<1>1. ASSUME NEW q \in Node PROVE FairSpec /\ <>[][FALSE]_vars => <>[](Out(chan, q) = << >>)
  <2>1. FairSpec /\ <>[](Out(chan, q) # << >>) => []<><<Deliver(Succ[q], q)>>_vars
    BY Ring, Served
  <2>2. Out(chan, q) # << >> \/ (Out(chan, q) = << >> /\ (UNCHANGED vars => (Out(chan, q) = << >>)'))
    BY DEF vars
  <2> QED
    BY <2>1, <2>2, PTL
<1> QED
  BY <1>1, Ring, EventuallyAll

THEOREM Elects == FairSpec => EveryoneLearns
  BY AlwaysBase, StaysStarted, ComesToRest, AtRest, NeverStuck, AllLearn, PTL DEF FairSpec, Spec, EveryoneLearns
=============================================================================
