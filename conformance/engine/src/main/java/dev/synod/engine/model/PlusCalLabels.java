package dev.synod.engine.model;

import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.tlc.TlaSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds the label of a PlusCal algorithm from which a line of its translation comes. The translator names each action after its label. */
@NullMarked
public final class PlusCalLabels {
    private static final Pattern DEFINITION = Pattern.compile("(\\w+)(?:\\(self\\))? ==.*");
    private static final Pattern MARK = Pattern.compile("\\W*(BEGIN|END) +TRANSLATION.*");
    private static final Pattern ALGORITHM = Pattern.compile("--(?:fair\\s+)?algorithm\\s");

    private PlusCalLabels() {
    }

    /** Returns a position for a message, with its label and the label's line if it has one. */
    public static String shown(ResolvedSpec spec, Position at) {
        return at + suffix(spec, at);
    }

    /** Returns the label of a position in parentheses, after a space; empty if it has none. */
    public static String suffix(ResolvedSpec spec, Position at) {
        return label(spec.sources().getOrDefault(at.module(), List.of()), at.line()).map(label -> " (" + label + ")").orElse("");
    }

    private static Optional<String> label(List<String> lines, int line) {
        String action = null;
        for (int i = Math.min(line, lines.size()) - 1; i >= 0; i--) {
            Matcher mark = MARK.matcher(lines.get(i));
            Matcher definition = DEFINITION.matcher(lines.get(i));
            if (mark.matches()) {
                return action == null || mark.group(1).equals("END") ? Optional.empty() : find(action, String.join("\n", lines));
            } else if (action == null && definition.matches()) {
                action = definition.group(1);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> find(String label, String module) {
        Pattern labelled = Pattern.compile("(?m)(?:^|[;{})]|\\b(?:begin|do|then|else|either|or)\\b)\\s*(" + label + ")\\s*:(?![=:>])");
        return ALGORITHM.matcher(module).results().flatMap(start -> {
            String code = TlaSource.withoutComments(module.substring(start.start()));
            return labelled.matcher(code).region(0, Math.max(0, code.indexOf("*)"))).results().limit(1)
                    .map(found -> module.substring(0, start.start() + found.end(1)).lines().count());
        }).reduce((earlier, later) -> later).map(line -> "PlusCal label " + label + " in line " + line);
    }
}
