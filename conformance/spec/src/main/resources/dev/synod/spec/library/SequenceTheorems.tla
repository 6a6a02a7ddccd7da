-------------------------- MODULE SequenceTheorems --------------------------
(* Facts about the operators of module Sequences. *)
EXTENDS Sequences, Functions
LOCAL INSTANCE Integers

\* Sequences as functions
THEOREM SeqDef == \A A : Seq(A) = UNION {[1..len -> A] : len \in Nat}
THEOREM SeqMonotonic == ASSUME NEW A, NEW B, NEW p \in Seq(A), A \subseteq B PROVE p \in Seq(B)
THEOREM ElementOfSeq == ASSUME NEW A, NEW p \in Seq(A), NEW k \in 1..Len(p) PROVE p[k] \in A
THEOREM EmptySeq ==
  ASSUME NEW A
  PROVE  <<>> \in Seq(A) /\ Len(<<>>) = 0 /\ \A p \in Seq(A) : p # <<>> => Len(p) \in Nat \ {0}
THEOREM LenProperties ==
  ASSUME NEW A, NEW p \in Seq(A)
  PROVE  Len(p) \in Nat /\ p \in [1..Len(p) -> A] /\ DOMAIN p = 1..Len(p)
THEOREM IsASeq ==
  ASSUME NEW len \in Nat, NEW At(_), NEW A, \A k \in 1..len : At(k) \in A
  PROVE  [k \in 1..len |-> At(k)] \in Seq(A)
THEOREM ExceptSeq ==
  ASSUME NEW A, NEW p \in Seq(A), NEW k \in 1..Len(p), NEW a \in A
  PROVE  /\ [p EXCEPT ![k] = a] \in Seq(A)
         /\ Len([p EXCEPT ![k] = a]) = Len(p)
         /\ \A j \in 1..Len(p) : [p EXCEPT ![k] = a][j] = IF j = k THEN a ELSE p[j]
THEOREM SeqEqual ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), Len(p) = Len(q), \A k \in 1..Len(p) : p[k] = q[k]
  PROVE  p = q

\* Concatenation
THEOREM ConcatProperties ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A)
  PROVE  /\ p \o q \in Seq(A)
         /\ Len(p \o q) = Len(p) + Len(q)
         /\ \A k \in 1..(Len(p) + Len(q)) : (p \o q)[k] = IF k <= Len(p) THEN p[k] ELSE q[k - Len(p)]
THEOREM ConcatEmptySeq == ASSUME NEW A, NEW p \in Seq(A) PROVE p \o <<>> = p /\ <<>> \o p = p
THEOREM ConcatEqualIffEmpty ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A)
  PROVE  /\ p \o q = p <=> q = <<>>
         /\ p \o q = q <=> p = <<>>
         /\ p \o q = <<>> <=> (p = <<>> /\ q = <<>>)
THEOREM ConcatAssociative ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW r \in Seq(A)
  PROVE  (p \o q) \o r = p \o (q \o r)
THEOREM ConcatSimplifications ==
  /\ idRight:: \A A : \A p, q \in Seq(A) : p \o q = p => q = <<>>
  /\ idLeft:: \A A : \A p, q \in Seq(A) : p \o q = q => p = <<>>
  /\ concIsEmpty:: \A A : \A p, q \in Seq(A) : p \o q = <<>> => (p = <<>> /\ q = <<>>)
  /\ cancelLeft:: \A A : \A p, q, r \in Seq(A) : p \o q = p \o r => q = r
  /\ cancelRight:: \A A : \A p, q, r \in Seq(A) : p \o r = q \o r => p = q

\* SubSeq, Head and Tail
THEOREM SubSeqProperties ==
  ASSUME NEW A, NEW p, NEW lo \in Int, NEW hi \in Int, \A k \in lo..hi : p[k] \in A
  PROVE  /\ SubSeq(p, lo, hi) \in Seq(A)
         /\ Len(SubSeq(p, lo, hi)) = IF lo <= hi THEN hi - lo + 1 ELSE 0
         /\ \A k \in 1..(hi - lo + 1) : SubSeq(p, lo, hi)[k] = p[lo + k - 1]
THEOREM SubSeqEmpty == ASSUME NEW p, NEW lo \in Int, NEW hi \in Int, hi < lo PROVE SubSeq(p, lo, hi) = <<>>
THEOREM SubSeqRange ==
  ASSUME NEW A, NEW p \in Seq(A), NEW lo \in 1..Len(p), NEW hi \in 1..Len(p)
  PROVE  Range(SubSeq(p, lo, hi)) \subseteq Range(p)
THEOREM HeadTailProperties ==
  ASSUME NEW A, NEW p \in Seq(A), p # <<>>
  PROVE  /\ Head(p) \in A
         /\ Head(p) \in Range(p)
         /\ Tail(p) \in Seq(A)
         /\ Len(Tail(p)) = Len(p) - 1
         /\ \A k \in 1..Len(Tail(p)) : Tail(p)[k] = p[k + 1]
         /\ Range(Tail(p)) \subseteq Range(p)
THEOREM TailIsSubSeq == ASSUME NEW A, NEW p \in Seq(A), p # <<>> PROVE Tail(p) = SubSeq(p, 2, Len(p))
THEOREM SubSeqRestrict == ASSUME NEW A, NEW p \in Seq(A), NEW hi \in 0..Len(p) PROVE SubSeq(p, 1, hi) = Restrict(p, 1..hi)
THEOREM HeadTailOfSubSeq ==
  ASSUME NEW A, NEW p \in Seq(A), NEW lo \in 1..Len(p), NEW hi \in lo..Len(p)
  PROVE  Head(SubSeq(p, lo, hi)) = p[lo] /\ Tail(SubSeq(p, lo, hi)) = SubSeq(p, lo + 1, hi)
THEOREM SubSeqRecursive ==
  ASSUME NEW A, NEW p \in Seq(A), NEW lo \in 1..Len(p), NEW hi \in lo..Len(p)
  PROVE  /\ SubSeq(p, lo, hi) = <<p[lo]>> \o SubSeq(p, lo + 1, hi)
         /\ SubSeq(p, lo, hi) = SubSeq(p, lo, hi - 1) \o <<p[hi]>>
THEOREM SubSeqOfSubSeq ==
  ASSUME NEW A, NEW p \in Seq(A), NEW lo \in 1..Len(p), NEW hi \in 1..Len(p),
         NEW j \in 1..(hi - lo + 1), NEW k \in 1..(hi - lo + 1)
  PROVE  SubSeq(SubSeq(p, lo, hi), j, k) = SubSeq(p, lo + j - 1, lo + k - 1)
THEOREM ConcatAdjacentSubSeq ==
  ASSUME NEW A, NEW p \in Seq(A), NEW lo \in 1..(Len(p) + 1), NEW mid \in (lo - 1)..Len(p), NEW hi \in mid..Len(p)
  PROVE  SubSeq(p, lo, mid) \o SubSeq(p, mid + 1, hi) = SubSeq(p, lo, hi)
THEOREM SubSeqOfConcat1 ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A), NEW lo \in 1..Len(p), NEW hi \in 1..Len(p)
  PROVE  SubSeq(p \o q, lo, hi) = SubSeq(p, lo, hi)
THEOREM SubSeqOfConcat2 ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A),
         NEW lo \in (Len(p) + 1)..(Len(p) + Len(q)), NEW hi \in (Len(p) + 1)..(Len(p) + Len(q))
  PROVE  SubSeq(p \o q, lo, hi) = SubSeq(q, lo - Len(p), hi - Len(p))

\* Append
THEOREM AppendProperties ==
  ASSUME NEW A, NEW p \in Seq(A), NEW a \in A
  PROVE  /\ Append(p, a) \in Seq(A)
         /\ Append(p, a) # <<>>
         /\ Len(Append(p, a)) = Len(p) + 1
         /\ \A k \in 1..Len(p) : Append(p, a)[k] = p[k]
         /\ Append(p, a)[Len(p) + 1] = a
         /\ Range(Append(p, a)) = Range(p) \cup {a}
THEOREM AppendIsConcat == ASSUME NEW A, NEW p \in Seq(A), NEW a \in A PROVE Append(p, a) = p \o <<a>>
THEOREM HeadTailAppend ==
  ASSUME NEW A, NEW p \in Seq(A), NEW a
  PROVE  /\ Head(Append(p, a)) = IF p = <<>> THEN a ELSE Head(p)
         /\ Tail(Append(p, a)) = IF p = <<>> THEN <<>> ELSE Append(Tail(p), a)
THEOREM AppendInjective ==
  ASSUME NEW A, NEW a \in A, NEW p \in Seq(A), NEW b \in A, NEW q \in Seq(A)
  PROVE  Append(p, a) = Append(q, b) <=> (p = q /\ a = b)
THEOREM SequenceEmptyOrAppend == ASSUME NEW A, NEW p \in Seq(A), p # <<>> PROVE \E q \in Seq(A), a \in A : p = Append(q, a)

\* Induction
THEOREM SequencesInductionAppend ==
  ASSUME NEW Q(_), NEW A, Q(<<>>), \A p \in Seq(A), a \in A : Q(p) => Q(Append(p, a))
  PROVE  \A p \in Seq(A) : Q(p)
THEOREM SequencesInductionTail ==
  ASSUME NEW A, NEW Q(_), Q(<<>>), \A p \in Seq(A) : p # <<>> /\ Q(Tail(p)) => Q(p)
  PROVE  \A p \in Seq(A) : Q(p)

\* The set of elements, and sequences without duplicates
THEOREM RangeOfSeq == ASSUME NEW A, NEW p \in Seq(A) PROVE Range(p) \in SUBSET A
THEOREM RangeEquality == ASSUME NEW A, NEW p \in Seq(A) PROVE Range(p) = {p[k] : k \in 1..Len(p)}
THEOREM SeqOfRange == ASSUME NEW A, NEW p \in Seq(A) PROVE p \in Seq(Range(p))
THEOREM RangeConcatenation == ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A) PROVE Range(p \o q) = Range(p) \cup Range(q)
THEOREM EmptySingletonIsInjective == IsInjective(<<>>) /\ \A a : IsInjective(<<a>>)
THEOREM ConcatInjectiveSeq ==
  ASSUME NEW A, NEW p \in Seq(A), NEW q \in Seq(A)
  PROVE  IsInjective(p \o q) <=> (IsInjective(p) /\ IsInjective(q) /\ Range(p) \cap Range(q) = {})
THEOREM AppendInjectiveSeq ==
  ASSUME NEW A, NEW p \in Seq(A), NEW a \in A
  PROVE  IsInjective(Append(p, a)) <=> (IsInjective(p) /\ a \notin Range(p))
THEOREM TailInjectiveSeq ==
  ASSUME NEW A, NEW p \in Seq(A), IsInjective(p), p # <<>>
  PROVE  IsInjective(Tail(p)) /\ Range(Tail(p)) = Range(p) \ {Head(p)}
=============================================================================
