-------------------------- MODULE BrachaToueg_proof -------------------------
(***************************************************************************)
(* An initiator whose verdict is "deadlocked" is deadlocked, in any wait-  *)
(* for graph of any number of processes.                                   *)
(*                                                                         *)
(*   synod prove specs/deadlock/bracha-toueg/BrachaToueg_proof.tla         *)
(*                                                                         *)
(* The invariant and the argument are in Reduction_proof. This module      *)
(* shows that each action has the form of a step that is treated there.    *)
(***************************************************************************)
EXTENDS BrachaToueg, Reduction_proof

\* No request is under way.
NoRequests == \A a, b \in Process : ~ Has(chan, a, b, AskFor)

\* Only its first Notify frees a running process, and only its last grant frees a waiting one.
Freedom ==
  \A a \in Process : IF need[a] = 0 THEN awaits[a] = {} /\ (Free(a) => Notified(a))
                                    ELSE Free(a) \/ grants[a] < need[a]

StaticInv == Inv(NoneLate) /\ NoRequests /\ Freedom

LEMMA StaticReaction ==
  ASSUME StaticInv, NEW p \in Process, NEW q \in Process, NEW m, NEW Q, NEW k, NEW c,
         Input(p, q, m, c), Reacts(NoneLate, p, q, m, Q, k, c)
  PROVE  StaticInv'
<1> USE Kinds, InitiatorAssumption DEF StaticInv
<1>1. Inv(NoneLate)' /\ Observes
  BY Reaction
<1>2. m = Grant => q \in awaits[p]
  BY DEF Input, Takes, First, Inv, GrantCalls, OneStage, Local, GraphInv, Colours
<1>3. granter'[p] = p => Notified(p)'
  BY <1>1 DEF Inv, Local
<1>4. Freedom'
  BY <1>2, <1>3 DEF Freedom, Reacts, Updates, Inv, Types, GraphInv, GraphTypes, Free, Notified
<1> QED
  BY <1>1, <1>4 DEF NoRequests, Observes

LEMMA FirstNotify ==
  ASSUME StaticInv, NEW p \in Process, NEW q \in Process, NEW c, notifier[p] = NONE, IsNotified(p, q, c)
  PROVE  Reacts(NoneLate, p, q, Notify, awaits[p], Notify, c)
<1>1. Types /\ NoRequests /\ (need[p] = 0 <=> ~ Free(p) /\ grants[p] >= need[p])
  BY DEF StaticInv, Inv, Types, GraphInv, GraphTypes, Freedom, Notified
<1> QED
  BY <1>1, Kinds, InitiatorAssumption DEF Types, NoRequests, NoneLate, IsNotified, BecomesFree, Reacts,
                                          Updates, Replies, Finishes, First, Freed, Free, Notified

LEMMA Step == ASSUME StaticInv, [Next]_vars PROVE StaticInv'
<1>1. ASSUME NEW p \in Process, Initiate(p) PROVE StaticInv'
  <2>1. Input(p, p, Notify, chan)
    BY <1>1 DEF Initiate, Input, First, Notified
  <2> QED
    BY <1>1, <2>1, FirstNotify, StaticReaction DEF Initiate
<1>2. ASSUME NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p), Receives(p, q, m)
      PROVE  StaticInv'
  <2> DEFINE c == Received(chan, q, p, m)
  <2>1. Inv(NoneLate) /\ Input(p, q, m, c) /\ SentToAll(c, p, {q}, Done) = Sent(c, p, q, Done)
    BY Receipt DEF StaticInv
  <2>2. ReceiveNotify(p, q, m) /\ notifier[p] # NONE => Reacts(NoneLate, p, q, m, {q}, Done, c)
    BY <2>1, Kinds DEF ReceiveNotify, Reacts, Updates, Replies, Finishes, First, Freed, Free, Notified,
                       Returns, NotifyIsOver, GrantIsOver
  <2>3. \E Q, k : Reacts(NoneLate, p, q, m, Q, k, c)
    BY <1>2, <2>1, <2>2, FirstNotify, SharedActions
    DEF Receives, ReceiveNotify, ReceiveGrant, ReceiveDone, ReceiveAck
  <2> QED
    BY <2>1, <2>3, StaticReaction
<1>3. CASE UNCHANGED vars
  BY <1>3, Stuttering DEF vars, StaticInv, NoRequests, Freedom, Free, Notified
<1> QED
  BY <1>1, <1>2, <1>3 DEF Next

LEMMA Initially == ASSUME Init PROVE StaticInv
<1> DEFINE E(g) == {e \in Process \X Process : e[2] \in g[e[1]].awaits}
           n(g) == [p \in Process |-> g[p].need]
<1>1. PICK g \in Graph : GraphIs(E(g), n(g))
  BY DEF Init
<1>2. ASSUME NEW a \in Process
      PROVE  g[a].need \in Nat /\ a \notin g[a].awaits /\ (g[a].need = 0 => g[a].awaits = {})
  BY GraphAssumption, Sizes DEF Others
<1>3. /\ E(g) \in SUBSET Links /\ n(g) \in [Process -> Nat]
      /\ \A a, b \in Process : n(g)[a] = 0 => <<a, b>> \notin E(g)
  BY <1>2 DEF Links
<1> HIDE DEF E, n
<1>4. GraphInv /\ Empty /\ \A a \in Process : need[a] \in Nat /\ (need[a] = 0 => awaits[a] = {})
  BY <1>1, <1>3, FirstGraph
<1> QED
  BY <1>4, AtFirst DEF Init, StaticInv, Empty, NoRequests, Freedom, NobodyIsNotified, Free

THEOREM Soundness == Spec => []NoPhantomDeadlock
<1>1. Init => StaticInv
  BY Initially
<1>2. StaticInv /\ [Next]_vars => StaticInv'
  BY Step
<1>3. StaticInv => NoPhantomDeadlock
  BY Conclusion DEF StaticInv
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF Spec
=============================================================================
