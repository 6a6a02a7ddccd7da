-------------------------- MODULE MCSynodProgress --------------------------
(***************************************************************************)
(* Progress, and what becomes of it when a part of its condition is gone.  *)
(*                                                                         *)
(*   MCSynodProgress.cfg            whichever of p1 and p2 is left alone,  *)
(*                                  all decide.  Sends are prompt, nobody  *)
(*                                  crashes                                *)
(*   siblings.json                  variants, and what must fail           *)
(*                                                                         *)
(* Variants have p2's ballot 1 only, and most of them Synod's own Next.    *)
(* MCSynodDuel shows what happens if nobody is left alone.                 *)
(*                                                                         *)
(* One decree is enough here: which one is chosen decides nothing about    *)
(* whether one is.  With ballots 0 and 1 there is none for p3 to try.      *)
(* Symmetry would be unsound for liveness and is not used.                 *)
(***************************************************************************)
EXTENDS MCSynod

\* synod: accept fairness-outside-next Fairness: PromptNext only postpones the other steps until all is sent

OneDecree == {d1}

Candidate == {p1, p2}

ProgressOfBoth == \A l \in Candidate : LeftAlone(l) /\ Fairness(l) => AllDecide

\* Fairness of an action that Next lacks can never be met, and progress would then
\* hold vacuously.  This property assumes only that the run goes on while it can.
OneBallotSucceeds == WF_vars(Next) => AllDecide

NobodyLeftAlone == \A l \in Candidate : LeftAlone(l) => ~ Fairness(l)

\* Fairness, but for the arrival of the votes.
FairnessButVoted(l) ==
  /\ WF_vars(SendNextBallot(l))
  /\ \A p \in Priest : WF_vars(\E m \in msgs : m.type = "NextBallot"
                                 /\ m.bal = lastTried[l] /\ ReceiveNextBallot(p, m))
  /\ \A p \in Priest : WF_vars(SendLastVote(p))
  /\ WF_vars(\E m \in msgs : ReceiveLastVote(l, m))
  /\ WF_vars(\E Q \in Majority, d \in Decree : StartPollingMajoritySet(l, Q, d))
  /\ \A p \in Priest : WF_vars(SendBeginBallot(l, p))
  /\ \A p \in Priest : WF_vars(\E m \in msgs : ReceiveBeginBallot(p, m))
  /\ \A p \in Priest : WF_vars(SendVoted(p))
  /\ WF_vars(Succeed(l))
  /\ WF_vars(SendSuccess(l))
  /\ \A p \in Priest : WF_vars(\E m \in msgs : ReceiveSuccess(p, m))

ProgressThoughVotesLost ==
  \A l \in Candidate : LeftAlone(l) /\ FairnessButVoted(l) => AllDecide

\* p3 may leave at any time, and all else that can happen does.  A majority stays, but a
\* president that keeps its ballot waits for ever if p3 is in its quorum.
MajoritySuffices ==
  WF_vars(Next /\ nextBal'[p3] = nextBal[p3] /\ prevBal'[p3] = prevBal[p3]) => <>(outcome[p2] # BLANK)

-----------------------------------------------------------------------------
\* A mistake that breaks a promise and no invariant: a priest who has not voted for
\* the decree does not believe that it has passed.
onlyVotersWriteItDown_ReceiveSuccess(p, m) ==
  /\ m.type = "Success"
  /\ outcome[p] = BLANK
  /\ prevDec[p] = m.dec
  /\ outcome' = [outcome EXCEPT ![p] = m.dec]
  /\ UNCHANGED <<lastTried, prevBal, prevDec, nextBal, slip, msgs, history>>
=============================================================================
