------------------------------ MODULE Functions -----------------------------
(* Operators on functions. *)
EXTENDS Integers, Folds

Range(F) == {F[a] : a \in DOMAIN F}

\* F on a part of its domain: given as a set, by a test of arguments, or by a test of values.
Restrict(F, A) == [a \in A |-> F[a]]
RestrictDomain(F, Keep(_)) == Restrict(F, {a \in DOMAIN F : Keep(a)})
RestrictValues(F, Keep(_)) == Restrict(F, {a \in DOMAIN F : Keep(F[a])})
IsRestriction(F, G) == DOMAIN F \subseteq DOMAIN G /\ \A a \in DOMAIN F : F[a] = G[a]

Pointwise(F, G, Op(_, _)) == [a \in DOMAIN F |-> Op(F[a], G[a])]

\* Maps each b of B to an argument in A at which F is b; to any element of A if F never is.
Inverse(F, A, B) == [b \in B |-> CHOOSE a \in A : b \in Range(F) => F[a] = b]
AntiFunction(F) == Inverse(F, DOMAIN F, Range(F))

IsInjective(F) == \A a, b \in DOMAIN F : F[a] = F[b] => a = b
Injection(A, B) == {F \in [A -> B] : IsInjective(F)}
Surjection(A, B) == {F \in [A -> B] : \A b \in B : \E a \in A : F[a] = b}
Bijection(A, B) == Injection(A, B) \cap Surjection(A, B)
ExistsInjection(A, B) == Injection(A, B) # {}
ExistsSurjection(A, B) == Surjection(A, B) # {}
ExistsBijection(A, B) == Bijection(A, B) # {}

\* The element of a finite set that repeated CHOOSE takes last. With it, a fold starts at the element that CHOOSE takes first.
LOCAL ChosenLast(A) ==
  LET last[Rest \in SUBSET A] == LET a == CHOOSE e \in Rest : TRUE IN IF Rest = {a} THEN a ELSE last[Rest \ {a}]
  IN  last[A]

\* Combines the values of F at the arguments in A by Op(value, accumulated).
FoldFunctionOnSet(Op(_, _), start, F, A) == MapThenFoldSet(Op, start, LAMBDA a : F[a], ChosenLast, A)
FoldFunction(Op(_, _), start, F) == FoldFunctionOnSet(Op, start, F, DOMAIN F)
SumFunctionOnSet(F, A) == FoldFunctionOnSet(+, 0, F, A)
SumFunction(F) == SumFunctionOnSet(F, DOMAIN F)
=============================================================================
