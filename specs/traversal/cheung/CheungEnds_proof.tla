-------------------------- MODULE CheungEnds_proof --------------------------
(***************************************************************************)
(* Once the root has started, it will be done, in any finite connected     *)
(* graph.                                                                  *)
(*                                                                         *)
(* Until then the token is held or under way, so that a step is enabled.   *)
(* TraversalEnds_proof shows that there are only finitely many steps.      *)
(***************************************************************************)
EXTENDS CheungTree_proof, TraversalEnds_proof

Move == \E p \in Node : Proceed(p)

\* The token is not lost.
Alive == Seen(Root) => Over \/ \E p \in Node : Has(p)

\* The rank is Measure(Path): the unvisited nodes, the unknown neighbours, the path from the root to the token, and
\* the messages under way, in this order.
Progress == Advances(Path) /\ Alive' /\ Seen(Root)'

LEMMA Basics == Inv => Connects /\ Types /\ Tree /\ IsNetwork(chan, Links) /\ Path \subseteq Node
  BY DEF Inv, Connects, At, Search, Path

LEMMA Stepping == Inv /\ Next => Progress
<1> HAVE Inv /\ Next
<1> USE Basics, PendingType DEF Types, Seen, Pending, One, Progress, Advances, Learns, Alive
\* The token visits a node or uses an edge for the first time, or else it just arrives.
<1>1. ASSUME NEW p \in Node, NEW q \in Node, NEW m \in Arriving(chan, q, p), ReceiveToken(p, q, m) PROVE Progress
  <2>1. m = Token /\ Seen(Root) /\ Pending(q, p, m) > 0
    BY Taking DEF Inv, Search
  <2>2. Seen(p) /\ q \notin known[p] => Pending(p, q, Token)' > 0
    BY <1>1, Taking, IsLink, CountSent DEF ReceiveToken
  <2>3. ~ (Seen(p) /\ q \notin known[p]) =>
          Weight(q, p)' # Weight(q, p) /\ Drains /\ \A x \in Node : Has(x)' => Has(x)
    BY <1>1, <2>1, Taking DEF ReceiveToken, Takes, Has, Drains, Weight, Token
  <2> QED
    BY <1>1, <2>1, <2>2, <2>3, PathStays, Has(p)' \/ Has(q)' DEF ReceiveToken, Takes, Has
<1>2. ASSUME NEW p \in Node, NEW q \in Open(p), PassToken(p, q) PROVE Progress
  BY <1>2, IsLink, CountSent, Pending(p, q, Token)' > 0, Seen(p) DEF PassToken, Passes, Open, Has, Inv, Search
\* A node that returns the token leaves the path.
<1>3. ASSUME NEW p \in Node, ReturnToken(p) PROVE Progress
  <2>1. Seen(p) /\ (\A a, b, x : Pending(a, b, x) = 0) /\ \A a \in Node : status[a] = "holding" => a = p
    BY <1>3 DEF Inv, Search, ReturnToken, Returns
  <2>2. Has(p) /\ \A x \in Node : Has(x)' <=> p # Root /\ x = parent[p]
    BY <1>3, <2>1, IsLink, CountSent, p # Root => Pending(p, parent[p], Token)' > 0 DEF Has, ReturnToken, Returns
  <2> QED
    BY <1>3, <2>1, <2>2, PathShrinks DEF Over, ReturnToken, Returns
<1> QED
  BY <1>1, <1>2, <1>3, \A p \in Node : Start(p) => Progress DEF Next, Proceed, Start, Begins, Has

LEMMA Stuttering == UNCHANGED vars => UNCHANGED Measure(Path) /\ (Alive => Alive') /\ (Seen(Root) => Seen(Root)')
  BY DEF vars, Measure, Seen, Load, Weight, Pending, Alive, Over, Path, Has, Above

LEMMA CanMove == Inv /\ Alive /\ Seen(Root) /\ ~ Over => ENABLED <<Move>>_vars
<1> DEFINE Ready(p) == status[p] = "holding" \/ \E q \in Node : Token \in Arriving(chan, q, p)
<1>1. Inv /\ Alive /\ Seen(Root) /\ ~ Over => \E p \in Node : Ready(p)
  BY Basics, CountType DEF Alive, Has, Pending
<1>2. Inv /\ (\E p \in Node : Ready(p)) => ENABLED (Inv /\ Move)
  BY ExpandENABLED DEF Move, Proceed, ReceiveToken, Takes, PassToken, Passes, ReturnToken, Returns
<1>3. Inv /\ Move => <<Move>>_vars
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
