-------------------------- MODULE ThreeCases_proof --------------------------
(***************************************************************************)
(* Why Paxos is consistent, step by step: the value that a proposer picks  *)
(* is the only one that can be chosen in any earlier round.                *)
(*                                                                         *)
(*   synod prove specs/paxos/paxos/ThreeCases_proof.tla                    *)
(*                                                                         *)
(* The proposer has promises from a majority and takes the value of the    *)
(* highest vote that they report. An earlier round is above, equal to or   *)
(* below the round of that vote, and each case has its own reason.         *)
(*                                                                         *)
(* The last theorem applies this to the action Accept. It assumes the      *)
(* invariant, which PaxosInSteps_proof shows to be always true.            *)
(***************************************************************************)
EXTENDS Paxos_proof, FiniteSetTheorems, TLAPS

\* Each majority has a member that has not accepted the proposal, and never will.
CannotBeChosen(n, v) == \A Q \in Majority : \E a \in Q : ~ Accepted(a, n, v) /\ maxBal[a] > n

\* R are a majority's promises for round n, top is the highest, and v is its value if it has one.
IsChoice(n, R, top, v) ==
  /\ {r.acc : r \in R} \in Majority
  /\ \A r \in R : r.vBal \in Int /\ IsLatest(r, n)
  /\ top \in R /\ \A r \in R : r.vBal =< top.vBal
  /\ top.vBal # NoNumber => v = top.vVal

\* Conjuncts of the invariant, in terms of proposals instead of messages.
Facts ==
  /\ \A a \in Acceptor : maxBal[a] \in Int
  /\ \A a, n, v : Accepted(a, n, v) => Proposed(n, v)
  /\ \A n, v, w : Proposed(n, v) /\ Proposed(n, w) => v = w
  /\ \A n, k, v, w : Proposed(n, v) /\ Proposed(k, w) /\ k < n /\ w # v => CannotBeChosen(k, w)

LEMMA NaturalNumbers == Numbers \subseteq Nat
<1>1. N \in Nat
  BY RoleAssumption, FS_CardinalityType DEF N
<1>2. Span \in Int
  BY <1>1, SpanExists DEF Span
<1> QED
  BY <1>1, <1>2, RoleAssumption, IdAssumption, NumbersAreNatural DEF Numbers, Number

LEMMA InvariantGivesFacts == Invariant => Facts
<1> SUFFICES ASSUME Invariant PROVE Facts
  OBVIOUS
<1>1. \A a \in Acceptor : maxBal[a] \in Int
  <2>1. Numbers \subseteq Int
    BY NaturalNumbers
  <2>2. maxBal \in [Node -> Numbers \cup {NoNumber}]
    BY DEF Invariant, TypeOK
  <2> QED
    BY <2>1, <2>2, RoleAssumption DEF NoNumber
<1>2. \A a, n, v : Accepted(a, n, v) => Proposed(n, v)
  BY DEF Invariant, AcceptedWasProposed, Accepted
<1>3. \A n, v, w : Proposed(n, v) /\ Proposed(n, w) => v = w
  BY DEF Invariant, OneValuePerBallot, Proposed
<1>4. \A n, k, v, w : Proposed(n, v) /\ Proposed(k, w) /\ k < n /\ w # v => CannotBeChosen(k, w)
  BY DEF Invariant, Safe, Proposed, CannotBeChosen
<1> QED
  BY <1>1, <1>2, <1>3, <1>4 DEF Facts

LEMMA MajoritiesMeet == \A P, Q \in Majority : \E a \in Acceptor : a \in P /\ a \in Q
<1> TAKE P, Q \in Majority
<1>1. Cardinality(P) + Cardinality(Q) > Cardinality(Acceptor)
  BY AcceptorsAreFinite, FS_Subset, FS_CardinalityType DEF Majority, Majorities
<1> QED
  BY <1>1, AcceptorsAreFinite, FS_MajoritiesIntersect DEF Majority, Majorities

\* R are the promises for round n, top is the one with the highest vote, and v is the value
\* that Accept picks.  Another value w was proposed in the earlier round k.
THEOREM NewProposalIsSafe ==
  ASSUME Facts, NEW n \in Nat, NEW R, NEW top, NEW v, IsChoice(n, R, top, v),
         NEW k \in Nat, NEW w, Proposed(k, w), k < n, w # v
  PROVE  CannotBeChosen(k, w)
<1> USE DEF IsChoice
<1>1. CASE k > top.vBal
  \* Those who promised have not voted in round k, and will not.
  <2> SUFFICES ASSUME NEW Q \in Majority
               PROVE  \E a \in Q : ~ Accepted(a, k, w) /\ maxBal[a] > k
    BY DEF CannotBeChosen
  <2>1. PICK r \in R : r.acc \in Q /\ r.acc \in Acceptor
    BY MajoritiesMeet
  <2>2. ~ Accepted(r.acc, k, w)
    BY <1>1 DEF IsLatest, Accepted
  <2>3. maxBal[r.acc] > k
    BY <2>1 DEF IsLatest, Facts
  <2> QED
    BY <2>1, <2>2, <2>3
<1>2. k =< top.vBal => Proposed(top.vBal, v)
  \* The highest vote was for a proposal, and v is its value.
  BY DEF Facts, IsLatest, NoNumber
<1>3. CASE k = top.vBal
  \* A round has only one proposal, so w would be v.
  BY <1>2, <1>3 DEF Facts
<1>4. CASE k < top.vBal
  \* The proposal of v in that round was already safe.
  <2>1. Proposed(top.vBal, v)
    BY <1>2, <1>4
  <2> HIDE DEF IsChoice
  <2> QED
    BY <1>4, <2>1 DEF Facts
<1> QED
  BY <1>1, <1>3, <1>4

\* If all proposals are safe, a value that is chosen is that of every later proposal.
THEOREM OnlyOneIsChosen ==
  ASSUME Facts, NEW n \in Nat, NEW k \in Nat, NEW v, NEW w,
         NEW P \in Majority, \A a \in P : Accepted(a, n, v),
         NEW Q \in Majority, \A a \in Q : Accepted(a, k, w)
  PROVE  v = w
<1>1. Proposed(n, v) /\ Proposed(k, w)
  BY MajoritiesMeet DEF Facts
<1>2. ~ CannotBeChosen(n, v) /\ ~ CannotBeChosen(k, w)
  BY DEF CannotBeChosen
<1> QED
  BY <1>1, <1>2 DEF Facts

\* What the invariant says about a proposer that is not idle.
LEMMA Proposing ==
  ASSUME Invariant, NEW p \in Node, phase[p] # "idle"
  PROVE  /\ p \in Proposer /\ round[p] \in Nat /\ Current(p) \in Numbers /\ promises[p] \subseteq Report
         /\ phase[p] = "preparing" => \A r \in promises[p] : IsLatest(r, Current(p))
         /\ promises[p] # {} => /\ Highest(promises[p]) \in promises[p]
                                /\ \A r \in promises[p] : r.vBal =< Highest(promises[p]).vBal
<1>1. p \in Proposer /\ round[p] \in Nat /\ promises[p] \subseteq Report
  BY DEF Invariant, TypeOK, BusyProposers, NoRound
<1> QED
  BY <1>1 DEF Invariant, PromisesStayTrue, PromisesHaveAHighest, HasHighest, Highest, Current, Numbers

\* When a proposer sends Accept, no earlier proposal of another value can be chosen.
THEOREM AcceptIsSafe ==
  ASSUME Invariant, NEW p \in Node, NEW v, Accept(p, v),
         NEW k \in Nat, NEW w, Proposed(k, w), k < Current(p), w # v
  PROVE  CannotBeChosen(k, w)
<1> DEFINE R == promises[p]
<1>1. phase[p] = "preparing" /\ {r.acc : r \in R} \in Majority /\ (Highest(R).vBal # NoNumber => v = Highest(R).vVal)
  BY DEF Accept
<1>2. R # {}
  BY <1>1, MajoritiesMeet
<1>3. /\ Current(p) \in Nat /\ Highest(R) \in R
      /\ \A r \in R : r.vBal \in Int /\ IsLatest(r, Current(p)) /\ r.vBal =< Highest(R).vBal
  BY <1>1, <1>2, Proposing, NaturalNumbers DEF Report, NoNumber
<1>4. IsChoice(Current(p), R, Highest(R), v)
  BY <1>1, <1>3 DEF IsChoice
<1> QED
  BY <1>3, <1>4, InvariantGivesFacts, NewProposalIsSafe
=============================================================================
