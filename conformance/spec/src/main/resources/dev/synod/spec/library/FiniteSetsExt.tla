---------------------------- MODULE FiniteSetsExt ---------------------------
(* More operators on finite sets. *)
EXTENDS Integers, FiniteSets, Folds, Functions

\* The element of a finite set that repeated CHOOSE takes last. With it, a fold starts at the element that CHOOSE takes first.
LOCAL ChosenLast(A) ==
  LET last[Rest \in SUBSET A] == LET a == CHOOSE e \in Rest : TRUE IN IF Rest = {a} THEN a ELSE last[Rest \ {a}]
  IN  last[A]

\* Combines the elements of A by Op(element, accumulated).
FoldSet(Op(_, _), start, A) == MapThenFoldSet(Op, start, LAMBDA a : a, ChosenLast, A)
ReduceSet(Op(_, _), A, start) == FoldSet(Op, start, A)
SumSet(A) == FoldSet(+, 0, A)
ProductSet(A) == FoldSet(LAMBDA j, k : j * k, 1, A)
MapThenSumSet(Map(_), A) == MapThenFoldSet(+, 0, Map, LAMBDA Rest : CHOOSE a \in Rest : TRUE, A)

FlattenSet(Family) == UNION Family
SymDiff(A, B) == (A \ B) \cup (B \ A)

\* The number of elements that pass the test.
Quantify(A, Test(_)) == Cardinality({a \in A : Test(a)})
\* The subsets with exactly k elements.
kSubset(k, A) == {B \in SUBSET A : Cardinality(B) = k}

Max(A) == CHOOSE k \in A : \A j \in A : k >= j
Min(A) == CHOOSE k \in A : \A j \in A : k <= j

\* The sets that result from taking one element of each member of the family.
Choices(Family) == FoldSet(LAMBDA A, Taken : {B \cup {a} : B \in Taken, a \in A}, {{}}, Family)
\* The only element that passes the test; undefined if there is none or more than one.
ChooseUnique(A, Test(_)) == CHOOSE a \in A : Test(a) /\ \A b \in A : Test(b) => b = a
=============================================================================
