------------------------ MODULE MCMultiPaxosSnapshots ------------------------
(***************************************************************************)
(* Snapshots take the place of the beginning of a log.  The models are in  *)
(* siblings.json, and so are the mistakes by which something chosen is     *)
(* lost, or takes effect twice.                                            *)
(***************************************************************************)
EXTENDS MCMultiPaxosBroken

\* One command stands in both slots of the log, and everyone knows so.
ToldTwice ==
  /\ maxBal   = (p1 :> 0 @@ p2 :> NoBallot @@ p3 :> 0)
  /\ votes    = (p1 :> {Proposed(1, c1), Proposed(2, c1)} @@ p2 :> {} @@
                 p3 :> {Proposed(1, c1), Proposed(2, c1)})
  /\ chosen   = (p1 :> {[slot |-> 1, cmd |-> c1], [slot |-> 2, cmd |-> c1]} @@ p2 :> {} @@ p3 :> {})
  /\ applied  = [p \in Node |-> 0]
  /\ table    = [p \in Node |-> Nothing]
  /\ snapshot = [p \in Node |-> NoSnapshot]
  /\ recovering = [p \in Node |-> FALSE]
  /\ nonce    = [p \in Node |-> 0]
  /\ status   = (p1 :> "leader" @@ p2 :> "follower" @@ p3 :> "follower")
  /\ promised = [p \in Node |-> {}]
  /\ settled  = [p \in Node |-> 0]
  /\ reported = [p \in Node |-> {}]
  /\ next     = (p1 :> 3 @@ p2 :> 0 @@ p3 :> 0)
  /\ polls    = [p \in Node |-> Nothing]
  /\ msgs     = {[type |-> "Decide", slot |-> 1, cmd |-> c1], [type |-> "Decide", slot |-> 2, cmd |-> c1]}
  /\ executed = [p \in Node |-> {}]

ToldSpec == ToldTwice /\ [][Next]_vars

\* The same command in slots 1 and 3, and none between them.  If a command lives for one
\* slot, it is late in slot 3, and whoever has applied slot 2 may have forgotten its client.
Third == {[slot |-> 1, cmd |-> c1], [slot |-> 2, cmd |-> NoOp], [slot |-> 3, cmd |-> c1]}

ToldLate ==
  /\ maxBal   = (p1 :> 0 @@ p2 :> NoBallot @@ p3 :> 0)
  /\ votes    = [p \in Node |-> {}]
  /\ chosen   = (p1 :> Third @@ p2 :> {} @@ p3 :> {})
  /\ applied  = [p \in Node |-> 0]
  /\ table    = [p \in Node |-> Nothing]
  /\ snapshot = [p \in Node |-> NoSnapshot]
  /\ recovering = [p \in Node |-> FALSE]
  /\ nonce    = [p \in Node |-> 0]
  /\ status   = [p \in Node |-> "follower"]
  /\ promised = [p \in Node |-> {}]
  /\ settled  = [p \in Node |-> 0]
  /\ reported = [p \in Node |-> {}]
  /\ next     = [p \in Node |-> 0]
  /\ polls    = [p \in Node |-> Nothing]
  /\ msgs     = {}
  /\ executed = [p \in Node |-> {}]

LateSpec == ToldLate /\ [][Next]_vars

OneSlotLong == 1

\* Violated by a node that has applied the command and does not know its client any more.
NeverForgotten == \A p \in Node : executed[p] # {} => table[p] # Nothing

\* p1 has decided by its vote and p3's that slot 1 has c2.  What was sent is lost, so
\* that p2 can hear of it from a promise or a snapshot only.
OneKnows ==
  /\ maxBal   = (p1 :> 0 @@ p2 :> NoBallot @@ p3 :> 0)
  /\ votes    = (p1 :> {Proposed(1, c2)} @@ p2 :> {} @@ p3 :> {Proposed(1, c2)})
  /\ chosen   = (p1 :> {[slot |-> 1, cmd |-> c2]} @@ p2 :> {} @@ p3 :> {})
  /\ applied  = [p \in Node |-> 0]
  /\ table    = [p \in Node |-> Nothing]
  /\ snapshot = [p \in Node |-> NoSnapshot]
  /\ recovering = [p \in Node |-> FALSE]
  /\ nonce    = [p \in Node |-> 0]
  /\ status   = (p1 :> "leader" @@ p2 :> "follower" @@ p3 :> "follower")
  /\ promised = [p \in Node |-> {}]
  /\ settled  = [p \in Node |-> 0]
  /\ reported = [p \in Node |-> {}]
  /\ next     = (p1 :> 2 @@ p2 :> 0 @@ p3 :> 0)
  /\ polls    = [p \in Node |-> Nothing]
  /\ msgs     = {}
  /\ executed = [p \in Node |-> {}]

OneKnowsSpec == OneKnows /\ [][Next]_vars

\* Violated by p2, which has only a snapshot to begin with, and leads.
NeverLeadsWithASnapshot == status[p2] = "leader" => snapshot[p2] = NoSnapshot

-----------------------------------------------------------------------------
\* Whoever takes over a snapshot forgets which commands it has in it.
snapshotWithoutTheTable_InstallSnapshot(p, m) ==
  /\ m.type = "InstallSnapshot"
  /\ m.to = p
  /\ m.snapshot.slot > applied[p]
  /\ snapshot' = [snapshot EXCEPT ![p] = m.snapshot]
  /\ applied'  = [applied EXCEPT ![p] = m.snapshot.slot]
  /\ KeepBehind(p, m.snapshot.slot)
  /\ executed' = [executed EXCEPT ![p] =
                    {d \in UNION {executed[q] : q \in Node} : d.slot =< m.snapshot.slot}]
  /\ UNCHANGED <<maxBal, table, amnesia, status, promised, settled, reported, next, msgs>>

\* A snapshot takes the place of the whole log, also of what is not chosen yet.
compactsWhatIsNotChosen_Compact(p, i) ==
  /\ votes[p] # {}
  /\ KeepBehind(p, Max({v.slot : v \in votes[p]}))
  /\ UNCHANGED <<maxBal, applied, table, snapshot, amnesia, status, promised, settled, reported, next,
                 msgs, executed>>

\* A promise has no vote in the first slot that the candidate asks about.
withholdsAVote_ReceivePrepare(p, m) ==
  /\ m.type = "Prepare"
  /\ m.bal > maxBal[p]
  /\ ~ recovering[p]
  /\ maxBal' = [maxBal EXCEPT ![p] = m.bal]
  /\ Follow(p)
  /\ Send([type |-> "Promise", bal |-> m.bal, node |-> p, applied |-> applied[p],
           votes |-> HighestOfEach({v \in Unsettled(p, votes[p]) : v.slot > m.from}),
           nonce |-> m.nonce])
  /\ UNCHANGED <<votes, chosen, applied, table, snapshot, amnesia, executed>>

\* A candidate does not heed how far the others have come.
leadsWhileItIsBehind_ReceivePromise(p, m) ==
  /\ m.type = "Promise"
  /\ m.bal = maxBal[p]
  /\ m.nonce = nonce[p]
  /\ status[p] = "candidate"
  /\ promised' = [promised EXCEPT ![p] = @ \cup {m.node}]
  /\ reported' = [reported EXCEPT ![p] = @ \cup m.votes]
  /\ UNCHANGED <<stable, status, settled, next, polls, msgs, executed>>

\* synod: accept dead-branch Prepare `{}`: no recovering node prepares a ballot in these quick models
=============================================================================
