package dev.synod.course.judge;

import dev.synod.course.lab.Criterion;
import dev.synod.course.lab.Lab;
import dev.synod.course.submission.SpecificationProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A submitted module proves {@code Spec => []P}, by an inductive invariant or by a written proof. The criteria about one file are judged
 * together, and each gets its points if its own theorem is proved, whatever else fails.
 */
@NullMarked
final class Proves implements Judge {
    private static final int SECONDS = 10;
    private static final int LINES = 40;

    @Override
    public Set<String> settings() {
        return Set.of("file", "spec", "property", "implies", "extends", "seconds", "totalSeconds");
    }

    @Override
    public Finding judge(Case one) {
        String text = one.handedIn();
        if (one.settings().has("property") && one.settings().has("implies")) {
            throw one.settings().wrongValue("implies", "both property and implies", "one of them");
        } else if (!one.settings().has("property") && !one.settings().has("implies")) {
            throw one.settings().wrongValue("property", "no property, so nothing is graded", "the name of a state predicate");
        }
        List<String> refused = Proved.refused(one, text);
        if (!refused.isEmpty()) {
            return Finding.wrong(refused);
        }
        if (one.replayers().known(List.of(one.criterion().id(), text)) == null) {
            judgeAll(one, text);
        }
        return one.replayers().known(List.of(one.criterion().id(), text));
    }

    /** Returns the greatest limit that one of the criteria sets, since one run of the prover decides them all. */
    static int limit(List<Criterion> criteria, String name, int otherwise) {
        return (int) criteria.stream().map(Criterion::settings).filter(settings -> settings.has(name))
                .mapToLong(settings -> settings.number(name, otherwise)).max().orElse(otherwise);
    }

    /** A lab asks for a proof in steps by beginning one in the file that it hands out. */
    private static boolean asksForSteps(Lab lab, String file) {
        return Lab.texts(lab.starter()).getOrDefault(file, "").lines().anyMatch(line -> line.strip().startsWith("<1>"));
    }

    private static void judgeAll(Case one, String text) {
        String file = one.settings().text("file", "");
        String spec = one.settings().text("spec", "Spec");
        List<Criterion> together = one.lab().criteria().stream().filter(other -> other.kind().equals(one.criterion().kind())
                && other.settings().text("file", "").equals(file) && other.settings().text("spec", "Spec").equals(spec)).toList();
        List<String> properties = together.stream().map(Criterion::settings).map(settings -> settings.has("implies")
                ? SpecificationProcess.IMPLIED + settings.text("implies", "") : settings.text("property", "")).toList();
        try (TextFolder folder = TextFolder.specifications(one, Map.of(file, text));
                SpecificationProcess process = SpecificationProcess.within(
                        limit(together, "totalSeconds", SpecificationProcess.PROOF_SECONDS))) {
            SpecificationProcess.Claims claims = process.claims(folder.resolve(file), spec, properties,
                    limit(together, "seconds", SECONDS), asksForSteps(one.lab(), file));
            List<String> why = claims.story().stream().limit(LINES).map(folder::withoutItsName).toList();
            for (int i = 0; i < together.size(); i++) {
                String theorem = spec + (together.get(i).settings().has("implies") ? " " : " => []") + properties.get(i);
                Finding finding = Finding.right(theorem + " is proved.");
                if (!claims.properties().contains(properties.get(i))) {
                    List<String> story = new ArrayList<>(List.of(theorem + " is not proved." + (why.isEmpty()
                            ? " A written proof needs a theorem of this form." : "")));
                    story.addAll(why);
                    why = why.isEmpty() ? why : List.of("See the first criterion that fails.");
                    finding = claims.undecided() ? Finding.undecided(story) : Finding.wrong(story);
                }
                one.replayers().keep(List.of(together.get(i).id(), text), finding);
            }
        } catch (SpecificationProcess.NoAnswerException e) {
            together.forEach(criterion -> one.replayers().keep(List.of(criterion.id(), text), Proved.unusable(e)));
        }
    }
}
