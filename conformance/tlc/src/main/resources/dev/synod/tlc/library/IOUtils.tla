------------------------------- MODULE IOUtils ------------------------------
(* Files, programs and the environment. The operators defined by CHOOSE have no definition in TLA+: the tools       *)
(* implement them. Writing a file and starting a program need the user's permission.                               *)
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC

\* The environment variables, as a record of strings.
IOEnv == CHOOSE variables : TRUE
\* The integer that a string of decimal digits denotes.
atoi(digits) == CHOOSE k : k \in Int /\ ToString(k) = digits
\* The digits of k, with zeros in front up to the width.
zeroPadN(k, width) ==
  LET padded[len \in Int] == IF len <= Len(ToString(k)) THEN ToString(k) ELSE "0" \o padded[len - 1] IN padded[width]

\* A value in TLC's binary format.
IOSerialize(value, file, compress) == CHOOSE written : written = TRUE
IODeserialize(file, compressed) == CHOOSE value : TRUE

\* The remaining operators return a record [exitValue, stdout, stderr].
\* Text files; options is [format |-> "TXT", charset |-> "UTF-8"], with a sequence openOptions for writing.
Serialize(value, file, options) == CHOOSE result : TRUE
Deserialize(file, options) == CHOOSE result : TRUE

\* Runs a command, a sequence of strings. A template's words are filled with the parameters by java.util.Formatter.
IOExec(command) == CHOOSE result : TRUE
IOEnvExec(variables, command) == CHOOSE result : TRUE
IOExecTemplate(template, parameters) == CHOOSE result : TRUE
IOEnvExecTemplate(variables, template, parameters) == CHOOSE result : TRUE
=============================================================================
