------------------------ MODULE ChandyLamport_proof -------------------------
(***************************************************************************)
(* The snapshot is a consistent cut, for any processes and channels: no    *)
(* transfer is received before the cut and sent after it. The transfers    *)
(* that cross the cut are the recorded ones.                               *)
(*                                                                         *)
(*   synod prove chandy-lamport                                            *)
(*                                                                         *)
(* Channels are FIFO, so it is enough to count. Two history variables      *)
(* count the transfers of each channel that are sent and received before   *)
(* the cut. The marker separates the transfers that are sent before the    *)
(* cut from the later ones, and its receiver records its state at the      *)
(* latest when it arrives.                                                 *)
(***************************************************************************)
EXTENDS ChandyLamport

VARIABLES
  sentBefore,      \* sentBefore[<<q, p>>]: how many transfers q sent to p before q recorded
  receivedBefore   \* how many of q's transfers p received before p recorded

\* Adds one for the channel e, unless the process p has recorded its state.
Counted(counts, e, p) == IF saved[p] = NONE THEN [counts EXCEPT ![e] = @ + 1] ELSE counts

CountingInit ==
  /\ Init
  /\ sentBefore     = [e \in Channel |-> 0]
  /\ receivedBefore = [e \in Channel |-> 0]

\* Next, with the counters.  They restrict no step.
CountingNext ==
  \E p \in Process :
    \/ \E q \in OutOf(p), a \in 1..balance[p] :
         /\ SendTransfer(p, q, a)
         /\ sentBefore' = Counted(sentBefore, <<p, q>>, p)
         /\ UNCHANGED receivedBefore
    \/ \E q \in Into(p) : \E m \in Arriving(chan, q, p) :
         \/ /\ ReceiveTransfer(p, q, m)
            /\ receivedBefore' = Counted(receivedBefore, <<q, p>>, p)
            /\ UNCHANGED sentBefore
         \/ ReceiveMarker(p, q, m) /\ UNCHANGED <<sentBefore, receivedBefore>>
    \/ Record(p) /\ UNCHANGED <<sentBefore, receivedBefore>>

CountingSpec == CountingInit /\ [][CountingNext]_<<vars, sentBefore, receivedBefore>>

Amounts ==
  \A p \in Process :
    /\ balance[p] >= 0
    /\ \A q \in Into(p) : \A i \in DOMAIN chan[<<q, p>>] :
         chan[<<q, p>>][i].type = "Transfer" => chan[<<q, p>>][i].amount >= 0

OnlyRecordersListen ==
  \A p \in Process : DOMAIN recorded[p] = Into(p) /\ (saved[p] = NONE => open[p] = {})

\* p has not yet received q's marker.
Expects(p, q) == saved[p] = NONE \/ q \in open[p]

IsMarker(q, p, i) == chan[<<q, p>>][i].type = "Marker"

\* The transfers from q that p has received before the marker.
Seen(p, q) == receivedBefore[<<q, p>>] + Len(recorded[p][q])

\* Before q records, each of its transfers is seen or in the channel.
BeforeTheMarker ==
  \A p \in Process : \A q \in Into(p) : saved[q] = NONE =>
    Expects(p, q) /\ Seen(p, q) + Len(chan[<<q, p>>]) = sentBefore[<<q, p>>]

\* The transfers ahead of the marker are the rest of those that were sent before the cut.
AheadOfTheMarker ==
  \A p \in Process : \A q \in Into(p) : \A i \in DOMAIN chan[<<q, p>>] : IsMarker(q, p, i) =>
    saved[q] # NONE /\ Expects(p, q) /\ Seen(p, q) + (i - 1) = sentBefore[<<q, p>>]

\* After q records, the marker is in the channel until p has seen them all.
UntilTheMarker ==
  \A p \in Process : \A q \in Into(p) : saved[q] # NONE =>
    LET i == sentBefore[<<q, p>>] - Seen(p, q) + 1
    IN  IF Expects(p, q) THEN i \in DOMAIN chan[<<q, p>>] /\ IsMarker(q, p, i) ELSE i = 1

Invariant ==
  /\ Amounts
  /\ OnlyRecordersListen
  /\ BeforeTheMarker
  /\ AheadOfTheMarker
  /\ UntilTheMarker

ConsistentCut ==
  \A p \in Process : \A q \in Into(p) : receivedBefore[<<q, p>>] =< sentBefore[<<q, p>>]

RecordsWhatCrosses ==
  Complete => \A p \in Process : \A q \in Into(p) :
                Len(recorded[p][q]) = sentBefore[<<q, p>>] - receivedBefore[<<q, p>>]

THEOREM CountingSpec => []ConsistentCut
THEOREM CountingSpec => []RecordsWhatCrosses
=============================================================================
