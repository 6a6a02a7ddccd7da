------------------------- MODULE MCGeneralizedMutex -------------------------
(***************************************************************************)
(* Two or three processes, of which each may ask for the critical section  *)
(* under numbers up to a bound, with one structure or with many.           *)
(*                                                                         *)
(*   MCGeneralizedMutex.cfg       two processes, all good structures       *)
(*   MCGeneralizedMutexFair.cfg   two processes: nobody starves            *)
(*   MCGeneralizedMutexBad.cfg    two and more: each bad structure fails   *)
(*   siblings.json                variants, and what must fail             *)
(*                                                                         *)
(* A process that knows the highest number asks no more.  That bounds the  *)
(* model and cuts no run short: whoever has asked goes on.                 *)
(***************************************************************************)
EXTENDS GeneralizedMutex, TLC

CONSTANTS p1, p2, p3

Pair == {p1, p2}
Three == {p1, p2, p3}
RankOfThree == (p1 :> 0) @@ (p2 :> 1) @@ (p3 :> 2)
RankOfPair == (p1 :> 0) @@ (p2 :> 1)

Nobody == {}

UpTo1 == 0..1
UpTo2 == 0..2
UpTo3 == 0..3

\* Every information structure: 9 of two processes, 729 of three.
Every ==
  LET Choices(p) == {<<r, i>> \in (SUBSET Process) \X (SUBSET Process) : p \in i /\ i \subseteq r}
      Each(f, k) == [p \in Process |-> f[p][k]]
      Whole      == UNION {Choices(p) : p \in Process}
  IN  {[requests |-> Each(f, 1), informs |-> Each(f, 2)] :
         f \in {g \in [Process -> Whole] : \A p \in Process : g[p] \in Choices(p)}}

EveryGood == {s \in Every : Good(s)}
EveryBad == {s \in Every : ~ Good(s)}

\* All are asked, nobody is informed: Ricart and Agrawala's algorithm.
AskAll == {[requests |-> [p \in Process |-> Process], informs |-> [p \in Process |-> {p}]]}

\* The triangle: Maekawa's algorithm on the projective plane of order 1.
AskALine ==
  LET Line == (p1 :> {p1, p2}) @@ (p2 :> {p2, p3}) @@ (p3 :> {p3, p1})
  IN  {[requests |-> Line, informs |-> Line]}

\* Everybody asks p3, p1 and p2 ask p2 too, and p1 itself, and they inform all.
Nested ==
  LET Q == (p1 :> {p1, p2, p3}) @@ (p2 :> {p2, p3}) @@ (p3 :> {p3})
  IN  {[requests |-> Q, informs |-> Q]}

\* p1 and p2 have a lock in common; they and p3 ask each other.
Mixed ==
  {[requests |-> [p \in Process |-> Process],
    informs  |-> (p1 :> {p1}) @@ (p2 :> {p1, p2}) @@ (p3 :> {p3})]}

\* Nothing is left to do only when nobody wants anything.
NobodyIsStuck ==
  SomebodyWaits =>
    \E p \in Process :
      \/ ENABLED Enter(p) \/ ENABLED Exit(p) \/ ENABLED YieldOwn(p)
      \/ \E q \in inquiries[p] : ENABLED Yield(p, q)
      \/ \E q \in Process : Arriving(chan, q, p) # {}

-----------------------------------------------------------------------------
(***************************************************************************)
(* THE THEOREM, OTHER DIRECTION.  Of each bad structure somebody has to    *)
(* say a run in which two are inside.  There are two processes i and j     *)
(* whose inform sets are disjoint, and i does not ask j.  First j asks;    *)
(* its requests arrive where they will not be noted.  Then i asks, gets    *)
(* all its grants and enters: those of its locks that j asks have let j    *)
(* pass before, and j's own have noted nobody yet.  At last the rest of    *)
(* j's requests arrive: j's locks let i pass, and are free.                *)
(***************************************************************************)
Deceived ==
  CHOOSE ij \in Process \X Process :
    /\ ij[1] # ij[2]
    /\ informs[ij[1]] \cap informs[ij[2]] = {}
    /\ ij[2] \notin requests[ij[1]]

Staged ==
  LET i == Deceived[1]
      j == Deceived[2]
  IN  \/ mode[j] = "idle" /\ highest[j] = 0 /\ Request(j, 1)
      \/ /\ mode[i] = "idle" /\ mode[j] # "idle"
         /\ \A a \in requests[j] \ informs[j] : \A m \in UnderWay(chan, j, a) : m.type # "Request"
         /\ Request(i, highest[i] + 1)
      \/ \E p, q \in Process : \E m \in Arriving(chan, q, p) :
           /\ m.type = "Request" /\ q = j /\ p \in informs[j] => mode[i] = "critical"
           /\ Receive(p, q, m)
      \/ Enter(i)
      \/ Enter(j)

StagedSpec == Init /\ [][Staged]_vars /\ WF_vars(Staged)

TwoAreInside == <>(~ MutualExclusion)

\* synod: accept dead-action Yield: in the quick models, only obliging processes get an Inquire
\* synod: accept dead-branch ReceiveInquire `/\ chan' = c /\ UNCHANGED <<grants, inquiries>>`: in the quick models, each Inquire is obeyed at once
\* synod: accept dead-branch ReceiveInquire `/\ inquiries' = [inquiries EXCEPT ![p] = @ \cup {q}] /\ chan' = c /\ U ... 525fd1e3`: in the quick models, each Inquire is obeyed at once
\* synod: accept dead-branch ReceiveRequest `Sent(c, p, noted[p].process, [type |-> "Inquire"])`: the quick models of StarvationFreedom do not reach it
\* synod: accept dead-branch Request `/\ queue' = [queue EXCEPT ![p] = @ \cup {a}] /\ chan' = c /\ UNCHANGED ... e22cdfcc`: the quick models of TwoAreInside do not reach it
\* synod: accept dead-branch ReceiveRequest `/\ queue' = [queue EXCEPT ![p] = @ \cup {a}] /\ IF Precedes(a, noted[p ... 3b7c6853`: the quick models of TwoAreInside do not reach it
=============================================================================
