---------------------------- MODULE CompletePaxos ---------------------------
(***************************************************************************)
(* Paxos with a distinguished proposer (Paxos Made Simple, section 2.4).   *)
(* Paxos says what a node may do. This module says what it must do: the    *)
(* first proposer that has not timed out leads. It repeats its request     *)
(* until it has learned the value, and starts another ballot only when it  *)
(* is refused. The other learners keep asking. An acceptor speaks only     *)
(* when it is asked.                                                       *)
(*                                                                         *)
(* The policy `elected' has the same plan, but the theorems do not cover   *)
(* it: they assume that in the end just the stopped nodes have timed out,  *)
(* while the policy also times out on a leader that is merely silent.      *)
(*                                                                         *)
(* Messages are really lost: a node receives only what is in transit.      *)
(* Paxos's msgs is a history variable here, which no guard reads.          *)
(***************************************************************************)
EXTENDS Paxos

VARIABLES up, trusted, transit
all == <<vars, up, trusted, transit>>

Env == INSTANCE CrashesAndLoss
Post(M) == Env!Post(M)

Presides(p) == p \in Proposer /\ \A q \in trusted[p] \cap Proposer : Id[p] =< Id[q]

\* The new round is at most one above a round of which p has heard. Here it may have heard of any.
Starts(p) ==
  /\ p \in up /\ Presides(p) /\ learned[p] = NONE /\ phase[p] = "idle"
  /\ \E q \in Node : \E r \in 0..(round[q] + 1) :
       r \in Nat /\ Prepare(p, r) /\ Post({[type |-> "Prepare", n |-> Number(p, r)]})

Offers(p) == p \in up /\ \E v \in Value : Accept(p, v) /\ Post({[type |-> "Accept", n |-> Current(p), val |-> v]})
Counts(p) == p \in up /\ Post({}) /\ \E t \in tally[p] : Learn(p, t)

Works(p) == Starts(p) \/ Offers(p) \/ Counts(p)

-----------------------------------------------------------------------------
Query == [type |-> "Query"]

Request(p) ==
  IF phase[p] = "preparing" THEN [type |-> "Prepare", n |-> Current(p)]
                            ELSE [type |-> "Accept", n |-> Current(p), val |-> value[p]]

\* What p sends again and again.
Outbox(p) ==
  IF learned[p] # NONE THEN {}
  ELSE IF Presides(p) THEN (IF phase[p] = "idle" THEN {} ELSE {Request(p)})
  ELSE IF p \in Learner THEN {Query} ELSE {}

Sends(p, m) == p \in up /\ m \in Outbox(p) /\ Post({m}) /\ IF Presides(p) THEN Retransmit(p) ELSE Ask(p)

LastVote(a) == [acc |-> a, n |-> vBal[a], val |-> vVal[a]]

\* What Paxos's actions send when p receives m.
Reply(p, m) ==
  IF m.type = "Query" /\ learned[p] # NONE THEN {[type |-> "Learned", val |-> learned[p]]}
  ELSE IF p \notin Acceptor \/ m.type \notin {"Query", "Prepare", "Accept"} THEN {}
  ELSE IF m.type = "Query" THEN (IF vBal[p] = NoNumber THEN {} ELSE {[type |-> "Accepted", acceptance |-> LastVote(p)]})
  ELSE IF m.n < maxBal[p] THEN {[type |-> "Nack", n |-> m.n, maxBal |-> maxBal[p]]}
  ELSE IF m.type = "Accept" THEN {[type |-> "Accepted", acceptance |-> [acc |-> p, n |-> m.n, val |-> m.val]]}
  ELSE IF m.n > vBal[p]
       THEN {[type |-> "Promise", n |-> m.n, report |-> [acc |-> p, vBal |-> vBal[p], vVal |-> vVal[p]]]}
  ELSE {}

Receives(p, m) ==
  /\ p \in up /\ m \in transit /\ Post(Reply(p, m))
  /\ \/ ReceivePrepare(p, m) \/ RefusePrepare(p, m) \/ ReceiveAccept(p, m) \/ RefuseAccept(p, m)
     \/ ReceivePromise(p, m) \/ ReceiveNack(p, m) \/ ReceiveAccepted(p, m) \/ ReceiveLearned(p, m)
     \/ AnswerQuery(p, m) \/ (learned[p] = NONE /\ ReceiveQuery(p, m))

-----------------------------------------------------------------------------
Stops(p) == Env!Stop(p) /\ Crash(p)
Noise    == Env!Lose \/ \E p \in Node : Env!Restart(p) \/ \E q \in Node : Env!TimeOut(p, q) \/ Env!Trust(p, q)

Acts(p) == Works(p) \/ (\E m \in Outbox(p) : Sends(p, m)) \/ \E m \in transit : Receives(p, m)
Happens == (Noise /\ UNCHANGED vars) \/ \E p \in Node : Stops(p)

CompleteNext == Happens \/ \E p \in Node : Acts(p)

Diligent == \A p \in Node : WF_all(Works(p)) /\ \A m \in Message : WF_all(Sends(p, m))

CompleteSpec == Init /\ Env!Init /\ [][CompleteNext]_all /\ Diligent

FairLoss == Env!FairLoss(Message, Receives, all)

\* A proposer must stay even after a value is chosen: the acceptors who stay may be too few to show that it is.
Favourable == Env!Settles(Acceptor) /\ <>[](up \cap Proposer # {}) /\ FairLoss

AllKnow == \A p \in up \cap Learner : learned[p] # NONE

Chooses  == Favourable => <>(Chosen # {})
AllLearn == Favourable => <>[]AllKnow
=============================================================================
