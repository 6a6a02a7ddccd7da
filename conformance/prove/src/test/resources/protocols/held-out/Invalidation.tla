---- MODULE Invalidation ----
\* A directory invalidates the cached copies before a write. A cache's state is a record.
CONSTANTS Cache, Data
VARIABLES memory, line, sharers, bus
Init == memory \in Data /\ line = [c \in Cache |-> [valid |-> FALSE, data |-> memory]] /\ sharers = {} /\ bus = {}
Serve(c) == /\ c \notin sharers /\ sharers' = sharers \cup {c}
            /\ bus' = bus \cup {[op |-> "fill", cache |-> c, data |-> memory]} /\ UNCHANGED <<memory, line>>
Recall(c) == c \in sharers /\ bus' = bus \cup {[op |-> "recall", cache |-> c]} /\ UNCHANGED <<memory, line, sharers>>
Handle(m) == \/ /\ m.op = "fill" /\ line' = [line EXCEPT ![m.cache] = [valid |-> TRUE, data |-> m.data]]
                /\ bus' = bus \ {m} /\ UNCHANGED <<memory, sharers>>
             \/ /\ m.op = "recall" /\ line[m.cache].valid /\ line' = [line EXCEPT ![m.cache].valid = FALSE]
                /\ bus' = (bus \ {m}) \cup {[op |-> "gone", cache |-> m.cache]} /\ UNCHANGED <<memory, sharers>>
             \/ m.op = "gone" /\ sharers' = sharers \ {m.cache} /\ bus' = bus \ {m} /\ UNCHANGED <<memory, line>>
Write == sharers = {} /\ memory' \in Data /\ UNCHANGED <<line, sharers, bus>>
Next == Write \/ (\E c \in Cache : Serve(c) \/ Recall(c)) \/ \E m \in bus : Handle(m)
TypeOK == /\ memory \in Data /\ line \in [Cache -> [valid : BOOLEAN, data : Data]] /\ sharers \subseteq Cache
          /\ bus \subseteq [op : {"fill"}, cache : Cache, data : Data] \cup [op : {"recall", "gone"}, cache : Cache]
Safe == \A c \in Cache : line[c].valid => line[c].data = memory
Spec == Init /\ [][Next]_<<memory, line, sharers, bus>>
Invariant == TypeOK /\ Safe
THEOREM Spec => []Safe
====
Known ==
  /\ TypeOK
  /\ \A c \in Cache : line[c].valid => c \in sharers
  /\ \A m \in bus : m.op = "fill" => m.data = memory
  /\ \A m \in bus : m.op # "recall" => m.cache \in sharers /\ ~line[m.cache].valid
  /\ \A m, k \in bus : m.op = "fill" /\ k.op = "gone" => m.cache # k.cache
  /\ Safe
