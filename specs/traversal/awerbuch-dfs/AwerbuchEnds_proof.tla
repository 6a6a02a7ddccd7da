------------------------- MODULE AwerbuchEnds_proof -------------------------
(***************************************************************************)
(* Once the root has started, it will be done, in any finite connected     *)
(* graph.                                                                  *)
(*                                                                         *)
(* Until then the token is held or under way, and a node that waits for an *)
(* Ack has a message under way. So a step is enabled. TraversalEnds_proof  *)
(* shows that there are only finitely many steps.                          *)
(***************************************************************************)
EXTENDS AwerbuchTree_proof, TraversalEnds_proof

Move == \E p \in Node : Proceed(p)

\* The token is not lost; an awaited neighbour has yet to get the Visit, or has answered it; nothing else is sent.
Alive ==
  /\ Seen(Root) => Over \/ \E p \in Node : Has(p)
  /\ \A p, q \in Node : q \in awaited[p] => Pending(p, q, Visit) > 0 \/ Pending(q, p, Ack) > 0
  /\ \A a, b, m : Pending(a, b, m) > 0 => m \in {Token, Visit, Ack}

\* The rank is Measure(Path): the unvisited nodes, the unknown neighbours, the path from the root to the token, and
\* the messages under way, in this order.
Progress == Advances(Path) /\ Alive' /\ (Seen(Root) => Seen(Root)')

LEMMA Basics ==
  Inv => /\ Connects /\ Types /\ Tree /\ IsNetwork(chan, Links) /\ Path \subseteq Node
         /\ awaited \in [Node -> SUBSET Node] /\ \A p \in Node : status[p] = "holding" => Seen(p)
  BY DEF Inv, Connects, At, Search, Path

LEMMA Stepping == Inv /\ Alive /\ Next => Progress
<1> HAVE Inv /\ Alive /\ Next
<1> Token.type = "Token" /\ Visit.type = "Visit" /\ Ack.type = "Ack" /\ \A a, b, m : Pending(a, b, m) \in Nat
  BY Basics, PendingType DEF Token, Visit, Ack
<1> USE Basics DEF Types, Seen, Pending, One, Progress, Advances, Learns, Alive, Adds, Tells, Over
\* The token visits a new node, or goes to a new neighbour.
<1>1. ASSUME NEW p \in Node, Start(p) PROVE Progress
  BY <1>1, Broadcasting, Adds(chan, chan', p, neighbours[p], Visit) DEF Start, Begins, Has
<1>2. ASSUME NEW p \in Node, NEW q \in Open(p), PassToken(p, q) PROVE Progress
  BY <1>2, IsLink, CountSent, Pending(p, q, Token)' > 0 DEF PassToken, Passes, Open, Has
<1>3. ASSUME NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p),
             ReceiveToken(p, q, m) \/ ReceiveVisit(p, q, m) \/ ReceiveAck(p, q, m)
      PROVE  Progress
  <2> DEFINE c == Received(chan, q, p, m)
  <2> /\ Pending(q, p, m) > 0 /\ p \in neighbours[q] /\ IsNetwork(c, Links) /\ m \in {Token, Visit, Ack}
      /\ \A a, b, x : Count(c, a, b, x) = Pending(a, b, x) - One(a = q /\ b = p /\ x = m)
    BY Taking
  <2> USE <1>3 DEF ReceiveToken, ReceiveVisit, ReceiveAck, Takes
  <2>1. CASE m = Token /\ ~ Seen(p)
    BY <2>1, Broadcasting, Adds(c, chan', p, neighbours[p] \ {q}, Visit) DEF Has
  \* Any other receipt lowers the weight of an edge, since a Visit weighs more than its Ack.
  <2>2. CASE m # Token \/ Seen(p)
    <3>1. \A a, b, x : Pending(a, b, x)' = Count(c, a, b, x) + One(m = Visit /\ a = p /\ b = q /\ x = Ack)
      BY <2>2, IsLink, CountSent
    <3>2. (Weight(q, p)' # Weight(q, p) \/ Weight(p, q)' # Weight(p, q)) /\ Drains
      BY <3>1 DEF Drains, Weight, Visit, Ack
    <3> QED
      BY <2>2, <3>1, <3>2, \A x \in Node : Has(x)' <=> Has(x), PathStays DEF Has
  <2> QED
    BY <2>1, <2>2
\* A node that returns the token leaves the path.
<1>4. ASSUME NEW p \in Node, ReturnToken(p) PROVE Progress
  <2> USE <1>4 DEF ReturnToken, Returns
  <2>1. Seen(p) /\ \A a, b \in Node : Pending(a, b, Token) = 0 /\ (status[a] = "holding" => a = p)
    BY DEF Inv, Search
  <2>2. \A a, b, x : Pending(a, b, x)' = Pending(a, b, x) + One(p # Root /\ a = p /\ b = parent[p] /\ x = Token)
    BY <2>1, IsLink, CountSent
  <2>3. Has(p) /\ \A x \in Node : Has(x)' <=> p # Root /\ x = parent[p]
    BY <2>1, <2>2 DEF Has
  <2> QED
    BY <2>1, <2>2, <2>3, PathShrinks
<1> QED
  BY ONLY Next, <1>1, <1>2, <1>3, <1>4 DEF Next, Proceed

LEMMA Stuttering == UNCHANGED vars => UNCHANGED Measure(Path) /\ (Alive => Alive') /\ (Seen(Root) => Seen(Root)')
  BY DEF vars, Measure, Seen, Load, Weight, Pending, Alive, Over, Path, Has, Above

LEMMA CanMove == Inv /\ Alive /\ Seen(Root) /\ ~ Over => ENABLED <<Move>>_vars
<1> DEFINE Ready(p) == \/ status[p] = "holding" /\ awaited[p] = {}
                       \/ \E q \in Node : \E m \in Arriving(chan, q, p) : m.type \in {"Token", "Visit", "Ack"}
<1>1. Inv /\ Alive /\ Seen(Root) /\ ~ Over => \E p \in Node : Ready(p)
  BY Basics, CountType DEF Alive, Has, Pending, Token, Visit, Ack
<1>2. Inv /\ Alive /\ (\E p \in Node : Ready(p)) => ENABLED (Inv /\ Alive /\ Move)
  BY ExpandENABLED DEF Move, Proceed, ReceiveToken, ReceiveVisit, ReceiveAck, Tells, Takes, PassToken, Passes,
                       ReturnToken, Returns
<1>3. Inv /\ Alive /\ Move => <<Move>>_vars
  BY Stepping, Stuttering, AdvancingChanges DEF Progress, Move, Next
<1> QED
  BY <1>1, <1>2, <1>3, ENABLEDaxioms

THEOREM Terminates == FairSpec => Completion
<1>1. (Init => Alive) /\ (Move => Next) /\ (Inv => Connects /\ Path \subseteq Node /\ (Visited # {} => Seen(Root)))
  BY AtFirst, Basics DEF Init, CommonInit, Move, Next, Types, Visited, Seen, Alive
<1>2. [](Connects /\ Path \subseteq Node) /\ [][Advances(Path)]_(Measure(Path)) => <>[][FALSE]_(Measure(Path))
  BY ComesToRest
<1>3. Advances(Path) => ~ UNCHANGED Measure(Path)
  BY AdvancingChanges
<1> QED
  BY <1>1, <1>2, <1>3, Stepping, Stuttering, CanMove, AlwaysInv, PTL
     DEF FairSpec, Spec, Fairness, Move, Progress, Completion
=============================================================================
