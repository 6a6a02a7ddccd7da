-------------------------- MODULE OldestFirst_proof -------------------------
(***************************************************************************)
(* What the progress proofs of Maekawa's algorithm and of the generalized  *)
(* mutex share. Each shows that its algorithm Behaves as this module       *)
(* describes, and that no process withholds a lock for ever. Then nobody   *)
(* starves.                                                                *)
(*                                                                         *)
(*   synod prove specs/mutex/lib/OldestFirst_proof.tla                     *)
(*                                                                         *)
(* THE IDEA is an induction on the order of claims. Suppose that p waits   *)
(* for ever with the claim a. Only finitely many claims are earlier, so in *)
(* the end nobody inquires of p. Then p keeps each grant that it gets, and *)
(* as it does not enter, a stays in some queue. If no earlier claim waits  *)
(* for ever, a becomes the oldest. So that arbiter has inquired of a later *)
(* claim, whose process withholds the lock for ever.                       *)
(***************************************************************************)
CONSTANTS
  Process, Rank, NONE, AnyClaim, Message, Edge,
  Back       \* the type of the message by which a waiting process gives a lock back

VARIABLES
  mode, highest, requests, informs, grants, inquiries, lock, queue, inquired, chan,   \* as in GeneralizedMutex
  willing    \* the processes that would now give a lock back

\* What is LOCAL here, the modules that instantiate this one have already.
LOCAL INSTANCE CriticalSection
LOCAL INSTANCE Claims_proof
LOCAL INSTANCE FifoCounts_proof
LOCAL INSTANCE FifoBatches_proof

ASSUME FewProcesses == IsFiniteSet(Process) /\ Process # {}
ASSUME DistinctRanks ==
  /\ Rank \in [Process -> 0..(Cardinality(Process)-1)]
  /\ \A p, q \in Process : Rank[p] = Rank[q] => p = q
ASSUME ClaimsAreRecords == AnyClaim = [number : Nat, process : Process] /\ NONE \notin AnyClaim
ASSUME EdgesArePairs == \A e \in Edge : e \in Process \X Process /\ e[1] # e[2]

LOCAL Network(c)   == IsNetwork(c, Edge, Message)
LOCAL Locked(y, x) == lock[y] # NONE /\ lock[y].process = x

\* The copies of y's grant that x holds or will receive, and those on the way back.
LOCAL Given(y, x)    == Count(chan, y, x, "Grant") + One(y \in grants[x])
LOCAL Returned(y, x) == Count(chan, x, y, Back) + Count(chan, x, y, "Release")

-----------------------------------------------------------------------------
\* THE INVARIANT. No request, grant or inquiry is lost. own[x] is the latest claim of x.

\* An inquiry is under way from x to y, and no grant behind it.
Inquiring(c, x, y) ==
  LET s == c[<<x, y>>]
  IN  <<x, y>> \in Edge /\ \E i \in 1..Len(s) : s[i].type = "Inquire" /\ \A j \in (i + 1)..Len(s) : s[j].type # "Grant"

Shapes(own) ==
  /\ own \in [Process -> AnyClaim] /\ mode \in [Process -> Modes] /\ highest \in [Process -> Nat]
  /\ lock \in [Process -> AnyClaim \cup {NONE}] /\ queue \in [Process -> SUBSET AnyClaim]
  /\ DOMAIN grants = Process /\ DOMAIN inquiries = Process /\ DOMAIN inquired = Process
  /\ \A x \in Process : /\ own[x].process = x /\ x \in informs[x] /\ informs[x] \subseteq requests[x]
                        /\ requests[x] \subseteq Process

\* While x is not idle, x itself has it in its queue or has granted it.
AsRequester(own, x) ==
  /\ One(own[x] \in queue[x]) + One(Locked(x, x)) = One(mode[x] # "idle")
  /\ Locked(x, x) => lock[x] = own[x]
  /\ mode[x] = "critical" => Locked(x, x) /\ requests[x] \ {x} \subseteq grants[x] /\ inquiries[x] = {}
  /\ grants[x] \subseteq requests[x] \ {x}
  /\ \A y \in inquiries[x] : y \in grants[x] /\ y \in informs[x]

\* Only current claims wait at y, and only behind a granted one. If one of them goes before that, y has inquired.
AsArbiter(own, y) ==
  /\ lock[y] # NONE => y \in informs[lock[y].process] /\ lock[y].number =< highest[y]
  /\ \A a \in queue[y] : /\ a = own[a.process] /\ a.number =< highest[y]
                         /\ lock[y] # NONE /\ (Precedes(a, lock[y]) => inquired[y])

\* The request of x to y is under way, or queued, or granted, or given back. The same goes for the lock of y.
Staged(own, x, y) ==
  /\ Count(chan, x, y, "Request") + One(own[x] \in queue[y]) + Given(y, x) + Count(chan, x, y, Back)
       = One(mode[x] # "idle" /\ y \in requests[x])
  /\ IF y \in informs[x] THEN Given(y, x) + Returned(y, x) = One(Locked(y, x))
                         ELSE Returned(y, x) = 0 /\ Count(chan, y, x, "Inquire") = 0
  /\ Locked(y, x) /\ Count(chan, x, y, "Release") = 0 => lock[y] = own[x]
  /\ \A m \in UnderWay(chan, x, y) : m.type = "Request" => m.number = own[x].number
  /\ Locked(y, x) /\ inquired[y] =>
       Returned(y, x) > 0 \/ mode[x] = "critical" \/ y \in inquiries[x] \/ Inquiring(chan, y, x)

Singles(own) == \A x \in Process : AsRequester(own, x) /\ AsArbiter(own, x)
Couples(own) == \A x, y \in Process : x # y => Staged(own, x, y)

Accounted(own) == Network(chan) /\ Shapes(own) /\ Singles(own) /\ Couples(own)
Orderly        == \E own : Accounted(own)

\* The process of a has this claim now.
Current(a) == a \in queue[a.process] \/ a = lock[a.process]
Waits(a)   == Current(a) /\ mode[a.process] = "requesting"

\* A claim before the one that y has granted is on the way to y.
Pending(a, y) == Current(a) /\ Count(chan, a.process, y, "Request") > 0
Threatened(y) == \E a \in AnyClaim : Pending(a, y) /\ Precedes(a, lock[y])

-----------------------------------------------------------------------------
\* THE STEPS. What any step can do between the requester x and the arbiter y.
Between(x, y) ==
  /\ mode[x] = "requesting" => /\ Count(chan', x, y, "Request") =< Count(chan, x, y, "Request")
                               /\ Count(chan', x, y, "Release") =< Count(chan, x, y, "Release")
  /\ Count(chan', y, x, "Inquire") > Count(chan, y, x, "Inquire") => ~ inquired[y] /\ inquired'[y] /\ Locked(y, x)
  /\ y \in inquiries'[x] => y \in inquiries[x] \/ Count(chan, y, x, "Inquire") > 0
  /\ Count(chan', x, y, Back) > Count(chan, x, y, Back) =>
       y \in inquiries[x] \ inquiries'[x] \/ Count(chan, y, x, "Inquire") > 0
  /\ Given(y, x)' < Given(y, x) \/ (y \in grants[x] /\ y \notin grants'[x]) =>
       mode[x] = "critical" \/ Count(chan', x, y, Back) > 0

\* y inquires, or takes its lock from itself, only for the sake of an earlier claim.
Arbitrates(y) ==
  /\ inquired'[y] /\ ~ inquired[y] => Threatened(y)
  /\ Locked(y, y) /\ ~ Locked(y, y)' => inquired[y] \/ Threatened(y) \/ mode[y] = "critical"

\* As when y has just served its queue: it has not inquired, and no lock is on the way back.
Fresh(y) == ~ inquired[y] /\ \A x \in Process : Returned(y, x) = 0

\* Unless y serves its queue, it keeps what it has granted, and takes no lock back.
Keeps(y) ==
  /\ lock'[y] = lock[y]
  /\ \A x \in Process : /\ Count(chan', x, y, Back) >= Count(chan, x, y, Back)
                        /\ Count(chan', x, y, "Release") >= Count(chan, x, y, "Release")

Changes == \A y \in Process : Arbitrates(y) /\ (Fresh(y)' \/ Keeps(y)) /\ \A x \in Process : Between(x, y)

\* A process goes round its modes. Its claim changes only when it asks, under a higher number.
Renews(own, new) ==
  \A x \in Process :
    /\ requests'[x] = requests[x] /\ highest'[x] >= highest[x]
    /\ mode[x] = "requesting" => mode'[x] \in {"requesting", "critical"}
    /\ mode[x] = "critical" => mode'[x] \in {"critical", "idle"}
    /\ IF mode[x] = "idle" /\ mode'[x] # "idle" THEN new[x].number > highest[x] ELSE new[x] = own[x]

\* The network d is c after p has sent some messages.
Grown(c, d, p) == Network(d) /\ \A e \in Edge : IF e[1] = p THEN Continues(d[e], c[e]) ELSE d[e] = c[e]

\* y receives a message from x, and sends some.
Receipt(x, y) == \E m \in Arriving(chan, x, y) : Grown(Received(chan, x, y, m), chan', y)

Moves ==
  /\ \E own, new : Accounted(own) /\ Accounted(new)' /\ Renews(own, new)
  /\ Changes /\ \E y : Grown(chan, chan', y) \/ \E x : Receipt(x, y)

\* FAIRNESS. Messages arrive, and a process does not put off for ever what it can do.
CanEnter(x) == mode[x] = "requesting" /\ grants[x] = requests[x] \ {x} /\ Locked(x, x)
CanExit(x)  == mode[x] = "critical"
CanGiveBack(x, y) ==
  mode[x] = "requesting" /\ x \in willing /\ IF x = y THEN Locked(x, x) /\ inquired[x] ELSE y \in inquiries[x]

Delivery(x, y) == <>[](Arriving(chan, x, y) # {}) => []<><<Receipt(x, y)>>_chan
Prompt(x, y)   == ~ <>[]CanEnter(x) /\ ~ <>[]CanExit(x) /\ ~ <>[]CanGiveBack(x, y)
Fair           == \A x, y \in Process : Delivery(x, y) /\ Prompt(x, y)

state   == <<mode, highest, requests, informs, grants, inquiries, lock, queue, inquired, chan>>
Behaves == []Orderly /\ [][Moves]_state /\ Fair

-----------------------------------------------------------------------------
\* LEMMAS FOR THE INVARIANT. What it means to the invariant that p sends m to each of Q.
Posts(c, d, p, Q, m) ==
  /\ Network(d) /\ Grown(c, d, p)
  /\ \A x, y, t : Count(d, x, y, t) = Count(c, x, y, t) + One(x = p /\ y \in Q /\ t = m.type)
  /\ \A x, y : \A k \in UnderWay(d, x, y) : k \in UnderWay(c, x, y) \/ (x = p /\ y \in Q /\ k = m)
  /\ \A x, y : Inquiring(c, x, y) => Inquiring(d, x, y) \/ (x = p /\ y \in Q /\ m.type = "Grant")
  /\ m.type = "Inquire" => \A y \in Q : Inquiring(d, p, y)

LEMMA Posting ==
  ASSUME NEW c, Network(c), NEW p \in Process, NEW Q, \A q \in Q : <<p, q>> \in Edge, NEW m \in Message, NEW d,
         d = SentToAll(c, p, Q, m) \/ (Q = {} /\ d = c) \/ \E q \in Q : Q = {q} /\ d = Sent(c, p, q, m)
  PROVE  Posts(c, d, p, Q, m)
<1>2. Network(d) /\ Adds(c, d, p, Q, m)
  <2>1. Q = {} => Adds(c, c, p, Q, m)
    BY CountType DEF Network, Adds, One
  <2> QED
    BY <2>1, CountSent, CountSentToAll DEF Network
<1>3. \A e \in Edge : c[e] \in Seq(Message) /\ d[e] = IF e[1] = p /\ e[2] \in Q THEN Append(c[e], m) ELSE c[e]
  BY EdgesArePairs DEF Network, IsNetwork, Sent, SentToAll
<1>4. Grown(c, d, p)
  BY <1>2, <1>3 DEF Grown, Continues
<1>5. ASSUME NEW x, NEW y, Inquiring(c, x, y), ~ (x = p /\ y \in Q /\ m.type = "Grant") PROVE Inquiring(d, x, y)
  <2>1. PICK s \in Seq(Message) :
          /\ <<x, y>> \in Edge /\ s = c[<<x, y>>]
          /\ d[<<x, y>>] = s \/ (d[<<x, y>>] = Append(s, m) /\ m.type # "Grant")
    BY <1>3, <1>5 DEF Inquiring
  <2> QED
    BY <1>5, <2>1 DEF Inquiring
<1>6. ASSUME m.type = "Inquire", NEW y \in Q PROVE Inquiring(d, p, y)
  <2>1. PICK n \in 1..Len(d[<<p, y>>]) : n = Len(d[<<p, y>>]) /\ d[<<p, y>>][n] = m
    BY <1>3
  <2> QED
    BY <1>6, <2>1 DEF Inquiring
<1> QED
  BY <1>2, <1>4, <1>5, <1>6 DEF Posts, Adds

LEMMA Growing ==
  ASSUME NEW c, Network(c), NEW p
  PROVE  Grown(c, c, p) /\ \A d, e : Grown(c, d, p) /\ Grown(d, e, p) => Grown(c, e, p)
  BY DEF Grown, Continues, Network, IsNetwork

\* And that p takes m from the channel from q. Only here does the order matter: no inquiry overtakes a grant.
Takes(c, q, p, m) ==
  /\ p # q /\ m \in Message /\ Network(c) /\ Removes(chan, c, q, p, m)
  /\ \A x, y : Inquiring(chan, x, y) =>
       Inquiring(c, x, y) \/ (x = q /\ y = p /\ m.type = "Inquire" /\ Count(chan, q, p, "Grant") = 0)

LEMMA Removing ==
  ASSUME Network(chan), NEW p, NEW q, NEW m \in Arriving(chan, q, p)
  PROVE  Takes(Received(chan, q, p, m), q, p, m)
<1> DEFINE c == Received(chan, q, p, m)
<1>1. <<q, p>> \in Edge /\ m \in Message /\ Network(c) /\ Removes(chan, c, q, p, m)
  BY CountReceived DEF Network
<1>2. PICK s \in Seq(Message) : s = chan[<<q, p>>] /\ s # << >> /\ m = s[1] /\ c[<<q, p>>] = Tail(s)
  BY DEF Network, IsNetwork, Arriving, Received
<1>3. ASSUME Inquiring(chan, q, p) PROVE Inquiring(c, q, p) \/ (m.type = "Inquire" /\ Count(chan, q, p, "Grant") = 0)
  <2>1. PICK i \in 1..Len(s) : s[i].type = "Inquire" /\ \A j \in (i + 1)..Len(s) : s[j].type # "Grant"
    BY <1>2, <1>3 DEF Inquiring
  <2>2. i = 1 => m.type = "Inquire" /\ Count(chan, q, p, "Grant") = 0
    BY <1>2, <2>1, CountInType DEF Count
  <2>3. i > 1 => Inquiring(c, q, p)
    BY <1>1, <1>2, <2>1, i > 1 => i - 1 \in 1..Len(Tail(s)) /\ Tail(s)[i - 1] = s[i] DEF Inquiring
  <2> QED
    BY <2>2, <2>3
<1>4. \A x, y : Inquiring(chan, x, y) => Inquiring(c, x, y) \/ (x = q /\ y = p)
  BY DEF Inquiring, Received, Network, IsNetwork
<1> QED
  BY <1>1, <1>3, <1>4, EdgesArePairs DEF Takes

\* A lock is on the way back at most once, and only from its holder.
OneReturn == \A x, y \in Process : Returned(y, x) =< One(x # y /\ Locked(y, x))

\* The consequences of the invariant that nearly every step needs.
Plain(own) ==
  /\ Network(chan) /\ Shapes(own) /\ Singles(own) /\ OneReturn
  /\ \A a, b, t : Count(chan, a, b, t) \in Nat /\ Count(chan, a, a, t) = 0
  /\ \A x \in Process : /\ own[x] # NONE /\ own[x].number \in Nat /\ Grown(chan, chan, x)
                        /\ lock[x] # NONE => /\ lock[x].process \in Process /\ lock[x].number \in Nat
                                             /\ x \in informs[lock[x].process]
  /\ \A a \in AnyClaim : a # NONE /\ a.process \in Process /\ a.number \in Nat

LEMMA PlainHolds == ASSUME NEW own, Accounted(own) PROVE Plain(own)
<1>1. (\A a, t : Count(chan, a, a, t) = 0) /\ \A x : Grown(chan, chan, x)
  BY EdgesArePairs, Growing DEF Accounted, Network, IsNetwork, Count
<1>2. OneReturn
  BY <1>1, CountType DEF Accounted, Network, Couples, Staged, OneReturn, Given, Returned, One
<1> QED
  BY <1>1, <1>2, CountType, ClaimsAreRecords DEF Accounted, Plain, Network, Shapes, Singles, AsArbiter

LEMMA TotalOrder ==
  /\ Ranked(Process)
  /\ \A a, b \in AnyClaim :
       /\ Precedes(a, b) => ~ Precedes(b, a) /\ \A c \in AnyClaim : Precedes(b, c) => Precedes(a, c)
       /\ a = b \/ Precedes(a, b) \/ Precedes(b, a)
<1>1. Ranked(Process)
  BY DistinctRanks, FewProcesses, FS_CardinalityType DEF Ranked
<1> QED
  BY <1>1, ClaimsAreRecords DEF Ranked, Precedes

-----------------------------------------------------------------------------
\* MESSAGES ARRIVE. First, a stuttering step is a step like any other.
LEMMA EachStep == Orderly /\ [Moves]_state => Moves
<1> SUFFICES ASSUME NEW own, Accounted(own), UNCHANGED state PROVE Moves
  BY DEF Orderly
<1> USE DEF state, Locked, Given, Returned
<1>1. Accounted(own)'
  BY DEF Accounted, Shapes, Singles, Couples, AsRequester, AsArbiter, Staged
<1>2. Renews(own, own) /\ Changes /\ \E y : Grown(chan, chan', y)
  BY PlainHolds, FewProcesses DEF Plain, Shapes, Renews, Changes, Arbitrates, Keeps, Between, One
<1> QED
  BY <1>1, <1>2 DEF Moves

LEMMA Effects ==
  ASSUME Moves, NEW x \in Process, NEW y \in Process
  PROVE  /\ Between(x, y) /\ Arbitrates(y) /\ (Fresh(y)' \/ Keeps(y)) /\ requests'[x] = requests[x]
         /\ Orderly /\ Network(chan) /\ (CanExit(x) => CanExit(x)' \/ mode'[x] = "idle")
         /\ \A u, v, t : Count(chan, u, v, t) \in Nat /\ Count(chan', u, v, t) \in Nat
<1>1. Orderly /\ Network(chan) /\ Network(chan')
  BY DEF Moves, Orderly, Accounted
<1> QED
  BY <1>1, CountType DEF Moves, Changes, Renews, CanExit, Network

LEMMA Popping ==
  ASSUME NEW x, NEW y, Network(chan), Receipt(x, y)
  PROVE  Pops(chan[<<x, y>>]) /\ chan'[<<x, y>>] # chan[<<x, y>>] /\ Network(chan')
  BY EdgesArePairs DEF Receipt, Network, IsNetwork, Grown, Received, Arriving, Pops

\* While messages of type t are under way, one of them is received again and again.
LEMMA Falls ==
  ASSUME NEW x \in Process, NEW y \in Process, NEW t, <<x, y>> \in Edge
  PROVE  LET C == Count(chan, x, y, t) IN Behaves /\ <>[](C > 0) => []<><<C' < C>>_C
<1> DEFINE C == Count(chan, x, y, t)
           s == chan[<<x, y>>]
           X == {m \in Message : m.type = t}
<1>1. <>[](s \in Seq(Message) /\ Holds(s, X)) /\ <>[][Continues(s', s) \/ (Pops(s) /\ Head(s) \notin X)]_s
        => <>[][~ Pops(s)]_s
  BY DeliversBatches
<1>2. Orderly /\ C > 0 => s \in Seq(Message) /\ Holds(s, X) /\ Arriving(chan, x, y) # {}
  BY CountInType DEF Orderly, Accounted, Network, IsNetwork, Count, Holds, Arriving
<1>3. Moves /\ [~ (C' < C)]_C => [Continues(s', s) \/ (Pops(s) /\ Head(s) \notin X)]_s
  <2> HAVE Moves /\ [~ (C' < C)]_C
  <2>1. chan \in [Edge -> Seq(Message)] /\ C \in Nat
    BY Effects DEF Network, IsNetwork
  <2>2. Continues(s', s) \/ s' = s \/ Receipt(x, y)
    BY <2>1, EdgesArePairs DEF Moves, Grown, Received, Receipt
  <2>3. Receipt(x, y) => Pops(s) /\ C' = C - One(t = Head(s).type)
    BY <2>1, Popping, CountInTail DEF Pops, Count, Network, IsNetwork
  <2> QED
    BY <2>1, <2>2, <2>3 DEF One
<1>4. Orderly /\ Receipt(x, y) => ~ [~ Pops(s)]_s
  BY Popping DEF Orderly, Accounted
<1>5. Behaves => Delivery(x, y)
  BY DEF Behaves, Fair
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>5, EachStep, PTL DEF Behaves, Delivery

\* If messages of type t are no longer sent, or no longer received, then in the end none is under way.
LEMMA Drains ==
  ASSUME NEW x \in Process, NEW y \in Process, NEW t
  PROVE  LET C == Count(chan, x, y, t) IN Behaves /\ (<>[][C' =< C]_C \/ <>[][C' >= C]_C) => <>[](C = 0)
<1> DEFINE C == Count(chan, x, y, t)
<1>1. Behaves /\ <<x, y>> \in Edge /\ <>[](C > 0) => []<><<C' < C>>_C
  BY Falls
<1>2. <>[](C \in Nat) /\ <>[][C' < C]_C => <>[][FALSE]_C
  BY NumberSettles
<1>3. Orderly => C \in Nat /\ (C = 0 \/ (C > 0 /\ <<x, y>> \in Edge))
  BY CountType DEF Orderly, Accounted, Network, IsNetwork, Count
<1>4. C \in Nat /\ (C \in Nat)' => /\ [C' =< C]_C => [C' < C]_C
                                   /\ [FALSE]_C => [C' >= C]_C
                                   /\ [C' >= C]_C => ~ <<C' < C>>_C /\ (C > 0 => (C > 0)')
  OBVIOUS
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, PTL DEF Behaves

-----------------------------------------------------------------------------
\* CLAIMS COME AND GO.
LEMMA CurrentClaims ==
  ASSUME NEW own
  PROVE  Accounted(own) => \A a \in AnyClaim : /\ Current(a) <=> mode[a.process] # "idle" /\ own[a.process] = a
                                               /\ Current(a) => a.number =< highest[a.process]
  BY PlainHolds DEF Plain, Shapes, Singles, AsRequester, AsArbiter, Current, Locked, One

\* A claim is made at most once, and lasts until its process has been inside.
LEMMA Lasting ==
  ASSUME NEW a \in AnyClaim, NEW p \in Process, a.process = p
  PROVE  Moves => /\ Waits(a) => Waits(a)' \/ CanExit(p)'
                  /\ Current(a) => highest[p] >= a.number /\ (Waits(a) \/ CanExit(p))
                  /\ Current(a)' /\ CanExit(p) => CanExit(p)'
                  /\ highest[p] >= a.number => (highest[p] >= a.number)' /\ (Current(a)' => Current(a))
<1> HAVE Moves
<1>1. PICK own, new : Accounted(own) /\ Accounted(new)' /\ Renews(own, new)
  BY DEF Moves
<1> DEFINE Says(o) == (Current(a) <=> mode[p] # "idle" /\ o[p] = a) /\ (Current(a) => a.number =< highest[p])
<1>2. Says(own) /\ Says(new)'
  <2>1. (Accounted(own) => Says(own)) /\ (Accounted(new) => Says(new))
    BY ONLY CurrentClaims, a \in AnyClaim, a.process = p
  <2> QED
    BY <1>1, <2>1, PTL
<1> QED
  BY <1>1, <1>2, ClaimsAreRecords DEF Renews, Waits, CanExit, Accounted, Shapes, Modes

\* So a claim that does not wait for ever is gone for good.
LEMMA Passes == ASSUME NEW a \in AnyClaim PROVE Behaves /\ ~ <>[]Waits(a) => <>[]~ Current(a)
<1>1. PICK p \in Process : a.process = p
  BY ClaimsAreRecords
<1>2. Moves => /\ Current(a) => highest[p] >= a.number /\ (Waits(a) \/ CanExit(p))
               /\ Current(a)' /\ CanExit(p) => CanExit(p)'
               /\ highest[p] >= a.number => (highest[p] >= a.number)' /\ (Current(a)' => Current(a))
  BY <1>1, Lasting
<1>3. Behaves => ~ <>[]CanExit(p)
  BY DEF Behaves, Fair, Prompt
<1> QED
  BY <1>2, <1>3, EachStep, PTL DEF Behaves

Earlier(a) == {b \in AnyClaim : Precedes(b, a)}

LEMMA FewerAreEarlier ==
  ASSUME NEW a \in AnyClaim
  PROVE  IsFiniteSet(Earlier(a)) /\ \A b \in Earlier(a) : Earlier(b) \in (SUBSET Earlier(a)) \ {Earlier(a)}
<1>1. Earlier(a) \in SUBSET {Claim(x[1], x[2]) : x \in (0..a.number) \X Process}
  BY ClaimsAreRecords, \A b \in Earlier(a) : <<b.number, b.process>> \in (0..a.number) \X Process
  DEF Earlier, Precedes, Claim
<1>2. IsFiniteSet((0..a.number) \X Process)
  BY FewProcesses, FS_Product, FS_Interval, ClaimsAreRecords
<1>3. IsFiniteSet({Claim(x[1], x[2]) : x \in (0..a.number) \X Process})
  BY <1>2, FS_Image
<1>4. \A b \in Earlier(a) : Earlier(b) \subseteq Earlier(a) /\ b \notin Earlier(b)
  BY TotalOrder DEF Earlier
<1> QED
  BY <1>1, <1>3, <1>4, FS_Subset

\* In the end no claim before a is on the way to y, so y does not inquire of a any more.
LEMMA Calms ==
  ASSUME NEW a \in AnyClaim, NEW y \in Process
  PROVE  Behaves => <>[]~ (lock[y] = a /\ Threatened(y))
<1>1. ASSUME NEW b \in Earlier(a) PROVE Behaves => <>[]~ Pending(b, y)
  <2>1. PICK x \in Process : b.process = x /\ b \in AnyClaim
    BY ClaimsAreRecords DEF Earlier
  <2> DEFINE Q == Count(chan, x, y, "Request")
  <2>2. Moves /\ Waits(b) => [Q' =< Q]_Q
    BY <2>1, Effects DEF Between, Waits
  <2>3. (Behaves /\ <>[][Q' =< Q]_Q => <>[](Q = 0)) /\ (Behaves /\ ~ <>[]Waits(b) => <>[]~ Current(b))
    BY <2>1, Drains, Passes
  <2>4. Pending(b, y) => Current(b) /\ ~ (Q = 0)
    BY <2>1 DEF Pending
  <2> QED
    BY <2>2, <2>3, <2>4, EachStep, PTL DEF Behaves
<1>2. Behaves => <>[](\A b \in Earlier(a) : ~ Pending(b, y))
  BY <1>1, IsFiniteSet(Earlier(a)), FewerAreEarlier, EventuallyAll
<1>3. (\A b \in Earlier(a) : ~ Pending(b, y)) => ~ (lock[y] = a /\ Threatened(y))
  BY DEF Threatened, Earlier
<1> QED
  BY <1>2, <1>3, PTL

\* p needs nothing more from y.
Satisfied(p, y) == y \in requests[p] \ {p} => y \in grants[p]

\* A claim that waits for ever keeps the grant of y in the end, or stays in its queue.
LEMMA Collects ==
  ASSUME NEW a \in AnyClaim, NEW p \in Process, a.process = p, NEW y \in Process, y # p
  PROVE  Behaves /\ <>[]Waits(a) => <>[]Satisfied(p, y) \/ <>[](a \in queue[y])
<1> DEFINE Q == Count(chan, p, y, "Request")
           R == Count(chan, p, y, "Release")
           Y == Count(chan, p, y, Back)
           I == Count(chan, y, p, "Inquire")
           G == Count(chan, y, p, "Grant")
           H == Behaves /\ <>[]Waits(a)
           Step   == Moves /\ Waits(a)
           Asked  == y \in inquiries[p]
           Lacks  == y \in requests[p] /\ Given(y, p) = 0
<1>1. Step => /\ Between(p, y) /\ Arbitrates(y) /\ mode[p] = "requesting" /\ requests'[p] = requests[p]
              /\ \A u, v, t : Count(chan, u, v, t) \in Nat /\ Count(chan', u, v, t) \in Nat
  BY Effects DEF Waits
<1>2. Orderly /\ Waits(a) => /\ R = 0 /\ Locked(y, p) => lock[y] = a
                             /\ Q = 0 /\ Y = 0 /\ Lacks => a \in queue[y]
                             /\ Satisfied(p, y) \/ Lacks \/ G = 1
  <2> HAVE Orderly /\ Waits(a)
  <2>1. PICK own : Plain(own) /\ Staged(own, p, y) /\ own[p] = a /\ mode[p] # "idle"
    BY PlainHolds, CurrentClaims DEF Orderly, Accounted, Couples, Waits
  <2> QED
    BY <2>1 DEF Plain, Staged, Given, One, Satisfied
<1>3. /\ Behaves /\ <>[][Q' =< Q]_Q => <>[](Q = 0)
      /\ Behaves /\ <>[][R' =< R]_R => <>[](R = 0)
  BY Drains
<1>4. H => <>[](Q = 0) /\ <>[](R = 0)
  <2>1. Step => [Q' =< Q]_Q /\ [R' =< R]_R
    BY <1>1 DEF Between
  <2> QED
    BY <1>3, <2>1, EachStep, PTL DEF Behaves
\* Nobody inquires of p any more.
<1>5. H => <>[](I = 0)
  <2>1. Orderly /\ Step /\ R = 0 /\ ~ (lock[y] = a /\ Threatened(y)) => [I' =< I]_I
    BY <1>1, <1>2 DEF Between, Arbitrates
  <2>2. (Behaves /\ <>[][I' =< I]_I => <>[](I = 0)) /\ (Behaves => <>[]~ (lock[y] = a /\ Threatened(y)))
    BY Drains, Calms
  <2> QED
    BY <1>4, <2>1, <2>2, EachStep, PTL DEF Behaves
\* So p stops giving the lock back.
<1>6. H => <>[](Y = 0)
  <2>1. Step /\ I = 0 => (Asked' => Asked) /\ (Asked' \/ ~ Asked => [Y' =< Y]_Y)
    BY <1>1 DEF Between
  <2>2. Behaves /\ <>[][Y' =< Y]_Y => <>[](Y = 0)
    BY Drains
  <2> QED
    BY <1>5, <2>1, <2>2, EachStep, PTL DEF Behaves
<1>7. Step /\ (Y = 0)' => (Lacks' => Lacks) /\ (Satisfied(p, y) => Satisfied(p, y)')
  BY <1>1 DEF Between, Given, One, Satisfied
\* If its claim leaves the queue, the grant arrives.
<1>8. H => <>[]~ Lacks \/ <>[](a \in queue[y])
  <2>1. Orderly /\ Waits(a) /\ Q = 0 /\ Y = 0 /\ Lacks => a \in queue[y]
    BY <1>2
  <2> QED
    BY <1>4, <1>6, <1>7, <2>1, EachStep, PTL DEF Behaves
<1>9. Behaves => ~ <>[](G = 1)
  <2>1. Behaves /\ <>[][G' =< G]_G => <>[](G = 0)
    BY Drains
  <2>2. G = 1 /\ (G = 1)' => [G' =< G]_G /\ ~ (G = 0)
    OBVIOUS
  <2> QED
    BY <2>1, <2>2, PTL
<1>10. Orderly /\ Waits(a) => Satisfied(p, y) \/ Lacks \/ G = 1
  BY <1>2
<1> QED
  BY <1>6, <1>7, <1>8, <1>9, <1>10, EachStep, PTL DEF Behaves

\* It cannot keep all grants, or its process would enter. So it stays in some queue.
LEMMA Stays == ASSUME NEW a \in AnyClaim PROVE Behaves /\ <>[]Waits(a) => \E y \in Process : <>[](a \in queue[y])
<1>1. PICK p \in Process : a.process = p
  BY ClaimsAreRecords
<1> DEFINE Ready == \A y \in Others(p) : Satisfied(p, y)
           H     == Behaves /\ <>[]Waits(a) /\ \A y \in Process : ~ <>[](a \in queue[y])
<1>2. H => <>[]Ready
  <2>1. \A y \in Others(p) : H => <>[]Satisfied(p, y)
    BY <1>1, Collects DEF Others
  <2>2. IsFiniteSet(Others(p))
    BY FewProcesses, FS_Difference DEF Others
  <2> QED
    BY <2>1, <2>2, EventuallyAll
<1>3. Behaves /\ <>[]Waits(a) => <>[]Locked(p, p) \/ <>[](a \in queue[p])
  <2> DEFINE Shaky == Locked(p, p) /\ inquired[p]
  <2>1. Orderly /\ Waits(a) => (Locked(p, p) /\ lock[p] = a) \/ (~ Locked(p, p) /\ a \in queue[p])
    BY <1>1, CurrentClaims DEF Orderly, Accounted, Singles, AsRequester, Waits, One
  <2>2. Moves /\ Waits(a) /\ ~ (lock[p] = a /\ Threatened(p)) =>
          (Shaky' => Shaky) /\ (Locked(p, p) /\ ~ Shaky => Locked(p, p)')
    BY <1>1, <2>1, Effects DEF Arbitrates, Keeps, Fresh, Locked, Waits
  <2>3. Behaves => <>[]~ (lock[p] = a /\ Threatened(p))
    BY Calms
  <2> QED
    BY <2>1, <2>2, <2>3, EachStep, PTL DEF Behaves
<1>4. Behaves /\ <>[]Waits(a) /\ <>[]Ready => ~ <>[]Locked(p, p)
  <2>1. Orderly /\ Waits(a) /\ Ready /\ Locked(p, p) => CanEnter(p)
    BY <1>1 DEF Orderly, Accounted, Shapes, Singles, AsRequester, Satisfied, Others, Waits, CanEnter
  <2>2. Behaves => ~ <>[]CanEnter(p)
    BY DEF Behaves, Fair, Prompt
  <2> QED
    BY <2>1, <2>2, PTL DEF Behaves
<1> QED
  BY <1>2, <1>3, <1>4

-----------------------------------------------------------------------------
\* LOCKS COME BACK. y has asked x for its lock, which is not on the way back.
Withholds(x, y) == Locked(y, x) /\ inquired[y] /\ Count(chan, x, y, Back) = 0 /\ Count(chan, x, y, "Release") = 0

\* The inquiry arrives, and x leaves or gives the lock back, if it is willing.
LEMMA GivesBack ==
  ASSUME NEW x \in Process, NEW y \in Process
  PROVE  Behaves => ~ <>[](Withholds(x, y) /\ x \in willing)
<1> DEFINE C == Count(chan, y, x, "Inquire")
<1>1. Orderly /\ Withholds(x, y) => ~ (mode[x] = "idle") /\ (x \in willing /\ C = 0 => CanExit(x) \/ CanGiveBack(x, y))
  <2> HAVE Orderly /\ Withholds(x, y)
  <2>1. PICK own : Plain(own) /\ AsRequester(own, x) /\ AsArbiter(own, y) /\ (x # y => Staged(own, x, y))
    BY PlainHolds DEF Orderly, Accounted, Singles, Couples
  <2>2. Inquiring(chan, y, x) => C # 0
    BY CountInType DEF Orderly, Accounted, Network, IsNetwork, Inquiring, Count
  <2> QED
    BY <2>1, <2>2 DEF Plain, Shapes, Modes, AsRequester, AsArbiter, Staged, Withholds, Locked, Given, Returned, One,
                      CanExit, CanGiveBack
<1>2. Moves /\ Withholds(x, y) => [C' =< C]_C /\ (CanExit(x) => CanExit(x)' \/ (mode[x] = "idle")')
  BY Effects DEF Between, Withholds
<1>3. Behaves => Prompt(x, y) /\ (<>[][C' =< C]_C => <>[](C = 0))
  BY Drains DEF Behaves, Fair
<1> QED
  BY <1>1, <1>2, <1>3, EachStep, PTL DEF Behaves, Prompt

Cooperates == Behaves /\ \A x, y \in Process : ~ <>[]Withholds(x, y)

Oldest(a)     == Waits(a) /\ \A b \in Earlier(a) : ~ Current(b)
Blocked(a, y) == Oldest(a) /\ a \in queue[y]

\* An arbiter with the oldest claim in its queue has inquired, unless its lock has been released.
LEMMA Blocking ==
  ASSUME NEW a \in AnyClaim, NEW y \in Process
  PROVE  Orderly /\ Blocked(a, y) =>
           /\ ~ Fresh(y) /\ \E x \in Process : Locked(y, x)
           /\ \A x \in Process : Locked(y, x) /\ Count(chan, x, y, "Release") = 0 => inquired[y]
<1> HAVE Orderly /\ Blocked(a, y)
<1>1. PICK own : Accounted(own) /\ Plain(own) /\ AsArbiter(own, y) /\ AsRequester(own, y)
  BY PlainHolds DEF Orderly, Accounted, Singles
<1>2. ASSUME NEW x \in Process, Locked(y, x), Count(chan, x, y, "Release") = 0 PROVE inquired[y]
  <2>1. lock[y] = own[x] /\ mode[x] # "idle" /\ own[x] \notin queue[y]
    BY <1>1, <1>2, x # y => Staged(own, x, y)
    DEF Accounted, Couples, Plain, AsArbiter, AsRequester, Staged, Locked, Given, Returned, One
  <2>2. own[x] \in AnyClaim /\ Current(own[x]) /\ own[x].process # a.process
    BY <1>1, <2>1, CurrentClaims DEF Plain, Shapes, AsArbiter, Blocked
  <2>3. Precedes(a, own[x])
    BY <2>2, TotalOrder DEF Blocked, Oldest, Earlier
  <2> QED
    BY <1>1, <2>1, <2>3 DEF AsArbiter, Blocked
<1> QED
  BY <1>1, <1>2 DEF Plain, AsArbiter, Blocked, Locked, Fresh, Returned

\* So the lock comes back, and the oldest claim leaves the queue.
LEMMA Advances == ASSUME NEW a \in AnyClaim, NEW y \in Process PROVE Cooperates => ~ <>[]Blocked(a, y)
<1>1. ASSUME NEW x \in Process PROVE Cooperates /\ <>[]Blocked(a, y) => <>[]~ Locked(y, x)
  <2> DEFINE Y == Count(chan, x, y, Back)
             R == Count(chan, x, y, "Release")
  <2>1. Orderly /\ Blocked(a, y) => ~ Fresh(y) /\ (Locked(y, x) /\ Y = 0 /\ R = 0 => Withholds(x, y))
    BY Blocking DEF Withholds
  <2>2. Moves /\ ~ Fresh(y)' => [Y' >= Y]_Y /\ [R' >= R]_R /\ (Locked(y, x) => Locked(y, x)')
    BY Effects DEF Keeps, Locked
  <2>3. /\ Behaves /\ <>[][Y' >= Y]_Y => <>[](Y = 0)
        /\ Behaves /\ <>[][R' >= R]_R => <>[](R = 0)
        /\ Cooperates => Behaves /\ ~ <>[]Withholds(x, y)
    BY Drains DEF Cooperates
  <2> QED
    BY <2>1, <2>2, <2>3, EachStep, PTL DEF Behaves
<1>2. Cooperates /\ <>[]Blocked(a, y) => <>[](\A x \in Process : ~ Locked(y, x))
  BY <1>1, IsFiniteSet(Process), FewProcesses, EventuallyAll
<1>3. Orderly /\ Blocked(a, y) => ~ \A x \in Process : ~ Locked(y, x)
  BY Blocking
<1> QED
  BY <1>2, <1>3, PTL DEF Cooperates, Behaves

LEMMA Enters == ASSUME NEW a \in AnyClaim PROVE Cooperates => ~ <>[]Oldest(a)
<1>1. ASSUME NEW y \in Process PROVE Cooperates /\ <>[]Oldest(a) => <>[]Waits(a) /\ ~ <>[](a \in queue[y])
  <2>1. Cooperates => ~ <>[]Blocked(a, y)
    BY Advances
  <2> QED
    BY <2>1, PTL DEF Blocked, Oldest
<1> QED
  BY <1>1, FewProcesses, Stays DEF Cooperates

\* The induction, on the number of earlier claims.
LEMMA NobodyWaitsForEver == \A a \in AnyClaim : Cooperates => ~ <>[]Waits(a)
<1> DEFINE Met(a)  == Cooperates => ~ <>[]Waits(a)
           Size(a) == Cardinality(Earlier(a))
           P(n)    == \A a \in AnyClaim : Size(a) < n => Met(a)
<1>1. ASSUME NEW a \in AnyClaim PROVE (\A b \in Earlier(a) : Met(b)) => Met(a)
  <2>1. \A b \in Earlier(a) : Cooperates /\ Met(b) => <>[]~ Current(b)
    BY Passes DEF Earlier, Cooperates
  <2>2. Cooperates /\ (\A b \in Earlier(a) : Met(b)) => <>[](\A b \in Earlier(a) : ~ Current(b))
    BY <2>1, IsFiniteSet(Earlier(a)), FewerAreEarlier, EventuallyAll
  <2>3. Cooperates => ~ <>[]Oldest(a)
    BY Enters
  <2> QED
    BY <2>2, <2>3, PTL DEF Oldest
<1>2. ASSUME NEW a \in AnyClaim PROVE Size(a) \in Nat /\ \A b \in Earlier(a) : b \in AnyClaim /\ Size(b) < Size(a)
  BY Earlier(a) \subseteq AnyClaim, FewerAreEarlier, FS_Subset, FS_CardinalityType DEF Earlier
<1> HIDE DEF Met, Size
<1>3. P(0) /\ \A n \in Nat : P(n) => P(n + 1)
  BY <1>1, <1>2
<1>4. \A n \in Nat : P(n)
  <2> HIDE DEF P
  <2> QED
    BY <1>3, NatInduction
<1>5. ASSUME NEW a \in AnyClaim PROVE Met(a)
  BY <1>2, <1>4, Size(a) + 1 \in Nat
<1> QED
  BY <1>5 DEF Met

THEOREM NobodyStarves == Cooperates => StarvationFreedom
<1> SUFFICES ASSUME NEW p \in Process PROVE Cooperates => (mode[p] = "requesting" ~> mode[p] = "critical")
  BY DEF StarvationFreedom
<1> DEFINE Own == {a \in AnyClaim : a.process = p}
<1>1. ASSUME NEW a \in Own PROVE Cooperates => (Waits(a) ~> mode[p] = "critical")
  <2>1. Cooperates => ~ <>[]Waits(a)
    BY NobodyWaitsForEver
  <2>2. Moves /\ Waits(a) => Waits(a)' \/ (mode[p] = "critical")'
    BY Lasting DEF CanExit
  <2> QED
    BY <2>1, <2>2, EachStep, PTL DEF Cooperates, Behaves
<1>2. Cooperates => ((\E a \in Own : Waits(a)) ~> mode[p] = "critical")
  BY <1>1, LeadsToCases
<1>3. Orderly /\ mode[p] = "requesting" => \E a \in Own : Waits(a)
  BY CurrentClaims DEF Orderly, Accounted, Shapes, Waits
<1> QED
  BY <1>2, <1>3, PTL DEF Cooperates, Behaves
=============================================================================
