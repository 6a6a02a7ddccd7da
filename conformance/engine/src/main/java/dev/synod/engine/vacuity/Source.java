package dev.synod.engine.vacuity;

import dev.synod.engine.Engine;
import dev.synod.engine.model.Model;
import dev.synod.spec.Builtin;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.finding.PlusCalPlace;
import dev.synod.spec.pluscal.Label;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.source.TlaSource;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/** Quotes the text of a model, and knows the definitions that the model uses. */
@NullMarked
final class Source {

    private static final int LONGEST_QUOTE = 70;

    final ResolvedSpec spec;
    /** The formulas that the configuration names and that are evaluated in a search. */
    final List<Expr> formulas;
    final Set<Definition> used = new LinkedHashSet<>();

    Source(Engine engine, Configuration configuration) {
        this(engine.spec(), Stream.of(Keyword.SPECIFICATION, Keyword.INIT, Keyword.NEXT, Keyword.INVARIANT, Keyword.PROPERTY,
                Keyword.CONSTRAINT, Keyword.ACTION_CONSTRAINT).flatMap(keyword -> configuration.names(keyword).stream())
                .map(name -> Model.formula(engine, name)).toList());
    }

    Source(ResolvedSpec spec, List<Expr> formulas) {
        this.spec = spec;
        this.formulas = formulas;
        formulas.forEach(formula -> Exprs.reach(formula, used, part -> { }));
    }

    /** Quotes an expression for an acceptance. A hash stands for the rest of a long text, so that any change ends the acceptance. */
    String identify(Expr expr) {
        return identify(spec, expr);
    }

    static String identify(ResolvedSpec spec, Expr expr) {
        String text = text(spec, expr).replace('`', '\'');
        if (text.length() <= LONGEST_QUOTE) {
            return "`" + text + "`";
        }
        CRC32 hash = new CRC32();
        hash.update(text.getBytes(StandardCharsets.UTF_8));
        return "`%s ... %08x`".formatted(text.substring(0, LONGEST_QUOTE).strip(), hash.getValue());
    }

    private static String text(ResolvedSpec spec, Expr expr) {
        return TlaSource.withoutComments(spec.text(expr.position())).strip().replaceAll("\\s+", " ");
    }

    String quote(Expr expr) {
        String text = expr.position().plusCalText().orElseGet(() -> text(spec, expr));
        return "`" + (text.length() <= LONGEST_QUOTE ? text : text.substring(0, LONGEST_QUOTE).strip() + " ...") + "`";
    }

    /** Quotes an expression with its line, and with its module if that is not the one of another position. */
    String quote(Expr expr, Position from) {
        Position at = expr.position();
        if (!at.module().equals(from.module())) {
            return quote(expr) + " (" + at + ")";
        }
        int line = at.place().written().line();
        return quote(expr) + (line == from.place().written().line() ? "" : " (line " + line + ")");
    }

    /** Names a branch. One that is translated from PlusCal statements is not quoted, because the user has not written that text. */
    String branch(Expr branch) {
        Position at = branch.position();
        return at.place().pluscal() != null && at.plusCalText().isEmpty() ? "this branch" : "the branch " + quote(branch);
    }

    /** Returns the PlusCal label, if a guard is the translation's test that control is at it. */
    Optional<String> testedLabel(Expr guard) {
        Position at = guard.position();
        return at.plusCalLabel().map(Label::place)
                .filter(label -> guard.is(Builtin.EQUAL) && label.equals(at.place().pluscal()) && at.plusCalText().isEmpty())
                .map(PlusCalPlace::label);
    }

    /** Returns the name of the top-level definition around a position, or else that of the module. */
    String owner(Position at) {
        return used.stream().filter(definition -> !definition.isNested() && definition.position().contains(at)).findFirst()
                .map(definition -> definition.source().name()).orElse(at.module());
    }
}
