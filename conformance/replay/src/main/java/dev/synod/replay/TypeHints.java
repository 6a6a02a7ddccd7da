package dev.synod.replay;

import dev.synod.replay.explanation.QuotedNumbers;
import dev.synod.replay.result.VariableDifference;
import dev.synod.replay.result.Verdict;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.trace.reader.MappedName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells where a mapping, and not the program, may be why an event does not fit. JSON has neither sets nor model values, so the types of
 * the mapping say what an array or a string stands for.
 */
final class TypeHints {
    private static final String WITH_TYPE = ". Give its type in the mapping: ";

    private TypeHints() {}

    /** Returns the hints on a verdict, or else what the session has to add to it. */
    static List<Finding> of(Verdict verdict, List<MappedName> names, SpecSession session) {
        List<String> hints = of(verdict, names);
        FindingKind kind = verdict.exitCode() == 0 ? FindingKind.IMPOSSIBLE_STEP : FindingKind.TYPE_MISMATCH;
        List<Finding> findings = new ArrayList<>(Finding.each(kind, hints.isEmpty() ? session.notes(verdict) : hints));
        if (verdict.exitCode() == 0 && session instanceof UncheckedMessages messages) {
            findings.addAll(Finding.each(FindingKind.UNCHECKED_FIELD, messages.uncheckedMessages()));
        }
        findings.addAll(verdict.exitCode() == 0 ? session.slipsInChecks() : List.of());
        return findings;
    }

    /**
     * Returns a sentence for each variable of which the log gives another kind of value than the specification.
     *
     * @param names the names that the mapping uses; none if there is no mapping
     */
    private static List<String> of(Verdict verdict, List<MappedName> names) {
        if (!names.isEmpty() && verdict instanceof Verdict.Unknown unknown) {
            return QuotedNumbers.hint(unknown.reason()).stream().toList();
        }
        if (names.isEmpty() || !(verdict instanceof Verdict.Diverged diverged)) {
            return List.of();
        }
        List<String> hints = diverged.divergence().closest().differences().stream().flatMap(d -> hint(d).stream()
                .map(hint -> "the fault may be the mapping's" + place(d, names) + ": " + d.variable() + " has " + hint)).toList();
        return hints.isEmpty() ? QuotedNumbers.hint(diverged.divergence().closest().reason()).stream().toList() : hints;
    }

    private static Optional<String> hint(VariableDifference d) {
        String expected = d.expected();
        String logged = d.logged();
        if (expected.startsWith("{") && logged.startsWith("<<")) {
            return Optional.of("a sequence in the log (arrays are read as sequences) where the specification has a set" + WITH_TYPE
                    + "\"type\": \"Set("
                    + (expected.startsWith("{\"") ? "Str" : expected.matches("\\{-?\\d.*") ? "Int" : "Any") + ")\"");
        } else if (expected.equals(logged) || !expected.equals(logged.replace("\"", ""))) {
            return Optional.empty();
        }
        boolean numbers = expected.chars().noneMatch(Character::isLetter);
        return Optional.of("strings in the log where the specification has " + (numbers
                ? "numbers. Log them as numbers, or give their type in the mapping, as in \"type\": \"Int\" or \"type\": \"Set(Int)\""
                : "model values" + WITH_TYPE + "any name in capitals stands for these, as in \"type\": \"NODE\" or \"type\": \"Set(NODE)\""));
    }

    private static String place(VariableDifference d, List<MappedName> names) {
        String variable = d.variable().replaceFirst("(?s)\\[.*", "");
        return names.stream().filter(name -> name.kind() == MappedName.Kind.VARIABLE && name.name().equals(variable)).findFirst()
                .map(name -> " (" + name.mapping() + ":" + name.line() + ")").orElse("");
    }
}
