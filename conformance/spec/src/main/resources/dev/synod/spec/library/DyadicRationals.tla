--------------------------- MODULE DyadicRationals --------------------------
(* Fractions [num, den] whose denominator is a power of two. *)
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC

LOCAL LowestTerms(top, bottom) ==
  LET gcd[a \in Int, b \in Int] == IF b = 0 THEN a ELSE gcd[b, a % b]
      common == gcd[top, bottom]
  IN  [num |-> top \div common, den |-> bottom \div common]

Zero == [num |-> 0, den |-> 1]
One == [num |-> 1, den |-> 1]
IsDyadicRational(q) ==
  LET power[k \in Int] == k = 1 \/ (k > 1 /\ k % 2 = 0 /\ power[k \div 2]) IN power[q.den]
Add(p, q) ==
  LET bottom == IF p.den > q.den THEN p.den ELSE q.den
  IN  IF p = Zero THEN q ELSE LowestTerms(p.num * (bottom \div p.den) + q.num * (bottom \div q.den), bottom)
Half(q) == LowestTerms(q.num, 2 * q.den)
PrettyPrint(q) == IF q \in {Zero, One} THEN ToString(q.num) ELSE ToString(q.num) \o "/" \o ToString(q.den)
=============================================================================
