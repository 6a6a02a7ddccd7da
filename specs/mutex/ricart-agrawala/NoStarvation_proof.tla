------------------------- MODULE NoStarvation_proof -------------------------
(***************************************************************************)
(* Every process that asks for the critical section gets it, for any       *)
(* number of processes.                                                    *)
(*                                                                         *)
(*   synod prove specs/mutex/ricart-agrawala/NoStarvation_proof.tla        *)
(*                                                                         *)
(* The proof is an induction on the order of claims. A request to another  *)
(* process is in transit, then perhaps deferred, and then its reply is in  *)
(* transit. Fairness delivers both messages. Only a process with an        *)
(* earlier claim defers the request; by induction it enters, and then it   *)
(* leaves and replies. So in the end all replies are in.                   *)
(***************************************************************************)
EXTENDS RicartAgrawala, ReliableNetwork_proof, Liveness_proof

Edges  == {<<p, q>> \in Process \X Process : p # q}
Ask(n) == [type |-> "Request", number |-> n]
Reply  == [type |-> "Reply"]

\* The position of a claim in the order Precedes.
Key(n, p) == n * N + Rank[p]

Waiting(p) == mode[p] = "requesting"

\* The three stages of the request of p to q.
Asking(p, q)   == Count(chan, p, q, Ask(ourNumber[p])) > 0
Deferred(p, q) == p \in deferred[q]
Answered(p, q) == Count(chan, q, p, Reply) > 0
Unsettled(p, q) == Asking(p, q) \/ Deferred(p, q) \/ Answered(p, q)

Missing(p) == {q \in Process : Unsettled(p, q)}

Facts ==
  /\ mode \in [Process -> Modes] /\ ourNumber \in [Process -> Nat] /\ highest \in [Process -> Nat]
  /\ outstanding \in [Process -> Int] /\ deferred \in [Process -> SUBSET Process] /\ IsNetwork(chan, Edges)
  /\ \A p, q \in Process : \A m : Count(chan, p, q, m) \in 0..One(m = Reply \/ m = Ask(ourNumber[p]))
  /\ \A p, q \in Process :
       /\ One(Asking(p, q)) + One(Deferred(p, q)) + One(Answered(p, q)) =< One(Waiting(p) /\ p # q)
       /\ Deferred(p, q) => mode[q] # "idle" /\ Precedes(Claim(ourNumber[q], q), Claim(ourNumber[p], p))

Counts == \A p \in Process : outstanding[p] = Cardinality(Missing(p))

Inv == Facts /\ Counts

\* While a process waits, its claim stays, and its requests only go forward.
Forward ==
  \A p, q \in Process :
    /\ mode[p] = "critical" => mode'[p] # "requesting"
    /\ Waiting(p) => /\ mode'[p] # "idle" /\ ourNumber'[p] = ourNumber[p]
                     /\ Asking(p, q)' => Asking(p, q)
                     /\ Deferred(p, q)' => Asking(p, q) \/ Deferred(p, q)
                     /\ Answered(p, q)' => Unsettled(p, q)

Deliver(p, q, m) == m \in Arriving(chan, q, p) /\ (ReceiveRequest(p, q, m) \/ ReceiveReply(p, q, m))

LEMMA Basics ==
  /\ \A p, q \in Process : <<p, q>> \in Edges <=> p # q
  /\ Reply.type = "Reply" /\ \A n : Ask(n).type = "Request" /\ Ask(n).number = n
  BY DEF Edges, Ask, Reply

Same == outstanding' = outstanding /\ \A a, b \in Process : Unsettled(a, b)' <=> Unsettled(a, b)

LEMMA SameCounts == Counts /\ Same => Counts'
<1>1. Same => \A p \in Process : Missing(p)' = Missing(p)
  BY DEF Same, Missing
<1> QED
  BY <1>1 DEF Counts, Same

LEMMA Delivering ==
  ASSUME Facts, Counts, NEW p \in Process, NEW q \in Process, NEW m, Deliver(p, q, m)
  PROVE  Facts' /\ Counts' /\ Forward /\ Count(chan', q, p, m) = 0
<1> DEFINE c == Received(chan, q, p, m)
<1>1. /\ IsNetwork(c, Edges) /\ Count(chan, q, p, m) > 0 /\ <<q, p>> \in Edges
      /\ \A a, b, x : Count(c, a, b, x) = Count(chan, a, b, x) - One(a = q /\ b = p /\ x = m)
  BY IsNetwork(chan, Edges), CountReceived, CountType DEF Deliver, Facts
<1>2. PICK d : /\ d = Sent(c, p, q, [type |-> "Reply"]) /\ IsNetwork(d, Edges)
               /\ \A a, b, x : Count(d, a, b, x) = Count(c, a, b, x) + One(a = p /\ b = q /\ x = Reply)
  BY <1>1, Basics, CountSent DEF Reply
<1> USE Basics DEF Asking, Deferred, Answered, Unsettled, Waiting, One
<1>3. CASE ReceiveRequest(p, q, m)
  <2> DEFINE defers == mode[p] # "idle" /\ Precedes(Claim(ourNumber[p], p), Claim(ourNumber[q], q))
  <2>1. /\ m = Ask(ourNumber[q]) /\ Count(chan, q, p, m) = 1 /\ Count(chan, p, q, Reply) = 0
        /\ ~ Deferred(q, p) /\ p # q /\ highest' \in [Process -> Nat] /\ UNCHANGED <<mode, ourNumber, outstanding>>
    BY <1>1, <1>3 DEF ReceiveRequest, Facts, Max
  <2>2. /\ IsNetwork(chan', Edges) /\ deferred' \in [Process -> SUBSET Process]
        /\ \A a, b \in Process : Deferred(a, b)' <=> Deferred(a, b) \/ (defers /\ a = q /\ b = p)
    BY <1>1, <1>2, <1>3, <2>1, deferred \in [Process -> SUBSET Process] DEF ReceiveRequest, Facts
  <2>3. \A a, b, x : Count(chan', a, b, x) =
          IF a = q /\ b = p /\ x = m THEN 0 ELSE IF ~ defers /\ a = p /\ b = q /\ x = Reply THEN 1 ELSE Count(chan, a, b, x)
    <3>1. \A a, b, x : Count(chan, a, b, x) \in Nat
      BY CountType DEF Facts
    <3> QED
      BY <1>1, <1>2, <1>3, <2>1, <3>1 DEF ReceiveRequest
  <2>4. Facts' /\ Same /\ Forward
    BY <2>1, <2>2, <2>3 DEF Facts, Same, Forward
  <2> QED
    BY <2>3, <2>4, SameCounts
<1>4. CASE ReceiveReply(p, q, m)
  <2>1. /\ Facts' /\ Forward /\ Count(chan', q, p, m) = 0 /\ Unsettled(p, q)
        /\ \A a, b \in Process : Unsettled(a, b)' <=> Unsettled(a, b) /\ (a # p \/ b # q)
        /\ \A a \in Process : outstanding'[a] = IF a = p THEN outstanding[a] - 1 ELSE outstanding[a]
    BY <1>1, <1>4 DEF ReceiveReply, Facts, Forward
  <2> HIDE DEF Unsettled
  <2>2. /\ q \in Missing(p) /\ Missing(p) \in SUBSET Process
        /\ \A a \in Process : Missing(a)' = IF a = p THEN Missing(p) \ {q} ELSE Missing(a)
    BY <2>1 DEF Missing
  <2>3. Cardinality(Missing(p) \ {q}) = Cardinality(Missing(p)) - 1
    BY <2>2, ProcessAssumption, FS_Subset, FS_RemoveElement
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Counts
<1> QED
  BY <1>3, <1>4 DEF Deliver

LEMMA EachStep == Inv /\ [Next]_vars => Inv' /\ Forward
<1> SUFFICES ASSUME Facts, Counts, IsNetwork(chan, Edges), [Next]_vars PROVE Facts' /\ Counts' /\ Forward
  BY DEF Inv, Facts
<1> USE Basics DEF Asking, Deferred, Answered, Unsettled, Waiting, Modes
<1>1. ASSUME NEW p \in Process, NEW n \in Nat, Request(p, n) PROVE Facts' /\ Counts' /\ Forward
  <2>1. chan' = SentToAll(chan, p, Others(p), Ask(n)) /\ \A q \in Others(p) : <<p, q>> \in Edges
    BY <1>1 DEF Request, Ask, Others
  <2>2. /\ IsNetwork(chan', Edges)
        /\ \A a, b, x : Count(chan', a, b, x) = Count(chan, a, b, x) + One(a = p /\ b \in Others(p) /\ x = Ask(n))
    BY <2>1, CountSentToAll
  <2>3. N \in Nat /\ Cardinality(Process \ {p}) = N - 1
    BY ProcessAssumption, FS_CardinalityType, FS_RemoveElement DEF N
  <2>4. /\ Facts' /\ Forward
        /\ \A a, b \in Process : Unsettled(a, b)' <=> IF a = p THEN b # p ELSE Unsettled(a, b)
        /\ \A a \in Process : outstanding'[a] = IF a = p THEN N - 1 ELSE outstanding[a]
    BY <1>1, <2>2, <2>3 DEF Request, Facts, Forward, Others, One
  <2> HIDE DEF Unsettled
  <2>5. \A a \in Process : Missing(a)' = IF a = p THEN Process \ {p} ELSE Missing(a)
    BY <2>4 DEF Missing
  <2> QED
    BY <2>3, <2>4, <2>5 DEF Counts
<1>2. ASSUME NEW p \in Process, Enter(p) PROVE Facts' /\ Same /\ Forward
  <2>1. Missing(p) \in SUBSET Process /\ Cardinality(Missing(p)) = 0
    BY <1>2 DEF Enter, Counts, Missing
  <2>2. Missing(p) = {}
    BY <2>1, ProcessAssumption, FS_Subset, FS_EmptySet
  <2>3. \A q \in Process : ~ Unsettled(p, q)
    BY <2>2 DEF Missing
  <2> QED
    BY <1>2, <2>3 DEF Enter, Facts, Same, Forward, One
<1>3. ASSUME NEW p \in Process, Exit(p) PROVE Facts' /\ Same /\ Forward
  <2>1. chan' = SentToAll(chan, p, deferred[p], Reply) /\ \A q \in deferred[p] : <<p, q>> \in Edges
    BY <1>3 DEF Exit, Reply, Facts, One
  <2>2. /\ IsNetwork(chan', Edges)
        /\ \A a, b, x : Count(chan', a, b, x) = Count(chan, a, b, x) + One(a = p /\ b \in deferred[p] /\ x = Reply)
    BY <2>1, CountSentToAll
  <2> QED
    BY <1>3, <2>2 DEF Exit, Facts, Same, Forward, One
<1>4. UNCHANGED vars => Facts' /\ Same /\ Forward
  BY DEF vars, Facts, Same, Forward
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, Delivering, SameCounts DEF Next, Deliver

LEMMA AlwaysInv == Spec => []Inv
<1>1. Init => Facts /\ \A p \in Process : Missing(p) = {}
  BY CountAtFirst DEF Init, Facts, Edges, Missing, Unsettled, Asking, Deferred, Answered, One, Modes
<1>2. Init => Inv
  BY <1>1, FS_EmptySet DEF Init, Inv, Counts
<1> QED
  BY <1>2, EachStep, PTL DEF Spec

-----------------------------------------------------------------------------
\* Rule WF1, three times: a message is delivered, a process leaves, and a process enters.

LEMMA Delivered ==
  ASSUME NEW p \in Process, NEW q \in Process, NEW m \in Message
  PROVE  FairSpec => []<>(Count(chan, q, p, m) = 0)
<1> DEFINE Gone == Count(chan, q, p, m) = 0
<1>1. Inv /\ Deliver(p, q, m) => Gone'
  BY Delivering DEF Inv
<1>2. Inv /\ ~ Gone => ENABLED <<Deliver(p, q, m)>>_vars
  <2>1. m.type \in {"Request", "Reply"} /\ (~ Gone => m \in Arriving(chan, q, p))
    BY DEF Message, Count
  <2>2. Inv /\ ~ Gone => ENABLED (Inv /\ ~ Gone /\ Deliver(p, q, m))
    BY <2>1, ExpandENABLED DEF Deliver, ReceiveRequest, ReceiveReply
  <2>3. Inv /\ ~ Gone /\ Deliver(p, q, m) => <<Deliver(p, q, m)>>_vars
    BY <1>1 DEF vars
  <2> QED
    BY <2>2, <2>3, ENABLEDaxioms
<1>3. FairSpec => Spec /\ WF_vars(Deliver(p, q, m))
  BY DEF FairSpec, Fairness, Deliver
<1> QED
  BY AlwaysInv, <1>1, <1>2, <1>3, PTL

LEMMA Leaves == ASSUME NEW p \in Process PROVE FairSpec => (mode[p] = "critical" ~> mode[p] = "idle")
<1>1. Inv /\ [Next]_vars /\ mode[p] = "critical" => (mode[p] = "critical")' \/ (mode[p] = "idle")'
  BY EachStep DEF Forward, Inv, Facts, Modes
<1>2. Inv /\ Exit(p) => (mode[p] = "idle")'
  BY DEF Inv, Facts, Exit
<1>3. Inv /\ mode[p] = "critical" => ENABLED <<Exit(p)>>_vars
  BY ExpandENABLED DEF Inv, Facts, Exit, vars
<1>4. FairSpec => Spec /\ WF_vars(Exit(p))
  BY DEF FairSpec, Fairness
<1> QED
  BY AlwaysInv, <1>1, <1>2, <1>3, <1>4, PTL DEF Spec

Stuck(p, n) == Waiting(p) /\ ourNumber[p] = n

LEMMA Enters ==
  ASSUME NEW p \in Process, NEW n
  PROVE  FairSpec /\ <>[]Stuck(p, n) => ~ <>[](\A q \in Process : ~ Unsettled(p, q))
<1>1. Inv /\ Enter(p) => ~ Stuck(p, n)'
  BY DEF Inv, Facts, Enter, Stuck, Waiting
<1>2. Inv /\ (\A q \in Process : ~ Unsettled(p, q)) => outstanding[p] = 0
  <2>1. (\A q \in Process : ~ Unsettled(p, q)) => Missing(p) = {}
    BY DEF Missing
  <2> QED
    BY <2>1, FS_EmptySet DEF Inv, Counts
<1>3. Inv /\ Stuck(p, n) /\ outstanding[p] = 0 => ENABLED <<Enter(p)>>_vars
  BY ExpandENABLED DEF Inv, Facts, Enter, Stuck, Waiting, vars
<1>4. FairSpec => Spec /\ WF_vars(Enter(p))
  BY DEF FairSpec, Fairness
<1> QED
  BY AlwaysInv, <1>1, <1>2, <1>3, <1>4, PTL

-----------------------------------------------------------------------------

LEMMA Keys ==
  ASSUME NEW p \in Process, NEW q \in Process, NEW m \in Nat, NEW n \in Nat
  PROVE  Key(m, q) \in Nat /\ (Precedes(Claim(m, q), Claim(n, p)) => Key(m, q) < Key(n, p))
<1>1. N \in Nat /\ Rank[p] \in 0..(N - 1) /\ Rank[q] \in 0..(N - 1)
  BY RankAssumption, ProcessAssumption, FS_CardinalityType DEF N
<1> QED
  BY <1>1 DEF Key, Precedes, Claim

Served(p, n) == Stuck(p, n) ~> mode[p] = "critical"

\* The numbers with which a claim of q precedes that of p.
Earlier(q, n, p) == {m \in Nat : Precedes(Claim(m, q), Claim(n, p))}

\* If p waited for ever although the earlier claims of q are served, its request to q would be settled.
LEMMA Settles ==
  ASSUME NEW p \in Process, NEW n \in Nat, NEW q \in Process
  PROVE  FairSpec /\ <>[]Stuck(p, n) /\ (\A m \in Earlier(q, n, p) : Served(q, m)) => <>[]~ Unsettled(p, q)
<1> DEFINE Ahead == \E m \in Earlier(q, n, p) : Stuck(q, m)
           Waits == FairSpec /\ <>[]Stuck(p, n)
<1>1. Inv /\ [Next]_vars /\ Stuck(p, n) => /\ Asking(p, q)' => Asking(p, q)
                                           /\ Deferred(p, q)' => Asking(p, q) \/ Deferred(p, q)
                                           /\ Answered(p, q)' => Unsettled(p, q)
  BY EachStep DEF Forward, Stuck
<1>2. Waits => []<>~ Asking(p, q) /\ []<>~ Answered(p, q)
  <2>1. Ask(n) \in Message /\ Reply \in Message
    BY DEF Ask, Reply, Message
  <2>2. FairSpec => []<>(Count(chan, p, q, Ask(n)) = 0) /\ []<>(Count(chan, q, p, Reply) = 0)
    BY <2>1, Delivered
  <2>3. /\ Stuck(p, n) /\ Count(chan, p, q, Ask(n)) = 0 => ~ Asking(p, q)
        /\ Count(chan, q, p, Reply) = 0 => ~ Answered(p, q)
    BY DEF Stuck, Asking, Answered
  <2> QED
    BY <2>2, <2>3, PTL
<1>3. Waits /\ (Ahead ~> mode[q] = "critical") => []<>~ Deferred(p, q)
  <2>1. Inv /\ Stuck(p, n) /\ Deferred(p, q) => ~ (mode[q] = "idle") /\ (Ahead \/ mode[q] = "critical")
    BY DEF Inv, Facts, Stuck, Waiting, Earlier, Modes
  <2>2. FairSpec => (mode[q] = "critical" ~> mode[q] = "idle")
    BY Leaves
  <2> QED
    BY <2>1, <2>2, AlwaysInv, PTL DEF FairSpec
<1>4. (\A m \in Earlier(q, n, p) : Served(q, m)) => (Ahead ~> mode[q] = "critical")
  BY LeadsToCases DEF Served
<1>5. Waits /\ []<>~ Asking(p, q) /\ []<>~ Deferred(p, q) /\ []<>~ Answered(p, q) => <>[]~ Unsettled(p, q)
  BY <1>1, AlwaysInv, PTL DEF FairSpec, Spec, Unsettled
<1> QED
  BY <1>2, <1>3, <1>4, <1>5

LEMMA InTurn ==
  ASSUME NEW p \in Process, NEW n \in Nat
  PROVE  FairSpec /\ (\A q \in Process : \A m \in Earlier(q, n, p) : Served(q, m)) => Served(p, n)
<1>1. Inv /\ [Next]_vars /\ Stuck(p, n) => Stuck(p, n)' \/ (mode[p] = "critical")'
  BY EachStep DEF Forward, Inv, Facts, Modes, Stuck, Waiting
<1>2. FairSpec => Served(p, n) \/ <>[]Stuck(p, n)
  BY <1>1, AlwaysInv, PTL DEF FairSpec, Spec, Served
<1>3. (\A q \in Process : <>[]~ Unsettled(p, q)) => <>[](\A q \in Process : ~ Unsettled(p, q))
  BY ProcessAssumption, EventuallyAll
<1> QED
  BY <1>2, <1>3, Settles, Enters

THEOREM NobodyStarves == FairSpec => StarvationFreedom
<1> DEFINE Below(k) == FairSpec => \A p \in Process, n \in Nat : Key(n, p) < k => Served(p, n)
<1>0. \A p \in Process, n \in Nat : Key(n, p) \in Nat
  BY Keys
<1>1. Below(0)
  BY <1>0
<1>2. \A k \in Nat : Below(k) => Below(k + 1)
  BY <1>0, Keys, InTurn DEF Earlier
<1>3. \A k \in Nat : Below(k)
  <2> HIDE DEF Below
  <2> QED
    BY <1>1, <1>2, NatInduction
<1>4. ASSUME NEW p \in Process PROVE FairSpec => (mode[p] = "requesting" ~> mode[p] = "critical")
  <2>1. ASSUME NEW n \in Nat PROVE FairSpec => Served(p, n)
    BY <1>0, <1>3, Key(n, p) + 1 \in Nat
  <2>2. FairSpec => ((\E n \in Nat : Stuck(p, n)) ~> mode[p] = "critical")
    BY <2>1, LeadsToCases DEF Served
  <2>3. Inv /\ mode[p] = "requesting" => \E n \in Nat : Stuck(p, n)
    BY DEF Inv, Facts, Stuck, Waiting
  <2> QED
    BY <2>2, <2>3, AlwaysInv, PTL DEF FairSpec
<1> QED
  BY <1>4 DEF StarvationFreedom
=============================================================================
