---------------------------- MODULE VectorClocks ----------------------------
(* Logs whose entries carry vector clocks. A node that a clock lacks counts as 0. *)
EXTENDS Naturals, Sequences, Functions

LOCAL TicksOf(c, node) == IF node \in DOMAIN c THEN c[node] ELSE 0
LOCAL AllTicks(c) ==
  LET sum[Rest \in SUBSET (DOMAIN c)] == IF Rest = {} THEN 0 ELSE LET node == CHOOSE n \in Rest : TRUE IN c[node] + sum[Rest \ {node}]
  IN  sum[DOMAIN c]
LOCAL NotAfter(c, d) == \A node \in DOMAIN c : c[node] <= TicksOf(d, node)

\* No entry's clock is less than or equal to that of an earlier entry.
IsCausalOrder(log, Clock(_)) == \A k \in 1..Len(log) : \A j \in 1..(k - 1) : ~NotAfter(Clock(log[k]), Clock(log[j]))

\* The entries in an order that respects their clocks: by the sum of the clock, then by their place in the log.
CausalOrder(log, Clock(_), Node(_), Nodes(_)) ==
  LET weight == [k \in 1..Len(log) |-> AllTicks(Clock(log[k]))]
      from[Rest \in SUBSET (1..Len(log))] ==
        IF Rest = {} THEN <<>>
        ELSE LET k == CHOOSE k \in Rest : \A j \in Rest : weight[k] < weight[j] \/ (weight[k] = weight[j] /\ k <= j)
             IN  <<log[k]>> \o from[Rest \ {k}]
  IN  from[1..Len(log)]
=============================================================================
