----------------------------- MODULE MCPeterson -----------------------------
(***************************************************************************)
(* A ring of four nodes, with identities 1 to 4.                           *)
(*                                                                         *)
(*   MCPeterson.cfg             all arrangements, safety and liveness      *)
(*   siblings.json              variants, and what must fail               *)
(*                                                                         *)
(* All arrangements are those in which n1 has the largest identity: the    *)
(* ring can be turned.                                                     *)
(***************************************************************************)
EXTENDS Peterson, TLC

CONSTANTS n1, n2, n3, n4

MCNode == {n1, n2, n3, n4}
MCSucc == (n1 :> n2) @@ (n2 :> n3) @@ (n3 :> n4) @@ (n4 :> n1)

AllArrangements ==
  {f \in [MCNode -> 1..4] : f[n1] = 4 /\ \A p, q \in MCNode : f[p] = f[q] => p = q}

\* What a reader may take for granted, wrongly: the owner of the largest identity does not
\* give up.
OwnerActive == \A p \in Node : id[p] = Largest => status[p] # "relay"

\* A network without order in the place of the other.
Reliable == INSTANCE ReliableNetwork
ReliableNoMessages(E)        == Reliable!NoMessages(E)
ReliableArriving(c, q, p)    == Reliable!Arriving(c, q, p)
ReliableUnderWay(c, q, p)    == Reliable!UnderWay(c, q, p)
ReliableSent(c, p, q, m)     == Reliable!Sent(c, p, q, m)
ReliableReceived(c, q, p, m) == Reliable!Received(c, q, p, m)

-----------------------------------------------------------------------------
(***************************************************************************)
(* Peterson with one thing wrong at a time.                                *)
(***************************************************************************)
\* p gives up unless the first identity is larger than the second; but that is the first
\* once more if the nearer of the two nodes behind p is the larger one.
givesUpWhenEqual_ReceiveSecond(p, q, m) ==
  /\ m.type = "Elect"
  /\ status[p] = "second"
  /\ IF m.id = id[p]
     THEN Wins(p, Received(chan, q, p, m)) /\ tid' = tid
     ELSE IF ntid[p] >= tid[p] /\ ntid[p] > m.id
     THEN /\ status' = [status EXCEPT ![p] = "first"]
          /\ leader' = leader
          /\ tid'    = [tid EXCEPT ![p] = ntid[p]]
          /\ chan'   = Sent(Received(chan, q, p, m), p, Succ[p], Elect(ntid[p]))
     ELSE /\ status' = [status EXCEPT ![p] = "relay"]
          /\ leader' = leader
          /\ tid'    = tid
          /\ chan'   = Received(chan, q, p, m)
  /\ ntid' = [ntid EXCEPT ![p] = NONE]
  /\ UNCHANGED id

\* p sends its own identity a second time, and not the larger one of the two.
repeatsItsOwn_Max(i, j) == i

\* A relay passes on whatever it receives, its own identity too.
passesItselfOn_Relay(p, q, m) ==
  /\ m.type = "Elect"
  /\ status[p] \in {"relay", "elected"}
  /\ chan' = IF status[p] = "elected" THEN Received(chan, q, p, m)
                                      ELSE Sent(Received(chan, q, p, m), p, Succ[p], m)
  /\ UNCHANGED <<id, status, leader, tid, ntid>>

\* synod: accept dead-branch ReceiveFirst: in the rings of the quick models, the winner is no longer active
\* synod: accept dead-branch ReceiveSecond: in the rings of the quick models, the winner is no longer active
=============================================================================
