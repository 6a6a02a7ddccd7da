------------------------- MODULE SuzukiKasami_proof -------------------------
(***************************************************************************)
(* Why no two processes are ever in the critical section together, however *)
(* many there are.                                                         *)
(*                                                                         *)
(*   synod prove suzuki-kasami                                             *)
(*                                                                         *)
(* There is one token.  Somebody has it, or it is on its way; and only who *)
(* has it is inside.                                                       *)
(*                                                                         *)
(* That much is easy.  But a process could also send the token to itself,  *)
(* over an edge that there is not.  It does not, since nobody stands in    *)
(* the token's queue twice, or while it has the token; and for that the    *)
(* numbers must be right: whoever is in the queue, or gets the token, has  *)
(* a request that was not served.                                          *)
(***************************************************************************)
EXTENDS SuzukiKasami, FiniteSetTheorems

\* There are as many places on the ring as processes.
LEMMA EveryPlaceIsTaken == \A k \in 0..(2 * N) : \E p \in Process : Rank[p] = k % N
<1> DEFINE Places == 0..(N - 1)
<1>1. N \in Nat /\ N > 0
  BY ProcessAssumption, FS_CardinalityType, FS_EmptySet DEF N
<1>2. IsFiniteSet(Places) /\ Cardinality(Places) = N
  BY <1>1, FS_Interval
<1>3. Rank \in Injection(Process, Places)
  BY RankAssumption DEF Injection, IsInjective
<1>4. Rank \in Surjection(Process, Places)
  BY <1>2, <1>3, FS_Injection DEF N
<1>5. \A k \in 0..(2 * N) : k % N \in Places
  BY <1>1
<1> QED
  BY <1>4, <1>5 DEF Surjection

\* So the others stand around the ring, each once.
LEMMA AroundAreTheOthers ==
  \A p \in Process :
    /\ \A i \in 1..(N-1) : Around(p)[i] \in Others(p)
    /\ \A i, j \in 1..(N-1) : Around(p)[i] = Around(p)[j] => i = j
<1> TAKE p \in Process
<1>1. N \in Nat /\ Rank[p] \in 0..(N-1)
  BY ProcessAssumption, RankAssumption, FS_CardinalityType DEF N
<1>2. ASSUME NEW i \in 1..(N-1)
      PROVE  /\ Around(p)[i] \in Process
             /\ Rank[Around(p)[i]] = IF Rank[p] + i < N THEN Rank[p] + i ELSE Rank[p] + i - N
  <2>1. Rank[p] + i \in 0..(2 * N)
    BY <1>1
  <2>2. Around(p)[i] \in Process /\ Rank[Around(p)[i]] = (Rank[p] + i) % N
    BY <2>1, EveryPlaceIsTaken DEF Around
  <2>3. (Rank[p] + i) % N = IF Rank[p] + i < N THEN Rank[p] + i ELSE Rank[p] + i - N
    BY <1>1
  <2> QED
    BY <2>2, <2>3
<1> QED
  BY <1>1, <1>2 DEF Others

USE EveryPlaceIsTaken, AroundAreTheOthers

Edges  == {<<p, q>> \in Process \X Process : p # q}
Tokens == [served : [Process -> Nat], waiting : Seq(Process)]

\* TypeOK asks for the domain of what may be no token; this does not.
WellFormed ==
  /\ mode  \in [Process -> Modes]
  /\ asked \in [Process -> [Process -> Nat]]
  /\ \A p \in Process : Has(p) => token[p] \in Tokens
  /\ \A e \in Edges : \A m \in UnderWay(chan, e[1], e[2]) : m.type = "Token" => m.token \in Tokens

\* Two processes do not both have the token.
OneHas == \A p, q \in Process : Has(p) /\ Has(q) => p = q

\* While it is on its way nobody has it.
SentByItsHolder ==
  \A e \in Edges : \A m \in UnderWay(chan, e[1], e[2]) :
    m.type = "Token" => \A p \in Process : ~ Has(p)

\* It is under way once.
SentOnce ==
  \A e, f \in Edges : \A m \in UnderWay(chan, e[1], e[2]), n \in UnderWay(chan, f[1], f[2]) :
    m.type = "Token" /\ n.type = "Token" => e = f /\ m = n /\ chan[e][m] = 1

\* Nobody knows of a request that was not made.
NoFalseRequests ==
  /\ KnownNumbers
  /\ \A e \in Edges : \A m \in UnderWay(chan, e[1], e[2]) :
       m.type = "Request" => m.number =< asked[e[1]][e[1]]

\* p has a request that the token t does not know to be served.
IsOpen(p, t) == asked[p][p] > t.served[p]

\* What t says, when p has it or is about to get it, is true: no more requests were served than
\* made, and those of idle processes all; and those in the queue are others, each once, whose
\* requests are open.
IsRight(t, p) ==
  /\ \A q \in Process : t.served[q] =< asked[q][q] /\ (IsOpen(q, t) => mode[q] # "idle")
  /\ \A i \in DOMAIN t.waiting : t.waiting[i] # p /\ IsOpen(t.waiting[i], t)
  /\ \A i, j \in DOMAIN t.waiting : t.waiting[i] = t.waiting[j] => i = j

HeldTokenIsRight == \A p \in Process : Has(p) => IsRight(token[p], p)

\* It is sent only to somebody who still waits for it.
SentTokenIsRight ==
  \A e \in Edges : \A m \in UnderWay(chan, e[1], e[2]) :
    m.type = "Token" => IsRight(m.token, e[2]) /\ IsOpen(e[2], m.token)

\* An idle process keeps the token only if nobody is in the queue.
NobodyIsKeptWaiting ==
  \A p \in Process : Has(p) /\ mode[p] = "idle" => token[p].waiting = << >>

Invariant ==
  /\ WellFormed
  /\ OneHas
  /\ SentByItsHolder
  /\ SentOnce
  /\ NoFalseRequests
  /\ HeldTokenIsRight
  /\ SentTokenIsRight
  /\ NobodyIsKeptWaiting
  /\ InsideWithTheToken

\* Who leaves sends the token to the first in the line, and nobody is in the line twice.
LEMMA Invariant => SentTokenIsRight'
  BY WellFormed, NoFalseRequests, HeldTokenIsRight, AroundAreTheOthers

THEOREM Spec => []MutualExclusion
=============================================================================
