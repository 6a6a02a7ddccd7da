--------------------------------- MODULE CSV --------------------------------
(* Files of delimited values. These operators have no definition in TLA+: the tools implement them. Writing a file *)
(* needs the user's permission. *)
LOCAL INSTANCE Naturals

\* Stands for a value that the tools compute from the operator's name and arguments.
LOCAL Unspecified(call) == (CHOOSE answer : answer.call = call).value

\* Appends a line: a template of java.util.Formatter, filled with a sequence of values.
CSVWrite(template, values, file) == Unspecified(<<"CSVWrite", template, values, file>>)
\* Appends the values of a record as a line, after a line with its field names if headers is TRUE.
CSVWriteRecord(record, delimiter, headers, file) == Unspecified(<<"CSVWriteRecord", record, delimiter, headers, file>>)
\* The lines as a sequence of records of strings, whose fields are the given sequence of names.
CSVRead(columns, delimiter, file) == Unspecified(<<"CSVRead", columns, delimiter, file>>)
\* The number of lines; 0 if there is no such file.
CSVRecords(file) == Unspecified(<<"CSVRecords", file>>)
=============================================================================
