----------------------------- MODULE AppendMap ------------------------------
(***************************************************************************)
(* The linearizable histories of a map from keys to strings, with get, put *)
(* and append.  The events and the hidden actions are those of Register.   *)
(* An operation includes its result: that of a get is its value.           *)
(***************************************************************************)
EXTENDS Bags, Sequences

CONSTANTS
  Key,      \* the keys
  Initial   \* the string of a key that was never written

Process == STRING
Operation == [f : {"get", "put", "append"}, value : STRING]

VARIABLES
  map,        \* the string of each key
  waiting,    \* for each key, the processes whose call has not taken effect, with its operation
  abandoned   \* for each key, the bag of operations with an unknown outcome that may still take effect

vars == <<map, waiting, abandoned>>

Init ==
  /\ map       = [k \in Key |-> Initial]
  /\ waiting   = [k \in Key |-> [p \in {} |-> Initial]]
  /\ abandoned = [k \in Key |-> EmptyBag]

Apply(k, op) ==
  /\ op.f = "get" => map[k] = op.value
  /\ map' = [map EXCEPT ![k] = IF op.f = "append" THEN @ \o op.value ELSE op.value]

Invoke(p, k, op) ==
  /\ p \notin DOMAIN waiting[k]
  /\ waiting' = [waiting EXCEPT ![k] = [q \in DOMAIN @ \cup {p} |-> IF q = p THEN op ELSE @[q]]]
  /\ UNCHANGED <<map, abandoned>>

Linearize(p, k) ==
  /\ Apply(k, waiting[k][p])
  /\ waiting' = [waiting EXCEPT ![k] = [q \in DOMAIN @ \ {p} |-> @[q]]]
  /\ UNCHANGED abandoned

Return(p, k, op) ==
  /\ p \notin DOMAIN waiting[k]
  /\ UNCHANGED vars

Abandon(k, op) ==
  /\ abandoned' = [abandoned EXCEPT ![k] = @ (+) SetToBag({op})]
  /\ UNCHANGED <<map, waiting>>

LinearizeAbandoned(k, op) ==
  /\ Apply(k, op)
  /\ abandoned' = [abandoned EXCEPT ![k] = @ (-) SetToBag({op})]
  /\ UNCHANGED waiting

Next ==
  \E k \in Key :
    \/ \E p \in Process, op \in Operation : Invoke(p, k, op) \/ Return(p, k, op)
    \/ \E op \in Operation : Abandon(k, op)
    \/ \E p \in DOMAIN waiting[k] : Linearize(p, k)
    \/ \E op \in BagToSet(abandoned[k]) : LinearizeAbandoned(k, op)

Spec == Init /\ [][Next]_vars
=============================================================================
