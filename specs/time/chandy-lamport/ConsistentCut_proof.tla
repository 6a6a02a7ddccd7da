------------------------ MODULE ConsistentCut_proof -------------------------
(***************************************************************************)
(* Chandy and Lamport's snapshot is a consistent cut, step by step: no     *)
(* transfer is received before the cut and sent after it.                  *)
(*                                                                         *)
(*   synod prove specs/time/chandy-lamport/ConsistentCut_proof.tla         *)
(*                                                                         *)
(* Take one channel, from q to p. Until p records its state, the channel   *)
(* holds the transfers that q has sent before the cut and p has not yet    *)
(* received, and behind them q's marker if q has recorded. Channels are    *)
(* FIFO, so a later transfer cannot overtake the marker, and the marker    *)
(* makes p record. After that p receives nothing more before the cut.      *)
(*                                                                         *)
(* ChandyLamport_proof defines the two counters and ConsistentCut. None of *)
(* its theorems is used.                                                   *)
(***************************************************************************)
EXTENDS ChandyLamport_proof, TLAPS

Message == [type : {"Transfer"}, amount : Nat] \cup {Marker}

Types ==
  /\ DOMAIN saved = Process /\ balance \in [Process -> Nat]
  /\ chan \in [Channel -> Seq(Message)]
  /\ sentBefore \in [Channel -> Nat] /\ receivedBefore \in [Channel -> Nat]

HasRecorded(p) == saved[p] # NONE

\* How many transfers over the channel e were sent before the cut and not received before it.
Owed(e) == sentBefore[e] - receivedBefore[e]

\* The invariant of the channel e, from e[1] to e[2].
Separates(e) ==
  /\ Owed(e) >= 0
  /\ ~ HasRecorded(e[2]) =>
       /\ \A i \in 1..Len(chan[e]) : i =< Owed(e) => chan[e][i] # Marker
       /\ IF HasRecorded(e[1]) THEN Len(chan[e]) > Owed(e) /\ chan[e][Owed(e) + 1] = Marker
                               ELSE Len(chan[e]) = Owed(e)

Inv == Types /\ \A e \in Channel : Separates(e)

-----------------------------------------------------------------------------
\* What a step of the algorithm can do to one channel.
Stays(e) == UNCHANGED <<chan[e], Owed(e), HasRecorded(e[1])>>

Sends(e) ==
  /\ \E m \in Message \ {Marker} : chan'[e] = Append(chan[e], m)
  /\ Owed(e)' = IF HasRecorded(e[1]) THEN Owed(e) ELSE Owed(e) + 1
  /\ UNCHANGED HasRecorded(e[1])

Marks(e) ==
  /\ ~ HasRecorded(e[1]) /\ HasRecorded(e[1])'
  /\ chan'[e] = Append(chan[e], Marker) /\ UNCHANGED Owed(e)

\* The receiver takes a transfer before it has recorded.
Counts(e) ==
  /\ ~ HasRecorded(e[2]) /\ chan[e] # << >> /\ Head(chan[e]) # Marker
  /\ chan'[e] = Tail(chan[e]) /\ Owed(e)' = Owed(e) - 1 /\ UNCHANGED HasRecorded(e[1])

\* The receiver takes a marker, or takes anything after it has recorded.
IsPastTheCut(e) == HasRecorded(e[2])' /\ UNCHANGED Owed(e)

Moves(e) ==
  /\ HasRecorded(e[2]) => HasRecorded(e[2])'
  /\ Stays(e) \/ Sends(e) \/ Marks(e) \/ Counts(e) \/ IsPastTheCut(e)

\* Each of these preserves the channel's invariant.
LEMMA OneChannel ==
  ASSUME Types, NEW e \in Channel, Separates(e), Moves(e) PROVE Separates(e)'
<1> USE DEF Separates, Moves
<1>1. chan[e] \in Seq(Message) /\ Owed(e) \in Nat
  BY DEF Types, Owed
\* A transfer sent before the cut is owed; a later one goes behind the marker.
<1>2. CASE Sends(e)
  BY <1>1, <1>2 DEF Sends
\* The marker goes behind all that is owed.
<1>3. CASE Marks(e)
  BY <1>1, <1>3 DEF Marks
\* If nothing were owed, the channel would be empty or begin with the marker.
<1>4. CASE Counts(e)
  <2>1. Owed(e) > 0
    BY <1>1, <1>4 DEF Counts
  <2> QED
    BY <1>1, <1>4, <2>1 DEF Counts
<1> QED
  BY <1>2, <1>3, <1>4 DEF Stays, IsPastTheCut

-----------------------------------------------------------------------------
LEMMA Channels ==
  \A e \in Channel : e = <<e[1], e[2]>> /\ e[1] \in Process /\ e[2] \in Process /\ e[1] # e[2]
  BY ChannelAssumption

\* It remains to go through the actions.
LEMMA EachStep ==
  ASSUME Types, CountingNext PROVE Types' /\ \A e \in Channel : Moves(e)
<1> USE DEF Types, Into, OutOf, Owed, HasRecorded, Counted
<1>1. ASSUME NEW p \in Process, NEW q \in OutOf(p), NEW a \in 1..balance[p], SendTransfer(p, q, a),
             sentBefore' = Counted(sentBefore, <<p, q>>, p), UNCHANGED receivedBefore
      PROVE  Types' /\ \A e \in Channel : Moves(e)
  <2>1. Transfer(a) \in Message \ {Marker} /\ chan' = [chan EXCEPT ![<<p, q>>] = Append(@, Transfer(a))]
    BY <1>1 DEF SendTransfer, Sent, Transfer, Marker, Message
  <2>2. Sends(<<p, q>>) /\ \A e \in Channel \ {<<p, q>>} : Stays(e)
    BY <1>1, <2>1 DEF SendTransfer, Sends, Stays
  <2> QED
    BY <1>1, <2>1, <2>2 DEF SendTransfer, Moves
<1>2. ASSUME NEW p \in Process, NEW q \in Into(p), NEW m \in Arriving(chan, q, p)
      PROVE  /\ chan[<<q, p>>] # << >> /\ m = Head(chan[<<q, p>>]) /\ m \in Message
             /\ Tail(chan[<<q, p>>]) \in Seq(Message)
  BY DEF Arriving
<1>3. ASSUME NEW p \in Process, NEW q \in Into(p), NEW m \in Arriving(chan, q, p), ReceiveTransfer(p, q, m),
             receivedBefore' = Counted(receivedBefore, <<q, p>>, p), UNCHANGED sentBefore
      PROVE  Types' /\ \A e \in Channel : Moves(e)
  <2>1. m # Marker /\ m.amount \in Nat
    BY <1>2, <1>3 DEF ReceiveTransfer, Message, Marker
  <2>2. (Counts(<<q, p>>) \/ IsPastTheCut(<<q, p>>)) /\ \A e \in Channel \ {<<q, p>>} : Stays(e)
    BY <1>2, <1>3, <2>1 DEF ReceiveTransfer, Received, Counts, IsPastTheCut, Stays
  <2> QED
    BY <1>2, <1>3, <2>1, <2>2 DEF ReceiveTransfer, Received, Moves
\* Whoever records puts a marker into each of its outgoing channels.
<1>4. ASSUME NEW p \in Process, NEW c \in [Channel -> Seq(Message)], chan' = SentToAll(c, p, OutOf(p), Marker),
             saved' = [saved EXCEPT ![p] = balance[p]]
      PROVE  /\ chan' \in [Channel -> Seq(Message)] /\ DOMAIN saved' = Process
             /\ \A e \in Channel : chan'[e] = IF e[1] = p THEN Append(c[e], Marker) ELSE c[e]
             /\ \A r \in Process : HasRecorded(r)' <=> r = p \/ HasRecorded(r)
  BY <1>4, Channels, MoneyAssumption, Marker \in Message DEF SentToAll, Message
<1>5. ASSUME NEW p \in Process, Record(p), UNCHANGED <<sentBefore, receivedBefore>>
      PROVE  Types' /\ \A e \in Channel : Moves(e)
  BY <1>4, <1>5, Channels DEF Record, Moves, Marks, Stays
<1>6. ASSUME NEW p \in Process, NEW q \in Into(p), NEW m \in Arriving(chan, q, p), ReceiveMarker(p, q, m),
             UNCHANGED <<sentBefore, receivedBefore>>
      PROVE  Types' /\ \A e \in Channel : Moves(e)
  <2> DEFINE c == Received(chan, q, p, m)
  <2>1. c \in [Channel -> Seq(Message)] /\ \A e \in Channel : e[2] # p => c[e] = chan[e]
    BY <1>2 DEF Received
  <2>2. CASE HasRecorded(p)
    BY <1>6, <2>1, <2>2 DEF ReceiveMarker, Moves, Stays, IsPastTheCut
  <2>3. CASE ~ HasRecorded(p)
    BY <1>4, <1>6, <2>1, <2>3, Channels DEF ReceiveMarker, Moves, Marks, Stays, IsPastTheCut
  <2> QED
    BY <2>2, <2>3
<1> QED
  BY <1>1, <1>3, <1>5, <1>6 DEF CountingNext

THEOREM TheCutIsConsistent == CountingSpec => []ConsistentCut
<1>1. CountingInit => Inv
  BY MoneyAssumption, Channels DEF CountingInit, Init, NoMessages, Inv, Types, Separates, Owed, HasRecorded
<1>2. Inv /\ CountingNext => Inv'
  BY EachStep, OneChannel DEF Inv
<1>3. Inv /\ UNCHANGED <<vars, sentBefore, receivedBefore>> => Inv'
  BY DEF vars, Inv, Types, Separates, Owed, HasRecorded
<1>4. Inv => ConsistentCut
  BY DEF Inv, Types, Separates, Owed, ConsistentCut, Into
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, PTL DEF CountingSpec

\* Each step of Next is one of CountingNext, for some values of the counters.
THEOREM EveryStepIsCounted ==
  ASSUME NEW b, NEW s, NEW o, NEW r, NEW c, Next, balance' = b, saved' = s, open' = o, recorded' = r, chan' = c
  PROVE  ENABLED (balance' = b /\ saved' = s /\ open' = o /\ recorded' = r /\ chan' = c /\ CountingNext)
  BY ExpandENABLED DEF Next, CountingNext, SendTransfer, ReceiveTransfer, ReceiveMarker, Record
=============================================================================
