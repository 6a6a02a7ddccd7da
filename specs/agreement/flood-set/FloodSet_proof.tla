--------------------------- MODULE FloodSet_proof ---------------------------
(***************************************************************************)
(* Why all who decide decide the same: for any number of processes, of     *)
(* which any number F may crash, and for any values.                       *)
(*                                                                         *)
(*   synod prove flood-set                                                 *)
(*                                                                         *)
(* A round is clean if nobody crashed while it sent in it.  There are more *)
(* rounds than crashes, so one of them is clean.  In a clean round         *)
(* everybody hears the same from everybody (AllHearTheSame).  So whoever   *)
(* has heard it knows the same values (Ahead, SettledKnowTheSame), and     *)
(* nobody ever tells anything new after it (NothingNewForSettled).         *)
(*                                                                         *)
(* What makes it long is that there is no moment at which a round ends:    *)
(* some have heard it when others have not.  So the proof speaks of what a *)
(* process will know when it has heard what is on its way.                 *)
(***************************************************************************)
EXTENDS FloodSet

\* From 1 to n there are n numbers.
LEMMA RoundsAreCounted == Cardinality(1..LastRound) = LastRound
  BY FloodSetAssumption DEF LastRound

USE RoundsAreCounted

\* Who takes part.
Alive == Process \ net.crashed

\* What is on its way from q to p, round by round.
Queue(q, p) == net.sent[<<q, p>>]

\* The i-th message under way from q to p has the value v.
Tells(q, p, i, v) == \E m \in Queue(q, p)[i] : v \in m.values

\* What the variables hold.
Types ==
  /\ round \in [Process -> 0..(LastRound + 1)]
  /\ seen \in [Process -> SUBSET Value]
  /\ net.crashed \subseteq Process
  /\ DOMAIN net.sent = Edges

\* On the way are the rounds that q has sent and p has not heard.  Who crashed has sent one more
\* than it counted, perhaps not to all.
Lengths ==
  \A p \in Alive : \A q \in Others(p) :
    IF q \in net.crashed
    THEN /\ round[q] =< round[p]
         /\ Len(Queue(q, p)) = IF round[p] < round[q] + 2 THEN round[q] + 2 - round[p] ELSE 0
    ELSE /\ round[p] =< round[q] + 1
         /\ Len(Queue(q, p)) = round[q] + 1 - round[p]

\* In each round there is one message at most.
OneMessage ==
  \A e \in Edges : \A i \in 1..Len(net.sent[e]) : \A m \in net.sent[e][i] :
    m.values \subseteq Value /\ \A k \in net.sent[e][i] : m = k

\* The latest one says what its sender knows; after the last round it says nothing.
LatestIsSeen ==
  \A p \in Alive : \A q \in Alive \ {p} : Len(Queue(q, p)) > 0 =>
    \A v \in Value :
      /\ Tells(q, p, Len(Queue(q, p)), v) => v \in seen[q]
      /\ round[q] \in 1..LastRound /\ v \in seen[q] => Tells(q, p, Len(Queue(q, p)), v)

\* Nobody crashed while it sent in round r.
Clean(r) == \A c \in net.crashed : round[c] + 1 # r

\* p knows v, or will when it has heard its round.
WillKnow(p, v) ==
  v \in seen[p] \/ \E q \in Others(p) : Len(Queue(q, p)) > 0 /\ Tells(q, p, 1, v)

\* Two processes that wait for the same clean round hear the same from anybody else.
AllHearTheSame ==
  \A p, q \in Alive : round[p] = round[q] /\ round[p] \in 1..LastRound /\ Clean(round[p]) =>
    \A x \in Process \ {p, q} : Len(Queue(x, p)) > 0 /\ Len(Queue(x, q)) > 0 =>
      \A v \in Value : Tells(x, p, 1, v) => Tells(x, q, 1, v)

\* p waits for a clean round.  Who has heard it already knows what p will know, and tells no more.
Ahead ==
  \A p \in Alive : round[p] \in 1..LastRound /\ Clean(round[p]) =>
    /\ \A q \in Alive : round[q] = round[p] + 1 => \A v \in Value : v \in seen[q] <=> WillKnow(p, v)
    /\ \A q \in Others(p) : Len(Queue(q, p)) = 2 =>
         \A v \in Value : Tells(q, p, 2, v) => WillKnow(p, v)

\* Of all who have heard a clean round, everybody knows the same.
SettledKnowTheSame ==
  \A p \in Alive : \A r \in 1..LastRound : r < round[p] /\ Clean(r) =>
    \A q \in Alive : r < round[q] => \A v \in seen[p] : v \in seen[q]

\* They hear nothing new any more.  (Of the latest message of those who have not crashed
\* LatestIsSeen speaks.)
NothingNewForSettled ==
  \A p \in Alive : \A r \in 1..LastRound : r < round[p] /\ Clean(r) =>
    \A q \in Others(p) : \A v \in Value :
      /\ q \in net.crashed /\ Len(Queue(q, p)) > 0 /\ Tells(q, p, 1, v) => v \in seen[p]
      /\ q \in net.crashed /\ Len(Queue(q, p)) = 2 /\ Tells(q, p, 2, v) => v \in seen[p]
      /\ q \notin net.crashed /\ Len(Queue(q, p)) = 2 /\ Tells(q, p, 1, v) => v \in seen[p]

\* The rounds that are not clean are no more than those who crashed.
LostRounds == {round[c] + 1 : c \in net.crashed}
FewLost ==
  /\ IsFiniteSet(LostRounds)
  /\ IsFiniteSet(net.crashed)
  /\ Cardinality(LostRounds) =< Cardinality(net.crashed)
  /\ Cardinality(net.crashed) =< F

\* d is what is decided by who knows of the values S.
IsChoice(S, d) == IF \E v \in S : S = {v} THEN d \in S ELSE d = Default

\* Who has decided has heard all rounds.
Decisions ==
  \A p \in Process : decision[p] # NONE =>
    p \in Alive /\ round[p] = LastRound + 1 /\ IsChoice(seen[p], decision[p])

Invariant ==
  /\ Types
  /\ Lengths
  /\ OneMessage
  /\ LatestIsSeen
  /\ AllHearTheSame
  /\ Ahead
  /\ SettledKnowTheSame
  /\ NothingNewForSettled
  /\ FewLost
  /\ Decisions

\* q has yet to hear the clean round r, and p has heard it: q will know no more than p.
LastToHear ==
  \A p, q \in Alive : round[q] \in 1..LastRound /\ round[q] < round[p] /\ Clean(round[q]) =>
    \A v \in Value : WillKnow(q, v) => v \in seen[p]

\* p has heard it, and hears nothing new any more.
HearsNothingNew ==
  \A p \in Alive : \A r \in 1..LastRound : r < round[p] /\ Clean(r) =>
    \A q \in Others(p) : \A v \in Value : Len(Queue(q, p)) > 0 /\ Tells(q, p, 1, v) => v \in seen[p]

\* Both have heard it: neither hears anything new.
BothHaveHeard ==
  \A p, q \in Alive : \A r \in 1..LastRound : r < round[p] /\ r < round[q] /\ Clean(r) =>
    \A v \in Value : WillKnow(q, v) => v \in seen[p]

\* These follow from the invariant, and the lemmas below make use of them.
THEOREM Spec => []LastToHear
  BY Types, Lengths, Ahead
THEOREM Spec => []HearsNothingNew
  BY Types, Lengths, LatestIsSeen, SettledKnowTheSame, NothingNewForSettled
THEOREM Spec => []BothHaveHeard
  BY Types, SettledKnowTheSame, HearsNothingNew

\* What each conjunct rests on.  Where there are several lemmas, each is about a case.
LEMMA Invariant => Types'
  BY Types, OneMessage
LEMMA Invariant => AllHearTheSame'
  BY Types, Lengths, LatestIsSeen
LEMMA Invariant => Ahead'
  BY Types, Lengths, OneMessage, LatestIsSeen, AllHearTheSame
LEMMA Invariant => SettledKnowTheSame'
  BY Types, Lengths, OneMessage, Ahead
LEMMA Invariant => SettledKnowTheSame'
  BY Types, OneMessage, LastToHear, BothHaveHeard
LEMMA Invariant => NothingNewForSettled'
  BY Types, Lengths, OneMessage, LastToHear, BothHaveHeard
LEMMA Invariant => NothingNewForSettled'
  BY Types, Lengths, OneMessage, Ahead
LEMMA Invariant => NothingNewForSettled'
  BY Types, Lengths, LatestIsSeen, SettledKnowTheSame

\* F + 1 rounds, and F crashes at most.
ACleanRound == \E r \in 1..LastRound : Clean(r)

FewerThanRounds == Cardinality(LostRounds) >= Cardinality(1..LastRound) \/ ACleanRound

THEOREM Spec => []FewerThanRounds
  BY FewLost

THEOREM Spec => []ACleanRound
  BY FewLost, FewerThanRounds
THEOREM Spec => []Agreement
  BY Types, ACleanRound, SettledKnowTheSame, Decisions
=============================================================================
