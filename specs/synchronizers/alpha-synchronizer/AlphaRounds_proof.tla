------------------------- MODULE AlphaRounds_proof --------------------------
(***************************************************************************)
(* The clients of the alpha synchronizer see synchronous rounds, and every *)
(* node reaches every pulse.                                               *)
(*                                                                         *)
(* A node begins a pulse only when each neighbour has said that it is      *)
(* safe, which is what Clients_proof needs. And each such report is known  *)
(* or under way. So when no message is left, the slowest node can go on,   *)
(* and by Pulses_proof nobody stays behind.                                *)
(***************************************************************************)
EXTENDS AlphaSynchronizer, Pulses_proof

\* A node sends finitely many payloads in a pulse.
FinitePulse(p) == \E r \in Nat, said \in SUBSET Saying : IsFiniteSet(said) /\ BeginPulse(p, r, said)
FinitePulses   == Spec /\ [][\E p \in Node : FinitePulse(p)]_pulse

Stage       == [p \in Node |-> IF safe[p] THEN 0 ELSE 1]
LastSafe(q) == IF safe[q] THEN pulse[q] ELSE pulse[q] - 1

Reports ==
  /\ safe \in [Node -> BOOLEAN] /\ DOMAIN known = Node
  /\ \A p \in Node : known[p] \in [neighbours[p] -> Int] /\ (safe[p] => awaiting[p] = {})
  /\ \A p, q \in Node : q \in neighbours[p] =>
       /\ known[p][q] =< LastSafe(q)
       /\ known[p][q] = LastSafe(q) \/ Count(chan, q, p, Safe(LastSafe(q))) > 0
       /\ \A m : m.type = "Safe" /\ Count(chan, q, p, m) > 0 => m.pulse \in Nat /\ m.pulse =< LastSafe(q)
Whole == ClientsOK /\ Reports

LEMMA Stepping == ASSUME Whole, Next, [\E p \in Node : FinitePulse(p)]_pulse PROVE Advances(Stage) /\ Reports'
<1> /\ ClientsOK /\ Reports /\ Wired /\ pulse \in [Node -> Nat] /\ awaiting \in [Node -> SUBSET Node]
    /\ SameForClients(chan, chan) /\ \A a, b, x : Count(chan, a, b, x) \in Nat
  BY SameNetwork DEF Whole, ClientsOK, ClientTypes
<1> USE DEF Advances, One
<1>1. ASSUME NEW p \in Node, NEW r \in Nat, NEW said \in SUBSET Saying, IsFiniteSet(said), BeginPulse(p, r, said)
      PROVE  Pulses /\ Reports'
  <2> USE <1>1 DEF BeginPulse
  <2>1. SameForClients(chan', chan') /\ \A a, b, x : x.type = "Safe" => Count(chan', a, b, x) = Count(chan, a, b, x)
    BY Speaking DEF Payload
  <2>2. PulsesWith(p, said)
    BY <2>1, MayBegin(p) DEF PulsesWith, MayBegin, Reports, LastSafe, Wired
  <2> QED
    BY <2>1, <2>2 DEF Pulses, Reports, LastSafe, Begins, Safe
<1>2. ASSUME NEW p \in Node, TellSafe(p) PROVE Advances(Stage) /\ Reports'
  <2> USE <1>2 DEF TellSafe
  <2>1. /\ SameForClients(chan, chan')
        /\ \A a, b, x :
             Count(chan', a, b, x) = Count(chan, a, b, x) + One(a = p /\ b \in neighbours[p] /\ x = Safe(pulse[p]))
    BY Safe(pulse[p]) \in Alphabet(pulse[p]), neighbours[p] \subseteq neighbours[p], SendingControl DEF Safe, Alphabet
  <2>2. Stage'[p] # Stage[p] /\ \A x \in Node : Stage'[x] =< Stage[x]
    BY DEF Stage, Reports
  <2> QED
    BY <2>1, <2>2 DEF Controls, Reports, LastSafe, Safe, Wired
<1>3. ASSUME NEW p \in Node, NEW q \in neighbours[p], NEW m \in Arriving(chan, q, p),
             ReceivePayload(p, q, m) \/ ReceiveAck(p, q, m)
      PROVE  Advances(Stage) /\ Reports'
  <2>1. Delivers /\ UNCHANGED <<safe, known>>
    BY <1>3 DEF ReceivePayload, ReceiveAck, Delivers, Wired
  <2> QED
    BY <2>1, ClientDelivery DEF Stage, Reports, LastSafe, Safe, SameSlots, OfClients
<1>4. ASSUME NEW p \in Node, NEW q \in neighbours[p], NEW m \in Arriving(chan, q, p), ReceiveSafe(p, q, m)
      PROVE  Advances(Stage) /\ Reports'
  <2> USE <1>4 DEF ReceiveSafe, OfClients
  <2>1. /\ Controls /\ Consumes /\ q \in Node /\ Count(chan, q, p, m) > 0
        /\ \A a, b, x : Count(chan', a, b, x) = Count(chan, a, b, x) - One(a = q /\ b = p /\ x = m)
    BY ReceivingControl DEF Controls, Consumes
  <2> QED
    BY <2>1 DEF Stage, Reports, LastSafe, Safe
<1>5. \A p \in Node, r \in Nat : \A said : BeginPulse(p, r, said) => pulse' # pulse
  BY DEF BeginPulse, Begins
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>5 DEF Next, Step, FinitePulse

LEMMA Stuttering == UNCHANGED vars => UNCHANGED Visible(Stage) /\ (Reports => Reports')
  BY DEF vars, Visible, Stage, Reports, LastSafe

LEMMA Always == FinitePulses => []Whole /\ InRounds
<1> DEFINE clients == <<neighbours, pulse, awaiting, heard, early, chan>>
<1>1. ASSUME Init
      PROVE  ClientsOK /\ Reports /\ pulse = [p \in Node |-> 0] /\ (\A a, b, m : Count(chan, a, b, m) = 0)
        /\ heard = [p \in Node |-> {}]
  <2>1. PICK E \in Graph : ClientInit(E) /\ chan = NoMessages(E)
    BY <1>1 DEF Init
  <2>2. ClientsOK /\ \A a, b, m : Count(chan, a, b, m) = 0
    BY <2>1, GraphAssumption, ClientsAtFirst
  <2> QED
    BY <1>1, <2>2 DEF Init, ClientInit, Reports, LastSafe
<1>2. Whole /\ [Next]_vars /\ [\E p \in Node : FinitePulse(p)]_pulse =>
        Whole' /\ [Pulses \/ Delivers \/ Controls]_clients
  BY Stepping, Stuttering, SameNetwork, ClientsStayOK DEF Whole, Advances, vars, Controls
<1>3. Init => ClientsOK /\ Reports /\ pulse = [p \in Node |-> 0] /\ (\A a, b, m : Count(chan, a, b, m) = 0)
        /\ heard = [p \in Node |-> {}]
  BY <1>1
<1> QED
  BY <1>2, <1>3, ClientsSeeRounds, PTL DEF FinitePulses, Spec, Whole

Can(p) ==
  \/ HasMail(p, {"Payload", "Ack", "Safe"})
  \/ ~ safe[p] /\ awaiting[p] = {}
  \/ safe[p] /\ \A q \in neighbours[p] : known[p][q] >= pulse[p]

LEMMA NeverStuck == ASSUME Whole, Node # {} PROVE \E p \in Node : Can(p)
<1> SUFFICES ASSUME \A p \in Node : ~ Can(p) PROVE FALSE
  OBVIOUS
<1>1. (\A a, b, r : Count(chan, a, b, Safe(r)) = 0) /\ \A p \in Node : awaiting[p] = {}
  BY NoMail DEF Whole, Can, Safe
<1>2. PICK p \in Node : \A q \in Node : pulse[q] >= pulse[p]
  BY Slowest DEF Whole
<1> QED
  BY <1>1, <1>2 DEF Whole, Can, Reports, LastSafe, ClientsOK, Wired

LEMMA CanStep == ASSUME NEW p \in Node PROVE Whole /\ Can(p) => ENABLED <<Step(p)>>_vars
<1> DEFINE Acts == \/ BeginPulse(p, pulse[p] + 1, {}) \/ TellSafe(p)
                   \/ \E q \in neighbours[p] : \E m \in Arriving(chan, q, p) :
                        ReceivePayload(p, q, m) \/ ReceiveAck(p, q, m) \/ ReceiveSafe(p, q, m)
<1>1. Whole /\ Can(p) => ENABLED (Whole /\ Acts)
  BY CanKeepSilent, ExpandENABLED
  DEF Can, HasMail, BeginPulse, Begins, TellSafe, ReceivePayload, Hears, ReceiveAck, IsAcknowledged, ReceiveSafe
<1>2. Whole /\ Acts => Step(p) /\ [\E q \in Node : FinitePulse(q)]_pulse
  BY CanKeepSilent, Whole => pulse[p] + 1 \in Nat, {} \in SUBSET Saying
  DEF Whole, ClientsOK, ClientTypes, Step, FinitePulse, TellSafe, ReceivePayload, Hears, ReceiveAck, IsAcknowledged,
      ReceiveSafe
<1>3. Whole /\ Acts => <<Step(p)>>_vars
  <2> HIDE DEF Acts
  <2> QED
    BY <1>2, Step(p) => Next, Stepping, AdvancingChanges, Stuttering DEF Whole, Next
<1> QED
  BY <1>1, <1>3, ENABLEDaxioms

THEOREM SeesRounds == FinitePulses => InRounds
  BY Always

THEOREM GoesOn == FinitePulses /\ Fairness => PulsesGoOn
<1> SUFFICES ASSUME NEW r \in Nat PROVE FinitePulses /\ Fairness => <>(\A p \in Node : pulse[p] >= r)
  BY DEF PulsesGoOn
<1> DEFINE Stuck == FinitePulses /\ Fairness /\ []Behind(r)
<1>1. Stuck => []Whole /\ <>[][FALSE]_vars
  <2>1. /\ [](ClientsOK /\ Stage \in [Node -> Nat] /\ Behind(r)) /\ [][Advances(Stage)]_(Visible(Stage))
        => <>[][FALSE]_(Visible(Stage))
    BY ComesToRest
  <2>2. Whole /\ Next /\ [\E p \in Node : FinitePulse(p)]_pulse => Advances(Stage) /\ ~ UNCHANGED Visible(Stage)
    BY Stepping, AdvancingChanges DEF Whole
  <2>3. Whole => ClientsOK /\ Stage \in [Node -> Nat]
    BY DEF Whole, Stage
  <2> QED
    BY <2>1, <2>2, <2>3, Stuttering, Always, PTL DEF FinitePulses, Spec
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

\* synod: accept absent-value Pulse: Alphabet also lists the messages of the other synchronizers
=============================================================================
