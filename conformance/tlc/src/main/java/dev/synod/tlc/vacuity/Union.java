package dev.synod.tlc.vacuity;

import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.analysis.Exercise.Gap;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Severity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** What some models exercise together, and which findings are left for each. */
@NullMarked
public final class Union {

    /** One model, with all of its findings. */
    public record Member(ModelFiles files, Exercise exercise) { }

    /**
     * What is reported for one model.
     *
     * @param open     the findings that no other model makes up for and that are not accepted
     * @param accepted a note for each accepted finding
     * @param faulty   the acceptances that are obsolete or malformed
     */
    public record Findings(List<Gap> open, List<Finding> accepted, List<Finding> faulty) { }

    private final List<Member> members;
    private final Set<String> exercised = new HashSet<>();

    /** Combines models. */
    public Union(List<Member> members) {
        this.members = List.copyOf(members);
        members.forEach(this::include);
    }

    /** Adds what a model has exercised in a longer search. */
    public void include(Member member) {
        member.exercise().exercised().forEach(key -> exercised.add(member.files().qualified(key)));
    }

    /** Adds the actions and branches that a failing model takes. Its bug does not make a property of another model less vacuous. */
    public void includeSteps(Member failing) {
        failing.exercise().exercised().stream().filter(Exercise::isOfStep).forEach(key -> exercised.add(failing.files().qualified(key)));
    }

    /** Returns whether one of some files has an action or branch that no model takes, and that is not accepted. */
    public boolean lacksStepsIn(ModelFiles files) {
        return members.stream().anyMatch(member -> member.exercise().gaps().stream()
                .filter(gap -> isAboutStep(gap.finding()) && files.shares(gap.finding(), member.files()))
                .anyMatch(gap -> !exercised.contains(member.files().qualified(gap.key())) && acceptance(member, gap).isEmpty()));
    }

    /** Returns whether a finding is about an action or branch that is not taken. */
    public static boolean isAboutStep(Finding finding) {
        return finding.kind() == FindingKind.DEAD_ACTION || finding.kind() == FindingKind.DEAD_BRANCH;
    }

    /** Returns the keys that no model has exercised, and that a longer search of one may. */
    public Set<String> pending(Member member) {
        return member.exercise().pending().stream().filter(key -> !exercised.contains(member.files().qualified(key)))
                .collect(Collectors.toSet());
    }

    /** Returns whether a longer search of a model may change a finding that is not accepted, of this or another model. */
    public boolean awaits(Member member) {
        Set<String> pending = pending(member).stream().map(member.files()::qualified).collect(Collectors.toSet());
        return !pending.isEmpty() && members.stream().anyMatch(other -> other.exercise().gaps().stream()
                .anyMatch(gap -> pending.contains(other.files().qualified(gap.key())) && acceptance(other, gap).isEmpty()));
    }

    /** Returns a model with a finding that its search is unfinished, if it is and no other finding says so. */
    public Member withUnfinished(Member member, String module) throws IOException {
        Exercise known = member.exercise();
        if (pending(member).isEmpty() || !remaining(member).stream().allMatch(Gap::certain)) {
            return member;
        }
        List<Gap> gaps = new ArrayList<>(known.gaps());
        gaps.add(Gap.undecided(module, "its search did not cover all states"));
        return new Member(member.files(), new Exercise(gaps, known.exercised(), known.pending(), known.unexamined()));
    }

    /** Returns what is reported for a model. */
    public Findings findings(Member member) throws IOException {
        Findings all = new Findings(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(member.files().malformed));
        for (Gap gap : remaining(member)) {
            Finding found = gap.finding();
            Optional<Acceptance> acceptance = acceptance(member, gap);
            if (acceptance.isPresent()) {
                all.accepted().add(Finding.of(FindingKind.ACCEPTED_FINDING, found.place(),
                        found.message() + "; accepted as " + found.kind().id() + ": " + acceptance.get().reason(), ""));
            } else if (gap.certain() && isUnsettledElsewhere(gap, member)) {
                all.open().add(new Gap(gap.key(), gap.subject(), found.as(Severity.NOTE), false));
            } else {
                all.open().add(gap);
            }
        }
        for (Acceptance acceptance : member.files().acceptances) {
            if (isObsolete(acceptance, member)) {
                all.faulty().add(Finding.of(FindingKind.OBSOLETE_ACCEPTANCE, acceptance.place(), "the acceptance is obsolete: there is no"
                        + " finding " + acceptance.kind().id() + " about " + acceptance.subject(), "Remove it, or correct its id or name"));
            }
        }
        return all;
    }

    /** Returns whether another model, whose search ended early, may well exercise what a finding is about. */
    private boolean isUnsettledElsewhere(Gap gap, Member member) {
        return members.stream().anyMatch(other -> other.exercise().pending().contains(gap.key())
                && other.files().shares(gap.finding(), member.files()) && other.exercise().gaps().stream().anyMatch(Gap::tentative));
    }

    private static Optional<Acceptance> acceptance(Member member, Gap gap) {
        return member.files().acceptances.stream().filter(acceptance -> acceptance.accepts(gap)).findFirst();
    }

    private List<Gap> remaining(Member member) throws IOException {
        List<Gap> gaps = new ArrayList<>();
        for (Gap gap : member.exercise().gaps()) {
            if (!exercised.contains(member.files().qualified(gap.key())) && !isUsedElsewhere(gap, member)) {
                gaps.add(gap);
            }
        }
        return gaps;
    }

    private boolean isUsedElsewhere(Gap gap, Member member) throws IOException {
        return gap.finding().kind() == FindingKind.UNUSED_ACTION && Mentions.exist(gap.subject(), gap.finding().place().file(),
                members.stream().map(Member::files).filter(files -> files.shares(gap.finding(), member.files()))
                        .flatMap(ModelFiles::folders).distinct().toList());
    }

    /** An acceptance is judged only by the models that it applies to, so that these can be checked with or without the others. */
    private boolean isObsolete(Acceptance acceptance, Member member) throws IOException {
        if (acceptance.kind() == FindingKind.VACUITY_UNDECIDED && !member.exercise().pending().isEmpty()) {
            return false;
        } else if (!acceptance.isInModule()) {
            return isAnalyzed(member) && member.exercise().gaps().stream().noneMatch(acceptance::accepts)
                    && !(member.exercise().unexamined().contains(acceptance.subject()) && !member.exercise().pending().isEmpty());
        }
        List<Member> users = members.stream().filter(other -> other.files().acceptances.contains(acceptance)).toList();
        for (Member user : users) {
            for (Gap gap : user.exercise().gaps()) {
                // A check without the deep models needs the acceptance even if one of them has a witness.
                if (acceptance.accepts(gap) && !isUsedElsewhere(gap, user) && users.stream()
                        .filter(other -> user.files().deep || !other.files().deep)
                        .noneMatch(other -> other.exercise().exercised().contains(gap.key()))) {
                    return false;
                }
            }
        }
        return isAnalyzed(member) && !member.exercise().unexamined().contains(acceptance.subject());
    }

    private static boolean isAnalyzed(Member member) {
        return member.exercise().gaps().stream().noneMatch(gap -> gap.finding().kind() == FindingKind.VACUITY_UNDECIDED);
    }
}
