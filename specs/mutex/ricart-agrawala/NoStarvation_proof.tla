------------------------- MODULE NoStarvation_proof -------------------------
(***************************************************************************)
(* Every process that asks for the critical section gets it, for any       *)
(* number of processes.                                                    *)
(*                                                                         *)
(*   synod prove specs/mutex/ricart-agrawala/NoStarvation_proof.tla        *)
(*                                                                         *)
(* A request to another process is in transit, then perhaps deferred, and  *)
(* then its reply is in transit. The first part proves this invariant.     *)
(*                                                                         *)
(* The rank of a waiting process p says how far the requests have to go    *)
(* that are not later than its own. A process that has heard from p makes  *)
(* only later ones, so the rank never rises. The earliest request is       *)
(* deferred by nobody, so a fair step moves it on.                         *)
(***************************************************************************)
EXTENDS RicartAgrawala, ReliableNetwork_proof, FiniteSetTheorems

Edges  == {<<p, q>> \in Process \X Process : p # q}
Ask(n) == [type |-> "Request", number |-> n]
Reply  == [type |-> "Reply"]

Waiting(p)    == mode[p] = "requesting"
Earlier(a, b) == Precedes(Claim(ourNumber[a], a), Claim(ourNumber[b], b))

\* The three stages of the request of p to q.
Asking(p, q)    == Count(chan, p, q, Ask(ourNumber[p])) > 0
Deferred(p, q)  == p \in deferred[q]
Answered(p, q)  == Count(chan, q, p, Reply) > 0
Unsettled(p, q) == Asking(p, q) \/ Deferred(p, q) \/ Answered(p, q)

Facts ==
  /\ mode \in [Process -> Modes] /\ ourNumber \in [Process -> Nat] /\ highest \in [Process -> Nat]
  /\ outstanding \in [Process -> Int] /\ deferred \in [Process -> SUBSET Process] /\ IsNetwork(chan, Edges)
  \* No message is in transit twice, and a request bears the number of its sender.
  /\ \A p, q \in Process : \A m : Count(chan, p, q, m) \in 0..One(m = Reply \/ m = Ask(ourNumber[p]))
  /\ \A p, q \in Process :
       \* A request is in one stage at a time, is deferred only for an earlier one, and is noted when it arrives.
       /\ One(Asking(p, q)) + One(Deferred(p, q)) + One(Answered(p, q)) =< One(Waiting(p) /\ p # q)
       /\ Deferred(p, q) => mode[q] # "idle" /\ Precedes(Claim(ourNumber[q], q), Claim(ourNumber[p], p))
       /\ Waiting(p) /\ p # q /\ ~ Asking(p, q) => highest[q] >= ourNumber[p]

\* A process counts its unsettled requests.
Counts == \A p \in Process : outstanding[p] = Cardinality({q \in Process : Unsettled(p, q)})

Inv == Facts /\ Counts

\* How far a has yet to go with b. In stage 2 it has the permission of b, and in stage 1 it is inside.
Stage(a, b) ==
  IF mode[a] = "idle" THEN 0 ELSE IF mode[a] = "critical" THEN 1
  ELSE IF Asking(a, b) THEN 5 ELSE IF Deferred(a, b) THEN 4 ELSE IF Answered(a, b) THEN 3 ELSE 2

\* A new request is later than all that its process has heard of. It keeps its number, and only goes forward.
Forward ==
  \A a, b \in Process :
    IF mode[a] = "idle" THEN mode'[a] = "idle" \/ ourNumber'[a] > highest[a]
    ELSE ourNumber'[a] = ourNumber[a] /\ Stage(a, b)' =< Stage(a, b) /\ (Waiting(a) => mode'[a] # "idle")

Deliver(p, q, m) == m \in Arriving(chan, q, p) /\ (ReceiveRequest(p, q, m) \/ ReceiveReply(p, q, m))

LEMMA Basics ==
  /\ \A p, q \in Process : <<p, q>> \in Edges <=> p # q
  /\ Reply.type = "Reply" /\ \A n : Ask(n).type = "Request" /\ Ask(n).number = n
  BY DEF Edges, Ask, Reply

LEMMA NoneMissing == Counts => \A p \in Process : outstanding[p] = 0 <=> \A q \in Process : ~ Unsettled(p, q)
  BY ProcessAssumption DEF Counts

\* The step settles or opens exactly the requests of p to Q: it changes none, settles one, or opens all.
Recounts(p, Q) ==
  /\ \A a, b \in Process : Unsettled(a, b)' <=> IF a = p /\ b \in Q THEN ~ Unsettled(a, b) ELSE Unsettled(a, b)
  /\ \/ Q = {} /\ outstanding' = outstanding
     \/ \E q \in Process : Q = {q} /\ Unsettled(p, q) /\ outstanding' = [outstanding EXCEPT ![p] = @ - 1]
     \/ Q = Others(p) /\ (\A q \in Process : ~ Unsettled(p, q)) /\ outstanding' = [outstanding EXCEPT ![p] = N - 1]

LEMMA Counting ==
  ASSUME Counts, outstanding \in [Process -> Int], NEW p \in Process, NEW Q, Recounts(p, Q) PROVE Counts'
  BY ProcessAssumption DEF Counts, Recounts, Others, N

LEMMA Delivering ==
  ASSUME Inv, NEW p \in Process, NEW q \in Process, NEW m, Deliver(p, q, m)
  PROVE  Inv' /\ Forward /\ Count(chan, q, p, m) > 0 /\ Count(chan', q, p, m) = 0
<1> USE Basics DEF Inv, Asking, Deferred, Answered, Unsettled, Waiting, One, Stage, Modes
<1>1. PICK c : /\ c = Received(chan, q, p, m) /\ IsNetwork(c, Edges) /\ Count(chan, q, p, m) > 0 /\ <<q, p>> \in Edges
               /\ \A a, b, x : Count(c, a, b, x) = Count(chan, a, b, x) - One(a = q /\ b = p /\ x = m)
  BY IsNetwork(chan, Edges), CountReceived, CountType DEF Deliver, Facts
<1>2. PICK d : /\ d = Sent(c, p, q, [type |-> "Reply"]) /\ IsNetwork(d, Edges)
               /\ \A a, b, x : Count(d, a, b, x) = Count(c, a, b, x) + One(a = p /\ b = q /\ x = Reply)
  BY <1>1, CountSent DEF Reply
<1>3. Facts' /\ Forward /\ Count(chan', q, p, m) = 0 /\ Recounts(p, IF m = Reply THEN {q} ELSE {})
  BY <1>1, <1>2, m \in {Reply, Ask(ourNumber[q])}
     DEF Deliver, ReceiveRequest, ReceiveReply, Max, Facts, Forward, Recounts
<1> QED
  BY <1>1, <1>3, Counting DEF Facts

LEMMA EachStep == Inv /\ [Next]_vars => Inv' /\ Forward
<1> SUFFICES ASSUME Facts, Counts, [Next]_vars, IsNetwork(chan, Edges), outstanding \in [Process -> Int]
             PROVE  Facts' /\ Counts' /\ Forward
  BY DEF Inv, Facts
<1> DEFINE Goal(p, Q) == Facts' /\ Forward /\ Recounts(p, Q)
<1> USE Basics DEF Asking, Deferred, Answered, Unsettled, Waiting, One, Stage, Modes, Others
<1>1. ASSUME NEW p \in Process, NEW Q \in SUBSET Others(p), NEW m, chan' = SentToAll(chan, p, Q, m)
      PROVE  /\ IsNetwork(chan', Edges)
             /\ \A a, b, x : Count(chan', a, b, x) = Count(chan, a, b, x) + One(a = p /\ b \in Q /\ x = m)
  BY <1>1, \A q \in Q : <<p, q>> \in Edges, CountSentToAll
<1>2. ASSUME NEW p \in Process, NEW n \in Nat, Request(p, n) PROVE Goal(p, Others(p))
  <2>1. chan' = SentToAll(chan, p, Others(p), Ask(n)) /\ N \in Nat
    BY <1>2, ProcessAssumption DEF Request, Ask, N
  <2> QED
    BY <1>1, <1>2, <2>1 DEF Request, Facts, Forward, Recounts
<1>3. ASSUME NEW p \in Process, Exit(p) PROVE Goal(p, {})
  <2>1. chan' = SentToAll(chan, p, deferred[p], Reply) /\ deferred[p] \in SUBSET Others(p)
    BY <1>3 DEF Exit, Reply, Facts
  <2> QED
    BY <1>1, <1>3, <2>1 DEF Exit, Facts, Forward, Recounts
<1>4. ASSUME NEW p \in Process, Enter(p) \/ UNCHANGED vars PROVE Goal(p, {})
  BY <1>4, NoneMissing DEF Enter, vars, Facts, Forward, Recounts
<1> QED
  BY <1>2, <1>3, <1>4, Delivering, Counting, ProcessAssumption DEF Next, Deliver, Inv

LEMMA AlwaysInv == Spec => []Inv
<1>1. Init => Inv
  BY CountAtFirst, ProcessAssumption
     DEF Init, Inv, Facts, Counts, Edges, Unsettled, Asking, Deferred, Answered, Waiting, One, Modes
<1> QED
  BY <1>1, EachStep, PTL DEF Spec

-----------------------------------------------------------------------------
\* Process a has heard from p, and its own request is not later.
Due(a, p) == Stage(p, a) # 5 /\ ~ Earlier(p, a)

\* Until a hears from p, it may enter again and again. That counts as one more stage.
Left(p, a, b) == IF Due(a, p) THEN Stage(a, b) ELSE IF Stage(p, a) = 5 THEN 6 ELSE 0

NobodyStarves_Rank(p) == [a, b \in Process |-> Left(p, a, b)]

\* The steps of the requests that are due.
NobodyStarves_Helpful(p) ==
  \E a \in Process :
    Due(a, p) /\ (Enter(a) \/ Exit(a) \/ \E b \in Process : Deliver(b, a, Ask(ourNumber[a])) \/ Deliver(a, b, Reply))

LEMMA NoWayBack ==
  ASSUME Inv, [Next]_vars, NEW p \in Process, Waiting(p)
  PROVE  /\ Waiting(p)' \/ mode'[p] = "critical"
         /\ \A a, b \in Process : Left(p, a, b)' =< Left(p, a, b) /\ (Stage(a, b) = 5 => ourNumber'[a] = ourNumber[a])
  BY EachStep, Forward /\ Facts' DEF Inv, Facts, Forward, Left, Due, Stage, Earlier, Precedes, Claim, Waiting, Modes

\* Each helpful action ends a stage.
LEMMA Helps ==
  ASSUME Inv, NEW a \in Process, NEW b \in Process
  PROVE  /\ (Exit(a) => Stage(a, a) = 1 /\ Stage(a, a)' = 0) /\ (Enter(a) => Stage(a, a) = 2 /\ Stage(a, a)' = 1)
         /\ Deliver(a, b, Reply) => Stage(a, b) = 3 /\ Stage(a, b)' # 3
         /\ \A m : m = Ask(ourNumber[a]) /\ Deliver(b, a, m) => Stage(a, b) = 5 /\ Stage(a, b)' # 5
  BY Delivering DEF Inv, Facts, Forward, Stage, Enter, Exit, Asking, Answered, Waiting, One

\* In that stage it is enabled.
LEMMA Ready ==
  ASSUME Inv, NEW a \in Process
  PROVE  /\ ENABLED <<Exit(a)>>_vars <=> Stage(a, a) = 1
         /\ ENABLED <<Enter(a)>>_vars <=> \A b \in Process : Stage(a, b) = 2
         /\ \A b \in Process : ENABLED <<Deliver(a, b, Reply)>>_vars <=> Stage(a, b) = 3
         /\ \A b \in Process, m \in Message :
              m = Ask(ourNumber[a]) => (ENABLED <<Deliver(b, a, m)>>_vars <=> Stage(a, b) = 5)
         /\ Reply \in Message /\ Ask(ourNumber[a]) \in Message /\ \A b \in Process : Stage(a, b) \in Nat
<1>1. /\ ENABLED <<Exit(a)>>_vars <=> mode[a] = "critical"
      /\ ENABLED <<Enter(a)>>_vars <=> Waiting(a) /\ outstanding[a] = 0
      /\ Reply \in Message /\ Ask(ourNumber[a]) \in Message
  BY ExpandENABLED DEF Inv, Facts, Enter, Exit, Waiting, vars, Reply, Ask, Message
<1>2. ASSUME NEW b \in Process, NEW c \in Process, NEW m \in Message
      PROVE  ENABLED <<Deliver(b, c, m)>>_vars <=> Count(chan, c, b, m) > 0
  <2>1. /\ Count(chan, c, b, m) > 0 => ENABLED (Inv /\ Deliver(b, c, m))
        /\ ENABLED <<Deliver(b, c, m)>>_vars => Count(chan, c, b, m) > 0
    BY CountType, ExpandENABLED DEF Inv, Facts, Message, Deliver, ReceiveRequest, ReceiveReply, vars
  <2> QED
    BY <2>1, Delivering, Inv /\ Deliver(b, c, m) => <<Deliver(b, c, m)>>_vars, ENABLEDaxioms DEF vars
<1> QED
  BY <1>1, <1>2, NoneMissing DEF Inv, Facts, Stage, Asking, Answered, Unsettled, Waiting, One, Modes

\* Some helpful action is in its stage: the request of p is in transit, or else the earliest request can go on.
LEMMA Earliest ==
  ASSUME Inv, NEW p \in Process, Waiting(p)
  PROVE  \E a \in Process : Due(a, p) /\ ((\A b \in Process : Stage(a, b) = 2) \/ Stage(a, a) = 1
                                          \/ \E b \in Process : Stage(a, b) = 3 \/ Stage(a, b) = 5)
<1> DEFINE Key(a) == ourNumber[a] * N + Rank[a]
           Active == {a \in Process : mode[a] # "idle"}
<1>1. \A a, b \in Process : Key(a) \in Nat /\ (Earlier(b, a) => Key(b) < Key(a))
  BY RankAssumption, ProcessAssumption, N \in Nat DEF N, Inv, Facts, Earlier, Precedes, Claim
<1> HIDE DEF Key
<1>2. PICK a \in Active : \A b \in Active : Key(a) =< Key(b)
  BY <1>1, ProcessAssumption, p \in Active DEF Waiting
<1> QED
  BY <1>1, <1>2, Due(p, p) /\ ~ Earlier(p, a) /\ \A b \in Process : ~ Deferred(a, b)
     DEF Inv, Facts, Due, Stage, Earlier, Waiting, One

THEOREM NobodyStarves == FairSpec => StarvationFreedom
  BY AlwaysInv, NoWayBack, Helps, Ready, Earliest, ProcessAssumption DEF Left, Due, Deliver, Waiting
=============================================================================
