----------------------------- MODULE Synod_proof -----------------------------
(***************************************************************************)
(* Why no two priests ever write different decrees, and each writes only   *)
(* one that was proposed and has passed: for any number of priests,        *)
(* ballots and decrees.                                                    *)
(*                                                                         *)
(*   synod prove synod                                                     *)
(*                                                                         *)
(* The heart of it is NoOtherCanPass: once a ballot has begun, no lower    *)
(* ballot for another decree can ever succeed, since in every majority     *)
(* there is a priest that has not voted there and has promised not to.     *)
(* That is what the answers are for which a priest collects before it      *)
(* begins, and why it must take over the decree of the highest vote.       *)
(*                                                                         *)
(* The conjuncts are the invariants of the paper's appendix, whose numbers *)
(* stand beside them, with what they lack: I8, and NoOtherCanPass in the   *)
(* place of B3.  The paper speaks of the highest vote in a set.  Here it   *)
(* is said of a vote that it is above all others; so nothing depends on    *)
(* whether a set has a highest vote, as an infinite one need not.          *)
(***************************************************************************)
EXTENDS Synod, FiniteSetTheorems

\* Each seat is taken, since there are as many seats as priests.
LEMMA EveryBallotHasAnOwner == \A b \in Nat : \E p \in Priest : Seat[p] = b % N
<1> DEFINE Seats == 0..(N - 1)
<1>1. N \in Nat /\ N > 0
  BY PriestAssumption, FS_CardinalityType, FS_EmptySet DEF N
<1>2. IsFiniteSet(Seats) /\ Cardinality(Seats) = N
  BY <1>1, FS_Interval
<1>3. Seat \in Injection(Priest, Seats)
  BY SeatAssumption DEF Injection, IsInjective
<1>4. Seat \in Surjection(Priest, Seats)
  BY <1>2, <1>3, FS_Injection DEF N
<1>5. \A b \in Nat : b % N \in Seats
  BY <1>1
<1> QED
  BY <1>4, <1>5 DEF Surjection

USE EveryBallotHasAnOwner

\* Priest q voted for d in ballot b.
Voted(q, b, d) == [pst |-> q, bal |-> b, dec |-> d] \in cast

\* B1: each ballot has its own number.
OneBallotANumber ==
  \A B, C \in begun : B.bal = C.bal => B.dec = C.dec /\ B.qrm = C.qrm

\* B2: any two quorums meet, since they are majorities.
QuorumsAreMajorities == \A B \in begun : B.qrm \in Majority

\* I8: who is in a ballot's quorum votes in none below it any more.
QuorumsPromised == \A B \in begun : \A q \in B.qrm : nextBal[q] >= B.bal

\* I2: a priest tries ballots of its own, and has begun none above the last of them; not
\* even that one while it still collects answers.
OwnBallots ==
  /\ \A p \in Priest : lastTried[p] # NoBallot => Owner(lastTried[p]) = p
  /\ \A B \in begun :
       /\ B.bal =< lastTried[Owner(B.bal)]
       /\ status[Owner(B.bal)] = "trying" => B.bal < lastTried[Owner(B.bal)]

\* I3: the ledger has the priest's latest vote, which is not above its promise.
Ledgers ==
  \A p \in Priest :
    /\ prevBal[p] # NoBallot => Voted(p, prevBal[p], prevDec[p])
    /\ \A v \in cast : v.pst = p => v.bal =< prevBal[p]
    /\ prevBal[p] =< nextBal[p]
    /\ prevBal[p] = NoBallot <=> prevDec[p] = BLANK

\* v is its priest's latest vote below ballot b, and will stay it: the priest has promised.
IsLatest(v, b) ==
  /\ v.bal < b
  /\ v.bal # NoBallot => v \in cast
  /\ \A w \in cast : w.pst = v.pst /\ w.bal < b => w.bal =< v.bal
  /\ nextBal[v.pst] >= b

\* I4: what a priest has heard for the ballot that it tries is true.
Answers ==
  \A p \in Priest : status[p] = "trying" => \A v \in prevVotes[p] : IsLatest(v, lastTried[p])

\* One of the answers is the highest, since they came one by one.
HasHighest(V) == V = {} \/ \E v \in V : \A w \in V : w.bal =< v.bal
AnswersHaveAHighest == \A p \in Priest : HasHighest(prevVotes[p])

BusyPriestsHaveABallot == \A p \in Priest : status[p] # "idle" => lastTried[p] # NoBallot

\* I5: who polls has begun that very ballot, and those whom it counts have voted in it.
Polls ==
  \A p \in Priest : status[p] = "polling" =>
    /\ \E B \in begun : B.bal = lastTried[p] /\ B.dec = decree[p] /\ B.qrm = quorum[p]
    /\ \A q \in voters[p] : Voted(q, lastTried[p], decree[p])

\* A whole quorum has voted for d.
Passed(d) == \E B \in begun : B.dec = d /\ \A q \in B.qrm : Voted(q, B.bal, d)

\* I1: what a priest has written down was passed.
Outcomes == \A p \in Priest : outcome[p] # BLANK => Passed(outcome[p])

\* I7: what a message says is true, and stays it.
Messages ==
  \A m \in msgs :
    CASE m.type = "NextBallot"  -> TRUE
      [] m.type = "LastVote"    -> IsLatest(m.vote, m.bal)
      [] m.type = "BeginBallot" -> \E B \in begun : B.bal = m.bal /\ B.dec = m.dec /\ m.to \in B.qrm
      [] m.type = "Voted"       -> \E v \in cast : v.pst = m.pst /\ v.bal = m.bal
      [] m.type = "Success"     -> m.dec # BLANK /\ Passed(m.dec)

\* Safe: a lower ballot for another decree can never succeed any more.
NoOtherCanPass ==
  \A B, C \in begun : C.bal < B.bal /\ C.dec # B.dec =>
    \A R \in Majority : \E q \in R : ~ Voted(q, C.bal, C.dec) /\ nextBal[q] > C.bal

Invariant ==
  /\ TypeOK
  /\ CastInBegun
  /\ OneBallotANumber
  /\ QuorumsAreMajorities
  /\ QuorumsPromised
  /\ OwnBallots
  /\ Ledgers
  /\ Answers
  /\ AnswersHaveAHighest
  /\ BusyPriestsHaveABallot
  /\ Polls
  /\ Outcomes
  /\ Messages
  /\ NoOtherCanPass

\* When ballot B begins, and C is a lower one for another decree.  Take a majority; it
\* has a priest q in common with those that answered.  If the highest vote among the
\* answers is below C, then q has not voted in C, and never will.  If it was in C, then B
\* has C's decree.  If it was above C, then in a ballot with the decree of B, of which the
\* claim was true already.
LEMMA Invariant => NoOtherCanPass'
  BY TypeOK, CastInBegun, OneBallotANumber, Answers

\* When ballot C begins, and B is a higher one that began earlier.  Nobody has voted in C
\* yet, and the quorum of B never will.
LEMMA Invariant => NoOtherCanPass'
  BY CastInBegun, OwnBallots, QuorumsAreMajorities, QuorumsPromised

\* Whoever tells of a decree has written it down, and whoever writes it down has heard of
\* it, or has passed it itself.
LEMMA Invariant => Messages'
  BY Outcomes
LEMMA Invariant => Outcomes'
  BY Messages
LEMMA Invariant => Outcomes'
  BY Polls

OneDecreePasses == \A B, C \in begun : Passed(B.dec) /\ Passed(C.dec) => B.dec = C.dec

THEOREM Spec => []OneDecreePasses
  BY OneBallotANumber, QuorumsAreMajorities, NoOtherCanPass

THEOREM AlwaysConsistent == Spec => []Consistency
  BY OneDecreePasses, Outcomes

\* Only a decree that was proposed in a ballot is written down.
THEOREM AlwaysValid == Spec => []Validity
  BY TypeOK, Outcomes

\* Only a decree that has passed is written down: a majority has voted for it in one ballot.
WrittenHasPassed ==
  \A p \in Priest : outcome[p] # BLANK =>
    \E b \in Nat, Q \in Majority : \A q \in Q : Voted(q, b, outcome[p])

THEOREM AlwaysPassed == Spec => []WrittenHasPassed
  BY TypeOK, QuorumsAreMajorities, Outcomes

THEOREM AlwaysTypeOK == Spec => []TypeOK

(***************************************************************************)
(* The appendix of the paper prints I1 to I7, which are not inductive: a   *)
(* step leads from a state in which all of them are true to one in which   *)
(* I6 is false.                                                            *)
(*                                                                         *)
(*   synod prove Synod --invariant Printed --refute                        *)
(*                                                                         *)
(* The smallest such step needs one priest.  It has begun ballots 0 and 1  *)
(* for two decrees, has lost its slip of paper, and has promised nothing   *)
(* above ballot 0.  Its own request to vote in ballot 0 arrives, and it    *)
(* votes.  Now ballot 1 no longer has the decree of the latest vote below  *)
(* it, as B3 asks.  No run leads to such a state: who is in the quorum of  *)
(* a ballot has promised to vote in none below it.  But I1 to I7 remember  *)
(* that only while the owner of the ballot has its slip.  QuorumsPromised  *)
(* says it for ever.                                                       *)
(*                                                                         *)
(* What stands before I1 says what variables hold, as the paper does in    *)
(* words.                                                                  *)
(***************************************************************************)
Printed ==
  /\ TypeOK /\ CastInBegun /\ ASlip
  /\ I1 /\ I2 /\ I3 /\ I4 /\ I5 /\ I6 /\ I7
=============================================================================
