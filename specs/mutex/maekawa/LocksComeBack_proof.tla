------------------------- MODULE LocksComeBack_proof ------------------------
(***************************************************************************)
(* With Sanders's repair no process starves, however often the others ask, *)
(* for any number of processes and any quorums.                            *)
(*                                                                         *)
(*   synod prove maekawa                                                   *)
(*                                                                         *)
(* OldestFirst_proof shows that the oldest claim enters, unless a process  *)
(* withholds a lock for ever. Such a process would wait for ever, and so   *)
(* stay in some queue. It is not hopeless, or it would relinquish. So its  *)
(* claim is the next in that queue, and that arbiter inquires for ever of  *)
(* the holder of a later claim. But there are only finitely many           *)
(* processes.                                                              *)
(***************************************************************************)
EXTENDS NothingIsForgotten_proof, Liveness_proof

USE DEF Network, Locked

\* Weak fairness delivers the messages, because each can be received.
LEMMA Delivering == ASSUME NEW x \in Process, NEW y \in Process PROVE FairSpec => Delivery(x, y)
<1> DEFINE Receives == \E m \in Arriving(chan, x, y) : Receive(y, x, m)
<1>1. Exactly /\ Receives => <<Receives>>_vars /\ <<Receipt(x, y)>>_chan
  BY Hearing, Popping DEF Exactly, Exact, Accounted, Ends, Receipt, vars
<1>2. Exactly => \A m \in Arriving(chan, x, y) :
                   m.type \in {"Request", "Grant", "Postpone", "Inquire", "Relinquish", "Release"}
  BY Removing DEF Exactly, Exact, Accounted, Takes, Message
<1>3. Exactly /\ Arriving(chan, x, y) # {} => ENABLED (Exactly /\ Receives)
  BY <1>2, ExpandENABLED
  DEF Receive, ReceiveRequest, ReceiveRelinquish, ReceiveRelease, ReceiveGrant, ReceivePostpone, ReceiveInquire,
      PassOn, TakeClaim
<1>4. Exactly /\ Arriving(chan, x, y) # {} => ENABLED <<Receives>>_vars
  BY <1>1, <1>3, ENABLEDaxioms
<1>5. FairSpec => Spec /\ WF_vars(Receives)
  BY DEF FairSpec, Fairness
<1> QED
  BY <1>1, <1>4, <1>5, AlwaysExact, PTL DEF Delivery

\* What a process can do is an enabled action, after which it cannot.
LEMMA Prompting == ASSUME NEW x \in Process, NEW y \in Process PROVE FairSpec => Prompt(x, y)
<1> DEFINE Settles(A, P) == Exactly => (A => ~ P') /\ (P => ENABLED <<A>>_vars)
<1>1. Exactly => DOMAIN mode = Process /\ DOMAIN inquiries = Process /\ DOMAIN inquired = Process
  BY DEF Exactly, Exact, Accounted, Shapes
<1>2. /\ Settles(Enter(x), CanEnter(x)) /\ (x = y => Settles(RelinquishOwn(x), CanGiveBack(x, y)))
      /\ Settles(Exit(x), CanExit(x)) /\ (x # y => Settles(Relinquish(x, y), CanGiveBack(x, y)))
  BY <1>1, ExpandENABLED
  DEF CanEnter, CanExit, CanGiveBack, Enter, Exit, Relinquish, RelinquishOwn, HasOwnGrant, vars, PassOn, Peers
<1>3. FairSpec => /\ Spec /\ WF_vars(Enter(x)) /\ WF_vars(Exit(x))
                  /\ WF_vars(RelinquishOwn(x)) /\ WF_vars(Relinquish(x, y))
  BY DEF FairSpec, Fairness
<1>4. FairSpec => ~ <>[]CanEnter(x) /\ ~ <>[]CanExit(x)
  BY <1>2, <1>3, AlwaysExact, PTL
<1>5. FairSpec => ~ <>[]CanGiveBack(x, y)
  BY <1>2, <1>3, AlwaysExact, PTL
<1> QED
  BY <1>4, <1>5 DEF Prompt

LEMMA Behaving == FairSpec => Behaves
<1>1. (Exactly => Orderly) /\ (FairSpec => Fair)
  BY Delivering, Prompting DEF Exactly, Exact, Orderly, Fair
<1> QED
  BY <1>1, Stepping, AlwaysExact, PTL DEF FairSpec, Spec, Behaves

\* Whoever stays in a queue, and is not the next there, learns that it has no hope.
LEMMA Despairs ==
  ASSUME NEW a \in AnyClaim, NEW p \in Process, a.process = p, NEW y \in Process
  PROVE  FairSpec /\ <>[](a \in queue[y]) /\ ~ <>[]IsNext(y, a) => <>[]Hopeless(p)
<1> DEFINE C     == Count(chan, y, p, "Postpone")
           Knows == y \in postponed[p]
<1>1. Exactly /\ [Next]_vars /\ a \in queue[y] /\ IsNext(y, a)' => IsNext(y, a)
  BY Stepping DEF Learns
<1>2. Exactly /\ a \in queue[y] =>
        Count(chan, y, p, "Grant") = 0 /\ (~ IsNext(y, a) /\ (Knows \/ C = 0) => Hopeless(p))
  <2> HAVE Exactly /\ a \in queue[y]
  <2>1. PICK own : Plain(own) /\ own[p] = a /\ (y # p => Staged(own, p, y) /\ Warned(own, p, y))
    BY PlainHolds DEF Exactly, Exact, Accounted, Couples, Warnings, Singles, AsArbiter
  <2>2. inquired[y] /\ a = First(queue[y]) => IsNext(y, a)
    BY <2>1, queue[y] \subseteq AnyClaim, Foremost DEF Plain, Shapes, IsNext
  <2> QED
    BY <2>1, <2>2 DEF Plain, Staged, Warned, One, Hopeless
<1>3. Exactly /\ [Next]_vars => (Knows /\ Count(chan, y, p, "Grant") = 0 => Knows') /\ (~ Knows' => [C' >= C]_C)
  BY Stepping, Effects DEF Learns
<1>4. FairSpec /\ <>[][C' >= C]_C => <>[](C = 0)
  BY Behaving, Drains
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, AlwaysExact, PTL DEF FairSpec, Spec

\* The claim a withholds the lock of y.
Stubborn(a, y) == lock[y] = a /\ Withholds(a.process, y)

\* If it does so for ever, it waits for ever. Otherwise the inquiry ends.
LEMMA Stubbornness ==
  ASSUME NEW a \in AnyClaim, NEW y \in Process
  PROVE  /\ FairSpec /\ <>[]Stubborn(a, y) => <>[]Waits(a)
         /\ FairSpec /\ ~ <>[]Stubborn(a, y) => (lock[y] = a ~> ~ inquired[y])
<1>1. PICK x \in Process : a.process = x
  BY DEF AnyClaim
<1> DEFINE Y == Count(chan, x, y, "Relinquish")
           R == Count(chan, x, y, "Release")
<1>2. Exactly /\ Stubborn(a, y) => Current(a)
  <2> HAVE Exactly /\ Stubborn(a, y)
  <2>1. PICK own : Accounted(own) /\ Plain(own) /\ AsRequester(own, x) /\ (x # y => Staged(own, x, y))
    BY PlainHolds DEF Exactly, Exact, Accounted, Singles, Couples
  <2> QED
    BY <1>1, <2>1, CurrentClaims DEF Plain, Stubborn, Withholds, AsRequester, Staged, One
<1>3. FairSpec /\ <>[]Stubborn(a, y) => <>[]Waits(a)
  <2>1. FairSpec /\ ~ <>[]Waits(a) => <>[]~ Current(a)
    BY Behaving, Passes
  <2> QED
    BY <1>2, <2>1, AlwaysExact, PTL DEF FairSpec
<1>4. FairSpec /\ ~ <>[]Stubborn(a, y) => (lock[y] = a ~> ~ inquired[y])
  <2>1. Exactly /\ [Next]_vars /\ (inquired[y])' => [Y' >= Y]_Y /\ [R' >= R]_R /\ (lock[y] = a => (lock[y] = a)')
    BY Stepping, Effects DEF Keeps, Fresh
  <2>2. (FairSpec /\ <>[][Y' >= Y]_Y => <>[](Y = 0)) /\ (FairSpec /\ <>[][R' >= R]_R => <>[](R = 0))
    BY Behaving, Drains
  <2>3. lock[y] = a /\ inquired[y] /\ Y = 0 /\ R = 0 => Stubborn(a, y)
    BY <1>1, NoneIsNoClaim DEF Stubborn, Withholds
  <2> QED
    BY <2>1, <2>2, <2>3, AlwaysExact, PTL DEF FairSpec, Spec
<1> QED
  BY <1>3, <1>4

\* The number of processes that have no claim up to a.
Behind(a) == Cardinality({x \in Process : \A b \in AnyClaim : Current(b) /\ b.process = x => Precedes(a, b)})

LEMMA FewerAreBehind ==
  ASSUME NEW a \in AnyClaim, NEW b \in AnyClaim
  PROVE  /\ Behind(a) \in 0..Cardinality(Process) /\ Cardinality(Process) \in Nat
         /\ Exactly /\ Waits(b) /\ Precedes(a, b) => Behind(b) \in Nat /\ Behind(b) < Behind(a)
<1> DEFINE S(c) == {x \in Process : \A d \in AnyClaim : Current(d) /\ d.process = x => Precedes(c, d)}
<1>1. S(a) \in SUBSET Process /\ Behind(a) = Cardinality(S(a)) /\ Behind(b) = Cardinality(S(b))
  BY DEF Behind
<1>2. Exactly /\ Waits(b) /\ Precedes(a, b) => S(b) \in SUBSET S(a) /\ b.process \in S(a) \ S(b)
  BY b.process \in Process, CurrentClaims, TotalOrder DEF Exactly, Exact, Waits, AnyClaim
<1> HIDE DEF S
<1>3. IsFiniteSet(S(a)) /\ Behind(a) \in 0..Cardinality(Process) /\ Cardinality(Process) \in Nat
  BY <1>1, ProcessAssumption, FS_Subset, FS_CardinalityType
<1> QED
  BY <1>1, <1>2, <1>3, FS_Subset, FS_CardinalityType

\* If a claim withholds a lock for ever, so does a later one.
LEMMA Chain ==
  ASSUME NEW a \in AnyClaim, NEW y \in Process
  PROVE  FairSpec /\ <>[]Stubborn(a, y) => \E b \in AnyClaim, z \in Process : Precedes(a, b) /\ <>[]Stubborn(b, z)
<1>1. PICK p \in Process : a.process = p
  BY DEF AnyClaim
<1> DEFINE Later == {b \in AnyClaim : Precedes(a, b)}
<1>2. ASSUME NEW z \in Process PROVE FairSpec /\ (\A b \in Later : ~ <>[]Stubborn(b, z)) => ~ <>[]IsNext(z, a)
  <2>1. FairSpec /\ (\A b \in Later : ~ <>[]Stubborn(b, z)) => \A b \in Later : lock[z] = b ~> ~ inquired[z]
    BY Stubbornness
  <2>2. (\A b \in Later : lock[z] = b ~> ~ inquired[z]) => ((\E b \in Later : lock[z] = b) ~> ~ inquired[z])
    BY LeadsToCases
  <2>3. Exactly /\ IsNext(z, a) => inquired[z] /\ \E b \in Later : lock[z] = b
    BY TotalOrder DEF Exactly, Exact, Accounted, Shapes, Singles, AsArbiter, IsNext
  <2> QED
    BY <2>1, <2>2, <2>3, AlwaysExact, PTL DEF FairSpec
<1>3. FairSpec /\ <>[]Stubborn(a, y) => ~ <>[]Hopeless(p)
  <2> DEFINE Willing == Withholds(p, y) /\ p \in {x \in Process : Hopeless(x)}
  <2>1. Stubborn(a, y) /\ Hopeless(p) => Willing
    BY <1>1 DEF Stubborn
  <2>2. FairSpec => ~ <>[]Willing
    BY Behaving, GivesBack
  <2> QED
    BY <2>1, <2>2, PTL
<1>4. FairSpec /\ <>[]Stubborn(a, y) => \E z \in Process : <>[]IsNext(z, a)
  BY <1>1, <1>3, Stubbornness, Behaving, Stays, Despairs
<1> QED
  BY <1>2, <1>4

\* Along such a chain ever fewer processes are behind. So there is none, and no arbiter inquires for ever.
LEMMA InquiriesEnd == ASSUME NEW y \in Process PROVE FairSpec => ~ <>[]inquired[y]
<1> DEFINE Low(a, z, n) == <>[]Stubborn(a, z) /\ <>[](Behind(a) < n)
           P(n) == \A a \in AnyClaim, z \in Process : FairSpec => ~ Low(a, z, n)
           top  == Cardinality(Process) + 1
<1>1. ASSUME NEW a \in AnyClaim, NEW z \in Process PROVE ~ Low(a, z, 0) /\ (<>[]Stubborn(a, z) => Low(a, z, top))
  <2>1. ~ (Behind(a) < 0) /\ Behind(a) < top
    BY FewerAreBehind
  <2> QED
    BY <2>1, PTL
<1>2. ASSUME NEW n \in Nat, NEW a \in AnyClaim, NEW b \in AnyClaim, Precedes(a, b), NEW x \in Process, NEW z \in Process
      PROVE  FairSpec /\ Low(a, x, n + 1) /\ <>[]Stubborn(b, z) => Low(b, z, n)
  <2>1. Exactly /\ Waits(b) /\ Behind(a) < n + 1 => Behind(b) < n
    BY <1>2, FewerAreBehind
  <2>2. FairSpec /\ <>[]Stubborn(b, z) => <>[]Waits(b)
    BY Stubbornness
  <2> QED
    BY <2>1, <2>2, AlwaysExact, PTL DEF FairSpec
<1>3. P(0) /\ \A n \in Nat : P(n) => P(n + 1)
  <2>1. \A a, z, n : Low(a, z, n) => <>[]Stubborn(a, z)
    OBVIOUS
  <2> HIDE DEF Low
  <2> QED
    BY <1>1, <1>2, <2>1, Chain
<1>4. \A n \in Nat : P(n)
  <2> HIDE DEF P
  <2> QED
    BY <1>3, NatInduction
<1>5. FairSpec => \A a \in AnyClaim : lock[y] = a ~> ~ inquired[y]
  <2> HIDE DEF Low
  <2> QED
    BY <1>1, <1>4, top \in Nat, ProcessAssumption, FS_CardinalityType, Stubbornness
<1>6. FairSpec => ((\E a \in AnyClaim : lock[y] = a) ~> ~ inquired[y])
  BY <1>5, LeadsToCases
<1>7. Exactly /\ inquired[y] => \E a \in AnyClaim : lock[y] = a
  BY DEF Exactly, Exact, Accounted, Shapes, Singles, AsArbiter
<1> QED
  BY <1>6, <1>7, AlwaysExact, PTL DEF FairSpec

THEOREM NoStarvation == FairSpec => StarvationFreedom
<1>1. ASSUME NEW x \in Process, NEW y \in Process PROVE FairSpec => ~ <>[]Withholds(x, y)
  <2>1. FairSpec => ~ <>[]inquired[y]
    BY InquiriesEnd
  <2> QED
    BY <2>1, PTL DEF Withholds
<1> QED
  BY <1>1, Behaving, NobodyStarves DEF Cooperates
=============================================================================
