------------------------------- MODULE TLCExt -------------------------------
(* More operators that talk to TLC. Those defined as Unspecified have no definition in TLA+. *)
LOCAL INSTANCE TLC

\* Stands for a value that the tools compute from the operator's name and arguments.
LOCAL Unspecified(call) == (CHOOSE answer : answer.call = call).value

\* Equality that prints both sides when they differ.
AssertEq(a, b) == IF a = b THEN TRUE ELSE Print(<<"AssertEq: the values differ", a, b>>, FALSE)
\* TRUE if evaluating the expression fails with the message.
AssertError(message, expression) == Unspecified(<<"AssertError", message, expression>>)

\* The value of a register, or a default while it has none.
TLCGetOrDefault(register, default) == Unspecified(<<"TLCGetOrDefault", register, default>>)
\* Sets a register to Op(old value, operand), and returns the old value.
TLCGetAndSet(register, Op(_, _), operand, default) ==
  CHOOSE old \in {TLCGetOrDefault(register, default)} : TLCSet(register, Op(old, operand))

TLCModelValue(name) == Unspecified(<<"TLCModelValue", name>>)
\* The lower 32 bits of a value's fingerprint.
TLCFP(value) == Unspecified(<<"TLCFP", value>>)
TLCNoOp(value) == value
TLCCache(expression, key) == expression
TLCEvalDefinition(name) == Unspecified(<<"TLCEvalDefinition", name>>)

\* The states from an initial one to the current one.
Trace == Unspecified(<<"Trace">>)
\* The counterexample as a graph [state, action], and the sequence of its states.
CounterExample == Unspecified(<<"CounterExample">>)
ToTrace(graph) == Unspecified(<<"ToTrace", graph>>)
\* Evaluates an expression for its effect, once the step has been chosen.
TLCDefer(expression) == Unspecified(<<"TLCDefer", expression>>)
\* Asks the user whether to take the step, unless the condition holds.
PickSuccessor(condition) == IF condition THEN TRUE ELSE CHOOSE take : take \in BOOLEAN
=============================================================================
