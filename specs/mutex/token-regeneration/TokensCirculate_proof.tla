------------------------ MODULE TokensCirculate_proof -----------------------
(***************************************************************************)
(* On a ring of any size, a lost token is regenerated unless the other is  *)
(* lost too. While they are never both lost no process starves, however    *)
(* many losses there are.                                                  *)
(*                                                                         *)
(*   synod prove token-regeneration                                        *)
(*                                                                         *)
(* A token cannot stay alone for ever: it would come back to a process     *)
(* that remembers it, which would regenerate the other. So ping exists     *)
(* again and again. By strong fairness, a process that has it again and    *)
(* again sends it on again and again, so it keeps coming to each process.  *)
(* One that waits holds it until it has entered.                           *)
(***************************************************************************)
EXTENDS TokenRegeneration_proof, FifoDelivery_proof

Out(p)    == chan[<<p, Succ[p]>>]
Exists(c) == \E p \in Process : c \in held[p] \/ \E i \in 1..Len(Out(p)) : Out(p)[i].number = c
Alone     == (\E c : Exists(c)) /\ \A c, d : Exists(c) /\ Exists(d) => c = d

\* Ping is in the channel out of p. Or it is at p, which does not need it.
Pings     == {m \in Messages : m.number > 0}
Coming(p) == Holds(Out(p), Pings)
Free(p)   == HasPing(p) /\ mode[p] = "idle"

NotBothLost == Tokens("ping") \cup Tokens("pong") # {}

Mail(p)     == \E q \in Process : Succ[q] = p /\ Out(q) # << >>
Sends(p, k) == \E c \in held[p] : Kind(c) = k /\ SendToken(p, c)
Receives(p) == \E q \in Process : \E m \in Arriving(chan, q, p) : ReceiveToken(p, q, m)

Typed == mode \in [Process -> Modes] /\ Types /\ \A p \in Process : held[p] \subseteq Int

LEMMA Links ==
  /\ IsFiniteSet(Process) /\ Succ \in [Process -> Process] /\ \A p, q \in Process : Succ[p] = Succ[q] => p = q
  /\ Modulus \in Nat
  BY RingAssumption, Assumption, Channels DEF IsRing

LEMMA AlwaysTyped == Spec => []Typed
<1>1. Init => mode \in [Process -> Modes]
  BY DEF Init, Modes
<1>2. mode \in [Process -> Modes] /\ [Next]_vars => (mode \in [Process -> Modes])'
  BY DEF Next, vars, Request, Enter, Exit, SendToken, LoseToken, ReceiveToken, Modes
<1>3. Inv /\ mode \in [Process -> Modes] => Typed
  BY Queues DEF Inv, Typed, Numbers, IsNumber
<1> QED
  BY <1>1, <1>2, <1>3, AlwaysInv, PTL DEF Spec

\* Unless a token is alone, both exist or neither.
LEMMA Missing ==
  ASSUME Inv
  PROVE  /\ ~ Alone => (Tokens("ping") = {} <=> Tokens("pong") = {})
         /\ Tokens("ping") # {} => \E p \in Process : HasPing(p) \/ Coming(p)
<1>1. \A p \in Process : Out(p) \in Seq(Messages) /\ \A i \in 1..Len(Out(p)) : At(Out(p)[i].number, Succ[p], i)
  BY Links, Channels DEF Inv, Types, Edge, Out, At
<1>2. \A c, d : Exists(c) /\ Exists(d) => IsNumber(c) /\ d \in {c, -c}
  BY <1>1, Queues DEF Inv, Exists, Numbers, OnePair
<1>3. \A c : Exists(c) => Tokens(Kind(c)) # {}
  <2>1. \A p \in Process : \A c \in held[p] : <<p, 0, c>> \in Tokens(Kind(c))
    BY DEF Tokens
  <2>2. \A p \in Process : \A i \in 1..Len(Out(p)) :
          <<p, i, Out(p)[i].number>> \in Tokens(Kind(Out(p)[i].number))
    BY <1>1 DEF Tokens, Out
  <2> QED
    BY <2>1, <2>2 DEF Exists
<1>4. \A k : Tokens(k) # {} => \E c : Exists(c) /\ Kind(c) = k
  BY <1>1 DEF Tokens, Exists, Out
<1>5. \A c : Exists(c) /\ Kind(c) = "ping" => \E p \in Process : HasPing(p) \/ Coming(p)
  BY <1>1 DEF Exists, HasPing, Coming, Holds, Pings, Kind
<1> QED
  BY <1>2, <1>3, <1>4, <1>5 DEF Alone, Kind, IsNumber

-----------------------------------------------------------------------------
\* What p has to do before it can send ping on: enter, and leave.
Finishes_Rank(p)    == IF mode[p] = "idle" THEN 0 ELSE IF mode[p] = "critical" THEN 1 ELSE 2
Finishes_Helpful(p) == Enter(p) \/ Exit(p)

LEMMA Finishes == FairSpec => \A p \in Process : HasPing(p) ~> Free(p)
  BY AlwaysTyped, Links

\* Process p has sent the only token on, and remembers it. If it comes back, p regenerates the other.
Awaits(p) == held[p] = {} /\ \A c : Exists(c) => c = last[p]

\* A channel gets a token that its sender held, or delivers its first one.
LEMMA Flows ==
  ASSUME Typed, [Next]_vars, NEW q \in Process
  PROVE  /\ Out(q) \in Seq(Messages)
         /\ \/ Out(q)' = Out(q) \/ \E c \in held[q] : Out(q)' = Append(Out(q), Token(c))
            \/ Out(q) # << >> /\ Out(q)' = Tail(Out(q)) /\ ReceiveToken(Succ[q], q, Head(Out(q)))
  BY Links DEF Typed, Types, Edge, Out, Next, vars, Request, Enter, Exit, SendToken, LoseToken, ReceiveToken,
               Sent, Received, Arriving

\* A token that comes to a process that remembers it, or meets the other, is not alone afterwards.
LEMMA Taking ==
  ASSUME Typed, NEW p \in Process, NEW q \in Process, NEW m \in Arriving(chan, q, p), ReceiveToken(p, q, m)
  PROVE  /\ Exists(m.number) /\ (m \in Pings => HasPing(p)')
         /\ Alone' => held'[p] = {m.number} /\ last[p] # m.number
<1>1. m \in Messages /\ Len(Out(q)) > 0 /\ Out(q)[1] = m /\ Len(Out(q)) \in Nat
  BY DEF Typed, Types, Edge, Arriving, Out
<1>2. PICK n \in Nat \ {0} : n = After(Abs(m.number))
  BY <1>1, Links DEF After, Abs, Messages
<1> QED
  BY <1>1, <1>2, held'[p] = {n, -n} => Exists(n)' /\ Exists(-n)'
     DEF Typed, Types, ReceiveToken, Exists, Alone, Pings, HasPing, Kind

\* While a token is alone, its holder keeps it until it awaits it, and who awaits it goes on doing so.
LEMMA Lonely ==
  ASSUME Typed, [Next]_vars, Alone, Alone', NEW p \in Process
  PROVE  (Awaits(p) => Awaits(p)') /\ (held[p] # {} => Awaits(p)' \/ held'[p] = held[p])
<1> USE DEF Typed, Types, Next, vars, Request, Enter, Exit, SendToken, LoseToken
<1>1. \A x \in Process : \A c \in held'[x] \cup held[x] : Exists(c)
  BY Taking, \A x \in Process : \A c \in held[x] : Exists(c) DEF ReceiveToken, Exists
<1>2. \A c : Exists(c)' => Exists(c)
  <2> HIDE DEF Typed, Next
  <2>1. ASSUME NEW x \in Process, NEW i \in 1..Len(Out(x)') PROVE Exists(Out(x)'[i].number)
    BY Flows DEF Exists, Token
  <2> QED
    BY ONLY <1>1, <2>1 DEF Exists
<1>3. \A c, d : Exists(c) /\ Exists(d) => c = d
  BY DEF Alone
<1> QED
  BY <1>1, <1>2, <1>3, Taking DEF Awaits, ReceiveToken

LEMMA Receipt == ASSUME NEW q \in Process PROVE Typed /\ Receives(Succ[q]) => Pops(Out(q)) /\ Out(q)' # Out(q)
  BY Links, Typed /\ Out(q) # << >> => Len(Tail(Out(q))) # Len(Out(q))
     DEF Typed, Types, Edge, Out, Receives, ReceiveToken, Received, Arriving, Pops

LEMMA Ready ==
  ASSUME NEW p \in Process
  PROVE  Typed => /\ Mail(p) => ENABLED <<Receives(p)>>_vars
                  /\ Free(p) => ENABLED <<Sends(p, "ping")>>_vars
                  /\ (\E c \in held[p] : Kind(c) = "pong") => ENABLED <<Sends(p, "pong")>>_vars
<1>1. Typed /\ Mail(p) => ENABLED (Typed /\ Mail(p) /\ Receives(p))
  BY Typed /\ Mail(p) => \E q \in Process : \E m \in Arriving(chan, q, p) : m.type = "Token", ExpandENABLED
     DEF Typed, Types, Edge, Messages, Mail, Out, Arriving, Receives, ReceiveToken
<1>2. Typed /\ Mail(p) => ENABLED <<Receives(p)>>_vars
  BY <1>1, Receipt, Typed /\ Mail(p) /\ Receives(p) => <<Receives(p)>>_vars, ENABLEDaxioms DEF vars, Out, Mail
<1> QED
  BY <1>2, ExpandENABLED DEF Typed, Types, Free, HasPing, Sends, SendToken, vars

\* A token that stayed alone would be sent on by each holder, and could not come back. So it would be nowhere.
LEMMA NeverAlone == FairSpec => []<>~ Alone
<1>1. ASSUME NEW p \in Process PROVE FairSpec /\ <>[]Alone => <>[](held[p] = {} /\ ~ Mail(p))
  <2> DEFINE Empty == held[p] = {}
             Pong  == \E c \in held[p] : Kind(c) = "pong"
  <2>1. Typed /\ [Next]_vars /\ Alone /\ Alone' =>
          (Awaits(p) \/ Sends(p, "ping") \/ Sends(p, "pong") => Awaits(p)') /\ (Pong => Pong' \/ Awaits(p)')
    BY Lonely DEF Typed, Types, Sends, SendToken
  <2>2. Typed => /\ (Awaits(p) => Empty) /\ (Empty \/ HasPing(p) \/ Pong) /\ (Receives(p) => ~ Empty')
                 /\ [Next]_vars /\ Mail(p) /\ Empty' => Mail(p)'
    BY Flows DEF Typed, Types, Awaits, HasPing, Kind, Mail, Receives, ReceiveToken
  <2>3. Typed => (Free(p) => ENABLED <<Sends(p, "ping")>>_vars) /\ (Pong => ENABLED <<Sends(p, "pong")>>_vars)
    BY Ready
  <2>4. FairSpec => Spec /\ (HasPing(p) ~> Free(p)) /\ SF_vars(Sends(p, "ping")) /\ WF_vars(Sends(p, "pong"))
    BY Finishes DEF FairSpec, Fairness, Sends
  <2>5. FairSpec /\ <>[]Alone /\ []<>(HasPing(p) \/ Pong) => <>[]Awaits(p)
    BY <2>1, <2>3, <2>4, AlwaysTyped, PTL DEF Spec
  <2>6. FairSpec => Spec /\ WF_vars(Receives(p))
    BY DEF FairSpec, Fairness, Receives
  <2>7. Typed /\ Mail(p) => ENABLED <<Receives(p)>>_vars
    BY Ready
  <2>8. FairSpec /\ <>[]Empty => <>[]~ Mail(p)
    BY <2>2, <2>6, <2>7, AlwaysTyped, PTL DEF Spec
  <2> QED
    BY <2>2, <2>5, <2>8, AlwaysTyped, PTL DEF FairSpec
<1>2. FairSpec /\ <>[]Alone => <>[](\A p \in Process : held[p] = {} /\ ~ Mail(p))
  BY <1>1, Links, EventuallyAll
<1>3. Typed /\ Alone => ~ \A p \in Process : held[p] = {} /\ ~ Mail(p)
  BY Links DEF Typed, Types, Edge, Alone, Exists, Mail, Out
<1> QED
  BY <1>2, <1>3, AlwaysTyped, PTL DEF FairSpec

THEOREM Regeneration == FairSpec => MadeAnewSomeDay
<1> DEFINE Over(k) == Tokens(k) # {} \/ Tokens("ping") \cup Tokens("pong") = {}
<1> SUFFICES ASSUME NEW k \in {"ping", "pong"} PROVE FairSpec => (Tokens(k) = {} ~> Over(k))
  BY DEF MadeAnewSomeDay
<1>1. Inv /\ ~ Alone => Over(k)
  BY Missing
<1> QED
  BY <1>1, NeverAlone, AlwaysInv, PTL DEF FairSpec

-----------------------------------------------------------------------------
\* Ping comes to the head of its channel.
LEMMA Arrives == ASSUME NEW q \in Process PROVE FairSpec => (Coming(q) ~> HasPing(Succ[q]))
<1> DEFINE s     == Out(q)
           Waits == Pushes(s) \/ (Pops(s) /\ Head(s) \notin Pings)
<1>1. PICK p \in Process : p = Succ[q]
  BY Links
<1>2. <>[](s \in Seq(Messages) /\ Holds(s, Pings)) /\ <>[][Waits]_s => <>[][~ Pops(s)]_s
  BY Delivers
<1>3. Typed /\ [Next]_vars /\ ~ HasPing(Succ[q])' => s \in Seq(Messages) /\ [Waits]_s
  BY <1>1, Flows, Taking DEF Pushes, Pops, Typed, Types, Edge, Out, Arriving
<1>4. ASSUME NEW i
      PROVE  s \in Seq(Messages) /\ i \in 1..Len(s) /\ s[i] \in Pings /\ [Waits]_s => Holds(s, Pings)'
  BY s \in Seq(Messages) /\ i \in 2..Len(s) => Tail(s)[i - 1] = s[i] DEF Holds, Pushes, Pops
<1>5. s \in Seq(Messages) /\ Holds(s, Pings) /\ [Waits]_s => Holds(s, Pings)'
  BY <1>4 DEF Holds
<1>6. Typed /\ Receives(p) => ~ [~ Pops(s)]_s
  BY <1>1, Receipt
<1>7. Typed /\ Coming(q) => ENABLED <<Receives(p)>>_vars
  BY <1>1, Ready DEF Coming, Holds, Mail
<1>8. FairSpec => Spec /\ WF_vars(Receives(p))
  BY DEF FairSpec, Fairness, Receives
<1> QED
  BY <1>2, <1>3, <1>5, <1>6, <1>7, <1>8, AlwaysTyped, PTL DEF Spec, Coming

\* If ping stays away from a process in the end, it stays away from the one before.
Away(q) == ~ HasPing(q) /\ ~ Coming(q)

LEMMA SendsOn ==
  ASSUME NEW q \in Process PROVE FairSpec /\ <>[]~ HasPing(Succ[q]) => <>[]Away(q) /\ <>[]~ HasPing(q)
<1>1. FairSpec => /\ Spec /\ SF_vars(Sends(q, "ping"))
                  /\ (HasPing(q) ~> Free(q)) /\ (Coming(q) ~> HasPing(Succ[q]))
  BY Finishes, Arrives, Links DEF FairSpec, Fairness, Sends
<1>2. Typed /\ Free(q) => ENABLED <<Sends(q, "ping")>>_vars
  BY Ready
<1>3. Typed /\ Sends(q, "ping") => Coming(q)'
  BY Typed /\ Sends(q, "ping") => Len(Out(q)') > 0 /\ Out(q)'[Len(Out(q)')] \in Pings
     DEF Typed, Types, Edge, Sends, SendToken, Sent, Token, Kind, Coming, Holds, Pings, Messages, Out
<1> QED
  BY <1>1, <1>2, <1>3, AlwaysTyped, PTL DEF Away

\* So it stays away from all.
LEMMA Circulates ==
  ASSUME NEW p \in Process PROVE FairSpec /\ <>[]~ HasPing(p) => <>[](\A q \in Process : Away(q))
<1> DEFINE Misses(x) == FairSpec /\ <>[]~ HasPing(p) => <>[]~ HasPing(x)
           P(n)      == \A x \in Process : Hops(x, p) = n => Misses(x)
<1>1. Misses(p) /\ \A x \in Process : Misses(Succ[x]) => Misses(x)
  BY SendsOn
<1> HIDE DEF Misses
<1>2. P(0) /\ \A n \in Nat : P(n) => P(n + 1)
  BY <1>1, Hopping, Distances DEF OneHop
<1>3. \A n \in Nat : P(n)
  <2> HIDE DEF P
  <2> QED
    BY <1>2, NatInduction
<1>4. FairSpec /\ <>[]~ HasPing(p) => \A q \in Process : <>[]Away(q)
  BY <1>3, \A q \in Process : Misses(Succ[q]), Distances, Links, SendsOn DEF Misses
<1> QED
  BY <1>4, Links, EventuallyAll

THEOREM NoStarvation == FairSpec /\ []NotBothLost => StarvationFreedom
<1> SUFFICES ASSUME NEW p \in Process
             PROVE  FairSpec /\ []NotBothLost => (mode[p] = "requesting" ~> mode[p] = "critical")
  BY DEF StarvationFreedom
<1>1. FairSpec => (HasPing(p) ~> Free(p)) /\ (<>[]~ HasPing(p) => <>[](\A q \in Process : Away(q)))
  BY Finishes, Circulates
<1>2. Inv /\ NotBothLost /\ ~ Alone => ~ \A q \in Process : Away(q)
  BY Missing DEF NotBothLost, Away
<1>3. Typed /\ [Next]_vars /\ mode[p] = "requesting" =>
        ~ Free(p) /\ ((mode[p] = "requesting")' \/ (mode[p] = "critical")')
  BY DEF Typed, Free, Next, vars, Request, Enter, Exit, SendToken, LoseToken, ReceiveToken
<1> QED
  BY <1>1, <1>2, <1>3, NeverAlone, AlwaysInv, AlwaysTyped, PTL DEF FairSpec, Spec
=============================================================================
