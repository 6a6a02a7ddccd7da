---- MODULE MCMyProperty ----
\* Rings of three, two and four nodes, with different identities. This file is given.
EXTENDS MyProperty

MCNode == {"n1", "n2", "n3"}
MCSucc == [n \in MCNode |-> CASE n = "n1" -> "n2" [] n = "n2" -> "n3" [] n = "n3" -> "n1"]
MCArrangement == {f \in [MCNode -> 1..3] : \A p, q \in MCNode : f[p] = f[q] => p = q}
OtherArrangements == {f \in [MCNode -> {0, 4, 9}] : \A p, q \in MCNode : f[p] = f[q] => p = q}

TwoNodes == {"a", "b"}
TwoSucc == [n \in TwoNodes |-> IF n = "a" THEN "b" ELSE "a"]
TwoArrangements == {f \in [TwoNodes -> {0, 1, 2, 5, 40}] : f["a"] # f["b"]}

FourNodes == {"n1", "n2", "n3", "n4"}
FourSucc == [n \in FourNodes |-> CASE n = "n1" -> "n2" [] n = "n2" -> "n3" [] n = "n3" -> "n4" [] n = "n4" -> "n1"]
FourArrangements ==
  {f \in [FourNodes -> {10, 21, 37, 74}] : f["n1"] = 21 /\ \A p, q \in FourNodes : f[p] = f[q] => p = q}
====
