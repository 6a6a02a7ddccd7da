------------------------ MODULE SequencesExtTheorems ------------------------
(* Facts about the operators of module SequencesExt. *)
EXTENDS Sequences, SequencesExt, Functions, Integers, WellFoundedInduction

THEOREM SeqOfSeq == ASSUME NEW A, NEW k \in Int PROVE SeqOf(A, k) = {p \in Seq(A) : Len(p) <= k}

\* Cons
THEOREM ConsProperties ==
  ASSUME NEW A, NEW p \in Seq(A), NEW a \in A
  PROVE  /\ Cons(a, p) \in Seq(A)
         /\ Cons(a, p) # <<>>
         /\ Len(Cons(a, p)) = Len(p) + 1
         /\ Head(Cons(a, p)) = a
         /\ Tail(Cons(a, p)) = p
         /\ Cons(a, p)[1] = a
         /\ \A k \in 1..Len(p) : Cons(a, p)[k + 1] = p[k]
         /\ \A k \in 2..(Len(p) + 1) : Cons(a, p)[k] = p[k - 1]
THEOREM ConsEmpty == \A a : Cons(a, <<>>) = <<a>>
THEOREM ConsHeadTail == ASSUME NEW A, NEW p \in Seq(A), p # <<>> PROVE Cons(Head(p), Tail(p)) = p
THEOREM ConsAppend == ASSUME NEW A, NEW p \in Seq(A), NEW a \in A, NEW b \in A PROVE Cons(a, Append(p, b)) = Append(Cons(a, p), b)
THEOREM ConsConcat == ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW a \in A PROVE Cons(a, p) \o q = Cons(a, p \o q)
THEOREM ConsInjective ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW a \in A, NEW b \in A PROVE Cons(a, p) = Cons(b, q) <=> (a = b /\ p = q)
THEOREM SequencesInductionCons ==
  ASSUME NEW Q(_), NEW A, Q(<<>>), \A p \in Seq(A), a \in A : Q(p) => Q(Cons(a, p))
  PROVE  \A p \in Seq(A) : Q(p)

\* Contains
THEOREM ContainsRange == ASSUME NEW A, NEW p \in Seq(A), NEW e PROVE Contains(p, e) <=> e \in Range(p)
THEOREM ContainsEmpty == ASSUME NEW e PROVE ~Contains(<<>>, e)
THEOREM ContainsSingleton == ASSUME NEW a PROVE \A e : Contains(<<a>>, e) <=> e = a
THEOREM ContainsAppend == ASSUME NEW A, NEW p \in Seq(A), NEW a, NEW e PROVE Contains(Append(p, a), e) <=> (Contains(p, e) \/ e = a)
THEOREM ContainsCons == ASSUME NEW A, NEW p \in Seq(A), NEW a, NEW e PROVE Contains(Cons(a, p), e) <=> (e = a \/ Contains(p, e))
THEOREM ContainsConcat ==
  ASSUME NEW A, NEW p \in Seq(A), NEW B, NEW q \in Seq(B), NEW e PROVE Contains(p \o q, e) <=> (Contains(p, e) \/ Contains(q, e))
THEOREM ContainsTail == ASSUME NEW A, NEW p \in Seq(A), p # <<>>, NEW e PROVE Contains(Tail(p), e) => Contains(p, e)
THEOREM ContainsTailExceptHead == ASSUME NEW A, NEW p \in Seq(A), p # <<>>, NEW e, Contains(p, e), e # Head(p) PROVE Contains(Tail(p), e)

\* IsSorted
THEOREM SortedEmpty == ASSUME NEW Less(_, _) PROVE IsSorted(<<>>, Less)
THEOREM SortedSingleton == ASSUME NEW A, NEW a \in A, NEW Less(_, _) PROVE IsSorted(<<a>>, Less)
THEOREM SortedAppend ==
  ASSUME NEW A, NEW p \in Seq(A), NEW Less(_, _), \A a, b, c \in A : Less(a, b) /\ Less(b, c) => Less(a, c),
         IsSorted(p, Less), NEW e \in A, p # <<>> => Less(p[Len(p)], e)
  PROVE  IsSorted(Append(p, e), Less)
THEOREM SortedConcat ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW Less(_, _), \A a, b, c \in A : Less(a, b) /\ Less(b, c) => Less(a, c),
         IsSorted(p, Less), IsSorted(q, Less), Len(p) > 0 /\ Len(q) > 0 => Less(p[Len(p)], q[1])
  PROVE  IsSorted(p \o q, Less)
THEOREM SortedInjective == ASSUME NEW A, NEW p \in Seq(A), NEW Less(_, _), \A a \in A : ~Less(a, a), IsSorted(p, Less) PROVE IsInjective(p)
THEOREM SortedSubSeq ==
  ASSUME NEW A, NEW p \in Seq(A), NEW Less(_, _), IsSorted(p, Less), NEW lo \in 1..(Len(p) + 1), NEW hi \in 0..Len(p)
  PROVE  IsSorted(SubSeq(p, lo, hi), Less)

\* InsertAt, RemoveAt, Front and Last
THEOREM InsertAtProperties ==
  ASSUME NEW A, NEW p \in Seq(A), NEW k \in 1..(Len(p) + 1), NEW a \in A
  PROVE  /\ InsertAt(p, k, a) \in Seq(A)
         /\ Len(InsertAt(p, k, a)) = Len(p) + 1
         /\ \A j \in 1..(Len(p) + 1) : InsertAt(p, k, a)[j] = IF j < k THEN p[j] ELSE IF j = k THEN a ELSE p[j - 1]
THEOREM RemoveAtProperties ==
  ASSUME NEW A, NEW p \in Seq(A), NEW k \in 1..Len(p)
  PROVE  /\ RemoveAt(p, k) \in Seq(A)
         /\ Len(RemoveAt(p, k)) = Len(p) - 1
         /\ \A j \in 1..(Len(p) - 1) : RemoveAt(p, k)[j] = IF j < k THEN p[j] ELSE p[j + 1]
THEOREM FrontProperties ==
  ASSUME NEW A, NEW p \in Seq(A)
  PROVE  /\ Front(p) \in Seq(A)
         /\ Len(Front(p)) = IF p = <<>> THEN 0 ELSE Len(p) - 1
         /\ \A k \in 1..(Len(p) - 1) : Front(p)[k] = p[k]
THEOREM FrontOfEmpty == Front(<<>>) = <<>>
THEOREM LastProperties == ASSUME NEW A, NEW p \in Seq(A), p # <<>> PROVE Last(p) \in A /\ Append(Front(p), Last(p)) = p
THEOREM FrontLastOfSubSeq ==
  ASSUME NEW A, NEW p \in Seq(A), NEW lo \in 1..Len(p), NEW hi \in lo..Len(p)
  PROVE  Front(SubSeq(p, lo, hi)) = SubSeq(p, lo, hi - 1) /\ Last(SubSeq(p, lo, hi)) = p[hi]
THEOREM FrontLastAppend == ASSUME NEW A, NEW p \in Seq(A), NEW a \in A PROVE Front(Append(p, a)) = p /\ Last(Append(p, a)) = a
THEOREM FrontInjectiveSeq ==
  ASSUME NEW A, NEW p \in Seq(A), IsInjective(p), p # <<>> PROVE IsInjective(Front(p)) /\ Range(Front(p)) = Range(p) \ {Last(p)}
THEOREM SequencesInductionFront ==
  ASSUME NEW A, NEW Q(_), Q(<<>>), \A p \in Seq(A) : p # <<>> /\ Q(Front(p)) => Q(p)
  PROVE  \A p \in Seq(A) : Q(p)

\* Reverse
THEOREM ReverseProperties == ASSUME NEW A, NEW p \in Seq(A) PROVE Reverse(p) \in Seq(A) /\ Len(Reverse(p)) = Len(p) /\ Reverse(Reverse(p)) = p
THEOREM ReverseEmpty == Reverse(<<>>) = <<>>
THEOREM ReverseSingleton == \A a : Reverse(<<a>>) = <<a>>
THEOREM ReverseEqual == ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), Reverse(p) = Reverse(q) PROVE p = q
THEOREM ReverseEmptyIffEmpty == ASSUME NEW A, NEW p \in Seq(A), Reverse(p) = <<>> PROVE p = <<>>
THEOREM ReverseConcat == ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A) PROVE Reverse(p \o q) = Reverse(q) \o Reverse(p)
THEOREM ReverseAppend == ASSUME NEW A, NEW p \in Seq(A), NEW a \in A PROVE Reverse(Append(p, a)) = Cons(a, Reverse(p))
THEOREM ReverseCons == ASSUME NEW A, NEW p \in Seq(A), NEW a \in A PROVE Reverse(Cons(a, p)) = Append(Reverse(p), a)
THEOREM ReverseSubSeq ==
  ASSUME NEW A, NEW p \in Seq(A), NEW lo \in 1..Len(p), NEW hi \in 0..Len(p)
  PROVE  Reverse(SubSeq(p, lo, hi)) = SubSeq(Reverse(p), Len(p) - hi + 1, Len(p) - lo + 1)
THEOREM ReversePalindrome == ASSUME NEW A, NEW p \in Seq(A), Reverse(p) = p PROVE Reverse(p \o p) = p \o p
THEOREM LastEqualsHeadReverse == ASSUME NEW A, NEW p \in Seq(A), p # <<>> PROVE Last(p) = Head(Reverse(p))
THEOREM ReverseFrontEqualsTailReverse == ASSUME NEW A, NEW p \in Seq(A), p # <<>> PROVE Reverse(Front(p)) = Tail(Reverse(p))
THEOREM RangeReverse == ASSUME NEW A, NEW p \in Seq(A) PROVE DOMAIN Reverse(p) = DOMAIN p /\ Range(Reverse(p)) = Range(p)

\* Prefixes
THEOREM IsPrefixProperties ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A)
  PROVE  /\ IsPrefix(p, q) <=> \E r \in Seq(A) : q = p \o r
         /\ IsPrefix(p, q) <=> (Len(p) <= Len(q) /\ p = SubSeq(q, 1, Len(p)))
         /\ IsPrefix(p, q) <=> (Len(p) <= Len(q) /\ p = Restrict(q, DOMAIN p))
THEOREM IsStrictPrefixProperties ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A)
  PROVE  /\ IsStrictPrefix(p, q) <=> \E r \in Seq(A) : r # <<>> /\ q = p \o r
         /\ IsStrictPrefix(p, q) <=> (Len(p) < Len(q) /\ p = SubSeq(q, 1, Len(p)))
         /\ IsStrictPrefix(p, q) <=> (Len(p) < Len(q) /\ p = Restrict(q, DOMAIN p))
         /\ IsStrictPrefix(p, q) <=> (IsPrefix(p, q) /\ Len(p) < Len(q))
THEOREM IsPrefixElts == ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW k \in 1..Len(p), IsPrefix(p, q) PROVE p[k] = q[k]
THEOREM EmptyIsPrefix ==
  ASSUME NEW A, NEW p \in Seq(A)
  PROVE  /\ IsPrefix(<<>>, p)
         /\ IsPrefix(p, <<>>) <=> p = <<>>
         /\ IsStrictPrefix(<<>>, p) <=> p # <<>>
         /\ ~IsStrictPrefix(p, <<>>)
THEOREM IsPrefixConcat == ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A) PROVE IsPrefix(p, p \o q)
THEOREM IsStrictPrefixAppend == ASSUME NEW A, NEW p \in Seq(A), NEW a \in A PROVE IsStrictPrefix(p, Append(p, a))
THEOREM FrontIsPrefix == ASSUME NEW A, NEW p \in Seq(A) PROVE IsPrefix(Front(p), p) /\ (p # <<>> => IsStrictPrefix(Front(p), p))
THEOREM IsPrefixPartialOrder ==
  ASSUME NEW A
  PROVE  /\ \A p \in Seq(A) : IsPrefix(p, p)
         /\ \A p, q \in Seq(A) : IsPrefix(p, q) /\ IsPrefix(q, p) => p = q
         /\ \A p, q, r \in Seq(A) : IsPrefix(p, q) /\ IsPrefix(q, r) => IsPrefix(p, r)
THEOREM IsStrictPrefixStrictPartialOrder ==
  ASSUME NEW A
  PROVE  /\ \A p \in Seq(A) : ~IsStrictPrefix(p, p)
         /\ \A p, q \in Seq(A) : IsStrictPrefix(p, q) => ~IsStrictPrefix(q, p)
         /\ \A p, q, r \in Seq(A) : IsStrictPrefix(p, q) /\ IsStrictPrefix(q, r) => IsStrictPrefix(p, r)
THEOREM ConcatIsPrefix == ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW r \in Seq(A), IsPrefix(p \o q, r) PROVE IsPrefix(p, r)
THEOREM ConcatIsPrefixCancel ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW r \in Seq(A) PROVE IsPrefix(p \o q, p \o r) <=> IsPrefix(q, r)
THEOREM ConsIsPrefixCancel ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW a \in A PROVE IsPrefix(Cons(a, p), Cons(a, q)) <=> IsPrefix(p, q)
THEOREM ConsIsPrefix ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW a \in A, IsPrefix(Cons(a, p), q) PROVE a = Head(q) /\ IsPrefix(p, Tail(q))
THEOREM IsStrictPrefixWellFounded == ASSUME NEW A PROVE IsWellFoundedOn(OpToRel(IsStrictPrefix, Seq(A)), Seq(A))
THEOREM SeqStrictPrefixInduction ==
  ASSUME NEW Q(_), NEW A, \A q \in Seq(A) : (\A p \in Seq(A) : IsStrictPrefix(p, q) => Q(p)) => Q(q)
  PROVE  \A p \in Seq(A) : Q(p)

\* Suffixes
THEOREM IsSuffixProperties ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A)
  PROVE  /\ IsSuffix(p, q) <=> \E r \in Seq(A) : q = r \o p
         /\ IsSuffix(p, q) <=> (Len(p) <= Len(q) /\ p = SubSeq(q, Len(q) - Len(p) + 1, Len(q)))
THEOREM IsStrictSuffixProperties ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A)
  PROVE  /\ IsStrictSuffix(p, q) <=> \E r \in Seq(A) : r # <<>> /\ q = r \o p
         /\ IsStrictSuffix(p, q) <=> (Len(p) < Len(q) /\ IsSuffix(p, q))
         /\ IsStrictSuffix(p, q) <=> (Len(p) < Len(q) /\ p = SubSeq(q, Len(q) - Len(p) + 1, Len(q)))
         /\ IsStrictSuffix(p, q) <=> IsStrictPrefix(Reverse(p), Reverse(q))
THEOREM IsSuffixElts ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW k \in 1..Len(p), IsSuffix(p, q) PROVE p[k] = q[Len(q) - Len(p) + k]
THEOREM EmptyIsSuffix ==
  ASSUME NEW A, NEW p \in Seq(A)
  PROVE  /\ IsSuffix(<<>>, p)
         /\ IsSuffix(p, <<>>) <=> p = <<>>
         /\ IsStrictSuffix(<<>>, p) <=> p # <<>>
         /\ ~IsStrictSuffix(p, <<>>)
THEOREM IsSuffixConcat == ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A) PROVE IsSuffix(p, q \o p)
THEOREM IsStrictSuffixCons == ASSUME NEW A, NEW p \in Seq(A), NEW a \in A PROVE IsStrictSuffix(p, Cons(a, p))
THEOREM TailIsSuffix == ASSUME NEW A, NEW p \in Seq(A), p # <<>> PROVE IsStrictSuffix(Tail(p), p)
THEOREM IsSuffixPartialOrder ==
  ASSUME NEW A
  PROVE  /\ \A p \in Seq(A) : IsSuffix(p, p)
         /\ \A p, q \in Seq(A) : IsSuffix(p, q) /\ IsSuffix(q, p) => p = q
         /\ \A p, q, r \in Seq(A) : IsSuffix(p, q) /\ IsSuffix(q, r) => IsSuffix(p, r)
THEOREM IsStrictSuffixStrictPartialOrder ==
  ASSUME NEW A
  PROVE  /\ \A p \in Seq(A) : ~IsStrictSuffix(p, p)
         /\ \A p, q \in Seq(A) : IsStrictSuffix(p, q) => ~IsStrictSuffix(q, p)
         /\ \A p, q, r \in Seq(A) : IsStrictSuffix(p, q) /\ IsStrictSuffix(q, r) => IsStrictSuffix(p, r)
THEOREM ConcatIsSuffix == ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW r \in Seq(A), IsSuffix(p \o q, r) PROVE IsSuffix(q, r)
THEOREM ConcatIsSuffixCancel ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW r \in Seq(A) PROVE IsSuffix(p \o r, q \o r) <=> IsSuffix(p, q)
THEOREM AppendIsSuffixCancel ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW a \in A PROVE IsSuffix(Append(p, a), Append(q, a)) <=> IsSuffix(p, q)
THEOREM AppendIsSuffix ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW a \in A, IsSuffix(Append(p, a), q) PROVE a = Last(q) /\ IsSuffix(p, Front(q))
THEOREM IsStrictSuffixWellFounded == ASSUME NEW A PROVE IsWellFoundedOn(OpToRel(IsStrictSuffix, Seq(A)), Seq(A))
THEOREM SeqStrictSuffixInduction ==
  ASSUME NEW Q(_), NEW A, \A q \in Seq(A) : (\A p \in Seq(A) : IsStrictSuffix(p, q) => Q(p)) => Q(q)
  PROVE  \A p \in Seq(A) : Q(p)

\* Folds
THEOREM FoldLeftRecursion ==
  ASSUME NEW Op(_, _), NEW start, NEW A, NEW p \in Seq(A)
  PROVE  FoldLeft(Op, start, p) = IF p = <<>> THEN start ELSE Op(FoldLeft(Op, start, Front(p)), Last(p))
THEOREM FoldLeftEmpty == ASSUME NEW Op(_, _), NEW start PROVE FoldLeft(Op, start, <<>>) = start
THEOREM FoldLeftNonempty ==
  ASSUME NEW Op(_, _), NEW start, NEW A, NEW p \in Seq(A), p # <<>>
  PROVE  FoldLeft(Op, start, p) = Op(FoldLeft(Op, start, Front(p)), Last(p))
THEOREM FoldLeftAppend ==
  ASSUME NEW Op(_, _), NEW start, NEW A, NEW p \in Seq(A), NEW a \in A
  PROVE  FoldLeft(Op, start, Append(p, a)) = Op(FoldLeft(Op, start, p), a)
THEOREM FoldLeftType ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V, NEW p \in Seq(V), \A y, z \in V : Op(y, z) \in V PROVE FoldLeft(Op, start, p) \in V
THEOREM FoldLeftConcat ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V, \A y, z \in V : Op(y, z) \in V,
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z), \A y \in V : Op(y, start) = y, NEW p \in Seq(V), NEW q \in Seq(V)
  PROVE  FoldLeft(Op, start, p \o q) = Op(FoldLeft(Op, start, p), FoldLeft(Op, start, q))
THEOREM FoldRightRecursion ==
  ASSUME NEW Op(_, _), NEW start, NEW A, NEW p \in Seq(A)
  PROVE  FoldRight(Op, p, start) = IF p = <<>> THEN start ELSE Op(Head(p), FoldRight(Op, Tail(p), start))
THEOREM FoldRightEmpty == ASSUME NEW Op(_, _), NEW start PROVE FoldRight(Op, <<>>, start) = start
THEOREM FoldRightNonempty ==
  ASSUME NEW Op(_, _), NEW start, NEW A, NEW p \in Seq(A), p # <<>>
  PROVE  FoldRight(Op, p, start) = Op(Head(p), FoldRight(Op, Tail(p), start))
THEOREM FoldRightCons ==
  ASSUME NEW Op(_, _), NEW start, NEW A, NEW p \in Seq(A), NEW a \in A
  PROVE  FoldRight(Op, Cons(a, p), start) = Op(a, FoldRight(Op, p, start))
THEOREM FoldRightType ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V, NEW p \in Seq(V), \A y, z \in V : Op(y, z) \in V PROVE FoldRight(Op, p, start) \in V
THEOREM FoldRightConcat ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V, \A y, z \in V : Op(y, z) \in V,
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z), \A y \in V : Op(start, y) = y, NEW p \in Seq(V), NEW q \in Seq(V)
  PROVE  FoldRight(Op, p \o q, start) = Op(FoldRight(Op, p, start), FoldRight(Op, q, start))
THEOREM FoldLeftDomainIsMFS ==
  ASSUME NEW Op(_, _), NEW start, NEW A, NEW p \in Seq(A)
  PROVE  FoldLeftDomain(Op, start, p) = MapThenFoldSet(LAMBDA k, y : Op(y, k), start, LAMBDA k : k, Max, 1..Len(p))
THEOREM FoldRightDomainIsMFS ==
  ASSUME NEW Op(_, _), NEW start, NEW A, NEW p \in Seq(A)
  PROVE  FoldRightDomain(Op, p, start) = MapThenFoldSet(Op, start, LAMBDA k : k, Min, 1..Len(p))

\* Recursion on prefixes
StrictPrefixesDetermineDef(A, Step(_, _)) ==
  \A G, H : \A q \in Seq(A) : (\A p \in Seq(A) : IsStrictPrefix(p, q) => G[p] = H[p]) => Step(G, q) = Step(H, q)
THEOREM StrictPrefixesDetermineDef_WFDefOn ==
  ASSUME NEW A, NEW Step(_, _), StrictPrefixesDetermineDef(A, Step)
  PROVE  WFDefOn(OpToRel(IsStrictPrefix, Seq(A)), Seq(A), Step)
THEOREM PrefixRecursiveSequenceFunctionUnique ==
  ASSUME NEW A, NEW Step(_, _), StrictPrefixesDetermineDef(A, Step)
  PROVE  WFInductiveUnique(Seq(A), Step)
THEOREM PrefixRecursiveSequenceFunctionDef ==
  ASSUME NEW A, NEW Step(_, _), NEW F, StrictPrefixesDetermineDef(A, Step), OpDefinesFcn(F, Seq(A), Step)
  PROVE  WFInductiveDefines(F, Seq(A), Step)
THEOREM PrefixRecursiveSequenceFunctionType ==
  ASSUME NEW A, NEW V, NEW Step(_, _), NEW F, V # {}, StrictPrefixesDetermineDef(A, Step), WFInductiveDefines(F, Seq(A), Step),
         \A G \in [Seq(A) -> V], p \in Seq(A) : Step(G, p) \in V
  PROVE  F \in [Seq(A) -> V]

\* Recursion on Tail
TailInductiveDefHypothesis(F, A, first, Step(_, _)) ==
  F = CHOOSE G : G = [p \in Seq(A) |-> IF p = <<>> THEN first ELSE Step(G[Tail(p)], p)]
TailInductiveDefConclusion(F, A, first, Step(_, _)) ==
  F = [p \in Seq(A) |-> IF p = <<>> THEN first ELSE Step(F[Tail(p)], p)]
THEOREM TailInductiveDef ==
  ASSUME NEW A, NEW Step(_, _), NEW F, NEW first, TailInductiveDefHypothesis(F, A, first, Step)
  PROVE  TailInductiveDefConclusion(F, A, first, Step)
THEOREM TailInductiveDefType ==
  ASSUME NEW A, NEW Step(_, _), NEW F, NEW first, NEW V, TailInductiveDefConclusion(F, A, first, Step), first \in V,
         \A y \in V, p \in Seq(A) : p # <<>> => Step(y, p) \in V
  PROVE  F \in [Seq(A) -> V]

\* Recursion on suffixes
StrictSuffixesDetermineDef(A, Step(_, _)) ==
  \A G, H : \A q \in Seq(A) : (\A p \in Seq(A) : IsStrictSuffix(p, q) => G[p] = H[p]) => Step(G, q) = Step(H, q)
THEOREM StrictSuffixesDetermineDef_WFDefOn ==
  ASSUME NEW A, NEW Step(_, _), StrictSuffixesDetermineDef(A, Step)
  PROVE  WFDefOn(OpToRel(IsStrictSuffix, Seq(A)), Seq(A), Step)
THEOREM SuffixRecursiveSequenceFunctionUnique ==
  ASSUME NEW A, NEW Step(_, _), StrictSuffixesDetermineDef(A, Step)
  PROVE  WFInductiveUnique(Seq(A), Step)
THEOREM SuffixRecursiveSequenceFunctionDef ==
  ASSUME NEW A, NEW Step(_, _), NEW F, StrictSuffixesDetermineDef(A, Step), OpDefinesFcn(F, Seq(A), Step)
  PROVE  WFInductiveDefines(F, Seq(A), Step)
THEOREM SuffixRecursiveSequenceFunctionType ==
  ASSUME NEW A, NEW V, NEW Step(_, _), NEW F, V # {}, StrictSuffixesDetermineDef(A, Step), WFInductiveDefines(F, Seq(A), Step),
         \A G \in [Seq(A) -> V], p \in Seq(A) : Step(G, p) \in V
  PROVE  F \in [Seq(A) -> V]

\* Recursion on Front
FrontInductiveDefHypothesis(F, A, first, Step(_, _)) ==
  F = CHOOSE G : G = [p \in Seq(A) |-> IF p = <<>> THEN first ELSE Step(G[Front(p)], p)]
FrontInductiveDefConclusion(F, A, first, Step(_, _)) ==
  F = [p \in Seq(A) |-> IF p = <<>> THEN first ELSE Step(F[Front(p)], p)]
THEOREM FrontInductiveDef ==
  ASSUME NEW A, NEW Step(_, _), NEW F, NEW first, FrontInductiveDefHypothesis(F, A, first, Step)
  PROVE  FrontInductiveDefConclusion(F, A, first, Step)
THEOREM FrontInductiveDefType ==
  ASSUME NEW A, NEW Step(_, _), NEW F, NEW first, NEW V, FrontInductiveDefConclusion(F, A, first, Step), first \in V,
         \A y \in V, p \in Seq(A) : p # <<>> => Step(y, p) \in V
  PROVE  F \in [Seq(A) -> V]
=============================================================================
