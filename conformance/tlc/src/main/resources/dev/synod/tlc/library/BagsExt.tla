------------------------------- MODULE BagsExt ------------------------------
(* More operators on bags. *)
LOCAL INSTANCE Bags
LOCAL INSTANCE Integers
LOCAL INSTANCE Folds

\* One more copy of e, one copy less, and no copy.
BagAdd(P, e) == [a \in (DOMAIN P) \cup {e} |-> IF a # e THEN P[a] ELSE IF e \in DOMAIN P THEN P[e] + 1 ELSE 1]
BagRemove(P, e) == IF e \notin DOMAIN P THEN P ELSE [a \in {b \in DOMAIN P : b # e \/ P[b] # 1} |-> IF a = e THEN P[a] - 1 ELSE P[a]]
BagRemoveAll(P, e) == [a \in (DOMAIN P) \ {e} |-> P[a]]

\* The element of a finite set that repeated CHOOSE takes last. With it, a fold starts at the element that CHOOSE takes first.
LOCAL ChosenLast(A) ==
  LET last[Rest \in SUBSET A] == LET a == CHOOSE e \in Rest : TRUE IN IF Rest = {a} THEN a ELSE last[Rest \ {a}]
  IN  last[A]

\* Combines Map(a) for each copy of each element a, by Op(accumulated, value). Op should be associative and commutative.
MapThenFoldBag(Op(_, _), start, Map(_), Pick(_), P) ==
  LET AddCopies(a, before) == LET with[k \in 0..P[a]] == IF k = 0 THEN before ELSE Op(with[k - 1], Map(a)) IN with[P[a]]
  IN  MapThenFoldSet(AddCopies, start, LAMBDA a : a, Pick, DOMAIN P)
FoldBag(Op(_, _), start, P) == MapThenFoldBag(Op, start, LAMBDA a : a, ChosenLast, P)
SumBag(P) == FoldBag(LAMBDA j, k : j + k, 0, P)
ProductBag(P) == FoldBag(LAMBDA j, k : j * k, 1, P)
=============================================================================
