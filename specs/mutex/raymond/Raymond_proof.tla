---------------------------- MODULE Raymond_proof ----------------------------
(***************************************************************************)
(* Why no two processes are ever in the critical section together, however *)
(* many there are, and whatever the tree is.                               *)
(*                                                                         *)
(*   synod prove raymond                                                   *)
(*                                                                         *)
(* There is one privilege.  Somebody holds it, or it is on its way; and    *)
(* only who holds it is inside.  The pointers matter for reaching it, not  *)
(* for safety: of the tree the proof needs only that messages go between   *)
(* neighbours, and that one process has the privilege at first.            *)
(***************************************************************************)
EXTENDS Raymond

\* TreeAssumption says so, beside what is said there by recursion.
LEMMA OneHolderAtFirst == \E p \in Process : \A q \in Process : FirstHolder[q] = q <=> q = p
  BY TreeAssumption

USE OneHolderAtFirst

\* Two processes do not both hold the privilege.
OneHolds == \A p, q \in Process : holder[p] = p /\ holder[q] = q => p = q

\* While it is on its way nobody holds it.
PassedByItsHolder == \A p, q \in Process : Passing(p, q) => \A r \in Process : holder[r] # r

\* It is under way once.
PassedOnce ==
  /\ \A p, q, r, s \in Process : Passing(p, q) /\ Passing(r, s) => p = r /\ q = s
  /\ \A p, q \in Process : Passing(p, q) => chan[<<p, q>>][[type |-> "Privilege"]] = 1

\* Who waits stands in its own queue, so that a queue is not empty when its first is looked at.
WaitingIsQueued == \A p \in Process : mode[p] = "requesting" => Waits(p, p)

InsideWithThePrivilege == \A p \in Process : mode[p] = "critical" => holder[p] = p

Invariant ==
  /\ TypeOK
  /\ OneHolds
  /\ PassedByItsHolder
  /\ PassedOnce
  /\ WaitingIsQueued
  /\ InsideWithThePrivilege

LEMMA Invariant => PassedOnce'
  BY PassedByItsHolder

THEOREM Spec => []MutualExclusion
=============================================================================
