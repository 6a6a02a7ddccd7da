------------------------- MODULE CompletePaxos_proof ------------------------
(***************************************************************************)
(* Paxos with a distinguished proposer chooses a value, and all learners   *)
(* who stay learn it, although messages are lost for ever. There may be    *)
(* any number of nodes. The argument is that of DecreePasses_proof:        *)
(*                                                                         *)
(* 1. Once the environment has settled, the nodes come to rest. A round of *)
(* the leader above all rounds so far is never refused, so numbers are     *)
(* bounded, and every change of state uses up something finite.            *)
(* 2. At rest, no node has work to do, and neither a repeated message nor  *)
(* the reply to it is news to anyone.                                      *)
(* 3. In such a state, a value is chosen and learned.                      *)
(***************************************************************************)
EXTENDS CompletePaxos, RefusalsEnd_proof

USE DEF Post, Env!Post, Send, vars, acceptor, proposer, learner, NoNumber

WasSent == transit \subseteq msgs /\ up \subseteq Node

THEOREM RefinesPaxos == CompleteSpec => Spec /\ []WasSent
<1>1. Init /\ Env!Init => WasSent
  BY DEF Env!Init, WasSent
<1>2. ASSUME Invariant, WasSent, [CompleteNext]_all PROVE [Next]_vars /\ WasSent'
  <2> Types /\ Shapes
    BY <1>2, Typed, Shaped
  <2> USE <1>2 DEF WasSent, CompleteNext, Acts, Works, Starts, Offers, Counts, Sends, Receives, Happens, Stops, Noise,
        Env!Stop, Env!Restart, Env!Lose, Env!TimeOut, Env!Trust, all
  <2>1. [Next]_vars
    BY DEF Next
  <2> QED
    BY <2>1 DEF Types, Shapes, Outbox, Request, Query, Reply, LastVote, Prepare, ReceivePromise, Accept, Retransmit,
         ReceiveNack, ReceivePrepare, RefusePrepare, ReceiveAccept, RefuseAccept, ReceiveQuery, ReceiveAccepted,
         Learn, Ask, AnswerQuery, ReceiveLearned, Crash
<1>3. Invariant /\ WasSent /\ [CompleteNext]_all => [Next]_vars /\ WasSent' /\ Invariant'
  BY <1>2, Preserved
<1>4. Init => Invariant
  BY RoleAssumption DEF Init, Invariant, TypeOK, LatestVotes, AcceptedWasProposed, OneValuePerBallot, PromisesAreTrue,
       PromisesHaveAHighest, HasHighest, BusyProposers, PromisesStayTrue, OwnRounds, Accepting, MajoritiesPromised,
       Safe, Tallies, Learned
<1> QED
  BY <1>1, <1>3, <1>4, PTL DEF CompleteSpec, Spec

Voters  == up \cap Acceptor
Settled == Voters \in Majority /\ up \cap Proposer # {} /\ \A p \in up : trusted[p] = up
Steady  == Invariant /\ AllIsReal /\ WasSent /\ Settled
Calmly  == []Steady /\ [][FALSE]_up /\ [][CompleteNext]_all

\* What the proof needs of the invariant.
Sound ==
  /\ Types /\ Settled /\ up \subseteq Node /\ Learner \subseteq Node /\ NONE \notin Value
  /\ \A p \in Node : round[p] >= -1 /\ \A t \in tally[p] : t.val \in Value
  /\ \A a \in Acceptor : -1 =< vBal[a] /\ vBal[a] =< maxBal[a]
  /\ \A m \in transit :
       /\ m.type \in {"Prepare", "Accept"} => m.n \in Nat
       /\ m.type = "Accept" => \A a \in Acceptor : vBal[a] = m.n => vVal[a] = m.val
       /\ m.type = "Learned" => m.val \in Value

LEMMA Soundness == Steady => Sound
<1> HAVE Steady
<1>1. Types /\ Shapes /\ Facts /\ TypeOK /\ LatestVotes /\ WasSent /\ Settled
  BY Typed, Shaped, InvariantGivesFacts DEF Steady, Invariant
<1>2. \A p \in Node : round[p] >= -1 /\ vBal[p] >= -1 /\ \A t \in tally[p] : t.val \in Value
  BY <1>1, NaturalNumbers DEF TypeOK, Acceptance, NoRound
<1> QED
  BY <1>1, <1>2, RoleAssumption, ValueAssumption DEF Sound, Types, Shapes, Facts, LatestVotes, WasSent

-----------------------------------------------------------------------------
\* 1. The nodes come to rest.

Tallied(p, a) == LastVote(a) \in tally[p]

Same ==
  /\ UNCHANGED <<round, phase, value, maxBal, vBal, vVal, learned>>
  /\ \A p \in Node, a \in Acceptor : (Heard(p, a)' <=> Heard(p, a)) /\ (Tallied(p, a)' <=> Tallied(p, a))

Capped(k) ==
  \A p \in Node : round[p] > k => round[p] = k + 1 /\ p \in up /\ phase[p] # "idle" /\ p \in Proposer
                                  /\ \A q \in up \cap Proposer : Id[p] =< Id[q]

\* What is left to change at node p and acceptor a, if no round is above k + 1 and no number above top.
Left(k, top, p, a) ==
  4 * (k + 1 - round[p]) + (top - maxBal[a]) + 2 * (top - vBal[a])
    + (IF phase[p] = "preparing" THEN (IF Heard(p, a) THEN 2 ELSE 3) ELSE (IF phase[p] = "idle" THEN 0 ELSE 1))
    + (IF learned[p] # NONE THEN 0 ELSE (IF Tallied(p, a) THEN 1 ELSE 2))

LEMMA Falls ==
  ASSUME NEW k \in Nat, NEW top \in Nat, Steady, Steady', Capped(k), UNCHANGED up, [CompleteNext]_all
  PROVE  /\ Capped(k)' /\ \A p \in Node, a \in Acceptor : Left(k, top, p, a)' =< Left(k, top, p, a)
         /\ Same \/ \E p \in Node, a \in Acceptor : Left(k, top, p, a)' < Left(k, top, p, a)
<1>0. PICK z \in Acceptor : TRUE
  BY RoleAssumption
<1> DEFINE Less(p, a) == Left(k, top, p, a)' < Left(k, top, p, a)
           Lower(p)   == /\ Capped(k)' /\ \A q \in Node, a \in Acceptor : Left(k, top, q, a)' =< Left(k, top, q, a)
                         /\ Same \/ (p \in Acceptor /\ Less(p, p)) \/ Less(p, z) \/ \E a \in Acceptor : Less(p, a)
<1> Sound /\ \A p \in Node : vVal = [vVal EXCEPT ![p] = @]
  BY Soundness DEF Steady, Invariant, TypeOK
<1>1. \A p \in Node : round[p] > k => \A q \in Node \ {p} : round[q] =< k
  BY IdAssumption DEF Capped, Sound, Types
<1> USE DEF Sound, Types, Left, Capped, Heard, Tallied, LastVote
<1>2. ASSUME NEW p \in Node, Starts(p) PROVE Lower(p)
  <2>1. p \in up /\ p \in Proposer /\ \A q \in up \cap Proposer : Id[p] =< Id[q]
    BY <1>2 DEF Starts, Presides, Settled
  <2>2. \A q \in Node : round[q] =< k
    BY <1>2, <2>1, IdAssumption DEF Starts
  <2> QED
    BY <1>2, <2>1, <2>2 DEF Starts, Prepare
<1>3. ASSUME NEW p \in Node, Offers(p) \/ Counts(p) PROVE Lower(p)
  BY <1>3 DEF Offers, Counts, Accept, Learn
<1>4. ASSUME NEW p \in Node, NEW m \in transit, ReceiveNack(p, m) PROVE Lower(p)
  <2>1. round[p] =< k
    BY <1>1, <1>4, HighestIsNotRefused DEF Steady, WasSent, GivesUp
  <2> QED
    BY <1>4, <2>1 DEF ReceiveNack
<1>5. ASSUME NEW p \in Node, NEW m \in transit, ReceivePrepare(p, m) \/ ReceiveAccept(p, m) PROVE Lower(p)
  <2>1. CASE ReceivePrepare(p, m)
    BY <2>1 DEF ReceivePrepare, Same
  <2>2. CASE ReceiveAccept(p, m) /\ vBal[p] = m.n
    <3>1. UNCHANGED <<acceptor, proposer, learner>>
      BY <2>2 DEF ReceiveAccept
    <3> QED
      BY <3>1 DEF Same
  \* A higher vote lowers the count by two or more. That it is not yet tallied raises the count by one.
  <2>3. CASE ReceiveAccept(p, m) /\ vBal[p] # m.n
    <3>1. /\ p \in Acceptor /\ vBal'[p] > vBal[p] /\ maxBal'[p] >= maxBal[p] /\ UNCHANGED <<proposer, learner>>
          /\ vBal' \in [Node -> Int] /\ maxBal' \in [Node -> Int]
          /\ \A a \in Acceptor \ {p} : vBal'[a] = vBal[a] /\ maxBal'[a] = maxBal[a] /\ vVal'[a] = vVal[a]
      BY <2>3 DEF ReceiveAccept
    <3>2. \A q \in Node : Less(q, p)
      BY <3>1
    <3>3. \A q \in Node, a \in Acceptor \ {p} : Left(k, top, q, a)' = Left(k, top, q, a)
      BY <3>1
    <3>4. \A q \in Node, a \in Acceptor : Left(k, top, q, a) \in Int
      OBVIOUS
    <3> HIDE DEF Left
    <3> QED
      BY <3>1, <3>2, <3>3, <3>4
  <2> QED
    BY <1>5, <2>1, <2>2, <2>3
<1>6. ASSUME NEW p \in Node, NEW m \in transit, ReceivePromise(p, m) PROVE Lower(p)
  <2>1. \A q \in Node, a \in Acceptor : Heard(q, a)' <=> (Heard(q, a) \/ (q = p /\ a = m.report.acc))
    BY <1>6 DEF ReceivePromise
  <2> HIDE DEF Heard
  <2> QED
    BY <1>6, <2>1 DEF ReceivePromise, Same
<1>7. ASSUME NEW p \in Node, NEW m \in transit, ReceiveAccepted(p, m) PROVE Lower(p)
  BY <1>7 DEF ReceiveAccepted, Same
<1>8. ASSUME NEW p \in Node, NEW m \in transit, ReceiveLearned(p, m) PROVE Lower(p)
  BY <1>8 DEF ReceiveLearned
<1>9. UNCHANGED <<acceptor, proposer, learner>> => Lower(z)
  BY DEF Same
<1> HIDE DEF Left, Capped
<1> QED
  BY <1>2, <1>3, <1>4, <1>5, <1>6, <1>7, <1>8, <1>9 DEF CompleteNext, Acts, Works, Sends, Receives, Happens, Stops,
       Env!Stop, all, Retransmit, Ask, RefusePrepare, RefuseAccept, ReceiveQuery, AnswerQuery

LEMMA ComesToRest == Calmly => <>[][Same]_all
<1>1. ASSUME NEW k \in Nat PROVE Capped(k) /\ Calmly => <>[][Same]_all
  <2>0. PICK top \in Nat : \A p \in Proposer, r \in 0..(k + 1) : Number(p, r) =< top
    <3>1. ASSUME NEW z \in Proposer PROVE \E top \in Nat : \A p \in Proposer, r \in 0..(k + 1) : Number(p, r) =< top
      BY Outbidding, NaturalNumbers, Number(z, k + 2) \in Numbers DEF RoundsOutbid, Numbers
    <3> QED
      BY <3>1, 0 \in Nat
  <2> DEFINE Pair == Node \X Acceptor
             f    == [x \in Pair |-> Left(k, top, x[1], x[2])]
  <2>1. <>[](f \in [Pair -> Nat]) /\ <>[][\A x \in Pair : f'[x] =< f[x]]_f => <>[][FALSE]_f
    BY NumbersSettle, RoleAssumption, AcceptorsAreFinite, FS_Product
  <2>2. Steady /\ Capped(k) => \A p \in Node, a \in Acceptor : Left(k, top, p, a) \in Nat
    <3>1. Steady /\ Capped(k) => \A a \in Acceptor : maxBal[a] =< top
      BY <2>0, Soundness DEF Steady, AllIsReal, PromisesAreReal, WasStarted, Capped, Sound, Types
    <3> QED
      BY <3>1, Soundness DEF Sound, Types, Capped, Left
  <2>3. Steady /\ Capped(k) => f \in [Pair -> Nat]
    BY <2>2
  <2>4. Steady /\ Steady' /\ Capped(k) /\ [FALSE]_up /\ [CompleteNext]_all =>
          Capped(k)' /\ (\A x \in Pair : f'[x] =< f[x]) /\ (UNCHANGED f => Same)
    BY <2>2, Falls,
       \A p \in Node, a \in Acceptor : f[<<p, a>>] = Left(k, top, p, a) /\ f'[<<p, a>>] = Left(k, top, p, a)'
  <2> QED
    BY <2>1, <2>3, <2>4, PTL DEF Calmly
<1>2. Steady => \E k \in Nat : Capped(k)
  <2> HAVE Steady
  <2>1. PICK k \in Nat : \A p \in Node : round[p] =< k
    BY RoleAssumption, UpperBound, Soundness, round \in [Node -> Int] DEF Sound, Types
  <2> QED
    BY <2>1, Soundness DEF Capped, Sound, Types
<1>3. Calmly => Steady
  BY PTL DEF Calmly
<1> QED
  BY <1>1, <1>2, <1>3

-----------------------------------------------------------------------------
\* 2. At rest, nothing is left to do.

AtRest == Calmly /\ [][Same]_all
Rests  == Steady /\ Steady' /\ [FALSE]_up /\ [Same]_all

Unanimous == \A a, b \in Voters : vBal[a] = vBal[b] /\ vVal[a] = vVal[b]

Due(p) ==
  /\ p \in up
  /\ \/ Presides(p) /\ learned[p] = NONE /\ phase[p] = "idle"
     \/ phase[p] = "preparing" /\ \A a \in Voters : Heard(p, a)
     \/ learned[p] = NONE /\ Unanimous /\ \A a \in Voters : Tallied(p, a)

News(q, m) ==
  \/ m.type \in {"Prepare", "Accept"} /\ q \in Acceptor /\ m.n > maxBal[q]
  \/ m.type = "Accept" /\ q \in Acceptor /\ m.n = maxBal[q] /\ m.n > vBal[q]
  \/ m.type = "Nack" /\ phase[q] # "idle" /\ m.n = Current(q)
  \/ /\ m.type = "Promise" /\ phase[q] = "preparing" /\ m.n = Current(q)
     /\ m.report.acc \in Acceptor /\ ~ Heard(q, m.report.acc)
  \/ /\ q \in Learner /\ learned[q] = NONE
     /\ m.type = "Learned" \/ (m.type = "Accepted" /\ \E a \in Acceptor : m.acceptance = LastVote(a) /\ ~ Tallied(q, a))

\* p repeats m. That message, or a's reply to it, is news to q.
Owes(p, a, q, m, y) == {p, a, q} \subseteq up /\ m \in Outbox(p) /\ y \in {m} \cup Reply(a, m) /\ News(q, y)

LEMMA Resting == Rests => Sound /\ Same /\ UNCHANGED up /\ \A p \in up : trusted'[p] = trusted[p]
  BY Soundness DEF Rests, Steady, Settled, Same, Heard, Tallied, LastVote, all

LEMMA NoWork == ASSUME NEW p \in Node, Value # {} PROVE WF_all(Works(p)) => [](AtRest => ~ Due(p))
<1>1. Rests /\ Due(p) => Due(p)'
  BY Resting DEF Same, Due, Presides, Unanimous, Voters
<1>2. Rests => ~ Works(p)
  BY Resting DEF Sound, Types, Same, Works, Starts, Offers, Counts, Prepare, Accept, Learn
<1>3. Steady /\ Due(p) => ENABLED <<Works(p)>>_all
  <2> HAVE Steady /\ Due(p)
  <2> Sound /\ Invariant /\ Voters \in Majority
    BY Soundness DEF Steady, Settled
  <2>1. CASE Presides(p) /\ learned[p] = NONE /\ phase[p] = "idle"
    BY <2>1, round[p] + 1 \in 0..(round[p] + 1), ExpandENABLED DEF Sound, Types, Due, Presides, Works, Starts, Offers,
         Counts, Prepare, Accept, Learn, all
  <2>2. CASE phase[p] = "preparing" /\ \A a \in Voters : Heard(p, a)
    <3>1. ENABLED <<Proposes(p)>>_vars
      BY <2>2, Proposal DEF Preparing
    <3> QED
      BY <3>1, ExpandENABLED DEF Sound, Types, Due, Proposes, Works, Starts, Offers, Counts, Prepare, Accept, Learn, all
  <2>3. CASE learned[p] = NONE /\ Unanimous /\ \A a \in Voters : Tallied(p, a)
    <3>1. PICK z \in Voters : LastVote(z) \in tally[p]
      BY <2>3, Quorum DEF Tallied
    <3> DEFINE S == {a \in Acceptor : [LastVote(z) EXCEPT !.acc = a] \in tally[p]}
    <3>2. S \in SUBSET Acceptor /\ Voters \in SUBSET S
      <4>1. \A a : [LastVote(z) EXCEPT !.acc = a] = [acc |-> a, n |-> vBal[z], val |-> vVal[z]]
        BY DEF LastVote
      <4>2. \A a \in Voters : [acc |-> a, n |-> vBal[z], val |-> vVal[z]] \in tally[p]
        BY <2>3 DEF Unanimous, Tallied, LastVote
      <4> QED
        BY <4>1, <4>2 DEF Voters
    <3>3. S \in Majority
      <4> HIDE DEF S
      <4> QED
        BY <3>2, AcceptorsAreFinite, FS_Subset, FS_CardinalityType DEF Majority, Majorities
    <3> QED
      BY <2>3, <3>1, <3>3, ExpandENABLED
         DEF Sound, Types, Due, Works, Starts, Offers, Counts, Prepare, Accept, Learn, all
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Due
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF AtRest, Calmly, Rests

LEMMA NoNews ==
  ASSUME NEW p \in Node, NEW a \in Node, NEW q \in Node, NEW m, NEW y
  PROVE  WF_all(Sends(p, m)) /\ SF_all(Receives(a, m)) /\ SF_all(Receives(q, y)) => [](AtRest => ~ Owes(p, a, q, m, y))
<1> DEFINE O == Owes(p, a, q, m, y)
<1>1. Rests /\ O => O'
  BY Resting DEF Same, Owes, News, Outbox, Request, Reply, Presides, LastVote, Current
<1>2. O /\ ~ (m \in transit) => ENABLED <<Sends(p, m)>>_all
  BY ExpandENABLED DEF Owes, Outbox, Sends, Retransmit, Ask, all
<1>3. (Sends(p, m) => (m \in transit)') /\ (O /\ Receives(a, m) => (y \in transit)')
  BY DEF Sends, Owes, Receives
<1>4. Steady => Sound
  BY Soundness
<1> USE DEF Sound, Types, Owes, Receives, ReceivePromise, ReceiveNack, ReceivePrepare, RefusePrepare, ReceiveAccept,
      RefuseAccept, ReceiveQuery, ReceiveAccepted, AnswerQuery, ReceiveLearned
<1>5. Sound /\ O /\ m \in transit /\ ~ (y \in transit) => ENABLED <<Receives(a, m)>>_all
  BY ExpandENABLED DEF Reply, all
<1>6. Sound /\ O /\ y \in transit => ENABLED <<Receives(q, y)>>_all
  BY ExpandENABLED DEF News, Heard, Tallied, all
<1>7. Sound /\ O /\ <<Receives(q, y)>>_all => ~ [Same]_all
  BY DEF News, Same, Heard, Tallied, LastVote
<1> HIDE DEF Sound, Owes, Receives
<1>8. AtRest /\ O => [](Sound /\ O) /\ [][Same]_all
  BY <1>1, <1>4, PTL DEF AtRest, Calmly, Rests
<1>9. [](Sound /\ O) /\ WF_all(Sends(p, m)) /\ SF_all(Receives(a, m)) => []<>(y \in transit)
  BY <1>2, <1>3, <1>5, PTL
<1>10. [](Sound /\ O) /\ []<>(y \in transit) /\ SF_all(Receives(q, y)) => ~ [][Same]_all
  BY <1>6, <1>7, PTL
<1> DEFINE Fair == WF_all(Sends(p, m)) /\ SF_all(Receives(a, m)) /\ SF_all(Receives(q, y))
<1>11. Fair /\ AtRest => ~ O
  BY <1>8, <1>9, <1>10
<1>12. Fair => []Fair
  BY PTL
<1>13. Fair => [](AtRest => ~ O)
  <2> HIDE DEF Fair
  <2> QED
    BY <1>11, <1>12, PTL
<1> QED
  BY <1>13

-----------------------------------------------------------------------------
\* 3. Then a value is chosen and learned.

Done == Chosen # {} /\ AllKnow

LEMMA NothingLeft ==
  ASSUME Steady, \A p \in Node : ~ Due(p), \A p, a, q \in Node, m, y \in Message : ~ Owes(p, a, q, m, y)
  PROVE  Done
<1> Sound /\ Invariant /\ TypeOK /\ Voters \in Majority
  BY Soundness DEF Steady, Invariant, Settled
<1> USE DEF Sound, Types, Voters
<1>1. ASSUME NEW p \in up, NEW m \in Outbox(p), NEW a \in up, NEW q \in up, NEW y \in {m} \cup Reply(a, m)
      PROVE  ~ News(q, y)
  <2>1. m \in Message /\ (m.type # "Query" => m.n \in Numbers) /\ (m.type = "Accept" => m.val \in Value)
    BY Proposing, Shaped DEF Invariant, Accepting, Shapes, Proposed, Outbox, Request, Query, Message
  <2>2. \A b \in Acceptor : vBal[b] # -1 => LastVote(b) \in Acceptance
    BY Shaped DEF Invariant, LatestVotes, Shapes, Accepted, LastVote
  <2>3. y \in Message
    BY <2>1, <2>2, NaturalNumbers DEF TypeOK, Reply, Message, Report, Acceptance
  <2> QED
    BY <2>1, <2>3 DEF Owes
<1>2. PICK l \in up \cap Proposer : \A q \in up \cap Proposer : Id[l] =< Id[q]
  BY RoleAssumption, IdAssumption, Least, up \cap Proposer \in SUBSET Node DEF Settled
<1>3. \A q \in up : Presides(q) <=> q = l
  BY <1>2, IdAssumption DEF Presides, Settled
<1>4. CASE learned[l] # NONE
  <2>1. AllKnow
    BY <1>1, <1>3, <1>4, [type |-> "Learned", val |-> learned[l]] \in Reply(l, Query)
       DEF AllKnow, Outbox, Reply, Query, News
  <2>2. \E n \in Numbers, Q \in Majority : \A a \in Q : Voted(a, n)
    <3>1. IsChosen(learned[l]) /\ \A m \in msgs : m.type = "Accept" => m.n \in Numbers
      BY <1>4, Shaped DEF Invariant, Learned, Shapes
    <3> QED
      BY ONLY <3>1 DEF IsChosen, Voted
  <2> QED
    BY <2>1, <2>2, AtTheEnd DEF Done
<1>5. CASE learned[l] = NONE
  <2> DEFINE n == Current(l)
  <2>1. phase[l] # "idle" /\ Request(l) \in Outbox(l) /\ n \in Numbers /\ n \in Nat
    BY <1>3, <1>5, Proposing, NaturalNumbers DEF Due, Outbox
  <2>2. \A a \in Voters, q \in up : ~ News(a, Request(l)) /\ \A y \in Reply(a, Request(l)) : ~ News(q, y)
    BY <1>1, <2>1
  <2>3. ASSUME NEW a \in Voters PROVE maxBal[a] = n
    BY <2>1, <2>2, n < maxBal[a] => [type |-> "Nack", n |-> n, maxBal |-> maxBal[a]] \in Reply(a, Request(l))
       DEF Request, Reply, News
  <2>4. ASSUME phase[l] = "preparing", NEW a \in Voters PROVE Heard(l, a)
    <3>1. ~ Proposed(n, vVal[a])
      BY <2>1, <2>4, Proposing DEF Invariant, OwnRounds, Proposed, Current
    <3>2. n > vBal[a]
      BY <2>1, <2>3, <3>1, InvariantGivesFacts DEF Facts, Invariant, LatestVotes
    <3> DEFINE y == [type |-> "Promise", n |-> n, report |-> [acc |-> a, vBal |-> vBal[a], vVal |-> vVal[a]]]
    <3> QED
      BY <2>1, <2>2, <2>3, <2>4, <3>2, y \in Reply(a, Request(l)) DEF Request, Reply, News
  <2>5. phase[l] = "accepting"
    BY <2>1, <2>4 DEF Due
  <2>6. \A a \in Voters : vBal[a] = n
    BY <2>1, <2>2, <2>3, <2>5 DEF Request, News
  <2>7. \A a \in Voters : Voted(a, n) /\ vVal[a] = value[l]
    BY <2>1, <2>5, <2>6, InvariantGivesFacts DEF Facts, Invariant, LatestVotes, Accepting, Voted
  <2>8. ASSUME NEW q \in up \cap Learner, learned[q] = NONE, NEW a \in Voters PROVE Tallied(q, a)
    BY <2>1, <2>2, <2>3, <2>5, <2>6, <2>7, <2>8,
       [type |-> "Accepted", acceptance |-> LastVote(a)] \in Reply(a, Request(l))
       DEF Request, Reply, News, LastVote
  <2>9. AllKnow
    BY <2>6, <2>7, <2>8 DEF AllKnow, Due, Unanimous
  <2> QED
    BY <2>1, <2>7, <2>9, AtTheEnd DEF Done
<1> QED
  BY <1>4, <1>5

LEMMA Ends == ASSUME Value # {} PROVE CompleteSpec /\ Favourable => <>[]Done
<1> DEFINE Idle   == \A p \in Node : AtRest => ~ Due(p)
           Silent == \A p, a, q \in Node, m, y \in Message : AtRest => ~ Owes(p, a, q, m, y)
<1>1. Diligent => []Idle
  BY NoWork DEF Diligent
<1>2. Diligent /\ FairLoss => []Silent
  BY NoNews DEF Diligent, FairLoss, Env!FairLoss
<1>3. Idle /\ Silent /\ AtRest /\ Steady => Done
  BY NothingLeft
<1>4. Env!Quiet(Acceptor) /\ up \cap Proposer # {} => Settled
  BY DEF Settled, Voters, Env!Quiet, Majority, Env!Majorities, Majorities
<1> HIDE DEF Idle, Silent
<1>5. CompleteSpec /\ Favourable => <>Calmly
  BY <1>4, RefinesPaxos, AlwaysReal, PTL DEF CompleteSpec, Favourable, Env!Settles, Calmly, Steady
<1>6. <>Calmly => <>[](AtRest /\ Steady)
  BY ComesToRest, PTL DEF AtRest, Calmly
<1>7. CompleteSpec /\ Favourable => []Idle /\ []Silent
  BY <1>1, <1>2 DEF CompleteSpec, Favourable
<1> QED
  BY <1>3, <1>5, <1>6, <1>7, PTL

THEOREM ValueIsChosen == ASSUME Value # {} PROVE CompleteSpec => Chooses
  BY Ends, PTL DEF Chooses, Done

THEOREM ValueIsLearned == ASSUME Value # {} PROVE CompleteSpec => AllLearn
  BY Ends, PTL DEF AllLearn, Done
=============================================================================
