-------------------------- MODULE MCSignedMessages --------------------------
(***************************************************************************)
(* A few generals, of whom any may be traitors, up to F.  A traitor shows  *)
(* everybody whatever the other may take for an order, also two at once.   *)
(*                                                                         *)
(*   MCSignedMessages.cfg        three generals and a traitor, safety;     *)
(*                               also the explorer's                       *)
(*   MCSignedMessagesFair.cfg    one order: all loyal ones decide          *)
(*   siblings.json               variants, and what must fail              *)
(***************************************************************************)
EXTENDS SignedMessages

Three == <<"p1", "p2", "p3">>
Four == <<"p1", "p2", "p3", "p4">>

OneOrder    == {"retreat"}
TwoOrders   == {"attack", "retreat"}
ThreeOrders == {"attack", "retreat", "wait"}

\* synod: accept vacuous-condition SeenByAll: the second case takes three orders; the models have two
\* synod: accept vacuous-condition SameInTheEnd: with two orders, the second case implies the first
\* synod: accept vacuous-condition SilentInTheEnd: the first disjunct only keeps the second one defined
=============================================================================
