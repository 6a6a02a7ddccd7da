---------------------------- MODULE Combinatorics ---------------------------
EXTENDS Naturals

factorial[k \in Nat] == IF k < 2 THEN 1 ELSE factorial[k - 1] * k
\* The binomial coefficient.
choose(n, k) ==
  LET fewer == IF 2 * k > n THEN n - k ELSE k
      \* (a * b) \div c, without the product, which may overflow although the result does not.
      scaled(a, b, c) == (a \div c) * b + (((a % c) * b) \div c)
      upTo[j \in 0..fewer] == IF j = 0 THEN 1 ELSE scaled(upTo[j - 1], (n - j) + 1, j)
  IN  IF k > n THEN 0 ELSE upTo[fewer]
=============================================================================
