------------------------- MODULE Certificates_proof -------------------------
(***************************************************************************)
(* What quorums of signatures prove in PBFT. These lemmas are about one    *)
(* state; Moves_proof and Pbft_proof use them.                             *)
(*                                                                         *)
(* A traitor may sign infinitely many statements, so a set of numbers in   *)
(* messages need not have a highest one. But every quorum has a loyal      *)
(* member, and the numbers that loyal replicas have signed are bounded.    *)
(***************************************************************************)
EXTENDS Pbft, FiniteSetTheorems, NaturalsInduction, TLAPS

ASSUME WholeNumber == F \in Nat

Quorums == {Q \in SUBSET Replica : Cardinality(Q) >= Quorum}
Few(T)  == T \subseteq Replica /\ Cardinality(T) =< F

LEMMA Sizes ==
  /\ Quorum \in Nat /\ 2 * Quorum > Cardinality(Replica) + F
  /\ \A S \in SUBSET Replica :
       IsFiniteSet(S) /\ Cardinality(S) \in Nat /\ Cardinality(S) =< Cardinality(Replica)
<1>1. IsFiniteSet(Replica) /\ Cardinality(Replica) \in Nat
  BY NodeAssumption, FS_CardinalityType
<1>2. Quorum \in Nat /\ 2 * Quorum > Cardinality(Replica) + F
  BY <1>1, WholeNumber DEF Quorum
<1> QED
  BY <1>1, <1>2, FS_Subset, FS_CardinalityType

LEMMA Overlap ==
  ASSUME NEW P \in Quorums, NEW Q \in Quorums, NEW T, Few(T)
  PROVE  \E p \in Replica \ T : p \in P /\ p \in Q
<1> SUFFICES ASSUME P \cap Q \in SUBSET T PROVE FALSE
  BY DEF Quorums
<1>1. {P, Q, P \cup Q, P \cap Q, T, Replica} \subseteq SUBSET Replica
  BY DEF Quorums, Few
<1>2. Cardinality(P \cup Q) = Cardinality(P) + Cardinality(Q) - Cardinality(P \cap Q)
  BY <1>1, Sizes, FS_Union
<1>3. Cardinality(P \cap Q) =< Cardinality(T)
  BY <1>1, Sizes, FS_Subset
<1> QED
  BY <1>1, <1>2, <1>3, Sizes, WholeNumber DEF Quorums, Few

LEMMA HighestExists ==
  ASSUME NEW N \in SUBSET Nat, N # {}, NEW b \in Nat, \A k \in N : k =< b
  PROVE  Highest(N) \in N /\ \A k \in N : k =< Highest(N)
<1> DEFINE P(i) == (\A k \in N : k =< i) => \E n \in N : \A k \in N : k =< n
<1>1. P(0)
  OBVIOUS
<1>2. ASSUME NEW i \in Nat, P(i) PROVE P(i + 1)
  <2>1. CASE i + 1 \in N
    BY <2>1
  <2> QED
    BY <1>2, <2>1
<1>3. \A i \in Nat : P(i)
  <2> HIDE DEF P
  <2> QED
    BY <1>1, <1>2, NatInduction
<1> QED
  BY <1>3 DEF Highest

-----------------------------------------------------------------------------
\* A proposal is what a pre-prepare says.  Each vote is for one proposal, in some phase.
Proposal == [phase : {"prePrepare"}, view : Nat, n : Nat, request : Request \cup {NONE}]

As(x, phase) == [phase |-> phase, view |-> x.view, n |-> x.n, request |-> x.request]

LEMMA OfProposals ==
  ASSUME NEW x \in Proposal
  PROVE  /\ x.phase = "prePrepare" /\ x.view \in Nat /\ x.n \in Nat /\ As(x, "prePrepare") = x
         /\ \A f \in Phase : [x EXCEPT !.phase = f] = As(x, f)
         /\ \A f \in Phase, p \in Replica : Signed(p, As(x, f)) \in Vote
  BY DEF Proposal, As, Signed, Vote

LEMMA OfVotes ==
  ASSUME NEW s \in Vote
  PROVE  /\ s = Signed(s.by, s.says) /\ s.by \in Replica /\ s.says.view \in Nat /\ s.says.n \in Nat
         /\ s.says.phase = "prePrepare" => s.says \in Proposal
  BY DEF Vote, Signed, Proposal

LEMMA SameProposal ==
  \A x, y \in Proposal : \A p, q, f, g : Signed(p, As(x, f)) = Signed(q, As(y, g)) => p = q /\ f = g /\ x = y
  BY DEF Proposal, Signed, As

LEMMA VotersAre ==
  ASSUME NEW S \in SUBSET Vote, NEW x \in Proposal, NEW f \in Phase
  PROVE  Voters(S, f, x) = {p \in Replica : Signed(p, As(x, f)) \in S}
  BY OfProposals, OfVotes DEF Voters, Signed

\* p has proposed x as the primary, or repeated it as a backup.
Endorsements(p, x) == {Signed(p, As(x, "prePrepare")), Signed(p, As(x, "prepare"))}

LEMMA PreparedByQuorum ==
  ASSUME NEW S \in SUBSET Vote, NEW x \in Proposal, IsPrepared(S, x)
  PROVE  \E Q \in Quorums : \A q \in Q : \E s \in Endorsements(q, x) : s \in S
<1> DEFINE B == Voters(S, "prepare", x) \ {Primary(x.view)}
           Q == B \cup {Primary(x.view)}
<1>1. B \in SUBSET Replica /\ Q \in SUBSET Replica /\ \A q \in Q : \E s \in Endorsements(q, x) : s \in S
  BY VotersAre DEF IsPrepared, Phase, Endorsements
<1>2. Cardinality(B) >= Quorum - 1 /\ Primary(x.view) \notin B
  BY DEF IsPrepared
<1> HIDE DEF B
<1>3. Cardinality(Q) = Cardinality(B) + 1
  BY <1>1, <1>2, Sizes, FS_AddElement
<1> HIDE DEF Q
<1> QED
  BY <1>1, <1>2, <1>3, Sizes DEF Quorums

LEMMA StillPrepared ==
  ASSUME NEW S \in SUBSET Vote, NEW T \in SUBSET Vote, NEW x \in Proposal, IsPrepared(S, x),
         \A q \in Replica : \A s \in Endorsements(q, x) : s \in S => s \in T
  PROVE  IsPrepared(T, x)
<1> DEFINE B(U) == Voters(U, "prepare", x) \ {Primary(x.view)}
<1>1. B(T) \in SUBSET Replica /\ B(S) \in SUBSET B(T) /\ Primary(x.view) \in Voters(T, "prePrepare", x)
  BY VotersAre DEF IsPrepared, Phase, Endorsements
<1>2. Cardinality(B(S)) >= Quorum - 1
  BY DEF IsPrepared
<1>3. Cardinality(B(T)) >= Quorum - 1
  <2> HIDE DEF B
  <2>1. B(S) \in SUBSET Replica /\ Cardinality(B(S)) =< Cardinality(B(T))
    BY <1>1, Sizes, FS_Subset
  <2> QED
    BY <1>1, <1>2, <2>1, Sizes
<1> QED
  BY <1>1, <1>3 DEF IsPrepared

-----------------------------------------------------------------------------
LEMMA OfCheckpoints ==
  ASSUME NEW c \in Checkpoint
  PROVE  c = Signed(c.by, c.says) /\ c.by \in Replica /\ c.says \in Service /\ c.says.n \in Nat
  BY DEF Checkpoint, Signed, Service

Copies(C, s) == {c \in C : c.says = s}

LEMMA OneCopyEach ==
  ASSUME NEW C \in SUBSET Checkpoint, NEW s, NEW T \in SUBSET Replica, \A c \in Copies(C, s) : c.by \in T
  PROVE  /\ IsFiniteSet(Copies(C, s)) /\ Cardinality(Copies(C, s)) \in Nat
         /\ Cardinality(Copies(C, s)) =< Cardinality(T)
<1> DEFINE All == {Signed(p, s) : p \in T}
<1>1. IsFiniteSet(T) /\ Cardinality(T) \in Nat
  BY Sizes
<1>2. IsFiniteSet(All) /\ Cardinality(All) =< Cardinality(T)
  BY <1>1, FS_Image
<1>3. Copies(C, s) \in SUBSET All
  BY OfCheckpoints DEF Copies
<1> HIDE DEF All
<1> QED
  BY <1>1, <1>2, <1>3, FS_Subset, FS_CardinalityType

LEMMA StableHasALoyalSigner ==
  ASSUME NEW C \in SUBSET Checkpoint, NEW s, IsStable(C, s), NEW T, Few(T)
  PROVE  \E c \in C : c.says = s /\ c.by \notin T
<1> SUFFICES ASSUME \A c \in Copies(C, s) : c.by \in T PROVE FALSE
  BY DEF Copies
<1>1. Cardinality(Copies(C, s)) >= Quorum
  BY DEF IsStable, Copies
<1>2. Cardinality(Copies(C, s)) \in Nat /\ Cardinality(Copies(C, s)) =< Cardinality(T)
  BY OneCopyEach DEF Few
<1> QED
  BY <1>1, <1>2, Sizes, WholeNumber, Replica \in SUBSET Replica DEF Few

LEMMA StillStable ==
  ASSUME NEW C \in SUBSET Checkpoint, NEW D \in SUBSET Checkpoint, NEW s, IsStable(C, s),
         \A c \in C : c.says = s => c \in D
  PROVE  IsStable(D, s)
<1>1. Copies(C, s) \in SUBSET Copies(D, s) /\ \A c \in Copies(D, s) : c.by \in Replica
  BY OfCheckpoints DEF Copies
<1>2. IsFiniteSet(Copies(D, s))
  BY <1>1, OneCopyEach, Replica \in SUBSET Replica
<1>3. Cardinality(Copies(C, s)) >= Quorum
  BY DEF IsStable, Copies
<1>4. Cardinality(Copies(D, s)) >= Quorum
  BY <1>1, <1>2, <1>3, Quorum \in Nat, Sizes, FS_Subset, FS_CardinalityType
<1> QED
  BY <1>4 DEF IsStable, Copies

-----------------------------------------------------------------------------
\* The statements in the messages M, by themselves or inside other statements.
ReportsOf(M) ==
  {m.change : m \in {x \in M : x.type = "ViewChange"}}
    \cup UNION {m.beginning.says.changes : m \in {x \in M : x.type = "NewView"}}
VotesOf(M) ==
  {m.vote : m \in {x \in M : x.type = "Vote"}}
    \cup UNION {m.beginning.says.votes : m \in {x \in M : x.type = "NewView"}}
CheckpointsOf(M) == {m.checkpoint : m \in {x \in M : x.type = "Checkpoint"}}

AllReports     == ReportsOf(msgs)
AllVotes       == VotesOf(msgs) \cup Reported(AllReports)
AllCheckpoints == CheckpointsOf(msgs) \cup StableOnes(AllReports)

Below(b, S, C) ==
  /\ \A s \in S : s.by \notin traitors => s.says.view =< b /\ s.says.n =< b
  /\ \A c \in C : c.by \notin traitors => c.says.n =< b

Bounded == msgs \subseteq Message /\ Few(traitors) /\ \E b \in Nat : Below(b, AllVotes, AllCheckpoints)

LEMMA OfMessages ==
  ASSUME NEW m \in Message
  PROVE  /\ m.type \in {"Request", "Vote", "Reply", "Checkpoint", "ViewChange", "NewView"}
         /\ m.type = "Request" => m.request \in Request
         /\ m.type = "Vote" => m.vote \in Vote
         /\ m.type = "Reply" => m.reply \in Reply
         /\ m.type = "Checkpoint" => m.checkpoint \in Checkpoint
         /\ m.type = "ViewChange" => m.change \in Change
         /\ m.type = "NewView" => /\ m.beginning \in Beginning /\ m.beginning.says.view \in Nat
                                  /\ m.beginning.says.changes \subseteq Change
                                  /\ m.beginning.says.votes \subseteq Vote
  BY DEF Message, Beginning

LEMMA OfReports ==
  ASSUME NEW c \in Change
  PROVE  c.by \in Replica /\ c.says.view \in Nat /\ c.says.prepared \subseteq Vote /\ c.says.stable \subseteq Checkpoint
  BY DEF Change

LEMMA AllTyped ==
  ASSUME msgs \subseteq Message
  PROVE  AllReports \subseteq Change /\ AllVotes \subseteq Vote /\ AllCheckpoints \subseteq Checkpoint
<1>1. AllReports \subseteq Change /\ VotesOf(msgs) \subseteq Vote /\ CheckpointsOf(msgs) \subseteq Checkpoint
  BY OfMessages DEF AllReports, ReportsOf, VotesOf, CheckpointsOf
<1> QED
  BY <1>1, OfReports DEF AllVotes, AllCheckpoints, Reported, StableOnes

LEMMA InReports ==
  ASSUME NEW V \in SUBSET AllReports
  PROVE  Reported(V) \subseteq AllVotes /\ StableOnes(V) \subseteq AllCheckpoints
  BY DEF AllVotes, AllCheckpoints, Reported, StableOnes

LEMMA HeightIs ==
  ASSUME Bounded, NEW C \in SUBSET AllCheckpoints
  PROVE  /\ Height(C) \in Nat
         /\ \A c \in C : IsStable(C, c.says) => c.says.n =< Height(C)
         /\ Height(C) = 0 \/ \E c \in C : IsStable(C, c.says) /\ c.says.n = Height(C)
<1> DEFINE N == {0} \cup {c.says.n : c \in {d \in C : IsStable(C, d.says)}}
<1>1. C \in SUBSET Checkpoint /\ Few(traitors)
  BY AllTyped DEF Bounded
<1>2. PICK b \in Nat : \A c \in C : c.by \notin traitors => c.says.n =< b
  BY DEF Bounded, Below
<1>3. N \in SUBSET Nat /\ N # {} /\ \A k \in N : k =< b
  BY <1>1, <1>2, StableHasALoyalSigner, OfCheckpoints
<1>4. Height(C) = Highest(N)
  BY DEF Height
<1>5. Height(C) \in Nat /\ Height(C) \in N /\ \A k \in N : k =< Height(C)
  <2> HIDE DEF N
  <2> QED
    BY <1>3, <1>4, HighestExists
<1> QED
  BY <1>5

LEMMA HeightGrows ==
  ASSUME Bounded, NEW D \in SUBSET AllCheckpoints, NEW C \in SUBSET D
  PROVE  Height(C) \in Nat /\ Height(D) \in Nat /\ Height(C) =< Height(D)
<1>1. C \in SUBSET Checkpoint /\ D \in SUBSET Checkpoint /\ C \in SUBSET AllCheckpoints
  BY AllTyped DEF Bounded
<1>2. \A c \in C : IsStable(C, c.says) => IsStable(D, c.says)
  BY <1>1, StillStable
<1> QED
  BY <1>1, <1>2, HeightIs

LEMMA ProofIs ==
  ASSUME Bounded, NEW C \in SUBSET AllCheckpoints
  PROVE  /\ Proof(C) \in SUBSET C /\ Height(Proof(C)) = Height(C)
         /\ \A c \in Proof(C) : c.says.n = Height(C)
         /\ Height(C) = 0 \/ Proof(C) # {}
<1>1. Proof(C) \in SUBSET C /\ \A c \in Proof(C) : c.says.n = Height(C)
  BY DEF Proof
<1>2. C \in SUBSET Checkpoint /\ Proof(C) \in SUBSET Checkpoint /\ Proof(C) \in SUBSET AllCheckpoints
  BY <1>1, AllTyped DEF Bounded
<1>3. ASSUME Height(C) # 0 PROVE Proof(C) # {} /\ Height(C) =< Height(Proof(C))
  <2>1. PICK c \in C : IsStable(C, c.says) /\ c.says.n = Height(C)
    BY <1>3, HeightIs
  <2>2. \A d \in C : d.says = c.says => d \in Proof(C)
    BY <2>1 DEF Proof
  <2>3. c \in Proof(C) /\ IsStable(Proof(C), c.says)
    BY <1>2, <2>1, <2>2, StillStable
  <2> QED
    BY <1>2, <2>1, <2>3, HeightIs
<1> QED
  BY <1>1, <1>3, HeightGrows

-----------------------------------------------------------------------------
LEMMA ProvenIs ==
  ASSUME Bounded, NEW V \in SUBSET AllReports, NEW n
  PROVE  \A x : x \in Proven(V, n) <=> x \in Proposal /\ x.n = n /\ IsPrepared(Reported(V), x)
<1>1. Reported(V) \in SUBSET Vote
  BY InReports, AllTyped DEF Bounded
<1>2. ASSUME NEW x \in Proposal, IsPrepared(Reported(V), x) PROVE \E s \in Reported(V) : s.says = x
  <2>1. Signed(Primary(x.view), As(x, "prePrepare")) \in Reported(V)
    BY <1>1, <1>2, VotersAre DEF IsPrepared, Phase
  <2> QED
    BY <2>1, OfProposals DEF Signed
<1> QED
  BY <1>1, <1>2, OfVotes, OfProposals DEF Proven

LEMMA PreparedAreBounded ==
  ASSUME Bounded, NEW S \in SUBSET AllVotes
  PROVE  \E b \in Nat : \A x \in Proposal : IsPrepared(S, x) => x.view =< b /\ x.n =< b
<1>1. PICK b \in Nat : \A s \in S : s.by \notin traitors => s.says.view =< b /\ s.says.n =< b
  BY DEF Bounded, Below
<1> SUFFICES ASSUME NEW x \in Proposal, IsPrepared(S, x) PROVE x.view =< b /\ x.n =< b
  OBVIOUS
<1>2. S \in SUBSET Vote /\ Few(traitors)
  BY AllTyped DEF Bounded
<1>3. PICK q \in Replica \ traitors : \E s \in Endorsements(q, x) : s \in S
  BY <1>2, PreparedByQuorum, Overlap
<1> QED
  BY <1>1, <1>3 DEF Endorsements, Signed, As

LEMMA KeptIs ==
  ASSUME Bounded, NEW V \in SUBSET AllReports, NEW n, Proven(V, n) # {}
  PROVE  \E x \in Proven(V, n) : Kept(V, n) = x.request /\ \A y \in Proven(V, n) : y.view =< x.view
<1> DEFINE N == {x.view : x \in Proven(V, n)}
<1>1. PICK b \in Nat : \A x \in Proposal : IsPrepared(Reported(V), x) => x.view =< b
  BY PreparedAreBounded, InReports, Reported(V) \in SUBSET AllVotes
<1>2. N \in SUBSET Nat /\ N # {} /\ \A k \in N : k =< b
  BY <1>1, ProvenIs, OfProposals
<1>3. Highest(N) \in N /\ \A k \in N : k =< Highest(N)
  <2> HIDE DEF N
  <2> QED
    BY <1>2, HighestExists
<1>4. \E x \in Proven(V, n) : \A y \in Proven(V, n) : y.view =< x.view
  BY <1>3
<1> QED
  BY <1>4 DEF Kept

LEMMA KeptNumbersAre ==
  ASSUME Bounded, NEW V \in SUBSET AllReports
  PROVE  /\ Height(StableOnes(V)) \in Nat
         /\ \E h \in Nat : /\ KeptNumbers(V) = (Height(StableOnes(V)) + 1)..h
                           /\ \A n \in Nat : Proven(V, n) # {} => n =< h
<1> DEFINE low == Height(StableOnes(V))
           N   == {low} \cup {s.says.n : s \in {r \in Reported(V) : Proven(V, r.says.n) # {}}}
<1>1. low \in Nat
  BY InReports, HeightIs, StableOnes(V) \in SUBSET AllCheckpoints
<1>2. PICK b \in Nat : \A x \in Proposal : IsPrepared(Reported(V), x) => x.n =< b
  BY PreparedAreBounded, InReports, Reported(V) \in SUBSET AllVotes
<1>3. N \in SUBSET Nat /\ N # {} /\ \A k \in N : k =< b + low
  BY <1>1, <1>2, ProvenIs, OfProposals
<1>4. KeptNumbers(V) = (low + 1)..Highest(N)
  BY DEF KeptNumbers
<1>5. \A n \in Nat : Proven(V, n) # {} => n \in N
  BY DEF Proven
<1> HIDE DEF N
<1>6. Highest(N) \in Nat /\ \A k \in N : k =< Highest(N)
  BY <1>1, <1>3, HighestExists, b + low \in Nat
<1> QED
  BY <1>1, <1>4, <1>5, <1>6
=============================================================================
