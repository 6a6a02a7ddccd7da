---------------------- MODULE VariableSpeedsEnds_proof ----------------------
(***************************************************************************)
(* Every node learns the leader. The proof follows the news around the     *)
(* ring: first the token of the smallest identity, then the announcement.  *)
(*                                                                         *)
(* In a queue the news moves forward with each step of the receiver. A     *)
(* node holds a token for a fixed number of its rounds, and its rounds go  *)
(* on, because some queue always has a slot and the nearest slot comes     *)
(* closer.                                                                 *)
(***************************************************************************)
EXTENDS VariableSpeedsAgrees_proof, ChannelRanks

ASSUME IdentitiesAreNumbers == Arrangement \subseteq [Node -> Nat]

\* The queue out of q, whether it has a slot, and the place of the message m in it.
Line(q)  == Queue(net, Succ, q)
Full(q)  == Len(Line(q)) > 0
At(q, m) == PlaceIn(Line(q), {m})

\* The number of rounds for which a node holds the token i.
Due(i) == CHOOSE r \in Nat : r > 0 /\ IsPower(r, i)

\* The latest news: the smallest token until its owner has won, and then the announcement.
Won    == \E p \in Node : status[p] = "elected"
Latest == IF Won THEN Leader(Smallest) ELSE Token(Smallest)

\* Node q has sent the news on, and the next node has not received it.
Passes(q) == IF Won THEN id[q] = Smallest \/ leader[q] # NONE ELSE least[q] = Smallest /\ held[q] = NONE
Lacks(p)  == IF Won THEN leader[p] = NONE ELSE id[p] = Smallest \/ least[p] # Smallest
Awaits(q) == Passes(q) /\ Lacks(Succ[q])

\* The news is then in the queue between them.
NewsIsUnderWay == \A q \in Node : Awaits(q) => At(q, Latest) > 0

\* No node holds a token beyond its time.
InTime ==
  /\ least \in [Node -> Nat] /\ held \in [Node -> Nat \cup {NONE}]
  /\ \A p \in Node : held[p] # NONE => held[p] < Due(least[p])

\* The last conjunct keeps the rounds going: some queue has a slot.
Sound == NewsIsUnderWay /\ InTime /\ \E q \in Node : Full(q)

-----------------------------------------------------------------------------
\* What the proofs of safety give.
Safe == Inv /\ Truthful
Known ==
  /\ Smallest \in Nat /\ NONE \notin Nat /\ \E w \in Node : id[w] = Smallest
  /\ \A p \in Node : /\ id[p] \in Nat /\ Smallest =< least[p] /\ least[p] =< id[p] /\ At(p, Latest) \in Nat
                     /\ (leader[p] # NONE => Won) /\ (status[p] = "elected" => id[p] = Smallest)
  /\ \A p, q \in Node : id[p] = id[q] => p = q

LEMMA Knowing == ASSUME Safe PROVE Known
<1> USE DEF Safe, Inv, Identities
<1>1. PICK w \in Node : \A p \in Node : id[w] =< id[p]
  BY RingAssumption DEF IsRing
<1>2. Smallest = id[w]
  BY <1>1 DEF Smallest, Identity
<1>3. \A p \in Node : At(p, Latest) \in Nat
  BY QueueType, PlaceLaws DEF AllSound, At, Line
<1> QED
  BY <1>1, <1>2, <1>3, NoneAssumption, KnowingAgrees DEF Known, Won, Nodes, Unbeaten, Truthful, Identity, Agreement

LEMMA SameSmallest == id' = id => Smallest' = Smallest
  BY DEF Smallest, Identity

LEMMA Powers == \A i \in Nat : Due(i) \in Nat \ {0} /\ IsPower(Due(i), i)
<1> DEFINE P(i) == \E r \in Nat : r > 0 /\ IsPower(r, i)
<1>1. \A i, r \in Nat : r > 0 /\ IsPower(r, i) => 2 * r \in Nat /\ IsPower(2 * r, i + 1)
  BY \A r \in Nat : (2 * r) \div 2 = r /\ (2 * r) % 2 = 0 DEF IsPower
<1>2. P(0) /\ \A i \in Nat : P(i) => P(i + 1)
  BY <1>1, IsPower(1, 0) DEF IsPower
<1>3. \A i \in Nat : P(i)
  <2> HIDE DEF P
  <2> QED
    BY <1>2, NatInduction
<1> QED
  BY <1>3 DEF Due

\* The number of hops that a slot in the queue out of q has yet to make to the queue into x.
Far(q, x) == Steps(Node, Succ, Succ[q], x)

LEMMA Ring ==
  /\ IsFiniteSet(Node) /\ Succ \in [Node -> Node] /\ \A q, x \in Node : Far(q, x) \in Nat
  /\ \A q, x \in Node : Succ[q] = Succ[x] => q = x
  BY Cycle, StepsType, OneStep DEF Far, IsCycle

\* Node p takes a slot from q, in which it hears X, and adds the slot Y.
Shifts(q, p, X, Y) ==
  /\ Full(q) /\ Full(p)' /\ \A x \in Node \ {q} : Full(x) => Full(x)'
  /\ \A m : Y = {m} => At(p, m)' > 0
  /\ \A x \in Node : \A m : At(x, m) > 0 =>
       IF x # q THEN At(x, m)' = At(x, m) ELSE IF At(x, m) = 1 THEN X = {m} ELSE At(x, m)' = At(x, m) - 1

LEMMA Hearing ==
  ASSUME Inv, NEW q \in Node, NEW p \in Node, Succ[q] = p, NEW received \in Arriving(net, p)
  PROVE  Full(q) /\ IF Line(q)[1] = {} THEN Heard(received) = {} ELSE \E m \in Line(q)[1] : Heard(received) = {m}
  BY Cycle, Arrival DEF Inv, AllSound, Full, Line, Heard

LEMMA Shifting ==
  ASSUME Inv, NEW q \in Node, NEW p \in Node, Succ[q] = p, NEW received \in Arriving(net, p), NEW m \in Messages,
         NEW Q \in SUBSET {Succ[p]}, net' = Sent(Received(net, p), p, [r \in Q |-> m])
  PROVE  Shifts(q, p, Heard(received), IF Q = {} THEN {} ELSE {m})
<1>1. PICK Y \in SUBSET Messages : Y = IF Q = {} THEN {} ELSE {m}
  OBVIOUS
<1>2. Turn(net, net', Node, Succ, p, Y)
  BY <1>1, Departure DEF Inv, AllSound
<1>3. Full(q) /\ \A e : Line(q)[1] = {e} => Heard(received) = {e}
  BY Hearing
<1> DEFINE Rest(x) == IF x = q THEN Tail(Line(x)) ELSE Line(x)
<1>4. \A x \in Node : Line(x) \in Seq(SUBSET Messages) /\ Line(x)' = IF x = p THEN Append(Rest(x), Y) ELSE Rest(x)
  BY <1>2, <1>3, Ring, \A x \in Node : Line(x) \in Seq(SUBSET Messages), QueueType DEF Inv, AllSound, Turn, Line, Full
<1>5. Full(p)' /\ PlaceIn(Line(p)', Y) > 0
  BY <1>3, <1>4, Line(p)' \in Seq(SUBSET Messages), Full(p)' /\ Line(p)'[Len(Line(p)')] = Y, PlaceLaws DEF Full
<1> QED
  BY <1>1, <1>3, <1>4, <1>5, PlaceLaws DEF Shifts, Full, At

\* It learns the leader, or wins, or carries a token for another round.
Reacts(p, X, Y) ==
  \/ Won /\ Won' /\ leader'[p] # NONE /\ (id[p] # Smallest => Y = {Latest}) /\ UNCHANGED <<least, held>>
  \/ /\ X = {Token(Smallest)} /\ X # {Leader(Smallest)} /\ id[p] = Smallest
     /\ Won' /\ Y = {Leader(Smallest)} /\ UNCHANGED <<leader, least, held>>
  \/ /\ X # {Leader(Smallest)} /\ (X = {Token(Smallest)} => id[p] # Smallest /\ least'[p] = Smallest)
     /\ leader' = leader /\ (Won' <=> Won) /\ least'[p] \in Smallest..least[p] /\ InTime'
     /\ IF least'[p] = least[p] /\ held[p] = NONE THEN held'[p] = NONE
        ELSE IF held'[p] = NONE THEN Y = {Token(least'[p])} ELSE least'[p] < least[p] \/ held'[p] > held[p]

Round(q, p) ==
  /\ UNCHANGED <<id, Smallest>> /\ \A x \in Node \ {p} : UNCHANGED <<leader[x], least[x], held[x]>>
  /\ \E X, Y : Shifts(q, p, X, Y) /\ Reacts(p, X, Y)

LEMMA Stepping == ASSUME Safe, InTime, NEW p \in Node, Step(p) PROVE \E q \in Node : Succ[q] = p /\ Round(q, p)
<1> Inv /\ Known /\ DOMAIN status = Node /\ DOMAIN leader = Node /\ Nodes(status', least') /\ id' = id
  BY Knowing, EachStep DEF Safe, Truthful, KnowsWinners
<1>1. PICK q \in Node, received \in Arriving(net, p) :
        Succ[q] = p /\ (Carry(p, received) \/ Win(p, received) \/ ReceiveLeader(p, received))
  BY Cycle DEF Step, IsCycle
<1> DEFINE X == Heard(received)
<1>2. X = {} \/ (\E i \in Nat : i >= Smallest /\ X = {Token(i)}) \/ (Won /\ X = {Leader(Smallest)})
  <2>1. X \subseteq News(Identity, Winners)
    BY Cycle, NewsReceived DEF Safe, Truthful, Heard
  <2> QED
    BY <1>1, <2>1, Hearing DEF Known, InTime, Won, News, Identity, Winners, Token, Leader
<1>3. /\ \A i \in Nat : Token(i) \in Messages /\ Token(i).id = i /\ Token(i).type = "Token"
      /\ \A i \in Nat : Leader(i) \in Messages /\ Leader(i).id = i /\ Leader(i).type = "Leader"
  BY DEF Token, Leader, Messages
<1> USE <1>3, SameSmallest DEF Known, InTime
<1>4. ASSUME Carry(p, received) PROVE Round(q, p)
  <2> DEFINE smaller == {m.id : m \in {m \in X : m.id < least[p]}}
             token   == IF smaller = {} THEN least[p] ELSE CHOOSE i \in smaller : TRUE
             rounds  == IF smaller # {} THEN 1 ELSE IF held[p] = NONE THEN NONE ELSE held[p] + 1
             Q       == IF rounds # NONE /\ IsPower(rounds, token) THEN {Succ[p]} ELSE {}
  <2>1. /\ token \in Smallest..least[p] /\ (smaller = {} <=> token = least[p])
        /\ X # {Leader(Smallest)} /\ (X = {Token(Smallest)} => id[p] # Smallest /\ token = Smallest)
    BY <1>2, \A m \in X : m.type = "Token" /\ m.id # id[p], <1>4 DEF Carry
  <2>2. /\ status' = [status EXCEPT ![p] = IF smaller = {} THEN @ ELSE "passive"] /\ leader' = leader
        /\ least' = [least EXCEPT ![p] = token] /\ held' = [held EXCEPT ![p] = IF Q = {} THEN rounds ELSE NONE]
        /\ net' = Sent(Received(net, p), p, [r \in Q |-> Token(token)])
    BY <1>4 DEF Carry
  <2> HIDE DEF smaller, token
  <2>3. Shifts(q, p, X, IF Q = {} THEN {} ELSE {Token(token)})
    BY <1>1, <2>1, <2>2, Q \in SUBSET {Succ[p]}, Token(token) \in Messages, Shifting
  <2>4. Reacts(p, X, IF Q = {} THEN {} ELSE {Token(token)})
    BY <2>1, <2>2, Powers DEF Reacts, Won
  <2> QED
    BY <2>2, <2>3, <2>4 DEF Round
<1>5. ASSUME Win(p, received) PROVE Round(q, p)
  <2>1. Shifts(q, p, X, {Leader(id[p])}) /\ id[p] = Smallest
    BY <1>1, <1>5, {Succ[p]} \in SUBSET {Succ[p]}, Shifting DEF Win, Nodes
  <2> QED
    BY <1>5, <2>1, Reacts(p, X, {Leader(id[p])}) DEF Win, Reacts, Round, Won
<1>6. ASSUME ReceiveLeader(p, received) PROVE Round(q, p)
  <2> DEFINE Q == IF Smallest = id[p] THEN {} ELSE {Succ[p]}
  <2>1. /\ Won /\ leader' = [leader EXCEPT ![p] = Smallest] /\ UNCHANGED <<status, least, held>>
        /\ net' = Sent(Received(net, p), p, [r \in Q |-> Leader(Smallest)])
    BY <1>2, <1>6 DEF ReceiveLeader
  <2>2. Shifts(q, p, X, IF Q = {} THEN {} ELSE {Leader(Smallest)})
    BY <1>1, <2>1, Q \in SUBSET {Succ[p]}, Shifting
  <2> QED
    BY <2>1, <2>2 DEF Reacts, Round, Latest, Won
<1> QED
  BY <1>1, <1>4, <1>5, <1>6

LEMMA AlwaysSound == Spec => []Safe /\ []Known /\ []Sound
<1> USE DEF Known, Sound, NewsIsUnderWay, InTime, Awaits, Passes, Lacks
<1>1. Init /\ Known => Sound
  BY IdentitiesAreNumbers, Powers, QueueAtFirst DEF Init, Won, Full, Line
<1>2. ASSUME Known, Known', Sound, NEW q \in Node, NEW p \in Node, Succ[q] = p, Round(q, p) PROVE Sound'
  <2>1. PICK X, Y : Shifts(q, p, X, Y) /\ Reacts(p, X, Y) /\ Succ \in [Node -> Node]
    BY <1>2, Ring DEF Round
  <2> USE <1>2, <2>1 DEF Round, Shifts, Reacts, Latest
  <2> QED
    BY InTime', Won => NewsIsUnderWay', ~ Won' => NewsIsUnderWay', ~ Won /\ Won' => NewsIsUnderWay'
<1>3. Sound /\ UNCHANGED vars => Sound'
  BY SameSmallest DEF vars, Won, Latest, At, Full, Line
<1> HIDE DEF Known, NewsIsUnderWay, InTime
<1>4. Safe /\ Known /\ Known' /\ Sound /\ [Next]_vars => Sound'
  BY <1>2, <1>3, Stepping DEF Next
<1>5. Safe => Known
  BY Knowing
<1> HIDE DEF Sound
<1> QED
  BY <1>1, <1>4, <1>5, AlwaysInv, AlwaysTruthful, PTL DEF Spec, Safe

-----------------------------------------------------------------------------
\* Node x holds a token, and no slot is nearer to it than the queue out of y.
Dry(x, y) == ~ Won /\ held[x] # NONE /\ \A q \in Node : Far(q, x) < Far(y, x) => ~ Full(q)

\* The rounds for which p will hold its token, and the place of the news in the queue out of q.
Left(p)  == IF held[p] = NONE THEN 0 ELSE Due(least[p]) - held[p]
Place(q) == IF Awaits(q) THEN At(q, Latest) ELSE 0

\* A node learns the leader, wins, takes a smaller token or holds its token for another round.
\* Or else the news moves forward in its queue, or a slot comes closer to a node that holds a token.
AllLearn_Rank ==
  <<{p \in Node : leader[p] = NONE}, ~ Won, [p \in Node |-> least[p]], [p \in Node |-> Left(p)],
    [q \in Node |-> Place(q)], {<<x, y>> \in Node \X Node : Dry(x, y)}>>

\* The queue out of q has the news, or the slot that is nearest to a node that holds a token.
Urgent(q) == Awaits(q) \/ (Full(q) /\ \E x \in Node : Dry(x, q))

\* A step that takes a slot from such a queue lowers the rank.
AllLearn_Helpful == \E p \in Node : (\E q \in Node : Succ[q] = p /\ Urgent(q)) /\ Step(p)

LEMMA Nearer == \A q, p, x \in Node : Succ[q] = p /\ p # x => Far(q, x) = Far(p, x) + 1
  BY Cycle, Ring, OneStep DEF Far

USE DEF Known, Sound, NewsIsUnderWay, InTime, Urgent, Awaits, Passes, Lacks, Dry

LEMMA SomeQueueIsUrgent == Known /\ Sound /\ ~ EveryoneKnows => \E q \in Node : Urgent(q)
<1> HAVE Known /\ Sound /\ ~ EveryoneKnows
<1>1. ASSUME NEW x \in Node, ~ Won, held[x] # NONE PROVE \E q \in Node : Urgent(q)
  <2> DEFINE Filled == {q \in Node : Full(q)}
  <2>1. PICK q \in Filled : \A z \in Filled : Far(q, x) =< Far(z, x)
    BY Ring, Filled # {}
  <2> QED
    BY <1>1, <2>1, Ring, Dry(x, q)
\* Otherwise the news would have gone all around.
<1>2. PICK C \in SUBSET Node : C = {q \in Node : Passes(q)}
  OBVIOUS
<1>3. (\A q \in Node : ~ Urgent(q)) => C # {} /\ \A q \in C : Succ[q] \in C
  BY <1>1, <1>2, Ring
<1>4. (\A q \in Node : ~ Urgent(q)) => C = Node
  BY ONLY <1>3, C \in SUBSET Node, RingAssumption, RingInduction
<1>5. PICK p, q \in Node : Succ[q] = p /\ Lacks(p)
  BY Cycle, \E p \in Node : Lacks(p) DEF IsCycle, EveryoneKnows
<1> QED
  BY <1>2, <1>4, <1>5, Urgent(q) \/ ~ Passes(q)

\* The first four components of the rank stay, or all six do.
Calm  == (Won' <=> Won) /\ \A p \in Node : (leader[p] = NONE => leader'[p] = NONE) /\ UNCHANGED <<least[p], Left(p)>>
Rests == Calm /\ \A x \in Node : UNCHANGED Place(x) /\ \A y \in Node : Dry(x, y) => Dry(x, y)'

\* The rank does not rise, and an urgent queue stays so until the rank falls.
Descends ==
  /\ (Won => Won') /\ (Rests => \A q \in Node : Urgent(q) => Urgent(q)')
  /\ \A p \in Node : /\ (leader'[p] = NONE => leader[p] = NONE) /\ least'[p] =< least[p]
                     /\ least'[p] = least[p] => Left(p)' =< Left(p)
                     /\ Calm => Place(p)' =< Place(p) /\ \A y \in Node : Dry(p, y)' => Dry(p, y)

LEMMA Helping ==
  ASSUME Safe, Sound, NEW q \in Node, NEW p \in Node, Succ[q] = p, Step(p) PROVE Descends /\ (Urgent(q) => ~ Rests)
<1>1. Known /\ Round(q, p)
  BY Knowing, Stepping, Ring
<1>2. PICK X, Y : Shifts(q, p, X, Y) /\ Reacts(p, X, Y)
  BY <1>1 DEF Round
<1>3. /\ Succ \in [Node -> Node] /\ \A x \in Node : Due(least[x]) \in Nat /\ (p # x => Far(q, x) = Far(p, x) + 1)
      /\ \A x, y \in Node : Far(y, x) \in Nat
  BY Ring, Nearer, Powers
<1> USE <1>1, <1>2, <1>3 DEF Round, Latest
<1>4. /\ (Won => Won') /\ (Calm /\ Awaits(q) => X # {Latest})
      /\ \A x \in Node : /\ (leader'[x] = NONE => leader[x] = NONE) /\ least'[x] =< least[x]
                         /\ least'[x] = least[x] => Left(x)' =< Left(x) /\ (Left(x)' = Left(x) => held'[x] = held[x])
                         /\ Calm /\ ~ Won /\ x = p => held[x] = NONE
  BY DEF Reacts, Calm, Left
<1>5. Calm => \A x \in Node : held'[x] = held[x] /\ (Awaits(x)' <=> Awaits(x))
  BY <1>4 DEF Calm
<1> HIDE DEF Awaits
<1>6. Calm => \A x \in Node : Place(x)' =< Place(x) /\ (Awaits(q) => Place(q)' < Place(q))
  BY <1>4, <1>5 DEF Calm, Shifts, Place
<1>7. Calm => \A x, y \in Node : Dry(x, y)' => Dry(x, y) /\ y # q
  BY <1>4, <1>5 DEF Calm, Shifts
<1> HIDE DEF Dry
<1> QED
  BY <1>4, <1>5, <1>6, <1>7, Rests => Calm DEF Descends, Rests, Shifts

LEMMA Resting == Known /\ Sound /\ UNCHANGED vars => Descends /\ Rests
  BY SameSmallest, Powers DEF vars, Descends, Rests, Calm, Left, Place, Latest, Won, Full, At, Line

LEMMA Falling == Safe /\ Known /\ Sound /\ [Next]_vars => Descends
  BY Helping, Resting, Cycle DEF Next, IsCycle

LEMMA Ranks == Known /\ Sound => \A p \in Node : least[p] \in Nat /\ Left(p) \in Nat /\ Place(p) \in Nat
  BY Powers DEF Left, Place

LEMMA CanStep ==
  ASSUME NEW q \in Node, NEW p \in Node, Succ[q] = p PROVE Safe /\ Sound /\ Urgent(q) => ENABLED <<Step(p)>>_vars
<1> DEFINE P == Safe /\ Sound /\ Urgent(q)
<1>1. P => Inv /\ Known /\ Full(q) /\ leader[p] = NONE
  BY Knowing, Safe => Line(q) \in Seq(SUBSET Messages), QueueType, PlaceLaws DEF Safe, Inv, AllSound, Full, At, Line
<1>2. P /\ Step(p) => <<Step(p)>>_vars
  BY <1>1, Helping, Resting
<1> HIDE DEF P, Known
<1>3. P => Arriving(net, p) # {}
  BY <1>1, Ring DEF Inv, AllSound, IsRingNetwork, Full, Line, Queue, Arriving
<1>4. P => \A received \in Arriving(net, p) : Heard(received) = {} \/ \E m \in Messages : Heard(received) = {m}
  BY <1>1, Hearing, QueueType DEF Inv, AllSound, Full, Line
<1>5. P => ENABLED (P /\ Step(p))
  BY <1>1, <1>3, <1>4, ExpandENABLED DEF Step, Carry, Win, ReceiveLeader, Messages, Token
<1>6. P => ENABLED <<Step(p)>>_vars
  BY <1>2, <1>5, ENABLEDaxioms
<1> QED
  BY <1>6 DEF P

HIDE DEF Known, Sound, NewsIsUnderWay, InTime, Urgent, Awaits, Passes, Lacks, Dry

LEMMA AllLearn == FairSpec => []<>EveryoneKnows
  BY AlwaysSound, Ranks, Falling, Helping, SomeQueueIsUrgent, CanStep, Ring DEF Descends, Rests, Calm

THEOREM Terminates == FairSpec => EveryoneLearns
  BY AllLearn, PTL DEF EveryoneLearns
=============================================================================
