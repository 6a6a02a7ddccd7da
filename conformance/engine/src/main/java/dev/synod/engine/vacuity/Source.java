package dev.synod.engine.vacuity;

import dev.synod.engine.Engine;
import dev.synod.engine.model.Model;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.tlc.Configuration;
import dev.synod.tlc.Configuration.Keyword;
import dev.synod.tlc.TlaSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Quotes the text of a model, and knows the definitions that the model uses. */
@NullMarked
final class Source {

    private static final int LONGEST_QUOTE = 70;

    final ResolvedSpec spec;
    /** The formulas that the configuration names and that are evaluated in a search. */
    final List<Expr> formulas = new ArrayList<>();
    final Set<Definition> used = new LinkedHashSet<>();

    Source(Engine engine, Configuration configuration) {
        spec = engine.spec();
        for (Keyword keyword : List.of(Keyword.SPECIFICATION, Keyword.INIT, Keyword.NEXT, Keyword.INVARIANT, Keyword.PROPERTY,
                Keyword.CONSTRAINT, Keyword.ACTION_CONSTRAINT)) {
            configuration.names(keyword).forEach(name -> formulas.add(Model.formula(engine, name)));
        }
        formulas.forEach(formula -> Exprs.reach(formula, used, part -> { }));
    }

    String quote(Expr expr) {
        String text = TlaSource.withoutComments(spec.text(expr.position())).strip().replaceAll("\\s+", " ");
        return "`" + (text.length() <= LONGEST_QUOTE ? text : text.substring(0, LONGEST_QUOTE).strip() + " ...") + "`";
    }

    /** Quotes an expression with its line, and with its module if that is not the one of another position. */
    String quote(Expr expr, Position from) {
        Position at = expr.position();
        if (!at.module().equals(from.module())) {
            return quote(expr) + " (" + at + ")";
        }
        return quote(expr) + (at.line() == from.line() ? "" : " (line " + at.line() + ")");
    }

    /** Returns the name of the top-level definition around a position, or else that of the module. */
    String owner(Position at) {
        return used.stream().filter(definition -> !definition.isNested() && definition.position().contains(at)).findFirst()
                .map(definition -> definition.source().name()).orElse(at.module());
    }
}
