------------------------- MODULE AwerbuchDfs_proof --------------------------
(***************************************************************************)
(* There is never more than one token, in any graph: at most one node      *)
(* holds it, and none does while it is in transit. The messages Visit and  *)
(* Ack delay the token but never move it.                                  *)
(*                                                                         *)
(*   synod prove awerbuch-dfs                                              *)
(***************************************************************************)
EXTENDS AwerbuchDfs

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

Messages == \A p, q \in Node : UnderWay(chan, q, p) \subseteq {Token, Visit, Ack}

Invariant ==
  /\ Channels
  /\ Messages
  /\ Parents
  /\ NoTokenAtFirst
  /\ OneInTransit
  /\ OneHolder

THEOREM Spec => []OneHolder
THEOREM Spec => []OneInTransit
=============================================================================
