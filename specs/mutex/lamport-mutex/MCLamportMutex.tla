--------------------------- MODULE MCLamportMutex ---------------------------
(***************************************************************************)
(* Processes of which each may ask for the critical section under times up *)
(* to a bound, as often as it likes.                                       *)
(*                                                                         *)
(*   MCLamportMutex.cfg             three ask once, safety                 *)
(*   MCLamportMutexFair.cfg         two ask again: nobody starves          *)
(*   siblings.json                  variants, and what must fail           *)
(*                                                                         *)
(* A process whose clock has reached the bound asks no more.  That bounds  *)
(* the model and cuts no run short: all other actions have any time.       *)
(***************************************************************************)
EXTENDS LamportMutex, TLC

CONSTANTS p1, p2, p3

MCProcess == {p1, p2, p3}
MCRank == (p1 :> 0) @@ (p2 :> 1) @@ (p3 :> 2)

TwoProcesses == {p1, p2}
TwoRanks == (p1 :> 0) @@ (p2 :> 1)

\* Each may ask before it has heard anything.
Once  == 1..1
UpTo4 == 1..4
UpTo6 == 1..6

\* The network without order in the place of the other.
Reliable == INSTANCE ReliableNetwork
NoOrderNoMessages(E)         == Reliable!NoMessages(E)
NoOrderArriving(c, q, p)     == Reliable!Arriving(c, q, p)
NoOrderUnderWay(c, q, p)     == Reliable!UnderWay(c, q, p)
NoOrderSent(c, p, q, m)      == Reliable!Sent(c, p, q, m)
NoOrderSentToAll(c, p, Q, m) == Reliable!SentToAll(c, p, Q, m)
NoOrderReceived(c, q, p, m)  == Reliable!Received(c, q, p, m)

\* Only replies count, as in most retellings.
OnlyReplies_IsLater(p, q, m) ==
  m.type = "Reply" /\ mode[p] = "requesting"
  /\ \A r \in RequestsOf(p, p) : Precedes(r, Claim(m.time, q))

\* Nothing is left to do only when nobody wants anything.
NobodyIsStuck ==
  SomebodyWaits =>
    \E p \in Process :
      \/ ENABLED Enter(p) \/ ENABLED Exit(p)
      \/ \E q \in Process : Arriving(chan, q, p) # {}

\* synod: accept vacuous-condition Precedes: NothingEarlierOnTheWay holds without breaking a tie
=============================================================================
