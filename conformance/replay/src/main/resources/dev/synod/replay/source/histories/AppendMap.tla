----------------------------- MODULE AppendMap ------------------------------
(***************************************************************************)
(* The linearizable histories of a map from keys to strings, with get, put *)
(* and append.  The events and the hidden actions are those of Register.   *)
(* An operation includes its result: that of a get is its value.           *)
(*                                                                         *)
(* Three choices keep the search small and exclude no history.  A get      *)
(* takes effect as early as it can.  A string with which no result of the  *)
(* history begins is replaced by Unread: whatever is appended to it, no    *)
(* get can return it, so the order of its parts does not matter.  A call   *)
(* that leaves Unread takes effect only when it returns, or else counts as *)
(* having done so right before a put.                                      *)
(***************************************************************************)
EXTENDS Bags, Naturals, Sequences

CONSTANTS
  Key,      \* the keys
  Initial,  \* the string of a key that was never written
  Results,  \* for each key, a set of strings; each result of a get is a prefix of one of them
  Unread    \* a string that is a prefix of none of them

Process == STRING
Operation == [f : {"get", "put", "append"}, value : STRING]

VARIABLES
  map,        \* the string of each key
  waiting,    \* for each key, the processes whose call has not taken effect, with its operation
  covered,    \* for each key, the processes that have waited while a put took effect
  abandoned   \* for each key, the bag of operations with an unknown outcome that may still take effect

vars == <<map, waiting, covered, abandoned>>

Init ==
  /\ map       = [k \in Key |-> Initial]
  /\ waiting   = [k \in Key |-> [p \in {} |-> Initial]]
  /\ covered   = [k \in Key |-> {}]
  /\ abandoned = [k \in Key |-> EmptyBag]

Reads(op, s) == op.f = "get" /\ op.value = s

(* The string of a key that is s, after a put or an append. *)
After(op, s, k) ==
  LET t == IF op.f = "append" THEN s \o op.value ELSE op.value
  IN  IF \E r \in Results[k] : Len(t) <= Len(r) /\ SubSeq(r, 1, Len(t)) = t THEN t ELSE Unread

(* The calls that still wait when those of the processes in done, and all gets of s, have taken effect. *)
Rest(calls, done, s) == [p \in {q \in DOMAIN calls \ done : ~Reads(calls[q], s)} |-> calls[p]]

(* An operation changes the string of a key to s, and the calls of the processes in done wait no longer. *)
Effect(op, k, s, done) ==
  LET rest == Rest(waiting[k], done, s)
  IN  /\ map'     = [map EXCEPT ![k] = s]
      /\ waiting' = [waiting EXCEPT ![k] = rest]
      /\ covered' = [covered EXCEPT ![k] = IF op.f = "put" THEN {p \in DOMAIN rest : rest[p].f # "get"} ELSE @ \ done]

Invoke(p, k, op) ==
  /\ p \notin DOMAIN waiting[k]
  /\ waiting' = [waiting EXCEPT ![k] =
                   IF Reads(op, map[k]) THEN @ ELSE [q \in DOMAIN @ \cup {p} |-> IF q = p THEN op ELSE @[q]]]
  /\ UNCHANGED <<map, covered, abandoned>>

Linearize(p, k) ==
  /\ waiting[k][p].f # "get"
  /\ LET s == After(waiting[k][p], map[k], k)
     IN  s # Unread /\ Effect(waiting[k][p], k, s, {p})
  /\ UNCHANGED abandoned

Return(p, k, op) ==
  IF op.f = "get" \/ p \notin DOMAIN waiting[k]
  THEN /\ p \notin DOMAIN waiting[k]
       /\ UNCHANGED vars
  ELSE /\ \/ /\ p \in covered[k]
             /\ waiting' = [waiting EXCEPT ![k] = [q \in DOMAIN @ \ {p} |-> @[q]]]
             /\ covered' = [covered EXCEPT ![k] = @ \ {p}]
             /\ UNCHANGED map
          \/ /\ op.f = "put" \/ p \notin covered[k]
             /\ Effect(op, k, After(op, map[k], k), {p})
       /\ UNCHANGED abandoned

Abandon(k, op) ==
  /\ abandoned' = [abandoned EXCEPT ![k] = @ (+) SetToBag({op})]
  /\ UNCHANGED <<map, waiting, covered>>

(* An abandoned call that leaves a string which no get returns might as well never take effect. *)
LinearizeAbandoned(k, op) ==
  LET s == After(op, map[k], k)
  IN  /\ s # Unread
      /\ Effect(op, k, s, {})
      /\ abandoned' = [abandoned EXCEPT ![k] = @ (-) SetToBag({op})]

(* A call fails.  That is an event only in a history in which no call has an effect. *)
Fail(k) == UNCHANGED vars

Next ==
  \E k \in Key :
    \/ \E p \in Process, op \in Operation : Invoke(p, k, op) \/ Return(p, k, op)
    \/ \E op \in Operation : Abandon(k, op)
    \/ Fail(k)
    \/ \E p \in DOMAIN waiting[k] : Linearize(p, k)
    \/ \E op \in BagToSet(abandoned[k]) : LinearizeAbandoned(k, op)

Spec == Init /\ [][Next]_vars
=============================================================================
