------------------------- MODULE WaitForGraph_proof -------------------------
(***************************************************************************)
(* Lemmas for the proofs of the deadlock detectors.                        *)
(*                                                                         *)
(* Two relations replace the sequences of the network: a message is in a   *)
(* channel, and one message is ahead of another. A message that is ahead   *)
(* of itself is there twice. In these terms, a request is in exactly one   *)
(* place until its answer arrives. The last part is about trees of parent  *)
(* pointers.                                                               *)
(***************************************************************************)
EXTENDS WaitForGraph, FiniteSetTheorems, TLAPS

\* The specifications leave this implicit.
ASSUME FiniteProcess == IsFiniteSet(Process)

LEMMA Sizes ==
  ASSUME NEW S \in SUBSET Process
  PROVE  IsFiniteSet(S) /\ Cardinality(S) \in Nat /\ (Cardinality(S) = 0 <=> S = {})
  BY FiniteProcess, FS_Subset, FS_CardinalityType, FS_EmptySet

Links == {<<p, q>> \in Process \X Process : p # q}
Message == [type : STRING] \cup [type : STRING, initiator : Process, number : Nat]
Network(c) == c \in [Links -> Seq(Message)]

Has(c, a, b, x) == <<a, b>> \in Links /\ \E i \in 1..Len(c[<<a, b>>]) : c[<<a, b>>][i] = x
Ahead(c, a, b, x, y) ==
  <<a, b>> \in Links /\ \E i, j \in 1..Len(c[<<a, b>>]) : i < j /\ c[<<a, b>>][i] = x /\ c[<<a, b>>][j] = y

LEMMA AheadHas == \A c, a, b, x, y : Ahead(c, a, b, x, y) => Has(c, a, b, x) /\ Has(c, a, b, y)
  BY DEF Ahead, Has

LEMMA Ends == \A c, a, b, x : Has(c, a, b, x) => a \in Process /\ b \in Process /\ a # b
  BY DEF Has, Links

LEMMA WhiteEdges == Network(chan) => \A a, b : IsWhite(a, b) <=> Has(chan, b, a, Granted)
  BY DEF Network, IsWhite, UnderWay, Has

\* Network d is c after p has sent m to all of Q.
Adds(c, d, p, Q, m) ==
  /\ Network(d)
  /\ \A a, b, x : Has(d, a, b, x) <=> Has(c, a, b, x) \/ (a = p /\ b \in Q /\ x = m)
  /\ \A a, b, x, y :
       Ahead(d, a, b, x, y) => Ahead(c, a, b, x, y) \/ (a = p /\ b \in Q /\ y = m /\ Has(c, a, b, x))

\* Network d is c after p has received m from q.
Takes(c, d, q, p, m) ==
  /\ Network(d) /\ Has(c, q, p, m) /\ p # q
  /\ \A a, b, x : Has(d, a, b, x) => Has(c, a, b, x) /\ (a = q /\ b = p => Ahead(c, q, p, m, x))
  /\ \A a, b, x : Has(c, a, b, x) => Has(d, a, b, x) \/ (a = q /\ b = p /\ x = m)
  /\ \A a, b, x, y : Ahead(d, a, b, x, y) => Ahead(c, a, b, x, y)

LEMMA SendingToAll ==
  ASSUME NEW c, Network(c), NEW p \in Process, NEW Q, Q \subseteq Process \ {p}, NEW m \in Message
  PROVE  Adds(c, SentToAll(c, p, Q, m), p, Q, m)
<1> DEFINE d == SentToAll(c, p, Q, m)
<1>1. /\ Network(d) /\ \A b \in Q : <<p, b>> \in Links
      /\ \A a, b : <<a, b>> \in Links =>
           d[<<a, b>>] = IF a = p /\ b \in Q THEN Append(c[<<a, b>>], m) ELSE c[<<a, b>>]
  BY DEF Network, SentToAll, Links
<1>2. ASSUME NEW b \in Q, NEW x
      PROVE  /\ Has(d, p, b, x) <=> Has(c, p, b, x) \/ x = m
             /\ \A y : Ahead(d, p, b, x, y) => Ahead(c, p, b, x, y) \/ (y = m /\ Has(c, p, b, x))
  <2> DEFINE s == c[<<p, b>>]
             t == d[<<p, b>>]
  <2>1. /\ <<p, b>> \in Links /\ Len(s) \in Nat /\ Len(t) = Len(s) + 1 /\ t[Len(t)] = m
        /\ \A i \in 1..Len(s) : t[i] = s[i]
    BY <1>1 DEF Network
  <2> QED
    BY <2>1 DEF Has, Ahead
<1>3. ASSUME NEW a, NEW b, a # p \/ b \notin Q
      PROVE  /\ \A x : Has(d, a, b, x) <=> Has(c, a, b, x)
             /\ \A x, y : Ahead(d, a, b, x, y) => Ahead(c, a, b, x, y)
  BY <1>1, <1>3 DEF Has, Ahead
<1> QED
  BY <1>1, <1>2, <1>3 DEF Adds

LEMMA Sending ==
  ASSUME NEW c, Network(c), NEW p \in Process, NEW q \in Process, p # q, NEW m \in Message
  PROVE  Adds(c, Sent(c, p, q, m), p, {q}, m)
<1>1. Sent(c, p, q, m) = SentToAll(c, p, {q}, m)
  BY DEF Sent, SentToAll, Network, Links
<1> QED
  BY <1>1, SendingToAll

LEMMA Silence == ASSUME NEW c, Network(c), NEW p, NEW m PROVE Adds(c, c, p, {}, m)
  BY DEF Adds

LEMMA Receiving ==
  ASSUME NEW c, Network(c), NEW p, NEW q, NEW m \in Arriving(c, q, p)
  PROVE  Takes(c, Received(c, q, p, m), q, p, m) /\ m \in Message
<1> DEFINE d == Received(c, q, p, m)
           s == c[<<q, p>>]
           t == d[<<q, p>>]
<1>1. /\ Network(d) /\ <<q, p>> \in Links /\ m \in Message
      /\ Len(t) \in Nat /\ Len(s) = Len(t) + 1 /\ s[1] = m
  BY DEF Network, Received, Arriving
<1>2. \A i \in 1..Len(t) : t[i] = s[i + 1]
  BY DEF Network, Received, Arriving
<1>3. \A i \in 2..Len(s) : s[i] = t[i - 1]
  BY <1>1, <1>2
<1>4. /\ Has(c, q, p, m) /\ \A x : Has(d, q, p, x) => Ahead(c, q, p, m, x)
      /\ \A x, y : Ahead(d, q, p, x, y) => Ahead(c, q, p, x, y)
  BY <1>1, <1>2 DEF Has, Ahead
<1>5. \A x : Has(c, q, p, x) => Has(d, q, p, x) \/ x = m
  BY <1>1, <1>3 DEF Has
<1>6. ASSUME NEW a, NEW b, a # q \/ b # p
      PROVE  /\ \A x : Has(d, a, b, x) <=> Has(c, a, b, x)
             /\ \A x, y : Ahead(d, a, b, x, y) => Ahead(c, a, b, x, y)
  <2>1. <<a, b>> \in Links => d[<<a, b>>] = c[<<a, b>>]
    BY <1>6 DEF Network, Received
  <2> QED
    BY <2>1 DEF Has, Ahead
<1> QED
  BY <1>1, <1>4, <1>5, <1>6, AheadHas, Ends DEF Takes

-----------------------------------------------------------------------------
GraphTypes ==
  /\ need \in [Process -> Nat] /\ awaits \in [Process -> SUBSET Process]
  /\ owes \in [Process -> SUBSET Process] /\ Network(chan)
  /\ \A a \in Process : a \notin awaits[a] /\ a \notin owes[a]

\* An edge has exactly one colour: grey, black or white.
Colours ==
  \A a, b \in Process :
    /\ b \in awaits[a] <=> Has(chan, a, b, AskFor) \/ a \in owes[b] \/ Has(chan, b, a, Granted)
    /\ Has(chan, a, b, AskFor) => a \notin owes[b] /\ ~ Has(chan, b, a, Granted)
    /\ a \in owes[b] => ~ Has(chan, b, a, Granted)
    /\ ~ Ahead(chan, a, b, AskFor, AskFor) /\ ~ Ahead(chan, b, a, Granted, Granted)

GraphInv == GraphTypes /\ Colours

Empty == (\A a, b, x : ~ Has(chan, a, b, x)) /\ (\A a, b, x, y : ~ Ahead(chan, a, b, x, y))

LEMMA FirstGraph ==
  ASSUME NEW E \in SUBSET Links, NEW n \in [Process -> Nat], GraphIs(E, n)
  PROVE  GraphInv /\ Empty /\ need = n /\ \A a \in Process : awaits[a] = {b \in Process : <<a, b>> \in E}
<1>1. Network(chan) /\ Empty
  BY DEF GraphIs, Network, Empty, Has, Ahead, NoMessages, Links
<1>2. \A a \in Process : Neighbours(E, a) = {b \in Process : <<a, b>> \in E} /\ <<a, a>> \notin E
  BY DEF Neighbours, Links
<1> QED
  BY <1>1, <1>2 DEF GraphIs, GraphInv, GraphTypes, Colours, Empty

LEMMA NoGraph == NobodyWaits => GraphInv /\ Empty /\ \A a \in Process : need[a] = 0 /\ awaits[a] = {}
  BY FirstGraph, [p \in Process |-> 0] \in [Process -> Nat] DEF NobodyWaits

LEMMA Basic == AskFor \in Message /\ Granted \in Message /\ AskFor.type = "Request" /\ Granted.type = "Answer"
  BY DEF AskFor, Granted, Message

LEMMA Asking ==
  ASSUME GraphInv, NEW p \in Process, NEW Q \in SUBSET Process, NEW n, Asks(p, Q, n)
  PROVE  GraphInv' /\ Adds(chan, chan', p, Q, AskFor)
<1>1. Adds(chan, chan', p, Q, AskFor) /\ n \in Nat
  BY SendingToAll, Basic, Sizes DEF GraphInv, GraphTypes, Asks
<1> QED
  BY <1>1, Basic DEF GraphInv, GraphTypes, Colours, Asks, Adds

LEMMA Answering ==
  ASSUME GraphInv, NEW p \in Process, NEW q \in Process, Answers(p, q)
  PROVE  GraphInv' /\ Adds(chan, chan', p, {q}, Granted)
<1>1. Adds(chan, chan', p, {q}, Granted)
  BY Sending, Basic DEF GraphInv, GraphTypes, Answers
<1> QED
  BY <1>1, Basic DEF GraphInv, GraphTypes, Colours, Answers, Adds

LEMMA Hearing ==
  ASSUME GraphInv, NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p),
         IsAsked(p, q, m) \/ IsAnswered(p, q, m)
  PROVE  GraphInv' /\ Takes(chan, chan', q, p, m)
<1>1. Takes(chan, chan', q, p, m)
  BY Receiving DEF GraphInv, GraphTypes, IsAsked, IsAnswered
<1>2. CASE IsAsked(p, q, m)
  BY <1>1, <1>2, Basic DEF GraphInv, GraphTypes, Colours, IsAsked, Takes
<1>3. CASE IsAnswered(p, q, m)
  BY <1>1, <1>3, Basic DEF GraphInv, GraphTypes, Colours, IsAnswered, Takes
<1> QED
  BY <1>2, <1>3

\* A step of a detector leaves the graph, the requests and the answers alone.
Observes ==
  /\ UNCHANGED <<need, awaits, owes>> /\ Network(chan')
  /\ \A a, b, y : y = AskFor \/ y = Granted => (Has(chan', a, b, y) <=> Has(chan, a, b, y))
  /\ \A a, b, x, y : (y = AskFor \/ y = Granted) /\ Ahead(chan', a, b, x, y) => Ahead(chan, a, b, x, y)

LEMMA Observing == GraphInv /\ Observes => GraphInv'
  BY DEF GraphInv, GraphTypes, Colours, Observes

-----------------------------------------------------------------------------
\* A call is in at most one of three stages, and only while its sender waits for the reply.
OneStage(sent, served, replied, awaited) ==
  /\ sent \/ served \/ replied => awaited
  /\ ~ (sent /\ served) /\ ~ (sent /\ replied) /\ ~ (served /\ replied)

\* The parent pointers f lead from every member to a root, which is its own parent.
\* The members are the processes that have a process as parent.
Forest(f) ==
  /\ \A a \in Process : f[a] \in Process => f[f[a]] \in Process
  /\ \A S \in SUBSET Process : S # {} /\ (\A a \in S : f[a] \in S) => \E a \in S : f[a] = a

LEMMA Roots == ASSUME NEW f, \A a \in Process : f[a] \in Process => f[a] = a PROVE Forest(f)
  BY DEF Forest

LEMMA Grafting ==
  ASSUME NEW f, Forest(f), NEW g, NEW p \in Process, f[p] \notin Process,
         g[p] \in Process, g[p] = p \/ f[g[p]] \in Process, \A a \in Process \ {p} : g[a] = f[a]
  PROVE  Forest(g)
<1>1. ASSUME NEW S \in SUBSET Process, S # {}, \A a \in S : g[a] \in S \ {a} PROVE FALSE
  <2>1. PICK T \in SUBSET Process : T = S \ {p}
    OBVIOUS
  <2>2. T # {} /\ \A a \in T : f[a] \in T \ {a}
    BY <1>1, <2>1 DEF Forest
  <2> QED
    BY <2>2 DEF Forest
<1>2. \A a \in Process : g[a] \in Process => g[g[a]] \in Process
  BY DEF Forest
<1> QED
  BY ONLY <1>1, <1>2 DEF Forest
=============================================================================
