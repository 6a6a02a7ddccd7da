package dev.synod.web.step;

import dev.synod.spec.text.Words;
import dev.synod.web.report.SourceViews;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Writes a run, and the recorded runs that follow it, as one page that needs no server. */
@NullMarked
final class LectureFile {
    private static final int MOST_STEPS = 2_000;

    private LectureFile() {
    }

    /** Returns the HTML of the run that ends at a node. */
    static String of(StepTarget target, Subject subject, Slides slides, RunTree.Node end) throws IOException {
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        ArrayNode all = data.putArray("slides");
        add(all, slides, end);
        subject.loop(end).ifPresent(loop -> data.put("again", loop.again().depth));
        Set<String> seen = new HashSet<>(Set.of(subject.title()));
        for (Optional<String> next = subject.sequel(end); next.isPresent() && seen.add(next.get());) {
            Subject sequel = Subjects.open(target.sequel(next.get()));
            add(all, new Slides(sequel, new Watches(sequel), Display.DEFAULT), sequel.start().last());
            next = sequel.sequel(sequel.start().last());
        }
        return SourceViews.lecturePage(data);
    }

    private static void add(ArrayNode all, Slides slides, RunTree.Node end) {
        if (end.depth > MOST_STEPS) {
            throw new StepException("The run has " + Words.of(end.depth, "step") + ", and an export has at most " + MOST_STEPS
                    + ". Use synod report for a long trace.");
        }
        end.path().stream().filter(node -> !slides.skips(node)).forEach(node -> all.add(slides.at(node)));
    }
}
