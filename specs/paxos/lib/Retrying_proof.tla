--------------------------- MODULE Retrying_proof ---------------------------
(***************************************************************************)
(* A proposer that is left alone needs only finitely many attempts.        *)
(*                                                                         *)
(* Its attempts have rising numbers r. A cap is a number above which an    *)
(* attempt cannot fail, because it outbids all that the others have left   *)
(* behind. If there is a cap, and caps remain caps, then r stops rising.   *)
(***************************************************************************)
EXTENDS Settling_proof

LEMMA UpperBound ==
  ASSUME NEW S, IsFiniteSet(S), NEW f \in [S -> Int] PROVE \E k \in Nat : \A x \in S : f[x] =< k
<1> DEFINE P(T) == \E k \in Nat : \A x \in T : f[x] =< k
<1>1. P({})
  BY 0 \in Nat
<1>2. ASSUME NEW T \in SUBSET S, NEW y \in S, P(T) PROVE P(T \cup {y})
  <2>1. PICK k \in Nat : \A x \in T : f[x] =< k
    BY <1>2
  <2>2. PICK j \in {k, f[y]} : j >= k /\ j >= f[y]
    OBVIOUS
  <2> QED
    BY <2>1, <2>2, j \in Nat
<1>3. P(S)
  <2> HIDE DEF P
  <2> QED
    BY <1>1, <1>2, FS_Induction
<1> QED
  BY <1>3

LEMMA Least ==
  ASSUME NEW S, IsFiniteSet(S), NEW f, NEW T \in SUBSET S, T # {}, \A x \in S : f[x] \in Int
  PROVE  \E x \in T : \A y \in T : f[x] =< f[y]
<1>1. IsFiniteSet({f[x] : x \in T}) /\ {f[x] : x \in T} \subseteq Int /\ {f[x] : x \in T} # {}
  BY FS_Subset, FS_Image
<1>2. \E n \in {f[x] : x \in T} : \A k \in {f[x] : x \in T} : n =< k
  BY <1>1
<1> QED
  BY <1>2

THEOREM RetriesEnd ==
  ASSUME NEW STATE r, NEW STATE caps
  PROVE  /\ <>[](r \in Int) /\ <>[](\E k \in Nat : k \in caps)
         /\ <>[][caps \subseteq caps']_caps
         /\ <>[][r < r' /\ \A k \in caps : r =< k]_r
         => <>[][FALSE]_r
<1> DEFINE Rises == r < r' /\ \A k \in caps : r =< k
           Claim == [](r \in Int) /\ [][caps \subseteq caps']_caps /\ [][Rises]_r => <>[][FALSE]_r
<1>1. ASSUME NEW k \in Nat PROVE k \in caps => Claim
  <2> DEFINE left == IF r > k THEN 0 ELSE k + 1 - r
  <2>1. <>[](left \in Nat) /\ <>[][left' < left]_left => <>[][FALSE]_left
    BY NumberSettles
  <2>2. r \in Int => left \in Nat
    OBVIOUS
  <2>3. k \in caps /\ [caps \subseteq caps']_caps => (k \in caps)'
    OBVIOUS
  <2>4. k \in caps /\ r \in Int /\ (r \in Int)' /\ [Rises]_r => [left' < left]_left /\ (UNCHANGED left => UNCHANGED r)
    OBVIOUS
  <2> QED
    BY <2>1, <2>2, <2>3, <2>4, PTL
<1>2. (\E k \in Nat : k \in caps) => Claim
  <2> HIDE DEF Claim
  <2> QED
    BY <1>1
<1> QED
  BY <1>2, PTL
=============================================================================
