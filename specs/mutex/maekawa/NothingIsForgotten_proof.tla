---------------------- MODULE NothingIsForgotten_proof ----------------------
(***************************************************************************)
(* Each step preserves the invariant of OldestFirst_proof, and is one of   *)
(* its Moves: no request, grant or inquiry is lost. Nor is a postponement. *)
(* LocksComeBack_proof draws the conclusion.                               *)
(*                                                                         *)
(*   synod prove maekawa                                                   *)
(*                                                                         *)
(* Every claim in an arbiter's queue is postponed, except the one for      *)
(* whose sake it has inquired. That needs Sanders's rule.                  *)
(***************************************************************************)
EXTENDS Maekawa_proof

INSTANCE OldestFirst_proof WITH
  requests <- Quorum, informs <- Quorum, Back <- "Relinquish", willing <- {x \in Process : Hopeless(x)}

USE DEF Network, Locked

\* y has inquired for the sake of a.
IsNext(y, a) == inquired[y] /\ a \in queue[y] /\ \A b \in queue[y] : ~ Precedes(b, a)

\* A release is for an older claim of x. And x knows or will learn that another goes first at y, unless it is the next.
Warned(own, x, y) ==
  /\ Count(chan, x, y, "Release") > 0 => lock[y].number + One(mode[x] # "idle") =< own[x].number
  /\ Count(chan, x, y, "Relinquish") > 0 => y \in postponed[x]
  /\ own[x] \in queue[y] => IsNext(y, own[x]) \/ y \in postponed[x] \/ Count(chan, y, x, "Postpone") > 0

Warnings(own) == \A x, y \in Process : x # y => Warned(own, x, y)

\* An arbiter that has inquired has an earlier claim in its queue.
Exact(own) ==
  /\ Accounted(own) /\ Warnings(own) /\ DOMAIN postponed = Process /\ inquired \in [Process -> BOOLEAN]
  /\ \A x \in Process : own[x].number =< highest[x] /\ (inquired[x] => \E a \in queue[x] : Precedes(a, lock[x]))

\* No claim in a queue becomes the next. A postponement is noted, and forgotten only when the grant comes.
Learns ==
  \A x, y \in Process :
    /\ \A a \in queue[y] : IsNext(y, a)' => IsNext(y, a)
    /\ y \in postponed[x] => y \in postponed'[x] \/ Count(chan, y, x, "Grant") > 0
    /\ Count(chan', y, x, "Postpone") < Count(chan, y, x, "Postpone") => y \in postponed'[x]

\* The step of p ends in a state that satisfies the invariant. c is the network after what p has received.
Ends(own, new, c, p) == Exact(new)' /\ Renews(own, new) /\ Changes /\ Learns /\ Grown(c, chan', p)

-----------------------------------------------------------------------------
LEMMA Foremost ==
  ASSUME NEW Q, Q \subseteq AnyClaim, Q # {}
  PROVE  First(Q) \in Q /\ \A b \in Q : ~ Precedes(b, First(Q)) /\ (b = First(Q) \/ Precedes(First(Q), b))
<1>1. First(Q) \in Q /\ \A b \in Q : b = First(Q) \/ Precedes(First(Q), b)
  BY TotalOrder, FirstIsFirst DEF AnyClaim
<1> QED
  BY <1>1, TotalOrder

LEMMA Tells ==
  ASSUME NEW c, Network(c), NEW p \in Process, NEW r \in Process, p \in Quorum[r],
         NEW t \in {"Grant", "Postpone", "Inquire"}
  PROVE  Posts(c, Told(c, p, r, t), p, {r} \ {p}, [type |-> t])
<1>1. [type |-> t] \in Message /\ \A q \in {r} \ {p} : <<p, q>> \in Edge
  BY DEF Message, Edge
<1>2. IF r = p THEN {r} \ {p} = {} ELSE {r} \ {p} = {r}
  OBVIOUS
<1> QED
  BY <1>1, <1>2, Posting DEF Told

Grantees(p, Q) == IF Q = {} THEN {} ELSE {First(Q).process} \ {p}

Elsewhere(p) ==
  \A y \in Process \ {p} : /\ lock'[y] = lock[y] /\ queue'[y] = queue[y] /\ inquired'[y] = inquired[y]
                           /\ \A b : IsNext(y, b)' <=> IsNext(y, b)

\* What PassOn does with a set Q of current claims.
Serves(own, p, Q, c) ==
  /\ Posts(c, chan', p, Grantees(p, Q), [type |-> "Grant"]) /\ Elsewhere(p)
  /\ lock' \in [Process -> AnyClaim \cup {NONE}] /\ queue' \in [Process -> SUBSET AnyClaim]
  /\ inquired' \in [Process -> BOOLEAN] /\ ~ inquired'[p] /\ p \notin Grantees(p, Q)
  /\ \A a \in queue'[p] : a \in Q /\ lock'[p] # NONE /\ ~ Precedes(a, lock'[p])
  /\ lock'[p] # NONE => lock'[p] \in Q /\ p \in Quorum[lock'[p].process]
  /\ \A b : ~ IsNext(p, b)' /\ (IsNext(p, b) => b \notin queue'[p])
  /\ \A x \in Process :
       /\ x # p => (x \in Grantees(p, Q) <=> Locked(p, x)')
       /\ Locked(p, x)' <=> own[x] \in Q /\ own[x] \notin queue'[p]
       /\ Locked(p, x)' => lock'[p] = own[x]

LEMMA ServingAll ==
  ASSUME NEW own, Exact(own), Plain(own), NEW c, Network(c), NEW p \in Process, NEW Q, PassOn(p, Q, c),
         queue[p] = {} \/ Q = queue[p] \/ Q = queue[p] \cup {lock[p]}, NEW new, \A x \in Process : new[x].process = x,
         \A a \in Q : a \in AnyClaim /\ a = new[a.process] /\ p \in Quorum[a.process]
  PROVE  Serves(new, p, Q, c)
<1>1. Q # {} => First(Q) \in Q /\ \A b \in Q : ~ Precedes(b, First(Q)) /\ (b = First(Q) \/ Precedes(First(Q), b))
  BY Q \subseteq AnyClaim, Foremost
<1>2. Posts(c, chan', p, Grantees(p, Q), [type |-> "Grant"])
  <2>1. Posts(c, c, p, {}, [type |-> "Grant"])
    BY [type |-> "Grant"] \in Message, Posting DEF Message
  <2> QED
    BY <1>1, <2>1, Tells DEF PassOn, Grantees, AnyClaim
<1>3. ASSUME NEW b, IsNext(p, b) PROVE Q # {} /\ b = First(Q)
  <2>1. PICK a \in queue[p] : Precedes(a, lock[p]) /\ lock[p] \in AnyClaim /\ queue[p] \subseteq AnyClaim
    BY <1>3 DEF IsNext, Exact, Plain, Shapes, Singles, AsArbiter
  <2> QED
    BY <1>1, <1>3, <2>1, TotalOrder DEF IsNext
<1>4. Elsewhere(p) /\ \A b : ~ IsNext(p, b)'
  BY DEF Elsewhere, IsNext, PassOn, Plain, Shapes
<1> QED
  BY <1>1, <1>2, <1>3, <1>4 DEF Serves, PassOn, Exact, Plain, Shapes, Grantees

LEMMA TakingAtOnce ==
  ASSUME NEW own, Exact(own), Plain(own), NEW c, NEW p \in Process, NEW a \in AnyClaim,
         TakeClaim(p, a, c), lock[p] = NONE
  PROVE  queue[p] = {} /\ PassOn(p, {a}, c)
<1>1. queue[p] = {} /\ inquired[p] = FALSE /\ First({a}) = a
  BY DEF Exact, Plain, Shapes, Singles, AsArbiter, First
<1> QED
  BY <1>1 DEF TakeClaim, PassOn, Exact, Plain, Shapes

\* The arbiter p queues the claim a, and sends a message of type t to r.
Queues(p, a, c, r, t) ==
  /\ lock' = lock /\ queue' = [queue EXCEPT ![p] = @ \cup {a}] /\ Elsewhere(p) /\ inquired' \in [Process -> BOOLEAN]
  /\ inquired'[p] <=> inquired[p] \/ Precedes(a, lock[p])
  /\ Posts(c, chan', p, {r} \ {p}, [type |-> t])
  /\ IF ~ inquired[p] /\ Precedes(a, lock[p]) THEN t = "Inquire" /\ r = lock[p].process ELSE t = "Postpone"
  /\ \A b : b = a \/ IsNext(p, b) => IsNext(p, b)' \/ (t = "Postpone" /\ r = b.process)
  /\ \A b \in queue[p] : IsNext(p, b)' => IsNext(p, b)

LEMMA Queueing ==
  ASSUME NEW own, Exact(own), NEW c, Network(c), NEW p \in Process, NEW a \in AnyClaim, p \in Quorum[a.process],
         TakeClaim(p, a, c), lock[p] # NONE, a # lock[p], a \notin queue[p]
  PROVE  \E r \in Process : \E t : Queues(p, a, c, r, t)
<1>1. Plain(own) /\ AsArbiter(own, p)
  BY PlainHolds DEF Exact, Accounted, Singles
<1>2. /\ queue[p] \subseteq AnyClaim /\ lock[p] \in AnyClaim /\ p \in Quorum[lock[p].process]
      /\ inquired[p] <=> \E b \in queue[p] : Precedes(b, lock[p])
      /\ \A b \in queue[p] : p \in Quorum[b.process]
  BY <1>1 DEF Plain, Shapes, AsArbiter, Exact, Accounted, Couples, Staged, One
<1>3. inquired[p] => /\ First(queue[p]) \in queue[p]
                     /\ \A b \in queue[p] : b = First(queue[p]) \/ Precedes(First(queue[p]), b)
  BY <1>2, Foremost
<1> DEFINE behind == \E b \in queue[p] \cup {lock[p]} : Precedes(b, a)
           t == IF behind \/ inquired[p] THEN "Postpone" ELSE "Inquire"
           r == IF behind THEN a.process ELSE IF inquired[p] THEN First(queue[p]).process ELSE lock[p].process
<1>4. /\ lock' = lock /\ queue' = [queue EXCEPT ![p] = @ \cup {a}] /\ queue'[p] = queue[p] \cup {a}
      /\ inquired' \in [Process -> BOOLEAN] /\ (inquired'[p] <=> inquired[p] \/ ~ behind)
      /\ chan' = Told(c, p, r, t) /\ Elsewhere(p)
  BY <1>1 DEF TakeClaim, Exact, Plain, Shapes, Elsewhere, IsNext
<1>5. r \in Process /\ Posts(c, chan', p, {r} \ {p}, [type |-> t])
  <2>1. r \in Process /\ p \in Quorum[r] /\ t \in {"Grant", "Postpone", "Inquire"}
    BY <1>2, <1>3 DEF AnyClaim
  <2> HIDE DEF r, t
  <2> QED
    BY <1>4, <2>1, Tells
<1>6. ~ inquired[p] => (Precedes(a, lock[p]) <=> ~ behind)
  BY <1>2, TotalOrder
<1>7. \A b : b = a \/ IsNext(p, b) => IsNext(p, b)' \/ (t = "Postpone" /\ r = b.process)
  BY <1>2, <1>3, <1>4, TotalOrder DEF IsNext
<1>8. \A b \in queue[p] : IsNext(p, b)' => IsNext(p, b)
  BY <1>2, <1>4, TotalOrder DEF IsNext
<1>9. Queues(p, a, c, r, t)
  BY <1>4, <1>5, <1>6, <1>7, <1>8 DEF Queues
<1> HIDE DEF r, t
<1> QED
  BY <1>5, <1>9

LEMMA QueuedAreAsking ==
  ASSUME NEW own, Exact(own), NEW p \in Process
  PROVE  \A a \in queue[p] : /\ a \in AnyClaim /\ a = own[a.process] /\ a.number =< highest[p]
                             /\ p \in Quorum[a.process] /\ mode[a.process] # "idle"
<1>1. Plain(own) /\ Couples(own)
  BY PlainHolds DEF Exact, Accounted
<1> QED
  BY <1>1 DEF Plain, Shapes, Singles, AsRequester, AsArbiter, Couples, Staged, One

\* A step is checked for each process and each pair by itself.
KeepsCouples(own, new) ==
  \A x, y \in Process : x # y /\ Staged(own, x, y) /\ Warned(own, x, y) => Staged(new, x, y)' /\ Warned(new, x, y)'

LEMMA Asking ==
  ASSUME NEW own, Exact(own), NEW p \in Process, NEW n \in Nat, Request(p, n),
         NEW new, new = [own EXCEPT ![p] = Claim(n, p)]
  PROVE  Ends(own, new, chan, p)
<1> Plain(own)
  BY PlainHolds DEF Exact
<1> DEFINE a == Claim(n, p)
           m == [type |-> "Request", number |-> n]
           c == SentToAll(chan, p, Peers(p), m)
<1> USE DEF Exact, Accounted, Plain, Shapes, Request, One, KeepsCouples, Peers, Elsewhere
<1>1. /\ a \in AnyClaim /\ a.process = p /\ a.number = n /\ m \in Message /\ new \in [Process -> AnyClaim]
      /\ \A x \in Process : new[x] = (IF x = p THEN a ELSE own[x]) /\ new[x].process = x
  BY DEF Claim, AnyClaim, Message
<1>2. Posts(chan, c, p, Quorum[p] \ {p}, m)
  BY <1>1, Edges, Posting
<1>3. /\ \A y \in Process : own[p] \notin queue[y] /\ \A b \in queue[y] : b.process # p
      /\ \A y : \A k \in UnderWay(chan, p, y) : Count(chan, p, y, k.type) > 0
      /\ ~ Locked(p, p) /\ (lock[p] # NONE => ~ Precedes(a, lock[p]))
  <2>1. \A y \in Process : own[p] \notin queue[y]
    BY DEF Couples, Staged, Singles, AsRequester
  <2> QED
    BY <1>1, <2>1, CountType DEF Singles, AsRequester, AsArbiter, Precedes
<1>4. CASE lock[p] = NONE
  <2>1. queue[p] = {} /\ PassOn(p, {a}, c)
    BY <1>1, <1>4, TakingAtOnce
  <2>2. Serves(new, p, {a}, c)
    BY <1>1, <1>2, <2>1, ServingAll DEF Posts
  <2> USE <1>1, <1>2, <1>3, <1>4, <2>1, <2>2 DEF Serves, Posts
  <2> Grantees(p, {a}) \cap Process = {} /\ lock'[p] = a /\ queue'[p] = {}
    OBVIOUS
  <2>3. KeepsCouples(own, new)
    BY DEF Staged, Warned
  <2>4. Singles(new)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Changes /\ Learns
    BY DEF Changes, Keeps, Between, Arbitrates, Learns, Fresh, OneReturn
  <2> QED
    BY <2>3, <2>4, <2>5, Growing DEF Ends, Renews, Couples, Warnings, Modes
<1>5. CASE lock[p] # NONE
  <2>1. PICK r \in Process : \E t : Queues(p, a, c, r, t)
    BY <1>1, <1>2, <1>3, <1>5, Queueing DEF Posts
  <2>2. Queues(p, a, c, r, "Postpone")
    BY <1>3, <1>5, <2>1 DEF Queues
  <2> USE <1>1, <1>2, <1>3, <1>5, <2>2 DEF Queues, Posts
  <2>3. KeepsCouples(own, new)
    BY DEF Staged, Warned
  <2>4. Singles(new)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Changes /\ Learns
    BY DEF Changes, Keeps, Between, Arbitrates, Learns
  <2> QED
    BY <2>3, <2>4, <2>5, Growing DEF Ends, Renews, Couples, Warnings, Modes
<1> QED
  BY <1>4, <1>5

LEMMA HearingARequest ==
  ASSUME NEW own, Exact(own), NEW p \in Process, NEW q \in Process, NEW m, NEW c, c = Received(chan, q, p, m),
         Takes(c, q, p, m), ReceiveRequest(p, q, m)
  PROVE  Ends(own, own, c, p)
<1> Plain(own) /\ Staged(own, q, p) /\ Warned(own, q, p)
  BY PlainHolds DEF Exact, Accounted, Couples, Warnings, Takes
<1> USE DEF Exact, Accounted, Plain, Shapes, Takes, Removes, One, KeepsCouples, Elsewhere
<1>1. /\ Claim(m.number, q) = own[q] /\ m.number = own[q].number /\ m.type = "Request" /\ own[q] \notin queue[p]
      /\ p \in Quorum[q] /\ own[q] # lock[p] /\ mode[q] # "idle"
  BY DEF ReceiveRequest, Staged, Warned, Claim, AnyClaim
<1>2. /\ UNCHANGED <<mode, postponed, grants, inquiries>> /\ highest' \in [Process -> Nat] /\ TakeClaim(p, own[q], c)
      /\ highest'[p] >= own[q].number /\ \A x \in Process : highest'[x] >= highest[x]
  BY <1>1 DEF ReceiveRequest, Max
<1> USE <1>1, <1>2
<1>3. CASE lock[p] = NONE
  <2>1. queue[p] = {} /\ PassOn(p, {own[q]}, c)
    BY <1>3, TakingAtOnce
  <2>2. Serves(own, p, {own[q]}, c)
    BY <2>1, ServingAll
  <2> USE <1>3, <2>1, <2>2 DEF Serves, Posts
  <2> lock'[p] = own[q] /\ queue'[p] = {}
    OBVIOUS
  <2>3. KeepsCouples(own, own)
    BY DEF Staged, Warned
  <2>4. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Changes /\ Learns
    BY DEF Changes, Keeps, Between, Arbitrates, Learns, Fresh, OneReturn
  <2> QED
    BY <2>3, <2>4, <2>5 DEF Ends, Renews, Couples, Warnings, Modes
<1>4. CASE lock[p] # NONE
  <2>1. PICK r \in Process, t \in {"Postpone", "Inquire"} : Queues(p, own[q], c, r, t)
    BY <1>4, Queueing DEF Queues
  <2>2. own[q] \in queue'[p] /\ (Precedes(own[q], lock[p]) => Threatened(p))
    BY <2>1, Pending(own[q], p) DEF Queues, Threatened, Pending, Current, Singles, AsRequester
  <2> USE <1>4, <2>1, <2>2 DEF Queues, Posts
  <2>3. KeepsCouples(own, own)
    BY DEF Staged, Warned
  <2>4. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Changes /\ Learns
    BY DEF Changes, Keeps, Between, Arbitrates, Learns
  <2> QED
    BY <2>3, <2>4, <2>5 DEF Ends, Renews, Couples, Warnings, Modes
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
<1> USE <1>1 DEF Exact, Accounted, Plain, Shapes, Takes, Removes, One, KeepsCouples, Elsewhere
<1>3. CASE ReceiveRelinquish(p, q, m) \/ ReceiveRelease(p, q, m)
  <2>1. /\ m.type \in {"Relinquish", "Release"} /\ UNCHANGED <<mode, postponed, highest, grants, inquiries>>
        /\ Locked(p, q) /\ (m.type = "Relinquish" => lock[p] = own[q])
    BY <1>3 DEF ReceiveRelinquish, ReceiveRelease, Staged
  <2>2. PICK Q \in {queue[p], queue[p] \cup {lock[p]}} :
          /\ PassOn(p, Q, c)
          /\ \A a \in Q : a \in AnyClaim /\ a = own[a.process] /\ a.number =< highest[p] /\ p \in Quorum[a.process]
          /\ \A x \in Process : own[x] \in Q <=> own[x] \in queue[p] \/ (x = q /\ m.type = "Relinquish")
    BY <1>3, <2>1, QueuedAreAsking DEF ReceiveRelinquish, ReceiveRelease, Singles, AsArbiter
  <2>3. Serves(own, p, Q, c)
    BY <2>2, ServingAll
  <2> USE <2>1, <2>2, <2>3 DEF Serves, Posts
  <2>4. KeepsCouples(own, own)
    BY DEF Staged, Warned
  <2>5. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>6. Changes /\ Learns
    BY DEF Changes, Keeps, Between, Arbitrates, Learns, Fresh, OneReturn
  <2> QED
    BY <2>4, <2>5, <2>6 DEF Ends, Renews, Couples, Warnings, Modes
<1>4. CASE ReceiveGrant(p, q, m) \/ ReceivePostpone(p, q, m) \/ ReceiveInquire(p, q, m)
  <2> USE <1>4 DEF ReceiveGrant, ReceivePostpone, ReceiveInquire
  <2> (m.type = "Grant" => q \in Quorum[p] /\ q \notin grants[p]) /\ mode[p] \in {"idle", "requesting", "critical"}
    BY DEF Staged, Modes
  <2>1. KeepsCouples(own, own)
    BY DEF Staged, Warned, IsNext
  <2>2. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>3. Changes /\ Learns
    BY DEF Changes, Keeps, Between, Arbitrates, Learns, IsNext
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Ends, Renews, Couples, Warnings, Modes
<1> QED
  BY <1>2, <1>3, <1>4 DEF Receive

LEMMA Acting ==
  ASSUME NEW own, Exact(own), NEW p \in Process,
         (\E q \in inquiries[p] : Relinquish(p, q)) \/ RelinquishOwn(p) \/ Enter(p) \/ Exit(p) \/ UNCHANGED vars
  PROVE  Ends(own, own, chan, p)
<1> Plain(own) /\ AsRequester(own, p) /\ AsArbiter(own, p)
  BY PlainHolds DEF Exact, Accounted, Singles
<1> USE DEF Exact, Accounted, Plain, Shapes, One, KeepsCouples, HasOwnGrant, Peers, Elsewhere
<1>1. ASSUME NEW q \in inquiries[p], Relinquish(p, q) PROVE Ends(own, own, chan, p)
  <2> USE <1>1 DEF Relinquish
  <2>1. q \in Process \ {p} /\ q \in grants[p] /\ <<p, q>> \in Edge /\ [type |-> "Relinquish"] \in Message
    BY DEF AsRequester, Message, Edge
  <2>2. Posts(chan, chan', p, {q}, [type |-> "Relinquish"])
    BY <2>1, Posting
  <2> USE <2>1, <2>2 DEF Posts
  <2>3. KeepsCouples(own, own)
    BY DEF Staged, Warned, IsNext
  <2>4. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Changes /\ Learns
    BY DEF Changes, Keeps, Between, Arbitrates, Learns, IsNext
  <2> QED
    BY <2>3, <2>4, <2>5 DEF Ends, Renews, Couples, Warnings, Modes
<1>2. CASE RelinquishOwn(p)
  <2> USE <1>2 DEF RelinquishOwn
  <2> DEFINE Q == queue[p] \cup {lock[p]}
  <2>1. /\ \A a \in Q : a \in AnyClaim /\ a = own[a.process] /\ a.number =< highest[p] /\ p \in Quorum[a.process]
        /\ \A x \in Process : own[x] \in Q <=> own[x] \in queue[p] \/ x = p
    BY QueuedAreAsking DEF AsRequester, AsArbiter
  <2>2. Serves(own, p, Q, chan)
    BY <2>1, ServingAll
  <2> USE <2>1, <2>2 DEF Serves, Posts
  <2>3. KeepsCouples(own, own)
    BY DEF Staged, Warned
  <2>4. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>5. Changes /\ Learns
    BY DEF Changes, Keeps, Between, Arbitrates, Learns, Fresh, OneReturn
  <2> QED
    BY <2>3, <2>4, <2>5 DEF Ends, Renews, Couples, Warnings, Modes
<1>3. CASE Enter(p) \/ UNCHANGED vars
  <2> USE <1>3 DEF Enter, vars
  <2>1. KeepsCouples(own, own)
    BY DEF Staged, Warned, IsNext
  <2>2. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>3. Changes /\ Learns
    BY DEF Changes, Keeps, Between, Arbitrates, Learns, IsNext
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Ends, Renews, Couples, Warnings, Modes
<1>4. CASE Exit(p)
  <2> USE <1>4 DEF Exit
  <2> DEFINE c == SentToAll(chan, p, Quorum[p] \ {p}, [type |-> "Release"])
  <2>1. Posts(chan, c, p, Quorum[p] \ {p}, [type |-> "Release"])
    BY [type |-> "Release"] \in Message, Edges, Posting DEF Message
  <2>2. /\ Locked(p, p) /\ own[p] \notin queue[p] /\ inquiries[p] = {}
        /\ \A y : y \in grants[p] <=> y \in Quorum[p] \ {p}
        /\ \A a \in queue[p] : a \in AnyClaim /\ a = own[a.process] /\ a.number =< highest[p] /\ p \in Quorum[a.process]
    BY QueuedAreAsking DEF AsRequester
  <2>3. Serves(own, p, queue[p], c)
    BY <2>1, <2>2, ServingAll DEF Posts
  <2> USE <2>1, <2>2, <2>3 DEF Serves, Posts
  <2>4. KeepsCouples(own, own)
    BY DEF Staged, Warned
  <2>5. Singles(own)'
    BY DEF Singles, AsRequester, AsArbiter
  <2>6. Changes /\ Learns
    BY DEF Changes, Keeps, Between, Arbitrates, Learns, Fresh, OneReturn
  <2> QED
    BY <2>4, <2>5, <2>6, Growing DEF Ends, Renews, Couples, Warnings, Modes
<1> QED
  BY <1>1, <1>2, <1>3, <1>4

Exactly == \E own : Exact(own)

LEMMA Stepping == Exactly /\ [Next]_vars => Exactly' /\ Moves /\ Learns
<1> SUFFICES ASSUME NEW own, Exact(own), [Next]_vars PROVE Exactly' /\ Moves /\ Learns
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
    BY <1>1, <2>1, QuorumAssumption DEF Init, Exact, Accounted, Shapes, Claim, AnyClaim, Modes, Singles, AsRequester,
                                        AsArbiter, Couples, Staged, Warnings, Warned, One
  <2> QED
    BY <2>2 DEF Exactly
<1> QED
  BY <1>1, Stepping, PTL DEF Spec
=============================================================================
