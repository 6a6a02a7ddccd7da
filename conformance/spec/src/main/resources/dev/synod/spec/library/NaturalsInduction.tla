-------------------------- MODULE NaturalsInduction -------------------------
(* Induction over the natural numbers, and functions defined by recursion. *)
EXTENDS Integers

THEOREM NatInduction ==
  ASSUME NEW Q(_), Q(0), \A k \in Nat : Q(k) => Q(k + 1)
  PROVE  \A k \in Nat : Q(k)
THEOREM DownwardNatInduction ==
  ASSUME NEW Q(_), NEW top \in Nat, Q(top), \A k \in 1..top : Q(k) => Q(k - 1)
  PROVE  Q(0)
THEOREM GeneralNatInduction ==
  ASSUME NEW Q(_), \A k \in Nat : (\A j \in 0..(k - 1) : Q(j)) => Q(k)
  PROVE  \A k \in Nat : Q(k)
THEOREM SmallestNatural ==
  ASSUME NEW Q(_), NEW k \in Nat, Q(k)
  PROVE  \E least \in Nat : Q(least) /\ \A j \in 0..(least - 1) : ~Q(j)

\* Course-of-values recursion: Step(F, k) may read F below k only.
THEOREM RecursiveFcnOfNat ==
  ASSUME NEW Step(_, _),
         ASSUME NEW k \in Nat, NEW G, NEW H, \A j \in 0..(k - 1) : G[j] = H[j]
         PROVE  Step(G, k) = Step(H, k)
  PROVE  LET F[k \in Nat] == Step(F, k) IN F = [k \in Nat |-> Step(F, k)]
THEOREM RecursiveFcnOfNatType ==
  ASSUME NEW F, NEW V, NEW Step(_, _), F = [k \in Nat |-> Step(F, k)],
         ASSUME NEW k \in Nat, NEW G, \A j \in 0..(k - 1) : G[j] \in V
         PROVE  Step(G, k) \in V
  PROVE  F \in [Nat -> V]
THEOREM RecursiveFcnOfNatUnique ==
  ASSUME NEW Step(_, _), NEW F1, NEW F2,
         F1 = [k \in Nat |-> Step(F1, k)], F2 = [k \in Nat |-> Step(F2, k)],
         ASSUME NEW k \in Nat, NEW G, NEW H, \A j \in 0..(k - 1) : G[j] = H[j]
         PROVE  Step(G, k) = Step(H, k)
  PROVE  F1 = F2

\* Primitive recursion: the value at k follows from the value at k - 1.
NatInductiveDefHypothesis(F, first, Step(_, _)) ==
  F = CHOOSE G : G = [k \in Nat |-> IF k = 0 THEN first ELSE Step(G[k - 1], k)]
NatInductiveDefConclusion(F, first, Step(_, _)) ==
  F = [k \in Nat |-> IF k = 0 THEN first ELSE Step(F[k - 1], k)]
THEOREM NatInductiveDef ==
  ASSUME NEW Step(_, _), NEW F, NEW first, NatInductiveDefHypothesis(F, first, Step)
  PROVE  NatInductiveDefConclusion(F, first, Step)
THEOREM NatInductiveDefType ==
  ASSUME NEW Step(_, _), NEW V, NEW F, NEW first \in V, NatInductiveDefConclusion(F, first, Step),
         \A y \in V, k \in Nat \ {0} : Step(y, k) \in V
  PROVE  F \in [Nat -> V]
THEOREM NatInductiveUnique ==
  ASSUME NEW Step(_, _), NEW F1, NEW F2, NEW first,
         NatInductiveDefConclusion(F1, first, Step), NatInductiveDefConclusion(F2, first, Step)
  PROVE  F1 = F2

\* Primitive recursion on an interval.
FiniteNatInductiveDefHypothesis(F, first, Step(_, _), lo, hi) ==
  F = CHOOSE G : G = [k \in lo..hi |-> IF k = lo THEN first ELSE Step(G[k - 1], k)]
FiniteNatInductiveDefConclusion(F, first, Step(_, _), lo, hi) ==
  F = [k \in lo..hi |-> IF k = lo THEN first ELSE Step(F[k - 1], k)]
THEOREM FiniteNatInductiveDef ==
  ASSUME NEW Step(_, _), NEW F, NEW first, NEW lo \in Nat, NEW hi \in Nat,
         FiniteNatInductiveDefHypothesis(F, first, Step, lo, hi)
  PROVE  FiniteNatInductiveDefConclusion(F, first, Step, lo, hi)
THEOREM FiniteNatInductiveDefType ==
  ASSUME NEW V, NEW Step(_, _), NEW F, NEW first \in V, NEW lo \in Nat, NEW hi \in Nat,
         FiniteNatInductiveDefConclusion(F, first, Step, lo, hi),
         \A y \in V, k \in (lo + 1)..hi : Step(y, k) \in V
  PROVE  F \in [lo..hi -> V]
THEOREM FiniteNatInductiveUnique ==
  ASSUME NEW Step(_, _), NEW F1, NEW F2, NEW first, NEW lo \in Nat, NEW hi \in Nat,
         FiniteNatInductiveDefConclusion(F1, first, Step, lo, hi),
         FiniteNatInductiveDefConclusion(F2, first, Step, lo, hi)
  PROVE  F1 = F2
=============================================================================
