-------------------------- MODULE Reordering_proof --------------------------
(***************************************************************************)
(* The theorem of Chandy and Lamport, for any processes and channels and   *)
(* any number of transfers. The recorded state is reachable from the state *)
(* in which the snapshot began, and the present state is reachable from    *)
(* it.                                                                     *)
(*                                                                         *)
(* History variables log each transfer that is sent or received after the  *)
(* snapshot began: in early if its process had not recorded yet, and       *)
(* otherwise in late. Cut is the state at the early side of the cut. The   *)
(* early events lead from the beginning to Cut, and the late ones from     *)
(* there to the present. A new early event can overtake all late ones,     *)
(* because they happened at other processes. In the end, Cut is the        *)
(* snapshot.                                                               *)
(*                                                                         *)
(* This is TheSnapshotMightHaveBeen of MCChandyLamportCut, with two logs   *)
(* in the place of its SelectSeq.                                          *)
(***************************************************************************)
EXTENDS RecordedIsAll_proof

VARIABLES begin, early, late

\* The amounts of the messages s: all, or only those ahead of the marker.
RECURSIVE Carried(_, _)
Carried(s, onlyAhead) ==
  IF s = << >> \/ (onlyAhead /\ Head(s) = Marker) THEN << >>
  ELSE IF Head(s) = Marker THEN Carried(Tail(s), onlyAhead)
  ELSE <<Head(s).amount>> \o Carried(Tail(s), onlyAhead)

Way(e)      == Carried(chan[e], FALSE)
EarlyWay(e) == IF Expects(e) THEN Noted(e) \o Carried(chan[e], TRUE) ELSE Noted(e)

\* Global states: the money at each process, and the amounts under way.
State    == [money : [Process -> Int], way : [Channel -> Seq(Nat)]]
Global   == [money |-> balance, way |-> [e \in Channel |-> Way(e)]]
Snapshot == [money |-> saved, way |-> [e \in Channel |-> Noted(e)]]
Cut      == [money |-> AtProcesses, way |-> [e \in Channel |-> EarlyWay(e)]]

\* An amount is sent or received. That can happen in the global state g, and leads to After(g, v).
Event == [sends : BOOLEAN, over : Channel, amount : Nat]
At(v) == IF v.sends THEN v.over[1] ELSE v.over[2]

Can(g, v) ==
  IF v.sends THEN v.amount =< g.money[At(v)] ELSE g.way[v.over] # << >> /\ Head(g.way[v.over]) = v.amount

MoneyAfter(n, p, v) == IF p # At(v) THEN n ELSE IF v.sends THEN n - v.amount ELSE n + v.amount
WayAfter(s, e, v)   == IF e # v.over THEN s ELSE IF v.sends THEN Append(s, v.amount) ELSE Tail(s)
After(g, v) ==
  [money |-> [p \in Process |-> MoneyAfter(g.money[p], p, v)], way |-> [e \in Channel |-> WayAfter(g.way[e], e, v)]]

\* The events s can happen one by one, and lead from g to h.
RECURSIVE Leads(_, _, _)
Leads(g, s, h) == IF s = << >> THEN g = h ELSE Can(g, Head(s)) /\ Leads(After(g, Head(s)), Tail(s), h)

Begun == \E p \in Process : saved[p] # NONE

Logs(v) ==
  IF ~ Begun THEN begin' = Global' /\ UNCHANGED <<early, late>>
  ELSE IF saved[At(v)] = NONE THEN early' = Append(early, v) /\ UNCHANGED <<begin, late>>
  ELSE late' = Append(late, v) /\ UNCHANGED <<begin, early>>

Sends(p, q, a)    == [sends |-> TRUE, over |-> <<p, q>>, amount |-> a]
Receives(p, q, a) == [sends |-> FALSE, over |-> <<q, p>>, amount |-> a]

\* Next, with the logs. They restrict no step.
LoggingNext ==
  \E p \in Process :
    \/ \E q \in OutOf(p), a \in 1..balance[p] : SendTransfer(p, q, a) /\ Logs(Sends(p, q, a))
    \/ \E q \in Into(p) : \E m \in Arriving(chan, q, p) :
         \/ ReceiveTransfer(p, q, m) /\ Logs(Receives(p, q, m.amount))
         \/ ReceiveMarker(p, q, m) /\ UNCHANGED <<begin, early, late>>
    \/ Record(p) /\ UNCHANGED <<begin, early, late>>

LoggingInit == Init /\ begin = Global /\ early = << >> /\ late = << >>
LoggingSpec == LoggingInit /\ [][LoggingNext]_<<vars, begin, early, late>>

MightHaveBeen == Complete => Leads(begin, early, Snapshot) /\ Leads(Snapshot, late, Global)

-----------------------------------------------------------------------------
LEMMA Events == \A v \in Event : v.sends \in BOOLEAN /\ v.over \in Channel /\ v.amount \in Nat /\ At(v) \in Process
  BY Channels DEF Event, At, IsChannel

LEMMA States ==
  ASSUME NEW g \in State, NEW v \in Event, Can(g, v)
  PROVE  /\ After(g, v) \in State /\ \A p \in Process : After(g, v).money[p] = MoneyAfter(g.money[p], p, v)
         /\ \A e \in Channel : After(g, v).way[e] = WayAfter(g.way[e], e, v)
  BY Events DEF State, Can, After, MoneyAfter, WayAfter

\* Events of different processes commute. On one channel, one appends and the other takes the head.
LEMMA Commuting ==
  ASSUME NEW g \in State, NEW v \in Event, NEW w \in Event, At(v) # At(w), Can(g, v), Can(g, w)
  PROVE  Can(After(g, v), w) /\ Can(After(g, w), v) /\ After(After(g, v), w) = After(After(g, w), v)
<1>1. (v.over = w.over => (v.sends <=> ~ w.sends)) /\ \A e \in Channel : g.way[e] \in Seq(Nat)
  BY DEF At, State
<1>2. Can(After(g, v), w) /\ Can(After(g, w), v)
  BY <1>1, Events DEF Can, After, MoneyAfter, WayAfter
<1>3. ASSUME NEW e \in Channel
      PROVE  WayAfter(WayAfter(g.way[e], e, v), e, w) = WayAfter(WayAfter(g.way[e], e, w), e, v)
  <2>1. \A a : g.way[e] # << >> => Tail(Append(g.way[e], a)) = Append(Tail(g.way[e]), a)
    BY <1>1, HeadTailAppend
  <2> QED
    BY <1>1, <2>1 DEF WayAfter, Can
<1>4. \A p \in Process :
        MoneyAfter(MoneyAfter(g.money[p], p, v), p, w) = MoneyAfter(MoneyAfter(g.money[p], p, w), p, v)
  BY DEF MoneyAfter
<1> QED
  BY <1>2, <1>3, <1>4 DEF After

LEMMA Leading ==
  ASSUME NEW s \in Seq(Event)
  PROVE  \A g, h : Leads(g, s, h) <=>
           IF s = << >> THEN g = h ELSE Can(g, Head(s)) /\ Leads(After(g, Head(s)), Tail(s), h)
  BY DEF Leads

LEMMA GoingOn ==
  ASSUME NEW v \in Event, NEW h, Can(h, v)
  PROVE  \A s \in Seq(Event) : \A g : Leads(g, s, h) => Leads(g, Append(s, v), After(h, v))
<1> DEFINE P(s) == \A g : Leads(g, s, h) => Leads(g, Append(s, v), After(h, v))
<1>1. ASSUME NEW s \in Seq(Event), s # << >> => P(Tail(s)) PROVE P(s)
  <2>1. /\ Append(s, v) \in Seq(Event) /\ Append(s, v) # << >> /\ << >> \in Seq(Event)
        /\ Head(Append(s, v)) = IF s = << >> THEN v ELSE Head(s)
        /\ Tail(Append(s, v)) = IF s = << >> THEN << >> ELSE Append(Tail(s), v)
    BY HeadTailAppend
  <2> QED
    BY <1>1, <2>1, Leading
<1>2. \A s \in Seq(Event) : P(s)
  <2> HIDE DEF P
  <2> QED
    BY <1>1, SequencesInductionTail
<1> QED
  BY <1>2

LEMMA Overtaking ==
  ASSUME NEW v \in Event, NEW Others \in SUBSET Event, \A w \in Others : At(w) # At(v), NEW h
  PROVE  \A s \in Seq(Others) : \A g \in State : Can(g, v) /\ Leads(g, s, h) => Leads(After(g, v), s, After(h, v))
<1> DEFINE P(s) == \A g \in State : Can(g, v) /\ Leads(g, s, h) => Leads(After(g, v), s, After(h, v))
<1>1. P(<< >>)
  BY << >> \in Seq(Event), Leading
<1>2. ASSUME NEW s \in Seq(Others), s # << >>, P(Tail(s)) PROVE P(s)
  <2> SUFFICES ASSUME NEW g \in State, Can(g, v), Leads(g, s, h) PROVE Leads(After(g, v), s, After(h, v))
    OBVIOUS
  <2> DEFINE w == Head(s)
  <2>1. s \in Seq(Event) /\ w \in Event /\ At(v) # At(w)
    BY <1>2
  <2>2. Can(g, w) /\ Leads(After(g, w), Tail(s), h)
    BY <1>2, <2>1, Leading
  <2>3. /\ After(g, w) \in State
        /\ Can(After(g, v), w) /\ Can(After(g, w), v) /\ After(After(g, v), w) = After(After(g, w), v)
    BY <2>1, <2>2, States, Commuting
  <2> QED
    BY <1>2, <2>1, <2>2, <2>3, Leading
<1>3. \A s \in Seq(Others) : P(s)
  <2> HIDE DEF P
  <2> QED
    BY <1>1, <1>2, SequencesInductionTail
<1> QED
  BY <1>3

-----------------------------------------------------------------------------
CarriedByHead(s, b) ==
  Carried(s, b) = IF s = << >> \/ (b /\ Head(s) = Marker) THEN << >>
                  ELSE IF Head(s) = Marker THEN Carried(Tail(s), b) ELSE <<Head(s).amount>> \o Carried(Tail(s), b)
CarriedByLast(s, b, m) ==
  /\ Carried(s, b) \in Seq(Nat)
  /\ Carried(Append(s, m), b) =
       IF m = Marker \/ (b /\ HasMarker(s)) THEN Carried(s, b) ELSE Append(Carried(s, b), m.amount)

LEMMA FromTheHead == ASSUME NEW s \in Seq(Message), NEW b \in BOOLEAN PROVE CarriedByHead(s, b)
  BY DEF CarriedByHead, Carried

LEMMA Joining ==
  ASSUME NEW s \in Seq(Nat), NEW t \in Seq(Nat), NEW a \in Nat
  PROVE  /\ s \o Append(t, a) = Append(s \o t, a) /\ Append(s, a) \o t = s \o (<<a>> \o t)
         /\ <<a>> \o t # << >> /\ Head(<<a>> \o t) = a /\ Tail(<<a>> \o t) = t
         /\ s \o << >> = s /\ << >> \o s = s /\ s \o t \in Seq(Nat) /\ <<a>> = Append(<< >>, a)
<1>1. s \o Append(t, a) = Append(s \o t, a)
  OBVIOUS
<1>2. Append(s, a) \o t = s \o (<<a>> \o t)
  OBVIOUS
<1>3. Tail(<<a>> \o t) = t
  OBVIOUS
<1> QED
  BY <1>1, <1>2, <1>3

LEMMA FromTheLast == ASSUME NEW m \in Message, NEW b \in BOOLEAN PROVE \A s \in Seq(Message) : CarriedByLast(s, b, m)
<1>1. \A x \in Message : x = Marker \/ x.amount \in Nat
  BY DEF Message
<1>2. ASSUME NEW s \in Seq(Message), s # << >> => CarriedByLast(Tail(s), b, m) PROVE CarriedByLast(s, b, m)
  <2>1. Unfolded(s) /\ CarriedByHead(s, b) /\ CarriedByHead(Append(s, m), b)
    BY Unfolding, FromTheHead
  <2>2. /\ Append(s, m) # << >> /\ (s # << >> => Head(s) \in Message)
        /\ Head(Append(s, m)) = IF s = << >> THEN m ELSE Head(s)
        /\ Tail(Append(s, m)) = IF s = << >> THEN << >> ELSE Append(Tail(s), m)
    BY HeadTailAppend
  <2>3. CASE s = << >>
    BY <1>1, <2>1, <2>2, <2>3 DEF Unfolded, CarriedByHead, CarriedByLast
  <2>4. CASE s # << >>
    <3> DEFINE t == Carried(Tail(s), b)
    <3>1. t \in Seq(Nat) /\ (Head(s) # Marker => <<Head(s).amount>> \in Seq(Nat))
      BY <1>1, <1>2, <2>2, <2>4 DEF CarriedByLast
    <3>2. Head(s) # Marker =>
            /\ <<Head(s).amount>> \o t \in Seq(Nat)
            /\ m # Marker => <<Head(s).amount>> \o Append(t, m.amount) = Append(<<Head(s).amount>> \o t, m.amount)
      BY <1>1, <3>1, Joining
    <3> QED
      BY <1>2, <2>1, <2>2, <2>4, <3>2 DEF Unfolded, CarriedByHead, CarriedByLast
  <2> QED
    BY <2>3, <2>4
<1> QED
  BY <1>2, SequencesInductionTail

LEMMA CarriesAmounts == \A s \in Seq(Message), b \in BOOLEAN : Carried(s, b) \in Seq(Nat)
  BY Marker \in Message, FromTheLast DEF Message, CarriedByLast

-----------------------------------------------------------------------------
NothingNoted == \A e \in Channel : saved[e[2]] = NONE => Noted(e) = << >>

\* The step is the event v, which is also one of the cut if it is early.
Happens(v) ==
  /\ v \in Event /\ UNCHANGED saved /\ NothingNoted' /\ Can(Global, v) /\ Global' = After(Global, v)
  /\ IF saved[At(v)] = NONE THEN Can(Cut, v) /\ Cut' = After(Cut, v) ELSE Cut' = Cut

LEMMA ByParts ==
  ASSUME Types, Types', NEW v \in Event, UNCHANGED saved, NothingNoted', Can(Global, v),
         saved[At(v)] = NONE => Can(Cut, v),
         \A p \in Process : balance'[p] = MoneyAfter(balance[p], p, v),
         \A e \in Channel : /\ Way(e)' = WayAfter(Way(e), e, v)
                            /\ EarlyWay(e)' = IF saved[At(v)] = NONE THEN WayAfter(EarlyWay(e), e, v) ELSE EarlyWay(e)
  PROVE  Happens(v)
<1>1. Global' = After(Global, v)
  BY DEF Types, Global, After
<1>2. \A p \in Process : AtProcess(p)' = IF saved[At(v)] = NONE THEN MoneyAfter(AtProcess(p), p, v) ELSE AtProcess(p)
  BY DEF AtProcess, MoneyAfter
<1>3. IF saved[At(v)] = NONE THEN Cut' = After(Cut, v) ELSE Cut' = Cut
  BY <1>2 DEF Cut, AtProcesses, After
<1> QED
  BY <1>1, <1>3 DEF Happens

LEMMA SendHappens ==
  ASSUME Inv, NothingNoted, NEW p \in Process, NEW q \in OutOf(p), NEW a \in 1..balance[p], SendTransfer(p, q, a)
  PROVE  Happens(Sends(p, q, a))
<1> DEFINE v == Sends(p, q, a)
<1>1. /\ <<p, q>> \in Channel /\ a \in Nat /\ Transfer(a) \in Message \ {Marker} /\ Transfer(a).amount = a
      /\ chan' = [chan EXCEPT ![<<p, q>>] = Append(@, Transfer(a))]
  BY DEF Inv, Types, SendTransfer, Sent, Transfer, Marker, Message, OutOf
<1>2. Types /\ Types' /\ v \in Event /\ At(v) = p /\ v.sends /\ v.over = <<p, q>> /\ v.amount = a
  BY <1>1, Sending DEF Inv, Sends, Event, At
<1>3. /\ UNCHANGED saved /\ NothingNoted' /\ Can(Global, v) /\ (saved[p] = NONE => Can(Cut, v))
      /\ \A r \in Process : balance'[r] = MoneyAfter(balance[r], r, v)
  BY <1>2 DEF Types, SendTransfer, NothingNoted, Noted, Can, Global, Cut, AtProcesses, AtProcess, MoneyAfter
<1>4. ASSUME NEW e \in Channel
      PROVE  /\ Way(e)' = WayAfter(Way(e), e, v)
             /\ EarlyWay(e)' = IF saved[p] = NONE THEN WayAfter(EarlyWay(e), e, v) ELSE EarlyWay(e)
  <2>1. Marked(e) /\ DOMAIN chan = Channel /\ Noted(e) \in Seq(Nat) /\ chan[e] \in Seq(Message)
    BY DEF Inv, Types
  <2>2. CarriedByLast(chan[e], TRUE, Transfer(a)) /\ CarriedByLast(chan[e], FALSE, Transfer(a))
    BY <1>1, <2>1, FromTheLast
  <2>3. Noted(e) \o Append(Carried(chan[e], TRUE), a) = Append(Noted(e) \o Carried(chan[e], TRUE), a)
    BY <1>1, <2>1, <2>2, Joining DEF CarriedByLast
  <2> QED
    BY <1>1, <1>2, <2>1, <2>2, <2>3 DEF SendTransfer, CarriedByLast, Marked, Way, EarlyWay, WayAfter, Noted, Expects
<1> QED
  BY <1>2, <1>3, <1>4, ByParts

LEMMA FirstMessage ==
  ASSUME Inv, NEW p, NEW q, NEW m \in Arriving(chan, q, p)
  PROVE  LET s == chan[<<q, p>>]
         IN  /\ m.type = "Marker" => Carried(s, TRUE) = << >> /\ Carried(s, FALSE) = Carried(Tail(s), FALSE)
             /\ m.type = "Transfer" => \A b \in BOOLEAN : /\ Carried(s, b) = <<m.amount>> \o Carried(Tail(s), b)
                                                          /\ Carried(Tail(s), b) \in Seq(Nat)
<1> DEFINE s == chan[<<q, p>>]
<1>1. s \in Seq(Message) /\ s # << >> /\ m = Head(s) /\ m \in Message /\ Tail(s) \in Seq(Message)
  BY DEF Inv, Types, Arriving
<1>2. \A b \in BOOLEAN : CarriedByHead(s, b) /\ Carried(Tail(s), b) \in Seq(Nat)
  BY <1>1, FromTheHead, CarriesAmounts
<1> QED
  BY <1>1, <1>2 DEF CarriedByHead, Message, Marker

LEMMA ReceiveHappens ==
  ASSUME Inv, NothingNoted, NEW p \in Process, NEW q, NEW m \in Arriving(chan, q, p), ReceiveTransfer(p, q, m)
  PROVE  Happens(Receives(p, q, m.amount))
<1> DEFINE c == <<q, p>>
           a == m.amount
           v == Receives(p, q, a)
           Rest(b) == Carried(Tail(chan[c]), b)
<1>1. /\ c \in Channel /\ a \in Nat /\ UNCHANGED <<saved, open>>
      /\ \A e \in Channel : chan'[e] = IF e = c THEN Tail(chan[c]) ELSE chan[e]
  BY Arrival DEF ReceiveTransfer
<1>2. Types /\ Types' /\ v \in Event /\ At(v) = p /\ ~ v.sends /\ v.over = c /\ v.amount = a
  BY <1>1, Receiving DEF Inv, Receives, Event, At
<1>3. \A e \in Channel : Noted(e)' = IF e = c /\ q \in open[p] THEN Append(Noted(e), a) ELSE Noted(e)
  BY Channels DEF IsChannel, Inv, Types, ReceiveTransfer, Noted
<1>4. Noted(c) \in Seq(Nat) /\ (saved[p] = NONE => q \notin open[p] /\ Noted(c) = << >>)
  BY <1>1 DEF Inv, Types, NothingNoted
<1>5. \A b \in BOOLEAN : Carried(chan[c], b) = <<a>> \o Rest(b) /\ Rest(b) \in Seq(Nat)
  BY FirstMessage DEF ReceiveTransfer
<1>6. Way(c) # << >> /\ Head(Way(c)) = a /\ Tail(Way(c)) = Rest(FALSE)
  BY <1>1, <1>4, <1>5, Joining DEF Way
<1>7. /\ saved[p] = NONE => EarlyWay(c) # << >> /\ Head(EarlyWay(c)) = a /\ Tail(EarlyWay(c)) = Noted(c) \o Rest(TRUE)
      /\ q \in open[p] => EarlyWay(c) = Append(Noted(c), a) \o Rest(TRUE)
  <2>1. Rest(TRUE) \in Seq(Nat) /\ Carried(chan[c], TRUE) = <<a>> \o Rest(TRUE) /\ <<a>> \o Rest(TRUE) \in Seq(Nat)
    BY <1>1, <1>5
  <2> QED
    BY <1>1, <1>4, <2>1, Joining DEF EarlyWay, Expects
<1>8. \A e \in Channel : /\ Way(e)' = WayAfter(Way(e), e, v)
                         /\ EarlyWay(e)' = IF saved[p] = NONE THEN WayAfter(EarlyWay(e), e, v) ELSE EarlyWay(e)
  BY <1>1, <1>2, <1>3, <1>4, <1>6, <1>7 DEF Way, EarlyWay, WayAfter, Expects
<1>9. NothingNoted' /\ Can(Global, v) /\ (saved[p] = NONE => Can(Cut, v))
  BY <1>1, <1>2, <1>3, <1>4, <1>6, <1>7 DEF NothingNoted, Can, Global, Cut
<1>10. \A r \in Process : balance'[r] = MoneyAfter(balance[r], r, v)
  BY <1>2 DEF Types, ReceiveTransfer, MoneyAfter
<1> QED
  BY <1>1, <1>2, <1>8, <1>9, <1>10, ByParts

\* Recording is no event, and neither is the arrival of a marker.
NothingHappens ==
  Global' = Global /\ Cut' = Cut /\ NothingNoted' /\ \A p \in Process : saved[p] # NONE => saved'[p] # NONE

LEMMA MarkersAreNoEvents ==
  ASSUME Inv, NothingNoted, NEW p \in Process, NEW q, NEW m,
         Record(p) \/ (m \in Arriving(chan, q, p) /\ ReceiveMarker(p, q, m))
  PROVE  NothingHappens
<1> DEFINE Closes(e) == ~ Record(p) /\ e = <<q, p>>
<1>1. ASSUME NEW c \in [Channel -> Seq(Message)], chan' = SentToAll(c, p, OutOf(p), Marker)
      PROVE  \A e \in Channel, b \in BOOLEAN : Carried(chan'[e], b) = Carried(c[e], b)
  <2>1. \A e \in Channel, b \in BOOLEAN : CarriedByLast(c[e], b, Marker)
    BY Marker \in Message, FromTheLast DEF Message
  <2>2. chan' = [e \in Channel |-> IF e[1] = p THEN Append(c[e], Marker) ELSE c[e]]
    BY <1>1, Channels DEF IsChannel, SentToAll, OutOf
  <2> QED
    BY <2>1, <2>2 DEF CarriedByLast
<1>2. \A e \in Channel : /\ Way(e)' = Way(e)
                         /\ IF Closes(e) THEN Carried(chan[e], TRUE) = << >>
                            ELSE Carried(chan'[e], TRUE) = Carried(chan[e], TRUE)
  <2>1. CASE Record(p)
    BY <1>1, <2>1 DEF Inv, Types, Record, Way
  <2>2. CASE ~ Record(p)
    BY <1>1, <2>2, Arrival, FirstMessage DEF ReceiveMarker, Way
  <2> QED
    BY <2>1, <2>2
<1>3. ASSUME NEW e \in Channel PROVE EarlyWay(e)' = EarlyWay(e)
  <2>1. IsChannel(e) /\ Noted(e) \o << >> = Noted(e)
    BY Channels DEF Inv, Types
  <2>2. Noted(e)' = Noted(e) /\ (Expects(e)' <=> Expects(e) /\ ~ Closes(e))
    BY <2>1 DEF IsChannel, Inv, Types, Record, ReceiveMarker, Noted, Expects, Into
  <2> QED
    BY <1>2, <2>1, <2>2 DEF EarlyWay
<1>4. /\ UNCHANGED <<balance, recorded>>
      /\ \A r \in Process : AtProcess(r)' = AtProcess(r) /\ (saved[r] # NONE => saved'[r] # NONE)
  BY DEF Inv, Types, Record, ReceiveMarker, AtProcess
<1> QED
  BY <1>2, <1>3, <1>4, Channels DEF IsChannel, NothingHappens, Global, Cut, AtProcesses, NothingNoted, Noted

-----------------------------------------------------------------------------
LateEvents == {w \in Event : saved[At(w)] # NONE}

Logged    == early \in Seq(Event) /\ late \in Seq(LateEvents) /\ (~ Begun => early = << >> /\ late = << >>)
Reordered == Leads(begin, early, Cut) /\ Leads(Cut, late, Global)
Explained == NothingNoted /\ Logged /\ Reordered

LEMMA EventsKeep == ASSUME Inv, Explained, NEW v, Happens(v), Logs(v) PROVE Explained'
<1>1. v \in Event /\ At(v) \in Process /\ LateEvents' = LateEvents /\ (Begun' <=> Begun) /\ LateEvents \in SUBSET Event
  BY Events DEF Happens, LateEvents, Begun
<1> USE DEF Explained, Logged, Reordered, Happens, Logs
<1>2. CASE ~ Begun
  <2>1. \A g, h : Leads(g, << >>, h) <=> g = h
    BY << >> \in Seq(Event), Leading
  <2> QED
    BY <1>1, <1>2, <2>1 DEF Begun
<1>3. CASE Begun /\ saved[At(v)] = NONE
  <2>1. Cut \in State
    BY CarriesAmounts DEF Inv, Types, Cut, State, AtProcesses, AtProcess, EarlyWay
  <2>2. \A w \in LateEvents : At(w) # At(v)
    BY <1>3 DEF LateEvents
  <2>3. Leads(After(Cut, v), late, After(Global, v))
    BY <1>1, <1>3, <2>1, <2>2, Overtaking
  <2>4. Leads(begin, Append(early, v), After(Cut, v))
    BY <1>3, GoingOn
  <2> QED
    BY <1>1, <1>3, <2>3, <2>4
<1>4. CASE Begun /\ saved[At(v)] # NONE
  <2>1. v \in LateEvents /\ late \in Seq(Event)
    BY <1>1, <1>4 DEF LateEvents
  <2>2. Leads(Cut, Append(late, v), After(Global, v))
    BY <2>1, GoingOn
  <2> QED
    BY <1>1, <1>4, <2>1, <2>2
<1> QED
  BY <1>2, <1>3, <1>4

THEOREM SnapshotMightHaveBeen == LoggingSpec => []MightHaveBeen
<1> DEFINE logs == <<begin, early, late>>
           all  == <<vars, begin, early, late>>
<1>1. LoggingSpec => []Inv
  <2>1. (LoggingInit => Init) /\ ([LoggingNext]_all => [Next]_vars)
    BY DEF LoggingInit, LoggingNext, Next
  <2> QED
    BY <2>1, AlwaysInv, PTL DEF LoggingSpec, Spec
<1>2. LoggingInit /\ Inv => Explained
  <2> HAVE LoggingInit /\ Inv
  <2>1. \A e \in Channel : Noted(e) = << >> /\ chan[e] = << >>
    BY Channels DEF IsChannel, Into, LoggingInit, Init, NoMessages, Noted
  <2>2. \A e \in Channel : EarlyWay(e) = Way(e)
    BY <2>1 DEF EarlyWay, Way, Carried
  <2>3. Cut = Global
    BY <2>2 DEF Inv, Types, LoggingInit, Init, Cut, Global, AtProcesses, AtProcess
  <2> QED
    BY <2>1, <2>3, << >> \in Seq(Event), Leading DEF LoggingInit, Explained, NothingNoted, Logged, Reordered
<1>3. Inv /\ Explained /\ [LoggingNext]_all => Explained'
  <2> HAVE Inv /\ Explained /\ [LoggingNext]_all
  <2>1. NothingHappens /\ UNCHANGED logs => Explained'
    <3>1. NothingHappens => LateEvents \subseteq LateEvents' /\ (Begun => Begun')
      BY Events DEF NothingHappens, LateEvents, Begun
    <3> QED
      BY <3>1 DEF NothingHappens, Explained, Logged, Reordered
  <2>2. UNCHANGED vars => NothingHappens
    BY DEF vars, NothingHappens, Explained, NothingNoted, Global, Cut, AtProcesses, AtProcess, Way, EarlyWay, Noted,
         Expects
  <2>3. NothingNoted
    BY DEF Explained
  <2> QED
    BY <2>1, <2>2, <2>3, SendHappens, ReceiveHappens, MarkersAreNoEvents, EventsKeep DEF LoggingNext
<1>4. Inv /\ Explained => MightHaveBeen
  <2>1. Types /\ Complete => AtProcesses = saved /\ \A e \in Channel : EarlyWay(e) = Noted(e)
    BY Channels DEF IsChannel, Types, Complete, AtProcesses, AtProcess, EarlyWay, Expects
  <2>2. Types /\ Complete => Cut = Snapshot
    BY <2>1 DEF Cut, Snapshot
  <2> QED
    BY <2>2 DEF Inv, Explained, Reordered, MightHaveBeen
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, PTL DEF LoggingSpec

\* Each step of Next is one of LoggingNext, for some values of the logs.
THEOREM EveryStepIsLogged ==
  ASSUME NEW b, NEW s, NEW o, NEW r, NEW c, Next, balance' = b, saved' = s, open' = o, recorded' = r, chan' = c
  PROVE  ENABLED (balance' = b /\ saved' = s /\ open' = o /\ recorded' = r /\ chan' = c /\ LoggingNext)
  BY ExpandENABLED DEF Next, LoggingNext, SendTransfer, ReceiveTransfer, ReceiveMarker, Record, Logs, Global, Way
=============================================================================
