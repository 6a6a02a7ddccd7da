---------------------------- MODULE SequencesExt ----------------------------
(* More operators on sequences. Those that use only Len, SubSeq and \o also work on strings. *)
EXTENDS Sequences, Naturals, FiniteSets, FiniteSetsExt, Folds, Functions, Bags, TLC

\* Folds: Op(accumulated, element) from the left, Op(element, accumulated) from the right.
FoldLeft(Op(_, _), start, p) ==
  LET upTo[k \in 0..Len(p)] == IF k = 0 THEN start ELSE Op(upTo[k - 1], p[k]) IN upTo[Len(p)]
FoldRight(Op(_, _), p, start) ==
  LET after[k \in 0..Len(p)] == IF k = Len(p) THEN start ELSE Op(p[k + 1], after[k + 1]) IN after[0]
FoldLeftDomain(Op(_, _), start, p) == FoldLeft(Op, start, [k \in DOMAIN p |-> k])
FoldRightDomain(Op(_, _), p, start) == FoldRight(Op, [k \in DOMAIN p |-> k], start)
\* Op(element, accumulated), in an order that a specification should not rely on.
FoldSeq(Op(_, _), start, p) == FoldLeft(LAMBDA before, e : Op(e, before), start, p)

\* Conversions
ToSet(p) == {p[k] : k \in DOMAIN p}
ToBag(p) == [e \in ToSet(p) |-> Cardinality({k \in DOMAIN p : p[k] = e})]
\* The elements of a finite set, in the order in which repeated CHOOSE takes them.
SetToSeq(A) ==
  LET list[Rest \in SUBSET A] == IF Rest = {} THEN <<>> ELSE LET a == CHOOSE e \in Rest : TRUE IN <<a>> \o list[Rest \ {a}]
  IN  list[A]
SetToSortSeq(A, Less(_, _)) == SortSeq(SetToSeq(A), Less)
\* All orders of the elements of A, and all orders of the elements of its subsets.
SetToSeqs(A) ==
  LET orders[Rest \in SUBSET A] == IF Rest = {} THEN {<<>>} ELSE UNION {{<<a>> \o p : p \in orders[Rest \ {a}]} : a \in Rest}
  IN  orders[A]
SetToAllKPermutations(A) == UNION {SetToSeqs(B) : B \in SUBSET A}

\* The sequences of exactly, and of at most, len elements.
TupleOf(A, len) == [1..len -> A]
SeqOf(A, len) == UNION {[1..k -> A] : k \in 0..len}
BoundedSeq(A, len) == SeqOf(A, len)

Contains(p, e) == \E k \in 1..Len(p) : p[k] = e
IsSorted(p, Less(_, _)) == \A j, k \in 1..Len(p) : j < k => Less(p[j], p[k])
Cons(e, p) == <<e>> \o p
Snoc(e, p) == Append(p, e)
Front(p) == SubSeq(p, 1, Len(p) - 1)
Last(p) == p[Len(p)]
Reverse(p) == [k \in 1..Len(p) |-> p[(Len(p) - k) + 1]]
\* The index in 1..len that is congruent to k.
SeqMod(k, len) == IF k % len = 0 THEN len ELSE k % len

\* The first or last index whose element passes the test; 0 if there is none.
SelectInSubSeq(p, lo, hi, Test(_)) ==
  LET Hits == {k \in lo..hi : Test(p[k])} IN IF Hits = {} THEN 0 ELSE CHOOSE k \in Hits : \A j \in Hits : k <= j
SelectLastInSubSeq(p, lo, hi, Test(_)) ==
  LET Hits == {k \in lo..hi : Test(p[k])} IN IF Hits = {} THEN 0 ELSE CHOOSE k \in Hits : \A j \in Hits : k >= j
SelectInSeq(p, Test(_)) == SelectInSubSeq(p, 1, Len(p), Test)
SelectLastInSeq(p, Test(_)) == SelectLastInSubSeq(p, 1, Len(p), Test)

\* Editing
InsertAt(p, k, e) == SubSeq(p, 1, k - 1) \o <<e>> \o SubSeq(p, k, Len(p))
ReplaceAt(p, k, e) == [p EXCEPT ![k] = e]
RemoveAt(p, k) == SubSeq(p, 1, k - 1) \o SubSeq(p, k + 1, Len(p))
Remove(p, e) == SelectSeq(p, LAMBDA a : a # e)
RemoveFirstMatch(p, Test(_)) == LET k == SelectInSeq(p, Test) IN IF k = 0 THEN p ELSE RemoveAt(p, k)
RemoveFirst(p, e) == RemoveFirstMatch(p, LAMBDA a : a = e)
ReplaceAll(p, old, new) == [k \in 1..Len(p) |-> IF p[k] = old THEN new ELSE p[k]]

\* Prefixes and suffixes
IsPrefix(p, q) == Len(p) <= Len(q) /\ SubSeq(p, 1, Len(p)) = SubSeq(q, 1, Len(p))
IsStrictPrefix(p, q) == IsPrefix(p, q) /\ p # q
IsSuffix(p, q) == Len(p) <= Len(q) /\ SubSeq(p, 1, Len(p)) = SubSeq(q, (Len(q) - Len(p)) + 1, Len(q))
IsStrictSuffix(p, q) == IsSuffix(p, q) /\ p # q
Prefixes(p) == {SubSeq(p, 1, k) : k \in 0..Len(p)}
Suffixes(p) == {SubSeq(p, k + 1, Len(p)) : k \in 0..Len(p)}
CommonPrefixes(A) == IF A = {} THEN {} ELSE {p \in Prefixes(CHOOSE q \in A : TRUE) : \A q \in A : IsPrefix(p, q)}
LongestCommonPrefix(A) == LET Common == CommonPrefixes(A) IN CHOOSE p \in Common : \A q \in Common : Len(q) <= Len(p)

\* Combining sequences
FlattenSeq(parts) == IF Len(parts) = 0 THEN parts ELSE FoldLeft(LAMBDA p, q : p \o q, Head(parts), Tail(parts))
Zip(p, q) == [k \in 1..(IF Len(p) < Len(q) THEN Len(p) ELSE Len(q)) |-> <<p[k], q[k]>>]
\* << <<p[1]>>, <<q[1]>>, <<p[2]>>, ... >> for sequences of one length.
Interleave(p, q) ==
  CASE Len(p) = Len(q) ->
    IF Len(p) = 0 THEN <<<<>>, <<>>>> ELSE [k \in 1..(2 * Len(p)) |-> IF k % 2 = 1 THEN <<p[(k + 1) \div 2]>> ELSE <<q[k \div 2]>>]

\* The contiguous subsequences, and all subsequences.
SubSeqs(p) == {SubSeq(p, j + 1, k) : j, k \in 0..Len(p)}
AllSubSeqs(p) == FoldLeft(LAMBDA Found, e : Found \cup {Append(q, e) : q \in Found}, {<<>>}, p)

LOCAL Occurrences(old, p) == {k \in 1..((Len(p) + 1) - Len(old)) : SubSeq(p, k, (k + Len(old)) - 1) = old}
\* The index at which old first occurs in p; undefined if it does not occur.
IndexFirstSubSeq(old, p) == LET At == Occurrences(old, p) IN CHOOSE k \in At : \A j \in At : k <= j
ReplaceSubSeqAt(k, new, old, p) == SubSeq(p, 1, k - 1) \o new \o SubSeq(p, k + Len(old), Len(p))
ReplaceFirstSubSeq(new, old, p) == IF Occurrences(old, p) = {} THEN p ELSE ReplaceSubSeqAt(IndexFirstSubSeq(old, p), new, old, p)
\* Replaces occurrences from left to right, without overlap. An empty old occurs before each element.
ReplaceAllSubSeqs(new, old, p) ==
  LET At == Occurrences(old, p)
      from[k \in 1..(Len(p) + 1)] ==
        IF k > Len(p) THEN SubSeq(p, 1, 0)
        ELSE IF Len(old) = 0 THEN new \o SubSeq(p, k, k) \o from[k + 1]
        ELSE IF k \in At THEN new \o from[k + Len(old)]
        ELSE SubSeq(p, k, k) \o from[k + 1]
  IN  IF old = p THEN new ELSE from[1]
=============================================================================
