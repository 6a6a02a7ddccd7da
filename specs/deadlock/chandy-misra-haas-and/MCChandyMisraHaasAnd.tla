------------------------ MODULE MCChandyMisraHaasAnd ------------------------
(***************************************************************************)
(* Three processes, which ask and answer each other for ever; how many of  *)
(* them look for deadlocks, and how often, is what the models differ in.   *)
(*                                                                         *)
(*   MCChandyMisraHaasAnd.cfg       one of them looks once, safety         *)
(*   MCChandyMisraHaasAndFair.cfg   it looks twice, and learns it          *)
(*   siblings.json                  variants, and what must fail           *)
(***************************************************************************)
EXTENDS ChandyMisraHaasAnd

MCProcess == {"p1", "p2", "p3"}

\* They ask one at a time.
OneAtATime == {{p} : p \in MCProcess}

Once  == 1..1
Twice == 1..2

\* The first asks the second, which asks the third, which asks one of the two: a cycle with
\* the first on it, or without.
EachAsksTheNext ==
  [p \in MCProcess |-> CASE p = "p1" -> {{"p2"}} [] p = "p2" -> {{"p3"}} [] p = "p3" -> {{"p1"}, {"p2"}}]

\* The first asks both others, which ask it.
FirstAsksBoth == [p \in MCProcess |-> IF p = "p1" THEN {{"p2", "p3"}} ELSE {{"p1"}}]

MayAsk == EachAsksTheNext    \* of each process the sets of which it asks one

Some_Request(p, Q) ==
  /\ Q \in MayAsk[p]
  /\ Asks(p, Q, Cardinality(Q))
  /\ UNCHANGED detection

\* synod: accept dead-branch IsAnswered: a process that needs all answers runs only after the last
=============================================================================
