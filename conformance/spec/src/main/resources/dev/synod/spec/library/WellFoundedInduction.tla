------------------------ MODULE WellFoundedInduction ------------------------
(* Induction and recursion over well-founded relations. A relation is a set *)
(* of pairs, and <<a, b>> in it says that a is below b.                     *)
EXTENDS NaturalsInduction

IsTransitivelyClosedOn(Rel, A) ==
  \A a, b, c \in A : <<a, b>> \in Rel /\ <<b, c>> \in Rel => <<a, c>> \in Rel
\* A has no infinite descending chain.
IsWellFoundedOn(Rel, A) == ~\E chain \in [Nat -> A] : \A k \in Nat : <<chain[k + 1], chain[k]>> \in Rel
SetLessThan(a, Rel, A) == {b \in A : <<b, a>> \in Rel}

THEOREM EmptyIsWellFounded == \A A : IsWellFoundedOn({}, A)
THEOREM IsWellFoundedOnSubset ==
  ASSUME NEW Rel, NEW A, NEW B \in SUBSET A, IsWellFoundedOn(Rel, A)
  PROVE  IsWellFoundedOn(Rel, B)
THEOREM IsWellFoundedOnSubrelation ==
  ASSUME NEW A, NEW Rel, NEW Sub, Sub \cap (A \X A) \subseteq Rel, IsWellFoundedOn(Rel, A)
  PROVE  IsWellFoundedOn(Sub, A)
THEOREM WFMin ==
  ASSUME NEW Rel, NEW A, IsWellFoundedOn(Rel, A), NEW B, B \subseteq A, B # {}
  PROVE  \E a \in B : \A b \in B : <<b, a>> \notin Rel
THEOREM MinWF ==
  ASSUME NEW Rel, NEW A, \A B \in SUBSET A : B # {} => \E a \in B : \A b \in B : <<b, a>> \notin Rel
  PROVE  IsWellFoundedOn(Rel, A)
THEOREM WellFoundedIsIrreflexive ==
  ASSUME NEW Rel, NEW A, NEW a \in A, IsWellFoundedOn(Rel, A)
  PROVE  <<a, a>> \notin Rel
THEOREM WellFoundedIsAsymmetric ==
  ASSUME NEW Rel, NEW A, NEW a \in A, NEW b \in A, IsWellFoundedOn(Rel, A), <<a, b>> \in Rel, <<b, a>> \in Rel
  PROVE  FALSE
THEOREM WFSetLessThanIrreflexive ==
  ASSUME NEW Rel, NEW A, NEW a \in A, IsWellFoundedOn(Rel, A)
  PROVE  a \notin SetLessThan(a, Rel, A)
THEOREM SetLessTransitive ==
  ASSUME NEW Rel, NEW A, NEW a \in A, NEW b \in SetLessThan(a, Rel, A), IsTransitivelyClosedOn(Rel, A)
  PROVE  SetLessThan(b, Rel, A) \subseteq SetLessThan(a, Rel, A)
THEOREM WFInduction ==
  ASSUME NEW Q(_), NEW Rel, NEW A, IsWellFoundedOn(Rel, A),
         \A a \in A : (\A b \in SetLessThan(a, Rel, A) : Q(b)) => Q(a)
  PROVE  \A a \in A : Q(a)

\* Transitive closure
TransitiveClosureOn(Rel, A) ==
  {pair \in A \X A : \A C \in SUBSET (A \X A) :
                        (Rel \cap (A \X A) \subseteq C /\ IsTransitivelyClosedOn(C, A)) => pair \in C}
THEOREM TransitiveClosureThm ==
  \A Rel, A : /\ Rel \cap (A \X A) \subseteq TransitiveClosureOn(Rel, A)
              /\ IsTransitivelyClosedOn(TransitiveClosureOn(Rel, A), A)
THEOREM TransitiveClosureMinimal ==
  ASSUME NEW Rel, NEW A, NEW C \in SUBSET (A \X A), Rel \cap (A \X A) \subseteq C, IsTransitivelyClosedOn(C, A)
  PROVE  TransitiveClosureOn(Rel, A) \subseteq C
THEOREM TCTCTC ==
  ASSUME NEW Rel, NEW A, NEW a \in A, NEW b \in A, NEW c \in A,
         <<a, b>> \in TransitiveClosureOn(Rel, A), <<b, c>> \in TransitiveClosureOn(Rel, A)
  PROVE  <<a, c>> \in TransitiveClosureOn(Rel, A)
THEOREM TCRTC ==
  ASSUME NEW Rel, NEW A, NEW a \in A, NEW b \in A, NEW c \in A, <<a, b>> \in TransitiveClosureOn(Rel, A), <<b, c>> \in Rel
  PROVE  <<a, c>> \in TransitiveClosureOn(Rel, A)
THEOREM RTCTC ==
  ASSUME NEW Rel, NEW A, NEW a \in A, NEW b \in A, NEW c \in A, <<a, b>> \in Rel, <<b, c>> \in TransitiveClosureOn(Rel, A)
  PROVE  <<a, c>> \in TransitiveClosureOn(Rel, A)
THEOREM TransitiveClosureChopLast ==
  ASSUME NEW Rel, NEW A, NEW a \in A, NEW c \in A, <<a, c>> \in TransitiveClosureOn(Rel, A)
  PROVE  \E b \in A : <<b, c>> \in Rel /\ (a = b \/ <<a, b>> \in TransitiveClosureOn(Rel, A))
THEOREM TransitiveClosureWF ==
  ASSUME NEW Rel, NEW A, IsWellFoundedOn(Rel, A)
  PROVE  IsWellFoundedOn(TransitiveClosureOn(Rel, A), A)

\* Recursion: WFDefOn says that Step(F, a) reads F below a only.
WFDefOn(Rel, A, Step(_, _)) ==
  \A G, H : \A a \in A : (\A b \in SetLessThan(a, Rel, A) : G[b] = H[b]) => Step(G, a) = Step(H, a)
OpDefinesFcn(F, A, Step(_, _)) == F = CHOOSE G : G = [a \in A |-> Step(G, a)]
WFInductiveDefines(F, A, Step(_, _)) == F = [a \in A |-> Step(F, a)]
WFInductiveUnique(A, Step(_, _)) == \A G, H : WFInductiveDefines(G, A, Step) /\ WFInductiveDefines(H, A, Step) => G = H
THEOREM WFDefOnUnique ==
  ASSUME NEW Step(_, _), NEW Rel, NEW A, IsWellFoundedOn(Rel, A), WFDefOn(Rel, A, Step)
  PROVE  WFInductiveUnique(A, Step)
THEOREM WFInductiveDefLemma ==
  ASSUME NEW Step(_, _), NEW Rel, NEW A, NEW F, IsWellFoundedOn(Rel, A), IsTransitivelyClosedOn(Rel, A),
         WFDefOn(Rel, A, Step), OpDefinesFcn(F, A, Step)
  PROVE  WFInductiveDefines(F, A, Step)
THEOREM WFInductiveDef ==
  ASSUME NEW Step(_, _), NEW Rel, NEW A, NEW F, IsWellFoundedOn(Rel, A), WFDefOn(Rel, A, Step), OpDefinesFcn(F, A, Step)
  PROVE  WFInductiveDefines(F, A, Step)
THEOREM WFInductiveDefType ==
  ASSUME NEW Step(_, _), NEW F, NEW Rel, NEW A, NEW V, V # {}, IsWellFoundedOn(Rel, A), WFDefOn(Rel, A, Step),
         WFInductiveDefines(F, A, Step), \A G \in [A -> V], a \in A : Step(G, a) \in V
  PROVE  F \in [A -> V]

\* Constructions of well-founded relations
OpToRel(_ \prec _, A) == {pair \in A \X A : pair[1] \prec pair[2]}
PreImage(Map(_), A, Rel) == {pair \in A \X A : <<Map(pair[1]), Map(pair[2])>> \in Rel}
LexPairOrdering(RelA, RelB, A, B) ==
  {pair \in (A \X B) \X (A \X B) : \/ <<pair[1][1], pair[2][1]>> \in RelA
                                   \/ pair[1][1] = pair[2][1] /\ <<pair[1][2], pair[2][2]>> \in RelB}
LexProductOrdering(Rel, A, len) ==
  {pair \in [1..len -> A] \X [1..len -> A] :
     \E k \in 1..len : (\A j \in 1..(k - 1) : pair[1][j] = pair[2][j]) /\ <<pair[1][k], pair[2][k]>> \in Rel}
THEOREM NatLessThanWellFounded == IsWellFoundedOn(OpToRel(<, Nat), Nat)
THEOREM PreImageWellFounded ==
  ASSUME NEW A, NEW B, NEW Rel, NEW Map(_), \A a \in A : Map(a) \in B, IsWellFoundedOn(Rel, B)
  PROVE  IsWellFoundedOn(PreImage(Map, A, Rel), A)
THEOREM WFLexPairOrdering ==
  ASSUME NEW RelA, NEW RelB, NEW A, NEW B, IsWellFoundedOn(RelA, A), IsWellFoundedOn(RelB, B)
  PROVE  IsWellFoundedOn(LexPairOrdering(RelA, RelB, A, B), A \X B)
THEOREM WFLexProductOrdering ==
  ASSUME NEW Rel, NEW A, NEW len \in Nat, IsWellFoundedOn(Rel, A)
  PROVE  IsWellFoundedOn(LexProductOrdering(Rel, A, len), [1..len -> A])
=============================================================================
