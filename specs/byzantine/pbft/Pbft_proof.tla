----------------------------- MODULE Pbft_proof -----------------------------
(***************************************************************************)
(* PBFT's agreement, step by step: no number is committed to two requests, *)
(* for any number of replicas, traitors, views and requests, with view     *)
(* changes and checkpoints.                                                *)
(*                                                                         *)
(*   synod prove pbft                                                      *)
(*                                                                         *)
(* Within a view, two quorums share a loyal replica, which endorses one    *)
(* request for a number. So only one request is prepared.                  *)
(*                                                                         *)
(* Across views the argument is that of Paxos. Call a proposal dead if it  *)
(* can never be committed. When a loyal replica endorses a request, all    *)
(* other requests for that number are dead in all earlier views. To see    *)
(* this at the beginning of a view, compare an earlier view with the       *)
(* highest one in which the reports prove that the number was prepared:    *)
(* it is above, equal to or below it (ThreeCases).                         *)
(*                                                                         *)
(* Moves_proof defines Endorsed, Commits, Taken, MayBePrepared and Covers, *)
(* and shows that every step of PBFT follows the rules in Moves.           *)
(***************************************************************************)
EXTENDS Moves_proof

Rivals(x, y) == x.n = y.n /\ x.request # y.request

\* x can never be committed: a rival is prepared in its view, or the loyal members of a quorum
\* have left that view without committing it.
Dead(x) ==
  \/ \E y \in Proposal : Rivals(x, y) /\ y.view = x.view /\ MayBePrepared(y)
  \/ \E Q \in Quorums : \A q \in Q \ traitors : view[q] > x.view /\ x \notin Commits(q)

EndorsedOnce == \A p \in Loyal : \A x, y \in Endorsed(p) : x.view = y.view => ~ Rivals(x, y)

EndorsedAreTaken ==
  \A p \in Loyal : \A x \in Endorsed(p) :
    x.view < view[p] \/ (x.view = view[p] /\ active[p] /\ x.n \in Taken(p))

CommitsAreKept ==
  \A p \in Loyal : \A x \in Commits(p) :
    x.view =< view[p] /\ MayBePrepared(x) /\ Covers(stable[p], prepared[p], x)

\* A loyal report for a view covers all that its sender commits in earlier views.
ReportsAreComplete ==
  \A c \in AllReports : c.by \in Loyal =>
    /\ c.says.view =< view[c.by]
    /\ \A x \in Commits(c.by) : x.view < c.says.view => Covers(c.says.stable, c.says.prepared, x)

EndorsedAreSafe ==
  \A p \in Loyal : \A y \in Endorsed(p) : \A x \in Proposal : Rivals(x, y) /\ x.view < y.view => Dead(x)

\* A number that is still free in a view can be given to any request.
FreeAreSafe ==
  \A p \in Loyal : \A x \in Proposal : active[p] /\ x.n \notin Taken(p) /\ x.view < view[p] => Dead(x)

Invariant ==
  /\ WellFormed
  /\ EndorsedOnce /\ EndorsedAreTaken /\ CommitsAreKept /\ ReportsAreComplete
  /\ EndorsedAreSafe /\ FreeAreSafe

-----------------------------------------------------------------------------
LEMMA Basics ==
  ASSUME WellFormed
  PROVE  /\ Bounded /\ Few(traitors) /\ \A p \in Replica : view[p] \in Nat
         /\ \A x \in Proposal : x.view \in Nat /\ x.n \in Nat
         /\ \A p : Endorsed(p) \subseteq Proposal /\ Commits(p) \subseteq Proposal
         /\ \A Q \in Quorums : Q \subseteq Replica
  BY DEF WellFormed, Bounded, Types, Proposal, Endorsed, Commits, Quorums

LEMMA OneInAView ==
  ASSUME Invariant, NEW x \in Proposal, NEW y \in Proposal, MayBePrepared(x), MayBePrepared(y), x.view = y.view
  PROVE  ~ Rivals(x, y)
<1>1. PICK p \in Loyal : x \in Endorsed(p) /\ y \in Endorsed(p)
  BY Overlap, Basics DEF Invariant, MayBePrepared, Loyal
<1> QED
  BY <1>1 DEF Invariant, EndorsedOnce

\* A loyal replica has endorsed what is prepared, so its earlier rivals are dead.
LEMMA PreparedAreSafe ==
  ASSUME Invariant, NEW x \in Proposal, NEW y \in Proposal, MayBePrepared(y), Rivals(x, y), x.view =< y.view
  PROVE  Dead(x)
<1>1. CASE x.view = y.view
  BY <1>1 DEF Dead
<1>2. CASE x.view < y.view
  <2>1. PICK p \in Loyal : y \in Endorsed(p)
    BY Overlap, Basics DEF Invariant, MayBePrepared, Loyal
  <2> QED
    BY <1>2, <2>1 DEF Invariant, EndorsedAreSafe
<1> QED
  BY <1>1, <1>2, OfProposals

\* Reports V begin the view v.  A proposal of an earlier view, beyond their checkpoint, is dead
\* unless it has the request that is kept.
LEMMA ThreeCases ==
  ASSUME Invariant, NEW v \in Nat, NEW V \in SUBSET AllReports, MayBegin(v, V),
         NEW x \in Proposal, x.view < v, x.n > Height(StableOnes(V)),
         Proven(V, x.n) = {} \/ x.request # Kept(V, x.n)
  PROVE  Dead(x)
<1>1. Bounded /\ V \subseteq Change /\ Reported(V) \in SUBSET AllVotes /\ StableOnes(V) \in SUBSET AllCheckpoints
  BY AllTyped, InReports DEF Invariant, WellFormed, Bounded
\* x's view is above all that are proven.  A loyal sender that had committed x would have proved
\* more, so none has, and they have all left that view.
<1>2. CASE \A y \in Proven(V, x.n) : y.view < x.view
  <2> DEFINE Q == {c.by : c \in V}
  <2>1. Q \in Quorums
    BY <1>1, OfReports DEF Quorums, MayBegin
  <2>2. ASSUME NEW c \in V PROVE ~ Covers(c.says.stable, c.says.prepared, x)
    <3>1. ~ (x.n =< Height(c.says.stable))
      BY <1>1, HeightGrows, OfProposals, c.says.stable \in SUBSET StableOnes(V) DEF StableOnes
    <3>2. c.says.prepared \in SUBSET Vote /\ Reported(V) \in SUBSET Vote /\ c.says.prepared \subseteq Reported(V)
      BY <1>1, OfReports DEF Reported
    <3>3. \A y \in Proposal : y.n = x.n /\ IsPrepared(c.says.prepared, y) => y \in Proven(V, x.n)
      BY <1>1, <3>2, StillPrepared, ProvenIs
    <3> QED
      BY <1>2, <3>1, <3>3, OfProposals DEF Covers
  <2>3. \A q \in Q \ traitors : view[q] > x.view /\ x \notin Commits(q)
    BY <1>1, <2>2, Basics, OfReports DEF Invariant, ReportsAreComplete, MayBegin, Loyal
  <2> HIDE DEF Q
  <2> QED
    BY <2>1, <2>3 DEF Dead
\* x's view is equal to or below the highest.  The request that is kept was prepared there.
<1>3. CASE \E y \in Proven(V, x.n) : y.view >= x.view
  <2>1. PICK y \in Proven(V, x.n) : Kept(V, x.n) = y.request /\ \A z \in Proven(V, x.n) : z.view =< y.view
    BY <1>1, <1>3, KeptIs
  <2>2. y \in Proposal /\ Rivals(x, y) /\ x.view =< y.view /\ MayBePrepared(y)
    BY <1>1, <1>3, <2>1, ProvenIs, OfProposals, PreparedByLoyal DEF Rivals
  <2> QED
    BY <2>2, PreparedAreSafe
<1> QED
  BY <1>1, <1>2, <1>3, ProvenIs, OfProposals

-----------------------------------------------------------------------------
\* Views and endorsements only grow, so what is prepared stays prepared and the dead stay dead.
LEMMA Stays ==
  ASSUME WellFormed, WellFormed', Moves
  PROVE  /\ Loyal' \subseteq Loyal
         /\ \A p \in Loyal' : view'[p] \in Nat /\ view[p] =< view'[p] /\ Endorsed(p) \subseteq Endorsed(p)'
         /\ \A x \in Proposal : (MayBePrepared(x) => MayBePrepared(x)') /\ (Dead(x) => Dead(x)')
<1>1. /\ Loyal' \subseteq Loyal
      /\ \A p \in Loyal' : view'[p] \in Nat /\ view[p] =< view'[p] /\ Endorsed(p) \subseteq Endorsed(p)'
  BY DEF Moves, Loyal, Obeys, EndorsesByTheRules, Rests, Leaves, Endorses, Enters, SameView, WellFormed, Types
<1>2. \A x \in Proposal : MayBePrepared(x) => MayBePrepared(x)'
  BY <1>1, Basics DEF MayBePrepared, Loyal
<1>3. \A x \in Proposal : \A q \in Loyal' :
        view[q] > x.view /\ x \notin Commits(q) => view'[q] > x.view /\ x \notin Commits(q)'
  BY <1>1, Basics DEF Moves, Loyal, Obeys, CommitsByTheRules
<1>4. \A x \in Proposal : Dead(x) => Dead(x)'
  BY <1>1, <1>2, <1>3, Basics DEF Dead, Loyal
<1> QED
  BY <1>1, <1>2, <1>4

LEMMA Inductive ==
  ASSUME Invariant, WellFormed', Moves PROVE Invariant'
<1> USE WellFormed DEF Invariant
<1>1. \A p \in Loyal' : EndorsesByTheRules(p) /\ CommitsByTheRules(p) /\ ReportsByTheRules(p) /\ p \in Replica
  BY DEF Moves, Obeys, Loyal
<1>2. \A p : Endorsed(p)' \subseteq Proposal /\ Commits(p)' \subseteq Proposal
  BY DEF Endorsed, Commits
<1>3. EndorsedOnce'
  BY <1>1, <1>2, Stays, Basics
  DEF EndorsedOnce, EndorsedAreTaken, Rivals, EndorsesByTheRules, Rests, Leaves, Endorses, Enters
<1>4. EndorsedAreTaken'
  BY <1>1, <1>2, Stays, Basics DEF EndorsedAreTaken, EndorsesByTheRules, Rests, Leaves, Endorses, Enters, SameView
<1>5. CommitsAreKept'
  BY <1>1, <1>2, Stays, Basics DEF CommitsAreKept, CommitsByTheRules
<1>6. ReportsAreComplete'
  <2> SUFFICES ASSUME NEW c \in AllReports', c.by \in Loyal'
               PROVE  /\ c.says.view =< view'[c.by]
                      /\ \A x \in Commits(c.by)' : x.view < c.says.view => Covers(c.says.stable, c.says.prepared, x)
    BY DEF ReportsAreComplete
  \* Whoever has reported for a view commits nothing more in earlier ones.
  <2>1. CASE c \in AllReports
    <3>1. c.says.view \in Nat
      BY <2>1, AllTyped, OfReports DEF WellFormed, Bounded
    <3> QED
      BY <1>1, <1>2, <2>1, <3>1, Stays, Basics DEF ReportsAreComplete, CommitsByTheRules
  \* A new report has the proofs that its sender has kept.
  <2>2. CASE c \notin AllReports
    <3>1. /\ c.says = [view |-> view'[c.by], stable |-> stable[c.by], prepared |-> prepared[c.by]]
          /\ Commits(c.by)' = Commits(c.by)
      BY <1>1, <2>2 DEF ReportsByTheRules, ChangeOf, Signed
    <3> QED
      BY <3>1, Stays DEF CommitsAreKept
  <2> QED
    BY <2>1, <2>2
<1>7. ASSUME NEW p \in Loyal', NEW V \in SUBSET AllReports, Enters(p, V), NEW x \in Proposal, x.view < view'[p]
      PROVE  /\ x.n \in KeptNumbers(V) /\ x.request # Kept(V, x.n) => Dead(x)
             /\ x.n \notin Taken(p)' => Dead(x)
  <2>1. x.n \in KeptNumbers(V) => x.n > Height(StableOnes(V))
    BY KeptNumbersAre, Basics
  <2>2. x.n \notin Taken(p)' => x.n > Height(StableOnes(V)) /\ Proven(V, x.n) = {}
    BY <1>7, KeptNumbersAre, Basics DEF Enters
  <2>3. view'[p] \in Nat /\ MayBegin(view'[p], V)
    BY <1>7, Stays DEF Enters
  <2> QED
    BY <1>7, <2>1, <2>2, <2>3, ThreeCases
<1>8. EndorsedAreSafe'
  <2> SUFFICES ASSUME NEW p \in Loyal', NEW y \in Endorsed(p)', NEW x \in Proposal, Rivals(x, y), x.view < y.view
               PROVE  Dead(x)
    BY Stays DEF EndorsedAreSafe
  <2>1. CASE y \in Endorsed(p)
    BY <2>1, Stays DEF EndorsedAreSafe
  <2>2. CASE Endorses(p, y)
    BY <2>2, Stays DEF Endorses, FreeAreSafe, Rivals
  <2>3. CASE y \notin Endorsed(p) /\ \E V \in SUBSET AllReports : Enters(p, V)
    BY <1>7, <2>3 DEF Enters, Rivals
  <2> QED
    BY <1>1, <2>1, <2>2, <2>3 DEF EndorsesByTheRules, Rests, Leaves, Endorses
<1>9. FreeAreSafe'
  BY <1>1, <1>7, Stays DEF FreeAreSafe, EndorsesByTheRules, Rests, Leaves, Endorses, SameView
<1> QED
  BY <1>3, <1>4, <1>5, <1>6, <1>8, <1>9

THEOREM AlwaysInvariant == Spec => []Invariant
<1>1. ASSUME Init PROVE Invariant
  <2>1. \A p : Endorsed(p) = {} /\ Commits(p) = {}
    BY <1>1, AtFirst DEF Endorsed, Commits
  <2> QED
    BY <1>1, <2>1, AtFirst, OfProposals
    DEF Invariant, Loyal, EndorsedOnce, EndorsedAreTaken, CommitsAreKept, ReportsAreComplete,
        EndorsedAreSafe, FreeAreSafe
<1>2. Invariant /\ [Next]_vars => Invariant'
  BY EachStep, Inductive DEF Invariant
<1> QED
  BY <1>1, <1>2, PTL DEF Spec

-----------------------------------------------------------------------------
LEMMA VotesAreKnown ==
  ASSUME WellFormed PROVE Votes \in SUBSET AllVotes /\ Votes \in SUBSET Vote /\ Proposals \subseteq Proposal
<1>1. Votes \subseteq AllVotes
  BY DEF Votes, AllVotes, VotesOf
<1> QED
  BY <1>1, AllTyped, OfVotes DEF Proposals, WellFormed, Bounded

LEMMA CommittedLives ==
  ASSUME Invariant, NEW x \in Committed
  PROVE  x \in Proposal /\ MayBePrepared(x) /\ ~ Dead(x)
<1> DEFINE P == Voters(Votes, "commit", x)
<1>1. x \in Proposal /\ P \in Quorums /\ \A p \in P : x \in Commits(p)
  BY VotesAreKnown, VotersAre DEF Invariant, Committed, IsCommitted, Quorums, Commits, Phase
<1> HIDE DEF P
<1>2. \A Q \in Quorums : \E p \in Loyal : p \in Q /\ x \in Commits(p)
  BY <1>1, Overlap, Basics DEF Invariant, Loyal
<1>3. MayBePrepared(x)
  BY <1>1, <1>2 DEF Invariant, CommitsAreKept
<1> QED
  BY <1>1, <1>2, <1>3, OneInAView DEF Dead, Loyal

THEOREM AlwaysAgreement == Spec => [](Agreement /\ OnePrepared /\ CommittedIsKept)
<1>1. ASSUME Invariant PROVE Agreement /\ OnePrepared /\ CommittedIsKept
  <2>1. \A y \in Prepared : y \in Proposal /\ MayBePrepared(y)
    BY <1>1, VotesAreKnown, PreparedByLoyal DEF Invariant, WellFormed, Prepared
  <2>2. \A x \in Committed : \A y \in Proposal : MayBePrepared(y) /\ x.view =< y.view => ~ Rivals(x, y)
    BY <1>1, CommittedLives, PreparedAreSafe
  <2> QED
    BY <1>1, <2>1, <2>2, CommittedLives, OneInAView, OfProposals DEF Agreement, OnePrepared, CommittedIsKept, Rivals
<1> QED
  BY <1>1, AlwaysInvariant, PTL
=============================================================================
