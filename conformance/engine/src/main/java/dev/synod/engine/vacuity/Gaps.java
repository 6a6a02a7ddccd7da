package dev.synod.engine.vacuity;

import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Position;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Turns the points without a witness into findings. */
@NullMarked
final class Gaps {

    private final Source source;
    private final Vocabulary vocabulary;
    private final String searched;
    private final Map<String, List<Point>> byKey;

    /** Takes words for the states of an incomplete search. */
    Gaps(Source source, Vocabulary vocabulary, List<Point> points, String searched) {
        this.source = source;
        this.vocabulary = vocabulary;
        this.searched = searched;
        this.byKey = points.stream().collect(Collectors.groupingBy(point -> point.key, LinkedHashMap::new, Collectors.toList()));
    }

    List<Exercise.Gap> all() {
        List<List<Point>> missed = byKey.values().stream()
                .filter(same -> isMissed(same.get(0)) && same.stream().anyMatch(Point::isOutermostGap)).toList();
        Set<Probe> ofDeadActions = missed.stream().flatMap(List::stream)
                .filter(point -> point.kind == FindingKind.DEAD_ACTION && point.isOutermostGap()).map(point -> point.probe)
                .collect(Collectors.toSet());
        List<Exercise.Gap> gaps = new ArrayList<>();
        Set<String> said = new HashSet<>();
        for (List<Point> same : missed) {
            Point point = same.stream().filter(Point::isOutermostGap).findFirst().orElseThrow();
            // The place where a dead action is applied needs no finding of its own.
            boolean implied = point.kind == FindingKind.DEAD_BRANCH && ofDeadActions.contains(point.probe);
            if (!implied && said.add(start(point.position) + point.message.apply(new Wording(true, point.position)))) {
                gaps.add(gap(point, same));
            }
        }
        return gaps;
    }

    /** The calls of a PlusCal macro have one source, but each has its own position in the translation. */
    private static String start(Position at) {
        return at.module() + ":" + at.line() + ":" + at.column();
    }

    private Exercise.Gap gap(Point point, List<Point> same) {
        boolean certain = same.stream().noneMatch(Point::isPending);
        Wording wording = new Wording(certain, point.position);
        String owner = source.owner(point.position);
        String hint = point.usage.isEmpty() ? hintOfGuards(same) : hint(point, certain);
        String message = (point.usage.isEmpty() ? ofAction(point, same, wording) : ofProperty(point, owner, wording)) + hint;
        String remedy = certain ? "Correct it, or check a model that exercises it" : "";
        Set<String> properties = same.stream().map(each -> each.property).filter(name -> !name.isEmpty()).collect(Collectors.toSet());
        return new Exercise.Gap(point.key, owner, part(point, same), properties,
                Finding.of(point.kind, Place.of(point.position), message + (certain ? "" : ", in " + searched), remedy), certain,
                !hint.isEmpty(), certain ? guard(same).orElse(null) : null);
    }

    /** A dead action or branch is accepted for its false guards, so that the acceptance ends if another guard becomes the cause. */
    private String part(Point point, List<Point> same) {
        Stream<String> guards = same.stream().filter(Point::isOutermostGap).flatMap(each -> each.probe.obstacle().guards.stream())
                .map(source::identify);
        return Stream.concat(Stream.of(point.part), guards).distinct().collect(Collectors.joining(" ")).strip();
    }

    /** Returns the first guard that keeps an action or branch from being taken. */
    private static Optional<Place> guard(List<Point> same) {
        return same.stream().filter(point -> point.usage.isEmpty() && point.isOutermostGap())
                .flatMap(point -> point.probe.obstacle().guards.stream()).map(guard -> Place.of(guard.position()))
                .filter(place -> place.line() > 0).findFirst();
    }

    private boolean isMissed(Point point) {
        return byKey.getOrDefault(point.key, List.of()).stream().noneMatch(same -> same.probe.witnessed);
    }

    private String ofAction(Point point, List<Point> same, Wording wording) {
        List<String> reasons = same.stream().filter(Point::isOutermostGap).map(each -> each.probe.obstacle().reason.apply(wording))
                .distinct().toList();
        return point.message.apply(wording) + (reasons.size() == 1 && !reasons.get(0).isEmpty() ? ": " + reasons.get(0) : "");
    }

    private String ofProperty(Point point, String owner, Wording wording) {
        String where = (point.usage + ",").startsWith(owner + ",") ? point.usage : owner + " (used by " + point.usage + ")";
        Optional<Point> detail = point.parts.stream().filter(part -> isMissed(part) && part.probe.obstacle().equals(part.probe))
                .filter(part -> !part.position.equals(point.position) && (!wording.complete() || !part.isPending())).findFirst();
        return "in " + where + ", " + point.message.apply(wording) + detail.map(part -> "; " + part.message.apply(wording)).orElse("");
    }

    private String hintOfGuards(List<Point> same) {
        return same.stream().filter(Point::isOutermostGap).flatMap(point -> point.probe.obstacle().guards.stream())
                .flatMap(vocabulary::slipsInGuard).map(Vocabulary.Slip::hint).findFirst().orElse("");
    }

    private static String hint(Point point, boolean certain) {
        // A correct property may be about some of the initial states, so only a search of all of them is evidence.
        boolean holdsOnlyLater = certain && point.inAnyState != null && point.inAnyState.probe.witnessed;
        String ofBox = holdsOnlyLater ? " (is [] missing before the formula?)" : "";
        // A property may deny a string that nothing builds. But a condition that needs one turns off what it guards, in every model.
        Stream<String> ofForeign = point.parts.stream().filter(part -> !part.probe.witnessed && !part.foreign.isEmpty())
                .filter(_ -> point.kind != FindingKind.ABSENT_VALUE).map(part -> " (no action has \"" + part.foreign + "\")");
        Stream<String> ofSlips = Stream.concat(Stream.of(point), point.parts.stream()).filter(part -> !part.probe.witnessed)
                .map(part -> part.hint).filter(text -> !text.isEmpty());
        return Stream.concat(ofSlips, ofForeign).findFirst().orElse(ofBox);
    }
}
