-------------------------- MODULE FiniteSetTheorems -------------------------
(* Facts about IsFiniteSet and Cardinality. *)
EXTENDS FiniteSets, Integers, Functions, WellFoundedInduction

\* Counting
THEOREM FS_NatSurjection == ASSUME NEW A PROVE IsFiniteSet(A) <=> \E k \in Nat : ExistsSurjection(1..k, A)
THEOREM FS_NatBijection == ASSUME NEW A PROVE IsFiniteSet(A) <=> \E k \in Nat : ExistsBijection(1..k, A)
THEOREM FS_CountingElements == ASSUME NEW A, NEW k \in Nat, ExistsBijection(1..k, A) PROVE Cardinality(A) = k
THEOREM FS_SurjCardinalityBound == ASSUME NEW A, NEW k \in Nat, ExistsSurjection(1..k, A) PROVE Cardinality(A) <= k
THEOREM FS_CardinalityType ==
  ASSUME NEW A, IsFiniteSet(A)
  PROVE  Cardinality(A) \in Nat /\ ExistsBijection(1..Cardinality(A), A)

\* Functions between finite sets
THEOREM FS_Bijection ==
  ASSUME NEW A, NEW B, IsFiniteSet(A), ExistsBijection(A, B)
  PROVE  IsFiniteSet(B) /\ Cardinality(B) = Cardinality(A)
THEOREM FS_SameCardinalityBij ==
  ASSUME NEW A, NEW B, IsFiniteSet(A), IsFiniteSet(B), Cardinality(A) = Cardinality(B)
  PROVE  ExistsBijection(A, B)
THEOREM FS_SurjSameCardinalityImpliesInj ==
  ASSUME NEW A, NEW B, IsFiniteSet(A), Cardinality(A) = Cardinality(B), NEW F \in Surjection(A, B)
  PROVE  F \in Injection(A, B)
THEOREM FS_Surjection ==
  ASSUME NEW A, NEW B, NEW F \in Surjection(A, B), IsFiniteSet(A)
  PROVE  /\ IsFiniteSet(B)
         /\ Cardinality(B) <= Cardinality(A)
         /\ Cardinality(B) = Cardinality(A) <=> F \in Injection(A, B)
THEOREM FS_Injection ==
  ASSUME NEW A, NEW B, NEW F \in Injection(A, B), IsFiniteSet(B)
  PROVE  /\ IsFiniteSet(A)
         /\ Cardinality(A) <= Cardinality(B)
         /\ Cardinality(A) = Cardinality(B) <=> F \in Surjection(A, B)
THEOREM FS_Image ==
  ASSUME NEW A, IsFiniteSet(A), NEW Map(_)
  PROVE  IsFiniteSet({Map(a) : a \in A}) /\ Cardinality({Map(a) : a \in A}) <= Cardinality(A)
THEOREM FS_PigeonHole ==
  ASSUME NEW A, IsFiniteSet(A), NEW B, IsFiniteSet(B), Cardinality(B) < Cardinality(A), NEW F \in [A -> B]
  PROVE  \E a, b \in A : a # b /\ F[a] = F[b]

\* Particular sets
THEOREM FS_EmptySet ==
  /\ IsFiniteSet({})
  /\ Cardinality({}) = 0
  /\ \A A : IsFiniteSet(A) => (Cardinality(A) = 0 <=> A = {})
THEOREM FS_Singleton ==
  /\ \A e : IsFiniteSet({e}) /\ Cardinality({e}) = 1
  /\ \A A : IsFiniteSet(A) => (Cardinality(A) = 1 <=> \E e : A = {e})
THEOREM FS_Interval ==
  ASSUME NEW lo \in Int, NEW hi \in Int
  PROVE  IsFiniteSet(lo..hi) /\ Cardinality(lo..hi) = IF lo > hi THEN 0 ELSE hi - lo + 1
THEOREM FS_BoundedSetOfNaturals ==
  ASSUME NEW A \in SUBSET Nat, NEW bound \in Nat, \A k \in A : k <= bound
  PROVE  IsFiniteSet(A) /\ Cardinality(A) <= bound + 1

\* Operations on sets
THEOREM FS_AddElement ==
  ASSUME NEW A, NEW e, IsFiniteSet(A)
  PROVE  IsFiniteSet(A \cup {e}) /\ Cardinality(A \cup {e}) = IF e \in A THEN Cardinality(A) ELSE Cardinality(A) + 1
THEOREM FS_RemoveElement ==
  ASSUME NEW A, NEW e, IsFiniteSet(A)
  PROVE  IsFiniteSet(A \ {e}) /\ Cardinality(A \ {e}) = IF e \in A THEN Cardinality(A) - 1 ELSE Cardinality(A)
THEOREM FS_Subset ==
  ASSUME NEW A, IsFiniteSet(A), NEW B \in SUBSET A
  PROVE  /\ IsFiniteSet(B)
         /\ Cardinality(B) <= Cardinality(A)
         /\ Cardinality(A) = Cardinality(B) => A = B
THEOREM FS_Union ==
  ASSUME NEW A, IsFiniteSet(A), NEW B, IsFiniteSet(B)
  PROVE  IsFiniteSet(A \cup B) /\ Cardinality(A \cup B) = Cardinality(A) + Cardinality(B) - Cardinality(A \cap B)
THEOREM FS_Intersection ==
  ASSUME NEW A, IsFiniteSet(A), NEW B
  PROVE  /\ IsFiniteSet(A \cap B)
         /\ IsFiniteSet(B \cap A)
         /\ Cardinality(A \cap B) <= Cardinality(A)
         /\ Cardinality(B \cap A) <= Cardinality(A)
THEOREM FS_Difference ==
  ASSUME NEW A, NEW B, IsFiniteSet(A)
  PROVE  IsFiniteSet(A \ B) /\ Cardinality(A \ B) = Cardinality(A) - Cardinality(A \cap B)
THEOREM FS_MajoritiesIntersect ==
  ASSUME NEW All, NEW A, NEW B, IsFiniteSet(All), A \subseteq All, B \subseteq All,
         Cardinality(A) + Cardinality(B) > Cardinality(All)
  PROVE  A \cap B # {}
THEOREM FS_UNION ==
  ASSUME NEW Family, IsFiniteSet(Family), \A A \in Family : IsFiniteSet(A)
  PROVE  IsFiniteSet(UNION Family)
THEOREM FS_Product ==
  ASSUME NEW A, IsFiniteSet(A), NEW B, IsFiniteSet(B)
  PROVE  IsFiniteSet(A \X B) /\ Cardinality(A \X B) = Cardinality(A) * Cardinality(B)
THEOREM FS_SUBSET ==
  ASSUME NEW A, IsFiniteSet(A)
  PROVE  IsFiniteSet(SUBSET A) /\ Cardinality(SUBSET A) = 2^Cardinality(A)

\* Induction
FiniteSubsetsOf(A) == {B \in SUBSET A : IsFiniteSet(B)}
StrictSubsetOrdering(A) == {pair \in (SUBSET A) \X (SUBSET A) : pair[1] \subseteq pair[2] /\ pair[1] # pair[2]}
THEOREM FS_FiniteSubsetsOfFinite == ASSUME NEW A, IsFiniteSet(A) PROVE FiniteSubsetsOf(A) = SUBSET A
THEOREM FS_StrictSubsetOrderingWellFounded == ASSUME NEW A PROVE IsWellFoundedOn(StrictSubsetOrdering(A), FiniteSubsetsOf(A))
THEOREM FS_Induction ==
  ASSUME NEW A, IsFiniteSet(A), NEW Q(_), Q({}),
         ASSUME NEW B \in SUBSET A, IsFiniteSet(B), Q(B), NEW e \in A \ B PROVE Q(B \cup {e})
  PROVE  Q(A)
THEOREM FS_WFInduction ==
  ASSUME NEW Q(_), NEW A, IsFiniteSet(A),
         ASSUME NEW B \in SUBSET A, \A C \in (SUBSET B) \ {B} : Q(C) PROVE Q(B)
  PROVE  Q(A)
=============================================================================
