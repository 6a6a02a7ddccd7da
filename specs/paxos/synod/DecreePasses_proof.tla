------------------------- MODULE DecreePasses_proof -------------------------
(***************************************************************************)
(* In the complete synod, all priests who stay learn a decree, although    *)
(* messages are lost for ever. There may be any number of priests.         *)
(*                                                                         *)
(* 1. Once the environment has settled, the priests come to rest. Take a   *)
(* number k above all ballots so far. A ballot of the president above k is *)
(* never stuck, so ballots are bounded, and every change of a ledger or    *)
(* slip uses up something finite.                                          *)
(* 2. At rest, no priest has work to do, and none repeats a message that   *)
(* is news to another: fairness would end the rest.                        *)
(* 3. In such a state, all have the decree. This needs no temporal logic.  *)
(***************************************************************************)
EXTENDS CompleteSynod_proof, SynodInvariant_proof, Retrying_proof, OwnBallots_proof

Tried(b) == b \in Nat /\ Owner(b) \in Priest /\ b =< lastTried[Owner(b)]

Types ==
  /\ outcome \in [Priest -> Decree \cup {BLANK}] /\ status \in [Priest -> {"idle", "trying", "polling"}]
  /\ lastTried \in [Priest -> Int] /\ prevBal \in [Priest -> Int] /\ nextBal \in [Priest -> Int]
  /\ voters \in [Priest -> SUBSET Priest] /\ quorum \in [Priest -> SUBSET Priest] /\ DOMAIN prevVotes = Priest
  /\ up \subseteq Priest /\ N \in Nat /\ BLANK \notin Decree

\* What the proof needs of the invariant.
Facts ==
  /\ \A p \in Priest :
       /\ -1 =< lastTried[p] /\ -1 =< prevBal[p] /\ prevBal[p] =< nextBal[p] /\ (nextBal[p] = -1 \/ Tried(nextBal[p]))
       /\ status[p] # "idle" => lastTried[p] >= 0
       /\ status[p] = "trying" => \A q \in Priest : prevBal[q] # lastTried[p]
       /\ status[p] = "polling" => decree[p] \in Decree /\ \A q \in quorum[p] : nextBal[q] >= lastTried[p]
  /\ \A m \in transit :
       /\ m.type = "NextBallot" => m.bal \in Int
       /\ m.type = "LastVote" => m.vote.pst \in Priest
       /\ m.type = "Voted" => m.pst \in Priest
       /\ m.type = "Success" => m.dec \in Decree

Sound == Invariant /\ Types /\ Facts

LEMMA AlwaysSound == CompleteSpec => []Sound
<1> DEFINE Asked == \A m \in msgs : m.type = "NextBallot" => Tried(m.bal)
<1>1. Init => Asked
  BY DEF Init
<1>2. TypeOK /\ OwnBallots /\ BusyPriestsHaveABallot /\ Asked /\ [Next]_vars => Asked'
  BY DEF TypeOK, OwnBallots, BusyPriestsHaveABallot, Tried, NoBallot, Next, vars, ledger, Send, TryNewBallot,
       SendNextBallot, ReceiveNextBallot, SendLastVote, ReceiveLastVote, StartPollingMajoritySet, SendBeginBallot,
       ReceiveBeginBallot, SendVoted, ReceiveVoted, Succeed, SendSuccess, ReceiveSuccess, LoseSlip
<1>3. ASSUME Invariant, WasSent, Asked PROVE Types /\ Facts
  <2> USE <1>3 DEF Invariant, TypeOK, WasSent, NoBallot
  <2>1. Types
    BY PriestAssumption, BlankAssumption, FS_CardinalityType DEF Types, N
  <2>2. \A p, q \in Priest : status[p] = "trying" => prevBal[q] # lastTried[p]
    BY DEF Ledgers, Voted, CastInBegun, OwnBallots, BusyPriestsHaveABallot
  <2>3. \A p \in Priest : status[p] = "polling" =>
          decree[p] \in Decree /\ \A q \in quorum[p] : nextBal[q] >= lastTried[p]
    BY DEF Polls, QuorumsPromised
  <2> QED
    BY <2>1, <2>2, <2>3 DEF Facts, Ledgers, BusyPriestsHaveABallot, NextBallot, Message, AnyVote, Vote, NullVote
<1>4. Invariant /\ WasSent /\ Asked => Types /\ Facts
  BY <1>3
<1> QED
  BY <1>1, <1>2, <1>4, RefinesSynod, AlwaysInvariant, PTL DEF Spec, Sound, Invariant

Settled == up \in Majority /\ \A p \in up : trusted[p] = up
Calm    == Sound /\ Settled
Calmly  == []Calm /\ [][FALSE]_up /\ [][CompleteNext]_all

USE DEF Post, Env!Post, Send, vars, ledger, slip, history, NoBallot

-----------------------------------------------------------------------------
\* 1. The priests come to rest.

Heard(p) == {v.pst : v \in prevVotes[p]}

Same ==
  /\ UNCHANGED <<outcome, lastTried, prevBal, prevDec, nextBal, status, quorum, voters, decree>>
  /\ \A p \in Priest : Heard(p)' = Heard(p)

Capped(k) ==
  \A p \in Priest : lastTried[p] > k =>
    /\ lastTried[p] =< k + N /\ p \in up /\ \A q \in up : Seat[p] =< Seat[q]
    /\ status[p] # "idle" /\ (status[p] = "polling" => quorum[p] \subseteq up)

\* What is left to change at p, as far as it concerns q.
Left(k, p, q) ==
  LET stage == IF status[p] = "trying" THEN (IF q \in Heard(p) THEN 2 ELSE 3) ELSE (IF q \in voters[p] THEN 0 ELSE 1)
  IN  6 * (k + N) - 4 * lastTried[p] - nextBal[p] - prevBal[p] + stage + (IF outcome[p] = BLANK THEN 1 ELSE 0)

LEMMA Falls ==
  ASSUME NEW k \in Nat, Calm, Capped(k), UNCHANGED up, [CompleteNext]_all
  PROVE  /\ Capped(k)' /\ \A p, q \in Priest : Left(k, p, q)' =< Left(k, p, q)
         /\ Same \/ \E p, q \in Priest : Left(k, p, q)' < Left(k, p, q)
<1> DEFINE Lower(p) == /\ Capped(k)' /\ \A r, q \in Priest : Left(k, r, q)' =< Left(k, r, q)
                       /\ Same \/ \E q \in Priest : Left(k, p, q)' < Left(k, p, q)
<1> Types /\ Facts /\ Settled
  BY DEF Calm, Sound
<1> USE DEF Types, Left, Capped
<1>1. ASSUME NEW p \in Priest, Retries(p) PROVE Lower(p)
  <2>1. p \in up /\ \A q \in up : Seat[p] =< Seat[q]
    BY <1>1 DEF Retries, Presides, IsPresident, Settled
  <2>2. \A q \in Priest \ {p} : lastTried[q] =< k
    BY <2>1, SeatAssumption
  <2>3. Known(p) \in lastTried[p]..k
    BY <1>1, <2>2 DEF Retries, Known, Stuck, Outbid, Deserted, Facts, Tried, Settled
  <2> QED
    BY <1>1, <2>1, <2>3 DEF Retries, TryNewBallot, Heard
<1>2. ASSUME NEW p \in Priest, StartsPoll(p) \/ Succeeds(p) PROVE Lower(p)
  BY <1>2 DEF StartsPoll, Succeeds, StartPollingMajoritySet, Succeed, Heard, Settled, Facts
<1>3. ASSUME NEW p \in Priest, NEW m \in transit, ReceiveLastVote(p, m) PROVE Lower(p)
  <2>1. Heard(p)' = Heard(p) \cup {m.vote.pst} /\ \A q \in Priest \ {p} : Heard(q)' = Heard(q)
    BY <1>3 DEF ReceiveLastVote, Heard
  <2> QED
    BY <1>3, <2>1, m.vote.pst \in Priest DEF ReceiveLastVote, Same, Facts
<1>4. ASSUME NEW p \in Priest, NEW m \in transit, ReceiveVoted(p, m) PROVE Lower(p)
  BY <1>4, m.pst \in Priest DEF ReceiveVoted, Same, Heard, Facts
<1>5. ASSUME NEW p \in Priest, NEW m \in transit,
             ReceiveNextBallot(p, m) \/ ReceiveBeginBallot(p, m) \/ ReceiveSuccess(p, m)
      PROVE  Lower(p)
  BY <1>5 DEF ReceiveNextBallot, ReceiveBeginBallot, ReceiveSuccess, Same, Heard, Facts
<1>6. ASSUME NEW p \in Priest, UNCHANGED <<ledger, slip>> PROVE Lower(p)
  BY <1>6 DEF Same, Heard
<1> HIDE DEF Left, Capped
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>5, <1>6, PriestAssumption DEF CompleteNext, Acts, Works, Sends, Receives, Happens,
       all, Loses, Leaves, Env!Stop, Returns, TimesOut, Trusts

LEMMA ComesToRest == Calmly => <>[][Same]_all
<1>1. ASSUME NEW k \in Nat PROVE Capped(k) /\ Calmly => <>[][Same]_all
  <2> DEFINE Pair == Priest \X Priest
             f    == [x \in Pair |-> Left(k, x[1], x[2])]
  <2>1. <>[](f \in [Pair -> Nat]) /\ <>[][\A x \in Pair : f'[x] =< f[x]]_f => <>[][FALSE]_f
    BY NumbersSettle, PriestAssumption, FS_Product
  <2>2. Calm /\ Capped(k) => \A p, q \in Priest : Left(k, p, q) \in Nat
    BY DEF Calm, Sound, Types, Facts, Tried, Capped, Left
  <2>3. Calm /\ Capped(k) => f \in [Pair -> Nat]
    BY <2>2
  <2>4. Calm /\ Capped(k) /\ [FALSE]_up /\ [CompleteNext]_all =>
          Capped(k)' /\ (\A x \in Pair : f'[x] =< f[x]) /\ (UNCHANGED f => Same)
    BY <2>2, Falls, \A p, q \in Priest : f[<<p, q>>] = Left(k, p, q) /\ f'[<<p, q>>] = Left(k, p, q)'
  <2> QED
    BY <2>1, <2>3, <2>4, PTL DEF Calmly
<1>2. Calm => \E k \in Nat : Capped(k)
  <2> HAVE Calm
  <2>1. PICK k \in Nat : \A p \in Priest : lastTried[p] =< k
    BY PriestAssumption, UpperBound, lastTried \in [Priest -> Int] DEF Calm, Sound, Types
  <2> QED
    BY <2>1 DEF Capped, Calm, Sound, Types
<1>3. Calmly => Calm
  BY PTL DEF Calmly
<1> QED
  BY <1>1, <1>2, <1>3

-----------------------------------------------------------------------------
\* 2. At rest, nothing is left to do.

AtRest == Calmly /\ [][Same]_all
Rests  == Calm /\ Calm' /\ [FALSE]_up /\ [Same]_all

Ready(p) ==
  /\ p \in up
  /\ \/ Presides(p) /\ Stuck(p)
     \/ Presides(p) /\ status[p] = "trying" /\ up \subseteq Heard(p)
     \/ outcome[p] = BLANK /\ status[p] = "polling" /\ quorum[p] \subseteq voters[p]

News(q, m) ==
  \/ m.type = "NextBallot" /\ m.bal > nextBal[q]
  \/ m.type = "LastVote" /\ m.bal = lastTried[q] /\ status[q] = "trying" /\ m.vote.pst \notin Heard(q)
  \/ m.type = "BeginBallot" /\ m.to = q /\ m.bal = nextBal[q] /\ m.bal > prevBal[q]
  \/ m.type = "Voted" /\ m.bal = lastTried[q] /\ status[q] = "polling" /\ m.pst \notin voters[q]
  \/ m.type = "Success" /\ outcome[q] = BLANK

Owes(p, q, m) == p \in up /\ q \in up /\ m \in Outbox(p) /\ News(q, m)

LEMMA Resting == Rests => Same /\ UNCHANGED up /\ \A p \in up : trusted'[p] = trusted[p]
  BY DEF Rests, Calm, Settled, Same, Heard, all

LEMMA NoWork == ASSUME NEW p \in Priest, Decree # {} PROVE WF_all(Works(p)) => [](AtRest => ~ Ready(p))
<1>1. Rests /\ Ready(p) => Ready(p)'
  BY Resting DEF Same, Ready, Presides, IsPresident, Stuck, Outbid, Deserted
<1>2. Rests => ~ Works(p)
  BY Resting DEF Rests, Calm, Sound, Types, Facts, Same, Works, Retries, StartsPoll, Succeeds, TryNewBallot,
       StartPollingMajoritySet, Succeed
<1>3. Calm /\ Ready(p) => ENABLED <<Works(p)>>_all
  <2> HAVE Calm /\ Ready(p)
  <2> Types /\ Facts /\ Settled /\ Invariant
    BY DEF Calm, Sound
  <2>1. Known(p) \in Int /\ Known(p) >= lastTried[p] /\ Known(p) >= -1
    BY DEF Known, Outbid, Types, Facts
  <2>2. PICK b \in (Known(p) + 1)..(Known(p) + N) : Owner(b) = p
    BY <2>1, OwnsOneOfTheNext, SeatAssumption DEF Owner, Types
  <2>3. PICK d \in Decree : Heard(p) # {} /\ Highest(prevVotes[p]).bal # NoBallot => d = Highest(prevVotes[p]).dec
    <3>1. Heard(p) # {} => Highest(prevVotes[p]) \in prevVotes[p]
      BY DEF Invariant, AnswersHaveAHighest, HasHighest, Highest, Heard
    <3> QED
      BY <3>1 DEF Invariant, TypeOK, AnyVote, Vote, NullVote
  <2> USE DEF Types, Works, Retries, StartsPoll, Succeeds, TryNewBallot, StartPollingMajoritySet, Succeed, all
  <2>4. p \in up /\ Presides(p) /\ Stuck(p) => ENABLED <<Retries(p)>>_all
    BY <2>1, <2>2, b \in Nat, ExpandENABLED
  <2>5. p \in up /\ Presides(p) /\ status[p] = "trying" /\ up \subseteq Heard(p) => ENABLED <<StartsPoll(p)>>_all
    BY <2>3, ExpandENABLED DEF Settled, Heard
  <2>6. p \in up /\ outcome[p] = BLANK /\ status[p] = "polling" /\ quorum[p] \subseteq voters[p] =>
          ENABLED <<Succeeds(p)>>_all
    BY ExpandENABLED DEF Facts
  <2>7. ENABLED <<Retries(p)>>_all \/ ENABLED <<StartsPoll(p)>>_all \/ ENABLED <<Succeeds(p)>>_all
    BY <2>4, <2>5, <2>6 DEF Ready
  <2> QED
    BY ONLY <2>7, ExpandENABLED
<1> QED
  BY <1>1, <1>2, <1>3, PTL DEF AtRest, Calmly, Rests

LEMMA NoNews ==
  ASSUME NEW p \in Priest, NEW q \in Priest, NEW m
  PROVE  WF_all(Sends(p, m)) /\ SF_all(Receives(q, m)) => [](AtRest => ~ Owes(p, q, m))
<1>1. Rests /\ Owes(p, q, m) => Owes(p, q, m)'
  BY Resting DEF Same, Owes, News, Outbox, Requests, Awaited, Replies, Refusals, Presides, IsPresident, LastVote,
       BeginBallot, HasVoted, Success
<1>2. Owes(p, q, m) /\ ~ (m \in transit) => ENABLED <<Sends(p, m)>>_all
  BY ExpandENABLED DEF Owes, Sends, all
<1>3. Sends(p, m) => (m \in transit)'
  BY DEF Sends
<1> USE DEF Calm, Sound, Types, Facts, Owes, News, Receives, ReceiveNextBallot, ReceiveLastVote, ReceiveBeginBallot,
      ReceiveVoted, ReceiveSuccess, Heard
<1>4. Calm /\ Owes(p, q, m) /\ m \in transit => ENABLED <<Receives(q, m)>>_all
  BY ExpandENABLED DEF all
<1>5. Calm /\ Owes(p, q, m) /\ <<Receives(q, m)>>_all => ~ [Same]_all
  BY DEF Same
<1> HIDE DEF Calm, Owes, Receives
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>5, PTL DEF AtRest, Calmly, Rests

-----------------------------------------------------------------------------
\* 3. Then all have the decree.

LEMMA NothingLeft ==
  ASSUME Calm, \A p \in Priest : ~ Ready(p), \A p, q \in Priest, m \in Message : ~ Owes(p, q, m)
  PROVE  AllKnow
<1> Types /\ Facts /\ Settled /\ TypeOK /\ Ledgers
  BY DEF Calm, Sound, Invariant
<1> USE DEF Types
<1>1. \A p, q \in up : \A m \in Outbox(p) : ~ News(q, m)
  <2>1. \A p \in Priest : Outbox(p) \subseteq Message
    BY DEF TypeOK, Facts, Ledgers, Message, AnyVote, Vote, NullVote, Outbox, Requests, Awaited, Replies, Refusals,
         NextBallot, LastVote, BeginBallot, HasVoted, Success
  <2> QED
    BY <2>1 DEF Owes
<1>2. SUFFICES ASSUME \A p \in up : outcome[p] = BLANK PROVE FALSE
  BY <1>1, \A p \in up : outcome[p] # BLANK => Success(p) \in Outbox(p) DEF AllKnow, Outbox, Success, News
<1>3. PICK l \in up : \A q \in up : Seat[l] =< Seat[q]
  BY PriestAssumption, SeatAssumption, Least, up # {} DEF Settled, Majority, Majorities
<1>4. Presides(l) /\ ~ Stuck(l) /\ \A q \in up, r \in Priest : IsPresident(r, q) => r = l
  BY <1>2, <1>3, SeatAssumption DEF Ready, Presides, IsPresident, Settled
<1>5. \A p, q \in up : \A m \in Requests(p) \cup Replies(p) \cup Refusals(p) : ~ News(q, m)
  BY <1>1, <1>2 DEF Outbox
\* Whoever has promised a higher ballot would refuse.
<1>6. ASSUME NEW q \in up PROVE nextBal[q] =< lastTried[l]
  <2>1. Refusals(q) # {} => ~ News(l, NextBallot(nextBal[q]))
    BY <1>5 DEF Refusals
  <2> QED
    BY <1>4, <2>1 DEF Refusals, News, NextBallot, Stuck, Outbid, Facts, Tried
<1>7. ASSUME status[l] = "trying", NEW q \in up PROVE q \in Heard(l)
  <2>1. ~ News(q, NextBallot(lastTried[l])) /\ (nextBal[q] > prevBal[q] => ~ News(l, LastVote(q)))
    BY <1>4, <1>5, <1>7 DEF Requests, Replies
  <2> QED
    BY <1>6, <1>7, <2>1 DEF News, NextBallot, LastVote, Facts
<1>8. ASSUME status[l] = "polling", NEW q \in quorum[l], q \notin voters[l] PROVE FALSE
  <2>1. q \in up
    BY <1>4, <1>8 DEF Stuck, Deserted, Settled
  <2>2. ~ News(q, BeginBallot(l, q)) /\ (~ (nextBal[q] > prevBal[q]) /\ prevBal[q] # -1 => ~ News(l, HasVoted(q)))
    BY <1>4, <1>5, <1>8, <2>1, BeginBallot(l, q) \in Requests(l) DEF Requests, Awaited, Replies
  <2> QED
    BY <1>6, <1>8, <2>1, <2>2 DEF News, BeginBallot, HasVoted, Facts
<1> QED
  BY <1>2, <1>4, <1>7, <1>8 DEF Ready, Stuck

THEOREM DecreePasses == ASSUME Decree # {} PROVE CompleteSpec => Passes
<1> DEFINE Idle   == \A p \in Priest : AtRest => ~ Ready(p)
           Silent == \A p, q \in Priest, m \in Message : AtRest => ~ Owes(p, q, m)
<1>1. Diligent => []Idle
  BY NoWork DEF Diligent
<1>2. Diligent /\ FairLoss => []Silent
  BY NoNews DEF Diligent, FairLoss, Env!FairLoss
<1>3. Idle /\ Silent /\ AtRest /\ Calm => AllKnow
  BY NothingLeft
<1>4. Sound /\ Env!Quiet(Priest) => Calm
  BY up \subseteq Priest => up \cap Priest = up
     DEF Calm, Sound, Types, Settled, Env!Quiet, Majority, Env!Majorities, Majorities
<1> HIDE DEF Idle, Silent
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, AlwaysSound, ComesToRest, PTL DEF CompleteSpec, Passes, Env!Settles, AtRest, Calmly
=============================================================================
