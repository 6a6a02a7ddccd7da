-------------------------- MODULE TokenComes_proof --------------------------
(***************************************************************************)
(* No process starves, however often the others ask, with or without the   *)
(* queue in the token.                                                     *)
(*                                                                         *)
(*   synod prove suzuki-kasami                                             *)
(*                                                                         *)
(* While p waits it sends nothing more, so its channels drain and          *)
(* everybody learns of its request. From then on the set Left(p) of those  *)
(* that may still enter before p never grows, and each entry removes one.  *)
(* Entries go on, because an idle process does not keep the token while it *)
(* knows of an open request, and a token under way arrives.                *)
(***************************************************************************)
EXTENDS SuzukiKasami_proof, ChannelSets_proof, RingGaps_proof, DistinctQueues_proof

\* The specification says this in a comment.
ASSUME NoneIsNoToken == NONE \notin Tokens

\* The part of Line that is taken from the ring, for the request numbers known and the token t.
Newcomers(p, known, t) ==
  SelectSeq(Around(p), LAMBDA q : known[q] > t.served[q] /\ \A i \in DOMAIN t.waiting : t.waiting[i] # q)

Counters == [Process -> RequestNumber \cup {0}]

\* This holds by the definition of SelectSeq. The kernel knows which elements it selects, but not in which order.
ASSUME SelectionKeepsOrder ==
  \A p \in Process, known \in Counters, t \in [served : Counters, waiting : {<< >>}] :
    \A k \in 1..(N - 1) :
      known[Around(p)[k]] > t.served[Around(p)[k]] => \E j \in 1..k : Head(Newcomers(p, known, t)) = Around(p)[j]

\* How far q stands behind p on the ring.
Hops(p, q) == Gap(N, Rank[p], Rank[q])

Asking(n)   == [type |-> "Request", number |-> n]
Carrying(t) == [type |-> "Token", token |-> t]

Types == mode \in [Process -> Modes] /\ asked \in [Process -> [Process -> Nat]] /\ HasSingleCopies(chan, Edges)

\* Only requests that were made are under way, and the last one until it is known.
Announced ==
  \A p, q \in Process :
    /\ \A m \in Arriving(chan, p, q) : m.type = "Token" \/ (m.type = "Request" /\ m.number \in 0..asked[p][p])
    /\ asked[q][p] = asked[p][p] \/ (asked[q][p] < asked[p][p] /\ Asking(asked[p][p]) \in Arriving(chan, p, q))

\* The only token is t. It is on the way from f to y, or y has it if f = y.
Located(f, y, t) ==
  /\ f \in Process /\ y \in Process /\ t \in Tokens /\ (f # y => Carrying(t) \in Arriving(chan, f, y))
  /\ DOMAIN token = Process /\ \A p \in Process : token[p] = IF p = y /\ f = y THEN t ELSE NONE
  /\ \A p, q \in Process : \A m \in Arriving(chan, p, q) :
       m.type = "Token" => f # y /\ p = f /\ q = y /\ m = Carrying(t)

\* The token shows a request as open exactly while its process waits, unless that one has the token.
Accounts(t) ==
  \A p \in Process : IF mode[p] = "idle" THEN t.served[p] = asked[p][p]
                     ELSE IF Has(p) THEN t.served[p] =< asked[p][p]
                     ELSE mode[p] = "requesting" /\ t.served[p] < asked[p][p]

\* Those in the token's queue are other processes that wait, each once.
Lined(y, t) ==
  /\ Distinct(t.waiting) /\ (~ Queued => t.waiting = << >>)
  /\ \A p \in Process : In(p, t.waiting) => p # y /\ mode[p] = "requesting"

\* The token rests with an idle process only while that one knows of nobody who waits.
Rests(y, t) == mode[y] = "idle" => Has(y) /\ t.waiting = << >> /\ \A p \in Process : asked[y][p] =< t.served[p]

State(f, y, t) == Types /\ Announced /\ Located(f, y, t) /\ Accounts(t) /\ Lined(y, t) /\ Rests(y, t)

Inv == \E f, y, t : State(f, y, t)

Wants(p)          == mode[p] = "requesting" /\ ~ Has(p)
EverybodyKnows(p) == Wants(p) /\ \A q \in Process : asked[q][p] = asked[p][p]

\* x may get the token t before p does, when y has it or is about to.
Ahead(x, p, y, t) ==
  /\ y # p
  /\ \/ x = y
     \/ IF Queued THEN \A i \in 1..Len(t.waiting) : t.waiting[i] = p => \E j \in 1..(i - 1) : t.waiting[j] = x
                  ELSE Hops(y, x) < Hops(y, p)

Left(p) == {x \in Others(p) : mode[x] # "critical" /\ \E f, y, t : Located(f, y, t) /\ Ahead(x, p, y, t)}

-----------------------------------------------------------------------------
\* The line in which a process that leaves puts the others.

LEMMA Basics ==
  /\ N \in Nat /\ \A p, q : <<p, q>> \in Edges <=> p \in Process /\ q \in Process /\ p # q
  /\ \A t \in Tokens : t # NONE /\ t.served \in [Process -> Nat] /\ t.waiting \in Seq(Process)
  /\ \A t : Carrying(t).type = "Token" /\ Carrying(t).token = t
  /\ \A n : Asking(n).type = "Request" /\ Asking(n).number = n
  BY ProcessAssumption, FS_CardinalityType, NoneIsNoToken DEF N, Edges, Tokens, Carrying, Asking

LEMMA AroundInOrder ==
  ASSUME NEW p \in Process
  PROVE  /\ Around(p) \in Seq(Process) /\ Len(Around(p)) = N - 1
         /\ \A i \in 1..(N - 1) : Around(p)[i] \in Process \ {p} /\ Hops(p, Around(p)[i]) = i
         /\ \A q \in Process \ {p} : Hops(p, q) \in 1..(N - 1) /\ Around(p)[Hops(p, q)] = q
<1> N \in Nat /\ Rank[p] \in 0..(N - 1) /\ Around(p) = [i \in 1..(N - 1) |-> Around(p)[i]]
  BY RankAssumption, Basics DEF Around
<1>1. ASSUME NEW i \in 1..(N - 1) PROVE Around(p)[i] \in Process /\ Rank[Around(p)[i]] = (Rank[p] + i) % N
  BY Rank[p] + i \in 0..(2 * N), EveryPlaceIsTaken DEF Around
<1>2. ASSUME NEW i \in 1..(N - 1) PROVE Around(p)[i] \in Process \ {p} /\ Hops(p, Around(p)[i]) = i
  BY <1>1, (Rank[p] + i) % N = IF Rank[p] + i < N THEN Rank[p] + i ELSE Rank[p] + i - N DEF Hops, Gap
<1> QED
  BY <1>2, RankAssumption, Gaps DEF Hops

\* The line l of p goes on from the queue of t with all others of whose open requests p knows, the nearest first.
IsLine(l, p, t) ==
  /\ l \in Seq(Process) /\ Distinct(l)
  /\ \A q \in Process : In(q, l) <=> In(q, t.waiting) \/ (q # p /\ asked[p][q] > t.served[q])
  /\ Len(t.waiting) =< Len(l) /\ \A i \in 1..Len(t.waiting) : l[i] = t.waiting[i]
  /\ t.waiting = << >> => \A q \in Process : In(q, l) => Hops(p, Head(l)) =< Hops(p, q)

LEMMA Lining ==
  ASSUME Types, NEW p \in Process, NEW t \in Tokens, token[p] = t, Distinct(t.waiting) PROVE IsLine(Line(p), p, t)
<1> DEFINE w   == t.waiting
           new == Newcomers(p, asked[p], t)
<1> w \in Seq(Process) /\ N \in Nat /\ Line(p) = w \o new /\ Around(p) \in Seq(Process) /\ Len(Around(p)) = N - 1
  BY Basics, AroundInOrder DEF Line, Newcomers
<1>1. new \in Seq(Process) /\ \A q \in Process : In(q, new) <=> q # p /\ asked[p][q] > t.served[q] /\ ~ In(q, w)
  BY AroundInOrder, \A q \in Process \ {p} : In(q, Around(p)) DEF Newcomers, In
\* The prover offers that SelectSeq repeats nothing only in a step that also speaks of sizes.
<1>2. /\ Around(p) \in Seq(Process) /\ Distinct(Around(p))
      /\ Len(Around(p)) < Cardinality(Process) /\ IsFiniteSet(Process)
  BY AroundInOrder, ProcessAssumption DEF N, Distinct
<1>3. Distinct(new)
  BY ONLY <1>2 DEF Newcomers, Distinct
<1>4. PICK l \in Seq(Process) : /\ l = Line(p) /\ Len(l) = Len(w) + Len(new) /\ (w = << >> => l = new)
                                /\ \A i \in 1..Len(l) : l[i] = IF i =< Len(w) THEN w[i] ELSE new[i - Len(w)]
  BY <1>1
<1>5. Distinct(l) /\ \A q : In(q, l) <=> In(q, w) \/ In(q, new)
  BY <1>1, <1>3, <1>4, \A i \in 1..Len(new) : i + Len(w) \in 1..Len(l) /\ l[i + Len(w)] = new[i] DEF Distinct, In
<1>6. ASSUME w = << >>, NEW q \in Process, In(q, new) PROVE \E j \in 1..Hops(p, q) : Head(new) = Around(p)[j]
  BY <1>1, <1>6, asked[p] \in Counters, t \in [served : Counters, waiting : {<< >>}], AroundInOrder,
     SelectionKeepsOrder DEF Types, Tokens, Counters, RequestNumber
<1> QED
  BY <1>1, <1>4, <1>5, <1>6, AroundInOrder DEF IsLine

\* With the queue or without it, the first of a line that contains p leaves fewer ahead of p.
LEMMA Approaching ==
  ASSUME NEW y \in Process, NEW t \in Tokens, NEW l, IsLine(l, y, t), ~ In(y, l), ~ Queued => t.waiting = << >>,
         NEW u, Queued => u.waiting = Tail(l), NEW p \in Process, In(p, l), NEW x \in Process, Ahead(x, p, Head(l), u)
  PROVE  Ahead(x, p, y, t) /\ x # y
<1> /\ l \in Seq(Process) /\ l # << >> /\ Head(l) \in Process /\ Head(l) = l[1] /\ In(Head(l), l)
    /\ t.waiting \in Seq(Process) /\ y # p /\ Head(l) # p /\ N \in Nat
  BY Basics DEF IsLine, In, Ahead
<1>1. ASSUME Queued, NEW i \in 1..Len(l), l[i] = p PROVE \E j \in 1..(i - 1) : l[j] = x
  BY <1>1, i - 1 \in 1..Len(Tail(l)) /\ Tail(l)[i - 1] = p,
     \A j \in 1..(i - 2) : j + 1 \in 1..(i - 1) /\ l[j + 1] = Tail(l)[j] DEF Ahead
<1>2. CASE ~ Queued
  BY <1>2, Hops(y, Head(l)) =< Hops(y, p), RankAssumption DEF IsLine, Ahead, Hops, Gap
<1> QED
  BY <1>1, <1>2, Queued => x # y DEF Ahead, IsLine, In

-----------------------------------------------------------------------------
\* What each step does.

\* It takes the token t at y to the token u at z. Nobody gets ahead, and who leaves is no longer ahead.
Closer(y, t, z, u) ==
  \A p, x \in Process : EverybodyKnows(p) /\ x # p /\ Ahead(x, p, z, u) =>
    Ahead(x, p, y, t) /\ (mode[x] = "critical" => mode'[x] = "critical")

\* A process sends only when it asks or leaves, or when it is idle and has the token.
Silent ==
  \A p, q \in Process : mode'[p] = mode[p] /\ ~ (mode[p] = "idle" /\ Has(p)) =>
    Arriving(chan', p, q) \subseteq Arriving(chan, p, q)

Moves(y, t, g, z, u) == State(g, z, u)' /\ Closer(y, t, z, u) /\ Silent

Receives(p, q) == \E m \in Arriving(chan, q, p) : ReceiveRequest(p, q, m) \/ ReceiveToken(p, q, m)

LEMMA Handing ==
  ASSUME NEW c, HasSingleCopies(c, Edges), NEW p \in Process, NEW q \in Process, p # q,
         NEW m, m \notin Arriving(c, p, q)
  PROVE  HasSingleCopies(Sent(c, p, q, m), Edges) /\ Adds(c, Sent(c, p, q, m), p, {q}, m)
  BY \A x \in {q} : <<p, x>> \in Edges /\ m \notin Arriving(c, p, x), SendingOnce DEF Edges

LEMMA Stepping ==
  ASSUME NEW f, NEW y, NEW t, State(f, y, t), [Next]_vars PROVE \E g, z, u : Moves(y, t, g, z, u)
<1> USE Basics DEF State, Types, Modes, Has, Wants, EverybodyKnows, Adds, Removes
<1> /\ f \in Process /\ y \in Process /\ t \in Tokens /\ t.served \in [Process -> Nat]
    /\ DOMAIN token = Process /\ \A p \in Process : token[p] = IF p = y /\ f = y THEN t ELSE NONE
  BY DEF Located
<1>1. ASSUME UNCHANGED vars \/ \E p \in Process : Enter(p) PROVE Moves(y, t, f, y, t)
  BY <1>1 DEF vars, Enter, Moves, Announced, Located, Accounts, Lined, Rests, Closer, Silent
<1>2. ASSUME NEW p \in Process, NEW n, Request(p, n) PROVE Moves(y, t, f, y, t)
  <2>1. Has(p) \/ (chan' = SentToAll(chan, p, Others(p), Asking(n))
                   /\ \A q \in Others(p) : <<p, q>> \in Edges /\ Asking(n) \notin Arriving(chan, p, q))
    BY <1>2 DEF Request, Announced, Others, Asking
  <2>2. Has(p) \/ (HasSingleCopies(chan', Edges) /\ Adds(chan, chan', p, Others(p), Asking(n)))
    BY <2>1, SendingOnce
  <2> QED
    BY <1>2, <2>2 DEF Request, Others, Moves, Announced, Located, Accounts, Lined, Rests, Closer, Silent
<1>3. ASSUME NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p),
             ReceiveRequest(p, q, m) \/ ReceiveToken(p, q, m)
      PROVE  \E g, z : Moves(y, t, g, z, t)
  <2>1. PICK c : c = Received(chan, q, p, m) /\ HasSingleCopies(c, Edges) /\ Removes(chan, c, q, p, m) /\ p # q
    BY ReceivingOnce, OnlyOverEdges
  <2>2. ASSUME ReceiveToken(p, q, m) PROVE Moves(y, t, y, y, t)
    BY <2>1, <2>2 DEF ReceiveToken, Moves, Announced, Located, Accounts, Lined, Rests, Closer, Silent
  <2> DEFINE gives == Has(p) /\ mode[p] = "idle" /\ asked'[p][q] > t.served[q]
  <2>3. ASSUME ReceiveRequest(p, q, m), ~ gives PROVE Moves(y, t, f, y, t)
    BY <2>1, <2>3 DEF ReceiveRequest, Max, Moves, Announced, Located, Accounts, Lined, Rests, Closer, Silent
  <2>4. ASSUME ReceiveRequest(p, q, m), gives PROVE Moves(y, t, p, q, t)
    <3>1. chan' = Sent(c, p, q, Carrying(t)) /\ Carrying(t) \notin Arriving(c, p, q)
      BY <2>1, <2>4 DEF ReceiveRequest, Carrying, Located
    <3>2. HasSingleCopies(chan', Edges) /\ Adds(c, chan', p, {q}, Carrying(t))
      BY <2>1, <3>1, Handing
    <3> QED
      BY <2>1, <2>4, <3>2, EmptyQueue
         DEF ReceiveRequest, Max, Moves, Announced, Located, Accounts, Lined, Rests, Closer, Silent
  <2> QED
    BY <1>3, <2>2, <2>3, <2>4
<1>4. ASSUME NEW p \in Process, Exit(p) PROVE \E z, u : Moves(y, t, y, z, u)
  <2>1. p = y /\ f = y /\ mode[p] = "critical" /\ asked' = asked /\ mode' = [mode EXCEPT ![p] = "idle"]
    BY <1>4 DEF Exit, Accounts
  <2>2. PICK l : l = Line(p) /\ IsLine(l, p, t)
    BY <2>1, Lining DEF Lined
  <2>3. /\ l \in Seq(Process) /\ Distinct(l) /\ (l = << >> => t.waiting = << >>)
        /\ \A q \in Process : /\ In(q, l) => q # p /\ mode[q] = "requesting"
                              /\ q # p /\ asked[p][q] > t.served[q] => In(q, l)
    BY <2>1, <2>2 DEF IsLine, Lined, Accounts, Announced
  <2>4. PICK u : u = [served  |-> [t.served EXCEPT ![p] = asked[p][p]],
                      waiting |-> IF Queued /\ l # << >> THEN Tail(l) ELSE << >>]
    OBVIOUS
  <2>5. u \in Tokens /\ Distinct(u.waiting) /\ \A q : In(q, u.waiting) => In(q, l) /\ q # Head(l)
    BY <2>3, <2>4, Advancing, EmptyQueue DEF Tokens
  <2>6. ASSUME l = << >> PROVE Moves(y, t, y, y, u)
    <3>1. token' = [token EXCEPT ![p] = u] /\ chan' = chan
      BY <1>4, <2>1, <2>2, <2>3, <2>4, <2>6 DEF Exit, Tokens
    <3> QED
      BY <2>1, <2>3, <2>4, <2>5, <2>6, <3>1, EmptyQueue
         DEF Moves, Announced, Located, Accounts, Lined, Rests, Closer, Silent
  <2>7. ASSUME NEW z \in Process, z = Head(l), In(z, l) PROVE Moves(y, t, y, z, u)
    <3>1. /\ token' = [token EXCEPT ![p] = NONE] /\ chan' = Sent(chan, p, z, Carrying(u)) /\ l # << >>
          /\ p # z /\ Carrying(u) \notin Arriving(chan, p, z)
      BY <1>4, <2>1, <2>2, <2>3, <2>4, <2>7, EmptyQueue DEF Exit, Carrying, Located
    <3>2. HasSingleCopies(chan', Edges) /\ Adds(chan, chan', p, {z}, Carrying(u))
      BY <2>7, <3>1, Handing
    <3>3. Closer(y, t, z, u)
      BY <2>1, <2>2, <2>3, <2>4, <2>7, <3>1, Approaching DEF Closer, Lined, Accounts
    <3> QED
      BY <2>1, <2>3, <2>4, <2>5, <2>7, <3>1, <3>2, <3>3 DEF Moves, Announced, Located, Accounts, Lined, Rests, Silent
  <2> QED
    BY <2>3, <2>6, <2>7, Advancing
<1> QED
  BY <1>1, <1>2, <1>3, <1>4 DEF Next

LEMMA EachStep == Inv /\ [Next]_vars => Inv' /\ Silent
  BY Stepping DEF Inv, Moves

LEMMA AlwaysInv == Spec => []Inv
<1> DEFINE t == [served |-> [q \in Process |-> 0], waiting |-> << >>]
<1>1. PICK y \in Process : Rank[y] = 0
  BY ProcessAssumption, N \in Nat \ {0}, 0 \in 0..(2 * N) /\ 0 % N = 0, EveryPlaceIsTaken DEF N
<1>2. Init => State(y, y, t)
  BY <1>1, NoneAtFirst, RankAssumption, EmptyQueue, NoneIsNoToken, t \in Tokens
     DEF Init, Edges, Tokens, State, Types, Modes, Announced, Located, Accounts, Lined, Rests, Has
<1>3. Init => Inv
  BY <1>2 DEF Inv
<1> QED
  BY <1>3, EachStep, PTL DEF Spec

\* Once everybody knows of p's request, each entry of another uses up one of those that are left.
LEMMA Shrinks ==
  ASSUME Inv, [Next]_vars, NEW p \in Process, EverybodyKnows(p)
  PROVE  Left(p)' \subseteq Left(p) /\ \A x \in Process : Enter(x) => x \in Left(p) /\ x \notin Left(p)'
<1>1. PICK f, y, t, g, z, u : Types /\ Located(f, y, t) /\ Located(g, z, u)' /\ Closer(y, t, z, u)
  BY Stepping DEF Inv, Moves, State
<1>2. \A h, x, v : Located(h, x, v)' => x = z /\ v = u
  BY <1>1, Basics DEF Located
<1>3. \A x \in Process : Enter(x) => x = y /\ x # p /\ mode[x] # "critical" /\ mode'[x] = "critical"
  BY <1>1 DEF Enter, Types, Located, EverybodyKnows, Wants, Has
<1> QED
  BY <1>1, <1>2, <1>3, y # p => Ahead(y, p, y, t) DEF Left, Closer, Others, Ahead

\* Until p enters, it waits, keeps the token if it has it, and its request stays known.
LEMMA Waiting ==
  ASSUME Inv, [Next]_vars, NEW p \in Process
  PROVE  /\ mode[p] = "requesting" /\ ~ Enter(p) => mode'[p] = "requesting" /\ (Has(p) => Has(p)')
         /\ EverybodyKnows(p) => EverybodyKnows(p)' \/ Has(p)'
         /\ mode'[p] = "critical" => mode[p] = "critical" \/ Enter(p)
         /\ mode[p] = "critical" => mode'[p] # "requesting"
  BY Basics DEF Inv, State, Types, Announced, Located, EverybodyKnows, Wants, Has, Next, vars, Request, ReceiveRequest,
                ReceiveToken, Enter, Exit, Max

-----------------------------------------------------------------------------
\* Until everybody knows of the request of p, only its own channels matter.
Matters(p, q) == EverybodyKnows(p) \/ (q = p /\ ~ Has(p))

\* What x can do without an entry: leave, and then ask.
Steps(x) == IF mode[x] = "critical" THEN 2 ELSE IF mode[x] = "idle" THEN 1 ELSE 0

\* The token comes, or the request becomes known, or another process enters, or leaves or asks, or a message arrives.
NoStarvation_Rank(p) ==
  <<~ Has(p), Wants(p) /\ ~ EverybodyKnows(p), {x \in Process : EverybodyKnows(p) /\ x \in Left(p)},
    [x \in Process |-> IF EverybodyKnows(p) THEN Steps(x) ELSE 0],
    [q, r \in Process |-> {m \in Arriving(chan, q, r) : Matters(p, q)}]>>

NoStarvation_Helpful(p) ==
  \/ \E x \in Process : ((x = p \/ EverybodyKnows(p)) /\ Enter(x)) \/ (EverybodyKnows(p) /\ Exit(x))
  \/ \E q, r \in Process : Matters(p, q) /\ Arriving(chan, q, r) # {} /\ Receives(r, q)

LEMMA Receiving ==
  ASSUME Inv, NEW p \in Process, NEW q \in Process, Receives(p, q)
  PROVE  ~ (Arriving(chan, q, p) \subseteq Arriving(chan', q, p))
<1>1. PICK m \in Arriving(chan, q, p) : ReceiveRequest(p, q, m) \/ ReceiveToken(p, q, m)
  BY DEF Receives
<1>2. PICK c : c = Received(chan, q, p, m) /\ Removes(chan, c, q, p, m) /\ p # q
  BY ReceivingOnce, OnlyOverEdges, Basics DEF Inv, State, Types
<1> QED
  BY <1>1, <1>2, \A x : Arriving(Sent(c, p, q, x), q, p) = Arriving(c, q, p)
     DEF ReceiveRequest, ReceiveToken, Removes, Sent, Arriving

LEMMA CanReceive ==
  ASSUME NEW p \in Process, NEW q \in Process
  PROVE  Inv /\ Arriving(chan, q, p) # {} => ENABLED <<Receives(p, q)>>_vars
<1>1. Inv => \A m \in Arriving(chan, q, p) : m.type \in {"Request", "Token"}
  BY DEF Inv, State, Announced
<1>2. Inv /\ Arriving(chan, q, p) # {} => ENABLED (Inv /\ Receives(p, q))
  BY <1>1, ExpandENABLED DEF Receives, ReceiveRequest, ReceiveToken
<1> QED
  BY <1>2, Receiving, Inv /\ Receives(p, q) => <<Receives(p, q)>>_vars, ENABLEDaxioms DEF vars

\* A request is known or under way. The token is under way or held, and not by an idle process that knows of a request.
LEMMA Somewhere ==
  Inv => /\ \A p \in Process : Wants(p) => EverybodyKnows(p) \/ \E q \in Others(p) : Arriving(chan, p, q) # {}
         /\ \E y \in Process : Has(y) \/ \E f \in Others(y) : Arriving(chan, f, y) # {}
         /\ \A p, y \in Process : EverybodyKnows(p) /\ Has(y) => mode[y] # "idle"
         /\ mode \in [Process -> Modes] /\ \A p, q \in Process : IsFiniteSet(Arriving(chan, p, q))
  BY Basics DEF Inv, State, Types, HasSingleCopies, Announced, Located, Accounts, Rests, EverybodyKnows, Wants, Has,
                Others

THEOREM NoStarvation == FairSpec => StarvationFreedom
  BY AlwaysInv, EachStep, Shrinks, Waiting, Receiving, CanReceive, Somewhere, ProcessAssumption
     DEF Silent, Matters, Steps, EverybodyKnows, Wants, Has, Enter, Exit, Receives, Others, Modes, vars
=============================================================================
