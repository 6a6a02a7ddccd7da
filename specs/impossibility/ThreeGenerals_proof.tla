------------------------- MODULE ThreeGenerals_proof ------------------------
(***************************************************************************)
(* Three generals with oral messages cannot tolerate one traitor, whatever *)
(* their deterministic algorithm and however many rounds it takes.         *)
(*                                                                         *)
(*   synod prove specs/impossibility/ThreeGenerals_proof.tla               *)
(*                                                                         *)
(* Source: Leslie Lamport, Robert Shostak and Marshall Pease, The          *)
(* Byzantine Generals Problem, ACM Transactions on Programming Languages   *)
(* and Systems 4(3), July 1982.                                            *)
(*                                                                         *)
(* SYSTEM MODEL. A commander has an order, and two lieutenants must each   *)
(* decide on one. In each round every general sends a message to both      *)
(* others, and all messages arrive. Silence is just another message. The   *)
(* receiver knows the sender, but nothing is signed: a traitor can say     *)
(* anything.                                                               *)
(*                                                                         *)
(* ThreeGeneralsExamples_proof shows that any two of the three demands can *)
(* be met. ManyGenerals_proof extends the result to 3f generals.           *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
  Commander(_),   \* Commander(v): the first state of the commander with order v
  Lieutenant(_),  \* Lieutenant(p): the first state of lieutenant p
  Say(_, _),      \* Say(s, q): what a general in state s sends to general q
  Step(_, _, _),  \* Step(s, x, y): its next state, if it hears x from its left, y from its right
  Output(_)       \* Output(s): the decision in state s; not an order if there is none

Order == {"attack", "retreat"}

\* The generals stand in a circle. General 0 is the commander.
General  == {0, 1, 2}
Left(p)  == IF p = 0 THEN 2 ELSE p - 1
Right(p) == IF p = 2 THEN 0 ELSE p + 1

\* The next state of a loyal general p, if the generals are in the states s and the
\* traitor tells p the given lie.
NextState(s, p, traitor, lie) ==
  LET From(q) == IF q = traitor THEN lie ELSE Say(s[q], p)
  IN  Step(s[p], From(Left(p)), From(Right(p)))

\* run[n][p] is the state of general p after n rounds. The loyal generals follow the
\* algorithm. In each round the traitor tells each of them what it likes, which may
\* be what a loyal general would say.
IsRun(run, traitor, order) ==
  \A p \in General \ {traitor} :
    /\ run[0][p] = IF p = 0 THEN Commander(order) ELSE Lieutenant(p)
    /\ \A n \in Nat : \E lie : run[n + 1][p] = NextState(run[n], p, traitor, lie)

Decides(run, p, v) == \E n \in Nat : Output(run[n][p]) = v

\* Each loyal lieutenant decides.
Termination ==
  \A run : \A traitor \in General, order \in Order : IsRun(run, traitor, order) =>
    \A p \in {1, 2} \ {traitor} : \E v \in Order : Decides(run, p, v)

\* The paper's IC1: if both lieutenants are loyal, they do not decide differently.
Agreement ==
  \A run : \A order \in Order : IsRun(run, 0, order) =>
    \A v, w \in Order : Decides(run, 1, v) /\ Decides(run, 2, w) => v = w

\* IC2: if the commander is loyal, a loyal lieutenant decides nothing but its order.
Validity ==
  \A run : \A traitor \in {1, 2}, order \in Order : IsRun(run, traitor, order) =>
    \A p \in {1, 2} \ {traitor}, v \in Order : Decides(run, p, v) => v = order

-----------------------------------------------------------------------------
(***************************************************************************)
(* THE PROOF. Connect four loyal generals wrongly, in a line with a        *)
(* commander at each end:                                                  *)
(*                                                                         *)
(*      attacker ------ first ------ second ------ retreater               *)
(*      commander    lieutenant 1  lieutenant 2    commander               *)
(*                                                                         *)
(* Each commander hears only silence from the far lieutenant. To any two   *)
(* neighbours, this looks like a run of three generals in which the third  *)
(* is a traitor. So the first lieutenant must attack, the second must      *)
(* retreat, and yet they must agree.                                       *)
(***************************************************************************)
LineStart == [attacker |-> Commander("attack"), first |-> Lieutenant(1),
              second |-> Lieutenant(2), retreater |-> Commander("retreat")]

LineRound(s) == [attacker  |-> Step(s.attacker, "silence", Say(s.first, 0)),
                 first     |-> Step(s.first, Say(s.attacker, 1), Say(s.second, 1)),
                 second    |-> Step(s.second, Say(s.first, 2), Say(s.retreater, 2)),
                 retreater |-> Step(s.retreater, Say(s.second, 0), "silence")]

line[n \in Nat] == IF n = 0 THEN LineStart ELSE LineRound(line[n - 1])

\* The two lieutenants with one of the commanders.
View(commander) ==
  [n \in Nat |-> [p \in General |->
     IF p = 0 THEN line[n][commander] ELSE IF p = 1 THEN line[n].first ELSE line[n].second]]

LEMMA ViewsAreRuns == /\ IsRun(View("attacker"), 2, "attack")
                      /\ IsRun(View("retreater"), 1, "retreat")
                      /\ IsRun(View("attacker"), 0, "attack")
<1> DEFINE A == View("attacker")
           R == View("retreater")
           Hears(run, n, p, traitor, lie) == run[n + 1][p] = NextState(run[n], p, traitor, lie)
<1>1. line[0] = LineStart /\ \A n \in Nat : line[n + 1] = LineRound(line[n])
  BY DEF line
<1>2. /\ A[0][0] = Commander("attack") /\ A[0][1] = Lieutenant(1) /\ A[0][2] = Lieutenant(2)
      /\ R[0][0] = Commander("retreat") /\ R[0][2] = Lieutenant(2)
  BY <1>1 DEF View, General, LineStart
\* Lieutenant 2, as the traitor, pretends that it was ordered to retreat.
<1>3. \A n \in Nat : Hears(A, n, 0, 2, "silence") /\ Hears(A, n, 1, 2, Say(line[n].second, 1))
  BY <1>1 DEF View, General, NextState, Left, Right, LineRound
\* Lieutenant 1 pretends that it was ordered to attack.
<1>4. \A n \in Nat : Hears(R, n, 0, 1, "silence") /\ Hears(R, n, 2, 1, Say(line[n].first, 2))
  BY <1>1 DEF View, General, NextState, Left, Right, LineRound
\* The commander plays the attacker to one lieutenant and the retreater to the other.
<1>5. \A n \in Nat : /\ Hears(A, n, 1, 0, Say(line[n].attacker, 1))
                     /\ Hears(A, n, 2, 0, Say(line[n].retreater, 2))
  BY <1>1 DEF View, General, NextState, Left, Right, LineRound
<1> QED
  BY <1>2, <1>3, <1>4, <1>5 DEF IsRun, General

THEOREM Impossible == ~ (Agreement /\ Validity /\ Termination)
<1> SUFFICES ASSUME Agreement, Validity, Termination PROVE FALSE
  OBVIOUS
<1>1. Decides(View("attacker"), 1, "attack")
  BY ViewsAreRuns DEF Validity, Termination, General, Order
<1>2. Decides(View("retreater"), 2, "retreat")
  BY ViewsAreRuns DEF Validity, Termination, General, Order
\* The second lieutenant has the same states in both views.
<1>3. Decides(View("attacker"), 2, "retreat")
  BY <1>2 DEF Decides, View, General
<1> QED
  BY <1>1, <1>3, ViewsAreRuns DEF Agreement, Order
=============================================================================
