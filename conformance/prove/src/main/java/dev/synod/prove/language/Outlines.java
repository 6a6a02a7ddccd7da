package dev.synod.prove.language;

import dev.synod.prove.ProofResult;
import dev.synod.prove.reports.Outline;
import dev.synod.prove.reports.Outline.Status;
import dev.synod.prove.reports.ProofComments;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.spec.Origin;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.tlc.TlaSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Arranges the results of a proof as a tree. */
@NullMarked
public final class Outlines {
    private Outlines() {
    }

    /** Returns the obligations of an automatic proof, grouped by conjunct or property. */
    public static List<Outline> of(ProofResult result) {
        boolean unconfirmed = result.rests().stream().anyMatch(rest -> rest.endsWith("(unconfirmed)"));
        Map<String, List<Outline>> groups = new LinkedHashMap<>();
        for (ProofResult.Judged each : result.obligations()) {
            Status status = switch (each.verdict()) {
                case PROVED -> unconfirmed ? Status.UNCONFIRMED : Status.PROVED;
                case REFUTED -> Status.WRONG;
                case UNKNOWN -> Status.OPEN;
            };
            add(groups, each.goal(), each.name(), status, each.story());
        }
        return grouped(groups, new ProofComments(""), result.notes());
    }

    /** Returns the same for the prover's own result, with the module's comments. */
    public static List<Outline> of(InductionResult result, Path module) throws IOException {
        ProofComments comments = new ProofComments(new String(Files.readAllBytes(module), StandardCharsets.UTF_8));
        Map<String, List<Outline>> groups = new LinkedHashMap<>();
        for (Judgement each : result.obligations()) {
            Status status = switch (each.status()) {
                case PROVED -> result.isUnconfirmed() ? Status.UNCONFIRMED : Status.PROVED;
                case REFUTED -> Status.WRONG;
                default -> Status.OPEN;
            };
            add(groups, each.goal(), each.name(), status, each.story());
        }
        return grouped(groups, comments, result.findingsAndNotes());
    }

    private static void add(Map<String, List<Outline>> groups, String goal, String name, Status status, List<String> story) {
        groups.computeIfAbsent(goal.isEmpty() ? "The specification" : goal, absent -> new ArrayList<>())
                .add(new Outline(name, "", 0, status, story.stream().skip(1).toList(), List.of()));
    }

    private static List<Outline> grouped(Map<String, List<Outline>> groups, ProofComments comments, List<String> notes) {
        List<Outline> all = new ArrayList<>();
        groups.forEach((goal, steps) -> all.add(new Outline(goal, comments.of(goal), 0, worst(steps.stream().map(Outline::status)),
                List.of(), steps)));
        if (!notes.isEmpty()) {
            all.add(new Outline("Notes", "", 0, Status.NONE, notes, List.of()));
        }
        return all;
    }

    /** Returns the outline of a written theorem, whose leaves all have their obligation as their story. */
    static Outline of(ResolvedSpec spec, CheckedTheorem theorem, ProofSession session) {
        ProofComments comments = new ProofComments(String.join("\n", spec.sources().getOrDefault(spec.name(), List.of())));
        Outline whole = spec.statements().stream().filter(unit -> !(unit.claim() instanceof Step.Assume))
                .filter(unit -> theorem.leaves().stream().anyMatch(leaf -> contains(unit, leaf))).findFirst()
                .map(unit -> step(spec, comments, unit, theorem.leaves(), session))
                .orElseGet(() -> node(theorem.name(), "", 0, theorem.leaves(), List.of(), session));
        if (theorem.upTo().isEmpty()) {
            return !session.isUnconfirmed(theorem.name()) ? whole : new Outline(whole.text(), whole.comment(), whole.line(),
                    worst(Stream.of(whole.status(), Status.UNCONFIRMED)), whole.details(), whole.steps());
        }
        List<String> details = new ArrayList<>(whole.details());
        details.add("It relies on unproved statements: " + String.join(", ", new TreeSet<>(theorem.upTo())));
        return new Outline(whole.text(), whole.comment(), whole.line(), worst(Stream.of(whole.status(), Status.CONDITIONAL)),
                details, whole.steps());
    }

    private static Outline step(ResolvedSpec spec, ProofComments comments, Step step, List<CheckedLeaf> leaves, ProofSession session) {
        List<CheckedLeaf> own = new ArrayList<>(leaves);
        List<Outline> below = new ArrayList<>();
        Position at = step.position();
        int last = at.endLine();
        if (step.proof() instanceof Step.Steps proof) {
            for (Step inner : proof.steps()) {
                below.add(step(spec, comments, inner, own.stream().filter(leaf -> contains(inner, leaf)).toList(), session));
                own.removeIf(leaf -> contains(inner, leaf));
            }
            at = new Position(at.module(), at.line(), at.column(), proof.position().line(), proof.position().column() - 1);
            last = Math.max(at.line(), proof.position().line() - 1);
        }
        String text = (" ".repeat(Math.max(0, at.column() - 1)) + TlaSource.withoutComments(spec.text(at))).stripTrailing().stripIndent();
        text = text.lines().filter(line -> !line.isBlank()).collect(Collectors.joining("\n"));
        return node(text.strip().startsWith("<") ? text : (step.label() + " " + text).strip(),
                comments.of(at.line(), last), at.line(), own, below, session);
    }

    private static Outline node(String text, String comment, int line, List<CheckedLeaf> leaves, List<Outline> steps,
            ProofSession session) {
        Stream<Status> own = leaves.stream().map(leaf -> status(leaf, session));
        return new Outline(text, comment, line, worst(Stream.concat(own, steps.stream().map(Outline::status))),
                leaves.stream().flatMap(leaf -> leaf.story().stream()).toList(), steps);
    }

    private static Status status(CheckedLeaf leaf, ProofSession session) {
        return leaf.standing() == CheckedLeaf.Standing.PROVED && session.isUnconfirmed(leaf.place()) ? Status.UNCONFIRMED
                : Status.valueOf(leaf.standing().name());
    }

    private static boolean contains(Step step, CheckedLeaf leaf) {
        Origin at = leaf.place();
        Position start = new Position(at.module(), at.beginLine(), at.beginColumn(), at.beginLine(), at.beginColumn());
        return step.position().contains(start) || step.proof() != null && step.proof().position().contains(start);
    }

    private static Status worst(Stream<Status> all) {
        return all.min(Comparator.naturalOrder()).orElse(Status.NONE);
    }
}
