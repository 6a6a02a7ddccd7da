----------------------------- MODULE Statistics -----------------------------
EXTENDS Naturals

\* Whether observed counts fit expected ones by the chi-squared test; significance is a decimal number in a string.
\* It has no definition in TLA+.
ChiSquare(expected, observed, significance) == CHOOSE fits : fits \in BOOLEAN
=============================================================================
