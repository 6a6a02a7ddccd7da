------------------------ MODULE TarryTerminates_proof -----------------------
(***************************************************************************)
(* Once the root has started, it will be done, in any finite connected     *)
(* graph.                                                                  *)
(*                                                                         *)
(*   synod prove specs/traversal/tarry/TarryTerminates_proof.tla           *)
(*                                                                         *)
(* TarryTree_proof shows that the token uses no channel twice. Count two   *)
(* steps for each unused channel, one to send the token and one to receive *)
(* it. Every step lowers that count, and some step is enabled until the    *)
(* root is done.                                                           *)
(***************************************************************************)
EXTENDS TarryTree_proof, Liveness_proof

Move == \E p \in Node : Proceed(p)

Unused(U) == Cardinality((Node \X Node) \ U)
StepsLeft(U, t) == 2 * Unused(U) + (IF status[t] = "waiting" THEN 2 ELSE IF status[t] = "holding" THEN 1 ELSE 0)

\* The traversal has begun, and ends in fewer than n steps.
Within(n) ==
  Seen(Root) /\ \E U \in SUBSET (Node \X Node), s, t \in Node : Holds(U, s, t) /\ StepsLeft(U, t) < n

LEMMA Counting ==
  ASSUME NEW U
  PROVE  Unused(U) \in Nat /\ \A e \in (Node \X Node) \ U : Unused(U \cup {e}) = Unused(U) - 1
<1>1. IsFiniteSet((Node \X Node) \ U)
  BY FinitelyManyNodes, FS_Product, FS_Difference
<1>2. \A e : (Node \X Node) \ (U \cup {e}) = ((Node \X Node) \ U) \ {e}
  OBVIOUS
<1> QED
  BY <1>1, <1>2, FS_CardinalityType, FS_RemoveElement DEF Unused

LEMMA OneStepLess == ASSUME NEW n \in Nat PROVE FairSpec => (Within(n + 1) ~> (Over \/ Within(n)))
<1>1. Within(n + 1) /\ Move => Within(n)'
  <2> SUFFICES ASSUME NEW U \in SUBSET (Node \X Node), NEW s \in Node, NEW t \in Node, Holds(U, s, t),
                      StepsLeft(U, t) < n + 1, NEW p \in Node, Proceed(p)
               PROVE  Within(n)'
    BY DEF Within, Move
  <2>1. \A r \in Node : <<t, r>> \notin U => Unused(U \cup {<<t, r>>}) = Unused(U) - 1
    BY Counting
  <2>2. Unused(U) \in Nat
    BY Counting
  <2> QED
    BY <2>1, <2>2, Proceeding DEF Within, StepsLeft
<1>2. Within(n + 1) /\ [Next]_vars => Within(n + 1)' \/ Within(n)'
  <2>1. Within(n + 1) /\ UNCHANGED vars => Within(n + 1)'
    BY Stuttering DEF Within, StepsLeft, Seen, vars
  <2> QED
    BY <1>1, <2>1, Within(n + 1) => Seen(Root) DEF Within, Next, Move, Start, Begins, Seen
<1>3. Within(n + 1) /\ ~ Over => ENABLED <<Move>>_vars
  <2> SUFFICES ASSUME NEW U, NEW s \in Node, NEW t \in Node, Holds(U, s, t), Seen(Root), ~ Over
               PROVE  ENABLED <<Move>>_vars
    BY DEF Within
  <2>1. /\ status \in [Node -> STRING]
        /\ status[t] = "holding" \/ (status[t] = "waiting" /\ Token \in Arriving(chan, s, t))
    BY CountType DEF Holds, Tour, Types, Over, Pending, One
  <2>2. ENABLED (Proceed(t) /\ status'[t] # status[t])
    BY <2>1, ExpandENABLED DEF Proceed, ReceiveToken, Takes, PassToken, Passes, ReturnToken, Returns
  <2>3. Proceed(t) /\ status'[t] # status[t] => <<Move>>_vars
    BY DEF Move, vars
  <2> QED
    BY <2>2, <2>3, ENABLEDaxioms
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF FairSpec, Spec, Fairness, Move

THEOREM Terminates == FairSpec => Completion
<1>1. \A U, t : StepsLeft(U, t) \in Nat
  BY Counting DEF StepsLeft
<1>2. Inv /\ Visited # {} => \E n \in Nat : Within(n)
  <2> HAVE Inv /\ Visited # {}
  <2>1. PICK U \in SUBSET (Node \X Node), s, t \in Node : Holds(U, s, t)
    BY DEF Inv
  <2>2. Seen(Root)
    BY <2>1 DEF Holds, Tour, Types, Visited, Seen
  <2>3. Within(StepsLeft(U, t) + 1)
    BY <1>1, <2>1, <2>2 DEF Within
  <2> QED
    BY <1>1, <2>3
<1>3. Within(0) ~> Over
  <2>1. ~ Within(0)
    BY <1>1 DEF Within
  <2> QED
    BY <2>1, PTL
<1>4. FairSpec => ((\E n \in Nat : Within(n)) ~> Over)
  BY <1>3, OneStepLess, CountDown
<1> QED
  BY <1>2, <1>4, AlwaysInv, PTL DEF FairSpec, Completion
=============================================================================
