--------------------------- MODULE FiniteSetFacts ---------------------------
(***************************************************************************)
(* The facts that the prover gives the solver about sizes of finite sets   *)
(* (StandardModules, by the same names).  TLC checks it for all parts of a *)
(* small set.                                                              *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANT Whole

Parts == SUBSET Whole

ASSUME EmptySet == \A S \in Parts : Cardinality(S) = 0 <=> S = {}

ASSUME Subset ==
  \A S, T \in Parts : S \subseteq T =>
    /\ Cardinality(S) \in 0..Cardinality(T)
    /\ Cardinality(S) = Cardinality(T) => T \subseteq S

ASSUME TwoMore ==
  \A S, T \in Parts : Cardinality(S) > Cardinality(T) + 1 =>
    \E x, y \in S : x # y /\ x \notin T /\ y \notin T

ASSUME Overlap ==
  \A S, T \in Parts : Cardinality(S) + Cardinality(T) > Cardinality(Whole) => S \cap T # {}

ASSUME ConstructedSets ==
  /\ \A a, b \in -2..2 : Cardinality(a..b) = IF 1 + b - a > 0 THEN 1 + b - a ELSE 0
  /\ \A S, T \in Parts :
       /\ Cardinality(S \cup T) = Cardinality(S) + Cardinality(T) - Cardinality(S \cap T)
       /\ Cardinality(S \ T) = Cardinality(S) - Cardinality(S \cap T)
       /\ Cardinality(S \X T) = Cardinality(S) * Cardinality(T)
       /\ Cardinality({{x, y} : x \in S, y \in T}) <= Cardinality(S) * Cardinality(T)
       /\ Cardinality(SUBSET S) > Cardinality(S)

VARIABLE none
Init == none = 0
Next == none' = none
=============================================================================
