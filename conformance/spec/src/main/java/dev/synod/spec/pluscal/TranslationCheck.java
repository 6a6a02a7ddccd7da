package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.tlc.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds a translation that does not match its algorithm. It compares the tokens with those of a fresh one, apart from what versions of the
 * translator write differently. The checksums cannot tell: many modules have none, and versions compute them differently.
 *
 * @param file the module's file as messages name it
 */
@NullMarked
public record TranslationCheck(String file, PlusCalModule module) {
    private static final String DONE = "pc = \"Done\"";
    private static final String ALL_DONE = "\\A self \\in ProcSet : pc [ self ] = \"Done\"";

    /** Returns the findings, given whether the translation's fairness conditions matter. */
    public List<Finding> findings(boolean fairness) {
        return findings(fairness, List.of());
    }

    /** Does the same, given the acceptances in a configuration. */
    public List<Finding> findings(boolean fairness, List<TranslationAcceptance> configured) {
        if (module.translation.isEmpty() && module.source.begin().isEmpty()) {
            return !module.source.isUntranslated() ? List.of() : List.of(Finding.of(FindingKind.UNTRANSLATED_ALGORITHM, algorithm(),
                    "the PlusCal algorithm has no translation", "Run: " + command()));
        }
        Optional<Finding> stale = stale(fairness);
        if (stale.isEmpty()) {
            return faults(fairness);
        }
        // An algorithm with an error is accepted only by its fingerprint. It may be meant for another translator.
        Optional<Finding> judged = acceptance(configured).filter(each -> error().isEmpty() || !each.fingerprint().isEmpty())
                .map(each -> each.judge(algorithm(), module.fingerprint()));
        return List.of(judged.orElse(stale.get()));
    }

    /** Returns the acceptance that is meant for this translation, even if it has expired. One with a fingerprint is preferred. */
    public Optional<TranslationAcceptance> acceptance(List<TranslationAcceptance> configured) {
        List<TranslationAcceptance> all = Stream.concat(TranslationAcceptance.in(file, module.text).stream(), configured.stream())
                .filter(each -> each.covers(file) && !module.tokens.isEmpty()).toList();
        return all.stream().filter(each -> each.fingerprint().equals(module.fingerprint())).findFirst()
                .or(() -> all.stream().max(Comparator.comparing(each -> !each.fingerprint().isEmpty())));
    }

    /** Returns whether there is a translation, and it differs from a fresh one. */
    public boolean differs() {
        return !module.tokens.isEmpty() && stale(true).isPresent();
    }

    private List<Finding> faults(boolean fairness) {
        if (!(module.result() instanceof Translator.Translated fresh) || fresh.details().isEmpty()) {
            return List.of();
        }
        PlusCalTree tree = fresh.details().get().tree();
        return PlusCalFaults.capturedVariable(tree, algorithm()).map(List::of)
                .orElseGet(() -> fairness ? PlusCalFaults.lostFairness(tree, algorithm()) : List.of());
    }

    private Optional<Finding> stale(boolean fairness) {
        if (!(module.result() instanceof Translator.Translated fresh)) {
            Finding error = error().orElseThrow();
            return outOfDate("the algorithm cannot be translated (line " + error.place().line() + ": " + error.message() + ")",
                    "Correct it, then run: " + command());
        }
        boolean sameTokens = normalized(module.tokens, fairness).equals(normalized(fresh.tokens(), fairness));
        if (sameTokens && hasSameLists(fresh)) {
            return Optional.empty();
        }
        String orAccept = ". If you edited the translation on purpose, add this comment instead: " + TranslationAcceptance.template(module);
        if (sameTokens) {
            return outOfDate("a list of conjuncts or disjuncts is indented otherwise in the algorithm", "Run: " + command() + orAccept);
        } else if (normalized(module.tokens, false).equals(normalized(fresh.tokens(), false))) {
            return outOfDate("it does not match the algorithm's fairness", "If it was made with an option such as -wf, add"
                    + " \"PlusCal options (-wf)\" in a comment; otherwise run: " + command() + orAccept);
        }
        String run = module.source.misleadsTranslator()
                ? "Reword the earlier comment that the translator would take for the algorithm's start, then run: " : "Run: ";
        return outOfDate("it does not match the algorithm", run + command() + orAccept);
    }

    private boolean hasSameLists(Translator.Translated fresh) {
        boolean sameText = module.translation.map(module.ascii::of).filter(fresh.text().text::equals).isPresent();
        return sameText || module.map().map(SourceMap::hasSameLists).orElse(true);
    }

    private Optional<Finding> outOfDate(String why, String remedy) {
        String message = "the PlusCal translation is out of date: " + why;
        return Optional.of(Finding.of(FindingKind.STALE_TRANSLATION, algorithm(), message, remedy));
    }

    private Place algorithm() {
        return new Place(file, module.firstLine(), 0);
    }

    private String command() {
        return "synod translate " + Words.shell(file);
    }

    private static String normalized(List<Token> tokens, boolean withFairness) {
        // Older versions write the disjunct that allows termination in place.
        String text = tokens.stream().map(Token::word).collect(Collectors.joining(" ", " ", " "))
                .replace(" Terminating == " + DONE + " /\\ UNCHANGED vars ", " ")
                .replace(" Terminating == /\\ " + ALL_DONE + " /\\ UNCHANGED vars ", " ")
                .replace("\\/ ( " + DONE + " /\\ UNCHANGED vars )", "\\/ Terminating")
                .replace("\\/ ( ( " + ALL_DONE + " ) /\\ UNCHANGED vars )", "\\/ Terminating")
                .replace(" Termination == < > ( " + DONE + " ) ", " ").replace(" Termination == < > ( " + ALL_DONE + " ) ", " ");
        int specification = text.lastIndexOf(" Spec == ");
        return withFairness || specification < 0 ? text : text.substring(0, specification);
    }

    /** Returns the error for which the algorithm cannot be translated. */
    public Optional<Finding> error() {
        return module.result() instanceof Translator.Refused refused
                ? Optional.of(new TranslatorError(file, module).read(refused.error())) : Optional.empty();
    }
}
