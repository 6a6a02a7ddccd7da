---- MODULE Outbox ----
(* An outbox sends each job through a gateway, and retries it a limited number of times. *)
EXTENDS Naturals
CONSTANTS Job, MaxAttempts
VARIABLES status, attempts
vars == <<status, attempts>>

Init ==
  /\ status = [j \in Job |-> "unknown"]
  /\ attempts = [j \in Job |-> 0]

Become(j, s) == status' = [status EXCEPT ![j] = s] /\ UNCHANGED attempts

Submit(j) == status[j] = "unknown" /\ Become(j, "queued")

Start(j) ==
  /\ status[j] = "queued"
  /\ status' = [status EXCEPT ![j] = "sending"]
  /\ attempts' = [attempts EXCEPT ![j] = @ + 1]

Succeed(j) == status[j] = "sending" /\ Become(j, "sent")

(* The gateway reports an error or times out. *)
Fail(j) == status[j] = "sending" /\ Become(j, IF attempts[j] < MaxAttempts THEN "queued" ELSE "failed")

(* A job that the gateway has cannot be cancelled. *)
Cancel(j) == status[j] = "queued" /\ Become(j, "cancelled")

Next == \E j \in Job : Submit(j) \/ Start(j) \/ Succeed(j) \/ Fail(j) \/ Cancel(j)

Spec == Init /\ [][Next]_vars /\ \A j \in Job : WF_vars(Start(j)) /\ WF_vars(Succeed(j) \/ Fail(j))

AttemptsAreLimited == \A j \in Job : attempts[j] <= MaxAttempts

EveryJobEnds == \A j \in Job : status[j] = "queued" ~> status[j] \in {"sent", "failed", "cancelled"}
====
