----------------------------- MODULE MCFranklin -----------------------------
(***************************************************************************)
(* A ring of four nodes, with identities 1 to 4.                           *)
(*                                                                         *)
(*   MCFranklin.cfg             all arrangements, safety and liveness      *)
(*   siblings.json              variants, and what must fail               *)
(*                                                                         *)
(* All arrangements are those in which n1 has the largest identity: the    *)
(* ring can be turned.                                                     *)
(***************************************************************************)
EXTENDS Franklin, TLC

CONSTANTS n1, n2, n3, n4

MCNode == {n1, n2, n3, n4}
MCSucc == (n1 :> n2) @@ (n2 :> n3) @@ (n3 :> n4) @@ (n4 :> n1)

AllArrangements ==
  {f \in [MCNode -> 1..4] : f[n1] = 4 /\ \A p, q \in MCNode : f[p] = f[q] => p = q}

\* A network without order in the place of the other.
Reliable == INSTANCE ReliableNetwork
ReliableNoMessages(E)        == Reliable!NoMessages(E)
ReliableArriving(c, q, p)    == Reliable!Arriving(c, q, p)
ReliableUnderWay(c, q, p)    == Reliable!UnderWay(c, q, p)
ReliableSent(c, p, q, m)     == Reliable!Sent(c, p, q, m)
ReliableReceived(c, q, p, m) == Reliable!Received(c, q, p, m)

-----------------------------------------------------------------------------
(***************************************************************************)
(* Franklin with one thing wrong at a time.                                *)
(***************************************************************************)
\* p gives up only if both identities are larger than its own.
goesOnBesideALarger_ReceiveSecond(p, q, m) ==
  /\ m.type = "Elect"
  /\ status[p] = "active"
  /\ first[p] # NONE
  /\ m.way # first[p].way
  /\ IF m.id < id[p] \/ first[p].id < id[p]
     THEN chan' = Round(Received(chan, q, p, m), p) /\ status' = status
     ELSE /\ chan'   = Received(chan, q, p, m)
          /\ status' = [status EXCEPT ![p] = "relay"]
  /\ first' = [first EXCEPT ![p] = NONE]
  /\ UNCHANGED <<id, leader>>

\* p decides by whatever comes next, be it from the same side and of the next round.
takesTwoFromOneSide_ReceiveSecond(p, q, m) ==
  /\ m.type = "Elect"
  /\ status[p] = "active"
  /\ first[p] # NONE
  /\ IF m.id < id[p] /\ first[p].id < id[p]
     THEN chan' = Round(Received(chan, q, p, m), p) /\ status' = status
     ELSE /\ chan'   = Received(chan, q, p, m)
          /\ status' = [status EXCEPT ![p] = "relay"]
  /\ first' = [first EXCEPT ![p] = NONE]
  /\ UNCHANGED <<id, leader>>

\* p takes it for the victory that it is larger than its neighbours.
winsAsALocalMaximum_ReceiveSecond(p, q, m) ==
  /\ m.type = "Elect"
  /\ status[p] = "active"
  /\ first[p] # NONE
  /\ m.way # first[p].way
  /\ IF m.id < id[p] /\ first[p].id < id[p]
     THEN Wins(p, Received(chan, q, p, m))
     ELSE /\ chan'   = Received(chan, q, p, m)
          /\ status' = [status EXCEPT ![p] = "relay"]
          /\ leader' = leader
  /\ first' = [first EXCEPT ![p] = NONE]
  /\ UNCHANGED id

\* Who has given up swallows what it receives.
swallowsWhatItShouldRelay_Relay(p, q, m) ==
  /\ m.type = "Elect"
  /\ status[p] \in {"relay", "elected"}
  /\ chan' = Received(chan, q, p, m)
  /\ UNCHANGED <<id, status, leader, first>>

\* synod: accept dead-branch ReceiveSecond `Wins(p, Received(chan, q, p, m))`: the quick models of EveryoneLearns do not reach it
=============================================================================
