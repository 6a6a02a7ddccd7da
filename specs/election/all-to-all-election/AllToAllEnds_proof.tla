------------------------- MODULE AllToAllEnds_proof -------------------------
(***************************************************************************)
(* Once a node has started, every node learns the leader. Its message      *)
(* wakes all others. Each node then gets the identity of each other one,   *)
(* and decides when it misses none.                                        *)
(***************************************************************************)
EXTENDS AllToAllElection

ASSUME FinitelyManyNodes == IsFiniteSet(Node)
ASSUME IdentitiesAreNumbers == Arrangement \subseteq [Node -> Nat]

\* The identity of q has yet to reach p.
Misses(p, q) == status[q] = "asleep" \/ Elect(id[q]) \in UnderWay(chan, q, p)

Types ==
  /\ id \in [Node -> Nat] /\ largest \in [Node -> Nat] /\ missing \in [Node -> Int] /\ DOMAIN leader = Node
  /\ status \in [Node -> {"asleep", "candidate", "lost", "elected"}]
  /\ DOMAIN chan = {e \in Node \X Node : e[1] # e[2]}

\* A node sends only its identity, once, when it starts.
TellsOnce ==
  \A p \in Node : \A q \in Others(p) : \A m \in UnderWay(chan, q, p) :
    m = Elect(id[q]) /\ chan[<<q, p>>][m] = 1 /\ status[q] # "asleep"

\* A node counts the identities that it misses.
Counts == \A p \in Node : missing[p] = Cardinality({q \in Others(p) : Misses(p, q)})

\* A sleeper misses all of them.
Asleep == \A p \in Node : status[p] = "asleep" => missing[p] = N - 1 /\ \A q \in Others(p) : Misses(p, q)

\* Any other node still misses one, or knows the leader.
Awake == \A p \in Node : status[p] # "asleep" => IF status[p] = "candidate" THEN missing[p] > 0 ELSE leader[p] # NONE

Invariant == Types /\ TellsOnce /\ Counts /\ Asleep /\ Awake

\* Each step wakes a node, or brings it an identity that it has missed.
Terminates_Rank == <<{p \in Node : status[p] = "asleep"}, [p \in Node |-> missing[p]]>>

THEOREM Terminates == FairSpec => EveryoneLearns
=============================================================================
