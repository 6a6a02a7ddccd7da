--------------------------- MODULE Histories_proof --------------------------
(***************************************************************************)
(* Every history of the map is linearizable by the definition of Herlihy   *)
(* and Wing, as MCLinearizableMap states it. There may be any number of    *)
(* clients, keys and calls: the bounds of that model are not used.         *)
(*                                                                         *)
(* The order that the definition asks for is the one in which the calls    *)
(* take effect. History variables keep that order and the map before each  *)
(* effect. A call that is answered has its place already, and a later call *)
(* gets a later place, so the order agrees with real time. An orphan has   *)
(* no name. When it takes effect, any call with the same operation that    *)
(* was given up without a place stands for it, and there are enough of     *)
(* these.                                                                  *)
(***************************************************************************)
EXTENDS MCLinearizableMap, FiniteSetTheorems, TLAPS

\* A call is the position of its invocation in the history.
VARIABLES
  latest,   \* latest[<<c, k>>]: the last call of client c on key k
  ends,     \* ends[i]: the position at which call i was answered or given up, or 0
  count,    \* how many calls have taken effect
  nth,      \* nth[n]: the n-th of them
  place,    \* place[i]: the n for which that is call i, or 0
  maps      \* maps[n]: the map before the n-th effect

effects == <<count, nth, place, maps>>
allVars == <<vars, history, latest, ends, effects>>

\* The calls that may stand for an orphan.
Unplaced(k, op) == {i \in Calls : ends[i] # 0 /\ place[i] = 0 /\ history[i].k = k /\ history[i].op = op}

Begins(c, k)   == latest' = [latest EXCEPT ![<<c, k>>] = Len(history) + 1] /\ UNCHANGED <<ends, effects>>
Finishes(c, k) == ends' = [ends EXCEPT ![latest[<<c, k>>]] = Len(history) + 1] /\ UNCHANGED <<latest, effects>>
TakesEffect(i) ==
  /\ count' = count + 1 /\ nth' = [nth EXCEPT ![count + 1] = i] /\ place' = [place EXCEPT ![i] = count + 1]
  /\ maps' = [maps EXCEPT ![count + 2] = map'] /\ UNCHANGED <<history, latest, ends>>

\* The steps of Next, with the history variables. These restrict no step.
Invoking(c, k, op) == Invoke(c, k, op) /\ Told([kind |-> "Invoke", c |-> c, k |-> k, op |-> op]) /\ Begins(c, k)
Responding(c, k, a) ==
  Respond(c, k, a) /\ Told([kind |-> "Respond", c |-> c, k |-> k, answer |-> a]) /\ Finishes(c, k)
GivingUp(c, k)    == GiveUp(c, k) /\ Told([kind |-> "GiveUp", c |-> c, k |-> k]) /\ Finishes(c, k)
Linearizing(c, k) == Linearize(c, k) /\ TakesEffect(latest[<<c, k>>])
Adopting(k, op)   == LinearizeOrphan(k, op) /\ TakesEffect(CHOOSE i \in Unplaced(k, op) : TRUE)

HistoryInit ==
  /\ MCInit /\ latest = [x \in Client \X Key |-> 0] /\ ends = [i \in Nat |-> 0]
  /\ count = 0 /\ nth = [n \in Nat |-> 0] /\ place = [i \in Nat |-> 0] /\ maps = [n \in Nat |-> map]

HistoryNext ==
  \E k \in Key :
    \/ \E c \in Client : \/ \E op \in Operation : Invoking(c, k, op)
                         \/ \E a \in Answer : Responding(c, k, a)
                         \/ GivingUp(c, k)
    \/ \E c \in DOMAIN waiting[k] : Linearizing(c, k)
    \/ \E op \in BagToSet(orphans[k]) : Adopting(k, op)

HistorySpec == HistoryInit /\ [][HistoryNext]_allVars

-----------------------------------------------------------------------------
Event ==
  [kind : {"Invoke"}, c : Client, k : Key, op : Operation]
    \cup [kind : {"Respond"}, c : Client, k : Key, answer : Answer] \cup [kind : {"GiveUp"}, c : Client, k : Key]

Types ==
  /\ DOMAIN map = Key /\ DOMAIN waiting = Key /\ DOMAIN answers = Key /\ DOMAIN orphans = Key
  /\ \A k \in Key : DOMAIN waiting[k] \subseteq Client
  /\ latest \in [Client \X Key -> Nat] /\ ends \in [Nat -> Nat]
  /\ count \in Nat /\ nth \in [Nat -> Nat] /\ place \in [Nat -> Nat] /\ DOMAIN maps = Nat
  /\ \A i \in Nat : i \notin Calls => ends[i] = 0 /\ place[i] = 0

CanEnd(i, j) == j \in 1..Len(history) /\ j > i /\ history[j].kind # "Invoke" /\ SameCaller(i, j)
Responded(i) == ends[i] # 0 /\ history[ends[i]].kind = "Respond"
Result(i)    == Outcome(history[i].op, maps[place[i]][history[i].k])

EndsAreFirst ==
  \A i \in Calls : /\ ends[i] # 0 => CanEnd(i, ends[i])
                   /\ \A j \in Nat : CanEnd(i, j) => ends[i] # 0 /\ ends[i] =< j
OpenAreLatest ==
  \A i \in Calls : ends[i] = 0 => latest[<<history[i].c, history[i].k>>] = i /\ InProgress(history[i].c, history[i].k)
LatestAreOpen ==
  \A c \in Client, k \in Key : InProgress(c, k) =>
    LET i == latest[<<c, k>>]
    IN  /\ i \in Calls /\ ends[i] = 0 /\ history[i].c = c /\ history[i].k = k
        /\ c \in DOMAIN waiting[k] => place[i] = 0 /\ waiting[k][c] = history[i].op
        /\ c \in DOMAIN answers[k] => place[i] # 0 /\ answers[k][c] = Result(i)
Places ==
  /\ \A n \in 1..count : nth[n] \in Calls /\ place[nth[n]] = n
  /\ \A i \in Calls : place[i] # 0 => place[i] =< count /\ nth[place[i]] = i
Sequential ==
  /\ maps[count + 1] = map /\ \A k \in Key : maps[1][k] = Absent
  /\ \A n \in 1..count, k \in Key :
       maps[n + 1][k] = IF k = history[nth[n]].k THEN Effect(history[nth[n]].op, maps[n][k]) ELSE maps[n][k]
RightAnswers == \A i \in Calls : Responded(i) => place[i] # 0 /\ history[ends[i]].answer = Result(i)
RealTime     == \A i, j \in Calls : Responded(i) /\ ends[i] < j /\ place[j] # 0 => place[i] < place[j]

Copies(k, op) == CopiesIn(op, orphans[k])
AreBags       == \A k \in Key : \A op \in DOMAIN orphans[k] : orphans[k][op] \in Nat /\ orphans[k][op] > 0
EnoughCalls   == \A k \in Key : \A op : Copies(k, op) =< Cardinality(Unplaced(k, op))

Explained == Types /\ EndsAreFirst /\ OpenAreLatest /\ LatestAreOpen /\ Places /\ Sequential /\ RightAnswers /\ RealTime
Inv       == history \in Seq(Event) /\ Explained /\ AreBags /\ EnoughCalls

Readable ==
  /\ Len(history) \in Nat /\ DOMAIN history = 1..Len(history)
  /\ \A i : i \in Calls <=> i \in 1..Len(history) /\ history[i].kind = "Invoke"
  /\ \A i \in Calls : history[i].c \in Client /\ history[i].k \in Key

LEMMA Reading ==
  history \in Seq(Event) => Readable /\ IsFiniteSet(Calls) /\ \A i \in Calls : history[i].op \in Operation
<1> HAVE history \in Seq(Event)
<1>1. Readable /\ \A i \in Calls : history[i].op \in Operation
  BY DEF Readable, Calls, Events, Event
<1>2. IsFiniteSet(1..Len(history)) /\ Calls \in SUBSET (1..Len(history))
  BY <1>1, FS_Interval DEF Readable
<1> QED
  BY <1>1, <1>2, FS_Subset

Extends(e) ==
  /\ Len(history') = Len(history) + 1 /\ history'[Len(history) + 1] = e
  /\ \A i \in 1..Len(history) : history'[i] = history[i]
  /\ \A i : i \in Calls' <=> i \in Calls \/ (i = Len(history) + 1 /\ e.kind = "Invoke")

LEMMA Telling == ASSUME history \in Seq(Event), NEW e \in Event, Told(e) PROVE (history \in Seq(Event))' /\ Extends(e)
  BY DEF Told, Extends, Calls, Events

LEMMA Counting ==
  ASSUME Inv, NEW k \in Key, NEW op
  PROVE  /\ IsFiniteSet(Unplaced(k, op)) /\ Cardinality(Unplaced(k, op)) \in Nat
         /\ Copies(k, op) \in Nat /\ Copies(k, op) =< Cardinality(Unplaced(k, op))
<1>1. IsFiniteSet(Calls) /\ Unplaced(k, op) \in SUBSET Calls
  BY Reading DEF Inv, Unplaced
<1>2. IsFiniteSet(Unplaced(k, op))
  BY <1>1, FS_Subset
<1> QED
  BY <1>2, FS_CardinalityType DEF Inv, EnoughCalls, AreBags, Copies, CopiesIn, BagIn, BagToSet

LEMMA InvokeKeeps == ASSUME Inv, NEW c \in Client, NEW k \in Key, NEW op \in Operation, Invoking(c, k, op) PROVE Inv'
<1> DEFINE e == [kind |-> "Invoke", c |-> c, k |-> k, op |-> op]
<1>1. (history \in Seq(Event))' /\ Extends(e)
  BY e \in Event, Telling DEF Inv, Invoking, Event
<1> Readable /\ Types /\ Extends(e) /\ Invoke(c, k, op) /\ Begins(c, k)
  BY <1>1, Reading DEF Inv, Explained, Invoking
<1> USE DEF Readable, Types, Extends, Invoke, Begins, effects, With, InProgress, CanEnd, SameCaller, Responded, Result
<1>2. EndsAreFirst /\ OpenAreLatest /\ LatestAreOpen /\ Places /\ Sequential /\ RightAnswers /\ RealTime
  BY DEF Inv, Explained
<1>3. Types' /\ Places' /\ Sequential'
  BY <1>2 DEF Places, Sequential
<1>4. EndsAreFirst' /\ RightAnswers' /\ RealTime'
  BY <1>2 DEF EndsAreFirst, RightAnswers, RealTime
<1>5. OpenAreLatest'
  BY <1>2 DEF OpenAreLatest
<1>6. LatestAreOpen'
  BY <1>2 DEF LatestAreOpen
<1>7. \A x, y : Unplaced(x, y)' = Unplaced(x, y)
  BY DEF Unplaced
<1>8. AreBags' /\ EnoughCalls'
  BY <1>7 DEF Inv, AreBags, EnoughCalls, Copies
<1> QED
  BY <1>1, <1>3, <1>4, <1>5, <1>6, <1>8 DEF Inv, Explained

LEMMA EndKeeps ==
  ASSUME Inv, NEW c \in Client, NEW k \in Key, (\E a \in Answer : Responding(c, k, a)) \/ GivingUp(c, k) PROVE Inv'
<1> DEFINE i == latest[<<c, k>>]
           Leaves == /\ InProgress(c, k) /\ Finishes(c, k) /\ UNCHANGED map
                     /\ DOMAIN waiting' = Key /\ DOMAIN answers' = Key /\ DOMAIN orphans' = Key
                     /\ \A x \in Key : \A d :
                          /\ d \in DOMAIN waiting'[x] <=> d \in DOMAIN waiting[x] /\ ~ (d = c /\ x = k)
                          /\ d \in DOMAIN answers'[x] <=> d \in DOMAIN answers[x] /\ ~ (d = c /\ x = k)
                          /\ d \in DOMAIN waiting'[x] => waiting'[x][d] = waiting[x][d]
                          /\ d \in DOMAIN answers'[x] => answers'[x][d] = answers[x][d]
<1> Readable /\ Types
  BY Reading DEF Inv, Explained
<1>1. EndsAreFirst /\ OpenAreLatest /\ LatestAreOpen /\ Places /\ Sequential /\ RightAnswers /\ RealTime
  BY DEF Inv, Explained
<1>2. PICK e \in Event : /\ Told(e) /\ e.kind # "Invoke" /\ e.c = c /\ e.k = k
                         /\ e.kind = "Respond" => c \in DOMAIN answers[k] /\ e.answer = answers[k][c]
  <2>1. /\ [kind |-> "GiveUp", c |-> c, k |-> k] \in Event
        /\ \A a \in Answer : [kind |-> "Respond", c |-> c, k |-> k, answer |-> a] \in Event
    BY DEF Event
  <2> QED
    BY <2>1 DEF Responding, Respond, GivingUp
<1>3. Leaves
  BY <1>1 DEF Types, LatestAreOpen, InProgress, Responding, Respond, GivingUp, GiveUp, Without
<1>4. (history \in Seq(Event))' /\ Extends(e)
  BY <1>2, Telling DEF Inv
<1>5. /\ i \in Calls /\ ends[i] = 0 /\ history[i].c = c /\ history[i].k = k
      /\ c \in DOMAIN waiting[k] => place[i] = 0 /\ waiting[k][c] = history[i].op
      /\ c \in DOMAIN answers[k] => place[i] # 0 /\ answers[k][c] = Result(i)
  BY <1>1, <1>3 DEF LatestAreOpen
<1>6. Explained'
  <2> USE <1>1, <1>2, <1>3, <1>4, <1>5
        DEF Readable, Types, Extends, Finishes, effects, InProgress, CanEnd, SameCaller, Responded, Result
  <2>1. Types' /\ Places' /\ Sequential'
    BY DEF Places, Sequential
  <2>2. EndsAreFirst' /\ OpenAreLatest'
    BY DEF EndsAreFirst, OpenAreLatest
  <2>3. LatestAreOpen'
    BY DEF LatestAreOpen
  <2>4. RightAnswers' /\ RealTime'
    BY DEF EndsAreFirst, RightAnswers, RealTime
  <2> QED
    BY <2>1, <2>2, <2>3, <2>4 DEF Explained
\* A new orphan comes with a new call that can stand for it.
<1> DEFINE IsNew(x, y) == x = k /\ c \in DOMAIN waiting[k] /\ y = waiting[k][c]
<1>7. /\ AreBags'
      /\ \A x \in Key : \A y : Copies(x, y)' = Copies(x, y) \/ (IsNew(x, y) /\ Copies(x, y)' = Copies(x, y) + 1)
  <2>1. AreBags /\ DOMAIN orphans = Key
    BY DEF Inv, Types
  <2>2. \A x \in Key : \/ orphans'[x] = orphans[x]
                       \/ x = k /\ c \in DOMAIN waiting[k] /\ orphans'[x] = orphans[x] (+) SetToBag({waiting[k][c]})
    BY <2>1 DEF Responding, Respond, GivingUp, GiveUp
  <2> QED
    BY <2>1, <2>2 DEF AreBags, Copies, CopiesIn, BagIn, BagToSet, SetToBag, (+)
<1>8. ASSUME NEW x \in Key, NEW y PROVE (Copies(x, y) =< Cardinality(Unplaced(x, y)))'
  <2>1. /\ i \notin Unplaced(x, y)
        /\ Unplaced(x, y)' = Unplaced(x, y) \cup {i} \/ (Unplaced(x, y)' = Unplaced(x, y) /\ ~ IsNew(x, y))
    BY <1>2, <1>3, <1>4, <1>5 DEF Readable, Types, Extends, Finishes, effects, Unplaced
  <2>2. /\ IsFiniteSet(Unplaced(x, y)) /\ Cardinality(Unplaced(x, y)) \in Nat
        /\ Copies(x, y) \in Nat /\ Copies(x, y) =< Cardinality(Unplaced(x, y))
    BY Counting
  <2>3. Cardinality(Unplaced(x, y) \cup {i}) = Cardinality(Unplaced(x, y)) + 1
    BY <2>1, <2>2, FS_AddElement
  <2> QED
    BY <1>7, <2>1, <2>2, <2>3
<1> QED
  BY <1>4, <1>6, <1>7, <1>8 DEF Inv, EnoughCalls

\* Call i takes the next place. That leaves the results of the others as they are.
LEMMA Placing ==
  ASSUME Inv, NEW i \in Calls, place[i] = 0, TakesEffect(i),
         map' = [map EXCEPT ![history[i].k] = Effect(history[i].op, @)]
  PROVE  /\ Calls' = Calls /\ EndsAreFirst' /\ Places' /\ Sequential' /\ RightAnswers' /\ RealTime'
         /\ \A j \in Calls : place[j] # 0 => Result(j)' = Result(j)
         /\ Result(i)' = Outcome(history[i].op, map[history[i].k])
<1> Readable /\ Types /\ EndsAreFirst /\ Places /\ Sequential /\ RightAnswers /\ RealTime
  BY Reading DEF Inv, Explained
<1> USE DEF Readable, Types, TakesEffect
<1>1. Calls' = Calls
  BY DEF Calls, Events
<1>2. EndsAreFirst' /\ Places'
  BY <1>1 DEF EndsAreFirst, CanEnd, SameCaller, Places
<1>3. Sequential'
  BY DEF Sequential
<1>4. /\ \A j \in Calls : place[j] # 0 => Result(j)' = Result(j)
      /\ Result(i)' = Outcome(history[i].op, map[history[i].k])
  BY DEF Result, Places, Sequential
<1>5. RightAnswers' /\ RealTime'
  BY <1>1, <1>4 DEF RightAnswers, RealTime, Responded, Places
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>5

LEMMA LinearizeKeeps == ASSUME Inv, NEW k \in Key, NEW c \in DOMAIN waiting[k], Linearizing(c, k) PROVE Inv'
<1> PICK i \in Nat : i = latest[<<c, k>>]
  BY DEF Inv, Explained, Types
<1> Readable /\ Types /\ OpenAreLatest /\ LatestAreOpen /\ Linearize(c, k) /\ TakesEffect(i)
  BY Reading DEF Inv, Explained, Linearizing
<1>1. /\ c \in Client /\ i \in Calls /\ ends[i] = 0 /\ place[i] = 0
      /\ history[i].c = c /\ history[i].k = k /\ waiting[k][c] = history[i].op
  BY DEF Types, LatestAreOpen, InProgress
<1>2. /\ Calls' = Calls /\ EndsAreFirst' /\ Places' /\ Sequential' /\ RightAnswers' /\ RealTime'
      /\ \A j \in Calls : place[j] # 0 => Result(j)' = Result(j)
      /\ Result(i)' = Outcome(history[i].op, map[history[i].k])
  BY <1>1, Placing DEF Linearize
<1> USE DEF Readable, Types, Linearize, TakesEffect, With, Without, InProgress
<1>3. Types' /\ OpenAreLatest'
  BY <1>1, <1>2 DEF OpenAreLatest
<1>4. LatestAreOpen'
  BY <1>1, <1>2 DEF LatestAreOpen
<1>5. \A x, y : Unplaced(x, y)' = Unplaced(x, y)
  BY <1>1, <1>2 DEF Unplaced
<1>6. AreBags' /\ EnoughCalls'
  BY <1>5 DEF Inv, AreBags, EnoughCalls, Copies
<1> QED
  BY <1>2, <1>3, <1>4, <1>6 DEF Inv, Explained

LEMMA OrphanKeeps == ASSUME Inv, NEW k \in Key, NEW op \in BagToSet(orphans[k]), Adopting(k, op) PROVE Inv'
<1> Readable /\ Types /\ OpenAreLatest /\ LatestAreOpen /\ AreBags /\ LinearizeOrphan(k, op)
  BY Reading DEF Inv, Explained, Adopting
<1>1. PICK i \in Unplaced(k, op) : TakesEffect(i)
  <2>1. Copies(k, op) > 0
    BY DEF AreBags, Copies, CopiesIn, BagIn, BagToSet
  <2>2. Unplaced(k, op) # {}
    BY <2>1, Counting, FS_EmptySet
  <2> QED
    BY <2>2 DEF Adopting
<1>2. i \in Calls /\ ends[i] # 0 /\ place[i] = 0 /\ history[i].k = k /\ history[i].op = op
  BY DEF Unplaced
<1>3. /\ Calls' = Calls /\ EndsAreFirst' /\ Places' /\ Sequential' /\ RightAnswers' /\ RealTime'
      /\ \A j \in Calls : place[j] # 0 => Result(j)' = Result(j)
  BY <1>1, <1>2, Placing DEF LinearizeOrphan
<1>4. Types' /\ OpenAreLatest' /\ LatestAreOpen'
  BY <1>1, <1>2, <1>3 DEF Readable, Types, LinearizeOrphan, TakesEffect, InProgress, OpenAreLatest, LatestAreOpen
<1>5. AreBags' /\ \A x \in Key : \A y : Copies(x, y)' = IF x = k /\ y = op THEN Copies(x, y) - 1 ELSE Copies(x, y)
  BY DOMAIN orphans = Key DEF Types, LinearizeOrphan, AreBags, Copies, CopiesIn, BagIn, BagToSet, SetToBag, (-)
<1>6. ASSUME NEW x \in Key, NEW y PROVE (Copies(x, y) =< Cardinality(Unplaced(x, y)))'
  <2>1. Unplaced(x, y)' = Unplaced(x, y) \ {i} /\ (i \in Unplaced(x, y) <=> x = k /\ y = op)
    BY <1>1, <1>2, <1>3 DEF Readable, Types, TakesEffect, Unplaced
  <2>2. /\ IsFiniteSet(Unplaced(x, y)) /\ Cardinality(Unplaced(x, y)) \in Nat
        /\ Copies(x, y) \in Nat /\ Copies(x, y) =< Cardinality(Unplaced(x, y))
    BY Counting
  <2> QED
    BY <1>5, <2>1, <2>2, FS_RemoveElement
<1> QED
  BY <1>1, <1>3, <1>4, <1>5, <1>6 DEF Inv, Explained, EnoughCalls, TakesEffect

-----------------------------------------------------------------------------
ValueBefore_Domain(o, n, k)  == n \in Nat /\ n >= 1
ValueBefore_Measure(o, n, k) == n

TheOrder == [n \in 1..count |-> nth[n]]

LEMMA Replaying == ASSUME Inv, NEW k \in Key PROVE \A n \in 1..count : ValueBefore(TheOrder, n, k) = maps[n][k]
<1> count \in Nat /\ Sequential /\ \A n \in 1..count : history[nth[n]].op.type \in {"Get", "Put", "Cas"}
  BY Reading DEF Inv, Explained, Types, Places, Operation
<1> DEFINE P(n) == n \in 1..count => ValueBefore(TheOrder, n, k) = maps[n][k]
<1>1. ASSUME NEW n \in Nat, P(n) PROVE P(n + 1)
  <2>1. n \in 1..count => TheOrder[n] = nth[n]
    BY DEF TheOrder
  <2> QED
    BY <1>1, <2>1 DEF ValueBefore, Sequential, Effect
<1>2. P(0)
  OBVIOUS
<1>3. \A n \in Nat : P(n)
  <2> HIDE DEF P
  <2> QED
    BY <1>1, <1>2, NatInduction
<1> QED
  BY <1>3

LEMMA OrderExplains == ASSUME Inv PROVE Linearizable
<1> DEFINE S == {i \in Calls : place[i] # 0}
<1> Readable /\ Types /\ EndsAreFirst /\ Places /\ RightAnswers /\ RealTime
  BY Reading DEF Inv, Explained
<1>1. \A i \in Calls : End(i) = IF ends[i] = 0 THEN Len(history) + 1 ELSE ends[i]
  BY DEF Readable, Types, EndsAreFirst, CanEnd, End
<1>2. \A i \in Calls : Answered(i) <=> Responded(i)
  BY <1>1 DEF Readable, EndsAreFirst, CanEnd, Answered, Responded
<1>3. DOMAIN TheOrder = 1..count /\ \A n \in 1..count : TheOrder[n] = nth[n] /\ nth[n] \in Calls /\ place[nth[n]] = n
  BY DEF TheOrder, Places
<1>4. TheOrder \in Orders(S)
  <2>1. TheOrder \in [1..count -> S] /\ \A i \in S : place[i] \in 1..count /\ TheOrder[place[i]] = i
    BY DEF Readable, Types, TheOrder, Places
  <2>2. TheOrder \in Bijection(1..count, S)
    BY <1>3, <2>1 DEF Bijection, Injection, IsInjective, Surjection
  <2>3. count \in Nat /\ IsFiniteSet(S)
    BY Reading, FS_Subset DEF Types, Inv
  <2> HIDE DEF S
  <2>4. count = Cardinality(S)
    BY <2>2, <2>3, FS_CountingElements DEF ExistsBijection
  <2> QED
    BY <1>3, <2>1, <2>4 DEF Orders
<1>5. \A m, n \in DOMAIN TheOrder : m < n => ~ Precedes(TheOrder[n], TheOrder[m])
  BY <1>1, <1>2, <1>3, count \in Nat DEF Types, RealTime, Precedes, Responded
<1>6. ASSUME NEW n \in 1..count PROVE Right(TheOrder, n)
  <2>1. history[nth[n]].op.type \in {"Get", "Put", "Cas"} /\ history[nth[n]].k \in Key
    BY <1>3, Reading DEF Inv, Readable, Operation
  <2>2. ValueBefore(TheOrder, n, history[nth[n]].k) = maps[n][history[nth[n]].k]
    BY <2>1, Replaying
  <2> QED
    BY <1>1, <1>2, <1>3, <2>1, <2>2 DEF Right, RightAnswers, Responded, Result, Outcome
<1>7. S \in {T \in SUBSET Calls : \A i \in Calls : Answered(i) => i \in T}
  BY <1>2 DEF RightAnswers
<1> HIDE DEF S
<1> QED
  BY <1>3, <1>4, <1>5, <1>6, <1>7 DEF Linearizable

THEOREM AlwaysLinearizable == HistorySpec => []Linearizable
<1>1. HistoryInit => Inv
  <2> HAVE HistoryInit
  <2> USE DEF HistoryInit, MCInit, Init, Nobody, EmptyBag, SetToBag
  <2>1. Calls = {} /\ \A k, op : Unplaced(k, op) = {}
    BY DEF Calls, Events, Unplaced
  <2> QED
    BY <2>1, FS_EmptySet DEF Inv, Explained, Types, EndsAreFirst, OpenAreLatest, LatestAreOpen, Places, Sequential,
         RightAnswers, RealTime, AreBags, EnoughCalls, Copies, CopiesIn, BagIn, BagToSet, InProgress
<1>2. Inv /\ HistoryNext => Inv'
  BY InvokeKeeps, EndKeeps, LinearizeKeeps, OrphanKeeps DEF HistoryNext
<1>3. Inv /\ UNCHANGED allVars => Inv'
  BY DEF allVars, vars, effects, Inv, Explained, Types, EndsAreFirst, OpenAreLatest, LatestAreOpen, Places, Sequential,
       RightAnswers, RealTime, AreBags, EnoughCalls, Copies, InProgress, Calls, Events, Unplaced, CanEnd, SameCaller,
       Responded, Result
<1>4. Inv => Linearizable
  BY OrderExplains
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, PTL DEF HistorySpec

\* Each step of Next is one of HistoryNext, for some values of the history variables.
THEOREM EveryStepHasAHistory ==
  ASSUME NEW m, NEW w, NEW a, NEW o, Next, map' = m, waiting' = w, answers' = a, orphans' = o
  PROVE  ENABLED (map' = m /\ waiting' = w /\ answers' = a /\ orphans' = o /\ HistoryNext)
  BY ExpandENABLED DEF Next, HistoryNext, Invoking, Responding, GivingUp, Linearizing, Adopting, Invoke, Respond,
       GiveUp, Linearize, LinearizeOrphan, Told, Begins, Finishes, TakesEffect, effects
=============================================================================
