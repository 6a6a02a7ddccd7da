------------------------ MODULE ReliableNetwork_proof -----------------------
(***************************************************************************)
(* What the operators of ReliableNetwork do to the number of copies of a   *)
(* message. A proof that cites these lemmas need not mention bags.         *)
(***************************************************************************)
EXTENDS ReliableNetwork, Integers, TLAPS

\* The network c has a channel for each edge of E.
IsNetwork(c, E) ==
  /\ c = [e \in E |-> c[e]]
  /\ \A e \in E : \A m \in DOMAIN c[e] : c[e][m] \in Nat \ {0}

\* The number of copies of m on the way from q to p.
Count(c, q, p, m) == IF m \in Arriving(c, q, p) THEN c[<<q, p>>][m] ELSE 0

One(condition) == IF condition THEN 1 ELSE 0

LEMMA CountType ==
  ASSUME NEW c, NEW E, IsNetwork(c, E)
  PROVE  /\ \A q, p, m : Count(c, q, p, m) \in Nat /\ (Count(c, q, p, m) > 0 => <<q, p>> \in E)
         /\ \A q, p, m : m \in Arriving(c, q, p) <=> Count(c, q, p, m) > 0
  BY DEF IsNetwork, Count, Arriving, BagToSet

LEMMA CountAtFirst ==
  ASSUME NEW E
  PROVE  IsNetwork(NoMessages(E), E) /\ \A q, p, m : Count(NoMessages(E), q, p, m) = 0
  BY DEF IsNetwork, Count, Arriving, BagToSet, NoMessages, EmptyBag, SetToBag

LEMMA CountSent ==
  ASSUME NEW c, NEW E, IsNetwork(c, E), NEW p, NEW q, <<p, q>> \in E, NEW m
  PROVE  /\ IsNetwork(Sent(c, p, q, m), E)
         /\ \A a, b, x : Count(Sent(c, p, q, m), a, b, x)
                           = Count(c, a, b, x) + One(a = p /\ b = q /\ x = m)
  BY DEF IsNetwork, Count, Arriving, BagToSet, Sent, SetToBag, (+), One

LEMMA CountSentToAll ==
  ASSUME NEW c, NEW E, IsNetwork(c, E), NEW p, NEW Q, \A q \in Q : <<p, q>> \in E, NEW m
  PROVE  /\ IsNetwork(SentToAll(c, p, Q, m), E)
         /\ \A a, b, x : Count(SentToAll(c, p, Q, m), a, b, x)
                           = Count(c, a, b, x) + One(a = p /\ b \in Q /\ x = m)
  BY DEF IsNetwork, Count, Arriving, BagToSet, SentToAll, SetToBag, (+), One

LEMMA CountReceived ==
  ASSUME NEW c, NEW E, IsNetwork(c, E), NEW q, NEW p, NEW m \in Arriving(c, q, p)
  PROVE  /\ IsNetwork(Received(c, q, p, m), E)
         /\ \A a, b, x : Count(Received(c, q, p, m), a, b, x)
                           = Count(c, a, b, x) - One(a = q /\ b = p /\ x = m)
  BY DEF IsNetwork, Count, Arriving, BagToSet, Received, SetToBag, (-), One
=============================================================================
