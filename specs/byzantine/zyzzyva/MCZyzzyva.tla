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

HatesTheFirst(p) ==
  /\ wants[p] = 0
  /\ p \notin traitors
  /\ p \notin hates[p]
  /\ Hated(p, hates[p] \cup {p}, {HateOf(p, wants[p])})

SilentSpec ==
  /\ FirstIsSilent /\ [][Next]_vars
  /\ Fairness /\ \A p \in Replica : WF_vars(Hate(p))

\* A client waits for the answers of all replicas, and makes no certificate.
waitsForAllAnswers_SendCommit(p, x) == FALSE

\* synod: accept dead-action Repeat: the quick models that allow it have no view change
\* synod: accept dead-action AnswerAgain: the quick models turn off Retransmit
\* synod: accept dead-action Forward: the quick models turn off Retransmit
\* synod: accept dead-action ConfirmRequest: the quick models turn off Retransmit
\* synod: accept dead-action NoticeHole: a hole takes two requests; the unscripted quick models have one
\* synod: accept dead-action FillHole: it answers NoticeHole
\* synod: accept dead-action Accuse: the quick models that allow it have no conflicting responses
\* synod: accept dead-action ReceiveProof: it answers Accuse
\* synod: accept vacuous-condition OneOrder: no quick model that passes completes two histories
=============================================================================
