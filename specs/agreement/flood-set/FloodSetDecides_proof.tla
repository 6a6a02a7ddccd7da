------------------------ MODULE FloodSetDecides_proof -----------------------
(***************************************************************************)
(* Every process decides or crashes, for any number of processes and       *)
(* crashes.                                                                *)
(*                                                                         *)
(*   synod prove specs/agreement/flood-set/FloodSetDecides_proof.tla       *)
(*                                                                         *)
(* The proof is an induction on rounds. Once every live process has        *)
(* reached round r, a process that is in round r has a message from each   *)
(* of them. So it can take its step, and by fairness it does. Whoever      *)
(* takes the last round decides.                                           *)
(***************************************************************************)
EXTENDS FloodSet, Liveness_proof

Messages == [type : {"Values"}, values : SUBSET Value]
Networks == [sent : [Edges -> Seq(SUBSET Messages)], crashed : SUBSET Process]

Length(c, q, p) == Len(c.sent[<<q, p>>])

Inv ==
  /\ round \in [Process -> Nat] /\ seen \in [Process -> SUBSET Value]
  /\ decision \in [Process -> Value \cup {NONE}] /\ net \in Networks
  \* A channel between live processes holds the rounds that the receiver has not taken.
  /\ \A p, q \in Process \ net.crashed : p # q => Length(net, q, p) >= round[q] + 1 - round[p]
  /\ \A p \in Process : round[p] > LastRound => decision[p] # NONE

Step(p) == \E received \in Arriving(net, p) : Round(p, received)

Reached(p, r) == p \in net.crashed \/ round[p] >= r
AllReached(r) == \A p \in Process : Reached(p, r)

LEMMA IsEdgeOf == \A e : e \in Edges <=> e \in Process \X Process /\ e[1] # e[2]
  BY DEF Edges

LEMMA LengthType == \A c \in Networks, a, b \in Process : a # b => Length(c, a, b) \in Nat
  BY IsEdgeOf DEF Networks, Length

\* Process p takes one round from each of its channels, and adds one to each channel to a live process.
Turn(d, p) ==
  /\ d \in Networks /\ d.crashed = net.crashed
  /\ \A a, b \in Process : a # b /\ b \notin net.crashed =>
       Length(d, a, b) >= Length(net, a, b) + (IF a = p THEN 1 ELSE IF b = p THEN -1 ELSE 0)

LEMMA Exchange ==
  ASSUME net \in Networks, NEW p \in Process, NEW said, \A q \in DOMAIN said : q \in Others(p) /\ said[q] \in Messages
  PROVE  Turn(Sent(Received(net, p), p, said), p)
<1>1. PICK c \in Networks : c = Received(net, p) /\ c.crashed = net.crashed
  BY DEF Networks, Received
<1>2. \A a, b \in Process : a # b => Length(c, a, b) >= Length(net, a, b) - (IF b = p THEN 1 ELSE 0)
  BY <1>1, IsEdgeOf DEF Networks, Received, Length
<1>3. PICK d \in Networks : d = Sent(c, p, said) /\ d.crashed = c.crashed
  BY DEF Networks, Sent
<1>4. \A a, b \in Process : a # b /\ b \notin c.crashed => Length(d, a, b) = Length(c, a, b) + (IF a = p THEN 1 ELSE 0)
  BY <1>3, IsEdgeOf DEF Networks, Sent, Length, Others
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, LengthType DEF Turn

LEMMA Hearing ==
  ASSUME Inv, NEW p \in Process, NEW received \in Arriving(net, p)
  PROVE  /\ Heard(p, received) \subseteq Value /\ Choice(Heard(p, received)) \in Value
         /\ \A q \in DOMAIN Says(p, received) : q \in Others(p) /\ Says(p, received)[q] \in Messages
<1>1. ASSUME NEW q \in DOMAIN received PROVE received[q] \in Messages
  <2>1. net \in Networks
    BY DEF Inv
  <2>2. <<q, p>> \in Edges /\ net.sent[<<q, p>>] # << >> /\ received[q] \in net.sent[<<q, p>>][1]
    BY <2>1, IsEdgeOf DEF Arriving, Networks
  <2> QED
    BY <2>1, <2>2 DEF Networks
<1>2. Heard(p, received) \subseteq Value
  BY <1>1 DEF Heard, Inv, Messages
<1> QED
  BY <1>2, FloodSetAssumption DEF Choice, Says, Values, Messages

NoWayBack == \A p \in Process, r \in Nat : Reached(p, r) => Reached(p, r)'

LEMMA EachStep == Inv /\ [Next]_vars => Inv' /\ NoWayBack
<1> HAVE Inv /\ [Next]_vars
<1> net \in Networks /\ LastRound \in Nat /\ NONE \notin Value
  BY FloodSetAssumption DEF Inv, LastRound
<1> USE DEF NoWayBack, Reached
<1>1. ASSUME NEW p \in Process, NEW received \in Arriving(net, p), Round(p, received) PROVE Inv' /\ NoWayBack
  <2>1. Turn(net', p) /\ Heard(p, received) \subseteq Value /\ Choice(Heard(p, received)) \in Value
    BY <1>1, Hearing, Exchange DEF Round
  <2> QED
    BY <1>1, <2>1, LengthType DEF Round, Inv, Turn
<1>2. ASSUME NEW p \in Process, NEW received \in Arriving(net, p), NEW R, CrashSending(p, R, received)
      PROVE  Inv' /\ NoWayBack
  <2> DEFINE said == [q \in DOMAIN Says(p, received) \cap R |-> Says(p, received)[q]]
             d    == Sent(Received(net, p), p, said)
  <2>1. \A q \in DOMAIN said : q \in Others(p) /\ said[q] \in Messages
    BY Hearing
  <2>2. Turn(d, p)
    BY <2>1, Exchange
  <2>3. /\ net' \in Networks /\ net'.crashed = net.crashed \cup {p}
        /\ \A a, b \in Process : a # b /\ b # p => Length(net', a, b) = Length(d, a, b)
    BY <1>2, <2>2, IsEdgeOf DEF CrashSending, CutShort, Turn, Networks, Length
  <2> QED
    BY <1>2, <2>2, <2>3, LengthType DEF CrashSending, Inv, Turn
<1>3. CASE UNCHANGED vars
  BY <1>3 DEF vars, Inv
<1> QED
  BY <1>1, <1>2, <1>3 DEF Next

LEMMA AlwaysInv == Spec => []Inv
<1>1. Init => Inv
  BY FloodSetAssumption, IsEdgeOf DEF Init, Inv, Networks, NoMessages, Length, LastRound
<1> QED
  BY <1>1, EachStep, PTL DEF Spec

\* Rule WF1: when nobody is behind, a process takes its round.
LEMMA TakesItsRound ==
  ASSUME NEW r \in 0..LastRound, NEW p \in Process
  PROVE  FairSpec /\ <>[]AllReached(r) => <>[]Reached(p, r + 1)
<1> r \in Nat /\ r =< LastRound
  BY FloodSetAssumption DEF LastRound
<1> DEFINE P == Inv /\ AllReached(r) /\ ~ Reached(p, r + 1)
<1>1. Inv /\ [Next]_vars /\ Reached(p, r + 1) => Reached(p, r + 1)'
  BY EachStep DEF NoWayBack
<1>2. P /\ <<Step(p)>>_vars => Reached(p, r + 1)'
  BY DEF Inv, AllReached, Reached, Step, Round
<1>3. P => ENABLED <<Step(p)>>_vars
  <2>1. P => /\ round \in [Process -> Nat] /\ round[p] = r /\ p \notin net.crashed
             /\ \A e \in DOMAIN net.sent : e[2] = p => net.sent[e] # << >> \/ e[1] \in net.crashed
    BY IsEdgeOf DEF Inv, AllReached, Reached, Networks, Length
  <2>2. P => Arriving(net, p) # {}
    BY <2>1 DEF Arriving
  <2> QED
    BY <2>1, <2>2, ExpandENABLED DEF Step, Round, vars
<1>4. FairSpec => Spec /\ WF_vars(Step(p))
  BY DEF FairSpec, Fairness, Step
<1> QED
  BY AlwaysInv, <1>1, <1>2, <1>3, <1>4, PTL DEF Spec

THEOREM Decides == FairSpec => Termination
<1> LastRound \in Nat /\ IsFiniteSet(Process)
  BY FloodSetAssumption DEF LastRound
<1> DEFINE Gets(r) == r =< LastRound + 1 /\ FairSpec => <>[]AllReached(r)
<1>1. Gets(0)
  <2>1. Inv => AllReached(0)
    BY DEF Inv, AllReached, Reached
  <2> QED
    BY <2>1, AlwaysInv, PTL DEF FairSpec
<1>2. ASSUME NEW r \in Nat PROVE Gets(r) => Gets(r + 1)
  <2>1. (\A p \in Process : <>[]Reached(p, r + 1)) => <>[]AllReached(r + 1)
    BY EventuallyAll DEF AllReached
  <2> QED
    BY <2>1, TakesItsRound
<1>3. \A r \in Nat : Gets(r)
  <2> HIDE DEF Gets
  <2> QED
    BY <1>1, <1>2, NatInduction
<1>4. FairSpec => <>[]AllReached(LastRound + 1)
  BY <1>3
<1>5. Inv /\ AllReached(LastRound + 1) => \A p \in Process : p \in net.crashed \/ decision[p] # NONE
  BY DEF Inv, AllReached, Reached
<1> QED
  BY <1>4, <1>5, AlwaysInv, PTL DEF FairSpec, Termination
=============================================================================
