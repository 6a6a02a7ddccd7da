----------------------- MODULE MCAfekGafniSynchronous -----------------------
(***************************************************************************)
(* Four nodes with identities 1 to 4, which start when they like.  All ask *)
(* the others in the same order, and so get into each other's way.  Where  *)
(* each asks from itself on, around a circle, several get as far as to the *)
(* last ones whom they ask: MCAfekGafniSynchronousAround.                  *)
(*                                                                         *)
(*   MCAfekGafniSynchronous.cfg       safety                               *)
(*   MCAfekGafniSynchronousFair.cfg   everyone learns                      *)
(*   siblings.json                    variants, and what must fail         *)
(***************************************************************************)
EXTENDS AfekGafniSynchronous, TLC

CONSTANTS n1, n2, n3, n4

Two   == {n1, n2}
Three == {n1, n2, n3}
Four  == {n1, n2, n3, n4}

TwoLinks   == (n1 :> <<n2>>) @@ (n2 :> <<n1>>)
ThreeLinks == (n1 :> <<n2, n3>>) @@ (n2 :> <<n1, n3>>) @@ (n3 :> <<n1, n2>>)
FourLinks  == (n1 :> <<n2, n3, n4>>) @@ (n2 :> <<n1, n3, n4>>) @@
              (n3 :> <<n1, n2, n4>>) @@ (n4 :> <<n1, n2, n3>>)

\* Each asks the others from itself on, around a circle.
AroundLinks == (n1 :> <<n2, n3, n4>>) @@ (n2 :> <<n3, n4, n1>>) @@
               (n3 :> <<n4, n1, n2>>) @@ (n4 :> <<n1, n2, n3>>)

TwoIdentities   == {(n1 :> 1) @@ (n2 :> 2)}
ThreeIdentities == {(n1 :> 1) @@ (n2 :> 2) @@ (n3 :> 3)}

\* All arrangements.
FourIdentities == {f \in [Four -> 1..4] : \A p, q \in Four : f[p] = f[q] => p = q}
OneArrangement == {(n1 :> 2) @@ (n2 :> 1) @@ (n3 :> 4) @@ (n4 :> 3)}

\* synod: accept dead-action Sleep: the quick models of TheLargestWins leave it out
=============================================================================
