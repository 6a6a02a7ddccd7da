------------------------- MODULE MultiPaxosUpgraded -------------------------
(***************************************************************************)
(* Multi-Paxos in a store that was upgraded: its nodes first ran the       *)
(* version in earlier/1, and then the present one on the same stable       *)
(* storage.  `synod kv audit` validates such a store against this module.  *)
(*                                                                         *)
(* A message of version 1 is read with nonce 0, and a promise with         *)
(* applied 0.  Then each step of version 1 is a step of MultiPaxos, except *)
(* for the two actions below.  The audit uses them only for events that    *)
(* were recorded before a node's ledger was migrated.                      *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Node, Seat, NoOp, Lifetime

VARIABLES maxBal, votes, chosen, applied, table, snapshot, recovering, nonce,
          status, promised, settled, reported, next, polls, msgs, executed

M == INSTANCE MultiPaxos

ASSUME M!NodeAssumption /\ M!SeatAssumption /\ M!LifetimeAssumption /\ M!NoOpAssumption

\* A promise of version 1 reports every vote from the requested slot on, also
\* in slots that p has applied.  So the candidate need not catch up first.
ReceivePrepareV1(p, m) ==
  /\ m.type = "Prepare"
  /\ m.bal > maxBal[p]
  /\ ~ recovering[p]
  /\ snapshot[p].slot = 0
  /\ maxBal' = [maxBal EXCEPT ![p] = m.bal]
  /\ M!Follow(p)
  /\ M!Send([type |-> "Promise", bal |-> m.bal, node |-> p, applied |-> 0,
             votes |-> {v \in votes[p] : v.slot >= m.from}, nonce |-> m.nonce])
  /\ UNCHANGED <<votes, chosen, applied, table, snapshot, recovering, nonce, executed>>

\* In version 1 no command comes too late.
ApplyV1(p, d) ==
  /\ d.slot = applied[p] + 1
  /\ applied' = [applied EXCEPT ![p] = d.slot]
  /\ IF d.cmd # NoOp /\ d.cmd.seq > M!LastSeq(p, d.cmd.client)
     THEN /\ table' = [table EXCEPT ![p] = [c \in DOMAIN @ \cup {d.cmd.client} |->
                                              IF c = d.cmd.client THEN d.cmd.seq ELSE @[c]]]
          /\ executed' = [executed EXCEPT ![p] = @ \cup {d}]
     ELSE UNCHANGED <<table, executed>>
  /\ UNCHANGED <<maxBal, votes, chosen, snapshot, recovering, nonce,
                 status, promised, settled, reported, next, polls, msgs>>

Init == M!Init

Next ==
  \/ M!Next
  \/ \E p \in Node :
       \/ \E m \in msgs : ReceivePrepareV1(p, m)
       \/ \E d \in chosen[p] : ApplyV1(p, d)
=============================================================================
