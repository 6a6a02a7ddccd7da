------------------ MODULE MCGeneralizedMutexRicartAgrawala ------------------
(***************************************************************************)
(* With the structure in which everybody asks everybody and informs nobody *)
(* else, GeneralizedMutex is Ricart and Agrawala's algorithm: each of its  *)
(* steps is one of theirs, and it has as many states and steps as          *)
(* MCRicartAgrawala with the same numbers.  So the state graphs are the    *)
(* same up to names: a Grant is their Reply, a claim in the queue is a     *)
(* deferred reply.                                                         *)
(*                                                                         *)
(* Two things are put in their place for that.  Numbers are counted as     *)
(* they do, without one's own, which everybody who matters hears; and      *)
(* messages may overtake each other, since nothing depends on their order. *)
(* The number of p's last request, which they keep, is history here.       *)
(***************************************************************************)
EXTENDS MCGeneralizedMutex

VARIABLE ourNumber    \* the number of p's last request

\* Their numbers, and their network.
TheirCounted(h, n) == h

Net == INSTANCE ReliableNetwork
TheirNoMessages(E) == Net!NoMessages(E)
TheirArriving(c, q, p) == Net!Arriving(c, q, p)
TheirUnderWay(c, q, p) == Net!UnderWay(c, q, p)
TheirSent(c, p, q, m) == Net!Sent(c, p, q, m)
TheirSentToAll(c, p, Q, m) == Net!SentToAll(c, p, Q, m)
TheirReceived(c, q, p, m) == Net!Received(c, q, p, m)

HistoryInit == Init /\ ourNumber = [p \in Process |-> 0]
HistoryNext ==
  /\ Next
  /\ ourNumber' = [p \in Process |->
       IF mode[p] = "idle" /\ mode'[p] = "requesting" THEN highest[p] + 1 ELSE ourNumber[p]]
HistorySpec == HistoryInit /\ [][HistoryNext]_<<vars, ourNumber>>

Renamed(m) == IF m.type = "Grant" THEN [type |-> "Reply"] ELSE m

RA == INSTANCE RicartAgrawala WITH
        outstanding <- [p \in Process |->
                          IF mode[p] = "requesting" THEN Cardinality(Others(p) \ grants[p]) ELSE 0],
        deferred    <- [p \in Process |-> {a.process : a \in queue[p]}],
        chan        <- [e \in DOMAIN chan |->
                          [m \in {Renamed(x) : x \in DOMAIN chan[e]} |->
                             chan[e][CHOOSE x \in DOMAIN chan[e] : Renamed(x) = m]]]

IsRicartAgrawala == RA!Init /\ [][RA!Next]_RA!vars

\* synod: accept dead-branch Request `/\ queue' = [queue EXCEPT ![p] = @ \cup {a}] /\ chan' = c /\ UNCHANGED ... e22cdfcc`: the quick models of IsRicartAgrawala do not reach it
\* synod: accept dead-branch ReceiveRequest `/\ inquired' = [inquired EXCEPT ![p] = TRUE] /\ chan' = IF HasOwnGrant ... 12dce5f1`: the quick models of IsRicartAgrawala do not reach it
=============================================================================
