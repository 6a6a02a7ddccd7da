---------------------------- MODULE LamportMutex ----------------------------
(***************************************************************************)
(* Mutual exclusion by a queue that everybody keeps: the first distributed *)
(* algorithm, and the example for which logical clocks were invented.      *)
(*                                                                         *)
(* Source: Leslie Lamport, Time, Clocks, and the Ordering of Events in a   *)
(* Distributed System, Communications of the ACM 21(7), July 1978.  The    *)
(* five rules of its algorithm are named below as R1 to R5, its two rules  *)
(* for clocks as IR1 and IR2.                                              *)
(*                                                                         *)
(* WHAT IT ACHIEVES.  No two processes are in the critical section at a    *)
(* time.  They enter in the order of their requests: one that was made     *)
(* before another, in the sense of the paper's happened-before, is granted *)
(* first.  Whoever wants to enter does so some day, provided that whoever  *)
(* is inside leaves.  Each entry costs exactly 3(N-1) messages, and from   *)
(* the exit of one process to the entry of the next it takes one message.  *)
(*                                                                         *)
(* THE IDEA.  Every process keeps a copy of one queue: all requests that   *)
(* wait, ordered by their times.  A copy may lag behind, so that to be     *)
(* first in one's own copy is not enough.  But messages keep their order:  *)
(* once p has heard something from q that was sent later than p's own      *)
(* request, no earlier request of q is still on the way.  When p has heard *)
(* something later from everybody its copy holds all requests that could   *)
(* go before its own; and if its own is the first of them, p enters.       *)
(*                                                                         *)
(* SYSTEM MODEL.  Processes are asynchronous and do not fail.  Every       *)
(* message arrives once, after any time, and those from one process to     *)
(* another arrive in the order in which they were sent.                    *)
(*                                                                         *)
(* WHAT DIFFERS FROM THE SOURCE, AND WHY                                   *)
(*  - The paper does not say how p knows that it has heard something later *)
(*    from q.  Here p notes the senders of such messages in `later'.       *)
(*  - IR1 makes the clock tick between any two events.  Here it ticks when *)
(*    a process asks or receives.  An exit has the time of the event       *)
(*    before it, which is enough: the next request ticks.                  *)
(*  - The paper lets a process leave out an acknowledgement if it has sent *)
(*    something later already.  Here it never does, so that an entry costs *)
(*    what is always said of it, 3(N-1).                                   *)
(*                                                                         *)
(* WHAT GOES WRONG IN RETELLINGS                                           *)
(*  - "Enter when everybody has replied" leaves out that one's own request *)
(*    must be the first of the queue.  Everybody replies at once, so two   *)
(*    enter together: sibling entersOnRepliesAlone.                        *)
(*  - "Enter when one's own request is the first of the queue" leaves out  *)
(*    the other half: sibling entersWithoutHearing.                        *)
(*  - Replies are often taught without times.  That is right only if       *)
(*    nothing but replies is counted.  If a later request counts as well,  *)
(*    as in the paper, a process may enter before all have replied, and    *)
(*    the late reply would then count for its next request: sibling        *)
(*    countsOldReplies.                                                    *)
(*  - That messages keep their order is easily overlooked: a reply that    *)
(*    overtakes a request says what is not true yet, MCLamportMutexNoOrder.*)
(***************************************************************************)
EXTENDS Integers, FiniteSets, FifoNetwork, CriticalSection, Claims

N == Cardinality(Process)

ASSUME ProcessAssumption == IsFiniteSet(Process) /\ Process # {}

ASSUME RankAssumption ==
  /\ Rank \in [Process -> 0..(N-1)]
  /\ \A p, q \in Process : Rank[p] = Rank[q] => p = q

\* The times under which a process may ask; a finite model has fewer.
RequestTime == Nat

Message ==
  [type : {"Request",    \* I want to enter
           "Reply",      \* I know that you want to
           "Release"},   \* I have been inside
   time : Nat]           \* the sender's clock; for a Request, the request's place in the queue

\* mode is CriticalSection's: idle, requesting or critical.
VARIABLES
  clock,    \* the time at p, which is never behind a message that p has received
  queue,    \* the requests of which p knows that they wait or are inside, p's own included
  later,    \* while p waits, the processes from which it has heard something later
            \*   than its own request; otherwise what is left of that
  chan      \* the network: the messages under way over each edge, in their order

vars == <<mode, clock, queue, later, chan>>

TypeOK ==
  /\ mode  \in [Process -> Modes]
  /\ \A p \in Process :
       /\ clock[p] \in Nat
       /\ queue[p] \subseteq {Claim(t, q) : t \in 0..clock[p], q \in Process}
       /\ later[p] \subseteq Others(p)
  /\ \A p, q \in Process : UnderWay(chan, p, q) \subseteq Message

\* Nobody wants to enter, and nothing was ever sent.
Init ==
  /\ mode  = [p \in Process |-> "idle"]
  /\ clock = [p \in Process |-> 0]
  /\ queue = [p \in Process |-> {}]
  /\ later = [p \in Process |-> {}]
  /\ chan  = NoMessages({<<p, q>> \in Process \X Process : p # q})

\* The requests of q in the queue of p: one at the most.
RequestsOf(q, p) == {r \in queue[p] : r.process = q}

\* m, from q, was sent later than p's request, for which p still waits.
IsLater(p, q, m) ==
  mode[p] = "requesting" /\ \A r \in RequestsOf(p, p) : Precedes(r, Claim(m.time, q))

\* p hears m from q: its clock goes past the time of m (IR2), and p notes that it has
\* heard from q if m is later than what p has asked for.
Hear(p, q, m) ==
  /\ clock' = [clock EXCEPT ![p] = Max(@, m.time + 1)]
  /\ later' = [later EXCEPT ![p] = IF IsLater(p, q, m) THEN @ \cup {q} ELSE @]

-----------------------------------------------------------------------------
(***************************************************************************)
(* THE ACTIONS                                                             *)
(***************************************************************************)
\* R1.  An idle process p may want to enter at any time.  Its clock ticks (IR1), and
\* under that time t it puts its request into its queue and tells all others.
Request(p, t) ==
  /\ mode[p] = "idle"
  /\ t = clock[p] + 1
  /\ mode'  = [mode EXCEPT ![p] = "requesting"]
  /\ clock' = [clock EXCEPT ![p] = t]
  /\ queue' = [queue EXCEPT ![p] = @ \cup {Claim(t, p)}]
  /\ later' = [later EXCEPT ![p] = {}]
  /\ chan'  = SentToAll(chan, p, Others(p), [type |-> "Request", time |-> t])

\* R2.  p puts the request of q into its queue, and lets q know, with its new time.
ReceiveRequest(p, q, m) ==
  /\ m.type = "Request"
  /\ Hear(p, q, m)
  /\ queue' = [queue EXCEPT ![p] = @ \cup {Claim(m.time, q)}]
  /\ chan'  = Sent(Received(chan, q, p, m), p, q, [type |-> "Reply", time |-> clock'[p]])
  /\ UNCHANGED mode

\* q knows of p's request.
ReceiveReply(p, q, m) ==
  /\ m.type = "Reply"
  /\ Hear(p, q, m)
  /\ chan' = Received(chan, q, p, m)
  /\ UNCHANGED <<mode, queue>>

\* R4.  q has been inside: p takes its request out of the queue.
ReceiveRelease(p, q, m) ==
  /\ m.type = "Release"
  /\ Hear(p, q, m)
  /\ queue' = [queue EXCEPT ![p] = @ \ RequestsOf(q, p)]
  /\ chan'  = Received(chan, q, p, m)
  /\ UNCHANGED mode

\* R5.  p enters when its own request is the first of the whole queue and it has heard
\* something later from everybody else.
Enter(p) ==
  /\ mode[p] = "requesting"
  /\ later[p] = Others(p)
  /\ \A r \in queue[p] : r.process # p => \A own \in RequestsOf(p, p) : Precedes(own, r)
  /\ mode' = [mode EXCEPT ![p] = "critical"]
  /\ UNCHANGED <<clock, queue, later, chan>>

\* R3.  When p leaves it takes its request out of the queue and tells all others.
Exit(p) ==
  /\ mode[p] = "critical"
  /\ mode'  = [mode EXCEPT ![p] = "idle"]
  /\ queue' = [queue EXCEPT ![p] = @ \ RequestsOf(p, p)]
  /\ chan'  = SentToAll(chan, p, Others(p), [type |-> "Release", time |-> clock[p]])
  /\ UNCHANGED <<clock, later>>

Next ==
  \E p \in Process :
    \/ \E t \in RequestTime : Request(p, t)
    \/ \E q \in Process : \E m \in Arriving(chan, q, p) :
         ReceiveRequest(p, q, m) \/ ReceiveReply(p, q, m) \/ ReceiveRelease(p, q, m)
    \/ Enter(p)
    \/ Exit(p)

(***************************************************************************)
(* Weak fairness of everything but Request: the first message over each    *)
(* edge arrives, whoever may enter does, and nobody stays inside for ever. *)
(* Nobody has to want to enter.                                            *)
(***************************************************************************)
Fairness ==
  \A p \in Process :
    /\ \A q \in Others(p) :
         WF_vars(\E m \in Arriving(chan, q, p) :
           ReceiveRequest(p, q, m) \/ ReceiveReply(p, q, m) \/ ReceiveRelease(p, q, m))
    /\ WF_vars(Enter(p))
    /\ WF_vars(Exit(p))

Spec == Init /\ [][Next]_vars
FairSpec == Spec /\ Fairness

-----------------------------------------------------------------------------
(***************************************************************************)
(* WHAT THE ALGORITHM IS FOR                                               *)
(***************************************************************************)
\* MutualExclusion and StarvationFreedom are CriticalSection's.

\* Whoever enters goes before all who wait, and not only at home: it is the paper's
\* second demand, that requests are granted in the order in which they are made.
GrantedInOrder ==
  [][\A p, q \in Process :
       /\ mode[p] = "requesting" /\ mode'[p] = "critical"
       /\ p # q /\ mode[q] = "requesting"
       => \A a \in RequestsOf(p, p), b \in RequestsOf(q, q) : Precedes(a, b)]_vars

-----------------------------------------------------------------------------
(***************************************************************************)
(* WHY IT WORKS                                                            *)
(***************************************************************************)
\* A process has one request in its own queue while it wants something, else none.
OwnRequest ==
  \A p \in Process : Cardinality(RequestsOf(p, p)) = IF mode[p] = "idle" THEN 0 ELSE 1

\* If p has heard something later from q, p's queue holds q's request, or it goes after
\* p's.  So of two who are inside each would have known of the other's request, and one
\* of the two goes after the other.
NothingEarlierOnTheWay ==
  \A p, q \in Process :
    mode[p] # "idle" /\ q \in later[p] =>
      \A a \in RequestsOf(p, p), b \in RequestsOf(q, q) : b \in queue[p] \/ Precedes(a, b)

\* How much can be under way from one process to another: a request that the other has
\* not received, a reply, the release, and the next request.  This holds only in the
\* small models: with request times up to 7, a second reply makes it five.
AtMostFourUnderWay == \A e \in DOMAIN chan : Len(chan[e]) =< 4

\* Three would be enough if only replies counted.
AtMostThreeUnderWay == \A e \in DOMAIN chan : Len(chan[e]) =< 3
=============================================================================

What was checked, with TLC 2.18, one worker.  Counts are distinct states.

  MCLamportMutex           three processes ask once each, all invariants: 7,922 states,
                           depth 28.
  MCLamportMutexTwo        two processes ask again and again, under times up to 6: 629.
  MCLamportMutexAgain      three processes ask again, under times up to 4: 197,992 (deep).
  MCLamportMutexFair       StarvationFreedom, two processes: 629.
  MCLamportMutexFairThree  the same, three processes that ask once: 7,922 (deep).
  MCLamportMutexCount      3(N-1) messages for an entry, two processes: 297.
  MCLamportMutexOnlyReplies  at most three messages under way over an edge if only
                           replies count: 273.
  MCLamportMutexNoOrder, MCLamportMutexThreeUnderWay, MCLamportMutexUnfair and the models
  of MCLamportMutexBroken fail as they must; countsOldReplies needs three processes and
  28 steps, and more than a million states (deep).

That an entry costs 3(N-1) messages, that requests are granted in their order, and that
the next enters one message after an exit, was also seen in simulated runs of up to nine
processes.
