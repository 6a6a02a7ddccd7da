-------------------------------- MODULE Json --------------------------------
(* JSON text and files. These operators have no definition in TLA+: the tools implement them. Objects are records, *)
(* arrays are sequences, and sets are written as arrays. Writing a file needs the user's permission. *)

\* Stands for a value that the tools compute from the operator's name and arguments.
LOCAL Unspecified(call) == (CHOOSE answer : answer.call = call).value

ToJson(value) == Unspecified(<<"ToJson", value>>)
ToJsonArray(value) == Unspecified(<<"ToJsonArray", value>>)
ToJsonObject(value) == Unspecified(<<"ToJsonObject", value>>)

\* A file with one JSON value.
JsonDeserialize(file) == Unspecified(<<"JsonDeserialize", file>>)
JsonSerialize(file, value) == Unspecified(<<"JsonSerialize", file, value>>)

\* A file with one JSON value on each line, as a sequence.
ndJsonDeserialize(file) == Unspecified(<<"ndJsonDeserialize", file>>)
ndJsonSerialize(file, values) == Unspecified(<<"ndJsonSerialize", file, values>>)
=============================================================================
