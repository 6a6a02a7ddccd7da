-------------------------- MODULE FirstWins_proof ---------------------------
(***************************************************************************)
(* Once a node has started, every node learns the leader. If all start     *)
(* together, the largest identity wins.                                    *)
(*                                                                         *)
(* The champion is the largest of the nodes that have started in the       *)
(* earliest round. No claim beats its own, so nobody captures it, and all  *)
(* accept it. Its batches double until it has won. Any other candidate     *)
(* would need the champion to accept, and so cannot win.                   *)
(*                                                                         *)
(* The state has no numbers of rounds. The invariant says that they exist: *)
(* r[p] steps of each node p, and the step k in which the champion w       *)
(* started.                                                                *)
(***************************************************************************)
EXTENDS AfekGafniSynchronous, RoundsGoOn_proof, RunningOut_proof

\* The specification leaves this implicit.
ASSUME FiniteNode == IsFiniteSet(Node)

Messages == [type : {"Capture"}, level : Nat, id : Nat] \cup [type : {"Accept"}] \cup [type : {"Leader"}, id : Nat]

\* Node b is the Pos(a, b)-th that a asks. A candidate asks a batch at each even level.
Pos(a, b)        == CHOOSE i \in 1..(N - 1) : Link[a][i] = b
InBatch(a, b, l) == a # b /\ Asked(l) < Pos(a, b) /\ Pos(a, b) =< Asked(l + 2)
Batch(a, l)      == {b \in Node : InBatch(a, b, l)}

\* The level and the round in which candidate a has last asked.
Even(a)    == level[a] - (level[a] % 2)
When(r, a) == r[a] - (level[a] % 2)
Awake(p)   == status[p] # "asleep"

Types ==
  /\ \A p, q \in Node : id[p] \in Nat /\ (id[p] = id[q] => p = q)
  /\ status \in [Node -> {"asleep", "candidate", "passive", "elected"}] /\ level \in [Node -> Nat]
  /\ DOMAIN owner = Node /\ DOMAIN leader = Node

\* A candidate has made passive the nodes of its earlier batches, and a winner all others.
Nodes(r) ==
  \A a \in Node :
    /\ ~ Awake(a) => level[a] = 0 /\ leader[a] = NONE /\ owner[a] = NONE /\ (Together => r[a] = 0)
    /\ Awake(a) => owner[a] \in Nat /\ \A b \in Node : owner[a] = id[b] => Awake(b)
    /\ status[a] = "candidate" => /\ level[a] < 2 * N /\ owner[a] = id[a]
                                  /\ \A b \in Node \ {a} : Pos(a, b) =< Asked(Even(a)) => status[b] = "passive"
    /\ status[a] = "elected" => \A b \in Node \ {a} : status[b] = "passive"

\* The requests of a candidate and their answers belong to its last batch, and to the rounds of that batch.
Traffic(r) ==
  \A a, b \in Node, n \in Nat : \A m : Carries(net, r, a, b, n, m) =>
    /\ Awake(a) /\ n > 0
    /\ m.type = "Capture" => /\ m.id = id[a]
                             /\ status[a] = "candidate" => InBatch(a, b, Even(a)) /\ n = When(r, a)
    /\ m.type = "Accept"  => /\ status[a] = "passive" /\ Awake(b)
                             /\ status[b] = "candidate" => InBatch(b, a, Even(b)) /\ n = When(r, b) + 1
    /\ m.type = "Leader"  => status[a] = "elected" /\ n = r[a]

General(r) == Types /\ InRounds(net, r, Node, Messages) /\ Nodes(r) /\ Traffic(r)

\* A claim of level l and identity i in round n does not beat that of the champion.
Below(w, k, n, l, i) == n > k + l \/ (n = k + l /\ i =< id[w])

\* The champion stays in the running, and no claim beats its own.
Leads(r, w, k) ==
  /\ status[w] \in {"candidate", "elected"} /\ r[w] = k + level[w] /\ level[w] =< 2 * N /\ owner[w] = id[w]
  /\ Together => k = 1 /\ \A p \in Node : Awake(p) => id[p] =< id[w]
  /\ \A p \in Node : Awake(p) /\ leader[p] = NONE => Below(w, k, r[p], level[p], owner[p])
  /\ \A a, b \in Node, n \in Nat : \A m :
       Carries(net, r, a, b, n, m) /\ m.type = "Capture" => Below(w, k, n, m.level, m.id)

\* The request of the champion has reached b.
Reached(r, w, b) ==
  status[w] = "elected" \/ Pos(w, b) =< Asked(Even(w)) \/ (InBatch(w, b, Even(w)) /\ r[b] > When(r, w))

\* It owns exactly the nodes that it has reached. For its last batch, the request or the answer is under way.
Captures(r, w, k) ==
  \A b \in Node \ {w} :
    /\ IF Reached(r, w, b) THEN status[b] = "passive" /\ owner[b] = id[w] /\ (leader[b] = NONE => r[b] = k + level[b])
                           ELSE owner[b] # id[w]
    /\ status[w] = "candidate" /\ InBatch(w, b, Even(w)) =>
         IF r[b] =< When(r, w) THEN Carries(net, r, w, b, When(r, w), Capture(Even(w), id[w]))
                               ELSE Carries(net, r, b, w, When(r, w) + 1, Accept)

\* A node knows the leader exactly when the champion's announcement has reached it.
Tells(r, w) ==
  \A b \in Node :
    IF status[w] = "candidate" THEN leader[b] = NONE
    ELSE IF b = w \/ r[b] > r[w] THEN leader[b] # NONE
    ELSE leader[b] = NONE /\ Carries(net, r, w, b, r[w], Leader(id[w]))

Champion(r, w, k) == Leads(r, w, k) /\ Captures(r, w, k) /\ Tells(r, w)

Inv == \E r : General(r) /\ (Started => \E w \in Node, k \in Nat : Champion(r, w, k))

-----------------------------------------------------------------------------
LEMMA Sizes == N \in Nat /\ NONE \notin Nat /\ (Node # {} => N > 0)
  BY FiniteNode, FS_CardinalityType, FS_EmptySet, NoneAssumption DEF N

LEMMA Fields ==
  /\ \A l, i : Capture(l, i).type = "Capture" /\ Capture(l, i).level = l /\ Capture(l, i).id = i
  /\ Accept.type = "Accept" /\ \A i : Leader(i).type = "Leader" /\ Leader(i).id = i
  BY DEF Capture, Accept, Leader

LEMMA Doubling ==
  ASSUME Node # {}
  PROVE  /\ Asked(0) = 0
         /\ \A l \in Nat : Asked(l) \in 0..(N - 1) /\ (Asked(l) < N - 1 => l < 2 * N)
         /\ \A l \in Nat : Asked(l) =< Asked(l + 2)
<1> DEFINE P(k) == 2 ^ k \in Nat /\ 2 ^ k > k
<1>1. P(0) /\ \A k \in Nat : P(k) => P(k + 1)
  OBVIOUS
<1>2. \A k \in Nat : P(k)
  <2> HIDE DEF P
  <2> QED
    BY <1>1, NatInduction
<1>3. ASSUME NEW l \in Nat PROVE Asked(l) \in 0..(N - 1) /\ Asked(l) =< Asked(l + 2) /\ (Asked(l) < N - 1 => l < 2 * N)
  <2>1. PICK k \in Nat : k = l \div 2 /\ (l + 2) \div 2 = k + 1 /\ l =< 2 * k + 1
    OBVIOUS
  <2> QED
    BY <1>2, <2>1, P(k) /\ 2 ^ (k + 1) = 2 * 2 ^ k, Sizes DEF Asked
<1>4. Asked(0) = 0
  BY Sizes, 0 \div 2 = 0, 2 ^ 0 = 1 DEF Asked
<1> QED
  BY <1>3, <1>4

\* A node asks all N - 1 others in N - 1 places, so none twice.
LEMMA Positions ==
  ASSUME NEW a \in Node
  PROVE  /\ \A b \in Node \ {a} : Pos(a, b) \in 1..(N - 1) /\ Link[a][Pos(a, b)] = b
         /\ \A i \in 1..(N - 1) : Link[a][i] \in Node \ {a} /\ Pos(a, Link[a][i]) = i
<1>1. {Link[a][i] : i \in 1..(N - 1)} = Node \ {a} /\ N \in Nat \ {0}
  BY LinkAssumption, Sizes
<1>2. \A b \in Node \ {a} : Pos(a, b) \in 1..(N - 1) /\ Link[a][Pos(a, b)] = b
  BY <1>1 DEF Pos
<1>3. ASSUME NEW j \in 1..(N - 1), Pos(a, Link[a][j]) # j PROVE FALSE
  <2>1. PICK I : I = (1..(N - 1)) \ {j} /\ IsFiniteSet(I) /\ Cardinality(I) = N - 2
    BY <1>1, FS_Interval, FS_RemoveElement
  <2>2. {Link[a][i] : i \in I} = Node \ {a}
    BY <1>1, <1>2, <1>3, I = (1..(N - 1)) \ {j}, <2>1, \A b \in Node \ {a} : Pos(a, b) \in I
  <2>3. Cardinality({Link[a][i] : i \in I}) =< Cardinality(I)
    BY <2>1, FS_Image
  <2>4. Cardinality(Node \ {a}) = N - 1
    BY FiniteNode, FS_RemoveElement DEF N
  <2> QED
    BY <1>1, <2>1, <2>2, <2>3, <2>4
<1> QED
  BY <1>1, <1>2, <1>3

LEMMA Batches ==
  ASSUME NEW a \in Node, NEW l \in Nat
  PROVE  /\ Batch(a, l) = DOMAIN Asks(a, l)
         /\ IsFiniteSet(Batch(a, l)) /\ Cardinality(Batch(a, l)) = Asked(l + 2) - Asked(l)
<1>1. Asked(l) \in 0..(N - 1) /\ Asked(l + 2) \in 0..(N - 1) /\ Asked(l) =< Asked(l + 2) /\ N \in Nat
  BY Doubling, Sizes
<1>2. PICK I : I = (Asked(l) + 1)..Asked(l + 2) /\ IsFiniteSet(I) /\ Cardinality(I) = Asked(l + 2) - Asked(l)
  BY <1>1, FS_Interval
<1>3. (\A i \in I : Link[a][i] \in Batch(a, l) /\ Pos(a, Link[a][i]) = i)
        /\ \A b \in Batch(a, l) : Pos(a, b) \in I /\ Link[a][Pos(a, b)] = b
  BY <1>1, <1>2, Positions DEF Batch, InBatch
<1>4. Batch(a, l) = {Link[a][i] : i \in I} /\ I = {Pos(a, b) : b \in Batch(a, l)}
  BY <1>3
<1>5. IsFiniteSet({Link[a][i] : i \in I}) /\ Cardinality({Link[a][i] : i \in I}) =< Cardinality(I)
  BY <1>2, FS_Image
<1>6. PICK B : B = Batch(a, l) /\ IsFiniteSet(B) /\ Cardinality(B) \in Nat
  BY <1>4, <1>5, FS_CardinalityType
<1>7. Cardinality({Pos(a, b) : b \in B}) =< Cardinality(B)
  BY <1>6, FS_Image
<1> QED
  BY <1>1, <1>2, <1>4, <1>5, <1>6, <1>7 DEF Asks

-----------------------------------------------------------------------------
\* Node p takes its step of round r[p] and receives rec. The counts become s.
Turn(r, s, p, rec) ==
  /\ r \in [Node -> Nat] /\ s \in [Node -> Nat] /\ \A q \in Node : s[q] = IF q = p THEN r[q] + 1 ELSE r[q]
  /\ \A q \in Node : r[p] =< r[q] /\ r[q] =< r[p] + 1
  /\ \A q \in DOMAIN rec : q \in Node /\ Carries(net, r, q, p, r[p], rec[q])
  /\ \A q \in Node : \A m : Carries(net, r, q, p, r[p], m) => q \in DOMAIN rec /\ m = rec[q]
  /\ \A a, b \in Node, n \in Nat : \A m : Carries(net, r, a, b, n, m) => a # b /\ r[b] =< n
  /\ \A q \in DOMAIN rec : /\ rec[q].type \in {"Capture", "Accept", "Leader"}
                           /\ rec[q].type = "Capture" => rec[q].level \in Nat
                           /\ rec[q].type # "Accept" => rec[q].id \in Nat

\* It sends x to each node of Q.
Says(r, s, p, Q, x) ==
  /\ InRounds(net', s, Node, Messages)
  /\ \A a, b \in Node, n \in Nat : \A m :
       Carries(net', s, a, b, n, m) <=> \/ Carries(net, r, a, b, n, m) /\ ~ (b = p /\ n = r[p])
                                        \/ a = p /\ n = r[p] + 1 /\ b \in Q /\ m = x

Yields(p, m) ==
  /\ owner' = [owner EXCEPT ![p] = m.id] /\ level' = [level EXCEPT ![p] = m.level + 1]
  /\ status' = [status EXCEPT ![p] = "passive"] /\ UNCHANGED <<id, leader>>

Acts(r, s, p, rec) ==
  \/ (Sleep(p, rec) \/ Rest(p, rec) \/ GiveUp(p, rec) \/ ReceiveLeader(p, rec)) /\ Says(r, s, p, {}, Accept)
  \/ Start(p, rec) /\ Says(r, s, p, Batch(p, 0), Capture(0, id[p]))
  \/ Ask(p, rec) /\ Says(r, s, p, Batch(p, level[p] + 1), Capture(level[p] + 1, id[p]))
  \/ Win(p, rec) /\ Says(r, s, p, Node \ {p}, Leader(id[p]))
  \/ \E q \in Captor(p, rec) : Yields(p, rec[q]) /\ Says(r, s, p, {q}, Accept)

LEMMA Arrival ==
  ASSUME NEW r, General(r), NEW p \in Node, NEW rec \in Arriving(net, p) PROVE Turn(r, [r EXCEPT ![p] = @ + 1], p, rec)
<1>1. InRounds(net, r, Node, Messages) /\ r \in [Node -> Nat] /\ \A a, b \in Node : r[b] =< r[a] + 1
  BY RoundsAreClose DEF General
<1>2. \A a, b \in Node, n \in Nat : \A m : Carries(net, r, a, b, n, m) => a # b /\ r[b] =< n
  BY <1>1 DEF Carries
<1> QED
  BY <1>1, <1>2, RoundArrives DEF Turn, Messages

LEMMA Acting ==
  ASSUME NEW r, General(r), NEW p \in Node, Step(p)
  PROVE  \E s, rec : Turn(r, s, p, rec) /\ Acts(r, s, p, rec)
<1>1. PICK rec \in Arriving(net, p) : \/ Sleep(p, rec) \/ Start(p, rec) \/ Join(p, rec) \/ Rest(p, rec)
                                      \/ GiveUp(p, rec) \/ Ask(p, rec) \/ Win(p, rec) \/ ReceiveLeader(p, rec)
  BY DEF Step
<1>2. PICK s : s = [r EXCEPT ![p] = @ + 1] /\ Turn(r, s, p, rec)
  BY Arrival
<1> DEFINE Sends(said) == net' = Sent(Received(net, p), p, said)
<1>3. ASSUME NEW said, Sends(said), NEW Q, Q = DOMAIN said, NEW x \in Messages,
             \A b \in Q : b \in Node /\ b # p /\ said[b] = x
      PROVE  Says(r, s, p, Q, x)
  BY <1>2, <1>3, InRounds(net, r, Node, Messages) /\ \A q \in Node : r[p] =< r[q],
     \A q \in DOMAIN said : q \in Node /\ q # p /\ said[q] \in Messages, RoundPasses DEF General, Turn, Says
<1>4. /\ level[p] \in Nat /\ Accept \in Messages /\ Leader(id[p]) \in Messages
      /\ \A l \in Nat : Capture(l, id[p]) \in Messages
  BY DEF General, Types, Messages, Accept, Leader, Capture
<1>5. Sends(<< >>) => Says(r, s, p, {}, Accept)
  BY <1>3, <1>4, DOMAIN << >> = {}
<1>6. ASSUME NEW l \in Nat, Sends(Asks(p, l)) PROVE Says(r, s, p, Batch(p, l), Capture(l, id[p]))
  BY <1>3, <1>4, <1>6, Batches, \A b \in Batch(p, l) : b \in Node /\ b # p /\ Asks(p, l)[b] = Capture(l, id[p])
     DEF Batch, InBatch, Asks
<1>7. Win(p, rec) => Says(r, s, p, Node \ {p}, Leader(id[p]))
  BY <1>3, <1>4, DOMAIN [q \in Node \ {p} |-> Leader(id[p])] = Node \ {p} DEF Win
<1>8. ASSUME Join(p, rec) PROVE \E q \in Captor(p, rec) : Yields(p, rec[q]) /\ Says(r, s, p, {q}, Accept)
  <2>1. PICK q \in Captor(p, rec) : Yields(p, rec[q]) /\ Sends([b \in {q} |-> Accept])
    BY <1>8 DEF Join, Yields
  <2>2. q \in Node /\ q # p
    BY <1>2 DEF Captor, From, Turn
  <2> QED
    BY <1>3, <1>4, <2>1, <2>2, Says(r, s, p, {q}, Accept)
<1> QED
  BY <1>1, <1>2, <1>4, <1>5, <1>6, <1>7, <1>8, Acts(r, s, p, rec)
     DEF Acts, Sleep, Rest, GiveUp, ReceiveLeader, Start, Ask

\* Only the nodes of its batch answer a candidate. So it is granted its batch if, and only if, all of them accept.
LEMMA Granting ==
  ASSUME NEW r, General(r), NEW s, NEW p \in Node, NEW rec, Turn(r, s, p, rec), Answered(p)
  PROVE  /\ Granted(p, rec) <=> \A b \in Node : InBatch(p, b, Even(p)) => b \in From(rec, "Accept")
         /\ Granted(p, rec) => \A b \in Node \ {p} : Pos(p, b) =< Asked(level[p] + 1) => status[b] = "passive"
<1>1. PICK l \in Nat : l = Even(p) /\ level[p] - 1 = l /\ level[p] + 1 = l + 2
  BY DEF General, Types, Answered, Even
<1>2. From(rec, "Accept") \in SUBSET Batch(p, l) /\ \A b \in From(rec, "Accept") : status[b] = "passive"
  BY <1>1 DEF General, Traffic, Turn, From, Batch, Answered
<1>3. IsFiniteSet(Batch(p, l)) /\ Cardinality(Batch(p, l)) = Asked(l + 2) - Asked(l)
  BY Batches
<1>4. Granted(p, rec) <=> From(rec, "Accept") = Batch(p, l)
  BY <1>1, <1>2, <1>3, FS_Subset DEF Granted
<1>5. Asked(l) \in Nat /\ \A b \in Node \ {p} : Pos(p, b) \in Nat /\ (Pos(p, b) =< Asked(l) => status[b] = "passive")
  BY <1>1, Doubling, Positions DEF General, Nodes, Answered
<1> QED
  BY <1>1, <1>2, <1>4, <1>5 DEF Batch, InBatch

Numbers ==
  /\ N \in Nat \ {0} /\ NONE \notin Nat /\ Asked(0) = 0 /\ \A a, b \in Node : a # b => Pos(a, b) \in 1..(N - 1)
  /\ \A l \in Nat : Asked(l) \in 0..(N - 1) /\ (Asked(l) < N - 1 => l < 2 * N)

LEMMA Arithmetic == Node # {} => Numbers
  BY Sizes, Doubling, Positions DEF Numbers

LEMMA GeneralStays ==
  ASSUME NEW r, General(r), NEW s, NEW p \in Node, NEW rec, Turn(r, s, p, rec), Acts(r, s, p, rec),
         status[p] # "elected"
  PROVE  General(s)'
<1> Numbers
  BY Arithmetic
<1>1. Answered(p) /\ Granted(p, rec) => \A b \in Node \ {p} : Pos(p, b) =< Asked(level[p] + 1) => status[b] = "passive"
  BY Granting
<1> USE Fields DEF General, Types, Nodes, Traffic, Turn, Says, Numbers, Awake, Even, When, Answered
<1>2. CASE (Sleep(p, rec) \/ Rest(p, rec) \/ GiveUp(p, rec)) /\ Says(r, s, p, {}, Accept)
  BY <1>2 DEF Sleep, Rest, GiveUp
<1>3. CASE ReceiveLeader(p, rec) /\ Says(r, s, p, {}, Accept)
  BY <1>3, status[p] = "passive" DEF ReceiveLeader, From
<1>4. CASE Start(p, rec) /\ Says(r, s, p, Batch(p, 0), Capture(0, id[p]))
  BY <1>4 DEF Start, Batch
<1>5. CASE Ask(p, rec) /\ Says(r, s, p, Batch(p, level[p] + 1), Capture(level[p] + 1, id[p]))
  BY <1>1, <1>5 DEF Ask, Batch
<1>6. CASE Win(p, rec) /\ Says(r, s, p, Node \ {p}, Leader(id[p]))
  BY <1>1, <1>6 DEF Win
<1>7. ASSUME NEW q \in From(rec, "Capture"), Yields(p, rec[q]), Says(r, s, p, {q}, Accept) PROVE General(s)'
  BY <1>7 DEF Yields, From
<1> HIDE DEF General, Turn, Says, Numbers
<1> QED
  BY <1>2, <1>3, <1>4, <1>5, <1>6, <1>7 DEF Acts, Captor

\* What the champion means for the step of p.
LEMMA Choices ==
  ASSUME NEW r, General(r), NEW w \in Node, NEW k \in Nat, Champion(r, w, k),
         NEW s, NEW p \in Node, NEW rec, Turn(r, s, p, rec)
  PROVE  /\ p = w \/ Reached(r, w, p) => Captor(p, rec) = {}
         /\ IF status[w] = "candidate" /\ InBatch(w, p, Even(w)) /\ r[p] = When(r, w)
            THEN Captor(p, rec) = {w} /\ rec[w] = Capture(Even(w), id[w])
            ELSE w \notin Captor(p, rec)
         /\ p = w /\ Answered(p) => Granted(p, rec)
         /\ p # w => leader[p] = NONE /\ status[p] # "elected"
<1> Numbers
  BY Arithmetic
<1>1. Answered(p) /\ (\A b \in Node : InBatch(p, b, Even(p)) => b \in From(rec, "Accept")) => Granted(p, rec)
  BY Granting
<1> USE Fields DEF General, Types, Turn, Numbers, Awake, Even, When, Champion, From
<1>2. p # w => leader[p] = NONE /\ status[p] # "elected"
  BY DEF Tells, Leads, Nodes
<1>3. \A q \in From(rec, "Capture") : Below(w, k, r[p], rec[q].level, rec[q].id) /\ rec[q].id = id[q]
  BY DEF Leads, Traffic
<1>4. p = w \/ Reached(r, w, p) => Captor(p, rec) = {}
  BY <1>2, <1>3, p = w \/ Reached(r, w, p) => Awake(p) /\ owner[p] = id[w] /\ r[p] = k + level[p]
     DEF Leads, Captures, Captor, Beats, Below
<1>5. ASSUME status[w] = "candidate", InBatch(w, p, Even(w)), r[p] = When(r, w)
      PROVE  Captor(p, rec) = {w} /\ rec[w] = Capture(Even(w), id[w])
  <2>1. w \in From(rec, "Capture") /\ rec[w] = Capture(Even(w), id[w]) /\ r[p] = k + Even(w) /\ owner[p] # id[w]
    BY <1>5 DEF Captures, Leads, Reached, InBatch
  <2>2. Awake(p) => Below(w, k, r[p], level[p], owner[p]) /\ owner[p] \in Nat
    BY <1>2, <1>5 DEF Leads, Nodes, InBatch
  <2> QED
    BY <1>3, <2>1, <2>2 DEF Captor, Beats, Below
<1>6. w \in Captor(p, rec) => status[w] = "candidate" /\ InBatch(w, p, Even(w)) /\ r[p] = When(r, w)
  BY <1>4 DEF Captor, Traffic, Leads, Reached
<1>7. p = w /\ Answered(p) => Granted(p, rec)
  BY <1>1 DEF Answered, Captures, InBatch
<1> QED
  BY ONLY <1>2, <1>4, <1>5, <1>6, <1>7

\* The first node to start, or a larger one of the same round, becomes the champion.
LEMMA NewChampion ==
  ASSUME NEW r, General(r), NEW s, NEW p \in Node, NEW rec, Turn(r, s, p, rec),
         Start(p, rec), Says(r, s, p, Batch(p, 0), Capture(0, id[p])), NEW k \in Nat, k = r[p] + 1,
         Started => \E w \in Node : Champion(r, w, k) /\ id[w] < id[p]
  PROVE  Champion(s, p, k)'
<1> Numbers
  BY Arithmetic
<1> USE Fields DEF General, Types, Turn, Says, Numbers, Awake, Start, Started, Batch, Even, When
<1> QED
  BY DEF Champion, Leads, Below, Captures, Reached, InBatch, Tells, Nodes, Traffic

LEMMA ChampionStays ==
  ASSUME NEW r, General(r), NEW w \in Node, NEW k \in Nat, Champion(r, w, k),
         NEW s, NEW p \in Node, NEW rec, Turn(r, s, p, rec), Acts(r, s, p, rec)
  PROVE  status[p] # "elected" /\ \E v \in Node : Champion(s, v, k)'
<1> Numbers
  BY Arithmetic
<1> DEFINE due == status[w] = "candidate" /\ InBatch(w, p, Even(w)) /\ r[p] = When(r, w)
<1>1. /\ p = w \/ Reached(r, w, p) => Captor(p, rec) = {}
      /\ IF due THEN Captor(p, rec) = {w} /\ rec[w] = Capture(Even(w), id[w]) ELSE w \notin Captor(p, rec)
      /\ p = w /\ Answered(p) => Granted(p, rec)
      /\ p # w => leader[p] = NONE /\ status[p] # "elected"
  BY Choices
<1>2. /\ From(rec, "Leader") # {} <=> status[w] = "elected" /\ p # w /\ r[p] = r[w]
      /\ status[w] = "elected" /\ p # w => status[p] = "passive"
  BY <1>1, Fields DEF General, Traffic, Nodes, Turn, From, Champion, Leads, Tells
<1>3. status[p] # "elected"
  BY <1>1, <1>2 DEF Acts, Sleep, Rest, GiveUp, ReceiveLeader, Start, Ask, Win, Answered
<1>4. /\ Types /\ leader[p] = NONE /\ (DOMAIN rec = {} => ~ due)
      /\ ~ Awake(p) => level[p] = 0 /\ (Together => r[p] = 0) /\ owner[p] = NONE
      /\ status[p] = "candidate" => level[p] < 2 * N /\ owner[p] = id[p]
      /\ Awake(p) => owner[p] \in Nat
  BY <1>1, <1>3 DEF General, Nodes, Champion, Leads, Tells, Captor, From
<1>5. Start(p, rec) /\ Says(r, s, p, Batch(p, 0), Capture(0, id[p])) /\ k = r[p] + 1 /\ id[w] < id[p]
        => Champion(s, p, k)'
  BY NewChampion
<1>6. Win(p, rec) => p = w
  BY Granting DEF Win, Numbers, Champion, Leads
<1>7. Asked(Even(w)) \in Nat /\ Asked(Even(w) + 2) \in Nat /\ Asked(Even(w)) =< Asked(Even(w) + 2)
  BY <1>4, Doubling, Even(w) \in Nat DEF Types, Even
<1> USE <1>1, <1>3, <1>4, Fields
    DEF Types, Turn, Says, Numbers, Awake, Even, When, Answered, Champion, Leads, Captures, Tells, Reached,
        Below, InBatch
<1>8. ASSUME Sleep(p, rec), Says(r, s, p, {}, Accept) PROVE Champion(s, w, k)'
  BY <1>8 DEF Sleep
<1>9. ASSUME Rest(p, rec), Says(r, s, p, {}, Accept) PROVE Champion(s, w, k)'
  <2>1. /\ UNCHANGED <<id, status, leader, owner>> /\ ~ due /\ ~ Answered(p) /\ Awake(p)
        /\ \A n \in Node : level'[n] = IF n = p THEN level[n] + 1 ELSE level[n]
        /\ ~ (status[w] = "elected" /\ r[p] = r[w])
    BY <1>2, <1>9 DEF Rest
  <2>2. Even(w)' = Even(w) /\ When(s, w)' = When(r, w) /\ When(r, w) \in Nat /\ (p = w => When(r, w) = r[w])
    BY <2>1
  <2> HIDE DEF Even, When
  <2>3. Leads(s, w, k)' /\ Tells(s, w)'
    BY <1>9, <2>1
  <2>4. Captures(s, w, k)'
    BY <1>9, <2>1, <2>2
  <2> QED
    BY ONLY <2>3, <2>4
<1>10. ASSUME GiveUp(p, rec), Says(r, s, p, {}, Accept) PROVE Champion(s, w, k)'
  BY <1>10 DEF GiveUp
<1>11. ASSUME ReceiveLeader(p, rec), Says(r, s, p, {}, Accept) PROVE Champion(s, w, k)'
  BY <1>2, <1>11, From(rec, "Leader") # {}, leader'[p] # NONE DEF ReceiveLeader, From
<1>12. ASSUME Start(p, rec), Says(r, s, p, Batch(p, 0), Capture(0, id[p])), ~ (k = r[p] + 1 /\ id[w] < id[p])
       PROVE  Champion(s, w, k)'
  BY <1>12 DEF Start
<1>13. ASSUME Ask(p, rec), Says(r, s, p, Batch(p, level[p] + 1), Capture(level[p] + 1, id[p])) PROVE Champion(s, w, k)'
  BY <1>7, <1>13 DEF Ask, Batch
<1>14. ASSUME Win(p, rec), Says(r, s, p, Node \ {p}, Leader(id[p])) PROVE Champion(s, w, k)'
  BY <1>6, <1>7, <1>14 DEF Win
<1>15. ASSUME NEW q \in Captor(p, rec), Yields(p, rec[q]), Says(r, s, p, {q}, Accept) PROVE Champion(s, w, k)'
  <2>1. /\ q \in Node /\ rec[q].level \in Nat /\ rec[q].id = id[q]
        /\ Below(w, k, r[p], rec[q].level, rec[q].id) /\ Awake(q)
    BY DEF Captor, From, General, Traffic
  <2>2. Together => Awake(p)
    BY DEF Captor, From, General, Traffic
  <2> QED
    BY <1>15, <2>1, <2>2 DEF Yields
<1> HIDE DEF Champion, Says, Turn, Numbers, Types
<1> QED
  BY <1>5, <1>8, <1>9, <1>10, <1>11, <1>12, <1>13, <1>14, <1>15 DEF Acts

-----------------------------------------------------------------------------
\* The counts that explain the state, if the champion started in step k.
Clocks(k) == {r \in [Node -> Nat] : General(r) /\ \E w \in Node : Champion(r, w, k)}

LEMMA Ticking ==
  ASSUME NEW k \in Nat, NEW r \in Clocks(k), NEW p \in Node, Step(p)
  PROVE  vars' # vars /\ \E s \in Clocks(k)' : Exceeds(Node, s, r)
<1>1. PICK w \in Node : General(r) /\ Champion(r, w, k)
  BY DEF Clocks
<1>2. PICK s, rec : Turn(r, s, p, rec) /\ Acts(r, s, p, rec)
  BY <1>1, Acting
<1>3. PICK v \in Node : status[p] # "elected" /\ Champion(s, v, k)'
  BY <1>1, <1>2, ChampionStays
<1>4. General(s)'
  BY <1>1, <1>2, <1>3, GeneralStays
<1>5. r \in [Node -> Nat] /\ s \in [Node -> Nat] /\ \A q \in Node : s[q] = IF q = p THEN r[q] + 1 ELSE r[q]
  BY <1>2 DEF Turn
<1>6. vars' # vars
  <2>1. \A a \in Node \ {p} : Len(Queue(net, a, p)) = r[a] + 1 - r[p] /\ Len(Queue(net', a, p)) = s[a] + 1 - s[p]
    BY <1>1, <1>4 DEF General, InRounds
  <2>2. r[w] = k + level[w] /\ s[v] = k + level'[v]
    BY <1>1, <1>3 DEF Champion, Leads
  <2> QED
    BY <1>5, <2>1, <2>2 DEF vars
<1> QED
  BY <1>3, <1>4, <1>5, <1>6, s \in Clocks(k)' DEF Clocks, Exceeds

LEMMA Resting ==
  UNCHANGED vars => /\ Started' <=> Started
                    /\ \A r : (General(r)' <=> General(r)) /\ \A w, k : Champion(r, w, k)' <=> Champion(r, w, k)
  BY DEF vars, Started, General, Types, Nodes, Traffic, Champion, Leads, Captures, Tells, Reached, Below,
         Awake, Even, When

LEMMA StartedWith == Inv /\ Started => \E k \in Nat : Clocks(k) # {}
  BY DEF Inv, Clocks, General, InRounds

LEMMA AlwaysInv == Spec => []Inv
<1>1. ASSUME Init, NEW r, r = [p \in Node |-> 0] PROVE General(r) /\ ~ Started
  <2>1. InRounds(net, r, Node, Messages) /\ \A a, b \in Node : \A n, m : ~ Carries(net, r, a, b, n, m)
    BY <1>1, net = NoMessages(Channels(Node)), RoundsAtFirst DEF Init, Edges, Channels
  <2> QED
    BY <1>1, <2>1, ArrangementAssumption DEF Init, General, Types, Nodes, Traffic, Awake, Started
<1>2. ASSUME Inv, Started, NEW p \in Node, Step(p) PROVE Inv'
  BY <1>2, StartedWith, Ticking, \E k \in Nat : Clocks(k)' # {} DEF Clocks, Inv
<1>3. ASSUME NEW r, General(r), ~ Started, NEW p \in Node, Step(p) PROVE Inv'
  <2>1. PICK s, rec : Turn(r, s, p, rec) /\ Acts(r, s, p, rec)
    BY <1>3, Acting
  <2>2. status[p] = "asleep" /\ r[p] + 1 \in Nat /\ \A q : q \notin DOMAIN rec
    BY <1>3, <2>1 DEF Started, Turn, General, Traffic, Awake
  <2>3. General(s)'
    BY <1>3, <2>1, <2>2, GeneralStays
  <2>4. ~ Started' \/ (Start(p, rec) /\ Says(r, s, p, Batch(p, 0), Capture(0, id[p])))
    BY <1>3, <2>1, <2>2 DEF Acts, Sleep, Rest, GiveUp, ReceiveLeader, Ask, Win, Answered, Captor, From, Started
  <2>5. PICK k \in Nat : k = r[p] + 1
    BY <2>2
  <2>6. Started' => Champion(s, p, k)'
    BY <1>3, <2>1, <2>4, <2>5, NewChampion
  <2> QED
    BY <2>3, <2>6 DEF Inv
<1>4. (Init => Inv) /\ (Inv /\ [Next]_vars => Inv')
  BY <1>1, <1>2, <1>3, Init => General([p \in Node |-> 0]) /\ ~ Started, Resting DEF Next, Inv
<1> QED
  BY <1>4, PTL DEF Spec

THEOREM LargestWins == Spec => [](Together => TheLargestWins)
<1>1. Inv => (Together => TheLargestWins)
  <2> SUFFICES ASSUME Inv, Together, NEW p \in Node, status[p] = "elected" PROVE id[p] = Largest
    BY DEF TheLargestWins
  <2>1. \A q \in Node : id[q] \in Nat /\ id[q] =< id[p]
    BY DEF Inv, Started, General, Types, Nodes, Champion, Leads, Awake
  <2> QED
    BY <2>1 DEF Largest, Identity
<1> QED
  BY <1>1, AlwaysInv, PTL

Can(p) == leader[p] = NONE /\ Arriving(net, p) # {}

LEMMA CanStep == ASSUME NEW k \in Nat, NEW p \in Node PROVE Clocks(k) # {} /\ Can(p) => ENABLED <<Step(p)>>_vars
<1> DEFINE P == Clocks(k) # {} /\ Can(p)
<1>1. ASSUME P, NEW rec \in Arriving(net, p)
      PROVE  \/ status[p] = "asleep" /\ DOMAIN rec = {}
             \/ (\E q : q \in Captor(p, rec)) \/ \E q : q \in From(rec, "Leader")
             \/ /\ status[p] \in {"candidate", "passive"}
                /\ Asked(level[p] + 1) < N - 1 \/ Asked(level[p] + 1) = N - 1
  <2> PICK r \in Clocks(k) : General(r)
    BY <1>1 DEF Clocks
  <2>1. PICK w, s : w \in Node /\ Champion(r, w, k) /\ Turn(r, s, p, rec)
    BY Arrival DEF Clocks
  <2>2. status[p] \in {"asleep", "candidate", "passive"} /\ Asked(level[p] + 1) \in 0..(N - 1) /\ N \in Nat
    BY <1>1, <2>1, Arithmetic DEF Numbers, General, Types, Nodes, Champion, Leads, Tells, Can
  <2>3. ASSUME status[p] = "asleep", From(rec, "Capture") # {} PROVE \E q : q \in Captor(p, rec)
    <3>1. PICK F \in SUBSET Node : F = From(rec, "Capture") /\ IsFiniteSet(F)
      BY <2>1, FiniteNode, From(rec, "Capture") \in SUBSET Node, FS_Subset DEF Turn, From
    <3>2. PICK f, g : f = [q \in F |-> rec[q].level] /\ g = [q \in F |-> rec[q].id]
      OBVIOUS
    <3>3. F # {} /\ \A q \in F : f[q] \in Nat /\ g[q] \in Nat
      BY <2>1, <2>3, <3>1, <3>2 DEF Turn, From
    <3>4. PICK q \in F : \A y \in F : f[y] < f[q] \/ (f[y] = f[q] /\ g[y] =< g[q])
      BY <3>1, <3>3, Highest
    <3> QED
      BY <2>3, <3>1, <3>2, <3>3, <3>4, q \in Captor(p, rec) DEF Captor, Beats
  <2>4. status[p] = "asleep" => \A q \in DOMAIN rec : q \in From(rec, "Capture") \/ q \in From(rec, "Leader")
    BY <2>1 DEF General, Traffic, Turn, From, Awake
  <2> QED
    BY <2>2, <2>3, <2>4
<1>2. P => ENABLED (P /\ Step(p))
  BY <1>1, ExpandENABLED DEF Can, Step, Start, Sleep, Join, Rest, GiveUp, Ask, Win, ReceiveLeader
<1> QED
  BY <1>2, Ticking, P /\ Step(p) => <<Step(p)>>_vars, ENABLEDaxioms

\* Of the nodes that do not know the leader, the one in the earliest round need not wait.
LEMMA NeverStuck == ASSUME NEW k \in Nat PROVE Clocks(k) # {} /\ (\A p \in Node : ~ Can(p)) => EveryoneKnows
<1> SUFFICES ASSUME NEW r \in [Node -> Nat], NEW w \in Node, General(r), Champion(r, w, k), ~ EveryoneKnows
             PROVE  \E p \in Node : Can(p)
  BY DEF Clocks
<1>1. PICK U \in SUBSET Node : U = {p \in Node : leader[p] = NONE} /\ U # {} /\ \A p \in U : r[p] \in Nat
  BY DEF EveryoneKnows
<1>2. PICK p \in U : \A q \in U : r[p] =< r[q]
  BY <1>1, Lowest
<1>3. p \in Node /\ \A q \in Node : r[q] >= r[p]
  BY <1>1, <1>2 DEF Champion, Tells
<1> QED
  BY <1>1, <1>3, Arriving(net, p) # {}, NeedNotWait DEF General, Can

\* The counts are the rank, and count upwards: none exceeds that of the champion by more than one.
LEMMA ComesToRest == ASSUME NEW k \in Nat PROVE Spec /\ <>(Clocks(k) # {}) => <>[](Clocks(k) # {}) /\ <>[][FALSE]_vars
<1> DEFINE C == Clocks(k)
           K == k + 2 * N + 1
<1>1. C # {} /\ [Next]_vars => (C # {})' /\ [\A f \in C : \E g \in C' : Exceeds(Node, g, f)]_vars /\ [vars' # vars]_C
  <2>1. UNCHANGED vars => UNCHANGED C
    BY Resting DEF Clocks
  <2> QED
    BY <2>1, Ticking DEF Next
<1>2. C \subseteq [Node -> 0..K]
  BY Sizes, RoundsAreClose, \A r \in C : \A p \in Node : r[p] =< K DEF Clocks, General, Types, Champion, Leads
<1>3. /\ <>[](C \subseteq [Node -> 0..K] /\ C # {}) /\ <>[][\A f \in C : \E g \in C' : Exceeds(Node, g, f)]_vars
      /\ <>[][vars' # vars]_C
      => <>[][FALSE]_vars
  BY Sizes, K \in Nat, FiniteNode, CountsRunOut
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF Spec

AtRest_Helpful == \E p \in Node : Can(p) /\ Step(p)

LEMMA AtRest == \A k \in Nat : FairSpec /\ <>[](Clocks(k) # {}) /\ <>[][FALSE]_vars => []<>EveryoneKnows
  BY CanStep, NeverStuck DEF Can, vars

LEMMA Finishes == ASSUME NEW k \in Nat PROVE FairSpec => (Clocks(k) # {} ~> EveryoneKnows)
<1>1. /\ Spec /\ <>(Clocks(k) # {}) => <>[](Clocks(k) # {}) /\ <>[][FALSE]_vars
      /\ FairSpec /\ <>[](Clocks(k) # {}) /\ <>[][FALSE]_vars => []<>EveryoneKnows
  BY ComesToRest, AtRest
<1> QED
  BY <1>1, PTL DEF FairSpec

THEOREM Terminates == FairSpec => EveryoneLearns
<1> DEFINE P(k) == Clocks(k) # {}
<1>1. FairSpec => ((\E k \in Nat : P(k)) ~> EveryoneKnows)
  BY Finishes, LeadsToCases
<1> QED
  BY <1>1, StartedWith, AlwaysInv, PTL DEF FairSpec, EveryoneLearns
=============================================================================
