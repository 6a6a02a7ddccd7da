------------------------------- MODULE IOUtils ------------------------------
(* Files, programs and the environment. The operators defined as Unspecified have no definition in TLA+: the tools *)
(* implement them. Writing a file and starting a program need the user's permission. *)
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC

\* Stands for a value that the tools compute from the operator's name and arguments.
LOCAL Unspecified(call) == (CHOOSE answer : answer.call = call).value

\* The environment variables, as a record of strings.
IOEnv == Unspecified(<<"IOEnv">>)
\* The integer that a string of decimal digits denotes.
atoi(digits) == Unspecified(<<"atoi", digits>>)
\* The digits of k, with zeros in front up to the width.
zeroPadN(k, width) ==
  LET padded[len \in Int] == IF len <= Len(ToString(k)) THEN ToString(k) ELSE "0" \o padded[len - 1] IN padded[width]

\* A value in TLC's binary format.
IOSerialize(value, file, compress) == Unspecified(<<"IOSerialize", value, file, compress>>)
IODeserialize(file, compressed) == Unspecified(<<"IODeserialize", file, compressed>>)

\* The remaining operators return a record [exitValue, stdout, stderr].
\* Text files; options is [format |-> "TXT", charset |-> "UTF-8"], with a sequence openOptions for writing.
Serialize(value, file, options) == Unspecified(<<"Serialize", value, file, options>>)
Deserialize(file, options) == Unspecified(<<"Deserialize", file, options>>)

\* Runs a command, a sequence of strings. A template's words are filled with the parameters by java.util.Formatter.
IOExec(command) == Unspecified(<<"IOExec", command>>)
IOEnvExec(variables, command) == Unspecified(<<"IOEnvExec", variables, command>>)
IOExecTemplate(template, parameters) == Unspecified(<<"IOExecTemplate", template, parameters>>)
IOEnvExecTemplate(variables, template, parameters) == Unspecified(<<"IOEnvExecTemplate", variables, template, parameters>>)
=============================================================================
