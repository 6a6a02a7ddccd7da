package dev.synod.spec.pluscal;

import dev.synod.spec.finding.PlusCalPlace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The processes, procedures and labels of an algorithm. */
@NullMarked
final class Outline {
    private final AsciiText module;
    private final Translator.Translated fresh;
    private final Origins origins;
    private final Alignment alignment;
    /** The algorithm and its procedures and processes, in the order of the text. */
    private final List<PlusCalTree> parts;
    final Map<String, Label> labels = new LinkedHashMap<>();

    Outline(AsciiText module, Translator.Translated fresh, Translator.Details details, Alignment alignment) {
        this.module = module;
        this.fresh = fresh;
        this.alignment = alignment;
        origins = details.origins();
        parts = parts(details.tree());
        List<PlusCalTree> renamed = parts(details.renamed());
        for (int index = 0; index < parts.size(); index++) {
            addLabels(parts.get(index), renamed.get(index));
        }
    }

    static List<PlusCalTree> parts(PlusCalTree algorithm) {
        return Stream.concat(Stream.of(algorithm), Stream.of("prcds", "procs").flatMap(algorithm::nodes)).toList();
    }

    private static List<PlusCalTree> steps(PlusCalTree part) {
        return part.nodes("body").flatMap(PlusCalTree::all).filter(PlusCalTree::isLabelled).toList();
    }

    private void addLabels(PlusCalTree part, PlusCalTree renamed) {
        List<PlusCalTree> steps = steps(part);
        List<PlusCalTree> renamedSteps = steps(renamed);
        String process = onlyProcess(part);
        // An algorithm that needs no variable pc has one action for each process.
        String onlyAction = part.kind().equals("Uniprocess") ? "Next" : renamed.text("name");
        for (int index = 0; index < steps.size(); index++) {
            PlusCalTree step = steps.get(index);
            alignment.freshUnit(renamedSteps.get(index).text("label"))
                    .or(() -> alignment.freshUnit(onlyAction).filter(unit -> steps.size() == 1))
                    .ifPresent(action -> labels.put(action.name(), label(part, process, step, action)));
        }
    }

    private Label label(PlusCalTree part, String process, PlusCalTree step, Alignment.Unit action) {
        String name = step.text("label");
        boolean written = module.text.startsWith(name, step.start(module));
        // The origin of an added label is that of an earlier token.
        int statement = module.offset(Integer.parseInt(step.text("line")) - 1, Integer.parseInt(step.text("col")) - 1);
        int from = written ? step.start(module) : step.macroCall(module).orElse(statement);
        Span span = new Span(from, written ? from + name.length() : module.text.indexOf('\n', from));
        Span generated = new Span(fresh.tokens().get(action.first()).span().from(), fresh.tokens().get(action.last()).span().to());
        Stream<Integer> calls = step.step().flatMap(node -> node.macroCall(module).stream());
        List<Integer> lines = Stream.of(Stream.of(from), origins.starts(generated), calls).flatMap(offsets -> offsets).map(module::line)
                .distinct().sorted().toList();
        return new Label(action.name(), place(span, name, process, nameIf("Procedure", part)), lines,
                part.texts("minusLabels").contains(name));
    }

    private static String nameIf(String kind, PlusCalTree part) {
        return part.kind().equals(kind) ? part.text("name") : "";
    }

    /** Returns the place of a source in the step of a label, which may be in a macro, or else outside of all steps. */
    PlusCalPlace place(Span source, @Nullable Label label) {
        if (label != null) {
            return place(source, label.place().label(), label.place().process(), label.place().procedure());
        }
        PlusCalTree around = parts.stream().filter(part -> part.start(module) <= source.from()).reduce(parts.get(0), (one, next) -> next);
        return place(source, "", nameIf("Process", around), nameIf("Procedure", around));
    }

    private PlusCalPlace place(Span source, String label, String process, String procedure) {
        int last = Math.max(source.from(), source.to() - 1);
        return new PlusCalPlace(module.line(source.from()), module.column(source.from()), module.line(last), module.column(last), label,
                process, procedure);
    }

    /** Returns the name of the process that runs a part; empty for a procedure that several call, or none. */
    private String onlyProcess(PlusCalTree part) {
        List<PlusCalTree> running = processes(nameIf("Process", part), nameIf("Procedure", part));
        return running.size() == 1 ? running.get(0).text("name") : "";
    }

    /** Returns the processes that call a procedure or, if its name is empty, the process of a name. */
    List<PlusCalTree> processes(String name, String procedure) {
        return parts.stream().filter(part -> part.kind().equals("Process")).filter(process -> procedure.isEmpty()
                ? process.text("name").equals(name) : PlusCalFaults.called(process, parts.get(0)).contains(procedure))
                .toList();
    }

    List<String> processNames() {
        return parts.get(0).nodes("procs").map(process -> process.text("name")).toList();
    }
}
