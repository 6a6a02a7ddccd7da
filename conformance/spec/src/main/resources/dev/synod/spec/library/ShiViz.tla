------------------------------- MODULE ShiViz -------------------------------
(* The process and the step counts of each state of a PlusCal counterexample, for the Toolbox's trace explorer. *)
LOCAL INSTANCE Naturals
LOCAL INSTANCE FiniteSets
LOCAL INSTANCE Json
INSTANCE Toolbox

\* The process whose pc has changed last, up to a position of the counterexample.
LOCAL Mover(position) ==
  LET moves == {k \in 2..position : _TETrace[k].pc # _TETrace[k - 1].pc}
      last == CHOOSE k \in moves : \A other \in moves : other <= k
  IN  IF moves = {} THEN "--" ELSE CHOOSE who \in DOMAIN _TETrace[last - 1].pc : _TETrace[last].pc[who] # _TETrace[last - 1].pc[who]

Host == Mover(_TEPosition)
Clock == ToJsonObject([who \in DOMAIN _TETrace[1].pc |-> Cardinality({k \in 2.._TEPosition : Mover(k) = who})])
=============================================================================
