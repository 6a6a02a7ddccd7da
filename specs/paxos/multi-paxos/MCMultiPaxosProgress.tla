------------------------ MODULE MCMultiPaxosProgress ------------------------
(***************************************************************************)
(* Progress, and what becomes of it when a part of its condition is gone.  *)
(*                                                                         *)
(*   MCMultiPaxosProgress.cfg            whichever of p1 and p2 is left    *)
(*                                       alone leads, and what it proposes *)
(*                                       is applied everywhere             *)
(*   siblings.json                       variants, and what must fail      *)
(*                                                                         *)
(* One slot and one command; nobody crashes.                               *)
(***************************************************************************)
EXTENDS MCMultiPaxos

Candidate == {p1, p2}

ProgressOf(l) ==
  LeftAlone(l) /\ Fairness(l) =>
    /\ <>(status[l] = "leader")
    /\ <>[](next[l] > 1) => <>(\A p \in Node : applied[p] >= 1)

ProgressOfBoth == \A l \in Candidate : ProgressOf(l)

\* Fairness of an action that Next lacks can never be met, and progress would then
\* hold vacuously.  This property assumes only that the run goes on while it can.
\* A step that the constraint cuts off is not asked for.
OneBallotSucceeds ==
  WF_vars(Next /\ OneSlot') => <>(\A p \in Node : applied[p] >= 1)

\* The same assumption as a specification, for LogsGrow.
GoesOnSpec == Spec /\ WF_vars(Next /\ OneSlot')

NeverLeftAlone == ~ (LeftAlone(p1) /\ Fairness(p1) /\ <>[](next[p1] > 1))

\* Fairness, but for the arrival of the votes.
FairnessButVotes(l) ==
  /\ \A p \in Node : WF_vars(\E m \in msgs : m.type = "Prepare"
                               /\ m.bal = maxBal[l] /\ ReceivePrepare(p, m))
  /\ WF_vars(\E m \in msgs : ReceivePromise(l, m))
  /\ WF_vars(BecomeLeader(l))
  /\ \A p \in Node : \A s \in Slot :
       WF_vars(\E m \in msgs : m.type = "Accept" /\ m.slot = s
                 /\ m.bal = maxBal[l] /\ ReceiveAccept(p, m))
  /\ WF_vars(\E v \in votes[l] : Decide(l, v))
  /\ \A p \in Node : WF_vars(\E m \in msgs : ReceiveDecide(p, m))
  /\ \A p \in Node : WF_vars(\E d \in chosen[p] : Apply(p, d))

ProgressThoughVotesLost ==
  LeftAlone(p1) /\ FairnessButVotes(p1) =>
    (<>[](next[p1] > 1) => <>(\A p \in Node : applied[p] >= 1))

\* A node may lose its storage once.
TwoNonces == {0, 1}

\* With infinitely many slots ProgressOfBoth is false.  The leader goes on proposing, and
\* decides every slot but the first.  That is fair to each kind of step, and nothing is
\* ever applied.  The run is no loop; the model shows its first three slots.
ThreeSlots == \A p \in Node : next[p] =< 4

NoSlotIsPassedOver ==
  ~ /\ 1 \in DOMAIN polls[p1] /\ polls[p1][1] = Node
    /\ \A p \in Node : {d.slot : d \in chosen[p]} = {2, 3}

-----------------------------------------------------------------------------
\* A mistake that breaks a promise and no invariant.

\* Whoever follows knows what is chosen and does not apply it.
onlyTheLeaderApplies_Apply(p, d) ==
  /\ status[p] = "leader"
  /\ d.slot = applied[p] + 1
  /\ applied' = [applied EXCEPT ![p] = d.slot]
  /\ UNCHANGED <<maxBal, votes, chosen, table, snapshot, amnesia, slip, msgs, executed>>

\* synod: accept dead-action InstallSnapshot: the quick models of ProgressOfBoth leave it out
\* synod: accept dead-branch Prepare `{}`: no recovering node prepares a ballot in these quick models
=============================================================================
