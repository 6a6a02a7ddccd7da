--------------------------- MODULE MCBrachaToueg ---------------------------
(***************************************************************************)
(* All wait-for graphs of three processes, and two of four; and the ways   *)
(* to get it wrong.  The initiator is p1.                                  *)
(*                                                                         *)
(*   MCBrachaToueg.cfg        every graph of three: safety                 *)
(*   MCBrachaTouegFour.cfg    both graphs of four: also that the initiator *)
(*                            learns it                                    *)
(*   siblings.json            variants, and what must fail                 *)
(***************************************************************************)
EXTENDS BrachaToueg, TLC

CONSTANTS p1, p2, p3, p4

Three == {p1, p2, p3}
Four  == {p1, p2, p3, p4}

\* p waits for all of Q, or for nobody.
AllOf(Q) == [awaits |-> Q, need |-> Cardinality(Q)]
Nobody   == AllOf({})

\* Every wait-for graph: 1, 4, 125 and 28,561 for 1 to 4 processes.
Waits == {w \in [awaits : SUBSET Process, need : 0 .. Cardinality(Process)] :
            w.need =< Cardinality(w.awaits) /\ (w.need = 0 <=> w.awaits = {})}
EveryGraph == {g \in [Process -> Waits] : \A p \in Process : p \notin g[p].awaits}

\* p4 goes on, then p3, then p2, and then p1, which needs both.
OneAfterAnother ==
  (p1 :> AllOf({p2, p3})) @@ (p2 :> AllOf({p3})) @@ (p3 :> AllOf({p4})) @@ (p4 :> Nobody)

\* p1 and p4 need each other, and somebody else who goes on.
Embrace ==
  (p1 :> AllOf({p2, p4})) @@ (p2 :> AllOf({p3})) @@ (p3 :> Nobody) @@ (p4 :> AllOf({p1, p3}))

GraphsOfFour == {OneAfterAnother, Embrace}

\* A network that knows no order in the place of the other.
Bags == INSTANCE ReliableNetwork
BagsNoMessages(E)         == Bags!NoMessages(E)
BagsArriving(c, q, p)     == Bags!Arriving(c, q, p)
BagsUnderWay(c, q, p)     == Bags!UnderWay(c, q, p)
BagsSent(c, p, q, m)      == Bags!Sent(c, p, q, m)
BagsSentToAll(c, p, Q, m) == Bags!SentToAll(c, p, Q, m)
BagsReceived(c, q, p, m)  == Bags!Received(c, q, p, m)

-----------------------------------------------------------------------------
(***************************************************************************)
(* WHAT MUST FAIL: each definition takes the place of the one that it      *)
(* names, in the sibling of the same name (siblings.json).                 *)
(***************************************************************************)
moreThanNeeded_Suffice(p, n) == n > need[p]

anyWillDo_Suffice(p, n) == n >= 1

doneBeforeAcknowledged_NotifyIsOver(p) == notifier[p] # NONE /\ undone[p] = {}

acknowledgesTooSoon_GrantIsOver(p) == granter[p] \notin {NONE, p}

grantsAgain_IsNotified(p, q, c) ==
  LET d == SentToAll(c, p, awaits[p], Notify)
  IN  /\ notifier' = [notifier EXCEPT ![p] = q]
      /\ undone'   = [undone EXCEPT ![p] = awaits[p]]
      /\ UNCHANGED <<need, awaits, owes, grants>>
      /\ IF need[p] = 0
         THEN BecomesFree(p, p, d)
         ELSE /\ UNCHANGED <<granter, unacked>>
              /\ Returns(p, IF granter[p] = NONE THEN d ELSE SentToAll(d, p, owes[p], Grant))

doneOnce_ReceiveNotify(p, q, m) ==
  /\ m = Notify
  /\ IF notifier[p] = NONE
     THEN IsNotified(p, q, Received(chan, q, p, m))
     ELSE /\ chan' = Received(chan, q, p, m)
          /\ UNCHANGED <<need, awaits, owes, grants, notifier, granter, undone, unacked, verdict>>

\* No mistake, but false: that others can tell, too, when all for whom they wait are done.
OthersCanTell ==
  LET D == Deadlocked IN \A p \in Process : NotifyIsOver(p) /\ granter[p] = NONE => p \in D

\* synod: accept absent-value IsWhite: the graph is static here, so no answer is ever under way
\* synod: accept dead-branch Settles: only the asynchronous variant frees a process in this way
=============================================================================
