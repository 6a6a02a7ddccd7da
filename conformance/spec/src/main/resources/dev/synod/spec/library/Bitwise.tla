------------------------------- MODULE Bitwise ------------------------------
(* Operations on the binary digits of natural numbers. *)
LOCAL INSTANCE Integers

LOCAL DigitByDigit(Digit(_, _), j, k) ==
  LET of[a \in Nat, b \in Nat] == IF a = 0 /\ b = 0 THEN 0 ELSE Digit(a % 2, b % 2) + 2 * of[a \div 2, b \div 2]
  IN  of[j, k]

j & k == DigitByDigit(LAMBDA a, b : a * b, j, k)
j | k == DigitByDigit(LAMBDA a, b : IF a + b > 0 THEN 1 ELSE 0, j, k)
j ^^ k == DigitByDigit(LAMBDA a, b : (a + b) % 2, j, k)
\* Inverts the digits up to the highest 1.
Not(k) == DigitByDigit(LAMBDA a, b : 1 - a, k, 0)
\* Undefined for a negative k, where the original's definition and its Java code disagree.
shiftR(k, places) == LET by[j \in 0..places] == IF j = 0 THEN k ELSE by[j - 1] \div 2 IN CASE k >= 0 \/ places = 0 -> by[places]
=============================================================================
