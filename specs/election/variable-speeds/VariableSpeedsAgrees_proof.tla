--------------------- MODULE VariableSpeedsAgrees_proof ---------------------
(***************************************************************************)
(* A node learns only the identity of a node that is elected. Only a node  *)
(* that wins announces itself. It stays elected, because every token       *)
(* carries the identity of a node, and none is smaller than its own.       *)
(***************************************************************************)
EXTENDS VariableSpeeds_proof, RoundNews_proof

News(I, W) == [type : {"Token"}, id : I] \cup [type : {"Leader"}, id : W]

Truthful ==
  /\ KnowsWinners /\ IsRingNetwork(net, Node, Succ, News(Identity, Winners))
  /\ \A p \in Node : least[p] \in Identity

LEMMA Telling == ASSUME Inv, Truthful, NEW p \in Node, Step(p) PROVE Truthful'
<1> USE DEF Truthful
<1>1. PICK received \in Arriving(net, p) : Carry(p, received) \/ Win(p, received) \/ ReceiveLeader(p, received)
  BY DEF Step
<1>2. Heard(received) \subseteq News(Identity, Winners)
  BY Cycle, NewsReceived DEF Heard
<1> DEFINE smaller == {m.id : m \in {m \in Heard(received) : m.id < least[p]}}
           token   == IF smaller = {} THEN least[p] ELSE CHOOSE i \in smaller : TRUE
<1>3. smaller \subseteq Identity /\ (status[p] = "elected" => smaller = {})
  <2>1. \A m \in Heard(received) : \E x \in Node : m.id = id[x]
    BY <1>2 DEF News, Identity, Winners
  <2> QED
    BY <2>1 DEF Identity, Inv, Identities, Nodes, Unbeaten
<1>4. Carry(p, received) =>
        /\ least' = [least EXCEPT ![p] = token] /\ UNCHANGED <<id, leader>>
        /\ status' = [status EXCEPT ![p] = IF smaller = {} THEN @ ELSE "passive"]
        /\ \E Q \in SUBSET {Succ[p]} : net' = Sent(Received(net, p), p, [r \in Q |-> Token(token)])
  BY DEF Carry
<1> HIDE DEF smaller
<1>5. token \in Identity
  BY <1>3
<1> HIDE DEF token
<1>6. StaysElected /\ Identity' = Identity /\ \A x \in Node : least'[x] \in Identity
  <2>1. StaysElected /\ \A x \in Node : least'[x] \in Identity
    BY <1>1, <1>3, <1>4, <1>5 DEF StaysElected, KnowsWinners, Win, ReceiveLeader, Inv, Nodes
  <2> QED
    BY <2>1 DEF StaysElected, Identity
<1>7. PICK W : W = Winners' /\ Covers(W) /\ News(Identity, Winners) \subseteq News(Identity, W)
  BY <1>6, WinnersGrow DEF Covers, News
<1> DEFINE Passes(said) == /\ net' = Sent(Received(net, p), p, said)
                           /\ \A q \in DOMAIN said : q = Succ[p] /\ said[q] \in News(Identity, W)
<1>8. LearnsOnly(W) /\ \E said : Passes(said)
  BY <1>1, <1>2, <1>4, <1>5, <1>7 DEF Win, ReceiveLeader, Token, Leader, News, Covers, LearnsOnly, KnowsWinners
<1>9. IsRingNetwork(net', Node, Succ, News(Identity, W))
  BY <1>7, <1>8, NewsSent
<1> QED
  BY <1>6, <1>7, <1>8, <1>9, StillKnows

LEMMA StaysTruthful == Inv /\ Truthful /\ [Next]_vars => Truthful'
  BY Telling DEF Next, vars, Truthful, KnowsWinners, Winners, Identity

LEMMA AlwaysTruthful == Spec => []Truthful
<1>1. Init => Truthful
  BY QueueAtFirst DEF Init, Truthful, KnowsWinners, Identity
<1> QED
  BY <1>1, AlwaysInv, StaysTruthful, PTL DEF Spec

THEOREM LearnedIsElected == Spec => []Agreement
  BY AlwaysTruthful, KnowingAgrees, PTL DEF Truthful
=============================================================================
