------------------------- MODULE PaxosDecides_proof -------------------------
(***************************************************************************)
(* Paxos chooses a value once a single proposer remains and a majority     *)
(* stays up, for any number of nodes.                                      *)
(*                                                                         *)
(*   synod prove specs/paxos/paxos/PaxosDecides_proof.tla                  *)
(*                                                                         *)
(* From some time on, proposer l keeps its ballot n, and no acceptor of    *)
(* the majority Q has promised a higher one. These nodes eventually        *)
(* process each message that they can; all others may stop. Then each      *)
(* acceptor of Q promises, l collects the promises and proposes, and each  *)
(* acceptor of Q accepts. Each of the four stages is an instance of rule   *)
(* WF1.                                                                    *)
(***************************************************************************)
EXTENDS PaxosInSteps_proof, Liveness_proof

Leads(l, n, Q) == phase[l] # "idle" /\ Current(l) = n /\ \A a \in Q : maxBal[a] =< n

Promises(a, m) == m \in msgs /\ ReceivePrepare(a, m)
Collects(l, m) == m \in msgs /\ ReceivePromise(l, m)
Proposes(l)    == \E v \in Value : Accept(l, v)
Accepts(a, m)  == m \in msgs /\ ReceiveAccept(a, m)

StayUp(l, Q) ==
  /\ \A a \in Q, m \in Message : WF_vars(Promises(a, m)) /\ WF_vars(Accepts(a, m))
  /\ \A m \in Message : WF_vars(Collects(l, m))
  /\ WF_vars(Proposes(l))

Stable(l, n, Q) == Spec /\ StayUp(l, Q) /\ <>[]Leads(l, n, Q)

PrepareFor(n)   == [type |-> "Prepare", n |-> n]
AcceptFor(n, v) == [type |-> "Accept", n |-> n, val |-> v]
PromisesOf(a, n) == {m \in Message : m.type = "Promise" /\ m.n = n /\ m.report.acc = a}

Preparing(l) == phase[l] = "preparing"
Heard(l, a)  == \E r \in promises[l] : r.acc = a

Asked(l) == Preparing(l) => PrepareFor(Current(l)) \in msgs

\* Messages stay, and so do the promises that a proposer has collected for its ballot.
LEMMA EachStep ==
  ASSUME Invariant, [Next]_vars, NEW l \in Node
  PROVE  /\ msgs \subseteq msgs' /\ (Asked(l) => Asked(l)')
         /\ Preparing(l) /\ Preparing(l)' /\ Current(l)' = Current(l) => promises[l] \subseteq promises'[l]
<1>1. Types
  BY Typed
<1>2. \A r \in Nat : Preparing(l) /\ r > round[l] => Number(l, r) # Number(l, round[l])
  BY Proposing, NumbersDiffer DEF Preparing, NumbersAreUnique
<1> QED
  BY <1>1, <1>2 DEF Types, Asked, Preparing, PrepareFor, Current, Next, vars, proposer, Send, Prepare, ReceivePromise,
       Accept, Retransmit, ReceiveNack, ReceivePrepare, RefusePrepare, ReceiveAccept, RefuseAccept, ReceiveQuery,
       ReceiveAccepted, Learn, Ask, AnswerQuery, ReceiveLearned, Crash

\* The first two stages: if l prepared for ever, it would hear from each acceptor of Q.
LEMMA HearsFrom ==
  ASSUME NEW l \in Node, NEW n \in Numbers, NEW Q \in SUBSET Acceptor, NEW a \in Q
  PROVE  Stable(l, n, Q) /\ <>[]Preparing(l) => <>[]Heard(l, a)
<1> DEFINE P        == Invariant /\ Leads(l, n, Q) /\ Preparing(l)
           Promised == \E m \in PromisesOf(a, n) : m \in msgs
           Waits    == Stable(l, n, Q) /\ <>[]Preparing(l)
<1>1. Spec => []Asked(l)
  <2>1. Init => Asked(l)
    BY DEF Init, Asked, Preparing
  <2>2. Invariant /\ [Next]_vars /\ Asked(l) => Asked(l)'
    BY EachStep
  <2> QED
    BY <2>1, <2>2, AlwaysInvariant, PTL DEF Spec
<1>2. Waits => []<>Promised
  <2> DEFINE A == Promises(a, PrepareFor(n))
             x == [type |-> "Promise", n |-> n, report |-> [acc |-> a, vBal |-> vBal[a], vVal |-> vVal[a]]]
  <2>1. Invariant => x \in PromisesOf(a, n)
    BY RoleAssumption DEF Invariant, TypeOK, PromisesOf, Message, Report
  <2>2. Invariant /\ A => Promised'
    BY <2>1 DEF Promises, ReceivePrepare, PrepareFor, Send
  \* Nothing is accepted in ballot n before l proposes.
  <2>3. P => n >= maxBal[a] /\ n > vBal[a]
    <3> HAVE P
    <3>1. l \in Proposer /\ round[l] \in Nat /\ n = Number(l, round[l]) /\ n \in Nat
      BY Proposing, NaturalNumbers DEF Leads, Current
    <3>2. ~ Proposed(n, vVal[a])
      BY <3>1 DEF Invariant, OwnRounds, Proposed, Preparing
    <3>3. ~ Accepted(a, n, vVal[a])
      BY <3>2, InvariantGivesFacts DEF Facts
    <3> QED
      BY <3>1, <3>3, Typed DEF Types, Invariant, LatestVotes, Leads, NoNumber
  <2>4. P /\ Asked(l) /\ ~ Promised => ENABLED <<A>>_vars
    BY <2>1, <2>3, ExpandENABLED DEF Leads, Asked, Promises, ReceivePrepare, PrepareFor, Send, vars, proposer, learner
  <2>5. StayUp(l, Q) => WF_vars(A)
    BY PrepareFor(n) \in Message DEF StayUp, PrepareFor, Message
  <2> QED
    BY <1>1, <2>2, <2>4, <2>5, AlwaysInvariant, PTL DEF Stable
<1>3. ASSUME NEW m \in PromisesOf(a, n) PROVE Waits => (m \in msgs ~> Heard(l, a))
  <2>1. Invariant /\ [Next]_vars /\ m \in msgs => (m \in msgs)'
    BY EachStep
  <2>2. Invariant /\ Collects(l, m) => Heard(l, a)'
    BY Typed DEF Types, Collects, ReceivePromise, Heard, PromisesOf
  <2>3. P /\ m \in msgs /\ ~ Heard(l, a) => ENABLED <<Collects(l, m)>>_vars
    BY Typed, ExpandENABLED DEF Types, Leads, Preparing, Collects, ReceivePromise, Heard, PromisesOf, vars, acceptor, learner
  <2>4. StayUp(l, Q) => WF_vars(Collects(l, m))
    BY DEF StayUp, PromisesOf
  <2> QED
    BY <2>1, <2>2, <2>3, <2>4, AlwaysInvariant, PTL DEF Stable, Spec
<1>4. Waits => (Promised ~> Heard(l, a))
  BY <1>3, LeadsToCases
<1>5. P /\ P' /\ [Next]_vars /\ Heard(l, a) => Heard(l, a)'
  BY EachStep DEF Leads, Heard
<1> QED
  BY <1>2, <1>4, <1>5, AlwaysInvariant, PTL DEF Stable, Spec

\* The third stage: with the promises of a majority, l proposes.
LEMMA Proposal ==
  ASSUME NEW l \in Node, NEW n \in Numbers, NEW Q \in Majority, Value # {}
  PROVE  Stable(l, n, Q) => <>(\E v \in Value : Proposed(n, v))
<1> DEFINE HeardAll == \A a \in Q : Heard(l, a)
<1>1. Q \in SUBSET Acceptor /\ IsFiniteSet(Q)
  BY AcceptorsAreFinite, FS_Subset DEF Majority, Majorities
<1>2. Stable(l, n, Q) /\ <>[]Preparing(l) => <>[]HeardAll
  BY <1>1, HearsFrom, EventuallyAll
<1>3. Invariant => \A k, v : Proposed(k, v) => v \in Value
  BY DEF Invariant, TypeOK, Proposed, Message
<1>4. Invariant /\ Preparing(l) /\ HeardAll => ENABLED <<Proposes(l)>>_vars
  <2> HAVE Invariant /\ Preparing(l) /\ HeardAll
  <2> DEFINE S   == {r.acc : r \in promises[l]}
             top == Highest(promises[l])
  <2>1. S \in SUBSET Acceptor /\ Q \in SUBSET S
    BY Proposing DEF Preparing, Heard, Report
  <2>2. S \in Majority
    <3> HIDE DEF S
    <3> QED
      BY <2>1, AcceptorsAreFinite, FS_Subset, FS_CardinalityType DEF Majority, Majorities
  <2>3. IsLatest(top, Current(l))
    BY <2>2, MajoritiesMeet, Proposing DEF Preparing
  <2>4. PICK v \in Value : top.vBal # NoNumber => v = top.vVal
    BY <1>3, <2>3, InvariantGivesFacts DEF IsLatest, Facts
  <2> QED
    BY <2>2, <2>4, Typed, ExpandENABLED DEF Types, Proposes, Accept, Preparing, Send, vars, acceptor, learner
<1>5. Invariant /\ Proposes(l) => ~ Preparing(l)'
  BY Typed DEF Types, Proposes, Accept, Preparing
<1>6. Invariant /\ Leads(l, n, Q) /\ ~ Preparing(l) => \E v \in Value : Proposed(n, v)
  BY <1>3, Typed DEF Types, Invariant, Accepting, Leads, Preparing
<1> QED
  BY <1>2, <1>4, <1>5, <1>6, AlwaysInvariant, PTL DEF Stable, StayUp

\* The fourth stage: each acceptor of Q accepts the proposal.
LEMMA Vote ==
  ASSUME NEW l \in Node, NEW n \in Numbers, NEW Q \in SUBSET Acceptor, NEW v \in Value, NEW a \in Q
  PROVE  Stable(l, n, Q) /\ <>Proposed(n, v) => <>[]Accepted(a, n, v)
<1> DEFINE A == Accepts(a, AcceptFor(n, v))
<1>1. Invariant /\ [Next]_vars => (Proposed(n, v) => Proposed(n, v)') /\ (Accepted(a, n, v) => Accepted(a, n, v)')
  BY EachStep DEF Proposed, Accepted
<1>2. A => Accepted(a, n, v)'
  BY DEF Accepts, AcceptFor, ReceiveAccept, Send, Accepted
<1>3. Invariant /\ Leads(l, n, Q) /\ Proposed(n, v) /\ ~ Accepted(a, n, v) => ENABLED <<A>>_vars
  BY ExpandENABLED DEF Leads, Proposed, Accepted, Accepts, AcceptFor, ReceiveAccept, Send, vars, proposer, learner
<1>4. StayUp(l, Q) => WF_vars(A)
  BY AcceptFor(n, v) \in Message DEF StayUp, AcceptFor, Message
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, AlwaysInvariant, PTL DEF Stable, Spec

THEOREM Decides ==
  ASSUME NEW l \in Node, NEW n \in Numbers, NEW Q \in Majority, Value # {}
  PROVE  Stable(l, n, Q) => <>(Chosen # {})
<1>1. Q \in SUBSET Acceptor /\ IsFiniteSet(Q)
  BY AcceptorsAreFinite, FS_Subset DEF Majority, Majorities
<1>2. ASSUME NEW v \in Value PROVE Stable(l, n, Q) => (Proposed(n, v) ~> Chosen # {})
  <2>1. Stable(l, n, Q) /\ <>Proposed(n, v) => <>[](\A a \in Q : Accepted(a, n, v))
    BY <1>1, Vote, EventuallyAll
  <2>2. (\A a \in Q : Accepted(a, n, v)) => Chosen # {}
    <3>1. \A a : Accepted(a, n, v) => <<n, v>> \in Votes(a)
      BY DEF Accepted, Votes
    <3> QED
      BY <1>1, <3>1 DEF Chosen, V!chosen, V!ChosenIn
  <2> QED
    BY <2>1, <2>2, PTL
<1>3. Stable(l, n, Q) => ((\E v \in Value : Proposed(n, v)) ~> Chosen # {})
  BY <1>2, LeadsToCases
<1>4. Stable(l, n, Q) => <>(\E v \in Value : Proposed(n, v))
  BY Proposal
<1> QED
  BY <1>3, <1>4, PTL
=============================================================================
