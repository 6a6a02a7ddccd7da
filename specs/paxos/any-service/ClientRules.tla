----------------------------- MODULE ClientRules -----------------------------
(***************************************************************************)
(* What the clients of a replicated state machine may see, whatever its    *)
(* protocol: only requested commands run, each once and all in one order;  *)
(* an acknowledged command is never lost; and no read is stale.            *)
(*                                                                         *)
(* THE IDEA.  The nodes say what they execute, so the order need not be    *)
(* searched for, and a state is named by the number of its commands.  If   *)
(* each result is the one of that state, the service is linearizable.  The *)
(* results themselves are not checked.                                     *)
(*                                                                         *)
(* AnyService is this module alone.  Its names differ from those of a      *)
(* protocol's rules, so that a module can extend it, as PaxosWithClients   *)
(* does.  The comment of a rule is the message when it fails.              *)
(***************************************************************************)
EXTENDS Integers, TLC

\* All nodes.  If one does not vote, also list it in the protocol's constant Learner.
CONSTANT Node

\* A trace may set this to TRUE, if a command that is sent again may run again.
AtLeastOnce == FALSE

\* Log all commands with one type, such as strings, and different requests as
\* different commands.  A no-op is no command.
Command == Any

\* Log the ids of all reads with one type, such as integers.
ReadId == Any

\* Log a state as the number of commands that it holds, without no-ops and reads.
Count == Nat

VARIABLES
  requested,   \* all commands that clients have sent
  order,       \* the commands that any node has executed, each with its place
  newest,      \* the last of these places
  executed,    \* how many commands a node's state machine holds
  seen,        \* the newest state that any client has been told of
  reads        \* all reads, each with the value of seen when it began

clientVars == <<requested, order, newest, executed, seen, reads>>

ClientInit ==
  /\ requested = {}
  /\ order     = {}
  /\ newest    = 0
  /\ executed  = [a \in Node |-> 0]
  /\ seen      = 0
  /\ reads     = {}

Newer(m, n) == IF m > n THEN m ELSE n

FirstPlace(c) ==
  LET own == {x \in order : x.command = c}
  IN  (CHOOSE x \in own : \A y \in own : x.place =< y.place).place

-----------------------------------------------------------------------------
\* A client sends the command c.  It may repeat that.
Request(c) ==
  /\ requested' = requested \cup {c}
  /\ UNCHANGED <<order, newest, executed, seen, reads>>

\* A node must execute only what a client has requested.  Log Request before
\* the command is submitted, and no Execute for a no-op or a read.
WasRequested(c) == c \in requested

\* A command must run once, even if it is sent or chosen again.  If yours may run
\* again, set the constant AtLeastOnce to true.  After a restart, log Load.
RunsOnce(a, c) ==
  ~ AtLeastOnce => \A x \in order : x.command = c => x.place > executed[a]

\* All nodes must execute the same commands in one order, and lose or skip none.
\* After a restart or a snapshot, log Load.
InOneOrder(a, c) == \A x \in order : x.place = executed[a] + 1 => x.command = c

\* The state machine of node a executes its next command.
Execute(a, c) ==
  /\ WasRequested(c)
  /\ RunsOnce(a, c)
  /\ InOneOrder(a, c)
  /\ order'    = order \cup {[command |-> c, place |-> executed[a] + 1]}
  /\ newest'   = Newer(newest, executed[a] + 1)
  /\ executed' = [executed EXCEPT ![a] = @ + 1]
  /\ UNCHANGED <<requested, seen, reads>>

\* A command must not be acknowledged before some node has executed it.  If yours
\* is acknowledged as soon as it is committed, log Execute at that point.
WasExecuted(c) == \E x \in order : x.command = c

\* A client is told that c has succeeded.  A refusal or a time-out is no step.
Reply(c) ==
  /\ WasExecuted(c)
  /\ seen' = Newer(seen, FirstPlace(c))
  /\ UNCHANGED <<requested, order, newest, executed, reads>>

\* A state must hold only commands that have been executed.  Count neither
\* no-ops nor reads.
StateExists(n) == n =< newest

\* After a restart, or from a snapshot, the state machine of a holds n commands.
Load(a, n) ==
  /\ StateExists(n)
  /\ executed' = [executed EXCEPT ![a] = n]
  /\ UNCHANGED <<requested, order, newest, seen, reads>>

-----------------------------------------------------------------------------
\* A client begins the read r.  If it begins r again, the later start counts.
BeginRead(r) ==
  /\ reads' = reads \cup {[read |-> r, least |-> seen]}
  /\ UNCHANGED <<requested, order, newest, executed, seen>>

\* A read must begin before it ends.  Log BeginRead with the same id.
ReadHasBegun(r) == \E x \in reads : x.read = r

\* A read must see all that was acknowledged, or was read, before it began.
ReadIsFresh(r, n) == \A x \in reads : x.read = r => x.least =< n

\* The read r returns the state with n commands.
EndRead(r, n) ==
  /\ ReadHasBegun(r)
  /\ StateExists(n)
  /\ ReadIsFresh(r, n)
  /\ seen' = Newer(seen, n)
  /\ UNCHANGED <<requested, order, newest, executed, reads>>

-----------------------------------------------------------------------------
ClientNext ==
  \/ \E c \in Command : Request(c)
  \/ \E a \in Node, c \in Command : Execute(a, c)
  \/ \E c \in Command : Reply(c)
  \/ \E a \in Node, n \in Count : Load(a, n)
  \/ \E r \in ReadId : BeginRead(r)
  \/ \E r \in ReadId, n \in Count : EndRead(r, n)
=============================================================================
