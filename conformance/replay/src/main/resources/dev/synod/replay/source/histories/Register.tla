------------------------------ MODULE Register ------------------------------
(***************************************************************************)
(* The linearizable histories of registers with read, write and            *)
(* compare-and-set (Herlihy and Wing, 1990), one register for each key.    *)
(* Invoke, Return and Abandon are the events of a history.  Linearize and  *)
(* LinearizeAbandoned, where a call takes effect, are not logged.          *)
(*                                                                         *)
(* An operation includes its result: that of a read is its value.  Failed  *)
(* calls have no effect and are not part of the history.                   *)
(*                                                                         *)
(* Two choices keep the search small and exclude no history: a read takes  *)
(* effect as early as it can, and an abandoned call only right before a    *)
(* call that needs its value.                                              *)
(***************************************************************************)
EXTENDS Bags

CONSTANTS
  Key,      \* the names of the registers
  Initial   \* the value of a register that was never written

Process == STRING
Operation ==
       [f : {"read", "write"}, value : STRING]
  \cup [f : {"cas"}, expected : STRING, value : STRING]

VARIABLES
  value,      \* the value of each register
  waiting,    \* for each key, the processes whose call has not taken effect, with its operation
  abandoned   \* for each key, the bag of operations with an unknown outcome that may still take effect

vars == <<value, waiting, abandoned>>

Init ==
  /\ value     = [k \in Key |-> Initial]
  /\ waiting   = [k \in Key |-> [p \in {} |-> Initial]]
  /\ abandoned = [k \in Key |-> EmptyBag]

Needs(op, v) == (op.f = "read" /\ op.value = v) \/ (op.f = "cas" /\ op.expected = v)
Possible(op, v) == op.f = "write" \/ Needs(op, v)
Reads(op, v) == op.f = "read" /\ op.value = v

(* The calls that still wait when those of the processes in done, and all reads of v, have taken effect. *)
Rest(calls, done, v) == [p \in {q \in DOMAIN calls \ done : ~Reads(calls[q], v)} |-> calls[p]]

(* A process starts a call that will succeed. *)
Invoke(p, k, op) ==
  /\ p \notin DOMAIN waiting[k]
  /\ waiting' = [waiting EXCEPT ![k] =
                   IF Reads(op, value[k]) THEN @ ELSE [q \in DOMAIN @ \cup {p} |-> IF q = p THEN op ELSE @[q]]]
  /\ UNCHANGED <<value, abandoned>>

(* The call takes effect. *)
Linearize(p, k) ==
  /\ Possible(waiting[k][p], value[k])
  /\ value'   = [value EXCEPT ![k] = waiting[k][p].value]
  /\ waiting' = [waiting EXCEPT ![k] = Rest(@, {p}, waiting[k][p].value)]
  /\ UNCHANGED abandoned

(* The call returns, which it can only after it has taken effect.  It is stale if the times of the calls alone show that   *)
(* the value it needs was never written or was overwritten.  Then the first conjunct is false too, but only a search shows it. *)
Return(p, k, op, stale) ==
  /\ p \notin DOMAIN waiting[k]
  /\ ~stale
  /\ UNCHANGED vars

(* A process starts a call whose outcome it will never learn. *)
Abandon(k, op) ==
  /\ abandoned' = [abandoned EXCEPT ![k] = @ (+) SetToBag({op})]
  /\ UNCHANGED <<value, waiting>>

(* Such a call takes effect, for a waiting call that needs another value: its own, or one that an abandoned cas makes of it. *)
LinearizeAbandoned(k, op) ==
  /\ Possible(op, value[k])
  /\ op.value # value[k]
  /\ \E p \in DOMAIN waiting[k] :
       /\ ~Possible(waiting[k][p], value[k])
       /\ \/ Needs(waiting[k][p], op.value)
          \/ /\ \E next \in BagToSet(abandoned[k]) : Needs(next, op.value)
             /\ \E last \in BagToSet(abandoned[k]) : last.f = "cas" /\ Needs(waiting[k][p], last.value)
  /\ value'     = [value EXCEPT ![k] = op.value]
  /\ waiting'   = [waiting EXCEPT ![k] = Rest(@, {}, op.value)]
  /\ abandoned' = [abandoned EXCEPT ![k] = @ (-) SetToBag({op})]

(* A call fails.  That is an event only in a history in which no call has an effect. *)
Fail(k) == UNCHANGED vars

Next ==
  \E k \in Key :
    \/ \E p \in Process, op \in Operation : Invoke(p, k, op) \/ \E stale \in BOOLEAN : Return(p, k, op, stale)
    \/ \E op \in Operation : Abandon(k, op)
    \/ Fail(k)
    \/ \E p \in DOMAIN waiting[k] : Linearize(p, k)
    \/ \E op \in BagToSet(abandoned[k]) : LinearizeAbandoned(k, op)

Spec == Init /\ [][Next]_vars
=============================================================================
