-------------------------- MODULE MCFranklinCount --------------------------
(***************************************************************************)
(* Franklin with a count of the messages Elect, in all arrangements.       *)
(*                                                                         *)
(*   MCFranklinCount.cfg        there are at most 2N(floor(log2 N) + 1)    *)
(*   siblings.json              variants, and what must fail               *)
(***************************************************************************)
EXTENDS MCFranklin

VARIABLE elects   \* how many messages Elect have been sent

\* How many are under way from p.
From(c, p) ==
  LET Over(way) == LET s == c[<<p, Neighbour(Succ, p, way)>>]
                   IN  Cardinality({i \in DOMAIN s : s[i].type = "Elect"})
  IN  Over("right") + Over("left")

CountInit == Init /\ elects = 0

CountNext ==
  \E p \in Node :
    /\ \/ Start(p)
       \/ \E q \in Node : \E m \in Arriving(chan, q, p) : Receive(p, q, m)
    /\ elects' = elects + From(chan', p) - From(chan, p)

CountSpec == CountInit /\ [][CountNext]_<<vars, elects>>

\* With four nodes: 2N in each of three rounds.
AtMostTheWorst    == elects =< 24
FewerThanTheWorst == elects < 24

\* synod: accept dead-branch ReceiveSecond `Wins(p, Received(chan, q, p, m))`: the quick models of AtMostTheWorst do not reach it
=============================================================================
