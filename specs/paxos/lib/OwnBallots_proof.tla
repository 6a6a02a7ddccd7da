-------------------------- MODULE OwnBallots_proof --------------------------
(***************************************************************************)
(* Every node can outbid every ballot: it owns a higher one.               *)
(***************************************************************************)
EXTENDS Ballots

LEMMA Remainder == ASSUME NEW n \in Nat, NEW q \in Nat, NEW s \in 0..(n - 1) PROVE (q * n + s) % n = s
<1> DEFINE b == q * n + s
<1>1. PICK d \in Int, r \in 0..(n - 1) : b = d * n + r /\ r = b % n
  <2>1. b \in Int /\ n > 0
    OBVIOUS
  <2> HIDE DEF b
  <2>2. b \div n \in Int /\ b % n \in 0..(n - 1) /\ b = (b \div n) * n + (b % n)
    BY <2>1
  <2> QED
    BY <2>2
<1>2. (d < q => d * n + n =< q * n) /\ (q < d => q * n + n =< d * n)
  OBVIOUS
<1> QED
  BY <1>1, <1>2

THEOREM OwnsAHigherBallot ==
  ASSUME NEW S, NEW n \in Nat, NEW seat \in [S -> 0..(n - 1)], \A p, q \in S : seat[p] = seat[q] => p = q,
         NEW p \in S, NEW x \in Int
  PROVE  \E b \in Nat : b > x /\ OwnerAt(seat, n, b) = p
<1>1. PICK q \in Nat : q > x
  BY x >= 0 => x + 1 \in Nat, 0 \in Nat
<1>2. PICK s \in 0..(n - 1) : s = seat[p]
  OBVIOUS
<1> DEFINE b == q * n + s
<1>3. b \in Nat /\ b >= q
  OBVIOUS
<1>4. b % n = s
  BY Remainder
<1> HIDE DEF b
<1>5. OwnerAt(seat, n, b) = p
  BY <1>2, <1>4 DEF OwnerAt
<1> QED
  BY <1>1, <1>3, <1>5

\* Of any n numbers in a row, it owns one.
THEOREM OwnsOneOfTheNext ==
  ASSUME NEW S, NEW n \in Nat, NEW seat \in [S -> 0..(n - 1)], \A p, q \in S : seat[p] = seat[q] => p = q,
         NEW p \in S, NEW x \in Int, x >= -1
  PROVE  \E b \in (x + 1)..(x + n) : OwnerAt(seat, n, b) = p
<1>1. PICK s \in 0..(n - 1) : s = seat[p]
  OBVIOUS
<1>2. PICK d \in Nat, r \in 0..(n - 1) : x + 1 = d * n + r
  BY (x + 1) \div n \in Nat, (x + 1) % n \in 0..(n - 1), x + 1 = ((x + 1) \div n) * n + ((x + 1) % n)
<1>3. PICK q \in {d, d + 1} : q * n + s \in (x + 1)..(x + n)
  BY <1>2, (d + 1) * n = d * n + n
<1>4. (q * n + s) % n = s
  BY Remainder
<1> QED
  BY <1>1, <1>3, <1>4 DEF OwnerAt
=============================================================================
