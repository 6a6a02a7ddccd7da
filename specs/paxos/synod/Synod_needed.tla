---------------------------- MODULE Synod_needed ----------------------------
(***************************************************************************)
(* What each conjunct of the invariant is good for.  WithoutC is a state   *)
(* in which conjunct C is false and all others are true, and something     *)
(* goes wrong: either two decrees are passed already, or one step makes    *)
(* another conjunct false.  The comment says which.                        *)
(*                                                                         *)
(*   synod prove Synod --needed                                            *)
(*                                                                         *)
(* No run comes to such a state.  But that is what the proof has to show,  *)
(* and without C it could not.                                             *)
(*                                                                         *)
(* There are two priests, who are the only majority.  Ballots 0 and 2 are  *)
(* p1's, and ballot 1 is p2's.                                             *)
(*                                                                         *)
(* AnswersHaveAHighest has no example: it is true of all finite sets.      *)
(***************************************************************************)
EXTENDS Synod_proof

p1 == "p1"
p2 == "p2"
d1 == "d1"
d2 == "d2"

TwoSeats == [p \in Priest |-> IF p = p1 THEN 0 ELSE 1]

\* A function that gives each priest a value of its own, and one that gives both the same.
Each(x, y) == [p \in Priest |-> IF p = p1 THEN x ELSE y]
Both(x)    == [p \in Priest |-> x]

Ballot(b, d)    == [bal |-> b, dec |-> d, qrm |-> Priest]
BothVoted(b, d) == {[pst |-> p, bal |-> b, dec |-> d] : p \in Priest}
NobodyVoted     == {NullVote(p) : p \in Priest}

-----------------------------------------------------------------------------
(***************************************************************************)
(* Parts of states.                                                        *)
(***************************************************************************)
\* Both have voted for d in ballot b last, and will vote in none below ballot n.
Ledger(b, d, n) ==
  /\ prevBal = Both(b)
  /\ prevDec = Both(d)
  /\ nextBal = Both(n)

NothingWritten == outcome = Both(BLANK)

AllIdle ==
  /\ status    = Both("idle")
  /\ prevVotes = Both({})
  /\ quorum    = Both({})
  /\ voters    = Both({})
  /\ decree    = Both(BLANK)

\* Priest p alone is busy: it tries its ballot, and has heard of the votes V.
Trying(p, V) ==
  /\ status    = [Both("idle") EXCEPT ![p] = "trying"]
  /\ prevVotes = [Both({}) EXCEPT ![p] = V]
  /\ quorum    = Both({})
  /\ voters    = Both({})
  /\ decree    = Both(BLANK)

-----------------------------------------------------------------------------
(***************************************************************************)
(* The examples.                                                           *)
(***************************************************************************)
\* Both have voted in a ballot that has the number of none.  Their answers to p1 look as if
\* they had never voted.  So p1 begins ballot 0 for any decree (NoOtherCanPass).
WithoutTypeOK ==
  /\ begun = {Ballot(NoBallot, BLANK)}
  /\ cast  = BothVoted(NoBallot, BLANK)
  /\ lastTried = Each(0, NoBallot)
  /\ Ledger(NoBallot, BLANK, 0)
  /\ Trying(p1, NobodyVoted)
  /\ NothingWritten
  /\ msgs = {}

\* Both have passed d1 in ballot 0, and then voted for d2 in ballot 1, which nobody has begun.
\* p1 takes over the decree of the latest vote, and begins ballot 2 for d2 (NoOtherCanPass).
WithoutCastInBegun ==
  /\ begun = {Ballot(0, d1)}
  /\ cast  = BothVoted(0, d1) \cup BothVoted(1, d2)
  /\ lastTried = Each(2, NoBallot)
  /\ Ledger(1, d2, 2)
  /\ Trying(p1, BothVoted(1, d2))
  /\ NothingWritten
  /\ msgs = {}

\* Ballot 0 was begun for both decrees, and both priests have voted for both.  So two decrees
\* have passed.
WithoutOneBallotANumber ==
  /\ begun = {Ballot(0, d1), Ballot(0, d2)}
  /\ cast  = BothVoted(0, d1) \cup BothVoted(0, d2)
  /\ lastTried = Each(0, NoBallot)
  /\ Ledger(0, d1, 0)
  /\ AllIdle
  /\ NothingWritten
  /\ msgs = {}

\* Each priest was the quorum of its own ballot, and has voted there for its own decree.  So two
\* decrees have passed.
WithoutQuorumsAreMajorities ==
  /\ begun = {[bal |-> 0, dec |-> d1, qrm |-> {p1}], [bal |-> 1, dec |-> d2, qrm |-> {p2}]}
  /\ cast  = {[pst |-> p1, bal |-> 0, dec |-> d1], [pst |-> p2, bal |-> 1, dec |-> d2]}
  /\ lastTried = Each(0, 1)
  /\ prevBal   = Each(0, 1)
  /\ prevDec   = Each(d1, d2)
  /\ nextBal   = Each(0, 1)
  /\ AllIdle
  /\ NothingWritten
  /\ msgs = {}

\* p2 has begun ballot 1 for d2, and nobody has promised to vote in none below it.  Now p1 begins
\* ballot 0 for d1, and both ballots may succeed (NoOtherCanPass).
WithoutQuorumsPromised ==
  /\ begun = {Ballot(1, d2)}
  /\ cast  = {}
  /\ lastTried = Each(0, 1)
  /\ Ledger(NoBallot, BLANK, 0)
  /\ Trying(p1, NobodyVoted)
  /\ NothingWritten
  /\ msgs = {}

\* p1 has begun ballot 0 for d1, and still believes that it has not.  It begins the same ballot
\* again for d2 (OneBallotANumber).
WithoutOwnBallots ==
  /\ begun = {Ballot(0, d1)}
  /\ cast  = {}
  /\ lastTried = Each(0, NoBallot)
  /\ Ledger(NoBallot, BLANK, 0)
  /\ Trying(p1, NobodyVoted)
  /\ NothingWritten
  /\ msgs = {}

\* Both have voted for d1 in ballot 0, and not written that down.  Asked about ballot 1, they
\* answer that they have never voted (Messages).
WithoutLedgers ==
  /\ begun = {Ballot(0, d1)}
  /\ cast  = BothVoted(0, d1)
  /\ lastTried = Each(0, 1)
  /\ Ledger(NoBallot, BLANK, 1)
  /\ AllIdle
  /\ NothingWritten
  /\ msgs = {}

\* Both have passed d1 in ballot 0, but p2 has noted that nobody ever voted.  It begins ballot 1
\* for d2 (NoOtherCanPass).
WithoutAnswers ==
  /\ begun = {Ballot(0, d1)}
  /\ cast  = BothVoted(0, d1)
  /\ lastTried = Each(0, 1)
  /\ Ledger(0, d1, 1)
  /\ Trying(p2, NobodyVoted)
  /\ NothingWritten
  /\ msgs = {}

\* p1 tries a ballot and has none.  It tells the others a number that is none (TypeOK).
WithoutBusyPriestsHaveABallot ==
  /\ begun = {}
  /\ cast  = {}
  /\ lastTried = Both(NoBallot)
  /\ Ledger(NoBallot, BLANK, NoBallot)
  /\ Trying(p1, {})
  /\ NothingWritten
  /\ msgs = {}

\* p1 has begun ballot 0 for d1, and asks for votes for d2 there (Messages).
WithoutPolls ==
  /\ begun = {Ballot(0, d1)}
  /\ cast  = {}
  /\ lastTried = Each(0, NoBallot)
  /\ Ledger(NoBallot, BLANK, 0)
  /\ status    = Each("polling", "idle")
  /\ prevVotes = Both({})
  /\ quorum    = Each(Priest, {})
  /\ voters    = Both({})
  /\ decree    = Each(d2, BLANK)
  /\ NothingWritten
  /\ msgs = {}

\* Nothing was passed, but each priest has written down a decree: not the same one.
WithoutOutcomes ==
  /\ begun = {}
  /\ cast  = {}
  /\ lastTried = Both(NoBallot)
  /\ Ledger(NoBallot, BLANK, NoBallot)
  /\ AllIdle
  /\ outcome = Each(d1, d2)
  /\ msgs = {}

\* Nothing was passed, but a message says that d1 was.  Who receives it writes d1 down (Outcomes).
WithoutMessages ==
  /\ begun = {}
  /\ cast  = {}
  /\ lastTried = Both(NoBallot)
  /\ Ledger(NoBallot, BLANK, NoBallot)
  /\ AllIdle
  /\ NothingWritten
  /\ msgs = {[type |-> "Success", dec |-> d1]}

\* Both have voted for d1 in ballot 0, and for d2 in ballot 1.  So two decrees have passed.
WithoutNoOtherCanPass ==
  /\ begun = {Ballot(0, d1), Ballot(1, d2)}
  /\ cast  = BothVoted(0, d1) \cup BothVoted(1, d2)
  /\ lastTried = Each(0, 1)
  /\ Ledger(1, d2, 1)
  /\ AllIdle
  /\ NothingWritten
  /\ msgs = {}
=============================================================================
