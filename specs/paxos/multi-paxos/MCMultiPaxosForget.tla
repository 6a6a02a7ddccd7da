------------------------- MODULE MCMultiPaxosForget -------------------------
(***************************************************************************)
(* A node loses its stable storage and comes back.  One slot.  The models  *)
(* are in siblings.json, and so are the ways to come back by which         *)
(* something chosen is lost.                                               *)
(***************************************************************************)
EXTENDS MCMultiPaxosBroken

\* Ballot b is p1's if b % 3 = 0, p2's if it is 1, p3's if it is 2.
P1AndP3     == {0, 2}
OneOfEach   == {0, 1, 2}
P3Alone     == {2}

OneLoss     == {0, 1}

\* p3 forgets, and nobody else.
P3Forgets == FirstIsC1 /\ nonce[p1] = 0 /\ nonce[p2] = 0

\* Violated by a node that has forgotten and comes back, and by whose vote
\* something is chosen.
NeverBack == \A p \in Node : nonce[p] # 0 /\ ~ recovering[p] => chosen[p] = {}

-----------------------------------------------------------------------------
(***************************************************************************)
(* Five nodes.  p2 is the candidate of ballot 6, which p1 and p5 have      *)
(* promised; but p5 has lost its storage since, and asks for ballot 4,     *)
(* which p1 had promised before ballot 6, p3 and p4 after the loss: three  *)
(* of the other four.                                                      *)
(***************************************************************************)
p4 == "p4"
p5 == "p5"

FiveNodes   == {p1, p2, p3, p4, p5}
FiveSeats   == p1 :> 0 @@ p2 :> 1 @@ p3 :> 2 @@ p4 :> 3 @@ p5 :> 4
FourAndSix  == {4, 6}

AfterALoss ==
  /\ maxBal   = (p1 :> 6 @@ p2 :> 6 @@ p3 :> 4 @@ p4 :> 4 @@ p5 :> 4)
  /\ votes    = [p \in Node |-> {}]
  /\ chosen   = [p \in Node |-> {}]
  /\ applied  = [p \in Node |-> 0]
  /\ table    = [p \in Node |-> Nothing]
  /\ snapshot = [p \in Node |-> NoSnapshot]
  /\ recovering = [p \in Node |-> p = p5]
  /\ nonce    = [p \in Node |-> IF p = p5 THEN 1 ELSE 0]
  /\ status   = [p \in Node |-> IF p \in {p2, p5} THEN "candidate" ELSE "follower"]
  /\ promised = [p \in Node |-> IF p = p2 THEN {p2, p5}
                               ELSE IF p = p5 THEN {p1, p3, p4} ELSE {}]
  /\ settled  = [p \in Node |-> 0]
  /\ reported = [p \in Node |-> {}]
  /\ next     = [p \in Node |-> 0]
  /\ polls    = [p \in Node |-> Nothing]
  /\ msgs     = {[type |-> "Prepare", bal |-> 6, from |-> 1, nonce |-> 0],
                 [type |-> "Prepare", bal |-> 4, from |-> 1, nonce |-> 1],
                 [type |-> "Promise", bal |-> 6, node |-> p1, applied |-> 0, votes |-> {}, nonce |-> 0]}
  /\ executed = [p \in Node |-> {}]

LossSpec == AfterALoss /\ [][Next]_vars

\* Each leader has a command of its own, and nobody forgets any more.
EachItsOwn ==
  /\ OneSlot
  /\ nonce[p5] = 1 /\ \A p \in Node \ {p5} : nonce[p] = 0
  /\ \A p \in Node : \A v \in votes[p] : v.cmd = IF v.bal = 4 THEN c1 ELSE c2

-----------------------------------------------------------------------------
\* A node that has lost its storage takes part at once, as a new one would.
votesAtOnceAfterALoss_Forget(p, n) ==
  /\ n > nonce[p]
  /\ maxBal'   = [maxBal EXCEPT ![p] = NoBallot]
  /\ votes'    = [votes EXCEPT ![p] = {}]
  /\ chosen'   = [chosen EXCEPT ![p] = {}]
  /\ applied'  = [applied EXCEPT ![p] = 0]
  /\ table'    = [table EXCEPT ![p] = Nothing]
  /\ snapshot' = [snapshot EXCEPT ![p] = NoSnapshot]
  /\ nonce'    = [nonce EXCEPT ![p] = n]
  /\ executed' = [executed EXCEPT ![p] = {}]
  /\ Follow(p)
  /\ UNCHANGED <<recovering, msgs>>

\* It comes back with the promises of a majority that it is not one of.
asksAMajority_Enough(p) == Majority

\* It takes promises that its lost self has asked for.
takesAnswersToItsLostSelf_ReceivePromise(p, m) ==
  /\ m.type = "Promise"
  /\ m.bal = maxBal[p]
  /\ status[p] = "candidate"
  /\ promised' = [promised EXCEPT ![p] = @ \cup {m.node}]
  /\ settled'  = [settled EXCEPT ![p] = Max({@, m.applied})]
  /\ reported' = [reported EXCEPT ![p] = @ \cup m.votes]
  /\ UNCHANGED <<stable, status, next, polls, msgs, executed>>

\* A single node, which is a majority but has nobody to recover from.  Its commands are late
\* after one slot.
OneNode       == {p1}
OneSeat       == p1 :> 0
ShortLifetime == 1
=============================================================================
