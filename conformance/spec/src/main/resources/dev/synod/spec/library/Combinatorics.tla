---------------------------- MODULE Combinatorics ---------------------------
EXTENDS Naturals

factorial[k \in Nat] == IF k < 2 THEN 1 ELSE factorial[k - 1] * k
\* The binomial coefficient.
choose(n, k) ==
  LET fewer == IF 2 * k > n THEN n - k ELSE k
      upTo[j \in 0..fewer] == IF j = 0 THEN 1 ELSE (upTo[j - 1] * ((n - j) + 1)) \div j
  IN  IF k > n THEN 0 ELSE upTo[fewer]
=============================================================================
