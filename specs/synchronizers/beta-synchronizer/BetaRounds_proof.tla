-------------------------- MODULE BetaRounds_proof --------------------------
(***************************************************************************)
(* The clients of the beta synchronizer see synchronous rounds, and every  *)
(* node reaches every pulse.                                               *)
(*                                                                         *)
(* BetaSynchronizer_proof gives what Clients_proof needs. When no message  *)
(* is left, a busy node that cannot go on waits for a busy child, which    *)
(* cannot go on for ever. So the root is called, and by Pulses_proof       *)
(* nobody stays behind.                                                    *)
(***************************************************************************)
EXTENDS BetaSynchronizer_proof, ClusterPulses_proof

Stage == [p \in Node |-> IF status[p] = "busy" THEN 2 ELSE IF status[p] = "ready" THEN 1 ELSE 0]

\* Nodes wait only for their children, and the root waits for no call.
Duties == \A p \in Node : missing[p] \subseteq Children(p) /\ (parent[p] = NONE => status[p] # "ready")
Whole  == ClientsOK /\ Duties /\ \E l \in Layout : Inv(l)

LEMMA Stepping == ASSUME Whole, Next, [\E p \in Node : FinitePulse(p)]_pulse PROVE Advances(Stage) /\ Duties'
<1>1. PICK l \in Layout : Inv(l)
  BY DEF Whole
<1> /\ ClientsOK /\ Duties /\ Wired /\ Nodes /\ Laid(l)
    /\ SameForClients(chan, chan) /\ \A a, b, x : Count(chan, a, b, x) \in Nat
  BY <1>1, SameNetwork DEF Whole, ClientsOK, Inv, Client, Tree
<1>2. Waits /\ Waits'
  <2>1. Inv(l) => Waits
    BY Waiting
  <2>2. Inv(l)' => Waits'
    <3>1. ASSUME NEW k PROVE Inv(k) => Waits
      BY ONLY Waiting
    <3>2. Inv(l) => Waits
      BY ONLY <3>1
    <3> QED
      BY ONLY <3>2, PTL
  <2> QED
    BY <1>1, <2>1, <2>2, Preserved
<1> USE DEF Advances, One, Nodes
<1>3. ASSUME NEW p \in Node, NEW r \in Nat, NEW said \in SUBSET Saying, IsFiniteSet(said), BeginPulse(p, r, said)
      PROVE  Pulses /\ Duties'
  <2>1. Pulses /\ \A a, b, x : x.type = "OurSafe" => Count(chan', a, b, x) = Count(chan, a, b, x)
    BY <1>2, <1>3, ClusterPulse DEF BeginPulse, Pulse
  <2> QED
    BY <1>3, <2>1 DEF BeginPulse, Begins, Duties, Children
<1>4. ASSUME NEW p \in Node, NEW q \in neighbours[p], NEW m \in Arriving(chan, q, p),
             ReceivePayload(p, q, m) \/ ReceiveAck(p, q, m)
      PROVE  Advances(Stage) /\ Duties'
  <2>1. Delivers
    BY <1>4 DEF ReceivePayload, ReceiveAck, Delivers, Wired
  <2> QED
    BY <1>4, <2>1, ClientDelivery DEF ReceivePayload, ReceiveAck, Stage, SameSlots, OfClients, Duties, Children
<1>5. ASSUME NEW p \in Node, NEW m \in Alphabet(pulse[p]), parent[p] # NONE, chan' = Sent(chan, p, parent[p], m)
      PROVE  /\ SameForClients(chan, chan')
             /\ \A a, b, x : Count(chan', a, b, x) = Count(chan, a, b, x) + One(a = p /\ b \in {parent[p]} /\ x = m)
  <2>1. {parent[p]} \subseteq neighbours[p] /\ \E q \in {parent[p]} : {parent[p]} = {q} /\ chan' = Sent(chan, p, q, m)
    BY <1>5, Edges
  <2> HIDE DEF One
  <2> QED
    BY <2>1, SendingControl
<1>6. \A p \in Node, r \in Nat : \A said : BeginPulse(p, r, said) => pulse' # pulse
  BY DEF BeginPulse, Begins
<1>7. ASSUME NEW p \in Node, TellSafe(p) PROVE Advances(Stage) /\ Duties'
  <2>1. Controls
    BY <1>5, <1>7, Safe \in Alphabet(pulse[p]) DEF TellSafe, Controls, Safe, Alphabet
  <2>2. Stage'[p] # Stage[p] /\ \A x \in Node : Stage'[x] =< Stage[x]
    BY <1>7 DEF TellSafe, Stage
  <2> QED
    BY <1>7, <2>1, <2>2 DEF TellSafe, Duties, Children
<1>8. ASSUME NEW p \in Node, NEW q \in neighbours[p], NEW m \in Arriving(chan, q, p),
             ReceiveSafe(p, q, m) \/ ReceivePulse(p, q, m)
      PROVE  Advances(Stage) /\ Duties'
  <2> USE <1>8 DEF ReceiveSafe, ReceivePulse
  <2>1. Controls /\ Consumes
    BY ReceivingControl DEF Controls, Consumes, OfClients
  <2>2. \A x \in Node : Stage'[x] =< Stage[x]
    BY DEF Stage
  <2> QED
    BY <2>1, <2>2 DEF Duties, Children
<1> QED
  BY <1>3, <1>4, <1>6, <1>7, <1>8 DEF Next, Step, FinitePulse

LEMMA Stuttering == UNCHANGED vars => UNCHANGED Visible(Stage) /\ (Duties => Duties')
  BY DEF vars, Visible, Stage, Duties, Children

LEMMA Always == FiniteSpec => []Whole /\ InRounds
<1> DEFINE clients == <<neighbours, pulse, awaiting, heard, early, chan>>
           Fresh   == pulse = [p \in Node |-> 0] /\ (\A a, b, m : Count(chan, a, b, m) = 0)
             /\ heard = [p \in Node |-> {}]
<1>1. Init => Whole /\ Fresh
  <2> HAVE Init
  <2>1. PICK l \in Layout : ClusterInit(l) /\ chan = NoMessages(l.graph)
    BY DEF Init
  <2>2. ClientsOK /\ \A a, b, m : Count(chan, a, b, m) = 0
    BY <2>1, ClustersAtFirst
  <2> QED
    BY <2>2, Initially DEF Init, ClusterInit, ClientInit, Whole, Duties, Children
<1>2. Whole /\ [Next]_vars /\ [\E p \in Node : FinitePulse(p)]_pulse =>
        Whole' /\ [Pulses \/ Delivers \/ Controls]_clients
  BY Stepping, Stuttering, SameNetwork, ClientsStayOK, Preserved DEF Whole, Advances, vars, Controls
<1>3. FiniteSpec => []Whole /\ [][Pulses \/ Delivers \/ Controls]_clients
  BY <1>1, <1>2, PTL DEF FiniteSpec, Spec
<1> QED
  BY <1>1, <1>3, ClientsSeeRounds DEF FiniteSpec, Spec, Whole

Can(p) ==
  \/ HasMail(p, {"Payload", "Ack", "Safe", "Pulse"})
  \/ status[p] = "busy" /\ awaiting[p] = {} /\ missing[p] = {}
  \/ status[p] = "called"

LEMMA NeverStuck == ASSUME Whole, Node # {} PROVE \E p \in Node : Can(p)
<1> SUFFICES ASSUME \A p \in Node : ~ Can(p), NEW l, Inv(l), Duties PROVE FALSE
  BY DEF Whole
<1>1. (\A a, b : Count(chan, a, b, Safe) = 0 /\ Count(chan, a, b, Pulse) = 0) /\ \A p \in Node : awaiting[p] = {}
  BY NoMail DEF Whole, Can, Safe, Pulse
<1> DEFINE S == {p \in Node : status[p] = "busy"}
<1>2. Laid(l) /\ S \in SUBSET Node /\ \A p \in S : \E c \in S : parent[c] = p
  BY <1>1 DEF Inv, Client, Tree, Nodes, Turn, Can, Duties, Children, One
<1>3. S = {}
  <2> HIDE DEF S
  <2> QED
    BY <1>2, NoEndlessDescent
<1>4. \E p \in Node : parent[p] = NONE
  BY <1>2, Leaders
<1> QED
  BY <1>3, <1>4 DEF Inv, Tree, Nodes, Can, Duties

LEMMA CanStep == ASSUME NEW p \in Node PROVE Whole /\ Can(p) => ENABLED <<Step(p)>>_vars
<1> DEFINE Acts == \/ BeginPulse(p, pulse[p] + 1, {}) \/ TellSafe(p)
                   \/ \E q \in neighbours[p] : \E m \in Arriving(chan, q, p) :
                        ReceivePayload(p, q, m) \/ ReceiveAck(p, q, m) \/ ReceiveSafe(p, q, m) \/ ReceivePulse(p, q, m)
<1>1. Whole /\ Can(p) => ENABLED (Whole /\ Acts)
  BY CanKeepSilent, ExpandENABLED
  DEF Can, HasMail, BeginPulse, Begins, TellSafe, ReceivePayload, Hears, ReceiveAck, IsAcknowledged, ReceiveSafe,
      ReceivePulse
<1>2. Whole /\ Acts => Step(p) /\ [\E q \in Node : FinitePulse(q)]_pulse
  BY CanKeepSilent, Whole => pulse[p] + 1 \in Nat, {} \in SUBSET Saying
  DEF Whole, ClientsOK, ClientTypes, Step, FinitePulse,
      TellSafe, ReceivePayload, Hears, ReceiveAck, IsAcknowledged, ReceiveSafe, ReceivePulse
<1>3. Whole /\ Acts => <<Step(p)>>_vars
  <2> HIDE DEF Acts
  <2> QED
    BY <1>2, Step(p) => Next, Stepping, AdvancingChanges, Stuttering DEF Whole, Next
<1> QED
  BY <1>1, <1>3, ENABLEDaxioms

THEOREM SeesRounds == FiniteSpec => InRounds
  BY Always

THEOREM GoesOn == FiniteSpec /\ Fairness => PulsesGoOn
<1> SUFFICES ASSUME NEW r \in Nat PROVE FiniteSpec /\ Fairness => <>(\A p \in Node : pulse[p] >= r)
  BY DEF PulsesGoOn
<1> DEFINE Stuck == FiniteSpec /\ Fairness /\ []Behind(r)
<1>1. Stuck => []Whole /\ <>[][FALSE]_vars
  <2>1. /\ [](ClientsOK /\ Stage \in [Node -> Nat] /\ Behind(r)) /\ [][Advances(Stage)]_(Visible(Stage))
        => <>[][FALSE]_(Visible(Stage))
    BY ComesToRest
  <2>2. Whole /\ Next /\ [\E p \in Node : FinitePulse(p)]_pulse => Advances(Stage) /\ ~ UNCHANGED Visible(Stage)
    BY Stepping, AdvancingChanges DEF Whole
  <2>3. Whole => ClientsOK /\ Stage \in [Node -> Nat]
    BY DEF Whole, Stage
  <2> QED
    BY <2>1, <2>2, <2>3, Stuttering, Always, PTL DEF FiniteSpec, Spec
<1>2. ASSUME NEW p \in Node PROVE Stuck => <>[]~ Can(p)
  <2>1. Can(p) /\ UNCHANGED vars => Can(p)'
    BY DEF vars, Can, HasMail
  <2>2. Whole /\ Can(p) => ENABLED <<Step(p)>>_vars
    BY CanStep
  <2>3. Fairness => WF_vars(Step(p))
    BY DEF Fairness
  <2> QED
    BY <1>1, <2>1, <2>2, <2>3, PTL
<1>3. Stuck => <>[](\A p \in Node : ~ Can(p))
  BY <1>2, FiniteNode, EventuallyAll
<1>4. Whole /\ Behind(r) => ~ \A p \in Node : ~ Can(p)
  BY NeverStuck DEF Behind
<1>5. Whole /\ ~ Behind(r) => \A p \in Node : pulse[p] >= r
  BY DEF Whole, ClientsOK, ClientTypes, Behind
<1> QED
  BY <1>3, <1>4, <1>5, Always, PTL

\* synod: accept absent-value Ready: Alphabet also lists the messages of the other synchronizers
=============================================================================
