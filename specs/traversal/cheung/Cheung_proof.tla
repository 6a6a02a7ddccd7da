---------------------------- MODULE Cheung_proof ----------------------------
(***************************************************************************)
(* There is never more than one token, in any graph: at most one node      *)
(* holds it, and none does while it is in transit. A visited node that     *)
(* sends the token straight back moves it from one channel to another in   *)
(* one step.                                                               *)
(*                                                                         *)
(*   synod prove cheung                                                    *)
(***************************************************************************)
EXTENDS Cheung

\* GraphAssumption leaves implicit that edges join nodes.
ASSUME EdgesArePairs == Graph \subseteq SUBSET (Node \X Node)

\* It says this together with connectedness, which the solver cannot use.
LEMMA UndirectedEdges == \A E \in Graph : \A p, q \in Node : <<p, q>> \in E => <<q, p>> \in E
  BY GraphAssumption, EdgesArePairs DEF BothWays

USE UndirectedEdges

Travels(q, p) == Token \in UnderWay(chan, q, p)

\* There is a channel each way between neighbours, and no other.
Channels ==
  \A p \in Node :
    /\ neighbours[p] \subseteq Node
    /\ \A q \in Node : /\ <<p, q>> \in DOMAIN chan <=> q \in neighbours[p]
                       /\ q \in neighbours[p] => p \in neighbours[q]

\* A node that holds the token can return it to its parent.
Parents ==
  \A p \in Node \ {Root} :
    /\ parent[p] \in neighbours[p] \cup {NONE}
    /\ status[p] = "holding" => parent[p] # NONE

\* There is no token before the root starts.
NoTokenAtFirst ==
  parent[Root] = NONE => \A p, q \in Node : status[p] # "holding" /\ ~ Travels(q, p)

\* The token is on at most one channel, once, and then no node holds it.
OneInTransit ==
  \A p, q \in Node : Travels(q, p) =>
    /\ chan[<<q, p>>][Token] = 1
    /\ \A r \in Node : status[r] # "holding"
    /\ \A r, s \in Node : Travels(s, r) => r = p /\ s = q

OnlyTokens == \A p, q \in Node : UnderWay(chan, q, p) \subseteq {Token}

Invariant ==
  /\ Channels
  /\ OnlyTokens
  /\ Parents
  /\ NoTokenAtFirst
  /\ OneInTransit
  /\ OneHolder

THEOREM Spec => []OneHolder
THEOREM Spec => []OneInTransit
=============================================================================
