----------------------------- MODULE MCSinghal -----------------------------
(***************************************************************************)
(* Three processes, of which each may ask others under numbers up to a     *)
(* bound; who has the token enters as often as it likes.                   *)
(*                                                                         *)
(*   MCSinghal.cfg           numbers up to 2, safety                       *)
(*   MCSinghalFair.cfg       numbers up to 1: nobody starves               *)
(*   siblings.json           variants, and what must fail                  *)
(*                                                                         *)
(* A process that has used up its numbers asks no more.  That bounds the   *)
(* model and cuts no run short: whoever has asked goes on.                 *)
(***************************************************************************)
EXTENDS Singhal, TLC

CONSTANTS p1, p2, p3, p4

MCProcess == {p1, p2, p3}
MCRank == (p1 :> 0) @@ (p2 :> 1) @@ (p3 :> 2)
Four == {p1, p2, p3, p4}
RankOfFour == MCRank @@ (p4 :> 3)

UpTo1 == 0..1
UpTo2 == 0..2
UpTo3 == 0..3

\* Nothing is left to do only when nobody wants anything.
NobodyIsStuck ==
  SomebodyWaits =>
    \E p \in Process :
      \/ ENABLED Enter(p) \/ ENABLED Exit(p)
      \/ \E q \in Process : Arriving(chan, q, p) # {}

\* The FIFO network in the place of the causal one.
Fifo == INSTANCE FifoNetwork
FifoNoMessages(E)         == Fifo!NoMessages(E)
FifoArriving(c, q, p)     == Fifo!Arriving(c, q, p)
FifoUnderWay(c, q, p)     == Fifo!UnderWay(c, q, p)
FifoSent(c, p, q, m)      == Fifo!Sent(c, p, q, m)
FifoSentToAll(c, p, Q, m) == Fifo!SentToAll(c, p, Q, m)
FifoReceived(c, q, p, m)  == Fifo!Received(c, q, p, m)

\* synod: accept vacuous-condition OldRequestsTellNothing: in no quick model does one meet the token
=============================================================================
