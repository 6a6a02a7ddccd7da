------------------------- MODULE FourGenerals_proof -------------------------
(***************************************************************************)
(* Four generals meet all demands of ManyGenerals_proof despite one        *)
(* traitor. So those demands are not too strong, and its theorem is false  *)
(* for N = 3F + 1.                                                         *)
(*                                                                         *)
(*   synod prove specs/impossibility/FourGenerals_proof.tla                *)
(*                                                                         *)
(* The algorithm is the paper's OM(1). The lieutenants hear the order,     *)
(* tell it to each other, and follow the majority. If all three are loyal, *)
(* they count the same votes. Otherwise the commander is loyal, and two of *)
(* the votes are its order.                                                *)
(***************************************************************************)
EXTENDS Integers, FiniteSetTheorems, NaturalsInduction

Commander(v)  == [round |-> 0, order |-> v]
Lieutenant(p) == [round |-> 0, order |-> "none"]
Say(s, q)     == s.order

\* Any message but "attack" counts as "retreat".
Read(m)           == IF m = "attack" THEN "attack" ELSE "retreat"
Majority(a, b, c) == IF a = b THEN a ELSE c

Step(s, heard) ==
  IF s.round = 0 THEN [round |-> 1, order |-> Read(heard[0])]
  ELSE IF s.round = 1 THEN [round |-> 2, order |-> Majority(Read(heard[1]), Read(heard[2]), Read(heard[3]))]
  ELSE s

Output(s) == IF s.round = 2 THEN s.order ELSE "none"

Four == INSTANCE ManyGenerals_proof WITH N <- 4, F <- 1

USE DEF Four!General, Four!Order, Four!LoyalLieutenants

\* In the first round a loyal lieutenant gets its vote. In the second it counts the votes; a traitor chooses its own.
LEMMA TwoRounds ==
  ASSUME NEW run, NEW T, NEW order \in Four!Order, Four!IsRun(run, T, order), NEW p \in Four!LoyalLieutenants(T)
  PROVE  LET Vote(q, a) == a \in Four!Order /\ (q \notin T => a = Read(run[1][q].order))
         IN  /\ run[0][p].round = 0 /\ run[1][p].round = 1 /\ run[2][p].round = 2
             /\ 0 \notin T => Read(run[1][p].order) = order
             /\ \E a, b, c : Vote(1, a) /\ Vote(2, b) /\ Vote(3, c) /\ run[2][p].order = Majority(a, b, c)
<1>1. run[0][p].round = 0 /\ (0 \notin T => run[0][0].order = order)
  BY DEF Four!IsRun, Four!Start, Commander, Lieutenant
<1>2. PICK first, second : /\ run[0 + 1][p] = Step(run[0][p], Four!Heard(run[0], p, T, first))
                           /\ run[1 + 1][p] = Step(run[1][p], Four!Heard(run[1], p, T, second))
  BY DEF Four!IsRun
<1> QED
  BY <1>1, <1>2 DEF Step, Four!Heard, Say, Read

\* Its state does not change after that, so it decides once.
LEMMA Decision ==
  ASSUME NEW run, NEW T, NEW order \in Four!Order, Four!IsRun(run, T, order), NEW p \in Four!LoyalLieutenants(T)
  PROVE  run[2][p].order \in Four!Order /\ \A v \in Four!Order : Four!Decides(run, p, v) <=> v = run[2][p].order
<1> DEFINE P(n) == n >= 2 => run[n][p] = run[2][p]
<1>1. run[0][p].round = 0 /\ run[1][p].round = 1 /\ run[2][p].round = 2 /\ run[2][p].order \in Four!Order
  BY TwoRounds DEF Majority
<1>2. P(0) /\ \A n \in Nat : P(n) => P(n + 1)
  BY <1>1 DEF Four!IsRun, Step
<1>3. \A n \in Nat : P(n)
  BY <1>2, NatInduction
<1> QED
  BY <1>1, <1>3 DEF Four!Decides, Output

\* All loyal lieutenants reach this outcome, which is the order of a loyal commander.
Outcome(run, T, order) ==
  IF 0 \notin T THEN order ELSE Majority(Read(run[1][1].order), Read(run[1][2].order), Read(run[1][3].order))

LEMMA SameOutcome ==
  ASSUME NEW run, NEW T \in Four!Traitors, NEW order \in Four!Order, Four!IsRun(run, T, order),
         NEW p \in Four!LoyalLieutenants(T)
  PROVE  /\ Outcome(run, T, order) \in Four!Order
         /\ \A v \in Four!Order : Four!Decides(run, p, v) <=> v = Outcome(run, T, order)
<1>1. ASSUME NEW a \in T, NEW b \in T PROVE a = b
  BY IsFiniteSet(T) DEF Four!Traitors
<1>2. run[2][p].order = Outcome(run, T, order)
  BY <1>1, TwoRounds DEF Majority, Outcome
<1> QED
  BY <1>2, Decision

THEOREM Possible == Four!Agreement /\ Four!Validity /\ Four!Termination
  BY SameOutcome DEF Four!Agreement, Four!Validity, Four!Termination, Outcome
=============================================================================
