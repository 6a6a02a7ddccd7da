-------------------------- MODULE FunctionTheorems --------------------------
(* Facts about the operators of module Functions. *)
EXTENDS Functions, Integers, FiniteSets

THEOREM Fun_RestrictProperties ==
  ASSUME NEW A, NEW B, NEW F \in [A -> B], NEW C \in SUBSET A
  PROVE  Restrict(F, C) \in [C -> B] /\ \A a \in C : Restrict(F, C)[a] = F[a]
THEOREM Fun_RangeProperties ==
  ASSUME NEW A, NEW B, NEW F \in [A -> B]
  PROVE  Range(F) \subseteq B /\ (\A b \in Range(F) : \E a \in A : F[a] = b) /\ F \in Surjection(A, Range(F))
THEOREM Fun_InverseProperties ==
  ASSUME NEW A, NEW B, NEW F \in [A -> B]
  PROVE  /\ (A = {} => B = {}) => Inverse(F, A, B) \in [B -> A]
         /\ \A b \in Range(F) : F[Inverse(F, A, B)[b]] = b

\* Injections, surjections and bijections
THEOREM Fun_IsInj == ASSUME NEW A, NEW B, NEW F \in [A -> B], \A a, c \in A : F[a] = F[c] => a = c PROVE F \in Injection(A, B)
THEOREM Fun_IsSurj == ASSUME NEW A, NEW B, NEW F \in [A -> B], \A b \in B : \E a \in A : F[a] = b PROVE F \in Surjection(A, B)
THEOREM Fun_IsBij ==
  ASSUME NEW A, NEW B, NEW F,
         F \in Injection(A, B) \/ (F \in [A -> B] /\ \A a, c \in A : F[a] = F[c] => a = c),
         F \in Surjection(A, B) \/ (F \in [A -> B] /\ \A b \in B : \E a \in A : F[a] = b)
  PROVE  F \in Bijection(A, B)
THEOREM Fun_InjectionProperties ==
  ASSUME NEW A, NEW B, NEW F \in Injection(A, B)
  PROVE  F \in [A -> B] /\ \A a, c \in A : F[a] = F[c] => a = c
THEOREM Fun_SurjectionProperties ==
  ASSUME NEW A, NEW B, NEW F \in Surjection(A, B)
  PROVE  F \in [A -> B] /\ (\A b \in B : \E a \in A : F[a] = b) /\ Range(F) = B
THEOREM Fun_BijectionProperties ==
  ASSUME NEW A, NEW B, NEW F \in Bijection(A, B)
  PROVE  /\ F \in [A -> B]
         /\ F \in Injection(A, B)
         /\ F \in Surjection(A, B)
         /\ \A a, c \in A : F[a] = F[c] => a = c
         /\ \A b \in B : \E a \in A : F[a] = b
THEOREM Fun_SmallestSurjectionIsBijection ==
  ASSUME NEW A, NEW B, NEW F \in Surjection(A, B), \A C \in SUBSET A : C # A => Surjection(C, B) = {}
  PROVE  F \in Bijection(A, B)
THEOREM Fun_InjTransitive ==
  ASSUME NEW A, NEW B, NEW C, NEW F \in Injection(A, B), NEW G \in Injection(B, C)
  PROVE  [a \in A |-> G[F[a]]] \in Injection(A, C)
THEOREM Fun_SurjTransitive ==
  ASSUME NEW A, NEW B, NEW C, NEW F \in Surjection(A, B), NEW G \in Surjection(B, C)
  PROVE  [a \in A |-> G[F[a]]] \in Surjection(A, C)
THEOREM Fun_BijTransitive ==
  ASSUME NEW A, NEW B, NEW C, NEW F \in Bijection(A, B), NEW G \in Bijection(B, C)
  PROVE  [a \in A |-> G[F[a]]] \in Bijection(A, C)
THEOREM Fun_SurjInverse == ASSUME NEW A, NEW B, NEW F \in Surjection(A, B) PROVE Inverse(F, A, B) \in Injection(B, A)
THEOREM Fun_InjInverse ==
  ASSUME NEW A, NEW B, NEW F \in Injection(A, B), A = {} => B = {}
  PROVE  Inverse(F, A, B) \in Surjection(B, A)
THEOREM Fun_BijInverse ==
  ASSUME NEW A, NEW B, NEW F \in Bijection(A, B)
  PROVE  /\ Inverse(F, A, B) \in Bijection(B, A)
         /\ \A a \in A : Inverse(F, A, B)[F[a]] = a
         /\ Inverse(Inverse(F, A, B), B, A) = F
THEOREM Fun_BijRestrict ==
  ASSUME NEW A, NEW B, NEW F \in Bijection(A, B), NEW C \in SUBSET A
  PROVE  Restrict(F, C) \in Bijection(C, Range(Restrict(F, C)))
THEOREM Fun_InjMeansBijImage == ASSUME NEW A, NEW B, NEW F \in Injection(A, B) PROVE F \in Bijection(A, Range(F))

\* Their existence
THEOREM Fun_ExistsInj == \A A, B : ExistsInjection(A, B) <=> Injection(A, B) # {}
THEOREM Fun_ExistsSurj == \A A, B : ExistsSurjection(A, B) <=> Surjection(A, B) # {}
THEOREM Fun_ExistsBij == \A A, B : ExistsBijection(A, B) <=> Bijection(A, B) # {}
THEOREM Fun_ExistsSurjSubset == ASSUME NEW A, NEW B \in SUBSET A, B # {} PROVE ExistsSurjection(A, B)
THEOREM Fun_ExistsSurjMeansExistsRevInj == ASSUME NEW A, NEW B, ExistsSurjection(A, B) PROVE ExistsInjection(B, A)
THEOREM Fun_ExistsInjReflexive == ASSUME NEW A PROVE ExistsInjection(A, A)
THEOREM Fun_ExistsSurjReflexive == ASSUME NEW A PROVE ExistsSurjection(A, A)
THEOREM Fun_ExistsBijReflexive == ASSUME NEW A PROVE ExistsBijection(A, A)
THEOREM Fun_ExistsBijSymmetric == ASSUME NEW A, NEW B, ExistsBijection(A, B) PROVE ExistsBijection(B, A)
THEOREM Fun_ExistsInjTransitive ==
  ASSUME NEW A, NEW B, NEW C, ExistsInjection(A, B), ExistsInjection(B, C) PROVE ExistsInjection(A, C)
THEOREM Fun_ExistsSurjTransitive ==
  ASSUME NEW A, NEW B, NEW C, ExistsSurjection(A, B), ExistsSurjection(B, C) PROVE ExistsSurjection(A, C)
THEOREM Fun_ExistsBijTransitive ==
  ASSUME NEW A, NEW B, NEW C, ExistsBijection(A, B), ExistsBijection(B, C) PROVE ExistsBijection(A, C)
THEOREM Fun_CantorBernsteinSchroeder_Lemma ==
  ASSUME NEW A, NEW B, B \subseteq A, ExistsInjection(A, B) PROVE ExistsBijection(A, B)
THEOREM Fun_CantorBernsteinSchroeder ==
  ASSUME NEW A, NEW B, ExistsInjection(A, B), ExistsInjection(B, A) PROVE ExistsBijection(A, B)
THEOREM Fun_ExistInjAndSurjThenBij ==
  ASSUME NEW A, NEW B, ExistsInjection(A, B), ExistsSurjection(A, B) PROVE ExistsBijection(A, B)
THEOREM Fun_ExistSurjAndSurjThenBij ==
  ASSUME NEW A, NEW B, ExistsSurjection(A, B), ExistsSurjection(B, A) PROVE ExistsBijection(A, B)
THEOREM Fun_ExistsBijEquiv ==
  ASSUME NEW A, NEW B
  PROVE  /\ ExistsBijection(A, B) <=> ExistsBijection(B, A)
         /\ ExistsBijection(A, B) <=> (ExistsInjection(A, B) /\ ExistsInjection(B, A))
         /\ ExistsBijection(A, B) <=> (ExistsInjection(A, B) /\ ExistsSurjection(A, B))
         /\ ExistsBijection(A, B) <=> (ExistsInjection(B, A) /\ ExistsSurjection(B, A))
         /\ ExistsBijection(A, B) <=> (ExistsSurjection(A, B) /\ ExistsSurjection(B, A))

\* Functions on intervals
THEOREM Fun_ExistsBijInterval == ASSUME NEW lo \in Int, NEW hi \in Int, lo <= hi PROVE ExistsBijection(1..(hi - lo + 1), lo..hi)
THEOREM Fun_NatInjLeq == ASSUME NEW j \in Nat, NEW k \in Nat PROVE ExistsInjection(1..j, 1..k) <=> j <= k
THEOREM Fun_NatSurjImpliesNatBij ==
  ASSUME NEW A, NEW k \in Nat, ExistsSurjection(1..k, A) PROVE \E j \in Nat : ExistsBijection(1..j, A) /\ j <= k
THEOREM Fun_NatSurjEquivNatBij ==
  ASSUME NEW A PROVE (\E k \in Nat : ExistsSurjection(1..k, A)) <=> (\E k \in Nat : ExistsBijection(1..k, A))
THEOREM Fun_NatBijSame ==
  ASSUME NEW A, NEW j \in Nat, ExistsBijection(1..j, A), NEW k \in Nat, ExistsBijection(1..k, A) PROVE j = k
THEOREM Fun_NatBijEmpty == ASSUME NEW A PROVE ExistsBijection(1..0, A) <=> A = {}
THEOREM Fun_NatBijSingleton == ASSUME NEW A PROVE ExistsBijection(1..1, A) <=> \E a : A = {a}
THEOREM Fun_NatBijSubset ==
  ASSUME NEW A, NEW k \in Nat, ExistsBijection(1..k, A), NEW B \in SUBSET A
  PROVE  \E j \in Nat : ExistsBijection(1..j, B) /\ j <= k
THEOREM Fun_NatBijAddElem ==
  ASSUME NEW A, NEW k \in Nat, ExistsBijection(1..k, A), NEW e, e \notin A PROVE ExistsBijection(1..(k + 1), A \cup {e})
THEOREM Fun_NatBijSubElem ==
  ASSUME NEW A, NEW k \in Nat, ExistsBijection(1..k, A), NEW e, e \in A PROVE ExistsBijection(1..(k - 1), A \ {e})

\* Folds
THEOREM FoldFunctionOnSetEmpty == ASSUME NEW Op(_, _), NEW start, NEW F PROVE FoldFunctionOnSet(Op, start, F, {}) = start
THEOREM FoldFunctionOnSetNonempty ==
  ASSUME NEW Op(_, _), NEW start, NEW F, NEW A, A # {}, IsFiniteSet(A)
  PROVE  \E a \in A : FoldFunctionOnSet(Op, start, F, A) = Op(F[a], FoldFunctionOnSet(Op, start, F, A \ {a}))
THEOREM FoldFunctionOnSetType ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V, \A y, z \in V : Op(y, z) \in V, NEW A, IsFiniteSet(A), NEW F, \A a \in A : F[a] \in V
  PROVE  FoldFunctionOnSet(Op, start, F, A) \in V
THEOREM FoldFunctionOnSetEqual ==
  ASSUME NEW Op(_, _), NEW start, NEW F, NEW G, NEW A, IsFiniteSet(A), \A a \in A : F[a] = G[a]
  PROVE  FoldFunctionOnSet(Op, start, F, A) = FoldFunctionOnSet(Op, start, G, A)
THEOREM FoldFunctionOnSetAC ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z),
         NEW A, IsFiniteSet(A), NEW e \in A, NEW F, \A a \in A : F[a] \in V
  PROVE  FoldFunctionOnSet(Op, start, F, A) = Op(F[e], FoldFunctionOnSet(Op, start, F, A \ {e}))
THEOREM FoldFunctionOnSetACAddIndex ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z),
         NEW A, IsFiniteSet(A), NEW e, e \notin A, NEW F, \A a \in A \cup {e} : F[a] \in V
  PROVE  FoldFunctionOnSet(Op, start, F, A \cup {e}) = Op(F[e], FoldFunctionOnSet(Op, start, F, A))
THEOREM FoldFunctionOnSetACExcept ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z),
         NEW F, NEW e, NEW new \in V, NEW A \in SUBSET (DOMAIN F), IsFiniteSet(A), \A a \in A : F[a] \in V
  PROVE  FoldFunctionOnSet(Op, start, [F EXCEPT ![e] = new], A) =
           IF e \in A THEN Op(new, FoldFunctionOnSet(Op, start, F, A \ {e})) ELSE FoldFunctionOnSet(Op, start, F, A)
THEOREM FoldFunctionOnSetDisjointUnion ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z), \A y \in V : Op(start, y) = y,
         NEW A, IsFiniteSet(A), NEW B, IsFiniteSet(B), A \cap B = {}, NEW F, \A a \in A \cup B : F[a] \in V
  PROVE  FoldFunctionOnSet(Op, start, F, A \cup B) = Op(FoldFunctionOnSet(Op, start, F, A), FoldFunctionOnSet(Op, start, F, B))
THEOREM FoldFunctionEmpty == ASSUME NEW Op(_, _), NEW start, NEW F, DOMAIN F = {} PROVE FoldFunction(Op, start, F) = start
THEOREM FoldFunctionNonempty ==
  ASSUME NEW Op(_, _), NEW start, NEW F, DOMAIN F # {}, IsFiniteSet(DOMAIN F)
  PROVE  \E a \in DOMAIN F : FoldFunction(Op, start, F) = Op(F[a], FoldFunctionOnSet(Op, start, F, (DOMAIN F) \ {a}))
THEOREM FoldFunctionType ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V, \A y, z \in V : Op(y, z) \in V,
         NEW F, IsFiniteSet(DOMAIN F), \A a \in DOMAIN F : F[a] \in V
  PROVE  FoldFunction(Op, start, F) \in V
THEOREM FoldFunctionAC ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z),
         NEW F, IsFiniteSet(DOMAIN F), NEW e \in DOMAIN F, \A a \in DOMAIN F : F[a] \in V
  PROVE  FoldFunction(Op, start, F) = Op(F[e], FoldFunctionOnSet(Op, start, F, (DOMAIN F) \ {e}))
THEOREM FoldFunctionACExcept ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z),
         NEW F, NEW e, NEW new \in V, IsFiniteSet(DOMAIN F), \A a \in DOMAIN F : F[a] \in V
  PROVE  FoldFunction(Op, start, [F EXCEPT ![e] = new]) =
           IF e \in DOMAIN F THEN Op(new, FoldFunctionOnSet(Op, start, F, (DOMAIN F) \ {e})) ELSE FoldFunction(Op, start, F)

\* Sums over a set of arguments
THEOREM SumFunctionOnSetNat == ASSUME NEW F, NEW A, IsFiniteSet(A), \A a \in A : F[a] \in Nat PROVE SumFunctionOnSet(F, A) \in Nat
THEOREM SumFunctionOnSetInt == ASSUME NEW F, NEW A, IsFiniteSet(A), \A a \in A : F[a] \in Int PROVE SumFunctionOnSet(F, A) \in Int
THEOREM SumFunctionOnSetEqual ==
  ASSUME NEW F, NEW G, NEW A, IsFiniteSet(A), \A a \in A : F[a] = G[a]
  PROVE  SumFunctionOnSet(F, A) = SumFunctionOnSet(G, A)
THEOREM SumFunctionOnSetEmpty == ASSUME NEW F PROVE SumFunctionOnSet(F, {}) = 0
THEOREM SumFunctionOnSetNonempty ==
  ASSUME NEW F, NEW A, IsFiniteSet(A), NEW e \in A, \A a \in A : F[a] \in Int
  PROVE  SumFunctionOnSet(F, A) = F[e] + SumFunctionOnSet(F, A \ {e})
THEOREM SumFunctionOnSetAddIndex ==
  ASSUME NEW F, NEW A, IsFiniteSet(A), NEW e, e \notin A, \A a \in A \cup {e} : F[a] \in Int
  PROVE  SumFunctionOnSet(F, A \cup {e}) = F[e] + SumFunctionOnSet(F, A)
THEOREM SumFunctionOnSetRemoveIndex ==
  ASSUME NEW F, NEW A, IsFiniteSet(A), NEW e \in A, \A a \in A : F[a] \in Int
  PROVE  SumFunctionOnSet(F, A \ {e}) = SumFunctionOnSet(F, A) - F[e]
THEOREM SumFunctionOnSetExcept ==
  ASSUME NEW F, NEW e, NEW new \in Int, NEW A \in SUBSET (DOMAIN F), IsFiniteSet(A), \A a \in A : F[a] \in Int
  PROVE  SumFunctionOnSet([F EXCEPT ![e] = new], A) =
           IF e \in A THEN SumFunctionOnSet(F, A) + new - F[e] ELSE SumFunctionOnSet(F, A)
THEOREM SumFunctionOnSetDisjointUnion ==
  ASSUME NEW A, IsFiniteSet(A), NEW B, IsFiniteSet(B), A \cap B = {}, NEW F, \A a \in A \cup B : F[a] \in Int
  PROVE  SumFunctionOnSet(F, A \cup B) = SumFunctionOnSet(F, A) + SumFunctionOnSet(F, B)
THEOREM SumFunctionNatOnSubset ==
  ASSUME NEW A, IsFiniteSet(A), NEW B \in SUBSET A, NEW F, \A a \in A : F[a] \in Nat
  PROVE  SumFunctionOnSet(F, B) <= SumFunctionOnSet(F, A)
THEOREM SumFunctionOnSetZero ==
  ASSUME NEW A, IsFiniteSet(A), NEW F, \A a \in A : F[a] \in Nat
  PROVE  SumFunctionOnSet(F, A) = 0 <=> \A a \in A : F[a] = 0
THEOREM SumFunctionOnSetConst ==
  ASSUME NEW B, NEW A \in SUBSET B, IsFiniteSet(A), NEW F \in [B -> Int], NEW k \in Int, \A a \in A : F[a] = k
  PROVE  SumFunctionOnSet(F, A) = k * Cardinality(A)
THEOREM SumFunctionOnSetMonotonic ==
  ASSUME NEW A, IsFiniteSet(A), NEW F, \A a \in A : F[a] \in Int, NEW G, \A a \in A : G[a] \in Int, \A a \in A : F[a] <= G[a]
  PROVE  SumFunctionOnSet(F, A) <= SumFunctionOnSet(G, A)
THEOREM SumFunctionOnSetStrictlyMonotonic ==
  ASSUME NEW A, IsFiniteSet(A), NEW F, \A a \in A : F[a] \in Int, NEW G, \A a \in A : G[a] \in Int, \A a \in A : F[a] <= G[a],
         NEW e \in A, F[e] < G[e]
  PROVE  SumFunctionOnSet(F, A) < SumFunctionOnSet(G, A)

\* Sums over the whole domain
THEOREM SumFunctionNat == ASSUME NEW F, IsFiniteSet(DOMAIN F), \A a \in DOMAIN F : F[a] \in Nat PROVE SumFunction(F) \in Nat
THEOREM SumFunctionInt == ASSUME NEW F, IsFiniteSet(DOMAIN F), \A a \in DOMAIN F : F[a] \in Int PROVE SumFunction(F) \in Int
THEOREM SumFunctionEmpty == ASSUME NEW F, DOMAIN F = {} PROVE SumFunction(F) = 0
THEOREM SumFunctionNonempty ==
  ASSUME NEW F, IsFiniteSet(DOMAIN F), NEW e \in DOMAIN F, \A a \in DOMAIN F : F[a] \in Int
  PROVE  SumFunction(F) = F[e] + SumFunctionOnSet(F, (DOMAIN F) \ {e})
THEOREM SumFunctionExcept ==
  ASSUME NEW F, NEW e, NEW new \in Int, IsFiniteSet(DOMAIN F), \A a \in DOMAIN F : F[a] \in Int
  PROVE  SumFunction([F EXCEPT ![e] = new]) = IF e \in DOMAIN F THEN SumFunction(F) + new - F[e] ELSE SumFunction(F)
THEOREM SumFunctionZero ==
  ASSUME NEW F, IsFiniteSet(DOMAIN F), \A a \in DOMAIN F : F[a] \in Nat
  PROVE  SumFunction(F) = 0 <=> \A a \in DOMAIN F : F[a] = 0
THEOREM SumFunctionConst == ASSUME NEW A, IsFiniteSet(A), NEW k \in Int PROVE SumFunction([a \in A |-> k]) = k * Cardinality(A)
THEOREM SumFunctionMonotonic ==
  ASSUME NEW F, IsFiniteSet(DOMAIN F), NEW G, DOMAIN G = DOMAIN F,
         \A a \in DOMAIN F : F[a] \in Int, \A a \in DOMAIN F : G[a] \in Int, \A a \in DOMAIN F : F[a] <= G[a]
  PROVE  SumFunction(F) <= SumFunction(G)
THEOREM SumFunctionStrictlyMonotonic ==
  ASSUME NEW F, IsFiniteSet(DOMAIN F), NEW G, DOMAIN G = DOMAIN F,
         \A a \in DOMAIN F : F[a] \in Int, \A a \in DOMAIN F : G[a] \in Int, \A a \in DOMAIN F : F[a] <= G[a],
         NEW e \in DOMAIN F, F[e] < G[e]
  PROVE  SumFunction(F) < SumFunction(G)
=============================================================================
