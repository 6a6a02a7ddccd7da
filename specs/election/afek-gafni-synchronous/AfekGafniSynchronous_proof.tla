--------------------- MODULE AfekGafniSynchronous_proof ---------------------
(***************************************************************************)
(* At most one node is elected, for any number of nodes that start in any  *)
(* rounds.                                                                 *)
(*                                                                         *)
(*   synod prove afek-gafni-synchronous                                    *)
(*                                                                         *)
(* A node that accepts a capture is passive for ever. A candidate has at   *)
(* most one Capture or Accept under way for each node of the batch that it *)
(* asked last, and none for other nodes. So if it counts as many Accepts   *)
(* as the batch has nodes, all of them are passive and nothing is left     *)
(* under way. When it wins, all other nodes are passive. The argument      *)
(* needs neither identities nor the numbers of rounds.                     *)
(***************************************************************************)
EXTENDS AfekGafniSynchronous, FiniteSetTheorems, TLAPS

\* The specification leaves this implicit.
ASSUME FiniteNode == IsFiniteSet(Node)

\* A channel has one slot for each round, a set of at most one message.
IsSequence(s) == \E S : s \in Seq(S)
Network(c) ==
  /\ c = [sent |-> c.sent, crashed |-> {}] /\ DOMAIN c.sent = Edges
  /\ \A e \in Edges : IsSequence(c.sent[e])

Carries(slot, t) == slot # {} /\ (CHOOSE m \in slot : TRUE).type = t
Once(s, t) == \E i \in 1..Len(s) : Carries(s[i], t)
Again(s, t) == \E i, j \in 1..Len(s) : i < j /\ Carries(s[i], t) /\ Carries(s[j], t)

\* At least one message of type t, or at least two, are under way from a to b.
Has(a, b, t) == a # b /\ Once(net.sent[<<a, b>>], t)
Twice(a, b, t) == a # b /\ Again(net.sent[<<a, b>>], t)

LEMMA Appending ==
  ASSUME NEW s, IsSequence(s), NEW x
  PROVE  /\ IsSequence(Append(s, x))
         /\ \A t : Once(Append(s, x), t) => Once(s, t) \/ Carries(x, t)
         /\ \A t : Again(Append(s, x), t) => Again(s, t) \/ (Once(s, t) /\ Carries(x, t))
<1>1. PICK S : s \in Seq(S)
  BY DEF IsSequence
<1>2. Append(s, x) \in Seq(S \cup {x})
  BY <1>1
<1> QED
  BY <1>1, <1>2 DEF IsSequence, Once, Again

LEMMA Removing ==
  ASSUME NEW s, IsSequence(s), s # << >>
  PROVE  /\ IsSequence(Tail(s)) /\ \A t : Carries(s[1], t) => Once(s, t)
         /\ \A t : Once(Tail(s), t) => Once(s, t) /\ (Carries(s[1], t) => Again(s, t))
         /\ \A t : Again(Tail(s), t) => Again(s, t)
<1>1. PICK S : s \in Seq(S)
  BY DEF IsSequence
<1>2. /\ Tail(s) \in Seq(S) /\ Len(Tail(s)) \in Nat /\ Len(s) = Len(Tail(s)) + 1
      /\ \A i \in 1..Len(Tail(s)) : Tail(s)[i] = s[i + 1]
  BY <1>1
<1> QED
  BY <1>2 DEF IsSequence, Once, Again

\* Node p receives r and sends a message of type k to each node of Q.
Flow(p, r, Q, k) ==
  /\ Network(net')
  /\ \A a, b \in Node : \A t :
       /\ Has(a, b, t)' => \/ Has(a, b, t) /\ (b = p /\ a \in From(r, t) => Twice(a, b, t))
                           \/ a = p /\ b \in Q /\ t = k
       /\ Twice(a, b, t)' => Twice(a, b, t) \/ (a = p /\ b \in Q /\ t = k /\ Has(a, b, t))

LEMMA Arrival ==
  ASSUME Network(net), NEW p \in Node, NEW r \in Arriving(net, p)
  PROVE  /\ \A a \in Node \ {p} : net.sent[<<a, p>>] # << >>
         /\ \A t : \A a \in From(r, t) : a \in Node \ {p} /\ Carries(net.sent[<<a, p>>][1], t) /\ Has(a, p, t)
<1>1. DOMAIN net.sent = Edges /\ net.crashed = {} /\ \A a \in Node \ {p} : <<a, p>> \in Edges
  BY DEF Network, Edges
<1>2. \A a \in Node \ {p} : net.sent[<<a, p>>] # << >>
  BY <1>1 DEF Arriving
<1>3. \A t : \A a \in From(r, t) : a \in Node \ {p} /\ Carries(net.sent[<<a, p>>][1], t)
  BY <1>1 DEF Arriving, From, Carries, Edges
<1> QED
  BY <1>1, <1>2, <1>3, Removing DEF Has, Network

LEMMA Round ==
  ASSUME Network(net), NEW p \in Node, NEW r \in Arriving(net, p), NEW said, NEW Q, NEW k,
         net' = Sent(Received(net, p), p, said), DOMAIN said = Q,
         \A b \in Q : b \in Node \ {p} /\ said[b].type = k
  PROVE  Flow(p, r, Q, k)
<1> DEFINE Slot(b) == IF b \in Q THEN {said[b]} ELSE {}
           c == Received(net, p)
<1>1. /\ c = [sent |-> c.sent, crashed |-> {}] /\ DOMAIN c.sent = Edges
      /\ \A e \in Edges : c.sent[e] = IF e[2] = p /\ net.sent[e] # << >> THEN Tail(net.sent[e]) ELSE net.sent[e]
  BY DEF Network, Received
<1>2. /\ net' = [sent |-> net'.sent, crashed |-> {}] /\ DOMAIN net'.sent = Edges
      /\ \A e \in Edges : net'.sent[e] = IF e[1] = p THEN Append(c.sent[e], Slot(e[2])) ELSE c.sent[e]
  <2>1. \A b \in Q : <<p, b>> \in Edges
    BY DEF Edges
  <2> QED
    BY <1>1, <2>1 DEF Sent
<1>3. \A b, t : Carries(Slot(b), t) => b \in Q /\ t = k
  BY DEF Carries
<1> HIDE DEF Slot
<1>4. ASSUME NEW a \in Node, NEW b \in Node, a # b
      PROVE  LET s == net.sent[<<a, b>>]
             IN  /\ IsSequence(s) /\ (b = p => s # << >>)
                 /\ net'.sent[<<a, b>>] = IF a = p THEN Append(s, Slot(b)) ELSE IF b = p THEN Tail(s) ELSE s
  BY <1>1, <1>2, <1>4, Arrival DEF Network, Edges
<1>5. \A e \in Edges : IsSequence(net'.sent[e])
  BY <1>4, Appending, Removing DEF Edges
<1>6. Network(net')
  BY <1>2, <1>5 DEF Network
<1> QED
  BY <1>3, <1>4, <1>6, Arrival, Appending, Removing DEF Flow, Has, Twice

-----------------------------------------------------------------------------
\* The nodes that p has asked before level l, and those that it is asking then.
Earlier(p, l) == {Link[p][i] : i \in 1..Asked(l)}
Batch(p, l) == {Link[p][i] : i \in (Asked(l) + 1)..Asked(l + 2)}

LEMMA Counting ==
  ASSUME NEW p \in Node
  PROVE  N \in Nat /\ Asked(0) = 0 /\ \A l \in Nat : Asked(l) \in 0..(N - 1)
<1>1. N \in Nat \ {0}
  BY FiniteNode, FS_CardinalityType, FS_EmptySet DEF N
<1> DEFINE P(k) == 2 ^ k \in Nat \ {0}
<1>2. P(0) /\ \A k \in Nat : P(k) => P(k + 1)
  OBVIOUS
<1>3. \A k \in Nat : P(k)
  <2> HIDE DEF P
  <2> QED
    BY <1>2, NatInduction
<1> QED
  BY <1>1, <1>3 DEF Asked

LEMMA Parity ==
  ASSUME NEW l \in Nat
  PROVE  IF l % 2 = 1 THEN Asked(l - 1) = Asked(l) /\ Asked(l + 2) = Asked(l + 1)
                      ELSE Asked(l + 1) = Asked(l) /\ Asked((l + 1) + 2) = Asked(l + 2)
<1>1. IF l % 2 = 1 THEN (l - 1) \div 2 = l \div 2 /\ (l + 2) \div 2 = (l + 1) \div 2
                   ELSE (l + 1) \div 2 = l \div 2 /\ ((l + 1) + 2) \div 2 = (l + 2) \div 2
  OBVIOUS
<1> QED
  BY <1>1 DEF Asked

LEMMA Asking ==
  ASSUME Network(net), NEW p \in Node, NEW r \in Arriving(net, p), NEW l \in Nat,
         net' = Sent(Received(net, p), p, Asks(p, l))
  PROVE  Flow(p, r, Batch(p, l), "Capture")
<1>1. N \in Nat /\ Asked(l) \in 0..(N - 1) /\ Asked(l + 2) \in 0..(N - 1)
  BY Counting
<1>2. \A i \in 1..(N - 1) : Link[p][i] \in Node \ {p}
  BY LinkAssumption
<1>3. /\ DOMAIN Asks(p, l) = Batch(p, l)
      /\ \A b \in Batch(p, l) : b \in Node \ {p} /\ Asks(p, l)[b].type = "Capture"
  BY <1>1, <1>2 DEF Asks, Batch, Capture
<1> QED
  BY <1>3, Round

Types == status \in [Node -> STRING] /\ level = [a \in Node |-> level[a]]

\* A candidate has made all nodes of its earlier batches passive, and a leader all others.
Progress ==
  \A a \in Node :
    /\ status[a] = "asleep" => level[a] = 0
    /\ status[a] = "candidate" => /\ level[a] \in Nat
                                  /\ \A b \in Node : b \in Earlier(a, level[a]) => status[b] = "passive"
    /\ status[a] = "elected" => \A b \in Node \ {a} : status[b] = "passive"

\* At most one Capture of a or Accept for it is under way, and only for a node b of its batch.
Requests ==
  \A a, b \in Node :
    /\ ~ Twice(a, b, "Capture") /\ ~ Twice(b, a, "Accept")
    /\ Has(b, a, "Accept") => status[b] = "passive" /\ ~ Has(a, b, "Capture")
    /\ Has(a, b, "Capture") \/ Has(b, a, "Accept")
         => status[a] # "asleep" /\ (status[a] = "candidate" => b \in Batch(a, level[a]))

Inv == Network(net) /\ Types /\ Progress /\ Requests

LEMMA AllAccepted ==
  ASSUME Inv, NEW p \in Node, NEW r \in Arriving(net, p), Answered(p), Granted(p, r)
  PROVE  /\ level[p] \in Nat /\ \A b \in Batch(p, level[p]) : b \in From(r, "Accept") /\ Has(b, p, "Accept")
         /\ \A b \in Node : b \in Earlier(p, level[p] + 1) => status[b] = "passive"
<1> DEFINE l == level[p]
           I == (Asked(l) + 1)..Asked(l + 2)
           F == From(r, "Accept")
<1>1. l \in Nat /\ l % 2 = 1 /\ \A b \in Node : b \in Earlier(p, l) => status[b] = "passive"
  BY DEF Inv, Progress, Answered
<1>2. F \in SUBSET Batch(p, l) /\ \A b \in F : Has(b, p, "Accept") /\ status[b] = "passive"
  BY Arrival DEF Inv, Requests, Answered
<1>3. Asked(l - 1) = Asked(l) /\ Asked(l + 2) = Asked(l + 1)
  BY <1>1, Parity
<1>4. Asked(l) \in Nat /\ Asked(l + 2) \in Nat
  BY <1>1, Counting
<1>5. IsFiniteSet(I) /\ Cardinality(I) \in {0, Asked(l + 2) - Asked(l)}
  BY <1>4, FS_Interval
<1>6. IsFiniteSet(Batch(p, l)) /\ Cardinality(Batch(p, l)) <= Cardinality(I)
  BY <1>5, FS_Image DEF Batch
<1>7. F = Batch(p, l)
  BY <1>2, <1>3, <1>4, <1>5, <1>6, FS_Subset, FS_CardinalityType DEF Granted
<1>8. Earlier(p, l + 1) \subseteq Earlier(p, l) \cup Batch(p, l)
  BY <1>3, <1>4 DEF Earlier, Batch
<1> QED
  BY <1>1, <1>2, <1>7, <1>8

LEMMA Stepping == ASSUME Inv, NEW p \in Node, Step(p) PROVE Inv'
<1>0. PICK r \in Arriving(net, p) : \/ Sleep(p, r) \/ Start(p, r) \/ Join(p, r) \/ Rest(p, r)
                                    \/ GiveUp(p, r) \/ Ask(p, r) \/ Win(p, r) \/ ReceiveLeader(p, r)
  BY DEF Step
<1> USE DEF Inv
<1>1. net' = Sent(Received(net, p), p, << >>) => Flow(p, r, {}, "Leader")
  BY Round, DOMAIN << >> = {}
<1>2. CASE Sleep(p, r) \/ ReceiveLeader(p, r) \/ GiveUp(p, r)
  BY <1>1, <1>2 DEF Sleep, ReceiveLeader, GiveUp, Flow, Types, Progress, Requests
<1>3. CASE Rest(p, r)
  <2>1. status[p] = "candidate" => level[p] \in Nat /\ level[p] % 2 # 1
    BY <1>3 DEF Rest, Answered, Progress
  <2>2. ASSUME NEW l \in Nat, l % 2 # 1 PROVE Earlier(p, l + 1) = Earlier(p, l) /\ Batch(p, l + 1) = Batch(p, l)
    BY <2>2, Parity DEF Earlier, Batch
  <2> QED
    BY <1>1, <1>3, <2>1, <2>2 DEF Rest, Flow, Types, Progress, Requests
<1>4. CASE Start(p, r)
  <2>1. Flow(p, r, Batch(p, 0), "Capture") /\ Earlier(p, 0) = {}
    BY <1>4, Asking, Counting DEF Start, Earlier
  <2> QED
    BY <1>4, <2>1 DEF Start, Flow, Types, Progress, Requests
<1>5. CASE Join(p, r)
  <2>1. PICK q \in From(r, "Capture") : net' = Sent(Received(net, p), p, [b \in {q} |-> Accept])
    BY <1>5 DEF Join, Captor
  <2>2. q \in Node \ {p} /\ Has(q, p, "Capture")
    BY Arrival
  <2>3. Flow(p, r, {q}, "Accept")
    BY <2>1, <2>2, Round DEF Accept
  <2> QED
    BY <1>5, <2>2, <2>3 DEF Join, Flow, Types, Progress, Requests
<1>6. CASE Ask(p, r)
  <2>1. Flow(p, r, Batch(p, level[p] + 1), "Capture")
    BY <1>6, Asking DEF Ask, Answered, Progress
  <2> QED
    BY <1>6, <2>1, AllAccepted DEF Ask, Answered, Flow, Types, Progress, Requests
<1>7. CASE Win(p, r)
  <2>1. Flow(p, r, Node \ {p}, "Leader")
    BY <1>7, Round DEF Win, Leader
  <2>2. Earlier(p, level[p] + 1) = Node \ {p}
    BY <1>7, LinkAssumption DEF Win, Earlier
  <2>3. \A b \in Node \ {p} : status[b] = "passive"
    BY <1>7, <2>2, AllAccepted DEF Win
  <2> QED
    BY <1>7, <2>1, <2>3 DEF Win, Answered, Flow, Types, Progress, Requests
<1> QED
  BY <1>0, <1>2, <1>3, <1>4, <1>5, <1>6, <1>7

THEOREM AtMostOneLeader == Spec => []OneLeader
<1>1. Init => Inv
  <2>1. IsSequence(<<{}>>) /\ \A t : ~ Once(<<{}>>, t) /\ ~ Again(<<{}>>, t)
    BY <<{}>> \in Seq({{}}) DEF IsSequence, Once, Again, Carries
  <2> QED
    BY <2>1 DEF Init, Inv, Network, NoMessages, Types, Progress, Requests, Has, Twice, Edges
<1>2. Inv /\ [Next]_vars => Inv'
  <2>1. Inv /\ UNCHANGED vars => Inv'
    BY DEF vars, Inv, Types, Progress, Requests, Has, Twice
  <2> QED
    BY <2>1, Stepping DEF Next
<1>3. Inv => OneLeader
  BY DEF Inv, Progress, OneLeader
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF Spec
=============================================================================
