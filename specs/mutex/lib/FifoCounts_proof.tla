-------------------------- MODULE FifoCounts_proof --------------------------
(***************************************************************************)
(* What the operators of FifoNetwork do to the number of messages of each  *)
(* type. A proof that does not depend on the order of messages can cite    *)
(* these lemmas and need not mention sequences.                            *)
(***************************************************************************)
EXTENDS FifoNetwork, FiniteSetTheorems, TLAPS

One(condition) == IF condition THEN 1 ELSE 0

Positions(s, t) == {i \in 1..Len(s) : s[i].type = t}
CountIn(s, t)   == Cardinality(Positions(s, t))

LEMMA FinitePositions == ASSUME NEW M, NEW s \in Seq(M), NEW t PROVE IsFiniteSet(Positions(s, t))
<1>1. IsFiniteSet(1..Len(s)) /\ Positions(s, t) \in SUBSET (1..Len(s))
  BY FS_Interval DEF Positions
<1> QED
  BY <1>1, FS_Subset

LEMMA CountInType ==
  ASSUME NEW M, NEW s \in Seq(M), NEW t
  PROVE  CountIn(s, t) \in Nat /\ (CountIn(s, t) = 0 <=> \A i \in 1..Len(s) : s[i].type # t)
<1>1. CountIn(s, t) \in Nat /\ (CountIn(s, t) = 0 <=> Positions(s, t) = {})
  BY FinitePositions, FS_CardinalityType, FS_EmptySet DEF CountIn
<1> QED
  BY <1>1 DEF Positions

LEMMA CountInAppend ==
  ASSUME NEW M, NEW s \in Seq(M), NEW m \in M, NEW t
  PROVE  CountIn(Append(s, m), t) = CountIn(s, t) + One(t = m.type)
<1> DEFINE P == Positions(s, t)
<1>1. /\ t = m.type => Positions(Append(s, m), t) = P \cup {Len(s) + 1}
      /\ t # m.type => Positions(Append(s, m), t) = P
      /\ Len(s) + 1 \notin P
  BY DEF Positions
<1>2. IsFiniteSet(P) /\ Cardinality(P) \in Nat
  BY FinitePositions, FS_CardinalityType
<1> QED
  BY <1>1, <1>2, FS_AddElement DEF CountIn, One

LEMMA CountInTail ==
  ASSUME NEW M, NEW s \in Seq(M), s # << >>, NEW t
  PROVE  CountIn(Tail(s), t) = CountIn(s, t) - One(t = Head(s).type)
<1> DEFINE P == Positions(s, t)
           T == Positions(Tail(s), t)
           f == [i \in T |-> i + 1]
<1>1. IsFiniteSet(P) /\ IsFiniteSet(T) /\ Cardinality(P) \in Nat
  BY Tail(s) \in Seq(M), FinitePositions, FS_CardinalityType
<1>2. f \in Bijection(T, P \ {1})
  <2>1. f \in [T -> P \ {1}] /\ \A i, j \in T : f[i] = f[j] => i = j
    BY DEF Positions
  <2>2. ASSUME NEW j \in P \ {1} PROVE \E i \in T : f[i] = j
    BY j - 1 \in T, f[j - 1] = j DEF Positions
  <2> HIDE DEF f
  <2> QED
    BY <2>1, <2>2 DEF Bijection, Injection, Surjection, IsInjective
<1>3. Cardinality(P \ {1}) = Cardinality(T)
  BY <1>1, <1>2, FS_Bijection DEF ExistsBijection
<1>4. 1 \in P <=> t = Head(s).type
  BY DEF Positions
<1> QED
  BY <1>1, <1>3, <1>4, FS_RemoveElement DEF CountIn, One

-----------------------------------------------------------------------------
\* The network c has a channel for each edge of E, with messages from M.
IsNetwork(c, E, M) == c \in [E -> Seq(M)]

\* The number of messages of type t on the way from a to b.
Count(c, a, b, t) == IF <<a, b>> \in DOMAIN c THEN CountIn(c[<<a, b>>], t) ELSE 0

LEMMA CountType ==
  ASSUME NEW c, NEW E, NEW M, IsNetwork(c, E, M)
  PROVE  /\ \A a, b, t : Count(c, a, b, t) \in Nat
         /\ \A a, b : \A m \in UnderWay(c, a, b) : Count(c, a, b, m.type) > 0
<1>1. \A e \in E : c[e] \in Seq(M)
  BY DEF IsNetwork
<1> QED
  BY <1>1, CountInType DEF IsNetwork, Count, UnderWay

LEMMA CountAtFirst ==
  ASSUME NEW E, NEW M
  PROVE  /\ IsNetwork(NoMessages(E), E, M)
         /\ \A a, b, t : Count(NoMessages(E), a, b, t) = 0
         /\ \A a, b : UnderWay(NoMessages(E), a, b) = {}
<1>1. \A t : CountIn(<< >>, t) = 0
  BY << >> \in Seq(M), CountInType
<1> QED
  BY <1>1 DEF IsNetwork, Count, NoMessages, UnderWay

\* The network d is c after p has sent m to each of Q.
Adds(c, d, p, Q, m) ==
  /\ \A a, b, t : Count(d, a, b, t) = Count(c, a, b, t) + One(a = p /\ b \in Q /\ t = m.type)
  /\ \A a, b : \A x \in UnderWay(d, a, b) : x \in UnderWay(c, a, b) \/ (a = p /\ b \in Q /\ x = m)

LEMMA Appending ==
  ASSUME NEW c, NEW d, NEW E, NEW M, IsNetwork(c, E, M), IsNetwork(d, E, M), NEW p, NEW Q, NEW m \in M,
         \A q \in Q : <<p, q>> \in E,
         \A a, b : <<a, b>> \in E =>
           d[<<a, b>>] = IF a = p /\ b \in Q THEN Append(c[<<a, b>>], m) ELSE c[<<a, b>>]
  PROVE  Adds(c, d, p, Q, m)
<1>1. ASSUME NEW a, NEW b, NEW t
      PROVE  Count(d, a, b, t) = Count(c, a, b, t) + One(a = p /\ b \in Q /\ t = m.type)
  <2>1. Count(c, a, b, t) \in Nat
    BY CountType
  <2>2. <<a, b>> \in E => CountIn(Append(c[<<a, b>>], m), t) = CountIn(c[<<a, b>>], t) + One(t = m.type)
    BY CountInAppend DEF IsNetwork
  <2> QED
    BY <2>1, <2>2 DEF Count, One, IsNetwork
<1> QED
  BY <1>1 DEF Adds, UnderWay, IsNetwork

LEMMA CountSentToAll ==
  ASSUME NEW c, NEW E, NEW M, IsNetwork(c, E, M), NEW p, NEW Q, \A q \in Q : <<p, q>> \in E, NEW m \in M
  PROVE  IsNetwork(SentToAll(c, p, Q, m), E, M) /\ Adds(c, SentToAll(c, p, Q, m), p, Q, m)
<1>1. /\ IsNetwork(SentToAll(c, p, Q, m), E, M)
      /\ \A a, b : <<a, b>> \in E =>
           SentToAll(c, p, Q, m)[<<a, b>>] = IF a = p /\ b \in Q THEN Append(c[<<a, b>>], m) ELSE c[<<a, b>>]
  BY DEF IsNetwork, SentToAll
<1> QED
  BY <1>1, Appending

LEMMA CountSent ==
  ASSUME NEW c, NEW E, NEW M, IsNetwork(c, E, M), NEW p, NEW q, <<p, q>> \in E, NEW m \in M
  PROVE  IsNetwork(Sent(c, p, q, m), E, M) /\ Adds(c, Sent(c, p, q, m), p, {q}, m)
<1>1. /\ IsNetwork(Sent(c, p, q, m), E, M)
      /\ \A a, b : <<a, b>> \in E =>
           Sent(c, p, q, m)[<<a, b>>] = IF a = p /\ b \in {q} THEN Append(c[<<a, b>>], m) ELSE c[<<a, b>>]
  BY DEF IsNetwork, Sent
<1> QED
  BY <1>1, Appending

\* The network d is c after p has received m from q.
Removes(c, d, q, p, m) ==
  /\ m \in UnderWay(c, q, p) /\ Count(c, q, p, m.type) > 0
  /\ \A a, b, t : Count(d, a, b, t) = Count(c, a, b, t) - One(a = q /\ b = p /\ t = m.type)
  /\ \A a, b : \A x \in UnderWay(d, a, b) : x \in UnderWay(c, a, b)

LEMMA CountReceived ==
  ASSUME NEW c, NEW E, NEW M, IsNetwork(c, E, M), NEW q, NEW p, NEW m \in Arriving(c, q, p)
  PROVE  /\ <<q, p>> \in E /\ m \in M
         /\ IsNetwork(Received(c, q, p, m), E, M) /\ Removes(c, Received(c, q, p, m), q, p, m)
<1> DEFINE s == c[<<q, p>>]
           d == Received(c, q, p, m)
<1>1. <<q, p>> \in E /\ s \in Seq(M) /\ s # << >> /\ m = Head(s) /\ m \in M /\ 1 \in DOMAIN s /\ m = s[1]
  BY DEF IsNetwork, Arriving
<1>2. IsNetwork(d, E, M) /\ m \in UnderWay(c, q, p)
  BY <1>1 DEF IsNetwork, Received, UnderWay
<1>3. ASSUME NEW a, NEW b, NEW t
      PROVE  Count(d, a, b, t) = Count(c, a, b, t) - One(a = q /\ b = p /\ t = m.type)
  <2>1. Count(c, a, b, t) \in Nat /\ CountIn(Tail(s), t) = CountIn(s, t) - One(t = m.type)
    BY <1>1, CountType, CountInTail
  <2> QED
    BY <1>1, <2>1 DEF Count, One, IsNetwork, Received
<1>4. \A a, b : \A x \in UnderWay(d, a, b) : x \in UnderWay(c, a, b)
  <2>1. \A i \in DOMAIN Tail(s) : i + 1 \in DOMAIN s /\ Tail(s)[i] = s[i + 1]
    BY <1>1
  <2> QED
    BY <2>1 DEF IsNetwork, Received, UnderWay
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, CountType DEF Removes
=============================================================================
