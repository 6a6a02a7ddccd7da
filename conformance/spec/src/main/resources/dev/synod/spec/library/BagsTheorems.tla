---------------------------- MODULE BagsTheorems ----------------------------
(* Facts about the operators of module Bags. *)
EXTENDS Bags
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE FiniteSets

\* The bag with k times as many copies of each element.
Scaling(k, P) == IF k > 0 THEN [e \in DOMAIN P |-> k * P[e]] ELSE EmptyBag
SeqToBag(p) == [e \in {p[k] : k \in DOMAIN p} |-> Cardinality({k \in DOMAIN p : p[k] = e})]

THEOREM Bags_SqsubsetPO_Reflexivity == ASSUME NEW P, IsABag(P) PROVE P \sqsubseteq P
THEOREM Bags_SqsubseteqPO_AntiSymmetry ==
  ASSUME NEW P, NEW Q, IsABag(P), IsABag(Q), P \sqsubseteq Q, Q \sqsubseteq P PROVE P = Q
THEOREM Bags_SqsubseteqPO_Transitivity ==
  ASSUME NEW P, NEW Q, NEW R, IsABag(P), IsABag(Q), IsABag(R), P \sqsubseteq Q, Q \sqsubseteq R PROVE P \sqsubseteq R
THEOREM Bags_EmptyBag ==
  ASSUME NEW P, IsABag(P)
  PROVE  /\ IsABag(EmptyBag)
         /\ P = EmptyBag <=> DOMAIN P = {}
         /\ DOMAIN EmptyBag = {}
         /\ EmptyBag \sqsubseteq P
         /\ \A e : ~BagIn(e, EmptyBag)
THEOREM Bags_EmptyBagOperations == ASSUME NEW P, IsABag(P) PROVE P (+) EmptyBag = P /\ P (-) EmptyBag = P
THEOREM Bags_Scaling ==
  ASSUME NEW P, IsABag(P), NEW j \in Nat, NEW k \in Nat
  PROVE  /\ IsABag(Scaling(j, P))
         /\ Scaling(j, EmptyBag) = EmptyBag
         /\ Scaling(0, P) = EmptyBag
         /\ Scaling(1, P) = P
         /\ Scaling(j * k, P) = Scaling(j, Scaling(k, P))
         /\ j > 0 => DOMAIN Scaling(j, P) = DOMAIN P
THEOREM Bags_ScalingMonotonic ==
  ASSUME NEW P, IsABag(P), NEW k \in Nat, NEW j \in Nat, j <= k PROVE Scaling(j, P) \sqsubseteq Scaling(k, P)
THEOREM Bags_CopiesInScaling ==
  ASSUME NEW P, IsABag(P), NEW k \in Nat, NEW e PROVE CopiesIn(e, Scaling(k, P)) = k * CopiesIn(e, P)
THEOREM Bags_Inverse == ASSUME NEW A PROVE BagToSet(SetToBag(A)) = A
THEOREM Bags_Inverse1 == ASSUME NEW P, IsABag(P) PROVE SetToBag(BagToSet(P)) \sqsubseteq P
THEOREM Bags_SetToBagEquality == ASSUME NEW A, NEW B PROVE A = B <=> SetToBag(A) = SetToBag(B)
THEOREM Bags_SetToBagIsABag == ASSUME NEW A PROVE IsABag(SetToBag(A))
THEOREM Bags_CopiesInSetToBag == ASSUME NEW A, NEW e PROVE CopiesIn(e, SetToBag(A)) = IF e \in A THEN 1 ELSE 0
THEOREM Bags_IsABagSeqToBag == ASSUME NEW A, NEW p \in Seq(A) PROVE IsABag(SeqToBag(p))
THEOREM Bags_Union ==
  ASSUME NEW P, NEW Q, IsABag(P), IsABag(Q)
  PROVE  /\ IsABag(P (+) Q)
         /\ DOMAIN (P (+) Q) = (DOMAIN P) \cup (DOMAIN Q)
         /\ \A e : CopiesIn(e, P (+) Q) = CopiesIn(e, P) + CopiesIn(e, Q)
THEOREM Bags_UnionCommutative == ASSUME NEW P, NEW Q, IsABag(P), IsABag(Q) PROVE P (+) Q = Q (+) P
THEOREM Bags_UnionAssociative ==
  ASSUME NEW P, NEW Q, NEW R, IsABag(P), IsABag(Q), IsABag(R) PROVE (P (+) Q) (+) R = P (+) (Q (+) R)
THEOREM Bags_UnionSqSubset == ASSUME NEW P, NEW Q, IsABag(P), IsABag(Q) PROVE P \sqsubseteq (P (+) Q)
THEOREM Bags_Difference ==
  ASSUME NEW P, NEW Q, IsABag(P), IsABag(Q)
  PROVE  /\ IsABag(P (-) Q)
         /\ DOMAIN (P (-) Q) = {e \in DOMAIN P : e \notin DOMAIN Q \/ P[e] > Q[e]}
         /\ \A e : CopiesIn(e, P (-) Q) = IF BagIn(e, P (-) Q) THEN CopiesIn(e, P) - CopiesIn(e, Q) ELSE 0
THEOREM Bags_DifferenceSqsubset == ASSUME NEW P, NEW Q, IsABag(P), IsABag(Q) PROVE (P (-) Q) \sqsubseteq P
THEOREM Bags_CopiesInBagsInMonotone ==
  ASSUME NEW P, NEW Q, NEW e, IsABag(P), IsABag(Q), P \sqsubseteq Q
  PROVE  (BagIn(e, P) => BagIn(e, Q)) /\ CopiesIn(e, P) <= CopiesIn(e, Q)
=============================================================================
