package dev.synod.prove.run;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.counterexamples.Candidate;
import dev.synod.prove.induction.Suggestion;
import dev.synod.prove.induction.result.InductionResult;
import dev.synod.prove.induction.result.Judgement;
import dev.synod.prove.induction.result.Story;
import dev.synod.prove.inference.Exclusion;
import dev.synod.prove.instance.Walks;
import dev.synod.prove.reports.ProofSession;
import dev.synod.spec.finding.Finding;
import dev.synod.trace.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The results of {@code synod prove} as JSON. Each result belongs to the module that was begun last. */
@NullMarked
public final class ProofJson {
    private static final String UNCONFIRMED = "unconfirmed";

    private final ArrayNode modules = JsonNodeFactory.instance.arrayNode();
    private ObjectNode module = modules.objectNode();
    private boolean unconfirmed;

    public void begin(String name, Path file) {
        unconfirmed = false;
        module = modules.addObject().put("module", name).put("file", file.toString()).put("verdict", "skipped");
    }

    public void end(ProofVerdict verdict) {
        module.put("verdict", word(verdict));
    }

    public void invalid(String error) {
        module.put("verdict", "invalid").put("error", error);
    }

    private String verdict(ProofVerdict verdict) {
        return verdict == ProofVerdict.PROVED && unconfirmed ? UNCONFIRMED : word(verdict);
    }

    public void add(InductionResult result) {
        unconfirmed = result.isUnconfirmed();
        obligations(result);
        remarks(result, result.findingsAndNotes());
    }

    private void obligations(InductionResult result) {
        module.putArray("obligations").addAll(result.obligations().stream().map(this::obligation).toList());
    }

    public void add(ModuleResult result) {
        CheckedProof proof = result.proof();
        ProofSession session = result.session();
        unconfirmed = result.obligations().isUnconfirmed();
        if (!result.inductions().isEmpty() || result.written().isEmpty()) {
            obligations(result.obligations());
        }
        ArrayNode theorems = module.putArray("theorems");
        for (CheckedTheorem theorem : proof.theorems()) {
            ObjectNode node = theorems.addObject().put("name", theorem.name())
                    .put("proved", theorem.isProved() && theorem.upTo().isEmpty() && !session.isUnconfirmed(theorem.name()));
            new TreeSet<>(theorem.upTo()).forEach(node.putArray("unproved")::add);
            result.entries().stream().filter(entry -> entry.result().equals(theorem)).flatMap(entry -> entry.provisos().stream())
                    .distinct().forEach(node.putArray("provisos")::add);
            ArrayNode leaves = node.putArray("leaves");
            for (CheckedLeaf leaf : theorem.leaves()) {
                add(leaf, session, leaves.addObject());
            }
        }
        result.statements().addedAssumptions().forEach(module.putArray("addedAssumptions")::add);
        result.statements().hints().forEach(module.putArray("hints")::add);
        remarks(result.obligations(), Stream.concat(session.warnings().stream(), result.obligations().notes().stream()).toList());
        result.elsewhere().forEach(leaf -> addCited(leaf, session));
    }

    private void addCited(CheckedLeaf leaf, ProofSession session) {
        add(leaf, session, module.withArray("citedLeaves").addObject().put("module", leaf.place().module()).put("theorem", leaf.theorem()));
    }

    private static void add(CheckedLeaf leaf, ProofSession session, ObjectNode node) {
        node.put("step", leaf.step()).put("line", leaf.place().beginLine()).put("status", status(leaf, session));
        leaf.story().forEach(node.putArray("explanation")::add);
        session.edit(leaf.place()).filter(edit -> leaf.standing() != CheckedLeaf.Standing.PROVED).ifPresent(edit -> node.putObject("edit")
                .put("line", edit.range().line()).put("column", edit.range().writtenColumn()).put("endLine", edit.range().endLine())
                .put("endColumn", edit.range().writtenEnd()).put("text", edit.text()));
    }

    /** Returns the word for the result of a leaf. */
    static String status(CheckedLeaf leaf, ProofSession session) {
        return leaf.standing() == CheckedLeaf.Standing.PROVED && session.isUnconfirmed(leaf.place()) ? UNCONFIRMED
                : word(leaf.standing());
    }

    public void add(Judgement obligation, Exclusion exclusion) {
        module.withArray("exclusions").addObject().put("obligation", obligation.name()).put("neverReached", exclusion.part())
                .put("conjecture", exclusion.clause());
    }

    public void add(Suggestion found, List<String> reasons, List<String> conjectures) {
        ObjectNode node = module.putObject("suggestion").put("proved", found.proved()).put("seed", Walks.SEED);
        found.invariant().forEach(node.putArray("invariant")::add);
        found.conjuncts().forEach(node.putArray("added")::add);
        conjectures.forEach(node.putArray("conjectures")::add);
        found.provisos().forEach(node.putArray("provisos")::add);
        found.unchecked().forEach(node.putArray("unchecked")::add);
        found.open().ifPresent(step -> node.set("counterexample", counterexample(step)));
        reasons.forEach(module.putArray("notes")::add);
    }

    public void add(InvariantAdvisor.Needed needed) {
        ObjectNode node = module.withArray("needed").addObject().put("conjunct", needed.conjunct()).put("without", word(needed.without()))
                .put("onlyForInfiniteSets", needed.infinite());
        needed.against().ifPresent(open -> node.set("obligation", obligation(open)));
    }

    public void tlapm(boolean proved) {
        module.put("provedByTlapm", proved);
    }

    /** Returns the whole object, given the worst verdict of a module and whether that is one of an invalid module. */
    public String text(ProofVerdict worst, boolean invalid) {
        String verdict = invalid ? "invalid" : word(worst);
        return modules.objectNode().put("verdict", verdict).set("modules", modules).toPrettyString();
    }

    private void remarks(InductionResult result, List<String> notes) {
        result.rests().forEach(module.putArray("reliesOn")::add);
        notes.forEach(module.putArray("notes")::add);
        Stream.concat(result.unconfirmed().stream(), result.findings().stream()).map(Finding::fields)
                .forEach(module.putArray("findings")::addPOJO);
    }

    private ObjectNode obligation(Judgement judged) {
        ObjectNode node = modules.objectNode().put("name", judged.name()).put("action", judged.step()).put("goal", judged.goal())
                .put("verdict", verdict(judged.verdict())).put("reason", judged.reason());
        judged.against().ifPresent(step -> node.set("counterexample", counterexample(step)));
        return node;
    }

    private ObjectNode counterexample(Candidate step) {
        ObjectNode node = modules.objectNode().put("goal", step.goal()).put("action", step.action())
                .put("confirmed", step.confirmed().isEmpty());
        values(step.constants(), node.putObject("constants"));
        values(step.before(), node.putObject("before"));
        values(step.arguments(), node.putObject("arguments"));
        values(step.after(), node.putObject("after"));
        Story.of(step).forEach(node.putArray("explanation")::add);
        return node;
    }

    private static void values(Map<String, Value> values, ObjectNode node) {
        values.forEach((name, value) -> node.put(name, value.toString()));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
