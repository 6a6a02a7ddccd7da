---------------------- MODULE MCGeneralizedMutexCount ----------------------
(***************************************************************************)
(* How many messages it takes, by the structure: two counters that no      *)
(* action asks for.  Whoever enters sends a request to each process that   *)
(* it asks, gets a grant from each, and sends a release to each that it    *)
(* informs: 2(N-1) messages with the structure of Ricart and Agrawala,     *)
(* 3(K-1) with Maekawa's.  Where a lock is taken back from somebody who    *)
(* waits, it costs up to three more: an inquiry, the yield, and another    *)
(* grant to whoever gave it back.  A request makes no more than one        *)
(* arbiter inquire, and that once.                                         *)
(***************************************************************************)
EXTENDS MCGeneralizedMutex

VARIABLES
  asked,    \* how many requests have been sent to others
  due,      \* what all entries that were asked for cost, if no lock is taken back
  sent      \* how many messages have been sent

UnderWayNow(c) ==
  LET RECURSIVE Sum(_)
      Sum(E) == IF E = {} THEN 0 ELSE LET e == CHOOSE x \in E : TRUE IN Len(c[e]) + Sum(E \ {e})
  IN  Sum(DOMAIN c)

CountingInit == Init /\ asked = 0 /\ due = 0 /\ sent = 0

\* What is under way afterwards and was not there before was sent, and besides as many
\* as were received.
CountingNext ==
  \/ \E p, q \in Process : \E m \in Arriving(chan, q, p) :
       /\ Receive(p, q, m)
       /\ sent' = sent + UnderWayNow(chan') - UnderWayNow(chan) + 1
       /\ UNCHANGED <<asked, due>>
  \/ \E p \in Process :
       /\ \/ /\ \E n \in Nat : Request(p, n)
             /\ asked' = asked + Cardinality(requests[p]) - 1
             /\ due'   = due + 2 * (Cardinality(requests[p]) - 1) + Cardinality(informs[p]) - 1
          \/ (\E q \in inquiries[p] : Yield(p, q)) /\ UNCHANGED <<asked, due>>
          \/ (YieldOwn(p) \/ Enter(p) \/ Exit(p)) /\ UNCHANGED <<asked, due>>
       /\ sent' = sent + UnderWayNow(chan') - UnderWayNow(chan)

CountingSpec == CountingInit /\ [][CountingNext]_<<vars, asked, due, sent>>

AtRest == (\A p \in Process : mode[p] = "idle") /\ UnderWayNow(chan) = 0

\* What the structure says is the least that entries cost,
NotLess == AtRest => sent >= due

\* and no entry costs more than three messages more for each process that it asks.
ThreeMoreAtMost == sent =< due + 3 * asked

\* Where nobody but the process itself is informed there is no lock to take back from
\* another, and the least is the price.
PermissionsCostNoMore ==
  AtRest /\ (\A p \in Process : informs[p] = {p}) => sent = due

\* synod: accept dead-branch ReceiveRequest `Sent(c, p, noted[p].process, [type |-> "Inquire"])`: the quick models of the message counts do not reach it
=============================================================================
