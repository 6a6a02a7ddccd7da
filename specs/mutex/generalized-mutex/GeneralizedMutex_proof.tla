----------------------- MODULE GeneralizedMutex_proof -----------------------
(***************************************************************************)
(* No two processes are in the critical section at once, for any number of *)
(* processes and any information structure that meets Sanders's condition. *)
(*                                                                         *)
(*   synod prove specs/mutex/generalized-mutex/GeneralizedMutex_proof.tla  *)
(*                                                                         *)
(* Suppose that p and q are both inside. If their inform sets have an      *)
(* arbiter in common, both hold its lock. But a lock exists at most once,  *)
(* and only for the process that the arbiter has noted.                    *)
(*                                                                         *)
(* Otherwise each holds the other's permission. A process gives its        *)
(* permission only to a claim that precedes its own, if it has one, and    *)
(* its later claims have higher numbers. So each of the two claims         *)
(* precedes the other, which is impossible. The proof does not use the     *)
(* order of messages.                                                      *)
(***************************************************************************)
EXTENDS GeneralizedMutex, FifoCounts_proof, Claims_proof

\* The condition of the theorem in the specification's header.
ASSUME StructuresAreGood == \A s \in Structure : Good(s)

AnyClaim == [number : Nat, process : Process]

\* The specification says this in a comment.
ASSUME NoneIsNoClaim == NONE \notin AnyClaim

Edge       == {<<p, q>> \in Process \X Process : p # q}
Network(c) == IsNetwork(c, Edge, Message)

\* One of the structures is in force.
Structured ==
  \E s \in Structure : /\ requests = s.requests /\ informs = s.informs
                       /\ tellers = [p \in Process |-> {q \in Process : p \in s.informs[q]}]

\* The arbiters' types.  An arbiter notes only a process that informs it.
Arbiters ==
  /\ noted \in [Process -> AnyClaim \cup {NONE}]
  /\ queue \in [Process -> SUBSET AnyClaim]
  /\ \A p \in Process : noted[p] # NONE => p \in informs[noted[p].process]

\* The requesters' types.  An open inquiry is about a lock that is held; an obliging process has none.
Requesters ==
  /\ mode \in [Process -> Modes] /\ highest \in [Process -> Nat]
  /\ DOMAIN grants = Process /\ DOMAIN inquiries = Process
  /\ \A p \in Process : \A q \in inquiries[p] :
       q \in grants[p] /\ q \in informs[p] /\ q # p /\ p \notin Obliging

Locked(q, p) == noted[q] # NONE /\ noted[q].process = p

\* A process in the critical section holds all grants, and will not yield any.
Inside ==
  \A p \in Process :
    mode[p] = "critical" => requests[p] \ {p} \subseteq grants[p] /\ Locked(p, p) /\ inquiries[p] = {}

\* The copies of q's grant that p holds or will receive, and those on the way back.
Given(q, p)    == Count(chan, q, p, "Grant") + One(q \in grants[p])
Returned(q, p) == Count(chan, p, q, "Yield") + Count(chan, p, q, "Release")

\* A lock exists at most once, for the process that is noted.  A permission is never returned.
Lock(p, q) ==
  IF q \in informs[p] THEN Given(q, p) + Returned(q, p) =< One(p # q /\ Locked(q, p))
                      ELSE Returned(q, p) = 0 /\ Count(chan, q, p, "Inquire") = 0

\* The history own gives the latest claim of each process.
IsHistory(own) == own \in [Process -> AnyClaim] /\ \A p \in Process : own[p].process = p

\* A process keeps its own claim until it leaves.
OwnClaims(own) == \A p \in Process : mode[p] # "idle" => own[p] \in queue[p] \/ own[p] = noted[p]

\* A request for permission is in at most one stage: sent, queued or granted.  It is for p's
\* current claim, and once it is granted, that claim precedes any that q has or will have.
Permission(own, p, q) ==
  q \notin informs[p] =>
    /\ Count(chan, p, q, "Request") + One(own[p] \in queue[q]) + Given(q, p)
         =< One(mode[p] # "idle" /\ q \in requests[p])
    /\ \A m \in UnderWay(chan, p, q) : m.type = "Request" => m.number = own[p].number
    /\ \A a \in queue[q] : a.process = p => a = own[p] /\ a.number =< highest[q]
    /\ Given(q, p) > 0 => own[p].number =< highest[q] /\ (mode[q] # "idle" => Precedes(own[p], own[q]))

Pairs(own) == \A p, q \in Process : Lock(p, q) /\ Permission(own, p, q)

Inv(own) ==
  /\ IsHistory(own) /\ Structured /\ Network(chan) /\ Arbiters /\ Requesters
  /\ Inside /\ OwnClaims(own) /\ Pairs(own)

\* A step is checked for each pair of processes by itself.
KeepsLocks                 == \A x, y \in Process : Lock(x, y) => Lock(x, y)'
KeepsPermissions(own, new) == \A x, y \in Process : Permission(own, x, y) => Permission(new, x, y)'

-----------------------------------------------------------------------------
LEMMA Ranks == Ranked(Process)
  BY RankAssumption, ProcessAssumption, FS_CardinalityType DEF Ranked

LEMMA Order ==
  \A a, b \in AnyClaim :
    Precedes(a, b) => ~ Precedes(b, a) /\ \A c \in AnyClaim : Precedes(b, c) => Precedes(a, c)
  BY Ranks DEF Ranked, Precedes, AnyClaim

\* The consequences of the invariant that nearly every step needs.
Basics(own) ==
  /\ \A a, b, t : Count(chan, a, b, t) \in Nat
  /\ DOMAIN noted = Process /\ DOMAIN queue = Process
  /\ \A p \in Process : /\ p \in informs[p] /\ informs[p] \subseteq requests[p] /\ requests[p] \subseteq Process
                        /\ own[p].process = p /\ own[p].number \in Nat /\ own[p] # NONE
                        /\ noted[p] # NONE => p \in informs[noted[p].process]
  /\ UNCHANGED sets => Structured' /\ (UNCHANGED <<noted, queue>> => Arbiters')

LEMMA BasicsHold == ASSUME NEW own, Inv(own) PROVE Basics(own)
  BY CountType, StructureAssumption, NoneIsNoClaim
  DEF Inv, Basics, Network, Arbiters, Structured, IsHistory, AnyClaim, sets

LEMMA Sending ==
  ASSUME NEW c, Network(c), NEW p \in Process, NEW q \in Process, q # p, NEW t \in {"Inquire", "Yield"},
         chan' = Sent(c, p, q, [type |-> t])
  PROVE  Network(chan') /\ Adds(c, chan', p, {q}, [type |-> t])
<1>1. <<p, q>> \in Edge /\ [type |-> t] \in Message
  BY DEF Edge, Message
<1> QED
  BY <1>1, CountSent DEF Network

LEMMA SendingToAll ==
  ASSUME NEW c, Network(c), NEW p \in Process, NEW Q, Q \subseteq Process \ {p}, NEW m \in Message
  PROVE  Network(SentToAll(c, p, Q, m)) /\ Adds(c, SentToAll(c, p, Q, m), p, Q, m)
<1>1. \A q \in Q : <<p, q>> \in Edge
  BY DEF Edge
<1> QED
  BY <1>1, CountSentToAll DEF Network

Grantees(p, Q) == {a.process : a \in Granted(p, Q)} \ {p}

\* What matters of Serve: p keeps its own claims, notes whoever gets its lock, and gives its
\* permission only to claims that precede its own.
Served(p, Q, c) ==
  /\ Arbiters' /\ Network(chan') /\ Adds(c, chan', p, Grantees(p, Q), [type |-> "Grant"])
  /\ \A q \in Process : q # p => noted'[q] = noted[q] /\ queue'[q] = queue[q]
  /\ queue'[p] \subseteq Q /\ p \notin Grantees(p, Q)
  /\ \A a \in Q : a.process = p => a \in queue'[p] \/ a = noted'[p]
  /\ \A q \in Grantees(p, Q) :
       IF p \in informs[q] THEN Locked(p, q)'
       ELSE \E a \in Q : a.process = q /\ a \notin queue'[p] /\ \A b \in Q : b.process = p => Precedes(a, b)

LEMMA Serving ==
  ASSUME Structured, Arbiters, NEW c, Network(c), NEW p \in Process, NEW Q, Q \subseteq AnyClaim,
         Serve(p, Q, c), informs' = informs
  PROVE  Served(p, Q, c)
<1> DEFINE T == {a \in Q : a.process \in tellers[p]}
           f == FirstToNote(p, Q)
           G == Granted(p, Q)
<1>1. p \in informs[p] /\ \A a \in Q : a.process \in Process /\ (a \in T <=> p \in informs[a.process])
  BY StructureAssumption DEF Structured, AnyClaim
<1>2. IF f = NONE THEN T = {} ELSE f \in T /\ \A b \in T : b = f \/ Precedes(f, b)
  BY Ranks, FirstIsFirst, NoneIsNoClaim, T \subseteq AnyClaim DEF FirstToNote, AnyClaim
<1>3. \A a \in G : /\ a \in Q
                   /\ IF p \in informs[a.process] THEN a = f /\ f # NONE
                                                  ELSE \A b \in Q : b.process = p => Precedes(a, b)
  BY <1>1, <1>2, Order DEF Granted
<1>4. Network(chan') /\ Adds(c, chan', p, Grantees(p, Q), [type |-> "Grant"])
  <2>1. Grantees(p, Q) \subseteq Process \ {p} /\ [type |-> "Grant"] \in Message
    BY <1>1, <1>3 DEF Grantees, Message
  <2> QED
    BY <2>1, SendingToAll DEF Serve, Grantees
<1>5. Arbiters'
  BY <1>1, <1>2 DEF Serve, Arbiters
<1> QED
  BY <1>1, <1>3, <1>4, <1>5 DEF Served, Serve, Arbiters, Grantees, Locked

LEMMA Requesting ==
  ASSUME NEW own, Inv(own), NEW p \in Process, NEW n \in Nat, Request(p, n),
         NEW new, new = [own EXCEPT ![p] = Claim(n, p)]
  PROVE  Inv(new)'
<1> DEFINE a == Claim(n, p)
           m == [type |-> "Request", number |-> n]
           c == SentToAll(chan, p, requests[p] \ {p}, m)
<1> Basics(own)
  BY BasicsHold
<1> USE DEF Inv, Basics, sets, Request, Counted, Requesters, Modes, Locked, Given, Returned, One,
            KeepsLocks, KeepsPermissions
<1>1. /\ a \in AnyClaim /\ a.process = p /\ a.number = n /\ m \in Message /\ IsHistory(new)
      /\ \A q \in Process : new[q] = IF q = p THEN a ELSE own[q]
  BY DEF Claim, AnyClaim, Message, IsHistory
<1>2. Network(c) /\ Adds(chan, c, p, requests[p] \ {p}, m)
  BY <1>1, SendingToAll
<1>3. /\ \A q \in Process : own[q].number =< highest[p] => Precedes(own[q], a)
      /\ \A q : \A x \in UnderWay(chan, p, q) : Count(chan, p, q, x.type) > 0
  BY <1>1, CountType DEF Precedes, Network
<1>4. IF noted[p] = NONE THEN Served(p, queue[p] \cup {a}, c) ELSE Arbiters'
  BY <1>1, <1>2, Serving DEF Arbiters
<1>5. ASSUME NEW x \in Process, NEW y \in Process, Permission(own, x, y) PROVE Permission(new, x, y)'
  <2> USE <1>1, <1>2, <1>3, <1>4, <1>5 DEF Permission, Served, Adds
  <2>1. CASE x = p
    BY <2>1
  <2>2. CASE x # p /\ y = p
    BY <2>2
  <2>3. CASE x # p /\ y # p
    BY <2>3
  <2> QED
    BY ONLY <2>1, <2>2, <2>3
<1>6. KeepsLocks
  BY <1>1, <1>2, <1>4 DEF Lock, Served, Adds
<1>7. OwnClaims(new)'
  <2>1. a \in queue'[p] \/ a = noted'[p]
    BY <1>1, <1>4, a \in queue[p] \cup {a} DEF Served
  <2> QED
    BY <1>1, <1>4, <2>1 DEF OwnClaims, Served
<1> QED
  BY <1>1, <1>2, <1>4, <1>5, <1>6, <1>7 DEF Inside, Pairs, Served

LEMMA Receiving ==
  ASSUME NEW own, Inv(own), NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p),
         Receive(p, q, m)
  PROVE  Inv(own)'
<1> DEFINE c == Received(chan, q, p, m)
           a == Claim(m.number, q)
<1> Basics(own)
  BY BasicsHold
<1> p # q /\ m \in Message /\ Network(c) /\ Removes(chan, c, q, p, m)
  BY CountReceived DEF Inv, Network, Edge
<1> USE DEF Inv, Basics, sets, Requesters, Locked, Given, Returned, One, Removes, All, HasOwnGrant,
            KeepsLocks, KeepsPermissions
<1>1. CASE ReceiveRequest(p, q, m)
  <2> USE <1>1 DEF ReceiveRequest, Max, YieldsToAnybody
  <2> a \in AnyClaim /\ a.process = q /\ m.number \in Nat /\ (m.number = own[q].number => a = own[q])
    BY DEF Claim, AnyClaim, Message, IsHistory
  <2>1. CASE noted[p] = NONE \/ YieldsToAnybody(p)
    <3>1. Served(p, All(p) \cup {a}, c)
      BY <2>1, Serving DEF Arbiters
    <3>2. KeepsPermissions(own, own)
      BY <2>1, <3>1 DEF Permission, OwnClaims, Served, Adds
    <3>3. KeepsLocks
      BY <2>1, <3>1 DEF Lock, Served, Adds
    <3> QED
      BY <2>1, <3>1, <3>2, <3>3 DEF Inside, OwnClaims, Pairs, Served
  <2>2. CASE ~ (noted[p] = NONE \/ YieldsToAnybody(p))
    <3>1. Arbiters' /\ noted[p].process \in Process
      BY <2>2 DEF Arbiters, AnyClaim
    <3>2. Network(chan') /\ (chan' = c \/ Adds(c, chan', p, {noted[p].process}, [type |-> "Inquire"]))
      BY <2>2, <3>1, Sending
    <3>3. KeepsPermissions(own, own)
      BY <2>2, <3>2 DEF Permission, Adds
    <3>4. KeepsLocks
      BY <2>2, <3>1, <3>2 DEF Lock, Adds
    <3> QED
      BY <2>2, <3>1, <3>2, <3>3, <3>4 DEF Inside, OwnClaims, Pairs
  <2> QED
    BY <2>1, <2>2
<1>2. CASE ReceiveYield(p, q, m) \/ ReceiveRelease(p, q, m)
  <2> USE <1>2 DEF ReceiveYield, ReceiveRelease
  <2>1. Locked(p, q)
    BY DEF Pairs, Lock
  <2>2. PICK Q \in {All(p), queue[p]} : Served(p, Q, c)
    BY Serving DEF Arbiters
  <2>3. KeepsPermissions(own, own)
    BY <2>1, <2>2 DEF Permission, OwnClaims, Served, Adds
  <2>4. KeepsLocks
    BY <2>1, <2>2 DEF Lock, Served, Adds
  <2> QED
    BY <2>1, <2>2, <2>3, <2>4 DEF Inside, OwnClaims, Pairs, Served
<1>3. CASE ReceiveGrant(p, q, m)
  <2>1. KeepsLocks /\ KeepsPermissions(own, own)
    BY <1>3 DEF ReceiveGrant, Lock, Permission
  <2> QED
    BY <1>3, <2>1 DEF ReceiveGrant, Inside, OwnClaims, Pairs
<1>4. CASE ReceiveInquire(p, q, m)
  <2> USE <1>4 DEF ReceiveInquire
  <2>1. q \in informs[p]
    BY DEF Pairs, Lock
  <2>2. chan' = Sent(c, p, q, [type |-> "Yield"]) =>
          Network(chan') /\ Adds(c, chan', p, {q}, [type |-> "Yield"])
    BY Sending
  <2>3. KeepsPermissions(own, own)
    BY <2>1, <2>2 DEF Permission, Adds
  <2>4. KeepsLocks
    BY <2>1, <2>2 DEF Lock, Adds
  <2> QED
    BY <2>1, <2>2, <2>3, <2>4 DEF Inside, OwnClaims, Pairs
<1> QED
  BY <1>1, <1>2, <1>3, <1>4 DEF Receive

LEMMA Preserved == ASSUME NEW own, Inv(own), [Next]_vars PROVE \E new : Inv(new)'
<1>1. ASSUME NEW p \in Process, NEW n \in Nat, Request(p, n) PROVE Inv([own EXCEPT ![p] = Claim(n, p)])'
  BY <1>1, Requesting
<1> Basics(own)
  BY BasicsHold
<1> USE DEF Inv, Basics, sets, Requesters, Modes, Locked, Given, Returned, One, All, HasOwnGrant,
            KeepsLocks, KeepsPermissions
<1>2. ASSUME NEW p \in Process, NEW q \in inquiries[p], Yield(p, q) PROVE Inv(own)'
  <2>1. Network(chan') /\ Adds(chan, chan', p, {q}, [type |-> "Yield"])
    BY <1>2, Sending DEF Yield
  <2> USE <1>2 DEF Yield
  <2>2. KeepsPermissions(own, own)
    BY <2>1 DEF Permission, Adds
  <2>3. KeepsLocks
    BY <2>1 DEF Lock, Adds
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Inside, OwnClaims, Pairs
<1>3. ASSUME NEW p \in Process, YieldOwn(p) PROVE Inv(own)'
  <2> USE <1>3 DEF YieldOwn
  <2>1. Served(p, All(p), chan)
    BY Serving DEF Arbiters
  <2>2. KeepsPermissions(own, own)
    BY <2>1 DEF Permission, OwnClaims, Served, Adds
  <2>3. KeepsLocks
    BY <2>1 DEF Lock, Served, Adds
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Inside, OwnClaims, Pairs, Served
<1>4. ASSUME NEW p \in Process, Enter(p) PROVE Inv(own)'
  BY <1>4 DEF Enter, Inside, OwnClaims, Pairs, Lock, Permission
<1>5. ASSUME NEW p \in Process, Exit(p) PROVE Inv(own)'
  <2> USE <1>5 DEF Exit
  <2> DEFINE c == SentToAll(chan, p, informs[p] \ {p}, [type |-> "Release"])
  <2>1. Network(c) /\ Adds(chan, c, p, informs[p] \ {p}, [type |-> "Release"])
    BY SendingToAll DEF Message
  <2>2. Served(p, queue[p], c)
    BY <2>1, Serving DEF Arbiters
  <2>3. KeepsPermissions(own, own)
    BY <2>1, <2>2 DEF Permission, Inside, Served, Adds
  <2>4. KeepsLocks
    BY <2>1, <2>2 DEF Lock, Inside, Served, Adds
  <2> QED
    BY <2>1, <2>2, <2>3, <2>4 DEF Inside, OwnClaims, Pairs, Served
<1>6. ASSUME UNCHANGED vars PROVE Inv(own)'
  BY <1>6 DEF vars, Inside, OwnClaims, Pairs, Lock, Permission
<1> HIDE DEF Inv, Basics
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>5, <1>6, Receiving DEF Next

LEMMA Excluding ==
  ASSUME NEW own, Inv(own), NEW p \in Process, NEW q \in Process, mode[p] = "critical", mode[q] = "critical"
  PROVE  p = q
<1> Basics(own)
  BY BasicsHold
<1> USE DEF Inv, Basics, Inside, Given, Returned, One
<1>1. ASSUME NEW r \in informs[p] \cap informs[q] PROVE Locked(r, p) /\ Locked(r, q)
  BY DEF Pairs, Lock
<1>2. ASSUME informs[p] \cap informs[q] = {} PROVE Precedes(own[p], own[q]) /\ Precedes(own[q], own[p])
  <2>1. p \in requests[q] \ informs[q] /\ q \in requests[p] \ informs[p]
    BY <1>2, StructuresAreGood DEF Structured, Good
  <2> QED
    BY <2>1 DEF Pairs, Permission
<1> QED
  BY <1>1, <1>2, Order DEF Locked, IsHistory

THEOREM Exclusion == Spec => []MutualExclusion
<1> DEFINE I == \E own : Inv(own)
<1>1. ASSUME Init PROVE I
  <2>1. Network(chan) /\ (\A a, b, t : Count(chan, a, b, t) = 0) /\ \A a, b : UnderWay(chan, a, b) = {}
    BY <1>1, CountAtFirst DEF Init, Network, Edge
  <2>2. Inv([p \in Process |-> Claim(0, p)])
    BY <1>1, <2>1 DEF Init, Inv, IsHistory, Claim, AnyClaim, Structured, Arbiters, Requesters, Modes,
                      Inside, OwnClaims, Pairs, Lock, Permission, Given, Returned, One
  <2> QED
    BY <2>2
<1>2. I /\ [Next]_vars => I'
  BY Preserved
<1>3. I => MutualExclusion
  BY Excluding DEF MutualExclusion
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF Spec
=============================================================================
