---------------------- MODULE MCBrachaTouegAsynchronous ----------------------
(***************************************************************************)
(* Three processes, which ask and answer each other for ever; whom they    *)
(* ask is what the models differ in.                                       *)
(*                                                                         *)
(*   MCBrachaTouegAsynchronous.cfg      the first needs both others: safety*)
(*   MCBrachaTouegAsynchronousFair.cfg  each asks the next one: the        *)
(*                                      initiator learns it                *)
(*   siblings.json                      variants, and what must fail       *)
(***************************************************************************)
EXTENDS BrachaTouegAsynchronous, TLC

MCProcess == {"p1", "p2", "p3"}

\* The choices that p has: whom it asks, and how many of their answers it needs.
FirstNeedsBoth ==
  "p1" :> {<<{"p2", "p3"}, 2>>} @@ "p2" :> {<<{"p3"}, 1>>} @@ "p3" :> {<<{"p1"}, 1>>, <<{"p2"}, 1>>}

EachAsksTheNext ==
  "p1" :> {<<{"p2"}, 1>>} @@ "p2" :> {<<{"p3"}, 1>>} @@ "p3" :> {<<{"p1"}, 1>>}

MayAsk == FirstNeedsBoth

Some_Request(p, Q, n) ==
  /\ ~ IsReached(p)
  /\ <<Q, n>> \in MayAsk[p]
  /\ Asks(p, Q, n)
  /\ UNCHANGED <<reduction, late>>

OthersAskOne == \A p \in Process \ {Initiator} : Cardinality(awaits[p]) =< 1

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
forgetsTheLate_ReceiveRequest(p, q, m) ==
  /\ IsAsked(p, q, m)
  /\ UNCHANGED <<reduction, late>>

countsAnswersTwice_ReceiveWhite(p, q, m) ==
  /\ m = White
  /\ undone' = [undone EXCEPT ![p] = @ \ {q}]
  /\ grants' = IF granter[p] = NONE THEN [grants EXCEPT ![p] = @ + 1] ELSE grants
  /\ UNCHANGED <<need, awaits, owes, notifier, late>>
  /\ Settles(p, Received(chan, q, p, m))

doneOnce_ReceiveNotify(p, q, m) ==
  /\ m = Notify
  /\ IF notifier[p] = NONE
     THEN IsNotified(p, q, Received(chan, q, p, m))
     ELSE /\ chan' = Received(chan, q, p, m)
          /\ UNCHANGED <<need, awaits, owes, reduction, late>>

answersAfterGrants_Answer(p, q) ==
  /\ Answers(p, q)
  /\ UNCHANGED <<reduction, late>>

\* synod: accept dead-branch IsAnswered: in the quick models no answer reaches a process that runs
\* synod: accept dead-branch ReceiveWhite `[grants EXCEPT ![p] = @ + 1]`: the quick models of TheInitiatorIsTold do not reach it
=============================================================================
