---------------------------- MODULE MCAnyService ----------------------------
(***************************************************************************)
(* Finite models of ClientRules.  The rules count commands; the invariants *)
(* speak of the commands themselves, which history variables record.       *)
(* Each rule has a mutant that lacks it, in siblings.json.                 *)
(***************************************************************************)
EXTENDS AnyService

CONSTANTS n1, n2, c1, c2, r1, r2

MCNode    == {n1, n2}
MCCommand == {c1, c2}
MCReadId  == {r1, r2}
MCCount   == 0..2

MCSymmetry == Permutations(Node) \cup Permutations(Command) \cup Permutations(ReadId)

VARIABLES
  told,     \* the commands that were acknowledged or read
  owed,     \* for each read that has begun, what was told then
  missed    \* the commands that some read owed and did not return

history == <<told, owed, missed>>

CommandsUpTo(n) == {x.command : x \in {y \in order : y.place =< n}}

\* A read without a start takes no time.
Owed(r) == IF r \in DOMAIN owed THEN owed[r] ELSE told

MCInit == Init /\ told = {} /\ owed = <<>> /\ missed = {}

MCNext ==
  \/ \E c \in Command : Request(c) /\ UNCHANGED history
  \/ \E a \in Node, c \in Command : Execute(a, c) /\ UNCHANGED history
  \/ \E c \in Command : Reply(c) /\ told' = told \cup {c} /\ UNCHANGED <<owed, missed>>
  \/ \E a \in Node, n \in Count : Load(a, n) /\ UNCHANGED history
  \/ \E r \in ReadId : BeginRead(r) /\ owed' = (r :> told) @@ owed /\ UNCHANGED <<told, missed>>
  \/ \E r \in ReadId, n \in Count :
       /\ EndRead(r, n)
       /\ told'   = told \cup CommandsUpTo(n)
       /\ missed' = missed \cup (Owed(r) \ CommandsUpTo(n))
       /\ UNCHANGED owed

MCSpec == MCInit /\ [][MCNext]_<<clientVars, history>>

OnlyRequested == CommandsUpTo(newest) \subseteq requested
NoneTwice     == \A x, y \in order : x.command = y.command => x.place = y.place
OneOrder      == \A x, y \in order : x.place = y.place => x.command = y.command
NoGap         == \A a \in Node : \A n \in 1..executed[a] : \E x \in order : x.place = n
NoneLost      == told \subseteq CommandsUpTo(seen)
NoStaleRead   == missed = {}

-----------------------------------------------------------------------------
\* What takes the place of a rule in the mutants.

inventsACommand_WasRequested(c) == TRUE
runsACommandTwice_RunsOnce(a, c) == TRUE
runsInAnotherOrder_InOneOrder(a, c) == TRUE
repliesEarly_WasExecuted(c) == TRUE
repliesEarly_FirstPlace(c) == newest
loadsAStateAhead_StateExists(n) == TRUE
answersNoRead_ReadHasBegun(r) == TRUE
readsAnOldState_ReadIsFresh(r, n) == TRUE
=============================================================================
