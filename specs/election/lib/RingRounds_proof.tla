-------------------------- MODULE RingRounds_proof --------------------------
(***************************************************************************)
(* What a round of one node does to a synchronous ring. A channel is a     *)
(* sequence of sets of messages, one set for each round.                   *)
(***************************************************************************)
EXTENDS SynchronousRounds, RingDistance_proof

IsRingNetwork(c, S, succ, M) ==
  c \in [sent : [{<<p, succ[p]>> : p \in S} -> Seq(SUBSET M)], crashed : {{}}]

\* The channel out of p.
Queue(c, succ, p) == c.sent[<<p, succ[p]>>]

LEMMA QueueType ==
  ASSUME NEW c, NEW S, NEW succ, NEW M, IsRingNetwork(c, S, succ, M)
  PROVE  \A p \in S : Queue(c, succ, p) \in Seq(SUBSET M)
  BY DEF IsRingNetwork, Queue

LEMMA QueueAtFirst ==
  ASSUME NEW c, NEW S, NEW succ, NEW M, c = NoMessages({<<p, succ[p]>> : p \in S})
  PROVE  IsRingNetwork(c, S, succ, M) /\ \A p \in S : Queue(c, succ, p) = <<{}>>
  BY DEF IsRingNetwork, Queue, NoMessages

\* A node receives the first set of the channel from its predecessor q.
LEMMA Arrival ==
  ASSUME NEW c, NEW S, NEW succ, NEW M, IsRingNetwork(c, S, succ, M), IsCycle(S, succ),
         NEW p \in S, NEW received \in Arriving(c, p), NEW q, q = Predecessor(succ, p)
  PROVE  /\ q \in S /\ \A x \in S : succ[x] = p <=> x = q
         /\ Len(Queue(c, succ, q)) > 0
         /\ IF Queue(c, succ, q)[1] = {} THEN DOMAIN received = {}
            ELSE DOMAIN received = {q} /\ received[q] \in Queue(c, succ, q)[1]
<1>1. q \in S /\ succ[q] = p
  BY DEF IsCycle, Predecessor
<1>2. \A x \in S : succ[x] = p => x = q
  BY <1>1, OneStep
<1>3. /\ <<q, p>> \in DOMAIN c.sent /\ \A e \in DOMAIN c.sent : e[2] = p => e = <<q, p>>
      /\ c.crashed = {} /\ c.sent[<<q, p>>] \in Seq(SUBSET M)
  BY <1>1, <1>2 DEF IsRingNetwork
<1> QED
  BY <1>1, <1>2, <1>3 DEF Arriving, Queue

\* The network d follows c when p takes a round from its predecessor and sends the set X.
Turn(c, d, S, succ, p, X) ==
  \A x \in S :
    LET rest == IF succ[x] = p /\ Queue(c, succ, x) # << >> THEN Tail(Queue(c, succ, x)) ELSE Queue(c, succ, x)
    IN  Queue(d, succ, x) = IF x = p THEN Append(rest, X) ELSE rest

LEMMA Departure ==
  ASSUME NEW c, NEW S, NEW succ, NEW M, IsRingNetwork(c, S, succ, M), NEW p \in S,
         NEW said, NEW d, d = Sent(Received(c, p), p, said), NEW X \in SUBSET M,
         DOMAIN said \subseteq {succ[p]}, X = IF succ[p] \in DOMAIN said THEN {said[succ[p]]} ELSE {}
  PROVE  IsRingNetwork(d, S, succ, M) /\ Turn(c, d, S, succ, p, X)
<1>1. IsRingNetwork(Received(c, p), S, succ, M)
  BY DEF IsRingNetwork, Received
<1>2. IsRingNetwork(d, S, succ, M)
  BY <1>1 DEF IsRingNetwork, Sent
<1> QED
  BY <1>2 DEF IsRingNetwork, Turn, Queue, Sent, Received
=============================================================================
