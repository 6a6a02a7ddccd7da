------------------------------ MODULE MCZyzzyva ------------------------------
(***************************************************************************)
(* Four replicas, one of which may be a traitor, in one view.              *)
(*                                                                         *)
(*   MCZyzzyva.cfg        one client with one request; also the explorer's *)
(*   MCZyzzyvaFair.cfg    the primary is silent, and the next one serves   *)
(*   siblings.json        variants, and what must fail                     *)
(***************************************************************************)
EXTENDS Zyzzyva

FourReplicas == <<"r1", "r2", "r3", "r4">>

\* Nobody hates the primary, and so there is one view.
NobodyHates(p) == FALSE
NobodyAccuses(p, s, t) == FALSE

NoCheckpoint(p) == FALSE

\* A message that is in msgs need not be sent again.
NobodyRepeats(p) == FALSE

-----------------------------------------------------------------------------
(***************************************************************************)
(* Liveness.  The primary of view 0 is a traitor that never says anything. *)
(* Everybody loses its patience with it, and nobody does with the next.    *)
(***************************************************************************)
SilentFirst == <<"r4", "r1", "r2", "r3">>
Silence(p, Q) == {}

FirstIsSilent ==
  /\ traitors = {"r4"}
  /\ view = [p \in Replica |-> 0] /\ wants = view
  /\ history = [p \in Replica |-> << >>]
  /\ certificates = [p \in Replica |-> {}] /\ hates = certificates /\ reports = certificates
  /\ begun = certificates /\ confirms = certificates
  /\ tentative = certificates /\ checkpoints = certificates /\ stable = history
  /\ asked = [p \in Client |-> 0] /\ completed = [p \in Client |-> << >>]
  /\ answers = [p \in Client |-> {}] /\ commitments = answers
  /\ msgs = NoMessages

SparesTheSecond == \A p \in Replica : wants[p] > 0 => hates'[p] = {}

SilentSpec ==
  /\ FirstIsSilent /\ [][Next /\ SparesTheSecond]_vars
  /\ Fairness /\ \A p \in Replica : WF_vars(wants[p] = 0 /\ Hate(p))

\* A client waits for the answers of all replicas, and makes no certificate.
waitsForAllAnswers_SendCommit(p, x) == FALSE

\* synod: accept dead-action Repeat: only MCZyzzyvaOffer takes it
\* synod: accept dead-action AnswerAgain: only MCZyzzyvaRetry takes it, in which nothing completes
\* synod: accept dead-action Forward: only MCZyzzyvaRetry takes it, in which nothing completes
\* synod: accept dead-action ConfirmRequest: only MCZyzzyvaRetry takes it, in which nothing completes
\* synod: accept dead-action NoticeHole: only MCZyzzyvaRetry takes it, in which nothing completes
\* synod: accept dead-action FillHole: only MCZyzzyvaRetry takes it, in which nothing completes
\* synod: accept dead-action Accuse: only MCZyzzyvaCommit takes it
\* synod: accept dead-action ReceiveProof: only MCZyzzyvaCommit takes it
\* synod: accept dead-branch ReceiveResponse: in the model of Progress a replica is silent, so there is no fast path
=============================================================================
