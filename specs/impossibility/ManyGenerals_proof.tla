------------------------- MODULE ManyGenerals_proof -------------------------
(***************************************************************************)
(* With oral messages, N generals cannot tolerate F traitors if 3 =< N =<  *)
(* 3F, whatever their deterministic algorithm and however many rounds it   *)
(* takes.                                                                  *)
(*                                                                         *)
(*   synod prove specs/impossibility/ManyGenerals_proof.tla                *)
(*                                                                         *)
(* The source and the system model are those of ThreeGenerals_proof, with  *)
(* N - 1 lieutenants. The traitors may act together.                       *)
(*                                                                         *)
(* THE IDEA. Divide the generals into three teams of at most F, and let    *)
(* each of three generals simulate one team. One traitor among the three   *)
(* amounts to at most F among the N. So an algorithm for N generals would  *)
(* give one for three, and there is none.                                  *)
(*                                                                         *)
(* FourGenerals_proof shows that the demands can be met if N = 3F + 1 = 4. *)
(***************************************************************************)
EXTENDS Integers, FiniteSetTheorems, NaturalsInduction

CONSTANTS
  N, F,           \* the number of generals, and the greatest number of traitors
  Commander(_),   \* Commander(v): the first state of the commander with order v
  Lieutenant(_),  \* Lieutenant(p): the first state of lieutenant p
  Say(_, _),      \* Say(s, q): what a general in state s sends to general q
  Step(_, _),     \* Step(s, heard): its next state, if it hears heard[q] from each general q
  Output(_)       \* Output(s): the decision in state s; not an order if there is none

Order == {"attack", "retreat"}

\* General 0 is the commander.
General  == 0..(N - 1)
Traitors == {T \in SUBSET General : Cardinality(T) =< F}

LoyalLieutenants(T) == General \ (T \cup {0})

Start(p, order) == IF p = 0 THEN Commander(order) ELSE Lieutenant(p)

\* What p hears if the generals are in the states s, and each traitor q in T tells it lies[q].
Heard(s, p, T, lies) == [q \in General |-> IF q \in T THEN lies[q] ELSE Say(s[q], p)]

\* run[n][p] is the state of general p after n rounds. The generals outside T follow the algorithm.
IsRun(run, T, order) ==
  \A p \in General \ T :
    /\ run[0][p] = Start(p, order)
    /\ \A n \in Nat : \E lies : run[n + 1][p] = Step(run[n][p], Heard(run[n], p, T, lies))

Decides(run, p, v) == \E n \in Nat : Output(run[n][p]) = v

\* Each loyal lieutenant decides.
Termination ==
  \A run : \A T \in Traitors, order \in Order : IsRun(run, T, order) =>
    \A p \in LoyalLieutenants(T) : \E v \in Order : Decides(run, p, v)

\* The paper's IC1: two loyal lieutenants do not decide differently.
Agreement ==
  \A run : \A T \in Traitors, order \in Order : IsRun(run, T, order) =>
    \A p, q \in LoyalLieutenants(T), v, w \in Order : p # q /\ Decides(run, p, v) /\ Decides(run, q, w) => v = w

\* IC2: if the commander is loyal, a loyal lieutenant decides nothing but its order.
Validity ==
  \A run : \A T \in Traitors, order \in Order : IsRun(run, T, order) /\ 0 \notin T =>
    \A p \in LoyalLieutenants(T), v \in Order : Decides(run, p, v) => v = order

-----------------------------------------------------------------------------
(***************************************************************************)
(* THE ALGORITHM FOR THREE. Simulator g keeps the state s.of[p] of each    *)
(* general p of team g; its other entries are never read. It sends its     *)
(* whole state, from which the others compute what its team says. It       *)
(* decides as general g does.                                              *)
(***************************************************************************)
Team(p)    == p % 3
Members(g) == {p \in General : Team(p) = g}

TeamStart(g, order) == [team |-> g, of |-> [p \in General |-> Start(p, order)]]

\* What p hears if its simulator has the state s, and receives x from the left and y from the right.
Told(s, x, y, p) ==
  LET Simulator(q) == IF Team(q) = s.team THEN s ELSE IF Team(q) = (s.team + 2) % 3 THEN x ELSE y
  IN  [q \in General |-> Say(Simulator(q).of[q], p)]

TeamCommander(v)  == TeamStart(0, v)
TeamLieutenant(g) == TeamStart(g, "unknown")
TeamSay(s, g)     == s
TeamStep(s, x, y) == [team |-> s.team, of |-> [p \in General |-> Step(s.of[p], Told(s, x, y, p))]]
TeamOutput(s)     == Output(s.of[s.team])

Three == INSTANCE ThreeGenerals_proof WITH
           Commander <- TeamCommander, Lieutenant <- TeamLieutenant, Say <- TeamSay, Step <- TeamStep,
           Output <- TeamOutput

\* The run of the N generals that a run of the three simulates.
Simulated(run) == [n \in Nat |-> [p \in General |-> run[n][Team(p)].of[p]]]

USE DEF General, Three!General

\* A whole team may be traitors. Only this needs N =< 3F.
LEMMA TeamsAreSmall == ASSUME N \in Nat, F \in Nat, N =< 3 * F, NEW g \in Three!General PROVE Members(g) \in Traitors
<1> DEFINE Places == {3 * k + g : k \in 0..(F - 1)}
<1>1. IsFiniteSet(0..(F - 1)) /\ Cardinality(0..(F - 1)) = F
  BY FS_Interval
<1>2. IsFiniteSet(Places) /\ Cardinality(Places) =< Cardinality(0..(F - 1))
  BY <1>1, FS_Image
<1>3. Members(g) \in SUBSET Places
  BY \A p \in Members(g) : p \div 3 \in 0..(F - 1) /\ p = 3 * (p \div 3) + g DEF Members, Team
<1> HIDE DEF Places
<1> QED
  BY <1>1, <1>2, <1>3, FS_Subset, FS_CardinalityType DEF Traitors, Members

\* A loyal simulator remembers which team it stands for.
LEMMA TeamsStay ==
  ASSUME NEW run, NEW t, NEW order, Three!IsRun(run, t, order), NEW g \in Three!General \ {t}
  PROVE  \A n \in Nat : run[n][g].team = g
<1> DEFINE P(n) == run[n][g].team = g
<1>1. P(0) /\ \A n \in Nat : P(n) => P(n + 1)
  BY DEF Three!IsRun, Three!NextState, TeamCommander, TeamLieutenant, TeamStart, TeamStep
<1> QED
  BY <1>1, NatInduction

\* Whatever the traitor t sends, its team could have said what the others compute from it.
LEMMA Simulation ==
  ASSUME N \in Nat, NEW run, NEW t, NEW order, Three!IsRun(run, t, order)
  PROVE  IsRun(Simulated(run), Members(t), order)
<1> DEFINE big == Simulated(run)
<1>1. ASSUME NEW p \in General \ Members(t) PROVE big[0][p] = Start(p, order)
  BY Team(p) \in Three!General \ {t}
  DEF Three!IsRun, Simulated, Members, Team, TeamCommander, TeamLieutenant, TeamStart, Start
<1>2. ASSUME NEW p \in General \ Members(t), NEW n \in Nat
      PROVE  \E lies : big[n + 1][p] = Step(big[n][p], Heard(big[n], p, Members(t), lies))
  <2>1. PICK g \in Three!General \ {t} : g = Team(p)
    BY DEF Members, Team
  <2>2. PICK x, y : /\ run[n + 1][g] = TeamStep(run[n][g], x, y)
                    /\ Three!Left(g) # t => x = run[n][Three!Left(g)]
                    /\ Three!Right(g) # t => y = run[n][Three!Right(g)]
    BY DEF Three!IsRun, Three!NextState, TeamSay
  <2> DEFINE told == Told(run[n][g], x, y, p)
  <2>3. run[n][g].team = g /\ \A q \in General : Team(q) \in Three!General
    BY TeamsStay DEF Team
  <2>4. Heard(big[n], p, Members(t), told) = told
    BY <2>2, <2>3 DEF Heard, Told, Simulated, Members, Three!Left, Three!Right
  <2>5. big[n + 1][p] = Step(big[n][p], told)
    BY <2>1, <2>2 DEF Simulated, TeamStep
  <2> QED
    BY <2>4, <2>5
<1> QED
  BY <1>1, <1>2 DEF IsRun

\* Generals 1 and 2 exist, and decide what their simulators decide. Only this needs 3 =< N.
LEMMA SameDecisions ==
  ASSUME N \in Nat, 3 =< N, NEW run, NEW t, NEW order, Three!IsRun(run, t, order), NEW g \in {1, 2} \ {t}
  PROVE  g \in LoyalLieutenants(Members(t)) /\ \A v : Three!Decides(run, g, v) <=> Decides(Simulated(run), g, v)
<1>1. g \in General /\ Team(g) = g /\ \A n \in Nat : run[n][g].team = g
  BY TeamsStay DEF Team
<1> QED
  BY <1>1 DEF LoyalLieutenants, Members, Three!Decides, Decides, Simulated, TeamOutput

THEOREM Impossible ==
  ASSUME N \in Nat, F \in Nat, 3 =< N /\ N =< 3 * F
  PROVE  ~ (Agreement /\ Validity /\ Termination)
<1>1. /\ Three!Order = Order /\ (\A t \in {1, 2} : 0 \notin Members(t))
      /\ \A t \in Three!General : Members(t) \in Traitors
  BY TeamsAreSmall DEF Three!Order, Order, Members, Team
<1>2. Agreement => Three!Agreement
  BY <1>1, Simulation, SameDecisions DEF Agreement, Three!Agreement
<1>3. Validity => Three!Validity
  BY <1>1, Simulation, SameDecisions DEF Validity, Three!Validity
<1>4. Termination => Three!Termination
  BY <1>1, Simulation, SameDecisions DEF Termination, Three!Termination
<1> QED
  BY <1>2, <1>3, <1>4, Three!Impossible
=============================================================================
