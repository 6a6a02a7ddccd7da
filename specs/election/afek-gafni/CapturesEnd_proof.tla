------------------------- MODULE CapturesEnd_proof --------------------------
(***************************************************************************)
(* Once a node has started, every node learns the leader, for any number   *)
(* of nodes.                                                               *)
(*                                                                         *)
(* A candidate has at most one request under way, which is a Capture, a    *)
(* Challenge, a Concede and an Accept in this order. It asks again only    *)
(* when it has captured one more node. So the steps end.                   *)
(*                                                                         *)
(* A candidate loses its request, or gives up, only if another has a       *)
(* larger claim. In the end the one with the largest claim has therefore   *)
(* won, and its messages have told everyone.                               *)
(***************************************************************************)
EXTENDS AfekGafni_proof, OneCopy_proof, RunningOut_proof

own         == [p \in Node |-> OwnClaim(p)]
Beaten(o)   == \E r \in Node : Beats(own[r], own[o])
On(a, b, m) == In(chan, a, b, m)

Kinds    == {"Capture", "Challenge", "Concede", "Accept"}
Stage(m) == IF m.type = "Capture" THEN 1 ELSE IF m.type = "Challenge" THEN 2 ELSE IF m.type = "Concede" THEN 3 ELSE 4
Of(o, m) == m.type \in Kinds /\ m.claim.id = id[o]

\* What holds of a request of o that goes from a to b. It is for a node that o has not captured.
Fits(o, a, b, m) ==
  /\ m.claim = own[o] /\ status[o] \in {"waiting", "passive"} /\ captured[o] # {}
  /\ m.type = "Capture"   => a = o /\ b \notin captured[o]
  /\ m.type = "Challenge" => a \notin captured[o] /\ (b = o => status[o] = "passive")
  /\ m.type = "Concede"   => b \notin captured[o]
  /\ m.type = "Accept"    => b = o /\ a \notin captured[o]

\* A message is the announcement of its sender, or the request of some node.
Traffic ==
  \A a, b \in Node : \A m : On(a, b, m) =>
    /\ (m = Leader(id[a]) /\ status[a] \in {"elected", "passive"}) \/ \E o \in Node : Of(o, m)
    /\ \A o \in Node : Of(o, m) => Fits(o, a, b, m)
\* A node has at most one request under way.
OneEach ==
  \A o, a, b, c, d \in Node : \A m, x : On(a, b, m) /\ Of(o, m) /\ On(c, d, x) /\ Of(o, x) => a = c /\ b = d /\ m = x
\* The owner of a node has captured it or is about to, unless it has given up.
Owned ==
  \A o, x \in Node : owner[x] = o /\ status[o] # "passive" =>
    x \in captured[o] \/ \E m : On(x, o, m) /\ m.type = "Accept"
\* No node has heard of a claim that is larger than all real ones.
Heard == \A p \in Node : \E r \in Node : ~ Beats(claim[p], own[r])
\* A node that has started is beaten, or can go on, or has won, or has its request under way.
Alive ==
  \A o \in Node : captured[o] # {} =>
    \/ Beaten(o) \/ status[o] \in {"candidate", "elected"}
    \/ status[o] = "waiting" /\ \E a, b \in Node : \E m : On(a, b, m) /\ Of(o, m)
\* The announcement of a winner is on the way to each node that knows no leader.
Told == \A o, x \in Node : status[o] = "elected" /\ leader[x] = NONE => On(o, x, Leader(id[o]))
\* Only a node with an owner has captured any, and some node has as soon as one has started.
Begun ==
  /\ DOMAIN leader = Node /\ \A p \in Node : owner[p] = NONE => captured[p] = {}
  /\ Started => \E r \in Node : captured[r] # {}

More  == IsSingle(chan, Edges) /\ Traffic /\ OneEach /\ Owned /\ Heard /\ Alive /\ Told /\ Begun
Whole == Inv /\ More

\* What o may do before it captures another node: 0 is to ask or win, 1 to 4 are the stages, and 5 is to tell x.
Left(o, x, k) ==
  \/ status[o] = "candidate"
  \/ k = 5 /\ On(o, x, Leader(id[o]))
  \/ k < 5 /\ \E a, b \in Node : \E m : On(a, b, m) /\ Of(o, m) /\ Stage(m) =< k

Gains   == (\A n \in Node : captured[n] \subseteq captured'[n]) /\ \E n, x \in Node : x \in captured'[n] \ captured[n]
NoMore  == captured' = captured /\ \A o, x \in Node, k \in 0..5 : Left(o, x, k)' => Left(o, x, k)
Uses(o, x, k) == k \in 0..5 /\ Left(o, x, k) /\ ~ Left(o, x, k)'
Spends  == NoMore /\ \E o, x \in Node : \E k : Uses(o, x, k)

LEMMA Fields ==
  /\ \A i : Leader(i).type = "Leader" /\ Leader(i).id = i
  /\ NONE \notin Node /\ NONE \notin Nat /\ \A a, b \in Node : <<a, b>> \in Edges <=> a # b
  BY NodeAssumption, NoneAssumption DEF Leader, Edges

LEMMA Order ==
  /\ \A a, b \in AnyClaim : a = b <=> ~ Beats(a, b) /\ ~ Beats(b, a)
  /\ \A a, b, c \in AnyClaim : Beats(a, c) => Beats(a, b) \/ Beats(b, c)
  /\ \A a, b \in AnyClaim : ~ (Beats(a, b) /\ Beats(b, a))
  BY DEF AnyClaim, Beats

LEMMA Sizes ==
  ASSUME NEW S \in SUBSET Node
  PROVE  IsFiniteSet(S) /\ Cardinality(S) \in Nat /\ (Cardinality(S) = 0 <=> S = {})
  BY NodeAssumption, FS_Subset, FS_CardinalityType, FS_EmptySet

LEMMA OwnClaims ==
  Types => \A p \in Node : own[p] \in AnyClaim /\ own[p].id = id[p] /\ (own[p].level = 0 <=> captured[p] = {})
  BY Sizes DEF Types, own, OwnClaim, AnyClaim

LEMMA SameClaims == id' = id /\ captured' = captured => own' = own /\ \A o : Beaten(o)' <=> Beaten(o)
  BY DEF own, OwnClaim, Beaten

\* A node that captures another raises its own claim and no other.
LEMMA Capturing ==
  ASSUME Types, Heard, NEW p \in Node, NEW S \in SUBSET Node, captured[p] \subseteq S,
         captured' = [captured EXCEPT ![p] = S], UNCHANGED <<id, claim>>
  PROVE  Heard' /\ \A o \in Node \ {p} : own'[o] = own[o] /\ (Beaten(o) => Beaten(o)')
<1>1. Cardinality(captured[p]) =< Cardinality(S) /\ Cardinality(captured[p]) \in Nat /\ Cardinality(S) \in Nat
  BY Sizes, FS_Subset
<1>2. own'[p] \in AnyClaim /\ ~ Beats(own[p], own'[p]) /\ \A o \in Node \ {p} : own'[o] = own[o]
  BY <1>1 DEF Types, own, OwnClaim, AnyClaim, Beats
<1>3. \A o \in Node : own[o] \in AnyClaim /\ claim[o] \in AnyClaim
  BY OwnClaims DEF Types
<1> QED
  BY <1>2, <1>3, Order DEF Heard, Beaten

LEMMA Starting == ASSUME Whole, NEW p \in Node, Start(p) PROVE More' /\ Gains
<1> USE Fields DEF Whole, More, Start, On, Of
<1>1. Types /\ captured[p] = {}
  BY DEF Inv, Nodes, Begun
<1>2. Heard' /\ \A o \in Node \ {p} : own'[o] = own[o] /\ (Beaten(o) => Beaten(o)')
  BY <1>1, {p} \in SUBSET Node, Capturing
<1> QED
  BY <1>1, <1>2 DEF Types, Traffic, OneEach, Fits, Owned, Alive, Told, Begun, Gains

LEMMA Asking == ASSUME Whole, NEW p \in Node, NEW q \in Node, Ask(p, q) PROVE More' /\ Spends
<1> USE Fields DEF Whole, More, Ask, On, Of
<1>1. Types /\ p \in captured[p] /\ \A a, b \in Node : \A m : On(a, b, m) => ~ Of(p, m)
  BY DEF Inv, Nodes, Traffic, Fits
<1>2. PICK x : x = Capture(OwnClaim(p)) /\ x.type = "Capture" /\ x.claim = own[p] /\ Of(p, x)
  BY DEF Capture, own, OwnClaim, Kinds
<1>3. IsSingle(chan', Edges) /\ \A a, b, y : On(a, b, y)' <=> On(a, b, y) \/ (a = p /\ b = q /\ y = x)
  BY <1>1, <1>2, <<p, q>> \in Edges, ~ On(p, q, x), SingleSent
<1>4. Alive' /\ NoMore /\ Uses(p, p, 0)
  BY <1>1, <1>2, <1>3, SameClaims, On(p, q, x)' DEF Types, Alive, NoMore, Uses, Left, Stage
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, SameClaims DEF Types, Traffic, OneEach, Fits, Owned, Heard, Told, Begun, Spends

LEMMA Winning == ASSUME Whole, NEW p \in Node, Win(p) PROVE More' /\ Spends
<1> USE Fields DEF Whole, More, Win, On, Of, Kinds
<1> DEFINE x == Leader(id[p])
<1>1. Types /\ DOMAIN leader = Node /\ \A a, b \in Node : \A m : On(a, b, m) => ~ Of(p, m) /\ ~ On(p, b, x)
  BY DEF Inv, Traffic, Fits, Begun
<1>2. IsSingle(chan', Edges) /\ \A a, b, y : On(a, b, y)' <=> On(a, b, y) \/ (a = p /\ b \in Node \ {p} /\ y = x)
  BY <1>1, \A q \in Node \ {p} : <<p, q>> \in Edges /\ ~ On(p, q, x), SingleSentToAll
<1> QED
  BY <1>1, <1>2, SameClaims, NoMore /\ Uses(p, p, 0)
     DEF Types, Traffic, OneEach, Fits, Owned, Alive, Heard, Told, Begun, Spends, NoMore, Uses, Left, Stage

LEMMA Learning ==
  ASSUME Whole, NEW p \in Node, NEW q \in Node, NEW m, On(q, p, m), ReceiveLeader(p, q, m) PROVE More' /\ Spends
<1> USE Fields DEF Whole, More, ReceiveLeader, On, Of, Kinds
<1>1. Types /\ DOMAIN leader = Node /\ m = Leader(id[q]) /\ status[q] # "candidate"
  BY DEF Inv, Traffic, Begun
<1>2. IsSingle(chan', Edges) /\ \A a, b, y : On(a, b, y)' <=> On(a, b, y) /\ ~ (a = q /\ b = p /\ y = m)
  BY SingleReceived
<1> QED
  BY <1>1, <1>2, SameClaims, NoMore /\ Uses(q, p, 5)
     DEF Types, Traffic, OneEach, Fits, Owned, Alive, Heard, Told, Begun, Started, Spends, NoMore, Uses, Left

LEMMA Taking ==
  ASSUME More, NEW o \in Node, NEW p \in Node, NEW q \in Node, NEW m, On(q, p, m), Of(o, m)
  PROVE  /\ IsSingle(Received(chan, q, p, m), Edges)
         /\ \A a, b \in Node : \A y : In(Received(chan, q, p, m), a, b, y) <=> On(a, b, y) /\ ~ Of(o, y)
<1>1. /\ IsSingle(Received(chan, q, p, m), Edges)
      /\ \A a, b, y : In(Received(chan, q, p, m), a, b, y) <=> On(a, b, y) /\ ~ (a = q /\ b = p /\ y = m)
  BY SingleReceived DEF More, On
<1> QED
  BY <1>1 DEF More, OneEach

LEMMA Accepting ==
  ASSUME Whole, NEW p \in Node, NEW q \in Node, NEW m, On(q, p, m), Of(p, m), ReceiveAccept(p, q, m),
         status[p] = "waiting"
  PROVE  More' /\ Gains
<1>1. IsSingle(chan', Edges) /\ \A a, b \in Node : \A y : On(a, b, y)' <=> On(a, b, y) /\ ~ Of(p, y)
  BY Taking DEF Whole, ReceiveAccept, On
<1> USE Fields DEF Whole, More, ReceiveAccept, On, Of, Kinds
<1>2. Types /\ q \notin captured[p] /\ captured[p] # {} /\ captured[p] \cup {q} \in SUBSET Node
  BY DEF Inv, Types, Traffic, Fits
<1>3. Heard' /\ \A o \in Node \ {p} : own'[o] = own[o] /\ (Beaten(o) => Beaten(o)')
  BY <1>2, Capturing
<1>4. \A o, x \in Node : \A y : On(x, o, y) /\ y.type = "Accept" /\ Of(p, y) => x = q /\ o = p
  BY DEF OneEach
<1> QED
  BY <1>1, <1>2, <1>3, <1>4 DEF Types, Traffic, OneEach, Fits, Owned, Alive, Told, Begun, Gains

\* In all other steps p takes the request m of o, and may send it on to r as x.
Handles(o, p, q, m, sends, r, x) ==
  /\ UNCHANGED <<id, captured, leader>>
  /\ \A n \in Node :
       /\ status'[n] = status[n] \/ (status'[n] = "passive" /\ (captured[n] # {} => Beaten(n)))
       /\ claim'[n] \in {claim[n], own[o]}
       /\ owner'[n] = owner[n] \/ (owner'[n] = o /\ sends /\ n = p /\ x.type = "Accept")
  /\ m.type = "Accept" => status[o] = "passive"
  /\ IF sends THEN /\ r \in Node \ {p} /\ chan' = Sent(Received(chan, q, p, m), p, r, x)
                   /\ Of(o, x) /\ Fits(o, p, r, x) /\ Stage(x) > Stage(m)
              ELSE chan' = Received(chan, q, p, m) /\ Beaten(o)

LEMMA Handling ==
  ASSUME Types, More, NEW o \in Node, NEW p \in Node, NEW q \in Node, NEW m, On(q, p, m), Of(o, m),
         NEW sends \in BOOLEAN, NEW r, NEW x, Handles(o, p, q, m, sends, r, x)
  PROVE  More' /\ Spends
<1> DEFINE c == Received(chan, q, p, m)
<1>1. IsSingle(c, Edges) /\ \A a, b \in Node : \A y : In(c, a, b, y) <=> On(a, b, y) /\ ~ Of(o, y)
  BY Taking
<1>2. /\ IsSingle(chan', Edges)
      /\ \A a, b \in Node : \A y : On(a, b, y)' <=> (On(a, b, y) /\ ~ Of(o, y)) \/ (sends /\ a = p /\ b = r /\ y = x)
  BY <1>1, Fields, sends => <<p, r>> \in Edges /\ ~ In(c, p, r, x), SingleSent DEF Handles, On
<1>3. /\ own' = own /\ \A n : Beaten(n)' <=> Beaten(n)
      /\ Fits(o, q, p, m) /\ \A a, b \in Node : id[a] = id[b] => a = b
  BY SameClaims DEF Handles, More, Traffic, Types
<1>4. \A a, b \in Node : \A y : On(a, b, y) /\ Of(o, y) => y = m
  BY DEF More, OneEach
<1>5. ~ Beats(own[o], own[o])
  BY OwnClaims, Order
<1> USE <1>2, <1>3, Fields DEF More, Handles, Of, Kinds
<1>6. \A a, b \in Node : \A y : On(a, b, y) /\ Of(o, y) /\ y.type = "Accept" => status[b] = "passive"
  BY <1>4 DEF Traffic, Fits
<1>7. NoMore /\ Uses(o, o, Stage(m))
  BY <1>4, \A y : Stage(y) \in 1..4, status[o] # "candidate" DEF NoMore, Uses, Left, Stage, Fits
<1>8. OneEach'
  BY DEF OneEach
<1>9. Alive'
  BY DEF Alive
<1>10. Traffic'
  BY DEF Traffic, Fits
<1> QED
  BY <1>5, <1>6, <1>7, <1>8, <1>9, <1>10 DEF Fits, Owned, Heard, Told, Begun, Spends

LEMMA Requesting ==
  ASSUME Whole, NEW p \in Node, NEW q \in Node, NEW m, On(q, p, m),
         ReceiveCapture(p, q, m) \/ ReceiveChallenge(p, q, m) \/ ReceiveConcede(p, q, m) \/ ReceiveAccept(p, q, m)
  PROVE  More' /\ (Gains \/ Spends)
<1>1. Types /\ Nodes /\ More /\ Justified(q, p, m) /\ p # q
  BY Receiving DEF Whole, Inv, Messages, On, In
<1>2. PICK o \in Node : Of(o, m) /\ Fits(o, q, p, m)
  BY <1>1, Fields DEF More, Traffic, ReceiveCapture, ReceiveChallenge, ReceiveConcede, ReceiveAccept
<1>3. /\ \A n \in Node : n # o /\ ~ Beats(own[n], own[o]) => Beaten(n)
      /\ Beats(claim[p], own[o]) \/ Beats(own[p], own[o]) => Beaten(o)
      /\ ~ Beats(own[o], claim[p]) /\ own[o] # claim[p] => Beaten(o)
      /\ status[o] = "passive" => Beaten(o)
      /\ own[p] = OwnClaim(p)
  <2>1. \A n \in Node : own[n] \in AnyClaim /\ claim[n] \in AnyClaim /\ (n # o => own[n] # own[o])
    BY <1>1, OwnClaims DEF Types
  <2>2. own[p] = OwnClaim(p) /\ (status[o] = "passive" => Beaten(o))
    BY <1>1, <1>2 DEF own, More, Alive, Fits
  <2> QED
    BY <1>1, <2>1, <2>2, Order DEF More, Heard, Beaten
<1>4. \A sends \in BOOLEAN : \A r, x : Handles(o, p, q, m, sends, r, x) => More' /\ Spends
  BY <1>1, <1>2, Handling
<1> DEFINE Drops == Handles(o, p, q, m, FALSE, p, m)
           Sends(r, x) == Handles(o, p, q, m, TRUE, r, x)
<1> USE <1>1, <1>2, <1>3, Fields DEF Of, Kinds, Stage
<1>5. ASSUME ReceiveCapture(p, q, m) PROVE Drops \/ Sends(q, Accept(m.claim)) \/ Sends(owner[p], Challenge(m.claim))
  <2>1. \A y : On(p, o, y) /\ y.type = "Accept" => Of(o, y)
    BY DEF More, Traffic, Fits
  <2>2. (owner[p] = o => status[o] = "passive") /\ (owner[p] = NONE => captured[p] = {})
    BY <1>5, <2>1 DEF More, Owned, OneEach, Begun, Fits, ReceiveCapture
  <2> QED
    BY <1>5, <2>2 DEF ReceiveCapture, Handles, Fits, Types, Accept, Challenge
<1>6. ReceiveChallenge(p, q, m) => Drops \/ Sends(q, Concede(m.claim))
  BY DEF ReceiveChallenge, Handles, Fits, Types, Concede
<1>7. ASSUME ReceiveConcede(p, q, m) PROVE Drops \/ Sends(o, Accept(m.claim))
  <2>1. ~ Beats(m.claim, claim[p]) /\ (m.claim = claim[p] => rival[p] = o /\ o # p)
    BY <1>7 DEF ReceiveConcede, Justified, Disputed, Nodes, Types
  <2> QED
    BY <1>7, <2>1 DEF ReceiveConcede, Handles, Fits, Types, Accept
<1>8. ReceiveAccept(p, q, m) => Drops \/ (o = p /\ status[p] = "waiting")
  BY DEF ReceiveAccept, Handles, Fits
<1> HIDE DEF Of, Stage
<1> QED
  BY <1>4, <1>5, <1>6, <1>7, <1>8, Accepting

LEMMA Stepping == Whole /\ Next => Whole' /\ (Gains \/ Spends)
  BY OwnStep, Receipt, Starting, Asking, Winning, Learning, Requesting DEF Whole, Next, GoOn, On, In

LEMMA Resting == UNCHANGED vars => (Whole => Whole') /\ NoMore /\ ~ Gains /\ ~ Spends
  BY SameClaims DEF vars, Whole, Inv, Types, Nodes, Messages, Justified, Disputed, Holds, Taken, More, Traffic, OneEach,
                    Owned, Heard, Alive, Told, Begun, Started, On, Of, Fits, NoMore, Gains, Spends, Uses, Left

LEMMA AlwaysWhole == Spec => []Whole
<1>1. Init => Inv
  BY ArrangementAssumption DEF Init, Inv, Types, Nodes, Taken, AnyClaim, Messages, Network, IsNetwork,
                               NoMessages, Arriving, EmptyBag, SetToBag, BagToSet
<1>2. Init /\ Inv => Heard
  BY FS_EmptySet, Init => \A p \in Node : claim[p] = own[p], Order DEF Init, own, OwnClaim, Inv, Types, Heard
<1>3. Init /\ Heard => More
  BY SingleAtFirst, Fields DEF Init, More, Traffic, OneEach, Owned, Alive, Told, Begun, Started, On
<1>4. Whole /\ [Next]_vars => Whole'
  BY Stepping, Resting
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, PTL DEF Spec, Whole

Can(p) == status[p] = "candidate" \/ \E q \in Node : Arriving(chan, q, p) # {}

LEMMA CanGoOn == ASSUME NEW p \in Node PROVE Whole /\ Can(p) => ENABLED <<GoOn(p)>>_vars
<1>1. Whole /\ Can(p) => \/ status[p] = "candidate" /\ (captured[p] = Node \/ \E q \in Node : q \notin captured[p])
                         \/ \E q \in Node : \E m \in Arriving(chan, q, p) : m.type \in Kinds \cup {"Leader"}
  BY Fields DEF Whole, Can, Inv, Types, More, Traffic, On, In, Of
<1>2. Whole /\ Can(p) => ENABLED (Whole /\ GoOn(p))
  BY <1>1, ExpandENABLED
     DEF Kinds, GoOn, Ask, Win, ReceiveCapture, ReceiveChallenge, ReceiveConcede, ReceiveAccept, ReceiveLeader
<1> QED
  BY <1>2, Stepping, Resting, Whole /\ GoOn(p) => <<GoOn(p)>>_vars, ENABLEDaxioms DEF Next

LEMMA AtTheEnd == Whole /\ Started /\ (\A p \in Node : ~ Can(p)) => EveryoneKnows
<1> HAVE Whole /\ Started /\ \A p \in Node : ~ Can(p)
<1>1. PICK f, g : \A p \in Node : f[p] = own[p].level /\ g[p] = own[p].id
  <2> WITNESS [p \in Node |-> own[p].level], [p \in Node |-> own[p].id]
  <2> QED
    OBVIOUS
<1>2. Node # {} /\ \A p \in Node : f[p] \in Nat /\ g[p] \in Nat /\ (f[p] = 0 <=> captured[p] = {})
  BY <1>1, OwnClaims DEF Whole, Inv, AnyClaim, Started
<1>3. PICK w \in Node : \A y \in Node : f[y] < f[w] \/ (f[y] = f[w] /\ g[y] =< g[w])
  BY <1>2, NodeAssumption, Highest
<1>4. captured[w] # {} /\ ~ Beaten(w)
  BY <1>1, <1>2, <1>3 DEF Whole, More, Begun, Beaten, Beats
<1> QED
  BY <1>4 DEF Whole, More, Alive, Told, Can, On, In, EveryoneKnows

LEMMA StaysStarted == Whole /\ [Next]_vars /\ Started => Started'
  BY DEF Whole, Inv, Types, Started, Next, vars, GoOn, Start, Ask, Win,
         ReceiveCapture, ReceiveChallenge, ReceiveConcede, ReceiveAccept, ReceiveLeader

\* Every step captures a node, or uses up something that was left to do before the next capture.
Elects_Rank ==
  <<{<<o, x>> \in Node \X Node : x \notin captured[o]}, {<<o, x, k>> \in Node \X Node \X (0..5) : Left(o, x, k)}>>

Elects_Helpful == \E p \in Node : Can(p) /\ GoOn(p)

THEOREM Elects == FairSpec => EveryoneLearns
  BY AlwaysWhole, Stepping, Resting, StaysStarted, CanGoOn, AtTheEnd, NodeAssumption
     DEF Next, Gains, Spends, NoMore, Uses, Can, vars
=============================================================================
