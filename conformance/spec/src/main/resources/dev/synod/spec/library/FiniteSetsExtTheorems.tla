------------------------ MODULE FiniteSetsExtTheorems -----------------------
(* Facts about the operators of module FiniteSetsExt. *)
EXTENDS FiniteSetsExt, FiniteSets, Integers

THEOREM FoldSetEmpty == ASSUME NEW Op(_, _), NEW start PROVE FoldSet(Op, start, {}) = start
THEOREM FoldSetNonempty ==
  ASSUME NEW Op(_, _), NEW start, NEW A, A # {}, IsFiniteSet(A)
  PROVE  \E a \in A : FoldSet(Op, start, A) = Op(a, FoldSet(Op, start, A \ {a}))
THEOREM FoldSetType ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V, NEW A \in SUBSET V, IsFiniteSet(A), \A y, z \in V : Op(y, z) \in V
  PROVE  FoldSet(Op, start, A) \in V
THEOREM FoldSetAC ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z), NEW A \in SUBSET V, IsFiniteSet(A), NEW e \in A
  PROVE  FoldSet(Op, start, A) = Op(e, FoldSet(Op, start, A \ {e}))
THEOREM FoldSetACAddElement ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z), NEW A \in SUBSET V, IsFiniteSet(A), NEW e \in V \ A
  PROVE  FoldSet(Op, start, A \cup {e}) = Op(e, FoldSet(Op, start, A))
THEOREM FoldSetDisjointUnion ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z), \A y \in V : Op(start, y) = y,
         NEW A \in SUBSET V, IsFiniteSet(A), NEW B \in SUBSET V, IsFiniteSet(B), A \cap B = {}
  PROVE  FoldSet(Op, start, A \cup B) = Op(FoldSet(Op, start, A), FoldSet(Op, start, B))

\* Sums
THEOREM SumSetNat == ASSUME NEW A \in SUBSET Nat, IsFiniteSet(A) PROVE SumSet(A) \in Nat
THEOREM SumSetInt == ASSUME NEW A \in SUBSET Int, IsFiniteSet(A) PROVE SumSet(A) \in Int
THEOREM SumSetEmpty == SumSet({}) = 0
THEOREM SumSetNonempty == ASSUME NEW A \in SUBSET Int, IsFiniteSet(A), NEW k \in A PROVE SumSet(A) = k + SumSet(A \ {k})
THEOREM SumSetAddElement == ASSUME NEW A \in SUBSET Int, IsFiniteSet(A), NEW k \in Int \ A PROVE SumSet(A \cup {k}) = k + SumSet(A)
THEOREM SumSetDisjointUnion ==
  ASSUME NEW A \in SUBSET Int, IsFiniteSet(A), NEW B \in SUBSET Int, IsFiniteSet(B), A \cap B = {}
  PROVE  SumSet(A \cup B) = SumSet(A) + SumSet(B)
THEOREM SumSetNatSubset == ASSUME NEW A \in SUBSET Nat, IsFiniteSet(A), NEW B \in SUBSET A PROVE SumSet(B) <= SumSet(A)
THEOREM SumSetNatZero == ASSUME NEW A \in SUBSET Nat, IsFiniteSet(A) PROVE SumSet(A) = 0 <=> A \subseteq {0}

\* Products
THEOREM ProductSetNat == ASSUME NEW A \in SUBSET Nat, IsFiniteSet(A) PROVE ProductSet(A) \in Nat
THEOREM ProductSetInt == ASSUME NEW A \in SUBSET Int, IsFiniteSet(A) PROVE ProductSet(A) \in Int
THEOREM ProductSetEmpty == ProductSet({}) = 1
THEOREM ProductSetNonempty ==
  ASSUME NEW A \in SUBSET Int, IsFiniteSet(A), NEW k \in A PROVE ProductSet(A) = k * ProductSet(A \ {k})
THEOREM ProductSetAddElement ==
  ASSUME NEW A \in SUBSET Int, IsFiniteSet(A), NEW k \in Int \ A PROVE ProductSet(A \cup {k}) = k * ProductSet(A)
THEOREM ProductSetDisjointUnion ==
  ASSUME NEW A \in SUBSET Int, IsFiniteSet(A), NEW B \in SUBSET Int, IsFiniteSet(B), A \cap B = {}
  PROVE  ProductSet(A \cup B) = ProductSet(A) * ProductSet(B)
THEOREM ProductSetNatOne == ASSUME NEW A \in SUBSET Nat, IsFiniteSet(A) PROVE ProductSet(A) = 1 <=> A \subseteq {1}
THEOREM ProductSetZero == ASSUME NEW A \in SUBSET Int, IsFiniteSet(A) PROVE ProductSet(A) = 0 <=> 0 \in A
THEOREM ProductSetNatSubset ==
  ASSUME NEW A \in SUBSET (Nat \ {0}), IsFiniteSet(A), NEW B \in SUBSET A PROVE ProductSet(B) <= ProductSet(A)

\* Sums of an operator's values
THEOREM MapThenSumSetNat == ASSUME NEW A, IsFiniteSet(A), NEW Map(_), \A a \in A : Map(a) \in Nat PROVE MapThenSumSet(Map, A) \in Nat
THEOREM MapThenSumSetInt == ASSUME NEW A, IsFiniteSet(A), NEW Map(_), \A a \in A : Map(a) \in Int PROVE MapThenSumSet(Map, A) \in Int
THEOREM MapThenSumSetEmpty == ASSUME NEW Map(_) PROVE MapThenSumSet(Map, {}) = 0
THEOREM MapThenSumSetNonempty ==
  ASSUME NEW A, IsFiniteSet(A), NEW e \in A, NEW Map(_), \A a \in A : Map(a) \in Int
  PROVE  MapThenSumSet(Map, A) = Map(e) + MapThenSumSet(Map, A \ {e})
THEOREM MapThenSumSetAddElement ==
  ASSUME NEW A, IsFiniteSet(A), NEW e, e \notin A, NEW Map(_), \A a \in A \cup {e} : Map(a) \in Int
  PROVE  MapThenSumSet(Map, A \cup {e}) = Map(e) + MapThenSumSet(Map, A)
THEOREM MapThenSumSetDisjointUnion ==
  ASSUME NEW A, IsFiniteSet(A), NEW B, IsFiniteSet(B), A \cap B = {}, NEW Map(_), \A a \in A \cup B : Map(a) \in Int
  PROVE  MapThenSumSet(Map, A \cup B) = MapThenSumSet(Map, A) + MapThenSumSet(Map, B)
THEOREM MapThenSumSetNatSubset ==
  ASSUME NEW A, IsFiniteSet(A), NEW B \in SUBSET A, NEW Map(_), \A a \in A : Map(a) \in Nat
  PROVE  MapThenSumSet(Map, B) <= MapThenSumSet(Map, A)
THEOREM MapThenSumSetZero ==
  ASSUME NEW A, IsFiniteSet(A), NEW Map(_), \A a \in A : Map(a) \in Nat
  PROVE  MapThenSumSet(Map, A) = 0 <=> \A a \in A : Map(a) = 0
THEOREM MapThenSumSetMonotonic ==
  ASSUME NEW A, IsFiniteSet(A), NEW Low(_), \A a \in A : Low(a) \in Int, NEW High(_), \A a \in A : High(a) \in Int,
         \A a \in A : Low(a) <= High(a)
  PROVE  MapThenSumSet(Low, A) <= MapThenSumSet(High, A)
THEOREM MapThenSumSetStrictlyMonotonic ==
  ASSUME NEW A, IsFiniteSet(A), NEW Low(_), \A a \in A : Low(a) \in Int, NEW High(_), \A a \in A : High(a) \in Int,
         \A a \in A : Low(a) <= High(a), NEW e \in A, Low(e) < High(e)
  PROVE  MapThenSumSet(Low, A) < MapThenSumSet(High, A)

\* Greatest and least elements
THEOREM MaxInt == ASSUME NEW A \in SUBSET Int, NEW k \in A, \A j \in A : k >= j PROVE Max(A) = k
THEOREM MaxIntFinite == ASSUME NEW A \in SUBSET Int, A # {}, IsFiniteSet(A) PROVE Max(A) \in A /\ \A j \in A : Max(A) >= j
THEOREM MaxIntBounded ==
  ASSUME NEW A \in SUBSET Int, A # {}, NEW k \in Int, \A j \in A : k >= j PROVE Max(A) \in A /\ \A j \in A : Max(A) >= j
THEOREM MaxInterval == ASSUME NEW lo \in Int, NEW hi \in Int, lo <= hi PROVE Max(lo..hi) = hi
THEOREM MinInt == ASSUME NEW A \in SUBSET Int, NEW k \in A, \A j \in A : k <= j PROVE Min(A) = k
THEOREM MinIntFinite == ASSUME NEW A \in SUBSET Int, A # {}, IsFiniteSet(A) PROVE Min(A) \in A /\ \A j \in A : Min(A) <= j
THEOREM MinIntBounded ==
  ASSUME NEW A \in SUBSET Int, A # {}, NEW k \in Int, \A j \in A : k <= j PROVE Min(A) \in A /\ \A j \in A : Min(A) <= j
THEOREM MinInterval == ASSUME NEW lo \in Int, NEW hi \in Int, lo <= hi PROVE Min(lo..hi) = lo
THEOREM MinNat == ASSUME NEW A \in SUBSET Nat, A # {} PROVE Min(A) \in A /\ \A j \in A : Min(A) <= j

THEOREM SupersetOfMajorityIsMajority ==
  ASSUME NEW All, IsFiniteSet(All), NEW A \in SUBSET All, NEW B \in SUBSET All, A \subseteq B, 2 * Cardinality(A) > Cardinality(All)
  PROVE  2 * Cardinality(B) > Cardinality(All)
=============================================================================
