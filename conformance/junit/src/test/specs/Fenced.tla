---- MODULE Fenced ----
EXTENDS Naturals
CONSTANT Shard
VARIABLES epoch, voted
Init == epoch = 1 /\ voted = {}
NewEpoch(e) == e > epoch /\ epoch' = e /\ UNCHANGED voted
Vote(s, e) == e = epoch /\ voted' = voted \cup {s} /\ UNCHANGED epoch
Crash(s) == voted' = voted \ {s} /\ UNCHANGED epoch
Next == \E e \in 1..9 : NewEpoch(e) \/ \E s \in Shard : Vote(s, e) \/ Crash(s)
====
