package dev.synod.check.vacuity;

import dev.synod.spec.analysis.Acceptance;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.analysis.Exercise.Gap;
import dev.synod.spec.finding.Checked;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Severity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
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
     * @param accepted the accepted findings, each as its note
     * @param faulty   the acceptances that are obsolete or malformed
     */
    public record Findings(List<Gap> open, List<Accepted> accepted, List<Finding> faulty) { }

    /** A finding, and the note that stands for it. */
    public record Accepted(Gap gap, Finding note) { }

    private final List<Member> members;
    private final Evidence all = new Evidence();
    private final Evidence passing = new Evidence();
    /** A check without the deep models needs an acceptance even if one of them has a witness. */
    private final Evidence quick = new Evidence();

    /** Combines models that have passed. */
    public Union(List<Member> members) {
        this.members = List.copyOf(members);
        members.forEach(this::include);
    }

    /** Adds what a model has exercised in a longer search. */
    public void include(Member member) {
        all.add(member.files(), member.exercise());
        passing.add(member.files(), member.exercise());
        if (!member.files().deep) {
            quick.add(member.files(), member.exercise());
        }
    }

    /** Adds the actions and branches that a failing model takes. */
    public void includeSteps(Member failing, List<String> violated) {
        all.addSteps(failing.files(), failing.exercise(), violated);
    }

    /** Adds that a failing model violates a property. */
    public void includeViolation(Member failing, String property) {
        all.addViolation(failing.files(), failing.exercise(), property);
    }

    /** Returns whether one of some files has a finding that passes a test, that no model makes up for, and that is not accepted. */
    public boolean lacks(ModelFiles files, Predicate<Gap> test) {
        return members.stream().anyMatch(member -> member.exercise().gaps().stream()
                .filter(gap -> test.test(gap) && files.shares(gap.finding(), member.files()))
                .anyMatch(gap -> isOpen(member, gap) && !isSurelyAccepted(member, gap)));
    }

    /** A branch that the constants of every passing model turn off is off on purpose. */
    private boolean isOpen(Member member, Gap gap) {
        return (!member.exercise().turnedOff().contains(gap) || all.hasWitness(member.files(), gap.key()))
                && !all.covers(member.files(), member.exercise(), gap);
    }

    /** Returns whether a finding is about an action or branch that is not taken. */
    public static boolean isAboutStep(Finding finding) {
        return finding.kind() == FindingKind.DEAD_ACTION || finding.kind() == FindingKind.DEAD_BRANCH;
    }

    /** Returns the keys that no model has exercised, and that a longer search of one may. */
    public Set<String> pending(Member member) {
        return member.exercise().pending().stream().filter(key -> !all.covers(member.files(), member.exercise(), key))
                .collect(Collectors.toSet());
    }

    /** Returns whether a longer search of a model may change a finding that is not accepted, of this or another model. */
    public boolean awaits(Member member) {
        Set<String> pending = pending(member).stream().map(member.files()::qualified).collect(Collectors.toSet());
        if (pending.stream().anyMatch(key -> key.endsWith(" " + Exercise.FAIR_STEP) || key.endsWith(" " + Exercise.EXEMPT_STEP))) {
            return true;
        }
        return !pending.isEmpty() && members.stream().anyMatch(other -> other.exercise().gaps().stream()
                .anyMatch(gap -> pending.contains(other.files().qualified(gap.key())) && !isSurelyAccepted(other, gap)));
    }

    /** Returns whether a model's verdict depends on whether its constraint cuts a step, which is not known yet. */
    public boolean awaitsCut(Member member) {
        return member.exercise().gaps().stream().anyMatch(gap -> gap.finding().kind() == FindingKind.LIVENESS_UNDER_CONSTRAINT
                && !gap.certain() && !isSurelyAccepted(member, gap));
    }

    /** Returns a model with a finding that its search is unfinished, if it is and no other finding says so. */
    public Member withUnfinished(Member member, String module) throws IOException {
        Exercise known = member.exercise();
        if (pending(member).isEmpty() || !remaining(member).stream().allMatch(Gap::certain)) {
            return member;
        }
        List<Gap> gaps = new ArrayList<>(known.gaps());
        gaps.add(Gap.undecided(module, "its search did not cover all states"));
        return new Member(member.files(), known.with(gaps));
    }

    /** Returns what is reported for a model. */
    public Findings findings(Member member) throws IOException {
        Findings findings = new Findings(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(member.files().malformed));
        for (Gap gap : remaining(member)) {
            Finding found = withProperties(gap, member);
            List<Acceptance> fitting = fitting(member, gap);
            long rivals = fitting.isEmpty() ? 0 : findingsFor(fitting, member, gap);
            if (!fitting.isEmpty() && rivals <= fitting.size()) {
                findings.accepted().add(new Accepted(gap, fitting.get(0).noted(found)));
                continue;
            } else if (!fitting.isEmpty() && gap.certain()) {
                findings.faulty().add(Finding.of(FindingKind.INVALID_ACCEPTANCE, fitting.get(0).place(), "the acceptance fits " + rivals
                        + " findings, so it accepts none", "Write one for each that is intended, as a strict check prints it"));
            }
            findings.open().add(gap.certain() && isUnsettledElsewhere(gap, member) ? gap.with(found.as(Severity.NOTE), false)
                    : gap.with(found, gap.certain()));
        }
        for (Acceptance acceptance : member.files().acceptances) {
            if (isObsolete(acceptance, member)) {
                findings.faulty().add(Finding.of(FindingKind.OBSOLETE_ACCEPTANCE, acceptance.place(), "the acceptance is obsolete: there"
                        + " is no finding " + acceptance.kind().id() + " about " + (acceptance.subject() + " " + acceptance.part()).strip(),
                        "Remove it, or correct its id or name"));
            }
        }
        return findings;
    }

    /** Names the properties that an action or branch is missing for, if other models take it. */
    private Finding withProperties(Gap gap, Member member) {
        Finding found = gap.finding();
        List<String> unchecked = all.unchecked(member.files(), member.exercise(), gap.key());
        return unchecked.isEmpty() ? found : new Finding(found.kind(), found.severity(), found.place(),
                found.message() + "; no passing model that takes it checks " + String.join(", ", unchecked), found.remedy());
    }

    /** Returns whether another model, whose search ended early, may well exercise what a finding is about. */
    private boolean isUnsettledElsewhere(Gap gap, Member member) {
        return members.stream().anyMatch(other -> other.exercise().pending().contains(gap.key())
                && other.files().shares(gap.finding(), member.files()) && other.exercise().gaps().stream().anyMatch(Gap::tentative));
    }

    /** Returns the acceptances that may be meant for a finding: those that quote it, or else those that quote nothing. */
    private static List<Acceptance> fitting(Member member, Gap gap) {
        List<Acceptance> fitting = member.files().acceptances.stream().filter(acceptance -> acceptance.fits(gap)).toList();
        List<Acceptance> quoting = fitting.stream().filter(acceptance -> !acceptance.part().isEmpty()).toList();
        return quoting.isEmpty() ? fitting : quoting;
    }

    /** Returns whether a finding is accepted whatever other models show. */
    private static boolean isSurelyAccepted(Member member, Gap gap) {
        List<Acceptance> fitting = fitting(member, gap);
        return !fitting.isEmpty()
                && member.exercise().gaps().stream().filter(other -> fitting(member, other).equals(fitting)).count() <= fitting.size();
    }

    /** Counts the findings of all models that compete with one for the same acceptances. One from a sample takes none from another. */
    private long findingsFor(List<Acceptance> fitting, Member member, Gap gap) throws IOException {
        Set<Object> rivals = new HashSet<>(Set.of(identity(gap)));
        for (Member user : members) {
            // A configuration's acceptance is for that model alone.
            if (user.files().equals(member.files()) || fitting.stream().allMatch(Acceptance::isInModule)) {
                remaining(user).stream().filter(other -> other.certain() && fitting(user, other).equals(fitting))
                        .forEach(other -> rivals.add(identity(other)));
            }
        }
        return rivals.size();
    }

    private static Object identity(Gap gap) {
        if (gap.finding().kind() == FindingKind.FAIRNESS_OUTSIDE_NEXT) {
            // A model that restricts the order of steps has one such finding for each fair action of a definition.
            return gap.subject();
        }
        if (gap.key().isEmpty() && gap.effect().isGap()) {
            // No acceptance could tell such findings apart, and the model checkers differ in how many they report for one text.
            return List.of(gap.subject(), gap.part());
        }
        return gap.key().isEmpty() ? gap.finding().place() : gap.key();
    }

    private List<Gap> remaining(Member member) throws IOException {
        List<Gap> gaps = new ArrayList<>();
        for (Gap gap : member.exercise().gaps()) {
            if (isOpen(member, gap) && !isUsedElsewhere(gap, member)) {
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
        boolean isForProofs = !acceptance.kind().effect(Checked.MODELS, true).isAcceptable();
        // Only some checks ask for a second opinion.
        boolean isForOption = acceptance.kind() == FindingKind.NO_SECOND_OPINION;
        // Other values of the constants than this model's may need it.
        boolean mayBeNeeded = isForProofs || isForOption || member.files().hasOtherValues;
        if (mayBeNeeded || acceptance.kind() == FindingKind.VACUITY_UNDECIDED && !member.exercise().pending().isEmpty()) {
            return false;
        } else if (!acceptance.isInModule()) {
            return isAnalyzed(member) && member.exercise().gaps().stream().noneMatch(gap -> fitting(member, gap).contains(acceptance))
                    && !(member.exercise().unexamined().contains(acceptance.subject()) && !member.exercise().pending().isEmpty());
        }
        List<Member> users = members.stream().filter(other -> other.files().acceptances.contains(acceptance)).toList();
        for (Member user : users) {
            for (Gap gap : user.exercise().gaps()) {
                if (fitting(user, gap).contains(acceptance) && !isUsedElsewhere(gap, user)
                        && !(user.files().deep ? passing : quick).covers(user.files(), user.exercise(), gap)) {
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
