---------------------------- MODULE Moves_proof -----------------------------
(***************************************************************************)
(* The bookkeeping for Pbft_proof. It goes through PBFT's actions and      *)
(* shows that in every step each loyal replica obeys a few rules (Moves),  *)
(* which mention no messages. The argument for agreement uses only these.  *)
(*                                                                         *)
(* Read the definitions down to WellFormed; the proofs are routine.        *)
(***************************************************************************)
EXTENDS Certificates_proof

\* The proposals that p has endorsed, and those for which it has voted to commit.
Endorsed(p) == {x \in Proposal : \E s \in Endorsements(p, x) : s \in AllVotes}
Commits(p)  == {x \in Proposal : Signed(p, As(x, "commit")) \in AllVotes}

\* The numbers for which p endorses nothing more in its view.
Taken(p) == {n \in Nat : n =< Low(p) \/ \E x \in Proposed(p) : x.n = n}

\* A quorum has endorsed x, if the traitors join in.
MayBePrepared(x) == \E Q \in Quorums : \A q \in Q \ traitors : x \in Endorsed(q)

\* The checkpoints C are beyond x, or the votes S prove that its number was prepared in its view
\* or a later one.
Covers(C, S, x) ==
  x.n =< Height(C) \/ \E y \in Proposal : y.n = x.n /\ y.view >= x.view /\ IsPrepared(S, y)

SameView(p) == view'[p] = view[p] /\ active'[p] = active[p] /\ Taken(p) \subseteq Taken(p)'

Rests(p) == SameView(p) /\ Endorsed(p)' = Endorsed(p)

Endorses(p, x) ==
  /\ SameView(p) /\ active[p]
  /\ x.view = view[p] /\ x.n \notin Taken(p) /\ x.n \in Taken(p)'
  /\ Endorsed(p)' = Endorsed(p) \cup {x}

Leaves(p) == view'[p] > view[p] /\ ~ active'[p] /\ Endorsed(p)' = Endorsed(p)

\* p begins a view with the reports V.
Enters(p, V) ==
  /\ view'[p] > view[p] \/ (view'[p] = view[p] /\ ~ active[p])
  /\ active'[p] /\ MayBegin(view'[p], V)
  /\ Endorsed(p) \subseteq Endorsed(p)'
  /\ \A x \in Endorsed(p)' \ Endorsed(p) :
       x.view = view'[p] /\ x.n \in KeptNumbers(V) /\ x.request = Kept(V, x.n)
  /\ \A n \in Nat : n =< Height(StableOnes(V)) \/ n \in KeptNumbers(V) => n \in Taken(p)'

EndorsesByTheRules(p) ==
  \/ Rests(p) \/ Leaves(p)
  \/ \E x \in Proposal : Endorses(p, x)
  \/ \E V \in SUBSET AllReports : Enters(p, V)

\* p commits only what is prepared in its view, and keeps the proof until a checkpoint or a later
\* proof replaces it.
CommitsByTheRules(p) ==
  /\ \A x \in Commits(p)' \ Commits(p) :
       x.view = view[p] /\ MayBePrepared(x) /\ Covers(stable'[p], prepared'[p], x)
  /\ \A x \in Proposal :
       x.view =< view[p] /\ Covers(stable[p], prepared[p], x) => Covers(stable'[p], prepared'[p], x)

ReportsByTheRules(p) ==
  \A c \in AllReports' \ AllReports : c.by = p => c = ChangeOf(p, view'[p]) /\ Commits(p)' = Commits(p)

Obeys(p) == EndorsesByTheRules(p) /\ CommitsByTheRules(p) /\ ReportsByTheRules(p)

Moves == traitors \subseteq traitors' /\ \A p \in Replica \ traitors' : Obeys(p)

Types ==
  /\ view \in [Replica -> Nat] /\ active \in [Replica -> BOOLEAN]
  /\ log \in [Replica -> SUBSET Vote] /\ prepared \in [Replica -> SUBSET Vote]
  /\ checkpoints \in [Replica -> SUBSET Checkpoint] /\ stable \in [Replica -> SUBSET Checkpoint]
  /\ service \in [Replica -> Service] /\ changes \in [Replica -> SUBSET Change]
  /\ asked \in [Client -> Nat]

\* Whatever p holds has been sent.
Holds(p) ==
  /\ log[p] \subseteq AllVotes /\ prepared[p] \subseteq AllVotes
  /\ checkpoints[p] \subseteq AllCheckpoints /\ stable[p] \subseteq AllCheckpoints
  /\ changes[p] \subseteq AllReports

OfItsView(p) ==
  \A s \in log[p] : s.says.view = view[p] /\ (s.says.phase = "prePrepare" => s.by = Primary(view[p]))

AboveLow(p) == Low(p) =< service[p].n /\ \A c \in checkpoints[p] : c.says.n > Low(p)

\* If a primary repeats how it has begun its view, it says nothing new.
For(V, v) == {c \in V : c.says.view = v}
HasBegun(p) ==
  active[p] /\ For(changes[p], view[p]) # {} => BeginningOf(p, view[p], For(changes[p], view[p])) \in msgs

Sound(p) == Holds(p) /\ OfItsView(p) /\ AboveLow(p) /\ HasBegun(p)

WellFormed == Types /\ Bounded /\ \A p \in Replica : Sound(p)

-----------------------------------------------------------------------------
(***************************************************************************)
(* WHAT MESSAGES ADD                                                       *)
(***************************************************************************)
\* The step adds the votes S, the checkpoints C and the reports R to all that has been signed.
Adds(S, C, R) ==
  /\ msgs \subseteq msgs' /\ msgs' \subseteq Message
  /\ AllVotes' = AllVotes \cup S /\ AllCheckpoints' = AllCheckpoints \cup C /\ AllReports' = AllReports \cup R

LEMMA Sending ==
  ASSUME Bounded, NEW M \in SUBSET Message, msgs' = msgs \cup M
  PROVE  Adds(VotesOf(M) \cup Reported(ReportsOf(M)), CheckpointsOf(M) \cup StableOnes(ReportsOf(M)), ReportsOf(M))
<1>1. AllReports' = AllReports \cup ReportsOf(M)
  BY DEF AllReports, ReportsOf
<1>2. VotesOf(msgs') = VotesOf(msgs) \cup VotesOf(M) /\ CheckpointsOf(msgs') = CheckpointsOf(msgs) \cup CheckpointsOf(M)
  BY DEF VotesOf, CheckpointsOf
<1>3. /\ Reported(AllReports') = Reported(AllReports) \cup Reported(ReportsOf(M))
      /\ StableOnes(AllReports') = StableOnes(AllReports) \cup StableOnes(ReportsOf(M))
  BY <1>1 DEF Reported, StableOnes
<1> QED
  BY <1>1, <1>2, <1>3 DEF Adds, AllVotes, AllCheckpoints, Bounded

\* The same where all that is inside the reports has been sent before.
LEMMA SendingOwn ==
  ASSUME Bounded, NEW M \in SUBSET Message, msgs' = msgs \cup M,
         \A c \in ReportsOf(M) : c.says.prepared \subseteq AllVotes /\ c.says.stable \subseteq AllCheckpoints
  PROVE  Adds(VotesOf(M), CheckpointsOf(M), ReportsOf(M))
<1>1. Reported(ReportsOf(M)) \subseteq AllVotes /\ StableOnes(ReportsOf(M)) \subseteq AllCheckpoints
  BY DEF Reported, StableOnes
<1> QED
  BY <1>1, Sending DEF Adds

LEMMA SendingNothing ==
  ASSUME Bounded, msgs' = msgs PROVE Adds({}, {}, {})
  BY DEF Adds, Bounded, AllVotes, AllCheckpoints, AllReports

LEMMA SendingVotes ==
  ASSUME Bounded, NEW S \in SUBSET Vote, msgs' = SentAll(msgs, {VoteOf(s) : s \in S})
  PROVE  Adds(S, {}, {})
<1> DEFINE M == {VoteOf(s) : s \in S}
<1>1. M \in SUBSET Message /\ msgs' = msgs \cup M
  BY DEF VoteOf, Message, SentAll
<1>2. VotesOf(M) = S /\ CheckpointsOf(M) = {} /\ ReportsOf(M) = {}
  BY DEF VoteOf, VotesOf, CheckpointsOf, ReportsOf
<1> HIDE DEF M
<1> QED
  BY <1>1, <1>2, SendingOwn

LEMMA SendingOther ==
  ASSUME Bounded, NEW m \in Message, m.type \in {"Request", "Reply"}, msgs' = Sent(msgs, m)
  PROVE  Adds({}, {}, {})
<1>1. VotesOf({m}) = {} /\ CheckpointsOf({m}) = {} /\ ReportsOf({m}) = {}
  BY DEF VotesOf, CheckpointsOf, ReportsOf
<1> QED
  BY <1>1, SendingOwn, {m} \in SUBSET Message DEF Sent

LEMMA Receiving ==
  ASSUME Bounded, NEW m \in msgs
  PROVE  /\ m \in Message
         /\ m.type = "Vote" => m.vote \in AllVotes
         /\ m.type = "Checkpoint" => m.checkpoint \in AllCheckpoints
         /\ m.type = "ViewChange" => m.change \in AllReports
         /\ m.type = "NewView" => /\ m.beginning.says.changes \subseteq AllReports
                                  /\ m.beginning.says.votes \subseteq AllVotes
  BY DEF Bounded, AllVotes, AllCheckpoints, AllReports, VotesOf, CheckpointsOf, ReportsOf

\* Votes, checkpoints and reports cannot be taken for other statements.
LEMMA InStatements ==
  ASSUME NEW m \in Message, NEW s
  PROVE  /\ s \in Vote => (s \in Statements(m) <=> s \in VotesOf({m}) \cup Reported(ReportsOf({m})))
         /\ s \in Checkpoint => (s \in Statements(m) <=> s \in CheckpointsOf({m}) \cup StableOnes(ReportsOf({m})))
         /\ s \in Change => (s \in Statements(m) <=> s \in ReportsOf({m}))
<1> DEFINE Kind(t) == DOMAIN t.says
           Ours == s \in Vote \/ s \in Checkpoint \/ s \in Change
<1>1. /\ \A t \in Vote : "phase" \in Kind(t) /\ "answers" \notin Kind(t) /\ "stable" \notin Kind(t)
      /\ \A t \in Checkpoint : "phase" \notin Kind(t) /\ "answers" \in Kind(t) /\ "stable" \notin Kind(t)
      /\ \A t \in Change : "phase" \notin Kind(t) /\ "answers" \notin Kind(t) /\ "stable" \in Kind(t)
      /\ \A t \in Request \cup Reply \cup Beginning : \A f \in {"phase", "answers", "stable"} : f \notin Kind(t)
  BY DEF Vote, Checkpoint, Service, Change, Request, Reply, Beginning
<1>2. /\ s \in Vote => s \notin Checkpoint /\ s \notin Change
      /\ s \in Checkpoint => s \notin Change
      /\ Ours => s \notin Request /\ s \notin Reply /\ s \notin Beginning
  BY <1>1
<1>3. ASSUME Ours, NEW S \in SUBSET Vote PROVE s \in InVotes(S) <=> s \in S
  BY <1>2, <1>3 DEF InVotes, Vote
<1>4. ASSUME NEW V \in SUBSET Change PROVE Reported(V) \in SUBSET Vote /\ StableOnes(V) \subseteq Checkpoint
  BY OfReports DEF Reported, StableOnes
<1>5. Reported({}) = {} /\ StableOnes({}) = {}
  BY DEF Reported, StableOnes
<1>6. CASE m.type \in {"Request", "Reply", "Checkpoint"}
  <2>1. /\ VotesOf({m}) = {} /\ ReportsOf({m}) = {}
        /\ CheckpointsOf({m}) = IF m.type = "Checkpoint" THEN {m.checkpoint} ELSE {}
    BY <1>6 DEF VotesOf, ReportsOf, CheckpointsOf
  <2> QED
    BY <1>2, <1>5, <1>6, <2>1, OfMessages DEF Statements
<1>7. CASE m.type = "Vote"
  <2>1. VotesOf({m}) = {m.vote} /\ ReportsOf({m}) = {} /\ CheckpointsOf({m}) = {}
    BY <1>7 DEF VotesOf, ReportsOf, CheckpointsOf
  <2>2. Statements(m) = InVotes({m.vote}) /\ {m.vote} \in SUBSET Vote
    BY <1>7, OfMessages DEF Statements
  <2> QED
    BY <1>2, <1>3, <1>5, <2>1, <2>2
<1>8. CASE m.type = "ViewChange"
  <2>1. VotesOf({m}) = {} /\ ReportsOf({m}) = {m.change} /\ CheckpointsOf({m}) = {}
    BY <1>8 DEF VotesOf, ReportsOf, CheckpointsOf
  <2>2. Statements(m) = InChanges({m.change}) /\ {m.change} \in SUBSET Change
    BY <1>8, OfMessages DEF Statements
  <2> QED
    BY <1>2, <1>3, <1>4, <2>1, <2>2 DEF InChanges
<1>9. CASE m.type = "NewView"
  <2> DEFINE b == m.beginning.says
  <2>1. VotesOf({m}) = b.votes /\ ReportsOf({m}) = b.changes /\ CheckpointsOf({m}) = {}
    BY <1>9 DEF VotesOf, ReportsOf, CheckpointsOf
  <2>2. /\ Statements(m) = {m.beginning} \cup InChanges(b.changes) \cup InVotes(b.votes)
        /\ m.beginning \in Beginning /\ b.changes \in SUBSET Change /\ b.votes \in SUBSET Vote
    BY <1>9, OfMessages DEF Statements
  <2> QED
    BY <1>2, <1>3, <1>4, <2>1, <2>2 DEF InChanges
<1> QED
  BY <1>6, <1>7, <1>8, <1>9, OfMessages

LEMMA MessageByMessage ==
  ASSUME NEW M, NEW s
  PROVE  /\ s \in VotesOf(M) <=> \E m \in M : s \in VotesOf({m})
         /\ s \in CheckpointsOf(M) <=> \E m \in M : s \in CheckpointsOf({m})
         /\ s \in ReportsOf(M) <=> \E m \in M : s \in ReportsOf({m})
  BY DEF VotesOf, CheckpointsOf, ReportsOf

LEMMA InAnyStatements ==
  ASSUME NEW M \in SUBSET Message, NEW s
  PROVE  LET occurs == \E m \in M : s \in Statements(m)
         IN  /\ s \in Vote => (occurs <=> s \in VotesOf(M) \cup Reported(ReportsOf(M)))
             /\ s \in Checkpoint => (occurs <=> s \in CheckpointsOf(M) \cup StableOnes(ReportsOf(M)))
             /\ s \in Change => (occurs <=> s \in ReportsOf(M))
<1>1. /\ s \in Reported(ReportsOf(M)) <=> \E m \in M : s \in Reported(ReportsOf({m}))
      /\ s \in StableOnes(ReportsOf(M)) <=> \E m \in M : s \in StableOnes(ReportsOf({m}))
  BY MessageByMessage DEF Reported, StableOnes
<1> QED
  BY <1>1, MessageByMessage, InStatements

-----------------------------------------------------------------------------
(***************************************************************************)
(* THE OTHER REPLICAS                                                      *)
(***************************************************************************)
Own(p) == <<view[p], active[p], log[p], prepared[p], service[p], checkpoints[p], stable[p], changes[p]>>

LEMMA OfReplicas ==
  ASSUME WellFormed, NEW p \in Replica
  PROVE  /\ Types /\ Bounded /\ Holds(p) /\ OfItsView(p) /\ AboveLow(p) /\ HasBegun(p)
         /\ Low(p) \in Nat /\ view[p] \in Nat /\ service[p].n \in Nat
<1>1. Types /\ Bounded /\ Sound(p) /\ stable[p] \in SUBSET AllCheckpoints
  BY DEF WellFormed, Sound, Holds
<1> QED
  BY <1>1, HeightIs DEF Low, Sound, Types, Service

\* A replica that signs no new vote has endorsed and committed what it had before.
LEMMA NoNewVotes ==
  ASSUME NEW p, NEW S, NEW C, NEW R, Adds(S, C, R), \A s \in S \ AllVotes : s.by # p
  PROVE  Endorsed(p)' = Endorsed(p) /\ Commits(p)' = Commits(p)
  BY DEF Adds, Endorsed, Commits, Endorsements, Signed

LEMMA Quiet ==
  ASSUME NEW p, NEW S, NEW C, NEW R, Adds(S, C, R), \A s \in S \ AllVotes : s.by # p,
         \A c \in R \ AllReports : c.by = p => c = ChangeOf(p, view[p]),
         UNCHANGED <<view[p], active[p], prepared[p], stable[p], Proposed(p)>>
  PROVE  Obeys(p)
<1>1. Endorsed(p)' = Endorsed(p) /\ Commits(p)' = Commits(p)
  BY NoNewVotes
<1>2. Rests(p)
  BY <1>1 DEF Rests, SameView, Taken, Low
<1> QED
  BY <1>1, <1>2 DEF Obeys, EndorsesByTheRules, CommitsByTheRules, ReportsByTheRules, Adds

LEMMA StaysSound ==
  ASSUME NEW p, Sound(p), NEW S, NEW C, NEW R, Adds(S, C, R), UNCHANGED Own(p)
  PROVE  Sound(p)'
  BY DEF Sound, Holds, OfItsView, AboveLow, HasBegun, Own, Adds, Low

LEMMA StaysBounded ==
  ASSUME Bounded, NEW S, NEW C, NEW R, Adds(S, C, R), traitors \subseteq traitors', Few(traitors'), NEW b \in Nat,
         \A s \in S \ AllVotes : s.by \notin traitors' => s.says.view =< b /\ s.says.n =< b,
         \A c \in C \ AllCheckpoints : c.by \notin traitors' => c.says.n =< b
  PROVE  Bounded'
<1>1. PICK a \in Nat : Below(a, AllVotes, AllCheckpoints)
  BY DEF Bounded
<1>2. msgs \subseteq Message => AllVotes \subseteq Vote /\ AllCheckpoints \subseteq Checkpoint
  BY ONLY AllTyped
<1>3. (msgs \subseteq Message => AllVotes \subseteq Vote /\ AllCheckpoints \subseteq Checkpoint)'
  BY ONLY <1>2, PTL
<1>4. (\A s \in AllVotes' : s.says.view \in Nat /\ s.says.n \in Nat) /\ \A c \in AllCheckpoints' : c.says.n \in Nat
  BY <1>3, OfVotes, OfCheckpoints DEF Adds
<1>5. Below(a + b, AllVotes, AllCheckpoints)'
  BY <1>1, <1>4 DEF Below, Adds
<1> QED
  BY <1>5, a + b \in Nat DEF Bounded, Adds

Step == WellFormed' /\ Moves

\* In an honest step of p, only p's variables change, and only p signs anything new.
LEMMA Honest ==
  ASSUME WellFormed, NEW p \in Replica, NEW S, NEW C, NEW R, Adds(S, C, R), NEW b \in Nat,
         \A s \in S \ AllVotes : s.by = p /\ s.says.view =< b /\ s.says.n =< b,
         \A c \in C \ AllCheckpoints : c.says.n =< b,
         \A c \in R \ AllReports : c.by = p,
         Types' /\ traitors' = traitors /\ \A q \in Replica \ {p} : UNCHANGED Own(q),
         Sound(p)', Obeys(p)
  PROVE  Step
<1>1. Bounded /\ Few(traitors') /\ traitors \subseteq traitors'
  BY DEF WellFormed, Bounded
<1>2. Bounded'
  BY <1>1, StaysBounded
<1>3. ASSUME NEW q \in Replica \ {p} PROVE Sound(q)' /\ Obeys(q)
  <2>1. Sound(q)'
    BY StaysSound DEF WellFormed
  <2>2. UNCHANGED <<view[q], active[q], prepared[q], stable[q], Proposed(q)>>
    BY DEF Own, Proposed
  <2> QED
    BY <2>1, <2>2, Quiet
<1> QED
  BY <1>2, <1>3 DEF Step, WellFormed, Moves

\* In this step no replica's variables change, and only traitors sign anything new.
LEMMA Outside ==
  ASSUME WellFormed, NEW S, NEW C, NEW R, Adds(S, C, R), traitors \subseteq traitors', Few(traitors'),
         \A s \in (S \ AllVotes) \cup (C \ AllCheckpoints) \cup (R \ AllReports) : s.by \in traitors',
         UNCHANGED <<voting, serving>>, asked' \in [Client -> Nat]
  PROVE  Step
<1>1. Types' /\ \A q \in Replica : UNCHANGED Own(q)
  BY DEF WellFormed, Types, voting, serving, Own
<1>2. Bounded'
  BY StaysBounded, 0 \in Nat DEF WellFormed
<1>3. \A q \in Replica : Sound(q)'
  BY <1>1, StaysSound DEF WellFormed
<1>4. ASSUME NEW q \in Replica \ traitors' PROVE Obeys(q)
  <2>1. UNCHANGED <<view[q], active[q], prepared[q], stable[q], Proposed(q)>>
    BY <1>1 DEF Own, Proposed
  <2> QED
    BY <2>1, Quiet
<1> QED
  BY <1>1, <1>2, <1>3, <1>4 DEF Step, WellFormed, Moves

LEMMA Idle ==
  ASSUME WellFormed, Adds({}, {}, {}), UNCHANGED <<voting, serving, traitors>>, asked' \in [Client -> Nat]
  PROVE  Step
  BY Outside, Few(traitors') DEF WellFormed, Bounded

-----------------------------------------------------------------------------
(***************************************************************************)
(* THE ACTIONS                                                             *)
(***************************************************************************)
LEMMA Betraying ==
  ASSUME WellFormed, NEW p \in Replica, NEW Q, NEW said \in Sayable(p, Q), Betray(p, said)
  PROVE  Step
<1> DEFINE M == UNION {said[q] : q \in DOMAIN said}
           S == VotesOf(M) \cup Reported(ReportsOf(M))
           C == CheckpointsOf(M) \cup StableOnes(ReportsOf(M))
<1>1. /\ M \in SUBSET Message /\ msgs' = msgs \cup M
      /\ \A m \in M : \A s \in Statements(m) : s.by \notin traitors' => \E k \in msgs : s \in Statements(k)
  BY DEF Sayable, Anything, Betray, Spoken, Unforged, IsNew
<1> HIDE DEF M
<1>2. /\ Bounded /\ msgs \in SUBSET Message /\ traitors \subseteq traitors' /\ Few(traitors')
      /\ UNCHANGED <<voting, serving>> /\ asked' \in [Client -> Nat]
  BY DEF WellFormed, Bounded, Few, Betray, MayBetray, client, Types
<1>3. ReportsOf(M) \subseteq Change /\ VotesOf(M) \subseteq Vote /\ CheckpointsOf(M) \subseteq Checkpoint
  BY ONLY M \in SUBSET Message, OfMessages DEF ReportsOf, VotesOf, CheckpointsOf
<1>4. S \subseteq Vote /\ C \subseteq Checkpoint
  BY <1>3, OfReports DEF Reported, StableOnes
<1>5. \A s \in (S \ AllVotes) \cup (C \ AllCheckpoints) \cup (ReportsOf(M) \ AllReports) : s.by \in traitors'
  BY <1>1, <1>2, <1>3, <1>4, InAnyStatements DEF AllVotes, AllCheckpoints, AllReports
<1>6. Adds(S, C, ReportsOf(M))
  BY <1>1, <1>2, Sending
<1> HIDE DEF S, C
<1> QED
  BY <1>2, <1>5, <1>6, Outside

LEMMA Clients ==
  ASSUME WellFormed, NEW p \in Client,
         \/ AskAgain(p) \/ \E t \in Nat : Ask(p, t)
         \/ \E m : ReceiveReply(p, m) \/ Accept(p, m)
  PROVE  Step
<1>1. Bounded /\ UNCHANGED <<voting, serving, traitors>> /\ asked' \in [Client -> Nat]
  BY DEF WellFormed, Types, Ask, AskAgain, ReceiveReply, Accept, client
<1>2. msgs' = msgs \/ \E t \in Nat : msgs' = Sent(msgs, [type |-> "Request", request |-> Signed(p, [t |-> t])])
  BY DEF WellFormed, Types, Ask, AskAgain, ReceiveReply, Accept
<1>3. \A t \in Nat : [type |-> "Request", request |-> Signed(p, [t |-> t])] \in Message
  BY ONLY p \in Client DEF Message, Request, Signed
<1>4. Adds({}, {}, {})
  BY ONLY <1>1, <1>2, <1>3, SendingNothing, SendingOther
<1> QED
  BY <1>1, <1>4, Idle

LEMMA Replies ==
  ASSUME NEW p \in Replica, NEW s \in Service, NEW r \in Request
  PROVE  ReplyOf(p, r.by, s.answers[r.by]) \in Message /\ ReplyOf(p, r.by, s.answers[r.by]).type = "Reply"
<1>1. r.by \in Client /\ s.answers[r.by].t \in Nat /\ s.answers[r.by].n \in Nat
  BY DEF Request, Service
<1> QED
  BY <1>1 DEF ReplyOf, Signed, Message, Reply

LEMMA Answering ==
  ASSUME WellFormed, NEW p \in Replica, NEW m \in msgs, AnswerAgain(p, m)
  PROVE  Step
<1>1. Bounded /\ service[p] \in Service /\ m.request \in Request
  BY Receiving, OfMessages DEF WellFormed, Types, AnswerAgain
<1>2. Adds({}, {}, {})
  BY <1>1, Replies, SendingOther DEF AnswerAgain
<1> QED
  BY <1>2, Idle DEF AnswerAgain, client, WellFormed, Types

\* What PrePrepare and Prepare have in common.
LEMMA Endorsing ==
  ASSUME WellFormed, NEW p \in Replica, NEW x \in Proposal, active[p], x.view = view[p], x.n \notin Taken(p),
         NEW s \in Endorsements(p, x), NEW heard \in SUBSET AllVotes, Cast(p, {s}, heard),
         {t \in {s} \cup heard : t.says.phase = "prePrepare"} = {Signed(Primary(view[p]), x)},
         \A t \in heard : t.says = x,
         UNCHANGED <<view, active, prepared, changes, serving, client, traitors>>
  PROVE  Step
<1> USE DEF serving, client
<1>1. /\ {s} \in SUBSET Vote /\ heard \subseteq Vote /\ x.n \in Nat /\ x.view \in Nat /\ x.phase = "prePrepare"
      /\ s.by = p /\ s.says.view = x.view /\ s.says.n = x.n
  <2>1. s \in Vote
    BY OfProposals DEF Endorsements, Phase
  <2> QED
    BY <2>1, OfProposals, AllTyped DEF Endorsements, Signed, As, WellFormed, Bounded
<1>2. Adds({s}, {}, {})
  BY <1>1, SendingVotes DEF Cast, WellFormed
<1>3. /\ Types' /\ traitors' = traitors /\ \A q \in Replica \ {p} : UNCHANGED Own(q)
      /\ log'[p] = log[p] \cup {s} \cup heard
  BY <1>1 DEF WellFormed, Types, Cast, Own
<1>4. Sound(p)'
  BY <1>1, <1>2, <1>3, OfReplicas DEF Sound, Holds, OfItsView, AboveLow, HasBegun, Adds, Low, Signed
<1>5. Endorsed(p)' = Endorsed(p) \cup {x} /\ Commits(p)' = Commits(p)
  BY ONLY <1>2, SameProposal, x \in Proposal, s \in Endorsements(p, x) DEF Adds, Endorsed, Commits, Endorsements
<1>6. Proposed(p) \subseteq Proposed(p)' /\ x \in Proposed(p)'
  <2>1. \E t \in {s} \cup heard : t = Signed(Primary(view[p]), x)
    OBVIOUS
  <2> QED
    BY <1>1, <1>3, <2>1 DEF Proposed, Signed
<1>7. Endorses(p, x)
  BY <1>1, <1>5, <1>6 DEF Endorses, SameView, Taken, Low
<1>8. Obeys(p)
  BY <1>2, <1>5, <1>7 DEF Obeys, EndorsesByTheRules, CommitsByTheRules, ReportsByTheRules, Adds
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>8, Honest, x.view + x.n \in Nat

LEMMA Proposing ==
  ASSUME WellFormed, NEW p \in Replica, NEW m \in msgs, PrePrepare(p, m)
  PROVE  Step
<1> DEFINE N == {Low(p)} \cup {x.n : x \in Proposed(p)}
           y == [phase |-> "prePrepare", view |-> view[p], n |-> NextNumber(p), request |-> m.request]
<1>1. PICK b \in Nat : \A s \in log[p] : s.says.phase = "prePrepare" => s.says.n \in Nat /\ s.says.n =< b
  <2>1. \A s \in log[p] : s.says.phase = "prePrepare" => s \in AllVotes /\ s.by \notin traitors /\ s.says.n \in Nat
    BY OfReplicas, OfVotes DEF PrePrepare, Holds, OfItsView, Types
  <2> QED
    BY <2>1 DEF WellFormed, Bounded, Below
<1>2. N \in SUBSET Nat /\ N # {} /\ b + Low(p) \in Nat /\ \A k \in N : k =< b + Low(p)
  BY <1>1, OfReplicas DEF Proposed
<1>3. Highest(N) \in Nat /\ \A k \in N : k \in Nat /\ k =< Highest(N)
  <2> HIDE DEF N
  <2> QED
    BY <1>2, HighestExists
<1>4. NextNumber(p) \in Nat /\ NextNumber(p) \notin Taken(p)
  BY <1>3 DEF NextNumber, Taken
<1>5. y \in Proposal /\ y.view = view[p] /\ y.n \notin Taken(p)
  BY <1>4, OfReplicas, Receiving, OfMessages DEF Proposal, PrePrepare
<1>6. /\ Signed(p, y) \in Endorsements(p, y) /\ Cast(p, {Signed(p, y)}, {}) /\ active[p]
      /\ {t \in {Signed(p, y)} \cup {} : t.says.phase = "prePrepare"} = {Signed(Primary(view[p]), y)}
      /\ UNCHANGED <<view, active, prepared, changes, serving, client, traitors>>
  BY DEF PrePrepare, Endorsements, As, Signed
<1> HIDE DEF y
<1> QED
  BY <1>5, <1>6, Endorsing, {} \in SUBSET AllVotes

LEMMA Preparing ==
  ASSUME WellFormed, NEW p \in Replica, NEW m \in msgs, Prepare(p, m)
  PROVE  Step
<1> DEFINE x == m.vote.says
           s == Signed(p, As(x, "prepare"))
<1>1. x \in Proposal /\ {m.vote} \in SUBSET AllVotes /\ m.vote = Signed(Primary(view[p]), x)
  BY Receiving, OfMessages, OfVotes DEF Prepare, WellFormed
<1>2. x.n \notin Taken(p)
  BY <1>1, OfProposals, OfReplicas DEF Prepare, Taken, InWindow, Said
<1>3. /\ s \in Endorsements(p, x) /\ Cast(p, {s}, {m.vote}) /\ active[p] /\ x.view = view[p]
      /\ UNCHANGED <<view, active, prepared, changes, serving, client, traitors>>
  BY <1>1, OfProposals DEF Prepare, Endorsements, Phase
<1>4. /\ {t \in {s} \cup {m.vote} : t.says.phase = "prePrepare"} = {Signed(Primary(view[p]), x)}
      /\ \A t \in {m.vote} : t.says = x
  BY <1>1, OfProposals DEF Signed, As
<1> HIDE DEF x, s
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, Endorsing

LEMMA Storing ==
  ASSUME WellFormed, NEW p \in Replica, NEW m \in msgs,
         ReceiveVote(p, m) \/ ReceiveCheckpoint(p, m) \/ ReceiveViewChange(p, m)
  PROVE  Step
<1> USE DEF voting, serving, client
<1>1. Adds({}, {}, {})
  BY SendingNothing DEF WellFormed, ReceiveVote, ReceiveCheckpoint, ReceiveViewChange
<1>2. Types' /\ traitors' = traitors /\ \A q \in Replica \ {p} : UNCHANGED Own(q)
  BY Receiving, OfMessages DEF WellFormed, Types, Own, ReceiveVote, ReceiveCheckpoint, ReceiveViewChange
<1>3. UNCHANGED <<view[p], active[p], prepared[p], stable[p], Proposed(p)>>
  BY DEF WellFormed, Types, Proposed, ReceiveVote, ReceiveCheckpoint, ReceiveViewChange
<1>4. active[p] => For(changes'[p], view[p]) = For(changes[p], view[p])
  BY OfReplicas DEF Types, For, ReceiveVote, ReceiveCheckpoint, ReceiveViewChange
<1>5. Sound(p)'
  BY <1>1, <1>4, OfReplicas, Receiving
  DEF Sound, Holds, OfItsView, AboveLow, HasBegun, Adds, Low, Types, ReceiveVote, ReceiveCheckpoint, ReceiveViewChange
<1>6. Obeys(p)
  BY ONLY <1>1, <1>3, Quiet
<1> QED
  BY ONLY WellFormed, <1>1, <1>2, <1>5, <1>6, Honest, 0 \in Nat

LEMMA Ordered ==
  ASSUME WellFormed, NEW p \in Replica, NEW n, Said(p, n) # {}
  PROVE  Order(p, n) \in Proposal /\ Order(p, n).n = n /\ Order(p, n).view = view[p]
<1>1. Order(p, n) \in Said(p, n)
  BY DEF Order
<1> QED
  BY <1>1, OfReplicas, OfVotes DEF Said, Proposed, OfItsView, Types

LEMMA PreparedByLoyal ==
  ASSUME Bounded, NEW S \in SUBSET AllVotes, NEW x \in Proposal, IsPrepared(S, x)
  PROVE  MayBePrepared(x)
<1>1. S \in SUBSET Vote
  BY AllTyped DEF Bounded
<1> QED
  BY <1>1, PreparedByQuorum DEF MayBePrepared, Endorsed

LEMMA Committing ==
  ASSUME WellFormed, NEW p \in Replica, NEW n, Commit(p, n)
  PROVE  Step
<1> USE DEF serving, client
<1> DEFINE x == Order(p, n)
           s == Signed(p, As(x, "commit"))
           P == {t \in prepared[p] : t.says.n # n} \cup Certificate(log[p], x)
<1>1. x \in Proposal /\ x.n = n /\ x.view = view[p] /\ IsPrepared(log[p], x)
  BY Ordered DEF Commit, Heard
<1>2. /\ Cast(p, {s}, {}) /\ prepared' = [prepared EXCEPT ![p] = P]
      /\ UNCHANGED <<view, active, changes, serving, client, traitors>>
  BY <1>1, OfProposals DEF Commit, Heard, Phase
<1> HIDE DEF x
<1>3. /\ {s} \in SUBSET Vote /\ x.n \in Nat /\ x.view \in Nat
      /\ s.by = p /\ s.says.view = x.view /\ s.says.n = x.n /\ s.says.phase = "commit"
  <2>1. s \in Vote
    BY <1>1, OfProposals DEF Phase
  <2> QED
    BY <1>1, <2>1, OfProposals DEF Signed, As
<1>4. /\ log[p] \in SUBSET Vote /\ log[p] \in SUBSET AllVotes /\ prepared[p] \in SUBSET Vote
      /\ P \in SUBSET Vote /\ P \subseteq AllVotes
  BY OfReplicas DEF Certificate, Types, Holds
<1>5. IsPrepared(P, x)
  <2>1. \A q \in Replica : \A t \in Endorsements(q, x) : t \in log[p] => t \in P
    BY <1>1 DEF Endorsements, Certificate, Signed, As, Proposal
  <2> HIDE DEF P
  <2> QED
    BY <1>1, <1>4, <2>1, StillPrepared
<1>6. ASSUME NEW y \in Proposal, y.n # n, IsPrepared(prepared[p], y) PROVE IsPrepared(P, y)
  <2>1. \A q \in Replica : \A t \in Endorsements(q, y) : t \in prepared[p] => t \in P
    BY <1>6 DEF Endorsements, Signed, As
  <2> HIDE DEF P
  <2> QED
    BY <1>4, <1>6, <2>1, StillPrepared
<1>7. Adds({s}, {}, {})
  BY <1>2, <1>3, SendingVotes DEF Cast, WellFormed
<1>8. Endorsed(p)' = Endorsed(p) /\ Commits(p)' = Commits(p) \cup {x}
  BY ONLY <1>1, <1>7, SameProposal DEF Adds, Endorsed, Commits, Endorsements
<1> HIDE DEF P, s
<1>9. /\ Types' /\ traitors' = traitors /\ \A q \in Replica \ {p} : UNCHANGED Own(q)
      /\ log'[p] = log[p] \cup {s} /\ prepared'[p] = P
  BY <1>2, <1>3, <1>4 DEF WellFormed, Types, Cast, Own
<1>10. Sound(p)'
  BY <1>1, <1>2, <1>3, <1>4, <1>7, <1>9, OfReplicas DEF Sound, Holds, OfItsView, AboveLow, HasBegun, Adds, Low
<1>11. Rests(p)
  BY <1>2, <1>8, <1>9 DEF Rests, SameView, Taken, Low, Proposed
<1>12. CommitsByTheRules(p)
  <2>1. MayBePrepared(x)
    BY <1>1, <1>4, PreparedByLoyal DEF WellFormed
  <2> QED
    BY <1>1, <1>2, <1>3, <1>5, <1>6, <1>8, <1>9, <2>1 DEF CommitsByTheRules, Covers
<1>13. Obeys(p)
  BY <1>7, <1>11, <1>12 DEF Obeys, EndorsesByTheRules, ReportsByTheRules, Adds
<1> QED
  BY <1>3, <1>7, <1>9, <1>10, <1>13, Honest, x.view + x.n \in Nat

LEMMA Executing ==
  ASSUME WellFormed, NEW p \in Replica, Execute(p)
  PROVE  Step
<1> USE DEF voting, client
<1> DEFINE r == Order(p, service[p].n + 1).request
           s == Served(service[p], r)
           C == IF s.n % Interval = 0 THEN {Signed(p, s)} ELSE {}
           A == IF s.answers = service[p].answers THEN {} ELSE {ReplyOf(p, r.by, s.answers[r.by])}
           M == A \cup {CheckpointOf(d) : d \in C}
<1>1. /\ service' = [service EXCEPT ![p] = s] /\ checkpoints' = [checkpoints EXCEPT ![p] = @ \cup C]
      /\ msgs' = msgs \cup M /\ UNCHANGED <<voting, stable, client, traitors>>
  BY DEF Execute, SentAll
<1>2. r \in Request \cup {NONE} /\ service[p] \in Service
  BY Ordered DEF Execute, Proposal, WellFormed, Types
<1> HIDE DEF r
<1>3. s \in Service /\ s.n = service[p].n + 1 /\ (s.answers # service[p].answers => r \in Request)
  BY ONLY <1>2 DEF Served, Service, Request
<1> HIDE DEF s
<1>4. C \subseteq Checkpoint /\ \A c \in C : c.says.n = s.n
  BY <1>3 DEF Checkpoint, Signed
<1>5. \A m \in A : m \in Message /\ m.type = "Reply"
  BY <1>3, Replies
<1> HIDE DEF A, C
<1>6. M \in SUBSET Message
  BY <1>4, <1>5 DEF CheckpointOf, Message
<1>7. VotesOf(M) = {} /\ CheckpointsOf(M) = C /\ ReportsOf(M) = {}
  BY ONLY <1>5 DEF CheckpointOf, VotesOf, CheckpointsOf, ReportsOf
<1> HIDE DEF M
<1>8. Adds({}, C, {})
  BY <1>1, <1>6, <1>7, SendingOwn DEF WellFormed
<1>9. Types' /\ traitors' = traitors /\ \A q \in Replica \ {p} : UNCHANGED Own(q)
  BY <1>1, <1>3, <1>4 DEF WellFormed, Types, Own
<1>10. Sound(p)'
  BY <1>1, <1>3, <1>4, <1>8, OfReplicas DEF Sound, Holds, OfItsView, AboveLow, HasBegun, Adds, Low, Types
<1>11. Obeys(p)
  BY <1>1, <1>8, Quiet DEF Proposed
<1>12. s.n \in Nat
  BY <1>3, OfReplicas
<1> QED
  BY <1>4, <1>8, <1>9, <1>10, <1>11, <1>12, Honest

\* What Stabilize, NewView and ReceiveNewView have in common.
LEMMA Settling ==
  ASSUME WellFormed, NEW p \in Replica, NEW D \in SUBSET AllCheckpoints, Low(p) =< Height(D),
         NEW L \in SUBSET Vote, Settle(p, Proof(D), L)
  PROVE  /\ Height(D) \in Nat /\ Low(p)' = Height(D) /\ log'[p] = After(L, Height(D)) /\ AboveLow(p)'
         /\ log' \in [Replica -> SUBSET Vote] /\ prepared' \in [Replica -> SUBSET Vote]
         /\ checkpoints' \in [Replica -> SUBSET Checkpoint] /\ stable' \in [Replica -> SUBSET Checkpoint]
         /\ service' \in [Replica -> Service]
         /\ prepared'[p] \subseteq AllVotes /\ checkpoints'[p] \subseteq AllCheckpoints
         /\ stable'[p] \subseteq AllCheckpoints
         /\ \A q \in Replica \ {p} : UNCHANGED <<log[q], prepared[q], service[q], checkpoints[q], stable[q]>>
         /\ \A x \in Proposal : Covers(stable[p], prepared[p], x) => Covers(stable'[p], prepared'[p], x)
<1> DEFINE h == Height(D)
           s == IF service[p].n < h THEN (CHOOSE c \in Proof(D) : TRUE).says ELSE service[p]
<1>1. /\ h \in Nat /\ Proof(D) \subseteq D /\ Height(Proof(D)) = h /\ D \subseteq Checkpoint
      /\ \A c \in Proof(D) : c.says.n = h
      /\ h = 0 \/ Proof(D) # {}
  BY ProofIs, HeightIs, AllTyped DEF WellFormed, Bounded
<1>2. s \in Service /\ h =< s.n
  BY <1>1, OfReplicas, OfCheckpoints DEF Types
<1>3. /\ stable' = [stable EXCEPT ![p] = Proof(D)] /\ checkpoints' = [checkpoints EXCEPT ![p] = After(@, h)]
      /\ log' = [log EXCEPT ![p] = After(L, h)] /\ prepared' = [prepared EXCEPT ![p] = After(@, h)]
      /\ service' = [service EXCEPT ![p] = s]
  BY <1>1 DEF Settle
<1> HIDE DEF s
<1>4. ASSUME NEW y \in Proposal, y.n > h, IsPrepared(prepared[p], y) PROVE IsPrepared(After(prepared[p], h), y)
  <2>1. /\ prepared[p] \in SUBSET Vote /\ After(prepared[p], h) \in SUBSET Vote
        /\ \A q \in Replica : \A t \in Endorsements(q, y) : t \in prepared[p] => t \in After(prepared[p], h)
    BY <1>4 DEF Endorsements, Signed, As, After, WellFormed, Types
  <2> QED
    BY <1>4, <2>1, StillPrepared
<1>5. \A x \in Proposal : Covers(stable[p], prepared[p], x) => Covers(Proof(D), After(prepared[p], h), x)
  BY <1>1, <1>4, OfReplicas, OfProposals DEF Covers, Low
<1> QED
  BY <1>1, <1>2, <1>3, <1>5, OfReplicas DEF Types, Holds, AboveLow, Low, After

LEMMA Stabilizing ==
  ASSUME WellFormed, NEW p \in Replica, Stabilize(p)
  PROVE  Step
<1> USE DEF client
<1> DEFINE D == checkpoints[p]
<1>1. D \in SUBSET AllCheckpoints /\ log[p] \in SUBSET Vote /\ Settle(p, Proof(D), log[p])
  BY OfReplicas DEF Holds, Types, Stabilize
<1>2. Low(p) =< Height(D)
  BY <1>1, HeightIs, OfReplicas DEF Stabilize, AboveLow
<1> HIDE DEF D
<1>3. Adds({}, {}, {}) /\ UNCHANGED <<view, active, changes, client, traitors>>
  BY SendingNothing DEF WellFormed, Stabilize
<1>4. Types' /\ traitors' = traitors /\ \A q \in Replica \ {p} : UNCHANGED Own(q)
  BY <1>1, <1>2, <1>3, Settling, Types DEF WellFormed, Types, Own
<1>5. Sound(p)'
  BY <1>1, <1>2, <1>3, Settling, OfReplicas DEF Sound, Holds, OfItsView, HasBegun, Adds, After
<1>6. Endorsed(p)' = Endorsed(p) /\ Commits(p)' = Commits(p)
  BY <1>3, NoNewVotes
<1>7. Taken(p) \subseteq Taken(p)'
  BY <1>1, <1>2, Settling, OfReplicas DEF Taken, Proposed, After
<1>8. Obeys(p)
  BY <1>1, <1>2, <1>3, <1>6, <1>7, Settling
  DEF Obeys, EndorsesByTheRules, Rests, SameView, CommitsByTheRules, ReportsByTheRules, Adds
<1> QED
  BY <1>3, <1>4, <1>5, <1>8, Honest, 0 \in Nat

LEMMA OwnReport ==
  ASSUME WellFormed, NEW p \in Replica, NEW v \in Nat
  PROVE  LET c == ChangeOf(p, v)
         IN  /\ c \in Change /\ [type |-> "ViewChange", change |-> c] \in Message /\ c.by = p
             /\ c.says.prepared \subseteq AllVotes /\ c.says.stable \subseteq AllCheckpoints
<1>1. ChangeOf(p, v) \in Change
  BY DEF ChangeOf, Signed, Change, WellFormed, Types
<1>2. [type |-> "ViewChange", change |-> ChangeOf(p, v)] \in Message
  BY <1>1 DEF Message
<1> QED
  BY <1>1, <1>2, OfReplicas DEF ChangeOf, Signed, Holds

LEMMA Leaving ==
  ASSUME WellFormed, NEW p \in Replica, NEW v \in Nat, ChangeView(p, v)
  PROVE  Step
<1> USE DEF serving, client
<1> DEFINE c == ChangeOf(p, v)
           M == {[type |-> "ViewChange", change |-> c]}
<1>1. M \in SUBSET Message /\ msgs' = msgs \cup M /\ c \in Change /\ c.by = p
  BY OwnReport DEF ChangeView, Sent
<1>2. VotesOf(M) = {} /\ CheckpointsOf(M) = {} /\ ReportsOf(M) = {c}
  BY DEF VotesOf, CheckpointsOf, ReportsOf
<1> HIDE DEF M
<1>3. Adds({}, {}, {c})
  BY <1>1, <1>2, OwnReport, SendingOwn DEF WellFormed
<1>4. Types' /\ traitors' = traitors /\ \A q \in Replica \ {p} : UNCHANGED Own(q)
  BY <1>1 DEF WellFormed, Types, Own, ChangeView
<1>5. Sound(p)'
  BY <1>3, OfReplicas DEF Sound, Holds, OfItsView, AboveLow, HasBegun, Adds, Low, Types, ChangeView
<1>6. Endorsed(p)' = Endorsed(p) /\ Commits(p)' = Commits(p)
  BY <1>3, NoNewVotes
<1>7. Obeys(p)
  BY <1>3, <1>6
  DEF Obeys, EndorsesByTheRules, Leaves, CommitsByTheRules, ReportsByTheRules, Adds, ChangeView, WellFormed, Types
<1> QED
  BY <1>1, <1>3, <1>4, <1>5, <1>7, Honest, 0 \in Nat

Renewal(v, V, n) == [phase |-> "prePrepare", view |-> v, n |-> n, request |-> Kept(V, n)]

LEMMA Renewals ==
  ASSUME Bounded, NEW V \in SUBSET AllReports, NEW v \in Nat
  PROVE  /\ \A n \in KeptNumbers(V) : n \in Nat /\ Renewal(v, V, n) \in Proposal
         /\ Renewed(v, V) = {Signed(Primary(v), Renewal(v, V, n)) : n \in KeptNumbers(V)}
<1>1. \A n \in KeptNumbers(V) : n \in Nat
  BY KeptNumbersAre
<1>2. ASSUME NEW n PROVE Kept(V, n) \in Request \cup {NONE}
  <2>1. CASE Proven(V, n) = {}
    BY <2>1 DEF Kept
  <2> QED
    BY <2>1, KeptIs, ProvenIs DEF Proposal
<1> QED
  BY <1>1, <1>2 DEF Renewal, Proposal, Renewed

\* What NewView and ReceiveNewView have in common.  S are p's own votes.
LEMMA Entering ==
  ASSUME WellFormed, NEW p \in Replica, NEW v \in Nat, NEW V \in SUBSET AllReports, MayBegin(v, V),
         v > view[p] \/ (v = view[p] /\ ~ active[p]),
         NEW S, Adds(S, {}, {}), Renewed(v, V) \subseteq AllVotes \cup S,
         \A s \in S : /\ \E n \in KeptNumbers(V) : s \in Endorsements(p, Renewal(v, V, n))
                      /\ s.says.phase = "prePrepare" => p = Primary(v),
         NEW L, L = Renewed(v, V) \cup S, Settle(p, Proof(stable[p] \cup StableOnes(V)), L),
         view' \in [Replica -> Nat], view'[p] = v, active' = [active EXCEPT ![p] = TRUE],
         changes' \in [Replica -> SUBSET Change], changes'[p] \subseteq AllReports, HasBegun(p)',
         \A q \in Replica \ {p} : view'[q] = view[q] /\ changes'[q] = changes[q], UNCHANGED <<asked, traitors>>
  PROVE  Step
<1> DEFINE D == stable[p] \cup StableOnes(V)
<1>1. Bounded /\ Types /\ D \in SUBSET AllCheckpoints /\ stable[p] \in SUBSET D /\ StableOnes(V) \in SUBSET D
  BY ONLY WellFormed, OfReplicas, InReports DEF Holds
<1>2. Settle(p, Proof(D), L)
  OBVIOUS
<1> HIDE DEF D
<1>3. /\ Low(p) =< Height(D) /\ Height(StableOnes(V)) =< Height(D)
      /\ Height(StableOnes(V)) \in Nat /\ Height(D) \in Nat
  BY ONLY <1>1, HeightGrows DEF Low
<1>4. PICK h \in Nat : \A n \in KeptNumbers(V) : n =< h
  BY ONLY <1>1, KeptNumbersAre
<1>5. /\ \A n \in KeptNumbers(V) : n \in Nat /\ Renewal(v, V, n) \in Proposal
      /\ Renewed(v, V) = {Signed(Primary(v), Renewal(v, V, n)) : n \in KeptNumbers(V)}
  BY ONLY <1>1, Renewals
<1>6. \A s \in S : s \in Vote
  BY <1>5, OfProposals DEF Endorsements, Phase
<1>7. \A s \in S : s.by = p /\ s.says.view = v /\ s.says.n \in KeptNumbers(V)
  BY DEF Endorsements, Signed, As, Renewal
<1>8. /\ \A s \in L : s.says.view = v /\ (s.says.phase = "prePrepare" => s.by = Primary(v))
      /\ \A n \in KeptNumbers(V) : \E s \in L : s.says.phase = "prePrepare" /\ s.says.n = n
  BY <1>5, <1>7 DEF Signed, Renewal
<1>9. L \in SUBSET Vote /\ L \subseteq AllVotes \cup S
  BY <1>1, <1>6, AllTyped DEF Bounded
<1>10. Types' /\ traitors' = traitors /\ \A q \in Replica \ {p} : UNCHANGED Own(q)
  BY <1>1, <1>2, <1>3, <1>9, Settling DEF Types, Own
<1>11. /\ Low(p)' = Height(D) /\ log'[p] = After(L, Height(D)) /\ AboveLow(p)'
       /\ prepared'[p] \subseteq AllVotes /\ checkpoints'[p] \subseteq AllCheckpoints
       /\ stable'[p] \subseteq AllCheckpoints
       /\ \A x \in Proposal : Covers(stable[p], prepared[p], x) => Covers(stable'[p], prepared'[p], x)
  BY ONLY WellFormed, <1>1, <1>2, <1>3, <1>9, Settling
<1>12. Sound(p)'
  BY <1>8, <1>9, <1>11 DEF Sound, Holds, OfItsView, Adds, After
<1>13. /\ Commits(p)' = Commits(p) /\ Endorsed(p) \subseteq Endorsed(p)'
       /\ \A x \in Endorsed(p)' \ Endorsed(p) : \E n \in KeptNumbers(V) : x = Renewal(v, V, n)
  BY <1>5, SameProposal DEF Adds, Endorsed, Commits, Endorsements
<1>14. \A n \in Nat : n =< Height(StableOnes(V)) \/ n \in KeptNumbers(V) => n \in Taken(p)'
  BY ONLY <1>3, <1>8, <1>11 DEF Taken, Proposed, After
<1>15. Enters(p, V)
  BY <1>1, <1>13, <1>14 DEF Enters, Renewal, Types
<1>16. Obeys(p)
  BY <1>11, <1>13, <1>15 DEF Obeys, EndorsesByTheRules, CommitsByTheRules, ReportsByTheRules, Adds
<1>17. v + h \in Nat /\ \A s \in S : s.by = p /\ s.says.view =< v + h /\ s.says.n =< v + h
  BY ONLY <1>4, <1>5, <1>7
<1> QED
  BY ONLY WellFormed, Adds(S, {}, {}), <1>10, <1>12, <1>16, <1>17, Honest

LEMMA BeginningAView ==
  ASSUME WellFormed, NEW p \in Replica, NEW V \in SUBSET Reports(p), NewView(p, V)
  PROVE  Step
<1> DEFINE v == view[p]
           S == Renewed(v, V)
           M == {BeginningOf(p, v, V)}
<1>1. Bounded /\ Types /\ v \in Nat /\ V \in SUBSET AllReports /\ V \subseteq Change /\ p = Primary(v)
  BY OfReplicas DEF Reports, Holds, Types, NewView
<1>2. \A s \in S : \E n \in KeptNumbers(V) :
        Renewal(v, V, n) \in Proposal /\ s = Signed(p, As(Renewal(v, V, n), "prePrepare"))
  BY <1>1, Renewals, OfProposals
<1>3. S \subseteq Vote
  BY <1>2, OfProposals DEF Phase
<1>4. M \in SUBSET Message /\ msgs' = msgs \cup M
  BY <1>1, <1>3 DEF BeginningOf, Signed, Message, Beginning, NewView, Sent
<1>5. VotesOf(M) = S /\ CheckpointsOf(M) = {} /\ ReportsOf(M) = V
  BY DEF VotesOf, CheckpointsOf, ReportsOf, BeginningOf, Signed
<1>6. Adds(S, {}, {})
  <2> HIDE DEF M, S
  <2>1. Adds(S, {}, V)
    BY <1>1, <1>4, <1>5, SendingOwn, InReports DEF Reported, StableOnes
  <2> QED
    BY <1>1, <2>1 DEF Adds
<1>7. HasBegun(p)'
  <2>1. For(V, v) = V
    BY DEF For, NewView, MayBegin
  <2> QED
    BY <1>1, <1>4, <2>1 DEF HasBegun, NewView, Types
<1>8. /\ view' \in [Replica -> Nat] /\ view'[p] = v /\ changes' \in [Replica -> SUBSET Change]
      /\ changes'[p] \subseteq AllReports
      /\ \A q \in Replica \ {p} : view'[q] = view[q] /\ changes'[q] = changes[q]
  BY <1>1 DEF NewView, Types
<1>9. \A s \in S : \E n \in KeptNumbers(V) : s \in Endorsements(p, Renewal(v, V, n))
  BY <1>2 DEF Endorsements
<1> QED
  BY <1>1, <1>6, <1>7, <1>8, <1>9, Entering, S = S \cup S DEF NewView, client

LEMMA JoiningAView ==
  ASSUME WellFormed, NEW p \in Replica, NEW m \in msgs, ReceiveNewView(p, m)
  PROVE  Step
<1> DEFINE v == m.beginning.says.view
           V == m.beginning.says.changes
           C == Proof(stable[p] \cup StableOnes(V))
           S == {Signed(p, [s.says EXCEPT !.phase = "prepare"]) : s \in After(m.beginning.says.votes, Height(C))}
           L == Renewed(v, V) \cup S
<1>1. Bounded /\ Types /\ v \in Nat /\ V \in SUBSET AllReports /\ Renewed(v, V) \subseteq AllVotes
  BY Receiving, OfMessages DEF WellFormed, ReceiveNewView
<1>2. /\ MayBegin(v, V) /\ (v > view[p] \/ (v = view[p] /\ ~ active[p])) /\ Settle(p, C, L)
      /\ view' = [view EXCEPT ![p] = v] /\ active' = [active EXCEPT ![p] = TRUE]
      /\ changes' = [changes EXCEPT ![p] = {c \in @ : c.says.view > v}]
      /\ msgs' = SentAll(msgs, {VoteOf(s) : s \in S}) /\ UNCHANGED <<asked, traitors>>
      /\ m.beginning.says.votes = Renewed(v, V)
  BY DEF ReceiveNewView, client
<1> HIDE DEF v, V
<1>3. \A s \in S : \E n \in KeptNumbers(V) :
        Renewal(v, V, n) \in Proposal /\ s = Signed(p, As(Renewal(v, V, n), "prepare"))
  <2>1. \A t \in m.beginning.says.votes : \E n \in KeptNumbers(V) :
          Renewal(v, V, n) \in Proposal /\ t.says = Renewal(v, V, n)
    BY <1>1, <1>2, Renewals DEF Signed
  <2> QED
    BY <2>1, OfProposals DEF After, Phase
<1> HIDE DEF S
<1>4. Adds(S, {}, {})
  <2>1. S \in SUBSET Vote
    BY <1>3, OfProposals DEF Phase
  <2> QED
    BY <1>1, <1>2, <2>1, SendingVotes
<1>5. HasBegun(p)'
  <2>1. For(changes'[p], view'[p]) = {}
    BY <1>1, <1>2 DEF For, Types
  <2> QED
    BY <2>1 DEF HasBegun
<1>6. /\ view' \in [Replica -> Nat] /\ view'[p] = v /\ changes' \in [Replica -> SUBSET Change]
      /\ changes'[p] \subseteq AllReports
      /\ \A q \in Replica \ {p} : view'[q] = view[q] /\ changes'[q] = changes[q]
  BY <1>1, <1>2, OfReplicas DEF Types, Holds
<1>7. \A s \in S : (\E n \in KeptNumbers(V) : s \in Endorsements(p, Renewal(v, V, n))) /\ s.says.phase # "prePrepare"
  BY <1>3 DEF Endorsements, Signed, As
<1> QED
  BY <1>1, <1>2, <1>4, <1>5, <1>6, <1>7, Entering

LEMMA Retransmitting ==
  ASSUME WellFormed, NEW p \in Replica, Retransmit(p)
  PROVE  Step
<1> USE DEF voting, serving, client
<1> DEFINE c == ChangeOf(p, view[p])
           S == {s \in log[p] : s.by = p}
           C == {d \in checkpoints[p] \cup stable[p] : d.by = p}
           R == IF active[p] THEN {} ELSE {c}
           M == {VoteOf(s) : s \in S} \cup {CheckpointOf(d) : d \in C}
                  \cup {[type |-> "ViewChange", change |-> r] : r \in R}
<1>1. msgs' = msgs \cup M
  BY OfReplicas DEF Retransmit, SentAll, HasBegun, For
<1>2. S \subseteq Vote /\ S \subseteq AllVotes /\ C \subseteq Checkpoint /\ C \subseteq AllCheckpoints
  BY OfReplicas DEF Types, Holds
<1>3. \A r \in R :
        r = c /\ r \in Change /\ r.by = p /\ r.says.prepared \subseteq AllVotes /\ r.says.stable \subseteq AllCheckpoints
  BY OfReplicas, OwnReport
<1> HIDE DEF S, C, R
<1>4. M \in SUBSET Message
  BY <1>2, <1>3 DEF VoteOf, CheckpointOf, Message
<1>5. VotesOf(M) = S /\ CheckpointsOf(M) = C /\ ReportsOf(M) = R
  BY DEF VoteOf, CheckpointOf, VotesOf, CheckpointsOf, ReportsOf
<1> HIDE DEF M
<1>6. Adds(S, C, R)
  BY <1>1, <1>3, <1>4, <1>5, SendingOwn DEF WellFormed
<1>7. Types' /\ traitors' = traitors /\ \A q \in Replica : UNCHANGED Own(q)
  BY DEF WellFormed, Types, Own, Retransmit
<1>8. Sound(p)'
  BY <1>6, <1>7, StaysSound DEF WellFormed
<1>9. Obeys(p)
  BY <1>2, <1>3, <1>6, Quiet DEF Retransmit, Proposed
<1> QED
  BY <1>2, <1>3, <1>6, <1>7, <1>8, <1>9, Honest, 0 \in Nat

-----------------------------------------------------------------------------
LEMMA AtFirst ==
  ASSUME Init PROVE WellFormed /\ AllVotes = {} /\ AllReports = {} /\ \A p \in Replica : view[p] = 0
<1>1. AllReports = {} /\ VotesOf(msgs) = {} /\ CheckpointsOf(msgs) = {}
  BY DEF Init, NoMessages, AllReports, ReportsOf, VotesOf, CheckpointsOf
<1>2. AllVotes = {} /\ AllCheckpoints = {}
  BY <1>1 DEF AllVotes, AllCheckpoints, Reported, StableOnes
<1>3. Bounded
  BY <1>2, FS_EmptySet, WholeNumber, 0 \in Nat DEF Init, NoMessages, Bounded, Below, Few
<1>4. Height({}) = 0
  BY <1>3, HeightIs, {} \in SUBSET AllCheckpoints
<1>5. Nothing \in Service /\ Nothing.n = 0
  BY DEF Nothing, Service
<1> QED
  BY <1>1, <1>2, <1>3, <1>4, <1>5 DEF Init, WellFormed, Types, Sound, Holds, OfItsView, AboveLow, HasBegun, For, Low

THEOREM EachStep == WellFormed /\ [Next]_vars => WellFormed' /\ Moves
<1> SUFFICES ASSUME WellFormed, [Next]_vars PROVE Step
  BY DEF Step
<1>1. UNCHANGED vars => Step
  BY Idle, SendingNothing DEF vars, voting, serving, WellFormed, Types
<1> QED
  BY <1>1, Proposing, Answering, Preparing, Storing, Committing, Executing, Stabilizing, Leaving,
     BeginningAView, JoiningAView, Retransmitting, Betraying, Clients
  DEF Next, AwaitPrimary
=============================================================================
