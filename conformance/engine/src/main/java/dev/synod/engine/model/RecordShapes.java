package dev.synod.engine.model;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Tells records from other functions on strings. They are the same in TLA+, but are shown and written differently. */
@NullMarked
public final class RecordShapes {
    private final Set<Set<String>> written = new HashSet<>();
    private final Set<String> elements;

    /** Looks at the text of a specification, given the strings in its constants. */
    public RecordShapes(ResolvedSpec spec, Set<String> constantStrings) {
        elements = new HashSet<>(constantStrings);
        Set<Definition> entered = new HashSet<>();
        for (Symbol symbol : spec.names().values()) {
            if (symbol instanceof Definition definition && !definition.source().builtIn() && entered.add(definition)) {
                Exprs.reach(definition.body(), entered, this::note);
            }
        }
    }

    private void note(Expr expr) {
        if (expr instanceof Expr.Fields fields) {
            written.add(Set.copyOf(fields.names()));
        } else if (expr.is(Builtin.SET)) {
            for (Expr element : expr.parts()) {
                if (element instanceof Expr.Literal literal && literal.value() instanceof String string) {
                    elements.add(string);
                }
            }
        }
    }

    /** Returns whether a domain is that of a record: its names are written as fields, or are not all elements of sets. */
    public boolean isRecord(ArraySet domain) {
        if (!ValueText.isRecord(domain)) {
            return false;
        }
        Set<String> names = new HashSet<>();
        domain.forEach(name -> names.add(Atom.string(name)));
        return written.contains(names) || !elements.containsAll(names);
    }
}
