------------------------- MODULE OldestEnters_proof -------------------------
(***************************************************************************)
(* No process starves, however often the others ask, for any number of     *)
(* processes and any good structure.                                       *)
(*                                                                         *)
(*   synod prove generalized-mutex                                         *)
(*                                                                         *)
(* OldestFirst_proof has the argument: the oldest claim enters, unless a   *)
(* process withholds a lock for ever. Here none does, because a waiting    *)
(* process is always willing to yield.                                     *)
(***************************************************************************)
EXTENDS NothingIsLost_proof

USE DEF Network, Locked

\* Weak fairness delivers the messages, because each can be received.
LEMMA Delivering == ASSUME NEW x \in Process, NEW y \in Process PROVE FairSpec => Delivery(x, y)
<1> DEFINE Receives == \E m \in Arriving(chan, x, y) : Receive(y, x, m)
<1>1. Exactly /\ Receives => <<Receives>>_vars /\ <<Receipt(x, y)>>_chan
  BY Hearing, Popping DEF Exactly, Exact, Accounted, Ends, Receipt, vars
<1>2. Exactly => \A m \in Arriving(chan, x, y) :
                   m.type \in {"Request", "Grant", "Inquire", "Yield", "Release"}
  BY Removing DEF Exactly, Exact, Accounted, Takes, Message
<1>3. Exactly /\ Arriving(chan, x, y) # {} => ENABLED (Exactly /\ Receives)
  BY <1>2, ExpandENABLED
  DEF Receive, ReceiveRequest, ReceiveYield, ReceiveRelease, ReceiveGrant, ReceiveInquire, Serve, sets
<1>4. Exactly /\ Arriving(chan, x, y) # {} => ENABLED <<Receives>>_vars
  BY <1>1, <1>3, ENABLEDaxioms
<1>5. FairSpec => Spec /\ WF_vars(Receives)
  BY DEF FairSpec, Fairness
<1> QED
  BY <1>1, <1>4, <1>5, AlwaysExact, PTL DEF Delivery

\* What a process can do is an enabled action, after which it cannot.
LEMMA Prompting == ASSUME NEW x \in Process, NEW y \in Process PROVE FairSpec => Prompt(x, y)
<1> DEFINE Settles(A, P) == Exactly => (A => ~ P') /\ (P => ENABLED <<A>>_vars)
<1>1. Exactly => DOMAIN mode = Process /\ DOMAIN inquiries = Process /\ DOMAIN inquired = Process
  BY DEF Exactly, Exact, Accounted, Shapes
<1>2. /\ Settles(Enter(x), CanEnter(x)) /\ (x = y => Settles(YieldOwn(x), CanGiveBack(x, y)))
      /\ Settles(Exit(x), CanExit(x)) /\ (x # y => Settles(Yield(x, y), CanGiveBack(x, y)))
  BY <1>1, ExpandENABLED
  DEF CanEnter, CanExit, CanGiveBack, Enter, Exit, Yield, YieldOwn, HasOwnGrant, vars, Serve, sets
<1>3. FairSpec => Spec /\ WF_vars(Enter(x)) /\ WF_vars(Exit(x)) /\ WF_vars(YieldOwn(x)) /\ WF_vars(Yield(x, y))
  BY DEF FairSpec, Fairness
<1>4. FairSpec => ~ <>[]CanEnter(x) /\ ~ <>[]CanExit(x)
  BY <1>2, <1>3, AlwaysExact, PTL
<1>5. FairSpec => ~ <>[]CanGiveBack(x, y)
  BY <1>2, <1>3, AlwaysExact, PTL
<1> QED
  BY <1>4, <1>5 DEF Prompt

LEMMA Behaving == FairSpec => Behaves
<1>1. (Exactly => Orderly) /\ (FairSpec => Fair)
  BY Delivering, Prompting DEF Exactly, Exact, Orderly, Fair
<1> QED
  BY <1>1, Stepping, AlwaysExact, PTL DEF FairSpec, Spec, Behaves

THEOREM NoStarvation == FairSpec => StarvationFreedom
<1>1. ASSUME NEW x \in Process, NEW y \in Process PROVE Behaves => ~ <>[]Withholds(x, y)
  <2>1. x \in Process /\ (Behaves => ~ <>[](Withholds(x, y) /\ x \in Process))
    BY GivesBack
  <2> QED
    BY <2>1, PTL
<1> QED
  BY <1>1, Behaving, NobodyStarves DEF Cooperates
=============================================================================
