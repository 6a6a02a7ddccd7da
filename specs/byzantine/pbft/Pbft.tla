-------------------------------- MODULE Pbft --------------------------------
(***************************************************************************)
(* Practical Byzantine fault tolerance: replicas serve requests in one     *)
(* order, although some of them are traitors.                              *)
(*                                                                         *)
(* Source: Miguel Castro and Barbara Liskov, Practical Byzantine Fault     *)
(* Tolerance, OSDI 1999, section 4: the version in which everything is     *)
(* signed.                                                                 *)
(*                                                                         *)
(* WHAT IT ACHIEVES.  With at most F traitors among 3F+1 replicas, those   *)
(* that are loyal execute the same requests in the same order, each        *)
(* request once, and a client believes no answer that only traitors gave.  *)
(* That holds however slow messages are.  While the loyal replicas are in  *)
(* one view whose primary is loyal, every request is answered.             *)
(*                                                                         *)
(* THE IDEA.  In each view one replica, the primary, gives a number to     *)
(* each request (pre-prepare).  The others repeat to everybody what they   *)
(* have heard (prepare).  If a quorum has heard the same, no other         *)
(* quorum has heard otherwise in that view: two quorums have a loyal       *)
(* replica in common.  So the request is prepared: it is the only one of   *)
(* its number in its view.  Whoever has it prepared says so (commit), and  *)
(* executes it once a quorum has said so.                                  *)
(*                                                                         *)
(* When the primary seems to do nothing, the replicas go to the next view. *)
(* Each tells the new primary what it has prepared, with the signatures    *)
(* that prove it.  What may have been executed was prepared by a quorum,   *)
(* and so by a loyal replica in every quorum of reports.  The new primary  *)
(* must begin with that; everybody computes from the same reports what it  *)
(* must begin with, so that it cannot cheat.  Of two requests with the     *)
(* same number that of the later view is taken, as in Paxos.  A number of  *)
(* which nobody has anything prepared gets the null request, which does    *)
(* nothing: otherwise no later request could ever be executed.             *)
(*                                                                         *)
(* After each Interval-th number the replicas sign what their service has  *)
(* come to.  As soon as a quorum has signed the same, all that led there   *)
(* is forgotten, and who is behind takes it over from there.               *)
(*                                                                         *)
(* SYSTEM MODEL.  Messages may be lost, delayed, reordered and duplicated. *)
(* A traitor says anything to anyone, but cannot sign for others; Traitors *)
(* says what that means.  A replica that crashes is a traitor that falls   *)
(* silent.  Clients do not lie.                                            *)
(*                                                                         *)
(* WHAT DIFFERS FROM THE SOURCE, AND WHY                                   *)
(*  - There may be any number of replicas; a quorum is as large as it      *)
(*    must be for two of them to have a loyal replica in common.  That are *)
(*    the paper's 2F+1 where there are 3F+1 replicas.                      *)
(*  - A message has the request itself, and a checkpoint the state itself, *)
(*    where the paper has digests.  So nobody need fetch either.           *)
(*  - The service gives to each request the number at which it was         *)
(*    executed.  That is the smallest service which shows every mistake in *)
(*    the order, and every request that is executed twice.                 *)
(*  - A client asks all replicas at once, not the primary first.           *)
(*  - When to suspect the primary, and which view to go to, is free.  The  *)
(*    paper's rules for it (time-outs that double, and to join F+1 others) *)
(*    are about progress; they are the machine's policy.                   *)
(*  - The reports for a new view are taken together: what all their        *)
(*    signatures prove counts, and what proves nothing is passed over.  In *)
(*    the paper a report with anything wrong in it is void.                *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, LossyNetwork, Traitors

CONSTANTS
  Replica,    \* the replicas
  Client,     \* the clients
  Id,         \* numbers the replicas, from 0
  F,          \* at most so many replicas are traitors
  Interval,   \* after so many requests there is a checkpoint
  Window,     \* so many numbers after the last stable checkpoint are in use
  NONE        \* the null request, and no answer

ASSUME NodeAssumption ==
  /\ IsFiniteSet(Replica) /\ IsFiniteSet(Client)
  /\ Replica \cap Client = {}
  /\ Id \in [Replica -> 0..(Cardinality(Replica) - 1)]
  /\ \A p, q \in Replica : Id[p] = Id[q] => p = q

ASSUME NumberAssumption ==
  /\ F >= 0
  /\ Interval >= 1
  /\ Window >= Interval

\* The primary of view v.
Primary(v) == CHOOSE p \in Replica : Id[p] = v % Cardinality(Replica)

\* Of any two sets of so many replicas F+1 are in both.
Quorum == (Cardinality(Replica) + F + 2) \div 2

-----------------------------------------------------------------------------
(***************************************************************************)
(* WHAT IS SIGNED                                                          *)
(***************************************************************************)
\* The t-th request of a client.
Request == [by : Client, says : [t : Nat]]

\* The request has the number n in that view: as the primary says (prePrepare), as
\* another replica has heard from it (prepare), and as a replica knows to be proven
\* (commit).
Phase == {"prePrepare", "prepare", "commit"}
Vote  == [by : Replica,
          says : [phase : Phase, view : Nat, n : Nat, request : Request \cup {NONE}]]

\* What the service has come to at number n: for each client its last request that was
\* executed, and at which number.
Service    == [n : Nat, answers : [Client -> [t : Nat, n : Nat]]]
Checkpoint == [by : Replica, says : Service]

\* A reply to a client: at which number its t-th request was executed.
Reply == [by : Replica, says : [client : Client, t : Nat, n : Nat]]

\* What a replica reports when it goes to a view: its last stable checkpoint and what
\* it has prepared since, each with its proof.
Change == [by : Replica,
           says : [view : Nat, stable : SUBSET Checkpoint, prepared : SUBSET Vote]]

\* How the primary begins a view: with these reports, and what follows from them.
Beginning == [by : Replica,
              says : [view : Nat, changes : SUBSET Change, votes : SUBSET Vote]]

Message ==
       [type : {"Request"}, request : Request]             \* to the replicas
  \cup [type : {"Vote"}, vote : Vote]                      \* to the other replicas
  \cup [type : {"Reply"}, reply : Reply]                   \* to the client
  \cup [type : {"Checkpoint"}, checkpoint : Checkpoint]    \* to the other replicas
  \cup [type : {"ViewChange"}, change : Change]            \* to the other replicas
  \cup [type : {"NewView"}, beginning : Beginning]         \* to the other replicas

VARIABLES
  (*************************************************************************)
  (* The replicas.                                                         *)
  (*************************************************************************)
  view,          \* the view in which p is, or to which it goes
  active,        \* whether p takes part in that view; if not, it waits for the
                 \*   primary to begin it
  log,           \* the votes of that view that p has heard or cast
  prepared,      \* the votes that prove what p has prepared last for each number,
                 \*   in whichever view
  service,       \* what p's service has come to
  checkpoints,   \* the checkpoints of which p has heard since the last stable one
  stable,        \* the last stable checkpoint: the same, signed by a quorum
  changes,       \* the reports that p has for views of which it is the primary

  (*************************************************************************)
  (* The clients.                                                          *)
  (*************************************************************************)
  asked,         \* the number of p's last request, 0 before the first
  replies,       \* the replies to it, while p waits for the answer
  answer,        \* the answer that p believes, or NONE

  (*************************************************************************)
  (* The world.                                                            *)
  (*************************************************************************)
  traitors,      \* the replicas that have committed a treason
  msgs           \* every message ever sent

voting  == <<view, active, log, prepared, changes>>
serving == <<service, checkpoints, stable>>
client  == <<asked, replies, answer>>
vars    == <<view, active, log, prepared, service, checkpoints, stable, changes,
             asked, replies, answer, traitors, msgs>>

Nothing == [n |-> 0, answers |-> [c \in Client |-> [t |-> 0, n |-> 0]]]

Init ==
  /\ view        = [p \in Replica |-> 0]
  /\ active      = [p \in Replica |-> TRUE]
  /\ log         = [p \in Replica |-> {}]
  /\ prepared    = [p \in Replica |-> {}]
  /\ service     = [p \in Replica |-> Nothing]
  /\ checkpoints = [p \in Replica |-> {}]
  /\ stable      = [p \in Replica |-> {}]
  /\ changes     = [p \in Replica |-> {}]
  /\ asked       = [p \in Client |-> 0]
  /\ replies     = [p \in Client |-> {}]
  /\ answer      = [p \in Client |-> NONE]
  /\ traitors    = {}
  /\ msgs        = NoMessages

-----------------------------------------------------------------------------
(***************************************************************************)
(* WHAT SIGNATURES PROVE                                                   *)
(*                                                                         *)
(* Here x is what a primary says in a pre-prepare, S a set of votes, and C *)
(* a set of checkpoints.                                                   *)
(***************************************************************************)
Highest(N) == CHOOSE n \in N : \A k \in N : k =< n

\* Those who say the same as x in that phase.
Voters(S, phase, x) == {s.by : s \in {y \in S : y.says = [x EXCEPT !.phase = phase]}}

\* The primary has said it, and so many others have heard it that they are a quorum
\* with the primary.  The primary's own prepare would be a second vote of the same
\* replica, and does not count.
IsPrepared(S, x) ==
  /\ Primary(x.view) \in Voters(S, "prePrepare", x)
  /\ Cardinality(Voters(S, "prepare", x) \ {Primary(x.view)}) >= Quorum - 1

IsCommitted(S, x) == Cardinality(Voters(S, "commit", x)) >= Quorum

\* The votes in S that prove that x is prepared.
Certificate(S, x) ==
  {s \in S : s.says.phase # "commit" /\ [s.says EXCEPT !.phase = "prePrepare"] = x}

\* A quorum has signed that its service has come to s.
IsStable(C, s) == Cardinality({c \in C : c.says = s}) >= Quorum

\* The number of the last stable checkpoint that C proves, 0 if none.
Height(C) == Highest({0} \cup {c.says.n : c \in {d \in C : IsStable(C, d.says)}})

\* Its proof.
Proof(C) == {c \in C : c.says.n = Height(C) /\ IsStable(C, c.says)}

\* The votes, or checkpoints, for later numbers.
After(S, n) == {s \in S : s.says.n > n}

\* All votes that are reported, and all checkpoints.
Reported(V)    == UNION {c.says.prepared : c \in V}
StableOnes(V)  == UNION {c.says.stable : c \in V}

\* What is proven to be prepared by the reports V for the number n.
Proven(V, n) ==
  {x \in {s.says : s \in Reported(V)} :
     x.phase = "prePrepare" /\ x.n = n /\ IsPrepared(Reported(V), x)}

\* The request that keeps the number n: the one prepared in the latest view; the null
\* request if there is none.
Kept(V, n) ==
  LET X == Proven(V, n)
  IN  IF X = {} THEN NONE
      ELSE (CHOOSE x \in X : \A y \in X : y.view =< x.view).request

\* The numbers that are kept: from the last stable checkpoint to the last number that
\* is prepared.  None is left out.
KeptNumbers(V) ==
  LET low == Height(StableOnes(V))
  IN  (low + 1)..Highest({low} \cup {s.says.n : s \in {r \in Reported(V) :
                            Proven(V, r.says.n) # {}}})

\* The votes with which the primary must begin the view v if it has the reports V.
Renewed(v, V) ==
  {Signed(Primary(v), [phase |-> "prePrepare", view |-> v, n |-> n, request |-> Kept(V, n)]) :
     n \in KeptNumbers(V)}

\* The reports V are those of a quorum that goes to the view v.
MayBegin(v, V) ==
  /\ \A c \in V : c.says.view = v
  /\ Cardinality({c.by : c \in V}) >= Quorum

-----------------------------------------------------------------------------
(***************************************************************************)
(* MESSAGES                                                                *)
(***************************************************************************)
VoteOf(s)       == [type |-> "Vote", vote |-> s]
CheckpointOf(c) == [type |-> "Checkpoint", checkpoint |-> c]

ReplyOf(p, c, a) ==
  [type |-> "Reply", reply |-> Signed(p, [client |-> c, t |-> a.t, n |-> a.n])]

\* p's report for its view.
ChangeOf(p, v) == Signed(p, [view |-> v, stable |-> stable[p], prepared |-> prepared[p]])

\* How p begins the view v with the reports V.
BeginningOf(p, v, V) ==
  [type |-> "NewView",
   beginning |-> Signed(p, [view |-> v, changes |-> V, votes |-> Renewed(v, V)])]

-----------------------------------------------------------------------------
(***************************************************************************)
(* THE NORMAL CASE                                                         *)
(***************************************************************************)
\* The number of p's last stable checkpoint: the paper's low-water mark.
Low(p) == Height(stable[p])

InWindow(p, n) == n > Low(p) /\ n =< Low(p) + Window

\* All votes of its view of which p may know.
Heard(p) == log[p]

\* What the primary of its view has said to p.
Proposed(p) == {s.says : s \in {x \in log[p] : x.says.phase = "prePrepare"}}

\* The same of the number n: one thing at most.
Said(p, n) == {x \in Proposed(p) : x.n = n}

\* That one thing, if it has said one.
Order(p, n) == CHOOSE x \in Said(p, n) : TRUE

\* The first number that p has not given away in its view.
NextNumber(p) == 1 + Highest({Low(p)} \cup {x.n : x \in Proposed(p)})

\* p casts the votes in S and logs them with those in heard.
Cast(p, S, heard) ==
  /\ log'  = [log EXCEPT ![p] = @ \cup S \cup heard]
  /\ msgs' = SentAll(msgs, {VoteOf(s) : s \in S})

\* The primary gives the next number to a request that is new, as long as there is
\* room in the window.
PrePrepare(p, m) ==
  /\ m.type = "Request"
  /\ p \notin traitors
  /\ active[p]
  /\ p = Primary(view[p])
  /\ m.request.says.t > service[p].answers[m.request.by].t
  /\ \A x \in Proposed(p) : x.request # m.request
  /\ InWindow(p, NextNumber(p))
  /\ Cast(p, {Signed(p, [phase |-> "prePrepare", view |-> view[p], n |-> NextNumber(p),
                         request |-> m.request])}, {})
  /\ UNCHANGED <<view, active, prepared, changes, serving, client, traitors>>

\* A backup that hears of a new request can only wait for the primary.  Nothing changes
\* but its patience, which is the policy's.
AwaitPrimary(p, m) ==
  /\ m.type = "Request"
  /\ p \notin traitors
  /\ ~ active[p] \/ p # Primary(view[p])
  /\ m.request.says.t > service[p].answers[m.request.by].t
  /\ UNCHANGED vars

\* Asked again for what it has executed last for that client, p answers again.
AnswerAgain(p, m) ==
  /\ m.type = "Request"
  /\ p \notin traitors
  /\ m.request.says.t = service[p].answers[m.request.by].t
  /\ msgs' = Sent(msgs, ReplyOf(p, m.request.by, service[p].answers[m.request.by]))
  /\ UNCHANGED <<voting, serving, client, traitors>>

\* A backup repeats to all what the primary of its view says of a number, if it has not
\* said anything else of that number.
Prepare(p, m) ==
  /\ m.type = "Vote"
  /\ m.vote.says.phase = "prePrepare"
  /\ p \notin traitors
  /\ active[p]
  /\ m.vote.says.view = view[p]
  /\ m.vote.by = Primary(view[p])
  /\ p # m.vote.by
  /\ InWindow(p, m.vote.says.n)
  /\ Said(p, m.vote.says.n) = {}
  /\ Cast(p, {Signed(p, [m.vote.says EXCEPT !.phase = "prepare"])}, {m.vote})
  /\ UNCHANGED <<view, active, prepared, changes, serving, client, traitors>>

\* p logs what others of its view have heard or prepared.
ReceiveVote(p, m) ==
  /\ m.type = "Vote"
  /\ m.vote.says.phase # "prePrepare"
  /\ p \notin traitors
  /\ active[p]
  /\ m.vote.says.view = view[p]
  /\ InWindow(p, m.vote.says.n)
  /\ log' = [log EXCEPT ![p] = @ \cup {m.vote}]
  /\ UNCHANGED <<view, active, prepared, changes, serving, client, traitors, msgs>>

\* When p has the proof that a request is prepared, it says so, and keeps the proof for
\* the next view.
Commit(p, n) ==
  LET x == Order(p, n)
  IN  /\ p \notin traitors
      /\ Said(p, n) # {}
      /\ p \notin Voters(log[p], "commit", x)
      /\ IsPrepared(Heard(p), x)
      /\ prepared' = [prepared EXCEPT ![p] =
                        {s \in @ : s.says.n # n} \cup Certificate(Heard(p), x)]
      /\ Cast(p, {Signed(p, [x EXCEPT !.phase = "commit"])}, {})
      /\ UNCHANGED <<view, active, changes, serving, client, traitors>>

\* The service after the request r at the next number.  The null request does nothing,
\* nor does one that was executed before.
Served(s, r) ==
  IF r = NONE \/ r.says.t =< s.answers[r.by].t
  THEN [s EXCEPT !.n = @ + 1]
  ELSE [n |-> s.n + 1, answers |-> [s.answers EXCEPT ![r.by] = [t |-> r.says.t, n |-> s.n + 1]]]

\* When a quorum has said that the next request is prepared, and p is among them, p
\* executes it and answers the client.  At each Interval-th number it signs what its
\* service has come to.
Execute(p) ==
  LET x == Order(p, service[p].n + 1)
      s == Served(service[p], x.request)
      c == IF s.n % Interval = 0 THEN {Signed(p, s)} ELSE {}
      a == IF s.answers = service[p].answers THEN {}
           ELSE {ReplyOf(p, x.request.by, s.answers[x.request.by])}
  IN  /\ p \notin traitors
      /\ Said(p, service[p].n + 1) # {}
      /\ p \in Voters(log[p], "commit", x)
      /\ IsCommitted(Heard(p), x)
      /\ service'     = [service EXCEPT ![p] = s]
      /\ checkpoints' = [checkpoints EXCEPT ![p] = @ \cup c]
      /\ msgs'        = SentAll(msgs, a \cup {CheckpointOf(d) : d \in c})
      /\ UNCHANGED <<voting, stable, client, traitors>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* CHECKPOINTS                                                             *)
(***************************************************************************)
ReceiveCheckpoint(p, m) ==
  /\ m.type = "Checkpoint"
  /\ p \notin traitors
  /\ m.checkpoint.says.n > Low(p)
  /\ checkpoints' = [checkpoints EXCEPT ![p] = @ \cup {m.checkpoint}]
  /\ UNCHANGED <<voting, service, stable, client, traitors, msgs>>

\* C proves a checkpoint to be stable.  p forgets all that led there; of the votes in L
\* it keeps the later ones.  If its service is behind, it goes on from there.
Settle(p, C, L) ==
  /\ stable'      = [stable EXCEPT ![p] = C]
  /\ checkpoints' = [checkpoints EXCEPT ![p] = After(@, Height(C))]
  /\ log'         = [log EXCEPT ![p] = After(L, Height(C))]
  /\ prepared'    = [prepared EXCEPT ![p] = After(@, Height(C))]
  /\ service'     = [service EXCEPT ![p] =
                       IF @.n < Height(C) THEN (CHOOSE c \in C : TRUE).says ELSE @]

\* A later checkpoint of which p has heard has become stable.
Stabilize(p) ==
  /\ p \notin traitors
  /\ Height(checkpoints[p]) > 0
  /\ Settle(p, Proof(checkpoints[p]), log[p])
  /\ UNCHANGED <<view, active, changes, client, traitors, msgs>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* ANOTHER VIEW                                                            *)
(***************************************************************************)
\* p gives its view up, and goes to a later one.  It takes no part in any until the
\* primary has begun that one.
ChangeView(p, v) ==
  /\ p \notin traitors
  /\ v > view[p]
  /\ view'    = [view EXCEPT ![p] = v]
  /\ active'  = [active EXCEPT ![p] = FALSE]
  /\ log'     = [log EXCEPT ![p] = {}]
  /\ changes' = [changes EXCEPT ![p] = {c \in @ : c.says.view >= v}
                                         \cup (IF p = Primary(v) THEN {ChangeOf(p, v)} ELSE {})]
  /\ msgs'    = Sent(msgs, [type |-> "ViewChange", change |-> ChangeOf(p, v)])
  /\ UNCHANGED <<prepared, serving, client, traitors>>

\* The primary of a view that has not begun keeps the report.  To others it says only
\* that somebody has lost its patience.
ReceiveViewChange(p, m) ==
  /\ m.type = "ViewChange"
  /\ p \notin traitors
  /\ p # m.change.by
  /\ m.change.says.view > view[p] \/ (m.change.says.view = view[p] /\ ~ active[p])
  /\ changes' = IF p = Primary(m.change.says.view)
                THEN [changes EXCEPT ![p] = @ \cup {m.change}] ELSE changes
  /\ UNCHANGED <<view, active, log, prepared, serving, client, traitors, msgs>>

\* All reports of which p may know.
Reports(p) == changes[p]

\* The primary begins the view when it has the reports of a quorum.
NewView(p, reports) ==
  /\ p \notin traitors
  /\ ~ active[p]
  /\ p = Primary(view[p])
  /\ MayBegin(view[p], reports)
  /\ active'  = [active EXCEPT ![p] = TRUE]
  /\ changes' = [changes EXCEPT ![p] = reports]
  /\ Settle(p, Proof(stable[p] \cup StableOnes(reports)), Renewed(view[p], reports))
  /\ msgs'    = Sent(msgs, BeginningOf(p, view[p], reports))
  /\ UNCHANGED <<view, client, traitors>>

\* A backup computes what follows from the reports.  If the primary begins with just
\* that, the backup enters the view, and repeats to all what it has heard.
ReceiveNewView(p, m) ==
  LET b    == m.beginning.says
      C    == Proof(stable[p] \cup StableOnes(b.changes))
      told == {Signed(p, [s.says EXCEPT !.phase = "prepare"]) : s \in After(b.votes, Height(C))}
  IN  /\ m.type = "NewView"
      /\ p \notin traitors
      /\ b.view > view[p] \/ (b.view = view[p] /\ ~ active[p])
      /\ m.beginning.by = Primary(b.view)
      /\ p # m.beginning.by
      /\ MayBegin(b.view, b.changes)
      /\ b.votes = Renewed(b.view, b.changes)
      /\ view'    = [view EXCEPT ![p] = b.view]
      /\ active'  = [active EXCEPT ![p] = TRUE]
      /\ changes' = [changes EXCEPT ![p] = {c \in @ : c.says.view > b.view}]
      /\ Settle(p, C, b.votes \cup told)
      /\ msgs'    = SentAll(msgs, {VoteOf(s) : s \in told})
      /\ UNCHANGED <<client, traitors>>

\* p says again whatever may have been lost and still matters: what it has said in its
\* view, how it has begun it or what it has reported for it, and its checkpoints.
Retransmit(p) ==
  LET own == {s \in log[p] : s.by = p}
      V   == {c \in changes[p] : c.says.view = view[p]}
  IN  /\ p \notin traitors
      /\ msgs' = SentAll(msgs,
                   {VoteOf(s) : s \in own}
                     \cup {CheckpointOf(c) : c \in {d \in checkpoints[p] \cup stable[p] : d.by = p}}
                     \cup (IF ~ active[p]
                           THEN {[type |-> "ViewChange", change |-> ChangeOf(p, view[p])]}
                           ELSE IF V # {} THEN {BeginningOf(p, view[p], V)} ELSE {}))
      /\ UNCHANGED <<voting, serving, client, traitors>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* CLIENTS                                                                 *)
(***************************************************************************)
\* A client asks for one thing at a time, with a higher t each time.
Ask(p, t) ==
  /\ t > asked[p]
  /\ asked[p] > 0 => answer[p] # NONE
  /\ asked'   = [asked EXCEPT ![p] = t]
  /\ replies' = [replies EXCEPT ![p] = {}]
  /\ answer'  = [answer EXCEPT ![p] = NONE]
  /\ msgs'    = Sent(msgs, [type |-> "Request", request |-> Signed(p, [t |-> t])])
  /\ UNCHANGED <<voting, serving, traitors>>

\* While it waits, it may ask again.
AskAgain(p) ==
  /\ asked[p] > 0
  /\ answer[p] = NONE
  /\ msgs' = Sent(msgs, [type |-> "Request", request |-> Signed(p, [t |-> asked[p]])])
  /\ UNCHANGED <<voting, serving, client, traitors>>

ReceiveReply(p, m) ==
  /\ m.type = "Reply"
  /\ answer[p] = NONE
  /\ m.reply.says.client = p
  /\ m.reply.says.t = asked[p]
  /\ replies' = [replies EXCEPT ![p] = @ \cup {m.reply}]
  /\ UNCHANGED <<voting, serving, asked, answer, traitors, msgs>>

\* It believes what F+1 replicas say: one of them is loyal.
Accept(p, n) ==
  /\ Cardinality({r.by : r \in {x \in replies[p] : x.says.n = n}}) >= F + 1
  /\ answer'  = [answer EXCEPT ![p] = n]
  /\ replies' = [replies EXCEPT ![p] = {}]
  /\ UNCHANGED <<voting, serving, asked, traitors, msgs>>

-----------------------------------------------------------------------------
(***************************************************************************)
(* TRAITORS                                                                *)
(***************************************************************************)
\* All that is signed in votes, in reports and in messages.
InVotes(S)   == S \cup {s.says.request : s \in {x \in S : x.says.request # NONE}}
InChanges(V) == V \cup StableOnes(V) \cup InVotes(Reported(V))
Statements(m) ==
  CASE m.type = "Request"    -> {m.request}
    [] m.type = "Vote"       -> InVotes({m.vote})
    [] m.type = "Reply"      -> {m.reply}
    [] m.type = "Checkpoint" -> {m.checkpoint}
    [] m.type = "ViewChange" -> InChanges({m.change})
    [] m.type = "NewView"    -> {m.beginning} \cup InChanges(m.beginning.says.changes)
                                  \cup InVotes(m.beginning.says.votes)

\* Nobody has said s before.  All else everybody may have heard.
IsNew(s) == \A m \in msgs : s \notin Statements(m)

\* Nothing in S is forged if those in T are traitors: what others have signed is not new.
Unforged(S, T) == \A s \in S : s.by \notin T => ~ IsNew(s)

Others(p) == (Replica \cup Client) \ {p}

\* What a traitor may say to those in Q: anything that a message can hold.
Sayable(p, Q) == Anything(Q, Message)

\* p commits a treason, for the first time or once more.
Betray(p, said) ==
  /\ MayBetray(traitors, p, F)
  /\ traitors' = traitors \cup {p}
  /\ Unforged(UNION {Statements(m) : m \in UNION {said[q] : q \in DOMAIN said}}, traitors')
  /\ msgs' = Spoken(msgs, said)
  /\ UNCHANGED <<voting, serving, client>>

Next ==
  \/ \E p \in Replica :
       \/ \E m \in msgs : PrePrepare(p, m)
       \/ \E m \in msgs : AwaitPrimary(p, m)
       \/ \E m \in msgs : AnswerAgain(p, m)
       \/ \E m \in msgs : Prepare(p, m)
       \/ \E m \in msgs : ReceiveVote(p, m)
       \/ \E n \in {s.says.n : s \in log[p]} : Commit(p, n)
       \/ Execute(p)
       \/ \E m \in msgs : ReceiveCheckpoint(p, m)
       \/ Stabilize(p)
       \/ \E v \in Nat : ChangeView(p, v)
       \/ \E m \in msgs : ReceiveViewChange(p, m)
       \/ \E reports \in SUBSET Reports(p) : NewView(p, reports)
       \/ \E m \in msgs : ReceiveNewView(p, m)
       \/ Retransmit(p)
       \/ \E Q \in SUBSET Others(p) : \E said \in Sayable(p, Q) : Betray(p, said)
  \/ \E p \in Client :
       \/ \E t \in Nat : Ask(p, t)
       \/ AskAgain(p)
       \/ \E m \in msgs : ReceiveReply(p, m)
       \/ \E n \in {r.says.n : r \in replies[p]} : Accept(p, n)

Spec == Init /\ [][Next]_vars

(***************************************************************************)
(* Weak fairness of all that a loyal replica or a client does when         *)
(* something has arrived.  Nobody need lose its patience, and nobody need  *)
(* ask for anything.                                                       *)
(***************************************************************************)
Fairness ==
  /\ \A p \in Replica :
       /\ WF_vars(\E m \in msgs : PrePrepare(p, m))
       /\ WF_vars(\E m \in msgs : Prepare(p, m))
       /\ WF_vars(\E m \in msgs : ReceiveVote(p, m))
       /\ WF_vars(\E n \in {s.says.n : s \in log[p]} : Commit(p, n))
       /\ WF_vars(Execute(p))
       /\ WF_vars(\E m \in msgs : ReceiveCheckpoint(p, m))
       /\ WF_vars(Stabilize(p))
       /\ WF_vars(\E m \in msgs : ReceiveViewChange(p, m))
       /\ WF_vars(\E reports \in SUBSET Reports(p) : NewView(p, reports))
       /\ WF_vars(\E m \in msgs : ReceiveNewView(p, m))
  /\ \A p \in Client :
       /\ WF_vars(\E m \in msgs : ReceiveReply(p, m))
       /\ WF_vars(\E n \in {r.says.n : r \in replies[p]} : Accept(p, n))

FairSpec == Spec /\ Fairness

-----------------------------------------------------------------------------
TypeOK ==
  /\ view   \in [Replica -> Nat]
  /\ active \in [Replica -> BOOLEAN]
  /\ \A p \in Replica :
       /\ log[p] \subseteq Vote
       /\ prepared[p] \subseteq Vote
       /\ service[p] \in Service
       /\ checkpoints[p] \subseteq Checkpoint
       /\ stable[p] \subseteq Checkpoint
       /\ changes[p] \subseteq Change
  /\ asked \in [Client -> Nat]
  /\ \A p \in Client :
       /\ replies[p] \subseteq Reply
       /\ answer[p] \in Nat \cup {NONE}
  /\ traitors \subseteq Replica
  /\ Cardinality(traitors) =< F
  /\ msgs \subseteq Message

(***************************************************************************)
(* WHAT THE ALGORITHM IS FOR                                               *)
(***************************************************************************)
Loyal == Replica \ traitors

\* All votes ever cast.
Votes == {m.vote : m \in {x \in msgs : x.type = "Vote"}}
         \cup UNION {m.beginning.says.votes : m \in {x \in msgs : x.type = "NewView"}}

Proposals == {s.says : s \in {x \in Votes : x.says.phase = "prePrepare"}}

\* What is prepared, and what is committed, somewhere, or may be as soon as messages
\* arrive.
Prepared  == LET S == Votes IN {x \in Proposals : IsPrepared(S, x)}
Committed == LET S == Votes IN {x \in Proposals : IsCommitted(S, x)}

\* No number is committed to two requests.
Agreement == LET C == Committed IN \A x, y \in C : x.n = y.n => x.request = y.request

\* The services of loyal replicas that have come equally far are the same.
EqualServices ==
  \A p, q \in Loyal : service[p].n = service[q].n => service[p] = service[q]

\* Loyal replicas give one answer to a request: it is executed at one number, once.
OneAnswer ==
  \A r, s \in {m.reply : m \in {x \in msgs : x.type = "Reply"}} :
    {r.by, s.by} \subseteq Loyal /\ r.says.client = s.says.client /\ r.says.t = s.says.t =>
      r.says.n = s.says.n

\* What a client believes that a loyal replica has said.
AnswersAreTrue ==
  \A c \in Client : answer[c] # NONE =>
    \E p \in Loyal : ReplyOf(p, c, [t |-> asked[c], n |-> answer[c]]) \in msgs

\* All loyal replicas are in view v, and its primary is one of them.
Calm(v) == Primary(v) \in Loyal /\ \A p \in Loyal : view[p] = v

\* Once it is calm for ever, whoever asks gets an answer.  This is checked for one client.
\* Fairness is only for each kind of step, so a client that keeps asking can starve another.
Progress ==
  \A v \in Nat : <>[]Calm(v) => \A c \in Client : asked[c] > 0 ~> answer[c] # NONE

-----------------------------------------------------------------------------
(***************************************************************************)
(* WHY IT WORKS                                                            *)
(***************************************************************************)
\* In a view no number is prepared for two requests.
OnePrepared ==
  LET P == Prepared
  IN  \A x, y \in P : x.view = y.view /\ x.n = y.n => x.request = y.request

\* What is committed is all that can be prepared in a later view.
CommittedIsKept ==
  LET P == Prepared
  IN  \A x \in Committed : \A y \in P : x.view < y.view /\ x.n = y.n => x.request = y.request

\* A loyal primary begins a view with all that is committed in earlier ones, now or
\* later.
BeginningsKeep ==
  \A m \in {x \in msgs : x.type = "NewView" /\ x.beginning.by \in Loyal} :
    LET b == m.beginning.says
    IN  \A x \in Committed :
          x.view < b.view /\ x.n > Height(StableOnes(b.changes)) =>
            \E s \in b.votes : s.says.n = x.n /\ s.says.request = x.request

\* A loyal primary leaves no number out.
NoGaps ==
  \A p \in Loyal : active[p] /\ p = Primary(view[p]) =>
    \A x \in Proposed(p) : \A n \in (Low(p) + 1)..x.n : Said(p, n) # {}

-----------------------------------------------------------------------------
(***************************************************************************)
(* FOR MODELS                                                              *)
(***************************************************************************)
\* What a traitor has to say to q, as far as anybody listens: in the first two views,
\* of the first number, and of the first request of each client.
Lies(p, q) ==
  IF q \in Client
  THEN {ReplyOf(p, q, [t |-> 1, n |-> n]) : n \in 1..2}
  ELSE {VoteOf(Signed(p, [phase |-> f, view |-> v, n |-> 1, request |-> Signed(c, [t |-> 1])])) :
          f \in Phase, v \in 0..1, c \in Client}
       \cup {[type |-> "ViewChange",
              change |-> Signed(p, [view |-> 1, stable |-> {}, prepared |-> {}])]}

\* It says all of that at once, or nothing.
Listened(p, Q) ==
  LET L(q) == {m \in Lies(p, q) : Unforged(Statements(m), traitors \cup {p})}
  IN  AllAtOnce(Q, Others(p), L)

\* Traitors and answers in view 0 alone.
FirstViewFirst ==
  (\E p \in Replica : view[p] > 0) =>
    traitors = {} /\ \A c \in Client : replies[c] = {} /\ answer[c] = NONE
=============================================================================

What was checked, with TLC 2.18, one worker.  Counts are distinct states.

The votes without the ways of the messages, which MCPbft explains: four replicas, of
which one is a traitor whose votes are always there; one number and two requests unless
it says otherwise.

  MCPbft            the traitor is the primary of view 0; view 1 begins with all that is
                    or will be committed in it: 267 states.
  MCPbftTwoViews    the same, and all that happens in view 1.
  MCPbftThreeViews  views 1 and 2, after another request was prepared in view 0.
  MCPbftSecondLies  the traitor is the primary of view 1, and begins it as it likes.
  MCPbftGap, MCPbftExecute, MCPbftAnswer
                    null requests, a request with two numbers, and a client that is lied
                    to.
  MCPbftExecuted    view 1 begins with what a replica has executed in view 0.
  MCPbftFair        the traitor is silent; the client is served in view 1: 102 states.

The whole protocol, with each message on its way: two replicas, of which one may be a
traitor, one client with one request, a checkpoint after it, and two views: 2,489 states.
Those are the states that the machines reach, too.  The traitor lies in view 0 alone there
(FirstViewFirst).  MCPbftWhole has four replicas, which take their steps in one order.
Nothing larger was checked of the whole protocol but by simulated runs, with up to seven
replicas, two of them traitors.
