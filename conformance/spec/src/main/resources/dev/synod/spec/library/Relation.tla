------------------------------ MODULE Relation ------------------------------
(* Binary relations on a set A, as functions from A \X A to BOOLEAN. *)
EXTENDS Naturals, FiniteSets

IsReflexive(Rel, A) == \A a \in A : Rel[a, a]
IsIrreflexive(Rel, A) == \A a \in A : ~Rel[a, a]
IsSymmetric(Rel, A) == \A a, b \in A : Rel[a, b] <=> Rel[b, a]
IsAntiSymmetric(Rel, A) == \A a, b \in A : Rel[a, b] /\ Rel[b, a] => a = b
IsAsymmetric(Rel, A) == \A a, b \in A : Rel[a, b] => ~Rel[b, a]
IsTransitive(Rel, A) == \A a, b, c \in A : Rel[a, b] /\ Rel[b, c] => Rel[a, c]
IsStrictlyPartiallyOrdered(Rel, A) == IsIrreflexive(Rel, A) /\ IsAntiSymmetric(Rel, A) /\ IsTransitive(Rel, A)
IsPartiallyOrdered(Rel, A) == IsReflexive(Rel, A) /\ IsAntiSymmetric(Rel, A) /\ IsTransitive(Rel, A)
IsStrictlyTotallyOrdered(Rel, A) == IsStrictlyPartiallyOrdered(Rel, A) /\ \A a, b \in A : a = b \/ Rel[a, b] \/ Rel[b, a]
IsTotallyOrdered(Rel, A) == IsPartiallyOrdered(Rel, A) /\ \A a, b \in A : Rel[a, b] \/ Rel[b, a]

\* The same tests for a relation that is given as an operator.
IsReflexiveUnder(Op(_, _), A) == IsReflexive([a, b \in A |-> Op(a, b)], A)
IsIrreflexiveUnder(Op(_, _), A) == IsIrreflexive([a, b \in A |-> Op(a, b)], A)
IsSymmetricUnder(Op(_, _), A) == IsSymmetric([a, b \in A |-> Op(a, b)], A)
IsAntiSymmetricUnder(Op(_, _), A) == IsAntiSymmetric([a, b \in A |-> Op(a, b)], A)
IsAsymmetricUnder(Op(_, _), A) == IsAsymmetric([a, b \in A |-> Op(a, b)], A)
IsTransitiveUnder(Op(_, _), A) == IsTransitive([a, b \in A |-> Op(a, b)], A)
IsStrictlyPartiallyOrderedUnder(Op(_, _), A) == IsStrictlyPartiallyOrdered([a, b \in A |-> Op(a, b)], A)
IsPartiallyOrderedUnder(Op(_, _), A) == IsPartiallyOrdered([a, b \in A |-> Op(a, b)], A)
IsStrictlyTotallyOrderedUnder(Op(_, _), A) == IsStrictlyTotallyOrdered([a, b \in A |-> Op(a, b)], A)
IsTotallyOrderedUnder(Op(_, _), A) == IsTotallyOrdered([a, b \in A |-> Op(a, b)], A)

\* Closures on a finite set.
LOCAL Reached(Rel, A, From) ==
  LET grow[Found \in SUBSET A] ==
        LET New == {b \in A \ Found : \E a \in Found : Rel[a, b]} IN IF New = {} THEN Found ELSE grow[Found \cup New]
  IN  grow[From]
TransitiveClosure(Rel, A) == [a, b \in A |-> b \in Reached(Rel, A, {c \in A : Rel[a, c]})]
ReflexiveTransitiveClosure(Rel, A) == [a, b \in A |-> b \in Reached(Rel, A, {a})]
IsConnected(Rel, A) == \A a \in A : Reached(Rel, A, {a}) = A
=============================================================================
