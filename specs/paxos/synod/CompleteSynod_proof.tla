------------------------- MODULE CompleteSynod_proof ------------------------
(***************************************************************************)
(* The complete synod refines Synod, so it is consistent. Only what was    *)
(* sent is in transit, and a refusal repeats a message that was sent.      *)
(***************************************************************************)
EXTENDS CompleteSynod, Synod_proof, TLAPS

WasSent ==
  /\ transit \subseteq msgs /\ up \subseteq Priest /\ DOMAIN nextBal = Priest
  /\ \A m \in msgs : m.type = "NextBallot" => m = NextBallot(m.bal)
  /\ \A p \in Priest : nextBal[p] # NoBallot => NextBallot(nextBal[p]) \in msgs

LEMMA Simulation == ASSUME WasSent, [CompleteNext]_all PROVE [Next]_vars /\ WasSent'
<1> USE DEF Post, Env!Post, vars, ledger, slip, history, Send, WasSent, NextBallot
<1>1. ASSUME NEW p \in Priest, NEW m, Sends(p, m) PROVE [Next]_vars /\ WasSent'
  <2> USE <1>1 DEF Sends, Outbox, Requests, Awaited, Replies, Refusals, LastVote, BeginBallot, HasVoted, Success
  <2> QED
    BY DEF Next, SendNextBallot, SendLastVote, SendBeginBallot, SendVoted, SendSuccess
<1>2. ASSUME NEW p \in Priest, Works(p) \/ Leaves(p) \/ \E m \in transit : Receives(p, m) PROVE Next /\ WasSent'
  <2> USE <1>2 DEF Works, Retries, StartsPoll, Succeeds, Leaves, Env!Stop, Receives
  <2>1. Next
    BY DEF Next
  <2> QED
    BY <2>1 DEF TryNewBallot, StartPollingMajoritySet, Succeed, LoseSlip, ReceiveNextBallot, ReceiveLastVote,
         ReceiveBeginBallot, ReceiveVoted, ReceiveSuccess
<1> QED
  BY <1>1, <1>2 DEF CompleteNext, Acts, Happens, all, Loses, Returns, TimesOut, Trusts, Env!Lose, Env!Restart,
       Env!TimeOut, Env!Trust

THEOREM RefinesSynod == CompleteSpec => Spec /\ []WasSent
<1>1. CompleteInit => Init /\ WasSent
  BY DEF CompleteInit, Init, Env!Init, WasSent
<1>2. WasSent /\ [CompleteNext]_all => [Next]_vars /\ WasSent'
  BY Simulation
<1> QED
  BY <1>1, <1>2, PTL DEF CompleteSpec, Spec

THEOREM StaysConsistent == CompleteSpec => []Consistency
  BY RefinesSynod, AlwaysConsistent, PTL
=============================================================================
