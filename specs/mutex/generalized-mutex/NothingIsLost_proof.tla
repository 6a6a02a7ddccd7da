------------------------- MODULE NothingIsLost_proof ------------------------
(***************************************************************************)
(* Each step preserves the invariant of OldestFirst_proof, and is one of   *)
(* its Moves: no request, grant or inquiry is lost. OldestEnters_proof     *)
(* draws the conclusion.                                                   *)
(*                                                                         *)
(*   synod prove generalized-mutex                                         *)
(*                                                                         *)
(* Each request is in exactly one stage, and each lock in exactly one      *)
(* place. An arbiter that has a claim before the one noted has inquired,   *)
(* and its inquiry is still to be answered.                                *)
(***************************************************************************)
EXTENDS GeneralizedMutex_proof

INSTANCE OldestFirst_proof WITH lock <- noted, Back <- "Yield", willing <- Process

USE DEF Network, Locked, Given, Returned

\* An obliging process answers each inquiry at once.
Exact(own) ==
  /\ Accounted(own)
  /\ \A x, y \in Process : x \in tellers[y] <=> y \in informs[x]
  /\ \A x \in Process : x \in Obliging => inquiries[x] = {}

\* The step of p ends in a state that satisfies the invariant. c is the network after what p has received.
Ends(own, new, c, p) == Exact(new)' /\ Renews(own, new) /\ Changes /\ Grown(c, chan', p)

-----------------------------------------------------------------------------
\* What Serve does with a set Q of current claims.
Serves(own, p, Q, c) ==
  /\ Posts(c, chan', p, Grantees(p, Q), [type |-> "Grant"])
  /\ noted' \in [Process -> AnyClaim \cup {NONE}] /\ queue' \in [Process -> SUBSET AnyClaim]
  /\ DOMAIN inquired' = Process
  /\ \A x \in Process : x # p => noted'[x] = noted[x] /\ queue'[x] = queue[x] /\ inquired'[x] = inquired[x]
  /\ inquired'[p] = FALSE /\ p \notin Grantees(p, Q)
  /\ \A a \in queue'[p] : a \in Q /\ noted'[p] # NONE /\ ~ Precedes(a, noted'[p])
  /\ noted'[p] # NONE => noted'[p] \in Q /\ p \in informs[noted'[p].process]
  /\ \A x \in Process :
       /\ x # p => (x \in Grantees(p, Q) <=> own[x] \in Q /\ own[x] \notin queue'[p])
       /\ Locked(p, x)' <=> own[x] \in Q /\ own[x] \notin queue'[p] /\ p \in informs[x]
       /\ Locked(p, x)' => noted'[p] = own[x]

LEMMA ServingAll ==
  ASSUME NEW own, Exact(own), Plain(own), NEW c, Network(c), NEW p \in Process, NEW Q, Serve(p, Q, c),
         NEW new, \A x \in Process : new[x].process = x, \A a \in Q : a \in AnyClaim /\ a = new[a.process]
  PROVE  Serves(new, p, Q, c)
<1>1. PICK T : T = {a \in Q : p \in informs[a.process]} /\ FirstToNote(p, Q) = IF T = {} THEN NONE ELSE First(T)
  <2>1. {a \in Q : a.process \in tellers[p]} = {a \in Q : p \in informs[a.process]}
    BY DEF Exact, AnyClaim
  <2> QED
    BY <2>1 DEF FirstToNote
<1> DEFINE f == FirstToNote(p, Q)
           G == Granted(p, Q)
<1>2. IF f = NONE THEN T = {} ELSE f \in T /\ \A b \in T : b = f \/ Precedes(f, b)
  BY <1>1, Ranks, FirstIsFirst, NoneIsNoClaim, T \subseteq AnyClaim DEF AnyClaim
<1>3. /\ G \subseteq Q /\ (f # NONE => f \in G /\ p \in informs[f.process])
      /\ \A a \in Q : IF a \in G THEN p \in informs[a.process] => a = f /\ f # NONE ELSE f # NONE /\ ~ Precedes(a, f)
  BY <1>1, <1>2, Order DEF Granted
<1>4. Posts(c, chan', p, Grantees(p, Q), [type |-> "Grant"])
  <2>1. Grantees(p, Q) \subseteq Process \ {p} /\ [type |-> "Grant"] \in Message
    BY <1>3 DEF Grantees, Message, AnyClaim
  <2> QED
    BY <2>1, Posting DEF Serve, Grantees
<1>5. p \notin Grantees(p, Q) /\ \A x \in Process : x # p => (x \in Grantees(p, Q) <=> new[x] \in G)
  BY <1>3 DEF Grantees
<1> QED
  BY <1>3, <1>4, <1>5 DEF Serves, Serve, Plain, Shapes

\* A step is checked for each process and each pair by itself.
KeepsCouples(own, new) == \A x, y \in Process : x # y /\ Staged(own, x, y) => Staged(new, x, y)'

LEMMA Asking ==
  ASSUME NEW own, Exact(own), NEW p \in Process, NEW n \in Nat, Request(p, n),
         NEW new, new = [own EXCEPT ![p] = Claim(n, p)]
  PROVE  Ends(own, new, chan, p)
<1> Plain(own)
  BY PlainHolds DEF Exact
<1> DEFINE a == Claim(n, p)
           m == [type |-> "Request", number |-> n]
           c == SentToAll(chan, p, requests[p] \ {p}, m)
<1> USE DEF Exact, Accounted, Plain, Shapes, sets, Request, Counted, One, KeepsCouples
<1>1. /\ a \in AnyClaim /\ a.process = p /\ a.number = n /\ m \in Message /\ new \in [Process -> AnyClaim]
      /\ \A x \in Process : new[x] = (IF x = p THEN a ELSE own[x]) /\ new[x].process = x
  BY DEF Claim, AnyClaim, Message
<1>2. Posts(chan, c, p, requests[p] \ {p}, m)
  BY <1>1, Posting
<1>3. /\ \A y \in Process : own[p] \notin queue[y] /\ \A b \in queue[y] : b.process # p
      /\ \A y : \A k \in UnderWay(chan, p, y) : Count(chan, p, y, k.type) > 0
      /\ ~ Locked(p, p) /\ (noted[p] # NONE => ~ Precedes(a, noted[p]))
  <2>1. \A y \in Process : own[p] \notin queue[y]
    BY DEF Couples, Staged, Singles, AsRequester
  <2> QED
    BY <1>1, <2>1, CountType DEF Singles, AsRequester, AsArbiter, Precedes
<1>4. CASE noted[p] = NONE
  <2>1. queue[p] = {}
    BY <1>4 DEF Singles, AsArbiter
  <2>2. Serves(new, p, {a}, c)
    BY <1>1, <1>2, <1>4, <2>1, queue[p] \cup {a} = {a}, ServingAll DEF Posts
  <2> USE <1>1, <1>2, <1>3, <1>4, <2>1, <2>2 DEF Serves, Posts
  <2>3. Grantees(p, {a}) \cap Process = {} /\ noted'[p] = a /\ queue'[p] = {}
    OBVIOUS
  <2>4. KeepsCouples(own, new)
    BY <2>3 DEF Staged
  <2>5. Singles(new)'
    BY <2>3 DEF Singles, AsRequester, AsArbiter
  <2>6. Changes
    BY DEF Changes, Keeps, Between, Arbitrates, Fresh, OneReturn
  <2> QED
    BY <2>4, <2>5, <2>6, Growing DEF Ends, Renews, Couples, Modes
<1>5. CASE noted[p] # NONE
  <2> USE <1>1, <1>2, <1>3, <1>5 DEF Posts
  <2>1. KeepsCouples(own, new)
    BY DEF Staged
  <2>2. Singles(new)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>3. Changes
    BY DEF Changes, Keeps, Between, Arbitrates
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Ends, Renews, Couples, Modes
<1> QED
  BY <1>4, <1>5

LEMMA HearingARequest ==
  ASSUME NEW own, Exact(own), NEW p \in Process, NEW q \in Process, NEW m, NEW c, c = Received(chan, q, p, m),
         Takes(c, q, p, m), ReceiveRequest(p, q, m)
  PROVE  Ends(own, own, c, p)
<1> Plain(own) /\ Staged(own, q, p) /\ Grown(c, c, p)
  BY PlainHolds, Growing DEF Exact, Accounted, Couples, Takes
<1> USE DEF Exact, Accounted, Plain, Shapes, sets, Takes, Removes, One, KeepsCouples, HasOwnGrant
<1>1. /\ Claim(m.number, q) = own[q] /\ m.number = own[q].number /\ m.type = "Request" /\ own[q] \notin queue[p]
      /\ mode[q] # "idle"
  BY DEF ReceiveRequest, Staged, Claim, AnyClaim
<1>2. /\ UNCHANGED <<mode, sets, grants, inquiries>> /\ highest' \in [Process -> Nat] /\ highest'[p] >= own[q].number
      /\ \A x \in Process : highest'[x] >= highest[x]
  BY <1>1 DEF ReceiveRequest, Max
<1> Precedes(own[q], noted[p]) => Threatened(p)
  BY <1>1, Pending(own[q], p) DEF Threatened, Pending, Current, Singles, AsRequester
<1> USE <1>1, <1>2
<1>3. CASE noted[p] = NONE \/ YieldsToAnybody(p)
  <2>1. PICK Q : /\ Serve(p, Q, c) /\ \A a \in Q : a \in AnyClaim /\ a = own[a.process] /\ a.number =< highest'[p]
                 /\ \A x \in Process : own[x] \in Q <=> own[x] \in queue[p] \/ x = q \/ Locked(p, x)
    <3> WITNESS All(p) \cup {own[q]}
    <3> QED
      BY <1>3 DEF ReceiveRequest, All, YieldsToAnybody, Singles, AsRequester, AsArbiter
  <2>2. Serves(own, p, Q, c)
    BY <2>1, ServingAll
  <2> USE <1>3, <2>1, <2>2 DEF Serves, Posts, YieldsToAnybody
  <2>3. KeepsCouples(own, own)
    BY DEF Staged
  <2>4. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Locked(p, p) /\ ~ Locked(p, p)' => inquired[p] \/ Threatened(p)
    <3>1. \A a \in AnyClaim : a = own[p] \/ Precedes(a, own[p]) \/ Precedes(own[p], a)
      BY TotalOrder
    <3> QED
      BY <3>1 DEF Singles, AsRequester, AsArbiter
  <2>6. Changes
    BY <2>5 DEF Changes, Keeps, Between, Arbitrates, Fresh, OneReturn
  <2> QED
    BY <2>3, <2>4, <2>6 DEF Ends, Renews, Couples
<1>4. CASE ~ (noted[p] = NONE \/ YieldsToAnybody(p))
  <2> DEFINE r    == noted[p].process
             asks == Precedes(own[q], noted[p]) /\ ~ inquired[p]
  <2>1. /\ noted' = noted /\ noted[p] # NONE /\ queue' = [queue EXCEPT ![p] = @ \cup {own[q]}] /\ p \in informs[r]
        /\ inquired' = (IF asks THEN [inquired EXCEPT ![p] = TRUE] ELSE inquired)
        /\ chan' = IF asks /\ r # p THEN Sent(c, p, r, [type |-> "Inquire"]) ELSE c
    BY <1>4 DEF ReceiveRequest, Singles, AsArbiter
  <2>2. asks /\ r # p => Posts(c, chan', p, {r}, [type |-> "Inquire"])
    BY <2>1, [type |-> "Inquire"] \in Message, Posting DEF Message
  <2> USE <2>1, <2>2 DEF Posts
  <2>3. KeepsCouples(own, own)
    BY DEF Staged
  <2>4. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Changes
    BY DEF Changes, Keeps, Between, Arbitrates
  <2> QED
    BY <2>3, <2>4, <2>5 DEF Ends, Renews, Couples
<1> QED
  BY <1>3, <1>4

LEMMA Hearing ==
  ASSUME NEW own, Exact(own), NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p), Receive(p, q, m)
  PROVE  Ends(own, own, Received(chan, q, p, m), p)
<1>1. PICK c : c = Received(chan, q, p, m) /\ Takes(c, q, p, m)
  BY Removing DEF Exact, Accounted
<1>2. CASE ReceiveRequest(p, q, m)
  BY <1>1, <1>2, HearingARequest
<1> Plain(own) /\ Staged(own, q, p) /\ Staged(own, p, q) /\ Grown(c, c, p)
  BY <1>1, PlainHolds, Growing DEF Exact, Accounted, Couples, Takes
<1> USE <1>1 DEF Exact, Accounted, Plain, Shapes, sets, Takes, Removes, One, KeepsCouples
<1>3. CASE ReceiveYield(p, q, m) \/ ReceiveRelease(p, q, m)
  <2>1. /\ m.type \in {"Yield", "Release"} /\ UNCHANGED <<mode, sets, highest, grants, inquiries>>
        /\ Locked(p, q) /\ (m.type = "Yield" => noted[p] = own[q])
    BY <1>3 DEF ReceiveYield, ReceiveRelease, Staged
  <2>2. PICK Q : /\ Serve(p, Q, c) /\ \A a \in Q : a \in AnyClaim /\ a = own[a.process] /\ a.number =< highest[p]
                 /\ \A x \in Process : own[x] \in Q <=> own[x] \in queue[p] \/ (x = q /\ m.type = "Yield")
    <3> WITNESS IF m.type = "Yield" THEN All(p) ELSE queue[p]
    <3> QED
      BY <1>3, <2>1 DEF ReceiveYield, ReceiveRelease, All, Singles, AsArbiter
  <2>3. Serves(own, p, Q, c)
    BY <2>2, ServingAll
  <2> USE <2>1, <2>2, <2>3 DEF Serves, Posts
  <2>4. KeepsCouples(own, own)
    BY DEF Staged
  <2>5. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>6. Changes
    BY DEF Changes, Keeps, Between, Arbitrates, Fresh, OneReturn
  <2> QED
    BY <2>4, <2>5, <2>6 DEF Ends, Renews, Couples
<1>4. CASE ReceiveGrant(p, q, m)
  <2> USE <1>4 DEF ReceiveGrant
  <2>1. q \in requests[p] /\ q \notin grants[p] /\ KeepsCouples(own, own)
    BY DEF Staged
  <2>2. Singles(own)'
    BY <2>1 DEF Singles, AsRequester, AsArbiter
  <2>3. Changes
    BY <2>1 DEF Changes, Keeps, Between, Arbitrates
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Ends, Renews, Couples
<1>5. CASE ReceiveInquire(p, q, m)
  <2> USE <1>5 DEF ReceiveInquire
  <2>1. q \in informs[p] /\ mode[p] \in {"idle", "requesting", "critical"}
    BY DEF Staged, Modes
  <2>2. chan' = Sent(c, p, q, [type |-> "Yield"]) => Posts(c, chan', p, {q}, [type |-> "Yield"])
    BY [type |-> "Yield"] \in Message, Posting DEF Message
  <2> USE <2>1, <2>2 DEF Posts
  <2>3. KeepsCouples(own, own)
    BY DEF Staged
  <2>4. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Changes
    BY DEF Changes, Keeps, Between, Arbitrates
  <2> QED
    BY <2>3, <2>4, <2>5 DEF Ends, Renews, Couples
<1> QED
  BY <1>2, <1>3, <1>4, <1>5 DEF Receive

LEMMA Acting ==
  ASSUME NEW own, Exact(own), NEW p \in Process,
         (\E q \in inquiries[p] : Yield(p, q)) \/ YieldOwn(p) \/ Enter(p) \/ Exit(p) \/ UNCHANGED vars
  PROVE  Ends(own, own, chan, p)
<1> Plain(own) /\ AsRequester(own, p) /\ AsArbiter(own, p)
  BY PlainHolds DEF Exact, Accounted, Singles
<1> USE DEF Exact, Accounted, Plain, Shapes, sets, One, KeepsCouples, HasOwnGrant
<1>1. ASSUME NEW q \in inquiries[p], Yield(p, q) PROVE Ends(own, own, chan, p)
  <2> USE <1>1 DEF Yield
  <2>1. q \in Process \ {p} /\ q \in grants[p] /\ q \in informs[p] /\ [type |-> "Yield"] \in Message
    BY DEF AsRequester, Message
  <2>2. Posts(chan, chan', p, {q}, [type |-> "Yield"])
    BY <2>1, Posting
  <2> USE <2>1, <2>2 DEF Posts
  <2>3. KeepsCouples(own, own)
    BY DEF Staged
  <2>4. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Changes
    BY DEF Changes, Keeps, Between, Arbitrates
  <2> QED
    BY <2>3, <2>4, <2>5 DEF Ends, Renews, Couples
<1>2. CASE YieldOwn(p)
  <2> USE <1>2 DEF YieldOwn
  <2>1. /\ \A a \in All(p) : a \in AnyClaim /\ a = own[a.process] /\ a.number =< highest[p]
        /\ \A x \in Process : own[x] \in All(p) <=> own[x] \in queue[p] \/ x = p
    BY DEF All, AsRequester, AsArbiter
  <2>2. Serves(own, p, All(p), chan)
    BY <2>1, ServingAll
  <2> USE <2>1, <2>2 DEF Serves, Posts
  <2>3. KeepsCouples(own, own)
    BY DEF Staged
  <2>4. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Changes
    BY DEF Changes, Keeps, Between, Arbitrates, Fresh, OneReturn
  <2> QED
    BY <2>3, <2>4, <2>5 DEF Ends, Renews, Couples
<1>3. CASE Enter(p) \/ UNCHANGED vars
  <2> USE <1>3 DEF Enter, vars
  <2>1. KeepsCouples(own, own)
    BY DEF Staged
  <2>2. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>3. Changes
    BY DEF Changes, Keeps, Between, Arbitrates
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Ends, Renews, Couples, Modes
<1>4. CASE Exit(p)
  <2> USE <1>4 DEF Exit
  <2> DEFINE c == SentToAll(chan, p, informs[p] \ {p}, [type |-> "Release"])
  <2>1. Posts(chan, c, p, informs[p] \ {p}, [type |-> "Release"])
    BY [type |-> "Release"] \in Message, Posting DEF Message
  <2>2. /\ Locked(p, p) /\ own[p] \notin queue[p] /\ inquiries[p] = {}
        /\ \A y : y \in grants[p] <=> y \in requests[p] \ {p}
        /\ \A a \in queue[p] : a \in AnyClaim /\ a = own[a.process] /\ a.number =< highest[p]
    BY DEF AsRequester, AsArbiter
  <2>3. Serves(own, p, queue[p], c)
    BY <2>1, <2>2, ServingAll DEF Posts
  <2> USE <2>1, <2>2, <2>3 DEF Serves, Posts
  <2>4. KeepsCouples(own, own)
    BY DEF Staged
  <2>5. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>6. Changes
    BY DEF Changes, Keeps, Between, Arbitrates, Fresh, OneReturn
  <2> QED
    BY <2>4, <2>5, <2>6, Growing DEF Ends, Renews, Couples, Modes
<1> QED
  BY <1>1, <1>2, <1>3, <1>4

Exactly == \E own : Exact(own)

LEMMA Stepping == Exactly /\ [Next]_vars => Exactly' /\ Moves
<1> SUFFICES ASSUME NEW own, Exact(own), [Next]_vars PROVE Exactly' /\ Moves
  BY DEF Exactly
<1>1. \A p \in Process, n \in Nat : Request(p, n) => Ends(own, [own EXCEPT ![p] = Claim(n, p)], chan, p)
  BY Asking
<1>2. PICK new, p : \/ Ends(own, new, chan, p)
                    \/ \E q : \E m \in Arriving(chan, q, p) : Ends(own, new, Received(chan, q, p, m), p)
  BY <1>1, ProcessAssumption, \E x \in Process : TRUE, Hearing, Acting DEF Next
<1> QED
  BY <1>2 DEF Ends, Exact, Exactly, Moves, Receipt

THEOREM AlwaysExact == Spec => []Exactly
<1>1. ASSUME Init PROVE Exactly
  <2>1. Network(chan) /\ (\A a, b, t : Count(chan, a, b, t) = 0) /\ \A a, b : UnderWay(chan, a, b) = {}
    BY <1>1, CountAtFirst DEF Init, Edge
  <2>2. Exact([p \in Process |-> Claim(0, p)])
    BY <1>1, <2>1, StructureAssumption
    DEF Init, Exact, Accounted, Shapes, Claim, AnyClaim, Modes, Singles, AsRequester, AsArbiter, Couples, Staged, One
  <2> QED
    BY <2>2 DEF Exactly
<1> QED
  BY <1>1, Stepping, PTL DEF Spec
=============================================================================
