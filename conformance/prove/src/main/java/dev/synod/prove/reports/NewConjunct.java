package dev.synod.prove.reports;

import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Position;
import org.jspecify.annotations.NullMarked;

/** Appends a conjunct to the body of an invariant. */
@NullMarked
public record NewConjunct(Expr body, String clause) implements Fix {
    @Override
    public Position range() {
        return body.position();
    }

    @Override
    public String textFor(String written) {
        String bullet = written.startsWith("∧") ? "∧" : "/\\";
        if (body.is(Builtin.AND) && written.startsWith(bullet)) {
            String lineBreak = written.contains("\r\n") ? "\r\n" : "\n";
            return written + lineBreak + " ".repeat(range().column() - 1) + bullet + " " + clause;
        }
        Expr last = body.is(Builtin.AND) ? body.parts().get(body.parts().size() - 1) : body;
        boolean closed = last.parts().isEmpty() || last.position().endColumn() < range().endColumn();
        // A parenthesis moves the first line, so the others move too, and lists stay aligned.
        String operand = closed ? written : "(" + written.replace("\n", "\n ") + ")";
        return operand + " /\\ (" + clause + ")";
    }

    @Override
    public String title(String written) {
        return "Add to the invariant (not proved): " + clause;
    }

    @Override
    public boolean isVerified() {
        return false;
    }
}
