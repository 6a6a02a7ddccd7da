---------------------------- MODULE CompleteSynod ---------------------------
(***************************************************************************)
(* The complete synod protocol of The Part-Time Parliament, section 2.4.   *)
(* Synod says what a priest may do. This module says what it must do: who  *)
(* presides, when a ballot is given up, and what is sent again. Each guard *)
(* reads one priest's own state and time-outs.                             *)
(*                                                                         *)
(* Messages are really lost: a priest receives only what is in transit.    *)
(* Synod's msgs is a history variable here, which no guard reads.          *)
(*                                                                         *)
(* WHAT DIFFERS FROM THE SOURCE. The paper bounds all delays, and times a  *)
(* ballot. Here a time-out is for a priest, and is only assumed to be      *)
(* right in the end. So there is no bound on the time until a decree       *)
(* passes.                                                                 *)
(***************************************************************************)
EXTENDS Synod

VARIABLES up, trusted, transit
all == <<vars, up, trusted, transit>>

Env == INSTANCE CrashesAndLoss WITH Node <- Priest
Post(M) == Env!Post(M)

\* p takes for the president the priest in the lowest seat that has not timed out.
IsPresident(q, p) == q \in trusted[p] /\ \A r \in trusted[p] : Seat[q] =< Seat[r]
Presides(p)       == IsPresident(p, p) /\ outcome[p] = BLANK

-----------------------------------------------------------------------------
\* A ballot needs the answers of a majority, and then the votes of its whole quorum.
Deserted(p) ==
  \/ \A Q \in Majority : ~ (Q \subseteq trusted[p])
  \/ status[p] = "polling" /\ ~ (quorum[p] \subseteq trusted[p])
Outbid(p) == nextBal[p] > lastTried[p]
Stuck(p)  == status[p] = "idle" \/ Outbid(p) \/ Deserted(p)

\* The president replaces a ballot that is stuck, and no other, by its first ballot above all that it knows.
Known(p) == IF Outbid(p) THEN nextBal[p] ELSE lastTried[p]
Retries(p) ==
  /\ p \in up /\ Presides(p) /\ Stuck(p) /\ Post({})
  /\ \E b \in (Known(p) + 1)..(Known(p) + N) : b \in Nat /\ TryNewBallot(p, b)

\* It polls only priests that have not timed out.
StartsPoll(p) ==
  /\ p \in up /\ Presides(p) /\ Post({})
  /\ \E Q \in Majority, d \in Decree : Q \subseteq trusted[p] /\ StartPollingMajoritySet(p, Q, d)

Succeeds(p) == p \in up /\ Post({}) /\ Succeed(p)

Works(p) == Retries(p) \/ StartsPoll(p) \/ Succeeds(p)

-----------------------------------------------------------------------------
NextBallot(b)     == [type |-> "NextBallot", bal |-> b]
LastVote(p)       == [type |-> "LastVote", bal |-> nextBal[p],
                      vote |-> [pst |-> p, bal |-> prevBal[p], dec |-> prevDec[p]]]
BeginBallot(p, q) == [type |-> "BeginBallot", to |-> q, bal |-> lastTried[p], dec |-> decree[p]]
HasVoted(p)       == [type |-> "Voted", bal |-> prevBal[p], pst |-> p]
Success(p)        == [type |-> "Success", dec |-> outcome[p]]

Awaited(p) == {q \in Priest : q \in quorum[p] /\ q \notin voters[p]}

Requests(p) ==
  IF Presides(p) /\ status[p] = "trying" THEN {NextBallot(lastTried[p])}
  ELSE IF Presides(p) /\ status[p] = "polling" THEN {BeginBallot(p, q) : q \in Awaited(p)}
  ELSE {}

Replies(p) == IF nextBal[p] > prevBal[p] THEN {LastVote(p)} ELSE IF prevBal[p] # NoBallot THEN {HasVoted(p)} ELSE {}

\* The paper's refusal: a priest that is promised to another than its president passes on that ballot's number.
\* The message was sent before, so for Synod it is a duplicate.
Refusals(p) == IF nextBal[p] = NoBallot \/ IsPresident(Owner(nextBal[p]), p) THEN {} ELSE {NextBallot(nextBal[p])}

\* What p sends again and again.
Outbox(p) == IF outcome[p] # BLANK THEN {Success(p)} ELSE Requests(p) \cup Replies(p) \cup Refusals(p)

Sends(p, m) == p \in up /\ m \in Outbox(p) /\ Send(m) /\ Post({m}) /\ UNCHANGED <<ledger, slip, history>>

Receives(p, m) ==
  /\ p \in up /\ m \in transit /\ Post({})
  /\ \/ ReceiveNextBallot(p, m) \/ ReceiveLastVote(p, m) \/ ReceiveBeginBallot(p, m)
     \/ ReceiveVoted(p, m) \/ ReceiveSuccess(p, m)

-----------------------------------------------------------------------------
Leaves(p)      == Env!Stop(p) /\ LoseSlip(p)
Returns(p)     == Env!Restart(p) /\ UNCHANGED vars
TimesOut(p, q) == Env!TimeOut(p, q) /\ UNCHANGED vars
Trusts(p, q)   == Env!Trust(p, q) /\ UNCHANGED vars
Loses          == Env!Lose /\ UNCHANGED vars

Acts(p) == Works(p) \/ (\E m \in Outbox(p) : Sends(p, m)) \/ \E m \in transit : Receives(p, m)
Happens == Loses \/ \E p \in Priest : Leaves(p) \/ Returns(p) \/ \E q \in Priest : TimesOut(p, q) \/ Trusts(p, q)

CompleteInit == Init /\ Env!Init
CompleteNext == Happens \/ \E p \in Priest : Acts(p)

Diligent == \A p \in Priest : WF_all(Works(p)) /\ \A m \in Message : WF_all(Sends(p, m))

CompleteSpec == CompleteInit /\ [][CompleteNext]_all /\ Diligent

FairLoss == Env!FairLoss(Message, Receives, all)

AllKnow == \A p \in up : outcome[p] # BLANK

\* All who stay learn a decree.
Passes == Env!Settles(Priest) /\ FairLoss => <>[]AllKnow
=============================================================================
