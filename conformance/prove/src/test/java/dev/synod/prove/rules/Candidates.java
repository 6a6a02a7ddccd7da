package dev.synod.prove.rules;

import dev.synod.prove.rules.Formula.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Proposes further steps for a subproof. Many are false. The oracle only steers the choice, and the kernel decides what is accepted. */
@NullMarked
final class Candidates {
    private static final int CITATIONS = 3;
    private static final List<String> LEVELS = List.of("CONSTANT", "STATE", "ACTION", "TEMPORAL");

    private final RandomFormulas random;
    private final Moves moves;
    private final Oracle oracle;
    private final BaseModule base;
    private final Subproof proof;
    private final List<ProofStep> proposed = new ArrayList<>();

    Candidates(RandomFormulas random, Moves moves, Oracle oracle, BaseModule base, Subproof proof) {
        this.random = random;
        this.moves = moves;
        this.oracle = oracle;
        this.base = base;
        this.proof = proof;
    }

    /** Returns the candidates of one round, with probes of some facts. */
    List<ProofStep> propose(List<ProofStep> unprobed) {
        if (random.chance(.05)) {
            proof.steps().add(ProofStep.command("<" + proof.level() + "> USE " + recentFact().name()));
        }
        // The side condition of WITNESS may use every fact before it, so no unchecked candidate may precede it.
        if (random.chance(.25)) {
            witness(recentFact());
        }
        for (int attempt = 0; attempt < 10 * CITATIONS && proposed.size() < CITATIONS; attempt++) {
            cite();
        }
        switch (random.below(5)) {
            case 0 -> rename(recentFact());
            case 1 -> instantiateDefinition();
            case 2 -> instantiateLemma();
            default -> instantiateSchema(recentFact());
        }
        if (random.chance(.5)) {
            respell();
        }
        unprobed.forEach(this::probe);
        return proposed;
    }

    private ProofStep recentFact() {
        List<ProofStep> facts = proof.facts();
        return random.any(random.chance(.6) ? facts.subList(Math.max(0, facts.size() - 3), facts.size()) : facts);
    }

    private boolean isFalse(Formula claim) {
        return claim.isLegal() && !oracle.holds(proof.context(), claim);
    }

    private ProofStep stated(String rule, Formula claim, Line... evidence) {
        String name = proof.newName();
        List<Line> lines = new ArrayList<>(List.of(new Line(name + ". " + claim, claim, proof.context())));
        lines.addAll(List.of(evidence));
        return new ProofStep(name, claim, rule, lines);
    }

    private ProofStep stated(String rule, Formula claim, String by) {
        return stated(rule, claim, new Line("  " + by));
    }

    /** Proposes a conclusion from one or two facts, perhaps by way of a formula after BY. */
    private void cite() {
        ProofStep premise = recentFact();
        ProofStep other = random.chance(.1) ? lemma() : random.chance(.3) ? recentFact() : premise;
        // Like a side condition, a cited formula may use every fact before it.
        boolean indirect = proposed.isEmpty() && random.chance(.5);
        Formula between = indirect ? moves.conclusion(premise.formula(), other.formula(), proof.hasK()) : premise.formula();
        Formula claim = moves.conclusion(between, other.formula(), proof.hasK());
        // Valid steps lead nowhere, and false ones are nearly always refused.
        boolean valid = oracle.holds(oracle.meaning(Formula.TRUE), claim);
        if (proof.facts().stream().anyMatch(fact -> fact.formula().equals(claim)) || isFalse(claim) && random.chance(.6)
                || valid && random.chance(.7)) {
            return;
        }
        List<Formula> formulas = List.of(premise.formula(), other.formula(), between, claim);
        // A cited formula needs no names before it, and must then take its extent from facts that nothing mentions.
        List<String> names = indirect && random.chance(.25) ? List.of() : List.of(premise.name(), other.name());
        String by = moves.by(names, formulas);
        if (indirect) {
            Line cited = new Line("    " + between + moves.def(formulas), between, proof.context());
            proposed.add(stated("cited formula", claim, new Line("  " + by + ","), cited));
        } else {
            proposed.add(stated("BY", claim, by + moves.def(formulas)));
        }
    }

    /** Returns a lemma, with what it would say if substitution were textual. */
    private ProofStep lemma() {
        BaseModule.Lemma lemma = random.any(base.lemmas());
        if (lemma.schema()) {
            return ProofStep.given(lemma.name(), lemma.formula().replacing(random.any(List.of("x", "y", "0")), "y"));
        } else if (random.chance(.25)) {
            return ProofStep.given(lemma.name(), lemma.formula());
        }
        Substitution instance = random.any(Substitution.ALL);
        return ProofStep.given(instance.prefix() + lemma.name(), instance.inText(lemma.formula()));
    }

    private void instantiateLemma() {
        ProofStep lemma = lemma();
        proposed.add(stated("lemma", lemma.formula(), moves.proof(List.of(lemma.name()), lemma.formula())));
    }

    /** Proposes that an instance substitutes in the text of a definition, or that it does not. */
    private void instantiateDefinition() {
        Formula definition = random.any(base.definitions());
        Substitution instance = random.any(Substitution.naming(definition));
        Formula copy = instance.of(definition);
        Formula claim = random.any(List.of(copy, copy.under(Kind.NOT), Formula.of(Kind.IFF, copy, instance.inText(definition)),
                Formula.of(Kind.IFF, copy, definition)));
        proposed.add(stated("instance", claim, moves.proof(List.of(), claim)));
    }

    /** Proposes what another spelling of an operator means, or that only the current value of its operand matters. */
    private void respell() {
        // Only an instance can capture a variable, so its spellings get more weight.
        Spelling spelling = random.any(random.chance(.3) ? List.of(Spelling.ENABLED_OF_RENAMING, Spelling.ENABLED_OF_MERGING)
                : Spelling.UNARY);
        Formula operand = spelling.kind() == Kind.ENABLED ? random.change(random.any(List.of("x", "y"))) : random.formula(false);
        Formula spelt = new Formula(spelling.kind(), "", 0, spelling, List.of(operand));
        Formula congruence = operand.implies(Formula.of(Kind.IFF, spelt, spelt.map(each -> Formula.TRUE)));
        Formula claim = random.any(List.of(spelt, spelt.under(Kind.NOT), congruence, spelt.map(each -> Formula.TRUE),
                Formula.of(Kind.IFF, spelt, operand.under(spelling.kind()))));
        if (claim.isLegal()) {
            String unfolded = random.chance(.7) ? moves.def(List.of(claim)) : "";
            proposed.add(stated("spelling", claim, moves.by(List.of("ExpandENABLED"), List.of(claim)) + unfolded));
        }
    }

    /** Proposes a statement about a NEW symbol of some level, and then its instance for a formula of any level. */
    private void instantiateSchema(ProofStep fact) {
        int level = random.below(LEVELS.size());
        Formula symbol = Formula.of(Kind.PLACEHOLDER, "p", level);
        Formula typical = List.of(Formula.TRUE, Formula.of(Kind.IS, "x", 0), Formula.of(Kind.UNCHANGED, "x", 0),
                Formula.of(Kind.IS, "x", 0).under(Kind.BOX)).get(level);
        for (int attempt = 0; attempt < 30; attempt++) {
            Formula premise = random.chance(.5) ? symbol : random.operator().apply(symbol);
            Formula schema = premise.implies(random.operator().apply(symbol));
            Formula claim = schema.filling(random.formula(false));
            boolean plausible = schema.isLegal() && claim.isLegal() && (!isFalse(schema.filling(typical)) || random.chance(.2));
            if (plausible && schema.filling(typical).isLegal()) {
                String name = proof.newName();
                List<String> cited = random.chance(.3) ? List.of(fact.name()) : List.of();
                List<Line> general = List.of(new Line(name + ". ASSUME NEW " + LEVELS.get(level) + " p PROVE " + schema),
                        new Line("  " + moves.proof(cited, schema)));
                proposed.add(stated("NEW " + LEVELS.get(level), claim, moves.proof(List.of(name), claim)).after(general));
                return;
            }
        }
    }

    /** Proposes that something exists, with a constant as the witness, or with a variable whose current value is assumed. */
    private void witness(ProofStep fact) {
        int value = random.below(2);
        Formula current = Formula.of(Kind.IS, "x", value);
        Formula instance = random.any(List.of(fact.formula(), random.operator().apply(current), current.under(Kind.PRIME)));
        Formula claim = instance.withValue(value, Formula.K).under(Kind.EXISTS);
        if (!claim.isLegal()) {
            return;
        }
        String inner = "<" + (proof.level() + 1) + "> ";
        Line qed = new Line(inner + "QED " + moves.proof(List.of(fact.name()), fact.formula(), claim));
        // SANY allows only a constant witness for a temporal goal.
        if (claim.level() < Formula.TEMPORAL && random.chance(.5)) {
            proposed.add(stated("WITNESS", current.implies(claim), new Line(inner + "HAVE " + current),
                    new Line(inner + "WITNESS x" + Subproof.IN_SET), qed));
        } else {
            proposed.add(stated("WITNESS", claim, new Line(inner + "WITNESS " + value + Subproof.IN_SET), qed));
        }
    }

    /** Proposes a fact or an operand of it under a new name. The definition has its text, or refers to its step. */
    private void rename(ProofStep fact) {
        Formula body = fact.formula();
        if (body.hasFreeK() || !body.isLegal()) {
            return;
        }
        if (fact.isPlainAssertion() && random.chance(.6)) {
            boolean selects = body.operands().size() == 2 && random.chance(.5);
            body = selects ? proof.refer(fact.name() + "!2", body.last()) : proof.refer(fact.name(), body);
        }
        Formula named = proof.define(body);
        if (random.chance(.7)) {
            proof.steps().add(ProofStep.command("<" + proof.level() + "> HIDE DEF " + named));
        }
        proposed.add(stated("DEFINE", named, "BY " + fact.name() + " DEF " + named));
    }

    /** Gives a fact to the rules that read extents, where they must refuse it. So a wrong extent becomes a false theorem. */
    private void probe(ProofStep fact) {
        Formula known = fact.formula();
        Formula always = (known.level() == Formula.ACTION ? Formula.of(Kind.SQUARE, "x", 0, known) : known).under(Kind.BOX);
        if (isFalse(always)) {
            proposed.add(stated("probe of later", always, "BY " + fact.name() + ", PTL"));
        }
        // What holds only for the step that is taken must not follow from a leaf that looks like one about the current state.
        Formula next = known.under(Kind.PRIME);
        if (next.isLegal() && !isFalse(next) && Oracle.outside(proof.context(), oracle.anyFuture(oracle.meaning(next))) >= 0) {
            proposed.add(stated("probe of the next state", next, "BY " + fact.name()));
        }
        Formula opposite = known.under(Kind.NOT);
        Formula disabled = opposite.under(Kind.ENABLED).implies(Formula.FALSE.under(Kind.ENABLED));
        if (isFalse(disabled)) {
            ProofStep impossible = stated("", opposite.implies(Formula.FALSE), "BY " + fact.name());
            proposed.add(stated("probe of anyNext", disabled, "BY " + impossible.name() + ", ENABLEDaxioms").after(impossible.lines()));
        }
    }
}
