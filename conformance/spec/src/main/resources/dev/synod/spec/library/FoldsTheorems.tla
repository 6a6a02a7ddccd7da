---------------------------- MODULE FoldsTheorems ---------------------------
(* Facts about MapThenFoldSet over finite sets. *)
EXTENDS Folds, FiniteSets

THEOREM MapThenFoldSetDef ==
  ASSUME NEW Op(_, _), NEW start, NEW Map(_), NEW Pick(_), NEW A, IsFiniteSet(A), \A C \in SUBSET A : C # {} => Pick(C) \in C
  PROVE  MapThenFoldSet(Op, start, Map, Pick, A) =
           IF A = {} THEN start ELSE Op(Map(Pick(A)), MapThenFoldSet(Op, start, Map, Pick, A \ {Pick(A)}))
THEOREM MapThenFoldSetEmpty ==
  ASSUME NEW Op(_, _), NEW start, NEW Map(_), NEW Pick(_)
  PROVE  MapThenFoldSet(Op, start, Map, Pick, {}) = start
THEOREM MapThenFoldSetNonempty ==
  ASSUME NEW Op(_, _), NEW start, NEW Map(_), NEW Pick(_), NEW A, A # {}, IsFiniteSet(A),
         \A C \in SUBSET A : C # {} => Pick(C) \in C
  PROVE  MapThenFoldSet(Op, start, Map, Pick, A) = Op(Map(Pick(A)), MapThenFoldSet(Op, start, Map, Pick, A \ {Pick(A)}))
THEOREM MapThenFoldSetBijection ==
  ASSUME NEW Op(_, _), NEW start,
         NEW A, IsFiniteSet(A), NEW MapA(_), NEW PickA(_), \A C \in SUBSET A : C # {} => PickA(C) \in C,
         NEW B, IsFiniteSet(B), NEW MapB(_), NEW PickB(_), \A C \in SUBSET B : C # {} => PickB(C) \in C,
         NEW To(_), \A a \in A : To(a) \in B, \A b \in B : \E a \in A : To(a) = b, \A a, b \in A : To(a) = To(b) => a = b,
         \A a \in A : MapA(a) = MapB(To(a)), \A C \in SUBSET A : C # {} => To(PickA(C)) = PickB({To(a) : a \in C})
  PROVE  MapThenFoldSet(Op, start, MapA, PickA, A) = MapThenFoldSet(Op, start, MapB, PickB, B)
THEOREM MapThenFoldSetEqual ==
  ASSUME NEW Op(_, _), NEW start, NEW Pick(_), NEW A, IsFiniteSet(A), \A C \in SUBSET A : C # {} => Pick(C) \in C,
         NEW Map1(_), NEW Map2(_), \A a \in A : Map1(a) = Map2(a)
  PROVE  MapThenFoldSet(Op, start, Map1, Pick, A) = MapThenFoldSet(Op, start, Map2, Pick, A)
THEOREM MapThenFoldSetType ==
  ASSUME NEW A, IsFiniteSet(A), NEW V, NEW Op(_, _), NEW start \in V, NEW Map(_), NEW Pick(_),
         \A y, z \in V : Op(y, z) \in V, \A a \in A : Map(a) \in V, \A C \in SUBSET A : C # {} => Pick(C) \in C
  PROVE  MapThenFoldSet(Op, start, Map, Pick, A) \in V

\* For an associative and commutative operator the order does not matter.
THEOREM MapThenFoldSetAC ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z),
         NEW Map(_), NEW A, IsFiniteSet(A), NEW e \in A, NEW Pick(_),
         \A C \in SUBSET A : C # {} => Pick(C) \in C, \A a \in A : Map(a) \in V
  PROVE  MapThenFoldSet(Op, start, Map, Pick, A) = Op(Map(e), MapThenFoldSet(Op, start, Map, Pick, A \ {e}))
THEOREM MapThenFoldSetACAddElement ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z),
         NEW Map(_), NEW A, IsFiniteSet(A), NEW e, e \notin A, NEW Pick(_),
         \A C \in SUBSET (A \cup {e}) : C # {} => Pick(C) \in C, \A a \in A \cup {e} : Map(a) \in V
  PROVE  MapThenFoldSet(Op, start, Map, Pick, A \cup {e}) = Op(Map(e), MapThenFoldSet(Op, start, Map, Pick, A))
THEOREM MapThenFoldSetDisjointUnion ==
  ASSUME NEW V, NEW Op(_, _), NEW start \in V,
         \A y, z \in V : Op(y, z) \in V, \A y, z \in V : Op(y, z) = Op(z, y),
         \A w, y, z \in V : Op(w, Op(y, z)) = Op(Op(w, y), z), \A y \in V : Op(start, y) = y,
         NEW Map(_), NEW A, IsFiniteSet(A), NEW B, IsFiniteSet(B), A \cap B = {}, NEW Pick(_),
         \A C \in SUBSET (A \cup B) : C # {} => Pick(C) \in C, \A a \in A \cup B : Map(a) \in V
  PROVE  MapThenFoldSet(Op, start, Map, Pick, A \cup B) =
           Op(MapThenFoldSet(Op, start, Map, Pick, A), MapThenFoldSet(Op, start, Map, Pick, B))
=============================================================================
