------------------------------ MODULE Variants ------------------------------
(* Tagged unions of the Apalache model checker, as records [tag, value]. *)

UNIT == "U_OF_UNIT"
Variant(name, content) == [tag |-> name, value |-> content]
VariantTag(variant) == variant.tag
\* The contents of the variants in A that have the tag.
VariantFilter(name, A) == {variant.value : variant \in {a \in A : a.tag = name}}
VariantGetOrElse(name, variant, default) == IF variant.tag = name THEN variant.value ELSE default
VariantGetUnsafe(name, variant) == variant.value
=============================================================================
