----------------------------- MODULE Paxos_proof -----------------------------
(***************************************************************************)
(* Why no two learners ever learn different values, only a proposed value  *)
(* is chosen, and only a chosen value is learned: for any number of        *)
(* proposers, acceptors, learners, rounds and values.                      *)
(*                                                                         *)
(*   synod prove paxos                                                     *)
(*                                                                         *)
(* The heart of it is Safe: once a proposer has asked for a value, no      *)
(* other value can be chosen under a lower number any more.  For in every  *)
(* majority there is an acceptor that has not accepted the other value     *)
(* under that number, and has promised not to.  The rest says that what    *)
(* the messages tell is true, and stays it.                                *)
(*                                                                         *)
(* Of the numbers only three things matter: that no two proposers have one *)
(* in common, that they are not below 0, and that a later round has a      *)
(* higher one.  The first lemmas derive them from the definition of        *)
(* Number, and the induction uses nothing else about it.                   *)
(***************************************************************************)
EXTENDS Paxos, FiniteSetTheorems

\* Some of finitely many nodes are finitely many.
LEMMA AcceptorsAreFinite == IsFiniteSet(Acceptor)
  BY RoleAssumption, FS_Subset

\* There is a power of two between N and 2N, so that Span is one.
LEMMA SpanExists == \E s \in {2^k : k \in 0..N} : s >= N /\ s < 2 * N
<1> DEFINE P(n) == n > 0 => \E k \in 0..n : 2^k >= n /\ 2^k < 2 * n
<1>1. P(0)
  OBVIOUS
\* The power for n does for n + 1, unless it is n; then the next one does.
<1>2. ASSUME NEW n \in Nat, P(n) PROVE P(n + 1)
  <2>1. CASE n = 0
    BY <2>1, 2^0 = 1
  <2>2. CASE n > 0
    <3>1. PICK k \in 0..n : 2^k >= n /\ 2^k < 2 * n
      BY <1>2, <2>2
    <3>2. 2^k \in Int /\ 2^(k + 1) = 2 * 2^k /\ k + 1 \in 0..(n + 1)
      OBVIOUS
    <3> QED
      BY <2>2, <3>1, <3>2
  <2> QED
    BY <2>1, <2>2
<1>3. \A n \in Nat : P(n)
  <2> HIDE DEF P
  <2> QED
    BY <1>1, <1>2, NatInduction
<1>4. N \in Nat /\ N > 0
  BY RoleAssumption, FS_CardinalityType, FS_EmptySet DEF N
<1> QED
  BY <1>3, <1>4

\* So every identity fits below Span.
LEMMA IdentitiesFit == Span \in Nat /\ \A p \in Proposer : Id[p] \in 0..(Span - 1)
<1>1. Span \in Int /\ Span >= N
  BY SpanExists DEF Span
<1>2. N \in Nat
  BY RoleAssumption, FS_CardinalityType DEF N
<1> QED
  BY <1>1, <1>2, RoleAssumption, IdAssumption

\* A higher round has the higher number, whoever the proposers are.
LEMMA Outbidding == RoundsOutbid
<1> SUFFICES ASSUME NEW p \in Proposer, NEW q \in Proposer, NEW r \in Nat, NEW s \in Nat, r < s
             PROVE  Number(p, r) < Number(q, s)
  BY DEF RoundsOutbid
<1>1. Span \in Nat /\ Id[p] \in 0..(Span - 1) /\ Id[q] \in Nat
  BY IdentitiesFit
<1>2. r * Span + Span =< s * Span
  BY <1>1
<1> QED
  BY <1>1, <1>2 DEF Number

LEMMA NumbersAreNatural == \A p \in Proposer, r \in Nat : Number(p, r) >= 0
  BY IdentitiesFit DEF Number

\* Equal numbers have the same round, and so the same identity.
LEMMA NumbersDiffer == NumbersAreUnique
<1> SUFFICES ASSUME NEW p \in Proposer, NEW q \in Proposer, NEW r \in Nat, NEW s \in Nat,
                    Number(p, r) = Number(q, s)
             PROVE  p = q /\ r = s
  BY DEF NumbersAreUnique
<1>1. r = s
  BY Outbidding DEF RoundsOutbid
<1>2. Id[p] = Id[q]
  BY <1>1, IdentitiesFit DEF Number
<1> QED
  BY <1>1, <1>2, RoleAssumption, IdAssumption

LEMMA NumbersGrow ==
  \A p \in Proposer : \A r, s \in Nat : r < s => Number(p, r) < Number(p, s)
  BY Outbidding DEF RoundsOutbid

USE SpanExists, NumbersAreNatural, NumbersDiffer, NumbersGrow, AcceptorsAreFinite

\* a has accepted v under the number n; and somebody has asked for that.
Accepted(a, n, v) ==
  [type |-> "Accepted", acceptance |-> [acc |-> a, n |-> n, val |-> v]] \in msgs
Proposed(n, v) == [type |-> "Accept", n |-> n, val |-> v] \in msgs

\* What an acceptor keeps is its latest vote, which is not above its promise.
LatestVotes ==
  \A a \in Acceptor :
    /\ vBal[a] # NoNumber => Accepted(a, vBal[a], vVal[a])
    /\ \A m \in msgs : m.type = "Accepted" /\ m.acceptance.acc = a => m.acceptance.n =< vBal[a]
    /\ vBal[a] =< maxBal[a]

\* Nobody accepts what nobody asked for.
AcceptedWasProposed ==
  \A m \in msgs : m.type = "Accepted" => Proposed(m.acceptance.n, m.acceptance.val)

\* The report r, made with a promise for n, is its acceptor's latest vote below n, and
\* will stay it.
IsLatest(r, n) ==
  /\ r.vBal < n
  /\ r.vBal # NoNumber => Accepted(r.acc, r.vBal, r.vVal)
  /\ \A m \in msgs : m.type = "Accepted" /\ m.acceptance.acc = r.acc
       /\ m.acceptance.n < n => m.acceptance.n =< r.vBal
  /\ maxBal[r.acc] >= n

\* So it is in the promises on their way, and in those that a proposer has collected.
PromisesAreTrue == \A m \in msgs : m.type = "Promise" => IsLatest(m.report, m.n)
PromisesStayTrue ==
  \A p \in Node : phase[p] = "preparing" => \A r \in promises[p] : IsLatest(r, Current(p))

\* One of the reports is the highest, since they came one by one.
HasHighest(R) == R = {} \/ \E r \in R : \A s \in R : s.vBal =< r.vBal
PromisesHaveAHighest == \A p \in Node : HasHighest(promises[p])

\* Only proposers have a ballot.
BusyProposers ==
  \A p \in Node : phase[p] # "idle" => p \in Proposer /\ round[p] >= 0

\* A proposer has asked for nothing in a round that it has not reached; not even in the
\* last one while it still collects promises.
OwnRounds ==
  \A m \in msgs : m.type = "Accept" => \A p \in Proposer, r \in Nat : m.n = Number(p, r) =>
    r =< round[p] /\ (phase[p] = "preparing" => r < round[p])

\* Who asks for a value has the promises of a majority.
MajoritiesPromised ==
  \A m \in msgs : m.type = "Accept" => \E Q \in Majority : \A a \in Q : maxBal[a] >= m.n

\* What a proposer stands for is what it has asked for.
Accepting == \A p \in Node : phase[p] = "accepting" => Proposed(Current(p), value[p])

\* Another value cannot be chosen under a lower number any more.
Safe ==
  \A m, k \in msgs : m.type = "Accept" /\ k.type = "Accept" /\ k.n < m.n /\ k.val # m.val =>
    \A Q \in Majority : \E a \in Q : ~ Accepted(a, k.n, k.val) /\ maxBal[a] > k.n

\* A learner notes what was said.
Tallies == \A p \in Node : \A t \in tally[p] : Accepted(t.acc, t.n, t.val)

\* A majority has accepted v under one number.
IsChosen(v) ==
  \E m \in msgs : /\ m.type = "Accept" /\ m.val = v
                  /\ \E Q \in Majority : \A a \in Q : Accepted(a, m.n, v)

\* Only that is learned, and sent to others.
Learned ==
  /\ \A p \in Node : learned[p] # NONE => IsChosen(learned[p])
  /\ \A m \in msgs : m.type = "Learned" => IsChosen(m.val)

Invariant ==
  /\ TypeOK
  /\ LatestVotes
  /\ AcceptedWasProposed
  /\ OneValuePerBallot      \* one proposer owns a number, and asks for one value under it
  /\ PromisesAreTrue
  /\ PromisesHaveAHighest
  /\ BusyProposers
  /\ PromisesStayTrue
  /\ OwnRounds
  /\ Accepting
  /\ MajoritiesPromised
  /\ Safe
  /\ Tallies
  /\ Learned

\* This follows from the invariant, and the next lemma makes use of it.
NumbersAreNumbers == \A m \in msgs : m.type = "Accept" => m.n >= 0

THEOREM Spec => []NumbersAreNumbers
  BY TypeOK

\* When p asks for a value, and another was asked for under a lower number k.  Take a
\* majority; it has an acceptor in common with those that promised.  If the highest report
\* is below k, that acceptor has not accepted under k, and never will.  If it is k itself,
\* then p asks for the same value.  If it is above k, then for the value of p somebody has
\* asked under a number above k already, when the claim was true.
LEMMA Invariant => Safe'
  BY NumbersAreNumbers, AcceptedWasProposed, OneValuePerBallot, PromisesStayTrue

\* When somebody has asked for another value under a higher number already.  Nobody has
\* accepted the value of p yet, and those who have promised the higher number never will.
LEMMA Invariant => Safe'
  BY TypeOK, AcceptedWasProposed, OwnRounds, MajoritiesPromised, BusyProposers

\* Whoever says a thing again says nothing new.
LEMMA Invariant => Safe'
  BY TypeOK, Accepting
LEMMA Invariant => Safe'
  BY LatestVotes

LEMMA Invariant => MajoritiesPromised'
  BY PromisesStayTrue
LEMMA Invariant => MajoritiesPromised'
  BY TypeOK, Accepting

LEMMA Invariant => Learned'
  BY Tallies, AcceptedWasProposed

OneIsChosen == \A v, w \in Value : IsChosen(v) /\ IsChosen(w) => v = w

THEOREM Spec => []OneIsChosen
  BY OneValuePerBallot, Safe

THEOREM Spec => []Agreement
  BY TypeOK, OneIsChosen, Learned

\* An acceptor holds only a value that a proposer has asked for.
THEOREM Spec => []Validity
  BY TypeOK, LatestVotes, AcceptedWasProposed

\* Only a proposed value is chosen: a majority is not empty, and its members have accepted it.
ChosenWasProposed == \A v \in Chosen : \E m \in msgs : m.type = "Accept" /\ m.val = v

THEOREM Spec => []ChosenWasProposed
  BY AcceptedWasProposed

\* Only a chosen value is learned.
THEOREM Spec => []LearnedIsChosen
  BY TypeOK, Learned
=============================================================================
