------------------------------ MODULE Apalache ------------------------------
(* The operators of the Apalache model checker, with the meanings that they have outside it. *)
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences

\* Hints
lhs := rhs == lhs = rhs
Skolem(formula) == formula
Expand(A) == A
ConstCardinality(formula) == formula

Guess(A) == CHOOSE a \in A : TRUE
\* Any value of bounded size. Only Apalache can evaluate it.
Gen(size) == CHOOSE value : TRUE

\* The function of a set of pairs.
SetAsFun(Pairs) == [a \in {pair[1] : pair \in Pairs} |-> (CHOOSE pair \in Pairs : pair[1] = a)[2]]
MkSeq(len, At(_)) == SubSeq([k \in 1..len |-> At(k)], 1, len)
FunAsSeq(F, len, capacity) == MkSeq(IF len < capacity THEN len ELSE capacity, LAMBDA k : F[k])

\* Folds by Op(accumulated, element).
ApaFoldSeqLeft(Op(_, _), start, p) ==
  LET upTo[k \in 0..Len(p)] == IF k = 0 THEN start ELSE Op(upTo[k - 1], p[k]) IN upTo[Len(p)]
ApaFoldSet(Op(_, _), start, A) ==
  LET list[Rest \in SUBSET A] == IF Rest = {} THEN <<>> ELSE LET a == CHOOSE e \in Rest : TRUE IN <<a>> \o list[Rest \ {a}]
  IN  ApaFoldSeqLeft(Op, start, list[A])
\* Op(... Op(Op(start, 1), 2) ..., times)
Repeat(Op(_, _), times, start) == ApaFoldSeqLeft(Op, start, [k \in 1..times |-> k])
=============================================================================
