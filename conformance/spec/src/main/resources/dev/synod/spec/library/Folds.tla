-------------------------------- MODULE Folds -------------------------------
\* Op(Map(a1), Op(Map(a2), ... Op(Map(an), start))), where Pick takes a1 from A, a2 from the rest, and so on.
MapThenFoldSet(Op(_, _), start, Map(_), Pick(_), A) ==
  LET over[Rest \in SUBSET A] == IF Rest = {} THEN start ELSE LET a == Pick(Rest) IN Op(Map(a), over[Rest \ {a}])
  IN  over[A]
=============================================================================
