---------------------------- MODULE Maekawa_proof ---------------------------
(***************************************************************************)
(* No two processes are in the critical section at once, for any number of *)
(* processes and any quorums of which every two meet.                      *)
(*                                                                         *)
(*   synod prove specs/mutex/maekawa/Maekawa_proof.tla                     *)
(*                                                                         *)
(* An arbiter's grant exists at most once: it is on the way to a process,  *)
(* held by it, or on the way back. All this time the arbiter's lock names  *)
(* that process. A process in the critical section holds the grants of its *)
(* whole quorum, so two such processes would both be named by the lock of  *)
(* a common arbiter. The proof does not use the order of messages.         *)
(***************************************************************************)
EXTENDS Maekawa, FifoCounts_proof, Claims_proof

AnyClaim == [number : Nat, process : Process]

\* The specification says this in a comment.
ASSUME NoneIsNoClaim == NONE \notin AnyClaim

\* The claim a is of a process that asks the arbiter p.
IsFor(a, p) == a \in AnyClaim /\ p \in Quorum[a.process]

\* The arbiters' types.  An arbiter inquires only while a claim waits.
Arbiters ==
  /\ lock \in [Process -> AnyClaim \cup {NONE}]
  /\ queue \in [Process -> SUBSET AnyClaim]
  /\ inquired \in [Process -> BOOLEAN]
  /\ \A p \in Process : /\ lock[p] # NONE => IsFor(lock[p], p)
                        /\ \A a \in queue[p] : IsFor(a, p)
                        /\ inquired[p] => queue[p] # {}

Network(c) == IsNetwork(c, Edge, Message)

Locked(q, p) == lock[q] # NONE /\ lock[q].process = p

\* The requesters' types.  Only a grant that is held can be asked back.
Requesters ==
  /\ mode \in [Process -> Modes]
  /\ grants \in [Process -> SUBSET Process]
  /\ inquiries \in [Process -> SUBSET Process]
  /\ \A p \in Process : inquiries[p] \subseteq grants[p]

\* A process in the critical section holds all grants, and will not relinquish any.
Inside ==
  \A p \in Process : mode[p] = "critical" => grants[p] = Peers(p) /\ Locked(p, p) /\ inquiries[p] = {}

\* The copies of q's grant on the way to p or back.
Moving(c, q, p) == Count(c, q, p, "Grant") + Count(c, p, q, "Relinquish") + Count(c, p, q, "Release")

\* There is at most one copy of q's grant, and only for the process that q's lock names.
OneGrant ==
  \A p, q \in Process : Moving(chan, q, p) + One(q \in grants[p]) =< One(p # q /\ Locked(q, p))

\* Requests go only to the sender's quorum.
Addressed(c) == \A p, q \in Process : Count(c, p, q, "Request") > 0 => q \in Quorum[p]

\* The network c is well formed.
Sound(c) == Network(c) /\ Addressed(c)

Inv == Arbiters /\ Sound(chan) /\ Requesters /\ Inside /\ OneGrant

-----------------------------------------------------------------------------
LEMMA Edges ==
  \A p \in Process : /\ p \in Quorum[p]
                     /\ \A q \in Quorum[p] : q \in Process /\ (q # p => <<p, q>> \in Edge /\ <<q, p>> \in Edge)
  BY QuorumAssumption DEF Edge

LEMMA FirstIn == ASSUME NEW Q, Q \subseteq AnyClaim, Q # {} PROVE First(Q) \in Q
<1>1. Ranked(Process)
  BY RankAssumption, ProcessAssumption, FS_CardinalityType DEF Ranked
<1> QED
  BY <1>1, FirstIsFirst DEF AnyClaim

LEMMA Counts ==
  ASSUME NEW c, Sound(c)
  PROVE  (\A a, b, t : Count(c, a, b, t) \in Nat) /\ \A a, b : Moving(c, a, b) \in Nat
  BY CountType DEF Sound, Network, Moving

LEMMA Telling ==
  ASSUME NEW c, Sound(c), NEW p \in Process, NEW x, IsFor(x, p), NEW t \in {"Grant", "Postpone", "Inquire"}
  PROVE  /\ Sound(Told(c, p, x.process, t))
         /\ \A a, b : Moving(Told(c, p, x.process, t), a, b)
                        = Moving(c, a, b) + One(t = "Grant" /\ a = p /\ b = x.process /\ b # p)
<1>1. CASE x.process = p
  BY <1>1, Counts DEF Told, One
<1>2. CASE x.process # p
  <2>1. <<p, x.process>> \in Edge /\ [type |-> t] \in Message
    BY <1>2, Edges DEF IsFor, AnyClaim, Message
  <2>2. Network(Told(c, p, x.process, t)) /\ Adds(c, Told(c, p, x.process, t), p, {x.process}, [type |-> t])
    BY <1>2, <2>1, CountSent DEF Told, Sound, Network
  <2> QED
    BY <1>2, <2>2, CountType DEF Sound, Network, Addressed, Adds, Moving, One
<1> QED
  BY <1>1, <1>2

\* The arbiter p sets its lock and sends a grant to the new holder, if that is another process.
Regrants(p, c) ==
  /\ \A a \in Process \ {p} : lock'[a] = lock[a]
  /\ \A a, b : Moving(chan', a, b) = Moving(c, a, b) + One(a = p /\ b # p /\ Locked(p, b)')

LEMMA Taking ==
  ASSUME Arbiters, NEW c, Sound(c), NEW p \in Process, NEW x, IsFor(x, p), TakeClaim(p, x, c)
  PROVE  /\ Arbiters' /\ Sound(chan')
         /\ \/ lock[p] = NONE /\ Regrants(p, c)
            \/ lock' = lock /\ \A a, b : Moving(chan', a, b) = Moving(c, a, b)
<1>1. x \in AnyClaim /\ x # NONE
  BY NoneIsNoClaim DEF IsFor
<1>2. Arbiters'
  BY <1>1 DEF Arbiters, TakeClaim
<1>3. CASE lock[p] = NONE
  <2>1. chan' = Told(c, p, x.process, "Grant") /\ \A a \in Process : lock'[a] = IF a = p THEN x ELSE lock[a]
    BY <1>3 DEF TakeClaim, Arbiters
  <2> QED
    BY <1>1, <1>2, <1>3, <2>1, Telling DEF Regrants, Locked, One
<1>4. CASE lock[p] # NONE
  <2>1. IsFor(lock[p], p) /\ (inquired[p] => IsFor(First(queue[p]), p))
    BY <1>4, FirstIn DEF Arbiters
  <2>2. PICK y, t :
          t \in {"Postpone", "Inquire"} /\ IsFor(y, p) /\ chan' = Told(c, p, y.process, t) /\ lock' = lock
    BY <1>4, <2>1 DEF TakeClaim
  <2> QED
    BY <1>2, <2>2, Telling, Counts DEF One
<1> QED
  BY <1>3, <1>4

LEMMA Passing ==
  ASSUME Arbiters, NEW c, Sound(c), NEW p \in Process,
         PassOn(p, queue[p], c) \/ (lock[p] # NONE /\ PassOn(p, queue[p] \cup {lock[p]}, c))
  PROVE  Arbiters' /\ Sound(chan') /\ Regrants(p, c)
<1>1. PICK Q : PassOn(p, Q, c) /\ \A a \in Q : IsFor(a, p)
  BY DEF Arbiters
<1>2. Q \subseteq AnyClaim /\ (Q # {} => First(Q) \in Q /\ First(Q) # NONE /\ IsFor(First(Q), p))
  BY <1>1, FirstIn, NoneIsNoClaim DEF IsFor
<1>3. Arbiters'
  BY <1>1, <1>2 DEF Arbiters, PassOn
<1>4. /\ \A a \in Process \ {p} : lock'[a] = lock[a]
      /\ \/ lock'[p] = NONE /\ chan' = c
         \/ lock'[p] # NONE /\ IsFor(lock'[p], p) /\ chan' = Told(c, p, lock'[p].process, "Grant")
  BY <1>1, <1>2 DEF Arbiters, PassOn
<1> QED
  BY <1>3, <1>4, Telling, Counts DEF Regrants, Locked, One

LEMMA Receiving ==
  ASSUME Inv, NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p), Receive(p, q, m)
  PROVE  Inv'
<1> DEFINE c == Received(chan, q, p, m)
<1> USE DEF Inv
<1>1. m \in Message /\ Network(c) /\ Removes(chan, c, q, p, m)
  BY CountReceived DEF Sound, Network
<1>2. /\ Sound(c)
      /\ \A a, b : Moving(c, a, b) = Moving(chan, a, b) - One(\/ a = q /\ b = p /\ m.type = "Grant"
                                                              \/ a = p /\ b = q /\ m.type = "Relinquish"
                                                              \/ a = p /\ b = q /\ m.type = "Release")
  BY <1>1, CountType DEF Sound, Network, Addressed, Removes, Moving, One
<1>3. (\A a, b : Moving(c, a, b) \in Nat) /\ \A a, b : Moving(chan, a, b) \in Nat
  BY <1>2, Counts
<1>4. CASE ReceiveRequest(p, q, m)
  <2>1. IsFor(Claim(m.number, q), p)
    BY <1>1, <1>4 DEF ReceiveRequest, IsFor, Claim, AnyClaim, Message, Removes, Sound, Addressed
  <2>2. /\ Arbiters' /\ Sound(chan')
        /\ \/ lock[p] = NONE /\ Regrants(p, c)
           \/ lock' = lock /\ \A a, b : Moving(chan', a, b) = Moving(c, a, b)
    BY <1>2, <1>4, <2>1, Taking DEF ReceiveRequest
  <2> QED
    BY <1>2, <1>3, <1>4, <2>2 DEF ReceiveRequest, Regrants, Requesters, Inside, OneGrant, Locked, One
<1>5. CASE ReceiveRelinquish(p, q, m) \/ ReceiveRelease(p, q, m)
  <2> USE DEF ReceiveRelinquish, ReceiveRelease
  <2>1. Locked(p, q) /\ p # q
    BY <1>2, <1>3, <1>5, Moving(c, p, q) \in Nat DEF OneGrant, One
  <2>2. Arbiters' /\ Sound(chan') /\ Regrants(p, c)
    BY <1>2, <1>5, <2>1, Passing DEF Locked
  <2> QED
    BY <1>2, <1>3, <1>5, <2>1, <2>2 DEF Regrants, Requesters, Inside, OneGrant, Locked, One
<1>6. CASE ReceiveGrant(p, q, m)
  <2>1. Locked(q, p) /\ p # q /\ q \notin grants[p]
    BY <1>2, <1>3, <1>6, Moving(c, q, p) \in Nat DEF ReceiveGrant, OneGrant, One
  <2>2. mode[p] # "critical" /\ Arbiters'
    BY <1>6, <2>1 DEF ReceiveGrant, Arbiters, Locked, IsFor, Inside, Peers
  <2> QED
    BY <1>2, <1>3, <1>6, <2>2 DEF ReceiveGrant, Requesters, Inside, OneGrant, Locked, One
<1>7. CASE ReceivePostpone(p, q, m) \/ ReceiveInquire(p, q, m)
  BY <1>2, <1>3, <1>7 DEF ReceivePostpone, ReceiveInquire, Arbiters, Requesters, Inside, OneGrant, Locked, One
<1> QED
  BY <1>4, <1>5, <1>6, <1>7 DEF Receive

LEMMA ToPeers ==
  ASSUME Sound(chan), NEW p \in Process, NEW m \in Message, m.type \in {"Request", "Release"}
  PROVE  /\ Sound(SentToAll(chan, p, Peers(p), m))
         /\ \A a, b : Moving(SentToAll(chan, p, Peers(p), m), a, b)
                        = Moving(chan, a, b) + One(m.type = "Release" /\ b = p /\ a \in Peers(p))
<1>1. \A q \in Peers(p) : <<p, q>> \in Edge /\ q \in Quorum[p]
  BY Edges DEF Peers
<1>2. Network(SentToAll(chan, p, Peers(p), m)) /\ Adds(chan, SentToAll(chan, p, Peers(p), m), p, Peers(p), m)
  BY <1>1, CountSentToAll DEF Sound, Network
<1> QED
  BY <1>1, <1>2, CountType DEF Sound, Network, Addressed, Adds, Moving, One

LEMMA Preserved == ASSUME Inv, [Next]_vars PROVE Inv'
<1> USE DEF Inv
<1>1. \A a, b : Moving(chan, a, b) \in Nat
  BY Counts
<1>2. ASSUME NEW p \in Process, NEW n \in Nat, Request(p, n) PROVE Inv'
  <2> DEFINE m == [type |-> "Request", number |-> n]
             c == SentToAll(chan, p, Peers(p), m)
  <2>1. IsFor(Claim(n, p), p) /\ m \in Message
    BY Edges DEF IsFor, Claim, AnyClaim, Message
  <2>2. Sound(c) /\ \A a, b : Moving(c, a, b) = Moving(chan, a, b)
    BY <1>1, <2>1, ToPeers DEF One
  <2>3. /\ Arbiters' /\ Sound(chan')
        /\ \/ lock[p] = NONE /\ Regrants(p, c)
           \/ lock' = lock /\ \A a, b : Moving(chan', a, b) = Moving(c, a, b)
    BY <1>2, <2>1, <2>2, Taking DEF Request
  <2> QED
    BY <1>1, <1>2, <2>2, <2>3 DEF Request, Regrants, Requesters, Modes, Inside, OneGrant, Locked, One
<1>3. ASSUME NEW p \in Process, NEW q \in inquiries[p], Relinquish(p, q) PROVE Inv'
  <2>1. q \in Process /\ q \in grants[p] /\ q # p /\ Locked(q, p)
    BY <1>1 DEF Requesters, OneGrant, One
  <2>2. <<p, q>> \in Edge /\ [type |-> "Relinquish"] \in Message /\ Arbiters'
    BY <1>3, <2>1 DEF Relinquish, Edge, Arbiters, Locked, IsFor, Message
  <2>3. Network(chan') /\ Adds(chan, chan', p, {q}, [type |-> "Relinquish"])
    BY <1>3, <2>2, CountSent DEF Relinquish, Sound, Network
  <2>4. Sound(chan') /\ \A a, b : Moving(chan', a, b) = Moving(chan, a, b) + One(a = q /\ b = p)
    BY <2>3, CountType DEF Sound, Network, Addressed, Adds, Moving, One
  <2> QED
    BY <1>1, <1>3, <2>1, <2>2, <2>4 DEF Relinquish, Requesters, Inside, OneGrant, Locked, One
<1>4. ASSUME NEW p \in Process, RelinquishOwn(p) PROVE Inv'
  <2>1. Arbiters' /\ Sound(chan') /\ Regrants(p, chan)
    BY <1>4, Passing DEF RelinquishOwn, HasOwnGrant
  <2> QED
    BY <1>1, <1>4, <2>1 DEF RelinquishOwn, HasOwnGrant, Regrants, Requesters, Inside, OneGrant, Locked, One
<1>5. ASSUME NEW p \in Process, Enter(p) PROVE Inv'
  BY <1>5 DEF Enter, HasOwnGrant, Arbiters, Requesters, Modes, Inside, OneGrant, Locked
<1>6. ASSUME NEW p \in Process, Exit(p) PROVE Inv'
  <2> DEFINE c == SentToAll(chan, p, Peers(p), [type |-> "Release"])
  <2>1. Sound(c) /\ \A a, b : Moving(c, a, b) = Moving(chan, a, b) + One(b = p /\ a \in Peers(p))
    BY ToPeers, [type |-> "Release"] \in Message DEF One, Message
  <2>2. Arbiters' /\ Sound(chan') /\ Regrants(p, c)
    BY <1>6, <2>1, Passing DEF Exit
  <2> QED
    BY <1>1, <1>6, <2>1, <2>2 DEF Exit, Regrants, Requesters, Modes, Inside, OneGrant, Locked, One
<1>7. CASE UNCHANGED vars
  BY <1>7 DEF vars, Arbiters, Requesters, Inside, OneGrant, Locked
<1> QED
  BY <1>2, <1>3, <1>4, <1>5, <1>6, <1>7, Receiving DEF Next

THEOREM Exclusion == Spec => []MutualExclusion
<1>1. Init => Inv
  <2>1. Init => Network(chan) /\ \A a, b, t : Count(chan, a, b, t) = 0
    BY CountAtFirst DEF Init, Network
  <2> QED
    BY <2>1 DEF Init, Inv, Arbiters, Sound, Addressed, Requesters, Modes, Inside, OneGrant, Moving, One
<1>2. Inv /\ [Next]_vars => Inv'
  BY Preserved
<1>3. Inv => MutualExclusion
  <2>1. ASSUME Inv, NEW p \in Process, mode[p] = "critical", NEW q \in Quorum[p] PROVE Locked(q, p)
    <3>1. q \in Process /\ Moving(chan, q, p) \in Nat
      BY <2>1, Edges, Counts DEF Inv
    <3> QED
      BY <2>1, <3>1 DEF Inv, Inside, Peers, OneGrant, One
  <2> QED
    BY <2>1, QuorumAssumption DEF MutualExclusion, QuorumsMeet, Locked
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF Spec
=============================================================================
