----------------------- MODULE ChandyMisraHaasOr_proof ----------------------
(***************************************************************************)
(* A process that declares a deadlock is deadlocked, for any number of     *)
(* processes and computations.                                             *)
(*                                                                         *)
(*   synod prove chandy-misra-haas-or                                      *)
(*                                                                         *)
(* Only the latest computation of an initiator matters. For it the proof   *)
(* keeps, as history, the set U[a] of processes whose replies a has not    *)
(* counted, and the tree f of engagers. The initiator's set is the last to *)
(* become empty.                                                           *)
(*                                                                         *)
(* As long as all members have waited since they joined, none answers, so  *)
(* no answer follows a reply. The first member to receive an answer thus   *)
(* still lacks a reply. It will never count it, and the computation is     *)
(* stuck. If the computation ends instead, its members all wait, and only  *)
(* for each other, with no answer under way: they are a deadlock.          *)
(***************************************************************************)
EXTENDS ChandyMisraHaasOr, WaitForGraph_proof

Table(S) == [Process -> [Process -> S]]
Number == Nat \ {0}
Control == [type : {"Query", "Reply"}, initiator : Process, number : Number]

Types ==
  /\ latest \in Table(Nat) /\ engager \in Table(Process \cup {NONE}) /\ num \in Table(Int)
  /\ waited \in Table(BOOLEAN) /\ declared \in [Process -> BOOLEAN]

\* No process knows of a computation that has not begun.  One that takes part waits and has an engager.
Local ==
  \A a, i \in Process : /\ latest[a][i] \in Nat /\ latest[a][i] <= latest[i][i]
                        /\ waited[a][i] => need[a] > 0 /\ (a # i => engager[a][i] \in Process \ {a})

\* Every query and reply belongs to a computation that has begun.
Begun ==
  \A a, b, x : Has(chan, a, b, x) /\ x.type \in {"Query", "Reply"}
                 => x \in Control /\ x.initiator \in Process /\ x.number \in 1..latest[x.initiator][x.initiator]

Base == GraphInv /\ Types /\ Local /\ Begun

LEMMA Fields ==
  /\ \A i, n : Query(i, n).type = "Query" /\ Query(i, n).initiator = i /\ Query(i, n).number = n
  /\ \A i, n : Reply(i, n).type = "Reply" /\ Reply(i, n).initiator = i /\ Reply(i, n).number = n
  /\ AskFor.type = "Request" /\ Granted.type = "Answer"
  BY DEF Query, Reply, AskFor, Granted

-----------------------------------------------------------------------------
\* The steps of the detection, by their effect.  Process p receives m from q and sends k to Q.
Flow(p, q, m, Q, k) ==
  /\ Observes
  /\ p # q => Has(chan, q, p, m) /\ (Has(chan, q, p, Granted) => Ahead(chan, q, p, m, Granted))
  /\ \A a, b, x : Has(chan', a, b, x) =>
       \/ Has(chan, a, b, x) /\ (a = q /\ b = p /\ x = m => Ahead(chan, q, p, m, m))
       \/ a = p /\ b \in Q /\ x = k
  /\ \A a, b, x, y : Ahead(chan', a, b, x, y) =>
       Ahead(chan, a, b, x, y) \/ (a = p /\ b \in Q /\ y = k /\ Has(chan, a, b, x))

\* Process p joins computation n of i.  If q = p, it begins it.
Joins(p, q, i, n) ==
  /\ need[p] > 0 /\ n > latest[p][i] /\ (q = p <=> i = p) /\ (i # p => n <= latest[i][i])
  /\ \A a, j \in Process :
       IF a = p /\ j = i
       THEN /\ latest'[a][j] = n /\ num'[a][j] = Cardinality(awaits[p]) /\ waited'[a][j]
            /\ q # p => engager'[a][j] = q
       ELSE /\ latest'[a][j] = latest[a][j] /\ num'[a][j] = num[a][j] /\ waited'[a][j] = waited[a][j]
            /\ engager'[a][j] = engager[a][j]
  /\ Flow(p, q, Query(i, n), awaits[p], Query(i, n)) /\ UNCHANGED declared

Echoes(p, q, i, n) ==
  /\ p # q /\ latest[p][i] = n /\ Flow(p, q, Query(i, n), {q}, Reply(i, n))
  /\ UNCHANGED <<latest, engager, num, waited, declared>>

Counts(p, q, i, n) ==
  /\ p # q /\ latest[p][i] = n /\ waited[p][i] /\ UNCHANGED <<latest, engager, waited>>
  /\ \A a, j \in Process : num'[a][j] = IF a = p /\ j = i THEN num[p][i] - 1 ELSE num[a][j]
  /\ \A a \in Process : declared'[a] => declared[a] \/ (a = p /\ i = p /\ num'[p][p] = 0)
  /\ Flow(p, q, Reply(i, n), IF num[p][i] = 1 /\ i # p THEN {engager[p][i]} ELSE {}, Reply(i, n))

Detects(p, q, i, n) == Types' /\ (Joins(p, q, i, n) \/ Echoes(p, q, i, n) \/ Counts(p, q, i, n))

\* Any other step.  Only a running process asks or answers, and only an answer ends a wait.
Computes ==
  /\ GraphInv' /\ Types' /\ UNCHANGED <<latest, engager, num, declared>>
  /\ \A a, b, x : Has(chan', a, b, x) => Has(chan, a, b, x) \/ (x \in {AskFor, Granted} /\ need[a] = 0)
  /\ \A a, b, x, y : Ahead(chan', a, b, x, y) =>
       Ahead(chan, a, b, x, y) \/ (y \in {AskFor, Granted} /\ need[a] = 0 /\ Has(chan, a, b, x))
  /\ \A a \in Process :
       \/ waited'[a] = waited[a] /\ (need[a] > 0 => need'[a] = need[a] /\ awaits'[a] = awaits[a])
       \/ /\ \A i \in Process : ~ waited'[a][i]
          /\ \E b \in Process : b \in awaits[a] /\ Has(chan, b, a, Granted)

LEMMA Flowing ==
  ASSUME NEW p, NEW q, NEW m, NEW Q, NEW k, NEW c, UNCHANGED <<need, awaits, owes>>, m \in Control,
         k \in Control, Takes(chan, c, q, p, m) \/ (c = chan /\ q = p), Adds(c, chan', p, Q, k)
  PROVE  Flow(p, q, m, Q, k)
<1>1. m \notin {AskFor, Granted} /\ k \notin {AskFor, Granted}
  BY Basic DEF Control
<1> QED
  BY <1>1, Ends DEF Flow, Observes, Takes, Adds

LEMMA Joining ==
  ASSUME Base, NEW p \in Process, NEW q \in Process, NEW i \in Process, NEW n \in Number, NEW c,
         Takes(chan, c, q, p, Query(i, n)) \/ (c = chan /\ q = p), NEW e, e = IF q = p THEN NONE ELSE q,
         TakesPart(p, i, n, e, c), UNCHANGED <<need, awaits, owes, declared>>,
         need[p] > 0, n > latest[p][i], q = p <=> i = p, i # p => n <= latest[i][i]
  PROVE  Detects(p, q, i, n)
<1>1. Network(c) /\ awaits[p] \subseteq Process \ {p} /\ Cardinality(awaits[p]) \in Nat
  BY Sizes DEF Base, GraphInv, GraphTypes, Takes
<1>2. Query(i, n) \in Control /\ Query(i, n) \in Message
  BY DEF Query, Control, Message, Number
<1>3. Adds(c, chan', p, awaits[p], Query(i, n))
  BY <1>1, <1>2, SendingToAll DEF TakesPart
<1>4. Flow(p, q, Query(i, n), awaits[p], Query(i, n))
  BY <1>2, <1>3, Flowing
<1>5. Types' /\ Joins(p, q, i, n)
  BY <1>1, <1>4 DEF Base, Types, Table, Joins, TakesPart, Number
<1> QED
  BY <1>5 DEF Detects

LEMMA Receipt ==
  ASSUME Base, NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p),
         ReceiveQuery(p, q, m) \/ ReceiveReply(p, q, m)
  PROVE  Computes \/ \E i \in Process, n \in Number : Detects(p, q, i, n)
<1> USE DEF Base, IsWaiting
<1> DEFINE c == Received(chan, q, p, m)
<1>1. Takes(chan, c, q, p, m)
  BY Receiving DEF GraphInv, GraphTypes
<1>2. /\ m \in Control /\ m.number \in 1..latest[m.initiator][m.initiator] /\ Network(c) /\ p # q
      /\ UNCHANGED <<need, awaits, owes>>
  BY <1>1 DEF Takes, Begun, ReceiveQuery, ReceiveReply
<1>3. PICK i \in Process, n \in Number : i = m.initiator /\ n = m.number
  BY <1>2 DEF Control
<1>4. /\ m = IF m.type = "Query" THEN Query(i, n) ELSE Reply(i, n)
      /\ Reply(i, n) \in Control /\ Reply(i, n) \in Message
  BY <1>2, <1>3 DEF Control, Query, Reply, Message, Number
<1>5. chan' = c => Flow(p, q, m, {}, m)
  BY <1>1, <1>2, Silence, Flowing, Adds(c, c, p, {}, m)
<1>6. ASSUME NEW b \in Process \ {p}, chan' = Sent(c, p, b, Reply(i, n)) PROVE Flow(p, q, m, {b}, Reply(i, n))
  <2>1. Adds(c, chan', p, {b}, Reply(i, n))
    BY <1>2, <1>4, <1>6, Sending
  <2> QED
    BY <1>1, <1>2, <1>4, <2>1, Flowing
<1>7. chan' = c /\ UNCHANGED <<latest, engager, num, waited, declared>> => Computes
  BY <1>2, <1>5, Observing DEF Computes, Flow, Types
<1>8. ReceiveQuery(p, q, m) /\ need[p] > 0 /\ n > latest[p][i] => Detects(p, q, i, n)
  BY <1>1, <1>2, <1>3, <1>4, Joining DEF ReceiveQuery, Local
<1>9. ReceiveQuery(p, q, m) => Computes \/ Detects(p, q, i, n)
  BY <1>2, <1>3, <1>4, <1>6, <1>7, <1>8 DEF ReceiveQuery, Detects, Echoes, Types
<1>10. ReceiveReply(p, q, m) /\ IsWaiting(p, m) => Types' /\ Counts(p, q, i, n)
  BY <1>2, <1>3, <1>4, <1>5, <1>6 DEF ReceiveReply, Counts, Types, Table, Local
<1> QED
  BY <1>7, <1>9, <1>10 DEF ReceiveReply, Detects

Moves == Computes \/ \E p, q, i \in Process, n \in Number : Detects(p, q, i, n)

LEMMA AllSteps == ASSUME Base, [Next]_vars PROVE Moves
<1> USE DEF Base, detection
<1>0. GraphTypes
  BY DEF GraphInv
<1>1. ASSUME NEW p \in Process, NEW Q \in SUBSET Process, Request(p, Q) PROVE Computes
  <2>1. GraphInv' /\ Adds(chan, chan', p, Q, AskFor)
    BY <1>1, Asking DEF Request
  <2> QED
    BY <1>0, <1>1, <2>1 DEF Request, Asks, Adds, Computes, Types, GraphTypes
<1>2. ASSUME NEW p \in Process, NEW q \in Process, Answer(p, q) PROVE Computes
  <2>1. GraphInv' /\ Adds(chan, chan', p, {q}, Granted)
    BY <1>2, Answering DEF Answer
  <2> QED
    BY <1>2, <2>1 DEF Answer, Answers, Adds, Computes, Types
<1>3. ASSUME NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p),
             ReceiveRequest(p, q, m) \/ ReceiveAnswer(p, q, m)
      PROVE  Computes
  <2>1. GraphInv' /\ Takes(chan, chan', q, p, m)
    BY <1>3, Hearing DEF ReceiveRequest, ReceiveAnswer
  <2>2. m = Granted => q \in awaits[p]
    BY <2>1 DEF Takes, GraphInv, Colours
  <2> QED
    BY <1>0, <1>3, <2>1, <2>2
    DEF ReceiveRequest, ReceiveAnswer, IsAsked, IsAnswered, Takes, Computes, Types, Table, GraphTypes
<1>4. ASSUME NEW p \in Process, NEW n, Initiate(p, n) PROVE n \in Number /\ Detects(p, p, p, n)
  BY <1>4, Joining DEF Initiate, Local, Number
<1>5. UNCHANGED vars => Computes
  BY DEF vars, Computes, Types, GraphInv, GraphTypes, Colours
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>5, Receipt DEF Next, RequestSet, Moves

LEMMA BaseLasts == ASSUME Base, Moves PROVE Base'
<1> USE Fields DEF Base
<1>1. CASE Computes
  BY <1>1 DEF Computes, Local, Begun
<1>2. ASSUME NEW p \in Process, NEW q \in Process, NEW i \in Process, NEW n \in Number, Detects(p, q, i, n)
      PROVE  Base'
  <2>1. Query(i, n) \in Control /\ Reply(i, n) \in Control /\ n \in Nat /\ n > 0
    BY DEF Query, Reply, Control, Number
  <2>2. Types' /\ GraphInv' /\ need' = need
    BY <1>2, Observing DEF Detects, Joins, Echoes, Counts, Flow, Observes
  <2>3. Local'
    BY <1>2, <2>1, <2>2 DEF Detects, Joins, Echoes, Counts, Local
  <2>4. n <= latest'[i][i] /\ \A j \in Process : latest[j][j] <= latest'[j][j]
    BY <1>2, <2>1 DEF Detects, Joins, Echoes, Counts, Local
  <2>5. \A a, b, x : Has(chan', a, b, x) => Has(chan, a, b, x) \/ x \in {Query(i, n), Reply(i, n)}
    BY <1>2 DEF Detects, Joins, Echoes, Counts, Flow
  <2> QED
    BY <2>1, <2>2, <2>3, <2>4, <2>5 DEF Begun, Types, Table
<1> QED
  BY <1>1, <1>2 DEF Moves

-----------------------------------------------------------------------------
\* The history of computation n of i agrees with the state.  Its members have latest[a][i] = n.
Agrees(i, n, U, f) ==
  \A a \in Process :
    IF latest[a][i] = n
    THEN /\ num[a][i] = Cardinality(U[a]) /\ f[a] \in Process
         /\ a # i => f[a] = engager[a][i] /\ f[a] # a
    ELSE U[a] = {} /\ f[a] \notin Process

\* A query is under way, being worked on, or replied to, and its sender waits for the reply.
Calls(i, n, U, f) ==
  \A a, b \in Process :
    /\ OneStage(Has(chan, a, b, Query(i, n)), a # b /\ f[b] = a /\ U[b] # {}, Has(chan, b, a, Reply(i, n)),
                b \in U[a])
    /\ ~ Ahead(chan, a, b, Query(i, n), Query(i, n)) /\ ~ Ahead(chan, b, a, Reply(i, n), Reply(i, n))

\* A member lacks a reply and has stopped counting.
Stuck(i, U) == \E a \in Process : U[a] # {} /\ ~ waited[a][i]

\* All members still wait.  Replies come from members, and no answer follows them.
Sound(i, n, U) ==
  /\ \A a \in Process : latest[a][i] = n => waited[a][i]
  /\ \A a, b \in Process :
       /\ latest[a][i] = n /\ b \in awaits[a] \ U[a] => latest[b][i] = n /\ ~ Has(chan, b, a, Granted)
       /\ Has(chan, b, a, Reply(i, n)) => latest[b][i] = n
       /\ ~ Ahead(chan, b, a, Reply(i, n), Granted)

History(i, n, U, f) ==
  /\ U \in [Process -> SUBSET Process] /\ Forest(f) /\ Agrees(i, n, U, f) /\ Calls(i, n, U, f)
  /\ Stuck(i, U) \/ Sound(i, n, U)

Histories == \A i \in Process, n \in Number : latest[i][i] = n => \E U, f : History(i, n, U, f)

LEMMA AfterComputing ==
  ASSUME Local, NEW i \in Process, NEW n, NEW U, NEW f, History(i, n, U, f), Computes
  PROVE  History(i, n, U, f)'
<1> USE Fields DEF History, Computes
<1>1. Agrees(i, n, U, f)' /\ Calls(i, n, U, f)' /\ (Stuck(i, U) => Stuck(i, U)')
  BY DEF Agrees, Calls, OneStage, Stuck
<1>2. ASSUME Sound(i, n, U), ~ Stuck(i, U)' PROVE Sound(i, n, U)'
  <2>1. \A a \in Process : latest[a][i] = n => waited'[a][i] /\ need[a] # 0 /\ awaits'[a] = awaits[a]
    BY <1>2 DEF Sound, Stuck, Local
  <2> QED
    BY <1>2, <2>1 DEF Sound
<1> QED
  BY <1>1, <1>2

LEMMA AfterAnotherComputation ==
  ASSUME Local, NEW i \in Process, NEW n, NEW U, NEW f, History(i, n, U, f), latest[i][i] = n,
         latest'[i][i] = n, NEW p \in Process, NEW q, NEW j, NEW r \in Number, Detects(p, q, j, r),
         j # i \/ r # n
  PROVE  History(i, n, U, f)'
<1>1. \A a \in Process :
        /\ latest'[a][i] = n <=> latest[a][i] = n
        /\ latest[a][i] = n => /\ num'[a][i] = num[a][i] /\ engager'[a][i] = engager[a][i]
                               /\ waited'[a][i] = waited[a][i]
  BY DEF Detects, Joins, Echoes, Counts, Local, Number
<1>2. PICK m, Q, k : Flow(p, q, m, Q, k) /\ k \notin {Query(i, n), Reply(i, n), Granted}
  BY Fields DEF Detects, Joins, Echoes, Counts
<1>3. Agrees(i, n, U, f)' /\ (Stuck(i, U) => Stuck(i, U)')
  BY <1>1 DEF History, Agrees, Stuck
<1>4. Calls(i, n, U, f)' /\ (Sound(i, n, U) => Sound(i, n, U)')
  BY <1>1, <1>2 DEF History, Calls, Sound, OneStage, Flow, Observes
<1> QED
  BY <1>3, <1>4 DEF History

\* Before a computation begins, its history is empty.
LEMMA BeforeBeginning ==
  ASSUME Base, NEW i \in Process, NEW n \in Number, n > latest[i][i]
  PROVE  History(i, n, [a \in Process |-> {}], [a \in Process |-> NONE])
<1>1. /\ \A a \in Process : latest[a][i] # n
      /\ \A a, b : ~ Has(chan, a, b, Query(i, n))
      /\ \A a, b : ~ Has(chan, a, b, Reply(i, n))
  BY Fields DEF Base, Local, Begun, Number
<1> QED
  BY <1>1, AheadHas, Roots, InitiatorAssumption DEF History, Agrees, Calls, Sound, OneStage

LEMMA AfterDetecting ==
  ASSUME Base, NEW i \in Process, NEW n \in Number, NEW U, NEW f, History(i, n, U, f),
         NEW p \in Process, NEW q \in Process, Detects(p, q, i, n)
  PROVE  \E V, g : History(i, n, V, g)'
<1> USE Fields DEF OneStage
<1>0. /\ U \in [Process -> SUBSET Process] /\ Forest(f) /\ Agrees(i, n, U, f) /\ Calls(i, n, U, f)
      /\ awaits[p] \subseteq Process /\ awaits' = awaits
  BY DEF History, Base, GraphInv, GraphTypes, Detects, Joins, Echoes, Counts, Flow, Observes
<1> USE <1>0
<1>1. CASE Joins(p, q, i, n)
  <2> DEFINE V == [U EXCEPT ![p] = awaits[p]]
             g == [a \in Process |-> IF a = p THEN q ELSE f[a]]
  <2>1. U[p] = {} /\ f[p] \notin Process /\ (q # p => f[q] \in Process)
    BY <1>1 DEF Joins, Agrees, Calls, Flow, Number
  <2>2. Forest(g)
    BY <2>1, Grafting
  <2>3. Agrees(i, n, V, g)' /\ (Stuck(i, U) => Stuck(i, V)')
    BY <1>1, <2>1 DEF Joins, Agrees, Stuck
  <2>4. Calls(i, n, V, g)'
    BY <1>1, <2>1 DEF Joins, Calls, Flow
  <2>5. Sound(i, n, U) => Sound(i, n, V)'
    BY <1>1 DEF Joins, Sound, Flow
  <2>6. History(i, n, V, g)'
    BY <2>2, <2>3, <2>4, <2>5 DEF History
  <2> QED
    BY <2>6
<1>2. ASSUME Echoes(p, q, i, n) PROVE History(i, n, U, f)'
  <2>1. Calls(i, n, U, f)' /\ (Sound(i, n, U) => Sound(i, n, U)')
    BY <1>2 DEF Echoes, Calls, Sound, Flow
  <2> QED
    BY <1>2, <2>1 DEF Echoes, History, Agrees, Stuck
<1>3. CASE Counts(p, q, i, n)
  <2> DEFINE V == [U EXCEPT ![p] = @ \ {q}]
  <2>1. q \in U[p] /\ num[p][i] = Cardinality(U[p]) /\ (p # i => f[p] = engager[p][i] /\ f[p] # p)
    BY <1>3 DEF Counts, Agrees, Calls, Flow
  <2>2. Cardinality(U[p] \ {q}) = num[p][i] - 1 /\ (num[p][i] = 1 => U[p] \ {q} = {})
    BY <2>1, Sizes, FS_RemoveElement
  <2>3. Agrees(i, n, V, f)' /\ (Stuck(i, U) => Stuck(i, V)')
    BY <1>3, <2>2 DEF Counts, Agrees, Stuck
  <2>4. Calls(i, n, V, f)'
    BY <1>3, <2>1, <2>2 DEF Counts, Calls, Flow
  <2>5. Sound(i, n, U) => Sound(i, n, V)'
    BY <1>3 DEF Counts, Sound, Flow
  <2>6. History(i, n, V, f)'
    BY <2>3, <2>4, <2>5 DEF History
  <2> QED
    BY <2>6
<1> QED
  BY <1>1, <1>2, <1>3 DEF Detects

LEMMA HistoriesLast == ASSUME Base, Histories, Moves PROVE Histories'
<1> SUFFICES ASSUME NEW i \in Process, NEW n \in Number, latest'[i][i] = n
             PROVE  \E U, f : History(i, n, U, f)'
  BY DEF Histories
<1>1. CASE latest[i][i] = n
  <2>1. PICK U, f : History(i, n, U, f)
    BY <1>1 DEF Histories
  <2> QED
    BY <1>1, <2>1, AfterComputing, AfterAnotherComputation, AfterDetecting DEF Moves, Base
<1>2. CASE latest[i][i] # n
  <2>1. PICK p, q, j \in Process, r \in Number : Detects(p, q, j, r)
    BY <1>2 DEF Moves, Computes
  <2>2. j = i /\ r = n /\ n > latest[i][i]
    BY <1>2, <2>1 DEF Detects, Joins, Echoes, Counts
  <2> QED
    BY <2>1, <2>2, BeforeBeginning, AfterDetecting
<1> QED
  BY <1>1, <1>2

-----------------------------------------------------------------------------
\* All of D wait, only for each other, and no answer is on its way to them.
Knot(D) == \A a \in D : need[a] > 0 /\ \A b \in awaits[a] : b \in D /\ ~ Has(chan, b, a, Granted)
InKnot(a) == \E D \in SUBSET Process : a \in D /\ Knot(D)

EndsInKnot == \A i \in Process : latest[i][i] \in Number /\ num[i][i] = 0 => InKnot(i)

LEMMA Ending == Base /\ Histories => EndsInKnot
<1> SUFFICES ASSUME Base, Histories, NEW i \in Process, latest[i][i] \in Number, num[i][i] = 0
             PROVE  InKnot(i)
  BY DEF EndsInKnot
<1> PICK U, f : History(i, latest[i][i], U, f)
  BY DEF Histories
<1> USE DEF History
<1>1. PICK S \in SUBSET Process : S = {a \in Process : U[a] # {}}
  OBVIOUS
<1>2. U[i] = {}
  BY Sizes DEF Agrees
<1>3. ASSUME NEW a \in S PROVE f[a] \in S \ {a}
  BY <1>1, <1>2 DEF Agrees, Calls, OneStage
<1>4. S = {}
  BY <1>3 DEF Forest
<1>5. Knot({a \in Process : latest[a][i] = latest[i][i]})
  BY <1>1, <1>4 DEF Knot, Stuck, Sound, Base, Local, GraphInv, GraphTypes
<1> QED
  BY <1>5 DEF InKnot

Inv == Base /\ Histories /\ \A a \in Process : declared[a] => InKnot(a)

LEMMA Step == ASSUME Inv, [Next]_vars PROVE Inv'
<1>1. Moves /\ Base' /\ Histories'
  BY AllSteps, BaseLasts, HistoriesLast DEF Inv
<1>2. Base' /\ Histories' => EndsInKnot'
  BY Ending, PTL
<1>3. Computes \/ Observes
  BY <1>1 DEF Moves, Detects, Joins, Echoes, Counts, Flow
<1>4. \A D \in SUBSET Process : Knot(D) => Knot(D)'
  BY <1>3 DEF Knot, Computes, Observes
<1>5. \A a \in Process : declared'[a] => declared[a] \/ InKnot(a)'
  BY <1>1, <1>2 DEF Moves, Computes, Detects, Joins, Echoes, Counts, EndsInKnot
<1> QED
  BY <1>1, <1>4, <1>5 DEF Inv, InKnot

LEMMA KnotIsDeadlock == ASSUME Base, NEW D, Knot(D) PROVE IsDeadlock(D)
<1>1. \A a \in D : {b \in awaits[a] : b \notin D \/ IsWhite(a, b)} = {}
  BY WhiteEdges DEF Base, GraphInv, GraphTypes, Knot
<1> QED
  BY <1>1, FS_EmptySet DEF IsDeadlock, Knot

THEOREM Soundness == Spec => []NoPhantoms
<1>1. Init => Inv
  BY NoGraph DEF Init, NobodyLooks, Inv, Base, Types, Table, Local, Begun, Empty, Histories, Number
<1>2. Inv /\ [Next]_vars => Inv'
  BY Step
<1>3. Inv => NoPhantoms
  BY KnotIsDeadlock DEF Inv, InKnot, NoPhantoms, Deadlocked
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF Spec
=============================================================================
