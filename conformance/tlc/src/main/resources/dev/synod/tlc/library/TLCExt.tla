------------------------------- MODULE TLCExt -------------------------------
(* More operators that talk to TLC. Those defined by an unbounded CHOOSE have no definition in TLA+. *)
LOCAL INSTANCE TLC

\* Equality that prints both sides when they differ.
AssertEq(a, b) == IF a = b THEN TRUE ELSE Print(<<"AssertEq: the values differ", a, b>>, FALSE)
\* TRUE if evaluating the expression fails with the message.
AssertError(message, expression) == CHOOSE fails : fails \in BOOLEAN

\* The value of a register, or a default while it has none.
TLCGetOrDefault(register, default) == CHOOSE value : TRUE
\* Sets a register to Op(old value, operand), and returns the old value.
TLCGetAndSet(register, Op(_, _), operand, default) ==
  CHOOSE old \in {TLCGetOrDefault(register, default)} : TLCSet(register, Op(old, operand))

TLCModelValue(name) == CHOOSE value : ToString(value) = name
\* The lower 32 bits of a value's fingerprint.
TLCFP(value) == CHOOSE fingerprint : TRUE
TLCNoOp(value) == value
TLCCache(expression, key) == expression
TLCEvalDefinition(name) == CHOOSE value : TRUE

\* The states from an initial one to the current one.
Trace == CHOOSE states : TRUE
\* The counterexample as a graph [state, action], and the sequence of its states.
CounterExample == CHOOSE graph : TRUE
ToTrace(graph) == CHOOSE states : TRUE
\* Evaluates an expression for its effect, once the step has been chosen.
TLCDefer(expression) == CHOOSE done : done = TRUE
\* Asks the user whether to take the step, unless the condition holds.
PickSuccessor(condition) == IF condition THEN TRUE ELSE CHOOSE take : take \in BOOLEAN
=============================================================================
