--------------------------------- MODULE CSV --------------------------------
(* Files of delimited values. These operators have no definition in TLA+: the tools implement them. Writing a file  *)
(* needs the user's permission.                                                                                    *)
LOCAL INSTANCE Naturals

\* Appends a line: a template of java.util.Formatter, filled with a sequence of values.
CSVWrite(template, values, file) == CHOOSE written : written = TRUE
\* Appends the values of a record as a line, after a line with its field names if headers is TRUE.
CSVWriteRecord(record, delimiter, headers, file) == CHOOSE written : written = TRUE
\* The lines as a sequence of records of strings, whose fields are the given sequence of names.
CSVRead(columns, delimiter, file) == CHOOSE rows : TRUE
\* The number of lines; 0 if there is no such file.
CSVRecords(file) == CHOOSE count : count \in Nat
=============================================================================
