---------------------------- MODULE MCAfekGafni ----------------------------
(***************************************************************************)
(* Three nodes with identities 1 to 3.  One arrangement is as good as any, *)
(* since everybody can send to everybody.                                  *)
(*                                                                         *)
(*   MCAfekGafni.cfg            safety                                     *)
(*   MCAfekGafniFair.cfg        everyone learns, and it comes to an end    *)
(*   siblings.json              variants, and what must fail               *)
(***************************************************************************)
EXTENDS AfekGafni, TLC

CONSTANTS n1, n2, n3, n4

Two   == {n1, n2}
Three == {n1, n2, n3}
Four  == {n1, n2, n3, n4}

TwoIdentities   == {(n1 :> 1) @@ (n2 :> 2)}
ThreeIdentities == {(n1 :> 1) @@ (n2 :> 2) @@ (n3 :> 3)}
FourIdentities  == {(n1 :> 1) @@ (n2 :> 2) @@ (n3 :> 3) @@ (n4 :> 4)}

\* synod: accept dead-branch ReceiveConcede: with three nodes, no larger claim overtakes a concession
=============================================================================
