--------------------------- MODULE AnyRaft_proof ---------------------------
(***************************************************************************)
(* Why no two nodes apply different values at an index: for any number of  *)
(* nodes, terms, indexes and values.  No step expands Learner or           *)
(* FirstIndex, so the proof also holds when a trace sets them.             *)
(*                                                                         *)
(* If a leader lacks an entry of an earlier term, a quorum has left that   *)
(* term without acknowledging it.  So each later leader has what a term    *)
(* commits, and one log has one entry at an index.                         *)
(***************************************************************************)
EXTENDS AnyRaft, TLAPS

ASSUME NodesAreFinite == IsFiniteSet(Node)

LEMMA QuorumsMeet == \A Q, R \in Quorum : Q \subseteq Node /\ Q \cap R # {}
<1>1. IsFiniteSet(Voter) /\ Voter \subseteq Node BY NodesAreFinite DEF Voter
<1> QED BY <1>1 DEF Quorum

TypeOK ==
  /\ term \in [Node -> Nat] /\ Led \subseteq Nat /\ 0 \in Led /\ first[0] = FirstIndex
  /\ \A t \in Led : first[t] \in Int /\ first[t] >= FirstIndex
  /\ DOMAIN past = Led /\ match \in [Led -> [Node -> Int]]

Tree ==
  \A t \in Led, e, i \in Int : Inherits(t, e, i) =>
    /\ e \in Led /\ e < t /\ i < first[t]
    /\ \A d, j \in Int : d < e => (Inherits(t, d, j) <=> Inherits(e, d, j))

Entries ==
  /\ \A x \in entries : x.term \in Led /\ x.index \in Int /\ x.index >= first[x.term]
  /\ \A x, y \in entries : x.term = y.term /\ x.index = y.index => x.val = y.val

Voters == \A n, c \in Node, t \in Nat : Voted(n, t, c) => term[n] >= t
Elected == \A t \in Led : t > 0 => \E Q \in Quorum : \A n \in Q : term[n] >= t

Abandoned(u, k) == \E Q \in Quorum : \A n \in Q : term[n] > u /\ match[u][n] < k
Complete == \A t, u \in Led, k \in Int : u < t /\ k >= first[u] /\ ~ Inherits(t, u, k) => Abandoned(u, k)

Outcomes == \A o \in outcomes : HasCommitted(o.index, o.val)

Inv == TypeOK /\ Tree /\ Entries /\ Voters /\ Elected /\ Complete /\ Outcomes

USE FirstIndexIsANumber

LEMMA Members == \A Q \in Quorum : \A n \in Q : n \in Node BY QuorumsMeet

\* What all steps have in common.
Grows ==
  /\ TypeOK' /\ Led \subseteq Led' /\ entries \subseteq entries'
  /\ \A n \in Node : term'[n] >= term[n]
  /\ \A t \in Led : first'[t] = first[t] /\ past'[t] = past[t]
  /\ \A t \in Led, n \in Node : match'[t][n] >= match[t][n] /\ (term[n] > t => match'[t][n] = match[t][n])
  /\ \A o \in outcomes' : o \in outcomes \/ HasCommitted(o.index, o.val)

LEMMA Stable == ASSUME Inv, Grows
                PROVE  Outcomes' /\ \A u \in Led, k \in Int : Abandoned(u, k) => Abandoned(u, k)'
<1>1. TypeOK /\ TypeOK' BY DEF Inv, Grows
<1>2. ASSUME NEW x \in entries, NEW t \in Led, Commits(t, x) PROVE Commits(t, x)'
  <2>1. Has(t, x.term, x.index)' BY <1>2 DEF Commits, Has, Inherits, Grows
  <2>2. x.index \in Int /\ first[t] \in Int /\ first'[t] = first[t] BY DEF Inv, Entries, TypeOK, Grows
  <2>3. \A n \in Node : match[t][n] \in Int /\ match'[t][n] \in Int /\ match'[t][n] >= match[t][n] BY <1>1 DEF TypeOK, Grows
  <2> QED BY <1>2, <2>1, <2>2, <2>3, Members DEF Commits, HoldsAnEntryOfTheTerm
<1>3. \A x \in entries : Committed(x) => Committed(x)' BY <1>1, <1>2 DEF Committed, Grows
<1>4. Outcomes' BY <1>3 DEF Inv, Outcomes, Grows, HasCommitted
<1>5. \A u \in Led, n \in Node : term[n] > u => term'[n] > u /\ match'[u][n] = match[u][n] BY <1>1 DEF TypeOK, Grows
<1> QED BY <1>4, <1>5, Members DEF Abandoned

LEMMA Leads ==
  ASSUME Inv, NEW a \in Node, NEW t \in Nat, NEW last \in Int, NEW i \in Int, Lead(a, t, last, i) PROVE Inv'
<1> PICK e \in Int : e = TermOf(last, i) /\ i = IndexOf(i) /\ i + 1 >= FirstIndex
  BY DEF Lead, HasInitialEntries, TermOf, IndexOf, IsInitial
<1>1. TypeOK /\ Tree /\ Entries /\ Voters /\ Elected /\ Complete BY DEF Inv
<1>2. t \notin Led /\ e \in Led /\ e < t /\ i + 1 >= first[e] /\ UNCHANGED <<term, votes, entries, outcomes>>
  BY <1>1 DEF Lead, TermIsNew, WasAppended, EntriesAreOlder, TermOf, IsInitial, Exists, Entries, TypeOK
<1>3. /\ Led' = Led \cup {t} /\ first'[t] = i + 1 /\ match'[t] = AtTheStart
      /\ past'[t] = past[e] \cup {[term |-> e, index |-> i]}
      /\ \A u \in Led : first'[u] = first[u] /\ past'[u] = past[u] /\ match'[u] = match[u]
  BY <1>1, <1>2 DEF Lead, Led, TypeOK
<1>4. TypeOK' BY <1>1, <1>2, <1>3 DEF Lead, TypeOK, AtTheStart
<1>5. Grows BY <1>1, <1>2, <1>3, <1>4 DEF Grows, TypeOK
<1>6. /\ \A u \in Led, d, j \in Int : Inherits(u, d, j)' <=> Inherits(u, d, j)
      /\ \A d, j \in Int : Inherits(t, d, j)' <=> (d = e /\ j =< i) \/ Inherits(e, d, j)
  BY <1>3 DEF Inherits
<1>7. Tree' BY <1>1, <1>2, <1>3, <1>6 DEF Tree, TypeOK
<1>8. PICK Q \in Quorum : \A n \in Q : term[n] >= t /\ Covers(n, t, e, i)
  BY <1>1, Members DEF Lead, IsElected, LeaderIsUpToDate, Voters
<1>9. Entries' /\ Voters' /\ Elected' BY <1>1, <1>2, <1>3, <1>8 DEF Entries, Voters, Voted, Elected
<1>10. ASSUME NEW u \in Led, NEW k \in Int, u < t, k >= first[u], ~ Inherits(t, u, k)' PROVE Abandoned(u, k)
  <2>1. CASE u < e BY <2>1, <1>1, <1>2, <1>6, <1>10 DEF Complete, TypeOK
  <2>2. CASE e =< u
    <3>1. After(u, e, i) \in Int /\ first[u] =< After(u, e, i) /\ After(u, e, i) =< k
      BY <1>1, <1>2, <1>6, <1>10 DEF After, TypeOK
    <3>2. Dropped(u, After(u, e, i)) => Abandoned(u, After(u, e, i)) BY <1>1, <3>1 DEF Dropped, Complete, TypeOK
    <3>3. Dropped(u, After(u, e, i)) \/ \A n \in Q : term[n] > u /\ match[u][n] < After(u, e, i)
      BY <1>1, <1>8, <1>10, <2>2, <3>1, Members DEF Covers, TypeOK
    <3> QED BY <1>1, <3>1, <3>2, <3>3, Members DEF Abandoned, TypeOK
  <2> QED BY <1>1, <2>1, <2>2 DEF TypeOK
\* A node may learn that it has won after a later term has got its leader.
<1>11. ASSUME NEW w \in Led, NEW k \in Int, t < w, k >= i + 1 PROVE Abandoned(t, k)'
  <2>1. PICK R \in Quorum : \A n \in R : term[n] >= w BY <1>1, <1>11 DEF Elected, TypeOK
  <2>2. \A n \in R : term'[n] > t /\ match'[t][n] < k BY <1>1, <1>2, <1>3, <1>11, <2>1, Members DEF TypeOK, AtTheStart
  <2> QED BY <2>2 DEF Abandoned
<1>12. Complete' BY <1>1, <1>3, <1>5, <1>6, <1>10, <1>11, Stable DEF Complete, TypeOK
<1> QED BY <1>4, <1>5, <1>7, <1>9, <1>12, Stable DEF Inv

Other == Grows /\ Entries' /\ Voters' /\ UNCHANGED <<first, past>>

LEMMA Others == ASSUME Inv, Other PROVE Inv'
<1>1. Led' = Led /\ first' = first /\ \A t, e, i : Inherits(t, e, i)' <=> Inherits(t, e, i) BY DEF Other, Led, Inherits
<1>2. Tree' /\ Complete' BY <1>1, Stable DEF Inv, Other, Tree, Complete
<1>3. \A t \in Led, n \in Node : term[n] >= t => term'[n] >= t BY DEF Inv, Other, Grows, TypeOK
<1>4. Elected' BY <1>1, <1>3, Members DEF Inv, Elected
<1> QED BY <1>2, <1>4, Stable DEF Inv, Other, Grows

LEMMA Induction == ASSUME Inv, [Next]_vars PROVE Inv'
<1> USE DEF Inv, Other, Grows, TypeOK, Entries, Voters, Voted, Led
<1>1. ASSUME NEW a \in Node, NEW c \in Node, NEW t \in Nat, Vote(a, t, c) PROVE Other BY <1>1 DEF Vote, TermRises
<1>2. ASSUME NEW a \in Node, NEW t \in Nat, NEW i \in Int, Acknowledge(a, t, i) PROVE Other
  BY <1>2 DEF Acknowledge, TermRises
<1>3. ASSUME NEW t \in Nat, NEW i \in Int, NEW v, Propose(t, i, v) PROVE Other
  BY <1>3 DEF Propose, HasALeader, IndexIsNew, AppendsAtTheEnd, Exists
<1>4. ASSUME NEW a, NEW i, NEW v, Apply(a, i, v) PROVE Other
  BY <1>4 DEF Apply, IsCommitted, IsTheCommittedValue, HasCommitted
<1>5. CASE UNCHANGED <<term, votes, first, past, match, entries, outcomes>>
  <2>1. Other BY <1>5
  <2> HIDE DEF Inv, Other
  <2> QED BY <2>1, Others
<1> HIDE DEF Inv, Other, Grows, TypeOK, Entries, Voters, Voted, Led
<1> QED BY <1>1, <1>2, <1>3, <1>4, <1>5, Leads, Others DEF Next, Install, Restart, vars, Term, LastTerm, Index

LEMMA LeaderCompleteness ==
  ASSUME Inv, NEW x \in entries, NEW t \in Led, NEW u \in Led, t =< u, Commits(t, x) PROVE Has(u, x.term, x.index)
<1> DEFINE k == IF x.index < first[t] THEN first[t] ELSE x.index
<1>1. k \in Int /\ k >= first[t] /\ (x.term = t => k = x.index) /\ x.term \in Nat /\ x.index \in Int /\ t \in Nat /\ u \in Nat
  BY DEF Inv, TypeOK, Entries
<1>2. PICK Q \in Quorum : \A n \in Q : match[t][n] >= k BY DEF Commits, HoldsAnEntryOfTheTerm
<1> HIDE DEF k
<1>3. ~ Abandoned(t, k) BY <1>1, <1>2, QuorumsMeet DEF Abandoned, Inv, TypeOK
<1>4. t = u \/ Inherits(u, t, k) BY <1>1, <1>3 DEF Inv, Complete
<1> QED BY <1>1, <1>4 DEF Commits, Has, Inv, Tree

THEOREM AlwaysAgreement == Spec => []Agreement
<1>1. Init => Inv BY DEF Init, Inv, TypeOK, Tree, Entries, Voters, Voted, Elected, Complete, Outcomes, Led, AtTheStart, Inherits
<1>2. Inv /\ [Next]_vars => Inv' BY Induction
<1>3. Inv => Agreement
  <2> SUFFICES ASSUME Inv, NEW x \in entries, NEW y \in entries, x.index = y.index, Committed(x), Committed(y)
               PROVE  x.val = y.val
    BY DEF Inv, Agreement, Outcomes, HasCommitted
  <2>1. PICK t, u \in Led : Commits(t, x) /\ Commits(u, y) BY DEF Committed
  <2>2. PICK w \in Led : t =< w /\ u =< w BY DEF Inv, TypeOK
  <2>3. Has(w, x.term, x.index) /\ Has(w, y.term, y.index) BY <2>1, <2>2, LeaderCompleteness
  <2>4. x.term = y.term BY <2>3 DEF Has, Inv, Tree, Entries, TypeOK
  <2> QED BY <2>4 DEF Inv, Entries
<1> QED BY <1>1, <1>2, <1>3, PTL DEF Spec
=============================================================================
