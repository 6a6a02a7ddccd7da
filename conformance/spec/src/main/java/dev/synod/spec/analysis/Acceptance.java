package dev.synod.spec.analysis;

import dev.synod.spec.finding.Checked;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.pluscal.TranslationAcceptance;
import dev.synod.spec.text.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A comment in a configuration or module that accepts one finding about a definition or module.
 *
 * @param part the quoted text that the finding is about; empty for the only finding of this kind and subject
 */
@NullMarked
public record Acceptance(Path file, Place place, FindingKind kind, String subject, String part, String reason) {

    /** The kinds that the vacuity analysis finds. */
    public static final Set<FindingKind> OF_ANALYSIS = Set.of(FindingKind.DEAD_ACTION, FindingKind.DEAD_BRANCH, FindingKind.UNUSED_ACTION,
            FindingKind.VACUOUS_CONDITION, FindingKind.EMPTY_DOMAIN, FindingKind.ABSENT_VALUE, FindingKind.LIVENESS_UNDER_CONSTRAINT,
            FindingKind.FALSE_INSTANCE_ASSUMPTION, FindingKind.RANDOM_VALUE, FindingKind.VACUITY_UNDECIDED,
            FindingKind.UNFALSIFIABLE_INVARIANT, FindingKind.NO_STATE_CHANGE, FindingKind.FAIRNESS_OUTSIDE_NEXT);

    /** The other kinds that a model can accept, which loading or the model checker finds. */
    public static final Set<FindingKind> OF_CHECKS = FindingKind.acceptable(Checked.MODELS).stream()
            .filter(kind -> !OF_ANALYSIS.contains(kind)).collect(Collectors.toUnmodifiableSet());

    private static final Pattern MARK = Pattern.compile("(?i)\\bsynod\\h*:\\h*accept\\b(.*?)(?:\\*+\\)|$)");
    private static final Pattern FORM = Pattern.compile("\\h+(\\S+)\\h+(\\S+?)((?:\\h+`[^`]*`)*)\\h*:\\h*(\\H.*?)\\h*");
    private static final String PLACEHOLDER = "REASON";

    /** Returns the comment that accepts a finding. */
    public static String template(Exercise.Gap gap) {
        return template(gap.finding().kind().id(), (gap.subject() + " " + gap.part()).strip());
    }

    /** Returns the comment that accepts a finding for a reason. */
    public static String comment(Exercise.Gap gap, String reason) {
        String template = template(gap);
        return template.substring(0, template.length() - PLACEHOLDER.length()) + reason;
    }

    private static String template(String id, String subject) {
        return "\\* synod: accept " + id + " " + subject + ": " + PLACEHOLDER;
    }

    /** Returns the subject and the quotation for a finding of which only the line is known. */
    public static List<String> namesOfLine(String module, int line) {
        return List.of(module, "`line " + line + "`");
    }

    /** Reads the acceptances in the text of a file, and reports those that are malformed. */
    public static List<Acceptance> in(Path file, String text, Consumer<Finding> malformed) {
        List<Acceptance> found = new ArrayList<>();
        String name = file.toString().endsWith(".tla") ? file.getFileName().toString() : Words.path(file);
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher mark = MARK.matcher(lines.get(i));
            while (mark.find()) {
                Place.End end = new Place.End(i + 1, mark.start(1) + mark.group(1).stripTrailing().length());
                if (TranslationAcceptance.in(name, mark.group()).isEmpty()) {
                    parse(file, new Place(name, i + 1, mark.start() + 1, end), mark.group(1), malformed).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    private static Optional<Acceptance> parse(Path file, Place place, String text, Consumer<Finding> malformed) {
        if (text.strip().startsWith(FindingKind.STALE_TRANSLATION.id())) {
            malformed.accept(Finding.of(FindingKind.INVALID_ACCEPTANCE, place, "an acceptance needs a reason on its line",
                    "Write " + TranslationAcceptance.TEMPLATE));
            return Optional.empty();
        }
        Matcher form = FORM.matcher(text);
        if (form.matches() && form.group(4).equals(PLACEHOLDER)) {
            malformed.accept(Finding.of(FindingKind.INVALID_ACCEPTANCE, place, "an acceptance needs a reason",
                    "Replace " + PLACEHOLDER + " by why the finding is harmless"));
            return Optional.empty();
        } else if (!form.matches()) {
            malformed.accept(Finding.of(FindingKind.INVALID_ACCEPTANCE, place, "an acceptance needs an id, a name and a reason on one line",
                    "Write " + template("ID", "NAME")));
            return Optional.empty();
        }
        List<FindingKind> kinds = Stream.of(Checked.MODELS, Checked.PROOFS)
                .flatMap(checked -> FindingKind.acceptable(checked).stream()).distinct().toList();
        Optional<FindingKind> kind = kinds.stream().filter(known -> known.id().equals(form.group(1))).findFirst();
        if (kind.isEmpty()) {
            malformed.accept(Finding.of(FindingKind.INVALID_ACCEPTANCE, place, form.group(1) + " is not the id of a vacuity finding",
                    "Use one of " + kinds.stream().map(FindingKind::id).collect(Collectors.joining(", "))));
        }
        return kind.map(known -> new Acceptance(file, place, known, form.group(2), form.group(3).strip(), form.group(4)));
    }

    /** Returns the note that stands for a finding which this accepts. */
    public Finding noted(Finding found) {
        return Finding.of(FindingKind.ACCEPTED_FINDING, found.place(),
                found.message() + "; accepted as " + found.kind().id() + ": " + reason, "");
    }

    /** Returns whether it stands in a module, and not in a configuration. */
    public boolean isInModule() {
        return file.toString().endsWith(".tla");
    }

    /** Returns whether this may be meant for a finding. Only a complete search knows which guard keeps a step from being taken. */
    public boolean fits(Exercise.Gap gap) {
        return gap.finding().kind() == kind && gap.subject().equals(subject) && (part.isEmpty() || quotes(gap));
    }

    private boolean quotes(Exercise.Gap gap) {
        if (kind == FindingKind.DEAD_BRANCH) {
            String branch = part.substring(0, part.indexOf('`', 1) + 1);
            return gap.certain() && !part.equals(branch) ? part.equals(gap.part()) : gap.part().startsWith(branch);
        }
        return part.equals(gap.part()) || kind == FindingKind.DEAD_ACTION && !gap.certain();
    }
}
