------------------------ MODULE PrivilegeComes_proof ------------------------
(***************************************************************************)
(* No process starves, in any tree, however often the others ask.          *)
(*                                                                         *)
(*   synod prove raymond                                                   *)
(*                                                                         *)
(* Call a process stuck if from some time on its queue is not empty and    *)
(* never advances. Whoever waits in a queue for ever makes its owner       *)
(* stuck. A stuck process does not keep the privilege, so it points to one *)
(* neighbour for ever. Its request gets there and is never answered, so    *)
(* that neighbour is stuck too. The neighbour does not point back, for     *)
(* then the privilege would be under way between the two, and would        *)
(* arrive. So the stuck processes form an endless walk that never turns    *)
(* back, and a tree has none.                                              *)
(***************************************************************************)
EXTENDS Raymond, ReliableNetwork_proof, DistinctQueues_proof, FifoDelivery_proof, TreeWalks_proof

Ask  == [type |-> "Request"]
Pass == [type |-> "Privilege"]

Linked(p, q) == <<p, q>> \in Edges

\* A process points to itself or to a neighbour, and nobody stands in a queue twice.
Types ==
  /\ mode \in [Process -> Modes] /\ holder \in [Process -> Process] /\ queue \in [Process -> Seq(Process)]
  /\ asked \in [Process -> BOOLEAN] /\ \A p \in Process : Distinct(queue[p]) /\ (holder[p] # p => Linked(p, holder[p]))
  /\ IsNetwork(chan, Edges) /\ \A p, q, m : Count(chan, p, q, m) > 0 => m \in {Ask, Pass}

\* An open request is under way, or in the neighbour's queue, or being answered.
OpenRequests ==
  \A p, q \in Process : p # q =>
    Count(chan, p, q, Ask) + One(In(p, queue[q])) + Count(chan, q, p, Pass) = One(asked[p] /\ holder[p] = q)

\* Of two neighbours one points to the other, and both only while the privilege is between them.
Pointers ==
  \A p, q \in Process : Linked(p, q) =>
    One(holder[p] = q) + One(holder[q] = p) = 1 + Count(chan, p, q, Pass) + Count(chan, q, p, Pass)

\* Process p has done what it can for its queue: it has asked for the privilege, or is inside, or is about to enter.
Attentive(p) ==
  /\ asked[p] <=> holder[p] # p /\ queue[p] # << >>
  /\ mode[p] = "requesting" <=> In(p, queue[p])
  /\ mode[p] = "critical" => holder[p] = p
  /\ holder[p] = p /\ queue[p] # << >> => mode[p] = "critical" \/ Head(queue[p]) = p

Inv == Types /\ OpenRequests /\ Pointers /\ \A p \in Process : Attentive(p)

\* The queue of p is not empty, and does not advance in this step.
Stalls(p) == queue[p] # << >> /\ [~ Pops(queue[p])]_(queue[p])

\* What any step can do to p. While its queue stalls it can only get the privilege, and does not ask again.
Moves(p) ==
  /\ [Pushes(queue[p]) \/ Pops(queue[p])]_(queue[p])
  /\ mode[p] = "requesting" => mode'[p] \in {"requesting", "critical"}
  /\ Stalls(p) => holder'[p] \in {holder[p], p} /\ (mode'[p] = "critical" <=> mode[p] = "critical")
  /\ Stalls(p) /\ holder'[p] # p =>
       \A q : Count(chan', p, q, Ask) =< Count(chan, p, q, Ask) /\ Count(chan', q, p, Pass) >= Count(chan, q, p, Pass)

Step == Inv' /\ \A p \in Process : Moves(p)

Gets(p, q, m) == m \in Arriving(chan, q, p) /\ (ReceiveRequest(p, q, m) \/ ReceivePrivilege(p, q, m))

-----------------------------------------------------------------------------
\* The function that LeadsTo defines.
Levels(h, End) ==
  LET Near[i \in 0..(N - 1)] ==
        IF i = 0 THEN End ELSE LET near == Near[i - 1] IN near \cup {p \in Process : h[p] \in near}
  IN  Near

LEMMA Tree ==
  /\ \A x, y \in Process : FirstHolder[x] = y /\ FirstHolder[y] = x => x = y
  /\ \E left : MeasuresWalks(left, Process, FirstHolder)
<1>1. PICK root \in Process : FirstHolder[root] = root /\ LeadsTo(FirstHolder, {root})
  BY TreeAssumption
<1>2. N \in Nat /\ N - 1 \in Nat /\ FirstHolder \in [Process -> Process]
  BY TreeAssumption, FS_CardinalityType, FS_EmptySet DEF N
<1>3. AreLevels(Levels(FirstHolder, {root}), N - 1, Process, FirstHolder, root)
  <2> DEFINE near == Levels(FirstHolder, {root})
  <2>1. near[N - 1] = Process
    BY <1>1, <1>2 DEF LeadsTo, Levels
  <2>2. near[0] = {root}
    BY <1>2 DEF Levels
  <2>3. ASSUME NEW i \in 1..(N - 1) PROVE near[i] = near[i - 1] \cup {p \in Process : FirstHolder[p] \in near[i - 1]}
    BY <1>2 DEF Levels
  <2> QED
    BY <2>1, <2>2, <2>3 DEF AreLevels
<1> QED
  BY <1>1, <1>2, <1>3, WalksEnd

LEMMA Links == \A p, q : Linked(p, q) <=> p \in Process /\ q \in Process /\ Adjacent(FirstHolder, p, q)
  BY DEF Linked, Edges, Neighbours, Others, Adjacent

LEMMA Basics ==
  /\ \A p, q : Linked(p, q) => p \in Process /\ q \in Process /\ p # q /\ Linked(q, p)
  /\ Ask # Pass /\ Ask.type = "Request" /\ Pass.type = "Privilege"
  BY Links DEF Adjacent, Ask, Pass

\* All steps but Enter are alike: p treats its own request as an Ask from itself, and its exit as a Pass from itself.
Handles(p, q, m) == Gets(p, q, m) \/ (q = p /\ m = Ask /\ Request(p)) \/ (q = p /\ m = Pass /\ Exit(p))

LEMMA Handling ==
  ASSUME Inv, NEW p \in Process, NEW q \in Process, NEW m, Handles(p, q, m)
  PROVE  Step /\ (q # p => Count(chan, q, p, m) = 1 /\ Count(chan', q, p, m) = 0)
<1> Types /\ Attentive(p) /\ queue[p] \in Seq(Process) /\ \A x, y, k : Count(chan, x, y, k) \in Nat
  BY CountType DEF Inv, Types
<1> USE Basics DEF Types, Attentive, One
<1>1. /\ m \in {Ask, Pass} /\ mode' \in [Process -> Modes] /\ \A x \in Process \ {p} : mode'[x] = mode[x]
      /\ IF q # p THEN Linked(q, p) /\ Count(chan, q, p, m) > 0 /\ mode'[p] = mode[p]
         ELSE IF m = Ask THEN mode[p] = "idle" /\ mode'[p] = "requesting"
         ELSE mode[p] = "critical" /\ mode'[p] = "idle"
  BY CountType DEF Handles, Gets, Request, Exit, ReceiveRequest, ReceivePrivilege, Linked, Modes
<1>2. /\ q # p => Count(chan, q, p, m) = 1
      /\ IF m = Ask THEN ~ In(q, queue[p]) ELSE holder[p] = q /\ (q # p => asked[p])
  BY <1>1 DEF Inv, OpenRequests
\* First p takes m in, which leaves the network c and the queue s.
<1>3. PICK c : /\ c = (IF q = p THEN chan ELSE Received(chan, q, p, m)) /\ IsNetwork(c, Edges)
               /\ \A x, y, k : Count(c, x, y, k) = Count(chan, x, y, k) - One(q # p /\ x = q /\ y = p /\ k = m)
  BY q # p => m \in Arriving(chan, q, p), CountReceived DEF Handles, Gets
<1>4. PICK s \in Seq(Process) :
        /\ Distinct(s) /\ \A y : In(y, s) <=> In(y, queue[p]) \/ (m = Ask /\ y = q)
        /\ s = (IF m = Ask THEN Append(queue[p], q) ELSE queue[p])
        /\ m = Ask => s # << >> /\ IF queue[p] = << >> THEN Tail(s) = << >> ELSE Head(s) = Head(queue[p])
  BY <1>2, Joining
\* Then it serves its queue.
<1>5. PICK h, a, inside : /\ Serve(p, h, s, a, c, inside) /\ h = (IF m = Ask THEN holder[p] ELSE p)
                          /\ (a <=> m = Ask /\ asked[p]) /\ (inside <=> mode'[p] = "critical")
  BY <1>1, <1>2, <1>3, <1>4 DEF Handles, Gets, Request, Exit, ReceiveRequest, ReceivePrivilege, Queued
<1> DEFINE gives == Gives(p, h, s, inside)
           to    == IF gives THEN Head(s) ELSE h
           left  == IF gives THEN Tail(s) ELSE s
           asks  == to # p /\ left # << >> /\ ~ a
           given == IF gives THEN Sent(c, p, to, Pass) ELSE c
<1>6. /\ holder' = [holder EXCEPT ![p] = to] /\ queue' = [queue EXCEPT ![p] = left]
      /\ asked' = [asked EXCEPT ![p] = a \/ asks] /\ chan' = IF asks THEN Sent(given, p, to, Ask) ELSE given
  BY ONLY <1>5 DEF Serve, Ask, Pass
<1>7. /\ to \in Process /\ left \in Seq(Process) /\ Distinct(left) /\ (s # << >> => In(Head(s), s))
      /\ \A y : In(y, left) <=> In(y, s) /\ ~ (gives /\ y = to)
      /\ IF gives THEN h = p /\ ~ inside /\ to # p /\ s # << >> /\ to = Head(s) /\ left = Tail(s) /\ left # s
                  ELSE to = h /\ left = s /\ (h = p /\ s # << >> => inside \/ Head(s) = p)
  BY <1>4, <1>5, Advancing DEF Gives
<1> HIDE DEF to, left
<1>8. to # p => Linked(p, to)
  BY <1>1, <1>4, <1>5, <1>7 DEF Inv, OpenRequests
<1>9. /\ IsNetwork(chan', Edges)
      /\ \A x, y, k : Count(chan', x, y, k) = Count(c, x, y, k) + One(gives /\ x = p /\ y = to /\ k = Pass)
                                                                + One(asks /\ x = p /\ y = to /\ k = Ask)
  BY <1>3, <1>6, <1>7, <1>8, CountSent, IsNetwork(given, Edges) DEF Linked
<1> HIDE DEF given
<1>10. /\ holder'[p] = to /\ queue'[p] = left /\ (asked'[p] <=> a \/ asks)
       /\ \A x \in Process \ {p} : holder'[x] = holder[x] /\ queue'[x] = queue[x] /\ asked'[x] = asked[x]
  BY <1>6
<1> USE <1>1, <1>2, <1>3, <1>5, <1>7, <1>8, <1>9, <1>10
<1>11. Types'
  BY <1>6
\* Each term of the two equations changes by what p has received and what it has sent.
<1>12. \A x, y \in Process : x # y =>
        /\ One(In(x, queue[y]))'
             = One(In(x, queue[y])) + One(m = Ask /\ x = q /\ y = p) - One(gives /\ y = p /\ x = to)
        /\ One(holder[x] = y)' = One(holder[x] = y) - One(m = Pass /\ x = p /\ y = q) + One(gives /\ x = p /\ y = to)
        /\ One(asked[x] /\ holder[x] = y)'
             = One(asked[x] /\ holder[x] = y) - One(m = Pass /\ x = p /\ y = q) + One(asks /\ x = p /\ y = to)
        /\ Count(chan', x, y, Ask) - One(asks /\ x = p /\ y = to)
             = Count(chan, x, y, Ask) - One(m = Ask /\ x = q /\ y = p)
        /\ Count(chan', x, y, Pass) - One(gives /\ x = p /\ y = to)
             = Count(chan, x, y, Pass) - One(m = Pass /\ y = p /\ x = q)
  BY <1>4
<1>13. OpenRequests /\ Pointers /\ \A x, y, k : Count(chan, x, y, k) \in Nat /\ Count(chan', x, y, k) \in Nat
  BY CountType DEF Inv
<1>14. OpenRequests'
  BY ONLY <1>12, <1>13 DEF OpenRequests
<1>15. Pointers'
  BY ONLY <1>12, <1>13, Basics DEF Pointers
<1>16. Moves(p) /\ \A x \in Process : Attentive(x)' /\ (x # p => Moves(x))
  BY <1>4 DEF Inv, Moves, Stalls, Pushes, Pops
<1> QED
  BY <1>11, <1>14, <1>15, <1>16 DEF Step, Inv

LEMMA EachStep == Inv /\ [Next]_vars => Step
<1>1. ASSUME Inv, NEW p \in Process, Enter(p) PROVE Step
  <2> USE <1>1 DEF Inv, Types, Attentive, Enter
  <2>1. PICK s \in Seq(Process) : /\ s = Tail(queue[p]) /\ Distinct(s) /\ queue[p] # << >> /\ s # queue[p]
                                  /\ \A y : In(y, s) <=> In(y, queue[p]) /\ y # p
    BY queue[p] \in Seq(Process), Advancing, EmptyQueue
  <2> QED
    BY <2>1, CountType DEF Step, Modes, OpenRequests, Pointers, One, Moves, Stalls, Pops
<1>2. Inv /\ UNCHANGED vars => Step
  BY CountType DEF vars, Step, Inv, Types, OpenRequests, Pointers, Attentive, Moves
<1>3. \A p \in Process : Inv /\ (Request(p) \/ Exit(p)) => Step
  BY Handling, \A p : (Request(p) => Handles(p, p, Ask)) /\ (Exit(p) => Handles(p, p, Pass)) DEF Handles
<1> QED
  BY <1>1, <1>2, <1>3, Handling DEF Next, Gets, Handles

LEMMA AlwaysInv == Spec => []Inv
<1>1. Init => Inv
  BY TreeAssumption, CountAtFirst, Tree, Links, EmptyQueue
     DEF Init, Inv, Modes, Types, OpenRequests, Pointers, Attentive, Adjacent, One
<1> QED
  BY <1>1, EachStep, PTL DEF Spec, Step

-----------------------------------------------------------------------------
Stuck(p)      == <>[](queue[p] # << >>) /\ <>[][~ Pops(queue[p])]_(queue[p])
Towards(p, q) == Stuck(p) /\ <>[](holder[p] = q)

\* Every message arrives.
LEMMA Arrives ==
  ASSUME NEW p \in Process, NEW q \in Process, NEW m \in {Ask, Pass}
  PROVE  FairSpec => []<>(Count(chan, q, p, m) = 0)
<1> DEFINE Gone == Count(chan, q, p, m) = 0
<1>1. Inv /\ ~ Gone => ENABLED (Inv /\ Gets(p, q, m))
  BY Basics, ExpandENABLED DEF Count, Gets, ReceiveRequest, ReceivePrivilege, Serve
<1>2. Inv /\ Gets(p, q, m) => <<Gets(p, q, m)>>_vars /\ Gone'
  BY Handling, Handles(p, q, m) \/ ~ Gets(p, q, m), CountType, Basics DEF Handles, Gets, Inv, Types, Linked, vars
<1>3. Inv /\ ~ Gone => ENABLED <<Gets(p, q, m)>>_vars
  BY <1>1, <1>2, ENABLEDaxioms
<1>4. FairSpec => Spec /\ WF_vars(Gets(p, q, m))
  BY m \in Message DEF FairSpec, Fairness, Gets, Message, Ask, Pass
<1> QED
  BY <1>2, <1>3, <1>4, AlwaysInv, PTL

\* Whoever waits for ever has come as far forward as it will.
LEMMA Blocks == ASSUME NEW p \in Process, NEW q PROVE Spec /\ <>[]In(q, queue[p]) => Stuck(p)
<1> DEFINE s == queue[p]
<1>1. <>[](s \in Seq(Process) /\ Holds(s, {q})) /\ <>[][Pushes(s) \/ (Pops(s) /\ Head(s) \notin {q})]_s
        => <>[][~ Pops(s)]_s
  BY Delivers
<1>2. Inv /\ In(q, s) => (s \in Seq(Process) /\ Holds(s, {q})) /\ s # << >>
  BY DEF Inv, Types, In, Holds
<1>3. Inv /\ [Next]_vars /\ In(q, s)' => [Pushes(s) \/ (Pops(s) /\ Head(s) \notin {q})]_s
  BY EachStep, Advancing, Inv => s \in Seq(Process) /\ Distinct(s) DEF Step, Moves, Inv, Types, Pops
<1> QED
  BY <1>1, <1>2, <1>3, AlwaysInv, PTL DEF Spec, Stuck

\* With the privilege p would enter, or leave and pass it on. Either advances its queue.
LEMMA LacksThePrivilege == ASSUME NEW p \in Process PROVE FairSpec /\ Stuck(p) => <>[](holder[p] # p)
<1> DEFINE Lacks  == holder[p] # p
           Inside == mode[p] = "critical"
           Busy   == queue[p] # << >>
<1>1. Inv /\ [Next]_vars /\ Stalls(p) => (Lacks' => Lacks) /\ (Inside' <=> Inside)
  BY EachStep DEF Step, Moves
<1>2. Inv => (Enter(p) => Inside') /\ (Exit(p) => ~ Inside')
  BY DEF Inv, Types, Enter, Exit
<1>3. Inv /\ Busy /\ ~ Lacks => (Inside => ENABLED <<Exit(p)>>_vars) /\ (~ Inside => ENABLED <<Enter(p)>>_vars)
  BY Inv /\ Busy => In(Head(queue[p]), queue[p]), ExpandENABLED DEF Inv, Types, In, Attentive, Enter, Exit, Serve, vars
<1>4. FairSpec => Spec /\ WF_vars(Enter(p)) /\ WF_vars(Exit(p))
  BY DEF FairSpec, Fairness
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, AlwaysInv, PTL DEF Spec, Stuck, Stalls

\* So it points to one neighbour for ever.
LEMMA Settles ==
  ASSUME NEW p \in Process
  PROVE  FairSpec /\ Stuck(p) => \E q \in Process : Linked(p, q) /\ Towards(p, q)
<1>1. ASSUME NEW q \in Process PROVE FairSpec /\ Stuck(p) => (Linked(p, q) /\ Towards(p, q)) \/ <>[](holder[p] # q)
  <2>1. Inv /\ [Next]_vars /\ Stalls(p) /\ holder[p] = q /\ (holder[p] # p)' => (holder[p] = q)' /\ Linked(p, q)
    BY EachStep DEF Step, Moves, Inv, Types
  <2>2. FairSpec /\ Stuck(p) => <>[](holder[p] # p)
    BY LacksThePrivilege
  <2> QED
    BY <2>1, <2>2, AlwaysInv, PTL DEF FairSpec, Spec, Stuck, Stalls, Towards
<1>2. (\A q \in Process : <>[](holder[p] # q)) => <>[](\A q \in Process : holder[p] # q)
  BY IsFiniteSet(Process), TreeAssumption, EventuallyAll
<1>3. FairSpec => ~ <>[](\A q \in Process : holder[p] # q)
  <2>1. Inv => ~ \A q \in Process : holder[p] # q
    BY DEF Inv, Types
  <2> QED
    BY <2>1, AlwaysInv, PTL DEF FairSpec
<1> QED
  BY <1>1, <1>2, <1>3

\* The request of a stuck process stays in its neighbour's queue.
LEMMA Unanswered ==
  ASSUME NEW p \in Process, NEW q \in Process, Linked(p, q)
  PROVE  FairSpec /\ Towards(p, q) => <>[](Count(chan, q, p, Pass) = 0) /\ <>[]In(p, queue[q])
<1> DEFINE NoAsk  == Count(chan, p, q, Ask) = 0
           NoPass == Count(chan, q, p, Pass) = 0
<1>1. (FairSpec => []<>NoAsk) /\ (FairSpec => []<>NoPass)
  BY Arrives
<1>2. Inv /\ [Next]_vars /\ Stalls(p) /\ (holder[p] = q)' => (NoAsk => NoAsk') /\ (NoPass' => NoPass)
  BY EachStep, Basics, CountType DEF Step, Moves, Inv, Types
<1>3. Inv /\ queue[p] # << >> /\ holder[p] = q /\ NoAsk /\ NoPass => In(p, queue[q])
  BY Basics DEF Inv, OpenRequests, Attentive, One
<1> QED
  BY <1>1, <1>2, <1>3, AlwaysInv, PTL DEF FairSpec, Spec, Stuck, Stalls, Towards

\* So that neighbour is stuck too. It does not point back, or the privilege would stay between the two.
LEMMA WalksOn ==
  ASSUME NEW p \in Process, NEW q \in Process, Linked(p, q)
  PROVE  FairSpec /\ Towards(p, q) => \E r \in Process : r # p /\ Linked(q, r) /\ Towards(q, r)
<1>1. /\ FairSpec /\ Towards(p, q) => <>[](Count(chan, q, p, Pass) = 0) /\ <>[]In(p, queue[q])
      /\ FairSpec /\ Towards(q, p) => <>[](Count(chan, p, q, Pass) = 0)
  BY Unanswered, Basics
<1>2. ~ (Inv /\ holder[p] = q /\ holder[q] = p /\ Count(chan, q, p, Pass) = 0 /\ Count(chan, p, q, Pass) = 0)
  BY DEF Inv, Pointers, One
<1>3. FairSpec /\ Towards(p, q) => ~ Towards(q, p)
  BY <1>1, <1>2, AlwaysInv, PTL DEF FairSpec, Towards
<1> QED
  BY <1>1, <1>3, Blocks, Settles DEF FairSpec

\* The rank of a stuck process is that of its pointer, left[p, q]. It falls from each stuck process to the next.
LEMMA NobodyIsStuckForEver == \A p \in Process : FairSpec => ~ Stuck(p)
<1>1. PICK left : MeasuresWalks(left, Process, FirstHolder)
  BY Tree
<1>2. /\ \A p, q \in Process : left[p, q] \in Nat
      /\ \A p, q, r \in Process : Linked(p, q) /\ Linked(q, r) /\ r # p => left[q, r] < left[p, q]
  BY <1>1, Links DEF MeasuresWalks
<1> DEFINE P(n) == \A p, q \in Process : Linked(p, q) /\ left[p, q] < n => (FairSpec => ~ Towards(p, q))
<1>3. P(0) /\ \A n \in Nat : P(n) => P(n + 1)
  BY <1>2, WalksOn
<1>4. \A n \in Nat : P(n)
  <2> HIDE DEF P
  <2> QED
    BY <1>3, NatInduction
<1>5. ASSUME NEW p \in Process, NEW q \in Process, Linked(p, q) PROVE FairSpec => ~ Towards(p, q)
  BY <1>2, <1>4, <1>5, left[p, q] + 1 \in Nat
<1> QED
  BY <1>5, Settles

THEOREM NoStarvation == FairSpec => StarvationFreedom
<1> SUFFICES ASSUME NEW p \in Process PROVE FairSpec => (mode[p] = "requesting" ~> mode[p] = "critical")
  BY DEF StarvationFreedom
<1>1. FairSpec => ~ <>[]In(p, queue[p])
  BY NobodyIsStuckForEver, Blocks DEF FairSpec
<1>2. Inv /\ [Next]_vars /\ mode[p] = "requesting" =>
        In(p, queue[p]) /\ ((mode[p] = "requesting")' \/ (mode[p] = "critical")')
  BY EachStep DEF Step, Moves, Inv, Attentive
<1> QED
  BY <1>1, <1>2, AlwaysInv, PTL DEF FairSpec, Spec
=============================================================================
