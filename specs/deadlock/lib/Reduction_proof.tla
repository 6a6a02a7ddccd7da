--------------------------- MODULE Reduction_proof --------------------------
(***************************************************************************)
(* The invariant of both Bracha-Toueg algorithms, and the proof that every *)
(* step of the detection keeps it. Its parameter L gives, for each         *)
(* process, the requests that arrived after it became free. The static     *)
(* algorithm has none, and sends no messages about colours.                *)
(*                                                                         *)
(* Each Notify or Grant stays on record at its sender until it is          *)
(* answered, and parent pointers lead from every busy process to the       *)
(* initiator. So nothing is under way when the initiator has its verdict.  *)
(* A process that is notified and not free has then counted all free       *)
(* processes that it waits for, and they are too few. The others that it   *)
(* waits for are also notified and not free. These processes are a         *)
(* deadlock.                                                               *)
(***************************************************************************)
EXTENDS Reduction, WaitForGraph_proof

\* The specification leaves this implicit.
ASSUME NoneIsNoVerdict == NONE # "deadlocked"

ColorMsg == [type |-> "Color"]
BlackMsg == [type |-> "Black"]
WhiteMsg == [type |-> "White"]
Control == {Notify, Done, Grant, Ack, ColorMsg, BlackMsg, WhiteMsg}

LEMMA Kinds ==
  /\ Notify.type = "Notify" /\ Done.type = "Done" /\ Grant.type = "Grant" /\ Ack.type = "Ack"
  /\ ColorMsg.type = "Color" /\ BlackMsg.type = "Black" /\ WhiteMsg.type = "White"
  /\ AskFor.type = "Request" /\ Granted.type = "Answer" /\ Control \subseteq Message
  BY DEF Notify, Done, Grant, Ack, ColorMsg, BlackMsg, WhiteMsg, AskFor, Granted, Control, Message

Notified(a) == notifier[a] # NONE
Free(a) == granter[a] # NONE

\* Process b is still working on the Notify of a.
Serves(b, a) == a # b /\ notifier[b] = a /\ ~ NotifyIsOver(b)

Types ==
  /\ grants \in [Process -> Nat] /\ verdict \in [Process -> {NONE, "free", "deadlocked"}]
  /\ notifier \in [Process -> Process \cup {NONE}] /\ granter \in [Process -> Process \cup {NONE}]
  /\ undone \in [Process -> SUBSET Process] /\ unacked \in [Process -> SUBSET Process]

\* How the variables of one process are related.
Local ==
  \A a \in Process :
    /\ ~ Notified(a) => undone[a] = {} /\ granter[a] # a
    /\ ~ Free(a) => unacked[a] = {}
    /\ unacked[a] \subseteq owes[a]
    /\ notifier[a] = a => a = Initiator
    /\ Notified(a) /\ ~ Free(a) /\ undone[a] = {} => grants[a] < need[a]

\* No message is in a channel twice.
Single == \A a, b, x : ~ Ahead(chan, a, b, x, x)

\* A notification is in at most one stage, and its sender waits for the end.
NotifyCalls ==
  \A a, b \in Process :
    /\ OneStage(Has(chan, a, b, Notify), Serves(b, a), Has(chan, b, a, Done), b \in undone[a])
    /\ OneStage(Has(chan, a, b, ColorMsg), Has(chan, b, a, BlackMsg), Has(chan, b, a, WhiteMsg),
                b \in undone[a] /\ ~ (Has(chan, a, b, Notify) \/ Serves(b, a) \/ Has(chan, b, a, Done)))

\* The same holds for a grant.
GrantCalls ==
  \A a, b \in Process :
    OneStage(Has(chan, a, b, Grant), a # b /\ granter[b] = a /\ unacked[b] # {}, Has(chan, b, a, Ack),
             b \in unacked[a])

\* No request follows the question for its colour, and no answer follows the end of a notification.
Order ==
  \A a, b \in Process : /\ ~ Ahead(chan, a, b, ColorMsg, AskFor)
                        /\ ~ Ahead(chan, a, b, WhiteMsg, Granted) /\ ~ Ahead(chan, a, b, Done, Granted)

\* What the stage of a notification says about its edge.
Stages(L) ==
  \A a, b \in Process :
    /\ a \in L[b] => Free(b) /\ a \in owes[b]
    /\ Has(chan, b, a, BlackMsg) \/ Has(chan, a, b, Notify) \/ Serves(b, a) \/ Has(chan, b, a, Done)
         => ~ Has(chan, a, b, AskFor) /\ a \notin L[b]
    /\ Has(chan, b, a, WhiteMsg) => ~ Has(chan, a, b, AskFor) /\ (a \in owes[b] => a \in L[b])
    /\ Has(chan, b, a, Done) => Notified(b)

\* An edge whose notification has ended is black, and leads to a process that stands still.
Explored ==
  \A a, b \in Process :
    Notified(a) /\ ~ Free(a) /\ b \in awaits[a] \ undone[a] => a \in owes[b] /\ (Notified(b) \/ Free(b))

\* Process a has learnt that b is free.
Heard(L, a, b) ==
  /\ Free(b) /\ a \in owes[b]
  /\ IF a \in L[b] THEN Notified(a) /\ b \notin undone[a] ELSE ~ Has(chan, b, a, Grant)

Counted(L, a) == {b \in Process : Heard(L, a, b)}

\* No grant is left out of the count.
Counts(L) == \A a \in Process : ~ Free(a) => Cardinality(Counted(L, a)) <= grants[a]

Verdict == verdict[Initiator] = "deadlocked" => NotifyIsOver(Initiator) /\ ~ Free(Initiator)

Inv(L) ==
  /\ GraphInv /\ Types /\ Local /\ Single /\ NotifyCalls /\ GrantCalls /\ Order /\ Stages(L) /\ Explored
  /\ Counts(L) /\ Verdict /\ Forest(notifier) /\ Forest(granter)

NoneLate == [a \in Process |-> {}]

LEMMA AtFirst == ASSUME GraphInv, Empty, NobodyIsNotified PROVE Inv(NoneLate)
<1> USE InitiatorAssumption, NoneIsNoVerdict DEF NobodyIsNotified, Free, Notified
<1>1. \A a \in Process : Counted(NoneLate, a) = {}
  BY DEF Counted, Heard
<1>2. Counts(NoneLate) /\ Forest(notifier) /\ Forest(granter)
  BY <1>1, FS_EmptySet, Roots DEF Counts
<1> QED
  BY <1>2 DEF Inv, Empty, Types, Local, Single, NotifyCalls, GrantCalls, Order, Stages, Explored, Verdict,
              OneStage, Serves, NoneLate

LEMMA AllIsOver ==
  ASSUME NEW L, Inv(L), NotifyIsOver(Initiator)
  PROVE  \A a \in Process : undone[a] = {} /\ unacked[a] = {}
<1> USE InitiatorAssumption DEF Inv, OneStage, Notified, Free
<1>1. PICK S \in SUBSET Process : S = {a \in Process : Notified(a) /\ ~ NotifyIsOver(a)}
  OBVIOUS
<1>2. ASSUME NEW a \in S PROVE notifier[a] \in S \ {a}
  <2>1. notifier[a] \in Process /\ Serves(a, notifier[a])
    BY <1>1 DEF Types, Local, Serves
  <2>2. a \in undone[notifier[a]]
    BY <2>1 DEF NotifyCalls
  <2> QED
    BY <1>1, <2>1, <2>2 DEF Local, Serves, NotifyIsOver
<1>3. S = {}
  BY <1>2 DEF Forest
<1>4. \A a \in Process : undone[a] = {} /\ (granter[a] = a => unacked[a] = {})
  BY <1>1, <1>3 DEF Local, NotifyIsOver
<1>5. PICK T \in SUBSET Process : T = {a \in Process : unacked[a] # {}}
  OBVIOUS
<1>6. ASSUME NEW a \in T PROVE granter[a] \in T \ {a}
  BY <1>4, <1>5 DEF Types, Local, GrantCalls
<1>7. T = {}
  BY <1>6 DEF Forest
<1> QED
  BY <1>4, <1>5, <1>7

LEMMA Conclusion == ASSUME NEW L, Inv(L) PROVE NoPhantomDeadlock
<1> SUFFICES ASSUME NotifyIsOver(Initiator), ~ Free(Initiator) PROVE Initiator \in Deadlocked
  BY DEF Inv, Verdict, NoPhantomDeadlock
<1>1. \A a \in Process : undone[a] = {} /\ unacked[a] = {}
  BY AllIsOver
<1>2. PICK D \in SUBSET Process : D = {a \in Process : Notified(a) /\ ~ Free(a)}
  OBVIOUS
<1>3. ASSUME NEW a \in D PROVE Cardinality({b \in awaits[a] : b \notin D \/ IsWhite(a, b)}) < need[a]
  <2> DEFINE T == {b \in awaits[a] : b \notin D \/ IsWhite(a, b)}
  <2>1. T \in SUBSET Counted(L, a) /\ T \in SUBSET Process /\ Counted(L, a) \in SUBSET Process
    BY <1>1, <1>2, WhiteEdges
    DEF Inv, GraphInv, GraphTypes, Colours, Explored, Counted, Heard, GrantCalls, OneStage
  <2>2. Cardinality(Counted(L, a)) <= grants[a] /\ grants[a] < need[a] /\ grants[a] \in Nat /\ need[a] \in Nat
    BY <1>1, <1>2 DEF Inv, Counts, Local, Types, GraphInv, GraphTypes
  <2> QED
    BY <2>1, <2>2, Sizes, FS_Subset
<1>4. IsDeadlock(D) /\ Initiator \in D
  BY <1>2, <1>3, InitiatorAssumption DEF IsDeadlock, NotifyIsOver, Notified
<1> QED
  BY <1>4 DEF Deadlocked

\* A process hears only of q in this step, and counts it if it does.
CountsAll(L, M, q) ==
  \A a \in Process : ~ Free(a)' =>
    /\ ~ Free(a) /\ grants'[a] >= grants[a]
    /\ \A b \in Process : Heard(M, a, b)' => Heard(L, a, b) \/ (b = q /\ grants'[a] > grants[a])

LEMMA Counting == ASSUME NEW L, NEW M, NEW q, Types, Types', Counts(L), CountsAll(L, M, q) PROVE Counts(M)'
<1> SUFFICES ASSUME NEW a \in Process, ~ Free(a)' PROVE Cardinality(Counted(M, a)') <= grants'[a]
  BY DEF Counts
<1> DEFINE S == Counted(L, a)
           T == Counted(M, a)'
<1>1. /\ S \in SUBSET Process /\ T \in SUBSET Process
      /\ T \in SUBSET (S \cup {q}) /\ (T \in SUBSET S \/ grants'[a] > grants[a])
  BY DEF Counted, CountsAll
<1>2. Cardinality(S) <= grants[a] /\ grants'[a] >= grants[a] /\ grants[a] \in Nat /\ grants'[a] \in Nat
  BY DEF Counts, CountsAll, Types
<1>3. IsFiniteSet(S) /\ Cardinality(S) \in Nat /\ Cardinality(T) \in Nat
  BY <1>1, Sizes
<1>4. IsFiniteSet(S \cup {q}) /\ Cardinality(S \cup {q}) \in {Cardinality(S), Cardinality(S) + 1}
  BY <1>3, FS_AddElement
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, FS_Subset

-----------------------------------------------------------------------------
\* All steps of the detection have one form.  Process p receives m from q, updates its variables, sends k
\* to Q, grants if it has become free, and returns.  The initiator begins as if it had notified itself.
First(p, m) == m = Notify /\ ~ Notified(p)
Freed(p) == ~ Free(p) /\ Free(p)'
NotifyEnds(p) == ~ NotifyIsOver(p) /\ NotifyIsOver(p)'
GrantEnds(p) == ~ GrantIsOver(p) /\ GrantIsOver(p)'

Updates(p, q, m, Q) ==
  LET counts == ~ Free(p) /\ (m = Grant \/ (m = WhiteMsg /\ q \in awaits[p]))
      frees == ~ Free(p) /\ grants'[p] >= need[p] /\ (First(p, m) \/ m \in {Grant, Done, WhiteMsg})
  IN  /\ UNCHANGED <<need, awaits, owes>>
      /\ grants' = IF counts THEN [grants EXCEPT ![p] = @ + 1] ELSE grants
      /\ notifier' = IF First(p, m) THEN [notifier EXCEPT ![p] = q] ELSE notifier
      /\ undone' = IF First(p, m) THEN [undone EXCEPT ![p] = Q]
                   ELSE IF m \in {Done, WhiteMsg} THEN [undone EXCEPT ![p] = @ \ {q}] ELSE undone
      /\ granter' = IF frees THEN [granter EXCEPT ![p] = IF m = Grant THEN q ELSE p] ELSE granter
      /\ unacked' = IF frees THEN [unacked EXCEPT ![p] = owes[p]]
                    ELSE IF m = Ack THEN [unacked EXCEPT ![p] = @ \ {q}] ELSE unacked

Replies(L, p, q, m, Q, k) ==
  \/ /\ First(p, m) /\ (Q = awaits[p] \/ (Q = {} /\ Free(p)'))
     /\ k = ColorMsg \/ (k = Notify /\ \A b \in Process : ~ Has(chan, p, b, AskFor) /\ p \notin L[b])
  \/ m = Notify /\ Notified(p) /\ Q = {q} /\ k = Done
  \/ m = Grant /\ ~ Freed(p) /\ Q = {q} /\ k = Ack
  \/ m = ColorMsg /\ Q = {q} /\ k = IF q \in owes[p] \ L[p] THEN BlackMsg ELSE WhiteMsg
  \/ m = BlackMsg /\ Q = {q} /\ k = Notify
  \/ (m \in {Done, WhiteMsg, Ack} \/ (m = Grant /\ Freed(p))) /\ Q = {} /\ k = Notify

Finishes(p, c) == Returns(p, IF Freed(p) THEN SentToAll(c, p, owes[p], Grant) ELSE c)

\* The network is c after the receipt.
Input(p, q, m, c) == Takes(chan, c, q, p, m) \/ (c = chan /\ q = p /\ p = Initiator /\ First(p, m))

Reacts(L, p, q, m, Q, k, c) ==
  Updates(p, q, m, Q) /\ Replies(L, p, q, m, Q, k) /\ Finishes(p, SentToAll(c, p, Q, k))

\* Process p sends x to b in this step.
Sends(p, Q, k, b, x) ==
  \/ x = k /\ b \in Q
  \/ x = Grant /\ Freed(p) /\ b \in owes[p]
  \/ x = Done /\ NotifyEnds(p) /\ p # Initiator /\ b = notifier'[p]
  \/ x = Ack /\ GrantEnds(p) /\ b = granter'[p]

Flow(p, q, m, Q, k) ==
  \A a, b, x : Has(chan', a, b, x) <=> \/ Has(chan, a, b, x) /\ ~ (a = q /\ b = p /\ x = m)
                                       \/ a = p /\ Sends(p, Q, k, b, x)

Queues(p, Q, k) ==
  \A a, b, x, y : Ahead(chan', a, b, x, y) =>
    Ahead(chan, a, b, x, y) \/ (a = p /\ Sends(p, Q, k, b, y) /\ (x = y => Has(chan, a, b, x)))

LEMMA Traffic ==
  ASSUME GraphTypes, Single, Types', Local', NEW p \in Process, NEW q, NEW m, NEW c, Input(p, q, m, c),
         NEW Q, Q \subseteq Process \ {p}, NEW k \in Message, Finishes(p, SentToAll(c, p, Q, k)),
         k # Grant, k = Done => ~ NotifyEnds(p), k = Ack => ~ GrantEnds(p)
  PROVE  Network(chan') /\ Flow(p, q, m, Q, k) /\ Queues(p, Q, k)
<1> USE Kinds DEF Control
<1>0. /\ Network(c) /\ \A a, b, x, y : Ahead(c, a, b, x, y) => Ahead(chan, a, b, x, y)
      /\ \A a, b, x : Has(c, a, b, x) <=> Has(chan, a, b, x) /\ ~ (a = q /\ b = p /\ x = m)
  BY Ends DEF Input, Takes, Single, GraphTypes
<1> DEFINE d == SentToAll(c, p, Q, k)
           e == IF Freed(p) THEN SentToAll(d, p, owes[p], Grant) ELSE d
           f == IF NotifyEnds(p) /\ p # Initiator THEN Sent(e, p, notifier'[p], Done) ELSE e
<1>1. /\ chan' = IF GrantEnds(p) THEN Sent(f, p, granter'[p], Ack) ELSE f
      /\ \A u, v, R, x : Adds(u, v, p, R, x) => Network(v)
  BY DEF Finishes, Returns, NotifyEnds, GrantEnds, Adds
<1> HIDE DEF d, e, f
<1>2. Adds(c, d, p, Q, k)
  BY <1>0, SendingToAll DEF d
<1>3. Adds(d, e, p, IF Freed(p) THEN owes[p] ELSE {}, Grant)
  BY <1>1, <1>2, SendingToAll, Silence DEF e, GraphTypes
<1>4. Adds(e, f, p, IF NotifyEnds(p) /\ p # Initiator THEN {notifier'[p]} ELSE {}, Done)
  BY <1>1, <1>3, Sending, Silence DEF f, Types, Local, NotifyEnds, NotifyIsOver
<1>5. Adds(f, chan', p, IF GrantEnds(p) THEN {granter'[p]} ELSE {}, Ack)
  BY <1>1, <1>4, Sending, Silence DEF Types, GrantEnds, GrantIsOver
<1> QED
  BY <1>0, <1>2, <1>3, <1>4, <1>5 DEF Adds, Flow, Queues, Sends

LEMMA Reaction ==
  ASSUME NEW L, Inv(L), NEW p \in Process, NEW q \in Process, NEW m, NEW Q, NEW k, NEW c,
         Input(p, q, m, c), Reacts(L, p, q, m, Q, k, c)
  PROVE  Inv(L)' /\ Observes
<1> USE Kinds, InitiatorAssumption DEF Inv, GraphInv, Reacts, OneStage, Notified, Free, First, Freed
<1>1. /\ IF q = p THEN p = Initiator /\ First(p, m) ELSE Has(chan, q, p, m)
      /\ m = ColorMsg => ~ Has(chan, q, p, AskFor)
      /\ m \in {Done, WhiteMsg} => ~ Has(chan, q, p, Granted)
  BY DEF Input, Takes, Order
<1>2. /\ m \in {Done, WhiteMsg} => q \in undone[p] /\ Notified(p)
      /\ m = Notify /\ q # p => Notified(q)
      /\ m = Ack => q \in unacked[p] /\ Free(p)
      /\ m = Grant => p \in unacked[q] /\ Free(q)
  BY <1>1 DEF NotifyCalls, GrantCalls, Local
<1>3. /\ Q \subseteq Process \ {p} /\ k \in Message /\ k \notin {Grant, AskFor, Granted}
      /\ m \notin {AskFor, Granted}
  BY <1>1 DEF Replies, GraphTypes, Control
<1>4. verdict' = IF NotifyEnds(p) /\ p = Initiator
                 THEN [verdict EXCEPT ![p] = IF Free(p)' THEN "free" ELSE "deadlocked"] ELSE verdict
  BY DEF Finishes, Returns, NotifyEnds
<1>5. Types'
  BY <1>3, <1>4 DEF Types, GraphTypes, Updates
<1>6. /\ UNCHANGED <<need, awaits, owes>>
      /\ \A a \in Process \ {p} : /\ notifier'[a] = notifier[a] /\ undone'[a] = undone[a]
                                  /\ grants'[a] = grants[a]
                                  /\ granter'[a] = granter[a] /\ unacked'[a] = unacked[a]
      /\ notifier'[p] = IF First(p, m) THEN q ELSE notifier[p]
      /\ undone'[p] = IF First(p, m) THEN Q ELSE IF m \in {Done, WhiteMsg} THEN undone[p] \ {q} ELSE undone[p]
      /\ granter'[p] = IF Freed(p) THEN (IF m = Grant THEN q ELSE p) ELSE granter[p]
      /\ unacked'[p] = IF Freed(p) THEN owes[p] ELSE IF m = Ack THEN unacked[p] \ {q} ELSE unacked[p]
      /\ Freed(p) => First(p, m) \/ m \in {Grant, Done, WhiteMsg}
  BY DEF Types, Updates
<1>7. /\ grants[p] \in Nat /\ need[p] \in Nat
      /\ grants'[p] = grants[p] + IF ~ Free(p) /\ (m = Grant \/ (m = WhiteMsg /\ q \in awaits[p])) THEN 1 ELSE 0
      /\ ~ Free(p)' /\ (First(p, m) \/ m \in {Grant, Done, WhiteMsg}) => grants'[p] < need[p]
  BY DEF Types, GraphTypes, Updates
<1>8. Local'
  BY <1>1, <1>2, <1>6, <1>7 DEF Local
<1>9. /\ (k = Done => ~ NotifyEnds(p)) /\ (k = Ack => ~ GrantEnds(p))
      /\ NotifyIsOver(p) => NotifyIsOver(p)' /\ Notified(p)
      /\ \A a \in Process \ {p} : NotifyIsOver(a)' <=> NotifyIsOver(a)
  BY <1>1, <1>2, <1>6 DEF Replies, NotifyEnds, GrantEnds, NotifyIsOver, GrantIsOver
<1>10. Network(chan') /\ Flow(p, q, m, Q, k) /\ Queues(p, Q, k)
  BY <1>3, <1>5, <1>8, <1>9, Traffic
<1>11. Observes
  BY <1>3, <1>6, <1>10 DEF Observes, Flow, Queues, Sends
<1>12. /\ (~ Notified(p) => undone[p] = {}) /\ (~ Free(p) => unacked[p] = {})
       /\ notifier'[p] = p => p = Initiator
  BY <1>8 DEF Local
<1>13. NotifyCalls'
  BY <1>1, <1>6, <1>9, <1>10, <1>12 DEF NotifyCalls, Flow, Sends, Replies, Serves, NotifyEnds
<1>14. GrantCalls'
  BY <1>1, <1>6, <1>10, <1>12 DEF GrantCalls, Flow, Sends, Replies, GrantEnds, GrantIsOver
<1>15. Single'
  <2>1. \A b \in Process : \A x \in {Grant, Ack} : Sends(p, Q, k, b, x) => ~ Has(chan, p, b, x)
    BY <1>1, <1>6, <1>12 DEF GrantCalls, Sends, Replies, GrantEnds, GrantIsOver
  <2>2. \A b \in Process : \A x : x \notin {Grant, Ack} /\ Sends(p, Q, k, b, x) => ~ Has(chan, p, b, x)
    BY <1>1, <1>6, <1>12 DEF NotifyCalls, Sends, Replies, Serves, NotifyEnds
  <2> QED
    BY <1>10, <2>1, <2>2, Ends DEF Single, Queues
<1>16. Stages(L)'
  BY <1>1, <1>6, <1>9, <1>10, <1>12 DEF Stages, Flow, Sends, Replies, Serves, NotifyEnds
<1>17. Explored'
  <2>1. m \in {Done, WhiteMsg} /\ q \in awaits[p] => p \in owes[q] /\ (Notified(q) \/ Free(q))
    BY <1>1 DEF Stages, Colours
  <2> QED
    BY <1>6, <2>1 DEF Explored, Replies
<1>18. CountsAll(L, L, q)
  <2>1. /\ m = Done => p \notin L[q]
        /\ \A a, b \in Process : a \in L[b] => Free(b) /\ b \in awaits[a]
        /\ First(p, m) /\ ~ Free(p)' => Q = awaits[p]
        /\ \A a \in Process : grants[a] \in Nat
    BY <1>1 DEF Stages, Colours, Replies, Types
  <2> QED
    BY <1>6, <1>7, <1>10, <2>1 DEF CountsAll, Heard, Flow, Sends
<1>19. Verdict'
  <2>1. NotifyIsOver(Initiator) => m \notin {Grant, Done, WhiteMsg}
    BY <1>2, AllIsOver
  <2> QED
    BY <1>4, <1>6, <1>9, <2>1 DEF Verdict, NotifyEnds, Types
<1>20. Forest(notifier') /\ Forest(granter')
  <2>1. (~ First(p, m) => notifier' = notifier) /\ (~ Freed(p) => granter' = granter)
    BY DEF Updates, Types
  <2>2. (First(p, m) => Forest(notifier')) /\ (Freed(p) => Forest(granter'))
    BY <1>2, <1>6, Grafting DEF Types
  <2> QED
    BY <2>1, <2>2
<1>21. Order'
  BY <1>11 DEF Order, Observes
<1> QED
  BY <1>5, <1>8, <1>11, <1>13, <1>14, <1>15, <1>16, <1>17, <1>18, <1>19, <1>20, <1>21, Observing, Counting

LEMMA Receipt ==
  ASSUME NEW L, Inv(L), NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p)
  PROVE  LET c == Received(chan, q, p, m)
         IN  /\ Input(p, q, m, c) /\ SentToAll(c, p, {}, Notify) = c
             /\ \A x : SentToAll(c, p, {q}, x) = Sent(c, p, q, x)
<1>1. PICK c : c = Received(chan, q, p, m) /\ Input(p, q, m, c) /\ Network(c) /\ p # q
  BY Receiving DEF Inv, GraphInv, GraphTypes, Input, Takes
<1>2. SentToAll(c, p, {}, Notify) = c /\ \A x : SentToAll(c, p, {q}, x) = Sent(c, p, q, x)
  BY <1>1 DEF Sent, SentToAll, Network, Links
<1> QED
  BY <1>1, <1>2

\* The actions of Reduction have the common form.
LEMMA SharedActions ==
  ASSUME NEW L, Inv(L), NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p),
         \/ m = Grant /\ CountsGrant(p, q, m)
         \/ m = Done /\ CountsDone(p, q, m)
         \/ m = Ack /\ CountsAck(p, q, m)
  PROVE  \E Q, k : Reacts(L, p, q, m, Q, k, Received(chan, q, p, m))
<1> DEFINE c == Received(chan, q, p, m)
<1>1. Types /\ SentToAll(c, p, {}, Notify) = c /\ SentToAll(c, p, {q}, Ack) = Sent(c, p, q, Ack)
  BY Receipt DEF Inv
<1>2. IF m = Grant /\ ~ Freed(p) THEN Reacts(L, p, q, m, {q}, Ack, c) ELSE Reacts(L, p, q, m, {}, Notify, c)
  <2> USE <1>1, Kinds, InitiatorAssumption
      DEF Types, Reacts, Updates, Replies, Finishes, First, Freed, Free, Suffice, BecomesFree
  <2>1. CASE m = Grant /\ ~ Freed(p)
    BY <2>1 DEF CountsGrant, Returns, NotifyIsOver, GrantIsOver
  <2>2. CASE m # Grant \/ Freed(p)
    BY <2>2 DEF CountsGrant, CountsDone, CountsAck, Settles
  <2> QED
    BY ONLY <2>1, <2>2
<1> QED
  BY <1>2

LEMMA Stuttering ==
  ASSUME NEW L, Inv(L),
         UNCHANGED <<need, awaits, owes, grants, notifier, granter, undone, unacked, verdict, chan>>
  PROVE  Inv(L)'
<1>1. GraphInv' /\ Types' /\ CountsAll(L, L, NONE)
  BY DEF Inv, GraphInv, GraphTypes, Colours, Types, CountsAll, Heard, Free, Notified
<1> QED
  BY <1>1, Counting DEF Inv, Local, Single, NotifyCalls, GrantCalls, Order, Stages, Explored, Verdict,
                        Serves, NotifyIsOver, Free, Notified, OneStage
=============================================================================
