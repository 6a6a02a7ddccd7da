------------------------- MODULE PaxosInSteps_proof -------------------------
(***************************************************************************)
(* The invariant of Paxos_proof is inductive, step by step.                *)
(*                                                                         *)
(*   synod prove specs/paxos/paxos/PaxosInSteps_proof.tla                  *)
(*                                                                         *)
(* Only one case needs an argument: that the action Accept preserves the   *)
(* conjunct Safe. That is the theorem AcceptIsSafe of ThreeCases_proof.    *)
(* The rest is bookkeeping.                                                *)
(***************************************************************************)
EXTENDS ThreeCases_proof

Types ==
  /\ round \in [Node -> Int] /\ phase \in [Node -> {"idle", "preparing", "accepting"}]
  /\ maxBal \in [Node -> Int] /\ vBal \in [Node -> Int] /\ Acceptor \subseteq Node /\ Proposer \subseteq Node
  /\ DOMAIN promises = Node /\ DOMAIN vVal = Node /\ DOMAIN value = Node /\ DOMAIN tally = Node /\ DOMAIN learned = Node

Shapes ==
  \A m \in msgs :
    /\ m.type \in {"Prepare", "Promise", "Accept"} => m.n \in Numbers /\ m.n \in Nat
    /\ m.type \in {"Accept", "Learned"} => m.val \in Value
    /\ m.type = "Promise" => m.report \in Report /\ m.report.acc \in Acceptor
    /\ m.type = "Accept" => Proposed(m.n, m.val)
    /\ m.type = "Accepted" => /\ m.acceptance \in Acceptance /\ m.acceptance.n \in Nat
                              /\ Accepted(m.acceptance.acc, m.acceptance.n, m.acceptance.val)

LEMMA Typed == Invariant => Types
  BY NaturalNumbers, RoleAssumption DEF Invariant, TypeOK, Types, NoRound, NoNumber

LEMMA Shaped == Invariant => Shapes
<1> SUFFICES ASSUME msgs \subseteq Message PROVE Shapes
  BY DEF Invariant, TypeOK
<1> QED
  BY NaturalNumbers DEF Shapes, Message, Report, Acceptance, Proposed, Accepted

LEMMA Preserved == ASSUME Invariant PROVE [Next]_vars => Invariant'
<1>0. SUFFICES ASSUME [Next]_vars PROVE Invariant'
  OBVIOUS
<1> /\ Types /\ Shapes /\ TypeOK /\ LatestVotes /\ AcceptedWasProposed /\ OneValuePerBallot /\ PromisesAreTrue
    /\ PromisesHaveAHighest /\ BusyProposers /\ PromisesStayTrue /\ OwnRounds /\ Accepting /\ MajoritiesPromised
    /\ Safe /\ Tallies /\ Learned
  BY Typed, Shaped DEF Invariant
<1> USE DEF Types, NoNumber, Next, vars, acceptor, proposer, learner, Send, Prepare, ReceivePromise, Accept, Retransmit,
      ReceiveNack, ReceivePrepare, RefusePrepare, ReceiveAccept, RefuseAccept, ReceiveQuery, ReceiveAccepted, Learn, Ask,
      AnswerQuery, ReceiveLearned, Crash
<1>1. /\ \A p \in Node : phase[p] = "accepting" => [type |-> "Accept", n |-> Current(p), val |-> value[p]] \in msgs
      /\ \A a \in Acceptor : vBal[a] # NoNumber =>
           [type |-> "Accepted", acceptance |-> [acc |-> a, n |-> vBal[a], val |-> vVal[a]]] \in msgs
  BY DEF Accepting, Proposed, LatestVotes, Accepted
<1>2. msgs \subseteq msgs' /\ \A a \in Acceptor : maxBal'[a] \in Int /\ maxBal'[a] >= maxBal[a]
  BY <1>0 DEF Shapes
\* Where new proposals and votes come from.
<1>3. \A m \in msgs' \ msgs : m.type = "Accept" =>
        msgs' = msgs \cup {m} /\ \E p \in Node : m.n = Current(p) /\ Accept(p, m.val)
  BY <1>0, <1>1
<1>4. \A m \in msgs' \ msgs : m.type = "Accepted" =>
        m.acceptance.n \in Nat /\ m.acceptance.n >= maxBal[m.acceptance.acc] /\ Proposed(m.acceptance.n, m.acceptance.val)
  BY <1>0, <1>1 DEF Shapes
<1>5. \A p \in Node : phase[p] # "idle" => p \in Proposer /\ round[p] \in Nat /\ Current(p) \in Numbers /\ Current(p) \in Nat
  BY Proposing, NaturalNumbers
<1>6. \A p \in Node : \A r \in promises[p] : r.acc \in Acceptor /\ r.vBal \in Int
  BY NaturalNumbers DEF TypeOK, Report
<1>7. \A r, n : r.acc \in Acceptor /\ n \in Nat /\ IsLatest(r, n) => IsLatest(r, n)'
  BY <1>2, <1>4 DEF IsLatest, Accepted
<1>8. TypeOK'
  <2>1. /\ \A p \in Proposer, r \in Nat : Number(p, r) \in Numbers
        /\ \A t \in Acceptance : t.val \in Value
    BY DEF Numbers, Acceptance
  <2>2. msgs' \subseteq Message
    BY <1>0, <1>1, <1>5, <2>1 DEF TypeOK, Shapes, Message, Report, Acceptance
  <2> QED
    BY <1>0, <2>1, <2>2 DEF TypeOK, Shapes
<1>9. LatestVotes'
  <2>1. \A m \in msgs : (m.type \in {"Prepare", "Accept"} => m.n \in Nat) /\ (m.type = "Accepted" => m.acceptance.n \in Nat)
    BY DEF Shapes
  <2> QED
    BY <1>0, <2>1 DEF LatestVotes, Accepted
<1>10. AcceptedWasProposed'
  BY <1>2, <1>4 DEF AcceptedWasProposed, Proposed
<1>11. \A p \in Node, m \in msgs : phase[p] = "preparing" /\ m.type = "Accept" => m.n # Current(p)
  BY <1>5 DEF OwnRounds, Current
<1>12. OneValuePerBallot'
  BY <1>3, <1>11 DEF OneValuePerBallot
<1>13. PromisesAreTrue'
  <2>1. \A m \in msgs' \ msgs : m.type = "Promise" =>
          /\ msgs' = msgs \cup {m} /\ m.n \in Nat
          /\ \E a \in Acceptor : m.report = [acc |-> a, vBal |-> vBal[a], vVal |-> vVal[a]] /\ m.n > vBal[a] /\ maxBal'[a] = m.n
    BY <1>0 DEF Shapes
  <2>2. \A m \in msgs' \ msgs : m.type = "Promise" => IsLatest(m.report, m.n)'
    BY <2>1 DEF IsLatest, LatestVotes, Accepted
  <2> QED
    BY <1>7, <2>2 DEF PromisesAreTrue, Shapes
<1>14. \A p \in Node :
         \/ promises'[p] = {}
         \/ /\ Current(p)' = Current(p) /\ phase'[p] = phase[p]
            /\ \/ promises'[p] = promises[p]
               \/ \E m \in msgs : m.type = "Promise" /\ m.n = Current(p) /\ promises'[p] = promises[p] \cup {m.report}
  BY <1>0 DEF Current
<1>15. PromisesHaveAHighest'
  <2>1. ASSUME NEW R, NEW r, HasHighest(R), \A s \in R \cup {r} : s.vBal \in Int PROVE HasHighest(R \cup {r})
    BY <2>1 DEF HasHighest
  <2>2. HasHighest({}) /\ \A m \in msgs : m.type = "Promise" => m.report.vBal \in Int
    BY NaturalNumbers DEF HasHighest, Shapes, Report
  <2> QED
    BY <1>6, <1>14, <2>1, <2>2 DEF PromisesHaveAHighest
<1>16. PromisesStayTrue'
  BY <1>5, <1>6, <1>7, <1>14 DEF PromisesStayTrue, PromisesAreTrue, Shapes
<1>17. BusyProposers' /\ Accepting'
  BY <1>0 DEF BusyProposers, Accepting, Proposed, Current
<1>18. OwnRounds'
  <2>1. \A p \in Node : /\ round'[p] \in Int /\ round'[p] >= round[p]
                        /\ phase'[p] = "preparing" => phase[p] = "preparing" \/ round'[p] > round[p]
    BY <1>0
  <2> QED
    BY <1>3, <1>5, <2>1, NumbersDiffer DEF OwnRounds, NumbersAreUnique, Current
<1>19. \A Q \in Majority : Q \subseteq Acceptor
  BY DEF Majority, Majorities
<1>20. MajoritiesPromised'
  <2>1. \A m \in msgs' \ msgs : m.type = "Accept" => \E Q \in Majority : \A a \in Q : maxBal'[a] >= m.n
    BY <1>3 DEF PromisesStayTrue, IsLatest
  <2> QED
    BY <1>2, <1>19, <2>1 DEF MajoritiesPromised, Shapes
<1>21. Safe'
  <2> SUFFICES ASSUME NEW m \in msgs', NEW k \in msgs', m.type = "Accept", k.type = "Accept", k.n < m.n, k.val # m.val
               PROVE  CannotBeChosen(k.n, k.val)'
    BY DEF Safe, CannotBeChosen
  <2>1. k.n \in Nat /\ m.n \in Nat /\ (m \in msgs \/ k \in msgs)
    BY <1>3, <1>5 DEF Shapes
  <2>2. m \in msgs /\ k \in msgs => CannotBeChosen(k.n, k.val)
    BY DEF Safe, CannotBeChosen
  \* The later proposal is new: the three cases.
  <2>3. m \notin msgs => CannotBeChosen(k.n, k.val)
    <3> HIDE DEF Accept
    <3> QED
      BY <1>3, <2>1, AcceptIsSafe DEF Shapes
  \* The earlier one is new: nobody has accepted it, and a majority has promised not to.
  <2>4. ASSUME k \notin msgs PROVE CannotBeChosen(k.n, k.val)
    <3>1. \A a : ~ Accepted(a, k.n, k.val)
      BY <1>3, <1>11, <2>4 DEF AcceptedWasProposed, Accepted, Proposed
    <3>2. PICK P \in Majority : \A a \in P : maxBal[a] >= m.n
      BY <2>1, <2>4 DEF MajoritiesPromised
    <3> QED
      BY <2>1, <3>1, <3>2, MajoritiesMeet DEF CannotBeChosen
  <2>5. CannotBeChosen(k.n, k.val) => CannotBeChosen(k.n, k.val)'
    BY <1>2, <1>4, <1>19, <2>1 DEF CannotBeChosen, Accepted
  <2> QED
    BY <2>2, <2>3, <2>4, <2>5
<1>22. \A a, n, v : Accepted(a, n, v) => Accepted(a, n, v)'
  BY <1>2 DEF Accepted
<1>23. Tallies'
  BY <1>0, <1>22 DEF Tallies, Shapes
<1>24. Learned'
  <2>1. \A v : IsChosen(v) => IsChosen(v)'
    BY <1>2, <1>22 DEF IsChosen
  <2>2. ASSUME NEW p \in Node, NEW t \in tally[p], Learn(p, t) PROVE IsChosen(t.val)
    <3>1. t \in Acceptance /\ Proposed(t.n, t.val)
      BY InvariantGivesFacts DEF TypeOK, Tallies, Facts
    <3>2. \E Q \in Majority : \A a \in Q : Accepted(a, t.n, t.val)
      BY <2>2, <3>1 DEF Tallies, Acceptance
    <3> QED
      BY <3>1, <3>2 DEF IsChosen, Proposed
  <2> QED
    BY <1>0, <2>1, <2>2 DEF Learned
<1> QED
  BY <1>8, <1>9, <1>10, <1>12, <1>13, <1>15, <1>16, <1>17, <1>18, <1>20, <1>21, <1>23, <1>24 DEF Invariant

THEOREM AlwaysInvariant == Spec => []Invariant
<1>1. Init => Invariant
  BY RoleAssumption DEF Init, Invariant, TypeOK, LatestVotes, AcceptedWasProposed, OneValuePerBallot, PromisesAreTrue,
       PromisesHaveAHighest, HasHighest, BusyProposers, PromisesStayTrue, OwnRounds, Accepting, MajoritiesPromised, Safe,
       Tallies, Learned, NoNumber
<1>2. Invariant /\ [Next]_vars => Invariant'
  BY Preserved
<1> QED
  BY <1>1, <1>2, PTL DEF Spec
=============================================================================
