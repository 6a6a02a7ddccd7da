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

\* Combines before with the value, by Op(accumulated, value), once for each copy.
LOCAL Repeated(Op(_, _), before, value, copies) ==
  LET with[k \in 0..copies] == IF k = 0 THEN before ELSE Op(with[k - 1], value) IN with[copies]

\* Folds the copies of each element a from start, with Map(a) as their value, and then folds these results from start again.
\* So start should be neutral, and Op associative and commutative. As in the original, Pick is not used.
MapThenFoldBag(Op(_, _), start, Map(_), Pick(_), P) ==
  MapThenFoldSet(Op, start, LAMBDA a : Repeated(Op, start, Map(a), P[a]), LAMBDA Rest : CHOOSE a \in Rest : TRUE, DOMAIN P)
\* Combines all copies of all elements by Op(accumulated, element).
FoldBag(Op(_, _), start, P) ==
  MapThenFoldSet(LAMBDA a, before : Repeated(Op, before, a, P[a]), start, LAMBDA a : a, ChosenLast, DOMAIN P)
SumBag(P) == FoldBag(LAMBDA j, k : j + k, 0, P)
ProductBag(P) == FoldBag(LAMBDA j, k : j * k, 1, P)
=============================================================================
