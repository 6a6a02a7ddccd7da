----------------------------- MODULE Statistics -----------------------------
EXTENDS Naturals

\* Stands for a value that the tools compute from the operator's name and arguments.
LOCAL Unspecified(call) == (CHOOSE answer : answer.call = call).value

\* Whether observed counts fit expected ones by the chi-squared test; significance is a decimal number in a string.
\* It has no definition in TLA+.
ChiSquare(expected, observed, significance) == Unspecified(<<"ChiSquare", expected, observed, significance>>)
=============================================================================
