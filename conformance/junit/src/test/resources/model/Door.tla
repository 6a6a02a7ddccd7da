---- MODULE Door ----
VARIABLE door
Init == door = "closed"
Open == door' = "opened"
Shut == door' = "closed"
Next == Open \/ Shut

Always(F) == []F
Closed == door = "closed"
Misspelt == door # "opend"
Is(state) == door = state
Twice == ~Is("opned") /\ (Is("opned") => Closed)
Constant == "closed" # "opened"
Frozen == [][door = door]_door
StaysOpen == [](~Closed => []~Closed)
Opens == Always(<>~Closed)
====
