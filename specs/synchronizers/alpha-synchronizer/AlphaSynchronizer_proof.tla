---------------------- MODULE AlphaSynchronizer_proof -----------------------
(***************************************************************************)
(* No payload arrives after its receiver has left the pulse in which it    *)
(* was sent, and neighbours are at most one pulse apart. This holds in any *)
(* graph.                                                                  *)
(*                                                                         *)
(*   synod prove alpha-synchronizer                                        *)
(*                                                                         *)
(* A node begins pulse r + 1 only when it knows that each neighbour is     *)
(* safe in pulse r. A node is safe only when all of its payloads are       *)
(* acknowledged, and so received.                                          *)
(***************************************************************************)
EXTENDS AlphaSynchronizer

\* GraphAssumption says this, together with connectedness, which the solver cannot use.
LEMMA UndirectedEdges ==
  /\ Graph \subseteq SUBSET (Node \X Node)
  /\ \A E \in Graph : \A p, q \in Node : <<p, q>> \in E => p # q /\ <<q, p>> \in E
  BY GraphAssumption DEF BothWays

USE UndirectedEdges

\* CanSay counts the payloads of a pulse, which means nothing if there are infinitely many.
\* For a finite set it says that there is at most one for each node.  FiniteSpec is Spec
\* with only finite sets.
IsFinite(said) ==
  /\ IsFiniteSet(said) /\ IsFiniteSet(NodesOf(said))
  /\ \A s, t \in said : s.node = t.node => s = t

FiniteNext ==
  \E p \in Node :
    \/ \E r \in Nat, said \in SUBSET Saying : IsFinite(said) /\ BeginPulse(p, r, said)
    \/ TellSafe(p)
    \/ \E q \in neighbours[p] : \E m \in Arriving(chan, q, p) :
         ReceivePayload(p, q, m) \/ ReceiveAck(p, q, m) \/ ReceiveSafe(p, q, m)

FiniteSpec == Init /\ [][FiniteNext]_vars

\* There is a channel each way between neighbours.
Channels ==
  \A p \in Node :
    /\ DOMAIN known[p] = neighbours[p]
    /\ \A q \in neighbours[p] : q \in Node \ {p} /\ p \in neighbours[q] /\ <<p, q>> \in DOMAIN chan

\* The last pulse in which q was safe.
LastSafe(q) == IF safe[q] THEN pulse[q] ELSE pulse[q] - 1

\* What p knows or is about to learn of q's safety is true.
ReportsAreTrue ==
  \A p \in Node : \A q \in neighbours[p] :
    /\ known[p][q] =< LastSafe(q)
    /\ \A m \in UnderWay(chan, q, p) : m.type = "Safe" => m.pulse =< LastSafe(q)

WaitsForNeighbours == \A p \in Node : \A q \in neighbours[p] : pulse[p] =< known[p][q] + 1

SafeAwaitsNothing == \A p \in Node : safe[p] => awaiting[p] = {}

\* While q awaits p, at most one message about that is in transit: a payload or its Ack.
PayloadsAreAwaited ==
  \A q \in Node : \A p \in neighbours[q] : \A m \in UnderWay(chan, q, p) :
    m.type = "Payload" =>
      /\ m.pulse = pulse[q] /\ p \in awaiting[q]
      /\ chan[<<q, p>>][m] = 1
      /\ \A k \in UnderWay(chan, q, p) : k.type = "Payload" => k = m
      /\ Ack \notin UnderWay(chan, p, q)

AcksAreAwaited ==
  \A q \in Node : \A p \in neighbours[q] :
    Ack \in UnderWay(chan, p, q) => p \in awaiting[q] /\ chan[<<p, q>>][Ack] = 1

Invariant ==
  /\ Channels
  /\ ReportsAreTrue
  /\ WaitsForNeighbours
  /\ SafeAwaitsNothing
  /\ AcksAreAwaited
  /\ PayloadsAreAwaited

THEOREM FiniteSpec => []OneAhead
THEOREM FiniteSpec => []NothingIsLate
=============================================================================
