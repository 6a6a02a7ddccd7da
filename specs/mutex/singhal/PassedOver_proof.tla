-------------------------- MODULE PassedOver_proof --------------------------
(***************************************************************************)
(* Once the token shows a request, it goes to another process at most N -  *)
(* 2 times before the request is granted.                                  *)
(*                                                                         *)
(*   synod prove singhal                                                   *)
(*                                                                         *)
(* The history variable passedOver counts these times, as in               *)
(* MCSinghalCount, and restricts no step. The token shows a request until  *)
(* it is served: a process that knows of a later request than the token    *)
(* also thinks that its sender wants to enter. So each time the token      *)
(* passes p over, it goes to a process that is nearer to p on the ring.    *)
(* The proof does not use the order of messages, and does not show that a  *)
(* request reaches the token.                                              *)
(***************************************************************************)
EXTENDS Singhal_proof, RingGaps_proof, FiniteSetTheorems

VARIABLE passedOver

\* Those who want to enter and do not get the token that p gives away.
PassedOverBy(p) == IF wanting'[p] = {} THEN {} ELSE wanting'[p] \ {After(p, wanting'[p])}

CountedNext ==
  \E p \in Process :
    \/ (\E n \in Nat : Request(p, n)) /\ UNCHANGED passedOver
    \/ /\ \E q \in Process : \E m \in Arriving(chan, q, p) : ReceiveRequest(p, q, m) \/ ReceiveToken(p, q, m)
       /\ UNCHANGED passedOver
    \/ Enter(p) /\ passedOver' = [passedOver EXCEPT ![p] = 0]
    \/ Exit(p) /\ passedOver' = [q \in Process |-> passedOver[q] + (IF q \in PassedOverBy(p) THEN 1 ELSE 0)]

CountedSpec == Init /\ passedOver = [p \in Process |-> 0] /\ [][CountedNext]_<<vars, passedOver>>

PassedOverByEach == \A p \in Process : passedOver[p] =< N - 2

Hops(p, q) == Gap(N, Rank[p], Rank[q])

Shapes ==
  /\ mode \in [Process -> Modes] /\ wanting \in [Process -> SUBSET Process]
  /\ number \in [Process -> [Process -> Nat]] /\ passedOver \in [Process -> Nat]

\* What the token t says is true, when y has it or is about to get it.
Right(y, t) ==
  /\ t \in Token
  /\ \A p \in Process :
       /\ IF mode[p] = "idle" THEN t.number[p] = number[p][p] /\ p \notin t.wanting ELSE t.number[p] =< number[p][p]
       /\ \A x \in Process : x # p /\ number[x][p] > t.number[p] => p \in wanting[x]
       /\ mode[y] = "idle" => p \notin t.wanting /\ t.number[p] =< number[y][p]
       /\ passedOver[p] > 0 => p \in t.wanting /\ passedOver[p] + Hops(y, p) =< N - 1

HeldIsRight == \A y \in Process : token[y] # NONE => Right(y, token[y])

\* Only requests that were made are under way, and the token only to a process that waits.
SentIsRight(c) ==
  \A x, y \in Process : \A m \in UnderWay(c, x, y) :
    /\ m.type = "Request" => m.number \in 0..number[x][x]
    /\ m.type = "Token" => Right(y, m.token) /\ mode[y] = "requesting"

Bounded == \A p \in Process : passedOver[p] > 0 => mode[p] = "requesting" /\ passedOver[p] =< N - 2

Counted == Shapes /\ NumbersAreTrue /\ HeldIsRight /\ SentIsRight(chan) /\ Bounded

-----------------------------------------------------------------------------
LEMMA Size == N \in Nat
  BY ProcessAssumption, FS_CardinalityType DEF N

LEMMA Hopping ==
  ASSUME NEW y \in Process, NEW z \in Process, NEW p \in Process
  PROVE  /\ Hops(y, p) \in 0..(N - 1) /\ (Hops(y, p) = 0 <=> y = p)
         /\ Hops(y, z) =< Hops(y, p) => Hops(z, p) = Hops(y, p) - Hops(y, z)
<1>1. Rank[y] \in 0..(N - 1) /\ Rank[z] \in 0..(N - 1) /\ Rank[p] \in 0..(N - 1) /\ (Rank[y] = Rank[p] => y = p)
  BY RankAssumption
<1> QED
  BY <1>1, Size, Gaps DEF Hops

LEMMA Nearest ==
  ASSUME NEW p \in Process, NEW Q \in SUBSET Process, Q # {}
  PROVE  After(p, Q) \in Q /\ \A q \in Q : Hops(p, After(p, Q)) =< Hops(p, q)
<1> DEFINE Taken(n) == \E q \in Q : Hops(p, q) = n
<1>1. \A q \in Q : Hops(p, q) \in Nat
  BY Hopping
<1>2. PICK k \in Nat : Taken(k)
  BY <1>1
<1>3. PICK n \in Nat : Taken(n) /\ \A j \in 0..(n - 1) : ~ Taken(j)
  <2> HIDE DEF Taken
  <2> QED
    BY <1>2, SmallestNatural
<1>4. \E q \in Q : \A r \in Q : Hops(p, q) =< Hops(p, r)
  BY <1>1, <1>3
<1>5. ASSUME NEW q \in Q PROVE Hops(p, q) = (Rank[q] - Rank[p] + N) % N
  BY Rank[p] \in 0..(N - 1) /\ Rank[q] \in 0..(N - 1), RankAssumption, Size, GapByRemainder DEF Hops
<1> QED
  BY <1>4, <1>5 DEF After

\* The network d has no message that c lacks, except m from p to those of Q.
AddsOnly(c, d, p, Q, m) == \A x, y : \A k \in UnderWay(d, x, y) : k \in UnderWay(c, x, y) \/ (x = p /\ y \in Q /\ k = m)

LEMMA SendsOnly == ASSUME NEW c, IsNetwork(c), NEW p, NEW Q, NEW m PROVE AddsOnly(c, SentToAll(c, p, Q, m), p, Q, m)
<1>1. PICK d, z :
        /\ d = SentToAll(c, p, Q, m) /\ DOMAIN d.sent = DOMAIN c.sent /\ z.msg = m
        /\ \A e \in DOMAIN c.sent : d.sent[e] = IF e[1] = p /\ e[2] \in Q THEN Append(c.sent[e], z) ELSE c.sent[e]
  <2> DEFINE known == [e \in DOMAIN c.sent |-> c.knows[p][e] + IF e[1] = p /\ e[2] \in Q THEN 1 ELSE 0]
  <2> WITNESS SentToAll(c, p, Q, m), [msg |-> m, past |-> known]
  <2> QED
    BY DEF SentToAll, TLCEval
<1> QED
  BY <1>1 DEF AddsOnly, UnderWay, IsNetwork, IsChannel

LEMMA TakesOnly ==
  ASSUME NEW c, IsNetwork(c), NEW q, NEW p, NEW m \in Arriving(c, q, p)
  PROVE  m \in UnderWay(c, q, p) /\ \A x, y : \A k \in UnderWay(Received(c, q, p, m), x, y) : k \in UnderWay(c, x, y)
<1> DEFINE d == Received(c, q, p, m)
           e == <<q, p>>
           Rest(f) == IF f = e THEN Tail(c.sent[f]) ELSE c.sent[f]
<1>1. c.sent[e] # << >> /\ m \in UnderWay(c, q, p)
  BY 1 \in DOMAIN c.sent[e] DEF Arriving, UnderWay, IsNetwork, IsChannel
<1>2. DOMAIN d.sent = DOMAIN c.sent /\ \A f \in DOMAIN c.sent : d.sent[f] = Rewritten(Rest(f), e)
  BY DEF Received, Rewritten, TLCEval
<1>3. ASSUME NEW f \in DOMAIN c.sent, NEW i \in DOMAIN d.sent[f]
      PROVE  \E j \in DOMAIN c.sent[f] : d.sent[f][i].msg = c.sent[f][j].msg
  <2>1. PICK S : c.sent[f] \in Seq(S) /\ \A j \in 1..Len(c.sent[f]) : "msg" \in DOMAIN c.sent[f][j]
    BY DEF IsNetwork, IsChannel
  <2>2. i \in DOMAIN Rest(f)
    BY <1>2 DEF Rewritten
  <2>3. PICK j \in DOMAIN c.sent[f] : Rest(f)[i] = c.sent[f][j] /\ "msg" \in DOMAIN c.sent[f][j]
    BY <1>1, <2>1, <2>2, f = e => i + 1 \in DOMAIN c.sent[f] /\ Rest(f)[i] = c.sent[f][i + 1]
  <2> HIDE DEF Rest
  <2> QED
    BY <1>2, <2>2, <2>3 DEF Rewritten
<1> QED
  BY <1>1, <1>2, <1>3 DEF UnderWay

LEMMA Sole ==
  ASSUME Inv, NEW p \in Process, token[p] # NONE
  PROVE  /\ \A x, y : \A m \in UnderWay(chan, x, y) : m.type # "Token"
         /\ \A q \in Process : q # p => token[q] = NONE /\ mode[q] # "critical"
  BY DEF Inv, Types, IsNetwork, IsChannel, OnlyHolder, InsideWithToken, NoToken, TokenAt, UnderWay

LEMMA Asking ==
  ASSUME Inv, Counted, NEW p \in Process, NEW n \in Nat, Request(p, n), UNCHANGED passedOver
  PROVE  Counted'
<1> USE DEF Counted, Shapes
<1>1. /\ Shapes' /\ UNCHANGED <<wanting, token>> /\ mode[p] = "idle" /\ n >= number[p][p] /\ number'[p][p] = n
      /\ \A x \in Process : mode'[x] = IF x = p THEN "requesting" ELSE mode[x]
      /\ \A x, y \in Process : number'[x][y] = IF x = p /\ y = p THEN n ELSE number[x][y]
  BY DEF Request, Modes
<1>2. AddsOnly(chan, chan', p, wanting[p], [type |-> "Request", number |-> n])
  BY SendsOnly DEF Request, Inv, Types, AddsOnly
<1>3. \A y \in Process : \A t : Right(y, t) => Right(y, t)'
  BY <1>1 DEF Right, Token
<1> QED
  BY <1>1, <1>2, <1>3 DEF NumbersAreTrue, HeldIsRight, SentIsRight, Bounded, AddsOnly

LEMMA Hearing ==
  ASSUME Inv, Counted, NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p),
         ReceiveRequest(p, q, m) \/ ReceiveToken(p, q, m), UNCHANGED passedOver
  PROVE  Counted'
<1> USE DEF Counted, Shapes
<1>1. PICK c : /\ c = Received(chan, q, p, m) /\ IsNetwork(c) /\ m \in UnderWay(chan, q, p) /\ DOMAIN token = Process
               /\ \A x, y : \A k \in UnderWay(c, x, y) : k \in UnderWay(chan, x, y)
  BY TakesOnly, Receiving DEF Inv, Types, NoMore
<1>2. CASE ReceiveToken(p, q, m) \/ (ReceiveRequest(p, q, m) /\ m.number =< number[p][q])
  <2>1. /\ UNCHANGED <<mode, wanting, number>> /\ chan' = c
        /\ token' = token \/ (m.type = "Token" /\ token' = [token EXCEPT ![p] = m.token])
    BY <1>1, <1>2 DEF ReceiveToken, ReceiveRequest
  <2>2. \A y, t : Right(y, t) => Right(y, t)'
    BY <2>1 DEF Right
  <2> QED
    BY <1>1, <2>1, <2>2 DEF NumbersAreTrue, HeldIsRight, SentIsRight, Bounded
<1>3. CASE ReceiveRequest(p, q, m) /\ ~ (m.number =< number[p][q])
  <2>1. m.number \in 0..number[q][q] /\ m.number > number[p][q] /\ p # q
    BY <1>1, <1>3 DEF ReceiveRequest, SentIsRight
  <2>2. /\ Shapes' /\ mode' = mode /\ \A x \in Process : wanting'[x] = IF x = p THEN wanting[p] \cup {q} ELSE wanting[x]
        /\ \A x, y \in Process : number'[x][y] = IF x = p /\ y = q THEN m.number ELSE number[x][y]
    BY <1>3, <2>1 DEF ReceiveRequest
  <2>3. NumbersAreTrue' /\ Bounded'
    BY <2>1, <2>2 DEF NumbersAreTrue, Bounded
  <2>4. CASE mode[p] = "idle" /\ token[p] # NONE
    <3>1. PICK t : t = token[p] /\ Right(p, t)
      BY <2>4 DEF HeldIsRight
    <3> DEFINE u == [wanting |-> t.wanting \cup {q}, number |-> [t.number EXCEPT ![q] = m.number]]
    <3>2. token' = [token EXCEPT ![p] = NONE] /\ AddsOnly(c, chan', p, {q}, [type |-> "Token", token |-> u])
      BY <1>1, <1>3, <2>4, <3>1, SendsOnly DEF ReceiveRequest, Sent
    <3>3. mode[q] = "requesting"
      BY <2>1, <2>4, <3>1, Sole DEF Right, Token, Modes
    <3>4. Right(q, u)'
      BY <2>1, <2>2, <2>4, <3>1, <3>3 DEF Right, Token
    <3> QED
      BY <1>1, <2>1, <2>2, <2>3, <2>4, <3>2, <3>3, <3>4, Sole DEF HeldIsRight, SentIsRight, AddsOnly
  <2>5. CASE ~ (mode[p] = "idle" /\ token[p] # NONE)
    <3>1. token' = token /\ AddsOnly(c, chan', p, {q}, [type |-> "Request", number |-> number[p][p]])
      BY <1>1, <1>3, <2>5, SendsOnly DEF ReceiveRequest, Sent, AddsOnly
    <3>2. \A y \in Process : \A t : Right(y, t) => Right(y, t)'
      BY <2>1, <2>2 DEF Right, Token
    <3> QED
      BY <1>1, <2>1, <2>2, <2>3, <3>1, <3>2 DEF HeldIsRight, SentIsRight, AddsOnly
  <2> QED
    BY <2>4, <2>5
<1> QED
  BY <1>2, <1>3

LEMMA Entering ==
  ASSUME Inv, Counted, NEW p \in Process, Enter(p), passedOver' = [passedOver EXCEPT ![p] = 0]
  PROVE  Counted'
<1> USE DEF Counted, Shapes, Enter
<1>1. \A y \in Process : \A t : Right(y, t) => Right(y, t)'
  BY DEF Right
<1> QED
  BY <1>1, Sole DEF Modes, NumbersAreTrue, HeldIsRight, SentIsRight, Bounded

LEMMA Leaving ==
  ASSUME Inv, Counted, NEW p \in Process, Exit(p),
         passedOver' = [q \in Process |-> passedOver[q] + (IF q \in PassedOverBy(p) THEN 1 ELSE 0)]
  PROVE  Counted'
<1> USE DEF Counted, Shapes
<1>1. PICK t : t = token[p] /\ t # NONE /\ Right(p, t) /\ mode[p] = "critical" /\ DOMAIN token = Process
  BY DEF Exit, Inv, Types, InsideWithToken, HeldIsRight
<1>2. PICK want, last :
        /\ want = {q \in Others(p) : IF KnowsMore(p, q) THEN q \in wanting[p] ELSE q \in token[p].wanting}
        /\ last = [q \in Process |-> IF KnowsMore(p, q) THEN number[p][q] ELSE token[p].number[q]]
  OBVIOUS
<1> DEFINE u == [wanting |-> want, number |-> last]
           z == After(p, want)
\* The token forgets only the request of p, and learns only of requests that are open.
<1>3. /\ want \in SUBSET (Process \ {p}) /\ last \in [Process -> Nat] /\ t.number \in [Process -> Nat]
      /\ \A q \in Process :
           /\ last[q] >= t.number[q] /\ last[q] =< number[q][q] /\ (q = p => last[q] = number[q][q])
           /\ q # p /\ q \in t.wanting => q \in want
           /\ q \in want => mode[q] # "idle"
  BY <1>1, <1>2 DEF Right, Token, Others, KnowsMore, NumbersAreTrue
<1>4. /\ mode' = [mode EXCEPT ![p] = "idle"] /\ wanting' = [wanting EXCEPT ![p] = want]
      /\ number' = [number EXCEPT ![p] = last]
      /\ IF want = {} THEN token' = [token EXCEPT ![p] = u] /\ chan' = chan
         ELSE token' = [token EXCEPT ![p] = NONE] /\ chan' = SentToAll(chan, p, {z}, [type |-> "Token", token |-> u])
  BY <1>2 DEF Exit, Sent
<1>5. /\ Shapes' /\ NumbersAreTrue' /\ \A q \in Process : number'[q][q] = number[q][q]
      /\ \A q \in Process : passedOver'[q] = passedOver[q] + (IF q \in want /\ q # z THEN 1 ELSE 0)
  BY <1>3, <1>4 DEF Modes, NumbersAreTrue, PassedOverBy
<1>6. \A q \in Process : (passedOver[q] > 0 => q \in want) /\ (q \in want => mode'[q] = "requesting")
  BY <1>1, <1>3, <1>4, Sole DEF Bounded, Right, Modes
<1>7. CASE want = {}
  <2>1. Right(p, u)'
    BY <1>1, <1>3, <1>4, <1>5, <1>6, <1>7 DEF Right, Token
  <2> QED
    BY <1>1, <1>4, <1>5, <1>6, <1>7, <2>1, Sole DEF HeldIsRight, SentIsRight, Bounded
<1>8. CASE want # {}
  <2>1. z \in want /\ \A q \in want : Hops(p, z) =< Hops(p, q)
    BY <1>3, <1>8, Nearest
  <2>2. ASSUME NEW q \in Process, passedOver'[q] > 0
        PROVE  q \in want /\ passedOver'[q] + Hops(z, q) =< N - 1 /\ passedOver'[q] =< N - 2
    <3>1. q \in want /\ z \in Process /\ z # p /\ q # p /\ (passedOver[q] > 0 => passedOver[q] + Hops(p, q) =< N - 1)
      BY <1>1, <1>3, <1>5, <1>6, <2>1, <2>2 DEF Right
    <3>2. /\ Hops(p, z) \in 1..(N - 1) /\ Hops(p, q) \in 1..(N - 1) /\ Hops(z, q) = Hops(p, q) - Hops(p, z)
          /\ q # z => Hops(z, q) > 0
      BY <2>1, <3>1, Hopping
    <3> QED
      BY <1>5, <2>2, <3>1, <3>2, Size
  <2>3. Right(z, u)'
    BY <1>1, <1>3, <1>4, <1>5, <1>6, <2>1, <2>2 DEF Right, Token
  <2>4. AddsOnly(chan, chan', p, {z}, [type |-> "Token", token |-> u])
    BY <1>4, <1>8, SendsOnly DEF Inv, Types
  <2> QED
    BY <1>1, <1>4, <1>5, <1>6, <1>8, <2>1, <2>2, <2>3, <2>4, Sole DEF HeldIsRight, SentIsRight, Bounded, AddsOnly
<1> QED
  BY <1>7, <1>8

\* A single process is never passed over, but the bound would be negative.
THEOREM BoundedPassingOver == ASSUME N > 1 PROVE CountedSpec => []PassedOverByEach
<1>1. Init /\ passedOver = [p \in Process |-> 0] => Counted
  BY DEF Init, Counted, Shapes, Modes, NumbersAreTrue, HeldIsRight, Right, Token, SentIsRight, Bounded, UnderWay,
         NoMessages
<1>2. Inv /\ Counted /\ [CountedNext]_<<vars, passedOver>> => Counted'
  <2>1. Counted /\ UNCHANGED <<vars, passedOver>> => Counted'
    BY DEF vars, Counted, Shapes, NumbersAreTrue, HeldIsRight, Right, SentIsRight, Bounded
  <2> QED
    BY <2>1, Asking, Hearing, Entering, Leaving DEF CountedNext
<1>3. [CountedNext]_<<vars, passedOver>> => [Next]_vars
  BY DEF CountedNext, Next
<1>4. Counted => PassedOverByEach
  BY Size DEF Counted, Shapes, Bounded, PassedOverByEach
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, AlwaysInv, PTL DEF CountedSpec, Spec

\* Each step of Next is one of CountedNext, for some value of the counter.
THEOREM EveryStepIsCounted ==
  ASSUME NEW d, NEW w, NEW k, NEW t, NEW c, Next, mode' = d, wanting' = w, number' = k, token' = t, chan' = c
  PROVE  ENABLED (mode' = d /\ wanting' = w /\ number' = k /\ token' = t /\ chan' = c /\ CountedNext)
  BY ExpandENABLED DEF Next, CountedNext, PassedOverBy, Request, ReceiveRequest, ReceiveToken, Enter, Exit
=============================================================================
