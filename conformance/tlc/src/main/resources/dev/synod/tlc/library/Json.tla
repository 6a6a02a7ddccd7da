-------------------------------- MODULE Json --------------------------------
(* JSON text and files. These operators have no definition in TLA+: the tools implement them. Objects are records,   *)
(* arrays are sequences, and sets are written as arrays. Writing a file needs the user's permission.                *)

ToJson(value) == CHOOSE text : text \in STRING
ToJsonArray(value) == CHOOSE text : text \in STRING
ToJsonObject(value) == CHOOSE text : text \in STRING

\* A file with one JSON value.
JsonDeserialize(file) == CHOOSE value : TRUE
JsonSerialize(file, value) == CHOOSE written : written = TRUE

\* A file with one JSON value on each line, as a sequence.
ndJsonDeserialize(file) == CHOOSE values : TRUE
ndJsonSerialize(file, values) == CHOOSE written : written = TRUE
=============================================================================
