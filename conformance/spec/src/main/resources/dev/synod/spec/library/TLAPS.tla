-------------------------------- MODULE TLAPS -------------------------------
(* Pragmas, by which a proof tells the TLA+ proof system which back end to   *)
(* try. As formulas they are all TRUE. The suffix T takes a time limit.      *)

\* Temporal logic
PTL == TRUE
LS4 == TRUE
LS4T(seconds) == TRUE

\* SMT solvers and first-order provers
SMT == TRUE
SMTT(seconds) == TRUE
Z3 == TRUE
Z3T(seconds) == TRUE
CVC3 == TRUE
CVC3T(seconds) == TRUE
CVC4 == TRUE
CVC4T(seconds) == TRUE
Yices == TRUE
YicesT(seconds) == TRUE
veriT == TRUE
veriTT(seconds) == TRUE
Zipper == TRUE
ZipperT(seconds) == TRUE
Spass == TRUE
SpassT(seconds) == TRUE
Zenon == TRUE
ZenonT(seconds) == TRUE
Isa == TRUE
IsaT(seconds) == TRUE
AllProvers == TRUE
AllProversT(seconds) == TRUE
AllSMT == TRUE
AllSMTT(seconds) == TRUE
AllIsa == TRUE
AllIsaT(seconds) == TRUE
SimpleArithmetic == TRUE
SlowZenon == TRUE
SlowerZenon == TRUE
VerySlowZenon == TRUE
SlowestZenon == TRUE
Trivial == TRUE

\* Tactics of Isabelle
IsaM(tactic) == TRUE
IsaMT(tactic, seconds) == TRUE
IsaWithSetExtensionality == TRUE
AutoBlast == TRUE
Auto == TRUE
SlowAuto == TRUE
SlowerAuto == TRUE
SlowestAuto == TRUE
Force == TRUE
SlowForce == TRUE
SlowerForce == TRUE
SlowestForce == TRUE
Blast == TRUE
SlowBlast == TRUE
SlowerBlast == TRUE
SlowestBlast == TRUE
Simplification == TRUE
SlowSimplification == TRUE
SlowerSimplification == TRUE
SlowestSimplification == TRUE
SimplifyAndSolve == TRUE
SlowSimplifyAndSolve == TRUE
SlowerSimplifyAndSolve == TRUE
SlowestSimplifyAndSolve == TRUE

\* ENABLED and action composition
ExpandENABLED == TRUE
ExpandCdot == TRUE
AutoUSE == TRUE
Lambdify == TRUE
ENABLEDaxioms == TRUE
ENABLEDrewrites == TRUE
ENABLEDrules == TRUE
LevelComparison == TRUE
EnabledWrapper(A(_)) == FALSE
CdotWrapper(A(_)) == FALSE

THEOREM SetExtensionality == \A A, B : (\A e : e \in A <=> e \in B) => A = B
THEOREM NoSetContainsEverything == \A A : \E e : e \notin A
=============================================================================
