------------------------------- MODULE MCPbft -------------------------------
(***************************************************************************)
(* What is voted for, without the ways of the messages: four replicas, one *)
(* number, two requests, and a traitor that has cast all votes that it     *)
(* can.                                                                    *)
(*                                                                         *)
(* A replica that hears of a vote only logs it, and it may do no less      *)
(* because it knows more.  So it is enough if everybody knows at once of   *)
(* all votes that were cast: one that hears of them later is one that acts *)
(* later.  What others have said is then in nobody's log, where it would   *)
(* make most of the states.                                                *)
(*                                                                         *)
(*   MCPbft.cfg        the traitor is the primary of view 0; the next one  *)
(*                     begins view 1 with all that is committed in view 0, *)
(*                     then or later                                       *)
(*   MCPbftFair.cfg    the traitor is silent; in view 1 a client is served *)
(*   siblings.json     variants, and what must fail                        *)
(***************************************************************************)
EXTENDS Pbft, TLC

CONSTANTS p1, p2, p3, p4, c1, c2

Four       == {p1, p2, p3, p4}
MCId       == p1 :> 0 @@ p2 :> 1 @@ p3 :> 2 @@ p4 :> 3
TwoClients == {c1, c2}
OneClient  == {c1}

\* What there is of Nat.  It bounds the numbers, too: a model in which a second one is given away
\* leaves TypeOK out.
OneView    == 0..0
TwoViews   == 0..1
ThreeViews == 0..2

\* One request of each client.
Asked == {Signed(c, [t |-> 1]) : c \in Client}

\* The numbers of which the traitor speaks.
Numbers == {1}
NoNumber        == {}
TheSecondNumber == {2}
TwoNumbers      == {1, 2}

\* All votes of the traitor.
AllVotes(p) ==
  {Signed(p, [phase |-> f, view |-> v, n |-> n, request |-> r]) :
     f \in Phase, v \in Nat, n \in Numbers, r \in Asked}

\* All replicas are in view v.  All clients have asked.  p is a traitor that has cast all
\* votes.  Besides, the messages in M were sent, and p4 has the proofs in P.
From(v, p, M, P) ==
  /\ view        = [q \in Replica |-> v]
  /\ active      = [q \in Replica |-> TRUE]
  /\ log         = [q \in Replica |-> {}]
  /\ prepared    = [q \in Replica |-> IF q = p4 THEN P ELSE {}]
  /\ service     = [q \in Replica |-> Nothing]
  /\ checkpoints = [q \in Replica |-> {}]
  /\ stable      = [q \in Replica |-> {}]
  /\ changes     = [q \in Replica |-> {}]
  /\ asked       = [c \in Client |-> 1]
  /\ replies     = [c \in Client |-> {}]
  /\ answer      = [c \in Client |-> NONE]
  /\ traitors    = {p}
  /\ msgs        = M \cup {[type |-> "Request", request |-> r] : r \in Asked}
                      \cup {VoteOf(s) : s \in AllVotes(p)}

TheFirstLies == From(0, p1, {}, {})

\* Everybody has heard all.
HeardAll(p) == {s \in Votes : s.says.view = view[p]}

\* To prove that x is prepared is to name it, since everybody knows the votes.
NamesIt(S, x) == {s \in S : s.says = x /\ s.by = Primary(x.view)}
HasProof(S, x) ==
  /\ Primary(x.view) \in Voters(S, "prePrepare", x)
  /\ Cardinality({s.by : s \in {y \in Votes : y.says = [x EXCEPT !.phase = "prepare"]}}
                   \ {Primary(x.view)}) >= Quorum - 1

\* Traitors report nothing, or one thing that there is to be reported.
AllReports(p) ==
  {m.change : m \in {x \in msgs : x.type = "ViewChange" /\ x.change.says.view = view[p]}}
    \cup {Signed(t, [view |-> view[p], stable |-> {}, prepared |-> P]) :
            t \in traitors,
            P \in {{}} \cup {{s} : s \in {x \in Votes : /\ x.says.phase = "prePrepare"
                                                      /\ x.says.view < view[p]
                                                      /\ HasProof({x}, x.says)}}}

-----------------------------------------------------------------------------
(***************************************************************************)
(* Three views.  In view 0 the first request was prepared, and p4 has said *)
(* so.  The next primary had reports of all but p4, and began view 1       *)
(* anew.                                                                   *)
(***************************************************************************)
InView(v, f, r) == [phase |-> f, view |-> v, n |-> 1, request |-> r]
First  == Signed(c1, [t |-> 1])
Second == Signed(c2, [t |-> 1])

BegunAnew ==
  From(1, p1, {VoteOf(Signed(q, InView(0, "prepare", First))) : q \in {p3, p4}}
                \cup {VoteOf(Signed(p4, InView(0, "commit", First)))},
       {Signed(p1, InView(0, "prePrepare", First))})

\* The first replica never says anything.
FirstIsSilent == From(0, p1, {}, {}) /\ Numbers = {}

\* This model has the real logs and certificates.  It stays small because votes arrive
\* before anything else happens, in a fixed order.
Due == {d \in Replica \X msgs : ENABLED (ReceiveVote(d[1], d[2]) /\ log' # log)}
VotesFirst ==
  LET due == Due
  IN  IF due = {} THEN Next ELSE \E d \in {CHOOSE x \in due : TRUE} : ReceiveVote(d[1], d[2])

SilentSpec     == FirstIsSilent /\ [][VotesFirst]_vars
SilentFairSpec == SilentSpec /\ Fairness

\* The second replica lies: it begins view 1 with the second request, without reports.
TheSecondLies ==
  From(0, p2,
       {[type |-> "NewView",
         beginning |-> Signed(p2, [view |-> 1, changes |-> {},
                                   votes |-> {Signed(p2, InView(1, "prePrepare", Second))}])]},
       {})

\* The first replica tells the client what is not so.
TheClientIsLiedTo == From(0, p1, {ReplyOf(p1, c1, [t |-> 1, n |-> 2])}, {})

-----------------------------------------------------------------------------
\* Of what a primary begins its view with only the votes matter, once the others have
\* found that they are right.
MCView ==
  <<view, active, log, prepared, {m \in msgs : m.type # "NewView"},
    {m.beginning.says.votes : m \in {x \in msgs : x.type = "NewView"}}>>

\* p3 and p4 do the same as long as neither is the primary.
MCSymmetry == Permutations({p3, p4}) \cup Permutations(Client)
\* For models that reach view 2, whose primary is p3.
ClientSymmetry == Permutations(Client)

\* A request that a loyal replica has executed keeps its number when the next view begins.  This is
\* for models in which nothing is executed after that.
ExecutedIsKept ==
  \A m \in {x \in msgs : x.type = "NewView"} : \A p \in Loyal, c \in Client :
    LET a == service[p].answers[c]
    IN  a.t > 0 => \E s \in m.beginning.says.votes : s.says.n = a.n /\ s.says.request = Signed(c, [t |-> a.t])

\* What never happens.
Never(p)        == FALSE
NeverThis(p, m) == FALSE
Silence(p, Q)   == {}

\* synod: accept dead-action Betray: the quick models that pass have Sayable <- Silence
\* synod: accept dead-action Ask: all requests of the quick models are in the initial state
\* synod: accept dead-action Accept: the quick models of BeginningsKeep and others leave it out
\* synod: accept dead-branch Settle: only in MCPbftWhole does a replica lag behind a stable checkpoint
=============================================================================
