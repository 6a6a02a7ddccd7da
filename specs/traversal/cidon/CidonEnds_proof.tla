-------------------------- MODULE CidonEnds_proof ---------------------------
(***************************************************************************)
(* Once the root has started, it will be done, in any finite connected     *)
(* graph.                                                                  *)
(*                                                                         *)
(* A node that has sent the token to a visited neighbour will hear from    *)
(* it, since that neighbour has told everybody. So until the end some node *)
(* holds the token, or a message is under way that makes one hold it.      *)
(* TraversalEnds_proof shows that there are only finitely many steps.      *)
(***************************************************************************)
EXTENDS Cidon_proof, TraversalEnds_proof

Move == \E p \in Node : Proceed(p)

Says(q, p) == Pending(q, p, Token) > 0 \/ Pending(q, p, Visit) > 0

\* Node p has passed the token to q, and a message is under way that makes one of the two hold it.
WillHold(p, q) == last[p] = q /\ p # q /\ (Says(q, p) \/ (Pending(p, q, Token) > 0 /\ ~ Seen(q)))

Alive ==
  /\ \A a, b, m : Pending(a, b, m) > 0 => m \in {Token, Visit}
  \* A holder has not returned the token, and every other visited node has sent it.
  /\ \A p \in Node : IF status[p] = "holding" THEN last[p] # p ELSE Seen(p) => last[p] # NONE
  \* Who has sent the token has told all its neighbours, and knows the receiver.
  /\ \A p, q \in Node : /\ last[q] # NONE /\ p \in neighbours[q] => q \in known[p] \/ Says(q, p)
                        /\ last[p] = q /\ p # q => q \in known[p]
  \* A parent waits for its child, and hears nothing from it, until the child returns the token.
  /\ \A p, q \in Node : parent[p] = q /\ p # Root =>
       p \in known[q] /\ (last[p] # p => last[q] = p /\ status[q] # "holding" /\ ~ Says(p, q))
  \* The token is not lost.
  /\ Seen(Root) => Over \/ (\E p \in Node : status[p] = "holding") \/ \E p, q \in Node : WillHold(p, q)

\* The rank is Measure(Unreturned): the unvisited nodes, the unknown neighbours, the nodes that have not returned the
\* token, and the messages under way, in this order.
Unreturned == {p \in Node : last[p] # p}
Progress   == Advances(Unreturned) /\ Alive' /\ (Seen(Root) => Seen(Root)')

LEMMA Basics ==
  Inv => /\ Connects /\ Unreturned \subseteq Node /\ Types /\ IsNetwork(chan, Links)
         /\ last \in [Node -> Node \cup {NONE}]
         /\ \A p \in Node : (status[p] = "holding" => Seen(p)) /\ (~ Seen(p) => last[p] = NONE)
         /\ \A p, q \in Node : status[p] = "holding" /\ status[q] = "holding" => p = q
         /\ \A p, q \in Node : Says(q, p) => Seen(q) /\ p # q
         /\ \A p, q \in Node : Pending(q, p, Token) > 0 /\ ~ Seen(p) => last[q] = p /\ status[q] # "holding"
  BY DEF Inv, Connects, Search, Says, Tries, Token, Unreturned

LEMMA Sending ==
  ASSUME Types, IsNetwork(chan, Links), NEW p \in Node, NEW r, NEW c,
         (c = Told(p, r) /\ r = p) \/ (c = Sent(Told(p, r), p, r, Token) /\ r \in neighbours[p])
  PROVE  \A a, b, m : Count(c, a, b, m) > 0 <=>
           \/ Pending(a, b, m) > 0
           \/ a = p /\ b \in neighbours[p] /\ IF b = r THEN m = Token ELSE m = Visit /\ b # parent[p] /\ last[p] = NONE
<1> DEFINE Q == neighbours[p] \ {parent[p], r}
<1>1. Adds(chan, SentToAll(chan, p, Q, Visit), p, Q, Visit)
  BY Broadcasting
<1>2. Adds(chan, Told(p, r), p, IF last[p] = NONE THEN Q ELSE {}, Visit)
  BY <1>1, PendingType DEF Adds, Told, Pending, One
<1>3. \A a, b, m :
        Count(c, a, b, m) = Count(Told(p, r), a, b, m) + One(r \in neighbours[p] /\ a = p /\ b = r /\ m = Token)
  BY <1>2, IsLink, CountSent, CountType DEF Adds, One, Types
<1> QED
  BY <1>2, <1>3, PendingType DEF Adds, Pending, One

LEMMA Stepping == Inv /\ Alive /\ Next => Progress
<1> HAVE Inv /\ Alive /\ Next
<1> Token.type = "Token" /\ Visit.type = "Visit" /\ \A a, b, m : Pending(a, b, m) \in Nat
  BY Basics, PendingType DEF Token, Visit
<1> USE Basics DEF Types, Seen, Pending, One, Progress, Advances, Learns, Unreturned, Alive, Says, WillHold, Over
<1>1. ASSUME NEW p \in Node, Start(p) PROVE Progress
  BY <1>1 DEF Start, Begins
\* A receipt sends nothing, so it lowers the weight of an edge.
<1>2. ASSUME NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p),
             ReceiveToken(p, q, m) \/ ReceiveVisit(p, q, m)
      PROVE  Progress
  <2> /\ Pending(q, p, m) > 0 /\ m \in {Token, Visit}
      /\ \A a, b, x : Pending(a, b, x)' = Pending(a, b, x) - One(a = q /\ b = p /\ x = m)
    BY <1>2, Taking DEF ReceiveToken, ReceiveVisit
  <2>1. Weight(q, p)' # Weight(q, p) /\ Drains
    BY DEF Drains, Weight, Visit
  <2> QED
    BY <1>2, <2>1, Advances(Unreturned), Alive' DEF ReceiveToken, ReceiveVisit, Takes
\* The token goes to a new neighbour, or p returns it, which it does only once.
<1>3. ASSUME NEW p \in Node, NEW r, (r \in Open(p) /\ PassToken(p, r)) \/ (r = parent[p] /\ ReturnToken(p))
      PROVE  Progress
  <2> USE <1>3 DEF PassToken, Passes, ReturnToken, Returns, Open
  <2>1. r \in Node /\ ((chan' = Told(p, r) /\ r = p) \/ (chan' = Sent(Told(p, r), p, r, Token) /\ r \in neighbours[p]))
    OBVIOUS
  <2>2. \A a, b, m : Pending(a, b, m)' > 0 <=>
          \/ Pending(a, b, m) > 0
          \/ a = p /\ b \in neighbours[p] /\ IF b = r THEN m = Token ELSE m = Visit /\ b # parent[p] /\ last[p] = NONE
    BY <2>1, Sending
  <2> QED
    BY <2>1, <2>2, Over' \/ WillHold(p, r)' \/ WillHold(r, p)', ReturnToken(p) => p \in Unreturned \ Unreturned'
<1> HIDE DEF Progress
<1> QED
  BY ONLY Next, <1>1, <1>2, <1>3 DEF Next, Proceed

LEMMA Stuttering ==
  UNCHANGED vars => UNCHANGED Measure(Unreturned) /\ (Alive => Alive') /\ (Seen(Root) => Seen(Root)')
  BY DEF vars, Measure, Seen, Load, Weight, Pending, Alive, Over, Unreturned, WillHold, Says

LEMMA CanMove == Inv /\ Alive /\ Seen(Root) /\ ~ Over => ENABLED <<Move>>_vars
<1> DEFINE Ready(p) ==
      status[p] = "holding" \/ \E q \in Node : \E m \in Arriving(chan, q, p) : m.type \in {"Token", "Visit"}
<1>1. Inv /\ Alive /\ Seen(Root) /\ ~ Over => \E p \in Node : Ready(p)
  BY CountType DEF Inv, Alive, WillHold, Says, Pending, Token, Visit
<1>2. Inv /\ Alive /\ (\E p \in Node : Ready(p)) => ENABLED (Inv /\ Alive /\ Move)
  BY ExpandENABLED DEF Move, Proceed, ReceiveToken, ReceiveVisit, Takes, PassToken, Passes, ReturnToken, Returns
<1>3. Inv /\ Alive /\ Move => <<Move>>_vars
  BY Stepping, Stuttering, AdvancingChanges DEF Progress, Move, Next
<1> QED
  BY <1>1, <1>2, <1>3, ENABLEDaxioms

THEOREM Terminates == FairSpec => Completion
<1>1. /\ (Init => Alive) /\ (Move => Next)
      /\ Inv => Connects /\ Unreturned \subseteq Node /\ (Visited # {} => Seen(Root))
  BY AtFirst, Basics DEF Init, CommonInit, Move, Next, Types, Visited, Seen, Alive
<1>2. [](Connects /\ Unreturned \subseteq Node) /\ [][Advances(Unreturned)]_(Measure(Unreturned))
        => <>[][FALSE]_(Measure(Unreturned))
  BY ComesToRest
<1>3. Advances(Unreturned) => ~ UNCHANGED Measure(Unreturned)
  BY AdvancingChanges
<1> QED
  BY <1>1, <1>2, <1>3, Stepping, Stuttering, CanMove, AlwaysInv, PTL
     DEF FairSpec, Spec, Fairness, Move, Progress, Completion
=============================================================================
