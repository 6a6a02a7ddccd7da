-------------------------- MODULE PaxosRules_proof --------------------------
(***************************************************************************)
(* Why no two nodes apply different values in a slot: for any number of    *)
(* nodes, ballots, slots and values, and any quorums that meet.            *)
(*                                                                         *)
(* Of two proposals with different values in a slot, one is abandoned.  If *)
(* the higher one comes second, its leader has made sure of that.  If the  *)
(* lower one does, the quorum of the higher one has already left its       *)
(* ballot.  Promises only rise, so an abandoned proposal stays so.  And it *)
(* is not chosen, since its two quorums would have a node in common.       *)
(***************************************************************************)
EXTENDS PaxosRules, NaturalsInduction, TLAPS

\* TLA+ does not say what ToString yields.  It prints the empty list as <<>>.
ASSUME NoBallotIsABallot == NoBallot \in Ballot

Agree(x, y, n) == \A j \in 1..n : j =< Len(x) /\ j =< Len(y) /\ x[j] = y[j]

LEMMA Total == ASSUME NEW x \in Seq(Int), NEW y \in Seq(Int), ~ Precedes(x, y), ~ Precedes(y, x)
               PROVE  Len(x) = Len(y) /\ Agree(x, y, Len(x))
<1> DEFINE P(n) == n =< Len(x) \/ n =< Len(y) => Agree(x, y, n)
<1>1. P(0) BY DEF Agree
<1>2. ASSUME NEW n \in Nat, P(n) PROVE P(n + 1)
  <2> SUFFICES ASSUME n + 1 =< Len(x) \/ n + 1 =< Len(y) PROVE Agree(x, y, n + 1) OBVIOUS
  <2>1. Agree(x, y, n) BY <1>2
  <2>2. n + 1 =< Len(y) => n + 1 =< Len(x) /\ ~ (x[n + 1] < y[n + 1]) BY <2>1 DEF Agree, Precedes
  <2>3. n + 1 =< Len(x) => n + 1 =< Len(y) /\ ~ (y[n + 1] < x[n + 1]) BY <2>1 DEF Agree, Precedes
  <2> QED BY <2>1, <2>2, <2>3 DEF Agree
<1>3. \A n \in Nat : P(n) BY <1>1, <1>2, NatInduction
<1>4. Agree(x, y, Len(x)) /\ Agree(x, y, Len(y)) BY <1>3
<1> QED BY <1>4 DEF Agree

LEMMA Transitive == ASSUME NEW x \in Seq(Int), NEW y \in Seq(Int), NEW z \in Seq(Int),
                           Precedes(x, y), Precedes(y, z)
                    PROVE  Precedes(x, z)
<1>1. PICK i \in 1..Len(y) : (i =< Len(x) => x[i] < y[i]) /\ \A j \in 1..(i - 1) : j =< Len(x) /\ x[j] = y[j]
  BY DEF Precedes
<1>2. PICK k \in 1..Len(z) : (k =< Len(y) => y[k] < z[k]) /\ \A j \in 1..(k - 1) : j =< Len(y) /\ y[j] = z[j]
  BY DEF Precedes
<1> DEFINE m == IF i < k THEN i ELSE k
<1>3. m \in 1..Len(z) /\ (m =< Len(x) => x[m] < z[m]) /\ \A j \in 1..(m - 1) : j =< Len(x) /\ x[j] = z[j]
  BY <1>1, <1>2
<1> QED BY <1>3 DEF Precedes

\* All that the proof needs of the order.
LEMMA Order == \A b, c, d \in Ballot : Below(b, c) /\ ~ Below(d, c) => Below(b, d)
<1> TAKE b, c, d \in Ballot
<1> DEFINE x == Parts(b)  y == Parts(c)  z == Parts(d)
<1>1. x \in Seq(Int) /\ y \in Seq(Int) /\ z \in Seq(Int) BY DEF Ballot
<1>2. SUFFICES ASSUME Precedes(x, y), ~ Precedes(z, y) PROVE Precedes(x, z) BY DEF Below
<1> HIDE DEF x, y, z
<1>3. CASE Precedes(y, z) BY <1>1, <1>2, <1>3, Transitive
<1>4. CASE Len(y) = Len(z) /\ Agree(y, z, Len(y)) BY <1>1, <1>2, <1>4 DEF Agree, Precedes
<1> QED BY <1>1, <1>2, <1>3, <1>4, Total

-----------------------------------------------------------------------------
TypeOK ==
  /\ promised \in [Node -> Ballot]
  /\ \A a \in Node, s \in Slot : SlotPromise(a, s) \in Ballot
  /\ proposals \subseteq [slot : Slot, bal : Ballot, val : Value]

VotesAreProposed == \A w \in votes : Proposal(w.bal, w.slot, w.val) \in proposals

ProposalsHaveQuorums == \A p \in proposals : QuorumHasPromised(p.bal, p.slot)

OneIsAbandoned ==
  \A p, q \in proposals : p.slot = q.slot /\ p.val # q.val => Abandoned(p) \/ Abandoned(q)

OutcomesAreChosen == \A x \in outcomes : ValueIsChosen(x.slot, x.val)

Inv == TypeOK /\ VotesAreProposed /\ ProposalsHaveQuorums /\ OneIsAbandoned /\ OutcomesAreChosen

\* What all steps have in common.
Rises ==
  \A a \in Node :
    /\ promised'[a] = promised[a] \/ ~ Below(promised'[a], promised[a])
    /\ \A s \in Slot : SlotPromise(a, s)' = SlotPromise(a, s) \/ ~ Below(SlotPromise(a, s)', SlotPromise(a, s))

Votes ==
  \/ votes' = votes
  \/ \E a \in Node, p \in proposals : MayStillVote(a, p) /\ votes' = votes \cup {Vote(a, p)}

Proposes ==
  \/ proposals' = proposals
  \/ \E b \in Ballot, s \in Slot, v \in Value : Propose(b, s, v)

Learns ==
  \A x \in outcomes' : x \in outcomes \/ ValueIsChosen(x.slot, x.val)

Step == TypeOK' /\ Rises /\ Votes /\ Proposes /\ Learns

LEMMA Steps == ASSUME TypeOK, [Next]_vars PROVE Step
<1> USE DEF Step, TypeOK, Rises, Votes, Proposes, Learns, SlotPromise
<1>1. ASSUME NEW a \in Node, NEW b \in Ballot, Promise(a, b) PROVE Step BY <1>1 DEF Promise, PromiseRises
<1>2. ASSUME NEW a \in Node, NEW b \in Ballot, NEW s \in Slot, PromiseSlot(a, b, s) PROVE Step
  BY <1>2 DEF PromiseSlot, SlotPromiseRises
<1>3. ASSUME NEW b \in Ballot, NEW s \in Slot, NEW v \in Value, Propose(b, s, v) PROVE Step
  <2>1. Proposes BY <1>3
  <2>2. TypeOK' /\ Rises /\ Votes /\ Learns BY <1>3 DEF Propose, Proposal
  <2> QED BY <2>1, <2>2
<1>4. ASSUME NEW a \in Node, NEW b \in Ballot, NEW s \in Slot, NEW v \in Value, Accept(a, b, s, v) PROVE Step
  <2>1. Proposal(b, s, v) \in proposals BY <1>4 DEF Accept, WasProposed, ProposalsIn, Proposal
  <2>2. MayStillVote(a, Proposal(b, s, v)) \/ HasVoted(a, b, s, v)
    BY <1>4 DEF Accept, MayStillVote, Proposal, VoteKeepsPromise, VoteKeepsSlotPromise
  <2>3. Votes BY <1>4, <2>1, <2>2 DEF Accept, HasVoted
  <2>4. TypeOK' /\ Rises /\ Proposes /\ Learns BY <1>4 DEF Accept, VoteKeepsPromise, VoteKeepsSlotPromise
  <2> QED BY <2>3, <2>4
<1>5. ASSUME NEW a, NEW s, NEW v, Apply(a, s, v) PROVE Step BY <1>5 DEF Apply
<1>6. ASSUME NEW a, NEW s, Install(a, s) PROVE Step BY <1>6 DEF Install
<1>7. ASSUME NEW a \in Node, NEW b \in Ballot, NEW s, Restart(a, b, s) PROVE Step
  BY <1>7 DEF Restart, DiskKeepsPromise
<1>8. CASE UNCHANGED vars BY <1>8 DEF vars
<1> HIDE DEF Step, TypeOK, Rises, Votes, Proposes, Learns, SlotPromise
<1> QED BY <1>1, <1>2, <1>3, <1>4, <1>5, <1>6, <1>7, <1>8 DEF Next, Recover

LEMMA Induction == ASSUME Inv, Step PROVE Inv'
<1> DEFINE Proposals == [slot : Slot, bal : Ballot, val : Value]
<1>1. TypeOK /\ TypeOK' /\ proposals \subseteq proposals' /\ votes \subseteq votes'
  BY DEF Inv, Step, Proposes, Propose, Votes
<1>2. ASSUME NEW b \in Ballot, NEW s \in Slot, QuorumHasPromised(b, s) PROVE QuorumHasPromised(b, s)'
  <2>1. \A a \in Node : HasPromised(a, b, s) => HasPromised(a, b, s)'
    <3> TAKE a \in Node
    <3>1. promised[a] \in Ballot /\ promised'[a] \in Ballot /\ SlotPromise(a, s) \in Ballot /\ SlotPromise(a, s)' \in Ballot
      BY <1>1 DEF TypeOK
    <3> QED BY <3>1, Order DEF Step, Rises, HasPromised
  <2> QED BY <1>2, <2>1, QuorumsMeet DEF QuorumHasPromised
<1>3. ASSUME NEW p \in Proposals, Abandoned(p) PROVE Abandoned(p)'
  <2>1. ASSUME NEW a \in Node, ~ MayStillVote(a, p), Vote(a, p) \notin votes
        PROVE  (~ MayStillVote(a, p) /\ Vote(a, p) \notin votes)'
    <3>1. /\ promised[a] \in Ballot /\ promised'[a] \in Ballot /\ p.bal \in Ballot /\ p.slot \in Slot
          /\ SlotPromise(a, p.slot) \in Ballot /\ SlotPromise(a, p.slot)' \in Ballot
      BY <1>1 DEF TypeOK
    <3>2. ~ MayStillVote(a, p)' BY <2>1, <3>1, Order DEF Step, Rises, MayStillVote
    <3>3. Vote(a, p) \notin votes' BY <2>1 DEF Step, Votes, Vote, MayStillVote
    <3> QED BY <3>2, <3>3
  <2> QED BY <1>3, <2>1, QuorumsMeet DEF Abandoned
<1>4. VotesAreProposed' BY <1>1 DEF Inv, VotesAreProposed, Step, Votes, Vote, Proposal, TypeOK
<1>5. OutcomesAreChosen' BY <1>1 DEF Inv, OutcomesAreChosen, Step, Learns, ValueIsChosen, ProposalsIn, Chosen
<1>6. \A p \in proposals' : QuorumHasPromised(p.bal, p.slot)
  BY DEF Inv, ProposalsHaveQuorums, Step, Proposes, Propose, Proposal
<1>7. ProposalsHaveQuorums' BY <1>1, <1>2, <1>6 DEF ProposalsHaveQuorums, TypeOK
<1>8. \A p, q \in proposals' : p.slot = q.slot /\ p.val # q.val => Abandoned(p) \/ Abandoned(q)
  <2>1. ASSUME NEW b \in Ballot, NEW s \in Slot, NEW v \in Value, Propose(b, s, v),
               Proposal(b, s, v) \notin proposals, NEW p \in ProposalsIn(s), p.val # v, Below(b, p.bal)
        PROVE  Abandoned(Proposal(b, s, v))
    <3>1. PICK Q \in Phase1Quorum : \A a \in Q : HasPromised(a, p.bal, s)
      BY DEF Inv, ProposalsHaveQuorums, QuorumHasPromised, ProposalsIn
    <3>2. \A a \in Q : ~ MayStillVote(a, Proposal(b, s, v))
      <4> TAKE a \in Q
      <4>1. promised[a] \in Ballot /\ SlotPromise(a, s) \in Ballot /\ p.bal \in Ballot
        BY <1>1, QuorumsMeet DEF TypeOK, ProposalsIn
      <4> QED BY <2>1, <3>1, <4>1, Order DEF HasPromised, MayStillVote, Proposal
    <3>3. \A a \in Q : Vote(a, Proposal(b, s, v)) \notin votes BY <2>1 DEF Inv, VotesAreProposed, Vote, Proposal
    <3> QED BY <3>2, <3>3 DEF Abandoned
  <2>2. ASSUME NEW b \in Ballot, NEW s \in Slot, NEW v \in Value, Propose(b, s, v),
               Proposal(b, s, v) \notin proposals, NEW p \in proposals, p.slot = s, p.val # v
        PROVE  Abandoned(p) \/ Abandoned(Proposal(b, s, v))
    <3>1. p \in ProposalsIn(s) /\ NoOtherValueCanWin(b, s, v) BY <2>2 DEF Propose, ProposalsIn
    <3> QED BY <2>1, <2>2, <3>1 DEF NoOtherValueCanWin
  <2>3. ASSUME NEW b \in Ballot, NEW s \in Slot, NEW v \in Value, Propose(b, s, v)
        PROVE  /\ proposals' = proposals \cup {Proposal(b, s, v)}
               /\ Proposal(b, s, v).slot = s /\ Proposal(b, s, v).val = v
    BY <2>3 DEF Propose, Proposal
  <2> QED BY <2>2, <2>3 DEF Inv, OneIsAbandoned, Step, Proposes
<1>9. OneIsAbandoned' BY <1>1, <1>3, <1>8 DEF OneIsAbandoned, TypeOK
<1> QED BY <1>1, <1>4, <1>5, <1>7, <1>9 DEF Inv

THEOREM AlwaysAgreement == Spec => []Agreement
<1>1. Init => Inv
  BY NoBallotIsABallot
  DEF Init, Inv, TypeOK, SlotPromise, VotesAreProposed, ProposalsHaveQuorums, OneIsAbandoned, OutcomesAreChosen
<1>2. Inv /\ [Next]_vars => Inv' BY Steps, Induction DEF Inv
<1>3. Inv => Agreement
  <2>1. \A p : ~ (Chosen(p) /\ Abandoned(p)) BY QuorumsMeet DEF Chosen, Abandoned
  <2> QED BY <2>1 DEF Inv, Agreement, OutcomesAreChosen, OneIsAbandoned, ValueIsChosen, ProposalsIn
<1> QED BY <1>1, <1>2, <1>3, PTL DEF Spec
=============================================================================
