--------------------------- MODULE MCZyzzyvaBroken ---------------------------
(***************************************************************************)
(* Zyzzyva with one thing wrong at a time.  Each definition takes the      *)
(* place of the one that it names, in the sibling of the same name         *)
(* (siblings.json), and each such model must fail.  What takes many steps  *)
(* has a script of its own.                                                *)
(***************************************************************************)
EXTENDS MCZyzzyvaPublished

\* A client is content with 2F+1 equal answers, and shows nobody a certificate.  In view 0 of the
\* run that is in MCZyzzyvaPublished, b is complete after three answers; view 1 begins without it.
completesWithoutCommit_FastQuorum == Quorum
completesWithoutCommit_Script(i) ==
  \/ i < 6 /\ Run(i)
  \/ i = 6 /\ ReceiveResponse("c2", Response("r1", 0, B))
  \/ i = 7 /\ ReceiveResponse("c2", Response("r2", 0, B))
  \/ i = 8 /\ ReceiveResponse("c2", Response("r3", 0, B))
  \/ i > 8 /\ Run(i - 3)

\* A replica executes what the primary orders, whatever came before.  When a is complete the
\* primary, a traitor, orders b behind another history, and all say that they have that.
ignoresTheHistory_Execute(p, m) ==
  /\ m.type = "Response"
  /\ TakesPart(p)
  /\ m.response.by = Primary(view[p])
  /\ m.response.says.view = view[p]
  /\ Len(m.response.says.history) = Len(history[p]) + 1
  /\ m.response.says.history[Len(history[p]) + 1] \notin InHistory(history[p])
  /\ Executes(p, m.response.says.history)

All(i, first, h, c) ==
  \/ i = first     /\ Betray("r1", Says(Response("r1", 0, h)))
  \/ i = first + 1 /\ Execute("r2", Response("r1", 0, h))
  \/ i = first + 2 /\ Execute("r3", Response("r1", 0, h))
  \/ i = first + 3 /\ Execute("r4", Response("r1", 0, h))
  \/ i = first + 4 /\ ReceiveResponse(c, Response("r1", 0, h))
  \/ i = first + 5 /\ ReceiveResponse(c, Response("r2", 0, h))
  \/ i = first + 6 /\ ReceiveResponse(c, Response("r3", 0, h))
  \/ i = first + 7 /\ ReceiveResponse(c, Response("r4", 0, h))

ignoresTheHistory_Script(i) ==
  \/ i = 1 /\ Ask("c1")
  \/ i = 2 /\ Ask("c2")
  \/ All(i, 3, A, "c1")
  \/ All(i, 11, B \o B, "c2")

\* The primary executes a request again that comes again.
ordersTwice_Order(p, m) ==
  /\ m.type = "Request"
  /\ TakesPart(p)
  /\ p = Primary(view[p])
  /\ Executes(p, Append(history[p], m.request))

ordersTwice_Script(i) ==
  \/ i = 1 /\ Ask("c1")
  \/ i \in {2, 3} /\ Order("r1", Asks(A))

\* A checkpoint is stable when F+1 replicas have kept its certificate.  The one that is loyal need
\* not be among those whose reports begin the next view.
stabilisesTooEarly_StableQuorum == F + 1
=============================================================================
